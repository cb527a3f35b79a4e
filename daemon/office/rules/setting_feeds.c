/* setting_feeds.c - the list of the feeds that the county does not have, as a setting. */
#include "core/engine/evaluate/evaluate.h"
#include "core/engine/lifecycle/setup.h"
#include "core/model/schema/rights.h"
#include "office/rules/rules_internal.h"

/* Checks an entry, and returns false if it names no feed. No user can hide that a working feed has
 * stopped. */
static bool check_entry(struct sw_call *call, const struct sw_yaml *y, struct sw_diag *diag)
{
    const struct sw_engine *e = sw_call_engine(call);
    sw_day listed, heard;
    const struct sw_feed *f =
        sw_schema_feed(e->rules->schema, sw_absent_feed_read(y->text, &listed));
    char date[SW_DATE_SIZE];

    if (f == NULL)
        return false;
    heard = sw_feed_last_heard(e, (uint32_t)(f - e->rules->schema->feeds));
    if (heard != 0 && call->caller != SW_CALLER_LOCAL && !sw_engine_in_setup(e) &&
        !sw_feed_is_absent(e->rules, f->name, heard))
        sw_diag_add(diag, SW_ERROR, y->at,
                    _("%.*s has sent data before; if it has stopped for good, ask the operator "
                      "to change this setting"),
                    SW_STR_ARG(f->name));
    else if (listed != heard)
        sw_diag_add(diag, SW_ERROR, y->at,
                    _("write %.*s%s%s: a feed is listed with the day of its last data, if any"),
                    SW_STR_ARG(f->name), heard == 0 ? "" : "@",
                    heard == 0 ? "" : sw_date_format(heard, date));
    return true;
}

static void check(const struct sw_named_setting *s, const struct sw_yaml *value,
                  struct sw_diag *diag)
{
    bool is_valid = value->kind == SW_YLIST;

    for (const struct sw_yaml *y = value->first; y != NULL && is_valid; y = y->next)
        is_valid = check_entry(s->call, y, diag);
    if (!is_valid)
        sw_diag_add(diag, SW_ERROR, value->at,
                    _("expected a list of names from `shouwang feed list`, in square brackets"));
}

const struct sw_setting_kind sw_absent_feeds_setting = {
    .name = SW_ABSENT_FEEDS,
    .label = "没有的数据来源",
    .file = SW_SOURCES,
    .built_in = "[]",
    .check = check,
};
