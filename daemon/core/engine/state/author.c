/* author.c - identifies the account and the person who sent the current input. */
#include "core/engine/state/accounts.h"
#include "core/engine/state/review_items.h"
#include "core/model/events/event_tree.h"
#include "core/model/events/imported.h"

/* Returns the cadre with this id, or SW_NONE. The id of a token has a slash, and never counts as a
 * person, even if a cadre is registered under it. */
static uint32_t person_of(const struct sw_engine *e, struct sw_str id)
{
    return sw_str_has(id, "/") ? SW_NONE : sw_intern_find(&e->registry.cadre_id, id);
}

void sw_author_read(struct sw_engine *e, const struct sw_envelope *env, bool is_command)
{
    struct sw_author *author = &e->ctx.author;
    struct sw_str account = sw_json_text(env->whole, SW_AUTHOR);
    struct sw_str id = account;
    struct sw_str file, form;
    bool is_operator;

    *author = SW_NO_AUTHOR;
    if (account.n == 0 && !is_command)
        return;
    if (sw_str_is(account, SW_OPERATOR)) {
        author->unix_account =
            sw_arena_str(&e->ctx.fx->arena, sw_json_text(env->whole, SW_UNIX_ACCOUNT));
        author->remark = sw_arena_str(&e->ctx.fx->arena, sw_json_get(env->data, "by") != NULL
                                                             ? sw_json_text(env->data, "by")
                                                             : sw_json_text(env->whole, SW_REMARK));
    }
    account = account.n > 0 ? account : SW_STR(SW_OPERATOR);
    is_operator = sw_str_is(account, SW_OPERATOR);
    file = sw_json_text(env->whole, SW_IMPORT_ID);
    form = sw_json_text(env->whole, SW_FORM_KEY);
    author->account = sw_intern_add(&e->registry.texts, account);
    if (is_operator)
        author->cadre = person_of(e, sw_json_text(env->data, "by"));
    else if (sw_str_drop_front(&id, "account/"))
        author->cadre = person_of(e, id);
    author->is_account = is_command || (is_operator ? file.n == 0 : !sw_is_department(account));
    author->act = sw_event_key(&e->registry, account,
                               file.n > 0   ? file
                               : form.n > 0 ? form
                                            : env->id);
    if (env->has_time && env->time < e->now && sw_str_is(env->source, "pages"))
        author->made_at = env->time;
    if (file.n == 0)
        author->reason = sw_arena_str(&e->ctx.fx->arena, sw_json_text(env->data, "reason"));
}

struct sw_account sw_author_account(struct sw_engine *e)
{
    const struct sw_author *author = &e->ctx.author;

    return (struct sw_account){author->account, author->cadre,
                               author->cadre == SW_NONE ? SW_NONE
                                                        : e->registry.cadre[author->cadre].phone};
}

bool sw_account_is(const struct sw_engine *e, struct sw_account account, uint32_t cadre)
{
    const struct sw_cadre *all = e->registry.cadre;

    return account.cadre != SW_NONE && cadre != SW_NONE &&
           (all[cadre].phone == all[account.cadre].phone || all[cadre].phone == account.phone);
}

bool sw_is_act_of_account(const struct sw_engine *e)
{
    return e->ctx.author.is_account && !e->ctx.backfill;
}
