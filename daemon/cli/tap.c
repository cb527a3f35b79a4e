/* tap.c - what departments send in the next seconds, as a file that can be published to an empty
 * county: to try rules on real traffic, or to show a fault to somebody who may not see the county.
 *
 * Nothing is copied and then cleaned; each event is written anew from what the schema declares.
 * Events, sources, households, persons and places get stand-ins, numbered as they appear and
 * registered by the file itself; free text is left out. Times, amounts and kinds stay. */
#include "cli.h"
#include <shouwang/base/date.h>
#include <shouwang/base/i18n.h>
#include <shouwang/model/registry.h>
#include <shouwang/store/query.h>
#include <signal.h>
#include <unistd.h>

enum { SECONDS = 60, DEPTH_MAX = 16 };
enum kind { AREA, HOUSEHOLD, PERSON, EVENT, KINDS };

struct tap {
    const struct sw_schema *schema;
    const struct sw_registry *registry;
    uint32_t feed; /* SW_NONE: all */
    struct sw_intern seen[KINDS];
    struct sw_arena arena; /* of the event in hand */
    size_t written, left_out;
};

/* ---- stand-ins ---------------------------------------------------------------------------- */

static const char *stand_in(struct tap *t, enum kind kind, uint64_t real, bool *is_new)
{
    static const char *const begins[KINDS] = {"990000", "H", "P", "E"};
    uint32_t known = t->seen[kind].count;
    uint32_t n = sw_intern_add(&t->seen[kind], (struct sw_str){(const char *)&real, sizeof(real)});

    *is_new = n == known;
    return sw_arena_printf(&t->arena, "%s%06u", begins[kind], n + 1).p;
}

/* It lies in `within`, by the field `key`; NULL: in nothing. */
static void put_registration(const char *entity, const char *id, const char *key,
                             const char *within)
{
    printf("{\"specversion\":\"1.0\",\"id\":\"%s\",\"source\":\"tap\",\"type\":\"registry.%s\","
           "\"subject\":\"%s/%s\",\"data\":{\"name\":\"某\"",
           id, entity, entity, id);
    if (within != NULL)
        printf(",\"%s\":\"%s\"", key, within);
    puts("}}");
}

static const char *area_for(struct tap *t, uint32_t area)
{
    uint32_t around[DEPTH_MAX];
    const char *id = NULL;
    size_t n = 0;

    for (; area != SW_NONE && n < DEPTH_MAX; area = t->registry->area[area].parent)
        around[n++] = area;
    while (n > 0) {
        const char *parent = id;
        bool is_new;

        id = stand_in(t, AREA, around[--n], &is_new);
        if (is_new)
            put_registration("area", id, "parent", parent);
    }
    return id;
}

static const char *household_for(struct tap *t, uint32_t household)
{
    bool is_new;
    const char *id = stand_in(t, HOUSEHOLD, household, &is_new);

    if (is_new)
        put_registration("household", id, "area",
                         area_for(t, t->registry->household[household].area));
    return id;
}

static const char *person_for(struct tap *t, uint32_t person)
{
    bool is_new;
    const char *id = stand_in(t, PERSON, person, &is_new);

    if (is_new)
        put_registration("person", id, "household",
                         household_for(t, t->registry->person[person].household));
    return id;
}

static struct sw_str subject_for(struct tap *t, const struct sw_event *ev)
{
    uint32_t who = sw_stream_person(ev->stream);
    bool is_named = who != SW_NONE && ev->value[who].kind != SW_KUNKNOWN;

    if (ev->is_area)
        return sw_arena_printf(&t->arena, "area/%s", area_for(t, ev->subject));
    if (ev->stream->scope != SW_PERSON)
        return sw_arena_printf(&t->arena, "household/%s", household_for(t, ev->subject));
    who = is_named ? (uint32_t)ev->value[who].i : t->registry->household[ev->subject].first_person;
    return sw_arena_printf(&t->arena, "person/%s", who == SW_NONE ? "" : person_for(t, who));
}

/* ---- events ------------------------------------------------------------------------------- */

static void put_data(struct tap *t, const struct sw_envelope *env, const struct sw_event *ev,
                     struct sw_jw *w)
{
    sw_jw_key(w, "data");
    sw_jw_object(w);
    for (uint32_t i = 0; i < ev->stream->n_fields; i++) {
        const struct sw_field *f = &ev->stream->fields[i];

        if (ev->value[i].kind == SW_KUNKNOWN)
            continue;
        sw_jw_key_str(w, f->name);
        if (f->type == SW_FPERSON)
            sw_jw_cstr(w, person_for(t, (uint32_t)ev->value[i].i));
        else if (f->type == SW_FAREA)
            sw_jw_cstr(w, area_for(t, (uint32_t)ev->value[i].i));
        else if (f->type == SW_FSTRING)
            sw_jw_cstr(w, "…");
        else
            sw_jw_value(w, sw_json_get(env->data, sw_arena_str(&t->arena, f->name).p));
    }
    sw_jw_end(w);
}

static void put_event(struct tap *t, const struct sw_envelope *env, const struct sw_event *ev,
                      sw_time came)
{
    char at[SW_RFC3339_SIZE];
    struct sw_buf line = {0};
    struct sw_jw w = {.out = &line};
    bool is_new;

    sw_jw_object(&w);
    sw_jw_member(&w, "specversion", SW_STR("1.0"));
    sw_jw_member(&w, "id", sw_str(stand_in(t, EVENT, ev->key, &is_new)));
    sw_jw_member(&w, "source", SW_STR("tap"));
    sw_jw_member(&w, "type", env->type);
    sw_jw_member(&w, "subject", subject_for(t, ev));
    sw_jw_member(&w, "time", sw_str(sw_rfc3339_format(env->has_time ? env->time : came, 0, at)));
    if (env->has_known)
        sw_jw_member(&w, "recordedtime", sw_str(sw_rfc3339_format(env->known, 0, at)));
    if (ev->reverses != 0)
        sw_jw_member(&w, "reverses", sw_str(stand_in(t, EVENT, ev->reverses, &is_new)));
    if (ev->has_data)
        put_data(t, env, ev, &w);
    sw_jw_end(&w);
    cli_put_line(&line);
    t->written++;
}

static void on_input(void *ctx, const struct sw_input *in)
{
    struct tap *t = ctx;
    const struct sw_stream *st = NULL;
    struct sw_envelope env;
    struct sw_event ev;
    struct sw_err err;

    sw_arena_reset(&t->arena);
    if (in->kind == SW_IN_EVENT && sw_envelope_read(&t->arena, in->body, &env, &err) == SW_ACCEPTED)
        st = sw_schema_stream(t->schema, env.type);
    if (st == NULL || st->facts || (t->feed != SW_NONE && st->feed_number != t->feed))
        return;
    if (sw_event_read(&t->arena, t->schema, t->registry, &env, in->now, &ev, &err) == SW_ACCEPTED)
        put_event(t, &env, &ev, in->now);
    else
        t->left_out++;
}

/* ---- the verb ----------------------------------------------------------------------------- */

/* The log is the recording: the daemon does nothing for a tap. */
static int put_since(struct sw_call *c, struct sw_query *q, int64_t after, const char *name)
{
    struct tap t = {.feed = SW_NONE};
    struct sw_engine *e;
    struct sw_err err;
    int status = CLI_GOOD;

    if (cli_open_engine(c, &e) != CLI_GOOD)
        return CLI_FAILED;
    t.schema = sw_ruleset_schema(sw_engine_rules(e));
    t.registry = sw_engine_registry(e);
    for (size_t i = 0; i < KINDS; i++)
        sw_intern_init(&t.seen[i], t.registry->key);
    if (name != NULL)
        t.feed = sw_filter_feed(c, sw_engine_rules(e), name);
    if (name != NULL && t.feed == SW_NONE)
        status = CLI_FAILED;
    else if (sw_query_log(q, after, on_input, &t, &err) != SW_OK)
        status = cli_fail("%s", err.text);
    else
        fprintf(stderr, _("%zu events; left out: %zu that are parked, and what was refused\n"),
                t.written, t.left_out);
    for (size_t i = 0; i < KINDS; i++)
        sw_intern_free(&t.seen[i]);
    sw_arena_free(&t.arena);
    sw_engine_free(e);
    return status;
}

static void on_interrupt(int number)
{
    (void)number; /* the sleep ends */
}

int cli_feeds_tap(struct sw_call *c, int argc, char **argv)
{
    const char *typed = cli_option(&argc, argv, "--seconds");
    int64_t seconds = SECONDS;
    struct sw_query *q;
    struct sw_err err;
    int64_t after;
    int status;

    if (cli_unknown_options(argc, argv) || argc > 2 ||
        (typed != NULL && (!sw_str_int(sw_str(typed), &seconds) || seconds < 1 || seconds > 86400)))
        return CLI_USAGE;
    if ((argc == 2 && sw_call_rules(c) != NULL &&
         sw_filter_feed(c, sw_call_rules(c), argv[1]) == SW_NONE) ||
        cli_open_store(c, &q) != CLI_GOOD)
        return CLI_FAILED;
    if (sw_query_pos(q, &after, &err) == SW_OK) {
        signal(SIGINT, on_interrupt);
        fprintf(stderr, _("recording for %lld seconds, or until Ctrl-C\n"), (long long)seconds);
        sleep((unsigned int)seconds);
        signal(SIGINT, SIG_DFL);
        status = put_since(c, q, after, argv[1]);
    } else {
        status = cli_fail("%s", err.text);
    }
    sw_query_close(q);
    return status;
}
