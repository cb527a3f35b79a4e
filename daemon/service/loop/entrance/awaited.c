/* awaited.c - closes a refused row of a table when that row comes in, by whatever route.
 *
 * The record of a refused row lists under "awaits" some *fingerprints*: keyed hashes of the parts
 * by which its correction would be recognised. An unreadable part just gives a hash that nothing
 * matches. The fingerprints of all open records are read once, when the first row is stored. */
#include "base/os/log.h"
#include "core/model/events/imported.h"
#include "core/model/events/row_marks.h"
#include "entrance_internal.h"
#include "service/store/query.h"
#include <shouwang/base/pseudonym.h>
#include <stdlib.h>

#define AWAITS "awaits"

enum part { ID = 1, SUBJECT = 2, TIME = 4, DATA = 8 };
/* The sets of parts that identify a department's row: two for one with a key, and the others for
 * one without. */
static const unsigned identifying[] = {ID | SUBJECT,   ID | TIME | DATA, SUBJECT | TIME,
                                       SUBJECT | DATA, TIME | DATA,      SUBJECT};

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
    struct sw_str id = row->subject;
    char letters[SW_MATCH_SIZE];

    sw_jw_list(w, AWAITS);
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

static void add_record(struct sw_service *p, const struct sw_json *record)
{
    struct awaited_rows *all = p->awaited;

    for (const struct sw_json *f = sw_json_first(record, AWAITS); f != NULL; f = f->next) {
        const uint32_t i = sw_intern_add(&all->fingerprints, f->text);

        if (i == all->newest.n)
            *SW_ADD(all->newest) = SW_NONE;
        *SW_ADD(all->rows) = (struct waiting_row){sw_refused_row_key(p, record), all->newest.at[i]};
        all->newest.at[i] = all->rows.n - 1;
    }
}

static void load_record(void *service, const struct sw_rejected_row *row)
{
    struct sw_arena arena = {0};
    struct sw_json *record;

    if (sw_is_row_notice(row->body, SW_ROW_REFUSED_KEY) &&
        sw_json_parse(&arena, row->body, &record, NULL) == SW_OK)
        add_record(service, record);
    sw_arena_free(&arena);
}

/* Reads the stored records, unless that has been done. If it fails, they are left to a person. */
static void load(struct sw_service *p)
{
    const struct sw_rejected_filter open = {.open_only = true, .limit = INT32_MAX};
    struct sw_query *q;
    struct sw_err err;

    if (p->awaited != NULL)
        return;
    p->awaited = sw_calloc(1, sizeof(*p->awaited));
    if (sw_query_open(&q, p->conf.where, &err) != SW_OK)
        return;
    if (sw_query_rejected(q, &open, load_record, p, &err) != SW_OK)
        sw_log(SW_LOG_WARN, "store", "the refused rows cannot be read", "error=\"%s\"", err.text);
    sw_query_close(q);
}

void sw_awaited_add(struct sw_service *p, const struct sw_json *record)
{
    if (p->is_rehearsal)
        return;
    load(p);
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
    if (p->is_rehearsal || !o->is_valid || !sw_offer_is_table_row(o) || (!is_new && !is_entry))
        return;
    load(p);
    if (p->awaited->rows.n == 0)
        return;
    for (size_t i = 0; !is_entry && i < SW_COUNTOF(identifying); i++)
        close_rows(p, event_fingerprint(p, env, env->id, identifying[i], letters));
    if (is_entry && sw_str_split(&id, '/', &kind))
        close_rows(p, entry_fingerprint(p, id, letters));
    if (is_entry && sw_json_text(env->data, "idno").n > 0)
        close_rows(p, entry_fingerprint(p, sw_json_text(env->data, "idno"), letters));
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
