/* cursor.c - binds parameters, reads columns, and decodes the rows that several files need. */
#include "service/store/cursor.h"
#include "base/text/i18n.h"
#include "base/text/message_form.h"
#include "base/text/utf8.h"
#include <shouwang/base/json.h>
#include <shouwang/base/mem.h>
#include <stdio.h>

/* ---- parameters --------------------------------------------------------------------------- */

void sw_put_cell(struct sw_store_cursor *u, struct sw_cell v)
{
    SW_ASSERT(u->n < SW_CELLS);
    u->cell[u->n++] = v;
}

void sw_put_int(struct sw_store_cursor *u, int64_t i)
{
    sw_put_cell(u, (struct sw_cell){.kind = SW_CELL_INT, .i = i});
}

void sw_put_real(struct sw_store_cursor *u, double d)
{
    sw_put_cell(u, (struct sw_cell){.kind = SW_CELL_REAL, .d = d});
}

void sw_put_str(struct sw_store_cursor *u, struct sw_str s)
{
    sw_put_cell(u, (struct sw_cell){.kind = SW_CELL_TEXT, .s = s});
}

void sw_put_blob(struct sw_store_cursor *u, struct sw_str s)
{
    sw_put_cell(u, (struct sw_cell){.kind = SW_CELL_BYTES, .s = s});
}

void sw_put_int_or_null(struct sw_store_cursor *u, int64_t i)
{
    sw_put_cell(u, (struct sw_cell){.kind = i != 0 ? SW_CELL_INT : SW_CELL_NULL, .i = i});
}

void sw_put_str_or_null(struct sw_store_cursor *u, struct sw_str s)
{
    sw_put_cell(u, (struct sw_cell){.kind = s.n != 0 ? SW_CELL_TEXT : SW_CELL_NULL, .s = s});
}

/* ---- rows --------------------------------------------------------------------------------- */

bool sw_cursor_next(struct sw_store_cursor *u)
{
    u->next = 0;
    if (u->active_deadline != NULL)
        *u->active_deadline = u->deadline;
    return u->backend->row(u);
}

enum sw_code sw_cursor_end(struct sw_store_cursor *u, struct sw_err *err)
{
    if (u->active_deadline != NULL)
        /* Clear the connection's deadline, so that later work without a cursor, such as a backup,
         * does not time out. */
        *u->active_deadline = 0;
    return u->backend->end(u, err);
}

enum sw_code sw_cursor_finish(struct sw_store_cursor *u, enum sw_code rc, struct sw_err *err)
{
    enum sw_code end = sw_cursor_end(u, rc == SW_OK ? err : NULL);

    return rc == SW_OK ? end : rc;
}

enum sw_code sw_cursor_run(struct sw_store_cursor *u, struct sw_err *err)
{
    while (sw_cursor_next(u)) {}
    return sw_cursor_end(u, err);
}

static const struct sw_cell *get(struct sw_store_cursor *u)
{
    static const struct sw_cell none = {.kind = SW_CELL_NULL};

    return u->next < u->n ? &u->cell[u->next++] : &none;
}

int64_t sw_get_int(struct sw_store_cursor *u)
{
    const struct sw_cell *v = get(u);

    return v->kind == SW_CELL_INT ? v->i : 0;
}

double sw_get_real(struct sw_store_cursor *u)
{
    const struct sw_cell *v = get(u);

    return v->kind == SW_CELL_REAL ? v->d : 0;
}

struct sw_str sw_get_str(struct sw_store_cursor *u)
{
    const struct sw_cell *v = get(u);

    return v->kind == SW_CELL_TEXT || v->kind == SW_CELL_BYTES ? v->s : SW_STR("");
}

/* ---- common rows -------------------------------------------------------------------------- */

struct sw_str sw_stored_text(struct sw_str text, struct sw_arena *arena)
{
    char *copy;

    if (text.n == 0 || (sw_utf8_check(text) == text.n && memchr(text.p, '\0', text.n) == NULL))
        return text;
    copy = memcpy(sw_arena_alloc(arena, text.n), text.p, text.n);
    sw_utf8_repair(copy, text.n);
    return (struct sw_str){copy, text.n};
}

const struct sw_json *sw_stored_json(struct sw_str text, struct sw_arena *arena)
{
    struct sw_json *json;

    /* One invalid byte must not hide a row from an erasure or a purge. */
    text = sw_stored_text(text, arena);
    return sw_json_parse_data(arena, text, &json, NULL) == SW_OK ? json : NULL;
}

int64_t sw_message_rowid(struct sw_str id)
{
    struct sw_str rest = id;
    struct sw_str part;
    int64_t seq;
    int64_t n;

    if (!sw_str_split(&rest, '-', &part) || !sw_str_int(part, &seq) || !sw_str_int(rest, &n))
        return 0;
    if (seq < 1 || seq >= INT64_C(1) << (62 - MESSAGE_ID_BITS) || n < 0 ||
        n >= INT64_C(1) << MESSAGE_ID_BITS)
        return 0;
    return seq << MESSAGE_ID_BITS | n;
}

/* Formats a row id as the message id "seq-n" in `out`, and returns that text. */
static struct sw_str message_id(int64_t rowid, char out[MESSAGE_ID_SIZE])
{
    int64_t mask = (INT64_C(1) << MESSAGE_ID_BITS) - 1;
    int n = snprintf(out, MESSAGE_ID_SIZE, "%lld-%lld", (long long)(rowid >> MESSAGE_ID_BITS),
                     (long long)(rowid & mask));

    return (struct sw_str){out, (size_t)n};
}

struct sw_input sw_get_input(struct sw_store_cursor *u)
{
    struct sw_input in;

    in.seq = sw_get_int(u);
    in.now = sw_get_int(u);
    in.kind = (enum sw_input_kind)sw_get_int(u);
    in.body = sw_get_str(u);
    return in;
}

struct sw_step_row sw_get_step(struct sw_store_cursor *u)
{
    struct sw_step_row s;

    s.number = sw_get_int(u);
    s.at = sw_get_int(u);
    s.kind = sw_get_str(u);
    s.actor = sw_get_str(u);
    s.text = sw_get_str(u);
    s.seq = sw_get_int(u);
    s.data = sw_get_str(u);
    return s;
}

struct sw_outbox_row sw_get_outbox(struct sw_store_cursor *u, char id[MESSAGE_ID_SIZE])
{
    struct sw_outbox_row r = {.attempts = 0};
    struct sw_message_row *m = &r.message;

    m->id = message_id(sw_get_int(u), id);
    m->number = sw_get_int(u); /* the message's case number; 0 if it has no case (SQL NULL) */
    m->kind = sw_get_str(u);
    m->gateway = sw_get_str(u);
    m->to = sw_get_str(u);
    m->body = sw_text_unpack(sw_get_str(u), &m->form);
    m->created = sw_get_int(u);
    m->expires = sw_get_int(u);
    r.state = (enum sw_outbox_state)sw_get_int(u);
    r.attempts = (uint32_t)sw_get_int(u);
    r.next_at = sw_get_int(u);
    return r;
}

enum sw_code sw_cursor_read_bundle(struct sw_store_cursor *u, struct sw_str digest,
                                   struct sw_buf *out, struct sw_err *err)
{
    bool found;
    enum sw_code rc;

    sw_put_str(u, digest);
    found = sw_cursor_next(u);
    if (found)
        sw_buf_str(out, sw_get_str(u));
    rc = sw_cursor_end(u, err);
    if (rc == SW_OK && !found)
        rc = sw_fail(err, SW_ENOTFOUND, _("the log has no rules with digest %.*s"),
                     SW_STR_ARG(digest));
    return rc;
}

enum sw_code sw_cursor_read_meta(struct sw_store_cursor *u, const char *name, void *out,
                                 size_t size, bool *found, struct sw_err *err)
{
    *found = false;
    sw_put_str(u, sw_str(name));
    if (sw_cursor_next(u)) {
        struct sw_str value = sw_get_str(u);

        *found = value.n == size;
        if (*found)
            memcpy(out, value.p, size);
    }
    return sw_cursor_end(u, err);
}
