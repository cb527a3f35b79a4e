/* macros.c - defines the macros (named expressions) of all rule files, each after those that it
 * uses, so that neither their order nor the names of their files matter. */
#include "core/rules/rules_internal.h"
#include <ctype.h>
#include <shouwang/base/intern.h>
#include <shouwang/base/mem.h>
#include <stdlib.h>

enum { NESTING_MAX = 200 }; /* deeper than the compiler accepts */

struct macros {
    struct sw_ruleset *rs;
    struct sw_diag *diag;
    struct sw_diag ignored; /* of the definitions for area rules */
    struct sw_intern names;
    SW_ROWS(const struct sw_yaml *) waiting; /* by the id of its name; NULL once it is begun */
};

/* Defines a macro twice: for household rules and for area rules. Errors from the second definition
 * are ignored, because a macro about households is invalid for areas. An area rule that uses such a
 * macro gets the error instead. */
static void define(struct macros *m, const struct sw_yaml *y)
{
    sw_lang_macro(m->rs->lang, y->key, sw_text_of(y), m->diag);
    sw_lang_macro(m->rs->area_lang, y->key, sw_text_of(y), &m->ignored);
}

/* Defines the macro with this id after those that it names, unless that has been begun. A word
 * directly after a dot or a quote names no macro. In a cycle, the compiler misses a name. */
static void define_in_order(struct macros *m, uint32_t id, unsigned depth)
{
    const struct sw_yaml *y = id < m->waiting.n ? m->waiting.at[id] : NULL;

    if (y == NULL || depth > NESTING_MAX)
        return;
    m->waiting.at[id] = NULL;
    for (size_t from = 0, to = 0; from < y->text.n; from = ++to) {
        while (to < y->text.n && (isalnum((unsigned char)y->text.p[to]) || y->text.p[to] == '_'))
            to++;
        if (to > from && (from == 0 || strchr(".\"'", y->text.p[from - 1]) == NULL))
            define_in_order(m, sw_intern_find(&m->names, sw_str_sub(y->text, from, to - from)),
                            depth + 1);
    }
    define(m, y);
}

void sw_load_macros(struct sw_ruleset *rs, struct sw_diag *diag)
{
    struct macros m = {.rs = rs, .diag = diag};
    SW_ROWS(const struct sw_yaml *) repeated = {0};

    sw_intern_init(&m.names, (struct sw_hash_key){0, 0});
    for (size_t i = 0; i < rs->n_files; i++) {
        const struct sw_yaml *map = sw_yaml_get(rs->file[i].root, "macros");

        for (const struct sw_yaml *y = map == NULL ? NULL : map->first; y != NULL; y = y->next) {
            if (sw_intern_add(&m.names, y->key) == m.waiting.n)
                *SW_ADD(m.waiting) = y;
            else
                *SW_ADD(repeated) = y;
        }
    }
    for (uint32_t id = 0; id < m.waiting.n; id++)
        define_in_order(&m, id, 0);
    for (size_t i = 0; i < repeated.n; i++)
        define(&m, repeated.at[i]); /* which reports that the name is taken */
    free(repeated.at);
    free(m.waiting.at);
    sw_diag_free(&m.ignored);
    sw_intern_free(&m.names);
}
