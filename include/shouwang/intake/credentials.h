/* credentials.h - by what a door knows a feed: `intake: feeds:` of the configuration. What the feed
 * may say then is the schema's matter (model/rights.h).
 * Layer: intake. Nothing here is a secret: public keys, and digests of tokens. */
#ifndef SHOUWANG_INTAKE_CREDENTIALS_H
#define SHOUWANG_INTAKE_CREDENTIALS_H

#include <shouwang/service/service.h>

enum sw_credential_kind {
    SW_CURVE_KEY,   /* public, in Z85 */
    SW_TOKEN,       /* a bearer token, kept as its SHA-256 */
    SW_CERTIFICATE, /* the subject of one that a proxy has verified */
    SW_CREDENTIAL_KINDS
};

/* A feed may have any number, so the next can be given out before the last one ends. */
struct sw_credential {
    struct sw_str feed;
    enum sw_credential_kind kind;
    struct sw_str text;
    sw_day until; /* the county's last day on which it is good, SW_DAY_NEVER: it has none */
};

struct sw_credentials {
    struct sw_credential *at;
    size_t n;
    uint64_t unknown, expired; /* how often somebody was kept out */
};

extern const struct sw_keys sw_credentials_keys; /* what `feeds:` holds */

/* Of a map that was checked by these keys, NULL: there is none. Lives as `arena` and `feeds`. */
void sw_credentials_read(struct sw_credentials *out, const struct sw_yaml *feeds,
                         struct sw_arena *arena, struct sw_diag *diag);
/* The name of the feed that showed this, for sw_offer.feed. Empty: keep them out; *err says why
 * (SW_ENOTFOUND: nobody's, SW_EINVALID: past its last day). That is counted, and logged with
 * `from`, their address; nothing of a stranger's is stored. */
struct sw_str sw_credentials_feed(struct sw_credentials *all, const struct sw_service *service,
                                  enum sw_credential_kind kind, struct sw_str shown,
                                  struct sw_str from, struct sw_err *err);

/* ---- keys of CURVE, as 40 characters of Z85 -------------------------------------------------- */

#define SW_CURVE_SIZE 41

struct sw_curve {
    char public[SW_CURVE_SIZE], secret[SW_CURVE_SIZE];
};

bool sw_curve_is_key(struct sw_str text);
/* SW_EBAD: this libzmq was built without CURVE. */
enum sw_code sw_curve_make(struct sw_curve *out, struct sw_err *err) SW_MUST_USE;
/* The pair whose secret is the first line of a file that is not for everybody to read. */
enum sw_code sw_curve_load(struct sw_curve *out, const char *path, struct sw_err *err) SW_MUST_USE;

#endif
