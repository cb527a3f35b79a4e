/* testkeys.c - the key tables that define the format of rule tests, in rule files and in separate
 * test files. */
#include "base/text/i18n.h"
#include "tests.h"

/* ---- events ------------------------------------------------------------------------------- */

static const struct sw_keys facts = {SW_EACH("test_facts", SW_SCALAR)};
static const struct sw_keys named = {SW_EACH("test_facts_by_name", SW_MAP(facts))};

static const struct sw_key event[] = {
    {"on", N_("the day on which the event happened"), SW_DATE, SW_INTO(sw_test_entry, on), SW_MUST},
    {"recorded", N_("the day on which the event was reported, if later"), SW_DATE,
     SW_INTO(sw_test_entry, day)},
    {"id", N_("an id by which a later entry can retract this event"), SW_SCALAR,
     SW_INTO(sw_test_entry, id)},
    {"reverses", N_("the id of the event that this entry retracts"), SW_SCALAR,
     SW_INTO(sw_test_entry, reverses)},
    {"area", N_("the event's area; by default the household's village"), SW_SCALAR,
     SW_INTO(sw_test_entry, area)},
    {"of", N_("the household that the event concerns, or a list of households"), SW_SCALAR,
     SW_OR(SW_LIST(SW_FILLED), SW_INTO(sw_test_entry, of)), SW_INTO(sw_test_entry, of)},
    {"household", N_("facts of the household that change on this day"), SW_MAP(facts)},
    {"members", N_("facts of persons that change on this day"), SW_MAP(named)},
};
const struct sw_keys sw_event_keys = {SW_TABLE("test_event", event),
                                      .other = SW_SHAPE(SW_MAP(facts)), .names = SW_NAMES_DOTTED};

static const struct sw_keys heard = {SW_EACH("test_stale", SW_DATE)};

/* ---- expectations ------------------------------------------------------------------------- */

static const char *const truths[] = {"false", "true", "unknown", NULL};
static const char *const on_off[] = {"on", "off", NULL};
const char *const sw_claim_words[] = {"none", "receives", "gap", "unknown", NULL};

static const struct sw_key expectation[] = {
    {"points", N_("points the rule gives; 0 when it is off"), SW_ANY_NUMBER},
    {"truth", N_("the rule's condition"), SW_WORD(truths)},
    {"task", N_("whether the rule has opened a task"), SW_BOOL},
    {"message", N_("the rule's message, filled in"), SW_TEXT},
    {"claim",
     N_("the claim that the rule gives; of several members, the first of gap, unknown, receives"),
     SW_WORD(sw_claim_words)},
    {"score", N_("the score of the household, or of the area the rule is about"), SW_ANY_NUMBER},
    {"level", N_("the subject's level, or none"), SW_TEXT},
    {"alert", N_("the level of an alert made on this very day; none: no alert"), SW_TEXT},
    {"of", N_("the household or area to check, if not the test's main household"), SW_TEXT},
};
static const struct sw_keys expectations = {SW_TABLE("test_expectation", expectation)};
/* The values that a rule test accepts as an expected result: on, off, a number of points or a map.
 * A day may also have a list of these. */
#define EXPECTED SW_WORD(on_off), SW_OR(SW_ANY_NUMBER, SW_OR(SW_MAP(expectations)))
#define EXPECTED_ON_A_DAY                                                                          \
    SW_WORD(on_off), SW_OR(SW_ANY_NUMBER, SW_OR(SW_MAP(expectations), SW_OR(SW_LIST(EXPECTED))))
static const struct sw_keys days = {SW_EACH("test_expect", EXPECTED_ON_A_DAY),
                                    .names = SW_NAMES_DATES};

/* ---- a test ------------------------------------------------------------------------------- */

static const struct sw_key test[] = {
    {"name", N_("a one-line description of the test"), SW_TEXT, SW_INTO(sw_test, what.name)},
    {"rule", N_("the rule that on, off and points refer to, for a test outside a rule"), SW_SCALAR},
    {"with", N_("rule files whose rules take part besides the tested rule and those it refers to"),
     SW_LIST(SW_FILLED)},
    {"household", N_("facts of the household the test is about"), SW_MAP(facts)},
    {"households", N_("further households, by a name of your own, with their facts"),
     SW_MAP(named)},
    {"members", N_("the members of the household, with their facts"), SW_MAP(named)},
    {"stale",
     N_("silent feeds, each with the day of its last report; all other feeds report daily"),
     SW_MAP(heard)},
    {"events", N_("the events, each with its date"), SW_LIST(SW_MAP(sw_event_keys)), SW_LATER},
    {"expect", N_("the expected results at the end of each listed day"), SW_MAP(days), SW_MUST},
    {"interval", .refused = N_("days pass one by one; each event says on: DATE")},
    {"start_timestamp", .refused = N_("days pass one by one; each event says on: DATE")},
    {"input_series", .refused = N_("list the input under events: [{on: DATE, medical.bill: {…}}]")},
    {"alert_rule_test", .refused = N_("list the expected results under expect: {DATE: on}")},
    {"promql_expr_test",
     .refused = N_("expect: {DATE: {truth: true}} asks for a rule's condition")},
};
const struct sw_keys sw_test_keys = {SW_TABLE("test", test)};

/* ---- a file of tests ---------------------------------------------------------------------- */

static const struct sw_key file[] = {
    {"rule_files",
     N_("the folder of rules to test, or rule files of one folder, from this file's folder"),
     SW_LIST(SW_FILLED)},
    {"test_params", N_("parameter values for this file's tests, in place of the county's"),
     SW_MAP(sw_test_params_keys)},
    {"tests", N_("tests of rules, and of all rules together"), SW_LIST(SW_MAP(sw_test_keys)),
     SW_LATER, SW_MUST},
    {"evaluation_interval",
     .refused = N_("rules are evaluated day by day, there is no interval; leave this key out")},
    {"group_eval_order",
     .refused = N_("there are no groups: a rule comes after those it asks about with fired(); "
                   "leave this key out")},
    {"fuzzy_compare", .refused = N_("points are compared to the hundredth; leave this key out")},
    {"groups", .refused = N_("rules belong in rule files; rule_files: names their folder")},
    {"rules", .refused = N_("this is a rule file; name its folder instead to run the tests in it")},
};
const struct sw_keys sw_test_file_keys = {SW_TABLE("tests", file)};
