/* rights.c - validates the permissions of feeds when the schema is loaded, and enforces them on
 * incoming events. */
#include "core/model/schema/rights.h"
#include "base/text/i18n.h"
#include "core/model/event_internal.h"
#include "core/model/events/row_change.h"
#include "schema_internal.h"
#include <shouwang/model/registry.h>

/* The built-in event types that schema.yaml can allow a feed to send, by listing them under the
 * feed's `types:`. The others (erasure, storms and so on) are accepted only from the county's own
 * endpoint. */
static const struct built_in {
    const char *type;
    bool has_by;
} built_in[] = {
    {"registry.area", false}, {"registry.household", false}, {"registry.person", false},
    {"registry.match", true}, {SW_CASE_ACT, true},
};

/* The values of an event's `source` attribute that no feed may use, because they are reserved for
 * Shouwang's own command-line tool, imports and web pages. */
static const char *const own_sources[] = {"shouwang", "import", "table", "pages"};

static const struct built_in *find_built_in(struct sw_str type)
{
    for (size_t i = 0; i < SW_COUNTOF(built_in); i++) {
        if (sw_str_is(type, built_in[i].type))
            return &built_in[i];
    }
    return NULL;
}

bool sw_is_built_in_type(struct sw_str type)
{
    return find_built_in(type) != NULL;
}

static const struct sw_yaml *first_of(const struct sw_yaml *list)
{
    return list == NULL ? NULL : list->first;
}

static bool is_under(struct sw_str source, struct sw_str top)
{
    return top.n > 0 && sw_str_starts(source, top) &&
           (source.n == top.n || source.p[top.n] == '/' || top.p[top.n - 1] == '/');
}

bool sw_feed_has_source(const struct sw_feed *f, struct sw_str source)
{
    return is_under(source, f->source);
}

bool sw_feed_has_table_source(const struct sw_feed *f, struct sw_str source)
{
    return sw_str_drop_front(&source, SW_TABLE_SOURCE) && sw_str_eq(source, f->name);
}

const struct sw_feed *sw_schema_feed(const struct sw_schema *s, struct sw_str name)
{
    for (size_t i = 0; i < s->n_feeds && name.n > 0; i++) {
        if (sw_str_eq(s->feeds[i].name, name))
            return &s->feeds[i];
    }
    return NULL;
}

/* ---- validating the schema ---------------------------------------------------------------- */

/* Checks that the event source declared for feed `f` (`source:` in schema.yaml) is free. Returns
 * the name of another feed that owns it, "shouwang" if it is reserved for Shouwang itself, or an
 * empty string if it is free. */
static struct sw_str shares_source(const struct sw_schema *s, const struct sw_feed *f)
{
    for (size_t i = 0; i < SW_COUNTOF(own_sources); i++) {
        if (is_under(f->source, sw_str(own_sources[i])))
            return SW_STR("shouwang");
    }
    for (const struct sw_feed *g = s->feeds; g < SW_ARRAY_END(s->feeds, s->n_feeds); g++) {
        if (g != f && is_under(f->source, g->source))
            return g->name;
    }
    return SW_STR("");
}

/* Returns a translated reason why the feed cannot be granted an event type, or NULL if it can. */
static const char *type_objection(const struct sw_schema *s, const struct sw_feed *f,
                                  struct sw_str type)
{
    const struct sw_stream *st = sw_schema_stream(s, type);

    if (sw_str_is(type, SW_CASE_ACT) && f->by.n == 0)
        return _("say with by: as which cadre this feed acts");
    if (find_built_in(type) != NULL)
        return f->areas == NULL
                   ? NULL
                   : _("this reaches beyond any area; give it to a feed without areas:");
    if (st == NULL || st->of_engine)
        return _("expected a type that departments report, registry.… or case.act");
    if (st->replaces != SW_REPLACES_NONE && f->areas == NULL && !sw_str_eq(st->feed, f->name))
        return _("its rows replace those of another feed; say with areas: where they may");
    return NULL;
}

static void check_feed(const struct sw_schema *s, const struct sw_feed *f,
                       const struct sw_yaml *declared, struct sw_diag *diag)
{
    struct sw_str other = shares_source(s, f);

    if (other.n > 0)
        sw_diag_add(diag, SW_ERROR, sw_yaml_at(declared, "source"),
                    _("source: %.*s has it too, and each could take back the other's events"),
                    SW_STR_ARG(other));
    for (const struct sw_yaml *y = first_of(f->types); y != NULL; y = y->next) {
        const char *why = type_objection(s, f, y->text);

        if (why != NULL)
            sw_diag_add(diag, SW_ERROR, y->at, "%.*s: %s", SW_STR_ARG(y->text), why);
    }
}

void sw_schema_check_rights(const struct sw_schema *s, const struct sw_yaml *feeds,
                            struct sw_diag *diag)
{
    for (const struct sw_yaml *y = first_of(feeds); y != NULL; y = y->next) {
        const struct sw_feed *f = sw_schema_feed(s, y->key);

        if (f != NULL)
            check_feed(s, f, y, diag);
    }
}

/* ---- checking incoming events ------------------------------------------------------------- */

static bool has_type(const struct sw_feed *f, const struct sw_stream *st, struct sw_str type)
{
    const struct sw_yaml *y = first_of(f->types);

    while (y != NULL && !sw_str_eq(y->text, type))
        y = y->next;
    return y != NULL || (st != NULL && sw_str_eq(st->feed, f->name));
}

bool sw_feed_has_type(const struct sw_feed *f, const struct sw_stream *st)
{
    return has_type(f, st, st->name);
}

static struct sw_feed *find_or_add_feed(struct sw_schema *s, struct sw_str name)
{
    const struct sw_feed *known = sw_schema_feed(s, name);

    if (known != NULL)
        return &s->feeds[known - s->feeds];
    s->feeds = memcpy(SW_ARENA_ARRAY(&s->arena, struct sw_feed, s->n_feeds + 1), s->feeds,
                      s->n_feeds * sizeof(*s->feeds));
    s->feeds[s->n_feeds].name = sw_arena_str(&s->arena, name);
    return &s->feeds[s->n_feeds++];
}

static void grant_type(struct sw_schema *s, struct sw_feed *f, const struct sw_stream *st)
{
    struct sw_yaml *list = SW_ARENA_ARRAY(&s->arena, struct sw_yaml, 2);

    list[0] = f->types != NULL ? *f->types : (struct sw_yaml){.kind = SW_YLIST};
    list[1] = (struct sw_yaml){.kind = SW_YSCALAR, .text = st->name, .next = list->first};
    list->first = &list[1];
    list->count++;
    f->types = list;
}

void sw_schema_add_layout(struct sw_schema *s, struct sw_str feed, struct sw_str type,
                          struct sw_str charset)
{
    const struct sw_stream *st = sw_schema_stream(s, type);
    struct sw_feed *f;

    if (st == NULL || st->of_engine || st->facts || feed.n == 0 || sw_str_is(feed, "engine"))
        return;
    f = find_or_add_feed(s, feed);
    f->has_layouts = true;
    if (f->source.n == 0)
        f->source = sw_arena_printf(&s->arena, SW_TABLE_SOURCE "%.*s", SW_STR_ARG(feed));
    if (f->charset.n == 0)
        f->charset = sw_arena_str(&s->arena, charset);
    if (!has_type(f, st, type))
        grant_type(s, f, st);
    s->digest = sw_siphash((struct sw_hash_key){s->digest, st->id}, feed.p, feed.n);
}

static bool reports_warnings(const struct sw_schema *s, const struct sw_feed *f)
{
    for (const struct sw_stream *st = s->streams; st < s->streams + s->n_streams; st++) {
        if (st->cap != NULL && sw_feed_has_type(f, st))
            return true;
    }
    return false;
}

uint32_t sw_feed_of_event(const struct sw_schema *s, const struct sw_stream *st,
                          struct sw_str source)
{
    for (uint32_t i = 0; i < s->n_feeds; i++) {
        const struct sw_feed *f = &s->feeds[i];

        if (f->types != NULL &&
            (sw_feed_has_source(f, source) ||
             (f->has_layouts && sw_feed_has_table_source(f, source))) &&
            sw_feed_has_type(f, st))
            return i;
    }
    return st->feed_number;
}

/* Returns the index of the household that an event is about, or SW_NONE if it is unknown. */
static uint32_t household_of(const struct sw_registry *r, const struct sw_envelope *in)
{
    struct sw_event e = {.doubt = SW_DOUBT_NONE};
    uint32_t person = SW_NONE;
    enum sw_refusal found;
    struct sw_err err;
    struct sw_str id;

    if (sw_subject_split(in->subject, "household", &id))
        return sw_registry_household(r, id);
    if (!sw_find_person(r, in, &e, &person, &found, &err))
        return SW_NONE;
    /* The event's name or date of birth contradicts the register, so it will wait for the county's
     * decision. Use the household of the registered person. */
    if (e.doubt == SW_DOUBT_DIFFERS)
        return r->person[e.differs_from].household;
    return found == SW_ACCEPTED ? r->person[person].household : SW_NONE;
}

static bool has_area(const struct sw_registry *r, const struct sw_feed *f, uint32_t area)
{
    for (const struct sw_yaml *y = f->areas->first; y != NULL && area != SW_NONE; y = y->next) {
        uint32_t own = sw_registry_area(r, y->text);

        if (own != SW_NONE && sw_area_within(r, area, own))
            return true;
    }
    return false;
}

/* Checks whether the event's subject lies within the feed's areas. A feed may also repeat or
 * reverse its own earlier events about a household that has since moved away. */
static bool is_in_feed_areas(const struct sw_registry *r, const struct sw_feed *f,
                             const struct sw_envelope *in)
{
    struct sw_str id = in->data == NULL && in->reverses.n > 0 ? in->reverses : in->id;
    struct sw_str code;
    uint32_t h;

    if (sw_subject_split(in->subject, "area", &code))
        return has_area(r, f, sw_registry_area(r, code));
    h = household_of(r, in);
    return h != SW_NONE &&
           (has_area(r, f, r->household[h].area) ||
            sw_history_has(&r->household[h].history, sw_event_key(r, in->source, id)));
}

/* Checks that a feed may send an event that is about the feed itself, such as a heartbeat or the
 * end of a batch. A feed limited by `areas:` may not close a full list (a batch that supersedes
 * older rows), because that would remove rows in all areas. */
static enum sw_refusal check_feed_event(const struct sw_feed *f, const struct sw_envelope *in,
                                        struct sw_err *err)
{
    struct sw_str name;

    if (!sw_subject_split(in->subject, "feed", &name) || !sw_str_eq(name, f->name)) {
        sw_fail(err, SW_EINVALID,
                _("a feed speaks for itself alone: the subject must be feed/%.*s"),
                SW_STR_ARG(f->name));
        return SW_REFUSED_FOREIGN_SOURCE;
    }
    if (f->areas == NULL || !sw_str_is(in->type, SW_BATCH_CLOSED) ||
        sw_json_is_true(in->data, "part") ||
        (!f->cumulative && sw_json_text(in->data, "list").n == 0))
        return SW_ACCEPTED;
    sw_fail(err, SW_EINVALID, _("a whole list is about every area, and %.*s has only some"),
            SW_STR_ARG(f->name));
    return SW_REFUSED_FOREIGN_AREA;
}

enum sw_refusal sw_feed_authorise(const struct sw_schema *s, const struct sw_registry *r,
                                  const struct sw_feed *f, const struct sw_envelope *in,
                                  struct sw_err *err)
{
    const struct sw_stream *st = sw_schema_stream(s, in->type);

    if (!sw_feed_has_source(f, in->source) && !sw_feed_has_table_source(f, in->source)) {
        sw_fail(err, SW_EINVALID, _("the source of %.*s is %.*s or lies under it, not %.*s"),
                SW_STR_ARG(f->name), SW_STR_ARG(f->source), SW_STR_ARG(in->source));
        return SW_REFUSED_FOREIGN_SOURCE;
    }
    if (sw_str_is(in->type, SW_HEARTBEAT) || sw_str_is(in->type, SW_BATCH_CLOSED) ||
        ((sw_str_is(in->type, SW_ROW_CHANGED) || sw_str_is(in->type, SW_TABLE_TRUNCATED)) &&
         f->has_layouts) ||
        (sw_str_is(in->type, SW_WARNING_UNMATCHED) && reports_warnings(s, f)))
        return check_feed_event(f, in, err);
    if (!has_type(f, st, in->type)) {
        sw_fail(err, SW_EINVALID,
                _("%.*s is none of the types that %.*s reports (feeds: in schema.yaml)"),
                SW_STR_ARG(in->type), SW_STR_ARG(f->name));
        return SW_REFUSED_FOREIGN_TYPE;
    }
    if (f->areas == NULL || is_in_feed_areas(r, f, in))
        return SW_ACCEPTED;
    /* The subject is either outside the feed's areas or not registered. An unregistered subject is
     * refused too, not held as pending, because it may turn out to live elsewhere. Both get the
     * same message, so that it does not reveal registrations in other areas. */
    sw_fail(err, SW_EINVALID, _("%.*s is not registered in the areas of %.*s"),
            SW_STR_ARG(in->subject), SW_STR_ARG(f->name));
    return SW_REFUSED_FOREIGN_AREA;
}

static void put_all_but(struct sw_jw *w, const struct sw_json *object, const char *key)
{
    sw_jw_object(w);
    for (const struct sw_json *m = object->first; m != NULL; m = m->next) {
        if (sw_str_is(m->key, key))
            continue;
        sw_jw_key_str(w, m->key);
        sw_jw_value(w, m);
    }
    sw_jw_key(w, key);
}

struct sw_str sw_feed_set_actor(struct sw_arena *arena, const struct sw_feed *f,
                                const struct sw_envelope *in, struct sw_str text)
{
    const struct built_in *b = f->types == NULL ? NULL : find_built_in(in->type);
    struct sw_buf out = {0};
    struct sw_jw w = {.out = &out};

    if (b == NULL || !b->has_by || in->data == NULL)
        return text;
    put_all_but(&w, in->whole, "data");
    put_all_but(&w, in->data, "by");
    sw_jw_str(&w, f->by.n > 0 ? f->by : f->name);
    sw_jw_end(&w);
    sw_jw_end(&w);
    return sw_buf_move(&out, arena);
}
