/* pages.h - the settings of the web pages, as read from the `pages:` section of the configuration
 * file.
 * Layer: config. */
#ifndef CONFIG_PAGES_H
#define CONFIG_PAGES_H

#include <shouwang/base/buf.h>

/* the most other counties that can appear on a wall screen, a page that displays an area's
 * totals */
enum { SW_PAGES_COUNTIES = 32 };
enum { SW_PAGES_PROXIES = 8 }; /* the most trusted reverse proxies */

/* Settings for sw_pages_install(). All strings are borrowed and must outlive the pages. */
struct sw_pages_conf {
    struct sw_str listen; /* address and port to listen on; empty disables the pages */
    /* the public URL of the web pages, such as "https://sw.example.gov.cn" */
    struct sw_str address;
    /* the host name from the pages' public URL (`address`), as the NULL-terminated list of names
     * for which the HTTP server accepts requests (sw_httpd_names()) */
    const char *host[2];
    struct sw_str reply_to;      /* phone number for replies by SMS; empty if there is none */
    int64_t requests_per_minute; /* rate limit per user; a posted form counts as five requests */
    /* the numeric addresses of the proxies whose X-Forwarded-For is trusted; NULL-terminated */
    const char *trusted_proxy[SW_PAGES_PROXIES + 1];
    /* failed logins allowed per day from unknown devices, in one network and in the whole county */
    int64_t failures_per_address, failures_per_county;
    /* idle timeouts of a session: the first ends its access to the workbench, and the second ends
     * the session altogether */
    int64_t idle_minutes, phone_idle_hours;
    /* the permissions (enum sw_permission) whose use needs a code from an authenticator app */
    unsigned int totp;
    /* Paths of files that each hold the link to another county's wall screen (the page that
     * displays its totals); NULL-terminated. */
    const char *county[SW_PAGES_COUNTIES + 1];
};

#endif
