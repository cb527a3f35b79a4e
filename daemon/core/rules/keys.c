/* keys.c - the key tables that define the format of rule files. The loaders validate against
 * these tables, and `shouwang schema` prints them as JSON Schema. */
#include "base/text/i18n.h"
#include "core/rules/folder.h"
#include "core/rules/tests/tests.h"
#include "core/rules/workflow/voting.h"

#define NUMBER_OR_UNSET SW_ANY_NUMBER, SW_OR(SW_PATTERN("^unset$", "unset"))

/* ---- rule files --------------------------------------------------------------------------- */

static const struct sw_key category[] = {
    {"label", N_("the name shown to users"), SW_TEXT, SW_INTO(sw_category, label), SW_MUST},
    {"risk", N_("the fact risk of a household that enters monitoring for such a cause"), SW_TEXT,
     SW_INTO(sw_category, risk)},
};
const struct sw_keys sw_category_keys = {SW_TABLE("category", category)};

static const struct sw_key level[] = {
    {"label", N_("the name shown to users"), SW_TEXT, SW_INTO(sw_level, label), SW_MUST},
    {"cooldown", N_("days during which an alert of the same level is not repeated"), SW_DAYS,
     SW_INTO(sw_level, cooldown)},
};
const struct sw_keys sw_level_keys = {SW_TABLE("level", level)};

const char *const sw_rule_kind_names[] = {"risk", "task", "benefit", "standing", NULL};
static const char *const claimants[] = {"household", "member", NULL};
const char *const sw_subject_names[SUBJECT_KINDS + 1] = {"household", "village", "township",
                                                         "county"};
/* the values of a rule's `subject:` key, in the order of enum sw_subject_kind */
static const char *const rule_subjects[] = {"household", "village", NULL};

static const struct sw_key own_deadline[] = {
    {"days", N_("working days after the day of the alert, by calendar.yaml"),
     SW_INT(1, SW_WORKING_DAYS_MAX), SW_INTO(sw_rule, deadline.days), SW_ONE_OF},
    {"hours", N_("clock hours after the alert, including days off"), SW_INT(1, HOURS_MAX),
     SW_INTO(sw_rule, deadline.hours), SW_ONE_OF},
    {"work_hours", N_("hours of working time after the alert, by calendar.yaml"),
     SW_INT(1, HOURS_MAX), SW_INTO(sw_rule, deadline.work_hours), SW_ONE_OF},
};
static const struct sw_keys own_deadline_keys = {SW_TABLE("rule_deadline", own_deadline)};

static const struct sw_key again[] = {
    {"more", N_("the answer expires early when the household's score has grown by this amount"),
     SW_EXPRESSION},
    {"after", N_("the answer expires after this many days"), SW_DAYS, SW_INTO(sw_rule, again_after),
     SW_MUST},
    {"visit_after",
     N_("for a question: days before its answers send a visitor back to a family that was coping"),
     SW_DAYS, SW_INTO(sw_rule, visit_after)},
};
static const struct sw_keys again_keys = {SW_TABLE("again", again)};

static const struct sw_keys let = {SW_EACH("let", SW_EXPRESSION)};

static const struct sw_key rule[] = {
    {"rule", N_("the rule's name, for fired() and reports"), SW_FILLED, SW_INTO(sw_rule, name),
     SW_MUST},
    {"label", N_("the name shown to users"), SW_TEXT, SW_INTO(sw_rule, label), SW_MUST},
    {"help", N_("one sentence that says what the rule finds, for the workbench"), SW_TEXT},
    {"category",
     N_("the kind of cause that the rule finds; by default that of a rule on the same events"),
     SW_TEXT},
    {"kind",
     N_("risk: the rule gives points; task: it opens a task; benefit: it finds those who probably "
        "qualify; standing: it finds those who lack a basic guarantee"),
     SW_WORD(sw_rule_kind_names), SW_INTO(sw_rule, kind)},
    {"let", N_("named subexpressions, local to this rule"), SW_MAP(let)},
    {"when", N_("the condition: an expression that is true or false"), SW_EXPRESSION, SW_MUST},
    {"only_if", N_("a further condition, for amending a shipped rule in local.yaml"),
     SW_EXPRESSION},
    {"clear",
     N_("the condition that ends the hit; by default it ends when `when` is no longer true"),
     SW_EXPRESSION},
    {"for", N_("days the condition has to hold before it counts"), SW_DAYS, SW_INTO(sw_rule, wait)},
    {"keep", N_("days the rule keeps counting after the condition has become false"), SW_DAYS,
     SW_INTO(sw_rule, keep)},
    {"score", N_("points: a number or an expression; by default none"), SW_EXPRESSION},
    {"points", .refused = N_("write score: for the rule's points, or level: to raise an alert")},
    {"level", N_("the minimum level of a household while this rule counts"), SW_TEXT},
    {"ask",
     N_("ask informants before a visit, as the voting policy says: 1 for strong signs, 2 for weak "
        "ones"),
     SW_INT(0, 3), SW_INTO(sw_rule, ask)},
    {"blocks_exit",
     N_("false: the level that this rule sets does not keep a household from leaving monitoring"),
     SW_BOOL, SW_INTO(sw_rule, blocks_exit), .usual = "true"},
    {"question",
     N_("for an area rule with `ask`: the question that asks residents to name affected "
        "households"),
     SW_FILLED_TO(QUESTION_MAX), SW_INTO(sw_rule, question)},
    {"again", N_("when an informant's answer that the household can cope expires"),
     SW_MAP(again_keys)},
    {"message",
     N_("the explanation shown to users, by default the label; each {{expression}} is replaced by "
        "its value"),
     SW_TEXT},
    {"sms", N_("the cause as shown in an SMS; must not contain private details"), SW_TEXT,
     .hi = SMS_CAUSE_MAX, SW_INTO(sw_rule, sms)},
    {"cooldown", N_("days during which this rule causes no further message"), SW_DAYS,
     SW_INTO(sw_rule, cooldown)},
    {"each_time",
     N_("true: alert each time the rule begins to hold, even within the level's cooldown, and when "
        "a new event arrives after its case was closed"),
     SW_BOOL, SW_INTO(sw_rule, each_time)},
    {"emergency", N_("true: no storm holds the alert"), SW_BOOL, SW_INTO(sw_rule, emergency)},
    {"storm", N_("false, for task rules only: list all tasks at once, however many arise in a day"),
     SW_BOOL, SW_INTO(sw_rule, storm)},
    {"deadline",
     N_("deadline for alerts from this rule; applies if it is earlier than the level's"),
     SW_MAP(own_deadline_keys)},
    {"from", N_("first day on which the rule is in force"), SW_DATE, SW_INTO(sw_rule, from)},
    {"until", N_("last day on which the rule is in force"), SW_DATE, SW_INTO(sw_rule, until)},
    {"enabled", N_("false disables the rule"), SW_BOOL, SW_INTO(sw_rule, enabled)},
    {"source", N_("the document or experience that the rule is based on"), SW_TEXT},
    {"subject", N_("the kind of subject that the rule is evaluated for: household or village"),
     SW_WORD(rule_subjects), SW_INTO(sw_rule, subject)},
    {"each", N_("who has the claim: the household, or each member, whose facts are member.FACT"),
     SW_WORD(claimants), SW_INTO(sw_rule, each_member)},
    {"paid_in", N_("for a benefit: the type of event that lists those who receive it"), SW_FILLED},
    {"receives", N_("for a benefit: the condition that shows receipt without the payer's list"),
     SW_EXPRESSION},
    {"without_list", N_("for a benefit: who gets a suggestion until the payer's list is whole"),
     SW_EXPRESSION},
    {"office", N_("for a claim: the office to apply to"), SW_TEXT, SW_INTO(sw_rule, office)},
    {"bring", N_("for a benefit: the papers to bring"), SW_TEXT, SW_INTO(sw_rule, bring)},
    {"measure", N_("for a benefit: the measure of cases.yaml that it counts as; by default other"),
     SW_FILLED, SW_INTO(sw_rule, measure)},
    {"tests", N_("tests of this rule: example households, their events and the expected results"),
     SW_LIST(SW_MAP(sw_test_keys)), SW_LATER},
};
const struct sw_keys sw_rule_keys = {SW_TABLE("rule", rule)};

static const struct sw_keys categories = {SW_EACH("categories", SW_MAP(sw_category_keys))};
static const struct sw_keys levels = {SW_EACH("levels", SW_MAP(sw_level_keys))};
static const struct sw_keys lists = {SW_EACH("lists", SW_LIST(SW_SCALAR))};
static const struct sw_keys macros = {SW_EACH("macros", SW_EXPRESSION)};
static const struct sw_keys names = {SW_EACH("names", SW_SCALAR)};
static const struct sw_key bare_value = {NUMBER_OR_UNSET};
static const struct sw_keys default_params = {
    SW_EACH("default_params", SW_MAP(sw_param_keys),
            SW_OR(SW_MAP(sw_param_value_keys), SW_LATER, .or_else = &bare_value), SW_LATER),
    .names = SW_NAMES_WORDS};

static const struct sw_key rule_file[] = {
    {"ruleset", N_("the name of this collection of rules; recorded in every case"), SW_TEXT,
     SW_INTO(sw_rule_file, ruleset)},
    {"version", N_("the version of this collection of rules; recorded in every case"), SW_TEXT,
     SW_INTO(sw_rule_file, version)},
    {"categories", N_("classes of causes"), SW_MAP(categories), SW_LATER},
    {"levels", N_("the alert levels, lowest first; only one file may define them"), SW_MAP(levels),
     SW_LATER},
    {"lists", N_("named lists of values, for `in`"), SW_MAP(lists)},
    {"macros", N_("named expressions that every rule may use"), SW_MAP(macros)},
    {"names", N_("display names of macros and of this file's lets, used in rule descriptions"),
     SW_MAP(names), SW_LATER},
    {"params", N_("parameters; in local.yaml also new values for those of other files"),
     SW_MAP(default_params)},
    {"rising_params",
     N_("parameters whose values should rise in this order, or there is a warning"),
     SW_LIST(SW_TEXT)},
    {"voting", N_("how informants' answers decide whether a household is visited"),
     SW_MAP(sw_voting_keys), SW_LATER},
    {"rules", N_("the rules"), SW_LIST(SW_MAP(sw_rule_keys)), SW_LATER, .name_key = "rule"},
    {"tests", N_("tests of all rules together"), SW_LIST(SW_MAP(sw_test_keys)), SW_LATER},
    {"test_params", N_("parameter values for this file's tests, in place of the county's"),
     SW_MAP(sw_test_params_keys)},
};
const struct sw_keys sw_rule_file_keys = {SW_TABLE("rules", rule_file), .patches = sw_system_keys};
const struct sw_keys sw_local_file_keys = {SW_TABLE("local", rule_file), .patches = sw_system_keys,
                                           .is_patch = true};

/* ---- parameters --------------------------------------------------------------------------- */

const struct sw_keys sw_test_params_keys = {SW_EACH("test_params", NUMBER_OR_UNSET)};

static const struct sw_key dated[] = {
    {"from", N_("first day of the value; if omitted, it has always applied"), SW_DATE,
     SW_INTO(sw_dated, from)},
    {"value", N_("the value from that day on"), NUMBER_OR_UNSET, SW_MUST},
    {"source", N_("the document or decision that the value is based on"), SW_TEXT,
     SW_INTO(sw_dated, source)},
};
const struct sw_keys sw_dated_keys = {SW_TABLE("dated_value", dated)};

#define FROM_ADVICE                                                                                \
    N_("write a value with a start date as values: [{from: 2027-02-01, value: 4000}]")

static const struct sw_key param[] = {
    {"label", N_("the name shown to users"), SW_TEXT, SW_INTO(sw_param, label)},
    {"group", N_("the heading under which the workbench lists it"), SW_TEXT,
     SW_INTO(sw_param, group)},
    {"help", N_("what the number means and does, shown in the workbench"), SW_TEXT,
     SW_INTO(sw_param, help)},
    {"unit", N_("元 or yuan is money; any other unit is a number"), SW_TEXT,
     SW_INTO(sw_param, unit)},
    {"value", N_("the parameter's value"), NUMBER_OR_UNSET, SW_ONE_OF},
    {"values", N_("a list of values, each with its first day"), SW_LIST(SW_MAP(sw_dated_keys)),
     SW_LATER, SW_ONE_OF},
    {"min", N_("the lowest allowed value"), SW_ANY_NUMBER, SW_MUST},
    {"max", N_("the highest allowed value"), SW_ANY_NUMBER, SW_MUST},
    {"source", N_("the document or decision that the value is based on"), SW_TEXT,
     SW_INTO(sw_param, source)},
    {"from", .refused = FROM_ADVICE},
};
const struct sw_keys sw_param_keys = {SW_TABLE("parameter", param)};

static const struct sw_key param_value[] = {
    {"value", N_("the parameter's value"), NUMBER_OR_UNSET, SW_ONE_OF},
    {"values", N_("a list of values, each with its first day"), SW_LIST(SW_MAP(sw_dated_keys)),
     SW_LATER, SW_ONE_OF},
    {"source", N_("the document or decision that the value is based on"), SW_TEXT,
     SW_INTO(sw_param, source)},
    {"from", .refused = FROM_ADVICE},
};
const struct sw_keys sw_param_value_keys = {SW_TABLE("parameter_value", param_value)};
