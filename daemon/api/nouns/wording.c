/* wording.c - operations that list, preview and change the texts of messages. */
#include "setting.h"
#include <shouwang/api/daemon.h>
#include <shouwang/base/utf8.h>

/* Returns a sample SMS in which the text `name` is `draft`; see sw_message_text_sample(). */
static struct sw_str sample_of(struct sw_call *call, const char *name, struct sw_str draft,
                               bool is_longest)
{
    struct sw_buf out = {0};

    sw_message_text_sample(sw_call_rules(call), name, draft, is_longest, &out);
    return sw_buf_move(&out, &call->arena);
}

/* Returns the text that would be in force without the change from the workbench. */
static struct sw_str filed_text(struct sw_call *call, const struct sw_message_text *t)
{
    const struct sw_json *filed = sw_call_parse(
        call, sw_setting_state(sw_call_rules(call), SW_MESSAGES_FILE, sw_str(t->name), &call->arena)
                  .filed);

    return filed == NULL ? t->usual : filed->text;
}

/* Finds the text that the argument "name" names. Returns false after recording the error. */
static bool find_text(struct sw_call *call, struct sw_message_text *t)
{
    for (size_t i = 0; sw_message_text_at(sw_call_rules(call), i, t); i++) {
        if (sw_str_is(sw_arg(call, "name"), t->name))
            return true;
    }
    sw_call_fail(call, SW_STATUS_NOT_FOUND,
                 _("there is no text %s; `shouwang wording list` lists them"),
                 sw_arg(call, "name").p);
    return false;
}

/* Returns the change that makes `draft` the text. */
static struct sw_setting change_to(struct sw_call *call, const struct sw_message_text *t,
                                   struct sw_str draft)
{
    return (struct sw_setting){.file = SW_MESSAGES_FILE,
                               .key = sw_str(t->name),
                               .value = sw_str_eq(draft, filed_text(call, t))
                                            ? SW_STR("")
                                            : sw_call_json_string(call, draft)};
}

/* ---- gateways that take only approved templates ------------------------------------------- */

/* Returns an SMS as a gateway would deliver it, or an empty string if it would refuse or shorten
 * it. */
static struct sw_str as_delivered(struct sw_call *call, const struct sw_gateway *gw,
                                  struct sw_str text)
{
    const struct sw_message_row row = {
        .id = SW_STR("1"), .to = SW_STR("13800138000"), .body = text};
    const struct sw_message_row *m = &row;
    struct sw_rendered shown = {.text = text};
    struct sw_http_request request;
    struct sw_err err;

    return sw_gateway_request(gw, &(struct sw_attempt){&m, .n = 1}, &call->arena, &request, &shown,
                              &err) != SW_OK ||
                   shown.is_shortened
               ? SW_STR("")
               : shown.text;
}

/* Returns the reason why the draft must not be used, if an SMS gateway can send the present text
 * but not the draft. Otherwise returns NULL. */
static const char *gateway_objection(struct sw_call *call, const struct sw_message_text *t,
                                     struct sw_str draft)
{
    struct sw_str before = sample_of(call, t->name, t->text, false);
    struct sw_str after = sample_of(call, t->name, draft, false);

    for (size_t i = 0; i < sw_gateways_count(call->api->gateways); i++) {
        const struct sw_gateway *gw = sw_gateway_at(call->api->gateways, i);

        if (sw_gateway_is_sms(gw) && as_delivered(call, gw, before).n > 0 &&
            as_delivered(call, gw, after).n == 0)
            return _("the SMS provider could not send this: have it approve a template for the "
                     "new wording, and have the technician add that first");
    }
    return NULL;
}

/* Writes the member "delivered" if the first SMS gateway would deliver the sample with different
 * wording, as when the provider adds the signature that it has approved. */
static void put_delivered(struct sw_call *call, struct sw_str sample)
{
    for (size_t i = 0; i < sw_gateways_count(call->api->gateways); i++) {
        const struct sw_gateway *gw = sw_gateway_at(call->api->gateways, i);
        struct sw_str delivered;

        if (!sw_gateway_is_sms(gw))
            continue;
        delivered = as_delivered(call, gw, sample);
        if (delivered.n > 0 && !sw_str_eq(delivered, sample))
            sw_jw_member(&call->w, "delivered", delivered);
        return;
    }
}

/* ---- the handlers ------------------------------------------------------------------------- */

#define ROW(COLUMN)                                                                                \
    COLUMN("name", sw_cell_text(sw_str(t.name)), "名称", "NAME")                                   \
    COLUMN("title", sw_cell_text(t.title), "用途", "PURPOSE")                                      \
    COLUMN("characters", sw_cell_int((int64_t)sw_utf8_length(sample)), "字数", "LENGTH",           \
           SW_FORMAT_NUMBER)                                                                       \
    COLUMN("wording", sw_cell_text(t.text), "写法", "WORDING")                                     \
    COLUMN("sample", sw_cell_text(sample), NULL)

static const struct sw_column columns[] = {ROW(SW_COLUMN)};

static enum sw_status wording_list(struct sw_call *call)
{
    struct sw_message_text t;

    for (size_t i = 0; sw_message_text_at(sw_call_rules(call), i, &t); i++) {
        struct sw_str sample = t.text.n == 0 ? SW_STR("") : sample_of(call, t.name, t.text, false);

        SW_CALL_ROW(call, columns, ROW);
    }
    return SW_STATUS_OK;
}

static void put_sample(struct sw_call *call, const char *member, struct sw_str sample)
{
    sw_jw_map(&call->w, member);
    sw_jw_member(&call->w, "text", sample);
    sw_jw_member_int(&call->w, "characters", (int64_t)sw_utf8_length(sample));
    sw_jw_member_int(&call->w, "segments", (int64_t)sw_sms_segments(sw_utf8_length(sample)));
    sw_jw_end(&call->w);
}

/* Writes the member "problems": the reasons for which `wording set` would refuse the draft. */
static void put_problems(struct sw_call *call, const struct sw_message_text *t, struct sw_str draft)
{
    const struct sw_setting change = change_to(call, t, draft);
    const char *objection = gateway_objection(call, t, draft);
    struct sw_diag diag = {0};

    sw_setting_check(sw_call_rules(call), &change, &diag);
    sw_jw_list(&call->w, "problems");
    for (const struct sw_diagnostic *d = diag.first; d != NULL; d = d->next)
        sw_jw_str(&call->w, d->message);
    if (objection != NULL)
        sw_jw_cstr(&call->w, objection);
    sw_jw_end(&call->w);
    sw_diag_free(&diag);
}

static enum sw_status wording_show(struct sw_call *call)
{
    struct sw_message_text t;
    struct sw_str draft = sw_str_trim(sw_arg(call, "draft"));
    struct sw_str sample;

    if (!find_text(call, &t))
        return SW_STATUS_NOT_FOUND;
    if (draft.n == 0)
        draft = t.text;
    sample = sample_of(call, t.name, draft, false);
    sw_jw_member(&call->w, "title", t.title);
    sw_jw_member(&call->w, "wording", t.text);
    sw_jw_member(&call->w, "filed", filed_text(call, &t));
    put_sample(call, "sample", sample);
    put_sample(call, "longest", sample_of(call, t.name, draft, true));
    put_delivered(call, sample);
    put_problems(call, &t, draft);
    sw_placeholders_put(t.name, &call->w);
    sw_call_put_setting(call, SW_MESSAGES_FILE, sw_str(t.name));
    return SW_STATUS_OK;
}

static enum sw_status wording_set(struct sw_call *call)
{
    struct sw_str draft = sw_str_trim(sw_arg(call, "text"));
    struct sw_message_text t;
    struct sw_setting change;
    const char *objection;

    if (!find_text(call, &t))
        return SW_STATUS_NOT_FOUND;
    if ((draft.n == 0) != sw_arg_flag(call, "reset"))
        return sw_call_fail(call, SW_STATUS_BAD_ARGUMENTS, _("give either a text or --reset"));
    if (draft.n == 0)
        draft = filed_text(call, &t);
    objection = gateway_objection(call, &t, draft);
    if (objection != NULL)
        return sw_call_fail(call, SW_STATUS_INVALID, "%s", objection);
    change = change_to(call, &t, draft);
    change.version = sw_arg(call, "version");
    return sw_call_change_settings(
        call, &change, 1, sw_arena_printf(&call->arena, "修改短信：%.*s", SW_STR_ARG(t.title)));
}

#define NAME                                                                                       \
    {                                                                                              \
        "name", "NAME", N_("the text's name in `wording list`"), .is_required = true,              \
                                                                 .is_positional = true             \
    }

const struct sw_operation sw_wording_operations[] = {
    {
        .name = "wording list",
        .summary = N_("List the texts of all messages"),
        .example = "",
        .permission = SW_PERMISSION_TUNE,
        .handler = wording_list,
        SW_COLUMNS(columns),
    },
    {
        .name = "wording show",
        .summary = N_("Show a text with sample values, its length and its earlier versions"),
        .args = SW_ARGS(NAME, {"draft", "TEXT", N_("preview and check this wording instead"),
                               .type = SW_ARG_TEXT}),
        .example = "signature --draft 清岭县防返贫",
        .kind = SW_OP_DOCUMENT,
        .permission = SW_PERMISSION_TUNE,
        .handler = wording_show,
    },
    {
        .name = "wording set",
        .summary = N_("Change the text of a message, or the signature"),
        .details = N_("The change takes effect at once, and is kept in the database. If the same "
                      "entry is later changed in the rule folder, the folder takes precedence."),
        .args = SW_ARGS(NAME,
                        {"text", "TEXT", N_("the new wording, with its {{placeholders}}"),
                         .is_positional = true},
                        SW_ARG_SETTING_RESET, SW_ARG_SETTING_VERSION),
        .example = "signature 清岭县防返贫",
        .kind = SW_OP_COMMAND,
        .permission = SW_PERMISSION_TUNE,
        .handler = wording_set,
    },
    {0},
};
