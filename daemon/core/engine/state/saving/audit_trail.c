/* audit_trail.c - writes the audit records of changed households. */
#include "core/engine/state/saving/audit_trail.h"
#include "core/engine/review.h"
#include "core/model/register/register_rows.h"

struct sw_str sw_author_or(const struct sw_engine *e, struct sw_str otherwise)
{
    const uint32_t account = e->ctx.author.account;

    return account == SW_NONE ? otherwise : sw_registry_text(&e->registry, account);
}

static void put_key(struct sw_jw *w, const char *name, uint64_t key)
{
    char letters[SW_MATCH_SIZE];

    if (key == 0)
        return;
    sw_match_id_format(key, letters);
    sw_jw_member(w, name, sw_str(letters));
}

static void add_record(struct sw_engine *e, struct sw_str subject, struct sw_audited_change change)
{
    struct sw_effects *fx = e->ctx.fx;
    struct sw_buf data = {0};
    struct sw_jw w = {.out = &data};

    sw_jw_object(&w);
    sw_jw_member(&w, "what", sw_str(change.what));
    if (change.case_number != 0)
        sw_jw_member_int(&w, "case", change.case_number);
    if (change.review != 0)
        sw_jw_member_int(&w, "review", change.review);
    put_key(&w, "import", change.import);
    put_key(&w, "record", change.record);
    sw_jw_end(&w);
    sw_str_drop_front(&change.by, "account/");
    *SW_ADD(fx->audit) = (struct sw_audit_row){
        .at = e->now,
        .kind = SW_STR(SW_AUDIT_CHANGED),
        .subject = subject,
        .by = sw_arena_str(&fx->arena, change.by),
        .data = sw_buf_move(&data, &fx->arena),
    };
}

void sw_audit_change(struct sw_engine *e, struct sw_audited_change change)
{
    if (change.by.n == 0 || change.subject == SW_NONE || sw_is_area(change.subject) ||
        e->ctx.fx == NULL || e->ctx.replaying || e->ctx.backfill)
        return;
    add_record(e,
               sw_hashed_subject(e, SW_STR("household"), sw_household_id(e, change.subject),
                                 &e->ctx.fx->arena),
               change);
}

void sw_audit_reported(struct sw_engine *e, const struct sw_reported_change *row)
{
    struct sw_audited_change change = {row->subject, sw_author_or(e, SW_STR("")), row->what,
                                       .review = row->item};

    if (row->subject == SW_NONE || sw_is_area(row->subject)) {
        add_record(e, sw_arena_printf(&e->ctx.fx->arena, "review/%u", row->item), change);
        return;
    }
    /* The row's words may disclose an illness to the auditor. */
    change.what = "改动已通报其他干部";
    sw_audit_change(e, change);
}

static void audit_event(struct sw_engine *e, const struct sw_envelope *env, uint32_t household,
                        const char *what, uint64_t record)
{
    struct sw_audited_change change = {household, sw_json_text(env->whole, SW_AUTHOR), what,
                                       .record = record};

    /* A merge is recorded even without a stated author, because offline visits need its time. */
    if (change.by.n == 0 && strcmp(what, AUDIT_ABSORBED) == 0)
        change.by = SW_STR(SW_OPERATOR);
    if (!sw_match_id_parse(sw_json_text(env->whole, SW_IMPORT_ID), &change.import))
        change.import = 0;
    sw_audit_change(e, change);
}

/* The record leaves out the type of the report, which may disclose an illness to the auditor. */
void sw_audit_report(struct sw_engine *e, const struct sw_envelope *env, const struct sw_event *ev)
{
    if (e->ctx.author.is_account && !ev->is_area)
        audit_event(e, env, ev->subject, ev->reverses != 0 ? "冲销数据" : "填报数据", ev->key);
}

void sw_audit_register(struct sw_engine *e, const struct sw_envelope *env,
                       const struct sw_changed *changed)
{
    const struct sw_row_undo *row = changed->undo;

    /* The operator's first table of a county adds a million entries, and changes none. */
    if (e->ctx.replaying || (row != NULL && row->is_added && !e->ctx.author.is_account))
        return;
    audit_event(e, env, changed->household, changed->merged ? AUDIT_ABSORBED : "更新名册",
                row != NULL ? row->key : sw_event_key(&e->registry, env->source, env->id));
    audit_event(e, env, changed->left, changed->merged ? "并入另一户" : "迁出成员", 0);
    audit_event(e, env, changed->assigned, "调整责任人", 0);
}
