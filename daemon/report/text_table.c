/* text_table.c - prints tables with aligned columns or as CSV, and translates stored words into
 * labels. */
#include <shouwang/base/arena.h>
#include <shouwang/base/csv.h>
#include <shouwang/base/i18n.h>
#include <shouwang/base/json.h>
#include <shouwang/base/mem.h>
#include <shouwang/base/utf8.h>
#include <shouwang/report/local_time.h>
#include <shouwang/report/text_table.h>
#include <shouwang/rules/steps.h>
#include <stdlib.h>
#include <unistd.h>

enum { COLUMNS_MAX = 64 };

struct sw_text_table {
    struct sw_arena arena;
    size_t columns;
    enum sw_align align[COLUMNS_MAX];
    size_t width[COLUMNS_MAX];
    struct sw_str *cell; /* all cells of the table, row by row, beginning with the titles */
    size_t n, cap;
};

static struct sw_text_measure measure;

/* Returns a copy in which each ESC is replaced by '?', so that text from outside cannot send
 * control sequences to the terminal. */
static struct sw_str without_escapes(struct sw_arena *arena, struct sw_str text)
{
    char *copy = sw_arena_zalloc(arena, text.n + 1);

    for (size_t i = 0; i < text.n; i++)
        copy[i] = (char)(text.p[i] == '\033' ? '?' : text.p[i]);
    return (struct sw_str){copy, text.n};
}

void sw_text_table_add(struct sw_text_table *t, struct sw_str text)
{
    t->cell = sw_grow(t->cell, &t->cap, t->n + 1, sizeof(*t->cell));
    t->cell[t->n++] = without_escapes(&t->arena, text);
}

struct sw_text_measure sw_text_measure_use(struct sw_text_measure next)
{
    struct sw_text_measure before = measure;

    measure = next;
    return before;
}

static size_t width_of(struct sw_str text)
{
    return measure.width == NULL ? sw_utf8_width(text) : measure.width(measure.ctx, text);
}

struct sw_text_table *sw_text_table_new(const struct sw_heading *columns, size_t n)
{
    struct sw_text_table *t = sw_calloc(1, sizeof(*t));

    SW_ASSERT(n <= COLUMNS_MAX);
    t->columns = n;
    for (size_t i = 0; columns != NULL && i < n; i++) {
        t->align[i] = columns[i].align;
        sw_text_table_add(t, sw_str(columns[i].title[0] == '\0' ? "" : _(columns[i].title)));
    }
    return t;
}

/* Prints a row's last cell. Its further lines are indented to the start of that column. */
static void print_lines(const struct sw_text_table *t, struct sw_str text, FILE *to)
{
    struct sw_str line;
    size_t indent = 0;

    for (size_t i = 0; i + 1 < t->columns; i++)
        indent += t->width[i] + 2;
    sw_str_split(&text, '\n', &line);
    fprintf(to, "%.*s\n", SW_STR_ARG(line));
    while (sw_str_split(&text, '\n', &line))
        fprintf(to, "%*s%.*s\n", (int)indent, "", SW_STR_ARG(line));
}

static void print_cell(const struct sw_text_table *t, size_t i, FILE *to)
{
    size_t column = i % t->columns;
    bool is_last = column + 1 == t->columns;
    int pad = (int)(t->width[column] - width_of(t->cell[i]));

    if (t->align[column] == SW_ALIGN_RIGHT)
        fprintf(to, "%*s", pad, "");
    if (is_last)
        print_lines(t, t->cell[i], to);
    else
        fprintf(to, "%.*s%*s  ", SW_STR_ARG(t->cell[i]),
                t->align[column] == SW_ALIGN_RIGHT ? 0 : pad, "");
}

void sw_text_table_print_csv(struct sw_text_table *t, FILE *to)
{
    struct sw_buf out = {0};

    fputs("\xef\xbb\xbf", to); /* the byte order mark makes Excel read UTF-8 */
    for (size_t i = 0; i < t->n; i++) {
        sw_csv_put_text(&out, t->cell[i], i % t->columns == 0);
        if ((i + 1) % t->columns == 0)
            sw_buf_cstr(&out, "\r\n");
    }
    if (out.n > 0)
        fwrite(out.p, 1, out.n, to);
    sw_buf_free(&out);
    sw_text_table_print(t, NULL);
}

void sw_text_table_print(struct sw_text_table *t, FILE *to)
{
    for (size_t i = 0; i < t->n && to != NULL; i++) {
        size_t width = width_of(t->cell[i]);

        if (width > t->width[i % t->columns])
            t->width[i % t->columns] = width;
    }
    for (size_t i = 0; i < t->n && to != NULL; i++)
        print_cell(t, i, to);
    free(t->cell);
    sw_arena_free(&t->arena);
    free(t);
}

/* ---- rows of JSON ------------------------------------------------------------------------- */

static bool is_number(enum sw_column_format format)
{
    return format == SW_FORMAT_NUMBER || format == SW_FORMAT_COUNT || format == SW_FORMAT_MS;
}

static void put_word(enum sw_column_format format, struct sw_str word, struct sw_buf *out)
{
    char when[32];
    int64_t n;
    bool is_nothing = !sw_str_int(word, &n) || n == 0;

    switch (format) {
    case SW_FORMAT_WORD: sw_buf_cstr(out, sw_label(word)); break;
    case SW_FORMAT_DAY: sw_buf_str(out, sw_str_sub(word, 0, 10)); break;
    case SW_FORMAT_MINUTE: sw_buf_str(out, sw_str_sub(word, 0, 16)); break;
    case SW_FORMAT_COUNT: sw_buf_str(out, is_nothing ? SW_STR("") : word); break;
    case SW_FORMAT_CLOCK: sw_buf_cstr(out, is_nothing ? "" : sw_local_time(n, when)); break;
    case SW_FORMAT_MS:
        if (!is_nothing)
            sw_buf_printf(out, "%.1f", (double)n / 1000);
        break;
    case SW_FORMAT_TEXT:
    case SW_FORMAT_NUMBER: sw_buf_str(out, word); break;
    }
}

/* Appends the text of one column of a row, as a table shows it. */
static void put_value(const struct sw_column *c, const struct sw_json *row, struct sw_buf *out)
{
    const struct sw_json *v = sw_json_first(row, c->key);

    if (c->formatter != NULL)
        c->formatter(row, out);
    else if (v == NULL)
        put_word(c->format, sw_json_word(row, c->key), out);
    for (; v != NULL && c->formatter == NULL; v = v->next)
        sw_buf_printf(out, "%s%.*s", out->n > 0 ? " " : "", SW_STR_ARG(v->text));
    if (out->n == 0 && c->none != NULL)
        sw_buf_cstr(out, _(c->none));
}

static bool is_shown(const struct sw_column *c, const struct sw_json *rows)
{
    bool any = !c->is_rare;

    for (const struct sw_json *row = rows->first; row != NULL && !any; row = row->next)
        any = sw_json_get(row, c->key) != NULL;
    return any && c->english != NULL;
}

struct sw_text_table *sw_text_table_of(const struct sw_column *column, size_t n,
                                       const struct sw_json *rows)
{
    const struct sw_column *shown[COLUMNS_MAX];
    struct sw_heading title[COLUMNS_MAX];
    struct sw_text_table *t;
    size_t k = 0;

    for (unsigned int order = 0; order < COLUMNS_MAX; order++) {
        for (size_t i = 0; i < n && k < COLUMNS_MAX; i++) {
            const struct sw_column *c = &column[i];

            if (c->order != order || !is_shown(c, rows))
                continue;
            title[k] = (struct sw_heading){sw_speaks_chinese() ? c->chinese : c->english,
                                           is_number(c->format) ? SW_ALIGN_RIGHT : SW_ALIGN_LEFT};
            shown[k++] = c;
        }
    }
    t = sw_text_table_new(title, k);
    for (const struct sw_json *row = rows->first; row != NULL; row = row->next) {
        for (size_t i = 0; i < k; i++) {
            struct sw_buf text = {0};

            put_value(shown[i], row, &text);
            sw_text_table_add(t, sw_buf_view(&text));
            sw_buf_free(&text);
        }
    }
    return t;
}

void sw_rows_print(const struct sw_column *column, size_t n, const struct sw_json *rows, FILE *to)
{
    sw_text_table_print(sw_text_table_of(column, n, rows), to);
}

/* ---- labels ------------------------------------------------------------------------------- */

/* The labels that people see for the words in the database and in JSON. The first match wins. */
static const struct {
    const char *word, *label;
} labels[] = {
    /* display labels for the states, levels and outcomes of cases */
    {"open", N_("open")},
    {"acknowledged", N_("acknowledged")},
    {"helping", N_("helping")},
    {"helped", N_("helped")},
    {"passed_up", N_("passed up")},
    {"closed", N_("closed")},
    {"none", N_("none")},
    {"yellow", N_("yellow")},
    {"orange", N_("orange")},
    {"red", N_("red")},
    {"not_true", N_("not true")},
    {"needs_help", N_("needs help")},
    {"unreached", N_("nobody met")},
    {"merged", N_("households merged")},
    {"eased", N_("over before going live")},
    {"copes", N_("the family copes")},
    {"unanswered", N_("nobody answered")},
    {"named", N_("families were named")},
    /* display labels for delivery statuses, kinds of replies and messages, further states of cases,
     * and states of storms */
    {"pending", N_("waiting")},
    {"sending", N_("sending")},
    {"accepted", N_("accepted")},
    {"delivered", N_("delivered")},
    {"failed", N_("failed")},
    {"rejected", N_("rejected")},
    {"expired", N_("expired")},
    {"unclear", N_("not understood")},
    {"refused", N_("not accepted")},
    {"other_family", N_("may be about another family")},
    {"lead", N_("lead, not confirmed")},
    {"stranger", N_("unknown number")},
    {"help", N_("asks for help")},
    {"read", N_("was read")},
    {"unknown", N_("unknown")},
    {"unfit", N_("not for this gateway")},
    {"superseded", N_("superseded")},
    {"dropped", N_("given up")},
    {"drill", N_("drill")},
    {"phone_replaced", N_("number replaced")},
    {"applicant", N_("to an applicant")},
    {"applications", N_("applications wait")},
    {"buffered", N_("buffered")},
    {"alert", N_("alert")},
    {"rise", N_("rise")},
    {"cause", N_("new cause")},
    {"withdrawn", N_("withdrawn")},
    {"ended", N_("ended")},
    {"remind", N_("reminder")},
    {"escalate", N_("escalation")},
    {"overdue", N_("overdue digest")},
    {"clarify", N_("question back")},
    {"corrected", N_("correction")},
    {"copy", N_("copy")},
    {"handover", N_("handed over")},
    {"confirmation", N_("confirmation")},
    {"backlog", N_("backlog")},
    {"owners", N_("without owner")},
    {"phones", N_("dead numbers")},
    {"feed", N_("data of departments")},
    {"warning", N_("hazard warning to review")},
    {"asking", N_("asked first")},
    {"question", N_("question")},
    {"visited", N_("verified, to be helped")},
    {"disputed", N_("disputed")},
    {"confirming", N_("not true, to be confirmed")},
    {"green", N_("green channel")},
    {"review", N_("village review")},
    {"audit", N_("township audit")},
    {"decision", N_("county decision")},
    {"consent", N_("family's consent")},
    {"checking", N_("data check")},
    {"notice", N_("public notice")},
    {"objection", N_("objection")},
    {"admitted", N_("monitored, to be helped")},
    {"monitoring", N_("monitored and helped")},
    {"exit_review", N_("exit: village review")},
    {"exit_notice", N_("exit: public notice")},
    {"exit_objection", N_("exit: objection")},
    {"exit_audit", N_("exit: township audit")},
    {"exit_decision", N_("exit: county decision")},
    {"clearance", N_("clearance proposed")},
    {"cleared", N_("cleared")},
    {"recheck", N_("re-check")},
    {"ask", N_("asked to act")},
    {"message", N_("message")},
    {"case", N_("case")},
    {"held", N_("held back")},
    {"released", N_("released")},
    {"discarded", N_("discarded")},
    {"over", N_("over by itself")},
    {"active", N_("active")},
    {"many", N_("several cases")},
    {"digest", N_("digest")},
    {"storm", N_("storm")},
    {"engine", N_("engine")},
    {"gateway", N_("gateway")},
    /* display labels for the ways of rechecking a household that was drawn at random */
    {"visit", N_("visit")},
    {"call", N_("telephone")},
    /* display labels for the kinds of subject that a rule can be about */
    {"household", N_("household")},
    {"village", N_("village")},
    {"township", N_("township")},
    {"county", N_("county")},
};

const char *sw_label(struct sw_str word)
{
    static char copies[4][256];
    static unsigned int next;
    char *copy;

    for (size_t i = 0; i < SW_COUNTOF(labels); i++) {
        if (sw_str_is(word, labels[i].word))
            return _(labels[i].label);
    }
    if (word.n == 0 || word.p[word.n] == '\0')
        return word.n == 0 ? "" : word.p;
    copy = copies[next++ % SW_COUNTOF(copies)];
    sw_utf8_copy(copy, sizeof(copies[0]), word);
    return copy;
}
