/* preview_ending.c - lists the orange and red cases that a change of rules would close. The list is
 * never truncated, because the change takes effect only with a confirmation code that is computed
 * from exactly this list (loop/activate.c). */
#include "base/crypt.h"
#include "preview_internal.h"
#include <shouwang/base/hash.h>

enum { CODE_DIGITS = 8 };

uint64_t sw_engine_serious_cases(const struct sw_engine *e)
{
    uint64_t hash = 0;

    for (uint32_t i = 0; i < sw_open_count(e); i++) {
        const struct sw_case *c = sw_case_at(e, sw_open_index(e, i));
        const double seen[] = {c->number, c->level, c->score};

        if (sw_level_is_serious(e, c->level))
            hash = sw_siphash((struct sw_hash_key){hash, 0}, seen, sizeof(seen)) | 1;
    }
    return hash;
}

#define CLOSING_CASE(FIELD, FIELD_IF)                                                              \
    FIELD("case", INTEGER, c->number, NULL)                                                        \
    FIELD_IF(!sw_is_area(c->subject), "household", HOUSEHOLD, c->subject, NULL)                    \
    FIELD_IF(area != SW_NONE, "area", AREA, area, NULL)                                            \
    FIELD("level", LEVEL, e->rules->level[c->level].name, NULL)                                    \
    FIELD_IF(rule != SW_NONE, "rule", RULE, e->rules->rule[rule].name, NULL)

static const struct sw_result_type case_type = {"ClosingCase", SW_FIELDS(CLOSING_CASE)};

static void put_case(const struct sw_result *out, uint32_t index)
{
    struct sw_engine *e = out->engine;
    const struct sw_case *c = sw_case_at(e, index);
    uint32_t rule = sw_case_cause(e, index);
    uint32_t area = sw_place_of(e, c->subject);

    SW_PUT_OBJECT(out, CLOSING_CASE);
    sw_arena_reset(&e->arena);
}

/* Writes the cases that are closed in `to`, describes them in `listed` and counts them in *n. */
static void put_cases(const struct sw_result *out, const struct sw_engine *to,
                      struct sw_buf *listed, int64_t *n)
{
    const struct sw_engine *from = out->engine;

    for (uint8_t level = (uint8_t)from->rules->n_levels;
         level > 0 && sw_level_is_serious(from, level); level--) {
        for (uint32_t i = 0; i < sw_open_count(from); i++) {
            const struct sw_case *c = sw_case_at(from, sw_open_index(from, i));
            uint32_t then = sw_case_find(to, c->number);

            /* Skip the case unless the new rules close it. The subjects are compared too, because a
             * case number may belong to different subjects in the simulations with the old and with
             * the new rules. */
            if (c->level != level || then == SW_NONE ||
                sw_case_at(to, then)->subject != c->subject ||
                sw_case_at(to, then)->closed == SW_DAY_NEVER)
                continue;
            put_case(out, sw_open_index(from, i));
            sw_buf_printf(listed, "%u %u\n", c->number, level);
            ++*n;
        }
    }
}

/* Counts the orange and red cases that stay open in `to`, but whose level falls there. */
static int64_t count_lowered(const struct sw_engine *from, const struct sw_engine *to)
{
    int64_t n = 0;

    for (uint32_t i = 0; i < sw_open_count(from); i++) {
        const struct sw_case *c = sw_case_at(from, sw_open_index(from, i));
        const struct sw_subject *before = sw_subject_of(from, c->subject);
        const struct sw_subject *after = sw_subject_of(to, c->subject);
        const uint32_t then = sw_case_find(to, c->number);

        if (sw_level_is_serious(from, c->level) && then != SW_NONE &&
            sw_case_at(to, then)->closed == SW_DAY_NEVER)
            n += sw_case_at(to, then)->level < c->level || after->level < before->level;
    }
    return n;
}

#define CLOSING(FIELD, FIELD_IF)                                                                   \
    FIELD("closing_cases", LIST(OBJECT(case_type)), put_cases(out, to, &listed, &n), NULL)         \
    FIELD("count", INTEGER, n, NULL)                                                               \
    FIELD("lowered_count", INTEGER, count_lowered(out->engine, to),                                \
          .description = "Orange and red cases that stay open at a lower level.")                  \
    FIELD_IF(n > 0, "code", TEXT,                                                                  \
             sw_str_sub(sw_sha256_hex(sw_buf_view(&listed), code), 0, CODE_DIGITS),                \
             .description = "Approves this list as the argument end_cases.")

const struct sw_result_type sw_preview_ending_type = {
    "ClosingCases", SW_FIELDS(CLOSING),
    .description = "All orange and red cases that new rules would close."};

void sw_preview_put_ending(const struct sw_result *out, const struct sw_engine *to)
{
    struct sw_buf listed = {0};
    char code[65];
    int64_t n = 0;

    SW_PUT_FIELDS(out, CLOSING);
    sw_buf_free(&listed);
}
