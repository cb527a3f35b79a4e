/* pages.h - the settings of the web pages, as read from the `pages:` section of the configuration
 * file.
 * Layer: config. */
#ifndef SHOUWANG_CONFIG_PAGES_H
#define SHOUWANG_CONFIG_PAGES_H

#include <shouwang/base/buf.h>

enum { SW_PAGES_COUNTIES = 32 }; /* the most other counties that a wall screen can show */

/* Settings for sw_pages_install(). All strings are borrowed and must outlive the pages. */
struct sw_pages_conf {
    struct sw_str listen;  /* address and port to listen on; empty disables the pages */
    struct sw_str address; /* public URL, such as "https://sw.example.gov.cn" */
    /* the host name in `address`, as a NULL-terminated list for sw_httpd_names() */
    const char *host[2];
    struct sw_str reply_to;      /* phone number for replies by SMS; empty if there is none */
    int64_t requests_per_minute; /* rate limit per user; a posted form counts as five requests */
    /* File with the token of an external platform that authenticates users, or NULL. */
    const char *platform;
    /* Files that each hold the link to another county's wall screen; NULL-terminated. */
    const char *county[SW_PAGES_COUNTIES + 1];
};

#endif
