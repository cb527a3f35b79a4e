/* directory.h - the values that pseudonyms stand for: names, numbers and addresses, in memory.
 * Layer: base. The database holds the same values encrypted, in its table `identity`. Each entry
 * costs about 35 bytes besides its value.
 *
 * A value is safe inside JSON, CSV and HTML, so pseudonyms ("tokens") can be replaced in a finished
 * document. A value is valid UTF-8 without control characters, " \ , < > & ' ~ are replaced by
 * their full-width forms, and so is a first character that would start a formula in a
 * spreadsheet. */
#ifndef SHOUWANG_BASE_DIRECTORY_H
#define SHOUWANG_BASE_DIRECTORY_H

#include <shouwang/base/pseudonym.h>

struct sw_directory;

/* One entry of a directory. `key` has the SW_IDENTITY_KEY bytes of sw_pseudonym.key. */
struct sw_identity {
    struct sw_str key, value;
};

/* The kinds of personal data that a reader sees in clear. Each level includes the earlier ones; all
 * other values are masked. */
enum sw_shown {
    SW_SHOWN_NOTHING,
    SW_SHOWN_STAFF,   /* the names of staff */
    SW_SHOWN_CONTACT, /* what is needed to find a family: names, phones and addresses */
    SW_SHOWN_ALL      /* identity numbers too */
};

/* Creates an empty directory. Free it with sw_directory_free(). */
struct sw_directory *sw_directory_new(void);
/* Frees a directory. `d` may be NULL. */
void sw_directory_free(struct sw_directory *d);
/* Adds a value, unless its key has one already or it is blank. Returns the value as it is stored,
 * or an empty string if nothing was added. All values that a directory returns are valid until its
 * next change. */
struct sw_str sw_directory_add(struct sw_directory *d, struct sw_identity entry);
/* Removes the value with this key, if there is one, and overwrites it in memory. */
void sw_directory_remove(struct sw_directory *d, struct sw_str key);
/* Stores the first entry from position *next on in *out, and advances *next, which starts at 0.
 * Returns false after the last entry. */
bool sw_directory_next(const struct sw_directory *d, uint32_t *next, struct sw_identity *out);

/* Returns the value of a token that was found in a text, or an empty string if it is unknown. */
struct sw_str sw_directory_find(const struct sw_directory *d, const struct sw_pseudonym *p);
/* Returns the value of `token`, or its hint (such as 张*) if the value is unknown. Returns `token`
 * itself if it is not a token. */
struct sw_str sw_directory_value(const struct sw_directory *d, struct sw_str token);
/* Checks whether a reader at the level `shown` gets values of this kind. */
bool sw_is_shown(enum sw_shown shown, enum sw_personal kind);
/* Appends the value of a token if `is_shown` is set and the value is known, and returns true.
 * Otherwise appends its mask, such as 张* or 138****8000, and returns false. */
bool sw_directory_put(const struct sw_directory *d, const struct sw_pseudonym *p, bool is_shown,
                      struct sw_buf *out);
/* Returns `text` with every token replaced by its value or its mask. The result is `text` itself or
 * is allocated in `arena`. */
struct sw_str sw_directory_reveal(const struct sw_directory *d, enum sw_shown shown,
                                  struct sw_str text, struct sw_arena *arena);

/* Marks the values of all tokens in `text` as still needed. */
void sw_directory_mark(struct sw_directory *d, struct sw_str text);
/* Removes the values that were never marked, and appends their keys to `keys`, one after the
 * other. */
void sw_directory_sweep(struct sw_directory *d, struct sw_buf *keys);

/* Appends all values and their marks to `out`, in this machine's byte order. */
void sw_directory_pack(const struct sw_directory *d, struct sw_buf *out);
/* Adds the values that sw_directory_pack() has written to the empty directory `d`. */
void sw_directory_unpack(struct sw_directory *d, struct sw_str packed);

#endif
