/* logged_event.c - the events that have been accepted, as the log has them. The log also has
 * commands and audit records, which are left to `audit list` and its permission. */
#include "api/ids.h"
#include "api/output/local_time.h"
#include "base/text/scan.h"
#include "office/feeds/feeds_internal.h"
#include "service/store/cursor.h"

enum { BATCH_ROWS = 500 }; /* each batch is a read of its own, so a long search blocks nothing */

struct logged {
    int64_t seq;
    sw_time at;
    const struct sw_json *event;
    struct sw_arena *arena;
};

/* Masks the identity numbers in a text, as in a rejected event. */
static struct sw_str masked(const struct logged *e, struct sw_str text)
{
    return sw_rejected_masked(&(struct sw_rejected_row){0}, text, e->arena);
}

static struct sw_str data_of(const struct logged *e, const struct sw_json *data)
{
    struct sw_buf text = {0};

    sw_jw_value(&(struct sw_jw){.out = &text}, data);
    return masked(e, sw_buf_move(&text, e->arena));
}

/* Returns the id in a subject of this kind, or else the member of `data` that bears its name. */
static struct sw_str id_of(const struct sw_json *event, const char *kind)
{
    struct sw_str id = sw_json_text(event, "subject");

    return sw_str_drop_front(&id, kind) && sw_str_drop_front(&id, "/")
               ? id
               : sw_json_text(sw_json_get(event, "data"), kind);
}

#define LOGGED(FIELD, FIELD_IF)                                                                    \
    FIELD("seq", INTEGER, e->seq, .description = "The position in the log.")                       \
    FIELD("at", INSTANT, e->at, "收到时间", "RECEIVED")                                            \
    FIELD("event_type", ENUM(sw_event_type_type), sw_json_text(e->event, "type"), "事件", "EVENT") \
    FIELD("subject", TEXT, masked(e, sw_json_text(e->event, "subject")), "对象", "SUBJECT")        \
    FIELD_IF(household.id.n > 0, "household", STORED_HOUSEHOLD, household, NULL)                   \
    FIELD_IF(person.n > 0, "person", TEXT, person, NULL)                                           \
    FIELD("source", TEXT, sw_json_text(e->event, "source"), "来源", "SOURCE")                      \
    FIELD("event_id", TEXT, sw_json_text(e->event, "id"), "部门的编号", "ITS ID")                  \
    FIELD_IF(has_time, "happened_at", INSTANT, time, "发生时间", "HAPPENED", .is_wide = true)      \
    FIELD_IF(reverses.n > 0, "reversed_id", TEXT, reverses, "撤回", "REVERSES", .is_rare = true)   \
    FIELD_IF(has_data, "data", TEXT, data_of(e, data), "内容", "DATA",                             \
             "The event's data as JSON, for a reader who may see details.")

static const struct sw_result_type logged_type = {"LoggedEvent", SW_FIELDS(LOGGED)};

static void put_event(struct sw_listing *l, const void *item)
{
    const struct logged *e = item;
    const struct sw_json *data = sw_json_get(e->event, "data");
    const bool has_data =
        data != NULL && data->kind == SW_JOBJECT && sw_call_may_read_rows(l->context);
    const struct sw_household_reference household = {.id = id_of(e->event, "household")};
    const struct sw_str person = id_of(e->event, "person");
    const struct sw_str reverses = sw_json_text(e->event, "reverses");
    sw_time time = 0;
    const bool has_time = sw_rfc3339_parse(sw_json_text(e->event, "time"), &time);

    SW_PUT_FIELDS(&l->out, LOGGED);
}

/* ---- filters ------------------------------------------------------------------------------ */

static bool has_type(const struct sw_listing *l, const void *item, struct sw_filter_value wanted)
{
    const struct sw_str type = sw_json_text(((const struct logged *)item)->event, "type");

    (void)l;
    return sw_str_eq(type, wanted.text) ||
           (sw_str_is(wanted.text, "registry") && sw_str_starts(type, wanted.text));
}

static bool has_source(const struct sw_listing *l, const void *item, struct sw_filter_value wanted)
{
    (void)l;
    return sw_str_eq(sw_json_text(((const struct logged *)item)->event, "source"), wanted.text);
}

/* Returns a subject without its kind: "H1" of "household/H1". */
static struct sw_str bare_id(struct sw_str subject)
{
    const size_t slash = sw_str_find(subject, SW_STR("/"));

    return slash < subject.n ? sw_str_sub(subject, slash + 1, subject.n) : subject;
}

/* The state of a search for the events about one subject. */
struct search {
    struct sw_str kind; /* such as "person/", or empty for any */
    struct sw_str id;
    struct sw_str by_number; /* the subject that has this person's identity number, or empty */
    bool is_found;
};

/* Checks whether an event has this subject, or names this person or household in its data. */
static bool is_about(const struct sw_json *event, const struct search *s)
{
    static const char *const kinds[] = {"person", "household"};
    const struct sw_str subject = sw_json_text(event, "subject");

    if (s->by_number.n > 0 && sw_str_eq(subject, s->by_number))
        return true;
    for (size_t i = 0; i < SW_COUNTOF(kinds); i++) {
        if ((s->kind.n == 0 || sw_str_is(sw_str_sub(s->kind, 0, s->kind.n - 1), kinds[i])) &&
            sw_str_eq(id_of(event, kinds[i]), s->id))
            return true;
    }
    return sw_str_starts(subject, s->kind) && sw_str_eq(bare_id(subject), s->id);
}

static bool has_subject(const struct sw_listing *l, const void *item, struct sw_filter_value wanted)
{
    (void)wanted;
    return is_about(((const struct logged *)item)->event, l->shared);
}

/* ---- the resource ------------------------------------------------------------------------- */

static bool is_report(const struct sw_ruleset *rules, struct sw_str type)
{
    struct sw_str name, label;

    for (size_t i = 0; sw_result_choice_at(&sw_event_type_type, rules, i, &name, &label); i++) {
        if (sw_str_eq(name, type))
            return true;
    }
    return sw_str_is(type, SW_HEARTBEAT) || sw_str_is(type, SW_BATCH_CLOSED);
}

/* Offers a batch of the events before *seq, and moves that back. Returns false after the last. */
static bool offer_batch(struct sw_listing *l, int64_t *seq, sw_time since)
{
    struct sw_store_cursor u = sw_query_cursor(l->query, QUERY_EVENTS_BEFORE);
    struct search *search = l->shared;
    struct sw_arena arena = {0};
    size_t n = 0;

    sw_put_int(&u, *seq);
    sw_put_int(&u, BATCH_ROWS);
    for (; !l->paging->has_more && sw_cursor_next(&u); n++) {
        const struct sw_input in = sw_get_input(&u);
        const struct logged e = {in.seq, in.now, sw_stored_json(in.body, &arena), &arena};

        if (in.now < since)
            break;
        search->is_found = search->is_found || is_about(e.event, search);
        if (is_report(l->out.rules, sw_json_text(e.event, "type")))
            sw_listing_offer(l, &e);
        *seq = in.seq;
        sw_arena_reset(&arena);
    }
    sw_arena_free(&arena);
    l->err.code = sw_cursor_end(&u, &l->err);
    return n == BATCH_ROWS && l->err.code == SW_OK;
}

/* Returns the subject by which departments name the person who is sought, or an empty text. */
static struct sw_str subject_by_number(struct sw_call *call, const struct search *s)
{
    const struct sw_registry *r;
    uint32_t person;

    if (s->id.n == 0 || (s->kind.n > 0 && !sw_str_is(s->kind, "person/")) ||
        sw_call_engine(call) == NULL)
        return SW_STR("");
    r = sw_call_registry(call);
    person = sw_registry_person(r, s->id);
    if (person == SW_NONE || r->person[person].idno == SW_NONE)
        return SW_STR("");
    return sw_arena_printf(&call->arena, "person-idno/%.*s",
                           SW_STR_ARG(sw_intern_text(&r->idno, r->person[person].idno)));
}

static void each_event(struct sw_listing *l)
{
    const struct sw_filter_value day = sw_listing_filter(l, "since");
    const struct sw_str about = sw_listing_filter(l, "about").text;
    /* Only a search of the whole log can show that the subject is unknown. */
    struct search search = {.kind = {about.p, about.n - bare_id(about).n},
                            .id = sw_call_stored_id(l->context, bare_id(about)),
                            .is_found = about.n == 0 || day.text.n > 0 || l->paging->has_cursor};
    int64_t seq = l->paging->has_cursor ? -l->paging->after.first : INT64_MAX;
    sw_time since = day.text.n > 0 ? day.number * 86400 * SW_SECOND : 0;

    since -= sw_local_utc_offset(since) * SW_SECOND;
    search.by_number = subject_by_number(l->context, &search);
    /* cppcheck-suppress autoVariables ; it is reset before the function returns */
    l->shared = &search;
    while (offer_batch(l, &seq, since))
        continue;
    l->shared = NULL;
    if (l->err.code == SW_OK && !search.is_found)
        l->err.code =
            sw_fail(&l->err, SW_ENOTFOUND,
                    _("no event names %.*s; give an id such as household/H1 or person/P1"),
                    SW_STR_ARG(about));
}

static struct sw_sort_key newest_first(const struct sw_listing *l, const void *item)
{
    (void)l;
    return SW_SORT_KEY(-((const struct logged *)item)->seq);
}

/* The listing's context is the call. */
const struct sw_resource sw_logged_event_resource = {
    .type = &logged_type,
    .put = put_event,
    .each = each_event,
    SW_FILTERS(
        {{"type", "TYPE", .help = N_("only events of this type, such as medical.bill")},
         has_type,
         .values = &sw_event_type_type},
        {{"source", "SOURCE", .help = N_("only events with this source")}, .matches = has_source},
        {{"about", "SUBJECT",
          .help = N_("only events that name this subject, such as household/H1 or person/P1")},
         .matches = has_subject},
        {.arg = {"since", "DATE", N_("only events received on this day or later"),
                 .type = SW_ARG_DATE}}),
    SW_ORDERS({"new", newest_first, .is_natural = true}),
    .is_uncounted = true,
};

enum sw_status sw_event_list(struct sw_call *call)
{
    if (sw_call_database(call) == NULL || sw_call_valid_rules(call) == NULL)
        return SW_STATUS_FAILED;
    return sw_call_list_from(call, call);
}
