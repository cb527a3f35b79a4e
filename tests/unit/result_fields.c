/* Checks the declared results of every operation: no object has a key twice, and an object that is
 * shown in one language is shown in the other too. */
#include "../lib/tap.h"
#include "api/operation.h"
#include "interface/operations.h"
#include <string.h>

/* Checks a type and those inside it, down to `depth`, since a type may contain itself. */
static bool is_consistent(const struct sw_result_type *type, int depth)
{
    const struct sw_result_field *f;
    bool has_chinese = false;
    bool has_english = false;
    bool good = true;

    if (type == NULL || depth == 0)
        return true;
    for (size_t i = 0; good && (f = sw_result_field_at(type, i)) != NULL; i++) {
        has_chinese |= f->chinese != NULL;
        has_english |= f->english != NULL;
        good = is_consistent(f->type, depth - 1);
        for (size_t k = 0; k < i; k++)
            good = good && strcmp(f->key, sw_result_field_at(type, k)->key) != 0;
        if (!good)
            printf("# in the field %s\n", f->key);
    }
    return good && has_chinese == has_english && is_consistent(type->element, depth);
}

int main(void)
{
    enum { DEPTH = 8 };
    const struct sw_operation *op;

    sw_operations_use(sw_all_operations);
    for (size_t i = 0; (op = sw_operation_at(i)) != NULL; i++) {
        const struct sw_result_type *item = sw_operation_item(op);

        ok_named((item != NULL) == (op->kind == SW_OP_LIST) && is_consistent(item, DEPTH) &&
                     is_consistent(op->result, DEPTH),
                 op->name);
    }
    return done_testing();
}
