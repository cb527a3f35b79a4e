/* credentials.c - loads the feeds' keys, tokens and certificate subjects, and authenticates clients
 * by them. */
#include "service/intake/credentials.h"
#include "base/crypto/crypt.h"
#include "base/os/log.h"
#include "base/text/i18n.h"
#include "base/text/utf8.h"

static const struct sw_key credential[] = {
    [SW_CURVE_KEY] = {"key", N_("a public key, as shouwang feed keygen prints it"), SW_TEXT,
                      SW_INTO(sw_credential, text), SW_ONE_OF},
    [SW_TOKEN] = {"token_sha256",
                  N_("the digest of a token, as shouwang feed keygen --token prints it"),
                  SW_PATTERN("^[0-9a-f]{64}$", N_("64 hexadecimal digits")),
                  SW_INTO(sw_credential, text), SW_ONE_OF},
    [SW_CERTIFICATE] = {"certificate", N_("the subject of a certificate that the proxy verifies"),
                        SW_FILLED, SW_INTO(sw_credential, text), SW_ONE_OF},
    {"until", N_("the last day on which it is good"), SW_DATE, SW_INTO(sw_credential, until)},
};
static const struct sw_keys credential_keys = {SW_TABLE("credential", credential)};
const struct sw_keys sw_credentials_keys = {
    SW_EACH("credentials", SW_LIST(SW_MAP(credential_keys)))};

static const struct sw_credential *find(const struct sw_credentials *all,
                                        enum sw_credential_kind kind, struct sw_str text)
{
    for (size_t i = 0; i < all->n; i++) {
        if (all->at[i].kind == kind && sw_str_eq(all->at[i].text, text))
            return &all->at[i];
    }
    return NULL;
}

static void read_one(struct sw_credentials *all, struct sw_str feed, const struct sw_yaml *y,
                     struct sw_diag *diag)
{
    struct sw_credential c = {.feed = feed, .until = SW_DAY_NEVER};
    const struct sw_credential *twin;

    if (!sw_keys_read(&credential_keys, y, &c, diag))
        return;
    while (sw_yaml_get(y, credential[c.kind].name) == NULL)
        c.kind++;
    twin = find(all, c.kind, c.text);
    if (twin != NULL)
        sw_diag_add(diag, SW_ERROR, y->at, _("%.*s has this already; make another for each feed"),
                    SW_STR_ARG(twin->feed));
    else if (c.kind == SW_CURVE_KEY && !sw_curve_is_key(c.text))
        sw_diag_add(diag, SW_ERROR, y->at,
                    _("%s: expected a key as shouwang feed keygen makes it, 40 characters"), "key");
    else if (c.kind == SW_TOKEN && c.until == SW_DAY_NEVER)
        sw_diag_add(diag, SW_ERROR, y->at, _("a token needs its last day, as until: 2027-12-31"));
    all->at[all->n++] = c;
}

void sw_credentials_read(struct sw_credentials *out, const struct sw_yaml *feeds,
                         struct sw_arena *arena, struct sw_diag *diag)
{
    const struct sw_yaml *first = feeds == NULL ? NULL : feeds->first;
    size_t n = 0;

    for (const struct sw_yaml *f = first; f != NULL; f = f->next)
        n += f->count;
    *out = (struct sw_credentials){.at = SW_ARENA_ARRAY(arena, struct sw_credential, n + 1)};
    for (const struct sw_yaml *f = first; f != NULL; f = f->next) {
        for (const struct sw_yaml *y = f->first; y != NULL && f->key.n > 0; y = y->next)
            read_one(out, f->key, y, diag);
    }
}

static sw_day county_day(const struct sw_service *service)
{
    return sw_zone_day(sw_ruleset_schema(sw_engine_rules(sw_service_engine(service)))->zone,
                       sw_service_now(service));
}

struct sw_str sw_credentials_feed(struct sw_credentials *all, const struct sw_service *service,
                                  enum sw_credential_kind kind, struct sw_str shown,
                                  struct sw_str from, struct sw_err *err)
{
    /* A client's token is compared with the configured ones by its SHA-256 digest, so that the time
     * taken reveals nothing about them. */
    char digest[65];
    struct sw_str text = kind == SW_TOKEN ? sw_sha256_hex(shown, digest) : shown;
    const struct sw_credential *c = find(all, kind, text);
    char day[SW_DATE_SIZE];

    if (c == NULL) {
        all->unknown++;
        sw_log(SW_LOG_WARN, "intake", "an unknown credential is rejected", "from=%.*s %s=\"%.*s\"",
               SW_STR_ARG(from), credential[kind].name, SW_STR_ARG(sw_utf8_cut(text, 200)));
        sw_fail(err, SW_ENOTFOUND, _("no feed has this credential; ask the county for one"));
        return SW_STR("");
    }
    if (c->until == SW_DAY_NEVER || county_day(service) <= c->until)
        return c->feed;
    all->expired++;
    sw_date_format(c->until, day);
    sw_log(SW_LOG_WARN, "intake", "a credential has expired", "from=%.*s feed=%.*s until=%s",
           SW_STR_ARG(from), SW_STR_ARG(c->feed), day);
    sw_fail(err, SW_EINVALID, _("this credential was good until %s; ask the county for a new one"),
            day);
    return SW_STR("");
}
