/* feed_messages.h - reads departments' own JSON messages by the layouts that have `messages:`. A
 * message is a row, and its paths are the headings. Pure; reasons are translated. */
#ifndef MESSAGES_FEED_MESSAGES_H
#define MESSAGES_FEED_MESSAGES_H

#include "core/model/events/feed_message.h"
#include "office/tables/layout/layout.h"
#include <shouwang/rules/ruleset.h>

struct sw_feed_reader;

/* Prepares those of the layouts that take messages. They must outlive the reader. */
struct sw_feed_reader *sw_feed_reader_new(const struct sw_layouts *layouts);
/* Converts a message by the layouts of its feed, and sets *out. All results are in `arena`, apart
 * from the layouts' own texts. */
void sw_feed_reader_read(struct sw_feed_reader *r, const struct sw_feed_message *m,
                         struct sw_arena *arena, struct sw_feed_rows *out);
/* Appends a line for each layout that has taken messages, but has paths that none of them had. */
void sw_feed_reader_put_unfound(const struct sw_feed_reader *r, struct sw_buf *out);
/* Frees a reader. Accepts NULL. */
void sw_feed_reader_free(struct sw_feed_reader *r);

/* A reader that follows a county's active rules. Begin with zeros. */
struct sw_active_layouts {
    char digest[sizeof(((struct sw_bundle *)0)->digest)]; /* of the rules that it was made for */
    struct sw_schema *schema;
    struct sw_layouts layouts;
    struct sw_feed_reader *reader;
};

/* Works like sw_feed_reader_read() with the layouts among `rules`. `active` is a struct
 * sw_active_layouts, which loads them whenever the rules have changed. */
void sw_active_layouts_read(void *active, const struct sw_ruleset *rules,
                            const struct sw_feed_message *m, struct sw_arena *arena,
                            struct sw_feed_rows *out);
/* Frees the members of *active, and leaves it ready for use. */
void sw_active_layouts_free(struct sw_active_layouts *active);

#endif
