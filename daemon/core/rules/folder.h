/* folder.h - where the files of a rule folder lie. A file is known by its name, which is unique
 * over the folder and the subfolders that the loader reads. */
#ifndef RULES_FOLDER_H
#define RULES_FOLDER_H

#include <shouwang/rules/ruleset.h>

/* Returns the part of a path after its last slash. */
static inline struct sw_str sw_base_name(struct sw_str path)
{
    const char *slash = path.n == 0 ? NULL : memrchr(path.p, '/', path.n);

    return slash == NULL ? path : sw_str_sub(path, (size_t)(slash - path.p) + 1, path.n);
}

/* Checks whether a file of a bundle is a layout. A bundle has those that take messages, because
 * they declare feeds, and because messages are read by the rules that are active. */
static inline bool sw_is_layout_file(struct sw_str name)
{
    return sw_str_starts(name, SW_STR("feeds/"));
}

/* The files in system/, whose keys local.yaml can set too. */
enum { SYSTEM_SCHEMA, SYSTEM_MESSAGES, SYSTEM_PEOPLE, SYSTEM_CALENDAR, SYSTEM_CASES, SYSTEM_FILES };

/* The trees of such a file, each of which is NULL if nothing gives a key. */
struct sw_system_file {
    const struct sw_yaml *shipped;  /* the file by itself */
    const struct sw_yaml *filed;    /* with the keys of local.yaml */
    const struct sw_yaml *in_force; /* also with the settings from the workbench */
};

/* The key tables of those files, followed by NULL. No two of them share a key. */
extern const struct sw_keys *const sw_system_keys[SYSTEM_FILES + 1];
/* The keys of local.yaml, for its JSON Schema. */
extern const struct sw_keys sw_local_file_keys;

/* Reads a layout's file. If it names another layout with `layout:`, the keys of that one which it
 * lacks are appended, so that the text stands alone. */
enum sw_code sw_layout_file_read(const char *path, struct sw_buf *text, struct sw_err *err);

/* Returns a bundle's schema, with the keys of its local.yaml and the feeds of its layouts. The
 * caller frees it. Returns NULL if it is missing or has an error. */
struct sw_schema *sw_bundle_schema(const struct sw_bundle *b, struct sw_diag *diag);
/* Loads only the schema of the rule folder `dir`, in the same way. */
struct sw_schema *sw_folder_schema(const char *dir, struct sw_diag *diag);

#endif
