/* upgrade.c - handles a new version of the program taking over a county.
 *
 * An upgrade keeps all decisions: cases, their numbers and their notifications. Like a new ruleset,
 * the new program re-evaluates every subject from today on, under the storm guard, and the
 * resulting steps mention the upgrade. The re-evaluation waits until the days on which the machine
 * was off have been processed, so that no deadline begins before people can know of it. A program
 * with the same fingerprint reads and evaluates facts identically, and re-evaluates nothing. */
#include "base/text/i18n.h"
#include "base/version.h"
#include "core/engine/pipeline_internal.h"

void sw_upgrade_init(struct sw_engine *e)
{
    snprintf(e->pipeline->version, sizeof(e->pipeline->version), "%s %s", sw_code_fingerprint,
             sw_version);
    e->ctx.upgrade_day = SW_DAY_NEVER;
}

void sw_upgrade_hold(struct sw_engine *e)
{
    if (e->ctx.upgrade_day == UPGRADE_PENDING)
        sw_nothing_due(e);
}

bool sw_upgrade_is_pending(const struct sw_engine *e)
{
    return e->ctx.upgrade_day == UPGRADE_PENDING && !e->ctx.outage;
}

void sw_upgrade_reevaluate(struct sw_engine *e)
{
    e->ctx.upgrade_day = e->today;
    sw_rules_begin_today(e);
    sw_notify_recheck(e);
    sw_all_due(e);
}

bool sw_engine_is_same_version(const struct sw_engine *e, const char **version)
{
    const char *space = strchr(e->pipeline->version, ' ');

    *version = space == NULL ? "" : space + 1;
    return strcmp(*version, sw_version) == 0 &&
           strncmp(e->pipeline->version, sw_code_fingerprint, strlen(sw_code_fingerprint)) == 0;
}

enum sw_verdict sw_upgrade_apply(struct sw_engine *e, const struct sw_input *in)
{
    struct sw_str rest = in->body;
    struct sw_str fingerprint;
    bool is_same;

    if (in->body.n >= sizeof(e->pipeline->version) || !sw_str_split(&rest, ' ', &fingerprint) ||
        rest.n == 0)
        return sw_refuse(e, SW_REFUSED_ENVELOPE,
                         _("an upgrade input must give the program's fingerprint and version"));
    is_same = strncmp(e->pipeline->version, fingerprint.p, fingerprint.n) == 0;
    memset(e->pipeline->version, 0, sizeof(e->pipeline->version));
    memcpy(e->pipeline->version, in->body.p, in->body.n);
    if (!is_same && e->today != SW_DAY_NEVER)
        e->ctx.upgrade_day = UPGRADE_PENDING;
    sw_set_aside_resume_all(e);
    sw_upgrade_hold(e);
    return SW_VERDICT_ACCEPTED;
}
