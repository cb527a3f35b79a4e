/* registry.h - the registry of areas, households, persons, and the cadres and teams responsible for
 * them.
 * Layer: model. The engine owns the registry and uses it only on the event loop's thread. Entities
 * are stored in flat arrays and refer to each other by 32-bit index, so a snapshot can write the
 * arrays unchanged. Nothing is removed. Indexes are assigned in order of arrival and are the same
 * after every replay of the log. A text id is an id in sw_registry.texts. */
#ifndef SHOUWANG_MODEL_REGISTRY_H
#define SHOUWANG_MODEL_REGISTRY_H

#include <shouwang/base/mem.h>
#include <shouwang/model/history.h>

/* What the imported tables last said about a household or person. */
enum sw_listed { SW_NEVER_LISTED, SW_LISTED, SW_UNLISTED };

/* Why the register has ended a household or person. */
enum sw_end {
    SW_END_NONE,
    SW_END_UNLISTED,   /* an import said so, usually by leaving it out of a whole list */
    SW_END_BY_HAND,    /* another source said so, such as an operator or a visit */
    SW_END_MOVED_AWAY, /* like SW_END_BY_HAND, but with a destination */
    SW_END_RETRACTED,  /* the import that added it was retracted */
    SW_END_STATED      /* a cell of an import said that the person has died */
};

/* Whether a household or person is still in the register. */
struct sw_standing {
    uint32_t ended_at; /* when the register ended it, from sw_stamp(); 0 if it has not */
    uint8_t listed;    /* an enum sw_listed */
    uint8_t ended;     /* an enum sw_end */
    /* The household or person is excluded from lists and statistics, for any reason. Set by
     * sw_members_update(). */
    bool is_left_out;
    bool is_joined; /* an import has given this locally numbered household its national number */
};

struct sw_household {
    struct sw_history history;
    uint32_t area;         /* index of the area in which the household lives; SW_NONE until known */
    uint32_t next_in_area; /* next household in the same area, or SW_NONE */
    uint32_t assignment;   /* index of the household's newest assignment of a cadre, or SW_NONE */
    /* index of the household's first member among the persons, or SW_NONE if it has no members */
    uint32_t first_person;
    /* The household that this one was merged into, or SW_NONE. A household that only stands in for
     * one erased on request has its own index here, so that no rule evaluates it. */
    uint32_t merged_into;
    uint32_t split_from; /* the household that this one split from, or SW_NONE */
    sw_day split_day;
    struct sw_standing standing;
    /* The following fields are derived by sw_members_update(). `successor` is the person who stands
     * in for a head who has died or left, and otherwise SW_NONE. */
    uint32_t successor;
    bool has_former_members; /* some of its persons no longer count */
    bool is_empty;           /* all its members have died or left */
    uint8_t pad;
    uint32_t alias; /* the entry of its national number, if `standing.is_joined` is set */
    /* the county to which it moved, as an id in sw_registry.texts; valid with SW_END_MOVED_AWAY */
    uint32_t destination;
    uint32_t pad2;
};

/* Returns the county to which an event moves the household that it ends, or an empty text. A row of
 * a table cannot give one. */
struct sw_str sw_event_destination(const struct sw_envelope *env);

/* Checks whether a household has ended: the register says so, or it has no member left. */
static inline bool sw_household_has_ended(const struct sw_household *h)
{
    return h->standing.is_left_out;
}

/* Checks whether a household has neither ended nor been merged into another. */
static inline bool sw_household_is_current(const struct sw_household *h)
{
    return h->merged_into == SW_NONE && !sw_household_has_ended(h);
}

/* A person belongs to one household. The person's events are stored in that household's history and
 * move with the person. */
struct sw_person {
    uint64_t name; /* hash of the pseudonym of the person's name, or 0 if the name is unknown */
    uint32_t household;
    uint32_t next_in_household;
    /* The day of the registry event that put the person in the current household, with its time of
     * day in `moment`. An older event that arrives later does not move the person. */
    sw_day since;
    uint16_t moment;
    uint16_t idno_moment;
    sw_day idno_since; /* day of the registry event that set the person's identity number */
    /* id in sw_registry.idno of the pseudonym of the person's identity number, or SW_NONE */
    uint32_t idno;
    uint32_t next_same_idno; /* next person with the same identity number, or SW_NONE */
    uint32_t shown;          /* the pseudonym of the person's name, as an id in sw_registry.texts */
    sw_day name_since;       /* day of the registry event that set the person's name */
    sw_day birth;            /* date of birth, or SW_DAY_NEVER if unknown */
    sw_day birth_since;
    uint16_t name_moment, birth_moment;
    struct sw_standing standing;
    uint32_t listed_in; /* the household that an import last named for the person, or SW_NONE */
    sw_day joined;      /* the day on which the person came from another household, or 0 */
    /* when the person died or left according to an event, from sw_stamp(); otherwise 0 */
    uint32_t left_at;
    uint32_t listed_idno;         /* like `idno`, the number that an import last gave the person */
    uint32_t listed_name;         /* like `shown`, the name that an import last gave the person */
    uint32_t earlier_listed_name; /* the value that `listed_name` had before, or SW_NONE */
    bool is_unregistered;         /* only bad news has named the person (unregistered.h) */
    uint8_t pad[7];
};

/* Checks whether a person still counts as a member of their household. */
static inline bool sw_person_is_member(const struct sw_person *p)
{
    return p->left_at == 0 && p->standing.ended == SW_END_NONE;
}

/* The county's manual decision on which registered person is meant by the identity number, name and
 * other details in an event. The array sw_registry.match holds these decisions, sorted by
 * identity_hash. */
struct sw_match {
    /* hash of the personal details that were decided on (sw_identity_hash()), or of an identity
     * number alone */
    uint64_t identity_hash;
    /* hash of the source and id of the registry.match event that recorded this decision */
    uint64_t key;
    /* The id of the registered person whom the county decided an event's personal details refer to,
     * as an id in sw_registry.texts. It is SW_NONE if the county declined to match them. */
    uint32_t person;
    /* Who decided by hand which person an event refers to, and why, as ids in sw_registry.texts.
     * `reason` is SW_NONE if none was given. */
    uint32_t by, reason;
    /* the day on which the county decided by hand which person an event refers to */
    sw_day day;
    uint16_t moment;
    uint8_t pad[6];
};

/* The entry of one area code. Every code ever registered has an entry. An area is identified by the
 * index of its first entry, even after its code changes; the entries of later codes refer to that
 * index with `is`. See codes.c. */
struct sw_area {
    struct sw_history history; /* events that affect the whole area */
    /* the area's name under this code, as an id in sw_registry.texts, or SW_NONE */
    uint32_t name;
    /* The index that identifies the area with this code. An area that changes its code gets one
     * entry per code, and is identified by the first. For that first entry, `is` is its own
     * index. */
    uint32_t is;
    /* If this is the entry of an area's first code, the index of the entry with the code and name
     * that the area has today. They differ after the area was given a new code. */
    uint32_t shown;
    /* index of the entry for another code that the same area was given later, forming a linked
     * list; SW_NONE at its end */
    uint32_t next_code;
    /* index of the area under which this area moves on day `from`, or SW_NONE if no move is
     * recorded */
    uint32_t next_parent;
    /* the first day on which this area code is valid, or on which the area moves under the area
     * `next_parent` */
    sw_day from;
    uint32_t parent; /* the enclosing area; SW_NONE for the county */
    uint32_t first_child, next_sibling;
    uint32_t first_household;
    uint32_t assignment;
    uint32_t shift; /* index of the newest shift of the area's duty roster, or SW_NONE */
    /* this area was merged into another of the same level, such as a neighbouring village, and is
     * now stored as a subarea of it */
    bool is_part;
    uint8_t pad[3];
};

struct sw_cadre {
    uint32_t name, phone;     /* the cadre's name and phone number, as ids in sw_registry.texts */
    uint32_t next_same_phone; /* next cadre with the same phone number, or SW_NONE */
    uint32_t absence;         /* index of the cadre's newest absence, or SW_NONE */
    uint32_t former;          /* index of the cadre's newest struct sw_former, or SW_NONE */
    uint32_t household;       /* the household that the cadre was given last, or SW_NONE */
    /* The cadre is out of service, so a lookup by phone skips them: the import that added them was
     * retracted, or they have been removed. */
    bool is_retracted;
    bool is_removed;
    bool has_had_duty; /* a household or a team, at any time */
    uint8_t pad;
};

enum sw_former_kind { SW_FORMER_NAME, SW_FORMER_PHONE, SW_FORMER_HOUSEHOLD, SW_FORMER_TEAM };

/* Something that a cadre once had. A staff list that still gives it is about the same person. */
struct sw_former {
    uint32_t value;  /* an id in sw_registry.texts, or the index of the household or team */
    uint32_t older;  /* the cadre's previous record, or SW_NONE */
    sw_day day;      /* the day of the loss or, if that is later, on which the duty was to begin */
    uint8_t kind;    /* an enum sw_former_kind */
    bool is_by_hand; /* a form or an event took it away, and no table */
    uint8_t pad[2];
};

struct sw_team {
    uint32_t name;
    uint32_t leader; /* index of the cadre who leads the team, or SW_NONE */
    /* name of the gateway to the team's group chat, as an id in sw_registry.texts, or SW_NONE */
    uint32_t gateway;
    /* name of the team's role in people.yaml, as an id in sw_registry.texts; SW_NONE for the
     * default role */
    uint32_t role;
    bool is_retracted; /* the import that added the team was retracted */
    bool is_by_hand;   /* a form or an event chose the leader, and no table */
    uint8_t pad[2];
};

/* Makes a cadre responsible for a household, or a team for an area, for a range of days. */
struct sw_assignment {
    /* index of the cadre who is assigned to a household or, if of_area is set, of the team that is
     * assigned to an area */
    uint32_t who;
    /* index of the household to which a cadre is assigned or, if of_area is set, of the area to
     * which a team is assigned */
    uint32_t subject;
    /* index of the previous assignment of a cadre or team to the same household or area, or
     * SW_NONE */
    uint32_t older;
    /* first and last day of the assignment; `until` is SW_DAY_NEVER if open-ended */
    sw_day from, until;
    uint32_t entered_by;   /* the cadre whose account sent the assignment, or SW_NONE */
    uint32_t first_holder; /* the cadre who held it then; a team's leader may have changed since */
    bool of_area;
    bool ended;      /* superseded by a newer version of the same assignment */
    bool is_by_hand; /* it comes from a form or an event, and from no table */
    uint8_t pad;
};

/* Checks whether the assignment covers `day` and has not been replaced by a newer version. */
static inline bool sw_assignment_in_force(const struct sw_assignment *a, sw_day day)
{
    return !a->ended && a->from <= day && day <= a->until;
}

/* A period in which a cadre is away, with an optional substitute. */
struct sw_absence {
    uint32_t cadre;
    uint32_t stand_in; /* index of the substitute cadre, or SW_NONE */
    uint32_t older;    /* the cadre's previous absence, or SW_NONE */
    /* first and last day of the absence; `until` is SW_DAY_NEVER if open-ended */
    sw_day from, until;
    uint32_t entered_by; /* the cadre whose account sent the absence, or SW_NONE */
    uint32_t ended;      /* 1 if the absence was cancelled or superseded by a newer version */
};

#define SW_CREW_MAX 11

/* The people who are on duty together, in the order in which they are called. */
struct sw_crew {
    uint32_t cadre[SW_CREW_MAX];
    uint16_t n;
    uint16_t n_leaders; /* so many of them, at the end, lead the shift (带班领导) */
};

/* Says who is on duty for a township or the county in a period. Where shifts overlap, the newest
 * one counts. */
struct sw_shift {
    sw_time from, until; /* `until` is the first instant after the shift */
    sw_time horizon;     /* the latest `until` of this shift and the area's older ones */
    uint32_t area;
    uint32_t older; /* the area's previous shift, or SW_NONE */
    struct sw_crew crew;
    bool ended;      /* retracted, or superseded by a newer version */
    bool is_by_hand; /* it comes from a form or an event, and from no table */
    uint8_t pad[6];
};

/* A full list: a batch in which a department reports all rows of one stream and period (see
 * replace.h). The list is complete (`whole`) once enough of its rows have arrived. Older rows of
 * the period that it omits are then ignored. For each stream and period the registry holds all
 * full lists. Of parts, it holds the newest complete one and any newer incomplete ones. */
struct sw_full_list {
    uint16_t stream;
    bool whole;
    /* Parts of a list are counted in the same way, in a series of their own, but end no rows. */
    bool is_part;
    /* first day of the period, such as a year or month, that the full list covers */
    sw_day period;
    /* when the office drew up the full list, in seconds since 1970; the list's rows carry the same
     * time */
    uint32_t stated;
    /* how many rows the office announced for the full list, and how many must arrive before the
     * list takes effect */
    uint32_t rows, needed;
    uint32_t arrived;
};

/* A list whose changes are captured, so that its unchanged rows still hold. */
struct sw_followed_list {
    uint32_t name; /* a hash of its type's */
    sw_day until;  /* the last day for which its sender's latest sign of life vouches */
};

struct sw_registry {
    /* The hashed ids of applied events that belong to no household or area, for detecting repeats.
     * Examples are changes to cadres, teams and absences, and the ends of batches. */
    struct sw_history keys;
    /* hashes of the ids of the households and persons that were erased on request, each with the
     * time of erasure */
    struct sw_history erased;
    struct sw_intern household_id, person_id, area_code, cadre_id, team_id, assignment_id,
        absence_id, shift_id;
    struct sw_intern texts; /* names, phone numbers, gateway names and other texts */
    struct sw_intern idno;  /* pseudonyms of the persons' identity numbers (base/pseudonym.h) */
    /* The households, indexed by their ids in household_id. The arrays of persons, areas, cadres
     * and teams below are indexed likewise. */
    struct sw_household *household;
    struct sw_person *person;
    struct sw_area *area;
    struct sw_cadre *cadre;
    struct sw_team *team;
    /* all versions of all assignments; each change appends an entry */
    struct sw_assignment *assignment;
    /* for each id in assignment_id, the index of that assignment's newest version */
    uint32_t *current_assignment;
    /* all versions of all cadres' absences; each change appends an entry */
    struct sw_absence *absence;
    /* for each id in absence_id, the index of that absence's newest version */
    uint32_t *current_absence;
    struct sw_shift *shift;  /* all versions of all shifts; each change appends an entry */
    uint32_t *current_shift; /* for each id in shift_id, the index of its newest version */
    size_t shift_cap, current_shift_cap;
    uint32_t shifts;
    struct sw_former *former; /* of all cadres, in order of arrival */
    size_t former_cap;
    uint32_t formers;
    /* for each phone number's id in `texts`, the first cadre with that number, or SW_NONE */
    uint32_t *cadre_of_phone;
    /* for each identity number's id in `idno`, the first person with that number, or SW_NONE */
    uint32_t *person_of_idno;
    /* likewise, the last person who gave the number up for another, or SW_NONE */
    uint32_t *former_holder;
    struct sw_match *match;
    size_t household_cap, person_cap, area_cap, cadre_cap, team_cap, assignment_cap, current_cap,
        phone_cap, idno_cap, former_holder_cap, absence_cap, current_absence_cap, match_cap;
    uint32_t matches;
    uint32_t recodes; /* number of area code and parent changes not yet in effect */
    /* number of elements in the registry's arrays `assignment` and `cadre_of_phone` */
    uint32_t assignments, phones;
    uint32_t absences;
    /* how many households and persons are excluded from the statistics (struct sw_standing) */
    uint32_t ended_households, former_persons;
    uint32_t unregistered; /* how many of the persons have `is_unregistered` */
    /* the batches that supersede older rows (see replace.h), sorted by stream, period and the time
     * they were drawn up */
    struct sw_full_list *full_list;
    size_t full_list_cap;
    uint32_t full_lists;
    SW_ROWS(struct sw_followed_list) followed;
    /* the secret key with which event ids are hashed; it differs per database */
    struct sw_hash_key key;
    /* Set in rule tests. Events may then omit required fields, which read as unknown, and may have
     * types that normally only the engine produces. */
    bool lenient;
    /* Set in backtests, which read events that another schema accepted. A field that is missing or
     * that this schema refuses then reads as unknown, and an undeclared one is ignored. */
    bool skips_bad_fields;
};

/* Returns the cadre who holds an assignment. For an area that is the team's leader, or SW_NONE. */
static inline uint32_t sw_assignment_holder(const struct sw_registry *r,
                                            const struct sw_assignment *a)
{
    return a->of_area ? r->team[a->who].leader : a->who;
}

/* Initialises an empty registry that hashes with `key`. */
void sw_registry_init(struct sw_registry *r, struct sw_hash_key key);
/* Frees everything in the registry, including all histories. */
void sw_registry_free(struct sw_registry *r);

/* Returns an event's key: a non-zero hash of (source, id) within SW_KEY_MASK. The two strings
 * together must be shorter than 1024 bytes. */
uint64_t sw_event_key(const struct sw_registry *r, struct sw_str source, struct sw_str id);
/* Appends an id for which sw_event_key() returns `key`, but which cannot be computed
 * without the secret key. It is stored in place of an id that is a plain hash of personal data. */
void sw_event_keyed_id(const struct sw_registry *r, struct sw_str source, uint64_t key,
                       struct sw_buf *out);

/* Returns a non-zero hash of an event's type, subject, `reverses` and data. Timestamps are
 * excluded, so an event that is resent with a new time still counts as a repeat. */
uint32_t sw_event_content(const struct sw_registry *r, const struct sw_envelope *in);
/* Sets *err to explain that the event's id was already used with different content, and returns
 * SW_REFUSED_REUSED_ID. */
enum sw_refusal sw_event_reused(const struct sw_envelope *in, struct sw_err *err);

struct sw_row_undo;

/* The effects of one registry event, to which the engine has to react. */
struct sw_changed {
    /* an event with the same source and id was already applied, so nothing changed */
    bool repeat;
    /* an event with the same source and id was already applied, but had different content */
    bool reused;
    /* index of the household whose facts or members the registry event changed, or SW_NONE */
    uint32_t household;
    /* the household that a person moved out of, or that was merged into another one; otherwise
     * SW_NONE */
    uint32_t left;
    /* the registry event merged one household (`left`) into another (`household`) */
    bool merged;
    bool area_changed; /* a household moved to another area, or left its area in a merge */
    /* if area_changed is set, the area in which the household lived before the event, or SW_NONE */
    uint32_t area;
    /* index of an area to which the registry event gave a new code, name or parent as of today, or
     * SW_NONE */
    uint32_t recoded;
    /* if the registry event reverses an earlier event about a household, the sw_event_key() of that
     * event; otherwise 0 */
    uint64_t reverses;
    /* index of a household whose assigned cadres the registry event changed, or SW_NONE */
    uint32_t assigned;
    /* the registry event changed teams, their leaders or cadres' absences, which may affect any
     * household */
    bool people;
    /* If the event records the county's decision on which person is meant by an identity number,
     * name and other details, the sw_identity_hash() of those details. Otherwise 0. */
    uint64_t match;
    /* pseudonym of the identity number that a registry.match event linked to a person, or empty */
    struct sw_str idno;
    /* for an imported row that can be undone, what it did (register_rows.h); otherwise NULL */
    const struct sw_row_undo *undo;
};

/* Validates and applies a registry event, such as registry.household. Returns SW_ACCEPTED and
 * describes the effects in *changed, or returns the reason for refusal with a message in *err.
 * `arena` is used for temporary memory. */
enum sw_refusal sw_registry_apply(struct sw_registry *r, struct sw_arena *arena,
                                  const struct sw_schema *schema, const struct sw_envelope *in,
                                  sw_time now, struct sw_changed *changed, struct sw_err *err);

/* Recomputes a household's area from its facts, after a reversal that may have cancelled a change
 * of address. Describes the effects in *changed. */
void sw_registry_update_area(struct sw_registry *r, const struct sw_schema *schema,
                             uint32_t household, sw_time now, struct sw_changed *changed);

/* Returns the index of the household with this id, following merges, or SW_NONE. */
uint32_t sw_registry_household(const struct sw_registry *r, struct sw_str id);
/* Returns the index of the person with this id, or SW_NONE. */
uint32_t sw_registry_person(const struct sw_registry *r, struct sw_str id);
/* Returns the index of the area with this current, former or future code, or SW_NONE. */
uint32_t sw_registry_area(const struct sw_registry *r, struct sw_str code);
/* Finds the area codes that a search by the code prefix `begin` would miss because areas were given
 * new codes. Calls `each` for every current or former code that lacks the prefix, if its area or an
 * enclosing area also has a code with the prefix. */
void sw_area_other_codes(const struct sw_registry *r, struct sw_str begin,
                         void (*each)(void *ctx, struct sw_str code), void *ctx);
/* Looks up an identity number by its pseudonym `token`, and stores in *n how many persons have it.
 * Persons whom the register has ended count only if nobody else has it.
 * Returns the person's index if there is exactly one, and SW_NONE otherwise. */
uint32_t sw_registry_idno(const struct sw_registry *r, struct sw_str token, uint32_t *n);
/* Returns the person whom a former identity number still identifies. Returns SW_NONE if there is
 * none, or if the register or a match decision has given the number to somebody else. */
uint32_t sw_idno_alias_of(const struct sw_registry *r, struct sw_str token);
/* Records that a former identity number, an id in r->idno or SW_NONE, was never the person's. */
void sw_idno_disown(struct sw_registry *r, uint32_t idno, uint32_t person);
/* Returns a translated explanation of why the identity number with the pseudonym `token` is
 * invalid, or NULL if it is valid. The string is static. */
const char *sw_idno_fault_text(struct sw_str token);

/* ---- erasure on request (erased.c) -------------------------------------------------------- */

/* Returns the time at which a household or person was erased, or 0 if it was not. `key` is the
 * sw_event_key() of its kind and id, such as "household" and "H1", so the id itself is not
 * stored. */
sw_time sw_registry_erased(const struct sw_registry *r, uint64_t key);
/* Records that a household or person was erased on request at time `at`, with a precision of one
 * second. `key` is the sw_event_key() of its kind and id. Replaces any earlier record for the
 * key. */
void sw_registry_erase(struct sw_registry *r, uint64_t key, sw_time at);
/* Iterates over the households and persons that were erased on request, and stores the next one's
 * hashed id in *key and its time of erasure in *when. Start with *at = 0. Returns false when none
 * are left. */
bool sw_registry_erased_next(const struct sw_registry *r, uint32_t *at, uint64_t *key,
                             sw_time *when);
/* Checks whether `id` is a placeholder, such as "~412", that replaces an erased id in the log. */
bool sw_is_erased_name(struct sw_str id);
/* Returns the index of the household that stands in for an erased one under a placeholder id such
 * as "~412", creating it if necessary. It has no members and no area, and exists so that retained
 * decisions have a subject. */
uint32_t sw_registry_placeholder(struct sw_registry *r, struct sw_str id);

/* ---- matching events to persons (match.c) ------------------------------------------------- */

/* Returns a non-zero 48-bit hash of the details by which an event identifies a person: its subject,
 * and the name, date of birth and village. The village is left out if the subject has a valid
 * identity number. If the county decides by hand which person is meant, the decision is stored
 * under this hash. */
uint64_t sw_identity_hash(const struct sw_registry *r, struct sw_str subject,
                          const struct sw_person_details *who);
/* Buffer size for a 48-bit hash written as 12 letters and a NUL. */
#define SW_MATCH_SIZE 13
/* Writes a 48-bit hash as the 12 letters from a to p that users see as an id. */
void sw_match_id_format(uint64_t hash, char out[SW_MATCH_SIZE]);
/* Computes the id of an imported file from its contents, as 12 letters. The file's events carry
 * this id, so that they can be retracted together. */
void sw_import_id(struct sw_str file, char id[SW_MATCH_SIZE]);
/* Replaces an id from sw_import_id(), which anybody who guesses the file can compute, by the keyed
 * id under which the import is stored and listed. Any other text, such as a keyed id, is left
 * unchanged. */
void sw_import_id_key(const struct sw_registry *r, char id[SW_MATCH_SIZE]);
/* Marks an event as coming from the imported file with this id, by adding the attribute "importid"
 * to its JSON text. Returns the new text, built in `out`. Returns the event unchanged if it is not
 * an object, already has the attribute, or would become too large. */
struct sw_str sw_import_mark(struct sw_str event, const char *id, struct sw_buf *out);
/* Parses an id written by sw_match_id_format(). Returns false if it is malformed. */
bool sw_match_id_parse(struct sw_str letters, uint64_t *hash);
/* Returns the county's decision on which person the personal details with this hash refer to, or
 * NULL. The pointer is valid until the next decision is added. */
const struct sw_match *sw_match_find(const struct sw_registry *r, uint64_t identity_hash);
/* Returns the county's decision that links the identity number with the pseudonym `token` to a
 * person, or NULL if there is none. */
const struct sw_match *sw_match_of_number(const struct sw_registry *r, struct sw_str token);
/* Returns a non-zero hash of `token`, the pseudonym of a person's name. Returns 0 if `token` is not
 * such a pseudonym. */
uint64_t sw_name_hash(const struct sw_registry *r, struct sw_str token);
/* Checks whether `token` is the pseudonym of the person's name, or of the name last imported. */
bool sw_person_is_called(const struct sw_registry *r, uint32_t person, struct sw_str token);

/* The result of comparing a detail in an event with the registry. It is unknown if either side
 * lacks the detail. */
enum sw_fit { SW_FIT_UNKNOWN, SW_FITS, SW_FIT_NOT };
/* Compares the name in an event with the person's, as sw_person_is_called() does. */
enum sw_fit sw_name_fits(const struct sw_registry *r, uint32_t person,
                         const struct sw_person_details *who);
/* Compares the date of birth in an event with the person's registered date of birth. */
enum sw_fit sw_birth_fits(const struct sw_registry *r, uint32_t person,
                          const struct sw_person_details *who);
/* Compares the village in an event with the person's area and the enclosing areas below the
 * county. */
enum sw_fit sw_area_fits(const struct sw_registry *r, uint32_t person,
                         const struct sw_person_details *who);

/* Returns the string with the id `text` in r->texts, such as a name or a phone number, or an empty
 * string for SW_NONE. It is valid until the next string is added. */
struct sw_str sw_registry_text(const struct sw_registry *r, uint32_t text);
/* Returns an area's current name, or its code if it has no name. Returns an empty string for
 * SW_NONE. */
struct sw_str sw_area_name(const struct sw_registry *r, uint32_t area);
/* Returns the code that an area currently has, or an empty string for SW_NONE. */
struct sw_str sw_area_code(const struct sw_registry *r, uint32_t area);
/* Checks whether the text is, was or will be a code or name of the area. SW_NONE has none. */
bool sw_area_is_called(const struct sw_registry *r, uint32_t area, struct sw_str code_or_name);
/* Applies the code and parent changes of one area that are due by `day`, and returns the area's
 * index. Call it repeatedly until it returns SW_NONE. */
uint32_t sw_registry_recode(struct sw_registry *r, sw_day day);
/* Checks whether `area` is the area `of` or lies within it. */
bool sw_area_within(const struct sw_registry *r, uint32_t area, uint32_t of);
/* Returns the area at the top of the tree that holds `area`, or SW_NONE if `area` is. */
uint32_t sw_area_county(const struct sw_registry *r, uint32_t area);
/* Iterates over the households of an area and its subareas that have not ended, area by area.
 * Pass SW_NONE as
 * `household` to get the first, and the previous result to get the next. Returns SW_NONE at the
 * end. */
uint32_t sw_area_next(const struct sw_registry *r, uint32_t area, uint32_t household);

#define SW_PHONE_SIZE 12
/* Normalises a mobile number such as "+86 138-0013-8000" to 11 digits and a NUL. Returns false if
 * the text is not a Chinese mobile number. */
bool sw_phone_read(struct sw_str s, char out[SW_PHONE_SIZE]);
/* Returns the first cadre whose phone has this pseudonym (base/pseudonym.h), or SW_NONE. The
 * others follow through sw_cadre.next_same_phone. */
uint32_t sw_registry_phone(const struct sw_registry *r, struct sw_str phone);

/* Iterates over the cadres of a household, or the teams of an area, that are assigned on `day`,
 * newest first. Initialise *from with the subject's `assignment` member. Returns the index of the
 * next cadre or team, or SW_NONE at the end. */
uint32_t sw_assigned_next(const struct sw_registry *r, sw_day day, uint32_t *from);
/* Returns the newest absence of the cadre that covers `day`, or NULL if the cadre is available. */
const struct sw_absence *sw_cadre_absence(const struct sw_registry *r, uint32_t cadre, sw_day day);

#endif
