/* rows.c - declares, writes and loads the database tables for subjects, hits and the events that
 * the engine itself records. */
#include "core/engine/evaluate/evaluate_internal.h"

static const char *const hit_states[] = {"off",  "waiting", "on",     "kept",
                                         "held", "carried", "denied", NULL};
const char *const sw_removal_names[] = {"", "retracted", "replaced", "unlisted", "rules", NULL};

static const struct sw_member event_columns[] = {
    COLUMN("seq", struct sw_own_event, seq, IS_INT),
    COLUMN("n", struct sw_own_event, n, IS_INT),
    COLUMN("household", struct sw_own_event, household, IS_HOUSEHOLD),
    COLUMN("type", struct sw_own_event, type, IS_STR | IN_CLEAR),
    COLUMN("id", struct sw_own_event, id, IS_STR),
    COLUMN("value", struct sw_own_event, value, IS_STR),
    COLUMN("score", struct sw_own_event, score, IS_REAL),
    COLUMN("at", struct sw_own_event, at, IS_TIME),
    COLUMN("is_retraction", struct sw_own_event, is_retraction, IS_INT),
};

static bool load_event(struct sw_engine *e, void *object, uint64_t which)
{
    (void)which;
    sw_own_event_load(e, object);
    return true;
}

const struct sw_persisted_table sw_event_table = {
    TABLE("own_event", TABLE_OWN_EVENT, event_columns, 2, sizeof(struct sw_own_event)), NULL,
    load_event};

/* ---- subjects ----------------------------------------------------------------------------- */

#define SUBJECT(name, m, is_) COLUMN(name, struct sw_subject, m, is_)
static const struct sw_member subject_columns[] = {
    WHICH("id", IS_SUBJECT),
    SUBJECT("due", due, IS_DAY),
    SUBJECT("level", level, IS_LEVEL),
    WORDS("removal", struct sw_subject, removal, sw_removal_names),
    SUBJECT("coping_since", coping_since, IS_DAY),
    SUBJECT("spent", spent, IS_INT),
    SUBJECT("found_on", found_on, IS_DAY),
    SUBJECT("found_level", found_level, IS_LEVEL),
    SUBJECT("is_denied", is_denied, IS_INT),
};

#define HIT(name, m, is_) COLUMN(name, struct sw_hit, m, is_)
static const struct sw_member hit_columns[] = {
    WHICH("subject", IS_SUBJECT),
    HIT("rule", rule, IS_RULE),
    HIT("n", n, IS_ORDER),
    WORDS("state", struct sw_hit, state, hit_states),
    HIT("points", score, IS_REAL),
    HIT("since", since, IS_DAY),
    HIT("ended", ended, IS_DAY),
    HIT("asked", asked, IS_DAY),
    HIT("noted", noted, IS_DAY),
    HIT("task", task, IS_INT),
    HIT("named", is_named, IS_INT),
    HIT("trouble1", troubles.key[0], IS_INT),
    HIT("trouble2", troubles.key[1], IS_INT),
    HIT("trouble3", troubles.key[2], IS_INT),
    HIT("trouble4", troubles.key[3], IS_INT),
    HIT("reports", troubles.reports, IS_INT),
};

static bool load_subject(struct sw_engine *e, void *object, uint64_t which)
{
    const struct sw_subject *row = object;
    struct sw_subject *st;

    if ((uint32_t)which == SW_NONE)
        return false;
    st = sw_subject_of(e, (uint32_t)which);
    st->level = row->level;
    st->removal = row->removal;
    st->coping_since = row->coping_since;
    st->spent = row->spent;
    st->found_on = row->found_on;
    st->found_level = row->found_level;
    st->is_denied = row->is_denied;
    st->due = row->due;
    return true;
}

/* Inserts a loaded hit in order of creation, since texts list the causes in that order. */
static bool load_hit(struct sw_engine *e, void *object, uint64_t which)
{
    const struct sw_hit *row = object;
    struct sw_hit *hits;
    size_t i;

    if ((uint32_t)which == SW_NONE || row->rule >= e->rules->n_rules)
        return false;
    sw_hit_of(e, (uint32_t)which, row->rule);
    hits = sw_hits(e, (uint32_t)which, &i);
    for (i--; i > 0 && hits[i - 1].n > row->n; i--)
        hits[i] = hits[i - 1];
    hits[i] = *row;
    return true;
}

/* The lengths of the journals: 20 to 40 changes for each page that the table has in a county of
 * 200 000 households. Longer ones would write less, but hold up a commit for longer. */
enum { SUBJECT_JOURNAL = 8192, HIT_JOURNAL = 131072 };

const struct sw_persisted_table sw_subject_table = {
    TABLE("subject", TABLE_SUBJECT, subject_columns, 1, sizeof(struct sw_subject)), NULL,
    load_subject, SUBJECT_JOURNAL};
const struct sw_persisted_table sw_hit_table = {
    TABLE("hit", TABLE_HIT, hit_columns, 2, sizeof(struct sw_hit)), NULL, load_hit, HIT_JOURNAL};

/* Returns a copy of the subject's state with only the values that are saved in the database.
 * `removal` is saved only if the subject has hits. A household's next day of evaluation is not
 * saved, because that would take too many writes; all households are evaluated after a start. */
static struct sw_subject row_of(const struct sw_subject *st, uint32_t subject)
{
    struct sw_subject row = *st;

    row.removal = st->hits == NULL ? 0 : st->removal;
    row.due = sw_is_area(subject) ? st->due : SW_DAY_NEVER;
    return row;
}

static bool is_same(const struct sw_subject *a, const struct sw_subject *b)
{
    return a->level == b->level && a->removal == b->removal && a->due == b->due &&
           a->coping_since == b->coping_since && a->spent == b->spent &&
           a->found_on == b->found_on && a->found_level == b->found_level &&
           a->is_denied == b->is_denied;
}

void sw_persist_level(struct sw_engine *e, uint32_t subject)
{
    const struct sw_subject row = row_of(sw_subject_of(e, subject), subject);

    sw_put_row(e, &sw_subject_table, &row, subject, is_same(&row, &sw_subject_blank));
}

void sw_persist_rule_deleted(struct sw_engine *e, uint32_t subject, struct sw_str rule)
{
    const struct sw_cell key[] = {sw_cell_of(e, &hit_columns[0], NULL, subject, &e->arena),
                                  {.kind = SW_CELL_TEXT, .s = rule}};

    if (sw_is_persisting(e))
        sw_fx_persisted(e, TABLE_HIT, true, key, SW_COUNTOF(key));
}

/* Checks whether a household's present points can be forgotten without changing a decision. They
 * are needed to measure growth if it has a level or an open case, or if informants have said that
 * it can cope. They are also needed if a rule with a `clear` condition has ended, because that rule
 * holds again when a retraction raises the points (see resumes() in hits.c). */
static bool is_untroubled(const struct sw_engine *e, const struct sw_subject *st, uint32_t subject)
{
    if (sw_is_area(subject) || sw_has_level_or_case(st) || st->coping_since != SW_DAY_NEVER)
        return false;
    for (const struct sw_hit *h = st->hits; h < SW_ARRAY_END(st->hits, st->n_hits); h++) {
        if (h->state == HIT_OFF && h->since != 0 && h->rule < e->rules->n_rules &&
            e->rules->rule[h->rule].clear != NULL)
            return false;
    }
    return true;
}

/* Returns a hit as it is saved. Nearly every bill moves the points of a household that is in no
 * trouble. Those are saved as 0, because the evaluation after a start computes them again. */
static struct sw_hit row_of_hit(struct sw_hit hit, bool untroubled)
{
    if (untroubled && hit.state == HIT_ON && hit.is_recomputed)
        hit.score = 0;
    return hit;
}

static bool is_same_hit(struct sw_hit a, struct sw_hit b)
{
    return a.score == b.score && a.since == b.since && a.ended == b.ended && a.asked == b.asked &&
           a.noted == b.noted && a.rule == b.rule && a.state == b.state && a.task == b.task &&
           a.is_named == b.is_named && memcmp(&a.troubles, &b.troubles, sizeof(a.troubles)) == 0;
}

void sw_persist_subject(struct sw_engine *e, const struct sw_subject_copy *was)
{
    struct sw_subject *st = sw_subject_of(e, was->subject);
    const struct sw_subject before = row_of(&was->is, was->subject);
    const struct sw_subject now = row_of(st, was->subject);
    const bool was_untroubled = is_untroubled(e, &was->is, was->subject);
    const bool untroubled = is_untroubled(e, st, was->subject);
    size_t n;
    const struct sw_hit *hits = sw_hits(e, was->subject, &n);

    st->is_touched = false;
    if (!is_same(&before, &now))
        sw_persist_level(e, was->subject);
    /* Write the hits that the input has changed or added. Hits are only appended or dropped all at
     * once, so the current ones can be compared with their earlier copies by position. */
    for (size_t i = 0; i < n; i++) {
        const struct sw_hit row = row_of_hit(hits[i], untroubled);

        if (i >= was->is.n_hits || !is_same_hit(row, row_of_hit(was->is.hits[i], was_untroubled)))
            sw_put_row(e, &sw_hit_table, &row, was->subject, false);
    }
    for (size_t i = n; i < was->is.n_hits; i++)
        sw_put_row(e, &sw_hit_table, &was->is.hits[i], was->subject, true);
}
