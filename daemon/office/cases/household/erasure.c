/* erasure.c - erases a household, a member or an applicant on request. */
#include "api/access/audit.h"
#include "api/api.h"
#include "api/ids.h"
#include "api/output/result_table.h"
#include "core/engine/erase/erase.h"
#include "core/engine/state/accounts.h"
#include "office/cases/cases_internal.h"
#include "service/config/config.h"
#include "service/store/query.h"
#include <glob.h>
#include <shouwang/base/pseudonym.h>
#include <shouwang/model/registry.h>

#define EXTENT(FIELD, FIELD_IF)                                                                    \
    FIELD_IF(n.name.n > 0, "name", TEXT, n.name, "姓名", "Person")                                 \
    FIELD_IF(n.household != SW_NONE, "household", HOUSEHOLD, n.household, "农户", "Household")     \
    FIELD_IF(area != SW_NONE, "area", AREA, area, "所在地", "Area")                                \
    FIELD("member_count", INTEGER, n.members, "成员", "Members")                                   \
    FIELD("event_count", INTEGER, n.events, "事件", "Events")                                      \
    FIELD("case_count", INTEGER, n.cases, "个案", "Cases")                                         \
    FIELD("application_count", INTEGER, n.applications, "申报", "Applications")
static const struct sw_result_type extent_type = {"ErasureExtent", SW_FIELDS(EXTENT)};

#define DESCRIBED(FIELD, FIELD_IF)                                                                 \
    FIELD_IF(true, "extent", OBJECT(extent_type), put_extent(call, x), NULL,                       \
             .description = "What would be erased; only in a dry run")
#define ERASED(FIELD, FIELD_IF)                                                                    \
    FIELD_IF(true, "erasure", INTEGER, done.seq, NULL,                                             \
             .description = "The number in the written answer")
#define RESULT(FIELD, FIELD_IF) DESCRIBED(FIELD, FIELD_IF) ERASED(FIELD, FIELD_IF)
static const struct sw_result_type erasure_type = {SW_FIELDS(RESULT)};

/* ---- the dry run -------------------------------------------------------------------------- */

static void put_extent(struct sw_call *call, const struct sw_erasure *x)
{
    const struct sw_erasure_extent n = sw_erasure_extent(x);
    const struct sw_registry *r = sw_call_registry(call);
    const uint32_t area = n.household == SW_NONE ? SW_NONE : r->household[n.household].area;

    SW_PUT_FIELDS(sw_call_result(call), EXTENT);
}

static enum sw_status describe_erasure(struct sw_call *call)
{
    struct sw_erasure *x;
    struct sw_str event;
    struct sw_input in;
    uint32_t similar;
    enum sw_refusal why;
    struct sw_err err;
    enum sw_status status = sw_call_collect_events(call, &event);

    if (status != SW_STATUS_OK)
        return status;
    in = sw_service_input_of(call->api->service, event, sw_call_author(call), &call->arena);
    x = sw_erasure_new(sw_call_engine(call), &in, &why, &err);
    if (x == NULL)
        return sw_call_fail_refused(call, why, &err);
    SW_PUT_FIELDS(sw_call_result(call), DESCRIBED);
    similar = sw_erasure_extent(x).similar_application;
    if (similar != 0)
        sw_call_note(call,
                     _("application %u has the same name and is not erased while it waits; if it "
                       "is this family's, close it first"),
                     similar);
    sw_erasure_free(x);
    return SW_STATUS_OK;
}

static void print_erasure(const struct sw_json *result, FILE *out)
{
    fprintf(out, "%.*s", SW_STR_ARG(sw_json_word(result, "text")));
    if (sw_json_get(result, "extent") == NULL)
        return;
    fprintf(out, _("This would be erased for good:\n"));
    sw_result_print(&extent_type, sw_json_get(result, "extent"), out);
}

/* ---- erasing ------------------------------------------------------------------------------ */

/* The written answer to a person who asked for their data to be erased. It is always in Chinese and
 * contains no erased detail. */
static const char answer[] =
    "关于删除个人信息的答复\n"
    "\n"
    "您好：\n"
    "\n"
    "    您要求删除%s在本县防止返贫监测预警系统里的信息，%d年%d月%d日已经办结。\n"
    "\n"
    "一、已经删除，而且不能恢复的：\n"
    "    登记的姓名、身份证号、家庭情况；各部门报来的事项和金额；\n"
    "    预警、走访、答复里写过的文字；发出的短信内容。\n"
    "二、留下的：\n"
    "    哪个村、哪一天有过一次预警，是哪一类、结果如何，用于统计。里面没有姓名、编号和金额。\n"
    "    本次删除的时间、经办人和理由。\n"
    "三、不在这个系统里，没有随之删除的：\n"
    "    1. 系统的备份。每天一份，留35天，到期自动覆盖；其间只用来恢复系统，\n"
    "       万一恢复了，会自动再删一次。\n"
    "    2. 纸质材料：申请书、入户核查表、签过字的个案记录，由乡镇和村按档案规定保管。\n"
    "    3. 县里从系统导出的表格，和已经报送上级的数据。\n"
    "    4. 帮扶干部手机上已经收到的短信。\n"
    "    5. 医保、民政、教育等部门自己的系统，和全国防返贫监测信息系统。\n"
    "    要删除或更正这些，请向保管单位提出；不清楚找谁的，由我们转办。\n"
    "\n"
    "    办理编号：%lld        经办人：%.*s\n"
    "    联系电话：____________        单位（盖章）：____________\n";

/* Copies an erasure, with its number as `seq`. */
static void note_erasure(void *newest, const struct sw_erased_row *r)
{
    struct sw_erased_row *done = newest;

    *done = (struct sw_erased_row){.at = r->at, .household = r->household};
    (void)sw_str_int(sw_str_sub(r->name, 1, r->name.n), &done->seq);
}

/* Warns about copies of the database that still hold the erased data, such as those that a restore
 * left beside it. Only the operator may delete them. */
static void warn_of_copies(struct sw_call *call)
{
    const struct sw_config *config = sw_call_config(call);
    const char *database = config->database_file;
    /* After a move to a server, the SQLite database itself is such a copy. */
    const char *rest = config->database_url != NULL ? "*" : ".*";
    size_t n = 0;
    glob_t found;

    if (glob(sw_arena_printf(&call->arena, "%s%s", database, rest).p, 0, NULL, &found) != 0)
        return;
    for (size_t i = 0; i < found.gl_pathc; i++) {
        if (strcmp(found.gl_pathv[i] + strlen(database), ".lock") == 0)
            continue;
        if (n++ == 0)
            sw_call_note(call, _("these copies of the database still hold the erased data; delete "
                                 "those that are no longer needed:"));
        sw_call_note(call, "  %s", found.gl_pathv[i]);
    }
    globfree(&found);
}

/* Writes the answer that confirms an erasure to the applicant, with its date and number. It runs
 * before the next order begins, so the newest erasure in the database is this call's. */
static enum sw_status put_answer(struct sw_call *call)
{
    const struct sw_str by =
        sw_account_label(sw_call_engine(call), sw_arg(call, "by"), &call->arena);
    struct sw_erased_row done = {0};
    struct sw_service_counts counts;
    struct sw_civil day;
    struct sw_err err;

    if (sw_call_database(call) == NULL)
        return SW_STATUS_FAILED;
    sw_service_count(call->api->service, &counts);
    if (sw_query_erased(call->query, counts.erasure_pos - 1, note_erasure, &done, &err) != SW_OK)
        return sw_call_error(call, &err);
    day = sw_civil_of(sw_zone_day(sw_call_schema(call)->zone, done.at));
    SW_PUT_FIELDS(sw_call_result(call), ERASED);
    fprintf(call->text, answer, done.household ? "全家" : "本人", day.year, day.month, day.day,
            (long long)done.seq, SW_STR_ARG(by));
    if (done.household)
        sw_audit_about(call, "erasure", sw_arena_printf(&call->arena, "%lld", (long long)done.seq));
    warn_of_copies(call);
    return SW_STATUS_OK;
}

/* Submits the order to erase the household or person that the first argument identifies. If the id
 * has no prefix such as "person/", the argument's name gives its kind. */
static enum sw_status erase(struct sw_call *call)
{
    const char *name = call->op->args[0].name;
    struct sw_named_id named = sw_call_named(call, sw_arg(call, name).p);
    const char *kind = named.kind[0] == '\0' ? name : named.kind;

    if (strcmp(kind, "household") == 0 && strcmp(name, "household") != 0)
        return sw_call_fail(call, SW_STATUS_BAD_ARGUMENTS,
                            _("a household is erased with `household erase`"));
    /* Clear the argument that identifies whom to erase, so that the call's other arguments can
     * serve as the data of the erasure event. */
    sw_arg_set(call, name, SW_STR(""));
    sw_call_submit(call, SW_PERSON_ERASE, sw_arena_printf(&call->arena, "%s/%s", kind, named.id),
                   &call->args);
    if (strcmp(kind, "household") == 0) /* for the subject of the command's audit record */
        sw_arg_set(call, name, sw_str(named.id));
    else if (strcmp(kind, SW_IDNO_SUBJECT) == 0) /* only the subject of a person is hashed there */
        call->event_subject = sw_arena_printf(&call->arena, "person/%s", named.id);
    sw_call_then(call, put_answer);
    return SW_STATUS_OK;
}

static enum sw_status confirm_erasure(struct sw_call *call)
{
    sw_call_note(call, _("the application is erased; backups hold it until they expire"));
    warn_of_copies(call);
    return SW_STATUS_OK;
}

static enum sw_status application_erase(struct sw_call *call)
{
    const int64_t number = sw_arg_number(call, "application", 0);

    if (!sw_application_is_visible(sw_call_engine(call), sw_call_viewer(call), number))
        return sw_call_fail(call, SW_STATUS_NOT_FOUND, _("there is no such application"));
    sw_call_event_command(call);
    sw_call_then(call, confirm_erasure);
    return SW_STATUS_OK;
}

#define ERASURE N_("This cannot be undone. It prints the written answer to hand to the applicant.")

const struct sw_operation sw_erasure_operations[] = {
    {
        .name = "household erase-member",
        .is_common = true,
        .summary = N_("Erase one person's data on request"),
        .details = ERASURE,
        .args = SW_ARGS({"person", "PERSON", N_("the person's id or identity number"),
                         .is_required = true, .is_positional = true},
                        SW_ARGS_SIGNED),
        .example = "P9 --by 王芳 --reason 本人书面申请",
        .kind = SW_OP_COMMAND,
        .handler = erase,
        .dry_run = describe_erasure,
        .result = &erasure_type,
        .render = print_erasure,
    },
    {
        .name = "household erase",
        .is_common = true,
        .summary = N_("Erase a whole household's data on request"),
        .details = ERASURE,
        .args = SW_ARGS({"household", "HOUSEHOLD", N_("the household's id"), .is_required = true,
                         .is_positional = true},
                        SW_ARGS_SIGNED),
        .example = "H100429 --by 王芳 --reason 户主书面申请",
        .kind = SW_OP_COMMAND,
        .handler = erase,
        .dry_run = describe_erasure,
        .result = &erasure_type,
        .render = print_erasure,
    },
    {
        .name = "application erase",
        .summary = N_("Erase a closed or dismissed application on request"),
        .details = N_("This cannot be undone. Applications with the same village, name and phone "
                      "are erased too."),
        .args = SW_ARGS(SW_ARG_APPLICATION, SW_ARGS_SIGNED),
        .example = "2 --by 王芳 --reason 本人要求",
        .kind = SW_OP_COMMAND,
        .permission = SW_PERMISSION_RESOLVE,
        .scope = "application",
        .needs_fresh_login = true,
        .refuses_tokens = true,
        .uses_county_term = true,
        .handler = application_erase,
        .dry_run = describe_erasure,
        .result = &erasure_type,
        .render = print_erasure,
        .event = SW_PERSON_ERASE,
    },
    {0},
};
