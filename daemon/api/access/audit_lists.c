/* audit_lists.c - records which households a list or an export has shown.
 *
 * Every result names a household in the same way, so no handler has to say which ones it lists. One
 * record for each household would be too many, and one for each list could not be searched. There
 * is therefore one for each village. */
#include "api/access/audit.h"
#include "api/access/limit.h"
#include "api/api.h"
#include "base/text/scan.h"
#include "core/engine/engine_struct.h"
#include "core/engine/state/accounts.h"
#include <stdlib.h>

enum { MARK_LETTERS = 8, MARKS_PER_RECORD = 2000 };

struct sw_str sw_audit_list_subject(const struct sw_engine *e, uint32_t area,
                                    struct sw_arena *arena)
{
    const struct sw_registry *r = &e->registry;

    if (area == SW_NONE)
        return SW_STR("area/none");
    if (r->area[area].is != SW_NONE) /* a retracted area has only its own code */
        area = r->area[area].is;
    return sw_arena_printf(arena, "area/%.*s", SW_STR_ARG(sw_intern_text(&r->area_code, area)));
}

struct sw_str sw_audit_list_mark(const struct sw_engine *e, struct sw_str household,
                                 struct sw_arena *arena)
{
    const struct sw_str hash = sw_hashed_subject(e, SW_STR("household"), household, arena);

    return sw_str_sub(hash, hash.n - MARK_LETTERS, hash.n);
}

/* ---- finding the households in a result --------------------------------------------------- */

/* Checks whether the result is a read that names no household in its own record. */
static bool is_list(struct sw_call *call)
{
    return call->api != NULL && call->op != NULL && call->op->kind != SW_OP_COMMAND &&
           call->op->permission != SW_PERMISSION_AUDIT && call->account.n > 0 &&
           !call->is_about_object && sw_audit_object(call).n == 0;
}

void sw_audit_find_listed(struct sw_call *call, struct sw_str json)
{
    const struct sw_str start = SW_STR("{\"id\":\"");
    const struct sw_registry *r = is_list(call) ? sw_call_registry(call) : NULL;

    for (size_t at; r != NULL && (at = sw_str_find(json, start)) < json.n;) {
        const struct sw_str before = sw_str_sub(json, 0, at);
        /* The roll has the national system's titles as its keys. */
        const bool is_member = sw_str_ends(before, SW_STR("\"household\":")) ||
                               sw_str_ends(before, SW_STR("\"户编号\":"));
        struct sw_str id;
        uint32_t h;

        json = sw_str_sub(json, at + start.n, json.n);
        sw_str_split(&json, '"', &id);
        if (!is_member &&
            !sw_str_has(sw_str_sub(json, 0, sw_str_find(json, SW_STR("}"))), "\"tail\":"))
            continue;
        h = sw_registry_household(r, id);
        if (h != SW_NONE)
            *SW_ADD(call->listed) = (uint64_t)r->household[h].area << 32 | h;
    }
}

/* ---- the records -------------------------------------------------------------------------- */

static int ascending(const void *a, const void *b)
{
    return (*(const uint64_t *)a > *(const uint64_t *)b) -
           (*(const uint64_t *)a < *(const uint64_t *)b);
}

/* Appends one record. A list that shows the same households again is recorded once an hour. */
static void put_record(struct sw_call *call, uint32_t area, struct sw_str marks,
                       struct sw_buf *lines)
{
    const struct sw_engine *e = sw_call_engine(call);
    const unsigned long long content = sw_siphash(e->registry.key, marks.p, marks.n);

    if (sw_call_is_export(call) ||
        sw_limit_take(call, sw_limit(call, 1, SW_HOUR, "listed %s %.*s %llx", call->op->name,
                                     SW_STR_ARG(call->account), content)))
        sw_audit_put(call, SW_AUDIT_LISTED, sw_audit_list_subject(e, area, &call->arena),
                     SW_OBJECT(call, {"operation", sw_str(call->op->name)},
                               {"list", sw_audit_list_name(call)}, {"households", marks},
                               {"address", call->address}),
                     lines);
}

void sw_audit_put_listed(struct sw_call *call, struct sw_buf *lines)
{
    const uint64_t *all = call->listed.at;
    const uint32_t n = call->listed.n;
    struct sw_arena scratch = {0};
    struct sw_buf marks = {0};

    if (n > 0)
        qsort(call->listed.at, n, sizeof(*all), ascending);
    for (uint32_t i = 0; i < n; i++) {
        const struct sw_engine *e = sw_call_engine(call);
        const uint32_t area = (uint32_t)(all[i] >> 32);

        if (i + 1 < n && all[i + 1] == all[i])
            continue;
        sw_arena_reset(&scratch);
        sw_buf_printf(
            &marks, "%s%.*s", marks.n > 0 ? " " : "",
            SW_STR_ARG(sw_audit_list_mark(e, sw_household_id(e, (uint32_t)all[i]), &scratch)));
        if (i + 1 == n || all[i + 1] >> 32 != area || marks.n > MARKS_PER_RECORD * MARK_LETTERS) {
            put_record(call, area, sw_buf_view(&marks), lines);
            sw_buf_clear(&marks);
        }
    }
    call->listed.n = 0;
    sw_buf_free(&marks);
    sw_arena_free(&scratch);
}
