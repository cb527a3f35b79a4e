/* poison.c - gives the crash tests' daemon bugs on demand.
 *
 * The file $SW_POISON is read at the start, and holds "PLACE HOW TEXT". The daemon dies when the
 * function for PLACE meets TEXT in its input, or in the id of its household. */
#include "core/engine/cases/cases.h"
#include "core/engine/cases/deadlines/clocks.h"
#include "core/engine/state/work.h"
#include "service/intake/posted.h"
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <time.h>

#define WRAP(function) typeof(function) __real_##function, __wrap_##function
WRAP(sw_engine_apply);
WRAP(sw_cap_read);
WRAP(sw_assess_due);
WRAP(sw_clock_fire);
WRAP(sw_event_read);
WRAP(sw_frame_for);

static char place[16], how[16], poison[64];

__attribute__((constructor)) static void read_poison(void)
{
    FILE *file = getenv("SW_POISON") == NULL ? NULL : fopen(getenv("SW_POISON"), "r");

    if (file == NULL)
        return;
    if (fscanf(file, "%15s %15s %63s", place, how, poison) != 3)
        place[0] = '\0';
    fclose(file);
}

static void compute_for(clock_t ticks)
{
    for (const clock_t end = clock() + ticks; clock() < end;) {}
}

static void taste(const char *here, struct sw_str text)
{
    if (strcmp(place, here) != 0 || !sw_str_has(text, poison))
        return;
    if (strcmp(how, "abort") == 0)
        abort();
    if (strcmp(how, "segfault") == 0)
        *(volatile char *)(uintptr_t)here = '\0'; /* a string literal is read-only */
    if (strcmp(how, "kill") != 0)
        compute_for(strcmp(how, "hang") == 0 ? 60 * CLOCKS_PER_SEC : CLOCKS_PER_SEC / 2);
    if (strcmp(how, "kill") == 0 || strcmp(how, "memory") == 0)
        raise(SIGKILL);
}

static struct sw_str id_of(const struct sw_engine *e, uint32_t subject)
{
    return sw_is_area(subject) ? SW_STR("") : sw_intern_text(&e->registry.household_id, subject);
}

enum sw_verdict __wrap_sw_engine_apply(struct sw_engine *e, const struct sw_input *in,
                                       struct sw_effects *fx, enum sw_refusal *why,
                                       struct sw_err *err)
{
    taste("engine", in->body);
    return __real_sw_engine_apply(e, in, fx, why, err);
}

enum sw_refusal __wrap_sw_cap_read(const struct sw_post *in, struct sw_posted *out,
                                   struct sw_err *err)
{
    taste("parser", in->body);
    return __real_sw_cap_read(in, out, err);
}

void __wrap_sw_assess_due(struct sw_engine *e, uint32_t subject)
{
    taste("evaluation", id_of(e, subject));
    taste("facts", id_of(e, subject));
    __real_sw_assess_due(e, subject);
}

void __wrap_sw_clock_fire(struct sw_engine *e, uint32_t index, bool is_withheld)
{
    taste("deadline", id_of(e, sw_case_at(e, index)->subject));
    __real_sw_clock_fire(e, index, is_withheld);
}

enum sw_refusal __wrap_sw_event_read(struct sw_arena *arena, const struct sw_schema *schema,
                                     const struct sw_registry *registry,
                                     const struct sw_envelope *in, sw_time now,
                                     struct sw_event *out, struct sw_err *err)
{
    taste("subject", in->subject);
    return __real_sw_event_read(arena, schema, registry, in, now, out, err);
}

void __wrap_sw_frame_for(struct sw_engine *e, uint32_t subject, struct sw_frame *f)
{
    if ((uint8_t)sw_engine_work(e) == WORK_PREPARATION)
        taste("preparation", id_of(e, subject));
    else if (sw_engine_work(e) != 0)
        taste("facts", id_of(e, subject));
    __real_sw_frame_for(e, subject, f);
}
