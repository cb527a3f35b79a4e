/* preview_ending.c - lists the orange and red cases that a change of rules would close. The list is
 * never truncated, because the change takes effect only with a confirmation code that is computed
 * from exactly this list (service/activate.c). */
#include "preview.h"
#include <shouwang/base/crypt.h>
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

static void put_case(struct sw_engine *e, uint32_t index, struct sw_jw *w)
{
    const struct sw_case *c = sw_case_at(e, index);
    uint32_t rule = sw_leading_cause(e, index);
    struct sw_case_row row;

    sw_engine_case(e, c->number, &row);
    sw_jw_object(w);
    sw_jw_member_int(w, "case", c->number);
    sw_jw_member(w, "household", row.household);
    sw_jw_member(w, "place", row.area.n == 0 ? SW_STR("") : sw_place_name(e, c->subject, true));
    sw_jw_member(w, "name", sw_head_pseudonym(e, c->subject));
    sw_jw_member(w, "level", e->rules->level[c->level].label);
    sw_jw_member(w, "cause", rule == SW_NONE ? SW_STR("") : e->rules->rule[rule].label);
    sw_jw_end(w);
    sw_arena_reset(&e->arena);
}

void sw_preview_put_ending(const struct sw_preview_runs *runs, struct sw_jw *w)
{
    struct sw_engine *from = runs->e[RUN_ACTIVE];
    const struct sw_engine *to = runs->e[RUN_NEW];
    struct sw_buf listed = {0};
    char code[65];
    int64_t n = 0;

    sw_jw_map(w, "ending");
    sw_jw_list(w, "list");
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
            put_case(from, sw_open_index(from, i), w);
            sw_buf_printf(&listed, "%u %u\n", c->number, level);
            n++;
        }
    }
    sw_jw_end(w);
    sw_jw_member_int(w, "n", n);
    sw_jw_member(w, "code",
                 n == 0 ? SW_STR("")
                        : sw_str_sub(sw_sha256_hex(sw_buf_view(&listed), code), 0, CODE_DIGITS));
    sw_jw_end(w);
    sw_buf_free(&listed);
}
