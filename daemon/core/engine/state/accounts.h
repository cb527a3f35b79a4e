/* accounts.h - how records name who did something, and to whom.
 *
 * An author is stored as an account, because a name can be shared or changed. An account is a
 * cadre's id, "token/NAME", "unix/NAME", "setup" or any value of the attribute SW_AUTHOR. Only the
 * operator may give a plain name instead, with --by.
 * Layer: engine. Results are borrowed from the arguments or allocated in `arena`. */
#ifndef ENGINE_STATE_ACCOUNTS_H
#define ENGINE_STATE_ACCOUNTS_H

#include <shouwang/engine/engine.h>

struct sw_cadre;
struct sw_registry;

/* The kind of audit record that says who has changed one household. Its data has "what", in
 * Chinese. It may have "case", "import", "review", and "record": the key of a record in the
 * household's history, from sw_match_id_format(). "remark" is the operator's --by, and "signer"
 * the name for papers, as it was then. Changes of areas and staff, and reported changes that
 * concern no household, have this kind too.
 *
 * All that is personal is in the object "values", which an erasure removes: "changes", a list as in
 * field_changes.h; the ids "household" and "person"; and "type", the label of a report.
 * Records of 4.0 have no values. */
#define SW_AUDIT_CHANGED "changed"
/* The attribute that carries the operator's --by in an event whose data has no "by". */
#define SW_REMARK "remark"

/* Returns a cadre's name, followed by the phone number in brackets. May hold pseudonyms. */
struct sw_str sw_cadre_with_phone(const struct sw_registry *r, const struct sw_cadre *cadre,
                                  struct sw_arena *arena);
/* Returns an account as people read it. For a cadre that is today's name, followed by the phone
 * number if somebody else has the same name; if `e` is NULL, it is the id. May hold pseudonyms. */
struct sw_str sw_account_label(const struct sw_engine *e, struct sw_str account,
                               struct sw_arena *arena);
/* Returns the subject of the audit records of a "household" or "person", such as
 * "household-hash/kfhcbdnemoap". The keyed hash names nobody after an erasure. */
struct sw_str sw_hashed_subject(const struct sw_engine *e, struct sw_str kind, struct sw_str id,
                                struct sw_arena *arena);
/* Does the same with only the key of the register. */
struct sw_str sw_subject_under_key(struct sw_hash_key key, struct sw_str kind, struct sw_str id,
                                   struct sw_arena *arena);
/* Checks whether an event's author is a department's own feed or folder. */
bool sw_is_department(struct sw_str account);

#endif
