/* parts.c - the property that a list in several files gives the same register as in one.
 *
 * The line `parts SEED` starts two small counties and gives them two months' registers and lists of
 * 低保. One county imports each as a single file. The other gets the rows dealt out to several
 * files at random, on different days. The second month's lists are declared whole. The files pass
 * through the real reader, layouts and comparison with the register. */
#include "core/model/register/members.h"
#include "office/feeds/uploads/plan/plan.h"
#include "office/tables/parser.h"
#include "simulation.h"
#include <sys/stat.h>

enum { FAMILIES = 6, PERSONS = 3 * FAMILIES, PARTS = 3 };
enum list { RESIDENTS, DIBAO, LISTS };

/* The content of one month's lists. Person n is the head of family n, if n < FAMILIES. */
struct month {
    unsigned family[PERSONS], income[FAMILIES];
    bool has[LISTS][PERSONS];
    bool states_sizes;
};

struct file {
    struct sw_str bytes;
    sw_time received;
};

/* One upload, in the steps of uploads/register_check.c. */
struct upload {
    struct play *play;
    struct sw_arena arena;
    struct sw_table_plan *plan;
    SW_ROWS(struct sw_str) events;
};

struct trial {
    struct tap_random random;
    struct sw_arena arena;
    struct sw_layouts layouts;
    struct play whole, split;
};

/* ---- the files ---------------------------------------------------------------------------- */

static struct month invent_month(struct trial *t)
{
    struct month m = {.states_sizes = tap_below(&t->random, 2) == 0};

    for (unsigned p = 0; p < PERSONS; p++) {
        const bool is_head = p < FAMILIES;

        m.family[p] = (p + (!is_head && tap_below(&t->random, 8) == 0)) % FAMILIES;
        m.income[p % FAMILIES] = 20000 + 1000 * tap_below(&t->random, 2);
        m.has[RESIDENTS][p] =
            p == 0 || (tap_below(&t->random, 5) > 0 && (is_head || m.has[RESIDENTS][m.family[p]]));
        m.has[DIBAO][p] =
            p == 0 || (is_head && m.has[RESIDENTS][p] && tap_below(&t->random, 3) > 0);
    }
    return m;
}

static void put_row(const struct month *m, enum list list, unsigned p, struct sw_buf *out)
{
    const unsigned f = m->family[p];
    unsigned sum = 0, size = 0;
    char idno[32];

    snprintf(idno, sizeof(idno), "61099919700101%03u", p + 1);
    for (unsigned i = 0; i < 17; i++)
        sum = (sum + (unsigned)(idno[i] - '0')) * 2 % 11;
    sw_buf_printf(out, "%s%c,", idno, "10X98765432"[sum]);
    if (list == DIBAO) {
        sw_buf_printf(out, "1,%s\n", f % 3 == 2 ? "城镇" : "农村");
        return;
    }
    for (unsigned i = 0; i < PERSONS; i++)
        size += m->has[RESIDENTS][i] && m->family[i] == f;
    sw_buf_printf(out, "平川县,%s,H%u,P%u,人%u,%s,%s,%u,%.0u\n",
                  f % 2 == 0 ? "大溪镇,石桥村" : "青山镇,东沟村", f, p, p, p == f ? "户主" : "之子",
                  f % 3 == 2 ? "一般农户" : "脱贫户", m->income[f], m->states_sizes ? size : 0);
}

/* Returns the file with those rows of a list whose persons have a bit in `persons`. */
static struct file write_file(struct trial *t, const struct month *m, enum list list,
                              uint32_t persons)
{
    struct sw_buf text = {0};

    sw_buf_cstr(&text, list == DIBAO ? "身份证号,低保人数,城乡类别\n"
                                     : "证件号码,县,乡,村,户编号,人编号,姓名,与户主关系,户类型,"
                                       "人均纯收入,人数\n");
    for (unsigned p = 0; p < PERSONS; p++) {
        if (m->has[list][p] && (persons >> p & 1) != 0)
            put_row(m, list, p, &text);
    }
    return (struct file){sw_buf_move(&text, &t->arena), t->split.now};
}

/* ---- importing ---------------------------------------------------------------------------- */

static void on_packet(void *ctx, struct sw_packet packet)
{
    struct upload *u = ctx;
    const struct sw_engine *e = sw_service_engine(u->play->service);
    struct sw_str text = sw_arena_str(&u->arena, packet.text);
    struct sw_json *summary;
    struct sw_str event;
    struct sw_err err;

    if (packet.kind == SW_PACKET_SUMMARY &&
        sw_json_parse(&u->arena, text, &summary, NULL) == SW_OK) {
        for (const struct sw_json *c = sw_json_first(summary, "closings"); c != NULL; c = c->next) {
            struct sw_buf closing = {0};

            sw_jw_value(&(struct sw_jw){.out = &closing}, c);
            *SW_ADD(u->events) = sw_buf_move(&closing, &u->arena);
        }
        return;
    }
    if (packet.kind != SW_PACKET_EVENT)
        bail(u->play, text.p);
    event = sw_service_pseudonymise_event(u->play->service, text, &u->arena);
    if (!sw_table_plan_add(u->plan, e, event, packet.line, &err))
        bail(u->play, err.text);
    *SW_ADD(u->events) = text;
}

static void read_file(const struct trial *t, struct upload *u, struct file f)
{
    struct sw_json *request;
    struct sw_str text = sw_arena_printf(&u->arena, "{\"name\":\"低保.csv\",\"received\":%lld}",
                                         (long long)f.received);

    SW_ASSERT(sw_json_parse(&u->arena, text, &request, NULL) == SW_OK);
    sw_read_table(&(struct sw_reading){.request = request,
                                       .bytes = f.bytes,
                                       .schema = sw_ruleset_schema(u->play->ruleset),
                                       .layouts = &t->layouts,
                                       .emit = on_packet,
                                       .ctx = u});
}

/* Imports `file`, if it is not NULL. Unless `area` is NULL, it and the `n` imported `parts` are the
 * whole list of that area. */
static void import(const struct trial *t, struct play *p, const struct file *file, const char *area,
                   const struct file *parts, size_t n)
{
    const struct sw_engine *e = sw_service_engine(p->service);
    struct upload u = {.play = p, .plan = sw_table_plan_new()};
    struct sw_buf text = {0};
    struct sw_err err;
    uint32_t own;

    if (area != NULL && !sw_table_plan_cover(u.plan, e, sw_str(area), &err))
        bail(p, err.text);
    if (file != NULL)
        read_file(t, &u, *file);
    own = u.events.n;
    sw_table_plan_other_parts(u.plan);
    for (size_t i = 0; i < n; i++)
        read_file(t, &u, parts[i]);
    u.events.n = own;
    while (sw_table_plan_finish(u.plan, e, 0)) {}
    for (uint32_t i = 0; sw_table_plan_closing(u.plan, e, i, 0, &text); i++)
        *SW_ADD(u.events) = sw_buf_move(&text, &u.arena);
    for (uint32_t i = 0; i < u.events.n; i++) {
        p->in_batch = i + 1 < u.events.n;
        p->is_row = i < own;
        offer(p, SW_IN_EVENT, u.events.at[i]);
    }
    p->is_row = false;
    sw_service_flush(p->service);
    free(u.events.at);
    sw_table_plan_free(u.plan);
    sw_arena_free(&u.arena);
}

/* ---- the trial ---------------------------------------------------------------------------- */

static void play_both(struct trial *t, const char *text)
{
    for (int i = 0; i < 2; i++) {
        char *line = sw_strdup(text);

        run_line(i == 0 ? &t->whole : &t->split, line);
        free(line);
    }
}

void begin_county(struct play *county, const struct play *p, const char *name)
{
    *county = (struct play){
        .file = name, .rules = p->rules, .ruleset = sw_ruleset_ref(p->ruleset), .zone = p->zone};
    snprintf(county->folder, sizeof(county->folder), "%.50s/%.8s", p->folder, name);
    SW_ASSERT(mkdir(county->folder, 0700) == 0);
    play_path(county, "s.db", county->database);
}

/* Appends whether a household is current and has 低保, its numbers and choices, and its members. */
static void describe(const struct play *p, unsigned family, struct sw_buf *out)
{
    const struct sw_engine *e = sw_service_engine(p->service);
    const struct sw_registry *r = &e->registry;
    const struct sw_schema *s = e->rules->schema;
    const struct sw_stream *dibao = sw_schema_stream(s, SW_STR("dibao.listed"));
    struct sw_value value[SW_FIELDS_MAX];
    struct sw_cursor c = {.stream = dibao->id, .buffer = value};
    sw_day until[SW_FIELDS_MAX];
    char id[16];
    uint32_t h;

    snprintf(id, sizeof(id), "H%u", family);
    sw_buf_cstr(out, id);
    if ((h = sw_registry_household(r, sw_str(id))) == SW_NONE)
        return;
    sw_history_open(&r->household[h].history, &c);
    sw_buf_printf(out, " current=%d 低保=%d", sw_household_is_current(&r->household[h]),
                  sw_history_next(dibao, &c));
    sw_household_facts(r, s, h, UINT16_MAX, value, until);
    for (uint32_t i = 0; i < s->streams[SW_FACTS].n_fields; i++) {
        if (value[i].kind != SW_KUNKNOWN && value[i].kind != SW_KSTRING)
            sw_buf_printf(out, " %lld",
                          value[i].kind == SW_KBOOL ? value[i].b : (long long)value[i].i);
    }
    for (unsigned n = 0; n < PERSONS; n++) {
        uint32_t person;

        snprintf(id, sizeof(id), "P%u", n);
        person = sw_intern_find(&r->person_id, sw_str(id));
        if (person != SW_NONE && r->person[person].household == h &&
            sw_person_is_member(&r->person[person]))
            sw_buf_printf(out, " %s", id);
    }
}

static void compare(struct checker *c, const struct trial *t)
{
    c->applied[INV_PARTS]++;
    for (unsigned f = 0; f < FAMILIES; f++) {
        struct sw_buf whole = {0}, split = {0};

        describe(&t->whole, f, &whole);
        describe(&t->split, f, &split);
        if (strcmp(whole.p, split.p) != 0)
            violated(c, INV_PARTS, "from one file: %s; from several: %s", whole.p, split.p);
        sw_buf_free(&whole);
        sw_buf_free(&split);
    }
}

/* Imports a list into both counties: as the whole list of `area`, or as an addition if it is NULL.
 */
static void import_both(struct trial *t, const struct month *m, enum list list, const char *area)
{
    const bool ends_with_file = tap_below(&t->random, 2) == 0;
    uint32_t persons[PARTS] = {0};
    struct file part[PARTS], all;

    for (unsigned p = 0; p < PERSONS; p++)
        persons[tap_below(&t->random, PARTS)] |= 1U << p;
    for (size_t i = 0; i < PARTS; i++) {
        const bool is_last = ends_with_file && area != NULL && i == PARTS - 1;

        play_both(t, tap_below(&t->random, 2) == 0 ? "pass 1d" : "pass 60m");
        part[i] = write_file(t, m, list, persons[i]);
        import(t, &t->split, &part[i], is_last ? area : NULL, part, is_last ? i : 0);
    }
    if (area != NULL && !ends_with_file)
        import(t, &t->split, NULL, area, part, PARTS);
    all = write_file(t, m, list, UINT32_MAX);
    import(t, &t->whole, &all, area, NULL, 0);
}

bool check_parts(struct checker *c, struct play *p, uint64_t seed)
{
    static const char *const areas[] = {"平川县", "大溪镇", "villages"};
    struct trial t = {.random = {seed}};
    struct sw_diag diag = {0};

    if (!sw_layouts_load(p->rules, sw_ruleset_schema(p->ruleset), &t.layouts, &diag))
        bail(p, "the layouts of tables do not load");
    begin_county(&t.whole, p, "whole");
    begin_county(&t.split, p, "split");
    play_both(&t, "clock 2026-03-02");
    play_both(&t, "area 610999000000 name=平川县");
    play_both(&t, "area 610999101000 name=大溪镇");
    play_both(&t, "area 610999102000 name=青山镇");
    play_both(&t, "area 610999101201 name=石桥村");
    play_both(&t, "area 610999102201 name=东沟村");
    for (int n = 0; n < 2; n++) {
        const struct month m = invent_month(&t);

        for (enum list list = 0; list < LISTS; list++)
            import_both(&t, &m, list,
                        n == 0 ? NULL : areas[tap_below(&t.random, SW_COUNTOF(areas))]);
        compare(c, &t);
    }
    play_end(&t.whole);
    play_end(&t.split);
    sw_layouts_free(&t.layouts);
    sw_diag_free(&diag);
    sw_arena_free(&t.arena);
    return c->invariant == NULL;
}
