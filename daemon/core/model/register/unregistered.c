/* unregistered.c - gives an index to the unregistered members whom bad news names. */
#include "core/model/register/unregistered.h"
#include "core/model/events/details.h"
#include "registry_internal.h"

/* Returns the id in the event's field for a person, or an empty text. Events that change a person's
 * facts or membership, and the rows of lists, need a registered person. */
static struct sw_str member_id(const struct sw_stream *st, const struct sw_envelope *in)
{
    const uint32_t field = st == NULL ? SW_NONE : sw_stream_person(st);
    const struct sw_json *id;
    struct sw_str subject = in->subject;

    if (field == SW_NONE || st->leaves || st->sets != NULL || st->replaces != SW_REPLACES_NONE)
        return SW_STR("");
    id = sw_json_get_str(in->data, st->fields[field].name);
    if (id == NULL && sw_str_drop_front(&subject, "person/"))
        return subject;
    return id != NULL && id->kind == SW_JSTRING && sw_str_starts(subject, SW_STR("household/"))
               ? id->text
               : SW_STR("");
}

bool sw_names_new_member(const struct sw_registry *r, const struct sw_schema *schema,
                         const struct sw_envelope *in)
{
    const struct sw_stream *st = sw_schema_stream(schema, in->type);
    const struct sw_str id = member_id(st, in);

    return id.n > 0 && sw_str_starts(in->subject, SW_STR("household/")) &&
           sw_person_is_detail(st, &st->fields[sw_stream_person(st)]) &&
           sw_registry_person(r, id) == SW_NONE;
}

uint32_t sw_unregistered_household(const struct sw_registry *r, uint32_t member)
{
    return sw_registry_household(r, sw_intern_text(&r->household_id, r->person[member].household));
}

uint32_t sw_unregistered_member(const struct sw_registry *r, const struct sw_stream *st,
                                const struct sw_envelope *in)
{
    const struct sw_str id = r->unregistered == 0 ? SW_STR("") : member_id(st, in);
    const uint32_t p = id.n == 0 ? SW_NONE : sw_intern_find(&r->person_id, id);
    struct sw_str household = in->subject;

    if (p == SW_NONE || !r->person[p].is_unregistered ||
        (sw_str_drop_front(&household, "household/") &&
         sw_registry_household(r, household) != sw_unregistered_household(r, p)))
        return SW_NONE;
    return p;
}

enum sw_recorded sw_record_with_member(struct sw_registry *r, struct sw_history *history,
                                       const struct sw_envelope *in, struct sw_event *ev)
{
    const uint32_t field = sw_stream_person(ev->stream);
    const bool is_detail =
        field != SW_NONE && sw_person_is_detail(ev->stream, &ev->stream->fields[field]);
    const struct sw_str id = is_detail && ev->has_data && ev->value[field].kind == SW_KUNKNOWN &&
                                     sw_json_is_true(in->whole, SW_NEW_MEMBER)
                                 ? member_id(ev->stream, in)
                                 : SW_STR("");
    const bool is_new =
        id.n > 0 && !sw_is_erased_name(id) && sw_intern_find(&r->person_id, id) == SW_NONE;
    enum sw_recorded was;

    if (is_new)
        ev->value[field] = (struct sw_value){.kind = SW_KPERSON, .i = r->person_id.count};
    was = sw_history_add(history, ev);
    if (is_new && was == SW_RECORDED) {
        const uint32_t member = sw_person_add(r, id, ev->subject);

        r->person[member].is_unregistered = true;
        r->unregistered++;
    }
    if (was != SW_RECORDED_REUSED || !is_detail)
        return was;
    ev->value[field] = sw_value_unknown(field);
    return sw_history_add(history, ev);
}
