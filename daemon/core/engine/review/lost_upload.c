/* lost_upload.c - the open uploads, and the report that one has to be sent again. */
#include "base/text/i18n.h"
#include "core/engine/review/review.h"
#include "core/engine/review/uploads.h"

static struct sw_open_upload *find(const struct sw_engine *e, int64_t number)
{
    for (uint32_t i = 0; i < e->reviews->uploads.n; i++) {
        if (e->reviews->uploads.at[i].number == number)
            return &e->reviews->uploads.at[i];
    }
    return NULL;
}

int64_t sw_open_upload_at(const struct sw_engine *e, uint32_t i)
{
    return i < e->reviews->uploads.n ? e->reviews->uploads.at[i].number : 0;
}

bool sw_is_open_upload(const struct sw_engine *e, int64_t number)
{
    return find(e, number) != NULL;
}

int64_t sw_last_upload(const struct sw_engine *e)
{
    return e->reviews->last_upload;
}

static void report_loss(struct sw_engine *e, const struct sw_open_upload *upload)
{
    const struct sw_str what =
        sw_arena_printf(&e->arena, "您上传的%u号表格没有导完", upload->number);
    struct sw_review_item item = sw_review_draft(e, "lost_upload");

    item.key = upload->number;
    item.author = upload->sender;
    sw_review_add(e, item, SW_STR(""), SW_STR(""));
    if (item.author.cadre != SW_NONE && !e->ctx.backfill)
        sw_notice_queue_text(
            e, item.author.cadre, NOTICE_REVIEW_ENDED,
            sw_office_text(e, SW_STR("请重新上传"), 1, what, SW_STR("再传不会重复计算")));
}

enum sw_verdict sw_open_uploads_apply(struct sw_engine *e, const struct sw_envelope *env)
{
    const bool opens = sw_str_is(env->type, SW_UPLOAD_OPENED);
    struct sw_reviews *all = e->reviews;
    struct sw_str id = env->subject;
    struct sw_open_upload *upload;
    int64_t number;

    if (!sw_str_drop_front(&id, "upload/") || !sw_str_int(id, &number) || number < 1 ||
        number > INT32_MAX)
        return sw_refuse(e, SW_REFUSED_UNKNOWN_SUBJECT, _("there is no upload %s"),
                         sw_arena_str(&e->arena, id).p);
    if (number > all->last_upload)
        all->last_upload = (uint32_t)number;
    upload = find(e, number);
    if (upload == NULL && opens) {
        *SW_ADD(all->uploads) = (struct sw_open_upload){(uint32_t)number, sw_author_account(e)};
    } else if (upload != NULL && !opens) {
        if (sw_str_is(env->type, SW_UPLOAD_LOST) && !e->ctx.replaying)
            report_loss(e, upload);
        *upload = all->uploads.at[--all->uploads.n];
    }
    return SW_VERDICT_ACCEPTED;
}

static struct sw_str describe(struct sw_engine *e, const struct sw_review_item *item)
{
    return sw_arena_printf(&e->arena, "%llu号表格没有导完：请重新上传，不会重复计算",
                           (unsigned long long)item->key);
}

const struct sw_review_kind sw_lost_upload_review = {
    .name = "lost_upload",
    .label = "表格需要重传",
    .permission = SW_PERMISSION_RESOLVE,
    .is_urgent = true,
    .describe = describe,
};
