/* details.h - separates what a record must state from the details that it can do without.
 * Layer: model. Pure. */
#ifndef MODEL_DETAILS_H
#define MODEL_DETAILS_H

#include <shouwang/model/event.h>

/* Checks whether a field says who is meant, or decides the alert. An unreadable value of such a
 * field refuses its event or row. That of any other field becomes unknown. */
static inline bool sw_field_is_essential(const struct sw_field *f)
{
    return !f->optional || f->is_strict || f->type == SW_FPERSON || f->type == SW_FAREA;
}

/* Checks whether events of the type `st` count for their household without the person in `f`. */
static inline bool sw_person_is_detail(const struct sw_stream *st, const struct sw_field *f)
{
    return st->is_bad_news && f->type == SW_FPERSON && f->optional;
}

/* Returns the index of the item whose label is `word` or begins with it, such as C级危房 for C级,
 * or -1. A beginning does not count if another label contains it too. */
int32_t sw_enum_by_label(const struct sw_enum *e, struct sw_str word);

/* A word in the attribute SW_INFERRED: the size is counted from one row whose own cell is blank. */
#define SW_LONE_ROW "lone-row"

/* Checks for a word such as 不详, by which a source says that it does not know a value. */
bool sw_is_unknown_word(struct sw_str text);
/* Checks whether part of a name, number or address is hidden, as in 张*, 张某 or 138xxxx8001. */
bool sw_is_masked(struct sw_str text);

/* What sw_event_tidy() has done to an event. */
struct sw_tidied {
    bool has_changed;
    uint32_t ignored; /* the number of fields and attributes that were left out */
    /* The first few of their names. One that could itself be personal data is written as "?". */
    struct sw_str names;
    bool lacks_size; /* one of them is a household's size, on which its level depends */
};

/* Removes the unknown and unreadable details from a report, or from a household's or person's
 * facts. Also rounds amounts, and rewrites values whose meaning is certain, such as "1.2万元" for
 * 12000. What stays wrong is left for sw_event_read() to refuse, as is every doubtful field of good
 * news. Of commands and changes of staff, only the times are rewritten. */
struct sw_tidied sw_event_tidy(const struct sw_schema *schema, struct sw_json *event,
                               struct sw_arena *arena);
/* Appends to the reason for a refusal the other faults of the event's data, and then the fields of
 * its type. Appends nothing if the data has no fault. */
void sw_event_put_faults(const struct sw_schema *schema, const struct sw_envelope *event,
                         struct sw_buf *reason);
/* Returns the event type that a sender probably means by an unknown name, or an empty string. */
struct sw_str sw_nearest_type(const struct sw_schema *schema, struct sw_str type);
/* Explains in *err that there is no such event type, and returns SW_REFUSED_UNKNOWN_TYPE. */
enum sw_refusal sw_refuse_type(const struct sw_schema *schema, struct sw_str type,
                               struct sw_err *err);

#endif
