/* references_internal.h - what the files that replace names by ids share. Private to model. */
#ifndef MODEL_REFERENCES_INTERNAL_H
#define MODEL_REFERENCES_INTERNAL_H

#include "core/model/register/references.h"

/* An event whose names are being replaced. */
struct rewrite {
    const struct sw_registry *r;
    struct sw_arena *arena;
    const struct sw_schema *schema;
    const struct sw_envelope *in;
    struct sw_json *data; /* the event's data, which may be changed */
    struct sw_str id;     /* the id in the event's subject; empty if the event is to be dropped */
    const struct sw_json *listed; /* the field SW_STAFF_ROW, taken out of the data, or NULL */
    struct sw_err *err;
};

/* ---- references.c ------------------------------------------------------------------------- */

/* Sets a text in the event's data. */
void sw_rewrite_set(struct rewrite *w, const char *key, struct sw_str text);
/* Stores in *id the number of `household` or, if that is empty, of the one that `names` gives by
 * `personarea` and `personname`. For a place alone, stores its code. Returns false with *w->err
 * if there is none, or several. */
bool sw_rewrite_subject(struct rewrite *w, struct sw_str household, const struct sw_json *names,
                        struct sw_str *id);

/* ---- staff_list.c ------------------------------------------------------------------------- */

/* Resolves the event about the person in a staff list's row. */
bool sw_resolve_cadre(struct rewrite *w);
/* Resolves the team or assignment that such a row gives. Returns false with *w->err if the row is
 * refused. */
bool sw_resolve_duty(struct rewrite *w);
/* Returns the id of the cadre with this phone, or else the one that a new cadre with it gets. */
struct sw_str sw_id_of_phone(struct rewrite *w, struct sw_str phone);

/* ---- roster_list.c ------------------------------------------------------------------------ */

/* Checks whether a person of a duty roster is new to the staff by both name and phone. */
bool sw_is_newcomer(const struct sw_registry *r, const struct sw_json *person);
/* Resolves the place and the people of a shift. Returns false with *w->err if it is refused. */
bool sw_resolve_shift(struct rewrite *w);

#endif
