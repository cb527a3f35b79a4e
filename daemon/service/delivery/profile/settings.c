/* settings.c - loads a gateway's parameters, secrets, proxy and user ids from the configuration. */
#include "base/crypto/crypt.h"
#include "base/os/file.h"
#include "base/text/cell.h"
#include "base/text/charset.h"
#include "base/text/csv.h"
#include "base/text/i18n.h"
#include "service/delivery/eval_internal.h"
#include "service/delivery/load_internal.h"

/* ---- parameters and secrets --------------------------------------------------------------- */

static void read_param(struct profile_loader *l, const struct sw_yaml *map, const struct symbol *s,
                       struct sw_gateway *gw)
{
    const struct sw_yaml *y = sw_yaml_get(map, s->name.p);
    struct sw_str value = s->fallback;

    if (y != NULL && !sw_yaml_text(y, &value, l->diag))
        return;
    if (y == NULL && value.p == NULL && !s->is_optional)
        LOAD_ERROR(l, map->at, _("params: %.*s is missing"), SW_STR_ARG(s->name));
    if (value.p != NULL && sw_has_control(value))
        LOAD_ERROR(l, map->at, _("params: %.*s holds a control character"), SW_STR_ARG(s->name));
    if (value.p == NULL || (s->is_optional && value.n == 0))
        return;
    gw->params[s->index] = sw_arena_str(l->keep, value);
}

/* Checks whether reading a secret file failed only because it is missing under /run/credentials/,
 * where systemd provides files only while the daemon's service runs. */
static bool is_credential_to_come(const char *path, enum sw_code rc)
{
    return rc == SW_ENOTFOUND && sw_str_starts(sw_str(path), SW_STR("/run/credentials/"));
}

static struct sw_str read_secret_file(struct profile_loader *l, const struct sw_yaml *y)
{
    struct sw_str path = ABSENT;
    struct sw_str value = ABSENT;
    struct sw_buf text = {0};
    struct sw_buf full = {0};
    struct sw_err err;
    enum sw_code rc;

    if (!sw_yaml_text(y, &path, l->diag))
        return value;
    /* at.file can be used as a C string, because the YAML reader terminates file names with NUL. */
    sw_file_resolve(y->at.file.p, path, &full);
    rc = sw_file_secret(full.p, &text, &err);
    if (rc == SW_OK) {
        value = sw_arena_str(l->keep, sw_buf_view(&text));
    } else if (is_credential_to_come(full.p, rc)) {
        l->lacks_credentials = true;
        sw_diag_add(l->diag, SW_WARNING, y->at,
                    _("%s is there only while the service runs; its unit needs "
                      "LoadCredential=%s:FILE"),
                    full.p, strrchr(full.p, '/') + 1);
    } else {
        LOAD_ERROR(l, y->at, "%s", err.text);
    }
    sw_buf_free(&text);
    sw_buf_free(&full);
    return value;
}

static void read_secret(struct profile_loader *l, const struct sw_yaml *map, const struct symbol *s,
                        struct sw_gateway *gw)
{
    struct sw_str file_key = sw_arena_printf(l->keep, "%s_file", s->name.p);
    const struct sw_yaml *y = sw_yaml_get(map, s->name.p);
    const struct sw_yaml *file = sw_yaml_get(map, file_key.p);
    struct sw_str value = ABSENT;

    if (y != NULL && file != NULL) {
        LOAD_ERROR(l, file->key_at, _("secrets: give %s or %s, not both"), s->name.p, file_key.p);
        return;
    }
    if (file != NULL)
        value = read_secret_file(l, file);
    else if (y != NULL && sw_yaml_text(y, &value, l->diag))
        value = sw_arena_str(l->keep, value);
    else if (y == NULL && !s->is_optional)
        LOAD_ERROR(l, map->at, _("secrets: %s is missing; give %s or %s"), s->name.p, s->name.p,
                   file_key.p);
    if (value.p != NULL)
        value = sw_cell_trim(value); /* remove a byte order mark and surrounding blanks */
    if (value.p != NULL && value.n == 0)
        LOAD_ERROR(l, y == NULL ? file->at : y->at, _("secrets: %s is empty"), s->name.p);
    gw->secrets[s->index] = value;
}

/* Lets a chat robot's secret `s` be its whole address, as the messenger shows it. The profile's URL
 * begins with a parameter and a fixed path. What the address has before that path becomes the
 * parameter, unless `params` sets it. The secret is in the query under its name, or ends the path.
 */
static void split_address(struct profile_loader *l, const struct sw_yaml *params,
                          const struct symbol *s, struct sw_gateway *gw)
{
    const struct template_string *url = &gw->profile->request.url;
    const struct sw_str address = gw->secrets[s->index];
    const struct symbol *base = url->n > 1 ? url->at[0].symbol : NULL;
    struct sw_str path, rest;
    const char *found;

    if (gw->profile->kind != SW_GATEWAY_WEBHOOK || base == NULL || base->from != FROM_PARAM ||
        !sw_str_has(address, "://"))
        return;
    path = url->at[1].literal;
    found = path.n == 0 ? NULL : memmem(address.p, address.n, path.p, path.n);
    rest = found == NULL ? ABSENT
                         : sw_str_sub(address, (size_t)(found - address.p) + path.n, address.n);
    if (sw_str_drop_front(&rest, "?"))
        rest = sw_query_text(rest, s->name.p, l->keep);
    if (rest.n == 0) {
        LOAD_ERROR(
            l, params->at,
            _("secrets: %s is not the address of a %s; copy it again, or choose another profile"),
            s->name.p, gw->profile->name.p);
        return;
    }
    gw->secrets[s->index] = rest;
    if (sw_yaml_get(params, base->name.p) == NULL)
        gw->params[base->index] =
            sw_arena_str(l->keep, sw_str_sub(address, 0, (size_t)(found - address.p)));
}

void sw_make_path_token(struct sw_gateway *gw, struct sw_str bytes)
{
    struct sw_buf hex = {0};

    sw_hex_put(&hex, sw_str_sub(bytes, 0, sizeof(gw->made_token) / 2));
    memcpy(gw->made_token, hex.p, hex.n);
    sw_buf_free(&hex);
}

enum { TOKEN_MIN = 16 };

/* Checks the configured `path_token`, the secret that ends the gateway's callback URL. If there is
 * none, sets a random one, which sw_gateways_derive_path_tokens() later replaces. */
static void begin_token(struct profile_loader *l, const struct sw_yaml *map, struct sw_gateway *gw)
{
    const struct symbol *s = gw->profile->path_token;
    char random[16];

    if (s == NULL)
        return;
    if (gw->secrets[s->index].n > 0 && !sw_is_made_of(gw->secrets[s->index], "-_"))
        LOAD_ERROR(l, map->at, _("secrets: path_token is made of letters, digits, - and _"));
    if (gw->secrets[s->index].p != NULL && gw->secrets[s->index].n < TOKEN_MIN)
        sw_diag_add(l->diag, SW_WARNING, map->at,
                    _("secrets: path_token has less than %d characters; guessing it allows replies "
                      "in any cadre's name"),
                    TOKEN_MIN);
    if (gw->secrets[s->index].p != NULL)
        return;
    sw_random(random, sizeof(random));
    sw_make_path_token(gw, (struct sw_str){random, sizeof(random)});
    gw->secrets[s->index] = sw_str(gw->made_token);
}

/* ---- user ids ----------------------------------------------------------------------------- */

static void add_user(struct profile_loader *l, struct sw_place at, const struct sw_csv_row *row,
                     struct sw_gateway *gw)
{
    bool is_whole = row->fault == NULL && row->n >= 2;
    struct sw_str phone = is_whole ? sw_phone_plain(sw_cell_trim(row->field[0])) : ABSENT;
    struct sw_str user = is_whole ? sw_cell_trim(row->field[1]) : ABSENT;

    at.line = row->line;
    if (row->line == 1 && phone.n > 0 && phone.p[0] != '1')
        return; /* skip the header line */
    if (!sw_is_mobile(phone) || !sw_is_made_of(user, "-_.@") ||
        /* Reject user ids such as @all or a|b, which would address many people. */
        sw_str_starts(user, SW_STR("@"))) {
        LOAD_ERROR(l, at, _("expected a mobile number of 11 digits, a comma, and one user id"));
    } else if (sw_intern_find(&gw->phones, phone) != SW_NONE ||
               sw_intern_find(&gw->users, user) != SW_NONE) {
        LOAD_ERROR(l, at, _("this phone or user id also appears in an earlier line"));
    } else {
        sw_intern_add(&gw->phones, phone);
        sw_intern_add(&gw->users, user);
    }
}

static void read_users(struct profile_loader *l, const struct sw_yaml *y, struct sw_gateway *gw)
{
    struct sw_buf path = {0};
    struct sw_buf bytes = {0};
    struct sw_buf text = {0};
    struct sw_csv_row row;
    struct sw_err err;

    if (y == NULL)
        return;
    sw_file_resolve(y->at.file.p, y->text, &path);
    if (sw_file_read(path.p, 16 << 20, &bytes, &err) != SW_OK ||
        sw_charset_utf8(sw_buf_view(&bytes), SW_CHARSET_NONE, &text, &err) != SW_OK)
        LOAD_ERROR(l, y->at, "%s", err.text);
    for (struct sw_csv csv = {.rest = sw_buf_view(&text)}; sw_csv_next(&csv, l->keep, &row);)
        add_user(l, (struct sw_place){.file = sw_buf_view(&path), .column = 1}, &row, gw);
    sw_buf_free(&path);
    sw_buf_free(&bytes);
    sw_buf_free(&text);
}

/* ---- all settings ------------------------------------------------------------------------- */

/* Reports an error for each key of `map` that the gateway's profile does not declare as a parameter
 * or as a secret; `from` selects which of the two. A secret's name may have the suffix "_file". */
static void check_names(struct profile_loader *l, const struct sw_yaml *map,
                        const struct profile *p, enum origin from)
{
    const char *names[2 * SYMBOLS_MAX];
    size_t n = 0;

    for (size_t i = 0; i < p->n_symbols; i++) {
        const struct symbol *s = &p->symbols[i];

        if (s->from != from)
            continue;
        names[n++] = s->name.p;
        if (from == FROM_SECRET)
            names[n++] = sw_arena_printf(l->keep, "%s_file", s->name.p).p;
    }
    sw_load_keys(l, map, names, n);
}

void sw_load_settings(struct profile_loader *l, const struct sw_yaml *entry, struct sw_gateway *gw)
{
    static const struct sw_yaml nothing = {.kind = SW_YMAP};
    const struct profile *p = gw->profile;
    struct sw_yaml params = nothing;
    struct sw_yaml secrets = nothing;

    params.at = secrets.at = entry->key_at;
    if (sw_yaml_get(entry, "params") != NULL)
        params = *sw_yaml_get(entry, "params");
    if (sw_yaml_get(entry, "secrets") != NULL)
        secrets = *sw_yaml_get(entry, "secrets");
    check_names(l, &params, p, FROM_PARAM);
    check_names(l, &secrets, p, FROM_SECRET);
    gw->params = SW_ARENA_ARRAY(l->keep, struct sw_str, p->count[FROM_PARAM]);
    gw->secrets = SW_ARENA_ARRAY(l->keep, struct sw_str, p->count[FROM_SECRET]);
    for (size_t i = 0; i < p->n_symbols; i++) {
        if (p->symbols[i].from == FROM_PARAM)
            read_param(l, &params, &p->symbols[i], gw);
        if (p->symbols[i].from == FROM_SECRET)
            read_secret(l, &secrets, &p->symbols[i], gw);
    }
    for (size_t i = 0; i < p->n_symbols; i++) {
        if (p->symbols[i].from == FROM_SECRET)
            split_address(l, &params, &p->symbols[i], gw);
    }
    begin_token(l, &secrets, gw);
    gw->charset = sw_yaml_get(entry, "charset") == NULL ? p->charset : sw_charset_of_key(entry);
    gw->proxy = sw_tree_text(entry, "proxy").p;
    if (gw->proxy != NULL && !sw_http_is_proxy(gw->proxy))
        LOAD_ERROR(l, sw_yaml_at(entry, "proxy"),
                   _("proxy: expected http://HOST:PORT or http://USER:PASSWORD@HOST:PORT, with "
                     "special characters percent-encoded"));
    if (p->input[INPUT_USER] != NULL)
        read_users(l, sw_load_needed(l, entry, "users_file"), gw);
    else if (p->input[INPUT_MENTIONED_USERS] != NULL)
        read_users(l, sw_yaml_get(entry, "users_file"), gw);
}
