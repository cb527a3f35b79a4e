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

#endif
