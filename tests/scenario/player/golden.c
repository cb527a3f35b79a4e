/* golden.c - writes and compares golden records; see golden.h. */
#include "golden.h"
#include "../../lib/tap.h"
#include "base/file.h"
#include "core/rules/steps.h"
#include "service/store/record.h"
#include <shouwang/base/json.h>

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
static void put_step(void *ctx, const struct sw_sealed_step *s)
{
    struct record *r = ctx;

    if (sw_step_by_name(s->step.kind) == STEP_MESSAGE)
        return;
    sw_buf_printf(&r->text, "step %lld", (long long)s->step.number);
    put_time(r, s->step.at);
    put_word(r, s->step.kind);
    put_word(r, s->step.actor);
    put_word(r, s->step.text);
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
        sw_query_record(r->query, 0, put_step, r, &err) != SW_OK ||
        sw_query_queue(r->query, &all_messages, put_message, r, &err) != SW_OK ||
        sw_query_tasks(r->query, INT64_MAX, put_task, r, &err) != SW_OK) {
        printf("Bail out! %s\n", err.text);
        exit(1);
    }
    sw_query_close(r->query);
    text = sw_directory_reveal(directory, SW_SHOWN_ALL, sw_buf_move(&r->text, &arena), &arena);
    sw_buf_str(&r->text, text);
    sw_arena_free(&arena);
    sw_directory_free(directory);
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

static bool write_text(const char *path, struct sw_str text)
{
    FILE *f = fopen(path, "we");
    bool written = f != NULL && (text.n == 0 || fwrite(text.p, text.n, 1, f) == 1);

    return f != NULL && fclose(f) == 0 && written;
}

bool golden_matches(const char *story, const char *database, const char *key_file,
                    const struct sw_engine *engine, const struct sw_zone *zone)
{
    const char *mode = getenv("GOLDEN");
    const char *name = strrchr(story, '/') == NULL ? story : strrchr(story, '/') + 1;
    struct record got = {.zone = zone, .engine = engine};
    struct sw_buf want = {0};
    struct sw_buf path = {0};
    struct sw_err err;
    bool same = false;

    read_database(database, key_file, &got);
    sw_buf_printf(&path, "%.*sgolden/%.*s.txt", (int)(name - story), story, (int)strcspn(name, "."),
                  name);
    if (mode != NULL && strcmp(mode, "write") == 0)
        same = write_text(path.p, sw_buf_view(&got.text));
    else if (sw_file_read(path.p, SIZE_MAX / 2, &want, &err) != SW_OK)
        note("%s", err.text);
    else if (!(same = sw_str_eq(sw_buf_view(&want), sw_buf_view(&got.text))))
        note_first_difference(path.p, sw_buf_view(&want), sw_buf_view(&got.text));
    sw_buf_free(&got.text);
    sw_buf_free(&want);
    sw_buf_free(&path);
    return same;
}
