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

enum { MARK_LETTERS = 8, MARKS_PER_RECORD = 2000, SUBJECTS_PER_REPORT = 1000 };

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

/* Checks whether the result is a read that names no household in its own record. Outside the daemon
 * that is known only of the tool's own queries of the database. */
static bool is_list(struct sw_call *call)
{
    const struct sw_operation *op = call->op;

    return op != NULL && op->kind != SW_OP_COMMAND && op->permission != SW_PERMISSION_AUDIT &&
           (call->api != NULL ? call->account.n > 0
                              : !call->is_in_child && op->place == SW_RUNS_ON_DATABASE) &&
           !call->is_about_object &&
           (sw_audit_object(call).n == 0 ||
            (call->op->kind == SW_OP_LIST && sw_call_is_export(call)));
}

/* Stores the id of the next household that `json` names, and drops the text up to there. */
static bool next_household(struct sw_str *json, struct sw_str *id)
{
    const struct sw_str start = SW_STR("{\"id\":\"");

    for (size_t at; (at = sw_str_find(*json, start)) < json->n;) {
        const struct sw_str before = sw_str_sub(*json, 0, at);
        /* The roll has the national system's titles as its keys. */
        const bool is_member = sw_str_ends(before, SW_STR("\"household\":")) ||
                               sw_str_ends(before, SW_STR("\"户编号\":"));

        *json = sw_str_sub(*json, at + start.n, json->n);
        sw_str_split(json, '"', id);
        if (is_member ||
            sw_str_has(sw_str_sub(*json, 0, sw_str_find(*json, SW_STR("}"))), "\"tail\":"))
            return true;
    }
    return false;
}

/* Does the same for a person that a stored event names without a household. */
static bool next_person(struct sw_str *json, struct sw_str *id)
{
    const struct sw_str start = SW_STR("\"person\":\"");
    const size_t at = sw_str_find(*json, start);

    if (at == json->n)
        return false;
    *json = sw_str_sub(*json, at + start.n, json->n);
    return sw_str_split(json, '"', id);
}

static void add_household(struct sw_call *call, uint32_t h)
{
    if (h != SW_NONE)
        *SW_ADD(call->listed) = (uint64_t)sw_call_registry(call)->household[h].area << 32 | h;
}

static void add_person(struct sw_call *call, struct sw_str id)
{
    const struct sw_registry *r = sw_call_registry(call);
    const uint32_t person = sw_registry_person(r, id);

    if (person != SW_NONE)
        add_household(call, r->person[person].household);
}

void sw_audit_add_listed(struct sw_call *call, struct sw_str subject)
{
    if (sw_str_drop_front(&subject, "household/"))
        add_household(call, sw_registry_household(sw_call_registry(call), subject));
    else if (sw_str_drop_front(&subject, "person/"))
        add_person(call, subject);
}

/* Sends the daemon the next subjects that a result names. Returns false if there were none. */
static bool report_some(struct sw_call *call, struct sw_str *households, struct sw_str *persons)
{
    struct sw_json *result;
    struct sw_buf args = {0};
    struct sw_jw w = {.out = &args};
    struct sw_err err;
    struct sw_str id;
    size_t n = 0;
    bool is_sent;

    sw_jw_object(&w);
    sw_jw_member(&w, "operation", sw_str(call->op->name));
    sw_jw_member(&w, "kind", SW_STR(SW_AUDIT_LISTED));
    sw_jw_member(&w, "subject", sw_audit_list_name(call));
    sw_jw_list(&w, "shown");
    for (; n < SUBJECTS_PER_REPORT && next_household(households, &id); n++)
        sw_jw_str(&w, sw_call_subject(call, "household", id));
    for (; n < SUBJECTS_PER_REPORT && next_person(persons, &id); n++)
        sw_jw_str(&w, sw_call_subject(call, "person", id));
    sw_jw_end(&w);
    sw_jw_end(&w);
    is_sent = n > 0 && sw_call_daemon(call, "audit record", sw_call_parse(call, sw_buf_view(&args)),
                                      &result, &err) == SW_STATUS_OK;
    sw_buf_free(&args);
    return is_sent;
}

void sw_audit_find_listed(struct sw_call *call, struct sw_str json)
{
    struct sw_str id;

    if (!is_list(call))
        return;
    if (call->api == NULL) {
        /* Only the daemon has the register, and can make the marks. */
        for (struct sw_str persons = json;
             call->config != NULL && report_some(call, &json, &persons);)
            continue;
        return;
    }
    for (struct sw_str rest = json; next_household(&rest, &id);)
        add_household(call, sw_registry_household(sw_call_registry(call), id));
    for (struct sw_str rest = json;
         call->op->place == SW_RUNS_ON_DATABASE && next_person(&rest, &id);)
        add_person(call, id);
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
    /* The only command that has a list is the tool's report of a query of its own. */
    const bool is_reported = call->op->kind == SW_OP_COMMAND;
    const struct sw_str operation =
        is_reported ? sw_arg(call, "operation") : sw_str(call->op->name);
    const struct sw_str list = is_reported ? sw_arg(call, "subject") : sw_audit_list_name(call);

    if (sw_call_is_export(call) ||
        sw_limit_take(call, sw_limit(call, 1, SW_HOUR, "listed %s %.*s %llx", operation.p,
                                     SW_STR_ARG(call->account), content)))
        sw_audit_put(call, SW_AUDIT_LISTED, sw_audit_list_subject(e, area, &call->arena),
                     SW_OBJECT(call, {"operation", operation}, {"list", list},
                               {"households", marks}, {"address", call->address}),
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
