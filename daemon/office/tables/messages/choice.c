/* choice.c - decides which layouts take a message, and says why none does.
 *
 * A layout takes a message that has its topic or none, meets its `where:` and has its required
 * paths. Several layouts may each make their own event of one message. Of those that would make the
 * same, the best fit counts. A layout with `envelope:` takes every message of that format, and
 * passes over those that have no change of its table. */
#include "base/text/i18n.h"
#include "messages_internal.h"
#include <shouwang/base/mem.h>
#include <stdlib.h>

/* How far a layout has come with a message, from the worst to the best. */
enum progress { OTHER_FEED, OTHER_FORMAT, OTHER_TOPIC, UNSELECTED, LACKING, PASSED_OVER, TAKEN };

/* A layout, with what it has made of the current message. */
struct candidate {
    const struct sw_layout *layout;
    struct message_sheet *sheet;
    struct message_columns *columns;
    struct {
        bool has_taken, has_sequence;
    } ever; /* of all messages so far */
    enum progress progress;
    size_t topic; /* the length of its topic that the message's begins with */
    struct message_fit fit;
    struct sw_feed_rows rows;
    bool is_heartbeat;
};

struct sw_feed_reader {
    SW_ROWS(struct candidate) all;
    const struct sw_faulty_layout *faulty;
    /* The current message in each format of change data capture that has been tried. */
    struct unwrapped {
        bool is_tried, fits;
        struct cdc_message message;
    } as[CDC_FORMATS];
};

struct sw_feed_reader *sw_feed_reader_new(const struct sw_layouts *layouts)
{
    struct sw_feed_reader *r = sw_calloc(1, sizeof(*r));

    r->faulty = layouts->faulty;
    for (size_t i = 0; i < layouts->n; i++) {
        const struct sw_layout *l = layouts->layout[i];

        if (l->messages.is_given)
            *SW_ADD(r->all) =
                (struct candidate){.layout = l,
                                   .sheet = message_sheet_new(l),
                                   .columns = sw_calloc(1, sizeof(struct message_columns))};
    }
    return r;
}

void sw_feed_reader_free(struct sw_feed_reader *r)
{
    if (r == NULL)
        return;
    for (size_t i = 0; i < r->all.n; i++) {
        message_sheet_free(r->all.at[i].sheet);
        free(r->all.at[i].columns);
    }
    free(r->all.at);
    free(r);
}

/* ---- one layout --------------------------------------------------------------------------- */

/* Checks whether a topic suits the layout, and sets c->topic. Topics are prefixes, as in ZeroMQ. */
static bool match_topic(struct candidate *c, struct sw_str topic)
{
    const struct sw_layout_messages *wanted = &c->layout->messages;

    for (size_t i = 0; i < wanted->n_topics; i++) {
        if (sw_str_starts(topic, wanted->topic[i]) && wanted->topic[i].n > c->topic)
            c->topic = wanted->topic[i].n;
    }
    return c->topic > 0 || topic.n == 0 || wanted->n_topics == 0;
}

static bool shares_table(const struct sw_feed_reader *r, const struct sw_layout *l)
{
    for (size_t i = 0; i < r->all.n; i++) {
        const struct sw_layout *other = r->all.at[i].layout;

        if (other != l && other->messages.envelope == l->messages.envelope &&
            other->stream == l->stream && sw_str_eq(other->feed, l->feed) &&
            sw_str_eq(other->messages.table[0], l->messages.table[0]))
            return true;
    }
    return false;
}

/* Tries a layout with `envelope:`. Heartbeats and other tables have topics of their own. */
static enum progress try_changes(struct sw_feed_reader *r, struct candidate *c,
                                 const struct sw_feed_message *m, struct sw_arena *arena)
{
    const enum cdc_format format = c->layout->messages.envelope;
    struct unwrapped *u = &r->as[format];

    if (!u->is_tried)
        u->fits = cdc_unwrap(format, m->json, arena, &u->message);
    u->is_tried = true;
    if (!u->fits)
        return OTHER_FORMAT;
    c->is_heartbeat = u->message.is_heartbeat;
    if (match_topic(c, m->topic))
        message_changes_convert(&(struct message_capture){c->layout, c->sheet,
                                                          shares_table(r, c->layout), m->now,
                                                          c->columns},
                                &u->message, arena, &c->rows);
    return c->rows.first != NULL ? TAKEN : PASSED_OVER;
}

static enum progress try_layout(struct sw_feed_reader *r, struct candidate *c,
                                const struct sw_feed_message *m, struct sw_arena *arena)
{
    const struct sw_layout_messages *wanted = &c->layout->messages;
    struct message_row whole = {.json = m->json};
    struct message_rows rows = {0};

    if (m->feed.n > 0 && !sw_str_eq(c->layout->feed, m->feed))
        return OTHER_FEED;
    if (wanted->envelope != CDC_NONE)
        return try_changes(r, c, m, arena);
    if (!match_topic(c, m->topic))
        return OTHER_TOPIC;
    if (wanted->each.path.n == 0) {
        rows = (struct message_rows){.at = &whole, .n = 1};
    } else if (!message_each(&whole, wanted->each.path, arena, &rows)) {
        c->fit.lacks = wanted->each.label;
        return LACKING;
    }
    c->fit = message_sheet_convert(c->sheet, rows, m->now, arena, &c->rows);
    if (rows.n == 0)
        return TAKEN;
    if (c->fit.selected == 0)
        return UNSELECTED;
    return c->fit.lacking == c->fit.selected ? LACKING : TAKEN;
}

/* Reads the sender's sequence number, which also the messages that no layout takes use up. */
static void read_sequence(struct candidate *c, const struct sw_feed_message *m,
                          struct sw_feed_rows *out)
{
    const struct sw_layout_path *sequence = &c->layout->messages.sequence;
    const struct sw_str by = c->layout->messages.numbered_by.path;
    const struct message_row whole = {.json = m->json};
    const struct sw_json *value;

    if (c->progress == OTHER_FEED || sequence->path.n == 0 ||
        (out->sequence != 0 && c->progress != TAKEN))
        return;
    value = message_find(&whole, &whole, sequence->path);
    if (value == NULL || !sw_str_int(value->text, &out->sequence))
        return;
    c->ever.has_sequence = true;
    value = by.n == 0 ? NULL : message_find(&whole, &whole, by);
    out->counter = sw_str_is(by, "topic") && m->topic.n > 0 ? m->topic
                   : value != NULL && value->text.n > 0     ? value->text
                                                            : sequence->label;
}

/* ---- several layouts ---------------------------------------------------------------------- */

/* Checks whether two layouts would give a row the same id, so that one would undo the other. */
static bool are_rivals(const struct sw_layout *a, const struct sw_layout *b)
{
    bool is_same = a != b && a->messages.envelope == CDC_NONE && b->messages.envelope == CDC_NONE &&
                   a->stream == b->stream && a->n_keys == b->n_keys &&
                   sw_str_eq(a->messages.each.path, b->messages.each.path);

    for (size_t i = 0; is_same && i < a->n_keys; i++)
        is_same =
            sw_str_eq(a->column[a->key_column[i]].header[0], b->column[b->key_column[i]].header[0]);
    return is_same;
}

/* Returns a number above 0 if `a` suits the message better than `b`, and 0 for a tie. */
static int compare(const struct candidate *a, const struct candidate *b)
{
    const size_t of_a[] = {a->progress, a->topic, a->layout->messages.n_where, a->fit.paths};
    const size_t of_b[] = {b->progress, b->topic, b->layout->messages.n_where, b->fit.paths};

    for (size_t i = 0; i < SW_COUNTOF(of_a); i++) {
        if (of_a[i] != of_b[i])
            return of_a[i] > of_b[i] ? 1 : -1;
    }
    return 0;
}

/* Checks whether two layouts have converted different rows, as their `where:` may make them. */
static bool have_split_rows(const struct candidate *a, const struct candidate *b)
{
    return a->fit.unmet != NULL && b->fit.unmet != NULL;
}

static bool have_same_events(const struct candidate *a, const struct candidate *b)
{
    const struct sw_feed_row *x = a->rows.first;
    const struct sw_feed_row *y = b->rows.first;

    while (x != NULL && y != NULL && sw_str_eq(x->event, y->event)) {
        x = x->next;
        y = y->next;
    }
    return x == NULL && y == NULL;
}

/* Checks whether a layout's rows are left out for those of a rival. If neither fits better and
 * their events differ, its rows are refused instead. */
static bool yields(const struct sw_feed_reader *r, struct candidate *c, struct sw_arena *arena)
{
    const struct candidate *equal = NULL;

    for (const struct candidate *other = r->all.at; other < r->all.at + r->all.n; other++) {
        if (other->progress != TAKEN || !are_rivals(c->layout, other->layout) ||
            have_split_rows(c, other))
            continue;
        if (compare(other, c) > 0 || (compare(other, c) == 0 && other < c))
            return true;
        if (compare(other, c) == 0 && !have_same_events(c, other))
            equal = other;
    }
    for (struct sw_feed_row *row = c->rows.first; equal != NULL && row != NULL; row = row->next)
        row->why =
            sw_arena_printf(arena, _("the layout %.*s fits equally well; give each a where:"),
                            SW_STR_ARG(equal->layout->name));
    return false;
}

/* Checks whether a layout's rows count although they lack a path, so that the loss is reported: the
 * message is meant for it by its topic or values, and has some of its fields. */
static bool is_meant(const struct candidate *c)
{
    return c->progress == LACKING && c->fit.has_fields &&
           (c->topic > 0 || c->layout->messages.n_where > 0);
}

/* ---- no layout ---------------------------------------------------------------------------- */

static struct sw_str explain(const struct candidate *c, struct sw_arena *arena)
{
    const struct sw_layout *l = c->layout;

    if (c->progress == OTHER_FORMAT)
        return sw_arena_printf(
            arena, _("no layout takes this message; the nearest is %.*s, but its envelope is %s"),
            SW_STR_ARG(l->name), cdc_format_names[l->messages.envelope]);
    if (c->progress == OTHER_TOPIC)
        return sw_arena_printf(
            arena, _("no layout takes this message; the nearest is %.*s, but its topic is %.*s"),
            SW_STR_ARG(l->name), SW_STR_ARG(l->messages.topic[0]));
    if (c->progress == UNSELECTED)
        return sw_arena_printf(arena,
                               _("no layout takes this message; the nearest is %.*s, but %.*s does "
                                 "not meet its where:"),
                               SW_STR_ARG(l->name),
                               SW_STR_ARG(l->column[c->fit.unmet->column].label));
    return sw_arena_printf(
        arena, _("no layout takes this message; the nearest is %.*s, for which it lacks %.*s"),
        SW_STR_ARG(l->name), SW_STR_ARG(c->fit.lacks));
}

/* Checks whether `a` is nearer than `b` to a message that neither takes. */
static bool is_nearer(const struct candidate *a, const struct candidate *b)
{
    if ((a->fit.paths > 0) != (b->fit.paths > 0))
        return a->fit.paths > 0;
    if (a->progress != b->progress || a->topic != b->topic)
        return compare(a, b) > 0;
    return a->fit.paths > b->fit.paths;
}

/* Names the nearest layout. Its refused rows are returned too, since they may be an emergency. */
static void refuse(struct sw_feed_reader *r, const struct sw_feed_message *m,
                   struct sw_arena *arena, struct sw_feed_rows *out)
{
    const struct message_row whole = {.json = m->json};
    const struct candidate *nearest = NULL;

    for (struct candidate *c = r->all.at; c < SW_ARRAY_END(r->all.at, r->all.n); c++) {
        if (c->progress == OTHER_FEED)
            continue;
        if (c->progress < LACKING)
            c->fit.paths = message_sheet_count_paths(c->sheet, &whole);
        if (nearest == NULL || is_nearer(c, nearest))
            nearest = c;
    }
    if (nearest == NULL) {
        out->unfit =
            sw_arena_printf(arena, _("no layout takes the messages of %.*s"), SW_STR_ARG(m->feed));
        return;
    }
    out->unfit = explain(nearest, arena);
    if (nearest->fit.has_fields)
        sw_feed_rows_add(out, nearest->rows.first, nearest->rows.last);
}

/* Says why a layout passes over rows of the current message, or returns an empty text. */
static struct sw_str explain_skipped(const struct sw_feed_reader *r, const struct candidate *c,
                                     struct sw_arena *arena)
{
    const struct sw_layout *l = c->layout;
    const struct cdc_message *changes = &r->as[l->messages.envelope].message;

    if (c->progress == PASSED_OVER && changes->first != NULL)
        return sw_arena_printf(
            arena, _("%.*s reads the table %.*s, and takes nothing from a change of %.*s"),
            SW_STR_ARG(l->name), SW_STR_ARG(l->messages.table[0]),
            SW_STR_ARG(changes->first->table));
    if (c->progress == PASSED_OVER)
        return sw_str(_("the message changes no row"));
    if (c->progress == TAKEN && c->rows.skipped > 0)
        return sw_arena_printf(arena, _("skip: of %.*s holds"), SW_STR_ARG(l->name));
    return SW_STR("");
}

/* Checks whether the current message has a captured change of a table that a faulty layout names.
 */
static bool has_change_for(const struct sw_feed_reader *r, const struct sw_faulty_layout *l)
{
    for (const struct unwrapped *u = r->as; u < r->as + CDC_FORMATS; u++) {
        for (const struct cdc_change *c = u->fits ? u->message.first : NULL; c != NULL;
             c = c->next) {
            if (sw_faulty_layout_has(l, c->table))
                return true;
        }
    }
    return false;
}

/* Refuses a message that a faulty layout of its feed may be meant for, so that it is kept for a
 * retry: one that no layout takes, or one with a captured table that would be passed over. */
static void blame_faulty(const struct sw_feed_reader *r, const struct sw_feed_message *m,
                         enum progress best, struct sw_arena *arena, struct sw_feed_rows *out)
{
    const struct sw_faulty_layout *l = r->faulty;

    while (l != NULL && !((m->feed.n == 0 || sw_faulty_layout_has(l, m->feed)) &&
                          (best < PASSED_OVER || has_change_for(r, l))))
        l = l->next;
    if (l == NULL)
        return;
    out->skipped = 0;
    out->unfit = sw_arena_printf(
        arena, "%s%s%.*s",
        sw_arena_printf(arena, _("the layout %s may be meant for this, but is faulty"), l->name).p,
        out->unfit.n > 0 ? "; " : "", SW_STR_ARG(out->unfit));
}

static bool reports_cost(const struct sw_layout *l)
{
    for (uint32_t i = 0; l->stream != NULL && i < l->stream->n_fields; i++) {
        if (l->stream->fields[i].type == SW_FMONEY && !l->stream->fields[i].optional)
            return true;
    }
    return false;
}

/* Appends the rows of the layouts that report a cost, or those of the others. Costs come last, so
 * that a loss joins the alert for its collapse and sends no text before it. */
static void append_rows(struct sw_feed_reader *r, bool are_costs, struct sw_arena *arena,
                        struct sw_feed_rows *out)
{
    for (struct candidate *c = r->all.at; c < SW_ARRAY_END(r->all.at, r->all.n); c++) {
        if ((c->progress == TAKEN || is_meant(c)) && reports_cost(c->layout) == are_costs &&
            !yields(r, c, arena))
            sw_feed_rows_append(out, &c->rows);
    }
}

void sw_feed_reader_read(struct sw_feed_reader *r, const struct sw_feed_message *m,
                         struct sw_arena *arena, struct sw_feed_rows *out)
{
    struct candidate *const end = SW_ARRAY_END(r->all.at, r->all.n);
    const struct candidate *alive = NULL;
    enum progress best = OTHER_FEED;

    *out = (struct sw_feed_rows){0};
    memset(r->as, 0, sizeof(r->as));
    for (struct candidate *c = r->all.at; c < end; c++) {
        *c = (struct candidate){
            .layout = c->layout, .sheet = c->sheet, .columns = c->columns, .ever = c->ever};
        c->progress = try_layout(r, c, m, arena);
        best = c->progress > best ? c->progress : best;
        c->ever.has_taken |= c->progress == TAKEN;
        alive = c->is_heartbeat ? c : alive;
        read_sequence(c, m, out);
    }
    for (const struct candidate *c = r->all.at; c < end && out->key.n == 0; c++) {
        if (c->progress == best && best != OTHER_FEED)
            out->key =
                message_sheet_key_text(c->sheet, &(struct message_row){.json = m->json}, arena);
    }
    if (best < PASSED_OVER) {
        refuse(r, m, arena, out);
        blame_faulty(r, m, best, arena, out);
        return;
    }
    if (alive != NULL)
        message_heartbeat(alive->layout, arena, out);
    else
        out->skipped = best == PASSED_OVER;
    append_rows(r, false, arena, out);
    append_rows(r, true, arena, out);
    for (const struct candidate *c = r->all.at; c < end; c++) {
        if (c->progress == best && out->skipped > 0 && out->why_skipped.n == 0)
            out->why_skipped = explain_skipped(r, c, arena);
    }
    if (best == PASSED_OVER)
        blame_faulty(r, m, best, arena, out);
}

void sw_feed_reader_put_unfound(const struct sw_feed_reader *r, struct sw_buf *out)
{
    struct sw_buf list = {0};

    for (const struct candidate *c = r->all.at; c < SW_ARRAY_END(r->all.at, r->all.n); c++) {
        sw_buf_clear(&list);
        if (!c->ever.has_sequence)
            sw_buf_str(&list, c->layout->messages.sequence.label);
        message_sheet_put_unfound(c->sheet, &list);
        if (c->ever.has_taken && list.n > 0)
            sw_buf_printf(out, _("no message has these paths of the layout %.*s: %s\n"),
                          SW_STR_ARG(c->layout->name), list.p);
    }
    sw_buf_free(&list);
}
