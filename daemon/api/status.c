/* status.c - builds the status document. It is public on the monitoring port, so it holds totals
 * only, and nothing about a household or a person. */
#include "api/backups.h"
#include "api/nouns/alerting.h"
#include <shouwang/api/status.h>
#include <shouwang/base/version.h>
#include <shouwang/engine/setup.h>
#include <shouwang/store/lock.h>
#include <shouwang/view/feed.h>
#include <time.h>

/* If a backup was restored, writes when that happened, from which time departments must resend
 * their events, and whether messages are still held. */
static void put_restored(struct sw_jw *w, const struct sw_api *api)
{
    struct sw_restored r = sw_engine_restored(sw_service_engine(api->service));

    if (r.at == 0)
        return;
    sw_jw_map(w, "restored");
    sw_jw_member_int(w, "at_us", r.at);
    sw_jw_member_int(w, "from_us", r.from);
    sw_jw_member_bool(w, "holds", r.holds);
    sw_jw_end(w);
}

static void put_service(struct sw_jw *w, const struct sw_api *api)
{
    struct sw_service_counts c;

    sw_service_count(api->service, &c);
    sw_jw_map(w, "inputs");
    sw_jw_member_int(w, "accepted", (int64_t)c.accepted);
    sw_jw_member_int(w, "duplicates", (int64_t)c.duplicates);
    sw_jw_member_int(w, "rejected", (int64_t)c.rejected);
    sw_jw_member_int(w, "later", (int64_t)c.later);
    sw_jw_map(w, "rejected_by_reason");
    for (size_t i = 1; i < SW_REFUSALS; i++) {
        if (c.by_reason[i] > 0)
            sw_jw_member_int(w, sw_refusal_name((enum sw_refusal)i), (int64_t)c.by_reason[i]);
    }
    sw_jw_end(w);
    sw_jw_end(w);
    sw_jw_map(w, "store");
    sw_jw_member_int(w, "position", c.pos);
    sw_jw_member_int(w, "snapshot_position", c.snapshot_pos);
    sw_jw_member_int(w, "commits", (int64_t)c.commits);
    sw_jw_member_int(w, "commit_last_us", c.commit_last);
    sw_jw_member_int(w, "commit_max_us", c.commit_max);
    sw_jw_member_int(w, "batches_waiting", (int64_t)c.waiting);
    sw_jw_member_bool(w, "full", c.store_full);
    sw_jw_member_int(w, "clock_off_s", c.clock_off / SW_SECOND);
    put_restored(w, api);
    sw_jw_member_bool(w, "damaged", c.store_damaged);
    if (api->lock != NULL)
        sw_jw_member_bool(w, "unreplicated", !sw_lock_is_replicated(api->lock));
    sw_jw_end(w);
}

/* Writes which rules and parameters are active, and warnings about entries of areas.yaml that match
 * no registered area. */
static void put_rules(struct sw_jw *w, const struct sw_api *api)
{
    const struct sw_engine *e = sw_service_engine(api->service);
    const struct sw_ruleset *rs = sw_engine_rules(e);
    const struct sw_rule_file *files;
    size_t n = sw_ruleset_files(rs, &files);
    struct sw_diag diag = {0};

    sw_jw_map(w, "rules");
    sw_jw_member(w, "digest", sw_str(sw_ruleset_digest(rs)));
    sw_jw_member_int(w, "count", (int64_t)sw_ruleset_rules(rs));
    sw_jw_member_bool(w, "last_reload_good", api->last_reload_good);
    sw_jw_member(w, "held", api->held);
    sw_jw_member_int(w, "activation", sw_ruleset_activation(rs));
    sw_jw_member_int(w, "params", sw_ruleset_params_version(rs));
    sw_jw_list(w, "rulesets");
    for (size_t i = 0; i < n; i++) {
        if (files[i].ruleset.n == 0 && files[i].version.n == 0)
            continue;
        sw_jw_object(w);
        sw_jw_member(w, "file", files[i].file);
        sw_jw_member(w, "name", files[i].ruleset);
        sw_jw_member(w, "version", files[i].version);
        sw_jw_end(w);
    }
    sw_jw_end(w);
    sw_engine_check_areas(e, rs, &diag);
    sw_jw_list(w, "warnings");
    for (const struct sw_diagnostic *f = diag.first; f != NULL; f = f->next)
        sw_jw_str(w, f->message);
    sw_jw_end(w);
    sw_diag_free(&diag);
    sw_jw_end(w);
}

/* Writes the years whose holidays are known, and the year that is needed but missing (0 if none).
 */
static void put_calendar(struct sw_jw *w, const struct sw_api *api)
{
    const struct sw_engine *e = sw_service_engine(api->service);
    const struct sw_ruleset *rs = sw_engine_rules(e);
    const int32_t *years;
    size_t n = sw_calendar_years(sw_ruleset_calendar(rs), &years);

    sw_jw_map(w, "calendar");
    sw_jw_list(w, "years");
    for (size_t i = 0; i < n; i++)
        sw_jw_int(w, years[i]);
    sw_jw_end(w);
    sw_jw_member_int(w, "missing", sw_ruleset_missing_year(rs, sw_engine_day(e)));
    sw_jw_flag(w, "provisional", sw_ruleset_missing_year(rs, sw_engine_day(e)) != 0);
    sw_jw_end(w);
}

static void put_county(struct sw_jw *w, const struct sw_api *api)
{
    const struct sw_engine *e = sw_service_engine(api->service);
    const struct sw_ruleset *rs = sw_engine_rules(e);
    struct sw_engine_counts c;
    char day[SW_DATE_SIZE];

    sw_engine_count(e, &c);
    sw_jw_map(w, "county");
    sw_jw_member_int(w, "areas", (int64_t)c.areas);
    sw_jw_member_int(w, "households", (int64_t)c.households);
    sw_jw_member_int(w, "persons", (int64_t)c.persons);
    sw_jw_member_int(w, "cadres", (int64_t)c.cadres);
    sw_jw_member_int(w, "teams", (int64_t)c.teams);
    sw_jw_member_int(w, "evaluations", (int64_t)c.evaluations);
    sw_jw_member_bool(w, "evaluating", c.evaluating);
    sw_jw_member_int(w, "rule_errors", (int64_t)c.rule_errors);
    sw_jw_member_int(w, "cases", (int64_t)c.cases);
    sw_jw_member_int(w, "open_cases", (int64_t)c.open_cases);
    sw_jw_member_int(w, "without_owner", (int64_t)c.without_owner);
    sw_jw_member_int(w, "ownerless", (int64_t)c.ownerless);
    sw_jw_member_int(w, "overdue", (int64_t)c.overdue);
    sw_jw_member_int(w, "paused", (int64_t)c.paused);
    sw_jw_member_int(w, "pending", (int64_t)c.pending);
    sw_jw_member_int(w, "pending_red", (int64_t)c.pending_red);
    sw_jw_member_int(w, "doubtful", (int64_t)c.doubtful);
    sw_jw_member_int(w, "notices", (int64_t)c.notices);
    sw_jw_member_int(w, "storms", (int64_t)c.storms);
    sw_jw_member_int(w, "backlog", sw_backlog_size(e));
    sw_jw_member_int(w, "dead_letters", (int64_t)sw_engine_dead_letters(e));
    sw_jw_map(w, "by_level");
    for (size_t l = 0; l <= sw_ruleset_levels(rs); l++)
        sw_jw_member_int(w, sw_ruleset_level(rs, l).p, (int64_t)c.by_level[l]);
    sw_jw_end(w);
    if (sw_engine_day(e) != SW_DAY_NEVER)
        sw_jw_member(w, "day", sw_str(sw_date_format(sw_engine_day(e), day)));
    sw_jw_member_bool(w, "in_setup", sw_engine_in_setup(e));
    sw_jw_member_bool(w, "in_backfill", sw_engine_in_backfill(e));
    sw_jw_end(w);
}

size_t sw_status_endpoints(const struct sw_api *api,
                           struct sw_named_endpoint out[SW_STATUS_ENDPOINTS])
{
    size_t n = 0;

    if (api->router != NULL) {
        out[n].name = "router";
        sw_router_count(api->router, &out[n++].counts);
    }
    if (api->secure != NULL) {
        out[n].name = "secure";
        sw_router_count(api->secure, &out[n++].counts);
    }
    out[n] = (struct sw_named_endpoint){.name = "sub"};
    for (size_t i = 0; i < api->n_subs; i++)
        sw_sub_count(api->subs[i], &out[n].counts);
    return n + (api->n_subs > 0);
}

struct sw_gaps_row sw_status_gaps(const struct sw_api *api, const struct sw_str *feed)
{
    struct sw_gaps_row sum = {.open = 0};
    const struct sw_gaps_row *g;

    for (size_t i = 0; (g = sw_service_gaps(api->service, i)) != NULL; i++) {
        if (feed != NULL && !sw_str_eq(g->feed, *feed))
            continue;
        sum.open += g->open;
        sum.lost += g->lost;
    }
    return sum;
}

static void put_endpoints(struct sw_jw *w, const struct sw_api *api)
{
    const struct sw_gaps_row gaps = sw_status_gaps(api, NULL);
    struct sw_named_endpoint endpoints[SW_STATUS_ENDPOINTS];
    size_t n = sw_status_endpoints(api, endpoints);

    sw_jw_map(w, "endpoints");
    for (const struct sw_named_endpoint *p = endpoints; p < endpoints + n; p++) {
        sw_jw_map(w, p->name);
        sw_jw_member_int(w, "messages", (int64_t)p->counts.messages);
        sw_jw_member_int(w, "events", (int64_t)p->counts.events);
        sw_jw_member_int(w, "bad_frames", (int64_t)p->counts.bad_frames);
        sw_jw_member_int(w, "answers", (int64_t)p->counts.answers);
        sw_jw_member_int(w, "unreachable", (int64_t)p->counts.unreachable);
        sw_jw_end(w);
    }
    sw_jw_end(w);
    sw_jw_map(w, "gaps");
    sw_jw_member_int(w, "open", gaps.open);
    sw_jw_member_int(w, "lost", gaps.lost);
    sw_jw_end(w);
}

void sw_status_put(const struct sw_api *api, struct sw_jw *w)
{
    sw_jw_member(w, "version", sw_str(sw_version));
    sw_jw_member_int(w, "uptime_s", (sw_time)time(NULL) - api->started / SW_SECOND);
    put_county(w, api);
    put_rules(w, api);
    put_calendar(w, api);
    sw_jw_key(w, "feeds");
    {
        struct sw_arena arena = {0};

        sw_jw_value(w,
                    sw_resource_read(&sw_feed_resource, sw_service_engine(api->service), &arena));
        sw_arena_free(&arena);
    }
    put_service(w, api);
    sw_jw_map(w, "backup");
    sw_api_backups_put(api, w);
    sw_jw_end(w);
    sw_jw_list(w, "gateways");
    sw_gateway_rows_put(api, NULL, w);
    sw_jw_end(w);
    put_endpoints(w, api);
}
