/* county.h - the shipped schema and three areas, for fuzz targets that parse departments' data. */
#ifndef TESTS_FUZZ_COUNTY_H
#define TESTS_FUZZ_COUNTY_H

#include <shouwang/base/mem.h>
#include <shouwang/model/registry.h>

#define NOON (INT64_C(1795233600) * SW_SECOND) /* 2026-11-21 */

static struct sw_schema *schema;
static struct sw_registry registry;

static inline void open_county(void)
{
    static const char *const areas[][2] = {
        {"000000", "平川县"}, {"101000", "大溪镇"}, {"101201", "石桥村"}};
    struct sw_arena arena = {0};
    struct sw_diag diag = {0};
    struct sw_changed changed;
    struct sw_envelope env;
    struct sw_err err;

    if (schema != NULL)
        return;
    schema = sw_schema_load("rules/system/schema.yaml", &diag);
    SW_ASSERT(schema != NULL);
    sw_registry_init(&registry, (struct sw_hash_key){1, 2});
    for (size_t i = 0; i < SW_COUNTOF(areas); i++) {
        struct sw_str text = sw_arena_printf(
            &arena,
            "{\"specversion\":\"1.0\",\"id\":\"%zu\",\"source\":\"t\",\"type\":\"registry.area\","
            "\"subject\":\"area/610999%s\",\"data\":{\"name\":\"%s\"}}",
            i, areas[i][0], areas[i][1]);

        SW_ASSERT(sw_envelope_read(&arena, text, &env, &err) == SW_ACCEPTED);
        SW_ASSERT(sw_registry_apply(&registry, &arena, schema, &env, NOON, &changed, &err) ==
                  SW_ACCEPTED);
    }
    sw_arena_free(&arena);
    sw_diag_free(&diag);
}

/* Parses and validates an event, stopping short of adding it to a history. */
static inline enum sw_refusal read_event(struct sw_str text)
{
    struct sw_arena arena = {0};
    struct sw_envelope env;
    struct sw_event event;
    struct sw_err err;
    enum sw_refusal why = sw_envelope_read(&arena, text, &env, &err);

    if (why == SW_ACCEPTED)
        why = sw_event_read(&arena, schema, &registry, &env, NOON, &event, &err);
    sw_arena_free(&arena);
    return why;
}

#endif
