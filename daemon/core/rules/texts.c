/* texts.c - fills in message templates. Also renders every template with long sample values, so
 * that authors can check its length. */
#include "base/i18n.h"
#include "base/utf8.h"
#include "core/rules/rules_internal.h"
#include "core/rules/term.h"
#include "settings_internal.h"

/* ---- filling in templates ----------------------------------------------------------------- */

/* Appends the value that `pairs` gives for the placeholder `name` of a message template, or nothing
 * if there is none. If two pairs have that name, the later one is used. */
static void put_pair(struct sw_buf *out, struct sw_str name, const struct sw_pair *pairs, size_t n)
{
    while (n > 0 && (pairs[n - 1].name == NULL || !sw_str_is(name, pairs[n - 1].name)))
        n--;
    if (n > 0)
        sw_buf_str(out, pairs[n - 1].value);
}

/* Appends the signature and the message template `wording`, with each {{name}} replaced by its
 * value from `pairs`. Substituted values are not scanned again, so braces inside a value remain
 * plain text. */
void sw_wording_put(const struct sw_wording *w, struct sw_str wording, const struct sw_pair *pairs,
                    size_t n, struct sw_buf *out)
{
    sw_buf_printf(out, "【%.*s】", SW_STR_ARG(w->text[TEXT_SIGNATURE]));
    for (size_t at = 0; at < wording.n;) {
        struct sw_str rest = sw_str_sub(wording, at, wording.n);
        const char *end =
            sw_str_starts(rest, SW_STR("{{")) ? memmem(rest.p, rest.n, "}}", 2) : NULL;

        if (end == NULL) {
            sw_buf_char(out, rest.p[0]);
            at++;
            continue;
        }
        put_pair(out, sw_str_trim(sw_str_sub(rest, 2, (size_t)(end - rest.p) - 2)), pairs, n);
        at += (size_t)(end - rest.p) + 2;
    }
}

/* ---- samples with long names -------------------------------------------------------------- */

/* Unusually long names of a township, a village and a family in Xinjiang. They are filled into
 * message templates to check how long an SMS can become. */
#define TOWN    "科克亚尔柯尔克孜族乡"
#define VILLAGE "库木艾日克村"
#define FAMILY  "十二组阿卜杜拉·买买提"

static void put_reworded(const struct sw_ruleset *rs, enum sw_template text,
                         const struct sw_pair *pairs, size_t n, struct sw_buf *out)
{
    const size_t before = out->n;

    sw_wording_put(&rs->wording, rs->wording.text[text], pairs, n, out);
    sw_reword(rs, out, before);
}

static void keep_longer(struct sw_str *longest, struct sw_str text)
{
    if (sw_utf8_length(text) > sw_utf8_length(*longest))
        *longest = text;
}

/* The longest texts in the county's rule files that can be inserted into an SMS template, such as
 * the longest label of a level. They are used to check how long a message can become. */
struct longest {
    struct sw_str level, deadline, cause, question, rule, measure, how;
    /* the workflow state whose label and menu of reply digits are longest together */
    const struct sw_workflow_state *state;
};

/* Returns the workflow state whose label and menu of reply digits are longest together. If `asks`,
 * considers only states that ask the case's owner to act. */
static const struct sw_workflow_state *longest_state(const struct sw_workflow *l, bool asks)
{
    const struct sw_workflow_state *longest = &l->state[l->start];
    size_t most = 0;

    for (size_t i = 0; i < l->n_states; i++) {
        const struct sw_workflow_state *s = &l->state[i];
        size_t n = sw_utf8_length(s->label) + sw_utf8_length(s->reply);

        if (s->reply.n > 0 && n > most && (s->asks || !asks)) {
            longest = s;
            most = n;
        }
    }
    return longest;
}

static bool is_of_area(enum sw_template text)
{
    return (text >= TEXT_AREA_ALERT && text <= TEXT_AREA_ASK) || text == TEXT_AREA_WHO ||
           text == TEXT_AREA_QUESTION || text == TEXT_AREA_ALERT_QUESTION || text == TEXT_AREA_OVER;
}

static struct longest find_longest(const struct sw_ruleset *rs, enum sw_template text)
{
    const struct sw_workflow *workflow = rs->workflow;
    struct longest l = {.state =
                            longest_state(workflow, text == TEXT_ASK || text == TEXT_AREA_ASK)};

    for (size_t i = 1; i <= rs->n_levels; i++) {
        keep_longer(&l.level, rs->level[i].label);
        keep_longer(&l.deadline, rs->wording.deadline[i].text);
    }
    for (size_t i = 0; i < workflow->n_measures; i++) {
        const struct sw_workflow_measure *m = &workflow->measure[i];

        if (sw_utf8_length(m->label) + sw_utf8_length(m->how) >
            sw_utf8_length(l.measure) + sw_utf8_length(l.how)) {
            l.measure = m->label;
            l.how = m->how;
        }
    }
    for (size_t i = 0; i < rs->n_rules; i++) {
        if (sw_rule_is_claim(&rs->rule[i]))
            continue;
        keep_longer(&l.rule, rs->rule[i].label);
        keep_longer(&l.question, rs->rule[i].question);
        if ((rs->rule[i].subject != OF_HOUSEHOLD) == is_of_area(text))
            keep_longer(&l.cause, rs->rule[i].sms);
    }
    return l;
}

/* Replaces the longest cause, question and level by ones that a real text of this kind could have.
 */
static void use_ordinary_cause(const struct sw_ruleset *rs, enum sw_template text,
                               struct longest *l)
{
    if (!is_of_area(text))
        l->cause = sw_str(text == TEXT_EMERGENCY ? "房屋倒塌" : "因灾");
    if (text != TEXT_AREA_QUESTION && text != TEXT_AREA_ALERT_QUESTION)
        return;
    for (const struct sw_rule *r = rs->rule; r < SW_ARRAY_END(rs->rule, rs->n_rules); r++) {
        if (r->question.n > 0 && r->hard > 1) {
            l->cause = r->sms;
            l->question = r->question;
            l->level = rs->level[r->hard].label;
            l->deadline = rs->wording.deadline[r->hard].text;
            return;
        }
    }
}

/* Returns a sample list of cases for the placeholder {{cases}} of the SMS template `text`, in the
 * format that real messages of that kind use. */
static struct sw_str some_cases(enum sw_template text)
{
    switch ((int)text) {
    case TEXT_OWNERS_MISSING: return SW_STR("3");
    case TEXT_OVERDUE:
        return SW_STR("红色" VILLAGE FAMILY "因病12345(阿卜杜热合曼,已超时限26小时)等");
    case TEXT_REMINDERS: return SW_STR(VILLAGE FAMILY "12345、二组吐尔逊12346");
    case TEXT_MANY: return SW_STR(FAMILY "12345、二组吐尔逊12346");
    case TEXT_WEEKLY:
        return SW_STR(VILLAGE FAMILY
                      "12345(11月23日前)、二组吐尔逊0482913(走访,1需帮3无风险4未遇)等");
    case TEXT_ENDED: return SW_STR("无风险:" VILLAGE FAMILY "12345、二组吐尔逊12346");
    case TEXT_ADVISORY: return SW_STR(FAMILY "看病花销大12345、二组吐尔逊没了工作12346");
    case TEXT_QUESTIONS: return SW_STR(FAMILY "12345、二组吐尔逊12346、三组艾力12347");
    case TEXT_CONFIRMATION_ASKED: return SW_STR(FAMILY "12345扛不住、二组吐尔逊12346扛得住");
    case TEXT_CONFIRMATION_MANY: return SW_STR(FAMILY "12345属实待帮扶、二组吐尔逊12346未遇到人");
    default: return SW_STR(VILLAGE FAMILY "因病12345、二组吐尔逊因学12346");
    }
}

/* Replaces the long names in `out`, from byte `at` on, by ordinary ones. None of these is longer
 * than the name that it replaces. */
static void use_ordinary_names(struct sw_buf *out, size_t at)
{
    static const char *const names[][2] = {{TOWN, "大溪镇"},       {VILLAGE, "石桥村"},
                                           {FAMILY, "三组张大山"}, {"阿卜杜热合曼", "王建国"},
                                           {"吐尔逊", "李秀英"},   {"买买提", "赵明远"},
                                           {"艾力", "刘芳"}};
    size_t n = at;

    while (at < out->n) {
        struct sw_str rest = sw_str_sub(sw_buf_view(out), at, out->n);
        size_t i = 0;

        while (i < SW_COUNTOF(names) && !sw_str_starts(rest, sw_str(names[i][0])))
            i++;
        if (i == SW_COUNTOF(names)) {
            out->p[n++] = out->p[at++];
            continue;
        }
        memcpy(out->p + n, names[i][1], strlen(names[i][1]));
        n += strlen(names[i][1]);
        at += strlen(names[i][0]);
    }
    out->n = n;
}

static struct sw_str reply_hint(const struct sw_ruleset *rs, enum sw_template text,
                                const struct sw_workflow_state *state)
{
    return sw_str_has(rs->wording.text[text], "{{state}}") ? state->reply
                                                           : rs->wording.text[TEXT_REPLY];
}

/* Appends a template filled in with sample values. If the result exceeds one SMS, the township's
 * name is dropped, as it is in real messages. */
void sw_text_sample_put(const struct sw_ruleset *rs, enum sw_template text, bool is_longest,
                        struct sw_buf *out)
{
    static const char *const place[] = {TOWN VILLAGE, VILLAGE};
    struct longest l = find_longest(rs, text);
    const struct sw_workflow_move *not_true = &rs->workflow->move[rs->workflow->start][ON_NOT_TRUE];
    size_t before = out->n;
    bool fits = false;

    if (!is_longest)
        use_ordinary_cause(rs, text, &l);
    for (size_t i = 0; i < SW_COUNTOF(place) && !fits; i++) {
        const struct sw_pair pairs[] = {
            {"level", l.level},
            {"place", sw_str(place[i])},
            {"name", SW_STR(FAMILY)},
            {"news", SW_STR("新情况")},
            {"tail", SW_STR("0043")},
            {"cause", text == TEXT_QUESTION ? SW_STR("遇到难处") : l.cause},
            {"question", l.question},
            {"deadline", l.deadline},
            {"case", SW_STR("12345")},
            {"reply", reply_hint(rs, text, l.state)},
            {"left", SW_STR("已超时限18个工作小时")},
            {"state", l.state->label},
            {"until", SW_STR("12月31日前")},
            {"count", SW_STR("2")},
            {"code", SW_STR("123456")},
            {"application", SW_STR("1234")},
            {"outcome", rs->workflow->outcome[not_true->outcome].label},
            {"owner", SW_STR("阿卜杜热合曼")},
            {"who", SW_STR("阿卜杜热合曼")},
            {"answer", SW_STR("属实需帮扶")},
            {"why", SW_STR("风险还没有消除（橙色）")},
            {"digit", SW_STR("6")},
            {"measure", l.measure},
            {"how", l.how},
            {"cases", some_cases(text)},
            {"levels", SW_STR("红色1件、橙色1件")},
            {"names", SW_STR("阿卜杜热合曼、买买提")},
            {"rule", l.rule},
            {"usual", SW_STR("12")},
            {"red", SW_STR("12")},
            {"number", SW_STR("12")},
            {"feed", SW_STR("县医疗保障局")},
            {"part", SW_STR("县医疗保障局的令牌或证书")},
            {"trouble", SW_STR("应有的医疗费结算已晚3天")},
        };

        out->n = before;
        put_reworded(rs, text, pairs, SW_COUNTOF(pairs), out);
        if (!is_longest)
            use_ordinary_names(out, before);
        fits = sw_utf8_length(sw_str_sub(sw_buf_view(out), before, out->n)) <= SMS_CHARACTERS;
    }
}

static size_t characters(const struct sw_ruleset *rs, enum sw_template text)
{
    struct sw_buf out = {0};
    size_t n;

    sw_text_sample_put(rs, text, true, &out);
    n = sw_utf8_length(sw_buf_view(&out));
    sw_buf_free(&out);
    return n;
}

void sw_ruleset_texts_put(const struct sw_ruleset *rs, struct sw_buf *out)
{
    const struct sw_key *key;
    enum sw_template text;

    for (size_t i = 0; (key = sw_text_key(i, &text)) != NULL; i++) {
        size_t n = characters(rs, text);

        if (rs->wording.text[text].n == 0)
            continue;
        sw_buf_printf(out, "%s  %s（%zu字%s）\n    ", key->name, _(key->help), n,
                      n > SMS_CHARACTERS ? "，分两条" : "");
        sw_text_sample_put(rs, text, true, out);
        sw_buf_char(out, '\n');
    }
}

/* Warns about each template in messages.yaml that needs more than two SMS when filled in with long
 * names. Such a message is sent in full but is unlikely to be read. */
void sw_check_texts(const struct sw_ruleset *rs, const struct sw_yaml *root, struct sw_diag *diag)
{
    const struct sw_key *key;
    enum sw_template text;

    for (size_t i = 0; (key = sw_text_key(i, &text)) != NULL; i++) {
        const struct sw_yaml *y = root == NULL ? NULL : sw_yaml_get(root, key->name);
        size_t n = y == NULL ? 0 : characters(rs, text);

        if (n > SMS_TWO)
            sw_diag_add(diag, SW_WARNING, y->at,
                        _("%s: %zu characters with long names, and two text messages hold %d; "
                          "`shouwang rules export texts` shows it filled in"),
                        key->name, n, SMS_TWO);
    }
}
