/* layout_internal.h - the declarations shared by the layout*.c files. Private to layout/. */
#ifndef LAYOUT_LAYOUT_INTERNAL_H
#define LAYOUT_LAYOUT_INTERNAL_H

#include "office/tables/layout/layout.h"

enum layout_unit {
    UNIT_YUAN,
    UNIT_THOUSAND,
    UNIT_TEN_THOUSAND,
    UNIT_JIAO,
    UNIT_FEN,
    UNIT_PERCENT,
    UNIT_OPEN,
    UNITS
};

struct layout_field {
    uint8_t unit; /* an enum layout_unit, plus UNITS if it has its English name */
    bool per_head, any_member;
};

struct layout_file {
    struct sw_str feed, event, owner;
    int64_t header_rows;
    bool batch, refunds, undated, months;
};

struct layout_loader {
    struct sw_layout *l;
    struct sw_diag *diag;
};

/* The values of `event:` that make a layout one of residents, of staff or of a duty roster. */
#define LAYOUT_RESIDENTS "registry.household"
#define LAYOUT_STAFF     "registry.cadre"
#define LAYOUT_ROSTER    "registry.shift"

extern const struct sw_keys sw_layout_field_keys;
/* The words for enum sw_layout_level, and the keys under `staff:` for enum sw_layout_staff. Both
 * lists end with NULL. */
extern const char *const layout_levels[], *const layout_staff_keys[];
/* The keys under `roster:` for enum sw_layout_duty. */
extern const char *const layout_duty_keys[SW_DUTY_COLUMNS];

/* Adds a required column with the titles in `header`, a string or a list, and returns it. */
struct sw_layout_column *layout_add_column(struct layout_loader *r, const struct sw_yaml *header);
/* Gives a list of benefits its status column: that of `status:`, or else one of the usual titles.
 */
void layout_read_status(struct layout_loader *r, const struct sw_yaml *root);
/* Reads `fields:` or `members:`, which may be NULL. The keys are names among the `n` fields. */
void layout_read_fields(struct layout_loader *r, const struct sw_yaml *map,
                        const struct sw_field *fields, uint32_t n);

#endif
