/* config.c - loads subscriptions.yaml. */
#include "base/os/file.h"
#include "base/text/i18n.h"
#include "subscribe.h"
#include <regex.h>
#include <stdlib.h>

enum { NAME_BYTES = 90 };

#define DURATION SW_PATTERN("^[1-9][0-9]{0,4}[smhd]$", N_("a duration such as 30s, 10m, 1h or 1d"))

static const struct sw_key query_key[] = {
    {"layout", N_("the layout that reads the query's columns"), SW_FILLED,
     SW_INTO(sw_table_query, layout), SW_MUST},
    {"odbc", N_("the ODBC connection string, without the password"), SW_FILLED,
     SW_INTO(sw_table_query, odbc), SW_MUST},
    {"password_file", N_("the file with the password of the department's database"), SW_FILLED,
     SW_INTO(sw_table_query, password_file)},
    {"query", N_("the SQL query; each ? stands for the start of the window"), SW_FILLED,
     SW_INTO(sw_table_query, sql), SW_MUST},
    {"every", N_("the time between two reads"), DURATION, SW_INTO(sw_table_query, every_text),
     .usual = "1h"},
    {"timeout", N_("the time after which a read is abandoned"), DURATION,
     SW_INTO(sw_table_query, timeout_text), .usual = "10m"},
    {"window", N_("how many days each read goes back; without it, the result is the whole table"),
     SW_DAYS, SW_INTO(sw_table_query, window)},
    {"nightly_window", N_("how many days the reads at start-up and at 02:00 go back"), SW_DAYS,
     SW_INTO(sw_table_query, nightly_window)},
};
static const struct sw_keys query_keys = {SW_TABLE("subscription", query_key)};
static const struct sw_keys queries_keys = {SW_EACH("subscriptions", SW_MAP(query_keys), SW_LATER)};
static const struct sw_key reader_key[] = {
    {"subscriptions", N_("the subscriptions, by name"), SW_MAP(queries_keys), SW_MUST},
    {"control", N_("the same as control: in the daemon's configuration"), SW_FILLED,
     SW_INTO(sw_reader_config, control), .usual = "/run/shouwang/control"},
    {"timezone", N_("the same as timezone: in schema.yaml"), SW_FILLED,
     SW_INTO(sw_reader_config, zone_name), .usual = "Asia/Shanghai"},
};
const struct sw_keys sw_reader_keys = {SW_TABLE("reader", reader_key)};

/* Converts a text that matches DURATION. */
static sw_time duration_of(struct sw_str text)
{
    char *unit;
    const sw_time seconds = strtol(text.p, &unit, 10) * SW_SECOND;

    switch (*unit) {
    case 'm': return seconds * 60;
    case 'h': return seconds * 3600;
    case 'd': return seconds * 86400;
    default: return seconds;
    }
}

static void resolve(struct sw_reader_config *config, const char *from, struct sw_str *path)
{
    struct sw_buf resolved = {0};

    if (path->n == 0)
        return;
    sw_file_resolve(from, *path, &resolved);
    *path = sw_buf_move(&resolved, &config->arena);
}

static bool has_password(const char *connection)
{
    regex_t pattern;
    bool matches;

    if (regcomp(&pattern, "(^|;) *(pwd|password) *=", REG_EXTENDED | REG_ICASE | REG_NOSUB) != 0)
        return true;
    matches = regexec(&pattern, connection, 0, NULL, 0) == 0;
    regfree(&pattern);
    return matches;
}

static void add_query(struct sw_reader_config *config, const char *path, const struct sw_yaml *y,
                      struct sw_diag *diag)
{
    struct sw_table_query *q = &config->queries[config->n_queries++];

    if (!sw_keys_read(&query_keys, y, q, diag))
        return;
    q->name = sw_arena_str(&config->arena, y->key);
    q->zone = config->zone;
    q->every = duration_of(q->every_text);
    q->timeout = duration_of(q->timeout_text);
    resolve(config, path, &q->password_file);
    if (q->name.n == 0 || q->name.n > NAME_BYTES || strpbrk(q->name.p, "/ \t\r\n\"") != NULL)
        sw_diag_add(diag, SW_ERROR, y->key_at,
                    _("give the subscription a short name without spaces, quotes or slashes"));
    if (has_password(q->odbc.p))
        sw_diag_add(diag, SW_ERROR, sw_yaml_at(y, "odbc"),
                    _("move the password into a file, and name that in password_file:"));
    if (q->nightly_window == 0)
        q->nightly_window = q->window;
    else if (q->window == 0 || q->nightly_window < q->window)
        sw_diag_add(diag, SW_ERROR, sw_yaml_at(y, "nightly_window"),
                    _("nightly_window: needs a shorter window:"));
}

bool sw_reader_config_load(struct sw_reader_config *config, const char *path, struct sw_diag *diag)
{
    const struct sw_yaml *top = sw_yaml_load(&config->arena, path, diag);
    const struct sw_yaml *all = sw_yaml_get(top, "subscriptions");
    struct sw_err err;

    if (top != NULL && sw_keys_read(&sw_reader_keys, top, config, diag)) {
        resolve(config, path, &config->control);
        if (sw_zone_load(&config->zone, config->zone_name, &err) != SW_OK)
            sw_diag_add(diag, SW_ERROR, sw_yaml_at(top, "timezone"), "%s", err.text);
        if (all->count == 0)
            sw_diag_add(diag, SW_ERROR, all->at, _("name at least one subscription"));
        config->queries = SW_ARENA_ARRAY(&config->arena, struct sw_table_query, all->count + 1);
        for (const struct sw_yaml *y = all->first; y != NULL; y = y->next)
            add_query(config, path, y, diag);
    }
    /* Do not quote the faulty lines, since a misplaced password may be the fault. */
    for (struct sw_diagnostic *d = diag->first; d != NULL; d = d->next)
        d->at.text = (struct sw_str){0};
    return diag->errors == 0;
}

void sw_reader_config_free(struct sw_reader_config *config)
{
    sw_zone_free(config->zone);
    sw_arena_free(&config->arena);
}
