/* restore.c - continues a county after a backup was restored.
 *
 * Departments send their events again, but people do not repeat themselves. What they said in the
 * lost hours is therefore salvaged from the replaced database, as rows of its tables. No salvaged
 * answer is applied, since the facts and steps that it followed may be missing: it is listed for a
 * person. The salvage can fail, so staff are notified and public notices are held in any event. */
#include "core/engine/lifecycle/restore.h"
#include "base/i18n.h"
#include "base/scan.h"
#include "base/utf8.h"
#include "core/engine/cases/monitoring/objections.h"
#include "core/engine/cases/monitoring/procedure.h"
#include "core/engine/notify/faults.h"
#include "core/engine/pipeline_internal.h"

/* ---- the restore -------------------------------------------------------------------------- */

struct sw_numbers sw_engine_next_numbers(const struct sw_engine *e)
{
    return (struct sw_numbers){{
        [SW_SERIES_CASE] = sw_engine_next_case(e),
        [SW_SERIES_APPLICATION] = (int64_t)sw_last_application(e) + 1,
        [SW_SERIES_REVIEW] = (int64_t)e->reviews->last_number + 1,
        [SW_SERIES_MESSAGE] = e->ctx.seq + sw_engine_restored(e).message_offset + 1,
    }};
}

static struct sw_str time_words(struct sw_engine *e, sw_time at)
{
    const struct sw_zone *zone = e->rules->schema->zone;
    const sw_day day = sw_zone_day(zone, at);
    const int minutes = (int)((at - sw_zone_midnight(zone, day)) / (60 * SW_SECOND));

    return sw_arena_printf(&e->arena, "%d月%d日%d:%02d", sw_civil_of(day).month,
                           sw_civil_of(day).day, minutes / 60, minutes % 60);
}

/* Notifies everybody who has a post of the hours that were lost, once for each phone. */
static void notify_staff(struct sw_engine *e, const struct sw_restored *restored)
{
    const struct sw_registry *r = &e->registry;
    const struct sw_fault fault = {
        sw_arena_printf(&e->arena, "数据退回到%s", time_words(e, restored->from).p),
        SW_STR("此后的答复、异议和登记请带编号重办")};
    const struct sw_str text = sw_fault_text(e, fault);
    bool *is_notified = SW_ARENA_ARRAY(&e->arena, bool, r->cadre_id.count + 1);

    for (uint32_t i = 0; i < r->assignments; i++) {
        const struct sw_assignment *a = &r->assignment[i];
        uint32_t cadre;

        if (!sw_assignment_in_force(a, e->today))
            continue;
        cadre = sw_assignment_holder(r, a);
        cadre = cadre == SW_NONE ? SW_NONE : sw_number_cadre(e, r->cadre[cadre].phone);
        if (cadre == SW_NONE || is_notified[cadre])
            continue;
        is_notified[cadre] = true;
        sw_notice_queue_text(e, cadre, NOTICE_RESTORED, text);
    }
}

/* Lets messages go out again. Staff are notified only now, because a held message can expire or be
 * dropped. */
static enum sw_verdict release(struct sw_engine *e)
{
    struct sw_restored restored = sw_engine_restored(e);

    restored.holds = false;
    sw_notify_set_restored(e, restored);
    if (!e->ctx.replaying)
        notify_staff(e, &restored);
    return SW_VERDICT_ACCEPTED;
}

/* Ends the waiting proposals to withdraw cases, since the lost hours may have brought findings. */
static void drop_withdrawals(struct sw_engine *e)
{
    const struct sw_review_item *item;

    for (uint32_t i = 0; (item = sw_review_at(e, i)) != NULL; i++) {
        if (item->state == SW_REVIEW_WAITING && strcmp(item->kind, SW_WITHDRAWAL_REVIEW) == 0)
            sw_review_end(e, item, SW_REVIEW_OBSOLETE, SW_STR(""));
    }
}

enum sw_verdict sw_restored_apply(struct sw_engine *e, const struct sw_input *in)
{
    struct sw_restored now = {.holds = true};
    struct sw_numbers next = {{0}};
    struct sw_str rest = in->body;
    bool is_valid = sw_str_take_int(&rest, ' ', &now.at) && sw_str_take_int(&rest, ' ', &now.from);

    if (sw_str_is(in->body, "release"))
        return release(e);
    for (size_t i = 0; is_valid && i < SW_SERIES; i++)
        is_valid = sw_str_take_int(&rest, ' ', &next.of[i]) && next.of[i] > 0 &&
                   (i == SW_SERIES_MESSAGE || next.of[i] <= UINT32_MAX);
    if (!is_valid)
        return sw_refuse(
            e, SW_REFUSED_ENVELOPE,
            _("a restore input must give its time, the backup's time and the next numbers"));
    now.message_offset = next.of[SW_SERIES_MESSAGE];
    sw_feeds_restored(e, &now);
    sw_notify_set_restored(e, now);
    sw_cases_continue_at(e, (uint32_t)next.of[SW_SERIES_CASE]);
    sw_applications_continue_at(e, (uint32_t)next.of[SW_SERIES_APPLICATION]);
    e->reviews->last_number = (uint32_t)next.of[SW_SERIES_REVIEW] - 1;
    if (!e->ctx.replaying)
        drop_withdrawals(e);
    for (uint32_t i = 0; !e->ctx.replaying && i < sw_open_count(e); i++) {
        const struct sw_case *c = sw_case_at(e, sw_open_index(e, i));

        if (c->notice_ends != SW_DAY_NEVER)
            sw_public_notice_hold(e, c);
    }
    return SW_VERDICT_ACCEPTED;
}

/* ---- salvaged texts and answers ----------------------------------------------------------- */

static bool has(const struct sw_json *row, const char *column, const char *value)
{
    return sw_str_is(sw_json_text(row, column), value);
}

static struct sw_review_item draft_of_kind(const struct sw_engine *e, struct sw_str kind)
{
    struct sw_review_item draft = sw_review_draft(e, "");

    sw_utf8_copy(draft.kind, sizeof(draft.kind), kind);
    return draft;
}

/* Adds a waiting item with the time, area and household of a salvaged row. The backup may lack the
 * household. The text then gives its id, for the reader and for a later erasure. */
static void add_item(struct sw_engine *e, struct sw_review_item draft, const struct sw_json *row,
                     struct sw_str author, struct sw_str text)
{
    struct sw_registry *r = &e->registry;
    const struct sw_str household = sw_json_text(row, "household");
    const uint32_t cadre = sw_intern_find(&r->cadre_id, author);
    const struct sw_str account = sw_arena_printf(&e->arena, "account/%.*s", SW_STR_ARG(author));

    draft.at = sw_salvaged_time(e, row);
    draft.area = sw_registry_area(r, sw_json_text(row, "area"));
    draft.household = sw_registry_household(r, household);
    if (draft.household == SW_NONE && household.n > 0)
        text =
            sw_arena_printf(&e->arena, "户号 %.*s：%.*s", SW_STR_ARG(household), SW_STR_ARG(text));
    if (cadre != SW_NONE)
        draft.author =
            (struct sw_account){sw_intern_add(&r->texts, account), cadre, r->cadre[cadre].phone};
    sw_objection_note(e, sw_review_add(e, draft, sw_json_text(row, "details"), text));
}

/* Checks whether a review item is a text or lost answer from after the backup. An ended one counts
 * if it is an objection or concerns a household, because what was done about it is lost. */
static bool wants_item(const struct sw_engine *e, const struct sw_json *row)
{
    const struct sw_review_item draft = draft_of_kind(e, sw_json_text(row, "kind"));

    return sw_json_int(row, "number") > e->reviews->last_number && !has(row, "text", "") &&
           (sw_unhandled_reason_of(&draft) != UNHANDLED_NONE || has(row, "kind", LOST_ANSWER)) &&
           (has(row, "state", "waiting") || has(row, "kind", OBJECTION_REVIEW) ||
            !has(row, "household", ""));
}

static void salvage_item(struct sw_engine *e, const struct sw_json *row)
{
    struct sw_review_item draft = draft_of_kind(e, sw_json_text(row, "kind"));

    draft.against = sw_intern_find(&e->registry.cadre_id, sw_json_text(row, "against"));
    draft.key = (uint64_t)sw_json_int(row, "key");
    /* The question that asked to confirm a lead is lost, so no "yes" may refer to it. */
    if (sw_unhandled_reason_of(&draft) == UNHANDLED_LEAD)
        draft.key = 0;
    add_item(e, draft, row, sw_json_text(row, "author_cadre"), sw_json_text(row, "text"));
}

/* Checks whether a step is a person's answer, vote or report, and more than an acknowledgement. */
static bool wants_step(const struct sw_engine *e, const struct sw_json *row)
{
    const enum sw_step kind = sw_step_by_name(sw_json_text(row, "kind"));

    (void)e;
    return !sw_is_erased_name(sw_json_text(row, "household")) &&
           ((kind > STEP_ACKNOWLEDGED && kind < (enum sw_step)ON_BY_ENGINE) ||
            kind == STEP_VOTED_NEEDY || kind == STEP_VOTED_COPES || kind == STEP_REPORTED ||
            kind == STEP_WORDS_MISSING);
}

static void salvage_step(struct sw_engine *e, const struct sw_json *row)
{
    const enum sw_step kind = sw_step_by_name(sw_json_text(row, "kind"));
    const int64_t number = sw_json_int(row, "number");
    const uint32_t index = sw_case_find(e, number);
    struct sw_str words = sw_json_text(row, "text");
    struct sw_review_item draft = sw_review_draft(e, LOST_ANSWER);
    struct sw_json *data;

    if (!wants_step(e, row))
        return;
    /* A step that has lost an erased neighbour's name keeps its other words in its data. */
    if (words.n == 0 && sw_json_parse(&e->arena, sw_json_text(row, "data"), &data, NULL) == SW_OK)
        words = sw_json_text(data, "edited");
    /* This may object to a notice that was posted only after the backup. */
    if (kind == STEP_DISAGREED && index != SW_NONE &&
        e->rules->workflow->state[sw_case_at(e, index)->state].procedure != PROCEDURE_NONE) {
        sw_public_notice_hold(e, sw_case_at(e, index));
        draft.key = (uint64_t)number;
    }
    add_item(e, draft, row, sw_json_text(row, "actor"),
             sw_arena_printf(&e->arena, "个案%lld%s“%s”%s%.*s", (long long)number,
                             index == SW_NONE ? "（备份里没有）" : "", sw_step_kinds[kind].chinese,
                             words.n > 0 ? "：" : "", SW_STR_ARG(words)));
}

/* ---- salvaged rows ------------------------------------------------------------------------ */

static const struct salvager {
    const char *table;
    bool (*wants)(const struct sw_engine *e, const struct sw_json *row);
    void (*salvage)(struct sw_engine *e, const struct sw_json *row);
} salvagers[] = {
    {"application", sw_application_is_lost, sw_application_salvage},
    {"review_item", wants_item, salvage_item},
    {"step", wants_step, salvage_step},
};

/* Parses a salvaged row into *row, and returns the entry for its table, or NULL. */
static const struct salvager *read_row(struct sw_str body, struct sw_json **row,
                                       struct sw_arena *arena)
{
    if (sw_json_parse(arena, body, row, NULL) != SW_OK)
        return NULL;
    for (size_t i = 0; i < SW_COUNTOF(salvagers); i++) {
        if (has(*row, "table", salvagers[i].table))
            return &salvagers[i];
    }
    return NULL;
}

bool sw_engine_wants_salvaged(const struct sw_engine *e, struct sw_str body)
{
    struct sw_arena arena = {0};
    struct sw_json *row;
    const struct salvager *s = read_row(body, &row, &arena);
    const bool is_wanted = s != NULL && s->wants(e, row);

    sw_arena_free(&arena);
    return is_wanted;
}

enum sw_verdict sw_salvaged_apply(struct sw_engine *e, const struct sw_input *in)
{
    struct sw_json *row;
    const struct salvager *s = e->ctx.replaying ? NULL : read_row(in->body, &row, &e->arena);

    if (s != NULL)
        s->salvage(e, row);
    return SW_VERDICT_ACCEPTED;
}
