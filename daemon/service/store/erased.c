/* erased.c - lists the erasures that the log records. The logged orders do not identify the erased
 * person. */
#include "core/engine/erase/erase.h"
#include "query_internal.h"
#include <shouwang/base/json.h>

bool sw_erased_row_read(struct sw_arena *arena, const struct sw_input *in,
                        struct sw_erased_row *out)
{
    struct sw_json *body;
    struct sw_str kind;
    const struct sw_json *data;

    if (in->kind != SW_IN_EVENT || !sw_str_has(in->body, "\"" SW_PERSON_ERASE "\"") ||
        sw_json_parse(arena, in->body, &body, NULL) != SW_OK ||
        !sw_str_is(sw_json_text(body, "type"), SW_PERSON_ERASE))
        return false;
    data = sw_json_get(body, "data");
    *out = (struct sw_erased_row){.seq = in->seq,
                                  .at = in->now,
                                  .by = sw_json_text(data, "by"),
                                  .reason = sw_json_text(data, "reason"),
                                  .name = sw_json_text(body, "subject"),
                                  .household = sw_str_is(sw_json_text(data, "of"), "household")};
    return sw_str_split(&out->name, '/', &kind);
}

enum sw_code sw_query_erased(struct sw_query *q, int64_t after,
                             void (*row)(void *ctx, const struct sw_erased_row *r), void *ctx,
                             struct sw_err *err)
{
    struct sw_store_cursor u = sw_query_scan(q, QUERY_EVENTS);
    struct sw_arena arena = {0};
    struct sw_erased_row r;
    enum sw_code rc;

    sw_put_int(&u, after);
    while (sw_cursor_next(&u)) {
        struct sw_input in = sw_get_input(&u);

        if (sw_erased_row_read(&arena, &in, &r))
            row(ctx, &r);
        sw_arena_reset(&arena);
    }
    rc = sw_cursor_end(&u, err);
    sw_arena_free(&arena);
    return rc;
}
