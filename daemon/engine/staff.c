/* staff.c - applies changes of staff, or holds them in a proposal until enough people have agreed.
 * See <shouwang/engine/staff.h>.
 *
 * Proposals are derived from the log: the proposed events, the approvals and the steps that apply
 * the rows are all replayed. An erasure can remove rows from the log, so during a replay a command
 * that no longer fits its proposal is not an error. */
#include "engine/pipeline.h"
#include "engine/state/walk.h"
#include <shouwang/base/i18n.h>
#include <shouwang/base/utf8.h>
#include <shouwang/model/cloudevent.h>
#include <stdlib.h>

enum {
    ROWS_PER_STEP = 100,
    ENDED_KEPT = 200,
    /* the most proposals of one proposer that may wait, and the most bytes of their events */
    WAITING_MAX = 50,
    WAITING_BYTES_MAX = 128 << 20,
    /* the most bytes of a proposer's name or key that are hashed into a proposal's id */
    NAME_BYTES = 400,
    PHONE_TAIL = 4
};

/* ---- applying one change ------------------------------------------------------------------ */

/* Sends a cadre's former number the notice that it has been replaced. `was` is the cadre's entry
 * from before a change. */
static void notify_old_phone(struct sw_engine *e, uint32_t cadre, const struct sw_cadre *was)
{
    const struct sw_registry *r = &e->registry;
    const struct sw_pair words[] = {
        {"who", sw_registry_text(r, was->name)},
        {"tail", sw_utf8_suffix(sw_registry_text(r, r->cadre[cadre].phone), PHONE_TAIL)}};

    if (!e->ctx.replaying && !was->is_retracted && was->phone != r->cadre[cadre].phone)
        sw_send_to_phone(e, sw_registry_text(r, was->phone), SW_NONE, "phone_replaced",
                         sw_fill(e, e->rules->wording.text[TEXT_PHONE_REPLACED], words, 2));
}

/* Applies a change of staff or the move of an area. If it can affect the owner of any case, sets
 * all->people, and the caller must pass *all to follow(). */
static enum sw_verdict change(struct sw_engine *e, const struct sw_envelope *env,
                              struct sw_changed *all)
{
    struct sw_str id = env->subject;
    uint32_t cadre =
        sw_str_drop_front(&id, "cadre/") ? sw_intern_find(&e->registry.cadre_id, id) : SW_NONE;
    const struct sw_cadre was = cadre == SW_NONE ? (struct sw_cadre){0} : e->registry.cadre[cadre];
    struct sw_changed changed;

    if (!sw_is_staff_type(env->type))
        return sw_register_apply(e, env);
    e->ctx.why = sw_registry_apply(&e->registry, &e->arena, e->rules->schema, env, e->now, &changed,
                                   e->ctx.err);
    if (e->ctx.why != SW_ACCEPTED)
        return SW_VERDICT_REJECTED;
    if (changed.repeat)
        return SW_VERDICT_DUPLICATE;
    if (sw_is_register_row(env))
        sw_register_import_record(e, env, changed.undo);
    if (cadre != SW_NONE) {
        sw_phones_prune(e);
        notify_old_phone(e, cadre, &was);
    }
    all->people |= changed.people;
    if (!changed.people && sw_people_follow(e, &changed))
        sw_owners_mark_changed(e);
    return SW_VERDICT_ACCEPTED;
}

/* Reassigns all open cases if the changes collected in *all require it. */
static void follow(struct sw_engine *e, const struct sw_changed *all)
{
    if (all->people && sw_people_follow(e, all))
        sw_owners_mark_changed(e);
}

/* ---- finding proposals -------------------------------------------------------------------- */

const struct sw_proposal *sw_proposal_at(const struct sw_engine *e, uint32_t i)
{
    uint32_t n = e->pipeline->proposals.n;

    return i < n ? &e->pipeline->proposals.at[n - 1 - i] : NULL;
}

static struct sw_proposal *find(const struct sw_engine *e, uint64_t id)
{
    for (uint32_t i = e->pipeline->proposals.n; i-- > 0;) {
        if (e->pipeline->proposals.at[i].id == id)
            return &e->pipeline->proposals.at[i];
    }
    return NULL;
}

const struct sw_proposal *sw_proposal_find(const struct sw_engine *e, uint64_t id)
{
    return find(e, id);
}

/* Returns the proposal that a command's subject names if it is in this state, and else NULL. */
static struct sw_proposal *subject_of(const struct sw_engine *e, const struct sw_envelope *env,
                                      enum sw_proposal_state state)
{
    struct sw_str letters = env->subject;
    struct sw_proposal *p;
    uint64_t id;

    if (!sw_str_drop_front(&letters, "proposal/") || !sw_match_id_parse(letters, &id))
        return NULL;
    p = find(e, id);
    return p != NULL && p->state == state ? p : NULL;
}

uint64_t sw_proposal_id(const struct sw_engine *e, struct sw_str proposer, struct sw_str key)
{
    return sw_event_key(&e->registry, sw_utf8_cut(proposer, NAME_BYTES),
                        sw_utf8_cut(key, NAME_BYTES));
}

/* ---- who has to agree --------------------------------------------------------------------- */

/* Returns the cadre with this id, or SW_NONE. The id of a token or of another account that is not a
 * person has a slash. Such an id never counts as a person, even if a cadre is registered under
 * it. */
static uint32_t person_of(const struct sw_engine *e, struct sw_str id)
{
    return sw_str_has(id, "/") ? SW_NONE : sw_intern_find(&e->registry.cadre_id, id);
}

static struct sw_party party_of(const struct sw_engine *e, struct sw_proposal *p,
                                struct sw_str name)
{
    struct sw_party party = {sw_intern_add(&p->texts, name), SW_NONE, SW_NONE};

    if (sw_str_drop_front(&name, "account/"))
        party.cadre = person_of(e, name);
    if (party.cadre != SW_NONE)
        party.phone = e->registry.cadre[party.cadre].phone;
    return party;
}

static bool is_party(const struct sw_engine *e, const struct sw_party *party, uint32_t cadre)
{
    return sw_is_same_person(e, party->cadre, cadre) ||
           party->phone == e->registry.cadre[cadre].phone;
}

static bool grants_access(const struct sw_proposal *p)
{
    return p->count[SW_CHANGE_OTHER] < p->rows.n;
}

uint32_t sw_proposal_lacks(const struct sw_proposal *p)
{
    return grants_access(p) && p->proposer.cadre == SW_NONE && p->n_approvers == 0 ? 2 : 1;
}

bool sw_proposal_waits_for(const struct sw_engine *e, const struct sw_proposal *p,
                           struct sw_str cadre)
{
    uint32_t who = person_of(e, cadre);

    if (p->state != SW_PROPOSAL_WAITING || who == SW_NONE)
        return false;
    return !grants_access(p) || (!is_party(e, &p->proposer, who) &&
                                 (p->n_approvers == 0 || !is_party(e, &p->approver[0], who)));
}

uint32_t sw_proposals_waiting(const struct sw_engine *e, const struct sw_viewer *v)
{
    uint32_t n = 0;

    if ((sw_viewer_permissions(e, v, SW_STR("")) & SW_PERMISSION_RESOLVE) == 0)
        return 0;
    for (uint32_t i = 0; i < e->pipeline->proposals.n; i++)
        n += sw_proposal_waits_for(e, &e->pipeline->proposals.at[i], v->id);
    return n;
}

/* ---- holding a change --------------------------------------------------------------------- */

static void init_tables(struct sw_proposal *p, struct sw_hash_key key)
{
    sw_intern_init(&p->subjects, key);
    sw_intern_init(&p->bodies, key);
    sw_intern_init(&p->texts, key);
}

static void free_proposal(struct sw_proposal *p)
{
    sw_intern_free(&p->subjects);
    sw_intern_free(&p->bodies);
    sw_intern_free(&p->texts);
    free(p->rows.at);
}

static uint64_t id_of_event(struct sw_engine *e, const struct sw_envelope *env)
{
    struct sw_str key = sw_json_text(env->whole, SW_PROPOSAL_KEY);

    if (key.n == 0)
        key = sw_json_text(env->whole, SW_IMPORT_ID);
    if (key.n == 0)
        key = sw_arena_printf(&e->arena, "%d", e->today);
    return sw_proposal_id(e, sw_json_text(env->whole, SW_PROPOSER), key);
}

static bool has_capacity(const struct sw_engine *e, struct sw_str proposer, bool is_new)
{
    uint32_t n = is_new;
    uint64_t bytes = 0;

    for (uint32_t i = 0; i < e->pipeline->proposals.n; i++) {
        const struct sw_proposal *p = &e->pipeline->proposals.at[i];

        if (p->state == SW_PROPOSAL_WAITING &&
            sw_str_eq(sw_intern_text(&p->texts, p->proposer.name), proposer)) {
            n++;
            bytes += p->bodies.end[p->bodies.count - 1];
        }
    }
    return n <= WAITING_MAX && bytes < WAITING_BYTES_MAX;
}

/* Returns the subject of the entry that an event changes. For a move this is the replaced area,
 * because several areas can merge into the event's own subject. */
static struct sw_str changed_subject(struct sw_engine *e, const struct sw_envelope *env)
{
    return sw_is_staff_type(env->type)
               ? env->subject
               : sw_arena_printf(&e->arena, "area/%.*s",
                                 SW_STR_ARG(sw_json_word(env->data, "replaces")));
}

/* Returns the area to which an earlier row of the proposal gives the new code that is the subject
 * of `env`, or SW_NONE. */
static uint32_t area_given_code(struct sw_engine *e, const struct sw_proposal *p,
                                const struct sw_envelope *env)
{
    struct sw_envelope row;
    struct sw_err err;

    for (uint32_t i = 0; i < p->rows.n; i++) {
        if (p->rows.at[i].kind == SW_CHANGE_AREA &&
            sw_envelope_read(&e->arena, sw_intern_text(&p->bodies, i), &row, &err) == SW_ACCEPTED &&
            sw_str_eq(row.subject, env->subject))
            return sw_registry_area(&e->registry, sw_json_word(row.data, "replaces"));
    }
    return SW_NONE;
}

/* Adds an event as a row. Any earlier approval is cancelled, because it did not cover this row. */
static void add_row(struct sw_engine *e, struct sw_proposal *p, const struct sw_envelope *env,
                    const struct sw_row_change *d)
{
    const struct sw_staff_text words = sw_staff_describe(e, p, d);
    struct sw_buf body = {0};

    *SW_ADD(p->rows) =
        (struct sw_proposal_row){.before = sw_staff_version(&e->registry, d->entity, d->entry),
                                 .content = sw_event_content(&e->registry, env),
                                 .text = sw_intern_add(&p->texts, words.text),
                                 .person = sw_intern_add(&p->texts, words.person),
                                 .role = sw_intern_add(&p->texts, words.role),
                                 .kind = (uint8_t)words.kind};
    sw_jw_value(&(struct sw_jw){.out = &body}, env->whole);
    sw_intern_add(&p->subjects, changed_subject(e, env));
    sw_intern_add(&p->bodies, sw_buf_view(&body));
    sw_buf_free(&body);
    p->count[words.kind]++;
    p->n_approvers = 0;
}

static enum sw_verdict hold(struct sw_engine *e, const struct sw_envelope *env)
{
    struct sw_str proposer = sw_json_text(env->whole, SW_PROPOSER);
    struct sw_proposal fresh = {.id = id_of_event(e, env), .at = e->now, .reason = SW_NONE};
    struct sw_proposal *p = find(e, fresh.id);
    struct sw_row_change d;
    uint32_t row;

    init_tables(&fresh, e->registry.key);
    if (p == NULL || p->state != SW_PROPOSAL_WAITING)
        p = &fresh;
    row = sw_intern_find(&p->subjects, changed_subject(e, env));
    if (row != SW_NONE && p->rows.at[row].content == sw_event_content(&e->registry, env))
        return SW_VERDICT_DUPLICATE;
    if (row != SW_NONE)
        return sw_refuse(e, SW_REFUSED_CONFLICT,
                         _("another change of this entry waits for approval; send this one again "
                           "when that has been approved or declined"));
    e->ctx.why = sw_staff_check(&e->registry, &e->arena, e->rules->schema, env, e->now,
                                &p->subjects, &d, e->ctx.err);
    if (e->ctx.why != SW_ACCEPTED)
        return SW_VERDICT_REJECTED;
    if (!d.is_news)
        return SW_VERDICT_DUPLICATE;
    if (!e->ctx.replaying && !has_capacity(e, proposer, p == &fresh))
        return sw_refuse(e, SW_REFUSED_TOO_MANY,
                         _("too many changes of staff from this sender wait for approval"));
    if (p == &fresh) {
        fresh.proposer = party_of(e, &fresh, proposer);
        p = SW_ADD(e->pipeline->proposals);
        *p = fresh;
    }
    /* The second area that gets a new code merges into the first, and is described and checked so.
     */
    if (d.entity == SW_EAREA && d.entry == SW_NONE)
        d.entry = area_given_code(e, p, env);
    add_row(e, p, env, &d);
    return SW_VERDICT_ACCEPTED;
}

enum sw_verdict sw_staff_apply(struct sw_engine *e, const struct sw_envelope *env)
{
    bool is_proposed = sw_json_text(env->whole, SW_PROPOSER).n > 0;
    struct sw_changed all = {.people = false};
    enum sw_verdict verdict = is_proposed ? hold(e, env) : change(e, env, &all);

    follow(e, &all);
    /* An erasure can leave a logged row with nothing to change. */
    if (e->ctx.replaying &&
        (is_proposed || (verdict == SW_VERDICT_DUPLICATE && sw_is_register_row(env))))
        return SW_VERDICT_ACCEPTED;
    return verdict;
}

/* ---- applying a proposal ------------------------------------------------------------------ */

/* Ends a proposal, and forgets the oldest ended one if there are too many. `p` becomes invalid. */
static void end(struct sw_engine *e, struct sw_proposal *p, enum sw_proposal_state state)
{
    struct sw_proposal *at = e->pipeline->proposals.at;
    uint32_t ended = 0;

    p->state = state;
    p->decided = e->now;
    sw_intern_free(&p->subjects);
    sw_intern_free(&p->bodies);
    for (uint32_t i = e->pipeline->proposals.n; i-- > 0;) {
        if (at[i].state < SW_PROPOSAL_APPLIED || &at[i] == p || ++ended < ENDED_KEPT)
            continue;
        free_proposal(&at[i]);
        memmove(&at[i], &at[i + 1], (--e->pipeline->proposals.n - i) * sizeof(*at));
        return;
    }
}

/* Checks whether an event names a cadre or team whose row was skipped. That cadre or team then
 * differs from the description that the approver saw. */
static bool names_skipped(struct sw_engine *e, const struct sw_proposal *p,
                          const struct sw_row_change *d)
{
    for (uint32_t i = 0; i < d->fields->n_fields && p->skipped > 0; i++) {
        struct sw_str field = d->fields->fields[i].name;
        bool is_cadre =
            sw_str_is(field, "cadre") || sw_str_is(field, "leader") || sw_str_is(field, "stand_in");
        uint32_t row;

        if (d->after[i].kind != SW_KSTRING || (!is_cadre && !sw_str_is(field, "team")))
            continue;
        row = sw_intern_find(&p->subjects,
                             sw_arena_printf(&e->arena, "%s/%.*s", is_cadre ? "cadre" : "team",
                                             SW_STR_ARG(sw_value_text(d->after[i]))));
        if (row != SW_NONE && p->rows.at[row].is_skipped)
            return true;
    }
    return false;
}

/* Applies one row of a proposal. Returns false if it has to be skipped. */
static bool apply_row(struct sw_engine *e, const struct sw_proposal *p, uint32_t row,
                      struct sw_changed *all)
{
    struct sw_row_change d;
    struct sw_envelope env;

    if (sw_envelope_read(&e->arena, sw_intern_text(&p->bodies, row), &env, e->ctx.err) !=
            SW_ACCEPTED ||
        sw_row_compare(&e->registry, &e->arena, e->rules->schema, &env, e->now, &d, e->ctx.err) !=
            SW_ACCEPTED ||
        names_skipped(e, p, &d))
        return false;
    return !d.is_news ||
           (sw_staff_version(&e->registry, d.entity, d.entry) == p->rows.at[row].before &&
            change(e, &env, all) != SW_VERDICT_REJECTED);
}

static void apply_some_rows(struct sw_engine *e, struct sw_proposal *p)
{
    struct sw_changed all = {.people = false};

    for (uint32_t n = 0; n < ROWS_PER_STEP && p->done < p->rows.n; n++, p->done++) {
        p->rows.at[p->done].is_skipped = !apply_row(e, p, p->done, &all);
        p->skipped += p->rows.at[p->done].is_skipped;
    }
    e->ctx.why = SW_ACCEPTED;
    follow(e, &all);
    if (p->done == p->rows.n)
        end(e, p, SW_PROPOSAL_APPLIED);
}

struct sw_str sw_proposal_next_step(const struct sw_engine *e, struct sw_arena *arena)
{
    struct sw_buf text = {0};
    struct sw_jw w = {.out = &text};
    char id[SW_MATCH_SIZE];

    for (uint32_t i = 0; i < e->pipeline->proposals.n; i++) {
        const struct sw_proposal *p = &e->pipeline->proposals.at[i];

        if (p->state != SW_PROPOSAL_APPROVED)
            continue;
        sw_match_id_format(p->id, id);
        sw_cloudevent_begin(&w, sw_arena_printf(arena, "%s-%u", id, p->done), SW_STR("shouwang"),
                            SW_STR(SW_PROPOSAL_STEP), sw_arena_printf(arena, "proposal/%s", id));
        sw_cloudevent_end(&w);
        return sw_buf_move(&text, arena);
    }
    return SW_STR("");
}

enum sw_verdict sw_proposal_step(struct sw_engine *e, const struct sw_envelope *env)
{
    struct sw_proposal *p = subject_of(e, env, SW_PROPOSAL_APPROVED);

    if (p != NULL)
        apply_some_rows(e, p);
    return p != NULL || e->ctx.replaying ? SW_VERDICT_ACCEPTED : SW_VERDICT_DUPLICATE;
}

/* ---- approving and declining -------------------------------------------------------------- */

static enum sw_verdict approve(struct sw_engine *e, struct sw_proposal *p,
                               const struct sw_envelope *env)
{
    struct sw_str by = sw_json_text(env->data, "by");
    struct sw_str cadre = by;
    bool is_alone = sw_json_get(env->data, "alone") != NULL;
    bool is_last = is_alone || sw_proposal_lacks(p) == 1;
    int64_t seen;

    if (!e->ctx.replaying &&
        (!sw_str_int(sw_json_word(env->data, "rows"), &seen) || seen != p->rows.n))
        return sw_refuse(e, SW_REFUSED_CONFLICT,
                         _("this proposal now has %u changes; read it again before approving"),
                         p->rows.n);
    if (!is_alone && !(sw_str_drop_front(&cadre, "account/") && sw_proposal_waits_for(e, p, cadre)))
        return sw_refuse(e, SW_REFUSED_CONFLICT,
                         _("you have agreed already; a second person has to approve this"));
    p->approver[p->n_approvers++] = party_of(e, p, by);
    if (is_last) {
        p->state = SW_PROPOSAL_APPROVED;
        apply_some_rows(e, p);
    }
    return SW_VERDICT_ACCEPTED;
}

static enum sw_verdict decline(struct sw_engine *e, struct sw_proposal *p,
                               const struct sw_envelope *env)
{
    struct sw_str by, reason;

    e->ctx.why = sw_command_read_author(env, &by, &reason, e->ctx.err);
    if (e->ctx.why != SW_ACCEPTED)
        return SW_VERDICT_REJECTED;
    p->approver[p->n_approvers++] = party_of(e, p, by);
    p->reason = sw_intern_add(&p->texts, reason);
    end(e, p, SW_PROPOSAL_DECLINED);
    return SW_VERDICT_ACCEPTED;
}

enum sw_verdict sw_proposal_decide(struct sw_engine *e, const struct sw_envelope *env)
{
    struct sw_proposal *p = subject_of(e, env, SW_PROPOSAL_WAITING);
    enum sw_verdict verdict;

    if (sw_is_repeated_event(e, &e->registry.keys, env, &verdict))
        return verdict;
    if (p == NULL)
        verdict = sw_refuse(e, SW_REFUSED_CONFLICT,
                            _("this proposal has been approved or declined already"));
    else
        verdict = (sw_str_is(env->type, SW_PROPOSAL_APPROVE) ? approve : decline)(e, p, env);
    if (verdict != SW_VERDICT_ACCEPTED && !e->ctx.replaying)
        return verdict;
    sw_history_note(&e->registry.keys, sw_event_key(&e->registry, env->source, env->id),
                    sw_event_content(&e->registry, env));
    return SW_VERDICT_ACCEPTED;
}

/* ---- snapshots and digests ---------------------------------------------------------------- */

void sw_proposals_free(struct sw_engine *e)
{
    for (uint32_t i = 0; i < e->pipeline->proposals.n && e->pipeline->proposals.at != NULL; i++)
        free_proposal(&e->pipeline->proposals.at[i]);
    free(e->pipeline->proposals.at);
}

void sw_proposals_walk(struct sw_walk *w, struct sw_engine *e)
{
    WALK_ROWS(w, e->pipeline->proposals);
    for (uint32_t i = 0; i < e->pipeline->proposals.n && e->pipeline->proposals.at != NULL; i++) {
        struct sw_proposal *p = &e->pipeline->proposals.at[i];

        if (w->put == NULL) {
            memset(&p->rows, 0, sizeof(p->rows));
            init_tables(p, e->registry.key);
        }
        WALK_ROWS(w, p->rows);
        sw_walk_intern(w, &p->subjects);
        sw_walk_intern(w, &p->bodies);
        sw_walk_intern(w, &p->texts);
    }
}

void sw_proposals_fold(uint64_t *digest, const struct sw_engine *e)
{
    for (uint32_t i = 0; i < e->pipeline->proposals.n; i++) {
        const struct sw_proposal *p = &e->pipeline->proposals.at[i];
        const uint64_t numbers[] = {p->id, p->state, p->n_approvers, p->done, p->proposer.cadre};

        sw_fold(digest, numbers, sizeof(numbers));
        FOLD(digest, p->rows.at, p->rows.n);
    }
}
