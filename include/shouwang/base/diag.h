/* diag.h - collects errors and warnings about a hand-written file, as a compiler does.
 * Layer: base. Loaders report as many diagnostics as they can in one run. The diagnostics are
 * sorted by position when printed:
 *
 *     rules/base.yaml:20:52: error: medical.bill has no field self_payed; did you mean self_paid?
 *         when: medical.bill.within(days(365)).sum(self_payed) >= line
 *                                                  ^
 */
#ifndef SHOUWANG_BASE_DIAG_H
#define SHOUWANG_BASE_DIAG_H

#include <shouwang/base/arena.h>
#include <shouwang/base/buf.h>
#include <stdio.h>

enum sw_severity { SW_WARNING, SW_ERROR };

struct sw_place {
    struct sw_str file;
    struct sw_str text; /* contents of the whole file, for quoting the line; may be empty */
    uint32_t line;      /* line number, counted from 1; 0 refers to the file as a whole */
    uint32_t column;    /* column number, counted from 1 in code points */
};

struct sw_diagnostic {
    struct sw_diagnostic *next;
    /* the position of the problem; its strings are copies, and at.text holds only the offending
     * line */
    struct sw_place at;
    enum sw_severity severity;
    struct sw_str message; /* the text of the error or warning, already translated */
};

/* A list of diagnostics, owned by the caller. A zeroed struct is a valid empty list. Only the first
 * 100 diagnostics are stored; later ones are just counted. */
struct sw_diag {
    struct sw_arena arena;
    struct sw_diagnostic *first, *last;
    size_t errors, warnings;
};

/* Adds a diagnostic with a printf-style message. Copies the file name and the offending line. */
void sw_diag_add(struct sw_diag *d, enum sw_severity severity, struct sw_place at, const char *fmt,
                 ...) SW_PRINTF(4, 5);
/* Appends all diagnostics to `out`, sorted by file and position. Each one is followed by its source
 * line and a caret under the column. */
void sw_diag_format(const struct sw_diag *d, struct sw_buf *out);
/* Writes the text of sw_diag_format() to a stream. Output to stderr goes through sw_log_text(), so
 * that the journal receives a priority. */
void sw_diag_print(const struct sw_diag *d, FILE *to);
/* Frees all diagnostics and resets the counts. The list can be used again. */
void sw_diag_free(struct sw_diag *d);
/* Appends a hint for an error message about the unknown name `word`. The hint is "; did you mean
 * a?" if one of the `n` names is similar. Otherwise, if there are at most 32 names, it lists them
 * with their labels: "; there is a (label of a), b (label of b)". `labels` may be NULL. out->p is
 * never NULL afterwards. */
void sw_put_choices(struct sw_buf *out, struct sw_str word, const struct sw_str *names,
                    const struct sw_str *labels, size_t n);

#endif
