/* arrival.c - the stages that give an input the form in which it is logged.
 *
 * All later stages, and the engine, ask an event's tree. The text is written again when the tree
 * changes, and parsed again when the text changes, so a replay of the log sees what the engine
 * saw. */
#include "base/text/charset.h"
#include "base/text/i18n.h"
#include "base/text/utf8.h"
#include "core/engine/feeds/holds.h"
#include "core/model/events/event_tree.h"
#include "core/model/events/imported.h"
#include "core/model/events/row_change.h"
#include "core/model/register/references.h"
#include "core/model/register/unregistered.h"
#include "entrance_internal.h"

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

enum stage_result sw_entrance_decode(struct incoming *in)
{
    in->offer.body = in->original = sw_charset_text(in->offer.body, in->offer.charset, in->arena);
    return STAGE_GO_ON;
}

enum stage_result sw_entrance_parse(struct incoming *in)
{
    if (in->offer.tree == NULL)
        (void)sw_event_parse(in->arena, in->offer.body, &in->offer.tree, NULL);
    return STAGE_GO_ON;
}

enum stage_result sw_entrance_tidy(struct incoming *in)
{
    const struct sw_service *p = in->service;
    const struct sw_ruleset *rules =
        p->next_rules != NULL ? p->next_rules : sw_engine_rules(p->engine);

    if (in->offer.tree != NULL)
        in->tidied = sw_event_tidy(sw_ruleset_schema(rules), in->offer.tree, in->arena);
    return STAGE_GO_ON;
}

enum stage_result sw_entrance_pseudonymise(struct incoming *in)
{
    struct sw_offer *o = &in->offer;

    /* Pseudonyms are put into the text, which must therefore have one spelling. */
    if (o->tree != NULL && (in->tidied.has_changed || sw_plain_json_length(o->tree) != o->body.n))
        o->body = sw_event_text(o->tree, in->arena);
    if (!sw_service_recall_pseudonyms(in->service, o, in->arena))
        sw_service_pseudonymise_offer(in->service, o, in->arena);
    return STAGE_GO_ON;
}

enum stage_result sw_entrance_key_ids(struct incoming *in)
{
    struct sw_offer *o = &in->offer;
    struct sw_json *tree = o->tree != NULL ? o->tree : o->callback;

    if (tree != NULL)
        o->body =
            sw_key_ids(sw_engine_registry(in->service->engine), o->kind, tree, o->body, in->arena);
    read_envelope(o);
    return STAGE_GO_ON;
}

enum stage_result sw_entrance_check_text(struct incoming *in)
{
    /* The parser has checked a text that has a tree. */
    in->is_text = (in->offer.tree != NULL && in->offer.body.p == in->original.p) ||
                  sw_utf8_check(in->original) == in->original.n;
    if (in->is_text)
        return STAGE_GO_ON;
    return sw_incoming_reject(
        in, SW_REFUSED_NOT_JSON,
        _("this is neither UTF-8 nor GB18030 text, or not in the declared charset"));
}

enum stage_result sw_entrance_resolve_names(struct incoming *in)
{
    const struct sw_engine *e = in->service->engine;
    struct sw_offer *o = &in->offer;
    const bool names_others = sw_json_get(o->tree, SW_MEMBER_IDNOS) != NULL ||
                              sw_json_get(sw_json_get(o->tree, "data"), SW_STAFF_ROW) != NULL;
    struct sw_refused refused = {.why = SW_ACCEPTED};
    struct sw_envelope event = o->event;

    if (!o->is_valid) /* the engine reports why */
        return STAGE_GO_ON;
    in->by_names = event;
    refused.why = sw_registry_resolve(sw_engine_registry(e), in->arena,
                                      sw_ruleset_schema(sw_engine_rules(e)), &event, &refused.err);
    if (refused.why != SW_ACCEPTED) {
        sw_service_reject(in->service, o, &refused);
        return STAGE_ANSWERED;
    }
    if (event.whole == NULL) {
        in->verdict = SW_VERDICT_DUPLICATE;
        sw_entrance_close_by_names(in);
        return sw_incoming_ignore(in, "");
    }
    if (event.whole != o->tree) {
        o->tree = SW_ARENA_NEW(in->arena, struct sw_json);
        *o->tree = *event.whole;
        o->body = sw_event_text(o->tree, in->arena);
        read_envelope(o);
    }
    if (names_others) /* their own rows may yet be refused, as after an erasure */
        sw_offer_prune_identities(o, in->arena);
    return STAGE_GO_ON;
}

/* Returns a JSON object, which has members and ends with its brace, with `more` and the members
 * after it. */
static struct sw_str with_members(struct sw_str object, const struct sw_json *more,
                                  struct sw_arena *arena)
{
    struct sw_buf out = {0};
    struct sw_jw w = {.out = &out};

    sw_buf_reserve(&out, 2 * object.n);
    sw_buf_put(&out, object.p, object.n - 1);
    sw_jw_object(&w);
    for (; more != NULL; more = more->next)
        sw_jw_member(&w, more->key.p, more->text);
    sw_jw_end(&w);
    out.p[object.n - 1] = ','; /* in place of the second opening brace */
    return sw_buf_move(&out, arena);
}

/* Checks whether a row's text need only be extended by its author: it has none yet, and is spelt as
 * its tree would be written. */
static bool lacks_only_author(const struct sw_offer *o)
{
    return o->answer != NULL ||
           (o->is_row && o->tree != NULL && sw_json_get(o->tree, SW_AUTHOR) == NULL &&
            sw_json_get(o->tree, SW_UNIX_ACCOUNT) == NULL &&
            sw_plain_json_length(o->tree) == o->body.n);
}

/* Returns the account that has published an event, if the audit trail may need it: that is, if the
 * event can change the register of a live county. */
static struct sw_str publisher_of(const struct incoming *in)
{
    const struct sw_offer *o = &in->offer;
    const struct sw_stream *st;

    if (o->publisher.n == 0 || o->backfill || !o->is_valid)
        return SW_STR("");
    st = sw_schema_stream(sw_ruleset_schema(sw_engine_rules(in->service->engine)), o->event.type);
    return sw_str_starts(o->event.type, SW_STR("registry.")) || (st != NULL && st->sets != NULL)
               ? o->publisher
               : SW_STR("");
}

enum stage_result sw_entrance_stamp_author(struct incoming *in)
{
    struct sw_offer *o = &in->offer;
    const bool is_added = lacks_only_author(o);

    if (o->tree != NULL && sw_event_set_author(o->tree, o->author, in->arena)) {
        o->body = is_added ? with_members(o->body, sw_json_get(o->tree, SW_AUTHOR), in->arena)
                           : sw_event_text(o->tree, in->arena);
        read_envelope(o);
    }
    if (o->tree != NULL && o->author.n == 0 &&
        sw_event_set_publisher(o->tree, publisher_of(in), in->arena)) {
        o->body = sw_event_text(o->tree, in->arena);
        read_envelope(o);
    }
    return STAGE_GO_ON;
}

/* Gives a valid event a boolean attribute, unless it has one of that name. */
static void set_flag(struct incoming *in, const char *attribute)
{
    struct sw_offer *o = &in->offer;
    struct sw_buf text = {0};
    struct sw_jw w = {.out = &text};

    if (sw_json_get(o->event.whole, attribute) != NULL)
        return;
    sw_jw_object(&w);
    sw_jw_members(&w, o->event.whole);
    sw_jw_flag(&w, attribute, true);
    sw_jw_end(&w);
    sw_offer_set_body(o, sw_buf_move(&text, in->arena), in->arena);
}

enum stage_result sw_entrance_mark_retraction(struct incoming *in)
{
    if (in->offer.is_valid && sw_str_is(in->offer.event.type, SW_IMPORT_RETRACT)) {
        set_flag(in, SW_WITH_PLACES);
        set_flag(in, SW_ROW_STATES);
    }
    return STAGE_GO_ON;
}

enum stage_result sw_entrance_mark_new_member(struct incoming *in)
{
    const struct sw_engine *e = in->service->engine;
    struct sw_offer *o = &in->offer;

    if (o->is_valid && sw_names_new_member(sw_engine_registry(e),
                                           sw_ruleset_schema(sw_engine_rules(e)), &o->event))
        set_flag(in, SW_NEW_MEMBER);
    return STAGE_GO_ON;
}
