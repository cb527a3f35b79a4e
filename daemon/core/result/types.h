/* types.h - the types that a field can have. Include result.h, which includes this file.
 *
 * Each type NAME has two macros: SW_TYPE_NAME gives its description, and SW_WRITE_NAME writes a
 * value. The comment above them says what a field gives as its value.
 * Layer: result. */
#ifndef RESULT_TYPES_H
#define RESULT_TYPES_H

extern const struct sw_result_type sw_text_type, sw_integer_type, sw_number_type, sw_boolean_type,
    sw_share_type, sw_amount_type, sw_instant_type, sw_duration_type, sw_date_type, sw_phone_type,
    sw_idno_type, sw_level_type, sw_case_state_type, sw_outcome_type, sw_rule_type, sw_role_type,
    sw_area_type, sw_household_type, sw_cadre_type;

/* A struct sw_str. Pseudonyms in it are revealed or masked for the reader. */
#define SW_TYPE_TEXT                (&sw_text_type)
#define SW_WRITE_TEXT(out, type, v) sw_jw_str((out)->w, v)
/* A stored author (engine/state/accounts.h), written as the text that people read. */
#define SW_TYPE_ACCOUNT                (&sw_text_type)
#define SW_WRITE_ACCOUNT(out, type, v) sw_result_account(out, v)
/* A whole number, such as a count. */
#define SW_TYPE_INTEGER                (&sw_integer_type)
#define SW_WRITE_INTEGER(out, type, v) sw_jw_int((out)->w, (int64_t)(v))
/* A finite double, such as a score. */
#define SW_TYPE_NUMBER                (&sw_number_type)
#define SW_WRITE_NUMBER(out, type, v) sw_jw_double((out)->w, v)
/* True or false. */
#define SW_TYPE_BOOLEAN                (&sw_boolean_type)
#define SW_WRITE_BOOLEAN(out, type, v) sw_jw_bool((out)->w, v)
/* A finite double in which 1 is the whole. Tables show it in percent. */
#define SW_TYPE_SHARE                (&sw_share_type)
#define SW_WRITE_SHARE(out, type, v) sw_jw_double((out)->w, v)
/* Money, given in fen and written in yuan. */
#define SW_TYPE_AMOUNT                (&sw_amount_type)
#define SW_WRITE_AMOUNT(out, type, v) sw_result_amount(out, v)
/* An sw_time, written as RFC 3339 in the county's time zone, in whole seconds. */
#define SW_TYPE_INSTANT                (&sw_instant_type)
#define SW_WRITE_INSTANT(out, type, v) sw_result_instant(out, v)
/* A length of time, given in microseconds and written in seconds. */
#define SW_TYPE_DURATION                (&sw_duration_type)
#define SW_WRITE_DURATION(out, type, v) sw_result_duration(out, (sw_time)(v))
/* An sw_day, written as "2026-11-21". */
#define SW_TYPE_DATE                (&sw_date_type)
#define SW_WRITE_DATE(out, type, v) sw_result_date(out, v)
/* The pseudonym of a phone number. */
#define SW_TYPE_PHONE                (&sw_phone_type)
#define SW_WRITE_PHONE(out, type, v) sw_result_personal_number(out, v)
/* The pseudonym of an identity number. */
#define SW_TYPE_IDNO                (&sw_idno_type)
#define SW_WRITE_IDNO(out, type, v) sw_result_personal_number(out, v)
/* The name of an alert level. */
#define SW_TYPE_LEVEL  (&sw_level_type)
#define SW_WRITE_LEVEL sw_result_enum
/* The name of a state in cases.yaml. */
#define SW_TYPE_CASE_STATE  (&sw_case_state_type)
#define SW_WRITE_CASE_STATE sw_result_enum
/* The name of an outcome in cases.yaml. */
#define SW_TYPE_OUTCOME  (&sw_outcome_type)
#define SW_WRITE_OUTCOME sw_result_enum
/* The name of a rule. */
#define SW_TYPE_RULE  (&sw_rule_type)
#define SW_WRITE_RULE sw_result_enum
/* The name of a role in people.yaml. */
#define SW_TYPE_ROLE  (&sw_role_type)
#define SW_WRITE_ROLE sw_result_enum
/* The index of an area in the register. */
#define SW_TYPE_AREA                (&sw_area_type)
#define SW_WRITE_AREA(out, type, v) sw_result_area(out, sw_area_reference((out)->engine, v))
/* The index of a household in the register. */
#define SW_TYPE_HOUSEHOLD (&sw_household_type)
#define SW_WRITE_HOUSEHOLD(out, type, v)                                                           \
    sw_result_household(out, sw_household_reference((out)->engine, v))
/* The index of a cadre in the register. */
#define SW_TYPE_CADRE                (&sw_cadre_type)
#define SW_WRITE_CADRE(out, type, v) sw_result_cadre(out, sw_cadre_reference((out)->engine, v))
/* An area as a stored row describes it: a struct sw_area_reference. */
#define SW_TYPE_STORED_AREA                (&sw_area_type)
#define SW_WRITE_STORED_AREA(out, type, v) sw_result_area(out, v)
/* A household as a stored row describes it: a struct sw_household_reference. */
#define SW_TYPE_STORED_HOUSEHOLD                (&sw_household_type)
#define SW_WRITE_STORED_HOUSEHOLD(out, type, v) sw_result_household(out, v)
/* A cadre as a stored row describes one: a struct sw_cadre_reference. */
#define SW_TYPE_STORED_CADRE                (&sw_cadre_type)
#define SW_WRITE_STORED_CADRE(out, type, v) sw_result_cadre(out, v)

/* The name, as a struct sw_str, of a value of the enumeration `type`. */
#define SW_TYPE_ENUM(type)  (&(type))
#define SW_WRITE_ENUM(type) sw_result_enum
/* The index of a value of the fixed enumeration `type`, such as a constant of a C enum. */
#define SW_TYPE_CHOICE(type)  (&(type))
#define SW_WRITE_CHOICE(type) sw_result_choice
/* A call that writes the members of an object of this type. */
#define SW_TYPE_OBJECT(type)  (&(type))
#define SW_WRITE_OBJECT(type) SW_IN_OBJECT
/* A call that writes the elements of a list, such as LIST(TEXT) or LIST(OBJECT(cause_type)). */
#define SW_TYPE_LIST(of)                                                                           \
    (&(const struct sw_result_type){.kind = SW_RESULT_LIST, .element = SW_TYPE_##of})
#define SW_WRITE_LIST(of) SW_IN_ARRAY
/* A call that writes the keys and values of a map. */
#define SW_TYPE_MAP(of)                                                                            \
    (&(const struct sw_result_type){.kind = SW_RESULT_MAP, .element = SW_TYPE_##of})
#define SW_WRITE_MAP(of) SW_IN_OBJECT

#define SW_IN_OBJECT(out, type, call) (sw_jw_object((out)->w), (call), sw_jw_end((out)->w))
#define SW_IN_ARRAY(out, type, call)  (sw_jw_array((out)->w), (call), sw_jw_end((out)->w))

/* ---- references to the register ----------------------------------------------------------- */

struct sw_area_reference {
    struct sw_str code, name;
    struct sw_str full_name; /* a village's name after its township's; if empty, `name` is used */
};
struct sw_household_reference {
    struct sw_str id, name;
    struct sw_str tail; /* the end of the id that messages quote; empty if it is unknown */
};
struct sw_cadre_reference {
    struct sw_str id, name;
};

/* Describes the area with this index. The strings lie in the view, as in the next two functions. */
struct sw_area_reference sw_area_reference(struct sw_engine *view, uint32_t area);
/* Describes the household with this index. */
struct sw_household_reference sw_household_reference(struct sw_engine *view, uint32_t household);
/* Describes the cadre with this index. */
struct sw_cadre_reference sw_cadre_reference(const struct sw_engine *view, uint32_t cadre);

/* ---- the functions behind the macros ------------------------------------------------------ */

/* Writes an amount in yuan, without rounding. */
void sw_result_amount(const struct sw_result *out, int64_t fen);
/* Writes an instant. */
void sw_result_instant(const struct sw_result *out, sw_time at);
/* Writes a length of time in seconds. */
void sw_result_duration(const struct sw_result *out, sw_time microseconds);
/* Writes a date. */
void sw_result_date(const struct sw_result *out, sw_day day);
/* Writes a pseudonym, which the API later reveals or masks. A clear number is masked at once. */
void sw_result_personal_number(const struct sw_result *out, struct sw_str pseudonym);
/* Writes a name with its label. An unknown name, such as a removed rule's, is its own label. */
void sw_result_enum(const struct sw_result *out, const struct sw_result_type *type,
                    struct sw_str name);
/* Writes the i-th value of a fixed enumeration. */
void sw_result_choice(const struct sw_result *out, const struct sw_result_type *type, size_t i);
/* Writes the label of an account. */
void sw_result_account(const struct sw_result *out, struct sw_str account);
/* Writes a reference to an area. */
void sw_result_area(const struct sw_result *out, struct sw_area_reference area);
/* Writes a reference to a household. */
void sw_result_household(const struct sw_result *out, struct sw_household_reference household);
/* Writes a reference to a cadre. */
void sw_result_cadre(const struct sw_result *out, struct sw_cadre_reference cadre);

#endif
