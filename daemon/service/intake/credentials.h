/* credentials.h - authenticates feeds by the credentials under `intake: feeds:` in the
 * configuration. The schema then decides which events a feed may send (model/schema/rights.h).
 *
 * Layer: intake. The configured credentials are not secret: they are public keys, digests of tokens
 * and certificate subjects. */
#ifndef INTAKE_CREDENTIALS_H
#define INTAKE_CREDENTIALS_H

#include "service/loop/service.h"

enum sw_credential_kind {
    /* the feed authenticates with a public key for ZeroMQ's CURVE encryption, in Z85 encoding */
    SW_CURVE_KEY,
    /* the feed authenticates with a bearer token, which is stored as its SHA-256 digest */
    SW_TOKEN,
    /* the feed authenticates with a client certificate that a proxy has verified, identified by the
     * certificate's subject */
    SW_CERTIFICATE,
};

/* One credential of a feed. A feed may have several, so that a new one can be issued before the old
 * one expires. */
struct sw_credential {
    struct sw_str feed;
    enum sw_credential_kind kind;
    struct sw_str text;
    sw_day until; /* last valid day in the county's time zone, or SW_DAY_NEVER for no expiry */
};

struct sw_credentials {
    struct sw_credential *at;
    size_t n;
    /* numbers of authentications that failed because the credential was unknown, and because it had
     * expired */
    uint64_t unknown, expired;
};

/* the allowed keys of `intake: feeds:`, the section of the configuration that lists the feeds'
 * credentials */
extern const struct sw_keys sw_credentials_keys;

/* Reads the credentials from `feeds`, a map that was checked against sw_credentials_keys, or NULL
 * for none. Duplicates, malformed keys and tokens without an expiry are reported to `diag`. The
 * result borrows from `arena` and `feeds`. */
void sw_credentials_read(struct sw_credentials *out, const struct sw_yaml *feeds,
                         struct sw_arena *arena, struct sw_diag *diag);
/* Authenticates the credential `shown` and returns the name of its feed, for sw_offer.feed.
 *
 * On failure returns an empty string and sets *err to SW_ENOTFOUND (unknown credential) or
 * SW_EINVALID (expired). Failures are counted and logged with the client's address `from`, but
 * nothing that the client sent is stored in the database. */
struct sw_str sw_credentials_feed(struct sw_credentials *all, const struct sw_service *service,
                                  enum sw_credential_kind kind, struct sw_str shown,
                                  struct sw_str from, struct sw_err *err);

/* ---- CURVE keys, written as 40 characters of Z85 ------------------------------------------ */

#define SW_CURVE_SIZE 41

struct sw_curve {
    char public[SW_CURVE_SIZE], secret[SW_CURVE_SIZE];
};

/* Checks whether `text` is a well-formed CURVE key. */
bool sw_curve_is_key(struct sw_str text);
/* Generates a new key pair. Returns SW_EBAD if libzmq was built without CURVE. */
enum sw_code sw_curve_make(struct sw_curve *out, struct sw_err *err) SW_MUST_USE;
/* Loads a secret key from the first line of a file, which must not be world-readable, and derives
 * the public key. Returns an error of sw_file_secret(), SW_EINVALID for a malformed key, or SW_EBAD
 * if libzmq lacks CURVE. */
enum sw_code sw_curve_load(struct sw_curve *out, const char *path, struct sw_err *err) SW_MUST_USE;

#endif
