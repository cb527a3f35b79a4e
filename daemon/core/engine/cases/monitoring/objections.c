/* objections.c - makes the approvals after a public notice wait for its objections.
 *
 * Whether a case is held is derived from the waiting review items. Its steps record only the first
 * arrival and the last answer, so a flood of texts adds none. The family's cadre reads the steps,
 * which therefore have neither the objector's phone nor words.
 *
 * Nobody may block a family for ever. Once the notice has ended, only an objection that names the
 * household delays the approvals, and only until one such objection has been closed. A phone whose
 * objection has been answered cannot delay the same notice again. */
#include "core/engine/cases/monitoring/objections.h"
#include "core/engine/cases/cases_internal.h"
#include "core/engine/state/saving/audit_trail.h"

/* ---- which cases an objection holds ------------------------------------------------------- */

bool sw_case_is_posted(const struct sw_engine *e, const struct sw_case *c)
{
    return c->posted_at != 0 && !sw_is_area(c->subject) &&
           e->rules->workflow->state[c->state].procedure != PROCEDURE_NONE;
}

const struct sw_case *sw_posted_case(const struct sw_engine *e, uint32_t household)
{
    const uint32_t index = sw_open_case(e, household);

    return index != SW_NONE && sw_case_is_posted(e, sw_case_at(e, index)) ? sw_case_at(e, index)
                                                                          : NULL;
}

bool sw_is_notice_objection(const struct sw_review_item *item)
{
    return item->key != OBJECTION_TO_DECISION && strcmp(item->kind, OBJECTION_REVIEW) == 0;
}

bool sw_objection_concerns(const struct sw_engine *e, const struct sw_review_item *item,
                           const struct sw_case *c)
{
    /* An objection that outlasts the procedure still has to get its answer into the record. */
    if (!(sw_case_is_posted(e, c) || c->has_objection) || !sw_is_notice_objection(item))
        return false;
    if (item->household != SW_NONE)
        return item->household == c->subject;
    return c->posted_at <= item->at && item->at <= c->posted_until &&
           sw_area_within(&e->registry, sw_place_of(e, c->subject), sw_review_area(e, item));
}

bool sw_objection_is_holding(const struct sw_engine *e, const struct sw_review_item *item,
                             const struct sw_case *c)
{
    return item->state == SW_REVIEW_WAITING && item->key == OBJECTION_TO_NOTICE &&
           (item->at <= c->posted_until || !c->heard_late) && sw_case_is_posted(e, c) &&
           sw_objection_concerns(e, item, c);
}

bool sw_objection_holds(const struct sw_engine *e, const struct sw_case *c)
{
    const struct sw_review_item *item;

    for (uint32_t i = 0; c->has_objection && (item = sw_review_at(e, i)) != NULL; i++) {
        if (sw_objection_is_holding(e, item, c))
            return true;
    }
    return false;
}

bool sw_objection_is_first(const struct sw_engine *e, const struct sw_review_item *draft)
{
    for (uint32_t i = 0; i < sw_open_count(e); i++) {
        const struct sw_case *c = sw_case_at(e, sw_open_index(e, i));

        if (!c->has_objection && sw_objection_concerns(e, draft, c))
            return true;
    }
    return false;
}

/* ---- steps -------------------------------------------------------------------------------- */

/* Returns the oldest waiting objection that concerns the case, or NULL. */
static const struct sw_review_item *oldest_waiting(const struct sw_engine *e,
                                                   const struct sw_case *c)
{
    const struct sw_review_item *item;

    for (uint32_t i = 0; (item = sw_review_at(e, i)) != NULL; i++) {
        if (item->state == SW_REVIEW_WAITING && sw_objection_concerns(e, item, c))
            return item;
    }
    return NULL;
}

static void note_arrival(struct sw_engine *e, uint32_t index, const struct sw_review_item *item)
{
    if (sw_case_at(e, index)->has_objection)
        return;
    sw_case_edit(e, index)->has_objection = true;
    sw_step(e, index, STEP_OBJECTION, "%s%s",
            item->author.cadre == SW_NONE ? "群众来信" : "干部来信",
            item->household == SW_NONE ? "，没有写明哪一户" : "");
}

/* Records the answer of the input's author, unless another objection still waits. */
static void note_answer(struct sw_engine *e, uint32_t index, const char *answer)
{
    const struct sw_case *c = sw_case_at(e, index);
    const uint32_t cadre = e->ctx.author.cadre;

    if (!c->has_objection || oldest_waiting(e, c) != NULL)
        return;
    sw_case_edit(e, index)->has_objection = false;
    sw_step_by(e, index, STEP_OBJECTION_CLOSED,
               cadre == SW_NONE ? sw_author_or(e, SW_STR(SW_OPERATOR)) : sw_cadre_id(e, cadre),
               sw_str(answer == NULL ? "" : answer));
}

void sw_objection_note(struct sw_engine *e, const struct sw_review_item *item)
{
    for (uint32_t i = 0; i < sw_open_count(e); i++) {
        const uint32_t index = sw_open_index(e, i);

        if (!sw_objection_concerns(e, item, sw_case_at(e, index)))
            continue;
        if (item->state == SW_REVIEW_WAITING) {
            note_arrival(e, index, item);
            continue;
        }
        if (item->key == OBJECTION_TO_NOTICE && item->at > sw_case_at(e, index)->posted_until)
            sw_case_edit(e, index)->heard_late = true;
        note_answer(e, index, item->answer);
    }
}

void sw_objection_assign(struct sw_engine *e, const struct sw_review_item *item, uint32_t household)
{
    const struct sw_review_item before = *item;

    sw_review_edit(e, item)->household = household;
    for (uint32_t i = 0; i < sw_open_count(e); i++) {
        if (sw_objection_concerns(e, &before, sw_case_at(e, sw_open_index(e, i))))
            note_answer(e, sw_open_index(e, i), "说的是另一户");
    }
    sw_objection_note(e, item);
}

void sw_objections_follow_posting(struct sw_engine *e, uint32_t index)
{
    struct sw_case *c = sw_case_edit(e, index);
    const struct sw_review_item *item = oldest_waiting(e, c);

    c->has_objection = false;
    if (item != NULL)
        note_arrival(e, index, item);
}

void sw_objections_follow_merge(struct sw_engine *e, uint32_t from, uint32_t into)
{
    const struct sw_review_item *item;

    for (uint32_t i = 0; (item = sw_review_at(e, i)) != NULL; i++) {
        if (item->household == from && item->state == SW_REVIEW_WAITING &&
            sw_is_notice_objection(item)) {
            sw_review_edit(e, item)->household = into;
            sw_objection_note(e, item);
        }
    }
}
