/* config.h - the configuration file, for the daemon and the tool. Private to ctl and main.
 * Every key is checked; unknown ones are errors. An example with all keys: systemd/shouwang.yaml.
 */
#ifndef CONFIG_CONFIG_H
#define CONFIG_CONFIG_H

#include <shouwang/base/log.h>
#include <shouwang/base/yaml_keys.h>
#include <shouwang/config/pages.h>
#include <shouwang/intake/endpoints.h>

#define SW_CONFIG_PATH "/etc/shouwang/shouwang.yaml"

enum { SW_CONFIG_ENDPOINTS = 16 };

struct sw_config_secure {
    const char *listen, *key_file;
};

struct sw_config {
    struct sw_arena arena;
    const char *path;                        /* of the file itself */
    const char *data;                        /* folder of the database */
    const char *database, *snapshot, *marks; /* in that folder */
    const char *key_file;         /* of the database; in that folder unless said otherwise */
    const char *rules, *profiles; /* folders */
    const char *inbox;            /* folder, NULL: none */
    const char *control;          /* unix socket where the tool asks the daemon */
    enum sw_log_level log_level;
    const char *router[SW_CONFIG_ENDPOINTS];
    const char *pub[SW_CONFIG_ENDPOINTS];
    size_t n_routers, n_pubs;
    int64_t credit;
    int64_t memory; /* MiB that a door may hold of what has come and is not taken yet */
    struct sw_credentials credentials;
    bool allow_plain, allow_remote;
    const char *group;         /* who may connect to sockets of `router` and `pub`, NULL: our own */
    struct sw_str http;        /* address to listen on; empty: no HTTP */
    struct sw_str proxy_token; /* its SHA-256; empty: no proxy is believed */
    struct sw_config_secure secure[SW_CONFIG_ENDPOINTS];
    struct sw_subscription sub[SW_CONFIG_ENDPOINTS];
    size_t n_secure, n_subs;
    int64_t http_connections;
    const char *http_name[SW_CONFIG_ENDPOINTS + 1]; /* the last is NULL */
    const char *ca_file;                            /* NULL: the system's certificates */
    struct sw_pages_conf pages;
    const struct sw_yaml *gateways;
};

extern const struct sw_keys sw_config_keys; /* what the file holds */

/* Relative paths are taken from the file's own folder. NULL when there is an error finding. */
struct sw_config *sw_config_load(const char *path, struct sw_diag *diag);
void sw_config_free(struct sw_config *c);

#endif
