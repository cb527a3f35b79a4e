/* retraction.c - `event retract`, and its preview. That is the result of retracting the file in a
 * child process, so it has no rules of its own. */
#include "api/api.h"
#include "api/staff.h"
#include "core/engine/feeds/feeds.h"
#include "core/engine/feeds/import_subjects.h"
#include "office/feeds/feeds_internal.h"
#include "office/feeds/uploads/preview/consequence.h"
#include "service/loop/rehearsal.h"

enum { FAMILIES_LISTED = 1000 };

/* What a rehearsed retraction has done. */
struct preview {
    struct sw_engine *engine;
    const struct sw_import *file;
    bool shows_families;
    struct sw_consequences found;
    const struct sw_kept_record *kept;
    uint32_t n_kept;
    uint32_t *area_before; /* sw_area.is of each area code */
};

/* Returns the newest import with the id in the call's argument, or NULL. */
static const struct sw_import *find_import(struct sw_call *call)
{
    const struct sw_engine *e = sw_call_engine(call);
    const struct sw_import *found = NULL;
    uint64_t id;

    for (uint32_t i = 0; sw_match_id_parse(sw_arg(call, "import"), &id) && i < sw_n_imports(e);
         i++) {
        const struct sw_import *file = sw_import_get(e, i);

        if (file->id == id && (found == NULL || file->retracted >= found->retracted))
            found = file;
    }
    return found;
}

/* ---- the result --------------------------------------------------------------------------- */

static void put_kept_families(const struct sw_result *out, const struct preview *p, uint64_t holder)
{
    bool *is_listed = SW_ARENA_ARRAY(&p->engine->arena, bool, sw_household_count(p->engine) + 1);
    uint32_t n = 0;

    for (uint32_t i = 0; i < p->n_kept && n < FAMILIES_LISTED; i++) {
        const uint32_t household = p->kept[i].household;

        if (p->kept[i].holder != holder || household == SW_NONE || is_listed[household])
            continue;
        is_listed[household] = true;
        n++;
        SW_PUT(out, HOUSEHOLD, household);
    }
}

#define HOLDER(FIELD, FIELD_IF)                                                                    \
    FIELD("import", TEXT, sw_str(id), "导入编号", "IMPORT")                                        \
    FIELD("at", INSTANT, file->at, "导入时间", "IMPORTED")                                         \
    FIELD("record_count", INTEGER, count, "条数", "RECORDS")                                       \
    FIELD_IF(p->shows_families, "households", LIST(HOUSEHOLD),                                     \
             put_kept_families(out, p, file->id), "户", "HOUSEHOLDS",                              \
             .description = "The first 1000 families that these records are about.")

static const struct sw_result_type holder_type = {"RecordHolder", SW_FIELDS(HOLDER)};

static void put_holders(const struct sw_result *out, const struct preview *p)
{
    struct sw_intern listed = {0};

    for (uint32_t i = 0; i < sw_n_imports(p->engine); i++) {
        const struct sw_import *file = sw_import_get(p->engine, i);
        char id[SW_MATCH_SIZE];
        uint32_t count = 0;

        sw_match_id_format(file->id, id);
        if (file->retracted != 0 || sw_intern_find(&listed, sw_str(id)) != SW_NONE)
            continue;
        sw_intern_add(&listed, sw_str(id));
        for (uint32_t k = 0; k < p->n_kept; k++)
            count += p->kept[k].holder == file->id;
        if (count > 0)
            SW_PUT_OBJECT(out, HOLDER);
    }
    sw_intern_free(&listed);
}

/* Lists the areas that have gone, and with `are_codes` the additional codes that have. */
static void put_removed(const struct sw_result *out, const struct preview *p, bool are_codes)
{
    const struct sw_registry *r = &p->engine->registry;

    for (uint32_t a = 0; a < r->area_code.count; a++) {
        if (r->area[a].is == p->area_before[a] || (p->area_before[a] != a) != are_codes)
            continue;
        SW_PUT(out, TEXT, are_codes ? sw_intern_text(&r->area_code, a) : sw_area_name(r, a));
    }
}

static void put_families(const struct sw_result *out, struct preview *p)
{
    struct sw_paging first = {.limit = FAMILIES_LISTED};
    struct sw_listing l = {.resource = &sw_consequence_resource,
                           .out = *out,
                           .permission = SW_PERMISSION_RESOLVE,
                           .paging = &first,
                           .context = &p->found.entries};

    SW_ASSERT(sw_listing_run(&l) == SW_OK); /* it gets no filters and reads no database */
    sw_buf_free(&first.cursor);
}

#define PREVIEW(FIELD, FIELD_IF)                                                                   \
    FIELD("removed_count", INTEGER, p->file->events - p->file->permanent, "去掉的记录",            \
          "RECORDS THAT GO")                                                                       \
    FIELD("kept_count", INTEGER, p->n_kept, "别的文件里也有、留下的记录", "RECORDS THAT STAY")     \
    FIELD("permanent_count", INTEGER, p->file->permanent,                                          \
          .description = "The rows that merged households or recoded areas, which stays.")         \
    FIELD("falling_count", INTEGER, p->found.count[SW_CONSEQUENCE_FALLS], "等级降低的户",          \
          "FAMILIES THAT FALL")                                                                    \
    FIELD("rising_count", INTEGER, p->found.count[SW_CONSEQUENCE_RISES], "等级升高的户",           \
          "FAMILIES THAT RISE")                                                                    \
    FIELD("removed_places", LIST(TEXT), put_removed(out, p, false), "去掉的地名",                  \
          "PLACES THAT GO")                                                                        \
    FIELD("removed_codes", LIST(TEXT), put_removed(out, p, true), "去掉的区划代码",                \
          "CODES THAT GO")                                                                         \
    FIELD("holders", LIST(OBJECT(holder_type)), put_holders(out, p), "留下的记录在", "HELD BY")    \
    FIELD_IF(p->shows_families, "families", LIST(OBJECT(sw_consequence_type)),                     \
             put_families(out, p), "有变化的户", "FAMILIES",                                       \
             .description = "The first 1000 families that change, the worst first.")

static const struct sw_result_type preview_type = {"RetractionPreview", SW_FIELDS(PREVIEW)};

static void put_preview(const struct sw_result *out, struct preview *p)
{
    SW_PUT_FIELDS(out, PREVIEW);
}

#define RETRACTION(FIELD, FIELD_IF)                                                                \
    FIELD_IF(file != NULL, "imported", OBJECT(sw_import_type),                                     \
             sw_import_put(sw_call_result(call), file), "已撤回", "RETRACTED")                     \
    FIELD_IF(preview != NULL, "retraction_preview", OBJECT(preview_type),                          \
             put_preview(sw_call_result(call), preview), "撤回以后", "AFTER THE RETRACTION",       \
             .description = "Only in a dry run.")

const struct sw_result_type sw_retraction_type = {SW_FIELDS(RETRACTION)};

static void put_result(struct sw_call *call, const struct sw_import *file, struct preview *preview)
{
    SW_PUT_FIELDS(sw_call_result(call), RETRACTION);
}

/* ---- the dry run -------------------------------------------------------------------------- */

/* Applies the call's retraction to this process's copy of the engine, with all that follows. */
static enum sw_status retract_in_copy(struct sw_call *call, struct sw_engine *e)
{
    const struct sw_input in = sw_service_input_of(call->api->service, call->child_input,
                                                   sw_call_author(call), &call->arena);
    struct sw_effects fx = {0};
    enum sw_refusal why;
    struct sw_err err;
    const enum sw_verdict verdict = sw_engine_apply(e, &in, &fx, &why, &err);

    sw_effects_free(&fx);
    if (verdict == SW_VERDICT_REJECTED)
        return sw_call_fail_refused(call, why, &err);
    sw_service_pass_time(call->api->service);
    return SW_STATUS_OK;
}

static enum sw_status rehearse(struct sw_call *call)
{
    struct sw_engine *e = (struct sw_engine *)(uintptr_t)sw_call_engine(call);
    struct preview p = {.engine = e, .shows_families = sw_call_may_read_rows(call)};
    struct sw_family_states *before;
    enum sw_status status;

    sw_service_rehearse(call->api->service);
    p.area_before = SW_ARENA_ARRAY(&call->arena, uint32_t, sw_area_count(e) + 1);
    for (uint32_t a = 0; a < sw_area_count(e); a++)
        p.area_before[a] = e->registry.area[a].is;
    before = sw_families_record(e);
    status = retract_in_copy(call, e);
    p.found = sw_families_compare(before, e);
    p.file = find_import(call);
    if (status == SW_STATUS_OK && p.file != NULL) {
        p.kept = sw_kept_records_of(e, p.file->id, &p.n_kept);
        put_result(call, NULL, &p);
        sw_call_note(call, "%s", _("nothing was retracted; repeat the command without --dry-run"));
    }
    sw_buf_free(&p.found.entries);
    return status;
}

/* ---- the command -------------------------------------------------------------------------- */

static enum sw_status report(struct sw_call *call)
{
    const struct sw_import *file = find_import(call);
    const char *id = sw_arg(call, "import").p;

    put_result(call, file, NULL);
    if (file == NULL)
        return SW_STATUS_OK;
    sw_call_note(call,
                 _("import %s is retracted: %u events no longer count\n"
                   "Orange and red cases stay open. The corrected file can be imported now.\n"
                   "Please check the cases that stay open: shouwang case list --retracted %s"),
                 id, file->events, id);
    if (file->permanent > 0)
        sw_call_note(call, _("%u rows merged households or gave areas new codes; that stays"),
                     file->permanent);
    return SW_STATUS_OK;
}

enum sw_status sw_event_retract(struct sw_call *call)
{
    char id[SW_MATCH_SIZE];
    uint64_t number;

    if (sw_arg_flag(call, "dry_run")) {
        /* This calls the handler again, without the flag. */
        const enum sw_status status = sw_call_collect_events(call, &call->child_input);

        return status == SW_STATUS_OK ? sw_call_in_child(call, rehearse) : status;
    }
    if (sw_match_id_parse(sw_arg(call, "import"), &number)) {
        sw_match_id_format(number, id);
        sw_import_id_key(sw_call_registry(call), id);
        sw_arg_set(call, "import", sw_str(id));
    }
    /* Retracting a staff list brings back earlier phones and posts, and with them permissions. */
    if (!sw_call_acts_alone(call) && sw_match_id_parse(sw_arg(call, "import"), &number) &&
        sw_import_has_changed_staff(sw_call_engine(call), number))
        return sw_call_fail(call, SW_STATUS_FORBIDDEN,
                            _("only the operator can retract a list of staff"));
    sw_call_submit(call, SW_IMPORT_RETRACT, sw_call_subject(call, "import", sw_arg(call, "import")),
                   SW_OBJECT(call, {"by", sw_arg(call, "by")}, {"reason", sw_arg(call, "reason")}));
    sw_call_then(call, report);
    return SW_STATUS_OK;
}
