/* access_marks.c - keeps access that was taken away from coming back with a restore.
 *
 * The marks file (marks.c) has a line "TIME VALUE SUBJECT" for each such change, and the newest
 * line about a subject counts. After a restore, the changes that are newer than the backup are
 * repeated as ordinary events.
 *
 *     token/NAME, phone/HASH, cadre/ID   the kind of an audit record, such as token_revoked
 *     grant/HASH                         "withdrawn", or "given" if it was granted again
 *     number/HASH                        a cadre's new phone number, encrypted
 *
 * A grant is anything in the register that lets a person in. Grants are compared before a commit,
 * so it does not matter by which route one has ended. A successor gets no grant from this file. */
#include "base/crypt.h"
#include "base/log.h"
#include "base/seal.h"
#include "core/model/cloudevent.h"
#include "core/model/rights.h"
#include "service/store/checksum.h"
#include "service_internal.h"
#include <shouwang/base/directory.h>
#include <shouwang/base/mem.h>
#include <stdlib.h>

/* ---- the marks ---------------------------------------------------------------------------- */

static const struct sw_access_mark *find_mark(const struct sw_access_marks *m,
                                              struct sw_str subject)
{
    const uint32_t i = sw_intern_find(&m->subjects, subject);

    return i == SW_NONE ? NULL : &m->all.at[i];
}

static void set_mark(struct sw_access_marks *m, struct sw_str subject, struct sw_str value,
                     sw_time at)
{
    const uint32_t i = sw_intern_add(&m->subjects, subject);
    const struct sw_access_mark mark = {at, sw_arena_str(&m->values, value)};

    if (i == m->all.n)
        *SW_ADD(m->all) = mark;
    else
        m->all.at[i] = mark;
}

/* Adds a mark that is newer than the subject's last one, even if the county's time stands still. */
static void add_mark(struct sw_service *p, struct sw_str subject, struct sw_str value)
{
    const struct sw_access_mark *last = find_mark(&p->access, subject);

    set_mark(&p->access, subject, value,
             last != NULL && last->at >= p->now ? last->at + 1 : p->now);
    p->access.has_changed = true;
}

void sw_access_marks_read(struct sw_access_marks *m, struct sw_str text)
{
    struct sw_str line, word, value;
    int64_t at;

    sw_str_split(&text, '\n', &line); /* the file's header */
    while (sw_str_split(&text, '\n', &line)) {
        if (sw_str_split(&line, ' ', &word) && sw_str_int(word, &at) &&
            sw_str_split(&line, ' ', &value) && line.n > 0 &&
            (find_mark(m, line) == NULL || find_mark(m, line)->at < at))
            set_mark(m, line, value, at);
    }
}

void sw_access_marks_put(const struct sw_access_marks *m, struct sw_buf *text)
{
    for (uint32_t i = 0; i < m->all.n; i++)
        sw_buf_printf(text, "%lld %s %.*s\n", (long long)m->all.at[i].at, m->all.at[i].value.p,
                      SW_STR_ARG(sw_intern_text(&m->subjects, i)));
}

void sw_access_marks_free(struct sw_access_marks *m)
{
    sw_intern_free(&m->subjects);
    sw_intern_free(&m->grants);
    sw_arena_free(&m->values);
    free(m->all.at);
}

static bool takes_access(struct sw_str audit_kind)
{
    return sw_str_is(audit_kind, "token_revoked") || sw_str_is(audit_kind, "logout") ||
           sw_str_is(audit_kind, "totp_reset");
}

/* ---- the register's grants ---------------------------------------------------------------- */

enum grant_kind {
    GRANT_LEADER,     /* a cadre leads a team in a role; the index is the team's */
    GRANT_AREA,       /* a team is assigned to an area; the index is that of the assignment's id */
    GRANT_HOUSEHOLDS, /* a cadre has at least one household; the index is the cadre's */
    GRANT_STAND_IN,   /* a cadre stands in for another; the index is that of the absence's id */
    GRANT_PHONE       /* a cadre has a certain number; the index is the cadre's */
};

struct walk {
    struct sw_service *p;
    const struct sw_registry *r;
    sw_day today;
    struct sw_arena arena;
    void (*visit)(struct walk *w, enum grant_kind kind, uint32_t index, struct sw_str subject);
    struct sw_intern found; /* the subjects of the grants so far */
};

static struct walk walk_of(struct sw_service *p)
{
    return (struct walk){
        .p = p, .r = sw_engine_registry(p->engine), .today = sw_engine_day(p->engine)};
}

static struct sw_str hashed(struct walk *w, const char *prefix, struct sw_str text)
{
    char *name = sw_arena_alloc(&w->arena, strlen(prefix) + 1 + SW_MATCH_SIZE);
    char *slash = stpcpy(name, prefix);

    *slash = '/';
    sw_match_id_format(sw_siphash(w->r->key, text.p, text.n), slash + 1);
    return sw_str(name);
}

/* Visits a grant, which three texts identify in any copy of the county. */
static void visit(struct walk *w, enum grant_kind kind, uint32_t index, struct sw_str who,
                  struct sw_str what, struct sw_str how)
{
    const struct sw_str part[] = {who, what, how};
    struct sw_buf text = {0};

    sw_buf_int(&text, kind);
    for (size_t i = 0; i < SW_COUNTOF(part); i++) {
        sw_buf_char(&text, '\n');
        sw_buf_str(&text, part[i]);
    }
    w->visit(w, kind, index, hashed(w, "grant", sw_buf_view(&text)));
    sw_buf_free(&text);
}

static struct sw_str cadre_id(const struct walk *w, uint32_t cadre)
{
    return sw_intern_text(&w->r->cadre_id, cadre);
}

/* Returns the assignment with this id if it outlasts today, and otherwise NULL. */
static const struct sw_assignment *lasting_assignment(const struct walk *w, uint32_t id)
{
    const struct sw_assignment *a = &w->r->assignment[w->r->current_assignment[id]];

    return !a->ended && a->until > w->today ? a : NULL;
}

static void each_grant(struct walk *w)
{
    const struct sw_registry *r = w->r;
    const struct sw_str none = SW_STR("");
    bool *has_households = SW_ARENA_ARRAY(&w->arena, bool, r->cadre_id.count + 1);

    for (uint32_t i = 0; i < r->team_id.count; i++) {
        if (r->team[i].leader != SW_NONE && !r->team[i].is_retracted)
            visit(w, GRANT_LEADER, i, cadre_id(w, r->team[i].leader),
                  sw_intern_text(&r->team_id, i), sw_registry_text(r, r->team[i].role));
    }
    for (uint32_t i = 0; i < r->assignment_id.count; i++) {
        const struct sw_assignment *a = lasting_assignment(w, i);

        if (a != NULL && a->of_area) /* an area keeps its index when its code changes */
            visit(w, GRANT_AREA, i, sw_intern_text(&r->team_id, a->who),
                  sw_arena_printf(&w->arena, "%u", a->subject), none);
        else if (a != NULL)
            has_households[a->who] = true;
    }
    for (uint32_t i = 0; i < r->absence_id.count; i++) {
        const struct sw_absence *a = &r->absence[r->current_absence[i]];

        if (a->ended == 0 && a->until > w->today && a->stand_in != SW_NONE)
            visit(w, GRANT_STAND_IN, i, cadre_id(w, a->stand_in), cadre_id(w, a->cadre), none);
    }
    for (uint32_t i = 0; i < r->cadre_id.count; i++) {
        if (has_households[i])
            visit(w, GRANT_HOUSEHOLDS, i, cadre_id(w, i), none, none);
        visit(w, GRANT_PHONE, i, cadre_id(w, i), sw_registry_text(r, r->cadre[i].phone), none);
    }
}

/* Encrypts a cadre's number and returns it in base64, or with `is_opening` does the reverse.
 * Returns an empty string if the text cannot be decrypted. */
static struct sw_str convert_number(struct walk *w, uint32_t cadre, struct sw_str text,
                                    bool is_opening)
{
    const struct sw_cipher_key key =
        sw_key_derive((struct sw_str){(const char *)&w->r->key, sizeof(w->r->key)}, "access marks");
    struct sw_cipher *cipher = sw_cipher_new(&key);
    struct sw_buf sealed = {0};
    struct sw_buf out = {0};

    if (!is_opening) {
        sw_cipher_seal(cipher, cadre_id(w, cadre), text, &sealed);
        sw_base64_put(&out, sw_buf_view(&sealed));
    } else if (!sw_base64_decode(&sealed, text) ||
               !sw_cipher_unseal(cipher, cadre_id(w, cadre), sw_buf_view(&sealed), &out)) {
        sw_buf_clear(&out);
    }
    sw_cipher_free(cipher);
    sw_buf_free(&sealed);
    return sw_buf_move(&out, &w->arena);
}

static struct sw_str number_of(struct walk *w, uint32_t cadre)
{
    return sw_directory_reveal(sw_engine_directory(w->p->engine), SW_SHOWN_ALL,
                               sw_registry_text(w->r, w->r->cadre[cadre].phone), &w->arena);
}

/* ---- noting changes ----------------------------------------------------------------------- */

static void note_grant(struct walk *w, enum grant_kind kind, uint32_t index, struct sw_str subject)
{
    const struct sw_access_marks *m = &w->p->access;
    const struct sw_access_mark *mark = find_mark(m, subject);

    sw_intern_add(&w->found, subject);
    if (kind == GRANT_PHONE && index < m->cadres && sw_intern_find(&m->grants, subject) == SW_NONE)
        add_mark(w->p, hashed(w, "number", cadre_id(w, index)),
                 convert_number(w, index, number_of(w, index), false));
    if (mark != NULL && sw_str_is(mark->value, "withdrawn"))
        add_mark(w->p, subject, SW_STR("given"));
}

static uint64_t add_rows(uint64_t sum, const void *rows, size_t n, size_t size)
{
    return n == 0 ? sum : sw_checksum(sum, rows, n * size);
}

/* Returns a hash of the staff, which shows cheaply whether grants may have changed. It misses a new
 * day, and the changes that a retraction makes in its ticks. */
static uint64_t staff_fingerprint(const struct sw_registry *r)
{
    uint64_t sum = (uint64_t)r->assignments << 32 | r->absences;

    sum = add_rows(sum, r->cadre, r->cadre_id.count, sizeof(*r->cadre));
    return add_rows(sum, r->team, r->team_id.count, sizeof(*r->team));
}

/* Returns a hash of everything else that each_grant() reads, for a batch with a tick. */
static uint64_t assignments_fingerprint(const struct sw_service *p)
{
    const struct sw_registry *r = sw_engine_registry(p->engine);
    uint64_t sum = (uint64_t)sw_engine_day(p->engine);

    sum = add_rows(sum, r->assignment, r->assignments, sizeof(*r->assignment));
    sum = add_rows(sum, r->current_assignment, r->assignment_id.count, sizeof(uint32_t));
    sum = add_rows(sum, r->absence, r->absences, sizeof(*r->absence));
    return add_rows(sum, r->current_absence, r->absence_id.count, sizeof(uint32_t));
}

void sw_service_compare_grants(struct sw_service *p)
{
    struct sw_access_marks *m = &p->access;
    struct walk w = walk_of(p);

    w.visit = note_grant;
    each_grant(&w);
    for (uint32_t i = 0; i < m->grants.count; i++) {
        if (sw_intern_find(&w.found, sw_intern_text(&m->grants, i)) == SW_NONE)
            add_mark(p, sw_intern_text(&m->grants, i), SW_STR("withdrawn"));
    }
    sw_intern_free(&m->grants);
    m->grants = w.found;
    m->cadres = w.r->cadre_id.count;
    m->staff = staff_fingerprint(w.r);
    m->assignments = assignments_fingerprint(p);
    sw_arena_free(&w.arena);
}

bool sw_service_note_access(struct sw_service *p, const struct batch *b)
{
    bool has_tick = false;

    p->access.has_changed = false;
    for (size_t i = 0; i < b->fx.audit.n; i++) {
        const struct sw_audit_row *a = &b->fx.audit.at[i];

        /* An administrator's login code unlocks a lost phone. */
        if (takes_access(a->kind) ||
            (sw_str_is(a->kind, "code") && find_mark(&p->access, a->subject) != NULL))
            add_mark(p, a->subject, a->kind);
    }
    for (size_t i = 0; i < b->inputs.n; i++)
        has_tick |= b->inputs.at[i].kind == SW_IN_TICK;
    if (p->access.staff != staff_fingerprint(sw_engine_registry(p->engine)) ||
        (has_tick && p->access.assignments != assignments_fingerprint(p)))
        sw_service_compare_grants(p);
    return p->access.has_changed;
}

/* ---- repeating them after a restore ------------------------------------------------------- */

struct member {
    const char *key;
    struct sw_str value; /* an empty one is left out */
};

#define APPLY(w, type, subject, ...)                                                               \
    apply(w, type, subject, (const struct member[]){__VA_ARGS__, {NULL, {NULL, 0}}})

static void apply(struct walk *w, const char *type, struct sw_str subject,
                  const struct member *data)
{
    struct sw_service *p = w->p;
    const struct sw_str position = sw_arena_printf(&w->arena, "%lld", (long long)p->applied_pos);
    struct sw_offer offer = {.kind = SW_IN_EVENT, .has_pseudonyms = true};
    struct sw_buf body = {0};
    struct sw_jw json = {.out = &body};
    struct sw_refused refused;

    sw_cloudevent_begin(&json, hashed(w, "input", position), SW_STR(SW_RESTORE_SOURCE),
                        sw_str(type), subject);
    sw_cloudevent_data(&json);
    for (; data->key != NULL; data++) {
        if (data->value.n > 0)
            sw_jw_member(&json, data->key, data->value);
    }
    sw_cloudevent_end(&json);
    offer.body = sw_buf_move(&body, &w->arena);
    sw_service_pseudonymise_offer(p, &offer, &w->arena);
    sw_service_keep_identities(p, &offer);
    if (sw_service_apply(p, &offer, p->now, &refused) == SW_VERDICT_REJECTED)
        sw_log(SW_LOG_ERROR, "store", "access that was taken away is back",
               "type=%s subject=%.*s error=\"%s\"", type, SW_STR_ARG(subject), refused.err.text);
    else
        sw_log(SW_LOG_WARN, "store", "access was taken away again", "type=%s subject=%.*s", type,
               SW_STR_ARG(subject));
}

static struct sw_str entry(struct walk *w, const char *kind, const struct sw_intern *ids,
                           uint32_t i)
{
    return sw_arena_printf(&w->arena, "%s/%.*s", kind, SW_STR_ARG(sw_intern_text(ids, i)));
}

static struct sw_str yesterday(struct walk *w)
{
    char date[SW_DATE_SIZE];

    return sw_arena_str(&w->arena, sw_str(sw_date_format(w->today - 1, date)));
}

static void end_assignment(struct walk *w, uint32_t id)
{
    const struct sw_registry *r = w->r;
    const struct sw_assignment *a = lasting_assignment(w, id);

    APPLY(w, "registry.assignment", entry(w, "assignment", &r->assignment_id, id),
          {a->of_area ? "area" : "household",
           sw_intern_text(a->of_area ? &r->area_code : &r->household_id, a->subject)},
          {a->of_area ? "team" : "cadre",
           sw_intern_text(a->of_area ? &r->team_id : &r->cadre_id, a->who)},
          {"from", yesterday(w)}, {"until", yesterday(w)});
}

/* Returns the value of the subject's mark if the backup may lack that change, or an empty string.
 */
static struct sw_str lost_value(const struct sw_service *p, struct sw_str subject)
{
    const struct sw_access_mark *mark = find_mark(&p->access, subject);

    return mark != NULL && mark->at >= p->loaded_until ? mark->value : SW_STR("");
}

static void replace_number(struct walk *w, uint32_t cadre)
{
    const struct sw_str sealed = lost_value(w->p, hashed(w, "number", cadre_id(w, cadre)));
    const struct sw_str number = sealed.n == 0 ? sealed : convert_number(w, cadre, sealed, true);

    if (number.n > 0 && !sw_str_eq(number, number_of(w, cadre)))
        APPLY(w, "registry.cadre", entry(w, "cadre", &w->r->cadre_id, cadre),
              {"name", sw_registry_text(w->r, w->r->cadre[cadre].name)}, {"phone", number});
}

static void withdraw(struct walk *w, enum grant_kind kind, uint32_t i, struct sw_str subject)
{
    const struct sw_registry *r = w->r;

    if (kind == GRANT_PHONE)
        replace_number(w, i);
    if (!sw_str_is(lost_value(w->p, subject), "withdrawn"))
        return;
    if (kind == GRANT_LEADER)
        APPLY(w, "registry.team", entry(w, "team", &r->team_id, i),
              {"name", sw_registry_text(r, r->team[i].name)},
              {"gateway", sw_registry_text(r, r->team[i].gateway)},
              {"role", sw_registry_text(r, r->team[i].role)});
    if (kind == GRANT_AREA)
        end_assignment(w, i);
    if (kind == GRANT_STAND_IN)
        APPLY(w, "registry.absence", entry(w, "absence", &r->absence_id, i),
              {"cadre", cadre_id(w, r->absence[r->current_absence[i]].cadre)},
              {"from", yesterday(w)}, {"until", yesterday(w)});
    for (uint32_t id = 0; kind == GRANT_HOUSEHOLDS && id < r->assignment_id.count; id++) {
        const struct sw_assignment *a = lasting_assignment(w, id);

        if (a != NULL && !a->of_area && a->who == i)
            end_assignment(w, id);
    }
}

void sw_service_withdraw_again(struct sw_service *p)
{
    struct walk w = walk_of(p);

    w.visit = withdraw;
    each_grant(&w);
    for (uint32_t i = 0; i < p->access.all.n; i++) {
        const struct sw_str subject = sw_intern_text(&p->access.subjects, i);
        const struct sw_str kind = lost_value(p, subject);

        if (takes_access(kind))
            APPLY(&w, sw_arena_printf(&w.arena, "page.%s", kind.p).p, subject,
                  {"by", SW_STR("shouwang")});
    }
    sw_arena_free(&w.arena);
}
