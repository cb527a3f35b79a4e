/* event.h - parses and validates events in the JSON format of CloudEvents 1.0.
 * Layer: model. Pure. The input text must outlive the parsed event; other memory comes from the
 * caller's arena. Each parser returns SW_ACCEPTED, or the reason for refusing the event together
 * with a message for the sender in *err.
 *
 * An event can reverse (cancel) an earlier event of the same source by naming its id in the
 * attribute `reverses`. */
#ifndef SHOUWANG_MODEL_EVENT_H
#define SHOUWANG_MODEL_EVENT_H

#include <shouwang/base/err.h>
#include <shouwang/base/json.h>
#include <shouwang/model/schema.h>

struct sw_registry;

#define SW_EVENT_BYTES_MAX 65536
/* the most attributes of an event, and the most bytes of the name and the value of each */
enum { SW_ATTRIBUTES_MAX = 64, SW_ATTRIBUTE_NAME_MAX = 64, SW_ATTRIBUTE_BYTES_MAX = 1000 };

#define SW_HEARTBEAT "feed.heartbeat" /* event type: a feed is alive but has no news */
/* event type: a feed has sent all rows of a batch */
#define SW_BATCH_CLOSED "feed.batch.closed"
/* The prefix of the attribute `source` in events that were made from the rows of an imported
 * spreadsheet. */
#define SW_TABLE_SOURCE "table/"
/* The attribute `source` of the rows of an imported register or staff table. Such a row is compared
 * with the register by its values, not by its id, and null in its data clears a fact. */
#define SW_REGISTER_SOURCE "import/register"
#define SW_CASE_ACT        "case.act" /* event type: a person acts on a case */
/* prefix of the event types that record a user's action for the audit log */
#define SW_PAGE         "page."
#define SW_PENDING_DROP "pending.drop" /* event type: discard a pending event */
/* The attribute that says who sent an event: "account/ID" (a person or an API token), "operator",
 * "inbox/FEED", "anonymous" (a public page) or "feed/NAME". Only the service sets it. A feed's
 * reports and the events of the county's own endpoint have none. */
#define SW_AUTHOR "author"
/* attribute that identifies the file an event came from */
#define SW_IMPORT_ID "importid"
/* event type: remove all events of one imported file */
#define SW_IMPORT_RETRACT "import.retract"
/* event type: the rows of a register table follow, which may have been imported before */
#define SW_IMPORT_BEGIN "import.begin"
/* event type: an operator accepts a difference between a department's list of households or persons
 * and the register */
#define SW_DIFFERENCE_RESOLVE "difference.resolve"

/* event type: an update or cancellation of a public (CAP) warning did not match exactly one earlier
 * warning */
#define SW_WARNING_UNMATCHED "warning.unmatched"

/* The reason why an event was refused. sw_refusal_name() gives the `reason` used in metrics and in
 * the table of refused inputs. */
enum sw_refusal {
    SW_ACCEPTED,
    SW_REFUSED_TOO_LARGE,
    /* The event is refused because its JSON has bad syntax or UTF-8, is nested too deep, or has a
     * duplicate key. */
    SW_REFUSED_NOT_JSON,
    SW_REFUSED_ENVELOPE, /* a CloudEvents attribute is missing or malformed */
    SW_REFUSED_UNKNOWN_TYPE,
    SW_REFUSED_MISSING_FIELD,
    SW_REFUSED_UNKNOWN_FIELD,
    /* a data field has the wrong type, an unknown enum value or a value out of range */
    SW_REFUSED_BAD_FIELD,
    /* The event is refused for an unacceptable date: for example, it happened before 1990 or was
     * recorded before 1970. */
    SW_REFUSED_BAD_DATE,
    /* The event is refused because it names a household, person, area, cadre or team that is not
     * registered. */
    SW_REFUSED_UNKNOWN_SUBJECT,
    SW_REFUSED_CONFLICT, /* the event contradicts the registry */
    /* The event is refused because there is no capacity for it, in its subject's history of events
     * or among the pending events. */
    SW_REFUSED_TOO_MANY,
    /* The event is refused because it is dated after tomorrow. It can be sent again later. */
    SW_REFUSED_NOT_YET,
    SW_REFUSED_REUSED_ID, /* an earlier event had the same id but different content */
    /* the household or person that the event is about was erased on request */
    SW_REFUSED_ERASED,
    /* The event is refused because it is older than the retention period of its type. */
    SW_REFUSED_TOO_OLD,
    /* the event's `source` attribute is not one that the sending feed may use (rights.h) */
    SW_REFUSED_FOREIGN_SOURCE,
    SW_REFUSED_FOREIGN_TYPE, /* the feed may not send this event type */
    /* The event is refused because its subject is outside the areas that the feed may report on. */
    SW_REFUSED_FOREIGN_AREA,
    SW_REFUSED_FATAL, /* the input has crashed the daemon twice */
    SW_REFUSALS
};

/* Returns the name of a refusal reason as a static string, such as "missing_field". */
const char *sw_refusal_name(enum sw_refusal r);

/* The kinds of entity in the registry. Each is changed by events of type "registry.<name>". */
enum sw_entity {
    SW_EAREA,
    SW_EHOUSEHOLD,
    SW_EPERSON,
    SW_ECADRE,
    SW_ETEAM,
    SW_EASSIGNMENT,
    SW_EABSENCE,
    SW_ESHIFT,
    SW_EMATCH,
    SW_ENTITIES
};

/* Returns the name of an entity kind as a static string, such as "area" or "household". */
const char *sw_entity_name(enum sw_entity e);
/* Returns the data fields that a registry event for entity `e` may have, and stores their number in
 * *n. The fields of households and persons come from the schema, which owns them. */
const struct sw_field *sw_entity_fields(const struct sw_schema *s, enum sw_entity e, uint32_t *n);

/* The personal details that a source attaches to an event, for comparison with the registry. They
 * are stored only in the event's own text. */
struct sw_person_details {
    /* pseudonym of the person's name, from the attribute `personname`; empty if absent */
    struct sw_str name;
    /* code or name of the person's village, from the attribute `personarea`; empty if absent */
    struct sw_str area;
    /* the person's date of birth, from the attribute `personbirth`; valid only if has_birth is
     * set */
    sw_day birth;
    bool has_birth;
};

/* The validated CloudEvents attributes of an event, before any lookup in the schema or registry.
 * All members are borrowed. */
struct sw_envelope {
    struct sw_str id, source, type, subject;
    struct sw_str reverses; /* id of an earlier event of this source to reverse, or empty */
    sw_time time;           /* when the event happened; 0 if absent */
    /* when the source recorded the event (attribute `recordedtime`); 0 if absent */
    sw_time known;
    bool has_time, has_known;
    struct sw_person_details who;
    /* The event's JSON attribute `data`, which holds its fields, or NULL if it is absent. */
    const struct sw_json *data;
    /* The complete event, including extension attributes. Also set for a refused event, provided
     * that it is a JSON object. */
    const struct sw_json *whole;
};

/* Parses `text` as JSON and validates its CloudEvents attributes into *out. */
enum sw_refusal sw_envelope_read(struct sw_arena *arena, struct sw_str text,
                                 struct sw_envelope *out, struct sw_err *err);
/* Returns an event's text with `author` as its attribute SW_AUTHOR, whatever the sender wrote
 * there, or without that attribute if `author` is empty. A new text is in `arena`. Malformed text
 * stays malformed. */
struct sw_str sw_event_stamp(struct sw_str event, struct sw_str author, struct sw_arena *arena);

/* Appends, as one line, the JSON Schema (draft 2020-12) of all event types, including registry
 * events. It covers the checks that do not depend on the contents of the registry. */
void sw_events_schema(const struct sw_schema *schema, struct sw_buf *out);

/* The reason why an event cannot be matched to one registered person. */
enum sw_doubt {
    SW_DOUBT_NONE,
    /* The event cannot be matched to a person, because its identity number is not registered, or
     * not yet. */
    SW_DOUBT_UNKNOWN,
    /* The event cannot be matched to a person, because its name or date of birth differs from that
     * of the registered person. */
    SW_DOUBT_DIFFERS,
    /* The event cannot be matched to one person, because several are registered with its identity
     * number. */
    SW_DOUBT_SHARED,
    /* The event cannot be matched to a person, because its identity number is invalid. It does give
     * a name. */
    SW_DOUBT_WRONG,
    /* The event cannot be matched to a person, because it gives only a name and no identity
     * number. */
    SW_DOUBT_UNNUMBERED,
    SW_DOUBTS
};

struct sw_event {
    const struct sw_stream *stream;
    uint32_t subject; /* index of the household or area in the registry */
    uint32_t person;  /* index of the person whom the subject names, or SW_NONE */
    bool is_area;
    /* True if the event is a row of an imported table. A second event with the same id then counts
     * as a harmless repeat only if its date is equal too. */
    bool is_row;
    bool is_imported; /* the event holds facts from an imported table of the register */
    bool is_undated;  /* that table has no date, so `day` is only that of its import */
    bool has_data;    /* false if the event only reverses another event */
    sw_day day;       /* local day on which the event happened */
    uint16_t moment;  /* The time of day at which the event happened, in units of two seconds. */
    /* A hash of the event's attributes `source` and `id`, used to detect an event that is sent
     * twice. */
    uint64_t key;
    /* The `key` (hash of source and id) of the earlier event that this one retracts, or 0. */
    uint64_t reverses;
    /* Hash of the event's content (sw_event_content()). If the event is stored without its fields,
     * this hash distinguishes a repeat from a different event that reuses the id. */
    uint32_t content;
    /* When the source recorded the event, in seconds since 1970. In streams in which newer rows
     * replace older ones, this decides which row is newest. */
    uint32_t stated;
    /* The event's data: one value for each field of its type, with the kind SW_KUNKNOWN for an
     * absent field. */
    struct sw_value *value;
    /* For facts of a household or person: bit i is set if field i becomes unknown again. */
    uint64_t cleared;
    uint64_t confirmed; /* bit i: a dated table repeats the imported value of field i */
    /* If the event was refused only because a household or person is not registered yet,
     * `missing_kind` says how the event names it: "household", "person", "person-idno" (by identity
     * number) or "person-name". `missing` is then the id or pseudonym, and is otherwise empty. */
    const char *missing_kind;
    struct sw_str missing;
    /* A hash of the details by which the event identifies a person, such as identity number and
     * name, or 0 if there are none. If the county decides by hand which person they refer to, its
     * decision is stored under this hash. */
    uint64_t identity_hash;
    enum sw_doubt doubt;
    /* if `doubt` is SW_DOUBT_DIFFERS, the index of the registered person whose name or date of
     * birth differs from the event's */
    uint32_t differs_from;
};

/* Validates a department's event against the schema and the current registry, and fills *out. `now`
 * is the default for the event's time and the reference for rejecting future dates. If the result
 * is SW_REFUSED_UNKNOWN_SUBJECT and out->missing is not empty, the event is otherwise valid and can
 * wait for its subject to be registered. */
enum sw_refusal sw_event_read(struct sw_arena *arena, const struct sw_schema *schema,
                              const struct sw_registry *registry, const struct sw_envelope *in,
                              sw_time now, struct sw_event *out, struct sw_err *err);

/* Returns the index of the feed named by the subject feed/NAME. Returns SW_NONE and sets *err if
 * the schema has no such feed. */
uint32_t sw_feed_find(const struct sw_schema *s, const struct sw_envelope *in, struct sw_err *err);

/* The contents of a feed.batch.closed event, by which an office reports that it has sent all rows
 * of one batch of data. */
struct sw_batch_report {
    uint32_t feed;
    uint32_t rows;
    /* How many rows of the feed's batch the daemon acknowledged as repeats of rows that it already
     * had. */
    uint32_t known;
    uint64_t key; /* hash of the event's (source, id), used to detect repeats */
    /* hash of the name that the feed gave the batch's reporting period, or 0 if it gave none */
    uint64_t period;
    int64_t sum; /* total of the amounts in the batch's rows, in fen (0.01 yuan) */
    bool has_sum;
    bool is_part; /* the list may have other parts, so it supersedes nothing that it omits */
    /* if the batch is a full list, which supersedes all older rows of one event type, that type;
     * otherwise NULL */
    const struct sw_stream *full_list;
    /* if the batch is a full list (see replace.h), a day in the period that it covers */
    sw_day day;
    /* if the batch is a full list (see replace.h), when it was drawn up, in seconds since 1970 */
    uint32_t stated;
};
/* Validates a feed.batch.closed event, by which an office reports that it has sent all rows of a
 * batch, and fills *out. Such an event cannot reverse another. */
enum sw_refusal sw_batch_read(struct sw_arena *arena, const struct sw_schema *schema,
                              const struct sw_registry *registry, const struct sw_envelope *in,
                              sw_time now, struct sw_batch_report *out, struct sw_err *err);

/* The contents of a case.act event, which reports a person's action on a case. Absent texts are
 * empty. `if_step` is the number of steps that the case must still have for the action to be
 * accepted, or 0 if the event gives none. */
struct sw_case_act_event {
    int64_t number;
    uint64_t key;
    struct sw_str act, by, reason, measure, if_state;
    /* If the action answers the question which households of an area need help, the household that
     * it names. */
    struct sw_str household;
    int64_t if_step;
    uint32_t last_alert; /* the id of the newest alert that the sender had been shown, or 0 */
    bool is_of_visit; /* `basis` is "visit": a finding, even if its author was asked for a vote */
    struct sw_str category; /* the chosen category of monitored households, by name or label */
    struct sw_str provider; /* who provided the measure */
    int64_t amount;         /* the measure's value in fen, or 0 */
    sw_day delivered;       /* the day on which the measure reached the household, or 0 */
    /* if the action pauses the case's deadline, the last day of the pause; SW_DAY_NEVER if the
     * event gives none */
    sw_day until;
    bool has_results; /* `basis` is "assets": the reason gives the results of an asset check */
};
/* Validates the form of a case.act event and fills *out with strings allocated in `arena`. Does not
 * check that the case exists or that the action is allowed. */
enum sw_refusal sw_case_act_read(struct sw_arena *arena, const struct sw_registry *registry,
                                 const struct sw_envelope *in, struct sw_case_act_event *out,
                                 struct sw_err *err);

/* Validates an event that discards pending events (`pending.drop`) or accepts a difference between
 * a department's list and the register (difference.resolve). Stores the id from the event's subject
 * in *which. It identifies one pending event, all pending events with the same personal details
 * (sw_identity_hash()), or the difference. */
enum sw_refusal sw_drop_read(struct sw_arena *arena, const struct sw_registry *registry,
                             const struct sw_envelope *in, uint64_t *which, struct sw_err *err);

/* Converts one JSON value to the type of field `f` and checks its limits. Strings are copied into
 * `arena`. Also used for rule tests and CSV imports. */
enum sw_refusal sw_field_read(struct sw_arena *arena, const struct sw_field *f,
                              const struct sw_registry *registry, const struct sw_json *v,
                              struct sw_value *out, struct sw_err *err);

#endif
