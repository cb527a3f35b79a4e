/* fact_text.h - fields and their values in Chinese words. */
#ifndef ENGINE_STATE_FACT_TEXT_H
#define ENGINE_STATE_FACT_TEXT_H

#include "core/engine/engine_struct.h"

/* Returns a fact's value as people read it, or an empty text if the value is unknown. The text lies
 * in the engine's arena or in the rules. */
struct sw_str sw_fact_text(struct sw_engine *e, const struct sw_field *f, struct sw_value v);
/* Returns the Chinese name of a field. The built-in fields have no label in schema.yaml. */
struct sw_str sw_field_label(const struct sw_field *f);
/* Returns the label of the account or benefit that a text field names, or else the text itself. */
struct sw_str sw_named_label(struct sw_engine *e, const struct sw_field *f, struct sw_str text);

#endif
