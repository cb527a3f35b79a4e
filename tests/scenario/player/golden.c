/* golden.c - writes and compares golden records; see golden.h. */
#include "golden.h"
#include "../../lib/tap.h"
#include "../../lib/task_rows.h"
#include "base/crypto/crypt.h"
#include "base/os/file.h"
#include "core/rules/workflow/steps.h"
#include "service/store/query.h"
#include <shouwang/base/json.h>
#include <sys/stat.h>

/* ---- the full record ---------------------------------------------------------------------- */

struct record {
    struct sw_buf text;
    const struct sw_zone *zone;
    const struct sw_engine *engine;
    struct sw_query *query;
};

/* Appends a local time, such as " 2026-03-01T09:00:00", or " -" for none. */
static void put_time(struct record *r, sw_time at)
{
    char text[SW_RFC3339_SIZE];

    sw_rfc3339_format(at, sw_zone_offset(r->zone, at), text);
    sw_buf_printf(&r->text, " %.19s", at == 0 ? "-" : text);
}

/* Appends a word, or " -" if it is empty. */
static void put_word(struct record *r, struct sw_str word)
{
    sw_buf_printf(&r->text, " %.*s", SW_STR_ARG(word.n == 0 ? SW_STR("-") : word));
}

/* Appends the causes as the case's page shows them. */
static void put_causes(void *ctx, const struct sw_case_row *c)
{
    struct record *r = ctx;
    struct sw_arena arena = {0};
    struct sw_json *causes;
    struct sw_err err;

    if (sw_json_parse(&arena, sw_engine_case_causes(r->engine, c, &arena), &causes, &err) != SW_OK)
        causes = NULL; /* removed by retention or erasure */
    for (const struct sw_json *m = causes == NULL ? NULL : causes->first; m != NULL; m = m->next) {
        sw_buf_cstr(&r->text, "  cause");
        for (const struct sw_json *v = m->first; v != NULL; v = v->next)
            put_word(r, v->text);
        sw_buf_cstr(&r->text, "\n");
    }
    sw_arena_free(&arena);
}

static void put_case(void *ctx, const struct sw_case_row *c)
{
    const struct sw_str words[] = {c->household, c->area, c->state, c->level, c->outcome, c->owner};
    struct record *r = ctx;
    struct sw_err err;

    sw_buf_printf(&r->text, "case %lld", (long long)c->number);
    for (size_t i = 0; i < SW_COUNTOF(words); i++)
        put_word(r, words[i]);
    sw_buf_printf(&r->text, " %.12g", c->score);
    put_time(r, c->opened);
    put_time(r, c->updated);
    put_time(r, c->due);
    sw_buf_cstr(&r->text, "\n");
    SW_ASSERT(sw_query_recorded_case(r->query, c->number, put_causes, r, &err) == SW_OK);
}

/* Skips steps about messages: they hold message ids, and the messages themselves follow. */
static void put_step(void *ctx, const struct sw_step_row *s)
{
    struct record *r = ctx;

    if (sw_step_by_name(s->kind) == STEP_MESSAGE)
        return;
    sw_buf_printf(&r->text, "step %lld", (long long)s->number);
    put_time(r, s->at);
    put_word(r, s->kind);
    put_word(r, s->actor);
    put_word(r, s->text);
    sw_buf_cstr(&r->text, "\n");
}

/* Leaves out the JSON body of a webhook: it holds ids, and its content is in the steps. Skips the
 * sign of life, which would add the same line to every week of every scenario. */
static void put_message(void *ctx, const struct sw_queue_row *row)
{
    const struct sw_message_row *m = &row->out.message;
    struct record *r = ctx;

    if (sw_str_is(m->kind, "alive"))
        return;
    sw_buf_printf(&r->text, "message %lld", (long long)m->number);
    put_time(r, m->created);
    put_word(r, m->kind);
    put_word(r, m->gateway);
    put_word(r, m->to);
    put_word(r, sw_str_starts(m->body, SW_STR("{")) ? SW_STR("") : m->body);
    sw_buf_cstr(&r->text, "\n");
}

/* Leaves out the pseudonym of an unregistered person, which depends on the database's key. */
static void put_task(void *ctx, const struct sw_task_row *t)
{
    struct record *r = ctx;
    const bool is_keyed = sw_str_starts(t->household, SW_STR("person-")) ||
                          sw_str_starts(t->household, SW_STR("pending/"));

    sw_buf_cstr(&r->text, "task");
    put_word(r, is_keyed ? SW_STR("") : t->household);
    put_word(r, t->rule);
    put_word(r, t->text);
    sw_buf_cstr(&r->text, "\n");
}

/* Reads the record into r->text, with values in place of the pseudonyms, which depend on the key.
 */
static void read_database(const char *path, const char *key_file, struct record *r)
{
    struct sw_directory *directory = sw_directory_new();
    struct sw_arena arena = {0};
    struct sw_str text;
    int64_t last = 0;
    const struct sw_case_filter all_cases = {.limit = UINT32_MAX};
    const struct sw_queue_filter all_messages = {.limit = UINT32_MAX};
    struct sw_err err;

    if (sw_query_open(&r->query, path, &err) == SW_OK)
        sw_query_key_file(r->query, key_file);
    if (r->query == NULL || sw_query_identities(r->query, directory, &last, &err) != SW_OK ||
        sw_query_cases(r->query, &all_cases, put_case, r, &err) != SW_OK ||
        sw_query_all_steps(r->query, put_step, r, &err) != SW_OK ||
        sw_query_queue(r->query, &all_messages, put_message, r, &err) != SW_OK ||
        each_task(r->query, put_task, r, &err) != SW_OK) {
        printf("Bail out! %s\n", err.text);
        exit(1);
    }
    sw_query_close(r->query);
    text = sw_directory_reveal(directory, SW_SHOWN_ALL, sw_buf_move(&r->text, &arena), &arena);
    sw_buf_str(&r->text, text);
    sw_arena_free(&arena);
    sw_directory_free(directory);
}

/* ---- the summary -------------------------------------------------------------------------- */

enum { LISTED_MAX = 6 }; /* more members or repetitions than this are only counted */

/* A line of the summary, such as "message 2026-03-01 09:00 alert by sms: 13800138001". */
struct line {
    struct sw_str noun, time, details, members; /* a task has no time */
};

/* Shortens a time of the full record to the form " 2026-03-01 09:00", or " -" for none. */
static struct sw_str to_minute(struct sw_arena *arena, struct sw_str time)
{
    if (sw_str_is(time, "-"))
        return SW_STR(" -");
    return sw_arena_printf(arena, " %.10s %.5s", time.p, time.p + 11);
}

/* Turns the text that put_case(), put_message() or put_task() wrote into a line with one member.
 * Returns false for any other text. */
static bool read_line(struct sw_arena *arena, struct sw_str text, struct line *line)
{
    enum { HOUSEHOLD = 2, STATE = 4, LEVEL, OUTCOME, OWNER, OPENED = 9, DUE = 11, WORDS };
    enum { CREATED = 2, KIND, GATEWAY, RECEIVER };
    enum { TASK_HOUSEHOLD = 1, RULE };
    struct sw_str word[WORDS] = {0};
    size_t n = 0;

    while (n < WORDS && sw_str_split(&text, ' ', &word[n]))
        n++;
    *line = (struct line){.noun = word[0], .time = SW_STR("")};
    if (sw_str_is(line->noun, "case")) {
        const struct sw_str due = to_minute(arena, word[DUE]);

        line->time = to_minute(arena, word[OPENED]);
        line->details = sw_arena_printf(arena, "%.*s, level %.*s, outcome %.*s, due%.*s",
                                        SW_STR_ARG(word[STATE]), SW_STR_ARG(word[LEVEL]),
                                        SW_STR_ARG(word[OUTCOME]), SW_STR_ARG(due));
        line->members = sw_arena_printf(arena, "%.*s (%.*s)", SW_STR_ARG(word[HOUSEHOLD]),
                                        SW_STR_ARG(word[OWNER]));
    } else if (sw_str_is(line->noun, "message")) {
        line->time = to_minute(arena, word[CREATED]);
        line->details = sw_arena_printf(arena, "%.*s by %.*s", SW_STR_ARG(word[KIND]),
                                        SW_STR_ARG(word[GATEWAY]));
        line->members = word[RECEIVER];
    } else if (sw_str_is(line->noun, "task")) {
        line->details = word[RULE];
        line->members = word[TASK_HOUSEHOLD];
    } else {
        return false;
    }
    return true;
}

/* Orders two lines by everything but their members. */
static int compare_groups(const struct line *a, const struct line *b)
{
    int order = sw_str_cmp(a->noun, b->noun);

    if (order == 0)
        order = sw_str_cmp(a->time, b->time);
    return order != 0 ? order : sw_str_cmp(a->details, b->details);
}

static int by_group_and_member(const void *left, const void *right)
{
    const struct line *a = left;
    const struct line *b = right;
    const int order = compare_groups(a, b);

    return order != 0 ? order : sw_str_cmp(a->members, b->members);
}

/* Lists the members of `n` lines, or counts them if they are too many. */
static struct sw_str join_members(struct sw_arena *arena, const struct line *lines, size_t n)
{
    struct sw_buf list = {0};

    if (n > LISTED_MAX)
        return sw_arena_printf(arena, "%zu in all", n);
    for (size_t i = 0; i < n; i++)
        sw_buf_printf(&list, "%s%.*s", i == 0 ? "" : " ", SW_STR_ARG(lines[i].members));
    return sw_buf_move(&list, arena);
}

/* Sorts the lines, and merges those that differ only in their members. Returns how many remain. */
static size_t merge_groups(struct sw_arena *arena, struct line *lines, size_t n)
{
    size_t n_groups = 0;

    if (n > 0)
        qsort(lines, n, sizeof(*lines), by_group_and_member);
    for (size_t first = 0, end = 0; first < n; first = end) {
        while (end < n && compare_groups(&lines[first], &lines[end]) == 0)
            end++;
        lines[first].members = join_members(arena, &lines[first], end - first);
        lines[n_groups++] = lines[first];
    }
    return n_groups;
}

/* Appends one of the `n` lines. If many differ from it only in their time, as daily reminders do,
 * then the first of them stands for all, and nothing is appended for the others. */
static void put_line(struct sw_buf *out, const struct line *line, const struct line *lines,
                     size_t n)
{
    const struct line *first = line;
    const struct line *last = line;
    size_t times = 0;

    for (const struct line *other = lines; other < lines + n; other++) {
        if (!sw_str_eq(other->details, line->details) || !sw_str_eq(other->members, line->members))
            continue;
        if (times++ == 0)
            first = other;
        last = other;
    }
    if (times > LISTED_MAX && line != first)
        return;
    sw_buf_printf(out, "%.*s%.*s %.*s: %.*s", SW_STR_ARG(line->noun), SW_STR_ARG(line->time),
                  SW_STR_ARG(line->details), SW_STR_ARG(line->members));
    if (times > LISTED_MAX)
        sw_buf_printf(out, ", %zu times until%.*s", times, SW_STR_ARG(last->time));
    sw_buf_cstr(out, "\n");
}

/* Appends one line for each group of like cases, messages and tasks in a full record. */
static void put_summary(struct sw_buf *out, struct sw_str full)
{
    SW_ROWS(struct line) lines = {0};
    struct sw_arena arena = {0};
    struct sw_str text;
    struct line line;
    size_t n;

    while (sw_str_split(&full, '\n', &text))
        if (read_line(&arena, text, &line))
            *SW_ADD(lines) = line;
    n = merge_groups(&arena, lines.at, lines.n);
    for (size_t i = 0; i < n; i++)
        put_line(out, &lines.at[i], lines.at, n);
    free(lines.at);
    sw_arena_free(&arena);
}

/* ---- keeping and comparing ---------------------------------------------------------------- */

static bool write_text(const char *path, struct sw_str text)
{
    FILE *f = fopen(path, "we");
    bool written = f != NULL && (text.n == 0 || fwrite(text.p, text.n, 1, f) == 1);

    return f != NULL && fclose(f) == 0 && written;
}

/* Returns the digest on the last line of a golden record. */
static struct sw_str digest_in(struct sw_str golden)
{
    struct sw_str line;

    while (sw_str_split(&golden, '\n', &line))
        if (sw_str_drop_front(&line, "sha256 "))
            return line;
    return SW_STR("");
}

/* Returns the folder of the kept full records. Each is named after its digest, so a record from an
 * older build is never mistaken for the one that a golden record stands for. */
static const char *kept_folder(struct sw_arena *arena)
{
    const char *build = getenv("SHOUWANG_BUILD");

    return sw_arena_printf(arena, "%s/golden", build == NULL ? "build" : build).p;
}

static const char *kept_path(struct sw_arena *arena, struct sw_str digest)
{
    return sw_arena_printf(arena, "%s/%.*s.txt", kept_folder(arena), SW_STR_ARG(digest)).p;
}

static void note_first_difference(const char *path, struct sw_str want, struct sw_str got)
{
    for (unsigned line = 1; want.n > 0 || got.n > 0; line++) {
        struct sw_str old = SW_STR("");
        struct sw_str new = SW_STR("");

        sw_str_split(&want, '\n', &old);
        sw_str_split(&got, '\n', &new);
        if (!sw_str_eq(old, new)) {
            note("%s:%u:\n# - %.*s\n# + %.*s", path, line, SW_STR_ARG(old), SW_STR_ARG(new));
            return;
        }
    }
}

/* Compares `got` with the golden record in `path`. Prints where they first differ, and the same for
 * the full records if an earlier play has kept the expected one. */
static bool compare(struct sw_arena *arena, const char *path, struct sw_str got, struct sw_str full)
{
    struct sw_buf file = {0};
    struct sw_err err;
    const bool is_read = sw_file_read(path, SIZE_MAX / 2, &file, &err) == SW_OK;
    const struct sw_str want = sw_buf_move(&file, arena);
    const char *kept = kept_path(arena, digest_in(want));

    if (!is_read) {
        note("%s", err.text);
        return false;
    }
    if (sw_str_eq(want, got))
        return true;
    note_first_difference(path, want, got);
    if (sw_file_read(kept, SIZE_MAX / 2, &file, &err) == SW_OK)
        note_first_difference(kept, sw_buf_view(&file), full);
    sw_buf_free(&file);
    return false;
}

bool golden_matches(const struct play *p)
{
    const char *name = sw_file_name(p->file);
    struct record record = {.zone = p->zone, .engine = sw_service_engine(p->service)};
    struct sw_arena arena = {0};
    const char *path = sw_arena_printf(&arena, "%.*sgolden/%.*s.txt", (int)(name - p->file),
                                       p->file, (int)strcspn(name, "."), name)
                           .p;
    struct sw_buf golden = {0};
    struct sw_str full;
    char digest[65];
    bool same;

    read_database(p->database, p->key_file, &record);
    full = sw_buf_move(&record.text, &arena);
    sw_sha256_hex(full, digest);
    mkdir(kept_folder(&arena), 0777);
    if (!write_text(kept_path(&arena, sw_str(digest)), full))
        note("cannot keep the full record in %s", kept_folder(&arena));

    if (p->is_golden_full)
        sw_buf_str(&golden, full);
    else
        put_summary(&golden, full);
    sw_buf_printf(&golden, "sha256 %s\n", digest);

    if (sw_str_is(sw_str(getenv("GOLDEN")), "write"))
        same = write_text(path, sw_buf_view(&golden));
    else if (!(same = compare(&arena, path, sw_buf_view(&golden), full)))
        note("`make golden SCENARIOS=%s` rewrites the record and prints the whole difference",
             name);
    sw_buf_free(&golden);
    sw_arena_free(&arena);
    return same;
}
