/* No detail of an event decides its family's level. For every shipped event type, this adds a field
 * and omits and spoils each field in turn. Every event goes to a new family in a new village. Good
 * news has no details: an added or spoilt field refuses it. */
#include "base/os/log.h"
#include "core/engine/state/subjects.h"
#include "core/model/events/details.h"
#include "service_help.h"
#include "store_fixture.h"

enum change { UNCHANGED, ADDED, OMITTED, SPOILT, NESTED };
enum { SAMPLES = 3 /* sets of valid values for each type */ };

struct outcome {
    bool is_stored;
    int level, village_level;
    uint64_t ignored;
    char text[2000];
};

static struct sw_service *service;
static struct sw_arena arena;
static unsigned int families, alerts;

static void on_ack(void *ctx, uint64_t token, const struct sw_ack *a)
{
    struct outcome *out = ctx;

    (void)token;
    out->is_stored = a->kind == SW_ACK_STORED;
    snprintf(out->text, sizeof(out->text), "%.*s", SW_STR_ARG(a->text));
}

/* Sends an event. Without a source to answer, its commit waits for the next event. */
static void send_event(const struct sw_source *source, struct sw_str type, const char *kind,
                       struct sw_str id, const char *data)
{
    const struct sw_offer o = {
        .source = source,
        .kind = SW_IN_EVENT,
        .more = source == NULL,
        .body = sw_arena_printf(&arena,
                                "{\"specversion\":\"1.0\",\"id\":\"%.*s %.*s\",\"source\":\"test\","
                                "\"type\":\"%.*s\",\"subject\":\"%s/%.*s\",\"data\":{%s}}",
                                SW_STR_ARG(type), SW_STR_ARG(id), SW_STR_ARG(type), kind,
                                SW_STR_ARG(id), data)};

    if (!push_patiently(service, &o))
        bail_out(NULL, o.body.p);
}

/* Registers a village with one family. Returns its code, which is also the id of the family and of
 * its head. */
static struct sw_str add_family(void)
{
    const unsigned int township = 100 + families / 50;
    const struct sw_str id = sw_arena_printf(&arena, "610999%u%u", township, 200 + families++ % 50);

    send_event(NULL, SW_STR("registry.area"), "area",
               sw_arena_printf(&arena, "610999%u000", township), "\"name\":\"镇\"");
    send_event(NULL, SW_STR("registry.area"), "area", id, "\"name\":\"村\"");
    send_event(NULL, SW_STR("registry.household"), "household", id,
               sw_arena_printf(&arena,
                               "\"area\":\"%s\",\"kind\":\"none\",\"members_n\":3,\"income_12m\":"
                               "48000,\"hazard_site\":true",
                               id.p)
                   .p);
    send_event(NULL, SW_STR("registry.person"), "person", id,
               sw_arena_printf(&arena, "\"household\":\"%s\"", id.p).p);
    return id;
}

static const char *valid_value(const struct sw_field *f, unsigned int sample, struct sw_str id)
{
    static const char *const amounts[SAMPLES] = {"12000", "25000", "49000"};

    if (sw_str_is(f->name, "recorder")) /* only a logged-in person may be one */
        return "null";
    switch (f->type) {
    case SW_FMONEY: return amounts[sample];
    case SW_FINT: return sample == 0 ? "1" : "4";
    case SW_FNUMBER: return "1";
    case SW_FBOOL: return sample == 1 ? "true" : "false";
    case SW_FDATE: return "\"2023-11-30\"";
    case SW_FENUM:
        return sw_arena_printf(&arena, "\"%.*s\"", SW_STR_ARG(f->of->items[sample % f->of->n].name))
            .p;
    case SW_FSTRING:
    case SW_FPERSON:
    case SW_FAREA: break;
    }
    return sw_arena_printf(&arena, "\"%s\"", id.p).p;
}

static uint64_t count_ignored(void)
{
    size_t n;

    return sw_service_feeds(service, &n)->ignored;
}

static struct outcome try_event(const struct sw_stream *st, unsigned int sample, enum change change,
                                const struct sw_field *changed)
{
    const struct sw_str id = add_family();
    const struct sw_engine *e = sw_service_engine(service);
    const uint64_t ignored = count_ignored();
    struct outcome out = {0};
    const struct sw_source source = {"test", &out, on_ack, NULL};
    struct sw_buf data = {0};

    sw_buf_cstr(&data, change == ADDED ? "\"operator\":\"刘会计\"" : "");
    for (uint32_t i = 0; i < st->n_fields; i++) {
        const struct sw_field *f = &st->fields[i];
        const char *spoilt = change == NESTED                              ? "{\"code\":[7]}"
                             : f->type == SW_FBOOL || f->type == SW_FMONEY ? "\"待核\""
                                                                           : "-1e999";

        if (f != changed || change != OMITTED)
            sw_buf_printf(&data, "%s\"%.*s\":%s", data.n > 0 ? "," : "", SW_STR_ARG(f->name),
                          f == changed ? spoilt : valid_value(f, sample, id));
    }
    send_event(&source, st->name, st->scope == SW_AREA ? "area" : "household", id, data.p);
    while (sw_service_pass_time(service)) {}
    out.level = sw_subject_of(e, sw_registry_household(&e->registry, id))->level;
    out.village_level = sw_subject_of(e, AREA_BIT | sw_registry_area(&e->registry, id))->level;
    out.ignored = count_ignored() - ignored;
    sw_buf_free(&data);
    sw_arena_reset(&arena);
    return out;
}

static bool counts_alike(const struct outcome *got, const struct outcome *plain, uint64_t ignored)
{
    return got->is_stored && got->level == plain->level &&
           got->village_level == plain->village_level && got->ignored == ignored;
}

static bool check_field(const struct sw_stream *st, unsigned int sample, const struct sw_field *f,
                        const struct outcome *plain)
{
    const struct outcome spoilt = try_event(st, sample, sample == 0 ? NESTED : SPOILT, f);
    struct outcome omitted;

    /* Bad news about a family counts without the member's name. */
    if (f->type == SW_FPERSON && st->is_bad_news) {
        omitted = try_event(st, sample, OMITTED, f);
        if (!counts_alike(&omitted, plain, 0))
            return false;
    }
    if (sw_field_is_essential(f))
        return !spoilt.is_stored && sw_str_starts(sw_str(spoilt.text), f->name) &&
               strstr(spoilt.text, "its fields are") != NULL;
    omitted = try_event(st, sample, OMITTED, f);
    /* A fire with an unknown loss counts as a large one. */
    if (sw_str_is(st->name, "accident.fire") && omitted.level > plain->level)
        plain = &omitted;
    /* A lost wage can raise the level. Without it, the lost job must still raise an alert. */
    if (sw_str_is(f->name, "monthly_wage"))
        return omitted.level > 0 && counts_alike(&spoilt, &omitted, 1);
    return counts_alike(&spoilt, plain, 1) && counts_alike(&omitted, plain, 0);
}

static void check_type(const struct sw_stream *st)
{
    bool is_right = true;

    for (unsigned int sample = 0; sample < SAMPLES; sample++) {
        const struct outcome plain = try_event(st, sample, UNCHANGED, NULL);
        const struct outcome added = try_event(st, sample, ADDED, NULL);
        /* The samples take the values of an enum in turn: the grades A, B and C, or "paid" first.
         */
        const bool is_good =
            st->is_good_news || (sw_str_is(st->name, "insured.status") && sample == 0) ||
            (sw_str_is(st->name, "water.quality") && sample == 1) ||
            ((sw_str_is(st->name, "house.inspect") || sw_str_is(st->name, "house.listed")) &&
             sample < 2);

        alerts += plain.level > 0;
        if (!plain.is_stored || (is_good ? added.is_stored : !counts_alike(&added, &plain, 1))) {
            note("sample %u: %s", sample, added.text);
            is_right = false;
        }
        for (uint32_t i = 0; i < st->n_fields; i++) {
            if (check_field(st, sample, &st->fields[i], &plain))
                continue;
            note("sample %u, field %.*s", sample, SW_STR_ARG(st->fields[i].name));
            is_right = false;
        }
    }
    ok_named(is_right, sw_arena_str(&arena, st->name).p);
}

int main(void)
{
    const struct sw_service_conf conf = {
        .backend = &sw_backend_sqlite,
        .where = db_path,
        .hooks = {NULL, read_test_clock, claim_none, keep_message, keep_change, NULL, bail_out},
        .rules = shipped_rules()};
    const struct sw_schema *schema = sw_ruleset_schema(conf.rules);

    make_folder();
    sw_log_level = SW_LOG_ERROR;
    service = open_service_with(&conf);
    push_event(service, "registry.area", "area/610999000000", "{\"name\":\"县\"}");
    for (size_t i = 0; i < schema->n_streams; i++) {
        if (!schema->streams[i].facts && !schema->streams[i].of_engine)
            check_type(&schema->streams[i]);
    }
    ok_named(alerts >= 30, "many of the events raise a level");
    sw_service_close(service);
    sw_arena_free(&arena);
    return done_testing();
}
