/* status.c - the daemon's figures as a JSON document. Aggregates only; nothing about a household or
 * a person. */
#include "api_internal.h"
#include <shouwang/base/json.h>
#include <shouwang/base/version.h>
#include <shouwang/engine/lists.h>
#include <stdlib.h>

/* ---- JSON --------------------------------------------------------------------------------- */

/* Of a backup: since when things have to be sent again, and that nothing goes out yet. */
static void put_restored(struct sw_jw *w, const struct sw_api *api)
{
    struct sw_restored r = sw_engine_restored(sw_service_engine(api->service));

    if (r.at == 0)
        return;
    sw_jw_key(w, "restored");
    sw_jw_object(w);
    sw_jw_member_int(w, "at_us", r.at);
    sw_jw_member_int(w, "from_us", r.from);
    sw_jw_key(w, "holds");
    sw_jw_bool(w, r.holds);
    sw_jw_end(w);
}

static void put_part(struct sw_jw *w, const struct sw_api *api)
{
    struct sw_service_counts c;

    sw_service_count(api->service, &c);
    sw_jw_key(w, "inputs");
    sw_jw_object(w);
    sw_jw_member_int(w, "accepted", (int64_t)c.accepted);
    sw_jw_member_int(w, "duplicates", (int64_t)c.duplicates);
    sw_jw_member_int(w, "rejected", (int64_t)c.rejected);
    sw_jw_member_int(w, "later", (int64_t)c.later);
    sw_jw_key(w, "rejected_by_reason");
    sw_jw_object(w);
    for (size_t i = 1; i < SW_REFUSALS; i++) {
        if (c.by_reason[i] > 0)
            sw_jw_member_int(w, sw_refusal_name((enum sw_refusal)i), (int64_t)c.by_reason[i]);
    }
    sw_jw_end(w);
    sw_jw_end(w);
    sw_jw_key(w, "store");
    sw_jw_object(w);
    sw_jw_member_int(w, "position", c.pos);
    sw_jw_member_int(w, "snapshot_position", c.snapshot_pos);
    sw_jw_member_int(w, "commits", (int64_t)c.commits);
    sw_jw_member_int(w, "commit_last_us", c.commit_last);
    sw_jw_member_int(w, "commit_max_us", c.commit_max);
    sw_jw_member_int(w, "batches_waiting", (int64_t)c.waiting);
    sw_jw_key(w, "full");
    sw_jw_bool(w, c.store_full);
    sw_jw_member_int(w, "clock_off_s", c.clock_off / SW_SECOND);
    put_restored(w, api);
    sw_jw_key(w, "damaged");
    sw_jw_bool(w, c.store_damaged);
    sw_jw_end(w);
}

/* By which rules and numbers the county is judged now, and places with numbers of their own that
 * nobody knows. */
static void put_rules(struct sw_jw *w, const struct sw_api *api)
{
    const struct sw_engine *e = sw_service_engine(api->service);
    const struct sw_ruleset *rs = sw_engine_rules(e);
    const struct sw_rule_file *files;
    size_t n = sw_ruleset_files(rs, &files);
    struct sw_diag diag = {0};

    sw_jw_key(w, "rules");
    sw_jw_object(w);
    sw_jw_member(w, "digest", sw_str(sw_ruleset_digest(rs)));
    sw_jw_member_int(w, "count", (int64_t)sw_ruleset_rules(rs));
    sw_jw_key(w, "last_reload_good");
    sw_jw_bool(w, api->last_reload_good);
    sw_jw_member(w, "held", api->held);
    sw_jw_member_int(w, "activation", sw_ruleset_activation(rs));
    sw_jw_member_int(w, "params", sw_ruleset_params(rs));
    sw_jw_key(w, "rulesets");
    sw_jw_array(w);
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
    sw_jw_key(w, "warnings");
    sw_jw_array(w);
    for (const struct sw_finding *f = diag.first; f != NULL; f = f->next)
        sw_jw_str(w, f->message);
    sw_jw_end(w);
    sw_diag_free(&diag);
    sw_jw_end(w);
}

/* Which years' holidays are known, and the one that is wanted and is not there. */
static void put_calendar(struct sw_jw *w, const struct sw_api *api)
{
    const struct sw_engine *e = sw_service_engine(api->service);
    const struct sw_ruleset *rs = sw_engine_rules(e);
    const int32_t *years;
    size_t n = sw_calendar_years(sw_ruleset_calendar(rs), &years);

    sw_jw_key(w, "calendar");
    sw_jw_object(w);
    sw_jw_key(w, "years");
    sw_jw_array(w);
    for (size_t i = 0; i < n; i++)
        sw_jw_int(w, years[i]);
    sw_jw_end(w);
    sw_jw_member_int(w, "missing", sw_ruleset_missing_year(rs, sw_engine_day(e)));
    sw_jw_flag(w, "provisional", sw_ruleset_missing_year(rs, sw_engine_day(e)) != 0);
    sw_jw_end(w);
}

static void put_engine(struct sw_jw *w, const struct sw_api *api)
{
    const struct sw_engine *e = sw_service_engine(api->service);
    const struct sw_ruleset *rs = sw_engine_rules(e);
    struct sw_engine_counts c;
    char day[SW_DATE_SIZE];

    sw_engine_count(e, &c);
    sw_jw_key(w, "county");
    sw_jw_object(w);
    sw_jw_member_int(w, "areas", (int64_t)c.areas);
    sw_jw_member_int(w, "households", (int64_t)c.households);
    sw_jw_member_int(w, "persons", (int64_t)c.persons);
    sw_jw_member_int(w, "cadres", (int64_t)c.cadres);
    sw_jw_member_int(w, "teams", (int64_t)c.teams);
    sw_jw_member_int(w, "judged", (int64_t)c.evaluations);
    sw_jw_key(w, "judging");
    sw_jw_bool(w, c.evaluating);
    sw_jw_member_int(w, "rule_errors", (int64_t)c.rule_errors);
    sw_jw_member_int(w, "cases", (int64_t)c.cases);
    sw_jw_member_int(w, "open_cases", (int64_t)c.open_cases);
    sw_jw_member_int(w, "without_owner", (int64_t)c.without_owner);
    sw_jw_member_int(w, "ownerless", (int64_t)c.ownerless);
    sw_jw_member_int(w, "overdue", (int64_t)c.overdue);
    sw_jw_member_int(w, "paused", (int64_t)c.paused);
    sw_jw_member_int(w, "parked", (int64_t)c.pending);
    sw_jw_member_int(w, "parked_red", (int64_t)c.pending_red);
    sw_jw_member_int(w, "doubtful", (int64_t)c.doubtful);
    sw_jw_member_int(w, "notices", (int64_t)c.notices);
    sw_jw_member_int(w, "storms", (int64_t)c.storms);
    sw_jw_member_int(w, "dead_letters", (int64_t)sw_engine_dead_letters(e));
    sw_jw_key(w, "by_level");
    sw_jw_object(w);
    for (size_t l = 0; l <= sw_ruleset_levels(rs); l++)
        sw_jw_member_int(w, sw_ruleset_level(rs, l).p, (int64_t)c.by_level[l]);
    sw_jw_end(w);
    if (sw_engine_day(e) != SW_DAY_NEVER)
        sw_jw_member(w, "day", sw_str(sw_date_format(sw_engine_day(e), day)));
    sw_jw_key(w, "in_history");
    sw_jw_bool(w, sw_engine_in_history(e));
    sw_jw_end(w);
}

/* What waits, by age, and what it waits for. */
static void put_waiting(struct sw_jw *w, const struct sw_api *api, const struct sw_lane_counts *c)
{
    sw_time paused = sw_engine_paused(sw_service_engine(api->service), c->gateway);
    char text[SW_RFC3339_SIZE];

    sw_jw_member_int(w, "waiting", (int64_t)c->waiting);
    for (size_t i = 0; i < SW_AGES - 1; i++) {
        snprintf(text, sizeof(text), "under_%dm", sw_age_minutes[i]);
        sw_jw_member_int(w, text, (int64_t)c->by_age[i]);
    }
    sw_jw_member_int(w, "older", (int64_t)c->by_age[SW_AGES - 1]);
    sw_jw_key(w, "configured");
    sw_jw_bool(w, c->is_configured);
    if (paused > 0)
        sw_jw_member(w, "paused_since", sw_str(sw_rfc3339_format(paused, 0, text)));
}

static void put_lanes(struct sw_jw *w, const struct sw_api *api)
{
    size_t n;
    struct sw_lane_counts *lane = sw_outbox_count(api->outbox, &n);
    char since[SW_RFC3339_SIZE];

    sw_jw_key(w, "gateways");
    sw_jw_array(w);
    for (size_t i = 0; i < n; i++) {
        sw_jw_object(w);
        sw_jw_member(w, "name", lane[i].gateway);
        put_waiting(w, api, &lane[i]);
        sw_jw_member_int(w, "in_flight", (int64_t)lane[i].in_flight);
        sw_jw_member_int(w, "accepted", (int64_t)lane[i].ended[SW_FATE_ACCEPTED]);
        sw_jw_member_int(w, "retried", (int64_t)lane[i].retried);
        sw_jw_member_int(w, "repeated", (int64_t)lane[i].repeated);
        sw_jw_member_int(w, "rejected", (int64_t)lane[i].ended[SW_FATE_REJECTED]);
        sw_jw_member_int(w, "expired", (int64_t)lane[i].ended[SW_FATE_EXPIRED]);
        sw_jw_member_int(w, "taken_p50_us", sw_hist_quantile(lane[i].taken, 0.5));
        sw_jw_member_int(w, "taken_p99_us", sw_hist_quantile(lane[i].taken, 0.99));
        if (lane[i].down_since > 0) {
            sw_jw_member(w, "down_since", sw_str(sw_rfc3339_format(lane[i].down_since, 0, since)));
            sw_jw_member(w, "why", lane[i].why);
        }
        sw_jw_end(w);
    }
    sw_jw_end(w);
    free(lane);
}

static void put_door(struct sw_jw *w, const char *name, const struct sw_door_counts *c)
{
    sw_jw_key(w, name);
    sw_jw_object(w);
    sw_jw_member_int(w, "messages", (int64_t)c->messages);
    sw_jw_member_int(w, "events", (int64_t)c->events);
    sw_jw_member_int(w, "bad_frames", (int64_t)c->bad_frames);
    sw_jw_member_int(w, "answers", (int64_t)c->answers);
    sw_jw_member_int(w, "unreachable", (int64_t)c->unreachable);
    sw_jw_end(w);
}

static void put_doors(struct sw_jw *w, const struct sw_api *api)
{
    const struct sw_gaps_row gaps = sw_api_gaps_of(api->service, NULL);
    struct named_door door[DOORS_MAX];
    size_t n = sw_api_doors(api, door);

    sw_jw_key(w, "doors");
    sw_jw_object(w);
    for (size_t i = 0; i < n; i++)
        put_door(w, door[i].name, &door[i].counts);
    sw_jw_end(w);
    sw_jw_key(w, "gaps");
    sw_jw_object(w);
    sw_jw_member_int(w, "open", gaps.open);
    sw_jw_member_int(w, "lost", gaps.lost);
    sw_jw_end(w);
}

void sw_api_status(const struct sw_api *api, sw_time now, struct sw_buf *out)
{
    struct sw_jw w = {.out = out};

    sw_jw_object(&w);
    sw_jw_member(&w, "version", sw_str(sw_version));
    sw_jw_member_int(&w, "uptime_s", (now - api->started) / SW_SECOND);
    put_engine(&w, api);
    put_rules(&w, api);
    put_calendar(&w, api);
    sw_jw_key(&w, "feeds");
    sw_list_put(sw_service_engine(api->service), &sw_list_feeds, &w);
    put_part(&w, api);
    put_lanes(&w, api);
    put_doors(&w, api);
    sw_jw_end(&w);
    sw_buf_char(out, '\n');
}
