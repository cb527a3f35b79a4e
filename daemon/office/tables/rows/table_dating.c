/* table_dating.c - determines when a table of households, persons or reports was drawn up.
 *
 * The sender's date comes first, then a note above the header, then the file's name. The times in
 * a file's properties are not used, because saving or forwarding the file renews them. */
#include "base/text/i18n.h"
#include "office/tables/table_internal.h"

static bool is_digit(char c)
{
    return c >= '0' && c <= '9';
}

/* Returns the latest date up to `today` in a text such as 名册2026年3月1日 or 名册_20260301083000,
 * or 0 if there is none. */
static sw_day date_in(struct sw_str text, const struct sw_zone *zone, sw_day today)
{
    enum { SHORTEST = 8, LONGEST = 17 };
    sw_day latest = 0;

    for (size_t at = 0; at + SHORTEST <= text.n; at++) {
        if (text.p[at] != '2' || text.p[at + 1] != '0' || (at > 0 && is_digit(text.p[at - 1])))
            continue;
        for (size_t n = SHORTEST; n <= LONGEST && at + n <= text.n; n++) {
            sw_time of_day;
            sw_day day;

            if ((at + n == text.n || !is_digit(text.p[at + n])) &&
                sw_cell_date(sw_str_sub(text, at, n), zone, &day, &of_day) && day <= today &&
                day > latest)
                latest = day;
        }
    }
    return latest;
}

/* Returns the date of a note such as 导出时间：2026-03-01, which may span two cells, or 0. */
static sw_day date_in_note(const struct table_row *row, const struct sw_zone *zone, sw_day today)
{
    static const char *const words[] = {"导出", "制表", "填报",     "填表",
                                        "截至", "截止", "统计日期", "统计时间"};
    bool is_announced = false;
    sw_day day = 0;

    for (size_t i = 0; i < row->n && day == 0; i++) {
        for (size_t k = 0; k < SW_COUNTOF(words); k++)
            is_announced |= sw_str_has(row->field[i], words[k]);
        day = is_announced ? date_in(row->field[i], zone, today) : 0;
    }
    return day;
}

/* Returns the year that the rows above the header state, as in 2026年 or 2026.11.20, or 0 if they
 * state none or several. */
static int year_of(const struct table_sheet *t)
{
    int64_t found = 0, year;

    for (const struct table_row *row = t->plain; row < t->plain + t->head_from; row++) {
        for (const struct sw_str *cell = row->field; cell < row->field + row->n; cell++) {
            for (size_t at = 0; at + 4 < cell->n; at++) {
                const struct sw_str rest = sw_str_sub(*cell, at + 4, cell->n);

                if (memcmp(cell->p + at, "20", 2) != 0 || (at > 0 && is_digit(cell->p[at - 1])) ||
                    !sw_str_int(sw_str_sub(*cell, at, 4), &year) ||
                    !(sw_str_starts(rest, SW_STR("年")) || rest.p[0] == '.' || rest.p[0] == '/' ||
                      rest.p[0] == '-'))
                    continue;
                if (found != 0 && found != year)
                    return 0;
                found = year;
            }
        }
    }
    return (int)found;
}

/* Checks whether a sheet's rows are reports with their own dates. Other rows take their date, and
 * with it their id, from the table. */
static bool has_dated_reports(const struct table_sheet *t)
{
    const struct sw_layout *l = t->layout;

    return l != NULL && l->kind == SW_LAYOUT_EVENTS && l->stream->replaces == SW_REPLACES_NONE &&
           table_has(t, l->time_column);
}

void table_find_date(struct table_sheet *t)
{
    const struct sw_table_request *rq = &t->file->request;
    const struct sw_zone *zone;
    sw_day today, day = 0;

    t->as_of = rq->as_of;
    t->year = year_of(t);
    if (rq->schema == NULL || rq->backfill ||
        (table_has_residents(t) ? t->exported_cell != SIZE_MAX : !has_dated_reports(t)))
        return;
    zone = rq->schema->zone;
    today = sw_zone_day(zone, rq->now);
    for (size_t i = 0; i < t->head_from && day == 0; i++)
        day = date_in_note(&t->top[i], zone, today);
    /* A table of refused rows is named when it is downloaded, long after it was drawn up. */
    if (day == 0 && rq->name != NULL && !t->is_rest)
        day = date_in(sw_str(rq->name), zone, today);
    if (t->as_of == 0 && day != 0)
        t->as_of = sw_zone_midnight(zone, day);
    if (!table_has_residents(t))
        return;
    t->not_before =
        t->as_of != 0 ? t->as_of : sw_zone_midnight(zone, today - rq->schema->undated_days);
    t->is_of_today = t->as_of == sw_zone_midnight(zone, today);
}

void table_describe_date(const struct table_sheet *t, struct sw_buf *out)
{
    char date[SW_DATE_SIZE];

    if (t->not_before != 0 && t->as_of != 0)
        sw_buf_printf(out, _("the table is dated %s; newer values stay\n"),
                      sw_date_format(sw_zone_day(t->file->request.schema->zone, t->as_of), date));
}
