/* xlsx.c - writes a table as a workbook, using libxlsxwriter. */
#include "api/output/xlsx.h"
#include "base/os/file.h"
#include "base/text/csv.h"
#include "base/text/i18n.h"
#include "base/text/number.h"
#include "base/text/utf8.h"
#include <errno.h>
#include <shouwang/base/date.h>
#include <sys/mman.h>
#include <unistd.h>
#include <xlsxwriter.h>

enum {
    WIDTH_MIN = 6, /* in characters */
    WIDTH_MAX = 60,
    PAPER_A4 = 9,
    CHARACTERS_MAX = 32767, /* in one cell, counted in UTF-16 */
    UNIX_EPOCH = 25569,     /* 1970-01-01 as a spreadsheet counts days */
    FIRST_DAY = 61,         /* 1900-03-01; spreadsheets disagree about earlier days */
    NUMBER_DIGITS = 10      /* A phone number has 11. */
};

struct writer {
    lxw_workbook *book;
    lxw_worksheet *sheet;
    lxw_row_t rows; /* written to `sheet` so far */
    bool has_named_sheets;
    const enum sw_xlsx_cell *kinds;
    lxw_format *heading, *text, *percent, *date, *instant;
    struct sw_arena arena;
    size_t width[SW_CSV_FIELDS];
    size_t columns;
};

/* Returns true, and stores the number, if a field is a number rather than a code. */
static bool is_number(struct sw_str field, double *number)
{
    const char *point = field.n == 0 ? NULL : memchr(field.p, '.', field.n);
    size_t whole = point == NULL ? field.n : (size_t)(point - field.p);

    return whole <= NUMBER_DIGITS && field.n <= 16 && !sw_str_has(field, "e") &&
           !sw_str_has(field, "E") && sw_double_parse(field, number);
}

/* Reads a local date, with or without a time of day, as a spreadsheet's number of days. */
static bool read_date(struct sw_str text, double *days)
{
    int64_t seconds = 0;
    sw_day day;

    if (!sw_date_parse(sw_str_sub(text, 0, 10), &day))
        return false;
    for (size_t at = 11; at + 1 < text.n && at < 19; at += 3)
        seconds = seconds * 60 + ((text.p[at] - '0') * 10 + text.p[at + 1] - '0');
    *days = UNIX_EPOCH + day + (double)seconds / (24 * 60 * 60);
    return *days >= FIRST_DAY;
}

/* Returns true, and stores the number and its format, unless a cell is to be a text. */
static bool read_number(const struct writer *w, lxw_col_t column, struct sw_str field,
                        double *number, lxw_format **format)
{
    if (w->kinds == NULL)
        return is_number(field, number);
    if (w->kinds[column] == SW_XLSX_DATE) {
        *format = sw_str_has(field, ":") ? w->instant : w->date;
        return read_date(field, number);
    }
    *format = sw_str_drop_end(&field, "%") ? w->percent : NULL;
    if (w->kinds[column] == SW_XLSX_TEXT || !sw_double_parse(field, number))
        return false;
    *number /= *format == NULL ? 1 : 100;
    return true;
}

/* Returns a text in the form that a cell stores, or NULL if it is too long. Characters that XML
 * forbids are replaced, except for the control characters, which the library escapes as _x0001_. A
 * text that looks like such an escape is escaped itself (ECMA-376, part 1, 22.9.2.19). */
static const char *stored_text(struct writer *w, struct sw_str text)
{
    struct sw_buf out = {0};
    size_t length = 0, copied = 0;

    text = sw_arena_str(&w->arena, text);
    for (size_t at = 0, from = 0; at < text.n; from = at) {
        const int32_t c = sw_utf8_next(text, &at);
        const bool is_forbidden = c <= 0 || c == 0xfffe || c == 0xffff;

        length += c > 0xffff ? 2 : 1;
        if (!is_forbidden && (c != '_' || text.p[at] != 'x' ||
                              strspn(text.p + at + 1, "0123456789abcdefABCDEF") != 4))
            continue;
        sw_buf_put(&out, text.p + copied, from - copied);
        sw_buf_cstr(&out, is_forbidden ? "\ufffd" : "_x005F_");
        copied = at;
    }
    if (copied > 0) {
        sw_buf_put(&out, text.p + copied, text.n - copied);
        text = sw_buf_move(&out, &w->arena);
    }
    return length > CHARACTERS_MAX ? NULL : text.p;
}

static lxw_error write_cell(struct writer *w, lxw_row_t row, lxw_col_t column, struct sw_str field)
{
    struct sw_str text = sw_csv_text(field);
    size_t width = sw_utf8_width(text) + (row == 0 ? 4 : 2);
    lxw_format *format = NULL;
    const char *stored;
    double number;

    if (width > w->width[column])
        w->width[column] = width;
    if (text.n == 0)
        return LXW_NO_ERROR;
    if (row > 0 && read_number(w, column, field, &number, &format))
        return worksheet_write_number(w->sheet, row, column, number, format);
    stored = stored_text(w, text);
    if (stored == NULL)
        return LXW_ERROR_MAX_STRING_LENGTH_EXCEEDED;
    return worksheet_write_string(w->sheet, row, column, stored, row == 0 ? w->heading : w->text);
}

/* Returns the name of the sheet that a record starts, or NULL. */
static const char *sheet_name(struct writer *w, const struct sw_csv_row *record)
{
    struct sw_str name = record->n == 1 ? record->field[0] : SW_STR("");

    if ((w->sheet != NULL && !w->has_named_sheets) || !sw_str_drop_front(&name, SW_SHEET_OPEN) ||
        !sw_str_drop_end(&name, SW_SHEET_CLOSE))
        return NULL;
    return sw_arena_str(&w->arena, name).p;
}

static void end_sheet(struct writer *w)
{
    if (w->sheet == NULL)
        return;
    for (size_t column = 0; column < w->columns; column++) {
        const lxw_col_t i = (lxw_col_t)column;
        size_t width = w->width[i] < WIDTH_MIN ? WIDTH_MIN : w->width[i];

        worksheet_set_column(w->sheet, i, i, (double)(width < WIDTH_MAX ? width : WIDTH_MAX), NULL);
    }
    worksheet_freeze_panes(w->sheet, 1, 0);
    memset(w->width, 0, sizeof(w->width));
    w->columns = w->rows = 0;
}

/* Ends the current sheet, if any, and starts another. `name` may be NULL. */
static lxw_error begin_sheet(struct writer *w, const char *name)
{
    end_sheet(w);
    w->sheet = workbook_add_worksheet(w->book, name);
    if (w->sheet == NULL)
        return LXW_ERROR_CREATING_TMPFILE;
    if (name == NULL)
        return LXW_NO_ERROR;
    w->has_named_sheets = true;
    format_set_text_wrap(w->text);
    worksheet_set_paper(w->sheet, PAPER_A4);
    worksheet_set_landscape(w->sheet);
    worksheet_fit_to_pages(w->sheet, 1, 0);
    worksheet_gridlines(w->sheet, LXW_SHOW_ALL_GRIDLINES);
    return worksheet_set_header(w->sheet, "&C&A"); /* the sheet's name, centred */
}

static lxw_error write_row(struct writer *w, const struct sw_csv_row *record)
{
    lxw_error rc = w->sheet == NULL ? begin_sheet(w, NULL) : LXW_NO_ERROR;

    for (lxw_col_t i = 0; i < record->n && rc == LXW_NO_ERROR; i++)
        rc = write_cell(w, w->rows, i, record->field[i]);
    if (record->n > w->columns)
        w->columns = record->n;
    w->rows++;
    return rc;
}

static lxw_error write_sheets(struct writer *w, struct sw_str text)
{
    struct sw_csv csv = {.rest = text, .guarded = true};
    struct sw_csv_row record;
    lxw_error rc = LXW_NO_ERROR;

    while (rc == LXW_NO_ERROR && sw_csv_next(&csv, &w->arena, &record)) {
        const char *name = sheet_name(w, &record);

        rc = name != NULL ? begin_sheet(w, name) : write_row(w, &record);
        sw_arena_reset(&w->arena);
    }
    end_sheet(w);
    return rc;
}

static lxw_format *add_format(lxw_workbook *book, const char *code)
{
    lxw_format *format = workbook_add_format(book);

    format_set_num_format(format, code);
    return format;
}

static lxw_error write_workbook(const char *path, struct sw_str csv, const enum sw_xlsx_cell *kinds)
{
    /* The library keeps the rows in temporary files, which it unlinks as soon as they are open. */
    char in_memory[] = "/dev/shm";
    lxw_workbook_options options = {.constant_memory = LXW_TRUE, .tmpdir = in_memory};
    lxw_workbook *book = workbook_new_opt(path, &options);
    struct writer w = {.book = book, .kinds = kinds};
    lxw_error rc;

    if (book == NULL)
        return LXW_ERROR_CREATING_TMPFILE;
    /* The format "@" keeps a cell a text when it is edited. */
    w.text = add_format(book, "@");
    w.heading = add_format(book, "@");
    w.percent = add_format(book, "0.0%");
    w.date = add_format(book, "yyyy-mm-dd");
    w.instant = add_format(book, "yyyy-mm-dd hh:mm:ss");
    format_set_bold(w.heading);
    format_set_bottom(w.heading, LXW_BORDER_THIN);
    rc = write_sheets(&w, csv);
    sw_arena_free(&w.arena);
    if (rc == LXW_NO_ERROR)
        return workbook_close(book);
    workbook_close(book);
    return rc;
}

enum sw_code sw_xlsx_from_csv(struct sw_str csv, const enum sw_xlsx_cell *kinds, struct sw_buf *out,
                              struct sw_err *err)
{
    int fd = memfd_create("workbook", MFD_CLOEXEC); /* The library only writes to a path. */
    char path[32];
    lxw_error written;
    enum sw_code rc;

    if (fd < 0)
        return sw_fail(err, SW_EIO, "memfd_create: %s", _(strerror(errno)));
    snprintf(path, sizeof(path), "/proc/self/fd/%d", fd);
    written = write_workbook(path, csv, kinds);
    if (written == LXW_NO_ERROR)
        rc = sw_file_read(path, SIZE_MAX / 2, out, err);
    else if (written == LXW_ERROR_WORKSHEET_INDEX_OUT_OF_RANGE)
        rc = sw_fail(err, SW_EINVALID,
                     _("there are more rows than a workbook can hold; export one area at a time"));
    else if (written == LXW_ERROR_MAX_STRING_LENGTH_EXCEEDED)
        rc = sw_fail(err, SW_EINVALID,
                     _("a text is longer than a cell of a workbook; export CSV instead"));
    else
        rc = sw_fail(err, SW_EIO, "libxlsxwriter: %s", lxw_strerror(written));
    close(fd);
    return rc;
}
