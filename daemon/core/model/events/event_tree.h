/* event_tree.h - parses an event into a tree that can be changed, and writes it again.
 * Layer: model. Pure. sw_envelope_read() is sw_event_parse() followed by sw_envelope_of(). */
#ifndef MODEL_EVENT_TREE_H
#define MODEL_EVENT_TREE_H

#include <shouwang/model/event.h>

/* Checks whether a media type declares JSON: its subtype is json or ends in +json. */
bool sw_is_json_type(struct sw_str content_type);
/* Parses an event, without its null attributes, and with `data_base64` decoded into `data`. *out is
 * NULL if the text is refused. */
enum sw_refusal sw_event_parse(struct sw_arena *arena, struct sw_str text, struct sw_json **out,
                               struct sw_err *err);
/* Validates an event's attributes. If it is refused, *err names all faults, and *out still has the
 * valid attributes. */
enum sw_refusal sw_envelope_of(const struct sw_json *event, struct sw_envelope *out,
                               struct sw_err *err);
/* Returns an event as JSON without white space and needless escapes. */
struct sw_str sw_event_text(const struct sw_json *event, struct sw_arena *arena);
/* Returns the length that a value has without white space and without any escapes. */
size_t sw_plain_json_length(const struct sw_json *value);
/* The attribute that names the operator's Unix account, such as "unix/wang". It counts only beside
 * the author "operator", or without an author, where it names the event's publisher. */
#define SW_UNIX_ACCOUNT "unixaccount"
/* Sets the attribute SW_AUTHOR, or removes it if `author` is empty. A Unix account becomes the
 * author "operator" and SW_UNIX_ACCOUNT. Returns false if there was nothing to do. */
bool sw_event_set_author(struct sw_json *event, struct sw_str author, struct sw_arena *arena);
/* Sets SW_UNIX_ACCOUNT, or removes it if `account` is empty. Returns as that function does. */
bool sw_event_set_publisher(struct sw_json *event, struct sw_str account, struct sw_arena *arena);

#endif
