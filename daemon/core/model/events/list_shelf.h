/* list_shelf.h - keeps the full lists of a stream that the schema has lost, until it returns.
 * Layer: model. Without its list, a restored stream would revive the entries that the list ended.
 */
#ifndef MODEL_LIST_SHELF_H
#define MODEL_LIST_SHELF_H

#include <shouwang/model/replace.h>

/* Shelves a list of the stream `st`. */
void sw_list_shelve(struct sw_registry *r, const struct sw_stream *st, struct sw_full_list list);
/* Takes from the shelf a list whose stream `s` has, with the same `replaces:` and `key:`. Returns
 * false if there is none. */
bool sw_list_unshelve(struct sw_registry *r, const struct sw_schema *s, struct sw_full_list *list);
/* Does what sw_full_list_retract() does, to a shelved list of the stream named `type`. */
void sw_list_retract_shelved(struct sw_registry *r, struct sw_str type, sw_day period,
                             uint32_t stated, const struct sw_full_list *before);

#endif
