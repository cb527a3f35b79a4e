/* identifiers_internal.h - finds the names, ids and phones of an erased family in free text, and
 * removes them.
 *
 * Names are not unique. A name is left where it is part of a longer known name, and where it
 * evidently means a namesake: in a text about the namesake's household, or as a whole value or
 * subject. */
#ifndef ENGINE_ERASE_IDENTIFIERS_INTERNAL_H
#define ENGINE_ERASE_IDENTIFIERS_INTERNAL_H

#include "core/engine/engine_struct.h"
#include <shouwang/base/json.h>

struct sw_identifiers;

/* Creates an empty set. `mark` is the placeholder for ids. It and the engine must outlive the set,
 * and the engine must not change. */
struct sw_identifiers *sw_identifiers_new(const struct sw_engine *e, struct sw_str mark);
/* Frees the set. */
void sw_identifiers_free(struct sw_identifiers *t);
/* Adds the name behind a pseudonym. `has_namesake` means that another resident bears it. */
void sw_identifiers_add_name(struct sw_identifiers *t, struct sw_str pseudonym, bool has_namesake);
/* Adds an id, such as ("person", "P1"). `kind` must outlive the set. */
void sw_identifiers_add_id(struct sw_identifiers *t, struct sw_str kind, struct sw_str id);
/* Adds the pseudonym of a phone. */
void sw_identifiers_add_phone(struct sw_identifiers *t, struct sw_str pseudonym);
/* Mixes the whole set into the checksum *sum. */
void sw_identifiers_fold(const struct sw_identifiers *t, uint64_t *sum);

/* Checks quickly whether a text or JSON document may have an identifier. */
bool sw_identifiers_may_be_in(const struct sw_identifiers *t, struct sw_str text);
/* Checks whether a plain text has one of the names that nobody else bears. */
bool sw_identifiers_name_is_in(const struct sw_identifiers *t, struct sw_str text);
/* Checks whether a value is exactly a name, or its pseudonym, that nobody else bears. */
bool sw_identifiers_is_unique_name(const struct sw_identifiers *t, struct sw_str value);
/* Checks whether a plain text also has the name of another resident. It tries every known name, so
 * it is for the few texts that have an identifier. */
bool sw_identifiers_other_name_is_in(const struct sw_identifiers *t, struct sw_str text);

/* Returns a plain text without the identifiers, which is `text` itself if it has none. `household`
 * is the one that the text is about, or SW_NONE. */
struct sw_str sw_identifiers_remove(const struct sw_identifiers *t, uint32_t household,
                                    struct sw_str text, struct sw_arena *arena);
/* Does the same for every string and key of a JSON value, in place. It also replaces a string that
 * is one of the ids or phones. Returns true if anything has changed. */
bool sw_identifiers_remove_json(const struct sw_identifiers *t, uint32_t household,
                                struct sw_json *v, struct sw_arena *arena);

/* Checks whether the id at text[at, at + n) is a whole word. A short id could match by chance, so
 * it must also end a JSON string and follow a quote or a slash. */
bool sw_is_id_at(struct sw_str text, size_t at, size_t n);
enum { SW_LONG_ID = 6 }; /* the bytes from which an id does not match by chance */

#endif
