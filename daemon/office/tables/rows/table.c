/* table.c - iterates over the rows of a file's sheets, and accounts for each of them. */
#include "core/model/events/imported.h"
#include "office/tables/table_internal.h"
#include <shouwang/base/hash.h>
#include <shouwang/model/event.h>
#include <stdlib.h>

const struct sw_table_facts *sw_table_facts(const struct sw_table *t)
{
    return &t->parts.at[0]->facts;
}

size_t sw_table_sheets(const struct sw_table *t)
{
    return t->sheets.n + t->gaps.n;
}

struct sw_str sw_table_sheet_name(const struct sw_table *t, size_t index)
{
    return index < t->sheets.n
               ? t->sheets.at[index]->name
               : sw_grid_facts(t->grid)->sheets[t->gaps.at[index - t->sheets.n].sheet].name;
}

void sw_table_columns(const struct sw_table *t, struct sw_buf *out)
{
    const struct table_sheet *sheet = t->sheets.at[0];

    for (size_t i = 0; sheet->layout != NULL && i < sheet->layout->n_columns; i++) {
        if (table_has(sheet, i) || table_is_detail(sheet->layout, i))
            sw_buf_printf(out, "%.*s\n", SW_STR_ARG(sheet->layout->column[i].label));
    }
}

enum sw_code sw_table_status(const struct sw_table *t, struct sw_err *err)
{
    if (t->err.code != SW_OK)
        *err = t->err;
    return t->err.code;
}

/* ---- keys --------------------------------------------------------------------------------- */

static uint64_t hash_of(struct sw_str text, uint64_t which)
{
    return sw_siphash((struct sw_hash_key){which, which + 1}, text.p, text.n);
}

void table_id(struct sw_str text, char id[TABLE_ID_SIZE])
{
    const uint64_t hash[] = {hash_of(text, 1), hash_of(text, 3)};

    id = stpcpy(id, "row-");
    for (size_t i = 0; i < 32; i++)
        id[i] = "0123456789abcdef"[hash[i / 16] >> (60 - 4 * (i % 16)) & 15];
    id[32] = '\0';
}

static struct table_seen *slot_of(struct table_seen *seen, size_t size, uint64_t key)
{
    size_t i = key & (size - 1);

    while (seen[i].line != 0 && seen[i].key != key)
        i = (i + 1) & (size - 1);
    return &seen[i];
}

static void grow_seen(struct table_part *p)
{
    size_t size = p->seen_size == 0 ? 1024 : p->seen_size * 2;
    struct table_seen *seen = sw_calloc(size, sizeof(*seen));

    for (size_t i = 0; i < p->seen_size; i++) {
        if (p->seen[i].line != 0)
            *slot_of(seen, size, p->seen[i].key) = p->seen[i];
    }
    free(p->seen);
    p->seen = seen;
    p->seen_size = size;
}

uint32_t table_seen(struct table_sheet *t, struct sw_str key, struct sw_str content, bool *is_same)
{
    const struct table_seen now = {hash_of(key, 5), hash_of(content, 7), t->base + t->row.line};
    struct table_part *p = t->part;
    struct table_seen *before;

    if (p->n_seen * 2 >= p->seen_size)
        grow_seen(p);
    before = slot_of(p->seen, p->seen_size, now.key);
    *is_same = before->line == 0 || before->content == now.content;
    if (before->line != 0)
        return before->line;
    *before = now;
    p->n_seen++;
    return 0;
}

void *table_group(struct table_sheet *t, struct sw_str key, size_t size)
{
    struct table_part *p = t->part;
    uint32_t known = p->names.count;
    uint32_t i = sw_intern_add(&p->names, key);

    if (i == known) {
        p->groups = sw_grow(p->groups, &p->groups_cap, (size_t)known + 1, size);
        memset((char *)p->groups + i * size, 0, size);
    }
    return (char *)p->groups + i * size;
}

const char *table_line_text(struct table_sheet *t, uint32_t line)
{
    const struct table_sheet *other = t->file->sheets.at[SW_LINE_SHEET(line)];

    if (other->index == t->index)
        return sw_arena_printf(&t->row_arena, "%u", SW_LINE_ROW(line)).p;
    return sw_arena_printf(&t->row_arena, "%u (%.*s)", SW_LINE_ROW(line), SW_STR_ARG(other->name))
        .p;
}

/* ---- results ------------------------------------------------------------------------------ */

sw_time table_time(const struct table_sheet *t)
{
    sw_time exported;

    if (table_has_residents(t) &&
        sw_rfc3339_parse(sw_cell_clean(table_at(&t->row, t->exported_cell)), &exported) &&
        exported < t->file->request.now)
        return exported;
    return t->as_of != 0 && !t->is_of_today ? t->as_of : t->file->request.now;
}

static void add_result(struct table_sheet *t, enum sw_row kind, bool is_of_row, struct sw_buf *text)
{
    *SW_ADD(t->file->results) =
        (struct table_result){kind, is_of_row ? t->base + t->row.line : 0,
                              sw_arena_str(&t->row_arena, sw_buf_view(text))};
    sw_buf_clear(text);
}

void table_emit(struct table_sheet *t, bool is_of_row)
{
    add_result(t, SW_ROW_EVENT, is_of_row, &t->file->text);
}

void table_postpone(struct table_sheet *t)
{
    *SW_ADD(t->file->postponed) = (struct table_result){
        SW_ROW_EVENT, t->base + t->row.line, sw_buf_move(&t->file->text, &t->file->arena)};
}

void table_emit_reversible(struct table_sheet *t, struct sw_str id)
{
    const struct sw_table *file = t->file;

    if (file->request.puts_reversed_last && sw_intern_find(&file->reversed, id) != SW_NONE)
        table_postpone(t);
    else
        table_emit(t, true);
}

void table_skip(struct table_sheet *t, const struct sw_layout_condition *condition, const char *why)
{
    size_t i = 0;

    while (i < t->skipped.n &&
           (t->skipped.at[i].condition != condition || t->skipped.at[i].why != why))
        i++;
    if (i == t->skipped.n)
        *SW_ADD(t->skipped) = (struct table_skipped){condition, why, 0, t->row.line};
    t->skipped.at[i].rows++;
    t->part->facts.skipped++;
}

void table_note_unread(struct table_sheet *t, size_t cell)
{
    struct table_unread *u;
    size_t i = 0;

    while (i < t->unread.n && t->unread.at[i].cell != cell)
        i++;
    if (i == t->unread.n)
        *SW_ADD(t->unread) = (struct table_unread){.cell = cell};
    u = &t->unread.at[i];
    /* Several fields may read the same cell, and a survey reads the rows beforehand. */
    if (u->last >= t->row.line)
        return;
    u->last = t->row.line;
    if (u->count < SW_COUNTOF(u->line))
        u->line[u->count] = t->row.line;
    u->count++;
    t->part->facts.ignored++;
}

/* If the current row comes from a table of refused rows, emits the notice that closes its entry in
 * the daemon's list. A row that is refused again gets a new entry. */
static void close_refusal(struct table_sheet *t)
{
    struct sw_str key = sw_cell_clean(table_at(&t->row, t->key_cell));
    struct sw_jw w = {.out = &t->file->text};

    if (key.n == 0 || key.n >= TABLE_ID_SIZE || t->row.fault != NULL)
        return;
    sw_jw_object(&w);
    sw_jw_member(&w, SW_ROW_RESUBMITTED, key);
    sw_jw_end(&w);
    table_emit(t, false);
}

/* Converts the current row, which is data and has the right shape. Returns false if it is skipped.
 */
static bool convert(struct table_sheet *t)
{
    const struct sw_layout *l = t->layout;
    const struct sw_layout_condition *skip = l == NULL ? NULL : table_meets(t, l->skip, l->n_skip);

    if (skip != NULL) {
        table_skip(t, skip, NULL);
        return false;
    }
    if (l == NULL)
        table_convert_register(t);
    else if (l->kind == SW_LAYOUT_RESIDENTS)
        table_convert_resident(t);
    else if (l->kind == SW_LAYOUT_STAFF)
        table_convert_staff(t);
    else if (l->kind == SW_LAYOUT_ROSTER)
        return table_convert_shift(t);
    else
        return table_convert_event(t);
    return true;
}

static void take_row(struct table_sheet *t)
{
    const char *no_data = table_why_no_data(t);
    const char *fault = table_shape_fault(t);

    if (no_data != NULL) {
        table_skip(t, NULL, no_data);
        return;
    }
    if (fault != NULL)
        table_refuse(t, SIZE_MAX, "%s", fault);
    if (fault != NULL || convert(t)) {
        t->part->facts.rows++;
        t->part->facts.hidden += t->typed->is_hidden;
        if (t->typed->is_hidden && t->hidden++ == 0)
            t->first_hidden = t->row.line;
        if (t->typed->is_struck && t->struck++ == 0)
            t->first_struck = t->row.line;
        if (t->file->why.n > 0)
            add_result(t, SW_ROW_REFUSED, true, &t->file->why);
        else
            table_check_doubts(t);
    }
    close_refusal(t);
}

/* Takes the next row of the file. Returns false at its end or on failure. */
static bool advance(struct sw_table *t)
{
    for (; t->current < t->sheets.n && t->err.code == SW_OK; t->current++) {
        struct table_sheet *sheet = t->sheets.at[t->current];

        if (!t->has_started && table_rewind(sheet, &t->err) != SW_OK)
            return false;
        t->has_started = table_next_row(sheet);
        if (t->has_started) {
            take_row(sheet);
            return true;
        }
        if (sw_grid_status(t->grid, &t->err) != SW_OK)
            return false;
    }
    return false;
}

enum sw_row sw_table_next(struct sw_table *t, uint32_t *line, struct sw_buf *text)
{
    const struct table_result *result;

    while (t->next_result == t->results.n) {
        t->next_result = t->results.n = 0;
        if (advance(t))
            continue;
        if (t->postponed.n == 0)
            return SW_ROW_END;
        /* Take the last first, because it may be a correction that reverses an earlier one. */
        *SW_ADD(t->results) = t->postponed.at[--t->postponed.n];
    }
    result = &t->results.at[t->next_result++];
    *line = result->line;
    sw_buf_clear(text);
    sw_buf_str(text, result->text);
    return result->kind;
}
