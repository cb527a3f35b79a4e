/* absence.c - finds the rows that a complete read of a subscription no longer has.
 *
 * A read with a refused row whose key is unreadable retracts nothing, and a pending row is never
 * absent. */
#include "office/feeds/uploads/absence.h"
#include "base/text/scan.h"
#include "core/engine/feeds/statements.h"
#include "core/engine/state/state.h"
#include "core/model/events/imported.h"
#include "core/model/events/row_change.h"
#include <stdlib.h>

enum {
    STEP = 100, /* rows that one call examines */
    /* The most missing rows that are remembered. Further ones take their turn in later reads. */
    MISSING_MAX = 20000
};

static struct sw_str bytes_of(const uint64_t *key)
{
    return (struct sw_str){(const char *)key, sizeof(*key)};
}

struct sw_absence_search sw_absence_begin(struct sw_str feed, struct sw_str subscription,
                                          sw_day since, struct sw_str missed,
                                          struct sw_arena *arena)
{
    struct sw_absence_search s = {
        .source = sw_arena_printf(arena, SW_TABLE_SOURCE "%.*s", SW_STR_ARG(feed)),
        .since = since,
        .oldest = SW_TIME_NEVER};

    sw_import_id(subscription, s.id);
    for (struct sw_str key; missed.n > 0 && sw_str_split(&missed, ' ', &key);)
        sw_intern_add(&s.missed, key);
    return s;
}

/* Returns the id or time that follows `opening` in one of the parser's objects, where they precede
 * the data and need no escapes. Returns an empty text if there is none. */
static struct sw_str id_after(struct sw_str object, const char *opening)
{
    struct sw_str id = SW_STR("");
    struct sw_str before;

    if (sw_str_cut(&object, opening, &before))
        sw_str_split(&object, '"', &id);
    return id;
}

static struct sw_str id_of(struct sw_str object)
{
    return id_after(object, "\"id\":\"");
}

/* Returns the key under which the service stores an event. Some hashed ids contain what looks like
 * a phone or identity number, and are pseudonymised first. */
static uint64_t key_of(struct sw_service *service, struct sw_str source, struct sw_str id,
                       struct sw_arena *arena)
{
    const struct sw_str event = sw_arena_printf(arena, "{\"id\":\"%.*s\"}", SW_STR_ARG(id));

    return sw_event_key(sw_engine_registry(sw_service_engine(service)), source,
                        id_of(sw_service_pseudonymise_event(service, event, arena)));
}

struct sw_str sw_absence_note(struct sw_absence_search *s, struct sw_service *service,
                              struct sw_str event, struct sw_arena *arena)
{
    static const char mark[] = ",\"" SW_IMPORT_ID "\":\"";
    const char *import = memmem(event.p, event.n, mark, strlen(mark));
    const uint64_t key = key_of(service, s->source, id_of(event), arena);
    const struct sw_str reverses = id_after(event, "\"reverses\":\"");
    sw_time time;

    if (sw_rfc3339_parse(id_after(event, "\"time\":\""), &time) && time < s->oldest)
        s->oldest = time;
    sw_intern_add(&s->listed, bytes_of(&key));
    /* A voided bill is not absent as well. */
    if (reverses.n > 0 &&
        sw_str_eq(id_after(event, "\"" SW_ROW_STATES "\":\""), sw_str(SW_STATES_RECORD))) {
        const uint64_t reversed = key_of(service, s->source, reverses, arena);

        sw_intern_add(&s->listed, bytes_of(&reversed));
    }
    if (sw_is_row_notice(event, SW_ROW_UNREAD)) {
        sw_intern_add(&s->unread, bytes_of(&key));
        s->keyless--; /* the caller counts every refused row */
        return SW_STR("");
    }
    if (import != NULL)
        event.n = (size_t)(import - event.p);
    else
        sw_str_drop_end(&event, "}");
    return sw_arena_printf(arena, "%.*s,\"" SW_SUBSCRIPTION "\":\"%s\"}", SW_STR_ARG(event), s->id);
}

/* Notes that the read lacks a row. `is_expected` says that a sound table would have had it. Returns
 * true if the row is now absent. */
static bool lacks_again(struct sw_absence_search *s, uint64_t key, bool is_expected)
{
    const bool counts = is_expected && !s->is_recent;
    char hash[SW_MATCH_SIZE];
    bool was_missing;

    sw_match_id_format(key >> 16, hash);
    was_missing = sw_intern_find(&s->missed, sw_str(hash)) != SW_NONE;
    if (was_missing && counts)
        return true;
    if ((was_missing || counts) && s->missing++ < MISSING_MAX)
        sw_buf_printf(&s->missing_keys, "%s ", hash);
    return false;
}

/* Checks whether the read has rows of an earlier day. A table that drops its old rows has none. */
static bool has_rows_before(const struct sw_absence_search *s, const struct sw_engine *e,
                            sw_day day)
{
    return s->oldest < sw_local_midnight(e, day);
}

bool sw_absence_continue(struct sw_absence_search *s, const struct sw_engine *e)
{
    const uint32_t subscription = sw_subscription_number(e, s->source, sw_str(s->id));
    const uint32_t from = s->searched;

    for (; s->searched < sw_version_count(e) && s->searched < from + STEP; s->searched++) {
        struct sw_subscribed_row row;

        if (!sw_subscribed_row_at(e, subscription, s->searched, &row) ||
            sw_intern_find(&s->listed, bytes_of(&row.id)) != SW_NONE)
            continue;
        if (lacks_again(s, row.version,
                        row.day >= s->since && s->keyless <= 0 && has_rows_before(s, e, row.day)))
            *SW_ADD(s->absent) = row.version;
    }
    return s->searched > from;
}

bool sw_absence_is_disputed(const struct sw_absence_search *s, struct sw_service *service,
                            struct sw_str event, struct sw_arena *arena)
{
    const uint64_t key = key_of(service, s->source, id_of(event), arena);

    return sw_intern_find(&s->unread, bytes_of(&key)) != SW_NONE;
}

bool sw_absence_lacks_entry(struct sw_absence_search *s, const struct sw_engine *e,
                            struct sw_str ending, struct sw_arena *arena)
{
    struct sw_envelope env;
    struct sw_err err;

    /* The ending's id will not do as a key, because it contains the time of the read. */
    return sw_envelope_read(arena, ending, &env, &err) == SW_ACCEPTED &&
           lacks_again(s,
                       sw_event_key(&e->registry, env.type, env.subject) ^
                           sw_json_digest(e->registry.key, env.data),
                       true);
}

void sw_absence_free(struct sw_absence_search *s)
{
    sw_intern_free(&s->listed);
    sw_intern_free(&s->unread);
    sw_intern_free(&s->missed);
    sw_buf_free(&s->missing_keys);
    free(s->absent.at);
}
