/* awaited.c - closes a refused row of a table when that row comes in, by whatever route.
 *
 * The record of a refused row lists under "awaits" some *fingerprints*: keyed hashes of the parts
 * by which its correction would be recognised. An unreadable part just gives a hash that nothing
 * matches. The fingerprints of all open records are read once, when the first row is stored. A
 * record from release 4.0 has none, and gets those that its cells give without a layout. */
#include "base/os/log.h"
#include "core/model/events/imported.h"
#include "core/model/register/references.h"
#include "entrance_internal.h"
#include "service/loop/repeats.h"
#include "service/store/query.h"
#include <shouwang/base/directory.h>
#include <shouwang/base/pseudonym.h>
#include <stdlib.h>

#define AWAITS "awaits"

enum part { ID = 1, SUBJECT = 2, TIME = 4, DATA = 8 };
/* The sets of parts that identify a department's row: two for one with a key, and the others for
 * one without. */
static const unsigned identifying[] = {ID | SUBJECT,   ID | TIME | DATA, SUBJECT | TIME,
                                       SUBJECT | DATA, TIME | DATA,      SUBJECT};

/* The pairs of texts that identify a row which a layout reads by names. */
enum pairing {
    MEMBER,       /* a household's number or place, and the name of a member */
    DUTY,         /* a cadre's name or phone, and what the cadre is responsible for */
    ROLE,         /* a cadre's name or phone, and a role in any place */
    NEW_POST,     /* a cadre's name and phone, for a row whose post is wrong */
    NEW_HOUSEHOLD /* the same for a row whose household is wrong */
};

struct waiting_row {
    int64_t row_key; /* see struct sw_rejected_row */
    uint32_t next;   /* the row before it with the same fingerprint, or SW_NONE */
};

struct awaited_rows {
    struct sw_intern fingerprints; /* their ids index `newest` */
    SW_ROWS(uint32_t) newest;
    SW_ROWS(struct waiting_row) rows;
};

/* ---- fingerprints ------------------------------------------------------------------------- */

static struct sw_str letters_of(const struct sw_service *p, const void *bytes, size_t n,
                                char out[SW_MATCH_SIZE])
{
    sw_match_id_format(sw_siphash(p->lease.key, bytes, n), out);
    return sw_str(out);
}

static struct sw_str event_fingerprint(const struct sw_service *p, const struct sw_envelope *env,
                                       struct sw_str id, unsigned parts, char out[SW_MATCH_SIZE])
{
    const struct sw_hash_key key = p->lease.key;
    const uint64_t all[] = {
        parts,
        sw_siphash(key, env->type.p, env->type.n),
        parts & ID ? sw_siphash(key, id.p, id.n) : 0,
        parts & SUBJECT ? sw_siphash(key, env->subject.p, env->subject.n) : 0,
        parts & TIME ? (uint64_t)env->time : 0,
        parts & DATA ? sw_json_digest(key, env->data) : 0,
    };

    return letters_of(p, all, sizeof(all), out);
}

/* Returns the fingerprint of an entry of the register, given its id or identity number. */
static struct sw_str entry_fingerprint(const struct sw_service *p, struct sw_str id,
                                       char out[SW_MATCH_SIZE])
{
    return letters_of(p, id.p, id.n, out);
}

static struct sw_str pair_fingerprint(const struct sw_service *p, enum pairing kind,
                                      struct sw_str a, struct sw_str b, char out[SW_MATCH_SIZE])
{
    const uint64_t all[] = {kind, sw_siphash(p->lease.key, a.p, a.n),
                            sw_siphash(p->lease.key, b.p, b.n)};

    return letters_of(p, all, sizeof(all), out);
}

/* What an assignment of a staff list says. */
struct staff_row {
    struct sw_str name, phone, role, duty;
};

static struct staff_row staff_row_of(const struct sw_envelope *env, struct sw_arena *arena)
{
    const struct sw_json *listed = sw_json_get(env->data, SW_STAFF_ROW);
    const struct sw_str role = sw_json_text(listed, "role");

    return (struct staff_row){sw_json_text(listed, SW_STAFF_NAME_KEY),
                              sw_json_text(listed, "phone"), role,
                              sw_arena_printf(arena, "%.*s%.*s%.*s%.*s", SW_STR_ARG(role),
                                              SW_STR_ARG(sw_json_text(env->data, "household")),
                                              SW_STR_ARG(sw_json_text(env->whole, SW_NAME_KEY)),
                                              SW_STR_ARG(sw_json_text(env->whole, "personarea")))};
}

static bool is_staff_row(const struct sw_envelope *env)
{
    return sw_str_is(env->type, "registry.assignment") &&
           sw_json_get(env->data, SW_STAFF_ROW) != NULL;
}

/* Any one of a staff row's name, phone and duty may be what is wrong with it. */
static void put_staff_row(const struct sw_service *p, const struct sw_envelope *env,
                          struct sw_jw *w)
{
    const struct staff_row s = staff_row_of(env, &p->open->arena);
    char letters[SW_MATCH_SIZE];

    sw_jw_str(w, pair_fingerprint(p, DUTY, s.name, s.duty, letters));
    sw_jw_str(w, pair_fingerprint(p, DUTY, s.phone, s.duty, letters));
    if (s.role.n > 0 || s.duty.n == 0)
        sw_jw_str(w, pair_fingerprint(p, NEW_POST, s.name, s.phone, letters));
    if (s.role.n == 0)
        sw_jw_str(w, pair_fingerprint(p, NEW_HOUSEHOLD, s.name, s.phone, letters));
}

static bool has_valid_subject(const struct sw_envelope *env)
{
    struct sw_str id = env->subject;
    struct sw_str kind;
    enum sw_idno_fault fault;

    sw_str_split(&id, '/', &kind);
    return !sw_str_is(id, "unknown") &&
           !(sw_pseudonym_is_idno(id, &fault) && fault != SW_IDNO_GOOD);
}

/* Checks whether these parts are enough to recognise the correction of a refused row. */
static bool identifies(const struct sw_service *p, const struct sw_envelope *row, unsigned parts)
{
    const struct sw_stream *st =
        sw_schema_stream(sw_ruleset_schema(sw_engine_rules(p->engine)), row->type);

    if (sw_json_get(row->whole, SW_ROW_ID) != NULL)
        return (parts & ID) != 0;
    if (!has_valid_subject(row))
        return parts == (TIME | DATA);
    if (st != NULL && st->replaces != SW_REPLACES_NONE)
        return parts == SUBJECT;
    return parts == (sw_json_is_true(row->whole, SW_ROW_UNDATED) ? SUBJECT | DATA : SUBJECT | TIME);
}

void sw_awaited_put(const struct sw_service *p, const struct sw_envelope *row, bool was_offered,
                    struct sw_jw *w)
{
    const struct sw_str idno = sw_json_text(row->data, "idno");
    const struct sw_str name = sw_json_text(row->data, "name");
    struct sw_str id = row->subject;
    char letters[SW_MATCH_SIZE];

    sw_jw_list(w, AWAITS);
    if (is_staff_row(row)) {
        put_staff_row(p, row, w);
        sw_jw_end(w);
        return;
    }
    if (sw_str_is(row->type, "registry.person") && name.n > 0)
        sw_jw_str(w,
                  pair_fingerprint(p, MEMBER, sw_json_text(row->data, "household"), name, letters));
    if (sw_str_drop_front(&id, SW_ENTRY_SUBJECT))
        sw_jw_str(w, entry_fingerprint(p, idno.n > 0 ? idno : id, letters));
    if (was_offered && row->reverses.n > 0) /* it may be listed only for want of its bill */
        sw_jw_str(w, event_fingerprint(p, row, row->reverses, ID | SUBJECT, letters));
    for (size_t i = 0; id.n == row->subject.n && i < SW_COUNTOF(identifying); i++) {
        if (identifies(p, row, identifying[i]))
            sw_jw_str(w, event_fingerprint(p, row, sw_json_text(row->whole, SW_ROW_ID),
                                           identifying[i], letters));
    }
    sw_jw_end(w);
}

/* ---- the open records --------------------------------------------------------------------- */

static void await(struct sw_service *p, const struct sw_json *record, struct sw_str fingerprint)
{
    struct awaited_rows *all = p->awaited;
    const uint32_t i = sw_intern_add(&all->fingerprints, fingerprint);

    if (i == all->newest.n)
        *SW_ADD(all->newest) = SW_NONE;
    *SW_ADD(all->rows) = (struct waiting_row){sw_refused_row_key(p, record), all->newest.at[i]};
    all->newest.at[i] = all->rows.n - 1;
}

static void add_record(struct sw_service *p, const struct sw_json *record)
{
    for (const struct sw_json *f = sw_json_first(record, AWAITS); f != NULL; f = f->next)
        await(p, record, f->text);
}

/* What the cells of a record without fingerprints show. A text is empty if none has it. */
struct cells {
    struct sw_str id, household, role, idno;
    struct sw_str name, phone; /* the first of each */
    uint32_t idnos;
    bool is_of_staff;
};

static void read_cell(struct cells *c, struct sw_str title, struct sw_str text)
{
    static const char *const of_staff[] = {"帮扶", "结对", "角色", "岗位", "职责", "职务",
                                           "干部", "驻村", "书记", "队长", "role"};
    struct sw_str rest = text;
    struct sw_pseudonym token;
    enum sw_idno_fault fault;

    for (size_t i = 0; i < SW_COUNTOF(of_staff); i++)
        c->is_of_staff |= sw_str_has(title, of_staff[i]);
    if (sw_str_is(title, "id"))
        c->id = text;
    else if (sw_str_has(title, "户编号") || sw_str_is(title, "户号"))
        c->household = text;
    else if (sw_str_is(title, "角色") || sw_str_is(title, "岗位"))
        c->role = text;
    if (sw_pseudonym_is_idno(text, &fault) && c->idnos++ == 0)
        c->idno = text;
    if (!sw_pseudonym_next(&rest, &token))
        return;
    if (token.kind == SW_PERSONAL_PHONE && c->phone.n == 0)
        c->phone = token.token;
    if (token.kind == SW_PERSONAL_NAME && (c->name.n == 0 || sw_str_is(title, "姓名")))
        c->name = token.token;
}

static void await_staff_cells(struct sw_service *p, const struct sw_json *record,
                              const struct cells *c, struct sw_arena *arena)
{
    const enum pairing kind = c->household.n > 0 ? DUTY : ROLE;
    const struct sw_str duty = kind == DUTY ? c->household : c->role;
    struct sw_buf name = {0};
    char letters[SW_MATCH_SIZE];

    /* A cell has the pseudonym of a resident's name, which differs from that of a cadre's. */
    sw_pseudonym_of(
        p->lease.key, SW_PERSONAL_STAFF,
        sw_directory_reveal(sw_engine_directory(p->engine), SW_SHOWN_ALL, c->name, arena), &name);
    await(p, record, pair_fingerprint(p, kind, sw_buf_view(&name), duty, letters));
    await(p, record, pair_fingerprint(p, kind, c->phone, duty, letters));
    sw_buf_free(&name);
}

/* Waits for the row of a record without fingerprints. Only a layout knows the key and the date of
 * a bill, so of departments' rows only the entries of lists are recognised. */
static void await_cells(struct sw_service *p, const struct sw_json *record, struct sw_arena *arena)
{
    const struct sw_stream *st = sw_schema_stream(sw_ruleset_schema(sw_engine_rules(p->engine)),
                                                  sw_json_text(record, "type"));
    const struct sw_json *title = sw_json_first(record, "titles");
    const struct sw_json *cell = sw_json_first(record, "cells");
    struct cells c = {0};
    char letters[SW_MATCH_SIZE];

    for (; title != NULL && cell != NULL; title = title->next, cell = cell->next)
        read_cell(&c, title->text, cell->first != NULL ? cell->first->text : cell->text);
    if (sw_json_get(record, "type") != NULL) {
        if (st != NULL && st->replaces != SW_REPLACES_NONE && c.idnos == 1) {
            const struct sw_envelope row = {
                .type = st->name,
                .subject = sw_arena_printf(arena, SW_IDNO_SUBJECT "/%.*s", SW_STR_ARG(c.idno))};

            await(p, record, event_fingerprint(p, &row, SW_STR(""), SUBJECT, letters));
        }
    } else if (sw_json_get(record, "register") != NULL) {
        if (c.id.n > 0 && !sw_str_starts(sw_json_text(record, "register"), SW_STR("events")))
            await(p, record, entry_fingerprint(p, c.id, letters));
    } else if (c.is_of_staff) {
        await_staff_cells(p, record, &c, arena);
    } else {
        if (c.idnos == 1)
            await(p, record, entry_fingerprint(p, c.idno, letters));
        if (c.name.n > 0)
            await(p, record, pair_fingerprint(p, MEMBER, c.household, c.name, letters));
    }
}

static void load_record(void *service, const struct sw_rejected_row *row)
{
    struct sw_arena arena = {0};
    struct sw_json *record;

    if (sw_is_row_notice(row->body, SW_ROW_REFUSED_KEY) &&
        sw_json_parse(&arena, row->body, &record, NULL) == SW_OK) {
        if (sw_json_get(record, AWAITS) != NULL)
            add_record(service, record);
        else if (!sw_str_is(sw_json_text(record, "code"), "doubt"))
            await_cells(service, record, &arena);
    }
    sw_arena_free(&arena);
}

/* Reads the stored records, unless that has been done. If it fails, they are left to a person. */
/* Returns false in a rehearsal that has not been prepared, which cannot read the database. */
static bool load(struct sw_service *p)
{
    const struct sw_rejected_filter open = {.open_only = true, .limit = INT32_MAX};
    struct sw_query *q;
    struct sw_err err;

    if (p->awaited != NULL || p->is_rehearsal)
        return p->awaited != NULL;
    p->awaited = sw_calloc(1, sizeof(*p->awaited));
    if (sw_query_open(&q, p->conf.where, &err) != SW_OK)
        return true;
    if (sw_query_rejected(q, &open, load_record, p, &err) != SW_OK)
        sw_log(SW_LOG_WARN, "store", "the refused rows cannot be read", "error=\"%s\"", err.text);
    sw_query_close(q);
    return true;
}

void sw_service_prepare_repeats(struct sw_service *p)
{
    (void)load(p);
}

void sw_awaited_add(struct sw_service *p, const struct sw_json *record)
{
    if (load(p))
        add_record(p, record);
}

static void close_rows(struct sw_service *p, struct sw_str fingerprint)
{
    struct awaited_rows *all = p->awaited;
    const uint32_t i = sw_intern_find(&all->fingerprints, fingerprint);

    for (; i != SW_NONE && all->newest.at[i] != SW_NONE;
         all->newest.at[i] = all->rows.at[all->newest.at[i]].next)
        *SW_ADD(p->open->rejected) = (struct sw_rejected_row){
            .row_key = all->rows.at[all->newest.at[i]].row_key, .ended = sw_service_now(p)};
}

void sw_awaited_close(struct sw_service *p, const struct sw_offer *o, bool is_new)
{
    const struct sw_envelope *env = &o->event;
    const bool is_entry = sw_str_starts(env->type, SW_STR("registry."));
    struct sw_str id = env->subject;
    struct sw_str kind;
    char letters[SW_MATCH_SIZE];

    /* A repeat may be the version that a refused row was to correct. A row of the register has
     * several events, of which the identifying one need not be new. */
    if (!o->is_valid || !sw_offer_is_table_row(o) || (!is_new && !is_entry))
        return;
    if (!load(p) || p->awaited->rows.n == 0)
        return;
    for (size_t i = 0; !is_entry && i < SW_COUNTOF(identifying); i++)
        close_rows(p, event_fingerprint(p, env, env->id, identifying[i], letters));
    if (is_entry && sw_str_split(&id, '/', &kind))
        close_rows(p, entry_fingerprint(p, id, letters));
    if (is_entry && sw_json_text(env->data, "idno").n > 0)
        close_rows(p, entry_fingerprint(p, sw_json_text(env->data, "idno"), letters));
}

/* A new duty closes the rows that have only its person, unless the rest of its list is missing:
 * those that are still wrong are then not listed again. */
static void close_staff_rows(struct sw_service *p, const struct sw_envelope *env, bool is_new,
                             struct sw_arena *arena)
{
    const struct staff_row s = staff_row_of(env, arena);
    const struct sw_str who[] = {s.name, s.phone};
    char letters[SW_MATCH_SIZE];

    for (size_t i = 0; i < SW_COUNTOF(who); i++) {
        close_rows(p, pair_fingerprint(p, DUTY, who[i], s.duty, letters));
        if (s.role.n > 0)
            close_rows(p, pair_fingerprint(p, ROLE, who[i], s.role, letters));
    }
    if (is_new && !sw_json_is_true(sw_json_get(env->data, SW_STAFF_ROW), "is_partial"))
        close_rows(p, pair_fingerprint(p, s.role.n > 0 ? NEW_POST : NEW_HOUSEHOLD, s.name, s.phone,
                                       letters));
}

enum stage_result sw_entrance_close_by_names(struct incoming *in)
{
    struct sw_service *p = in->service;
    const struct sw_envelope *env = &in->by_names;
    const struct sw_str name = sw_json_text(env->data, "name");
    struct sw_str id = env->subject;
    char letters[SW_MATCH_SIZE];

    if (in->verdict == SW_VERDICT_REJECTED || !sw_json_is_true(env->whole, SW_BY_NAMES))
        return STAGE_GO_ON;
    if (!load(p) || p->awaited->rows.n == 0)
        return STAGE_GO_ON;
    if (is_staff_row(env)) {
        close_staff_rows(p, env, in->verdict != SW_VERDICT_DUPLICATE, in->arena);
    } else if (sw_str_is(env->type, "registry.person")) {
        close_rows(
            p, pair_fingerprint(p, MEMBER, sw_json_text(env->data, "household"), name, letters));
    } else if (sw_str_drop_front(&id, "household/")) {
        close_rows(p, pair_fingerprint(p, MEMBER, id, name, letters));
        close_rows(p, pair_fingerprint(p, MEMBER, sw_json_text(env->data, "area"), name, letters));
    }
    return STAGE_GO_ON;
}

void sw_service_awaited_free(struct sw_service *p)
{
    if (p->awaited == NULL)
        return;
    sw_intern_free(&p->awaited->fingerprints);
    free(p->awaited->newest.at);
    free(p->awaited->rows.at);
    free(p->awaited);
}
