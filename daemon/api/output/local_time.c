/* local_time.c - shows instants in the time zone of the county's schema.yaml. */
#include "api/output/local_time.h"
#include "core/rules/folder.h"
#include "service/config/config.h"
#include <shouwang/base/zone.h>
#include <shouwang/model/schema.h>
#include <time.h>

/* path of the configuration from which the time zone is still to be read; NULL afterwards */
static const char *unread_config;
static struct sw_zone *county_zone;

void sw_local_time_configure(const char *config_path)
{
    sw_zone_free(county_zone);
    county_zone = NULL;
    unread_config = config_path;
}

/* Loads the county's time zone from the configuration and its schema.yaml. Errors in these files
 * are ignored here; the commands that need more of them report them. */
static void load_zone(void)
{
    struct sw_diag diag = {0};
    struct sw_config *config = sw_config_load(unread_config, &diag);
    struct sw_schema *schema = NULL;

    unread_config = NULL;
    if (config != NULL)
        schema = sw_folder_schema(config->rules, &diag);
    if (schema != NULL && sw_zone_load(&county_zone, sw_zone_name(schema->zone), NULL) != SW_OK)
        county_zone = NULL;
    sw_schema_free(schema);
    sw_config_free(config);
    sw_diag_free(&diag);
}

const struct sw_zone *sw_local_zone(void)
{
    if (unread_config != NULL)
        load_zone();
    return county_zone;
}

int32_t sw_local_utc_offset(sw_time at)
{
    time_t seconds = (time_t)sw_floor_div(at, SW_SECOND);
    struct tm tm;

    if (sw_local_zone() != NULL)
        return sw_zone_offset(county_zone, at);
    localtime_r(&seconds, &tm);
    return (int32_t)tm.tm_gmtoff;
}

const char *sw_local_time(sw_time at, char out[32])
{
    time_t seconds = (time_t)sw_floor_div(at, SW_SECOND) + sw_local_utc_offset(at);
    struct tm tm;

    gmtime_r(&seconds, &tm);
    strftime(out, 32, "%Y-%m-%d %H:%M:%S", &tm);
    return out;
}
