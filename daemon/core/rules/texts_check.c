/* texts_check.c - the limits on a county's own wording of messages, and the texts as the workbench
 * shows them for editing.
 *
 * The list of texts and their placeholders follow from the key table in wording.c: a text may use
 * the placeholders of its default and of its help, and those of a case if it is about one. */
#include "base/i18n.h"
#include "base/utf8.h"
#include "settings_internal.h"
#include <shouwang/base/mem.h>

enum {
    SIGNATURE_MAX = 16, /* characters */
    MENU_MAX = 30,      /* characters */
    IDNO_DIGITS = 15,   /* the length of the shortest identity number */
    SEGMENT_CHARACTERS = SMS_TWO / 2
};

/* Every placeholder and its name in the workbench. `is_of_case` marks those that the engine fills
 * in for every text about one case (engine/notify/texts.c). */
static const struct {
    const char *name, *label;
    bool is_of_case;
} placeholders[] = {
    {"level", "等级", true},          {"place", "地点", true},        {"name", "户主", true},
    {"tail", "号码后四位", true},     {"cause", "原因", true},        {"deadline", "时限", true},
    {"case", "编号", true},           {"reply", "回复说明", true},    {"left", "剩余时间", true},
    {"state", "办理状态", true},      {"until", "截止日期", true},    {"owner", "责任人", true},
    {"count", "数量", true},          {"outcome", "办理结果", true},  {"cases", "各户", false},
    {"news", "消息种类", false},      {"question", "问题", false},    {"code", "验证码", false},
    {"who", "干部姓名", false},       {"answer", "答复", false},      {"why", "不受理原因", false},
    {"digit", "所回数字", false},     {"measure", "措施", false},     {"how", "办法", false},
    {"levels", "各级件数", false},    {"names", "人员", false},       {"rule", "规则", false},
    {"usual", "平常户数", false},     {"red", "最高级户数", false},   {"number", "序号", false},
    {"feed", "部门", false},          {"trouble", "异常情况", false}, {"part", "异常部位", false},
    {"application", "申报号", false},
};

/* ---- the texts ---------------------------------------------------------------------------- */

/* A text of messages.yaml. `key` is NULL if there is no such text. */
struct text {
    const struct sw_key *key;
    enum sw_template which;
};

static struct text text_of_key(const struct sw_key *key)
{
    const size_t first = offsetof(struct sw_ruleset, wording.text);
    const size_t index = (key->into - first) / sizeof(struct sw_str);

    if (key->kind != SW_KEY_TEXT || key->into < first || index >= TEXTS)
        return (struct text){NULL, TEXTS};
    return (struct text){key, (enum sw_template)index};
}

static struct text text_named(struct sw_str name)
{
    for (size_t i = 0; i < sw_messages_keys.n; i++) {
        if (sw_str_is(name, sw_messages_keys.key[i].name))
            return text_of_key(&sw_messages_keys.key[i]);
    }
    return (struct text){NULL, TEXTS};
}

/* Returns a key's help up to the remarks that follow a semicolon. */
static struct sw_str title_of(const struct sw_key *key)
{
    const char *help = _(key->help);
    const char *end = strstr(help, "；");

    return (struct sw_str){help, end != NULL ? (size_t)(end - help) : strcspn(help, ";")};
}

bool sw_message_text_at(const struct sw_ruleset *rs, size_t i, struct sw_message_text *out)
{
    for (size_t k = 0; k < sw_messages_keys.n; k++) {
        const struct text t = text_of_key(&sw_messages_keys.key[k]);

        if (t.key != NULL && i-- == 0) {
            *out = (struct sw_message_text){t.key->name, title_of(t.key), rs->wording.text[t.which],
                                            sw_str(t.key->usual)};
            return true;
        }
    }
    return false;
}

/* Checks whether the text is a fragment of other messages (the signature or the reply menu) and not
 * a message of its own. */
static bool is_part(struct text t)
{
    return t.which == TEXT_SIGNATURE || t.which == TEXT_REPLY;
}

static void put_sample(const struct sw_ruleset *rs, struct text t, struct sw_str draft,
                       bool is_longest, struct sw_buf *out)
{
    struct sw_ruleset trial = *rs;

    trial.wording.text[t.which] = draft;
    sw_text_sample_put(&trial, is_part(t) ? TEXT_ALERT : t.which, is_longest, out);
}

/* Checks whether the engine appends the county's `link` to the text (engine/notify/texts.c). */
static bool gets_link(struct text t)
{
    return t.which != TEXT_TEAM && t.which != TEXT_TEAM_OVER && t.which != TEXT_INTRODUCTION &&
           t.which != TEXT_LOGIN && t.which != TEXT_ALIVE &&
           (t.which < TEXT_APPLICATION_RECEIPT || t.which > TEXT_HELP_RECEIVED);
}

void sw_message_text_sample(const struct sw_ruleset *rs, const char *name, struct sw_str draft,
                            bool is_longest, struct sw_buf *out)
{
    const struct text t = text_named(sw_str(name));

    SW_ASSERT(t.key != NULL);
    put_sample(rs, t, draft, is_longest, out);
    if (rs->sending.link.n > 0 && gets_link(t))
        sw_buf_printf(out, " %.*s", SW_STR_ARG(rs->sending.link));
}

size_t sw_sms_segments(size_t characters)
{
    return characters <= SMS_CHARACTERS
               ? 1
               : (characters + SEGMENT_CHARACTERS - 1) / SEGMENT_CHARACTERS;
}

/* ---- placeholders ------------------------------------------------------------------------- */

static bool mentions(const char *text, const char *placeholder)
{
    char braced[32];

    snprintf(braced, sizeof(braced), "{{%s}}", placeholder);
    return text != NULL && strstr(text, braced) != NULL;
}

/* Returns the placeholders that the engine fills in for a text although the default text does not
 * use them. Returns NULL if those are all the placeholders of a case (`is_of_case`). */
static const char *unused_placeholders(struct text t)
{
    switch ((int)t.which) {
    case TEXT_TEAM:
    case TEXT_TEAM_OVER: return "{{news}}{{level}}{{cause}}{{count}}{{until}}";
    case TEXT_LEAD_OFFER:
    case TEXT_LEAD_DONE: return "{{tail}}{{case}}";
    case TEXT_CONFIRMATION_ASKED: return "{{count}}";
    case TEXT_MANY: return "{{reply}}";
    case TEXT_CLARIFY_MANY: return "";
    default: return mentions(t.key->usual, "case") ? NULL : "";
    }
}

/* Checks whether an informant can receive the text, as a question or in answer to a reply. */
static bool reaches_informants(struct text t)
{
    switch ((int)t.which) {
    case TEXT_QUESTION:
    case TEXT_QUESTIONS:
    case TEXT_AREA_QUESTION:
    case TEXT_NAMES:
    case TEXT_CONFIRMATION_ASKED:
    case TEXT_OVER:
    case TEXT_CLARIFY:
    case TEXT_WHO:
    case TEXT_WORDS:
    case TEXT_REFUSED:
    case TEXT_INTRODUCTION:
    case TEXT_SIGNATURE:
    case TEXT_REPLY: return true;
    default: return false;
    }
}

/* Checks whether the text may use placeholders[i]. The engine hides the cause from an informant
 * only if the default text has one. */
static bool may_use(struct text t, size_t i)
{
    const char *name = placeholders[i].name;
    const char *unused = unused_placeholders(t);

    if (mentions(t.key->usual, name) || mentions(t.key->help, name))
        return true;
    if (reaches_informants(t) && strcmp(name, "cause") == 0)
        return false;
    return unused == NULL ? placeholders[i].is_of_case : mentions(unused, name);
}

const char *sw_message_placeholder_at(const char *name, size_t n, const char **label)
{
    const struct text t = text_named(sw_str(name));

    for (size_t i = 0; t.key != NULL && i < SW_COUNTOF(placeholders); i++) {
        if (may_use(t, i) && n-- == 0) {
            *label = placeholders[i].label;
            return placeholders[i].name;
        }
    }
    return NULL;
}

/* ---- checks of every text ----------------------------------------------------------------- */

static void check_placeholder(struct text t, struct sw_str name, struct sw_place at,
                              struct sw_diag *diag)
{
    struct sw_buf allowed = {0};
    bool is_allowed = false;

    for (size_t i = 0; i < SW_COUNTOF(placeholders); i++) {
        if (!may_use(t, i))
            continue;
        is_allowed |= sw_str_is(name, placeholders[i].name);
        sw_buf_printf(&allowed, "%s{{%s}}", allowed.n > 0 ? " " : "", placeholders[i].name);
    }
    if (allowed.n == 0)
        sw_diag_add(diag, SW_ERROR, at, _("{{%.*s}}: this text can have no placeholders"),
                    SW_STR_ARG(name));
    else if (!is_allowed)
        sw_diag_add(diag, SW_ERROR, at, _("{{%.*s}} cannot be used in this text; it may have %s"),
                    SW_STR_ARG(name), allowed.p);
    sw_buf_free(&allowed);
}

static void check_placeholders(struct text t, struct sw_str text, struct sw_place at,
                               struct sw_diag *diag)
{
    static const char *const braces[] = {"{", "}", "｛", "｝"};

    while (text.n > 0) {
        const char *end =
            sw_str_starts(text, SW_STR("{{")) ? memmem(text.p, text.n, "}}", 2) : NULL;
        size_t n = end == NULL ? 1 : (size_t)(end - text.p) + 2;

        if (end != NULL)
            check_placeholder(t, sw_str_trim(sw_str_sub(text, 2, n - 4)), at, diag);
        for (size_t i = 0; end == NULL && i < SW_COUNTOF(braces); i++) {
            if (sw_str_starts(text, sw_str(braces[i]))) {
                sw_diag_add(diag, SW_ERROR, at,
                            _("a placeholder needs two half-width braces on each side"));
                return;
            }
        }
        text = sw_str_sub(text, n, text.n);
    }
}

/* Checks whether a text spells out an amount of money or an identity number. */
static bool has_private_number(struct sw_str text)
{
    size_t digits = 0;

    for (size_t at = 0; at < text.n && digits < IDNO_DIGITS;) {
        int32_t c = sw_utf8_next(text, &at);

        if (digits > 0 && (c == L'元' || c == L'块' || c == L'万'))
            return true;
        digits =
            (c >= '0' && c <= '9') || (c >= (int32_t)L'０' && c <= (int32_t)L'９') ? digits + 1 : 0;
    }
    return digits == IDNO_DIGITS;
}

static void check_text(struct text t, struct sw_str text, struct sw_place at, struct sw_diag *diag)
{
    static const char *const health[] = {"病", "残", "医", "药",   "癌",   "瘫",   "伤",   "患",
                                         "症", "诊", "疗", "住院", "手术", "健康", "身体", "失能"};

    check_placeholders(t, text, at, diag);
    if (has_private_number(text))
        sw_diag_add(diag, SW_ERROR, at, _("an SMS must not carry an amount or an identity number"));
    for (size_t i = 0; reaches_informants(t) && i < SW_COUNTOF(health); i++) {
        if (sw_str_has(text, health[i])) {
            sw_diag_add(diag, SW_ERROR, at,
                        _("informants get this text, so it must not speak of illness or "
                          "disability; take out \"%s\""),
                        health[i]);
            return;
        }
    }
}

void sw_message_texts_check(const struct sw_ruleset *rs, struct sw_diag *diag)
{
    const struct sw_yaml *root = sw_settings_of(rs, SW_MESSAGES_FILE);

    for (const struct sw_yaml *y = root == NULL ? NULL : root->first; y != NULL; y = y->next) {
        const struct text t = text_named(y->key);

        if (t.key != NULL)
            check_text(t, y->text, y->at, diag);
    }
}

/* ---- further checks of an edit in the workbench ------------------------------------------- */

/* Refuses a draft without a phrase that says which family is meant or how to answer. The meaning of
 * the reply digits is fixed in cases.yaml, so swapping them in a text would invert the answers. */
static void check_essentials(struct text t, struct sw_str now, struct sw_str draft,
                             struct sw_diag *diag)
{
    static const char *const essential[] = {
        "{{place}}",  "{{name}}",     "{{case}}",   "{{cases}}",    "{{reply}}",
        "{{code}}",   "{{question}}", "上报",       "1扛不住",      "3扛得住",
        "哪户扛不住", "1需帮",        "2已帮",      "3无风险",      "4未遇",
        "{{tail}}",   "手机号已改",   "登记了请假", "不再由您负责", "答复“{{answer}}”"};

    for (size_t i = 0; i < SW_COUNTOF(essential); i++) {
        if (sw_str_has(sw_str(t.key->usual), essential[i]) && sw_str_has(now, essential[i]) &&
            !sw_str_has(draft, essential[i]))
            sw_diag_add(diag, SW_ERROR, (struct sw_place){0},
                        _("keep \"%s\": the recipient needs it to understand or answer"),
                        essential[i]);
    }
}

static size_t longest_length(const struct sw_ruleset *rs, struct text t, struct sw_str text)
{
    struct sw_buf sample = {0};
    size_t n;

    put_sample(rs, t, text, true, &sample);
    n = sw_utf8_length(sw_buf_view(&sample));
    sw_buf_free(&sample);
    return n;
}

/* Refuses a draft that the engine might cut short, unless the present text is even longer. */
static void check_length(const struct sw_ruleset *rs, struct text t, struct sw_str draft,
                         struct sw_diag *diag)
{
    size_t n = is_part(t) ? sw_utf8_length(draft) : longest_length(rs, t, draft);
    size_t most = t.which == TEXT_SIGNATURE ? SIGNATURE_MAX : is_part(t) ? MENU_MAX : SMS_TWO;

    if (n > most && (is_part(t) || n > longest_length(rs, t, rs->wording.text[t.which])))
        sw_diag_add(diag, SW_ERROR, (struct sw_place){0},
                    _("this can come to %zu characters, but at most %zu fit; shorten it"), n, most);
}

static bool is_one_line(struct sw_str text)
{
    for (size_t i = 0; i < text.n; i++) {
        if ((unsigned char)text.p[i] < ' ')
            return false;
    }
    return sw_str_trim(text).n > 0;
}

void sw_text_check_edit(const struct sw_ruleset *rs, struct sw_str name, struct sw_str draft,
                        struct sw_diag *diag)
{
    const struct text t = text_named(name);

    if (t.key == NULL)
        return;
    if (!is_one_line(draft))
        sw_diag_add(diag, SW_ERROR, (struct sw_place){0}, _("write the text on one line"));
    if (sw_str_has(draft, "【") || sw_str_has(draft, "】"))
        sw_diag_add(diag, SW_ERROR, (struct sw_place){0},
                    _("leave out the black brackets: they are put around the signature"));
    check_text(t, draft, (struct sw_place){0}, diag);
    check_essentials(t, rs->wording.text[t.which], draft, diag);
    check_length(rs, t, draft, diag);
}
