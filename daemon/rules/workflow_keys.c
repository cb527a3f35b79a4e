/* workflow_keys.c - the key tables that define the format of cases.yaml. The loader validates
 * against these tables, and `shouwang schema cases` prints them. */
#include "workflow.h"
#include <shouwang/base/i18n.h>
#include <shouwang/rules/steps.h>

enum { LABEL_MAX = 12, HOW_MAX = 30 };

const char *const sw_life_events[CASE_EVENTS + 1] = {
#define STEP(name, word, ...) word,
    SW_STEPS_OF_EVENTS(STEP)
#undef STEP
};

const char *const sw_life_meanings[] = {"who", "yes", "all", "doubt", "polite"};

const char *const sw_life_roles[] = {
    [ROLE_KEEP] = "keep",         [ROLE_CADRE] = "cadre",   [ROLE_TEAM] = "team",
    [ROLE_TOWNSHIP] = "township", [ROLE_COUNTY] = "county", [ROLE_ABOVE] = "above",
    [ROLE_OTHER] = "other",       [LIFE_ROLES] = NULL,
};

const char *const sw_life_role_labels[] = {
    [ROLE_KEEP] = "不变",
    [ROLE_CADRE] = "帮扶责任人",
    [ROLE_TEAM] = "驻村工作队",
    [ROLE_TOWNSHIP] = "乡镇",
    [ROLE_COUNTY] = "县",
    [ROLE_ABOVE] = "上一级",
    [ROLE_OTHER] = "提出人以外的人",
};

static const char *const actions[] = {
    [DO_NOTHING] = "none",    [DO_HAND_UP] = "hand_up",   [DO_MEASURE] = "measure",
    [DO_PROPOSE] = "propose", [DO_RETURN] = "return",     [DO_NEXT_CHECK] = "next_check",
    [DO_MONITOR] = "monitor", [DO_ASK_NEXT] = "ask_next", [LIFE_ACTIONS] = NULL,
};
static const char *const clocks[] = {
    [CLOCK_KEEP] = "keep", [CLOCK_ALERT] = "alert", [CLOCK_CHECKS] = "rechecks", NULL};
static const char *const persons[] = {"cadre", "team", "township", "county", NULL};

/* A deadline for one level has the same keys as the general deadline, except `levels`. */
static const struct sw_key deadline_keys[4];
const struct sw_keys sw_life_time_keys = {.name = "time", .key = deadline_keys, .n = 3};
static const struct sw_keys times_by_level = {
    SW_EACH("times", SW_MAP(sw_life_time_keys), SW_LATER)};

static const struct sw_key deadline_keys[4] = {
    {"days", N_("working days after the day on which it began, by calendar.yaml"),
     SW_INT(1, SW_WORKING_DAYS_MAX), SW_INTO(sw_term, days), SW_ONE_OF},
    {"hours", N_("hours after it began, on whatever day"), SW_INT(1, HOURS_MAX),
     SW_INTO(sw_term, hours), SW_ONE_OF},
    {"work_hours", N_("hours of working time after it began, by calendar.yaml"),
     SW_INT(1, HOURS_MAX), SW_INTO(sw_term, work_hours), SW_ONE_OF},
    {"levels", N_("levels that have another time"), SW_MAP(times_by_level)},
};
const struct sw_keys sw_life_deadline_keys = {SW_TABLE("deadline", deadline_keys)};

static const struct sw_key state_keys[] = {
    {"label", N_("what people read"), SW_FILLED_TO(LABEL_MAX), SW_INTO(sw_life_state, label),
     SW_MUST},
    {"role",
     N_("whose the next action is: keep whose it was (also when left out); above: the next "
        "area's upwards; other: who did not propose"),
     SW_WORD(sw_life_roles), SW_INTO(sw_life_state, role)},
    {"deadline",
     N_("until when: keep as it was (also when left out), alert as messages.yaml says, "
        "rechecks as listed below, or days or hours"),
     SW_WORD(clocks), SW_OR(SW_MAP(sw_life_deadline_keys), SW_LATER),
     SW_INTO(sw_life_state, clock)},
    {"reply", N_("what the digits mean to who is asked; left out, as messages.yaml says"), SW_TEXT,
     SW_INTO(sw_life_state, reply)},
    {"waits", N_("true: nobody has said yet whether it is true"), SW_BOOL,
     SW_INTO(sw_life_state, waits)},
    {"voices",
     N_("true: people who know the household are asked one after the other, and needs_help or "
        "not_true happens when enough of them say so; for what rules say `ask` of"),
     SW_BOOL, SW_INTO(sw_life_state, votes)},
    {"asks", N_("true: who acts next is told so, and an answer is expected"), SW_BOOL,
     SW_INTO(sw_life_state, asks)},
    {"settled", N_("true: the matter is cleared; what comes now is a relapse"), SW_BOOL,
     SW_INTO(sw_life_state, cleared)},
    {"end", N_("true: the case is over"), SW_BOOL, SW_INTO(sw_life_state, end)},
};
const struct sw_keys sw_life_state_keys = {SW_TABLE("state", state_keys)};
static const struct sw_keys states = {SW_EACH("states", SW_MAP(sw_life_state_keys), SW_LATER),
                                      .names = SW_NAMES_WORDS};
static const struct sw_keys outcomes = {SW_EACH("outcomes", SW_FILLED_TO(LABEL_MAX)),
                                        .names = SW_NAMES_WORDS};
static const struct sw_keys reasons = {SW_EACH("reasons", SW_FILLED_TO(LABEL_MAX))};
static const struct sw_keys words = {SW_EACH("words", SW_LIST(SW_FILLED_TO(LABEL_MAX)))};
static const struct sw_keys digits = {SW_EACH("answers", SW_WORD(sw_life_events))};

static const struct sw_keys kinds = {SW_EACH("kinds", SW_TEXT), .names = SW_NAMES_WORDS};

static const struct sw_key measure_keys[] = {
    {"label", N_("what people read, and may write from a phone"), SW_FILLED_TO(LABEL_MAX),
     SW_INTO(sw_life_measure, label), SW_MUST},
    {"how", N_("who may have it, where to ask for it, which papers to bring"),
     SW_FILLED_TO(HOW_MAX), SW_INTO(sw_life_measure, how)},
    {"for", N_("the categories of causes it is meant for; left out, for all"), SW_LIST(SW_TEXT)},
};
const struct sw_keys sw_life_measure_keys = {SW_TABLE("measure", measure_keys)};
static const struct sw_keys measures = {SW_EACH("measures", SW_MAP(sw_life_measure_keys), SW_LATER),
                                        .names = SW_NAMES_WORDS};

static const struct sw_key move_keys[] = {
    {"state", N_("the state it is in, a list of states, or any: each that is no end"), SW_TEXT,
     SW_OR(SW_LIST(SW_TEXT)), SW_MUST},
    {"event", N_("what happens"), SW_WORD(sw_life_events), SW_OR(SW_LIST(SW_WORD(sw_life_events))),
     SW_MUST},
    {"next", N_("the state it comes to"), SW_TEXT, SW_MUST},
    {"last", N_("with next_check and ask_next: the state it comes to when there is no next"),
     SW_TEXT},
    {"action", N_("what the engine does besides"), SW_WORD(actions), SW_INTO(sw_life_move, action)},
    {"outcome", N_("the outcome that this settles; none takes it back; left out, it stays"),
     SW_TEXT},
    {"by", N_("who alone may; left out, everybody who was told"), SW_LIST(SW_WORD(persons))},
    {"reason", N_("true: only with a reason"), SW_BOOL, SW_INTO(sw_life_move, reason)},
    {"other", N_("true: not by who proposed it"), SW_BOOL, SW_INTO(sw_life_move, other)},
    {"calm", N_("true: only when no level is left"), SW_BOOL, SW_INTO(sw_life_move, calm)},
};
const struct sw_keys sw_life_move_keys = {SW_TABLE("move", move_keys)};

static const struct sw_key file_keys[] = {
    {"start", N_("the state in which a case begins"), SW_TEXT, SW_MUST},
    {"states", N_("the states of a case, in the order in which lists show them"), SW_MAP(states),
     SW_MUST},
    {"outcomes", N_("how a case can turn out, each with the words that people read"),
     SW_MAP(outcomes), SW_MUST},
    {"answers", N_("what each digit of a reply from a phone means"), SW_MAP(digits), SW_MUST},
    {"reasons", N_("reasons why it is not true, by the digit that follows the answer"),
     SW_MAP(reasons)},
    {"words",
     N_("what people write in place of a digit, by the answer it means; one that ends with ? is "
        "only asked about"),
     SW_MAP(words)},
    {"rechecks", N_("how many days after clearance somebody looks again, ascending"),
     SW_LIST_TO(LIFE_CHECKS, SW_DAYS)},
    {"measures", N_("what can be done, and against which causes"), SW_MAP(measures)},
    {"kinds",
     N_("the action monitor: which kind of household (household.kind of schema.yaml) each becomes"),
     SW_MAP(kinds)},
    {"keep", N_("how long a case has its words after its end, such as 10y; without it for good"),
     SW_DAYS, SW_INTO(sw_life, keep)},
    {"moves", N_("the table: in which state what leads where"),
     SW_LIST(SW_MAP(sw_life_move_keys), SW_LATER), SW_LATER, SW_MUST},
};
const struct sw_keys sw_cases_keys = {SW_TABLE("cases", file_keys)};
