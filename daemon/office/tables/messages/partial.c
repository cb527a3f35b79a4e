/* partial.c - checks captured changes that lack columns. A database may log only the key and what
 * has changed, and what it leaves out is unknown, not blank. Start at message_check_change().
 *
 * A layout may also name columns that the table does not have. So a missing column is unknown if
 * the message says so, if every whole row has had it, or if the layout cannot do without it. */
#include "base/text/i18n.h"
#include "messages_internal.h"
#include "office/tables/table_internal.h"

/* One change while it is checked. Its row is the sheet's current one. */
struct check {
    const struct message_capture *of;
    const struct cdc_change *change;
    struct table_sheet *t;
    bool is_unknown[SW_LAYOUT_COLUMNS];
};

void message_learn_columns(const struct message_capture *of, const struct cdc_change *c)
{
    if (c->is_update || c->left_out != NULL)
        return;
    for (size_t i = 0; i < of->layout->n_columns; i++)
        (message_sheet_has(of->sheet, i) ? of->columns->was_present : of->columns->was_absent)[i] =
            true;
}

/* ---- columns ------------------------------------------------------------------------------ */

/* Notes a column as unknown if the change has left it out, and returns whether it has. Unless the
 * column `is_expected`, that takes evidence that the table has it. */
static bool check_column(struct check *k, size_t column, bool is_expected)
{
    const struct message_columns *seen = k->of->columns;

    if (column == SIZE_MAX || k->t->layout->column[column].n_headers == 0 ||
        message_sheet_has(k->of->sheet, column))
        return false;
    k->is_unknown[column] |=
        message_sheet_value(k->of->sheet, k->change->left_out, column) != NULL ||
        (k->change->is_update &&
         (is_expected || (seen->was_present[column] && !seen->was_absent[column])));
    return k->is_unknown[column];
}

/* Checks whether an update has what may be a placeholder in a column, both before and after. */
static bool stays_zero(const struct check *k, size_t column)
{
    const struct cdc_change *c = k->change;

    return c->has_placeholders && c->is_update && c->before != NULL && column != SIZE_MAX &&
           cdc_may_be_placeholder(message_sheet_value(k->of->sheet, c->after, column)) &&
           cdc_may_be_placeholder(message_sheet_value(k->of->sheet, c->before, column));
}

/* Checks whether the row says whom it is about, as every whole row does. */
static bool has_subject(const struct check *k)
{
    const size_t columns[] = {k->t->layout->subject_column, k->t->layout->who_column[SW_WHO_NAME]};
    bool has = columns[0] == SIZE_MAX;

    for (size_t i = 0; i < SW_COUNTOF(columns); i++)
        has |= message_sheet_has(k->of->sheet, columns[i]) && !stays_zero(k, columns[i]);
    return has;
}

/* Works like check_column(). If the row lacks its subject, and so is partial, a zero or blank that
 * stays the same counts as left out too. */
static bool check_value(struct check *k, size_t column, bool is_expected)
{
    if (!message_sheet_has(k->of->sheet, column) || has_subject(k) || !stays_zero(k, column))
        return check_column(k, column, is_expected);
    return k->is_unknown[column] = true;
}

/* Checks the columns of a field, up to the alternative that gives its value. A missing part of that
 * one would count as 0, which is right only if the table lacks it. */
static void check_field(struct check *k, size_t column)
{
    const struct message_columns *seen = k->of->columns;
    const struct sw_layout_column *all = k->t->layout->column;
    const size_t source = table_source(k->t, column);

    for (bool is_last = false; !is_last; column = all[column].alternative) {
        for (size_t i = column; i <= column + all[column].n_terms; i++)
            check_column(k, i, column == source && (seen->was_present[i] || !seen->was_absent[i]));
        is_last = column == source || all[column].alternative == 0;
    }
}

/* Checks the columns that make up the row's record. */
static void check_record(struct check *k)
{
    const struct sw_layout *l = k->t->layout;

    check_value(k, l->subject_column, !has_subject(k));
    check_value(k, l->time_column, !l->is_undated);
    check_column(k, l->reverses_column, false);
    check_column(k, l->status_column, false);
    for (size_t i = 0; i < l->n_columns; i++) {
        if (l->column[i].field != NULL && !l->column[i].is_auxiliary)
            check_field(k, i);
    }
}

/* ---- conditions --------------------------------------------------------------------------- */

/* Checks whether a known value fails `where:`. */
static bool is_unselected(struct check *k)
{
    const struct sw_layout_messages *m = &k->t->layout->messages;

    for (const struct sw_layout_condition *c = m->where; c < SW_ARRAY_END(m->where, m->n_where);
         c++) {
        if (check_value(k, c->column, true) || table_meets(k->t, c, 1) != NULL)
            continue;
        /* A row that was blank there before has not left the selection by this change. */
        if (!stays_zero(k, c->column) || table_cell(k->t, c->column).n > 0)
            return true;
        k->is_unknown[c->column] = true;
    }
    return false;
}

/* Checks whether a known value meets one of `n` conditions. */
static bool meets_any(struct check *k, const struct sw_layout_condition *c, size_t n)
{
    for (; n > 0; n--, c++) {
        if (!check_value(k, c->column, false) && table_meets(k->t, c, 1) != NULL)
            return true;
    }
    return false;
}

/* ---- the change --------------------------------------------------------------------------- */

/* Returns the unknown columns as a list for people. */
static struct sw_str list_unknown(const struct check *k, struct sw_arena *arena)
{
    const struct sw_layout *l = k->t->layout;
    struct sw_buf list = {0};

    for (size_t i = 0; i < l->n_columns; i++) {
        bool is_new = k->is_unknown[i];

        for (size_t n = 0; is_new && n < i; n++)
            is_new = !k->is_unknown[n] || !sw_str_eq(l->column[n].label, l->column[i].label);
        if (is_new)
            sw_buf_printf(&list, "%s%.*s", list.n > 0 ? _(", ") : "",
                          SW_STR_ARG(l->column[i].label));
    }
    return sw_buf_move(&list, arena);
}

enum message_reading message_check_change(const struct message_capture *of,
                                          const struct cdc_change *c, struct message_row *after,
                                          struct sw_arena *arena, struct sw_feed_rows *out)
{
    const struct sw_layout *l = of->layout;
    struct sw_str unknown;
    bool has_ended;

    if (!c->is_update && c->left_out == NULL)
        return MESSAGE_READABLE;
    struct check k = {.of = of, .change = c, .t = message_sheet_table(of->sheet)};

    message_sheet_take(of->sheet, after, of->now);
    if (is_unselected(&k))
        return MESSAGE_READABLE;
    has_ended = meets_any(&k, l->skip, l->n_skip) || meets_any(&k, l->cancelled, l->n_cancelled);
    check_record(&k);
    unknown = list_unknown(&k, arena);
    if (unknown.n == 0)
        return MESSAGE_READABLE;
    /* What one layout skips, another of the same table may take. */
    if (has_ended && !of->shares_table &&
        message_sheet_key(of->sheet, NULL, of->now, arena) != NULL)
        return MESSAGE_ENDED;
    sw_buf_clear(&k.t->file->why);
    table_refuse(k.t, SIZE_MAX,
                 _("this change leaves out %.*s, so the row's earlier version still counts; have "
                   "whole rows logged (MySQL: binlog_row_image=FULL, PostgreSQL: REPLICA IDENTITY "
                   "FULL, Oracle: supplemental logging of all columns)"),
                 SW_STR_ARG(unknown));
    message_sheet_refuse(of->sheet, arena, out);
    return MESSAGE_REFUSED;
}

/* ---- old rows ----------------------------------------------------------------------------- */

static bool is_filled(const struct message_capture *of, const struct sw_json *row, size_t column)
{
    return !cdc_may_be_placeholder(message_sheet_value(of->sheet, row, column));
}

/* Checks whether an old row has more than a primary key: its subject, and its time or a field. */
static bool is_whole(const struct message_capture *of, const struct sw_json *row)
{
    const struct sw_layout *l = of->layout;
    bool has_more = is_filled(of, row, l->time_column);

    for (size_t i = 0; i < l->n_columns; i++)
        has_more |= l->column[i].field != NULL && is_filled(of, row, i);
    return has_more && is_filled(of, row, l->subject_column);
}

bool message_has_former_key(const struct message_capture *of, const struct cdc_change *c)
{
    const struct sw_layout *l = of->layout;
    size_t in_key = 0, in_row = 0;

    if (c->before == NULL || !c->has_placeholders)
        return c->before != NULL;
    for (size_t i = 0; i < l->n_keys; i++)
        in_key += is_filled(of, c->before, l->key_column[i]);
    if (in_key == l->n_keys || is_whole(of, c->before))
        return true;
    /* A 0 is a real part of the key if the primary key has no other columns. */
    for (const struct sw_json *m = c->before->first; m != NULL; m = m->next)
        in_row += !cdc_may_be_placeholder(m);
    return in_key > 0 && in_row == in_key;
}
