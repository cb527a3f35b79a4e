/* proposal.c - operations on proposals: changes of staff that wait for a second person. The engine
 * decides whose approval counts. */
#include <shouwang/api/audit.h>
#include <shouwang/api/pages.h>
#include <shouwang/api/staff.h>
#include <shouwang/engine/setup.h>

static const char *const states[] = {"waiting", "approved", "applied", "declined"};
static const char *const state_labels[] = {"等待审批", "正在生效", "已生效", "已退回"};
static const char *const kinds[SW_STAFF_CHANGES] = {"phone",    "post",      "area",
                                                    "stand_in", "household", "other"};
static const char *const kind_labels[SW_STAFF_CHANGES] = {"换手机号", "岗位", "区划",
                                                          "代办",     "结对", "其他"};

struct sw_str sw_call_party(struct sw_call *call)
{
    return call->caller == SW_CALLER_LOCAL
               ? SW_STR("operator")
               : sw_arena_printf(&call->arena, "account/%s", call->viewer->id.p);
}

bool sw_party_acts_alone(const struct sw_engine *e, struct sw_str party)
{
    return sw_str_is(party, "operator") ||
           (sw_str_drop_front(&party, "account/") && sw_is_first_administrator(e, party));
}

static bool acts_alone(struct sw_call *call)
{
    return sw_party_acts_alone(sw_call_engine(call), sw_call_party(call));
}

/* Checks whether the caller's approval of the proposal would count. */
static bool may_approve(struct sw_call *call, const struct sw_proposal *p)
{
    return acts_alone(call) ? p->state == SW_PROPOSAL_WAITING
                            : call->caller == SW_CALLER_PERSON &&
                                  sw_proposal_waits_for(sw_call_engine(call), p, call->viewer->id);
}

/* ---- showing proposals -------------------------------------------------------------------- */

static struct sw_str name_of(struct sw_call *call, const struct sw_proposal *p,
                             const struct sw_party *party)
{
    static const char *const others[][2] = {{"account/token/", "接口："},
                                            {"account/" SW_FIRST_ADMINISTRATOR, "首位管理员"},
                                            {"inbox/county", "县里的收件目录"},
                                            {"inbox/", "收件目录："},
                                            {"feed/", "部门报送："},
                                            {"operator", "系统管理员"}};
    const struct sw_registry *r = sw_engine_registry(sw_call_engine(call));
    struct sw_str name = sw_intern_text(&p->texts, party->name);

    if (party->cadre != SW_NONE)
        return sw_registry_text(r, r->cadre[party->cadre].name);
    for (size_t i = 0; i < SW_COUNTOF(others); i++) {
        if (sw_str_drop_front(&name, others[i][0]))
            return sw_arena_printf(&call->arena, "%s%.*s", others[i][1], SW_STR_ARG(name));
    }
    return name;
}

/* Returns who has approved the proposal, or who has declined it. */
static struct sw_str deciders_of(struct sw_call *call, const struct sw_proposal *p)
{
    struct sw_buf out = {0};

    for (uint32_t i = p->state == SW_PROPOSAL_DECLINED ? p->n_approvers - 1 : 0; i < p->n_approvers;
         i++)
        sw_buf_printf(&out, "%s%.*s", out.n == 0 ? "" : "、",
                      SW_STR_ARG(name_of(call, p, &p->approver[i])));
    return sw_buf_move(&out, &call->arena);
}

/* Returns the proposal's only change, or else the number of its changes of each kind. */
static struct sw_str summary_of(struct sw_call *call, const struct sw_proposal *p)
{
    struct sw_buf out = {0};

    if (p->rows.n == 1)
        return sw_intern_text(&p->texts, p->rows.at[0].text);
    for (size_t i = 0; i < SW_STAFF_CHANGES; i++) {
        if (p->count[i] > 0)
            sw_buf_printf(&out, "%s%s%u项", out.n == 0 ? "" : "，", kind_labels[i], p->count[i]);
    }
    return sw_buf_move(&out, &call->arena);
}

static struct sw_str id_of(struct sw_call *call, const struct sw_proposal *p)
{
    char id[SW_MATCH_SIZE];

    sw_match_id_format(p->id, id);
    return sw_arena_str(&call->arena, sw_str(id));
}

#define WAITS (p->state == SW_PROPOSAL_WAITING)
#define PROPOSAL(COLUMN)                                                                           \
    COLUMN("proposal", sw_cell_text(id_of(call, p)), "编号", "PROPOSAL")                           \
    COLUMN("at", sw_cell_text(sw_call_local_minute(call, p->at)), "时间", "TIME")                  \
    COLUMN("by", sw_cell_text(name_of(call, p, &p->proposer)), "谁提出", "BY")                     \
    COLUMN("state", sw_cell_text(sw_str(states[p->state])), NULL)                                  \
    COLUMN("state_label", sw_cell_text(sw_str(state_labels[p->state])), "状态", "STATE")           \
    COLUMN("deciders", sw_cell_text(deciders_of(call, p)), "审批人", "DECIDED BY")                 \
    COLUMN("decided",                                                                              \
           SW_CELL_IF(p->decided != 0, sw_cell_text(sw_call_local_minute(call, p->decided))),      \
           NULL)                                                                                   \
    COLUMN("reason",                                                                               \
           SW_CELL_IF(p->reason != SW_NONE, sw_cell_text(sw_intern_text(&p->texts, p->reason))),   \
           "退回原因", "REASON", .is_rare = true)                                                  \
    COLUMN("lacks", SW_CELL_IF(WAITS, sw_cell_int(sw_proposal_lacks(p))), NULL)                    \
    COLUMN("may_approve", sw_cell_bool(may_approve(call, p)), NULL)                                \
    COLUMN("rows", sw_cell_int(p->rows.n), "项数", "ROWS", SW_FORMAT_NUMBER)                       \
    COLUMN("skipped", sw_cell_int(p->skipped), "未生效", "SKIPPED", SW_FORMAT_COUNT)               \
    COLUMN("summary", sw_cell_text(summary_of(call, p)), "内容", "CHANGES")
static const struct sw_column columns[] = {PROPOSAL(SW_COLUMN)};

static void put_proposal(struct sw_call *call, const struct sw_proposal *p)
{
    sw_members_put(&call->w, columns, (const struct sw_cell[]){PROPOSAL(SW_VALUE)},
                   SW_COUNTOF(columns));
}

static enum sw_status proposal_list(struct sw_call *call)
{
    bool wants_ended = sw_arg_flag(call, "ended");
    const struct sw_proposal *p;
    int64_t waiting = 0;

    for (uint32_t i = 0; (p = sw_proposal_at(sw_call_engine(call), i)) != NULL; i++) {
        waiting += may_approve(call, p);
        if (WAITS != wants_ended)
            SW_CALL_ROW(call, columns, PROPOSAL);
    }
    sw_jw_member_int(&call->w, "total", call->n_rows);
    sw_jw_member_int(&call->w, "waiting", waiting);
    return SW_STATUS_OK;
}

/* Returns the proposal that the argument names, or NULL after recording the error. */
static const struct sw_proposal *find_proposal(struct sw_call *call)
{
    const struct sw_proposal *p = NULL;
    uint64_t id;

    if (sw_match_id_parse(sw_arg(call, "proposal"), &id))
        p = sw_proposal_find(sw_call_engine(call), id);
    if (p == NULL)
        sw_call_fail(call, SW_STATUS_NOT_FOUND, _("there is no such proposal"));
    return p;
}

#define CHANGE(COLUMN)                                                                             \
    COLUMN("kind", sw_cell_text(sw_str(kinds[row->kind])), NULL)                                   \
    COLUMN("label", sw_cell_text(sw_str(kind_labels[row->kind])), "类别", "KIND")                  \
    COLUMN("skipped", SW_CELL_IF(row->is_skipped, sw_cell_text(SW_STR("未生效"))), "结果",         \
           "SKIPPED", .is_rare = true)                                                             \
    COLUMN("text", sw_cell_text(sw_intern_text(&p->texts, row->text)), "内容", "CHANGE")
static const struct sw_column change_columns[] = {CHANGE(SW_COLUMN)};

/* Returns a text that differs for proposals with different rows. The id alone does not identify the
 * rows, because a sender can withdraw a proposal and send another one with the same id. */
static struct sw_str version_of(struct sw_call *call, const struct sw_proposal *p)
{
    struct sw_hash_key key = sw_engine_registry(sw_call_engine(call))->key;
    uint64_t hash = 0;

    for (uint32_t i = 0; i < p->bodies.count; i++) {
        struct sw_str body = sw_intern_text(&p->bodies, i);

        hash += sw_siphash(key, body.p, body.n);
    }
    return sw_call_sign(call, "version %llu", (unsigned long long)hash);
}

/* Handles `proposal show`. The rows are sorted by kind, so that phones and posts come first. */
static enum sw_status proposal_show(struct sw_call *call)
{
    const struct sw_proposal *p = find_proposal(call);

    if (p == NULL)
        return SW_STATUS_NOT_FOUND;
    for (size_t kind = 0; kind < SW_STAFF_CHANGES; kind++) {
        for (const struct sw_proposal_row *row = p->rows.at; row < p->rows.at + p->rows.n; row++) {
            if (row->kind == kind)
                SW_CALL_ROW(call, change_columns, CHANGE);
        }
    }
    put_proposal(call, p);
    sw_jw_member(&call->w, "version", version_of(call, p));
    return SW_STATUS_OK;
}

/* ---- deciding ----------------------------------------------------------------------------- */

static enum sw_status report(struct sw_call *call, const struct sw_proposal *p)
{
    if (p == NULL)
        return SW_STATUS_OK;
    put_proposal(call, p);
    if (WAITS)
        sw_call_note(call, "%s",
                     sw_proposal_lacks(p) == 1
                         ? _("Saved. It takes effect when another county officer has approved it.")
                         : _("Saved. It takes effect when two county officers have approved it."));
    else if (p->state == SW_PROPOSAL_DECLINED)
        sw_call_note(call, _("Declined. Nothing was changed."));
    else if (p->skipped > 0)
        sw_call_note(call,
                     _("In effect, except for %u changes whose entries somebody else had changed "
                       "meanwhile. Check those and enter them again."),
                     p->skipped);
    else
        sw_call_note(call, _("The change is in effect."));
    return SW_STATUS_OK;
}

static enum sw_status report_own(struct sw_call *call)
{
    return report(call, sw_proposal_find(sw_call_engine(call), sw_call_proposal(call)));
}

static enum sw_status report_named(struct sw_call *call)
{
    return report(call, find_proposal(call));
}

static struct sw_str subject_of(struct sw_call *call, const struct sw_proposal *p)
{
    return sw_arena_printf(&call->arena, "proposal/%s", id_of(call, p).p);
}

static void submit_approval(struct sw_call *call, const struct sw_proposal *p, int64_t rows)
{
    sw_call_submit(call, SW_PROPOSAL_APPROVE, subject_of(call, p),
                   SW_OBJECT(call, {"by", sw_call_party(call)},
                             {"rows", sw_arena_printf(&call->arena, "%lld", (long long)rows)},
                             {"alone", sw_str(acts_alone(call) ? "true" : "")}));
}

enum sw_status sw_call_conclude_proposal(struct sw_call *call)
{
    const struct sw_proposal *p = sw_proposal_find(sw_call_engine(call), sw_call_proposal(call));

    if (p == NULL)
        sw_call_note(call, _("The register says this already; nothing was changed."));
    if (p == NULL || !may_approve(call, p))
        return report(call, p);
    submit_approval(call, p, p->rows.n);
    sw_call_then(call, report_own);
    return SW_STATUS_OK;
}

static enum sw_status proposal_approve(struct sw_call *call)
{
    const struct sw_proposal *p = find_proposal(call);

    if (p == NULL)
        return SW_STATUS_NOT_FOUND;
    if (WAITS && sw_arg(call, "version").n > 0 &&
        !sw_str_eq(sw_arg(call, "version"), version_of(call, p)))
        return sw_call_fail(call, SW_STATUS_CONFLICT,
                            _("this proposal has changed; read it again before approving"));
    submit_approval(call, p, sw_arg_number(call, "rows", 0));
    sw_call_then(call, report_named);
    return SW_STATUS_OK;
}

static enum sw_status proposal_decline(struct sw_call *call)
{
    const struct sw_proposal *p = find_proposal(call);

    if (p == NULL)
        return SW_STATUS_NOT_FOUND;
    sw_call_submit(
        call, SW_PROPOSAL_DECLINE, subject_of(call, p),
        SW_OBJECT(call, {"by", sw_call_party(call)}, {"reason", sw_arg(call, "reason")}));
    sw_call_then(call, report_named);
    return SW_STATUS_OK;
}

#define ID SW_ARG_ID("proposal", "PROPOSAL", N_("the id in `proposal list`"))

const struct sw_operation sw_proposal_operations[] = {
    {
        .name = "proposal list",
        .summary = N_("List the changes of staff that wait for a second person"),
        .details = N_("A change of phones, posts, stand-ins or assignments waits here if it comes "
                      "from a form, an upload, the inbox, a feed or an API token. Two county "
                      "officers must agree, of whom a proposing officer is the first."),
        .args = SW_ARGS({"ended", NULL, N_("list the last 200 applied or declined ones instead"),
                         .type = SW_ARG_FLAG}),
        .example = "",
        .permission = SW_PERMISSION_RESOLVE,
        .handler = proposal_list,
        SW_COLUMNS(columns),
    },
    {
        .name = "proposal show",
        .summary = N_("List the changes in one proposal, phones and posts first"),
        .args = SW_ARGS(ID),
        .example = "kfhcbdnemoap",
        .permission = SW_PERMISSION_RESOLVE,
        .audit = "list/staff",
        .handler = proposal_show,
        SW_COLUMNS(change_columns),
    },
    {
        .name = "proposal approve",
        .summary = N_("Approve all changes in a proposal"),
        .details = N_("The operator on the machine needs no second person. A change is skipped if "
                      "its entry has changed since it was proposed."),
        .args = SW_ARGS(ID,
                        {"rows", "N", N_("the number of changes that you have read"), SW_ARG_NUMBER,
                         .is_required = true},
                        {"version", "VERSION",
                         N_("approve only if `proposal show` still gives this version"),
                         .type = SW_ARG_TEXT}),
        .example = "kfhcbdnemoap --rows 1",
        .kind = SW_OP_COMMAND,
        .permission = SW_PERMISSION_RESOLVE,
        .needs_fresh_login = true,
        .refuses_tokens = true,
        .handler = proposal_approve,
    },
    {
        .name = "proposal decline",
        .summary = N_("Decline or withdraw a proposal"),
        .args = SW_ARGS(ID, SW_ARG_REASON(true)),
        .example = "kfhcbdnemoap --reason 号码不对",
        .kind = SW_OP_COMMAND,
        .permission = SW_PERMISSION_RESOLVE,
        .refuses_tokens = true,
        .handler = proposal_decline,
    },
    {0},
};
