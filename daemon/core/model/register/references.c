/* references.c - finds places, cadres, households and persons by the names that offices use. */
#include "core/model/register/references.h"
#include "base/personal/name.h"
#include "base/text/i18n.h"
#include "core/model/events/event_tree.h"
#include "core/model/events/imported.h"
#include "core/model/register/members.h"
#include "core/model/register/retraction.h"
#include "references_internal.h"
#include "registry_internal.h"

enum sw_entity sw_entity_named(struct sw_str name)
{
    enum sw_entity entity = 0;

    while (entity < SW_ENTITIES && !sw_str_is(name, sw_entity_name(entity)))
        entity++;
    return entity;
}

/* ---- places ------------------------------------------------------------------------------- */

/* Checks whether an area beside `entry` has exactly this name. */
static bool has_neighbour(const struct sw_registry *r, uint32_t entry, struct sw_str name)
{
    const uint32_t text = sw_intern_find(&r->texts, name);

    for (uint32_t a = 0; text != SW_NONE && a < r->area_code.count; a++) {
        if (r->area[a].name == text && !sw_area_is_removed(r, a) &&
            r->area[r->area[a].is].parent == r->area[r->area[entry].is].parent)
            return true;
    }
    return false;
}

/* Checks whether `name`, which follows `path`, is a spelling of an entry's name. A bare stem may be
 * a township, so it stands for a village only if the path has named the township. */
static bool is_spelt(const struct sw_registry *r, uint32_t entry, struct sw_str path,
                     struct sw_str name)
{
    const struct sw_str own = sw_registry_text(r, r->area[entry].name);
    const size_t stem = sw_place_stem(name).n;

    if (sw_str_eq(own, name))
        return true;
    return sw_place_is_same(own, name) && !has_neighbour(r, entry, name) &&
           ((name.n > stem && own.n > stem) || sw_str_has(path, "/"));
}

/* Removes the last name from a path and returns it. */
static struct sw_str take_last(struct sw_str *path)
{
    const char *slash = path->n == 0 ? NULL : memrchr(path->p, '/', path->n);
    size_t at = slash == NULL ? 0 : (size_t)(slash - path->p) + 1;
    struct sw_str last = sw_str_sub(*path, at, path->n);

    path->n = at == 0 ? 0 : at - 1;
    return last;
}

bool sw_path_has_township(struct sw_str path)
{
    take_last(&path);
    return sw_str_has(path, "/");
}

/* Checks whether each name of a path is that of an area around `area`, in order. */
static bool lies_in(const struct sw_registry *r, uint32_t area, struct sw_str path)
{
    while (path.n > 0 && !sw_str_is(path, "*")) {
        struct sw_str name = take_last(&path);

        do
            area = r->area[area].parent;
        while (area != SW_NONE && !sw_area_is_called(r, area, name));
        if (area == SW_NONE)
            return false;
    }
    return true;
}

/* Returns an area that a path fits, or SW_NONE, and sets *is_ambiguous if there are several. */
static uint32_t find_place(const struct sw_registry *r, struct sw_str path, bool *is_ambiguous)
{
    bool is_county = sw_str_is(path, "*");
    const struct sw_str name = take_last(&path);
    const struct sw_str stem = sw_place_stem(name);
    uint32_t found = SW_NONE;

    *is_ambiguous = false;
    for (uint32_t a = 0; a < r->area_code.count; a++) {
        uint32_t area = r->area[a].is;

        if (sw_area_is_removed(r, a))
            continue;
        if (is_county ? r->area[area].parent != SW_NONE
                      : r->area[a].name == SW_NONE ||
                            !sw_str_starts(sw_registry_text(r, r->area[a].name), stem) ||
                            !is_spelt(r, a, path, name) || !lies_in(r, area, path))
            continue;
        /* If a village was merged into another with the same name, the name refers to the merged
         * village. */
        if (found != SW_NONE && sw_area_within(r, area, found))
            continue;
        *is_ambiguous |= found != SW_NONE && !sw_area_within(r, found, area);
        found = area;
    }
    return found;
}

uint32_t sw_registry_place(const struct sw_registry *r, struct sw_str path)
{
    bool is_ambiguous;
    uint32_t area = find_place(r, path, &is_ambiguous);

    return is_ambiguous ? SW_NONE : area;
}

/* ---- rewriting an event ------------------------------------------------------------------- */

void sw_rewrite_set(struct rewrite *w, const char *key, struct sw_str text)
{
    struct sw_json *m = sw_json_get(w->data, key);

    if (m == NULL) {
        m = SW_ARENA_NEW(w->arena, struct sw_json);
        *m = (struct sw_json){.key = sw_str(key), .next = w->data->first};
        w->data->first = m;
        w->data->count++;
    }
    m->kind = SW_JSTRING;
    m->text = sw_arena_str(w->arena, text);
}

static bool fail_place(struct rewrite *w, struct sw_str path, bool is_ambiguous)
{
    sw_str_drop_front(&path, "*/");
    if (sw_str_is(path, "*"))
        sw_fail(w->err, SW_ENOTFOUND,
                is_ambiguous
                    ? _("the register has several counties; add a column \"county\" to the table")
                    : _("neither the table nor the register names the county; enter its name in "
                        "the preview on the workbench, or add a column \"county\" with its name in "
                        "every row"));
    else if (is_ambiguous)
        sw_fail(w->err, SW_ENOTFOUND, _("several places are called %.*s; name the township too"),
                SW_STR_ARG(path));
    else
        sw_fail(w->err, SW_ENOTFOUND, _("no place in the register is called %.*s"),
                SW_STR_ARG(path));
    return false;
}

/* Stores the code of a place in *code, which is provisional if the place is new and `may_be_new`.
 */
static bool code_of(struct rewrite *w, struct sw_str path, bool may_be_new, struct sw_str *code)
{
    bool is_ambiguous;
    uint32_t area = find_place(w->r, path, &is_ambiguous);
    uint64_t hash = sw_siphash((struct sw_hash_key){1, 2}, path.p, path.n);

    if (is_ambiguous || (area == SW_NONE && (!may_be_new || sw_str_is(path, "*"))))
        return fail_place(w, path, is_ambiguous);
    /* The last digit is never 0, because zeros at the end of a code mean a higher level. */
    *code = area != SW_NONE
                ? sw_area_code(w->r, area)
                : sw_arena_printf(w->arena, "99%09u%u", (unsigned int)(hash % 1000000000),
                                  (unsigned int)(hash >> 32) % 9 + 1);
    return true;
}

static bool resolve_area(struct rewrite *w)
{
    struct sw_str parent = w->id;
    uint32_t area = sw_registry_place(w->r, w->id);

    take_last(&parent);
    if (area != SW_NONE) {
        sw_rewrite_set(w, "name", sw_area_name(w->r, area));
        if (w->r->area[area].parent != SW_NONE)
            sw_rewrite_set(w, "parent", sw_area_code(w->r, w->r->area[area].parent));
    } else if (parent.n > 0) {
        if (!code_of(w, parent, true, &parent))
            return false;
        sw_rewrite_set(w, "parent", parent);
    }
    return code_of(w, w->id, true, &w->id);
}

/* Replaces a reference "@IDNO@ID" by the id of that person's household. Returns false if there is
 * no such person. Leaves a household's own number unchanged. */
static bool find_by_member(const struct sw_registry *r, struct sw_str *household)
{
    struct sw_str id = *household;
    struct sw_str idno;
    uint32_t person;

    if (!sw_str_drop_front(&id, "@") || !sw_str_split(&id, '@', &idno))
        return true;
    person = sw_registry_idno(r, idno, &(uint32_t){0});
    if (person == SW_NONE && id.n > 0)
        person = sw_registry_person(r, id);
    if (person != SW_NONE)
        *household = sw_intern_text(&r->household_id, r->person[person].household);
    return person != SW_NONE;
}

/* Returns the id of a household that may be given by its head. If the head is not registered, that
 * is a local number which depends only on the reference. */
static struct sw_str household_of(struct rewrite *w, struct sw_str reference)
{
    if (find_by_member(w->r, &reference))
        return reference;
    return sw_arena_printf(w->arena, SW_LOCAL_PREFIX "%014llu",
                           (unsigned long long)sw_siphash(w->r->key, reference.p, reference.n) %
                               100000000000000);
}

static bool resolve_household(struct rewrite *w)
{
    struct sw_str area = sw_json_text(w->data, "area");
    bool is_ambiguous;
    uint32_t local;

    w->id = household_of(w, w->id);
    local = sw_local_household_of(w->r, w->id, sw_json_text(w->in->whole, SW_MEMBER_IDNOS));
    if (local != SW_NONE) {
        sw_rewrite_set(w, SW_NATIONAL_ID, w->id);
        w->id = sw_intern_text(&w->r->household_id, local);
    }
    if (area.n == 0 || !sw_str_has(area, "/"))
        return true;
    if (!sw_path_has_township(area) && find_place(w->r, area, &is_ambiguous) == SW_NONE) {
        const struct sw_str village = take_last(&area);

        sw_fail(w->err, SW_ENOTFOUND, _("%.*s is not in the register; name its township too"),
                SW_STR_ARG(village));
        return false;
    }
    if (!code_of(w, area, true, &area))
        return false;
    sw_rewrite_set(w, "area", area);
    return true;
}

/* Returns the member of a household who was last imported with this identity number, or SW_NONE. */
static uint32_t member_listed_as(const struct sw_registry *r, uint32_t household,
                                 struct sw_str idno)
{
    uint32_t p = r->household[household].first_person;

    while (p != SW_NONE && !sw_is_listed_idno(r, &r->person[p], idno))
        p = r->person[p].next_in_household;
    return p;
}

static bool resolve_person(struct rewrite *w)
{
    const struct sw_str idno = sw_json_text(w->data, "idno");
    uint32_t n;
    uint32_t person = sw_registry_idno(w->r, idno, &n);
    const struct sw_str number = household_of(w, sw_json_text(w->data, "household"));
    uint32_t household = sw_registry_household(w->r, number);

    if (number.n > 0)
        sw_rewrite_set(w, "household", number);
    if (n == 0 && household != SW_NONE)
        person = member_listed_as(w->r, household, idno);
    if (n == 0 && household != SW_NONE && person == SW_NONE)
        person = sw_local_member_called(w->r, household,
                                        sw_name_hash(w->r, sw_json_text(w->data, "name")),
                                        idno.n == 0 && sw_str_eq(w->id, number));
    if (person != SW_NONE && sw_registry_person(w->r, w->id) == SW_NONE)
        w->id = sw_intern_text(&w->r->person_id, person);
    if (!sw_json_is_true(w->data, "ended"))
        return true;
    /* A row that ends a person must not move them, because their bills would leave the family. */
    person = sw_registry_person(w->r, w->id);
    if (person != SW_NONE)
        sw_rewrite_set(w, "household",
                       sw_intern_text(&w->r->household_id, w->r->person[person].household));
    else
        w->id = SW_STR(""); /* there is nobody to end */
    return true;
}

/* Resolves the subject of a department's event about an area. */
static bool resolve_event(struct rewrite *w)
{
    return code_of(w, w->id, false, &w->id);
}

enum headship { NEVER_HEAD, FORMER_HEAD, PRESENT_HEAD };

/* Returns whether the pseudonym `name` is the household's present head, a former one or neither. */
static enum headship headship_of(const struct rewrite *w, uint32_t household, struct sw_str name,
                                 uint32_t text)
{
    const struct sw_stream *facts = &w->schema->streams[SW_FACTS];
    const struct sw_household *h = &w->r->household[household];
    struct sw_value value[SW_FIELDS_MAX];
    struct sw_cursor c = {.stream = SW_FACTS, .buffer = value};
    sw_day until[SW_FIELDS_MAX];
    uint32_t person = h->first_person;
    uint32_t field;

    /* Reading the facts is slow, so first look for a member of that name. */
    while (person != SW_NONE && w->r->person[person].shown != text &&
           w->r->person[person].listed_name != text)
        person = w->r->person[person].next_in_household;
    if ((h->first_person != SW_NONE && person == SW_NONE) ||
        sw_stream_field(facts, SW_STR("name"), &field) == NULL)
        return NEVER_HEAD;
    sw_history_facts(&h->history, facts, SW_DAY_NEVER - 1, value, until);
    if (value[field].kind != SW_KUNKNOWN && sw_str_eq(sw_value_text(value[field]), name))
        return PRESENT_HEAD;
    c.need = UINT64_C(1) << field;
    for (sw_history_open(&h->history, &c); person != SW_NONE && sw_history_next(facts, &c);) {
        if (value[field].kind == SW_KSTRING && sw_str_eq(sw_value_text(value[field]), name))
            return FORMER_HEAD;
    }
    return NEVER_HEAD;
}

/* Stores in *id the number of the only household in the area `code` with this head. If there is
 * none, a former head will do, because a list of staff is not renewed for every death. */
static bool find_head(struct rewrite *w, struct sw_str code, struct sw_str head, struct sw_str *id)
{
    const struct sw_registry *r = w->r;
    uint32_t area = sw_registry_area(r, code);
    uint32_t text = sw_intern_find(&r->texts, head);
    enum headship best = FORMER_HEAD;
    uint32_t n = 0;

    for (uint32_t h = sw_area_next(r, area, SW_NONE); h != SW_NONE; h = sw_area_next(r, area, h)) {
        const enum headship found = headship_of(w, h, head, text);

        if (found >= best) {
            *id = sw_intern_text(&r->household_id, h);
            n = found > best ? 1 : n + 1;
            best = found;
        }
    }
    if (n != 1)
        sw_fail(
            w->err, SW_ENOTFOUND,
            n == 0
                ? _("no household in %.*s has the head %.*s")
                : _("several households in %.*s have the head %.*s; give the household's number"),
            SW_STR_ARG(sw_area_name(r, area)), SW_STR_ARG(head));
    return n == 1;
}

bool sw_rewrite_subject(struct rewrite *w, struct sw_str household, const struct sw_json *names,
                        struct sw_str *id)
{
    const struct sw_str head = sw_json_text(names, "personname");

    *id = household;
    if (household.n == 0)
        return code_of(w, sw_json_text(names, "personarea"), false, id) &&
               (head.n == 0 || find_head(w, *id, head, id));
    if (find_by_member(w->r, id))
        return true;
    sw_fail(w->err, SW_ENOTFOUND,
            _("the head's number belongs to nobody in the register, or to several people"));
    return false;
}

/* Returns a copy of an object and of its direct members, apart from those that `omits` accepts. */
static struct sw_json *copy_of(const struct sw_json *object, bool (*omits)(struct sw_str key),
                               struct sw_arena *arena)
{
    struct sw_json *copy = SW_ARENA_ARRAY(arena, struct sw_json, object->count + 1);
    struct sw_json **link = &copy->first;

    *copy = (struct sw_json){.kind = SW_JOBJECT};
    for (const struct sw_json *m = object->first; m != NULL; m = m->next) {
        if (omits(m->key))
            continue;
        *link = &copy[++copy->count];
        **link = *m;
        link = &(*link)->next;
    }
    *link = NULL;
    return copy;
}

static bool is_staff_row(struct sw_str key)
{
    return sw_str_is(key, SW_STAFF_ROW);
}

static bool is_about_names(struct sw_str key)
{
    return sw_str_is(key, SW_BY_NAMES) || sw_str_starts(key, SW_STR("person"));
}

/* Returns the event with the id that was found, and without the names. */
static struct sw_envelope rewritten(const struct rewrite *w, struct sw_str kind)
{
    struct sw_json *whole = copy_of(w->in->whole, is_about_names, w->arena);
    struct sw_json *data = sw_json_get(whole, "data");
    struct sw_envelope event = *w->in;
    struct sw_buf subject = {0};

    sw_buf_str(&subject, kind);
    sw_buf_char(&subject, '/');
    sw_buf_str(&subject, w->id);
    event.subject = sw_json_get(whole, "subject")->text = sw_buf_move(&subject, w->arena);
    if (data != NULL) {
        data->first = w->data->first;
        data->count = w->data->count;
    }
    event.whole = whole;
    event.data = data;
    event.who = (struct sw_person_details){0};
    return event;
}

enum sw_refusal sw_registry_resolve(const struct sw_registry *r, struct sw_arena *arena,
                                    const struct sw_schema *schema, struct sw_envelope *event,
                                    struct sw_err *err)
{
    static bool (*const resolve[SW_ENTITIES])(struct rewrite *) = {
        [SW_EAREA] = resolve_area,     [SW_EHOUSEHOLD] = resolve_household,
        [SW_EPERSON] = resolve_person, [SW_ECADRE] = sw_resolve_cadre,
        [SW_ETEAM] = sw_resolve_duty,  [SW_EASSIGNMENT] = sw_resolve_duty,
        [SW_ESHIFT] = sw_resolve_shift};
    struct rewrite w = {
        .r = r, .arena = arena, .schema = schema, .in = event, .id = event->subject, .err = err};
    enum sw_entity entity;
    struct sw_str kind;

    if (!sw_json_is_true(event->whole, SW_BY_NAMES))
        return SW_ACCEPTED;
    sw_str_split(&w.id, '/', &kind);
    entity = sw_entity_named(kind);
    if (entity == SW_ENTITIES || resolve[entity] == NULL || w.id.n == 0)
        return SW_ACCEPTED;
    w.listed = sw_json_get(event->data, SW_STAFF_ROW);
    w.data = event->data != NULL ? copy_of(event->data, is_staff_row, arena)
                                 : SW_ARENA_NEW(arena, struct sw_json);
    if (!(sw_str_starts(event->type, SW_STR("registry.")) ? resolve[entity] : resolve_event)(&w))
        return SW_REFUSED_UNKNOWN_SUBJECT;
    *event = w.id.n == 0 ? (struct sw_envelope){0} : rewritten(&w, kind);
    return SW_ACCEPTED;
}

bool sw_registry_resolve_text(const struct sw_registry *r, struct sw_arena *arena,
                              const struct sw_schema *schema, struct sw_str *event)
{
    struct sw_envelope env;
    struct sw_err err;

    if (!sw_str_has(*event, SW_BY_NAMES))
        return true;
    if (sw_envelope_read(arena, *event, &env, &err) != SW_ACCEPTED ||
        sw_registry_resolve(r, arena, schema, &env, &err) != SW_ACCEPTED || env.whole == NULL)
        return false;
    *event = sw_event_text(env.whole, arena);
    return true;
}
