/* load_internal.h - the functions that turn a profile's YAML tree into the structs of
 * profile_internal.h. Private to delivery/.
 *
 * The tree has been checked against grammar.c and lives as long as the gateways, so loaders borrow
 * its strings. A loader reports errors with their position and continues, so that one run finds all
 * mistakes; a profile with errors is never executed. A NULL node stands for a key that was not
 * written and loads as absent. */
#ifndef DELIVERY_LOAD_INTERNAL_H
#define DELIVERY_LOAD_INTERNAL_H

#include "profile_internal.h"

struct profile_loader {
    struct sw_arena *keep;
    struct sw_diag *diag;
    struct pattern **patterns;
    struct profile *p;
    /* a secret file under /run/credentials, which systemd provides only to the running service, was
     * missing */
    bool lacks_credentials;
};

#define LOAD_ERROR(l, at, ...) sw_diag_add((l)->diag, SW_ERROR, at, __VA_ARGS__)

/* The keywords that a gateway profile may use for encodings, failure classes and so on. Each list
 * is in the order of the corresponding enum and ends with NULL. */
extern const char *const sw_encodings[],
    *const sw_class_words[], *const sw_result_words[], *const sw_state_words[],
                                                           *const sw_rate_scopes[],
                                                               *const sw_gateway_kinds[],
                                                                   *const sw_parse_words[];
extern const struct sw_keys sw_rate_keys;

/* Returns the text under `key` in `map`, or ABSENT if the key is missing. */
struct sw_str sw_tree_text(const struct sw_yaml *map, const char *key);
/* Returns the integer under `key` in `map`, or `otherwise` if it is missing. If `key` is NULL,
 * reads the node `map` itself. */
int64_t sw_tree_int(const struct sw_yaml *map, const char *key, int64_t otherwise);
/* Checks whether the text under `key` in `map` equals `word`. */
bool sw_tree_is(const struct sw_yaml *map, const char *key, const char *word);
/* Returns the index of the node's text in `words`. Returns 0 for a NULL node, and the number of
 * words if the text is not in the list. */
unsigned int sw_tree_word(const struct sw_yaml *y, const char *const *words);
/* Returns the first entry of a list and stores the number of entries in *n. Any other node is
 * treated as a list of one entry, and NULL as an empty list. */
const struct sw_yaml *sw_tree_entries(const struct sw_yaml *y, size_t *n);
/* Returns a deep copy of `y` without its source text, so that diagnostics cannot quote a line that
 * holds a secret. */
struct sw_yaml *sw_tree_copy_secret(struct sw_arena *arena, const struct sw_yaml *y);
/* Returns the result of applying the merge patch `patch` (RFC 7396) to `base`. Neither is modified,
 * and the result shares nodes with both. */
struct sw_yaml *sw_tree_patch(struct sw_arena *arena, const struct sw_yaml *base,
                              const struct sw_yaml *patch);

/* Loads a profile into l->keep. Never returns NULL, but sets `is_broken` if there were errors or if
 * `root` is NULL because the file could not be read. */
struct profile *sw_profile_load(struct profile_loader *l, const struct sw_yaml *root,
                                struct sw_str name);
/* Declares a name that templates in the gateway profile being loaded can use as ${name}, and
 * returns its symbol. `from` says whether it is a parameter, a secret, a value of the message or a
 * step in computing the signature. Reports an error and returns NULL if the name is malformed or
 * already declared, or if the profile has too many names. */
struct symbol *sw_load_declare(struct profile_loader *l, struct sw_str name, struct sw_place at,
                               enum origin from);
/* Returns the symbol that the gateway profile declares under this name, such as a parameter or a
 * secret, or NULL. */
struct symbol *sw_profile_symbol(struct profile *p, struct sw_str name);
/* Reports an error for each key of `map` that is not among the `n` names. */
void sw_load_keys(struct profile_loader *l, const struct sw_yaml *map, const char *const *names,
                  size_t n);
/* Returns the entry under `key`. Reports an error and returns NULL if it is missing. */
const struct sw_yaml *sw_load_needed(struct profile_loader *l, const struct sw_yaml *map,
                                     const char *key);
/* Replaces the rate limits in *out with those in `list`, unless `list` is NULL. */
void sw_load_rates(const struct sw_yaml *list, struct limits *out);
/* Loads a delay in seconds, or a list of them, from a gateway profile. Such delays separate retries
 * or polls. */
void sw_load_pauses(struct profile_loader *l, const struct sw_yaml *y, struct pauses *out);

/* Looks up a name that is used at byte `offset` of the node `y`. Reports an error and returns NULL
 * if the name is not declared. */
const struct symbol *sw_load_symbol(struct profile_loader *l, const struct sw_yaml *y,
                                    struct sw_str name, size_t offset);
/* Splits a template string into literals and ${names}. Reports names that are unknown or whose
 * value is not text. */
void sw_load_string(struct profile_loader *l, const struct sw_yaml *y, struct template_string *out);
/* Loads a template string that must be the same for every message, and so may use only ${gateway},
 * parameters and secrets. */
void sw_load_constant(struct profile_loader *l, const struct sw_yaml *y,
                      struct template_string *out);
/* Loads a map from names to template strings, such as the headers of a request. */
void sw_load_pairs(struct profile_loader *l, const struct sw_yaml *map, struct pairs *out);
/* Loads the input of one step in computing a request's signature, from a gateway profile. It is a
 * template string, the request's body, the result of another step, or a concatenation of these. */
void sw_load_operand(struct profile_loader *l, const struct sw_yaml *y, struct operand *out);

/* Parses a JSON path such as $.result[0].code. Reports an error if it is malformed. */
void sw_load_path(struct profile_loader *l, const struct sw_yaml *y, struct path *out);
/* Loads from a gateway profile one JSON path, such as $.result[0].code, or a non-empty list of
 * them. */
void sw_load_paths(struct profile_loader *l, const struct sw_yaml *y, struct paths *out);
/* Loads from a gateway profile one scalar or a non-empty list of them, with the JSON type of each.
 * They are values to compare a response with, such as status codes. */
void sw_load_scalars(struct profile_loader *l, const struct sw_yaml *y, struct scalars *out);
/* Compiles an extended regular expression, which is freed with the gateways. `flags` are added for
 * regcomp(). Returns NULL if `y` is NULL or after reporting an error. */
regex_t *sw_load_pattern(struct profile_loader *l, const struct sw_yaml *y, int flags);
/* Loads one condition on a response or callback. */
void sw_load_condition(struct profile_loader *l, const struct sw_yaml *map, struct condition *c);
/* Loads from a gateway profile a list of conditions that test a gateway's response or callback. */
void sw_load_conditions(struct profile_loader *l, const struct sw_yaml *list,
                        struct conditions *out);

/* Loads a gateway profile's `sign` block, the list of named steps that compute a request's
 * signature, and declares their names. */
void sw_load_sign(struct profile_loader *l, const struct sw_yaml *list);
/* Loads a request description: method, URL, query, headers, body and timeouts. */
void sw_load_request(struct profile_loader *l, const struct sw_yaml *y, struct request *r);
/* Loads the `response` block, which classifies the gateway's responses. */
void sw_load_response(struct profile_loader *l, const struct sw_yaml *y);
/* Loads the `receipts` and `inbound` blocks, which describe how delivery reports and replies
 * arrive. */
void sw_load_inbound(struct profile_loader *l, const struct sw_yaml *root);

/* Loads the parameters, secrets, `proxy` and `users_file` of a configured gateway. */
void sw_load_settings(struct profile_loader *l, const struct sw_yaml *entry, struct sw_gateway *gw);
/* Sets gw->made_token, the generated secret that ends the gateway's callback URL, to the first 16
 * of `bytes` in hexadecimal. */
void sw_make_path_token(struct sw_gateway *gw, struct sw_str bytes);

#endif
