/* csv.h - reads and writes CSV (RFC 4180), recording the line on which each record starts.
 * Layer: base. The reader works on a text in memory and accepts LF, CRLF, a UTF-8 byte order mark
 * and a missing final newline. The packaged libcsv is not used because it does not report
 * positions, and an error message must name the line. */
#ifndef BASE_CSV_H
#define BASE_CSV_H

#include <shouwang/base/arena.h>

#define SW_CSV_FIELDS 256

struct sw_csv {
    struct sw_str rest; /* unread input; set it to the whole text before the first call */
    /* The number of lines that the reader has consumed. Set it to 0 before reading the first
     * record. */
    uint32_t line;
    size_t fields;  /* required number of fields per record; 0 allows any number */
    char separator; /* field separator; 0 means a comma */
    /* Accept fields of the form ="…", which spreadsheets use to treat digits as text. Such a field
     * is returned unchanged, including the = and the quotes. */
    bool guarded;
    /* Accept what people type, and programs that only join their fields: a quote that does not
     * enclose a field is text. So is one that would enclose whole rows. */
    bool is_lenient;
    size_t widest; /* the most fields that a record has had so far */
};

struct sw_csv_row {
    uint32_t line; /* line on which the record starts, counted from 1 */
    size_t n;
    struct sw_str field[SW_CSV_FIELDS];
    /* start of each field in the input, including its opening quote */
    const char *at[SW_CSV_FIELDS];
    /* NULL for a good record; otherwise an untranslated error message, to be passed to _(). After
     * an error the reader resumes at the next line, even if a quote was left open. */
    const char *fault;
    /* By RFC 4180, a quote in this record would enclose later rows. It was taken for text. */
    bool has_stray_quote;
};

/* Reads the next record into *row, skipping blank lines. Returns false at the end of the input.
 * Fields point into the input, except quoted fields containing "", which are unescaped into
 * `arena`. */
bool sw_csv_next(struct sw_csv *c, struct sw_arena *arena, struct sw_csv_row *row);
struct sw_buf;
/* Appends one field, quoted if necessary. Writes a comma before it unless `first` is set. For a
 * file that a person may open, use sw_csv_put_text(). */
void sw_csv_put(struct sw_buf *out, struct sw_str field, bool first);
/* Appends a field like sw_csv_put(), in a form that is safe to open in a spreadsheet. A field that
 * might be run as a formula (CSV injection) gets an apostrophe in front. A code that would be
 * changed, such as 000421 or a number of 12 digits, is written as ="000421". */
void sw_csv_put_text(struct sw_buf *out, struct sw_str field, bool first);
/* Returns the original of a field that sw_csv_put_text() wrote and sw_csv_next() read with
 * `guarded` set. The result points into `field`. */
struct sw_str sw_csv_text(struct sw_str field);

#endif
