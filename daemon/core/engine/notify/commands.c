/* commands.c - parses the commands that supervisors give about storms, messages and gateways.
 * A command is a CloudEvent like any other, so the log records its author and reason. */
#include "base/text/i18n.h"
#include "core/engine/notify/notify_internal.h"
#include <shouwang/base/json.h>

enum { WHO_MAX = 64, REASON_MAX = 400 };

enum sw_refusal sw_command_read_author(const struct sw_envelope *env, struct sw_str *by,
                                       struct sw_str *reason, struct sw_err *err)
{
    *by = sw_str_trim(sw_json_text(env->data, "by"));
    *reason = sw_str_trim(sw_json_text(env->data, "reason"));
    if (by->n == 0 || reason->n == 0) {
        sw_fail(err, SW_EINVALID, _("%.*s is missing: every command records its author and reason"),
                SW_STR_ARG(by->n == 0 ? SW_STR("by") : SW_STR("reason")));
        return SW_REFUSED_MISSING_FIELD;
    }
    if (by->n > WHO_MAX || reason->n > REASON_MAX) {
        sw_fail(err, SW_EINVALID, _("%.*s is too long"),
                SW_STR_ARG(by->n > WHO_MAX ? SW_STR("by") : SW_STR("reason")));
        return SW_REFUSED_BAD_FIELD;
    }
    return SW_ACCEPTED;
}

enum sw_refusal sw_command_read_numbered(const struct sw_envelope *env, const char *kind,
                                         uint32_t n, uint32_t *number, struct sw_str *by,
                                         struct sw_str *reason, struct sw_err *err)
{
    struct sw_str rest = env->subject;
    struct sw_str word;
    int64_t i;

    if (!sw_str_split(&rest, '/', &word) || !sw_str_is(word, kind) || !sw_str_int(rest, &i) ||
        i < 1 || i > n) {
        sw_fail(err, SW_EINVALID, _("there is no %.*s"), SW_STR_ARG(env->subject));
        return SW_REFUSED_UNKNOWN_SUBJECT;
    }
    *number = (uint32_t)(i - 1);
    return sw_command_read_author(env, by, reason, err);
}
