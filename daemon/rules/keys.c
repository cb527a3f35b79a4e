/* keys.c - the key tables that define the format of rule files, params.yaml and areas.yaml. The
 * loaders validate against these tables, and `shouwang schema` prints them as JSON Schema. */
#include "tests.h"
#include <shouwang/base/i18n.h>

/* ---- rule files --------------------------------------------------------------------------- */

static const struct sw_key category[] = {
    {"label", N_("what people read"), SW_TEXT, SW_INTO(sw_category, label), SW_MUST},
    {"cap", N_("most points that the rules of this category give together"), SW_NUMBER(0, 1000),
     SW_INTO(sw_category, cap)},
};
const struct sw_keys sw_category_keys = {SW_TABLE("category", category)};

static const struct sw_key level[] = {
    {"label", N_("what people read"), SW_TEXT, SW_INTO(sw_level, label), SW_MUST},
    {"enter",
     N_("from so many points on a household has this level; without it rules alone give it"),
     SW_NUMBER(0, 1000), SW_INTO(sw_level, enter)},
    {"leave", N_("below so many points, and for `hold` days, it loses the level"),
     SW_NUMBER(0, 1000), SW_INTO(sw_level, leave)},
    {"hold", N_("days below `leave` before the level is lost"), SW_DAYS, SW_INTO(sw_level, hold)},
    {"cooldown", N_("days without another alert of the same level"), SW_DAYS,
     SW_INTO(sw_level, cooldown)},
};
const struct sw_keys sw_level_keys = {SW_TABLE("level", level)};

static const char *const kinds[] = {"risk", "task", NULL};
const char *const sw_subject_names[SUBJECT_KINDS + 1] = {"household", "village", "township",
                                                         "county"};
static const char *const receivers[] = {"team", "owner", NULL};
/* in the order of enum sw_on_unknown */
static const char *const on_unknown[] = {"task", "true", "false", NULL};

static const struct sw_key own_deadline[] = {
    {"days", N_("working days after the day of the alert, by calendar.yaml"),
     SW_INT(1, SW_WORKING_DAYS_MAX), SW_INTO(sw_rule, deadline.days), SW_ONE_OF},
    {"hours", N_("hours after the alert, on whatever day"), SW_INT(1, HOURS_MAX),
     SW_INTO(sw_rule, deadline.hours), SW_ONE_OF},
    {"work_hours", N_("hours of working time after the alert, by calendar.yaml"),
     SW_INT(1, HOURS_MAX), SW_INTO(sw_rule, deadline.work_hours), SW_ONE_OF},
    {"text", N_("the words in the message; without them they are made from the number"), SW_FILLED,
     SW_INTO(sw_rule, deadline.text)},
};
static const struct sw_keys own_deadline_keys = {SW_TABLE("rule_deadline", own_deadline)};

static const struct sw_key again[] = {
    {"more", N_("… its points have grown by so many"), SW_EXPRESSION},
    {"after", N_("… or so many days have passed"), SW_DAYS, SW_INTO(sw_rule, again_after), SW_MUST},
};
static const struct sw_keys again_keys = {SW_TABLE("again", again)};

static const struct sw_keys let = {SW_EACH("let", SW_EXPRESSION)};

static const struct sw_key rule[] = {
    {"rule", N_("the rule's name, for fired() and reports"), SW_FILLED, SW_INTO(sw_rule, name),
     SW_MUST},
    {"label", N_("what people read"), SW_TEXT, SW_INTO(sw_rule, label), SW_MUST},
    {"category", N_("the category its points count in"), SW_TEXT, SW_MUST_UNLESS("kind", "task")},
    {"kind", N_("risk: gives points; task: gives work to do and no points"), SW_WORD(kinds),
     SW_INTO(sw_rule, task)},
    {"let", N_("names for parts of this rule's expressions"), SW_MAP(let)},
    {"when", N_("the condition: an expression that is true or false"), SW_EXPRESSION, SW_MUST},
    {"clear", N_("the condition that ends it; without one, when `when` is no longer true"),
     SW_EXPRESSION},
    {"for", N_("days the condition has to hold before it counts"), SW_DAYS, SW_INTO(sw_rule, wait)},
    {"keep", N_("days it goes on counting when the condition no longer holds"), SW_DAYS,
     SW_INTO(sw_rule, keep)},
    {"score", N_("points: a number or an expression"), SW_EXPRESSION,
     SW_MUST_UNLESS("kind", "task")},
    {"hard", N_("the level a household has at least while this rule holds"), SW_TEXT},
    {"ask", N_("so many who know the household must say that it needs help before anybody visits"),
     SW_INT(0, 3), SW_INTO(sw_rule, ask)},
    {"question",
     N_("of an area's rule with ask: what who lives there is asked; the answer names households"),
     SW_FILLED_TO(QUESTION_MAX), SW_INTO(sw_rule, question)},
    {"again", N_("after people said that the household copes it is news again when …"),
     SW_MAP(again_keys)},
    {"unknown", N_("when facts are missing: task asks somebody to find out; true and false decide"),
     SW_WORD(on_unknown), SW_INTO(sw_rule, unknown)},
    {"message", N_("why, for people; {{expression}} is filled in"), SW_TEXT, SW_MUST},
    {"sms", N_("the cause in a text message; nothing private"), SW_TEXT, .hi = SMS_CAUSE_MAX,
     SW_INTO(sw_rule, sms)},
    {"tell",
     N_("team: the household's cadre and the village's team; owner: the cadre alone, where "
        "there is one, as another rule tells the team of the whole village"),
     SW_WORD(receivers), SW_INTO(sw_rule, owner_alone)},
    {"cooldown", N_("days without another message because of this rule"), SW_DAYS,
     SW_INTO(sw_rule, cooldown)},
    {"each_time",
     N_("true: alert each time the rule begins to hold, even within the level's cooldown, and when "
        "a new event arrives after its case was closed"),
     SW_BOOL, SW_INTO(sw_rule, each_time)},
    {"storm", N_("false: of a task; however many come in a day, they stand on the list at once"),
     SW_BOOL, SW_INTO(sw_rule, storm)},
    {"deadline",
     N_("time to act on an alert by this rule, where that is less than the level leaves"),
     SW_MAP(own_deadline_keys)},
    {"from", N_("first day on which the rule holds"), SW_DATE, SW_INTO(sw_rule, from)},
    {"until", N_("last day on which the rule holds"), SW_DATE, SW_INTO(sw_rule, until)},
    {"enabled", N_("false: switched off"), SW_BOOL, SW_INTO(sw_rule, enabled)},
    {"version", N_("for your own records"), SW_TEXT},
    {"source", N_("the document or experience that it rests on"), SW_TEXT},
    {"owner", N_("who answers for this rule"), SW_TEXT},
    {"tags", N_("words to group rules by; count_fired(\"word\") counts them"), SW_LIST(SW_TEXT)},
    {"subject", N_("whom the rule is about: each household, or each village, township or county"),
     SW_WORD(sw_subject_names), SW_INTO(sw_rule, subject)},
    {"list", N_("of an area's rule: which of its households to look at, a condition on one"),
     SW_EXPRESSION},
    {"daily",
     N_("true: of an area's rule that counts what comes every day: judged the day after, not "
        "with each event"),
     SW_BOOL, SW_INTO(sw_rule, daily)},
    {"tests", N_("made-up households, what happens to them and what the rule must say"),
     SW_LIST(SW_MAP(sw_test_keys)), SW_LATER},
};
const struct sw_keys sw_rule_keys = {SW_TABLE("rule", rule)};

static const struct sw_keys categories = {SW_EACH("categories", SW_MAP(sw_category_keys))};
static const struct sw_keys levels = {SW_EACH("levels", SW_MAP(sw_level_keys))};
static const struct sw_keys lists = {SW_EACH("lists", SW_LIST(SW_SCALAR))};
static const struct sw_keys macros = {SW_EACH("macros", SW_EXPRESSION)};
static const struct sw_keys names = {SW_EACH("names", SW_SCALAR)};
static const struct sw_keys test_params = {SW_EACH("test_params", SW_ANY_NUMBER)};

static const struct sw_key period[] = {
    {"from", N_("first day"), SW_DATE, SW_INTO(sw_rule_file, from)},
    {"until", N_("last day"), SW_DATE, SW_INTO(sw_rule_file, until)},
};
static const struct sw_keys effective = {SW_TABLE("effective", period)};

static const struct sw_key rule_file[] = {
    {"ruleset", N_("what this collection of rules is called; every case names it"), SW_TEXT,
     SW_INTO(sw_rule_file, ruleset)},
    {"version", N_("of this collection; every case names it"), SW_TEXT,
     SW_INTO(sw_rule_file, version)},
    {"effective", N_("the days on which these rules hold"), SW_MAP(effective)},
    {"schema", N_("the number of the schema.yaml these rules were written for"), SW_INT(1, 1000000),
     SW_INTO(sw_rule_file, schema)},
    {"categories", N_("classes of causes, each with a cap on its points"), SW_MAP(categories),
     SW_LATER},
    {"levels", N_("levels of alerts from the lowest up; in one file only"), SW_MAP(levels),
     SW_LATER},
    {"lists", N_("named lists of values, for `in`"), SW_MAP(lists)},
    {"macros", N_("named expressions that every rule may use"), SW_MAP(macros)},
    {"names", N_("what macros are called where rules are read and explained"), SW_MAP(names),
     SW_LATER},
    {"rules", N_("the rules"), SW_LIST(SW_MAP(sw_rule_keys)), SW_LATER},
    {"tests", N_("tests of all rules together"), SW_LIST(SW_MAP(sw_test_keys)), SW_LATER},
    {"test_params",
     N_("parameters as this file's tests were written for, whatever params.yaml says"),
     SW_MAP(test_params)},
};
const struct sw_keys sw_rule_file_keys = {SW_TABLE("rules", rule_file)};

/* ---- params.yaml -------------------------------------------------------------------------- */

static const struct sw_key dated[] = {
    {"from", N_("first day; without one, ever since"), SW_DATE, SW_INTO(sw_dated, from)},
    {"value", N_("what holds from that day on"), SW_ANY_NUMBER, SW_MUST},
    {"source", N_("the paper or decision the number comes from"), SW_TEXT,
     SW_INTO(sw_dated, source)},
};
const struct sw_keys sw_dated_keys = {SW_TABLE("dated_value", dated)};

static const struct sw_key param[] = {
    {"label", N_("what people read"), SW_TEXT, SW_INTO(sw_param, label)},
    {"unit", N_("元 is money; any other unit is a number"), SW_TEXT, SW_INTO(sw_param, unit)},
    {"value", N_("the number itself"), SW_ANY_NUMBER, SW_ONE_OF},
    {"values", N_("numbers with their first days"), SW_LIST(SW_MAP(sw_dated_keys)), SW_LATER,
     SW_ONE_OF},
    {"min", N_("the least that is allowed"), SW_ANY_NUMBER, SW_MUST},
    {"max", N_("the most that is allowed"), SW_ANY_NUMBER, SW_MUST},
    {"source", N_("the paper or decision the number comes from"), SW_TEXT,
     SW_INTO(sw_param, source)},
};
const struct sw_keys sw_param_keys = {SW_TABLE("parameter", param)};

static const struct sw_key params_file[] = {
    {"params", N_("the number of this edition"), SW_INT(1, INT32_MAX),
     SW_INTO(sw_ruleset, params_version)},
};
const struct sw_keys sw_params_keys = {
    SW_TABLE("params", params_file),
    .other = SW_SHAPE(.help = N_("a parameter"), SW_MAP(sw_param_keys), SW_LATER),
    .names = SW_NAMES_WORDS};

/* ---- areas.yaml --------------------------------------------------------------------------- */

static const struct sw_keys values = {SW_EACH("values", SW_ANY_NUMBER)};

static const struct sw_key override[] = {
    {"area", N_("the place: its name or its code of 12 digits"), SW_TEXT,
     SW_INTO(sw_override, area), SW_MUST},
    {"from", N_("first day"), SW_DATE, SW_INTO(sw_override, from)},
    {"until", N_("last day"), SW_DATE, SW_INTO(sw_override, until)},
    {"set", N_("the parameters that differ there, each with its value"), SW_MAP(values), SW_MUST},
    {"reason", N_("why it differs"), SW_TEXT, SW_MUST},
    {"by", N_("the meeting or paper that decided it"), SW_TEXT},
};
const struct sw_keys sw_override_keys = {SW_TABLE("override", override)};

static const struct sw_key areas_file[] = {
    {"overrides", N_("places with parameters of their own"), SW_LIST(SW_MAP(sw_override_keys)),
     SW_LATER},
};
const struct sw_keys sw_areas_keys = {SW_TABLE("areas", areas_file)};
