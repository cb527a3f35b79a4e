/* schema.h - the event schema from rules/schema.yaml: event types (streams), their fields, enums
 * and feeds.
 * Layer: model. A schema is immutable after loading and owns everything it points to. */
#ifndef SHOUWANG_MODEL_SCHEMA_H
#define SHOUWANG_MODEL_SCHEMA_H

#include <shouwang/base/diag.h>
#include <shouwang/base/intern.h>
#include <shouwang/base/yaml_keys.h>
#include <shouwang/base/zone.h>
#include <shouwang/lang/lang.h>

enum sw_field_type {
    /* an amount of money, written in yuan and stored as an int64_t number of fen (0.01 yuan) */
    SW_FMONEY,
    SW_FINT,
    SW_FNUMBER, /* a number that may have a fraction, stored as a double */
    SW_FBOOL,
    SW_FDATE,
    SW_FSTRING,
    SW_FPERSON, /* written as a registered person's id, stored as the person's index */
    SW_FAREA,   /* written as a registered area's code, stored as the area's index */
    SW_FENUM
};

struct sw_enum {
    struct sw_str name;
    struct sw_enum_item *items;
    size_t n;
};

struct sw_field {
    struct sw_str name, label;
    enum sw_field_type type;
    bool optional;
    const struct sw_enum *of; /* the allowed values, for SW_FENUM */
    struct sw_value min, max; /* limits of a numeric field; SW_KUNKNOWN if not declared */
};

enum sw_scope { SW_HOUSEHOLD, SW_PERSON, SW_AREA };

/* A stream's `replaces:` setting: the period within which a row replaces an older row with the same
 * subject and key (see replace.h). */
enum sw_replaces {
    SW_REPLACES_NONE, /* rows accumulate and never replace each other */
    SW_REPLACES_ALL,
    SW_REPLACES_YEAR,
    SW_REPLACES_MONTH,
    SW_REPLACES_DAY,
    /* a row replaces older rows within a period that schema.yaml declares under `periods:` */
    SW_REPLACES_PERIOD
};

/* A stream's `compare:` setting in schema.yaml. It names the household or person fact in the
 * register against which a department's complete lists are checked for differences. */
struct sw_compare {
    /* the stream that holds the register's facts about households or persons, against which a
     * department's list is checked; NULL if there is no such check */
    const struct sw_stream *facts;
    uint32_t fact; /* index of the compared field in `facts` */
    /* Index of the field in a department's rows that is compared with a fact in the register. If it
     * is SW_NONE, the mere presence of a row means that the fact should be true. */
    uint32_t field;
    /* bit v is set if every subject whose registered fact has the value v (0 to 63) must appear in
     * the department's list */
    uint64_t all;
    /* a row in the department's list also counts as a difference if the register has no value for
     * the compared fact */
    bool unregistered;
};

#define SW_STREAMS_MAX 250
#define SW_FIELDS_MAX  60

/* A stream is one event type. Stream 0 holds the household's own facts: all of its fields are
 * optional, the newest value of each applies, and field 0 is the area. */
struct sw_stream {
    struct sw_place at; /* position of the declaration in schema.yaml */
    struct sw_str name, label, feed;
    uint16_t id;
    enum sw_scope scope;
    /* true if events of this type are reported for only some subjects or occasions (`coverage:
     * partial` in schema.yaml), so a missing event does not prove that nothing happened */
    bool partial;
    /* size in bytes of the bitmap with which a stored event marks the fields it has, at one bit per
     * field */
    uint8_t presence;
    struct sw_field *fields;
    uint32_t n_fields;
    uint32_t end; /* 1 + index of the date field that holds an event's last day; 0 if none */
    /* 1 + index of the field that holds the hour at which an event ends; 0 if none */
    uint32_t end_hour;
    /* index in sw_schema.feeds of the feed that reports this event type */
    uint32_t feed_number;
    /* True if the stream holds facts about a household or person, each of which applies from its
     * day on. Of two facts with the same timestamp, the later arrival wins. */
    bool facts;
    /* an event of this type means that the person it names leaves the household on that day */
    bool leaves;
    bool of_engine; /* `feed: engine`: only the engine produces these events */
    /* the period within which a new row replaces an older one: an enum sw_replaces */
    uint8_t replaces;
    /* if `replaces` is SW_REPLACES_PERIOD, the index in sw_schema.periods of the period within
     * which newer rows replace older ones */
    uint8_t period;
    uint64_t key; /* bitmask of the fields that must be equal for one row to replace another */
    int32_t keep; /* retention period in days; 0 means forever */
    struct sw_compare compare;
    /* The `cap:` map of schema.yaml, which says how each field is filled from a CAP (Common
     * Alerting Protocol) alert, or NULL. */
    const struct sw_yaml *cap;
    /* The `review:` map of schema.yaml, or NULL. An event is listed for review by a person if each
     * field in the map has one of the values given there. */
    const struct sw_yaml *review;
};

/* A feed is a department or system that sends events. A feed that has been silent for longer than
 * its period is stale, and the absence of its events then proves nothing. */
struct sw_feed {
    struct sw_str name;
    /* the expected number of days between the feed's reports; if 0, the feed never counts as
     * overdue */
    int32_t period;
    /* the feed sends its rows as one batch per reporting period, and ends it with
     * feed.batch.closed */
    bool batch;
    /* each of the feed's batches lists all current rows and supersedes the older ones */
    bool cumulative;
    int32_t rows_min, rows_max; /* expected size of a batch; 0 if not declared */
    double missing;             /* fraction of a batch's rows that may fail to arrive */
    /* name of the gateway over which the results of household visits are sent back to this
     * department, or empty */
    struct sw_str answers;
    /* The event `source` that the feed may use, and the name under which it acts on cases (see
     * rights.h). Each is empty if not declared. */
    struct sw_str source, by;
    /* The event types that the feed may send in addition to its own, and the codes of the areas
     * that it may report on. NULL means no additional types, and all areas, respectively. */
    const struct sw_yaml *types, *areas;
};

struct sw_period {
    struct sw_str name;
    int32_t month, day;
};

struct sw_schema {
    struct sw_arena arena;
    int64_t version; /* the schema's version number, from the key `schema:` in schema.yaml */
    /* `unknown: refuse`: refuse events about unregistered subjects instead of holding them as
     * pending */
    bool refuse_unknown;
    uint64_t digest; /* hash of the file; a snapshot made with a different hash is not used */
    struct sw_zone *zone;
    struct sw_enum *enums;
    size_t n_enums;
    struct sw_stream *streams; /* streams[0] holds the household facts */
    size_t n_streams;
    /* in at least one stream, newer rows replace older ones (`replaces:` in schema.yaml) */
    bool any_replaces;
    struct sw_period *periods;
    size_t n_periods;
    /* the feeds: those that an event type names as its sender, and those that schema.yaml allows to
     * send further types (`types:`) */
    struct sw_feed *feeds;
    size_t n_feeds;
    /* The stream of person facts, which are stored in the household's history. Field 0 is the
     * person. NULL if the schema declares no person facts. */
    const struct sw_stream *persons;
    /* the data fields of the event registry.person: `household`, then the person facts declared in
     * schema.yaml, then the built-in fields */
    struct sw_field *person_fields;
    uint32_t n_person_fields;
    /* the data fields of the event registry.household: the household facts, then `into` (for a
     * merge) and `from` (for a split) */
    struct sw_field *household_fields;
    uint32_t n_household_fields;
    struct sw_intern names; /* maps a stream's name to its id */
};

/* the keys that are allowed at the top level of schema.yaml, for validating the file and generating
 * its JSON Schema */
extern const struct sw_keys sw_schema_keys;

#define SW_FACTS     0 /* id of the stream of household facts */
#define SW_FACT_AREA 0 /* index of the area field in the household facts */

#define SW_PERSON_FACTS "registry.person" /* name of the stream of person facts */
#define SW_FACT_PERSON  0                 /* index of the person field in the person facts */

/* Reads and validates the schema file at `path`. Returns NULL if it added any error to `diag`. Free
 * the result with sw_schema_free(). */
struct sw_schema *sw_schema_load(const char *path, struct sw_diag *diag);
/* Works like sw_schema_load() on a text in memory. `file` is the name used in diagnostics. */
struct sw_schema *sw_schema_parse(struct sw_str file, struct sw_str text, struct sw_diag *diag);
/* Frees a schema and everything it points to. Does nothing if `s` is NULL. */
void sw_schema_free(struct sw_schema *s);

/* Returns the stream with this name, or NULL. Never returns the stream of household facts. */
const struct sw_stream *sw_schema_stream(const struct sw_schema *s, struct sw_str name);
/* Returns the stream's field with this name, or NULL. If the field exists and `index` is not NULL,
 * stores the field's index there. */
const struct sw_field *sw_stream_field(const struct sw_stream *st, struct sw_str name,
                                       uint32_t *index);
/* Returns the first day that is still retained with a retention period of `keep` days. The period
 * is counted back from the first of the current month. The cutoff is thus constant for a month, so
 * results do not depend on when the purge ran, and at least `keep` days are always available. */
sw_day sw_retention_start(sw_day today, int32_t keep);
/* Returns the index of the stream's first field of type person, or SW_NONE. */
uint32_t sw_stream_person(const struct sw_stream *st);
/* Returns the index of the enum value with this name, or -1 if there is none. */
int32_t sw_enum_find(const struct sw_enum *e, struct sw_str name);

#endif
