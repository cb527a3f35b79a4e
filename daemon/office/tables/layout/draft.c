/* draft.c - matches a sample's columns as far as their values and names leave no doubt, and has
 * matching.c write that as a layout. Comments list the fields and the columns. */
#include "office/tables/layout/draft.h"
#include "base/text/cell.h"
#include "base/text/i18n.h"
#include "base/text/scan.h"
#include "office/tables/layout/matching.h"
#include <shouwang/base/idno.h>

#define MARK "TODO"

/* ---- finding columns ---------------------------------------------------------------------- */

bool sw_draft_is_idno(struct sw_str value)
{
    char plain[SW_IDNO_SIZE];

    return value.n == SW_IDNO_SIZE - 1 && sw_idno_read(value, INT32_MAX, plain) == SW_IDNO_GOOD;
}

/* Checks whether a value is a date of this century. Short numbers are more likely amounts. */
static bool is_recent_date(const struct sw_draft *d, struct sw_str value)
{
    sw_time time_of_day;
    sw_day day;

    return value.n >= strlen("20240301") &&
           sw_cell_date(value, d->schema->zone, &day, &time_of_day) &&
           sw_civil_of(day).year / 100 == 20;
}

/* Checks whether a title ends in a name, apart from case and separators: fee.selfPaid in self_paid.
 */
static bool ends_in_name(struct sw_str title, struct sw_str name)
{
    while (name.n > 0 && title.n > 0) {
        const char c = title.p[title.n - 1];

        if (c == '_' || c == ' ' || c == '-')
            title.n--;
        else if (name.p[name.n - 1] == '_')
            name.n--;
        else if ((title.p[--title.n] | ' ') != (name.p[--name.n] | ' '))
            return false;
    }
    return name.n == 0 && (title.n == 0 || title.p[title.n - 1] == '.');
}

enum wanted { WANT_IDNO, WANT_TIME, WANT_FIELD };

/* Returns the title of the only column of the wanted kind, or else the mark. */
static struct sw_str only_column(const struct sw_draft *d, enum wanted wanted,
                                 const struct sw_field *f)
{
    struct sw_str found = {NULL, 0};

    for (const struct sw_draft_column *c = d->column; c < d->column + d->n; c++) {
        const bool fits = wanted == WANT_IDNO   ? sw_draft_is_idno(c->value)
                          : wanted == WANT_TIME ? is_recent_date(d, c->value)
                                                : ends_in_name(c->title, f->name) ||
                                                      sw_str_eq(c->title, SW_LABEL_OR_NAME(f));

        if (fits)
            found = found.p == NULL ? c->title : SW_STR(MARK);
    }
    return found.p == NULL ? SW_STR(MARK) : found;
}

/* ---- the matching ------------------------------------------------------------------------- */

/* Matches the required fields, and those that a column is named after. */
static void put_fields(const struct sw_draft *d, struct sw_jw *w, struct sw_arena *arena)
{
    for (uint32_t i = 0; i < d->stream->n_fields; i++) {
        const struct sw_field *f = &d->stream->fields[i];
        const struct sw_str title = only_column(d, WANT_FIELD, f);

        if (f->type == SW_FPERSON || (f->optional && sw_str_is(title, MARK)))
            continue;
        sw_jw_map(w, sw_arena_printf(arena, "fields.%.*s", SW_STR_ARG(f->name)).p);
        sw_jw_member(w, "header", title);
        if (f->type == SW_FMONEY)
            sw_jw_member(w, "unit", SW_STR(MARK));
        sw_jw_end(w);
    }
}

static void put_matching(const struct sw_draft *d, struct sw_jw *w, struct sw_arena *arena)
{
    sw_jw_object(w);
    sw_jw_member(w, "event", d->stream != NULL ? d->stream->name : SW_STR(MARK));
    sw_jw_map(w, "columns");
    if (d->stream != NULL && d->stream->scope == SW_AREA)
        sw_jw_member(w, "subject.area", SW_STR(MARK));
    else
        sw_jw_member(w, "subject.idno", only_column(d, WANT_IDNO, NULL));
    if (d->messages.n > 0) {
        sw_jw_key(w, "messages");
        sw_jw_raw(w, d->messages);
    }
    sw_jw_member(w, "time", only_column(d, WANT_TIME, NULL));
    sw_jw_member(w, "key", SW_STR(MARK));
    if (d->stream != NULL)
        put_fields(d, w, arena);
    else
        sw_jw_member(w, "fields." MARK, SW_STR(MARK));
    sw_jw_end(w);
    sw_jw_end(w);
}

/* ---- comments ----------------------------------------------------------------------------- */

static void list_fields(const struct sw_stream *st, struct sw_buf *out)
{
    sw_buf_printf(out, _("# The fields of %.*s:\n"), SW_STR_ARG(st->name));
    for (const struct sw_field *f = st->fields; f < st->fields + st->n_fields; f++) {
        if (f->type == SW_FPERSON)
            continue;
        sw_buf_printf(out, "#   %.*s", SW_STR_ARG(f->name));
        if (f->type == SW_FMONEY)
            sw_buf_cstr(out, " (unit: yuan, fen, ten_thousand)");
        for (size_t i = 0; f->type == SW_FENUM && i < f->of->n; i++)
            sw_buf_printf(out, "%s%.*s%s", i == 0 ? " (words: " : ", ",
                          SW_STR_ARG(f->of->items[i].name), i + 1 == f->of->n ? ")" : "");
        sw_buf_char(out, '\n');
    }
}

/* Hides all but the end of each long number, since a title or topic may be an identity number. */
static void mask_numbers(struct sw_buf *text)
{
    enum { SHORTEST = 15, SHOWN = 4 };

    for (size_t at = 0, n; at < text->n; at += n + 1) {
        n = sw_digits_at(sw_buf_view(text), at);
        if (n >= SHORTEST)
            memset(text->p + at, '*', n - SHOWN);
    }
}

void sw_layout_draft(const struct sw_draft *d, struct sw_buf *out)
{
    const bool is_typed_table = d->messages.n == 0 && d->stream != NULL;
    struct sw_arena arena = {0};
    struct sw_buf text = {0};
    struct sw_json *matching;

    put_matching(d, &(struct sw_jw){.out = &text}, &arena);
    sw_buf_cstr(
        out, _("# A draft. Replace each TODO, and save it in the rule folder as feeds/NAME.yaml.\n"
               "# key names the columns that identify a record, such as a bill's number.\n"
               "# Instead of idno, the subject may be a person, household or area.\n"));
    if (sw_json_parse(&arena, sw_buf_move(&text, &arena), &matching, NULL) == SW_OK)
        sw_layout_put(out, d->schema,
                      d->feed.n > 0    ? d->feed
                      : is_typed_table ? d->stream->feed
                                       : SW_STR(MARK),
                      matching);
    if (d->stream != NULL)
        list_fields(d->stream, out);
    else
        sw_buf_cstr(out, _("# With --event TYPE, the draft has the fields of that type.\n"));
    sw_buf_cstr(out, _("# The sample has:\n"));
    for (size_t i = 0; i < d->n; i++) {
        sw_buf_cstr(out, "#   ");
        sw_jw_str(&(struct sw_jw){.out = out}, d->column[i].title);
        sw_buf_char(out, '\n');
    }
    mask_numbers(out);
    sw_arena_free(&arena);
}
