/* setting.c - the review item for a changed layout, message text, calendar or other setting.
 *
 * The engine cannot activate rules, so the call that approves the item goes on to change the
 * setting (api/nouns/setting.c). If that fails, the item keeps waiting. */
#include "base/crypt.h"
#include "base/i18n.h"
#include "core/engine/review/review_internal.h"
#include "core/engine/review/tuning.h"
#include "core/rules/layout_terms.h"
#include "core/rules/settings.h"

enum { WAITING_MAX = 20 /* for each author */, WORKDAYS = 5 };

bool sw_is_smaller_budget(const struct sw_engine *e, const struct sw_json *value)
{
    const struct sw_sending *now = &e->rules->sending;
    int64_t visits;

    return !sw_str_int(sw_json_word(value, "per_township"), &visits) || visits < 0 ||
           visits > INT32_MAX ||
           visits * (sw_str_is(sw_json_text(value, "period"), "week") ? 1 : WORKDAYS) <
               (int64_t)now->visits_per_township *
                   (now->visit_period == VISITS_PER_WEEK ? 1 : WORKDAYS);
}

static bool is_waiting(const struct sw_review_item *item)
{
    return item->state == SW_REVIEW_WAITING && strcmp(item->kind, SW_SETTING_REVIEW) == 0;
}

static struct sw_setting_state state_of(struct sw_engine *e, const struct sw_json *change)
{
    return sw_setting_state(e->rules, sw_arena_str(&e->arena, sw_json_text(change, "file")).p,
                            sw_arena_str(&e->arena, sw_json_text(change, "key")), &e->arena);
}

/* Returns the JSON text of an event's change, or an empty text if it names no such setting. */
static struct sw_str read_change(struct sw_engine *e, const struct sw_envelope *env)
{
    struct sw_buf bytes = {0};
    const bool is_read = sw_base64_decode(&bytes, sw_json_text(env->data, "change"));
    const struct sw_str text = sw_buf_move(&bytes, &e->arena);
    const struct sw_str file = sw_json_text(sw_review_details(e, is_read ? text.p : "{}"), "file");

    return sw_str_is(file, SW_MESSAGES_FILE) || sw_str_is(file, SW_CALENDAR_FILE) ||
                   sw_str_is(file, SW_PEOPLE_FILE) || sw_str_is(file, SW_SAVED_LAYOUTS)
               ? text
               : SW_STR("");
}

enum sw_verdict sw_setting_propose(struct sw_engine *e, const struct sw_envelope *env)
{
    struct sw_review_item draft = sw_review_draft(e, SW_SETTING_REVIEW);
    const struct sw_str change = read_change(e, env);
    const struct sw_review_item *item;
    uint32_t waiting = 0;

    if (change.n == 0)
        return sw_refuse(e, SW_REFUSED_MISSING_FIELD, _("%.*s: the field %s is missing"),
                         SW_STR_ARG(env->type), "change");
    draft.author = sw_author_account(e);
    draft.key = sw_event_key(&e->registry, sw_json_text(env->whole, SW_AUTHOR), env->subject);
    for (uint32_t i = 0; (item = sw_review_at(e, i)) != NULL; i++)
        waiting +=
            is_waiting(item) && item->author.name == draft.author.name && item->key != draft.key;
    if (waiting >= WAITING_MAX)
        return sw_refuse(e, SW_REFUSED_TOO_MANY,
                         _("too many of your proposals wait for approval; withdraw some"));
    item = sw_review_find_key(e, SW_SETTING_REVIEW, draft.key);
    if (item != NULL && is_waiting(item))
        sw_review_end(e, item, SW_REVIEW_OBSOLETE, SW_STR(""));
    sw_review_add(e, draft, change, SW_STR(""));
    return SW_VERDICT_ACCEPTED;
}

static void note_approver(struct sw_engine *e, const struct sw_review_item *item)
{
    sw_review_edit(e, sw_review_find(e, item->number))->decider = sw_author_account(e);
}

void sw_setting_follow_activation(struct sw_engine *e)
{
    const struct sw_review_item *item;

    for (uint32_t i = 0; !e->ctx.replaying && (item = sw_review_at(e, i)) != NULL; i++) {
        const struct sw_json *change =
            is_waiting(item) ? sw_review_details(e, item->details) : NULL;

        if (change != NULL &&
            !sw_str_eq(state_of(e, change).version, sw_json_text(change, "version")))
            sw_review_carried_out(e, item);
    }
}

/* ---- describing --------------------------------------------------------------------------- */

/* Returns the Chinese for a key, choice, level or role in a setting, or else the word itself. */
static struct sw_str in_chinese(const struct sw_ruleset *rs, struct sw_str word)
{
    static const char *const words[][2] = {{"holidays", "放假："},
                                           {"workdays", "调休上班："},
                                           {"notice", "依据："},
                                           {"days", "工作日数："},
                                           {"hours", "小时数："},
                                           {"work_hours", "工作小时数："},
                                           {"text", ""},
                                           {"period", ""},
                                           {"day", "每天"},
                                           {"week", "每周"},
                                           {"per_township", "每个乡镇的户数："}};
    const uint8_t role = sw_role_named(rs, word);

    for (size_t i = 0; i < SW_COUNTOF(words); i++) {
        if (sw_str_is(word, words[i][0]))
            return sw_str(words[i][1]);
    }
    for (size_t i = 1; i <= rs->n_levels; i++) {
        if (sw_str_eq(word, rs->level[i].name))
            return rs->level[i].label;
    }
    return role < rs->routing.n_roles ? rs->routing.role[role].label : word;
}

static void put_value(const struct sw_ruleset *rs, const struct sw_json *value, struct sw_buf *out)
{
    const struct sw_str words[] = {in_chinese(rs, value->key), in_chinese(rs, value->text)};
    const bool is_scalar = value->kind != SW_JOBJECT && value->kind != SW_JARRAY;
    const struct sw_str from = sw_json_text(value, "from"), to = sw_json_text(value, "to");

    if (from.n > 0) {
        sw_buf_printf(out, "%.*s%.*s至%.*s；", SW_STR_ARG(sw_json_text(value, "name")),
                      SW_STR_ARG(from), SW_STR_ARG(to.n > 0 ? to : from));
        return;
    }
    for (size_t i = 0; i < (is_scalar ? 2U : 1U); i++) {
        if (words[i].n > 0)
            sw_buf_printf(out, "%s%.*s", out->n > 0 ? " " : "", SW_STR_ARG(words[i]));
    }
    for (const struct sw_json *m = is_scalar ? NULL : value->first; m != NULL; m = m->next)
        put_value(rs, m, out);
}

/* Returns a message text with the Chinese names of its placeholders, as its author saw it. */
static struct sw_str with_labels(struct sw_engine *e, const char *key, struct sw_str text)
{
    const char *name, *label;

    for (size_t i = 0; (name = sw_message_placeholder_at(key, i, &label)) != NULL; i++) {
        const char *placeholder = sw_arena_printf(&e->arena, "{{%s}}", name).p;
        const char *at = strstr(text.p, placeholder);

        if (at != NULL)
            text = sw_arena_printf(&e->arena, "%.*s{{%s}}%s", (int)(at - text.p), text.p, label,
                                   at + strlen(placeholder));
    }
    return text;
}

/* Returns a value of the changed setting, given as JSON, without its punctuation. Returns
 * `otherwise` if it is empty. */
static const char *words_for(struct sw_engine *e, const struct sw_json *change, struct sw_str json,
                             const char *otherwise)
{
    struct sw_buf text = {0};
    struct sw_json *value;

    if (sw_json_parse(&e->arena, sw_arena_str(&e->arena, json), &value, NULL) != SW_OK)
        return otherwise;
    put_value(e->rules, value, &text);
    return with_labels(e, sw_arena_str(&e->arena, sw_json_text(change, "key")).p,
                       sw_buf_move(&text, &e->arena))
        .p;
}

static struct sw_str describe(struct sw_engine *e, const struct sw_review_item *item)
{
    return sw_json_text(sw_review_details(e, item->details), "what");
}

/* Describes the n-th part of the layout that is to be saved or deleted. */
static void describe_layout(struct sw_engine *e, const struct sw_json *change, uint32_t n,
                            struct sw_review_row *row)
{
    const struct sw_str proposed = sw_json_text(change, "value");
    const struct sw_str json = proposed.n > 0 ? proposed : state_of(e, change).value;
    struct sw_diag diag = {0};
    struct sw_layout_line line;
    struct sw_json *value;

    if (sw_json_parse(&e->arena, sw_arena_str(&e->arena, json), &value, NULL) != SW_OK ||
        value->kind != SW_JSTRING)
        return;
    line = sw_layout_line_at(
        e->rules->schema, sw_yaml_parse(&e->arena, SW_STR(""), value->text, &diag), n, &e->arena);
    sw_diag_free(&diag);
    row->label = line.label;
    row->text = line.text;
}

/* Lists the proposed value and, while the item waits, the one in force. */
static bool next_row(struct sw_engine *e, const struct sw_review_item *item, uint32_t *at,
                     struct sw_review_row *row)
{
    const struct sw_json *change = sw_review_details(e, item->details);

    *row = (struct sw_review_row){.household = SW_NONE, .area = SW_NONE};
    if (sw_str_is(sw_json_text(change, "file"), SW_SAVED_LAYOUTS))
        describe_layout(e, change, *at, row);
    else if (*at == 0)
        row->text =
            sw_arena_printf(&e->arena, "改为：%s",
                            words_for(e, change, sw_json_text(change, "value"), "取消本县的改动"));
    else if (*at == 1 && is_waiting(item))
        row->text = sw_arena_printf(
            &e->arena, "现在：%s", words_for(e, change, state_of(e, change).value, "本县没有改过"));
    ++*at;
    return row->label.n > 0 || row->text.n > 0;
}

const struct sw_review_kind sw_setting_review = {
    .name = SW_SETTING_REVIEW,
    .label = "设置变更",
    .permission = SW_PERMISSION_TUNE,
    .is_urgent = true, /* a department's table may be waiting for its layout */
    .approve = note_approver,
    .ends_itself = true,
    .expire_after_days = 7,
    .describe = describe,
    .next_row = next_row,
};
