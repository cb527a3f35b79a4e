/* departure.c - the hand-over of a family to another county.
 *
 * The export is the proposal, and a second person confirms that the other county has imported it.
 * The item's details hold a digest of what was exported, so nobody can confirm a file that lacks a
 * later record. The command is a held event, which ends the household (../held_steps.c). */
#include "engine/review/review.h"
#include "engine/state/audit_trail.h"
#include "engine/state/departures.h"
#include "engine/state/held_events.h"
#include <shouwang/base/i18n.h>
#include <shouwang/model/members.h>
#include <stdlib.h>

/* Returns the details of an item whose household is exported now. */
static struct sw_str details_of(struct sw_engine *e, uint32_t household)
{
    const struct sw_household *h = &e->registry.household[household];
    uint64_t sum = sw_members_count(&e->registry, household) * 2 + (h->merged_into != SW_NONE);
    char letters[SW_MATCH_SIZE];
    struct sw_record record;

    for (uint32_t at = 0; sw_record_next(&h->history, e->rules->schema, &at, &record);)
        sum += record.key << record.is_reversed;
    sw_match_id_format(sum & SW_KEY_MASK, letters);
    return sw_arena_printf(&e->arena, "{\"exported\":\"%s\"}", letters);
}

static void propose(struct sw_engine *e, uint32_t household, struct sw_str county)
{
    struct sw_review_item *item = sw_review_revise(e, sw_departure_open(e, household));

    free(item->details);
    free(item->text);
    item->details = sw_str_dup(details_of(e, household));
    item->text = sw_str_dup(sw_arena_printf(&e->arena, "迁往%.*s", SW_STR_ARG(county)));
    item->author = sw_author_account(e);
    sw_audit_change(e, (struct sw_audited_change){household, sw_author_or(e, SW_STR("")),
                                                  .what = "导出移交文件"});
}

enum sw_verdict sw_departure_apply(struct sw_engine *e, const struct sw_envelope *env)
{
    struct sw_registry *r = &e->registry;
    const uint32_t h = sw_named_household(e, env->subject);
    struct sw_str by, county;
    enum sw_verdict verdict;

    if (sw_is_repeated_event(e, &r->keys, env, &verdict))
        return verdict;
    e->ctx.why = sw_command_read_author(env, &by, &county, e->ctx.err);
    if (e->ctx.why != SW_ACCEPTED)
        return SW_VERDICT_REJECTED;
    if (h == SW_NONE || r->household[h].standing.ended == SW_END_RETRACTED)
        return sw_refuse(e, SW_REFUSED_UNKNOWN_SUBJECT, _("%.*s is not registered"),
                         SW_STR_ARG(env->subject));
    sw_remember_event(e, env);
    if (sw_held_find(e, HANDOVER_REVIEW, sw_family_key(r, h)) == NULL)
        sw_event_hold(e, env, HANDOVER_REVIEW, sw_family_key(r, h), env->subject);
    if (!e->ctx.replaying)
        propose(e, h, county);
    return SW_VERDICT_ACCEPTED;
}

static bool is_exported(struct sw_engine *e, const struct sw_review_item *item)
{
    return item->details != NULL && sw_str_is(details_of(e, item->household), item->details);
}

static const char *obstacle(struct sw_engine *e, const struct sw_review_item *item)
{
    return is_exported(e, item) ? NULL
                                : _("the household has records that the other county lacks: hand "
                                    "it over again, and send the new file");
}

static struct sw_str describe(struct sw_engine *e, const struct sw_review_item *item)
{
    if (item->state != SW_REVIEW_WAITING)
        return SW_STR("整户迁出本县，移交给迁入的县");
    return sw_str(
        is_exported(e, item)
            ? "移交文件已导出。请问清对方县已经导入再批准；批准后这户在本县销户，个案和监测结束"
            : "导出移交文件以后又有新的记录。请在这户的页面上再导出一次，发给对方县");
}

static void approve(struct sw_engine *e, const struct sw_review_item *item)
{
    sw_case_end_by_handover(e, item->household, sw_str(item->text));
}

const struct sw_review_kind sw_handover_review = {
    .name = HANDOVER_REVIEW,
    .label = "迁出移交",
    .permission = SW_PERMISSION_MANAGE,
    .is_urgent = true,
    .approve = approve,
    .obstacle = obstacle,
    .describe = describe,
};
