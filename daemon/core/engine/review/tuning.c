/* tuning.c - the review item for a change of parameters or rules.
 *
 * The engine cannot activate rules, so an approval only notes who gave it. The daemon then previews
 * and activates the change (office/rules/tuning.c), and that activation ends the item.
 *
 * Another activation makes a proposal void only if it changes what the proposal names. */
#include "core/engine/review/tuning.h"
#include "base/text/i18n.h"
#include "core/engine/review/review_internal.h"
#include "core/model/schema/field_changes.h"
#include "core/rules/describe_parts.h"
#include "core/rules/settings.h"

enum { WAITING_MAX = 20 }; /* for each author */

static bool is_waiting(const struct sw_review_item *item)
{
    return item->state == SW_REVIEW_WAITING && strcmp(item->kind, SW_TUNING_REVIEW) == 0;
}

static int64_t number_in(const struct sw_json *object, const char *key)
{
    int64_t n;

    return sw_str_int(sw_json_word(object, key), &n) ? n : 0;
}

struct sw_tuning_proposal sw_tuning_proposal_of(const struct sw_review_item *item,
                                                struct sw_arena *arena)
{
    struct sw_json *details;

    if (item->details == NULL ||
        sw_json_parse(arena, sw_arena_str(arena, sw_str(item->details)), &details, NULL) != SW_OK)
        details = NULL;
    return (struct sw_tuning_proposal){.changes = sw_json_text(details, "changes"),
                                       .rollback = number_in(details, "rollback"),
                                       .concerned = number_in(details, "concerned"),
                                       .values = sw_json_text(details, "values")};
}

enum sw_verdict sw_tuning_propose(struct sw_engine *e, const struct sw_envelope *env)
{
    static const char *const fields[] = {"changes", "rollback", "concerned", "values"};
    struct sw_review_item draft = sw_review_draft(e, SW_TUNING_REVIEW);
    const struct sw_review_item *item;
    struct sw_str key = env->subject;
    struct sw_buf details = {0};
    struct sw_jw w = {.out = &details};
    uint32_t waiting = 0;

    if (!sw_str_drop_front(&key, "tuning/") || !sw_match_id_parse(key, &draft.key))
        return sw_refuse(e, SW_REFUSED_UNKNOWN_SUBJECT, _("there is no such review item"));
    draft.author = sw_author_account(e);
    for (uint32_t i = 0; (item = sw_review_at(e, i)) != NULL; i++)
        waiting += is_waiting(item) && item->author.name == draft.author.name;
    if (waiting >= WAITING_MAX)
        return sw_refuse(e, SW_REFUSED_TOO_MANY,
                         _("too many of your proposals wait for approval; withdraw some"));
    sw_jw_object(&w);
    for (size_t i = 0; i < SW_COUNTOF(fields); i++)
        sw_jw_member(&w, fields[i], sw_json_word(env->data, fields[i]));
    sw_jw_end(&w);
    sw_review_add(e, draft, sw_buf_move(&details, &e->arena), sw_json_text(env->data, "reason"));
    return SW_VERDICT_ACCEPTED;
}

/* Notes the approver. Of several proposals with the same outcome, only this one keeps its own. */
static void approve(struct sw_engine *e, const struct sw_review_item *approved)
{
    const struct sw_review_item *item;

    for (uint32_t i = 0; (item = sw_review_at(e, i)) != NULL; i++) {
        if (is_waiting(item) && item->key == approved->key)
            sw_review_edit(e, item)->decider =
                item->number == approved->number ? sw_author_account(e) : SW_NO_ACCOUNT;
    }
}

/* ---- following an activation -------------------------------------------------------------- */

/* Checks whether the local.yaml of these changes is in force. The item's key may not show that,
 * because a text that removes a rule or parameter also removes its setting. */
static bool is_text_in_force(struct sw_engine *e, const struct sw_json *changes)
{
    const struct sw_json *local = sw_json_get(changes, "local");
    const struct sw_setting_state now = sw_local_file(e->rules, &e->arena);

    return local != NULL && !sw_str_eq(sw_json_text(local, "version"), now.version) &&
           sw_str_eq(sw_json_text(local, "text"), now.value);
}

/* Checks whether two rulesets have a parameter with the same values. `key` is NAME or NAME@DATE. */
static bool is_same_param(const struct sw_ruleset *a, const struct sw_ruleset *b, struct sw_str key)
{
    struct sw_str name;
    const struct sw_param *x, *y;

    sw_str_split(&key, '@', &name);
    if (sw_param_find(a, name) < 0 || sw_param_find(b, name) < 0)
        return false;
    x = &a->param[sw_param_find(a, name)];
    y = &b->param[sw_param_find(b, name)];
    for (size_t i = 0; i < x->n + y->n; i++) {
        const sw_day from = i < x->n ? x->value[i].from : y->value[i - x->n].from;

        if (!sw_param_equal(sw_param_on(x, from)->value, sw_param_on(y, from)->value))
            return false;
    }
    return true;
}

/* Checks whether the activation has changed a parameter or a switch that `changes` names. */
static bool is_overtaken(const struct sw_engine *e, const struct sw_ruleset *old,
                         const struct sw_json *changes)
{
    for (const struct sw_json *c = sw_json_first(changes, "params"); c != NULL; c = c->next) {
        if (!is_same_param(old, e->rules, c->key))
            return true;
    }
    for (const struct sw_json *c = sw_json_first(changes, "rules"); c != NULL; c = c->next) {
        const uint32_t was = sw_rule_find(old, c->key), is = sw_rule_find(e->rules, c->key);

        if (was == SW_NONE || is == SW_NONE || old->rule[was].enabled != e->rules->rule[is].enabled)
            return true;
    }
    return false;
}

/* Returns the key of `changes` on top of the active rules, or 0 if they no longer fit these. */
static uint64_t key_of(struct sw_engine *e, const struct sw_json *changes)
{
    struct sw_diag diag = {0};
    struct sw_buf tuned = {0};
    uint64_t key;

    sw_tuning_put(e->rules, changes, e->today, &tuned, &diag);
    key = diag.errors > 0 ? 0 : sw_tuning_fingerprint(e->rules, sw_buf_view(&tuned));
    sw_buf_free(&tuned);
    sw_diag_free(&diag);
    return key;
}

/* Ends or keeps one waiting item. `active` is the fingerprint of the new rules. */
static void follow_activation(struct sw_engine *e, const struct sw_review_item *item,
                              const struct sw_ruleset *old, uint64_t active)
{
    const struct sw_tuning_proposal p = sw_tuning_proposal_of(item, &e->arena);
    const struct sw_json *changes = sw_review_details(e, sw_arena_str(&e->arena, p.changes).p);
    uint64_t key;

    if (item->key == active || is_text_in_force(e, changes)) {
        sw_review_carried_out(e, item);
        return;
    }
    /* A rollback replaces the whole tuning, and would undo the new change too. */
    key = p.rollback != 0 || is_overtaken(e, old, changes) ? 0 : key_of(e, changes);
    if (key != 0) {
        sw_review_edit(e, item)->key = key;
        return;
    }
    sw_review_end(e, item, SW_REVIEW_OBSOLETE, SW_STR("别的改动先生效了"));
    sw_review_notify_author(e, item);
}

const struct sw_review_item *sw_tuning_follow_activation(struct sw_engine *e,
                                                         const struct sw_ruleset *old)
{
    const uint64_t active = sw_tuning_fingerprint(e->rules, sw_bundle_tuned(e->rules->bundle));
    const struct sw_review_item *item, *approved = NULL;

    if (active == sw_tuning_fingerprint(old, sw_bundle_tuned(old->bundle)))
        return NULL;
    for (uint32_t i = 0; (item = sw_review_at(e, i)) != NULL; i++) {
        if (!is_waiting(item))
            continue;
        follow_activation(e, item, old, active);
        if (item->state == SW_REVIEW_APPROVED)
            approved = item;
    }
    return approved;
}

bool sw_tuning_is_void(const struct sw_review_item *item)
{
    return item->state == SW_REVIEW_OBSOLETE && item->answer != NULL &&
           strcmp(item->kind, SW_TUNING_REVIEW) == 0;
}

static struct sw_str describe(struct sw_engine *e, const struct sw_review_item *item)
{
    const struct sw_tuning_proposal p = sw_tuning_proposal_of(item, &e->arena);
    struct sw_buf text = {0};

    sw_buf_printf(&text, "影响%lld户", (long long)p.concerned);
    if (p.rollback != 0)
        sw_buf_printf(&text, "；恢复第%lld次启用时的标准", (long long)p.rollback);
    for (const struct sw_json *c = sw_review_details(e, sw_arena_str(&e->arena, p.values).p)->first;
         c != NULL; c = c->next)
        sw_field_change_describe(sw_field_change_read(c), &text);
    if (p.values.n == 0)
        sw_changes_put(e->rules, sw_review_details(e, sw_arena_str(&e->arena, p.changes).p), &text);
    return sw_buf_move(&text, &e->arena);
}

const struct sw_review_kind sw_tuning_review = {
    .name = SW_TUNING_REVIEW,
    .label = "预警标准调整",
    .permission = SW_PERMISSION_TUNE,
    .approve = approve,
    .expire_after_days = 7,
    .ends_itself = true,
    .describe = describe,
};
