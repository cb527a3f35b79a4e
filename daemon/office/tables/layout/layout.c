/* layout.c - loads rules/feeds/NAME.yaml, which maps the columns of a table to events.
 *
 * The whole layout is checked against the schema at load time, so any later error in a row is due
 * to the row's content. */
#include "base/os/file.h"
#include "base/text/i18n.h"
#include "base/text/utf8.h"
#include "base/text/written_time.h"
#include "core/rules/folder.h"
#include "layout_internal.h"
#include "office/tables/table_internal.h"
#include <fnmatch.h>
#include <shouwang/base/mem.h>
#include <shouwang/model/event.h>
#include <stdlib.h>
#include <strings.h>

enum { FULL_WIDTH = 0xff01 - '!' };

/* ---- texts -------------------------------------------------------------------------------- */

/* Writes the character at the offset *at in its normal form, and moves *at behind it. Returns the
 * number of bytes, which is 0 for a blank. */
static inline size_t normalise_next(struct sw_str text, size_t *at, char out[4])
{
    int32_t c = (unsigned char)text.p[*at];

    if (c > ' ' && c <= '~') {
        ++*at;
    } else {
        c = sw_utf8_next(text, at);
        if (c < 0 || sw_utf8_is_blank(c))
            return 0;
        if (c < FULL_WIDTH + '!' || c > FULL_WIDTH + '~')
            return sw_utf8_put(out, (uint32_t)c);
        c -= FULL_WIDTH;
    }
    out[0] = (char)(c >= 'A' && c <= 'Z' ? c + 'a' - 'A' : c);
    return 1;
}

struct sw_str sw_layout_normalise(struct sw_arena *arena, struct sw_str text)
{
    char *out = sw_arena_alloc(arena, text.n + 4);
    size_t n = 0;

    for (size_t at = 0; at < text.n;)
        n += normalise_next(text, &at, out + n);
    out[n] = '\0';
    return (struct sw_str){out, n};
}

size_t sw_layout_begins_with(struct sw_str plain, struct sw_str word)
{
    size_t length = 0;

    for (size_t at = 0; at < word.n;) {
        char bytes[4];
        const size_t n = normalise_next(word, &at, bytes);

        for (size_t i = 0; i < n; i++) {
            if (length == plain.n || plain.p[length++] != bytes[i])
                return 0;
        }
    }
    return length;
}

bool sw_layout_matches(struct sw_str pattern, struct sw_str text)
{
    struct sw_str part;
    bool is_first = true;

    while (pattern.n > 0 && memchr(pattern.p, '*', pattern.n) != NULL) {
        const char *at;

        sw_str_split(&pattern, '*', &part);
        at = part.n == 0 || text.n == 0 ? text.p : memmem(text.p, text.n, part.p, part.n);
        if (part.n > text.n || (part.n > 0 && (at == NULL || (is_first && at != text.p))))
            return false;
        if (part.n > 0)
            text = sw_str_sub(text, (size_t)(at - text.p) + part.n, text.n);
        is_first = false;
    }
    return is_first ? sw_str_eq(pattern, text) : sw_str_ends(text, pattern);
}

/* Reads a YAML string or list of strings into an array in the layout's arena, and stores their
 * count in *n. If `plain` is set, each string is passed through sw_layout_normalise(). Returns NULL
 * if `y` is NULL or an empty list. */
static struct sw_str *texts_of(struct layout_loader *r, const struct sw_yaml *y, bool plain,
                               size_t *n)
{
    const struct sw_yaml *v = y == NULL ? NULL : y->kind == SW_YLIST ? y->first : y;
    struct sw_str *out;

    *n = 0;
    if (v == NULL)
        return NULL;
    out = SW_ARENA_ARRAY(&r->l->arena, struct sw_str, y->kind == SW_YLIST ? y->count : 1);
    for (; v != NULL; v = y->kind == SW_YLIST ? v->next : NULL)
        out[(*n)++] = plain ? sw_layout_normalise(&r->l->arena, v->text) : v->text;
    return out;
}

/* ---- columns ------------------------------------------------------------------------------ */

struct sw_layout_column *layout_add_column(struct layout_loader *r, const struct sw_yaml *header)
{
    struct sw_layout_column *c = &r->l->column[r->l->n_columns];

    if (r->l->n_columns == SW_LAYOUT_COLUMNS) {
        sw_diag_add(r->diag, SW_ERROR, header->at, _("more than %d columns"), SW_LAYOUT_COLUMNS);
        return c - 1;
    }
    *c = (struct sw_layout_column){.required = true};
    c->header = texts_of(r, header, true, &c->n_headers);
    c->bare = SW_ARENA_ARRAY(&r->l->arena, struct sw_str, c->n_headers + 1);
    for (size_t i = 0; i < c->n_headers; i++)
        c->bare[i] = table_bare_title(c->header[i]);
    if (c->n_headers > 0)
        c->label = header->kind == SW_YLIST ? header->first->text : header->text;
    else
        sw_diag_add(r->diag, SW_ERROR, header->at, _("a column needs at least one title"));
    r->l->n_columns++;
    return c;
}

static size_t column_of(struct layout_loader *r, const struct sw_yaml *header)
{
    if (header == NULL)
        return SIZE_MAX;
    return (size_t)(layout_add_column(r, header) - r->l->column);
}

static size_t optional_column_of(struct layout_loader *r, const struct sw_yaml *header)
{
    size_t c = column_of(r, header);

    if (c != SIZE_MAX)
        r->l->column[c].required = false;
    return c;
}

static void read_subject(struct layout_loader *r, const struct sw_yaml *map)
{
    /* The keys that can name a row's subject, in the order of enum sw_layout_subject. */
    static const char *const names[] = {"idno", "person", "household", "area"};
    bool by_area = r->l->stream->scope == SW_AREA;

    for (size_t i = 0; i < SW_COUNTOF(names); i++) {
        const struct sw_yaml *y = sw_yaml_get(map, names[i]);

        if (y == NULL)
            continue;
        r->l->subject = (enum sw_layout_subject)i;
        r->l->subject_column = column_of(r, y);
        if (by_area != (i == SW_BY_AREA) || (r->l->stream->scope == SW_PERSON && i > SW_BY_PERSON))
            sw_diag_add(r->diag, SW_ERROR, y->key_at, _("%.*s happens to %s"),
                        SW_STR_ARG(r->l->stream->name),
                        by_area ? _("an area: subject: {area: …}")
                        : r->l->stream->scope == SW_HOUSEHOLD
                            ? _("a person or a household")
                            : _("a person: subject: {person: …}"));
    }
}

/* Reads `who:`, the optional columns with the person's name, date of birth and village. */
static void read_who(struct layout_loader *r, const struct sw_yaml *map)
{
    /* The keys under a layout's `who:`, in the order of enum sw_layout_who. */
    static const char *const names[] = {"name", "birth", "area"};

    for (size_t i = 0; i < SW_COUNTOF(names); i++)
        r->l->who_column[i] = optional_column_of(r, sw_yaml_get(map, names[i]));
    if (map != NULL && r->l->subject > SW_BY_PERSON)
        sw_diag_add(r->diag, SW_ERROR, map->key_at,
                    _("who: is for rows about a person: subject: {idno: …} or {person: …}"));
}

/* Reads `key:`, the columns that together identify a row. A title that matches a column already
 * read refers to that column; any other adds a column. */
static void read_key(struct layout_loader *r, const struct sw_yaml *list)
{
    for (const struct sw_yaml *y = list == NULL ? NULL : list->first; y != NULL; y = y->next) {
        struct sw_str title =
            y->kind == SW_YSCALAR ? sw_layout_normalise(&r->l->arena, y->text) : SW_STR("");
        size_t found = SIZE_MAX;

        for (size_t i = 0; i < r->l->n_columns && title.n > 0; i++) {
            for (size_t k = 0; k < r->l->column[i].n_headers; k++) {
                if (sw_str_eq(r->l->column[i].header[k], title))
                    found = i;
            }
        }
        if (found == SIZE_MAX)
            found = column_of(r, y);
        r->l->column[found].required |= found != r->l->time_column;
        r->l->key_column[r->l->n_keys++] = found;
    }
}

/* ---- conditions and roles ----------------------------------------------------------------- */

static struct sw_layout_condition read_condition(struct layout_loader *r, const struct sw_yaml *map,
                                                 size_t column)
{
    const struct sw_yaml *is = sw_yaml_get(map, "is");
    struct sw_layout_condition c = {.column = column, .is_negated = is == NULL};

    c.word = texts_of(r, is != NULL ? is : sw_yaml_get(map, "is_not"), true, &c.n_words);
    c.other = texts_of(r, sw_yaml_get(map, "others"), true, &c.n_others);
    return c;
}

/* Reads a condition or a list of them, which may be NULL, and stores their number in *n. */
static struct sw_layout_condition *read_conditions(struct layout_loader *r,
                                                   const struct sw_yaml *list, size_t *n)
{
    struct sw_layout_condition *c;

    if (list == NULL)
        return NULL;
    c = SW_ARENA_ARRAY(&r->l->arena, struct sw_layout_condition, list->count + 1);
    for (const struct sw_yaml *y = list->kind == SW_YLIST ? list->first : list; y != NULL;
         y = y == list ? NULL : y->next)
        c[(*n)++] = read_condition(r, y, optional_column_of(r, sw_yaml_get(y, "header")));
    return c;
}

static struct sw_layout_path path_of(struct layout_loader *r, const struct sw_yaml *y)
{
    if (y == NULL)
        return (struct sw_layout_path){0};
    return (struct sw_layout_path){sw_layout_normalise(&r->l->arena, y->text), y->text};
}

static void read_messages(struct layout_loader *r, const struct sw_yaml *map)
{
    const struct sw_yaml *envelope = sw_yaml_get(map, "envelope");
    const struct sw_yaml *isostring = sw_yaml_get(map, "isostring");
    struct sw_layout_messages *m = &r->l->messages;

    m->topic = texts_of(r, sw_yaml_get(map, "topic"), false, &m->n_topics);
    m->where = read_conditions(r, sw_yaml_get(map, "where"), &m->n_where);
    m->each = path_of(r, sw_yaml_get(map, "each"));
    m->sequence = path_of(r, sw_yaml_get(map, "sequence"));
    m->numbered_by = path_of(r, sw_yaml_get(map, "numbered_by"));
    m->table = texts_of(r, sw_yaml_get(map, "table"), true, &m->n_tables);
    m->is_isostring = isostring != NULL && sw_str_is(isostring->text, "true");
    while (envelope != NULL && !sw_str_is(envelope->text, cdc_format_names[m->envelope]))
        m->envelope++;
    if (map != NULL &&
        (envelope != NULL ? m->n_tables == 0 || m->each.path.n > 0 : m->n_tables > 0))
        sw_diag_add(r->diag, SW_ERROR, map->key_at,
                    _("envelope: and table: go together, and without each:"));
    for (size_t i = 0; i < r->l->n_columns && map != NULL; i++) {
        if (r->l->column[i].needs_unit)
            sw_diag_add(r->diag, SW_ERROR, map->key_at,
                        _("a message cannot be asked for its unit; give %.*s a unit:"),
                        SW_STR_ARG(r->l->column[i].label));
    }
}

static void read_roles(struct layout_loader *r, const struct sw_yaml *list)
{
    struct sw_layout *l = r->l;

    if (list == NULL)
        return;
    l->role = SW_ARENA_ARRAY(&l->arena, struct sw_layout_role, list->count + 1);
    for (const struct sw_yaml *y = list->first; y != NULL; y = y->next) {
        struct sw_layout_role *role = &l->role[l->n_roles++];

        role->titles = read_condition(r, y, optional_column_of(r, sw_yaml_get(y, "header")));
        role->english = role->role = sw_yaml_get(y, "role")->text;
        for (const struct sw_yaml *w = sw_yaml_get(y, "is")->first; w != NULL; w = w->next) {
            if (w->text.n > 0 && w->text.p[0] >= 'a' && w->text.p[0] <= 'z')
                role->english = w->text;
        }
        while (!sw_str_is(sw_yaml_get(y, "of")->text, layout_levels[role->level]))
            role->level++;
    }
}

/* ---- fields ------------------------------------------------------------------------------- */

/* Checks that each required field of the event has a column. The field `person` needs none if the
 * row's subject is a person. */
static void check_fields(struct layout_loader *r, const struct sw_yaml *at)
{
    const struct sw_stream *st = r->l->stream;

    for (uint32_t i = 0; i < st->n_fields; i++) {
        const struct sw_field *f = &st->fields[i];
        bool found = f->optional || (f->type == SW_FPERSON && sw_str_is(f->name, "person") &&
                                     r->l->subject <= SW_BY_PERSON);

        for (size_t c = 0; c < r->l->n_columns && !found; c++)
            found = r->l->column[c].field == f;
        if (!found)
            sw_diag_add(r->diag, SW_ERROR, at->at, _("%.*s needs the field %.*s: name its column"),
                        SW_STR_ARG(st->name), SW_STR_ARG(f->name));
    }
}

/* ---- the whole layout --------------------------------------------------------------------- */

static bool find_stream(struct layout_loader *r, const struct sw_yaml *root, struct sw_str event)
{
    const struct sw_yaml *feed = sw_yaml_get(root, "feed");

    r->l->stream = sw_schema_stream(r->l->schema, event);
    if (r->l->stream == NULL) {
        sw_diag_add(r->diag, SW_ERROR, sw_yaml_at(root, "event"),
                    _("no event type %.*s in the schema"), SW_STR_ARG(event));
        return false;
    }
    if (r->l->stream->of_engine) {
        sw_diag_add(r->diag, SW_ERROR, sw_yaml_at(root, "event"),
                    _("events of type %.*s are made by this service alone"), SW_STR_ARG(event));
        return false;
    }
    if (!sw_str_eq(r->l->stream->feed, r->l->feed) && !r->l->messages.is_given)
        sw_diag_add(r->diag, SW_WARNING, feed->at, _("schema.yaml has %.*s from %.*s"),
                    SW_STR_ARG(event), SW_STR_ARG(r->l->stream->feed));
    return true;
}

/* Checks the layout key `y` (reverses, cancelled or refunds), which may be NULL. For a row to name
 * another, the key must have exactly one column and the event type no `replaces:`. A cancelled row
 * is about its own key, and needs neither. */
static void check_retracting(struct layout_loader *r, const struct sw_yaml *y)
{
    const bool names_another = y != NULL && !sw_str_is(y->key, "cancelled");

    if (y != NULL && (r->l->n_keys == 0 || (r->l->n_keys > 1 && names_another)))
        sw_diag_add(r->diag, SW_ERROR, y->key_at, _("%.*s: goes with a key of exactly one column"),
                    SW_STR_ARG(y->key));
    if (names_another && r->l->stream->replaces != SW_REPLACES_NONE)
        sw_diag_add(r->diag, SW_ERROR, y->key_at,
                    _("%.*s: rows of %.*s are corrected by a newer list"), SW_STR_ARG(y->key),
                    SW_STR_ARG(r->l->stream->name));
}

/* Reads a layout's `stated:`, the column with the date on which the table was drawn up. Also checks
 * the layout if the event type has `replaces:` in the schema, meaning that a newer row supersedes
 * an older one: the layout then needs a key to match rows across tables. */
static void read_stated(struct layout_loader *r, const struct sw_yaml *root)
{
    const struct sw_yaml *y = sw_yaml_get(root, "stated");

    /* The column is optional, because the option --as-of can supply the date. */
    r->l->stated_column = optional_column_of(r, y);
    if (r->l->stream->replaces == SW_REPLACES_NONE) {
        if (y != NULL && !r->l->messages.is_given)
            sw_diag_add(
                r->diag, SW_ERROR, y->key_at,
                _("stated: is for events with replaces: in schema.yaml; rows of %.*s add up"),
                SW_STR_ARG(r->l->stream->name));
        return;
    }
    if (r->l->n_keys == 0)
        sw_diag_add(
            r->diag, SW_ERROR, root->at,
            _("key: names the columns by which a row is found again in the next list, since "
              "%.*s replaces"),
            SW_STR_ARG(r->l->stream->name));
}

static void read_events(struct layout_loader *r, const struct sw_yaml *root)
{
    struct sw_layout *l = r->l;

    l->time_column = (l->is_undated ? optional_column_of : column_of)(r, sw_yaml_get(root, "time"));
    if (l->time_column == SIZE_MAX)
        sw_diag_add(r->diag, SW_ERROR, root->at, _("time: must name the column with the date"));
    layout_read_fields(r, sw_yaml_get(root, "fields"), l->stream->fields, l->stream->n_fields);
    read_key(r, sw_yaml_get(root, "key"));
    l->reverses_column = optional_column_of(r, sw_yaml_get(root, "reverses"));
    check_retracting(r, sw_yaml_get(root, "reverses"));
    check_retracting(r, sw_yaml_get(root, "cancelled"));
    check_retracting(r, l->has_refunds ? sw_yaml_get(root, "refunds") : NULL);
    read_stated(r, root);
    check_fields(r, root);
    read_messages(r, sw_yaml_get(root, "messages"));
}

static void read_residents(struct layout_loader *r, const struct sw_yaml *root)
{
    struct sw_layout *l = r->l;
    const struct sw_schema *s = l->schema;
    size_t first;

    if (l->subject != SW_BY_HOUSEHOLD)
        sw_diag_add(r->diag, SW_ERROR, root->at,
                    _("a table of residents needs subject: {household: …}"));
    if (l->place_column[SW_AT_VILLAGE] != SIZE_MAX)
        l->column[l->place_column[SW_AT_VILLAGE]].required = true;
    l->member_column = optional_column_of(r, sw_yaml_get(root, "member"));
    l->head = read_conditions(r, sw_yaml_get(root, "head"), &l->n_head);
    layout_read_fields(r, sw_yaml_get(root, "fields"), s->household_fields, s->n_household_fields);
    first = l->n_columns;
    layout_read_fields(r, sw_yaml_get(root, "members"), s->person_fields, s->n_person_fields);
    while (first < l->n_columns)
        l->column[first++].is_of_member = true;
}

static void read_staff(struct layout_loader *r, const struct sw_yaml *root)
{
    const struct sw_yaml *map = sw_yaml_get(root, "staff");

    if (map == NULL)
        sw_diag_add(r->diag, SW_ERROR, root->at,
                    _("a staff list needs staff: {name: …, phone: …}"));
    for (size_t i = 0; i < SW_STAFF_COLUMNS; i++)
        r->l->staff_column[i] = (i <= SW_STAFF_PHONE ? column_of : optional_column_of)(
            r, sw_yaml_get(map, layout_staff_keys[i]));
    r->l->subject_column = r->l->staff_column[SW_STAFF_PHONE];
    read_roles(r, sw_yaml_get(root, "roles"));
}

static void read_shifts(struct layout_loader *r, const struct sw_yaml *list)
{
    struct sw_layout_roster *roster = &r->l->roster;

    if (list == NULL)
        return;
    roster->shift = SW_ARENA_ARRAY(&r->l->arena, struct sw_layout_word, list->count + 1);
    for (const struct sw_yaml *y = list->first; y != NULL; y = y->next) {
        const struct sw_yaml *hours = sw_yaml_get(y, "hours");
        struct sw_written_time from = {0}, until = {0};

        if (!sw_written_time_read(hours->text, &from, &until) || !from.has_time || !until.has_time)
            sw_diag_add(r->diag, SW_ERROR, hours->at, _("hours such as 18:00-08:00 are expected"));
        roster->shift[roster->n_shifts++] = (struct sw_layout_word){
            sw_layout_normalise(&r->l->arena, sw_yaml_get(y, "is")->text), hours->text};
    }
}

static void read_roster(struct layout_loader *r, const struct sw_yaml *root)
{
    const struct sw_yaml *map = sw_yaml_get(root, "roster");
    struct sw_layout_roster *roster = &r->l->roster;

    if (map == NULL)
        sw_diag_add(r->diag, SW_ERROR, root->at,
                    _("a duty roster needs roster: {cadres: …, date: …}"));
    for (size_t i = 0; i < SW_DUTY_COLUMNS; i++)
        roster->column[i] = (i == SW_DUTY_CADRES ? column_of : optional_column_of)(
            r, sw_yaml_get(map, layout_duty_keys[i]));
    r->l->subject_column = roster->column[SW_DUTY_CADRES];
    roster->phone = texts_of(r, sw_yaml_get(map, "phone"), true, &roster->n_phones);
    roster->county = texts_of(r, sw_yaml_get(map, "county"), true, &roster->n_county);
    read_shifts(r, sw_yaml_get(map, "shifts"));
}

/* Adds an error for each key that has no meaning in this kind of layout. */
static void check_kind(struct layout_loader *r, const struct sw_yaml *root)
{
    static const char *const foreign[] = {
        [SW_LAYOUT_EVENTS] = " member members head staff roles roster ",
        [SW_LAYOUT_RESIDENTS] =
            " who time undated stated key reverses refunds batch staff roles roster messages ",
        [SW_LAYOUT_STAFF] = (" subject who time undated stated key reverses refunds cancelled "
                             "batch fields member members head roster messages "),
        [SW_LAYOUT_ROSTER] = (" subject who time undated stated key reverses refunds cancelled "
                              "batch fields member members head staff roles messages ")};

    for (const struct sw_yaml *y = root->first; y != NULL; y = y->next) {
        if (strstr(foreign[r->l->kind],
                   sw_arena_printf(&r->l->arena, " %.*s ", SW_STR_ARG(y->key)).p) != NULL)
            sw_diag_add(r->diag, SW_ERROR, y->key_at, _("%.*s: does not apply here"),
                        SW_STR_ARG(y->key));
    }
}

static void read_all(struct layout_loader *r, const struct sw_yaml *root)
{
    static void (*const read_kind[])(struct layout_loader *, const struct sw_yaml *) = {
        [SW_LAYOUT_EVENTS] = read_events,
        [SW_LAYOUT_RESIDENTS] = read_residents,
        [SW_LAYOUT_STAFF] = read_staff,
        [SW_LAYOUT_ROSTER] = read_roster};
    const struct sw_yaml *needs = sw_yaml_get(root, "needs");
    struct layout_file file = {.header_rows = 1};
    struct sw_layout *l = r->l;

    if (!sw_keys_read(&sw_layout_keys, root, &file, r->diag))
        return;
    l->feed = file.feed;
    l->owner = file.owner;
    l->header_rows = file.header_rows;
    l->charset = sw_charset_of_key(root);
    l->batch = file.batch;
    l->has_refunds = file.refunds;
    l->is_undated = file.undated;
    l->has_months = file.months;
    l->messages.is_given = sw_yaml_get(root, "messages") != NULL;
    l->kind = sw_str_is(file.event, LAYOUT_RESIDENTS) ? SW_LAYOUT_RESIDENTS
              : sw_str_is(file.event, LAYOUT_STAFF)   ? SW_LAYOUT_STAFF
              : sw_str_is(file.event, LAYOUT_ROSTER)  ? SW_LAYOUT_ROSTER
                                                      : SW_LAYOUT_EVENTS;
    l->stream = &l->schema->streams[SW_FACTS];
    if (l->kind == SW_LAYOUT_EVENTS && !find_stream(r, root, file.event))
        return;
    check_kind(r, root);
    read_subject(r, sw_yaml_get(root, "subject"));
    read_who(r, sw_yaml_get(root, "who"));
    for (size_t i = 0; i < SW_PLACE_LEVELS; i++)
        l->place_column[i] =
            optional_column_of(r, sw_yaml_get(sw_yaml_get(root, "place"), layout_levels[i]));
    read_kind[l->kind](r, root);
    for (const struct sw_yaml *y = needs == NULL ? NULL : needs->first; y != NULL; y = y->next)
        layout_add_column(r, y)->is_needed = true;
    l->marker_column = optional_column_of(r, sw_yaml_get(root, "recognised_by"));
    l->cancelled = read_conditions(r, sw_yaml_get(root, "cancelled"), &l->n_cancelled);
    l->skip = read_conditions(r, sw_yaml_get(root, "skip"), &l->n_skip);
    layout_read_status(r, root);
    l->ignore = texts_of(r, sw_yaml_get(root, "ignore"), true, &l->n_ignore);
    l->watch = texts_of(r, sw_yaml_get(root, "watch"), true, &l->n_watch);
    l->watch_unless = texts_of(r, sw_yaml_get(root, "watch_unless"), true, &l->n_watch_unless);
    l->ended = texts_of(r, sw_yaml_get(root, "ended"), true, &l->n_ended);
    l->footer = texts_of(r, sw_yaml_get(root, "footer"), true, &l->n_footer);
    l->blank = texts_of(r, sw_yaml_get(root, "blank"), true, &l->n_blank);
    l->file = texts_of(r, sw_yaml_get(root, "files"), false, &l->n_files);
}

static struct sw_layout *finish(struct layout_loader *r, const struct sw_yaml *root, size_t errors)
{
    if (root != NULL)
        read_all(r, root);
    if (root != NULL && r->diag->errors == errors)
        return r->l;
    sw_layout_free(r->l);
    return NULL;
}

static struct layout_loader begin(struct sw_str path, const struct sw_schema *schema,
                                  struct sw_diag *diag)
{
    struct sw_layout *l = sw_calloc(1, sizeof(*l));

    l->schema = schema;
    l->path = sw_arena_str(&l->arena, path);
    l->name = sw_str(sw_file_name(l->path.p));
    if (l->name.n > strlen(".yaml"))
        sw_str_drop_end(&l->name, ".yaml");
    l->subject_column = l->time_column = l->reverses_column = l->stated_column = SIZE_MAX;
    l->member_column = l->marker_column = l->status_column = SIZE_MAX;
    return (struct layout_loader){l, diag};
}

struct sw_layout *sw_layout_parse(struct sw_str file, struct sw_str text,
                                  const struct sw_schema *schema, struct sw_diag *diag)
{
    struct layout_loader r = begin(file, schema, diag);
    size_t errors = diag->errors;

    return finish(&r, sw_yaml_parse(&r.l->arena, file, text, diag), errors);
}

void sw_layout_free(struct sw_layout *l)
{
    if (l == NULL)
        return;
    sw_arena_free(&l->arena);
    free(l);
}

/* ---- a folder of layouts ------------------------------------------------------------------ */

static void add_faulty(struct sw_layouts *all, struct sw_str file, struct sw_str text)
{
    struct sw_faulty_layout **last = &all->faulty;
    struct sw_str name = file;

    while (file.n > 0)
        sw_str_split(&file, '/', &name);
    sw_str_drop_end(&name, ".yaml");
    while (*last != NULL)
        last = &(*last)->next;
    *last = sw_malloc(sizeof(**last));
    **last = (struct sw_faulty_layout){.name = sw_str_dup(name), .text = sw_str_dup(text)};
}

void sw_layouts_add(struct sw_layouts *all, struct sw_str file, struct sw_str text,
                    const struct sw_schema *schema, struct sw_diag *diag)
{
    struct sw_layout *l = sw_layout_parse(file, text, schema, diag);

    if (l == NULL) {
        add_faulty(all, file, text);
        return;
    }
    all->layout = sw_realloc(all->layout, (all->n + 1) * sizeof(struct sw_layout *));
    all->layout[all->n++] = l;
}

static void add_file(struct sw_layouts *all, const char *path, const struct sw_schema *schema,
                     struct sw_diag *diag)
{
    struct sw_buf text = {0};
    struct sw_err err;

    /* Opening a pipe would wait for ever. */
    if (!sw_file_is_regular(path))
        sw_fail(&err, SW_EINVALID, _("%s: no ordinary file, but a pipe, socket or device"), path);
    else if ((err.code = sw_layout_file_read(path, &text, &err)) == SW_OK)
        sw_layouts_add(all, sw_str(path), sw_buf_view(&text), schema, diag);
    if (err.code != SW_OK) {
        sw_diag_add(diag, SW_ERROR, (struct sw_place){.file = sw_str(path)}, "%s", err.text);
        add_faulty(all, sw_str(path), sw_buf_view(&text));
    }
    sw_buf_free(&text);
}

bool sw_layouts_load(const char *folder, const struct sw_schema *schema, struct sw_layouts *out,
                     struct sw_diag *diag)
{
    struct sw_buf dir = {0};
    size_t errors = diag->errors;
    struct sw_err err;
    char **paths;
    size_t n;

    *out = (struct sw_layouts){0};
    sw_buf_printf(&dir, "%s/feeds", folder);
    if (sw_file_list(dir.p, ".yaml", &paths, &n, &err) != SW_OK) {
        sw_diag_add(diag, SW_ERROR, (struct sw_place){.file = sw_buf_view(&dir)}, "%s", err.text);
        n = 0;
    }
    for (size_t i = 0; i < n; i++)
        add_file(out, paths[i], schema, diag);
    sw_file_list_free(paths, n);
    sw_buf_free(&dir);
    return diag->errors == errors;
}

void sw_layouts_free(struct sw_layouts *all)
{
    for (size_t i = 0; i < all->n; i++)
        sw_layout_free(all->layout[i]);
    free(all->layout);
    for (struct sw_faulty_layout *l = all->faulty, *next; l != NULL; l = next) {
        next = l->next;
        free(l->name);
        free(l->text);
        free(l);
    }
    *all = (struct sw_layouts){0};
}

/* Returns the next Chinese character of a name that is no part of a date, or 0 at its end. */
static int32_t next_of_title(struct sw_str name, size_t *at)
{
    enum { FIRST = 0x4e00, LAST = 0x9fff, YEAR = 0x5e74, MONTH = 0x6708, DAY = 0x65e5 };

    while (*at < name.n) {
        const int32_t c = sw_utf8_next(name, at);

        if (c >= FIRST && c <= LAST && c != YEAR && c != MONTH && c != DAY)
            return c;
    }
    return 0;
}

/* Checks whether two names have the same Chinese words, such as 特困名单 and 3月特困名单(1).xls. */
static bool have_same_title(struct sw_str a, struct sw_str b)
{
    size_t in_a = 0;
    size_t in_b = 0;

    for (size_t n = 0;; n++) {
        const int32_t c = next_of_title(a, &in_a);

        if (c != next_of_title(b, &in_b))
            return false;
        if (c == 0)
            return n > 0;
    }
}

/* Checks whether a file name matches one of the layout's `files:` patterns. A workbook also matches
 * the patterns for CSV files, so bills*.csv covers bills-03.xlsx. */
bool sw_layout_is_for(const struct sw_layout *l, const char *file)
{
    const char *point = strrchr(file, '.');
    struct sw_buf csv = {0};
    bool found = l->is_saved && have_same_title(l->name, sw_str(file));

    if (point != NULL && strncasecmp(point, ".xls", 4) == 0)
        sw_buf_printf(&csv, "%.*s.csv", (int)(point - file), file);
    for (size_t i = 0; i < l->n_files && !found; i++)
        found = fnmatch(l->file[i].p, file, 0) == 0 ||
                (csv.n > 0 && fnmatch(l->file[i].p, csv.p, 0) == 0);
    sw_buf_free(&csv);
    return found;
}

/* ---- faulty layouts ----------------------------------------------------------------------- */

bool sw_faulty_layout_has(const struct sw_faulty_layout *l, struct sw_str word)
{
    char *wanted = sw_str_dup(word);
    const bool has = word.n > 0 && strcasestr(l->text, wanted) != NULL;

    free(wanted);
    return has;
}

bool sw_faulty_layout_is_for(const struct sw_faulty_layout *l, const char *file)
{
    static const char key[] = "files:";
    const char *line = strstr(l->text, key);
    struct sw_str pattern = {line == NULL ? "" : line + strlen(key), 0};
    struct sw_layout as_layout = {
        .name = sw_str(l->name), .is_saved = true, .file = &pattern, .n_files = 0};
    bool is_for = sw_layout_is_for(&as_layout, file);

    as_layout.n_files = 1;
    for (const char *at = pattern.p; !is_for && *at != '\0' && *at != '\n' && *at != '#';) {
        const size_t n = strcspn(at, " [],\"'\r\n");
        char *one = sw_str_dup((struct sw_str){at, n});

        pattern = sw_str(one);
        is_for = sw_layout_is_for(&as_layout, file);
        free(one);
        at += n > 0 ? n : 1;
    }
    return is_for;
}
