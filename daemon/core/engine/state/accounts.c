/* accounts.c - the labels of accounts, and the hashed subjects of audit records. */
#include "core/engine/state/accounts.h"
#include "base/text/i18n.h"
#include "core/engine/lifecycle/setup.h"
#include "core/engine/review.h"
#include "core/engine/state/state.h"

/* The accounts that are not cadres. One that ends with a slash is followed by a name. */
static const struct {
    const char *account, *label;
} others[] = {
    {SW_OPERATOR, N_("administrator")},
    {"unix/", N_("local account ")},
    {"token/", N_("token ")},
    {"inbox/", N_("inbox ")},
    {"feed/", N_("feed ")},
    {"engine", N_("system")},
    {"gateway", N_("gateway")},
    {"anonymous", N_("not logged in")},
    {SW_FIRST_ADMINISTRATOR, N_("first administrator")},
};

/* Checks whether another person has the cadre's name. Cadres who have left count too, because
 * records still name them. */
static bool has_namesake(const struct sw_registry *r, const struct sw_cadre *cadre)
{
    for (uint32_t i = 0; i < r->cadre_id.count; i++) {
        if (r->cadre[i].name == cadre->name && r->cadre[i].phone != cadre->phone)
            return true;
    }
    return false;
}

struct sw_str sw_cadre_with_phone(const struct sw_registry *r, const struct sw_cadre *cadre,
                                  struct sw_arena *arena)
{
    return sw_arena_printf(arena, "%.*s（%.*s）", SW_STR_ARG(sw_registry_text(r, cadre->name)),
                           SW_STR_ARG(sw_registry_text(r, cadre->phone)));
}

static struct sw_str cadre_label(const struct sw_registry *r, uint32_t index,
                                 struct sw_arena *arena)
{
    const struct sw_cadre *cadre = &r->cadre[index];

    return has_namesake(r, cadre) ? sw_cadre_with_phone(r, cadre, arena)
                                  : sw_registry_text(r, cadre->name);
}

struct sw_str sw_account_label(const struct sw_engine *e, struct sw_str account,
                               struct sw_arena *arena)
{
    uint32_t cadre;

    sw_str_drop_front(&account, "account/");
    cadre = e == NULL ? SW_NONE : sw_intern_find(&e->registry.cadre_id, account);
    if (cadre != SW_NONE)
        return cadre_label(&e->registry, cadre, arena);
    for (size_t i = 0; i < SW_COUNTOF(others); i++) {
        struct sw_str name = account;

        if (sw_str_drop_front(&name, others[i].account) && (name.n == 0 || name.p[-1] == '/'))
            return sw_arena_printf(arena, "%s%.*s", _(others[i].label), SW_STR_ARG(name));
    }
    return account;
}

bool sw_is_department(struct sw_str account)
{
    return sw_str_starts(account, SW_STR("feed/")) || sw_str_starts(account, SW_STR("inbox/"));
}

bool sw_is_administrator(const struct sw_engine *e, struct sw_str author)
{
    return sw_str_is(author, SW_OPERATOR) ||
           (e->ctx.setup && sw_str_is(author, "account/" SW_FIRST_ADMINISTRATOR));
}

struct sw_str sw_hashed_subject(const struct sw_engine *e, struct sw_str kind, struct sw_str id,
                                struct sw_arena *arena)
{
    return sw_subject_under_key(e->registry.key, kind, id, arena);
}

struct sw_str sw_subject_under_key(struct sw_hash_key key, struct sw_str kind, struct sw_str id,
                                   struct sw_arena *arena)
{
    struct sw_str text = sw_arena_printf(arena, "audit subject %.*s", SW_STR_ARG(id));
    char letters[SW_MATCH_SIZE];

    sw_match_id_format(sw_siphash(key, text.p, text.n) & SW_KEY_MASK, letters);
    return sw_arena_printf(arena, "%.*s-hash/%s", SW_STR_ARG(kind), letters);
}
