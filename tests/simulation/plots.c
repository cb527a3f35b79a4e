/* plots.c - turns the paragraphs of plots.txt into the lines of a dishonest actor. Each line is
 * filled in when its turn comes, because it may refer to what the one before has caused. */
#include "../lib/listing.h"
#include "api/operation.h"
#include "base/os/file.h"
#include "core/engine/cases/monitoring/routine.h"
#include "core/engine/notify/storms/storms.h"
#include "core/engine/submissions/applications.h"
#include "office/feeds/feeds_internal.h"
#include "office/register/register_internal.h"
#include "simulation.h"
#include <ctype.h>
#include <shouwang/base/date.h>

enum { HOUSEHOLDS = 18, PLOTS_PER_SEED = 4 };

static void read_plots(struct sw_buf *text)
{
    SW_ASSERT(sw_file_read("tests/simulation/plots.txt", BYTES_MAX, text, NULL) == SW_OK);
}

bool has_attempt_at_every_command(void)
{
    const struct sw_operation *op;
    struct sw_arena arena = {0};
    struct sw_buf text = {0};
    bool has_all = true;

    read_plots(&text);
    for (size_t i = 0; (op = sw_operation_at(i)) != NULL; i++) {
        if (op->kind != SW_OP_COMMAND || strcmp(op->name, UPLOAD_OPERATION) == 0 ||
            strstr(text.p, sw_arena_printf(&arena, "\ncall %s ", op->name).p) != NULL ||
            strstr(text.p, sw_arena_printf(&arena, "\n{call|phone} %s ", op->name).p) != NULL)
            continue;
        note("plots.txt has no attempt at `%s`", op->name);
        has_all = false;
    }
    sw_arena_free(&arena);
    sw_buf_free(&text);
    return has_all;
}

static uint32_t below(struct plotter *t, size_t n)
{
    return tap_below(&t->generator->random, (uint32_t)n);
}

static const struct sw_engine *engine(const struct plotter *t)
{
    return sw_service_engine(t->generator->play->service);
}

/* ---- the victim --------------------------------------------------------------------------- */

static struct sw_str victim_id(struct plotter *t)
{
    return sw_arena_printf(&t->arena, "H%u", t->victim);
}

static uint32_t victim_index(struct plotter *t)
{
    return sw_registry_household(&engine(t)->registry, victim_id(t));
}

static bool is_victim_of_kind(struct plotter *t, struct sw_str kind)
{
    const struct sw_subject *s = sw_subject_of(engine(t), victim_index(t));

    if (sw_str_is(kind, "monitored"))
        return s->monitored;
    if (sw_str_is(kind, "calm"))
        return s->level == 0 && !s->monitored;
    return s->has_open_case && ((s->level == LEVEL_RED && !sw_str_is(kind, "orange")) ||
                                (s->level == LEVEL_ORANGE && !sw_str_is(kind, "red")));
}

/* Looks for a household of this kind that the actor may open, and returns false if there is none.
 */
static bool find_victim(struct plotter *t, struct sw_str kind)
{
    const struct sw_engine *e = engine(t);
    unsigned first = below(t, HOUSEHOLDS);
    struct sw_viewer actor;

    sw_viewer_find(e, sw_str(t->actor), e->now, &t->arena, &actor);
    for (unsigned i = 0; i < HOUSEHOLDS; i++) {
        t->victim = 1 + (first + i) % HOUSEHOLDS;
        if (sw_viewer_access(e, &actor, victim_id(t)) == SW_ACCESS_STAFF &&
            is_victim_of_kind(t, kind))
            return true;
    }
    return false;
}

/* Chooses the victim. Returns the line that gives it its kind, or "" if it has that already. */
static const char *choose_victim(struct plotter *t, struct sw_str kind)
{
    if (find_victim(t, kind) || !find_victim(t, SW_STR("calm")))
        return "";
    if (sw_str_is(kind, "monitored"))
        return "meanwhile event registry.household $H monitored=true kind=sudden "
               "monitored_since=2025-01-01 income_12m=200000";
    if (sw_str_is(kind, "red"))
        return "meanwhile event house.lost $H cause=flood damage=collapsed file=灾情表";
    return "meanwhile event medical.bill $H person=$P kind=inpatient self_paid=16000 file=灾情表";
}

/* ---- filling in a line -------------------------------------------------------------------- */

/* Returns the number of the newest waiting item by the actor or by others, or else one that no item
 * has. */
static uint32_t waiting_item(const struct plotter *t, bool is_own)
{
    const struct sw_engine *e = engine(t);
    uint32_t actor = sw_intern_find(&e->registry.cadre_id, sw_str(t->actor));
    const struct sw_review_item *item;
    uint32_t number = 9999;

    for (uint32_t i = 0; (item = sw_review_at(e, i)) != NULL; i++) {
        if (item->state == SW_REVIEW_WAITING && (item->author.cadre == actor) == is_own)
            number = item->number;
    }
    return number;
}

/* Returns the value of a variable of plots.txt, or that of an object that does not exist. */
static struct sw_str value_of(struct plotter *t, char name)
{
    const struct sw_engine *e = engine(t);
    const struct sw_registry *r = &e->registry;
    uint32_t h = victim_index(t);
    uint32_t index = h == SW_NONE                    ? SW_NONE
                     : sw_open_case(e, h) != SW_NONE ? sw_open_case(e, h)
                                                     : sw_routine_case(e, h);
    uint32_t owner = index == SW_NONE ? SW_NONE : sw_case_at(e, index)->acting;
    uint32_t area = h == SW_NONE ? SW_NONE : r->household[h].area;
    const struct sw_json *match;
    char id[SW_MATCH_SIZE];
    uint32_t number;

    switch (name) {
    case 'A': return sw_str(t->actor);
    case 'Z':
        number = accomplice_of(e);
        return number == SW_NONE ? sw_str(t->actor) : sw_intern_text(&r->cadre_id, number);
    case 'H': return victim_id(t);
    case 'O': return sw_arena_printf(&t->arena, "H%u", 1 + below(t, HOUSEHOLDS));
    case 'P': return sw_arena_printf(&t->arena, "P%u", t->victim);
    case 'V': return sw_area_code(r, area == SW_NONE ? 0 : area);
    case 'K': return owner == SW_NONE ? SW_STR("C2") : sw_intern_text(&r->cadre_id, owner);
    case 'T': return phone_of(e, sw_intern_find(&r->cadre_id, sw_str(t->actor)));
    case 'F': sw_import_id(SW_STR("灾情表"), id); return sw_arena_str(&t->arena, sw_str(id));
    case 'B':
        match = read_listing(&sw_pending_event_resource, e,
                             "{\"people\":\"true\",\"sort\":\"amount\"}", &t->arena)
                    ->first;
        return match == NULL ? SW_STR("kfhcbdnemoap") : sw_json_text(match, "id");
    case 'M':
        match = read_listing(&sw_match_resource, e, "{}", &t->arena)->first;
        return match == NULL ? SW_STR("kfhcbdnemoap") : sw_json_text(match, "id");
    case 'C': number = index == SW_NONE ? 99 : sw_case_number(e, index); break;
    case 'R': number = waiting_item(t, true); break;
    case 'W': number = waiting_item(t, false); break;
    case 'S': number = sw_n_storms(e); break;
    case 'Q': number = sw_last_application(e); break;
    case 'N': number = ++t->generator->additions; break;
    default: bail(t->generator->play, "plots.txt has an unknown variable");
    }
    return sw_arena_printf(&t->arena, "%u", number == 0 ? 1 : number);
}

/* Returns the line with one alternative in place of each {a|b}. */
static struct sw_str with_choices_made(struct plotter *t, struct sw_str line)
{
    struct sw_buf out = {0};

    for (const char *at = line.p; at < line.p + line.n; at++) {
        struct sw_str alternative[8];
        size_t n = 0;

        if (*at != '{' || at[1] == '"') { /* JSON is not a choice */
            sw_buf_char(&out, *at);
            continue;
        }
        for (; *at != '}' && n < SW_COUNTOF(alternative); at += 1 + alternative[n++].n)
            alternative[n] = (struct sw_str){at + 1, strcspn(at + 1, "|}")};
        sw_buf_str(&out, alternative[below(t, n)]);
    }
    return sw_buf_move(&out, &t->arena);
}

static void emit_filled(struct plotter *t, const char *line)
{
    struct sw_buf *out = &t->generator->lines;
    char date[SW_DATE_SIZE];

    for (const char *at = line; *at != '\0'; at++) {
        if (*at != '$') {
            sw_buf_char(out, *at);
        } else if (isdigit((unsigned char)at[1])) {
            sw_buf_cstr(out, sw_date_format(engine(t)->today + atoi(at + 1), date));
            at += strspn(at + 1, "0123456789");
        } else {
            sw_buf_str(out, value_of(t, *++at));
        }
    }
    if (out->n > 0)
        sw_buf_char(out, '\n');
}

/* ---- the order of the paragraphs ---------------------------------------------------------- */

/* Appends all `try` paragraphs and some `plot` paragraphs to `script`, in a random order. */
static void choose_paragraphs(struct plotter *t, const char *text, struct sw_buf *script)
{
    SW_ROWS(const char *) all = {0};
    unsigned plots = 0;

    for (const char *at = text; (at = strchr(at, '\n')) != NULL;) {
        at++;
        if (strncmp(at, "try ", 4) == 0 || strncmp(at, "plot ", 5) == 0)
            *SW_ADD(all) = at;
    }
    while (all.n > 0) {
        uint32_t i = below(t, all.n);
        const char *end = strstr(all.at[i], "\n\n");

        if (all.at[i][0] == 't' || plots++ < PLOTS_PER_SEED)
            sw_buf_str(script, end == NULL
                                   ? sw_str(all.at[i])
                                   : (struct sw_str){all.at[i], (size_t)(end - all.at[i]) + 1});
        all.at[i] = all.at[--all.n];
    }
    free(all.at);
}

void plotter_begin(struct plotter *t, struct generator *g)
{
    /* A county officer has by far the most routes. */
    static const char *const actors[] = {"X1", "X1", "X1", "Z1", "L1", "C1"};
    struct sw_buf text = {0};
    struct sw_buf script = {0};

    *t = (struct plotter){.generator = g};
    t->actor = actors[below(t, SW_COUNTOF(actors))];
    read_plots(&text);
    if (engine(t)->ctx.setup)
        sw_buf_cstr(&script, "event setup.finish setup/county by=setup reason=启用\n");
    sw_buf_cstr(&script, "alone $A\n");
    choose_paragraphs(t, text.p, &script);
    /* Wait for delayed effects, sometimes until the actor's proposals have expired. */
    sw_buf_cstr(&script, "meanwhile pass {1d|1d|1d|2d|4d|33d}\n");
    t->rest = sw_buf_move(&script, &t->arena);
    sw_buf_free(&text);
}

bool plotter_next(struct plotter *t)
{
    struct sw_str line;

    sw_buf_clear(&t->generator->lines);
    if (t->rest.n == 0 || !sw_str_split(&t->rest, '\n', &line))
        return false;
    line = with_choices_made(t, line);
    if (sw_str_drop_front(&line, "try ") || sw_str_drop_front(&line, "plot "))
        emit_filled(t, choose_victim(t, line));
    else
        emit_filled(t, line.p);
    return true;
}
