/* Checks the table of county lists: each has a unique URL and command, no key appears twice, and
 * the Chinese output has the same columns as the English. */
#include "../tap.h"
#include <shouwang/engine/lists.h>
#include <string.h>

static bool has_good_columns(const struct sw_county_list *l)
{
    bool good = l->n > 0;

    for (size_t i = 0; i < l->n; i++) {
        good = good && (l->column[i].chinese == NULL) == (l->column[i].english == NULL);
        for (size_t k = 0; k < i; k++)
            good = good && strcmp(l->column[i].key, l->column[k].key) != 0;
    }
    return good;
}

static bool is_like_no_other(size_t which)
{
    const struct sw_county_list *l = sw_list_at(which);

    for (size_t i = 0; i < which; i++) {
        if (strcmp(l->path, sw_list_at(i)->path) == 0 || strcmp(l->verb, sw_list_at(i)->verb) == 0)
            return false;
    }
    return true;
}

int main(void)
{
    const struct sw_county_list *l;

    for (size_t i = 0; (l = sw_list_at(i)) != NULL; i++) {
        ok_named(has_good_columns(l), l->verb);
        ok_named(is_like_no_other(i) && strncmp(l->path, "/api/v1/", 8) == 0, l->path);
        ok_named(l->chinese != NULL && l->english != NULL, "it says what it is about");
    }
    return done_testing();
}
