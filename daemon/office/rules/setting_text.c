/* setting_text.c - the texts of messages as settings, with samples of how they arrive. */
#include "api/daemon.h"
#include "base/text/utf8.h"
#include "core/engine/state/signature.h"
#include "core/rules/rules.h"
#include "office/rules/rules_internal.h"

/* Returns the signature that texts have now. */
static struct sw_str signature_of(struct sw_call *call)
{
    return sw_sms_signature(sw_call_engine(call), &call->arena);
}

/* Returns a sample SMS in which the text is `draft`; see sw_message_text_sample(). */
static struct sw_str sample_of(const struct sw_named_setting *s, struct sw_str draft,
                               bool is_longest)
{
    struct sw_ruleset rules = *sw_call_rules(s->call);
    struct sw_buf out = {0};

    rules.wording.text[TEXT_SIGNATURE] = signature_of(s->call);
    sw_message_text_sample(&rules, s->key.p, draft, is_longest, &out);
    return sw_buf_move(&out, &s->call->arena);
}

#define SAMPLE(FIELD, FIELD_IF)                                                                    \
    FIELD("text", TEXT, text, "示例", "SAMPLE")                                                    \
    FIELD("character_count", INTEGER, sw_utf8_length(text), "字数", "LENGTH")                      \
    FIELD("segment_count", INTEGER, sw_sms_segments(sw_utf8_length(text)), NULL)                   \
    FIELD_IF(!is_brief, "longest_character_count", INTEGER, longest, NULL)                         \
    FIELD_IF(!is_brief, "longest_segment_count", INTEGER, sw_sms_segments(longest), NULL)

const struct sw_result_type sw_sample_sms_type = {"SampleSms", SW_FIELDS(SAMPLE)};

void sw_sample_sms_put(const struct sw_result *out, const struct sw_named_setting *s,
                       struct sw_str draft, bool is_brief)
{
    struct sw_str text = draft.n == 0 ? SW_STR("") : sample_of(s, draft, false);
    size_t longest = is_brief ? 0 : sw_utf8_length(sample_of(s, draft, true));

    SW_PUT_FIELDS(out, SAMPLE);
}

static bool describe(struct sw_named_setting *s)
{
    struct sw_message_text t;

    if (!sw_message_text_at(sw_call_rules(s->call), s->index, &t))
        return false;
    s->key = sw_str(t.name);
    s->title = t.title;
    s->built_in =
        s->index == TEXT_SIGNATURE && sw_str_eq(t.text, t.usual) ? signature_of(s->call) : t.usual;
    return true;
}

/* Refuses to reword a template whose approved wording a provider holds, since people would go on
 * getting that one while the records showed the new one. */
static void check(const struct sw_named_setting *s, const struct sw_yaml *value,
                  struct sw_diag *diag)
{
    const struct sw_gateways *all = s->call->api->gateways;

    for (size_t i = 0; i < sw_gateways_count(all) && diag->errors == 0; i++) {
        if (sw_gateway_template_id(sw_gateway_at(all, i), s->key).n > 0)
            sw_diag_add(diag, SW_ERROR, value->at,
                        _("the SMS provider sends its own copy of this wording: have it approve "
                          "the new one, and have the technician change both id and wording"));
    }
}

static const char *placeholder_at(const struct sw_named_setting *s, size_t n, const char **label)
{
    return sw_message_placeholder_at(s->key.p, n, label);
}

const struct sw_setting_kind sw_text_settings = {
    .name = "text",
    .label = "短信",
    .file = SW_MESSAGES_FILE,
    .is_text = true,
    .describe = describe,
    .check = check,
    .placeholder_at = placeholder_at,
};
