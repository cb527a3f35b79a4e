/* sealed_check.c - decrypts a database's encrypted values, to find one that was changed. */
#include "query_internal.h"
#include "service/store/keyring.h"

enum sw_code sw_query_check_sealed_except(struct sw_query *q, const char *const *except,
                                          struct sw_err *err)
{
    struct sw_persisted_shape shape;
    struct sw_sealed_column column;
    enum sw_code rc = SW_OK;
    size_t tables = 0;

    while (sw_persisted_shape(tables, &shape) > 0)
        tables++;
    for (size_t i = 0; rc == SW_OK && sw_sealed_column(i, &column); i++) {
        const char *const *table = except;
        struct sw_store_cursor u;

        while (*table != NULL && strcmp(*table, column.table) != 0)
            table++;
        if (*table != NULL)
            continue;
        u = sw_query_scan(q, (enum sw_query_id)(QUERY_PERSISTED + tables + i));
        rc = sw_cursor_run(&u, err);
    }
    return rc;
}

enum sw_code sw_query_check_sealed(struct sw_query *q, struct sw_err *err)
{
    return sw_query_check_sealed_except(q, (const char *const[]){NULL}, err);
}
