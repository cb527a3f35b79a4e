/* when.c - instants as the county reads them: in the time zone of its schema.yaml, as everything
 * that the engine writes is, wherever the tool runs; in the machine's where that cannot be read. */
#include "cli.h"
#include <shouwang/base/i18n.h>
#include <shouwang/base/json.h>
#include <shouwang/base/zone.h>
#include <shouwang/model/schema.h>
#include <time.h>

static struct {
    struct cli *c;
    struct sw_zone *zone;
    bool has_looked;
} here;

void cli_when_begin(struct cli *c)
{
    here.c = c;
}

void cli_when_end(void)
{
    sw_zone_free(here.zone);
    here.zone = NULL;
}

/* Nothing is told of what is wrong: who needs more of it than the zone says so. */
static void look(void)
{
    struct sw_diag diag = {0};
    struct sw_err err;
    struct sw_buf path = {0};
    struct sw_schema *schema = NULL;

    if (here.c->config == NULL)
        here.c->config = sw_config_load(here.c->config_path, &diag);
    if (here.c->config != NULL) {
        sw_buf_printf(&path, "%s/schema.yaml", here.c->config->rules);
        schema = sw_schema_load(path.p, &diag);
    }
    if (schema != NULL && sw_zone_load(&here.zone, sw_zone_name(schema->zone), &err) != SW_OK)
        here.zone = NULL;
    sw_schema_free(schema);
    sw_buf_free(&path);
    sw_diag_free(&diag);
}

int32_t cli_utc_offset(sw_time at)
{
    time_t seconds = (time_t)sw_floor_div(at, SW_SECOND);
    struct tm tm;

    if (!here.has_looked && here.c != NULL)
        look();
    here.has_looked = true;
    if (here.zone != NULL)
        return sw_zone_offset(here.zone, at);
    localtime_r(&seconds, &tm);
    return (int32_t)tm.tm_gmtoff;
}

const char *cli_when(sw_time at, char out[32])
{
    time_t seconds = (time_t)sw_floor_div(at, SW_SECOND) + cli_utc_offset(at);
    struct tm tm;

    gmtime_r(&seconds, &tm);
    strftime(out, 32, "%Y-%m-%d %H:%M:%S", &tm);
    return out;
}

bool cli_clock_is_right(struct cli *c)
{
    struct sw_arena arena = {0};
    struct sw_buf body = {0};
    struct sw_json *status = NULL;
    struct sw_err err;
    int64_t off = 0;
    char when[32];

    if (c->config != NULL && cli_request(c, "GET", "/api/v1/status", &body, &err) == 200 &&
        sw_json_parse(&arena, sw_buf_view(&body), &status, &err) == SW_OK)
        sw_str_int(sw_json_word(sw_json_get(status, "store"), "clock_off_s"), &off);
    sw_buf_free(&body);
    sw_arena_free(&arena);
    if (off != 0)
        cli_fail(_("this machine's clock says %s, which the daemon does not believe; set the clock "
                   "and try again, or, if it is right, `shouwang clock confirm`"),
                 cli_when((sw_time)time(NULL) * SW_SECOND, when));
    return off == 0;
}

bool cli_month(const char *text, bool after, sw_time *out)
{
    struct sw_buf day = {0};
    sw_day first;
    bool good;

    sw_buf_printf(&day, "%s-01", text);
    good = sw_date_parse(sw_buf_view(&day), &first);
    sw_buf_free(&day);
    if (!good)
        return cli_fail(_("%s is no month; written like 2026-11"), text) == CLI_GOOD;
    if (after) {
        struct sw_civil c = sw_civil_of(first + 31);

        first = sw_day_of(c.year, c.month, 1);
    }
    *out = (sw_time)first * 86400 * SW_SECOND;
    *out -= cli_utc_offset(*out) * SW_SECOND;
    return true;
}
