/* truncation.h - the report that a department has emptied a captured table. */
#ifndef ENGINE_REVIEW_TRUNCATION_H
#define ENGINE_REVIEW_TRUNCATION_H

#include "core/engine/review/review.h"

/* Applies an SW_TABLE_TRUNCATED event. It is a duplicate if the table was emptied today already. */
enum sw_verdict sw_truncation_apply(struct sw_engine *e, const struct sw_envelope *env);

#endif
