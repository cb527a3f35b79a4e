/* tests.h - the parsed form of rule tests. Private to rules/ and to explain/, which runs them.
 *
 *     tests.c     collects the tests of a rule file or test file
 *     testkeys.c  defines the format, which `shouwang schema tests` prints
 *     testform.c  parses and validates one test
 */
#ifndef RULES_TESTS_H
#define RULES_TESTS_H

#include "core/rules/rules.h"
#include <shouwang/rules/ruleset.h>

/* The id of the household that a rule test is about, unless an entry of the test names another one
 * with `of:`. */
#define SW_MAIN_HOUSEHOLD "T0001"

/* The county's own rule file, whose definitions replace those of the other files. In tests/, the
 * file of this name is the county's too. */
#define SW_LOCAL_RULES "local.yaml"

/* Checks whether a path names such a file. */
static inline bool sw_is_local_file(struct sw_str path)
{
    return sw_str_is(path, SW_LOCAL_RULES) || sw_str_ends(path, SW_STR("/" SW_LOCAL_RULES));
}

enum sw_test_entry_kind { ENTRY_EVENT, ENTRY_FACTS, ENTRY_PERSONS, ENTRY_EXPECTATION };

/* One dated entry of a test: an input for the engine, or an expectation. */
struct sw_test_entry {
    /* day on which the test sends this input to the engine or checks this expectation */
    sw_day day;
    /* The day on which the event that this entry of a rule test sends is said to have happened. */
    sw_day on;
    enum sw_test_entry_kind kind;
    const struct sw_yaml *y;
    /* the name, or list of names, of the households that this test entry is about; NULL for the
     * test's main household */
    const struct sw_yaml *of;
    /* The area that a rule test's event is about, if it is an event about an area; NULL means the
     * village of the test's household. */
    const struct sw_yaml *area;
    /* the YAML map with the fields of the test's event, or with the household's changed facts or
     * members; NULL if the entry only retracts an earlier event */
    const struct sw_yaml *data;
    /* The id that a rule test gives this event, so that a later entry of the test can retract it;
     * NULL if it has none. */
    const struct sw_yaml *id;
    /* The id of an earlier event of the same rule test that this entry retracts, or NULL. */
    const struct sw_yaml *reverses;
    /* The type of the event that this entry of a rule test sends. */
    const struct sw_stream *stream;
    /* the person that the test event is about, if its event type has one */
    const struct sw_yaml *person;
};

/* One validated rule test. Its initial households, their members and the feeds that count as
 * overdue are not parsed in advance; the code that runs the test reads them from the test's YAML
 * map `y`. */
struct sw_test {
    struct sw_test *next;
    const struct sw_yaml *y;
    struct sw_test_case what;
    uint32_t rule;           /* index of the tested rule; SW_NONE for the whole ruleset */
    struct sw_rule_set with; /* the rules of the files that the test lists under `with` */
    /* the parameter values that the test's file fixes under `test_params`, or NULL */
    const struct sw_yaml *params;
    /* The inputs and expectations of this rule test, sorted by day. Within a day, expectations come
     * last. */
    struct sw_test_entry *entry;
    size_t n_entries;
};

/* A separate test file, parsed as YAML. */
struct sw_test_file {
    struct sw_arena arena;
    const struct sw_yaml *root;
};

extern const struct sw_keys sw_event_keys, sw_test_keys, sw_test_params_keys;

/* The values that a test can check. sw_expectable has their YAML keys. */
enum sw_expectation {
    EXPECT_SCORE,
    EXPECT_LEVEL,
    EXPECT_ALERT,
    /* Not an expectation itself, but a boundary in this enum. The values from here on check the
     * result of the tested rule, and those before check the household or area as a whole. */
    EXPECT_OF_RULE,
    EXPECT_POINTS = EXPECT_OF_RULE,
    EXPECT_TRUTH,
    EXPECT_TASK,
    EXPECT_MESSAGE,
    EXPECT_CLAIM,
    EXPECTABLE
};
extern const char *const sw_expectable[EXPECTABLE];
/* The values of the expectation `claim`, in the order of enum sw_claim_status. */
extern const char *const sw_claim_words[];

/* Parses the tests of a rule file or test file and appends them to the list *first. All rules must
 * be loaded. The tests are allocated in the ruleset's arena and point into `root`. */
void sw_read_tests(struct sw_ruleset *rs, const struct sw_yaml *root, struct sw_test **first,
                   struct sw_diag *diag);
/* Returns a reference to the ruleset as it is without the replacements in local.yaml. That is `rs`
 * itself if there are none, or if the files do not compile without them. */
struct sw_ruleset *sw_ruleset_as_shipped(struct sw_ruleset *rs);
/* Returns the field for a fact about a person, or NULL if there is none. The facts name, sex, birth
 * and relation exist in every schema. */
const struct sw_field *sw_test_person_field(const struct sw_schema *s, struct sw_str name);
/* Converts a YAML scalar to the JSON value that an event would carry in field `f`: a number or
 * boolean if the field's type and the text allow it, and otherwise a string. `f` may be NULL. */
struct sw_json sw_test_json(struct sw_arena *arena, const struct sw_field *f,
                            const struct sw_yaml *v);

#endif
