/* texts_check.c - the limits on a county's own wording of the templates. */
#include "base/text/i18n.h"
#include "base/text/utf8.h"
#include "core/rules/rules_internal.h"
#include "core/rules/settings_internal.h"
#include "core/rules/workflow/workflow.h"

enum {
    SAMPLE_MAX = 201, /* characters with the longest names, or three SMS segments */
    IDNO_DIGITS = 15  /* the length of the shortest identity number */
};

/* ---- words of other rule files that become fields ----------------------------------------- */

static void check_field(struct sw_str owner, struct sw_str words, struct sw_diag *diag)
{
    if (sw_utf8_length(words) > SW_FIELD_CHARACTERS)
        sw_diag_add(diag, SW_WARNING, (struct sw_place){0},
                    _("%.*s: an SMS carries only %d characters of \"%.*s\"; shorten it"),
                    SW_STR_ARG(owner), SW_FIELD_CHARACTERS, SW_STR_ARG(words));
}

void sw_check_texts(const struct sw_ruleset *rs, struct sw_diag *diag)
{
    const struct sw_workflow *l = rs->workflow;

    for (size_t i = 0; i < rs->n_rules; i++) {
        check_field(rs->rule[i].name, rs->rule[i].sms, diag);
        check_field(rs->rule[i].name, rs->rule[i].question, diag);
    }
    for (size_t i = 0; i < l->n_states; i++)
        check_field(l->state[i].name, l->state[i].reply, diag);
    for (size_t i = 0; i < l->n_measures; i++)
        check_field(l->measure[i].name, l->measure[i].how, diag);
}

/* ---- checks of every wording -------------------------------------------------------------- */

/* Appends the fields of a wording, as in "{{place}} {{name}}". */
static void put_fields(struct sw_str wording, struct sw_buf *out)
{
    struct sw_str fixed, field;

    while (sw_wording_next(&wording, &fixed, &field))
        sw_buf_printf(out, "%s{{%.*s}}", out->n > 0 ? " " : "", SW_STR_ARG(field));
}

/* Checks that an SMS has the fields of its template in their order, since some providers number
 * them. A text for chat groups may have any of the fields of `team`. */
static void check_fields(enum sw_template which, struct sw_str text, struct sw_place at,
                         struct sw_diag *diag)
{
    struct sw_buf wanted = {0}, given = {0};
    struct sw_str rest, field;
    bool is_good = true;

    put_fields(sw_str(sw_text_key(which < TEXT_TEAM ? which : TEXT_TEAM)->usual), &wanted);
    put_fields(text, &given);
    for (rest = sw_buf_view(&given); given.n > 0 && sw_str_split(&rest, ' ', &field);)
        is_good &= sw_text_has(sw_buf_view(&wanted), field);
    if (wanted.n == 0 && given.n > 0)
        sw_diag_add(diag, SW_ERROR, at, _("this text can have no fields"));
    else if (which < TEXT_TEAM && !sw_str_eq(sw_buf_view(&given), sw_buf_view(&wanted)))
        sw_diag_add(diag, SW_ERROR, at, _("this text needs these fields, in this order: %s"),
                    wanted.p);
    else if (!is_good)
        sw_diag_add(diag, SW_ERROR, at, _("this text may have only these fields: %s"), wanted.p);
    sw_buf_free(&wanted);
    sw_buf_free(&given);
}

/* Checks the words between the fields. */
static void check_fixed_words(enum sw_template which, struct sw_str text, struct sw_place at,
                              struct sw_diag *diag)
{
    static const char *const braces[] = {"{", "}", "｛", "｝"};
    bool has_brace = false, has_gap = false, has_field = true;
    struct sw_str fixed, field;

    if (which < TEXT_TEAM && (sw_str_has(text, "://") || sw_str_has(text, "www.")))
        sw_diag_add(diag, SW_ERROR, at, _("carriers block an SMS with a link"));
    for (size_t n = 0; has_field; n++) {
        has_field = sw_wording_next(&text, &fixed, &field);
        has_gap |= has_field && n > 0 && sw_str_trim(fixed).n == 0;
        for (size_t i = 0; i < SW_COUNTOF(braces); i++)
            has_brace |= sw_str_has(fixed, braces[i]);
    }
    if (has_brace)
        sw_diag_add(diag, SW_ERROR, at,
                    _("a placeholder needs two half-width braces on each side"));
    if (has_gap && which < TEXT_TEAM)
        sw_diag_add(diag, SW_ERROR, at, _("SMS providers want fixed words between any two fields"));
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

static void check_text(enum sw_template which, struct sw_str text, struct sw_place at,
                       struct sw_diag *diag)
{
    static const char *const health[] = {"病", "残", "医", "药",   "癌",   "瘫",   "伤",   "患",
                                         "症", "诊", "疗", "住院", "手术", "健康", "身体", "失能"};
    const bool reaches_informants = which <= TEXT_INTRODUCTION || which == TEXT_RECEIPT ||
                                    which == TEXT_AGAIN ||
                                    (which >= TEXT_QUESTION1 && which <= TEXT_VILLAGE);

    check_fixed_words(which, text, at, diag);
    check_fields(which, text, at, diag);
    if (has_private_number(text))
        sw_diag_add(diag, SW_ERROR, at, _("an SMS must not carry an amount or an identity number"));
    for (size_t i = 0; reaches_informants && i < SW_COUNTOF(health); i++) {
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
        if (sw_text_named(y->key) != TEXTS)
            check_text(sw_text_named(y->key), y->text, y->at, diag);
    }
}

/* ---- further checks of an edit in the workbench ------------------------------------------- */

/* Refuses a draft without a phrase that says how to answer. The meaning of the reply digits is
 * fixed in cases.yaml, so swapping them in a text would invert the answers. */
static void check_essentials(struct sw_str now, struct sw_str draft, struct sw_diag *diag)
{
    static const char *const essential[] = {
        "需帮回“{{case}} 1”", "已帮2",   "无风险3", "未遇4", "不清楚0", "没有回3",
        "{{case}} 5",         "{{case}}"};

    for (size_t i = 0; i < SW_COUNTOF(essential); i++) {
        if (sw_str_has(now, essential[i]) && !sw_str_has(draft, essential[i]))
            sw_diag_add(diag, SW_ERROR, (struct sw_place){0},
                        _("keep \"%s\": the recipient needs it to understand or answer"),
                        essential[i]);
    }
}

static void check_length(const struct sw_ruleset *rs, enum sw_template which, struct sw_str draft,
                         struct sw_diag *diag)
{
    const size_t most = which == TEXT_SIGNATURE ? SW_SIGNATURE_MAX : SAMPLE_MAX;
    struct sw_buf sample = {0};
    size_t n;

    sw_message_text_sample(rs, sw_text_key(which)->name, draft, true, &sample);
    n = sw_utf8_length(which == TEXT_SIGNATURE ? draft : sw_buf_view(&sample));
    sw_buf_free(&sample);
    if (n > most)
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
    const enum sw_template which = sw_text_named(name);

    if (which == TEXTS)
        return;
    if (!is_one_line(draft))
        sw_diag_add(diag, SW_ERROR, (struct sw_place){0}, _("write the text on one line"));
    if (sw_str_has(draft, "【") || sw_str_has(draft, "】"))
        sw_diag_add(diag, SW_ERROR, (struct sw_place){0},
                    _("leave out the black brackets: they are put around the signature"));
    check_text(which, draft, (struct sw_place){0}, diag);
    check_essentials(rs->wording.text[which], draft, diag);
    check_length(rs, which, draft, diag);
}
