/* gateway.c - builds the gateways from the `gateways:` map of the configuration.
 *
 * The tree is first copied without its source text, because diagnostics quote the offending line
 * and a line of this map may hold a secret. An unmodified profile is loaded once and shared by all
 * its gateways. Finally each gateway builds a trial request, so that a wrong address or a malformed
 * secret is found before the first alert. */
#include "base/crypto/crypt.h"
#include "base/os/file.h"
#include "base/text/i18n.h"
#include "base/text/number.h"
#include "core/engine/notify/tracking/delivery_status.h"
#include "eval_internal.h"
#include "load_internal.h"
#include <shouwang/base/mem.h>
#include <stdlib.h>

struct sw_gateways {
    struct sw_arena arena;
    struct pattern *patterns;
    struct profile *profiles;
    struct sw_gateway *at;
    size_t n;
    bool lacks_credentials;
    /* points to this struct, so that sw_gateways_hold() can update the reference count when given a
     * const pointer */
    struct sw_gateways *self;
    size_t other_owners;
};

struct gateways_loader {
    struct profile_loader l;
    struct sw_gateways *g;
    const char *folder;
};

/* ---- profiles ----------------------------------------------------------------------------- */

static struct sw_yaml *with_variants(struct gateways_loader *b, struct sw_yaml *root,
                                     const struct sw_yaml *chosen)
{
    const struct sw_yaml *all = sw_yaml_get(root, "variants");
    size_t n;

    for (chosen = sw_tree_entries(chosen, &n); n > 0; n--, chosen = chosen->next) {
        const struct sw_yaml *patch = sw_yaml_get(all, chosen->text.p);
        struct sw_buf names = {0};

        if (patch != NULL) {
            root = sw_tree_patch(&b->g->arena, root, patch);
            continue;
        }
        for (patch = all == NULL ? NULL : all->first; patch != NULL; patch = patch->next)
            sw_buf_printf(&names, "%s%.*s", names.n == 0 ? "" : _(", "), SW_STR_ARG(patch->key));
        LOAD_ERROR(&b->l, chosen->at, _("the profile has no variant %s; there is: %s"),
                   chosen->text.p, names.n > 0 ? names.p : _("none"));
        sw_buf_free(&names);
        return NULL;
    }
    return root;
}

/* Checks that the folder of profiles has one with this name. If not, reports which it has. */
static bool check_profile_name(struct gateways_loader *b, const struct sw_yaml *name)
{
    struct sw_buf known = {0};
    bool is_known = false;
    struct sw_err err;
    char **paths;
    size_t n;

    if (sw_file_list(b->folder, ".yaml", &paths, &n, &err) != SW_OK) {
        LOAD_ERROR(&b->l, name->at, "%s", err.text);
        return false;
    }
    for (size_t i = 0; i < n; i++) {
        struct sw_str file = sw_str(sw_file_name(paths[i]));

        sw_str_drop_end(&file, ".yaml");
        if (!sw_is_made_of(file, "-")) /* such as kannel.vectors */
            continue;
        is_known |= sw_str_eq(file, name->text);
        sw_buf_printf(&known, "%s%.*s", known.n == 0 ? "" : _(", "), SW_STR_ARG(file));
    }
    if (!is_known)
        LOAD_ERROR(&b->l, name->at, _("there is no profile %s; %s has: %s"), name->text.p,
                   b->folder, known.n > 0 ? known.p : _("none"));
    sw_file_list_free(paths, n);
    sw_buf_free(&known);
    return is_known;
}

static const struct profile *find_profile(struct gateways_loader *b, const struct sw_yaml *entry)
{
    const struct sw_yaml *name = sw_yaml_get(entry, "profile");
    const struct sw_yaml *variants = sw_yaml_get(entry, "variants");
    const struct sw_yaml *change = sw_yaml_get(entry, "change");
    bool is_shared = variants == NULL && change == NULL;
    struct sw_arena *arena = &b->g->arena;
    struct sw_yaml *root;
    struct profile *p;
    bool has_voice, takes_sentences;

    for (p = b->g->profiles; is_shared && p != NULL; p = p->next) {
        if (sw_str_eq(p->name, name->text))
            return p->is_broken ? NULL : p;
    }
    if (!check_profile_name(b, name))
        return NULL;
    root = sw_yaml_load(arena, sw_arena_printf(arena, "%s/%s.yaml", b->folder, name->text.p).p,
                        b->l.diag);
    has_voice = sw_yaml_get(sw_yaml_get(root, "variants"), "voice") != NULL;
    takes_sentences = sw_yaml_get(sw_yaml_get(root, "input"), "template_id") == NULL;
    if (root != NULL)
        root = with_variants(b, root, variants);
    if (root != NULL && change != NULL)
        root = sw_tree_patch(arena, root, change);
    p = sw_profile_load(&b->l, root, name->text);
    p->has_voice_variant = has_voice;
    p->takes_sentences = takes_sentences;
    if (is_shared) {
        p->next = b->g->profiles;
        b->g->profiles = p;
    }
    return p->is_broken ? NULL : p;
}

/* ---- one gateway -------------------------------------------------------------------------- */

/* Checks that a gateway's name is safe to use in URL paths, metrics and logs. */
static bool check_gateway_name(struct gateways_loader *b, const struct sw_yaml *entry)
{
    bool good = entry->key.n > 0 && entry->key.n <= 32;

    for (size_t i = 0; i < entry->key.n; i++) {
        char c = entry->key.p[i];

        good &= (c >= 'a' && c <= 'z') || (c >= '0' && c <= '9') || c == '-' || c == '_';
    }
    if (!good)
        sw_diag_add(b->l.diag, SW_ERROR, entry->key_at,
                    _("a gateway's name is made of lower-case letters, digits, - and _"));
    return good;
}

static void read_limits(struct gateways_loader *b, const struct sw_yaml *entry,
                        struct sw_gateway *gw)
{
    const struct profile *p = gw->profile;
    struct sw_str account = sw_eval_constant(gw, &p->limits.account, &b->g->arena);

    gw->limits = p->limits;
    gw->limits.concurrency = (uint32_t)sw_tree_int(entry, "concurrency", p->limits.concurrency);
    sw_load_rates(sw_yaml_get(entry, "rate"), &gw->limits);
    gw->account = account.p == NULL
                      ? gw->name
                      : sw_arena_printf(&b->g->arena, "%s %.*s", p->name.p, SW_STR_ARG(account));
}

/* Computes the URL path on which a gateway calls the daemon back, and reports an error if that path
 * is already used for other callbacks. */
static void check_path(struct gateways_loader *b, const struct sw_yaml *entry,
                       struct sw_gateway *gw, size_t endpoint)
{
    struct sw_str path = sw_eval_constant(gw, &gw->profile->endpoint[endpoint].path, &b->g->arena);

    for (const struct sw_gateway *other = b->g->at; path.p != NULL && other <= gw; other++) {
        if (sw_str_eq(path, other->path[ENDPOINT_RECEIPTS]) ||
            sw_str_eq(path, other->path[ENDPOINT_REPLIES]))
            LOAD_ERROR(&b->l, entry->key_at, _("%.*s and %.*s would both listen on %.*s"),
                       SW_STR_ARG(gw->name), SW_STR_ARG(other->name), SW_STR_ARG(path));
    }
    gw->path[endpoint] = path;
}

/* Checks a gateway's configuration by building the request `r` without sending it. Also computes
 * the signing steps that the request does not use, to find circular definitions. Returns false
 * after reporting an error. */
static bool try_request(struct gateways_loader *b, const struct sw_yaml *entry, struct eval e,
                        const struct request *r)
{
    struct sw_http_request request;
    bool is_good;

    e.request = r;
    is_good = sw_eval_request(&e, &request);
    for (uint32_t i = 0; i < e.gw->profile->count[FROM_STEP]; i++)
        sw_eval_step(&e, i);
    if (e.circular_step != NULL)
        LOAD_ERROR(&b->l, e.circular_step->written->key_at, "%s", e.err.text);
    else if (!is_good)
        LOAD_ERROR(&b->l, entry->key_at, _("%.*s cannot send: %s"), SW_STR_ARG(e.gw->name),
                   e.err.text);
    return is_good && e.circular_step == NULL;
}

static void try_requests(struct gateways_loader *b, const struct sw_yaml *entry,
                         const struct sw_gateway *gw)
{
    const struct profile *p = gw->profile;
    const struct request *all[] = {&p->request, &p->token, &p->endpoint[ENDPOINT_RECEIPTS].poll,
                                   &p->endpoint[ENDPOINT_REPLIES].poll};
    struct sw_arena arena = {0};
    const struct sw_message_row *m = &(struct sw_message_row){
        .id = SW_STR("trial"),
        .kind = sw_str(p->kind == SW_GATEWAY_VOICE ? SW_CALL : "test"),
        .to = gw->phones.count > 0 ? sw_intern_text(&gw->phones, 0) : SW_STR("13800138000"),
        .body = sw_str(p->kind != SW_GATEWAY_WEBHOOK ? "守望" : "{\"data\":{\"text\":\"守望\"}}"),
        .form = gw->templates == NULL ? SW_STR("") : gw->templates->first->key,
    };
    const struct sw_attempt attempt = {&m, 1, .token = SW_STR("1"), .gateway_id = SW_STR("1")};
    struct eval e = {gw, &attempt, .arena = &arena};

    for (size_t i = 0; i < SW_COUNTOF(all); i++) {
        if (all[i]->url.at != NULL && !try_request(b, entry, e, all[i]))
            break;
    }
    if (!sw_guard_has_key(&e, &p->endpoint[ENDPOINT_RECEIPTS]) ||
        !sw_guard_has_key(&e, &p->endpoint[ENDPOINT_REPLIES]))
        LOAD_ERROR(
            &b->l, entry->key_at,
            _("encrypted calls need a token and a key of 43 letters and digits (EncodingAESKey)"));
    sw_arena_free(&arena);
}

static const struct sw_keys template_ids = {SW_EACH("templates", SW_FILLED)};
static const struct sw_keys params = {SW_EACH("params", SW_TEXT)};
static const struct sw_keys secrets = {SW_EACH("secrets", SW_TEXT)};

static const struct sw_key keys[] = {
    {"profile", N_("the name of a file in the folder of profiles, such as kannel"), SW_TEXT,
     SW_MUST},
    {"variants", N_("which of the profile's variants"), SW_LIST(SW_TEXT), SW_OR(SW_TEXT)},
    {"change", N_("local changes to the profile, written like a variant"), .kind = SW_KEY_MAP},
    {"params", N_("values of the profile's params"), SW_MAP(params)},
    {"secrets", N_("the profile's secrets: NAME, or NAME_file for a file that holds it"),
     SW_MAP(secrets)},
    {"templates", N_("the provider's id for each template, if it takes no free text"),
     SW_MAP(template_ids)},
    {"users_file",
     N_("a CSV file of phone numbers and user ids, if the gateway addresses people by user id"),
     SW_TEXT},
    {"charset", N_("the encoding of what the gateway sends, unless its Content-Type names one"),
     SW_WORD(SW_CHARSET_WORDS)},
    {"proxy", N_("the HTTP proxy through which the gateway is reached: http://HOST:PORT"), SW_TEXT},
    {"price", N_("yuan for one billed part of a text, or for one call"), SW_NUMBER(0, 100)},
    {"concurrency", N_("most requests under way at once"), SW_INT(1, 1000)},
    {"rate", N_("rate limits that replace the profile's"),
     SW_LIST_TO(SW_RATES_MAX, SW_MAP(sw_rate_keys))},
};
static const struct sw_keys gateway_keys = {SW_TABLE("gateway", keys)};
const struct sw_keys sw_gateways_keys = {SW_EACH("gateways", SW_MAP(gateway_keys))};

/* Checks that `templates` is a map with entries, or that the provider needs none. */
static bool check_templates(struct gateways_loader *b, const struct sw_yaml *entry, bool is_needed)
{
    const struct sw_yaml *y = sw_yaml_get(entry, "templates");

    if (y == NULL ? !is_needed : y->kind == SW_YMAP && y->first != NULL)
        return true;
    LOAD_ERROR(&b->l, y == NULL ? entry->key_at : y->key_at,
               _("templates: expected each template's name and the provider's id, as in {login: "
                 "SMS_123}; `shouwang gateway templates PROFILE` prints those to have approved"));
    return false;
}

static void load_gateway(struct gateways_loader *b, const struct sw_yaml *entry)
{
    struct sw_gateway *gw = &b->g->at[b->g->n++];
    size_t errors = b->l.diag->errors;

    if (!check_gateway_name(b, entry) || !check_templates(b, entry, false) ||
        !sw_keys_read(&gateway_keys, entry, NULL, b->l.diag))
        return;
    gw->name = entry->key;
    gw->all = b->g;
    gw->profile = find_profile(b, entry);
    if (gw->profile == NULL)
        return;
    sw_load_settings(&b->l, entry, gw);
    if (sw_gateway_needs_templates(gw) && check_templates(b, entry, true))
        gw->templates = sw_yaml_get(entry, "templates");
    read_limits(b, entry, gw);
    if (b->l.diag->errors > errors)
        return;
    for (size_t endpoint = 0; endpoint < ENDPOINTS; endpoint++)
        check_path(b, entry, gw, endpoint);
    if (!b->l.lacks_credentials)
        try_requests(b, entry, gw);
}

/* ---- the set of gateways ------------------------------------------------------------------ */

struct sw_gateways *sw_gateways_load(const struct sw_yaml *config, const char *profiles,
                                     struct sw_diag *diag)
{
    struct sw_gateways *g = sw_calloc(1, sizeof(*g));
    struct gateways_loader b = {.g = g, .folder = profiles};
    size_t errors = diag->errors;

    g->self = g;
    b.l = (struct profile_loader){.keep = &g->arena, .diag = diag, .patterns = &g->patterns};
    config = config == NULL ? NULL : sw_tree_copy_secret(&g->arena, config);
    if (config != NULL && config->kind != SW_YMAP) {
        /* The `gateways:` setting is not a YAML map. Validate it anyway, only so that this error is
         * reported. */
        sw_keys_read(&sw_gateways_keys, config, NULL, diag);
    } else if (config != NULL) {
        g->at = SW_ARENA_ARRAY(&g->arena, struct sw_gateway, config->count);
        for (const struct sw_yaml *entry = config->first; entry != NULL; entry = entry->next)
            load_gateway(&b, entry);
        if (config->first != NULL && sw_yaml_get(config, "sms") == NULL)
            sw_diag_add(diag, SW_WARNING, config->first->key_at,
                        _("no gateway is called sms, so text messages wait; give that name to the "
                          "gateway that sends them"));
    }
    g->lacks_credentials = b.l.lacks_credentials;
    if (diag->errors == errors)
        return g;
    sw_gateways_free(g);
    return NULL;
}

void sw_gateways_derive_path_tokens(struct sw_gateways *g, struct sw_str key)
{
    unsigned char mac[SW_DIGEST_MAX];

    for (size_t i = 0; i < g->n; i++) {
        sw_hmac("sha256", key, g->at[i].name, mac);
        sw_make_path_token(&g->at[i], (struct sw_str){(const char *)mac, sizeof(mac)});
    }
}

struct sw_str sw_gateway_path_token(const struct sw_gateway *gw)
{
    const struct symbol *s = gw->profile->path_token;

    return s == NULL ? SW_STR("") : gw->secrets[s->index];
}

void sw_gateways_set_path_token(struct sw_gateways *g, const struct sw_gateway *gw,
                                struct sw_str token)
{
    if (gw->profile->path_token != NULL)
        g->at[gw - g->at].secrets[gw->profile->path_token->index] = sw_arena_str(&g->arena, token);
}

void sw_gateways_set_base_url(struct sw_gateways *g, struct sw_str pages)
{
    pages = sw_arena_str(&g->arena, pages);
    for (size_t i = 0; i < g->n; i++)
        g->at[i].pages = pages;
}

struct sw_gateways *sw_gateways_hold(const struct sw_gateways *g)
{
    g->self->other_owners++;
    return g->self;
}

void sw_gateways_free(struct sw_gateways *g)
{
    if (g == NULL || g->other_owners-- > 0)
        return;
    while (g->patterns != NULL) {
        struct pattern *p = g->patterns;

        g->patterns = p->next;
        regfree(&p->compiled);
        free(p);
    }
    for (size_t i = 0; i < g->n; i++) {
        sw_intern_free(&g->at[i].phones);
        sw_intern_free(&g->at[i].users);
    }
    sw_arena_free(&g->arena);
    free(g);
}

/* ---- accessors ---------------------------------------------------------------------------- */

const struct sw_gateway *sw_gateway_find(const struct sw_gateways *g, struct sw_str name)
{
    for (size_t i = 0; i < g->n; i++) {
        if (sw_str_eq(g->at[i].name, name))
            return &g->at[i];
    }
    return NULL;
}

bool sw_gateways_lack_credentials(const struct sw_gateways *g)
{
    return g->lacks_credentials;
}

size_t sw_gateways_count(const struct sw_gateways *g)
{
    return g->n;
}

const struct sw_gateway *sw_gateway_at(const struct sw_gateways *g, size_t i)
{
    return &g->at[i];
}

struct sw_str sw_gateway_name(const struct sw_gateway *gw)
{
    return gw->name;
}

/* Returns the gateway's parameter `our_base`, or else the address of the daemon's port `listen`. */
static struct sw_str callback_base(const struct sw_gateway *gw, struct sw_str listen,
                                   struct sw_arena *arena)
{
    for (size_t i = 0; i < gw->profile->n_symbols; i++) {
        const struct symbol *s = &gw->profile->symbols[i];

        if (s->from == FROM_PARAM && sw_str_is(s->name, "our_base") && gw->params[s->index].n > 0)
            return gw->params[s->index];
    }
    return listen.n == 0 ? listen : sw_arena_printf(arena, "http://%.*s", SW_STR_ARG(listen));
}

struct sw_str sw_gateway_setup(const struct sw_gateway *gw, struct sw_str listen,
                               struct sw_arena *arena)
{
    static const char *const titles[ENDPOINTS] = {[ENDPOINT_RECEIPTS] =
                                                      N_("address for delivery reports"),
                                                  [ENDPOINT_REPLIES] = N_("address for replies")};
    const struct sw_str own = sw_eval_constant(gw, &gw->profile->setup, arena);
    struct sw_buf text = {0};

    sw_buf_str(&text, own);
    for (size_t i = 0; own.n == 0 && i < ENDPOINTS; i++) {
        if (gw->path[i].n > 0)
            sw_buf_printf(&text, "%s: %.*s%.*s/%.*s\n", _(titles[i]),
                          SW_STR_ARG(callback_base(gw, listen, arena)), SW_STR_ARG(gw->path[i]),
                          SW_STR_ARG(sw_gateway_path_token(gw)));
    }
    return sw_str_trim(sw_buf_move(&text, arena));
}

enum sw_gateway_kind sw_gateway_kind(const struct sw_gateway *gw)
{
    return gw->profile->kind;
}

bool sw_gateway_is_sms(const struct sw_gateway *gw)
{
    return gw->profile->kind == SW_GATEWAY_SMS;
}

struct sw_str sw_gateways_voice(const struct sw_gateways *g)
{
    for (size_t i = 0; i < g->n; i++) {
        if (g->at[i].profile->kind == SW_GATEWAY_VOICE)
            return g->at[i].name;
    }
    return SW_STR("");
}

bool sw_gateway_has_voice_variant(const struct sw_gateway *gw)
{
    return gw->profile->has_voice_variant;
}

bool sw_gateway_takes_events(const struct sw_gateway *gw)
{
    return gw->profile->input[INPUT_EVENT] != NULL && gw->profile->input[INPUT_TEXT] == NULL;
}

bool sw_gateway_has_receipts(const struct sw_gateway *gw)
{
    return gw->profile->endpoint[ENDPOINT_RECEIPTS].last >= STATE_DELIVERED;
}

bool sw_gateway_reports_unasked(const struct sw_gateway *gw)
{
    return sw_gateway_has_receipts(gw) &&
           gw->profile->endpoint[ENDPOINT_RECEIPTS].how != ENDPOINT_POLLS_EACH;
}

bool sw_gateway_has_keys(const struct sw_gateway *gw)
{
    return gw->profile->endpoint[ENDPOINT_RECEIPTS].pressed.is_given;
}

bool sw_gateway_has_replies(const struct sw_gateway *gw)
{
    return gw->profile->endpoint[ENDPOINT_REPLIES].how != ENDPOINT_NONE;
}

uint32_t sw_gateway_batch(const struct sw_gateway *gw)
{
    return gw->limits.batch;
}

struct sw_str sw_gateway_account(const struct sw_gateway *gw)
{
    return gw->account;
}

uint32_t sw_gateway_concurrency(const struct sw_gateway *gw)
{
    return gw->limits.concurrency;
}

const struct sw_rate *sw_gateway_rates(const struct sw_gateway *gw, size_t *n)
{
    *n = gw->limits.n_rates;
    return gw->limits.rates;
}

sw_time sw_gateway_backoff(const struct sw_gateway *gw, uint32_t attempt)
{
    const struct pauses *r = &gw->profile->retry;

    return r->seconds[attempt < r->n ? attempt : r->n - 1] * SW_SECOND;
}

double sw_gateway_jitter(const struct sw_gateway *gw)
{
    return gw->profile->jitter;
}

sw_time sw_gateway_timeout(const struct sw_gateway *gw)
{
    const struct profile *p = gw->profile;

    return (p->request.timeout + p->token.timeout) * (p->input[INPUT_TOKEN] != NULL ? 2 : 1);
}
