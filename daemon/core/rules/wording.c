/* wording.c - the key table of messages.yaml, with the default text of every message template.
 *
 * The templates define the personal data that an SMS may contain: the place, the family's village
 * group and head, a class of cause, a deadline and the case number. An SMS never contains an
 * amount, diagnosis or identity number. A message to a chat group does not say which family is
 * meant. */
#include "base/i18n.h"
#include "core/rules/rules_internal.h"
#include "core/rules/term.h"

#define TEXT(which, words)                                                                         \
    SW_TEXT, SW_INTO(sw_ruleset, wording.text[TEXT_##which]), .usual = (words)

static const char *const confirmations[] = {[CONFIRMATIONS_ALL] = "all",
                                            [CONFIRMATIONS_ANSWERS] = "answers",
                                            [CONFIRMATIONS_NONE] = "none",
                                            NULL};

static const char *const names[] = {[NAMES_FULL] = "full", [NAMES_MASKED] = "masked", NULL};

static const char *const terms[] = {SW_USUAL_TERM, "防止返贫致贫对象", NULL};

static const struct sw_key messages_file[] = {
    {"signature", N_("the sender's name, placed in front of every SMS"),
     TEXT(SIGNATURE, "守望防返贫")},
    {"names_in_sms", N_("full: village group and full name; masked: the surname, and then `link`"),
     SW_WORD(names), SW_INTO(sw_ruleset, sending.names), .usual = "full"},
    {"term", N_("the county's name for monitored households on pages, forms and reports"),
     SW_WORD(terms), SW_INTO(sw_ruleset, sending.term), .usual = SW_USUAL_TERM},
    {"link", N_("the address of the cadres' page, which then follows every SMS"), SW_TEXT,
     SW_INTO(sw_ruleset, sending.link)},
    {"introduction", N_("goes ahead of the first SMS to a phone; left out, there is none"), SW_TEXT,
     SW_INTO(sw_ruleset, wording.text[TEXT_INTRODUCTION]), .usual = ""},
    {"alert", N_("a new alert"),
     TEXT(ALERT,
          "{{level}}预警:{{place}}{{name}}{{cause}},请{{deadline}}入户。编号{{case}},{{reply}}")},
    {"rise", N_("a case that rose to a higher level"),
     TEXT(RISE,
          "升为{{level}}:{{place}}{{name}}{{cause}},请{{deadline}}入户。编号{{case}},{{reply}}")},
    {"cause", N_("a new cause at the same level"),
     TEXT(CAUSE, "新情况({{level}}):{{place}}{{name}}{{cause}}。编号{{case}},{{reply}}")},
    {"withdrawn", N_("the causes of the alert were retracted"),
     TEXT(WITHDRAWN, "更正:编号{{case}},{{place}}{{name}}的预警原因已不成立,不必再为此入户。")},
    {"corrected", N_("a cause or level was sent in error, but other causes remain"),
     TEXT(CORRECTED,
          "更正:编号{{case}},{{place}}{{name}}应为{{level}}:{{cause}},请{{until}}办理。")},
    {"remind", N_("reminds the owner of an unanswered case; {{left}}: the time remaining"),
     TEXT(REMIND, "催办({{level}}):{{place}}{{name}}{{cause}},{{left}}。编号{{case}},{{reply}}")},
    {"escalate", N_("escalates an unanswered case to the team of the next higher area"),
     TEXT(ESCALATE, "督办:请督促{{owner}},{{place}}{{name}}{{cause}}({{level}}){{left}}。编号{{"
                    "case}},{{reply}}")},
    {"area_alert", N_("a new alert about an area; {{count}}: households to check"),
     TEXT(AREA_ALERT, "{{level}}预警:{{place}}{{cause}},涉及{{count}}户,请{{deadline}}"
                      "核实处置。编号{{case}},{{reply}}")},
    {"area_rise", N_("an area case that rose to a higher level"),
     TEXT(AREA_RISE, "升为{{level}}:{{place}}{{cause}},涉及{{count}}户,请{{deadline}}"
                     "核实处置。编号{{case}},{{reply}}")},
    {"area_cause", N_("a new cause in an area case"),
     TEXT(AREA_CAUSE,
          "新情况({{level}}):{{place}}{{cause}},涉及{{count}}户。编号{{case}},{{reply}}")},
    {"area_withdrawn", N_("the causes of an area case were retracted"),
     TEXT(AREA_WITHDRAWN, "更正:编号{{case}},{{place}}的预警原因已不成立,不必再为此核实。")},
    {"area_corrected", N_("like `corrected`, for an area case"),
     TEXT(AREA_CORRECTED, "更正:编号{{case}},{{place}}应为{{level}}:{{cause}},请{{until}}办理。")},
    {"area_remind", N_("like `remind`, for an area case"),
     TEXT(AREA_REMIND,
          "催办({{level}}):{{place}}{{cause}},涉及{{count}}户,{{left}}。编号{{case}},{{reply}}")},
    {"area_escalate", N_("like `escalate`, for an area case"),
     TEXT(AREA_ESCALATE,
          "督办:请督促{{owner}},{{place}}{{cause}}({{level}}){{left}}。编号{{case}},{{reply}}")},
    {"copy", N_("a copy of an alert, for a recipient who need not answer"),
     TEXT(COPY,
          "抄送({{level}}):{{place}}{{name}}{{cause}},已请责任人{{deadline}}核实。编号{{case}}")},
    {"area_copy", N_("like `copy`, for an area case"),
     TEXT(AREA_COPY, "抄送({{level}}):{{place}}{{cause}},涉及{{count}}户,已请责任人{{deadline}}"
                     "核实。编号{{case}}")},
    {"handover", N_("a case was handed over to the recipient"),
     TEXT(HANDOVER,
          "转您负责({{level}}):{{place}}{{name}}{{cause}},{{until}}办理。编号{{case}},{{reply}}")},
    {"area_handover", N_("like `handover`, for an area case"),
     TEXT(AREA_HANDOVER, "转您负责({{level}}):{{place}}{{cause}},涉及{{count}}户,{{until}}"
                         "办理。编号{{case}},{{reply}}")},
    {"handover_many",
     N_("several cases were handed over at once; {{count}}, {{cases}}: their numbers"),
     TEXT(HANDOVER_MANY,
          "{{count}}件在办预警转由您负责,最急的{{until}}办:{{cases}}。请核实,回编号加数字")},
    {"owners_missing",
     N_("households without a cadre; {{count}}, {{cases}}: open cases without an owner"),
     TEXT(OWNERS_MISSING,
          "责任人缺位:{{count}}户没有帮扶责任人,{{cases}}件在办预警无人负责,请尽快明确。")},
    {"phone_replaced", N_("to a number that was replaced; {{who}}, {{tail}}: end of the new one"),
     TEXT(PHONE_REPLACED,
          "{{who}}登记的手机号已改为尾号{{tail}}的号码。如果不是本人要求的,请马上联系县专班。")},
    {"leave_entered", N_("to a cadre whose leave another person entered; {{who}}, {{until}}"),
     TEXT(LEAVE_ENTERED,
          "{{who}}为您登记了请假,到{{until}}为止,其间的事由别人办。如有不对,请马上联系县专班。")},
    {"case_taken", N_("to the former owner of a serious case; {{who}} made the change"),
     TEXT(CASE_TAKEN, "编号{{case}}{{place}}的{{level}}预警,经{{who}}改动,"
                      "不再由您负责。如有不对请联系县专班。")},
    {"check_answer", N_("asks to check another person's answer; {{who}}, {{answer}}"),
     TEXT(CHECK_ANSWER, "编号{{case}}{{place}}的{{level}}预警,{{who}}答复“{{answer}}”,"
                        "请核实。回编号加1需帮2已帮")},
    {"alive", N_("the weekly sign of life; {{count}}: open cases, {{trouble}}: the condition"),
     TEXT(ALIVE, "防返贫预警每周报平安：{{trouble}}，在办{{count}}件。"
                 "哪一周收不到，请联系管理员。无需回复")},
    {"drill", SW_REMOVED(N_("the weekly text `alive` tests the channels"))},
    {"question", N_("asks an informant whether a household can cope"),
     TEXT(QUESTION,
          "{{place}}{{name}}近来{{cause}},家里扛得住吗?回1扛不住,3扛得住,0说不准。编号{{case}}")},
    {"area_question", N_("asks residents to name the affected households in an area; {{question}}"),
     TEXT(AREA_QUESTION, "{{place}}{{cause}}。{{question}}请回户主姓名,没有回3。编号{{case}}")},
    {"area_alert_question", N_("an alert about an area that asks the team to name households"),
     TEXT(AREA_ALERT_QUESTION, "{{level}}预警:{{place}}{{cause}},请{{deadline}}核实。{{question}}"
                               "回户主姓名,没有回32。编号{{case}}")},
    {"advisory", N_("to cadre and team: the yellow cases that informants are being asked about"),
     TEXT(
         ADVISORY,
         "{{level}}预警:{{place}}{{cases}}。正在问村里,要入户另行通知;已去过的回编号加1需帮2已帮")},
    {"questions", N_("asks an informant about several households; {{cases}}"),
     TEXT(QUESTIONS, "{{place}}哪户扛不住?{{cases}}。回编号加1扛不住,3扛得住,都扛得住回都3")},
    {"names", N_("a name in the reply matches no household or several; {{count}} were found"),
     TEXT(NAMES, "已记{{count}}户。有的名字重名或没查到,请回他家另一个人的姓名,"
                 "或户号加后四位。编号{{case}}")},
    {"visit", N_("an alert after {{count}} informants said that the household cannot cope"),
     TEXT(VISIT, "{{level}}预警:{{place}}{{name}}{{cause}},{{count}}人说扛不住,{{deadline}}"
                 "入户。编号{{case}},回1需帮2已帮3无风险4未遇")},
    {"over", N_("the risk ended before a visit"),
     TEXT(OVER, "{{place}}{{name}}的困难已过去,不用再管。编号{{case}}")},
    {"area_over", N_("like `over`, for an area case"),
     TEXT(AREA_OVER, "{{place}}{{cause}}已过去,不用再管。编号{{case}}")},
    {"team", N_("to a team's group chat, without personal names; {{news}}: alert, reminder …"),
     TEXT(TEAM,
          "{{news}}({{level}}):{{place}}{{cause}},涉及{{count}}户,请{{until}}办理。编号{{case}}")},
    {"team_over", N_("to a team's group chat: the alert was retracted or has ended"),
     TEXT(TEAM_OVER, "{{place}}编号{{case}}的预警已解除,不用再管。")},
    {"many", N_("several cases of one cause in one place; {{count}}, {{cases}}"),
     TEXT(
         MANY,
         "{{level}}预警{{count}}户:{{place}}{{cause}},请{{deadline}}入户:{{cases}}。回编号加数字")},
    {"reminders", N_("several reminders in one text"),
     TEXT(REMINDERS, "催办{{count}}件,最急的{{left}}:{{cases}}。回编号加数字")},
    {"digest",
     N_("several messages in one, on a busy day or after an outage; {{count}}, {{cases}}"),
     TEXT(DIGEST, "待办汇总{{count}}件,最急的{{until}}办:{{cases}}。请核实,回编号加数字")},
    {"weekly", N_("the weekly text about the families to see; {{count}}, {{cases}}"),
     TEXT(WEEKLY, "本周{{count}}户要看:{{cases}}。有编号的回编号加数字")},
    {"ended", N_("to everybody who was alerted: these cases have ended; {{count}}, {{cases}}"),
     TEXT(ENDED, "预警了结{{count}}件,{{cases}}。有异议请找乡镇。")},
    {"overdue",
     N_("a supervisor's daily digest of overdue cases; {{count}}, {{levels}}, {{cases}}"),
     TEXT(OVERDUE, "督办汇总:{{count}}件超时未办({{levels}})。最急:{{cases}}。请督促办理")},
    {"storm_alert",
     N_("a rule gives far more alerts than usual; {{rule}}, {{count}}, {{usual}}, {{number}}"),
     TEXT(STORM_ALERT, "预警激增:{{rule}}还有{{count}}户暂扣未发。"
                       "请核对后放行或作废,激增号{{number}}")},
    {"backlog", SW_REMOVED(N_("storm_alert reports all held cases"))},
    {"long_wait", SW_REMOVED(N_("storm_alert reports all held cases"))},
    {"fault", N_("a part of the service is out of order; {{part}}, {{trouble}}"),
     TEXT(FAULT, "防返贫预警系统异常：{{part}}，{{trouble}}。请联系管理员处理")},
    {"feed_alert", SW_REMOVED(N_("`fault` reports every fault"))},
    {"feeds_alert", SW_REMOVED(N_("`fault` reports every fault"))},
    {"backup_alert", SW_REMOVED(N_("`fault` reports every fault"))},
    {"login_alert", SW_REMOVED(N_("`fault` reports every fault"))},
    {"restored", SW_REMOVED(N_("`fault` reports every fault"))},
    {"warning_review", N_("a hazard warning has to be reviewed by a person; {{feed}}, {{trouble}}"),
     TEXT(WARNING, "预警信号待核对:{{feed}}{{trouble}}。请登录,在部门一页处理。")},
    {"login", N_("the login code for the web pages; {{code}}: six digits"),
     TEXT(LOGIN, "验证码{{code}},10分钟内有效,不要告诉别人。")},
    {"application_receipt", N_("to an applicant who has entered the code"),
     TEXT(APPLICATION_RECEIPT, "您的申报已收到,申报号{{application}}"
                               "。乡镇受理后干部会上门了解。不收费,不会索要钱款和密码。")},
    {"application_result", N_("the result of an application, to the family's own phone"),
     TEXT(APPLICATION_RESULT, "您家的{{application}}号申报:{{outcome}},原因:{{cause}}"
                              "。有异议请找乡镇政府,或回复“异议”加村名、姓名。")},
    {"application_handled", N_("in place of the result, to any other applicant's phone"),
     TEXT(APPLICATION_HANDLED,
          "{{application}}号申报已办理。详情请申报户本人向村干部或乡镇政府了解。")},
    {"application_closed", N_("to the cadre of a household whose application the office closed"),
     TEXT(APPLICATION_CLOSED, "{{place}}户号{{tail}}的{{application}}"
                              "号申报已直接办结。请当面告知这户,确有困难的请上报。")},
    {"family_result", N_("entry into monitoring or exit, to the family's confirmed phone"),
     TEXT(FAMILY_RESULT, "经县里审定,您家{{outcome}}。有困难请找{{who}}或村干部。"
                         "有异议请找乡镇政府,或回复“异议”加村名、姓名。")},
    {"help_received", N_("answers a call for help from an unknown number"),
     TEXT(HELP_RECEIVED,
          "来信已收到,"
          "工作人员会给这个号码回电话。没写村名、姓名的请补发一条。有生命危险先打120或110。")},
    {"visit_forwarded", N_("to a family's cadre: another person's offline visit came too late"),
     TEXT(VISIT_FORWARDED,
          "{{who}}走访{{place}}{{name}}家的记录送晚了,转给您核实。请在“我的户”里点开这户看。")},
    {"reviews_waiting", N_("to officers: items wait for their review"),
     TEXT(REVIEWS_WAITING,
          "有{{count}}件事等您办理,请先看“{{news}}”。登录工作台,在“我的待办”里办。")},
    {"emergency", N_("to officers, at any hour: an emergency could not become an alert"),
     TEXT(EMERGENCY, "紧急:{{place}},新报{{cause}}{{count}}件,预警没能发出。"
                     "请马上派人核实,详见工作台“我的待办”。")},
    {"upload_lost", N_("to its sender: an upload was not imported and has to be sent again"),
     TEXT(UPLOAD_LOST, "您上传的{{number}}号表格没有导完。请重新上传,不会重复计算。")},
    {"review_declined", N_("to its author: a proposal was declined"),
     TEXT(REVIEW_DECLINED, "您提交的{{number}}号“{{news}}”被退回,没有生效。")},
    {"review_expired", N_("to its author: nobody approved a proposal in time"),
     TEXT(REVIEW_EXPIRED,
          "您提交的{{number}}号“{{news}}”到期没有人批准,没有生效。仍需办理的请重新提交。")},
    {"clarify", N_("a reply that was not understood"),
     TEXT(CLARIFY, "没有看懂。编号{{case}}{{place}}{{name}}{{cause}}:{{reply}}。请带上编号")},
    {"clarify_many", N_("a reply without a case number from a person with several cases"),
     TEXT(CLARIFY_MANY, "您有{{count}}件在办,请回编号加数字,如{{case}} 1。在办的:{{cases}}")},
    {"nothing_open", N_("a reply from a person without an open case"),
     TEXT(NOTHING_OPEN, "您名下现在没有待核的预警,或编号有误。")},
    {"ask", N_("asks the next responsible person to act on a case; {{state}}, {{until}}"),
     TEXT(ASK, "编号{{case}}{{place}}{{name}}{{cause}}:{{state}},请{{until}}办理。{{reply}}")},
    {"area_ask", N_("like `ask`, for an area case"),
     TEXT(AREA_ASK, "编号{{case}}{{place}}{{cause}}:{{state}},请{{until}}办理。{{reply}}")},
    {"refused", N_("an answer that the case does not allow now; {{why}}"),
     TEXT(REFUSED, "编号{{case}}未受理:{{why}}。")},
    {"why", SW_REMOVED(N_("clarify and words ask for what a reply lacks"))},
    {"words", N_("asks for the text that an answer requires; {{digit}}"),
     TEXT(
         WORDS,
         "编号{{case}}{{place}}{{name}}{{cause}}请写明再回一次:{{case}} {{digit}} 后面写几个字。")},
    {"offer", SW_REMOVED(N_("clarify and words ask for what a reply lacks"))},
    {"who", N_("identifies the family, when a reply asks for it or contains only the case number"),
     TEXT(WHO, "{{case}}:{{place}}{{name}}{{cause}},{{until}}。{{reply}}")},
    {"area_who", N_("like `who`, for an area case"),
     TEXT(AREA_WHO, "{{case}}:{{place}}{{cause}},涉及{{count}}户,{{until}}。{{reply}}")},
    {"passed_on", N_("a second reply in a row that was not understood"),
     TEXT(PASSED_ON, "抱歉,还是没有看懂,您的话已转给县里的工作人员。")},
    {"set_aside", N_("a reply that may be about another family; {{cases}}: the open ones"),
     TEXT(SET_ASIDE, "拿不准说的是哪户,没有记入预警,已转给县里。答在办的请回编号加数字:{{cases}}")},
    {"listed", N_("like `set_aside`, if the sender has no open case or no lead could be recorded"),
     TEXT(LISTED, "您反映的情况已转给县里的工作人员,还没有记入预警。")},
    {"namesakes", N_("a reply names {{count}} households of the same name"),
     TEXT(NAMESAKES,
          "有{{count}}户同名,已转给县里。要上报请回“户号”加后四位。答在办的请回编号加数字")},
    {"lead_offer", N_("asks to confirm a lead for another household; must ask for 上报"),
     TEXT(LEAD_OFFER, "要上报{{place}}{{name}}有困难吗?是请回“上报”。答在办的请回编号加数字")},
    {"lead_done", N_("a confirmed lead has opened or joined a case"),
     TEXT(LEAD_DONE, "已记为干部排查线索:{{place}}{{name}},编号{{case}}。")},
    {"list_full", N_("the list of unhandled replies is full"),
     TEXT(LIST_FULL, "抱歉,县里待看的短信已满,这条没有记下,请打电话反映。答在办的请回编号加数字")},
    {"confirmation", N_("confirms an answer; {{state}}: the case's new state, {{until}}"),
     TEXT(CONFIRMATION, "已记:编号{{case}}{{place}}{{name}}{{state}}。请{{until}}办理,{{reply}}")},
    {"confirmation_help", N_("confirms an answer and suggests a measure: {{measure}}, {{how}}"),
     TEXT(CONFIRMATION_HELP, "已记{{case}}{{name}}需帮扶,{{until}}回5加措施。{{measure}}:{{how}}")},
    {"confirmation_other", N_("confirms an answer when another person acts next: {{who}}"),
     TEXT(CONFIRMATION_OTHER, "已记:编号{{case}}{{place}}{{name}}{{state}},接下来由{{who}}办理。")},
    {"confirmation_end",
     N_("confirms an answer that closed the case and can be corrected until the next day"),
     TEXT(CONFIRMATION_END,
          "已记:编号{{case}}{{place}}{{name}}{{outcome}},已办结。信息有误回31,明天之内可改答")},
    {"confirmation_over", N_("confirms an answer when the case is closed"),
     TEXT(CONFIRMATION_OVER, "已记:编号{{case}}{{place}}{{name}}{{outcome}},已办结。")},
    {"confirmation_many", N_("confirms answers to several cases; {{count}}, {{cases}}"),
     TEXT(CONFIRMATION_MANY, "已记{{count}}件:{{cases}}。问哪件,回它的编号")},
    {"confirmation_asked", N_("confirms an informant's answer to a question"),
     TEXT(CONFIRMATION_ASKED, "已记:{{cases}}。错了回编号加数字")},
    {"confirmations", N_("which answers get a confirmation: all, all but \"received\", or none"),
     SW_WORD(confirmations), SW_INTO(sw_ruleset, sending.confirmations), .usual = "all"},
    {"reply", N_("the menu that explains the reply digits"),
     TEXT(REPLY, "回1需帮 2已帮 3无风险 4未遇")},
    {"deadline",
     N_("the deadline for a visit, by level: a text, or a number of days or hours that is "
        "enforced"),
     SW_MAP(sw_deadlines_keys)},
    {"clocks", N_("reminder and escalation stages for unanswered cases, by level or for all"),
     SW_MAP(sw_clocks_keys)},
    {"review_escalation_days",
     N_("the working days that each level has for a review item before the next level is reminded "
        "too"),
     SW_INT(1, 10), SW_INTO(sw_ruleset, sending.review_escalation_days), .usual = "3"},
    {"quiet", N_("quiet hours, in which by default only the highest level is sent"),
     SW_MAP(sw_quiet_keys), SW_LATER},
    {"budget", N_("when a person's texts are bundled, and the time of the morning's texts"),
     SW_MAP(sw_budget_keys), SW_LATER},
    {"week", N_("one text a week to each person who has families to see"), SW_MAP(sw_week_keys)},
    {"group", N_("combines cases with the same cause and village into one message"),
     SW_MAP(sw_group_keys)},
    {"storm", N_("when a rule's alerts are held for a supervisor"), SW_MAP(sw_storm_keys)},
    {"visit_budget", N_("a township's visits for storms and the income list; by default 10 a day"),
     SW_MAP(sw_visit_budget_keys)},
    {"applications", N_("opens the public form for families, and limits its abuse"),
     SW_MAP(sw_applications_keys)},
    {"silence", N_("limits on the scope and duration of a silence"), SW_MAP(sw_silence_keys)},
    {"activation", N_("limits above which new rules need confirmation before they become active"),
     SW_MAP(sw_limits_keys)},
};
const struct sw_keys sw_messages_keys = {SW_TABLE("messages", messages_file)};

const struct sw_key *sw_text_key(size_t n, enum sw_template *which)
{
    const size_t first = offsetof(struct sw_ruleset, wording.text);

    for (size_t i = 0; i < SW_COUNTOF(messages_file); i++) {
        const struct sw_key *key = &messages_file[i];

        if (key->kind != SW_KEY_TEXT || key->was_removed ||
            key->into == offsetof(struct sw_ruleset, sending.link))
            continue;
        *which = (enum sw_template)((key->into - first) / sizeof(struct sw_str));
        if (*which != TEXT_SIGNATURE && *which != TEXT_REPLY && n-- == 0)
            return key;
    }
    return NULL;
}

struct sw_str sw_county_term(const struct sw_ruleset *rs)
{
    return sw_str(terms[rs->sending.term]);
}

void sw_reword(const struct sw_ruleset *rs, struct sw_buf *text, size_t from)
{
    const struct sw_str usual = SW_STR(SW_USUAL_TERM);
    struct sw_str rest = sw_str_sub(sw_buf_view(text), from, text->n);
    struct sw_buf out = {0};
    const char *at;

    if (rs->sending.term == 0 || rest.n == 0)
        return;
    while ((at = memmem(rest.p, rest.n, usual.p, usual.n)) != NULL) {
        struct sw_str before = {rest.p, (size_t)(at - rest.p)};

        rest = sw_str_sub(rest, before.n + usual.n, rest.n);
        sw_str_drop_end(&before, "防止返贫"); /* the other term begins with these words */
        sw_buf_str(&out, before);
        sw_buf_str(&out, sw_county_term(rs));
    }
    sw_buf_str(&out, rest);
    text->n = from;
    sw_buf_str(text, sw_buf_view(&out));
    sw_buf_free(&out);
}

/* Rejects a link that is not a web address, and masked names without a link: nobody can answer a
 * question about "李*" without looking the family up. */
static void check_link(const struct sw_sending *s, const struct sw_yaml *root, struct sw_diag *diag)
{
    if (s->link.n > 0 && !sw_str_starts(s->link, SW_STR("https://")) &&
        !sw_str_starts(s->link, SW_STR("http://")))
        sw_diag_add(diag, SW_ERROR, sw_yaml_at(root, "link"),
                    _("link: expected a web address such as https://sw.example.gov.cn/my"));
    if (s->link.n == 0 && s->names == NAMES_MASKED)
        sw_diag_add(diag, SW_ERROR, sw_yaml_at(root, "names_in_sms"),
                    _("names_in_sms: a masked name does not say which family is meant; add a "
                      "`link:` to the cadres' page, or write `full`"));
}

void sw_load_wording(struct sw_ruleset *rs, const struct sw_yaml *root, struct sw_diag *diag)
{
    static const struct sw_yaml nothing = {.kind = SW_YMAP};

    sw_keys_read(&sw_messages_keys, root == NULL ? &nothing : root, rs, diag);
    check_link(&rs->sending, root, diag);
    sw_load_deadlines(rs, sw_yaml_get(root, "deadline"), diag);
    sw_load_clocks(rs, sw_yaml_get(root, "clocks"), diag);
    sw_load_sending(rs, root, diag);
}
