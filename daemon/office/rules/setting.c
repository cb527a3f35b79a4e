/* setting.c - lists, shows and changes settings. A kind of setting supplies only its keys and its
 * checks. Parameters are not among the kinds, because they need a preview (tuning.c).
 *
 * A change counts at once, and another officer is notified. The audit records are also a setting's
 * history, so any earlier value can be set again. */
#include "api/access/audit.h"
#include "api/output/result_table.h"
#include "core/rules/term.h"
#include "office/rules/rules_internal.h"
#include "service/loop/reload/activate.h"
#include <shouwang/base/pseudonym.h>

enum {
    HISTORY_SHOWN = 10,
    RECORDED_BYTES_MAX = 2000 /* a longer value is stored only with the rules */
};

/* ---- changing -------------------------------------------------------------------------------- */

struct sw_str sw_call_json_string(struct sw_call *call, struct sw_str text)
{
    return sw_setting_json(&(struct sw_yaml){.text = text}, &call->arena);
}

static struct sw_str subject_of(struct sw_call *call, const char *file, struct sw_str key)
{
    return sw_arena_printf(&call->arena, "setting/%s/%.*s", file, SW_STR_ARG(key));
}

/* Returns the tuned.json that a change would give, or the current one for NULL. */
static struct sw_str tuned_after(struct sw_call *call, const struct sw_setting *change)
{
    struct sw_buf text = {0};

    sw_settings_put(sw_call_rules(call), change, &text);
    return sw_buf_move(&text, &call->arena);
}

/* Returns a setting's JSON as people read it, which for a text is without quotes. */
static struct sw_str in_words(struct sw_call *call, struct sw_str json)
{
    const struct sw_json *value = sw_call_parse(call, json);

    return value == NULL ? SW_STR("（默认）") : value->kind == SW_JSTRING ? value->text : json;
}

static struct sw_field_change change_of(struct sw_call *call, const struct sw_setting *change)
{
    const struct sw_ruleset *rs = sw_call_rules(call);
    const struct sw_str before =
        sw_setting_state(rs, change->file, change->key, &call->arena).value;
    const struct sw_str after = change->value.n > 0
                                    ? change->value
                                    : sw_setting_filed(rs, change->file, change->key, &call->arena);

    return (struct sw_field_change){change->key, SW_STR("内容"), in_words(call, before),
                                    .after = in_words(call, after)};
}

enum sw_status sw_call_change_setting(struct sw_call *call, const struct sw_setting *change,
                                      struct sw_str what, bool is_reported)
{
    const struct sw_ruleset *rs = sw_call_rules(call);
    struct sw_activation_request request = {.origin = SW_STR(SW_ORIGIN_SETTINGS),
                                            .by = sw_audit_author(call),
                                            .reason = what,
                                            .after = sw_ruleset_activation(rs)};
    struct sw_diag diag = {0};
    struct sw_json *record;

    if (is_reported && !sw_call_may(call, SW_PERMISSION_MANAGE, "area", SW_STR("")))
        return sw_call_fail(call, SW_STATUS_FORBIDDEN,
                            _("this needs a permission for the whole county"));
    if (request.after == 0)
        return sw_call_fail(call, SW_STATUS_CONFLICT,
                            _("the database is still empty; import the register first, or edit "
                              "the rule folder"));
    sw_audit_about(call, "setting", change->key);
    sw_setting_check(rs, change, &diag);
    if (sw_call_take_errors(call, &diag) != SW_STATUS_OK)
        return SW_STATUS_INVALID;
    request.tuned = tuned_after(call, change);
    /* A repeated request changes nothing, so it succeeds even though its version is outdated. */
    if (sw_str_eq(request.tuned, tuned_after(call, NULL)))
        return SW_STATUS_OK;
    if (change->version.n > 0 &&
        !sw_str_eq(change->version,
                   sw_setting_state(rs, change->file, change->key, &call->arena).version))
        return sw_call_fail(call, SW_STATUS_CONFLICT,
                            _("another person has changed this meanwhile, so nothing was saved; "
                              "look at the current version first"));
    record =
        SW_OBJECT(call, {"what", what},
                  {"value", change->value.n > RECORDED_BYTES_MAX ? SW_STR("null") : change->value});
    sw_audit_values_add(call, record, change_of(call, change));
    if (is_reported && call->caller != SW_CALLER_LOCAL)
        sw_call_add_bool(call, record, "is_reported", true);
    sw_audit_add(call, "setting", subject_of(call, change->file, change->key), record);
    return sw_call_activate(call, request);
}

/* ---- the kinds ------------------------------------------------------------------------------- */

/* Returns a stored value as callers read and write it, or the built-in one if `json` is empty. */
static struct sw_str as_shown(const struct sw_named_setting *s, struct sw_str json)
{
    const struct sw_json *text = s->kind->is_text ? sw_call_parse(s->call, json) : NULL;

    return json.n == 0 ? s->built_in : text != NULL ? text->text : json;
}

/* Returns the value to which `setting reset` returns. */
static struct sw_str default_of(const struct sw_named_setting *s)
{
    return as_shown(
        s, sw_setting_filed(sw_call_rules(s->call), s->kind->file, s->key, &s->call->arena));
}

static const struct sw_setting_kind visit_budget = {"visit_budget", "入户名额",
                                                    .file = SW_MESSAGES_FILE};

static const struct sw_setting_kind deadlines = {"deadline", "各等级的时限",
                                                 .file = SW_MESSAGES_FILE, .built_in = "{}"};

static const struct sw_setting_kind copies = {"copy", "各等级抄送谁", .file = SW_PEOPLE_FILE,
                                              .built_in = "{}"};

static const struct sw_setting_kind term = {"term", "对象称谓", .file = SW_MESSAGES_FILE,
                                            .built_in = SW_USUAL_TERM, .is_text = true};

static const struct sw_setting_kind *const kinds[] = {
    &sw_text_settings, &sw_holiday_settings,     &sw_form_settings, &term,
    &visit_budget,     &sw_absent_feeds_setting, &deadlines,        &copies};

static bool kind_at(const struct sw_ruleset *rules, size_t i, struct sw_str *name,
                    struct sw_str *label)
{
    (void)rules;
    if (i >= SW_COUNTOF(kinds))
        return false;
    *name = sw_str(kinds[i]->name);
    *label = sw_str(kinds[i]->label);
    return true;
}

static const struct sw_result_type kind_type = {"SettingKind", SW_RESULT_ENUM,
                                                .choice_at = kind_at};

/* Describes the first setting at or after the indexes in *s. Returns false if there is none. */
static bool seek(struct sw_named_setting *s)
{
    for (; s->kind_index < SW_COUNTOF(kinds); s->kind_index++, s->index = 0) {
        s->kind = kinds[s->kind_index];
        s->name = s->key = sw_str(s->kind->name);
        s->title = sw_str(s->kind->label);
        s->built_in = sw_str(s->kind->built_in == NULL ? "" : s->kind->built_in);
        if (s->kind->describe == NULL && s->index == 0)
            return true;
        if (s->kind->describe != NULL && s->kind->describe(s)) {
            s->name = sw_arena_printf(&s->call->arena, "%s.%s", s->kind->name, s->key.p);
            return true;
        }
    }
    return false;
}

/* Finds the setting of the argument "name", which may also be its title. Returns false after
 * recording the error. */
static bool find(struct sw_call *call, struct sw_named_setting *s)
{
    struct sw_str name = sw_arg(call, "name");

    for (*s = (struct sw_named_setting){.call = call}; seek(s); s->index++) {
        if (sw_str_eq(name, s->name) || sw_str_eq(name, s->title))
            return true;
    }
    sw_call_fail(call, SW_STATUS_NOT_FOUND,
                 _("there is no setting %s; `shouwang setting list` lists them"), name.p);
    return false;
}

static struct sw_setting_state state_of(const struct sw_named_setting *s)
{
    return sw_setting_state(sw_call_rules(s->call), s->kind->file, s->key, &s->call->arena);
}

/* Returns the change to the value `typed`, and adds the faults that its kind finds to `diag`. */
static struct sw_setting change_to(const struct sw_named_setting *s, struct sw_str typed,
                                   struct sw_diag *diag)
{
    struct sw_arena *arena = &s->call->arena;
    const struct sw_yaml text = {.text = sw_arena_str(arena, typed)};
    const struct sw_yaml *value =
        s->kind->is_text ? &text : sw_yaml_parse(arena, SW_STR(""), typed, diag);
    struct sw_setting change = {s->kind->file, s->key, .value = sw_setting_json(value, arena)};
    struct sw_buf disarmed = {0};

    if (value != NULL && s->kind->check != NULL)
        s->kind->check(s, value, diag);
    /* YAML's escapes can spell a pseudonym that the check of the arguments has not seen. */
    if (sw_pseudonyms_disarm(change.value, NULL, NULL, &disarmed))
        change.value = sw_buf_move(&disarmed, arena);
    if (s->kind->is_text && sw_str_eq(typed, default_of(s)))
        change.value = SW_STR("");
    return change;
}

/* ---- setting list ---------------------------------------------------------------------------- */

#define SETTING(FIELD, FIELD_IF)                                                                   \
    FIELD("name", TEXT, s->name, "名称", "NAME")                                                   \
    FIELD("kind", ENUM(kind_type), sw_str(s->kind->name), NULL)                                    \
    FIELD("title", TEXT, s->title, "用途", "PURPOSE")                                              \
    FIELD("is_edited", BOOLEAN, state.is_edited, "改过", "EDITED")                                 \
    FIELD("is_built_in", BOOLEAN, state.value.n == 0,                                              \
          .description = "Neither the rule folder nor a change gives a value.")                    \
    FIELD("value", TEXT, value, "内容", "VALUE",                                                   \
          "As `setting set` takes it: plain text for a text or form, and otherwise JSON.",         \
          .is_wide = true)                                                                         \
    FIELD("version", TEXT, state.version, "版本", "VERSION", .is_wide = true)                      \
    FIELD_IF(s->kind == &sw_text_settings, "sample_sms", OBJECT(sw_sample_sms_type),               \
             sw_sample_sms_put(out, s, draft == NULL ? value : *draft, draft == NULL), "示例",     \
             "SAMPLE", .is_wide = true)

static const struct sw_result_type setting_type = {"Setting", SW_FIELDS(SETTING)};

/* Writes a setting's fields. `draft` is the value for a full sample, or NULL for a brief one. */
static void put_setting(const struct sw_result *out, const struct sw_named_setting *s,
                        const struct sw_str *draft)
{
    const struct sw_setting_state state = state_of(s);
    const struct sw_str value = as_shown(s, state.value);

    SW_PUT_FIELDS(out, SETTING);
}

static void put_item(struct sw_listing *l, const void *item)
{
    put_setting(&l->out, item, NULL);
}

static void each_setting(struct sw_listing *l)
{
    const struct sw_str kind = sw_listing_filter(l, "kind").text;

    for (struct sw_named_setting s = {.call = l->context}; seek(&s); s.index++) {
        if (kind.n == 0 || sw_str_is(kind, s.kind->name))
            sw_listing_offer(l, &s);
    }
}

static struct sw_sort_key by_kind(const struct sw_listing *l, const void *item)
{
    const struct sw_named_setting *s = item;

    (void)l;
    return SW_SORT_KEY((int64_t)s->kind_index, (int64_t)s->index);
}

static const struct sw_resource setting_resource = {
    .type = &setting_type,
    .put = put_item,
    .each = each_setting,
    SW_FILTERS({{"kind", "KIND",
                 .help = N_("only text, holidays, form, term, visit_budget, map, absent_feeds, "
                            "deadline or copy")},
                .values = &kind_type}),
    SW_ORDERS({"kind", by_kind, .is_natural = true}),
};

static enum sw_status setting_list(struct sw_call *call)
{
    return sw_call_list_from(call, call);
}

/* ---- setting show ---------------------------------------------------------------------------- */

#define PLACEHOLDER(FIELD, FIELD_IF)                                                               \
    FIELD("name", TEXT, sw_str(name), "名称", "NAME")                                              \
    FIELD("label", TEXT, sw_str(label), "含义", "MEANING")

static const struct sw_result_type placeholder_type = {"Placeholder", SW_FIELDS(PLACEHOLDER)};

static void put_placeholders(const struct sw_result *out, const struct sw_named_setting *s)
{
    const char *name, *label;

    for (size_t i = 0;
         s->kind->placeholder_at != NULL && (name = s->kind->placeholder_at(s, i, &label)) != NULL;
         i++)
        SW_PUT_OBJECT(out, PLACEHOLDER);
}

#define EDIT(FIELD, FIELD_IF)                                                                      \
    FIELD("at", INSTANT, r->at, "时间", "WHEN")                                                    \
    FIELD("by", ACCOUNT, r->by, "修改人", "BY")                                                    \
    FIELD("is_reset", BOOLEAN, json.n == 0, "恢复", "RESET", .is_rare = true)                      \
    FIELD_IF(json.n > 0 && !sw_str_is(json, "null"), "value", TEXT, as_shown(s, json), "内容",     \
             "VALUE", "Left out for a reset or a very long value.")

static const struct sw_result_type edit_type = {"SettingEdit", SW_FIELDS(EDIT)};

static void put_edits(const struct sw_result *out, const struct sw_named_setting *s)
{
    struct sw_str subject = subject_of(s->call, s->kind->file, s->key);

    for (const struct sw_audit_row *r =
             sw_audit_find(s->call, "setting", subject, 0, HISTORY_SHOWN);
         r->seq != 0; r++) {
        struct sw_str json = sw_json_text(sw_call_parse(s->call, r->data), "value");

        SW_PUT_OBJECT(out, EDIT);
    }
}

static void put_draft_problems(const struct sw_result *out, const struct sw_named_setting *s,
                               struct sw_str draft)
{
    struct sw_diag diag = {0};
    const struct sw_setting change = change_to(s, draft, &diag);

    sw_setting_check(out->rules, &change, &diag);
    for (const struct sw_diagnostic *d = diag.first; d != NULL; d = d->next)
        SW_PUT(out, TEXT, d->message);
    sw_diag_free(&diag);
}

#define DETAILS(FIELD, FIELD_IF)                                                                   \
    FIELD("default_value", TEXT, default_of(&s),                                                   \
          .description = "The value after `setting reset`.")                                       \
    FIELD_IF(has_draft, "draft_problems", LIST(TEXT), put_draft_problems(out, &s, draft),          \
             "不能保存", "REFUSED", "The reasons for which `setting set` would refuse the draft.") \
    FIELD("placeholders", LIST(OBJECT(placeholder_type)), put_placeholders(out, &s), "可用的词",   \
          "PLACEHOLDERS")                                                                          \
    FIELD("edits", LIST(OBJECT(edit_type)), put_edits(out, &s), "修改记录", "LATEST CHANGES")

static const struct sw_result_type details_type = {"SettingDetails", .base = &setting_type,
                                                   SW_FIELDS(DETAILS)};

static enum sw_status setting_show(struct sw_call *call)
{
    const struct sw_result *out = sw_call_result(call);
    struct sw_str draft = sw_str_trim(sw_arg(call, "draft"));
    const bool has_draft = draft.n > 0;
    struct sw_named_setting s;

    if (!find(call, &s))
        return SW_STATUS_NOT_FOUND;
    if (!has_draft)
        draft = as_shown(&s, state_of(&s).value);
    put_setting(out, &s, &draft);
    SW_PUT_FIELDS(out, DETAILS);
    return SW_STATUS_OK;
}

/* Prints a value of several lines by itself, so that it can be saved to a file and edited. */
static void print_setting(const struct sw_json *result, FILE *out)
{
    struct sw_str value = sw_json_text(result, "value");

    if (sw_str_has(value, "\n") && sw_json_get(result, "draft_problems") == NULL)
        fprintf(out, "%.*s\n", SW_STR_ARG(value));
    else
        sw_result_print(&details_type, result, out);
}

/* ---- setting set and setting reset ----------------------------------------------------------- */

/* Changes the call's setting to `value`, or resets it if that is empty. */
static enum sw_status change_named(struct sw_call *call, struct sw_str value)
{
    struct sw_named_setting s;
    struct sw_setting change;
    struct sw_diag diag = {0};

    if (!find(call, &s))
        return SW_STATUS_NOT_FOUND;
    change = (struct sw_setting){s.kind->file, .key = s.key};
    /* Check a default text too, because the SMS provider may no longer have its template. */
    if (value.n > 0 || s.kind->is_text)
        change = change_to(&s, value.n > 0 ? value : default_of(&s), &diag);
    if (sw_call_take_errors(call, &diag) != SW_STATUS_OK)
        return SW_STATUS_INVALID;
    change.version = sw_arg(call, "version");
    return sw_call_change_setting(call, &change,
                                  sw_arena_printf(&call->arena, "%s设置：%.*s",
                                                  value.n > 0 ? "修改" : "恢复",
                                                  SW_STR_ARG(s.title)),
                                  true);
}

static enum sw_status setting_set(struct sw_call *call)
{
    struct sw_str value = sw_str_trim(sw_arg(call, "value"));

    if (value.n == 0)
        return sw_call_fail(call, SW_STATUS_BAD_ARGUMENTS, _("the value is empty"));
    return change_named(call, value);
}

static enum sw_status setting_reset(struct sw_call *call)
{
    return change_named(call, SW_STR(""));
}

/* clang-format off */
#define NAME                                                                                       \
    {"name", "NAME", N_("a name from `setting list`"), .is_required = true, .is_positional = true}
#define VERSION                                                                                    \
    {"version", "VERSION", .help = N_("refuse the change unless this is still the current version")}
/* clang-format on */

const struct sw_operation sw_setting_operations[] = {
    {
        .name = "setting list",
        .is_common = true,
        .summary = N_("List the texts, holidays, paper forms and other settings"),
        .details = N_("Parameters need a second person's approval; see `tuning show`."),
        .example = "--kind holidays",
        .permission = SW_PERMISSION_TUNE,
        .handler = setting_list,
        .resource = &setting_resource,
    },
    {
        .name = "setting show",
        .summary = N_("Show a setting with its placeholders and latest changes"),
        .details = N_("A year that has not been entered shows the statutory holidays, which apply "
                      "meanwhile."),
        .args = SW_ARGS(NAME, {"draft", "VALUE", .help = N_("preview and check this value")}),
        .example = "text.signature --draft 清岭县农业农村局",
        .kind = SW_OP_DOCUMENT,
        .permission = SW_PERMISSION_TUNE,
        .handler = setting_show,
        .result = &details_type,
        .render = print_setting,
    },
    {
        .name = "setting set",
        .is_common = true,
        .summary = N_("Change a setting"),
        .details = N_(
            "In the workbench this needs the permission `manage` too, and another officer is "
            "notified. The change is kept in the database. If the same entry is later changed in "
            "the rule folder, the folder takes precedence."),
        .args = SW_ARGS(
            NAME,
            {"value", "VALUE",
             N_("plain text for a text or form; otherwise YAML or JSON, as in the rule folder"),
             .is_required = true, .is_positional = true},
            VERSION),
        .example = "text.signature 清岭县农业农村局",
        .kind = SW_OP_COMMAND,
        .permission = SW_PERMISSION_TUNE,
        .handler = setting_set,
    },
    {
        .name = "setting reset",
        .summary = N_("Return a setting to the rule folder's or the built-in value"),
        .args = SW_ARGS(NAME, VERSION),
        .example = "form.notice",
        .kind = SW_OP_COMMAND,
        .permission = SW_PERMISSION_TUNE,
        .handler = setting_reset,
    },
    {0},
};
