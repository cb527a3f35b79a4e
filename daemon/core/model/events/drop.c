/* drop.c - parses `pending.drop` events (subject `pending/ID`), with which an operator discards one
 * pending event or all pending events about one person. Also parses difference.resolve events
 * (subject difference/ID), which have the same fields. */
#include "base/text/i18n.h"
#include "core/model/event_internal.h"
#include <shouwang/model/registry.h>

enum { DROP_BY, DROP_REASON };

const struct sw_field sw_drop_fields[SW_DROP_FIELDS] = {
    [DROP_BY] = {.name = {"by", 2}, .type = SW_FSTRING, .min = SW_NOT_BLANK},
    [DROP_REASON] = {.name = {"reason", 6}, .type = SW_FSTRING, .min = SW_NOT_BLANK},
};

enum sw_refusal sw_drop_read(struct sw_arena *arena, const struct sw_registry *registry,
                             const struct sw_envelope *in, uint64_t *which, struct sw_err *err)
{
    struct sw_field fields[SW_DROP_FIELDS];
    struct sw_stream st = {.name = in->type, .fields = fields, .n_fields = SW_DROP_FIELDS};
    struct sw_value value[SW_DROP_FIELDS];
    struct sw_str id = {NULL, 0};
    const char *kind = sw_str_is(in->type, SW_DIFFERENCE_RESOLVE) ? "difference" : "pending";
    enum sw_refusal rc;

    memcpy(fields, sw_drop_fields, sizeof(fields));
    if (!sw_subject_split(in->subject, kind, &id) || !sw_match_id_parse(id, which)) {
        sw_fail(err, SW_EINVALID,
                _("the subject of %.*s must be %s/ID with the 12 letters that its list shows"),
                SW_STR_ARG(in->type), kind);
        return SW_REFUSED_ENVELOPE;
    }
    if (in->reverses.n > 0) {
        sw_fail(err, SW_EINVALID, _("dropping an event cannot be reversed; send the event again"));
        return SW_REFUSED_CONFLICT;
    }
    rc = sw_event_read_fields(arena, &st, registry, in->data, value, err);
    for (uint32_t i = 0; i < SW_DROP_FIELDS && rc == SW_ACCEPTED; i++) {
        if (value[i].kind != SW_KUNKNOWN)
            continue;
        sw_fail(err, SW_EINVALID, _("%.*s: the field %.*s is missing"), SW_STR_ARG(st.name),
                SW_STR_ARG(fields[i].name));
        rc = SW_REFUSED_MISSING_FIELD;
    }
    return rc;
}
