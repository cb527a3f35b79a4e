/* routes.c - loads people.yaml: the roles, the SMS channels, and the routes that choose a case's
 * owner, notified roles and copy recipients by level, cause and area.
 *
 * The first matching route applies, and the last route matches every case. A route's `owner` roles
 * are tried in order, so a vacant role falls through to the next, and a county role is always
 * included. Without people.yaml the owner order is cadre, team, township, county, and the cadre and
 * the team are notified. */
#include "base/text/i18n.h"
#include "core/rules/permission.h"
#include "core/rules/rules_internal.h"

/* ---- key tables --------------------------------------------------------------------------- */

const char *const sw_permission_names[] = {"workbench", "manage", "export",  "resolve",
                                           "tune",      "audit",  "details", NULL};

static const struct sw_key role[] = {
    {"label", N_("the name shown to users"), SW_TEXT, SW_INTO(sw_role, label), SW_MUST},
    {"of",
     N_("the unit that the role is assigned to: a household for cadres; a village, township or "
        "county for teams"),
     SW_WORD(sw_subject_names), SW_INTO(sw_role, of), SW_MUST},
    {"permissions", N_("the role's permissions on the web pages, beyond answering its own cases"),
     SW_LIST(SW_WORD(sw_permission_names))},
};
static const struct sw_keys role_keys = {SW_TABLE("role", role)};
static const struct sw_keys roles_map = {SW_EACH("roles", SW_MAP(role_keys), SW_LATER),
                                         .names = SW_NAMES_ANY};

static const struct sw_key route[] = {
    {"route", N_("the name of the route"), SW_FILLED, SW_INTO(sw_route, name), SW_MUST},
    {"levels", N_("only for cases on these levels"), SW_LIST(SW_FILLED)},
    {"categories", N_("match only if a rule of one of these categories counts"),
     SW_LIST(SW_FILLED)},
    {"rules", N_("also match if one of these rules counts"), SW_LIST(SW_FILLED)},
    {"areas", N_("match only within these areas, given by code or name"), SW_LIST(SW_FILLED),
     SW_INTO(sw_route, areas)},
    {"owner", N_("roles in fallback order; the first role that is filled owns the case"),
     SW_LIST(SW_FILLED)},
    {"notify", N_("roles to notify; a vacant role is replaced by the next higher role in `owner`"),
     SW_LIST(SW_FILLED)},
    {"ask", N_("informant roles, asked in this order before a visit"), SW_LIST(SW_FILLED)},
    {"copy", N_("roles that receive a copy, if they are filled"), SW_LIST(SW_FILLED)},
};
static const struct sw_keys route_keys = {SW_TABLE("route", route)};

static const struct sw_key channel[] = {
    {"gateway", N_("the gateway's name in the configuration"), SW_FILLED_TO(64),
     SW_INTO(sw_channel, gateway), SW_MUST},
    {"minutes", N_("minutes to wait for delivery before trying the next channel"), SW_INT(1, 4320),
     SW_INTO(sw_channel, minutes)},
    {"receipts",
     N_("false: the gateway sends no delivery reports, so an accepted message counts as delivered"),
     SW_BOOL, SW_INTO(sw_channel, has_receipts), .usual = "true"},
};
static const struct sw_keys channel_keys = {SW_TABLE("channel", channel)};

static const struct sw_keys copies = {SW_EACH("copies", SW_LIST(SW_FILLED))};

static const struct sw_key people_file[] = {
    {"roles", N_("all roles; replaces the built-in roles"), SW_MAP(roles_map)},
    {"routes", N_("routes for cases; the first matching route applies"),
     SW_LIST(SW_MAP(route_keys), SW_LATER), SW_EXTENDED("route")},
    {"copy", N_("by level, the roles that receive a copy of every alert, whatever its route"),
     SW_MAP(copies), SW_LATER},
    {"needs_owner",
     N_("condition for the households that must have a cadre; others are not listed as lacking "
        "one"),
     SW_EXPRESSION},
    {"bad_number_after",
     N_("consecutive delivery failures after which a phone number counts as unreachable"),
     SW_INT(1, 100), SW_INTO(sw_routing, bad_number_after), .usual = "3"},
    {"channels", N_("SMS gateways in fallback order; by default only the gateway named sms"),
     SW_LIST_TO(CHANNELS_MAX, SW_MAP(channel_keys), SW_LATER)},
    {"webhooks", N_("the gateways that get an event about every change of a case"),
     SW_LIST(SW_FILLED_TO(64)), SW_INTO(sw_routing, webhooks)},
    {"alive_day", N_("the weekday of the sign of life to the county's officers; 1 is Monday"),
     SW_INT(1, 7), SW_INTO(sw_routing, alive_day)},
};
const struct sw_keys sw_people_keys = {SW_TABLE("people", people_file)};

/* ---- roles -------------------------------------------------------------------------------- */

static const struct sw_role default_roles[] = {
    {.name = {"cadre", 5}, .label = {"帮扶责任人", 15}, .of = OF_HOUSEHOLD},
    {.name = {"team", 4}, .label = {"驻村工作队", 15}, .of = OF_VILLAGE},
    {.name = {"township", 8}, .label = {"乡镇专干", 12}, .of = OF_TOWNSHIP},
    {.name = {"county", 6}, .label = {"县专干", 9}, .of = OF_COUNTY},
};

bool sw_role_is_default(const struct sw_routing *w, const struct sw_role *r)
{
    const struct sw_role *first = w->role;

    while (first->of != r->of)
        first++;
    return first == r;
}

static bool has_county(const struct sw_routing *w)
{
    for (size_t i = 0; i < w->n_roles; i++) {
        if (w->role[i].of == OF_COUNTY)
            return true;
    }
    return false;
}

/* Sets a role's permissions from its `permissions:` list in people.yaml. Without a list, the first
 * role that the file declares for villages, for townships and for the county gets default
 * permissions, and other roles can only answer their cases. */
static void load_permissions(const struct sw_routing *w, struct sw_role *r,
                             const struct sw_yaml *list, struct sw_diag *diag)
{
    enum {
        OF_A_PLACE = SW_PERMISSION_WORKBENCH | SW_PERMISSION_MANAGE | SW_PERMISSION_EXPORT |
                     SW_PERMISSION_DETAILS
    };
    static const unsigned int usual[] = {0, SW_PERMISSION_WORKBENCH | SW_PERMISSION_DETAILS,
                                         SW_PERMISSION_WORKBENCH | SW_PERMISSION_MANAGE |
                                             SW_PERMISSION_DETAILS,
                                         SW_PERMISSION_ALL & ~SW_PERMISSION_AUDIT};
    static const unsigned int most[] = {0, OF_A_PLACE, OF_A_PLACE, SW_PERMISSION_ALL};

    r->permissions = list == NULL && sw_role_is_default(w, r) ? usual[r->of] : 0;
    for (const struct sw_yaml *y = list == NULL ? NULL : list->first; y != NULL; y = y->next) {
        unsigned int bit = 0;

        while (sw_permission_names[bit] != NULL && !sw_str_is(y->text, sw_permission_names[bit]))
            bit++;
        r->permissions |= 1U << bit;
        /* Every permission but auditing works on cases, so it implies seeing them. */
        if (1U << bit != SW_PERMISSION_AUDIT)
            r->permissions |= SW_PERMISSION_WORKBENCH;
        if ((most[r->of] >> bit & 1) == 0)
            sw_diag_add(diag, SW_ERROR, y->at, _("permissions: %s is for roles of a larger place"),
                        y->text.p);
    }
}

static void load_role(struct sw_routing *w, const struct sw_yaml *y, struct sw_diag *diag)
{
    struct sw_role r = {.name = y->key};

    if (y->kind != SW_YMAP || !sw_keys_read(&role_keys, y, &r, diag))
        return;
    if (w->n_roles == ROLES_MAX) {
        sw_diag_add(diag, SW_ERROR, y->key_at, _("more than %d roles"), ROLES_MAX);
        return;
    }
    w->role[w->n_roles] = r;
    load_permissions(w, &w->role[w->n_roles++], sw_yaml_get(y, "permissions"), diag);
}

static void load_roles(struct sw_routing *w, const struct sw_yaml *map, struct sw_diag *diag)
{
    if (map == NULL || map->kind != SW_YMAP) {
        w->n_roles = SW_COUNTOF(default_roles);
        memcpy(w->role, default_roles, sizeof(default_roles));
        for (size_t i = 0; i < w->n_roles; i++)
            load_permissions(w, &w->role[i], NULL, diag);
        return;
    }
    for (const struct sw_yaml *y = map->first; y != NULL; y = y->next)
        load_role(w, y, diag);
    if (!has_county(w) && diag->errors == 0)
        sw_diag_add(diag, SW_ERROR, map->key_at,
                    _("no role has of: county; one is needed as the last fallback"));
}

/* ---- routes ------------------------------------------------------------------------------- */

static void load_role_list(struct sw_ruleset *rs, const struct sw_yaml *list,
                           struct sw_role_list *out, struct sw_diag *diag)
{
    struct sw_str names[ROLES_MAX];
    struct sw_str labels[ROLES_MAX];

    for (size_t i = 0; i < rs->routing.n_roles; i++) {
        names[i] = rs->routing.role[i].name;
        labels[i] = rs->routing.role[i].label;
    }
    for (const struct sw_yaml *y = list == NULL ? NULL : list->first; y != NULL; y = y->next) {
        int64_t found = sw_find_name(y, _("no role"), names, labels, rs->routing.n_roles, diag);

        if (found >= 0 && out->n < ROLE_LIST_MAX)
            out->role[out->n++] = (uint8_t)found;
        else if (found >= 0)
            sw_diag_add(diag, SW_ERROR, y->at, _("more than %d roles"), ROLE_LIST_MAX);
    }
}

static void load_levels(struct sw_ruleset *rs, const struct sw_yaml *list, struct sw_route *r,
                        struct sw_diag *diag)
{
    for (const struct sw_yaml *y = list == NULL ? NULL : list->first; y != NULL; y = y->next) {
        uint8_t level = sw_find_level(rs, y, _("no level"), diag);

        if (level > 0)
            r->levels |= (uint8_t)(1 << level);
    }
}

static void add_category(struct sw_ruleset *rs, const struct sw_yaml *y, struct sw_route *r,
                         struct sw_diag *diag)
{
    int64_t found = sw_find_category(rs, y, diag);

    for (uint32_t i = 0; i < rs->n_rules && found >= 0; i++) {
        if (!rs->rule[i].task && rs->rule[i].category == found)
            sw_rules_add(r->rules, i);
    }
}

static void add_rule(struct sw_ruleset *rs, const struct sw_yaml *y, struct sw_route *r,
                     struct sw_diag *diag)
{
    uint32_t rule = sw_rule_find(rs, y->text);

    if (rule == SW_NONE)
        sw_diag_add(diag, SW_ERROR, y->at, _("no rule %.*s"), SW_STR_ARG(y->text));
    else
        sw_rules_add(r->rules, rule);
}

static void load_causes(struct sw_ruleset *rs, const struct sw_yaml *list, struct sw_route *r,
                        void (*add)(struct sw_ruleset *, const struct sw_yaml *, struct sw_route *,
                                    struct sw_diag *),
                        struct sw_diag *diag)
{
    if (list != NULL && r->rules == NULL)
        r->rules = SW_ARENA_NEW(&rs->arena, struct sw_rule_set);
    for (const struct sw_yaml *y = list == NULL ? NULL : list->first; y != NULL; y = y->next)
        add(rs, y, r, diag);
}

static bool is_for_all(const struct sw_route *r)
{
    return r->levels == 0 && r->rules == NULL && r->areas == NULL;
}

/* Fills in the defaults of a route in people.yaml, which says which roles own a case and which are
 * notified. Supplies either list if the file omits it, and appends a county role to the possible
 * owners if they include none. */
static void complete(const struct sw_routing *w, struct sw_route *r, bool has_owner,
                     bool has_notify)
{
    bool county = false;

    for (size_t i = 0; i < w->n_roles && !has_owner; i++) {
        if (sw_role_is_default(w, &w->role[i]) && r->owner.n < ROLE_LIST_MAX)
            r->owner.role[r->owner.n++] = (uint8_t)i;
    }
    for (size_t i = 0; i < w->n_roles && !has_notify; i++) {
        if (sw_role_is_default(w, &w->role[i]) && w->role[i].of <= OF_VILLAGE &&
            r->notify.n < ROLE_LIST_MAX)
            r->notify.role[r->notify.n++] = (uint8_t)i;
    }
    for (size_t i = 0; i < r->owner.n; i++)
        county |= w->role[r->owner.role[i]].of == OF_COUNTY;
    for (size_t i = 0; i < w->n_roles && !county; i++) {
        if (sw_role_is_default(w, &w->role[i]) && w->role[i].of == OF_COUNTY)
            r->owner.role[r->owner.n++] = (uint8_t)i;
    }
}

static void load_route(struct sw_ruleset *rs, const struct sw_yaml *y, struct sw_diag *diag)
{
    struct sw_route *r = &rs->routing.route[rs->routing.n_routes];
    const struct sw_yaml *owner = sw_yaml_get(y, "owner");
    const struct sw_yaml *notify = sw_yaml_get(y, "notify");

    *r = (struct sw_route){.levels = 0};
    if (y->kind != SW_YMAP || !sw_keys_read(&route_keys, y, r, diag))
        return;
    load_levels(rs, sw_yaml_get(y, "levels"), r, diag);
    load_causes(rs, sw_yaml_get(y, "categories"), r, add_category, diag);
    load_causes(rs, sw_yaml_get(y, "rules"), r, add_rule, diag);
    load_role_list(rs, owner, &r->owner, diag);
    load_role_list(rs, notify, &r->notify, diag);
    load_role_list(rs, sw_yaml_get(y, "copy"), &r->copy, diag);
    load_role_list(rs, sw_yaml_get(y, "ask"), &r->ask, diag);
    complete(&rs->routing, r, owner != NULL, notify != NULL);
    if (sw_yaml_get(y, "ask") == NULL)
        r->ask = r->notify;
    if (rs->routing.n_routes > 0 && is_for_all(r - 1))
        sw_diag_add(diag, SW_ERROR, y->at,
                    _("this route is unreachable: the route before it has no conditions"));
    rs->routing.n_routes++;
}

static void load_routes(struct sw_ruleset *rs, const struct sw_yaml *list, struct sw_diag *diag)
{
    size_t n = list != NULL && list->kind == SW_YLIST ? list->count : 0;
    struct sw_route *last;

    if (n >= ROUTES_MAX) {
        sw_diag_add(diag, SW_ERROR, list->at, _("more than %d routes"), ROUTES_MAX - 1);
        return;
    }
    rs->routing.route = SW_ARENA_ARRAY(&rs->arena, struct sw_route, n + 1);
    for (const struct sw_yaml *y = n == 0 ? NULL : list->first; y != NULL; y = y->next)
        load_route(rs, y, diag);
    if (rs->routing.n_routes > 0 && is_for_all(&rs->routing.route[rs->routing.n_routes - 1]))
        return;
    last = &rs->routing.route[rs->routing.n_routes++];
    *last = (struct sw_route){.name = SW_STR("默认")};
    complete(&rs->routing, last, false, false);
    last->ask = last->notify;
}

void sw_load_copies(struct sw_ruleset *rs, const struct sw_yaml *map, struct sw_diag *diag)
{
    memset(rs->routing.copy, 0, sizeof(rs->routing.copy));
    if (map == NULL || !sw_keys_read(&copies, map, NULL, diag))
        return;
    for (const struct sw_yaml *y = map->first; y != NULL; y = y->next)
        load_role_list(rs, y, &rs->routing.copy[sw_level_named(rs, y->key, y->key_at, diag)], diag);
}

enum { ACCEPT_MINUTES = 10 };

static void load_channels(struct sw_routing *w, const struct sw_yaml *list, struct sw_diag *diag)
{
    for (const struct sw_yaml *y = list != NULL && list->kind == SW_YLIST ? list->first : NULL;
         y != NULL && w->n_channels < CHANNELS_MAX; y = y->next) {
        struct sw_channel *c = &w->channel[w->n_channels];

        if (y->kind != SW_YMAP || !sw_keys_read(&channel_keys, y, c, diag))
            continue;
        for (const struct sw_channel *before = w->channel; before < c; before++) {
            if (sw_str_eq(before->gateway, c->gateway))
                sw_diag_add(diag, SW_ERROR, y->at, _("%.*s is a channel already: name each once"),
                            SW_STR_ARG(c->gateway));
        }
        w->n_channels++;
    }
    for (size_t i = 0; i + 1 < w->n_channels; i++) {
        /* This channel has no waiting time configured. An unreachable gateway is retried for days
         * without failing, so try the next channel if the gateway has not accepted the message
         * within ACCEPT_MINUTES. */
        if (w->channel[i].minutes == 0)
            w->channel[i] = (struct sw_channel){w->channel[i].gateway, ACCEPT_MINUTES, false};
    }
    if (w->n_channels == 0)
        w->channel[w->n_channels++] = (struct sw_channel){.gateway = SW_STR("sms")};
}

const struct sw_channel *sw_ruleset_channel(const struct sw_ruleset *rs, size_t i)
{
    return i < rs->routing.n_channels ? &rs->routing.channel[i] : NULL;
}

void sw_load_people(struct sw_ruleset *rs, const struct sw_yaml *root, struct sw_diag *diag)
{
    static const struct sw_yaml nothing = {.kind = SW_YMAP};
    const struct sw_yaml *needs = sw_yaml_get(root, "needs_owner");

    sw_keys_read(&sw_people_keys, root == NULL ? &nothing : root, &rs->routing, diag);
    load_channels(&rs->routing, sw_yaml_get(root, "channels"), diag);
    load_roles(&rs->routing, sw_yaml_get(root, "roles"), diag);
    if (diag->errors == 0) {
        load_routes(rs, sw_yaml_get(root, "routes"), diag);
        sw_load_copies(rs, sw_yaml_get(root, "copy"), diag);
    }
    if (needs != NULL && needs->kind == SW_YSCALAR)
        rs->routing.needs_owner =
            sw_lang_compile(rs->lang, sw_text_of(needs), sw_type_of(rs->lang, SW_KBOOL), diag);
}

/* ---- lookup by name ----------------------------------------------------------------------- */

uint8_t sw_route_named(const struct sw_ruleset *rs, struct sw_str name)
{
    uint8_t i = 0;

    while (i < rs->routing.n_routes && !sw_str_eq(rs->routing.route[i].name, name))
        i++;
    return i;
}

uint8_t sw_role_named(const struct sw_ruleset *rs, struct sw_str name)
{
    uint8_t i = 0;

    while (i < rs->routing.n_roles && !sw_str_eq(rs->routing.role[i].name, name))
        i++;
    return i;
}
