/* result.c - writes the results of backtests as JSON. README.md describes the members. */
#include "engine/evaluate/evaluate.h"
#include <math.h>
#include <shouwang/base/share.h>
#include <shouwang/explain/backtest.h>
#include <stdlib.h>

/* With fewer confirmed families, a single one is more than a tenth of the result. */
enum { CONFIRMED_LEAST = 10 };

/* How a ruleset treats a confirmed family, from worst to best. */
enum finding { NO_ALERT, NO_VISIT, LATE, IN_TIME };

static enum finding finding_of(const struct sw_confirmed_family *f, size_t value)
{
    const struct sw_detection *d = &f->by[value];

    if (!d->is_found)
        return d->alerted == SW_DAY_NEVER ? NO_ALERT : NO_VISIT;
    return d->alerted > f->confirmed ? LATE : IN_TIME;
}

static void put_estimate(struct sw_jw *w, const char *key, struct sw_estimate e)
{
    sw_jw_map(w, key);
    sw_jw_member_int(w, "expected", e.expected);
    sw_jw_member_int(w, "low", e.low);
    sw_jw_member_int(w, "high", e.high);
    sw_jw_end(w);
}

/* Checks whether a rule or a value begins only after the day `until`. */
static bool has_later_dates(const struct sw_ruleset *rs, sw_day until)
{
    bool any = false;

    for (size_t i = 0; i < rs->n_rules; i++)
        any |= rs->rule[i].enabled && rs->rule[i].from > until;
    for (size_t i = 0; i < rs->n_params; i++)
        any |= rs->param[i].value[rs->param[i].n - 1].from > until;
    for (size_t i = 0; i < rs->n_overrides; i++)
        any |= rs->override[i].from > until;
    return any;
}

/* Checks whether retention may have purged events of the period, or of the year before it, that
 * alert rules read. */
static bool may_lack_events(const struct sw_backtest_plan *plan, sw_day first)
{
    const struct sw_ruleset *rs = plan->rules;
    sw_day oldest = first > plan->from - 365 ? first : plan->from - 365;

    for (size_t st = 0; st < rs->schema->n_streams; st++) {
        int32_t keep = rs->schema->streams[st].retention;

        for (uint32_t i = 0; keep > 0 && oldest < plan->until - keep && i < rs->n_rules; i++) {
            if (!rs->rule[i].task && sw_rules_has(&rs->by_stream[st], i))
                return true;
        }
    }
    return false;
}

void sw_backtest_put_basis(const struct sw_backtest_result *r, const struct sw_backtest_plan *plan,
                           struct sw_jw *w)
{
    sw_day from = r->first > plan->from ? r->first : plan->from;

    sw_put_day(w, "from", from < plan->until ? from : plan->until);
    sw_put_day(w, "until", plan->until);
    sw_put_day(w, "live_from", r->live > from ? r->live : SW_DAY_NEVER);
    sw_jw_member_bool(w, "is_in_backfill", r->live == SW_DAY_NEVER);
    sw_jw_member_int(w, "households", r->households);
    sw_jw_member_int(w, "confirmed", r->families.n);
    sw_jw_member_int(w, "votes", r->votes);
    sw_jw_member_bool(w, "has_enough_confirmed", r->families.n >= CONFIRMED_LEAST);
    sw_jw_member_bool(w, "has_enough_votes", r->votes >= SW_SHARE_LEAST);
    sw_jw_member_int(w, "left_out", r->left_out);
    sw_jw_member_bool(w, "may_lack_events", may_lack_events(plan, r->first));
    sw_jw_member_int(w, "unreadable", (int64_t)r->unreadable);
    sw_jw_member_bool(w, "has_later_dates", has_later_dates(plan->rules, plan->until));
}

static int compare_days(const void *a, const void *b)
{
    return *(const sw_day *)a - *(const sw_day *)b;
}

void sw_backtest_put_totals(const struct sw_backtest_result *r, size_t value, struct sw_jw *w)
{
    sw_day *early = sw_calloc(r->families.n + 1, sizeof(*early));
    uint32_t found = 0;
    uint32_t late = 0;

    for (uint32_t i = 0; i < r->families.n; i++) {
        const struct sw_confirmed_family *f = &r->families.at[i];

        late += finding_of(f, value) == LATE;
        if (f->by[value].is_found)
            early[found++] = f->confirmed - f->by[value].alerted;
    }
    qsort(early, found, sizeof(*early), compare_days);
    sw_jw_member_int(w, "alerts", llround(r->tally[value][SW_TALLY_ALERTS]));
    sw_jw_member_int(w, "unknown", llround(r->tally[value][SW_TALLY_UNKNOWN]));
    put_estimate(w, "questions", sw_backtest_questions(r, value));
    put_estimate(w, "visits", sw_backtest_visits(r, value));
    put_estimate(w, "found", sw_backtest_found(r, value));
    sw_jw_member_int(w, "late", late);
    sw_jw_member_int(w, "missed", r->families.n - found);
    if (found > 0)
        sw_jw_member_int(w, "days_early", early[found / 2]);
    free(early);
}

/* ---- families ----------------------------------------------------------------------------- */

/* One confirmed family under the tested and under the active rules. */
struct pair {
    const struct sw_confirmed_family *tested, *active;
};

/* Checks whether the tested rules miss a family that the active ones find, or are late for it. */
static bool is_worse(const struct pair *p)
{
    return finding_of(p->active, 0) >= LATE && finding_of(p->tested, 0) < finding_of(p->active, 0);
}

/* Sorts the families that the change harms first, and then the worst findings. */
static int compare_pairs(const void *a, const void *b)
{
    const struct pair *x = a;
    const struct pair *y = b;

    if (is_worse(x) != is_worse(y))
        return is_worse(x) ? -1 : 1;
    if (finding_of(x->tested, 0) != finding_of(y->tested, 0))
        return (int)finding_of(x->tested, 0) - (int)finding_of(y->tested, 0);
    return strcmp(x->tested->household.p, y->tested->household.p);
}

static void put_finding(struct sw_jw *w, const char *key, const struct sw_confirmed_family *f)
{
    static const char *const names[] = {"no_alert", "no_visit", "late", "in_time"};

    sw_jw_map(w, key);
    sw_jw_member(w, "finding", sw_str(names[finding_of(f, 0)]));
    sw_put_day(w, "alerted", f->by[0].alerted);
    if (f->by[0].is_found)
        sw_jw_member_int(w, "days_early", f->confirmed - f->by[0].alerted);
    sw_jw_flag(w, "is_estimated", f->by[0].is_drawn);
    sw_jw_end(w);
}

void sw_backtest_put_families(const struct sw_backtest_result *tested,
                              const struct sw_backtest_result *active, struct sw_jw *w)
{
    uint32_t n = tested->families.n;
    struct pair *pairs = sw_calloc(n + 1, sizeof(*pairs));
    struct sw_intern ids;

    sw_intern_init(&ids, (struct sw_hash_key){0});
    for (uint32_t i = 0; i < active->families.n; i++)
        sw_intern_add(&ids, active->families.at[i].household);
    for (uint32_t i = 0; i < n; i++) {
        const struct sw_confirmed_family *f = &tested->families.at[i];
        uint32_t same = sw_intern_find(&ids, f->household);

        pairs[i] = (struct pair){f, same == SW_NONE ? f : &active->families.at[same]};
    }
    qsort(pairs, n, sizeof(*pairs), compare_pairs);
    sw_jw_list(w, "families");
    for (const struct pair *p = pairs; p < pairs + n; p++) {
        sw_jw_object(w);
        sw_jw_member(w, "household", p->tested->household);
        sw_jw_member(w, "place", p->tested->place);
        sw_jw_member(w, "name", p->tested->name);
        sw_put_day(w, "confirmed", p->tested->confirmed);
        put_finding(w, "tested", p->tested);
        put_finding(w, "active", p->active);
        sw_jw_flag(w, "is_worse", is_worse(p));
        sw_jw_end(w);
    }
    sw_jw_end(w);
    sw_intern_free(&ids);
    free(pairs);
}

/* ---- rises -------------------------------------------------------------------------------- */

static int compare_rises(const void *a, const void *b)
{
    const struct sw_rise *x = a;
    const struct sw_rise *y = b;

    return x->day != y->day ? x->day - y->day : strcmp(x->household.p, y->household.p);
}

void sw_backtest_put_rises(struct sw_backtest_result *r, struct sw_jw *w)
{
    if (r->rises.n > 0)
        qsort(r->rises.at, r->rises.n, sizeof(*r->rises.at), compare_rises);
    sw_jw_list(w, "rises");
    for (uint32_t i = 0; i < r->rises.n; i++) {
        sw_jw_object(w);
        sw_put_day(w, "day", r->rises.at[i].day);
        sw_jw_member(w, "household", r->rises.at[i].household);
        sw_jw_member(w, "level", r->rises.at[i].level);
        sw_jw_member_bool(w, "is_alert", r->rises.at[i].is_alert);
        sw_jw_end(w);
    }
    sw_jw_end(w);
}
