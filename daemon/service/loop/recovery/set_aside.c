/* set_aside.c - keeps the inputs and the work that have crashed the daemon from doing so again. */
#include "core/engine/state/set_aside.h"
#include "base/os/log.h"
#include "base/text/i18n.h"
#include "core/engine/state/work.h"
#include "crashes.h"
#include "service/loop/service_internal.h"

const char *sw_fatal_text(void)
{
    return _("this has crashed the service twice; it is set aside for the county's administrator");
}

void sw_service_set_aside(struct sw_service *p, uint64_t work)
{
    if (sw_engine_day(p->engine) != SW_DAY_NEVER && !sw_work_is_set_aside(p->engine, work))
        sw_service_apply_own(p, SW_IN_SET_ASIDE, p->now,
                             sw_arena_printf(&p->open->arena, "%llu", (unsigned long long)work));
}

bool sw_service_prepare(struct sw_service *p, void (*job)(const struct sw_engine *e, void *ctx),
                        void *ctx)
{
    struct sw_input_attempt attempt = {.engine = p->engine};

    if (!sw_work_begin(p->engine, WORK_PREPARATION, 0))
        return false;
    sw_attempt_begin(&attempt);
    job(p->engine, ctx);
    sw_attempt_end(&attempt);
    sw_work_end(p->engine);
    return true;
}

void sw_service_watch_crashes(struct sw_service *p)
{
    const struct sw_crashes *known = p->conf.crashes == NULL ? NULL : sw_crashes_watch(p);

    for (uint32_t i = 0; known != NULL && i < known->rows.n; i++) {
        const uint64_t work = known->rows.at[i].work;

        if (work == 0 || sw_crashes_in_work(work) < SW_FATAL_CRASHES)
            continue;
        sw_log(SW_LOG_ERROR, "store", "work that crashed the service twice is set aside",
               "work=%llx", (unsigned long long)work);
        sw_service_set_aside(p, work);
    }
}

void sw_service_report_fatal(struct sw_service *p, const struct sw_offer *o)
{
    sw_log(SW_LOG_ERROR, "intake", "an input that crashed the service twice is set aside",
           "endpoint=%s", o->source == NULL ? "" : o->source->name);
    sw_service_set_aside(p, SW_WORK_INPUTS);
}
