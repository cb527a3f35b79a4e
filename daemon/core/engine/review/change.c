/* change.c - the report of what one account has changed; see state/change_reports.h. */
#include "base/text/i18n.h"
#include "core/engine/review/review_internal.h"
#include "core/engine/state/accounts.h"
#include "core/engine/state/change_reports.h"

static const struct sw_review_row *rows_of(struct sw_engine *e, const struct sw_review_item *item,
                                           size_t *n)
{
    const struct sw_reported_change *changes = sw_changes_of(e, item, n);
    struct sw_review_row *rows = SW_ARENA_ARRAY(&e->arena, struct sw_review_row, *n);

    for (size_t i = 0; i < *n; i++) {
        const uint32_t subject = changes[i].subject;

        rows[i] = (struct sw_review_row){
            .household = subject == SW_NONE || sw_is_area(subject) ? SW_NONE : subject,
            .area = subject == SW_NONE ? SW_NONE : sw_place_of(e, subject),
            .text = sw_str(changes[i].what),
            .values = changes[i].values};
    }
    return rows;
}

/* Names the author. The operator's --by follows the Unix account. */
static struct sw_str author_of(struct sw_engine *e, const struct sw_review_item *item)
{
    const struct sw_str account = sw_json_text(sw_review_details(e, item->details), "account");
    const struct sw_str label = sw_account_label(
        e, account.n > 0 ? account : sw_registry_text(&e->registry, item->author.name), &e->arena);

    if (account.n == 0 || item->author.cadre == SW_NONE)
        return label;
    return sw_arena_printf(
        &e->arena, "%.*s（%.*s）", SW_STR_ARG(label),
        SW_STR_ARG(sw_account_label(e, sw_cadre_id(e, item->author.cadre), &e->arena)));
}

static struct sw_str describe(struct sw_engine *e, const struct sw_review_item *item)
{
    const enum sw_language language = sw_language_use(SW_LANGUAGE_CHINESE); /* as the sentence is */
    const struct sw_str who = author_of(e, item);
    size_t n;
    const struct sw_reported_change *rows = sw_changes_of(e, item, &n);

    sw_language_use(language);
    if (n == 0)
        return sw_arena_printf(&e->arena, "%.*s的改动，涉及的户已经删除", SW_STR_ARG(who));
    if (n == 1)
        return sw_arena_printf(&e->arena, "%.*s：%s", SW_STR_ARG(who), rows->what);
    return sw_arena_printf(&e->arena, "%.*s：%s，等%zu项改动", SW_STR_ARG(who), rows->what, n);
}

const struct sw_review_kind sw_change_review = {
    .name = CHANGE_REVIEW,
    .label = "重要改动通报",
    .permission = SW_PERMISSION_MANAGE,
    .is_urgent = true,
    .excludes_author = true,
    .describe = describe,
    .rows = rows_of,
};
