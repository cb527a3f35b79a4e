/* admit.c - decides whether a row is logged as a statement. Start at sw_row_admit(), at the end.
 *
 * What counts is not decided here. A row is left out only if it adds nothing to what its sender has
 * said, or if its sender may not say it. The facts that only its table knows are written into it.
 */
#include "core/engine/feeds/admit/admit.h"
#include "base/text/i18n.h"
#include "core/model/events/event_gaps.h"

/* A row's statement among those that it bears on. */
struct trial {
    struct sw_row_draft draft;
    struct sw_row_group group;
    const struct sw_row_statement *own, *chosen;
    const struct sw_row_outcome *out;
    uint32_t before; /* the version that has decided its row so far, or SW_NONE */
    bool is_taken;   /* its contents decide its row */
};

bool sw_is_of_table(const struct sw_envelope *env)
{
    return sw_str_starts(env->source, SW_STR(SW_TABLE_SOURCE));
}

bool sw_is_statement(const struct sw_envelope *env)
{
    return sw_is_of_table(env) && sw_json_get(env->whole, SW_ROW_STATES) != nullptr;
}

static bool is_in_own_row(const struct trial *t, uint32_t i)
{
    return t->group.out[i].row == t->out->row && t->group.said[i].answer == SW_NO_ANSWER;
}

static void try(const struct row *r, struct trial *t)
{
    const struct sw_row_group *g = &t->group;

    t->group = sw_group_of_draft(r->e, &t->draft, r->arena);
    t->own = &g->said[g->n - 1];
    t->out = &g->out[g->n - 1];
    t->chosen = &g->said[t->out->chosen];
    t->is_taken =
        t->chosen->contents == t->own->contents || (t->chosen->is_void && t->own->is_void);
    t->before = SW_NONE;
    for (uint32_t i = 0; i + 1 < g->n; i++) {
        if (is_in_own_row(t, i) && sw_version_at(r->e, g->said[i].contents)->is_chosen)
            t->before = g->said[i].contents;
    }
}

/* ---- repeats ------------------------------------------------------------------------------ */

/* Checks whether a stored statement is a file's or message's own, with the same evidence. */
static bool has_same_evidence(const struct sw_row_statement *old, const struct sw_row_statement *s)
{
    if (old->answer != SW_NO_ANSWER || old->by.is_dated != s->by.is_dated ||
        (s->by.is_dated && old->at != s->at) || (old->by.file != 0 && old->by.file != s->by.file))
        return false;
    if (s->by.route == SW_BY_FILE)
        return old->by.file == s->by.file && (old->by.corrects || !s->by.corrects);
    return old->by.source == s->by.source && old->number == s->number && old->by.part == s->by.part;
}

static bool has_said(const struct sw_engine *e, const struct sw_row_draft *d)
{
    const struct sw_row_statement own = sw_statement_of_draft(e, d);

    EACH_STATEMENT(i, e, d->equal) {
        const struct sw_row_statement old = sw_statement_get(e, d->equal, i);

        if (own.by.route == SW_BY_READ      ? sw_have_same_table(&old.by, &own.by)
            : own.by.route == SW_BY_CAPTURE ? sw_have_same_table(&old.by, &own.by) &&
                                                  sw_position_repeats(old.position, own.position)
                                            : has_same_evidence(&old, &own))
            return true;
    }
    return false;
}

/* Checks whether a change that looks like an earlier one has been made a second time. */
static bool recurs(const struct trial *t)
{
    const struct sw_position *last = nullptr, *own = t->own->position;

    for (const struct sw_row_statement *s = t->group.said; s < t->own; s++) {
        if (!is_in_own_row(t, (uint32_t)(s - t->group.said)) ||
            !sw_have_same_table(&s->by, &t->own->by))
            continue;
        if (own->label != 0 && s->position->label == own->label)
            return false;
        last = s->position;
    }
    return last != nullptr && sw_position_may_recur(own, last);
}

/* Checks whether a repeat gives a fully refunded bill a second reading. */
static bool may_recharge(const struct row *r, const struct trial *t)
{
    for (uint32_t i = 0; i + 1 < t->group.n; i++) {
        if (t->group.out[i].question == SW_ASK_RECHARGED &&
            t->group.out[i].other == t->out->chosen && !sw_version_at(r->e, t->draft.equal)->counts)
            return true;
    }
    return false;
}

/* Checks whether contents that a sender has stated alike are news, because it has since said
 * something else and nothing but their arrival can show the order. */
static bool has_come_back(const struct trial *t)
{
    const struct sw_row_statement *own = t->own;

    if (own->by.route == SW_BY_CAPTURE)
        return recurs(t);
    if (own->by.route != SW_BY_READ && !sw_draft_lacks_order(&t->draft))
        return false;
    for (uint32_t i = t->group.n - 1; i-- > 0;) {
        const struct sw_row_statement *s = &t->group.said[i];

        if (s->answer == SW_ANSWER_COUNTS && s->other == own->contents)
            return true;
        if (own->by.route == SW_BY_MESSAGE
                ? is_in_own_row(t, i) ||
                      (s->answer == SW_NO_ANSWER && s->is_refund != own->is_refund)
                : is_in_own_row(t, i) && sw_have_same_table(&s->by, &own->by))
            return s->contents != own->contents && !(s->is_void && own->is_void);
    }
    return true;
}

/* ---- rights ------------------------------------------------------------------------------- */

bool sw_row_refuse_if_retry(struct row *r)
{
    if (r->table != nullptr && r->table->is_retry)
        r->result.conflict = _("this row has come in since, with other values; drop it here or, to "
                               "replace the stored record, import it as a table");
    return r->result.conflict != nullptr;
}

static bool refuse(struct row *r, const struct trial *t)
{
    const struct sw_row_version *before =
        t->before == SW_NONE ? nullptr : sw_version_at(r->e, t->before);
    /* What a row was on an earlier day contradicts no database, and may explain its refunds. */
    const bool is_earlier = t->own->by.is_dated && t->own->at + SW_DAY_MS <= t->chosen->at;

    if (t->is_taken && (before == nullptr || !before->counts || t->before == t->own->contents))
        return false;
    if (!t->is_taken && !sw_is_of_database(&t->own->by) && sw_is_of_database(&t->chosen->by) &&
        t->chosen->key == t->own->key && t->draft.equal == SW_NONE && !is_earlier)
        r->result.conflict = _("the department's own table, to which the county subscribes, says "
                               "something else about this row; have it corrected there");
    else if (t->out->is_overruled)
        r->result.conflict =
            _("this would lower or remove a record that the department has sent "
              "itself; import the table in the workbench, and confirm its preview");
    else if (t->is_taken && !t->own->is_void && sw_is_stranger(t->own->owner) &&
             !sw_is_stranger(before->owner) && before->subject == t->own->subject)
        r->result.conflict = _("this row has changed, but no longer matches a registered person; "
                               "its earlier version still counts");
    return r->result.conflict != nullptr || (t->is_taken && sw_row_refuse_if_retry(r));
}

/* ---- what the table knows ----------------------------------------------------------------- */

static void stamp_batch(struct row *r, struct trial *t, bool corrects)
{
    const bool is_reviewed = r->table != nullptr && r->table->is_reviewed;

    if (t->draft.batch.by.route == SW_BY_MESSAGE && r->table == nullptr)
        return;
    t->draft.batch.by.is_reviewed = is_reviewed;
    t->draft.batch.by.corrects = corrects;
    sw_row_set_text(r, SW_ROW_BATCH,
                    sw_arena_printf(r->arena, "%s%s%s", is_reviewed ? SW_BATCH_REVIEWED : "",
                                    is_reviewed && corrects ? " " : "",
                                    corrects ? SW_BATCH_CORRECTS : ""));
}

/* Checks whether the table has other rows of the one that brought a similar row, and so would have
 * that row too if it still stood. */
static bool is_cumulative(const struct row *r, const struct trial *t)
{
    const struct sw_row_statement *old = &t->group.said[t->out->similar];

    /* A much smaller bill of the same day is as likely to be the medicine after a stay. */
    if (t->out->likeness != SW_SAME_DAY ||
        (t->own->by.route != SW_BY_READ && 2 * t->own->fen < old->fen))
        return false;
    for (const struct sw_row_statement *s = t->group.said; s < t->own; s++) {
        if (s->contents == old->contents &&
            (sw_intern_find(&r->table->renumbered, BYTES_OF(s->by.source)) != SW_NONE ||
             ((old->is_keyless || t->own->is_keyless) &&
              sw_intern_find(&r->table->repeated, BYTES_OF(s->by.source)) != SW_NONE)))
            return true;
    }
    return false;
}

/* Deals with a table's new row that resembles a stored one. Returns false if it is postponed. */
static bool compare_with_similar(struct row *r, struct trial *t)
{
    const bool has_moved = t->out->question == SW_ASK_MOVED;
    const struct sw_row_statement *old;

    if (r->table == nullptr || t->draft.equal != SW_NONE ||
        (t->out->similar == SW_NONE && !has_moved))
        return true;
    if ((has_moved ? SW_SAME_AMOUNT : t->out->likeness) > r->table->round) {
        sw_row_remark(r, SW_REMARK_POSTPONED);
        return false;
    }
    if (has_moved)
        return true;
    old = &t->group.said[t->out->similar];
    if (t->out->is_joined && t->out->likeness == SW_SAME_AMOUNT)
        sw_intern_add(&r->table->renumbered, BYTES_OF(old->by.source));
    if (!t->out->is_joined && is_cumulative(r, t)) {
        stamp_batch(r, t, true);
        try(r, t);
    } else if (!t->out->is_joined && !t->own->is_refund) {
        sw_row_remark(r, old->fen == t->own->fen ? SW_REMARK_MAY_REPEAT : SW_REMARK_MAY_CORRECT);
    }
    return true;
}

/* Returns the version of another owner from which the row takes its record, or SW_NONE. That owner
 * gets a void of its own, which stays if the new one is erased. */
static uint32_t former_owners(const struct row *r, const struct trial *t)
{
    const struct sw_engine *e = r->e;
    uint32_t old;

    if (t->before != SW_NONE && t->is_taken && sw_is_of_database(&t->own->by) && !t->own->is_void &&
        !sw_version_at(e, t->before)->is_void &&
        !sw_versions_share_owner(e, sw_version_at(e, t->before), &t->draft.version))
        return t->before;
    if (t->out->question != SW_ASK_MOVED || sw_is_of_database(&t->own->by) ||
        sw_is_of_database(&t->group.said[t->out->other].by) ||
        t->own->by.source == t->group.said[t->out->other].by.source)
        return SW_NONE;
    old = t->group.said[t->out->other].contents;
    return t->own->by.is_reviewed || sw_version_holder(e, old) == SW_NONE ||
                   (r->ev.missing.n == 0 && sw_version_holder(e, old) == sw_event_subject(&r->ev))
               ? old
               : SW_NONE;
}

static void remark_if_outdated(const struct row *r, const struct trial *t)
{
    const struct sw_row_statement *own = t->own, *chosen = t->chosen;

    if (t->is_taken || sw_is_of_database(&own->by) ||
        (own->key != chosen->key && own->fen == chosen->fen && own->is_void == chosen->is_void))
        return;
    sw_row_remark(r, !own->is_void && !own->is_refund && !sw_is_of_database(&chosen->by) &&
                             (chosen->is_void || own->fen == SW_NO_AMOUNT || own->fen > chosen->fen)
                         ? SW_REMARK_OUTDATED_WORSE
                         : SW_REMARK_OUTDATED);
}

/* Checks whether no stored bill can be that of a refund whose own table has none. */
static bool lacks_bill(const struct row *r, const struct trial *t)
{
    if (!t->own->is_refund || t->own->is_void || !sw_json_is_true(r->env.whole, SW_NEEDS_ORIGINAL))
        return false;
    for (const struct sw_row_statement *s = t->group.said; s < t->own; s++) {
        if (!s->is_refund && (s->key == t->own->names || s->key == t->own->key))
            return false;
    }
    EACH_OF_OWNER(i, r->e, t->draft.version.owner) {
        const struct sw_row_version *v = sw_version_at(r->e, i);

        if (t->own->names != SW_NONE || v->day + SW_REFUND_DAYS < t->own->day)
            break;
        if (!v->is_refund && v->type == t->draft.version.type && v->day <= t->own->day &&
            v->fen >= t->own->fen)
            return false;
    }
    return true;
}

/* ---- completing the statement ------------------------------------------------------------- */

/* Gives a changed row the values of its stored version for which it has a blank cell or no column.
 */
static void fill_gaps(struct row *r, struct sw_row_draft *d)
{
    const struct sw_row_version *own = &d->version;
    struct sw_event old;
    uint32_t best = SW_NONE;
    int highest = 0;

    if (!r->ev.has_data || d->equal != SW_NONE)
        return;
    EACH_IN_RING(i, r->e, d->ring) {
        const struct sw_row_version *v = sw_version_at(r->e, i);
        const int alike = (v->day == own->day) + (v->fen == own->fen);
        const int rating = 2 * (alike == 2) + v->is_chosen;

        if (rating > highest && !v->is_refund && !v->is_void && v->newest != SW_NONE &&
            (alike > 0 || d->batch.by.route != SW_BY_FILE) &&
            sw_versions_share_owner(r->e, v, own)) {
            best = i;
            highest = rating;
        }
    }
    if (best != SW_NONE && sw_version_read(r->e, best, r->arena, &old) &&
        sw_row_replace(r, sw_event_fill_gaps(&r->env, &old, r->arena)))
        *d = sw_draft_read(r->e, &r->env, &r->ev, r->now);
}

/* Logs the row. A record gets the id under which its family's history has it. */
static void log_statement(struct row *r, const struct sw_row_draft *d)
{
    const uint64_t record = r->ev.has_data ? sw_draft_record(r->e, d, d->key) : r->ev.key;

    if (record != r->ev.key) {
        sw_row_set_text(r, SW_ROW_KEY, sw_row_id_of(r, d->key));
        sw_row_set_text(r, "id", sw_row_id_of(r, record));
    }
    sw_row_log(r, r->text);
}

/* ---- admitting ---------------------------------------------------------------------------- */

static void admit_plain(struct row *r, const struct sw_row_draft *d)
{
    r->result.is_known = d->equal != SW_NONE;
    if (d->equal != SW_NONE && has_said(r->e, d))
        return;
    if (d->equal != SW_NONE && d->batch.by.route == SW_BY_FILE)
        r->result.held = sw_version_key(r->e, d->equal);
    else
        log_statement(r, d);
}

/* Checks whether a database's row about somebody who is not registered can be left out. */
static bool is_only_counted(const struct row *r, const struct trial *t)
{
    if (!sw_row_is_slight_and_unregistered(r))
        return false;
    if (r->is_erased(r->e, &r->env))
        return true;
    return (t->before == SW_NONE ||
            !sw_versions_share_owner(r->e, sw_version_at(r->e, t->before), &t->draft.version)) &&
           (!t->own->is_refund || sw_owner_latest(r->e, t->draft.version.owner) == SW_NONE);
}

static void admit_among_others(struct row *r, struct trial *t, uint32_t renumbered)
{
    const struct sw_engine *e = r->e;
    const bool is_stored = t->draft.equal != SW_NONE;
    uint32_t ended;

    stamp_batch(r, t, r->table != nullptr && r->table->corrects);
    try(r, t);
    if (is_stored && has_said(e, &t->draft) && !has_come_back(t) && !may_recharge(r, t)) {
        t->is_taken = t->before == t->draft.equal || t->before == SW_NONE;
        remark_if_outdated(r, t);
        return;
    }
    if (!compare_with_similar(r, t) || refuse(r, t))
        return;
    remark_if_outdated(r, t);
    ended = renumbered != SW_NONE ? renumbered : former_owners(r, t);
    if (is_only_counted(r, t)) {
        r->result.is_unregistered = r->ev.has_data;
        if (t->is_taken && t->before != SW_NONE && !sw_version_at(e, t->before)->is_void)
            sw_row_log(r, sw_row_void_of(r, t->before, false));
        return;
    }
    if (ended != SW_NONE)
        sw_row_log(r, sw_row_void_of(r, ended, true));
    if (renumbered != SW_NONE)
        sw_row_set(r, SW_ROW_LINKED, SW_STR("true"));
    r->result.is_known =
        is_stored && (!t->is_taken || t->before == t->draft.equal) && !may_recharge(r, t);
    r->result.lacks_bill = !is_stored && lacks_bill(r, t);
    log_statement(r, &t->draft);
}

static void admit_statement(struct row *r)
{
    const struct sw_engine *e = r->e;
    struct trial t = {.draft = sw_draft_read(e, &r->env, &r->ev, r->now)};
    struct sw_row_draft *d = &t.draft;
    uint32_t renumbered;

    fill_gaps(r, d);
    sw_table_note_row(r, d);
    if (d->batch.by.route == SW_BY_READ && d->equal != SW_NONE &&
        sw_version_at(e, d->equal)->is_chosen && has_said(e, d))
        return;
    renumbered = sw_read_find_renumbered(r, d);
    if (r->table != nullptr && r->table->remark == SW_REMARK_POSTPONED)
        return;
    d->batch.by.corrects = r->table != nullptr && r->table->corrects;
    if (renumbered != SW_NONE || !sw_draft_is_plain(e, d) || d->batch.by.is_reviewed) {
        r->result.needs_holds = sw_holds_are_waiting(e);
        if (!r->result.needs_holds)
            admit_among_others(r, &t, renumbered);
    } else if (d->equal == SW_NONE && sw_row_is_slight_and_unregistered(r)) {
        r->result.is_unregistered = true;
    } else {
        admit_plain(r, d);
    }
}

/* Checks whether a captured delete has come before, when its row may have had other contents. */
static bool is_resent_delete(const struct trial *t)
{
    for (const struct sw_row_statement *s = t->group.said; s < t->own; s++) {
        if (t->own->position != nullptr && s->is_void && s->key == t->own->key &&
            sw_have_same_table(&s->by, &t->own->by) &&
            sw_position_repeats(s->position, t->own->position))
            return !recurs(t);
    }
    return false;
}

/* Checks whether a refund's key may also be that of a bill which has yet to come. */
static bool may_share_key(const struct sw_row_statement *s)
{
    return s->is_refund && !sw_is_of_database(&s->by) &&
           (s->names == SW_NONE || s->names == s->key);
}

/* Admits a void that has only its row's key. It is logged under the row's person, if that is known.
 */
static void admit_key(struct row *r)
{
    const struct sw_engine *e = r->e;
    struct trial t = {.draft = sw_draft_read(e, &r->env, nullptr, r->now)};
    uint32_t known = SW_NONE;
    const bool has_come = t.draft.equal != SW_NONE && has_said(e, &t.draft);

    if (has_come && (t.draft.number != 0 || t.draft.batch.by.is_dated || t.draft.position.log != 0))
        return;
    try(r, &t);
    if (is_resent_delete(&t))
        return;
    for (uint32_t i = 0; i + 1 < t.group.n; i++) {
        const struct sw_row_statement *s = &t.group.said[i];

        if (is_in_own_row(&t, i) && s->key == t.own->key && s->owner != SW_NONE &&
            !may_share_key(s) &&
            (known == SW_NONE || (!s->is_void && (known != t.before || s->contents == t.before))))
            known = s->contents;
    }
    for (uint32_t i = 0;
         known != SW_NONE && !sw_version_at(e, known)->is_of_database && i + 1 < t.group.n; i++) {
        const struct sw_row_version *v = sw_version_at(e, t.group.said[i].contents);

        if (v->counts && !v->is_of_database && t.group.said[i].key == t.own->key &&
            !sw_versions_share_owner(e, v, sw_version_at(e, known)))
            r->result.conflict = _("several people have a record with this key; the cancellation "
                                   "has to say whose it is");
    }
    if (r->result.conflict != nullptr)
        return;
    if (known != SW_NONE &&
        sw_row_replace(r, sw_row_void_of(r, known, sw_json_is_true(r->env.whole, SW_ROW_LINKED))))
        admit_statement(r);
    else if (!has_come)
        sw_row_log(r, r->text);
}

/* Reads a row. An event that a feed has written itself gets the SW_ROW_STATES of its shape. Returns
 * false if it is to be logged, or refused, as an ordinary event. */
static bool read_row(struct row *r)
{
    const struct sw_str states = sw_json_text(r->env.whole, SW_ROW_STATES);
    const bool is_known =
        sw_str_is(states, SW_STATES_RECORD) || sw_str_is(states, SW_STATES_REFUND);

    if (!sw_row_read_event(r))
        return false;
    if (r->ev.stream->replaces != SW_REPLACES_NONE || (r->ev.has_data && r->ev.reverses != 0))
        sw_row_set(r, SW_ROW_STATES, SW_STR(""));
    else if (!is_known)
        sw_row_set_text(r, SW_ROW_STATES,
                        sw_str(r->ev.has_data || sw_json_is_true(r->env.whole, SW_ROW_VOID)
                                   ? SW_STATES_RECORD
                                   : SW_STATES_REFUND));
    return !r->ev.has_data || r->ev.reverses == 0;
}

struct sw_admission sw_row_admit(const struct sw_engine *e, struct sw_table_match *table,
                                 struct sw_str event, const struct sw_envelope *env, sw_time now,
                                 sw_erasure_test *is_erased, struct sw_arena *arena)
{
    struct row r = {
        .e = e, .arena = arena, .is_erased = is_erased, .now = now, .table = table, .text = event};
    bool is_misnamed;

    if (env != nullptr && sw_is_of_table(env))
        r.env = *env;
    if (sw_str_is(r.env.type, SW_ROW_CHANGED)) {
        (sw_is_statement(env) ? admit_key : sw_list_admit)(&r);
        return r.result;
    }
    if (r.env.whole == nullptr || !read_row(&r)) {
        sw_row_log(&r, r.text);
        return r.result;
    }
    is_misnamed = sw_row_check_name(&r);
    (sw_is_statement(&r.env) ? admit_statement : sw_list_admit)(&r);
    if (is_misnamed && r.result.n > 0)
        sw_row_remark(&r, SW_REMARK_MISNAMED);
    return r.result;
}
