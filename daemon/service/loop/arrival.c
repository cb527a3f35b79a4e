/* arrival.c - parses an event when it arrives, and gives it the form in which it is logged.
 *
 * All later steps, and the engine, ask the tree. The text is written again when the tree changes,
 * and parsed again when the text changes, so a replay of the log sees what the engine saw. */
#include "core/model/events/event_tree.h"
#include "service_internal.h"

static void read_envelope(struct sw_offer *o)
{
    o->event = (struct sw_envelope){0};
    o->is_valid = o->tree != NULL && sw_envelope_of(o->tree, &o->event, NULL) == SW_ACCEPTED &&
                  o->body.n <= SW_EVENT_BYTES_MAX;
}

void sw_offer_set_body(struct sw_offer *o, struct sw_str body, struct sw_arena *arena)
{
    const bool is_parsed = o->tree != NULL && body.p == o->body.p;

    o->body = body;
    if (is_parsed || o->kind != SW_IN_EVENT)
        return;
    (void)sw_event_parse(arena, body, &o->tree, NULL);
    read_envelope(o);
}

void sw_offer_stamp(struct sw_offer *o, struct sw_arena *arena)
{
    if (o->tree == NULL || !sw_event_set_author(o->tree, o->author, arena))
        return;
    o->body = sw_event_text(o->tree, arena);
    read_envelope(o);
}

bool sw_offer_is_form(const struct sw_offer *o)
{
    return o->source != NULL && strcmp(o->source->name, "api") == 0 && !o->is_row;
}

struct sw_tidied sw_service_prepare(struct sw_service *p, struct sw_offer *o,
                                    struct sw_arena *arena)
{
    const struct sw_ruleset *rules =
        p->next_rules != NULL ? p->next_rules : sw_engine_rules(p->engine);
    struct sw_tidied tidied = {0};

    /* The importer has written a row's event, so that is parsed only once it has its pseudonyms. */
    if (o->kind == SW_IN_EVENT && !o->is_row)
        (void)sw_event_parse(arena, o->body, &o->tree, NULL);
    if (o->tree != NULL && !sw_offer_is_form(o))
        tidied = sw_event_tidy(sw_ruleset_schema(rules), o->tree, arena);
    /* Pseudonyms are put into the text, which must therefore have one spelling. */
    if (o->tree != NULL && (tidied.has_changed || sw_plain_json_length(o->tree) != o->body.n))
        o->body = sw_event_text(o->tree, arena);
    sw_service_pseudonymise_offer(p, o, arena);
    if (o->kind != SW_IN_EVENT && sw_json_parse(arena, o->body, &o->callback, NULL) != SW_OK)
        o->callback = NULL;
    if (o->tree != NULL)
        o->body = sw_key_ids(sw_engine_registry(p->engine), o->kind, o->tree, o->body, arena);
    read_envelope(o);
    return tidied;
}
