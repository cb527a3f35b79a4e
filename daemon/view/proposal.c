/* proposal.c - changes of staff that wait for a second person. An item is an index, either for
 * sw_proposal_at() or into a proposal's rows. */
#include "engine/state/state.h"
#include <shouwang/engine/setup.h>
#include <shouwang/view/proposal.h>

/* These two follow the order of enum sw_proposal_state and of enum sw_staff_change. */
static const struct sw_result_type state_type = {
    "StaffProposalState",
    SW_CHOICES(SW_CHOICE("waiting", "等待审批"), SW_CHOICE("approved", "正在生效"),
               SW_CHOICE("applied", "已生效"), SW_CHOICE("declined", "已退回"))};
static const struct sw_result_type kind_type = {
    "StaffChangeKind", SW_CHOICES(SW_CHOICE("phone", "换手机号"), SW_CHOICE("post", "岗位"),
                                  SW_CHOICE("area", "区划"), SW_CHOICE("stand_in", "代办"),
                                  SW_CHOICE("household", "结对"), SW_CHOICE("other", "其他"))};

bool sw_may_approve(const struct sw_engine *e, const struct sw_proposal *p, struct sw_approver by)
{
    return by.acts_alone ? p->state == SW_PROPOSAL_WAITING
                         : by.cadre.n > 0 && sw_proposal_waits_for(e, p, by.cadre);
}

/* ---- proposers and approvers -------------------------------------------------------------- */

static const struct sw_result_type party_kind = {
    "PartyKind",
    SW_CHOICES(SW_CHOICE("token", "接口"), SW_CHOICE("first_administrator", "首位管理员"),
               SW_CHOICE("county_inbox", "县里的收件目录"), SW_CHOICE("inbox", "收件目录"),
               SW_CHOICE("feed", "部门报送"), SW_CHOICE("operator", "系统管理员"),
               SW_CHOICE("cadre", "干部"))};

#define PARTY(FIELD, FIELD_IF)                                                                     \
    FIELD("kind", CHOICE(party_kind), kind, "来源", "KIND")                                        \
    FIELD_IF(name.n > 0, "name", TEXT, name, "名称", "NAME")

static const struct sw_result_type party_type = {"Party", SW_FIELDS(PARTY)};

static void put_party(const struct sw_result *out, const struct sw_proposal *p,
                      const struct sw_party *party)
{
    /* The beginning of the stored name, for each kind of party but the last. */
    static const char *const prefixes[] = {"account/token/", ("account/" SW_FIRST_ADMINISTRATOR),
                                           "inbox/county",   "inbox/",
                                           "feed/",          "operator"};
    struct sw_str name = sw_intern_text(&p->texts, party->name);
    size_t kind = 0;

    if (party->cadre != SW_NONE) {
        name = sw_cadre_reference(out->engine, party->cadre).name;
        kind = SW_COUNTOF(prefixes);
    }
    while (kind < SW_COUNTOF(prefixes) && !sw_str_drop_front(&name, prefixes[kind]))
        kind++;
    SW_PUT_FIELDS(out, PARTY);
}

/* Writes who has approved the proposal, or who has declined it. */
static void put_deciders(const struct sw_result *out, const struct sw_proposal *p)
{
    for (uint32_t i = p->state == SW_PROPOSAL_DECLINED ? p->n_approvers - 1 : 0; i < p->n_approvers;
         i++)
        SW_PUT(out, OBJECT(party_type), put_party(out, p, &p->approver[i]));
}

/* ---- proposals ---------------------------------------------------------------------------- */

#define KIND_COUNT(FIELD, FIELD_IF)                                                                \
    FIELD("kind", CHOICE(kind_type), i, "类别", "KIND")                                            \
    FIELD("count", INTEGER, p->count[i], "项数", "COUNT")

static const struct sw_result_type count_type = {"StaffChangeCount", SW_FIELDS(KIND_COUNT)};

static void put_counts(const struct sw_result *out, const struct sw_proposal *p)
{
    for (size_t i = 0; i < SW_STAFF_CHANGES; i++) {
        if (p->count[i] > 0)
            SW_PUT_OBJECT(out, KIND_COUNT);
    }
}

static struct sw_str id_of(const struct sw_result *out, const struct sw_proposal *p)
{
    char id[SW_MATCH_SIZE];

    sw_match_id_format(p->id, id);
    return sw_arena_str(&out->engine->arena, sw_str(id));
}

#define PROPOSAL(FIELD, FIELD_IF)                                                                  \
    FIELD("proposal", TEXT, id_of(out, p), "编号", "PROPOSAL")                                     \
    FIELD("at", INSTANT, p->at, "时间", "TIME")                                                    \
    FIELD("proposer", OBJECT(party_type), put_party(out, p, &p->proposer), "谁提出", "BY")         \
    FIELD("state", CHOICE(state_type), p->state, "状态", "STATE")                                  \
    FIELD("deciders", LIST(OBJECT(party_type)), put_deciders(out, p), "审批人", "DECIDED BY",      \
          .is_rare = true)                                                                         \
    FIELD_IF(p->decided != 0, "decided_at", INSTANT, p->decided, NULL)                             \
    FIELD_IF(p->reason != SW_NONE, "reason", TEXT, sw_intern_text(&p->texts, p->reason),           \
             "退回原因", "REASON", .is_rare = true)                                                \
    FIELD_IF(p->state == SW_PROPOSAL_WAITING, "lacking_count", INTEGER, sw_proposal_lacks(p),      \
             .description = "How many more people have to approve it.")                            \
    FIELD("can_approve", BOOLEAN, sw_may_approve(out->engine, p, reader), NULL)                    \
    FIELD("row_count", INTEGER, p->rows.n, "项数", "ROWS")                                         \
    FIELD("skipped_count", INTEGER, p->skipped, "未生效", "SKIPPED")                               \
    FIELD("change_counts", LIST(OBJECT(count_type)), put_counts(out, p), "类别", "KINDS")          \
    FIELD_IF(p->rows.n == 1, "only_change", TEXT, sw_intern_text(&p->texts, p->rows.at[0].text),   \
             "内容", "CHANGE")

const struct sw_result_type sw_proposal_type = {"StaffProposal", SW_FIELDS(PROPOSAL)};

void sw_proposal_put(const struct sw_result *out, const struct sw_proposal *p,
                     struct sw_approver reader)
{
    SW_PUT_FIELDS(out, PROPOSAL);
}

#define PROPOSED(FIELD, FIELD_IF)                                                                  \
    FIELD_IF(p != NULL, "proposal", TEXT, id_of(out, p), NULL)                                     \
    FIELD_IF(p != NULL, "state", CHOICE(state_type), p->state, NULL)                               \
    FIELD_IF(p != NULL, "row_count", INTEGER, p->rows.n, NULL)                                     \
    FIELD_IF(p != NULL, "skipped_count", INTEGER, p->skipped, NULL)

const struct sw_result_type sw_proposed_type = {SW_FIELDS(PROPOSED)};

void sw_proposed_put(const struct sw_result *out, const struct sw_proposal *p)
{
    SW_PUT_FIELDS(out, PROPOSED);
}

static void put_proposal(struct sw_listing *l, const void *item)
{
    const struct sw_approver *reader = l->context;

    sw_proposal_put(&l->out, sw_proposal_at(l->out.engine, sw_item_index(item)), *reader);
}

static void each_proposal(struct sw_listing *l)
{
    bool wants_ended = sw_listing_filter(l, "ended").text.n > 0;
    const struct sw_proposal *p;

    for (uint32_t i = 0; (p = sw_proposal_at(l->out.engine, i)) != NULL; i++) {
        if ((p->state != SW_PROPOSAL_WAITING) == wants_ended)
            sw_listing_offer(l, &i);
    }
}

static struct sw_sort_key newest_first(const struct sw_listing *l, const void *item)
{
    const struct sw_proposal *p = sw_proposal_at(l->out.engine, sw_item_index(item));

    return SW_SORT_KEY(-p->at, (int64_t)(p->id & INT64_MAX));
}

const struct sw_resource sw_proposal_resource = {
    .type = &sw_proposal_type,
    .put = put_proposal,
    .each = each_proposal,
    .item_size = sizeof(uint32_t),
    SW_FILTERS({.arg = {"ended", NULL, N_("list the last 200 applied or declined ones instead"),
                        .type = SW_ARG_FLAG}}),
    SW_ORDERS({"new", .key = newest_first}),
};

/* ---- the changes in one proposal ---------------------------------------------------------- */

static const struct sw_proposal *proposal_of(const struct sw_listing *l)
{
    return *(const struct sw_proposal **)l->context;
}

#define CHANGE(FIELD, FIELD_IF)                                                                    \
    FIELD("kind", CHOICE(kind_type), row->kind, "类别", "KIND")                                    \
    FIELD("is_skipped", BOOLEAN, row->is_skipped, "未生效", "SKIPPED", .is_rare = true)            \
    FIELD("text", TEXT, sw_intern_text(&proposal_of(l)->texts, row->text), "内容", "CHANGE")

static void put_change(struct sw_listing *l, const void *item)
{
    const struct sw_proposal_row *row = &proposal_of(l)->rows.at[sw_item_index(item)];

    SW_PUT_FIELDS(&l->out, CHANGE);
}

static void each_change(struct sw_listing *l)
{
    sw_listing_offer_indexes(l, proposal_of(l)->rows.n);
}

/* Sorts the changes by kind, so that phones and posts come first. */
static struct sw_sort_key by_kind(const struct sw_listing *l, const void *item)
{
    return SW_SORT_KEY(proposal_of(l)->rows.at[sw_item_index(item)].kind, sw_item_index(item));
}

const struct sw_resource sw_staff_change_resource = {
    .type = &(const struct sw_result_type){"StaffChange", SW_FIELDS(CHANGE)},
    .put = put_change,
    .each = each_change,
    .item_size = sizeof(uint32_t),
    SW_ORDERS({"kind", .key = by_kind}),
};
