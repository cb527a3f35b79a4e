/* job.c - chooses the cases of a print job: those that were named, or a random sample. */
#include "job.h"
#include "base/text/i18n.h"
#include "core/engine/viewer/viewer_cases.h"
#include <shouwang/base/hash.h>

enum { FILLED_MAX = 10 };

/* Inserts a case in its order unless the job has it already, and keeps the first `most`. */
static void insert(struct sw_print_job *job, struct sw_printed_case c, size_t most)
{
    size_t at = job->n;

    while (at > 0 && job->cases[at - 1].order > c.order)
        at--;
    if (at > 0 && job->cases[at - 1].number == c.number)
        return;
    memmove(&job->cases[at + 1], &job->cases[at], (job->n - at) * sizeof(c));
    job->cases[at] = c;
    job->n += job->n < most;
}

static void add_case(struct sw_print_job *job, uint32_t number, uint32_t area)
{
    insert(job, (struct sw_printed_case){(uint64_t)area << 32 | number, number, area},
           SW_PRINT_CASES_MAX);
}

static bool may_print(const struct sw_print_request *r, uint32_t area)
{
    return (sw_viewer_permissions_in(r->engine, r->viewer, area) & SW_PERMISSION_WORKBENCH) != 0;
}

static enum sw_code refuse_size(struct sw_err *err)
{
    return sw_fail(err, SW_EINVALID, _("print 1 to %d cases at a time"), SW_PRINT_CASES_MAX);
}

static enum sw_code add_named(const struct sw_print_request *r, struct sw_print_job *job,
                              struct sw_err *err)
{
    const struct sw_engine *e = r->engine;
    struct sw_str rest = r->cases;
    struct sw_str word;

    for (int n = 0; sw_str_split(&rest, ',', &word); n++) {
        int64_t number;
        uint32_t index, area;

        if (n == SW_PRINT_CASES_MAX)
            return refuse_size(err);
        if (!sw_str_int(sw_str_trim(word), &number))
            return sw_fail(err, SW_EINVALID, _("write the cases' numbers as 100,101"));
        index = sw_case_find(e, number);
        area = index == SW_NONE ? SW_NONE : sw_place_of(e, sw_case_at(e, index)->subject);
        if (index == SW_NONE || !may_print(r, area))
            return sw_fail(err, SW_ENOTFOUND, "%lld: %s", (long long)number,
                           _("this case does not exist or is not yours"));
        add_case(job, (uint32_t)number, area);
    }
    return SW_OK;
}

/* Adds the cases with the lowest hashes, among those of households for which a visit has given a
 * finding. The same seed thus draws the same sample from the same cases. */
static enum sw_code add_sample(const struct sw_print_request *r, struct sw_print_job *job,
                               struct sw_err *err)
{
    const struct sw_engine *e = r->engine;
    const int64_t size = r->sample_size;
    const struct sw_str code = r->area;
    const uint32_t within = code.n == 0 ? SW_NONE : sw_registry_area(&e->registry, code);
    struct sw_print_job drawn = {.n = 0};

    if (size < 1 || size > SW_PRINT_CASES_MAX)
        return refuse_size(err);
    if (code.n > 0 && within == SW_NONE)
        return sw_fail(err, SW_ENOTFOUND, _("give the sample's area by its name or 12-digit code"));
    job->seed = r->seed;
    for (uint32_t i = 0; i < sw_case_count(e); i++) {
        const struct sw_case *c = sw_case_at(e, i);
        const struct sw_hash_key key = {(uint64_t)job->seed, c->number};
        const uint32_t area = sw_place_of(e, c->subject);

        if (c->verdict != VERDICT_NONE && !sw_is_area(c->subject) && area != SW_NONE &&
            (within == SW_NONE || sw_area_within(&e->registry, area, within)) && may_print(r, area))
            insert(&drawn, (struct sw_printed_case){sw_siphash(key, "", 0), c->number, area},
                   (size_t)size);
    }
    for (size_t i = 0; i < drawn.n; i++)
        add_case(job, drawn.cases[i].number, drawn.cases[i].area);
    return SW_OK;
}

/* Returns how many cases to fill at once. A village stays together if it can, for a joint notice.
 */
static size_t count_filled(const struct sw_print_job *job)
{
    size_t n = FILLED_MAX;

    if (job->n <= FILLED_MAX)
        return job->n;
    while (n > 0 && job->cases[n - 1].area == job->cases[n].area)
        n--;
    return n > 0 ? n : FILLED_MAX;
}

enum sw_code sw_print_job_plan(const struct sw_print_request *r, struct sw_print_job *job,
                               struct sw_err *err)
{
    enum sw_code rc;

    *job = (struct sw_print_job){.seed = -1};
    rc = r->cases.n > 0 ? add_named(r, job, err) : add_sample(r, job, err);
    job->n_filled = count_filled(job);
    return rc;
}
