/* Checks the columns of every operation: no key appears twice, and the Chinese output has the same
 * columns as the English. */
#include "../tap.h"
#include <shouwang/api/operation.h>
#include <string.h>

static bool are_consistent(const struct sw_column *column, size_t n)
{
    bool good = true;

    for (size_t i = 0; i < n; i++) {
        good = good && (column[i].chinese == NULL) == (column[i].english == NULL);
        for (size_t k = 0; k < i; k++)
            good = good && strcmp(column[i].key, column[k].key) != 0;
    }
    return good;
}

int main(void)
{
    const struct sw_operation *op;

    for (size_t i = 0; (op = sw_operation_at(i)) != NULL; i++) {
        size_t n;
        const struct sw_column *columns = sw_operation_columns(op, &n);

        if (n > 0)
            ok_named(are_consistent(columns, n), op->name);
    }
    return done_testing();
}
