/* precheck.c - checks a reply or a delivery report from a gateway before it is written to the log.
 *
 * Anyone can send a text to a gateway, and gateways repeat their reports. Inputs that would change
 * nothing are turned away here, so that they cannot fill the log. */
#include "base/text/i18n.h"
#include "core/engine/notify/tracking/tracking.h"
#include "core/engine/replies/replies_internal.h"
#include <shouwang/base/pseudonym.h>

/* Checks whether a stranger's text would be listed. */
static bool has_capacity(const struct sw_engine *e, struct sw_arena *arena, struct sw_str from,
                         struct sw_str text)
{
    const enum sw_unhandled_reason why = sw_classify_stranger(e, arena, from, text);
    struct sw_review_item draft, other;

    if (!sw_stranger_objects(e, from, text, why, &draft))
        return sw_unhandled_has_capacity(e, from, why);
    for (uint32_t position = 0; sw_objection_next(e, text, &draft, &position, &other);) {
        if (sw_objection_is_first(e, &other))
            return true;
    }
    return sw_objection_is_first(e, &draft) ||
           sw_unhandled_has_capacity(e, from, UNHANDLED_OBJECTION);
}

static enum sw_verdict expects_reply(const struct sw_engine *e, struct sw_arena *arena,
                                     const struct sw_json *reply, enum sw_refusal *why,
                                     struct sw_err *err)
{
    struct sw_str from = sw_json_text(reply, "from");

    if (sw_registry_phone(&e->registry, from) != SW_NONE)
        return SW_VERDICT_ACCEPTED;
    if (sw_is_pseudonym(from) && has_capacity(e, arena, from, sw_json_text(reply, "text")))
        return SW_VERDICT_ACCEPTED;
    *why = SW_REFUSED_UNKNOWN_SUBJECT;
    sw_fail(err, SW_ENOTFOUND,
            _("%.*s is not a cadre's phone, and its text cannot be added to the unhandled replies"),
            SW_STR_ARG(from));
    return SW_VERDICT_REJECTED;
}

/* Refuses the placeholder input that delivery/inbound.c creates when it cannot parse a gateway's
 * data, and puts the details in *err. */
static enum sw_verdict refuse_unread(const struct sw_json *input, enum sw_refusal *why,
                                     struct sw_err *err)
{
    *why = SW_REFUSED_ENVELOPE;
    sw_fail(err, SW_EINVALID, _("gateway %.*s sent something that could not be read (%.*s): %.*s"),
            SW_STR_ARG(sw_json_text(input, "gateway")), SW_STR_ARG(sw_json_text(input, "why")),
            SW_STR_ARG(sw_json_text(input, "unread")));
    return SW_VERDICT_REJECTED;
}

enum sw_verdict sw_engine_precheck(const struct sw_engine *e, enum sw_input_kind kind,
                                   struct sw_str body, enum sw_refusal *why, struct sw_err *err)
{
    enum sw_verdict verdict = SW_VERDICT_ACCEPTED;
    struct sw_arena arena = {0};
    struct sw_json *v;

    if (sw_json_parse(&arena, body, &v, err) != SW_OK)
        /* Applying the input will report the syntax error. */
        verdict = SW_VERDICT_ACCEPTED;
    else if (sw_json_get(v, "unread") != NULL)
        verdict = refuse_unread(v, why, err);
    else if (kind == SW_IN_REPLY)
        verdict = expects_reply(e, &arena, v, why, err);
    else if (kind == SW_IN_DELIVERY_REPORT && sw_delivery_report_is_repeat(e, v))
        verdict = SW_VERDICT_DUPLICATE;
    sw_arena_free(&arena);
    return verdict;
}
