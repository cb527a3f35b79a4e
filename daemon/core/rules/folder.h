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

/* Loads only the schema of the rule folder `dir`, like sw_schema_load(). */
struct sw_schema *sw_folder_schema(const char *dir, struct sw_diag *diag);

#endif
