/* register_cells.h - what the register's own tables and the tables of residents share in reading a
 * household's or person's cells. */
#ifndef OFFICE_TABLES_REGISTER_CELLS_H
#define OFFICE_TABLES_REGISTER_CELLS_H

#include "office/tables/table_internal.h"
#include <shouwang/base/pseudonym.h>

/* Reads a cell that holds no value. 无 (none) states false or the enum's item `none`, and otherwise
 * null, which clears the field. A dash clears only a phone or an address. Returns false for any
 * other cell, which says nothing, and for a name or a household's size. */
bool table_states_none(const struct sw_field *f, struct sw_str cell, struct sw_json *out);
/* Adds a field to the attribute SW_INFERRED of the next entry. */
void table_note_inferred(struct table_sheet *t, struct sw_str field, bool only_fills_gap);

#endif
