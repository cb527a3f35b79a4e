/* An imported row gets the same keyed ids, whether or not its event has to be parsed for that. */
#include "../lib/tap.h"
#include "core/model/imported.h"
#include "service/loop/service_internal.h"

static void check(const char *id, const char *source, const char *more)
{
    const struct sw_registry r = {.key = {3, 5}};
    struct sw_arena arena = {0};
    struct sw_buf marked = {0};
    struct sw_str event, quick, parsed;
    char import[SW_MATCH_SIZE];

    sw_import_id(SW_STR("a file"), import);
    event = sw_arena_printf(&arena, "{\"specversion\":\"1.0\",\"id\":\"%s\",\"source\":\"%s\"%s}",
                            id, source, more);
    event = sw_import_mark(event, import, &marked);
    quick = sw_with_keyed_ids(&r, SW_IN_EVENT, event, &arena);
    /* A space at the end rules out the shortcut. */
    parsed = sw_with_keyed_ids(&r, SW_IN_EVENT, sw_arena_printf(&arena, "%.*s ", SW_STR_ARG(event)),
                               &arena);
    ok_named(sw_str_eq(quick, sw_str_trim(parsed)) && !sw_str_has(quick, import) &&
                 !sw_str_has(quick, "0123456789abcdef"),
             sw_arena_printf(&arena, "%s from %s%s", id, source, more).p);
    sw_buf_free(&marked);
    sw_arena_free(&arena);
}

int main(void)
{
    check("row-0123456789abcdef0123456789abcdef", SW_REGISTER_SOURCE, ",\"data\":{}");
    check("batch-0123456789abcdef", SW_TABLE_SOURCE "医保", ",\"data\":{}");
    check("row-0123456789abcdef", "a\\/b", ",\"data\":{}");
    check("row-0123456789abcdef", "x", ",\"reverses\":\"row-0123456789abcdef00\"");
    check("row-1", "x", ",\"data\":{}");
    check("17", "x", ",\"data\":{}");
    return done_testing();
}
