/* rules.h - a compiled ruleset as it lies in memory. Private to rules, engine and explain. */
#ifndef RULES_RULES_H
#define RULES_RULES_H

#include "rules/deadlines.h"
#include "rules/sending.h"
#include <shouwang/base/yaml_keys.h>
#include <shouwang/lang/lang.h>
#include <shouwang/model/registry.h>
#include <shouwang/rules/ruleset.h>

/* What rules about areas know of the area itself. */
enum { AREA_NAME, AREA_HOUSEHOLDS };

/* The engine's own decisions, as events that rules can read. */
enum sw_decision { ALERT_RAISED, ALERT_EASED, CASE_CLEARED, FAMILY_NAMED, DECISIONS };

enum {
    RULES_MAX = 512,
    LEVELS_MAX = 7,
    PARAMS_MAX = 500,
    CATEGORIES_MAX = 64,
    RULE_WORDS = RULES_MAX / 64,
    BANK_HOUSEHOLD = 0,
    BANK_PARAMS = 1,
    SMS_CAUSE_MAX = 10,
    QUESTION_MAX = 30,
    STORM_DAYS_MAX = 56,
    ASKED_MAX = 5, /* people, about one household */
};

/* A set of rules, one bit each. */
struct sw_rule_set {
    uint64_t word[RULE_WORDS];
};

static inline void sw_rules_add(struct sw_rule_set *s, uint32_t rule)
{
    s->word[rule / 64] |= UINT64_C(1) << rule % 64;
}

static inline bool sw_rules_has(const struct sw_rule_set *s, uint32_t rule)
{
    return (s->word[rule / 64] >> rule % 64 & 1) != 0;
}

struct sw_dated {
    sw_day from; /* INT32_MIN: ever since */
    struct sw_value value;
    struct sw_str source;         /* what it rests on; may be empty */
    const struct sw_value *filed; /* the folder's, where the pages set another; else NULL */
};

struct sw_param {
    struct sw_place at;
    struct sw_str name, label, unit;
    struct sw_str source; /* of the values that name none of their own */
    enum sw_kind kind;    /* of its values: money, int or double */
    struct sw_value min, max;
    struct sw_dated *value; /* ascending by from */
    size_t n;
};

struct sw_override {
    const struct sw_yaml *source; /* its entry in areas.yaml */
    struct sw_str area;           /* code or name */
    sw_day from, until;           /* first and last day */
    uint32_t param;
    struct sw_value value;
};

/* Its `reason`, or `by` whom it was decided, which may be empty. */
static inline struct sw_str sw_override_says(const struct sw_override *o, const char *key)
{
    const struct sw_yaml *y = sw_yaml_get(o->source, key);

    return y == NULL ? SW_STR("") : y->text;
}

struct sw_category {
    struct sw_str name, label;
    double cap; /* INFINITY: none */
};

struct sw_level {
    struct sw_str name, label;
    double enter, leave;    /* INFINITY: no points give it, but rules */
    int32_t hold, cooldown; /* days */
};

enum sw_on_unknown { SW_UNKNOWN_TASK, SW_UNKNOWN_TRUE, SW_UNKNOWN_FALSE };

/* Whom a rule is about. An area's kind is its depth: the county has no parent. */
enum sw_subject_kind { OF_HOUSEHOLD, OF_VILLAGE, OF_TOWNSHIP, OF_COUNTY, SUBJECT_KINDS };
extern const char *const sw_subject_names[SUBJECT_KINDS + 1]; /* keys.c; NULL at the end */

/* While the feed is silent, a rule begins to count for nobody who has events of the stream; 0: for
 * nobody at all. */
struct sw_awaited {
    uint32_t feed;
    uint16_t of;
};

struct sw_rule {
    enum sw_subject_kind subject;
    struct sw_str name, label;
    struct sw_str sms; /* the cause in a text message; at most 10 characters, nothing sensitive */
    struct sw_str question; /* to who lives in the area: which households …? Empty: none */
    uint32_t category;
    uint8_t hard; /* number of the level it holds at least, 0: none */
    bool task;    /* kind: task - work to do, no points */
    bool enabled, storm;
    bool is_tuned;    /* switched off on the pages */
    bool owner_alone; /* tell: owner - the team has it from a rule about the village */
    bool each_time; /* alerts whenever it begins to hold, or gets a new event after its case closed
                     */
    int32_t ask;    /* so many must say that it is so before anybody visits; 0: nobody is asked */
    int32_t again_after;   /* days after which an answer is too old; 0: a cause of its own */
    struct sw_prog *again; /* points that are more than it was about; NULL: days alone count */
    bool daily;            /* of an area: judged the day after its events, not with each of them */
    enum sw_on_unknown unknown;
    int32_t wait, keep, cooldown; /* `for`, `keep`, `cooldown` in days */
    sw_day from, until;           /* within its file's `effective` */
    struct sw_term deadline;      /* of its own, beside the level's; empty: none */
    struct sw_prog *when, *clear, *score, *message;
    struct sw_prog *list; /* of an area's rule: which of its households to look at, NULL: none */
    const struct sw_awaited *waits_for; /* whose silence could make it true; SW_NONE at the end */
    const struct sw_yaml *source;       /* its map in the file */
};

struct sw_wording {
    struct sw_str text[TEXTS];
    struct sw_term deadline[LEVELS_MAX + 1];               /* by level */
    struct sw_stage stage[LEVELS_MAX + 1][STAGES_MAX + 1]; /* with at: 0 behind the last */
};

/* ---- people.yaml, routes.c ---- */

enum { ROLES_MAX = 16, ROUTES_MAX = 64, ROLE_LIST_MAX = 8 };

/* Somebody who is assigned to a household, or a team that is to a place. */
struct sw_role {
    struct sw_str name, label;
    enum sw_subject_kind of;
    unsigned int can; /* enum sw_can */
};

struct sw_role_list {
    uint8_t role[ROLE_LIST_MAX + 1]; /* numbers of roles; one more for the county behind them */
    uint8_t n;
};

struct sw_route {
    struct sw_str name;
    uint8_t levels;                          /* a bit each, 0: all */
    struct sw_rule_set *rules;               /* only when one of them counts; NULL: whatever does */
    const struct sw_yaml *areas;             /* NULL: everywhere */
    struct sw_role_list owner, notify, copy; /* owner: nearest first, the county's among them */
    struct sw_role_list ask;                 /* who knows the household, in the order of asking */
};

enum { CHANNELS_MAX = 4 };

struct sw_routing {
    struct sw_channel channel[CHANNELS_MAX]; /* at least one, in the order of trying */
    size_t n_channels;
    int32_t drill_day; /* of the month; 0: none */
    struct sw_role role[ROLES_MAX];
    size_t n_roles, n_routes;
    struct sw_route *route;      /* the first that fits; the last fits every case */
    struct sw_prog *needs_owner; /* of a household; NULL: none has to have a cadre */
    int64_t bad_number_after;    /* failures in a row */
    sw_day check_until;          /* last day on which answers are checked by visits */
};

/* Facts that the engine knows by name. */
enum { FACT_NAME, FACT_TOWNSHIP, FACT_VILLAGE, FACT_KIND, FACT_MONITORED, FACT_SINCE, KNOWN_FACTS };

struct sw_ruleset {
    unsigned int owners;
    struct sw_bundle *bundle;
    struct sw_arena arena;
    struct sw_schema *schema;
    struct sw_lang *lang;      /* rules about households */
    struct sw_lang *area_lang; /* rules about areas: other names, other streams */
    const char *dir;           /* in findings */

    struct sw_rule_file *file; /* in order of their names */
    size_t n_files;
    int64_t params_version; /* 0: not given */
    int64_t activation;     /* see sw_ruleset_number() */
    struct sw_param *param;
    struct sw_override *override;
    struct sw_category *category;
    struct sw_level *level; /* [1] lowest … [n_levels]; [0] is "none" */
    struct sw_rule *rule;
    uint32_t *order; /* of evaluation: what fired() asks about comes first */
    size_t n_params, n_overrides, n_categories, n_levels, n_rules;
    struct sw_wording wording;
    struct sw_routing routing;
    struct sw_sending sending;
    const struct sw_calendar *calendar; /* NULL: there is none */
    struct sw_life *workflow;           /* workflow.h */

    struct sw_rule_set *by_stream; /* rules to evaluate anew when a stream has a new event */
    struct sw_rule_set *needs;     /* by rule: whom it asks about with fired(), itself among them */
    struct sw_rule_set *askers;    /* by rule: who asks about it, itself among them */
    struct sw_rule_set *area_by_stream;   /* the same, of areas around or inside */
    struct sw_rule_set of[SUBJECT_KINDS]; /* all rules, by whom they are about */
    struct sw_rule_set daily;
    uint16_t decision[DECISIONS]; /* streams of the engine's own events, 0: undeclared */
    uint16_t measure, visit;      /* those of what was told on cases, 0: undeclared */
    bool uses_members;
    uint32_t fact[KNOWN_FACTS]; /* numbers of these fields; SW_NONE: undeclared */
    struct sw_test *tests;      /* those in the rule files: tests.h */
};

/* Where its name stands. */
static inline struct sw_place sw_rule_at(const struct sw_rule *r)
{
    return sw_yaml_get(r->source, "rule")->at;
}

static inline struct sw_lang *sw_rule_lang(const struct sw_ruleset *rs, const struct sw_rule *r)
{
    return r->subject == OF_HOUSEHOLD ? rs->lang : rs->area_lang;
}

/* keys.c: tables of what is inside the files (those of whole files: ruleset.h) */
extern const struct sw_keys sw_category_keys, sw_level_keys, sw_rule_keys;
extern const struct sw_keys sw_param_keys, sw_dated_keys, sw_override_keys;
extern const struct sw_keys sw_deadlines_keys, sw_clocks_keys;

/* A value of a parameter as it stands in a file; range not checked. */
bool sw_param_read(const struct sw_param *p, const struct sw_yaml *y, struct sw_value *out,
                   struct sw_diag *diag);
bool sw_param_in_range(const struct sw_param *p, struct sw_value v, const struct sw_yaml *y,
                       struct sw_diag *diag);
int64_t sw_param_find(const struct sw_ruleset *rs, struct sw_str name); /* -1: none */
void sw_load_params(struct sw_ruleset *rs, const struct sw_yaml *root, struct sw_diag *diag);
/* params.csv as the tree that params.yaml would be. */
struct sw_yaml *sw_params_table(struct sw_arena *arena, struct sw_str file, struct sw_str text,
                                struct sw_diag *diag);
/* tuned.c; root: NULL when nothing is tuned. */
void sw_tune_params(struct sw_ruleset *rs, const struct sw_yaml *root, struct sw_diag *diag);
void sw_tune_rules(struct sw_ruleset *rs, const struct sw_yaml *root, struct sw_diag *diag);
void sw_load_areas(struct sw_ruleset *rs, const struct sw_yaml *root, struct sw_diag *diag);
/* ruleset_order.c: the order of evaluation, told when rules ask in circles; then which rules to
 * evaluate when a stream changes, and what else is asked of rules while judging. */
void sw_sort_rules(struct sw_ruleset *rs, struct sw_diag *diag);
void sw_index_rules(struct sw_ruleset *rs);
void sw_load_wording(struct sw_ruleset *rs, const struct sw_yaml *root, struct sw_diag *diag);
/* routes.c; root: NULL when the folder has no people.yaml. Rules are known by then. */
void sw_load_people(struct sw_ruleset *rs, const struct sw_yaml *root, struct sw_diag *diag);
/* The route of this name, n_routes when there is none; the role, n_roles. */
uint8_t sw_route_named(const struct sw_ruleset *rs, struct sw_str name);
uint8_t sw_role_named(const struct sw_ruleset *rs, struct sw_str name);
/* The first of its kind: teams that name no role have this one. */
bool sw_role_is_usual(const struct sw_routing *w, const struct sw_role *r);
/* The level of this name; 0: there is none, which is told at its place. */
uint32_t sw_level_named(const struct sw_ruleset *rs, struct sw_str name, struct sw_place at,
                        struct sw_diag *diag);
/* Which of n names stands in `y`; -1: none, and a finding says which there are. `what`: _("no …").
 */
int64_t sw_find_name(const struct sw_yaml *y, const char *what, const struct sw_str *names,
                     const struct sw_str *labels, size_t n, struct sw_diag *diag);
/* The same of categories; of levels, where 0 is none. */
int64_t sw_find_category(const struct sw_ruleset *rs, const struct sw_yaml *y,
                         struct sw_diag *diag);
uint8_t sw_find_level(const struct sw_ruleset *rs, const struct sw_yaml *y, const char *what,
                      struct sw_diag *diag);
/* Every rule file: its categories, levels, lists and macros, then (second pass) its rules. */
void sw_load_rule_heads(struct sw_ruleset *rs, const struct sw_yaml *root, struct sw_diag *diag);
void sw_load_rules(struct sw_ruleset *rs, const struct sw_yaml *root, struct sw_diag *diag);
/* versions.c: a rule file's own words about itself, and what they bound. */
void sw_load_rule_file(struct sw_ruleset *rs, const struct sw_yaml *root, struct sw_diag *diag);
void sw_bound_rule(const struct sw_ruleset *rs, const struct sw_yaml *root, struct sw_rule *r,
                   struct sw_diag *diag);
/* Whether a program (NULL: none, it does not) reads a slot of a bank. */
bool sw_prog_looks_at(const struct sw_prog *p, unsigned bank, uint32_t slot);
/* A warning for each parameter and each kind of event that no rule reads. */
void sw_check_unused(const struct sw_ruleset *rs, struct sw_diag *diag);
/* Whether any of a rule's programs reads a parameter, that of its message among them. */
bool sw_rule_reads(const struct sw_rule *r, uint32_t param);
/* A warning for each override for an area that the registry does not know. */
void sw_check_areas(const struct sw_ruleset *rs, const struct sw_registry *r, struct sw_diag *diag);
/* The streams declared for the engine's own decisions. */
void sw_check_decisions(struct sw_ruleset *rs, struct sw_diag *diag);
/* Names and streams for rules about households and for rules about areas. */
void sw_declare_names(struct sw_ruleset *rs);

/* The parameters of an area on a day: value[i] and the first later day it changes. */
void sw_params_at(const struct sw_ruleset *rs, const struct sw_registry *r, uint32_t area,
                  sw_day day, struct sw_value *value, sw_day *until);
/* The override that gives an area its value of a parameter on a day; NULL: the county's holds. */
const struct sw_override *sw_override_at(const struct sw_ruleset *rs, const struct sw_registry *r,
                                         uint32_t area, sw_day day, uint32_t param);
bool sw_override_concerns(const struct sw_override *o, const struct sw_registry *r, uint32_t area);
/* True when some override may concern the area or one around it. */
bool sw_params_differ(const struct sw_ruleset *rs, const struct sw_registry *r, uint32_t area);

bool sw_prog_reads_stream(const struct sw_prog *p, uint32_t stream);

#endif
