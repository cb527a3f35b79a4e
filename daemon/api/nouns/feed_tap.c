/* feed_tap.c - records the events of the next seconds as a file that can be published to an empty
 * county. It serves to try rules on real traffic, or to show a fault to an outsider.
 *
 * Events are not copied and then cleaned, but rebuilt from the fields that the schema declares.
 * Events, households, persons and areas get substitute ids, numbered in order of appearance, and
 * the output registers them itself. Free text is omitted. Times, amounts and kinds are preserved.
 */
#include "api/ids.h"
#include "feed.h"
#include <shouwang/engine/engine.h>
#include <shouwang/model/cloudevent.h>
#include <shouwang/model/registry.h>
#include <shouwang/store/query.h>
#include <signal.h>
#include <unistd.h>

enum { SECONDS_DEFAULT = 60, SECONDS_MAX = 86400, DEPTH_MAX = 16 };
enum kind { AREA, HOUSEHOLD, PERSON, EVENT, KINDS };

struct tap {
    const struct sw_schema *schema;
    const struct sw_registry *registry;
    uint32_t feed; /* index of the feed whose events are recorded; SW_NONE for all feeds */
    FILE *out;
    struct sw_intern seen[KINDS];
    struct sw_arena arena; /* scratch memory, reset for each event */
    size_t written, left_out;
};

/* ---- substitutes -------------------------------------------------------------------------- */

/* Returns the made-up id that replaces a real area, household, person or event in the recording.
 * *is_new is set on its first appearance. */
static const char *substitute(struct tap *t, enum kind kind, uint64_t real, bool *is_new)
{
    static const char *const prefixes[KINDS] = {"990000", "H", "P", "E"};
    uint32_t known = t->seen[kind].count;
    uint32_t n = sw_intern_add(&t->seen[kind], (struct sw_str){(const char *)&real, sizeof(real)});

    *is_new = n == known;
    return sw_arena_printf(&t->arena, "%s%06u", prefixes[kind], n + 1).p;
}

static void print_event(struct tap *t, struct sw_jw *w)
{
    sw_cloudevent_end(w);
    fprintf(t->out, "%s\n", w->out->p);
    sw_buf_free(w->out);
}

/* Prints a register event for a made-up area, household or person, so that the recording can be
 * published to an empty county. Unless `parent` is NULL, it is written as the field `key`, and
 * names the area or household that the new one belongs to. */
static void put_registration(struct tap *t, const char *entity, const char *id, const char *key,
                             const char *parent)
{
    struct sw_buf line = {0};
    struct sw_jw w = {.out = &line};

    sw_cloudevent_begin(&w, sw_str(id), SW_STR("tap"),
                        sw_arena_printf(&t->arena, "registry.%s", entity),
                        sw_arena_printf(&t->arena, "%s/%s", entity, id));
    sw_cloudevent_data(&w);
    sw_jw_member(&w, "name", SW_STR("某"));
    if (parent != NULL)
        sw_jw_member(&w, key, sw_str(parent));
    print_event(t, &w);
}

static const char *area_for(struct tap *t, uint32_t area)
{
    uint32_t ancestors[DEPTH_MAX];
    const char *id = NULL;
    size_t n = 0;

    for (; area != SW_NONE && n < DEPTH_MAX; area = t->registry->area[area].parent)
        ancestors[n++] = area;
    while (n > 0) {
        const char *parent = id;
        bool is_new;

        id = substitute(t, AREA, ancestors[--n], &is_new);
        if (is_new)
            put_registration(t, "area", id, "parent", parent);
    }
    return id;
}

static const char *household_for(struct tap *t, uint32_t household)
{
    bool is_new;
    const char *id = substitute(t, HOUSEHOLD, household, &is_new);

    if (is_new)
        put_registration(t, "household", id, "area",
                         area_for(t, t->registry->household[household].area));
    return id;
}

static const char *person_for(struct tap *t, uint32_t person)
{
    bool is_new;
    const char *id = substitute(t, PERSON, person, &is_new);

    if (is_new)
        put_registration(t, "person", id, "household",
                         household_for(t, t->registry->person[person].household));
    return id;
}

static struct sw_str subject_for(struct tap *t, const struct sw_event *ev)
{
    uint32_t person = sw_stream_person(ev->stream);
    bool is_named = person != SW_NONE && ev->value[person].kind != SW_KUNKNOWN;

    if (ev->is_area)
        return sw_arena_printf(&t->arena, "area/%s", area_for(t, ev->subject));
    if (ev->stream->scope != SW_PERSON)
        return sw_arena_printf(&t->arena, "household/%s", household_for(t, ev->subject));
    person =
        is_named ? (uint32_t)ev->value[person].i : t->registry->household[ev->subject].first_person;
    return sw_arena_printf(&t->arena, "person/%s", person == SW_NONE ? "" : person_for(t, person));
}

/* ---- events ------------------------------------------------------------------------------- */

static void put_data(struct tap *t, const struct sw_envelope *env, const struct sw_event *ev,
                     struct sw_jw *w)
{
    sw_cloudevent_data(w);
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
}

static void put_event(struct tap *t, const struct sw_envelope *env, const struct sw_event *ev,
                      sw_time arrived)
{
    struct sw_buf line = {0};
    struct sw_jw w = {.out = &line};
    bool is_new;

    sw_cloudevent_begin(&w, sw_str(substitute(t, EVENT, ev->key, &is_new)), SW_STR("tap"),
                        env->type, subject_for(t, ev));
    sw_cloudevent_time(&w, "time", env->has_time ? env->time : arrived, 0);
    if (env->has_known)
        sw_cloudevent_time(&w, "recordedtime", env->known, 0);
    if (ev->reverses != 0)
        sw_jw_member(&w, "reverses", sw_str(substitute(t, EVENT, ev->reverses, &is_new)));
    if (ev->has_data)
        put_data(t, env, ev, &w);
    print_event(t, &w);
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

/* ---- the command -------------------------------------------------------------------------- */

/* Prints the events logged after `position`, with made-up ids. `feed` selects one feed, or all if
 * it is NULL. They are read from the database, so the daemon does no extra work. */
static enum sw_status print_since(struct sw_call *call, int64_t position, const char *feed)
{
    const struct sw_engine *engine = sw_call_engine(call);
    struct tap t = {.feed = SW_NONE, .out = call->text};
    struct sw_err err;
    enum sw_code rc;

    if (engine == NULL)
        return SW_STATUS_FAILED;
    if (feed != NULL && (t.feed = sw_filter_feed(call, sw_engine_rules(engine), feed)) == SW_NONE)
        return SW_STATUS_NOT_FOUND;
    t.schema = sw_ruleset_schema(sw_engine_rules(engine));
    t.registry = sw_engine_registry(engine);
    for (size_t i = 0; i < KINDS; i++)
        sw_intern_init(&t.seen[i], t.registry->key);
    rc = sw_query_log(sw_call_database(call), position, on_input, &t, &err);
    sw_call_note(call, _("%zu events recorded; %zu pending events and all rejected ones left out"),
                 t.written, t.left_out);
    for (size_t i = 0; i < KINDS; i++)
        sw_intern_free(&t.seen[i]);
    sw_arena_free(&t.arena);
    return rc == SW_OK ? SW_STATUS_OK : sw_call_error(call, &err);
}

/* Handles the signal from Ctrl-C by doing nothing, so that it cuts short the sleep() during which
 * events are recorded, instead of killing the process. */
static void on_interrupt(int number)
{
    (void)number;
}

enum sw_status sw_feed_tap(struct sw_call *call)
{
    int64_t seconds = sw_arg_number(call, "seconds", SECONDS_DEFAULT);
    const char *feed = sw_arg(call, "feed").p;
    struct sw_err err;
    int64_t position;

    if (seconds < 1 || seconds > SECONDS_MAX)
        return sw_call_fail(call, SW_STATUS_BAD_ARGUMENTS, _("--seconds must be from 1 to %d"),
                            SECONDS_MAX);
    if (sw_call_database(call) == NULL ||
        (feed != NULL && sw_call_rules(call) != NULL &&
         sw_filter_feed(call, sw_call_rules(call), feed) == SW_NONE))
        return SW_STATUS_FAILED;
    if (sw_query_pos(sw_call_database(call), &position, &err) != SW_OK)
        return sw_call_error(call, &err);
    signal(SIGINT, on_interrupt);
    fprintf(stderr, _("recording for %lld seconds, or until Ctrl-C\n"), (long long)seconds);
    sleep((unsigned int)seconds);
    signal(SIGINT, SIG_DFL);
    return print_since(call, position, feed);
}
