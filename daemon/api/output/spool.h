/* spool.h - a sequence of bytes that may be too long for memory, such as a list of all households.
 *
 * All but its end is kept in a file without a name, in $TMPDIR or /var/tmp. The file is encrypted
 * with a random key that only the spool has, so no personal data reaches a disk in clear. If the
 * file cannot be written, the bytes stay in memory. A forked child cannot use its parent's spool.
 * Layer: api. */
#ifndef API_SPOOL_H
#define API_SPOOL_H

#include <shouwang/base/buf.h>
#include <stdio.h>

struct sw_spool;

/* Creates an empty spool. */
struct sw_spool *sw_spool_new(void);
/* Frees a spool, which may be NULL, and deletes its file. */
void sw_spool_free(struct sw_spool *s);
/* Appends bytes. */
void sw_spool_put(struct sw_spool *s, struct sw_str bytes);
/* Returns the number of bytes that have been appended. */
size_t sw_spool_size(const struct sw_spool *s);
/* Returns some of the bytes from offset `at` on, which are valid until the spool is next used.
 * Returns an empty string at the end, or if the file is damaged. */
struct sw_str sw_spool_read(struct sw_spool *s, size_t at);
/* Writes all bytes to a stream. Returns false if some could not be read or written. */
bool sw_spool_copy(struct sw_spool *s, FILE *to);
/* Opens a stream that appends to the spool. The caller closes it before reading the spool. */
FILE *sw_spool_open(struct sw_spool *s);

#endif
