/* setting.c - the steps that all changes of a setting share: comparing versions, checking,
 * activating and auditing.
 *
 * One person may change a setting, because no setting changes a household's level. The audit
 * records are also the setting's history, so any earlier value can be set again. */
#include "setting.h"
#include "service/activate.h"
#include "workbench.h"
#include <shouwang/rules/tuned.h>
#include <shouwang/store/query.h>

enum {
    HISTORY_SHOWN = 10,
    RECORDED_BYTES_MAX = 2000 /* a longer value is stored only with the rules */
};

struct sw_str sw_call_json_string(struct sw_call *call, struct sw_str text)
{
    struct sw_buf out = {0};

    sw_jw_str(&(struct sw_jw){.out = &out}, text);
    return sw_buf_move(&out, &call->arena);
}

static struct sw_str subject_of(struct sw_call *call, const char *file, struct sw_str key)
{
    return sw_arena_printf(&call->arena, "setting/%s/%.*s", file, SW_STR_ARG(key));
}

void sw_call_put_setting(struct sw_call *call, const char *file, struct sw_str key)
{
    struct sw_setting_state now = sw_setting_state(sw_call_rules(call), file, key, &call->arena);

    sw_jw_member(&call->w, "version", now.version);
    sw_jw_flag(&call->w, "is_edited", !sw_str_eq(now.value, now.filed));
    sw_jw_list(&call->w, "history");
    for (const struct sw_audit_row *r =
             sw_audit_find(call, "setting", subject_of(call, file, key), 0, HISTORY_SHOWN);
         r->seq != 0; r++)
        sw_audit_put(call, r, &call->w);
    sw_jw_end(&call->w);
}

/* Returns the tuned.json that `n` changes would give. */
static struct sw_str tuned_after(struct sw_call *call, const struct sw_setting *changes, size_t n)
{
    const struct sw_ruleset *rs = sw_call_rules(call);
    struct sw_buf text = {0};

    sw_settings_put(rs, sw_bundle_tuned(sw_ruleset_bundle(rs)), changes, n, &text);
    return sw_buf_move(&text, &call->arena);
}

/* Checks one change. If it differs from the value in force, sets *differs and queues its audit
 * record. A repeated request changes nothing, so it succeeds even though its version is
 * outdated. */
static enum sw_status prepare(struct sw_call *call, const struct sw_setting *change,
                              struct sw_str what, bool *differs)
{
    const struct sw_ruleset *rs = sw_call_rules(call);
    struct sw_setting_state now = sw_setting_state(rs, change->file, change->key, &call->arena);
    enum sw_status status = SW_STATUS_OK;
    struct sw_diag diag = {0};

    sw_setting_check(rs, change, &diag);
    for (const struct sw_diagnostic *d = diag.first; d != NULL; d = d->next)
        status = sw_call_fail(call, SW_STATUS_INVALID, "%.*s", SW_STR_ARG(d->message));
    sw_diag_free(&diag);
    if (status != SW_STATUS_OK ||
        sw_str_eq(tuned_after(call, change, 1), tuned_after(call, NULL, 0)))
        return status;
    if (change->version.n > 0 && !sw_str_eq(change->version, now.version))
        return sw_call_fail(call, SW_STATUS_CONFLICT,
                            _("another person has changed this meanwhile, so nothing was saved; "
                              "look at the current version first"));
    *differs = true;
    sw_audit_add(call, "setting", subject_of(call, change->file, change->key),
                 SW_OBJECT(call, {"what", what},
                           {"value", change->value.n > RECORDED_BYTES_MAX ? SW_STR("null")
                                                                          : change->value}));
    return SW_STATUS_OK;
}

enum sw_status sw_call_change_settings(struct sw_call *call, const struct sw_setting *changes,
                                       size_t n, struct sw_str what)
{
    struct sw_activation_request request = {
        .origin = SW_STR(SW_ORIGIN_SETTINGS),
        .by = call->caller == SW_CALLER_LOCAL ? sw_audit_author(call) : call->viewer->name,
        .reason = what,
        .after = sw_ruleset_activation(sw_call_rules(call))};
    enum sw_status status = SW_STATUS_OK;
    bool differs = false;

    if (request.after == 0)
        return sw_call_fail(call, SW_STATUS_CONFLICT,
                            _("the database is still empty; import the register first, or edit "
                              "the rule folder"));
    for (size_t i = 0; i < n && status == SW_STATUS_OK; i++)
        status = prepare(call, &changes[i], what, &differs);
    if (status != SW_STATUS_OK || !differs)
        return status;
    request.tuned = tuned_after(call, changes, n);
    return sw_call_activate(call, request);
}
