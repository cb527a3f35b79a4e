/* audit_trail.c - writes the audit records of changes to the register. */
#include "core/engine/state/saving/audit_trail.h"
#include "core/engine/review.h"
#include "core/model/events/event_tree.h"
#include "core/model/register/register_rows.h"

struct sw_str sw_author_or(const struct sw_engine *e, struct sw_str otherwise)
{
    const uint32_t account = e->ctx.author.account;

    if (e->ctx.author.unix_account.n > 0)
        return e->ctx.author.unix_account;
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

/* Writes the present name of the cadre who makes a change, or for whom the operator makes it. */
static void put_signer(struct sw_engine *e, struct sw_jw *w, struct sw_str by)
{
    const bool is_operator = e->ctx.author.unix_account.n > 0;
    const struct sw_str cadre = is_operator ? e->ctx.author.remark : by;

    if (sw_intern_find(&e->registry.cadre_id, cadre) != SW_NONE)
        sw_jw_member(w, "signer",
                     sw_arena_printf(&e->arena, "%.*s%s",
                                     SW_STR_ARG(sw_account_label(e, cadre, &e->arena)),
                                     is_operator ? "（管理员代录）" : ""));
}

static void add_record(struct sw_engine *e, struct sw_str subject, struct sw_audited_change change)
{
    struct sw_effects *fx = e->ctx.fx;
    struct sw_buf data = {0};
    struct sw_jw w = {.out = &data};

    sw_str_drop_front(&change.by, "account/");
    sw_jw_object(&w);
    sw_jw_member(&w, "what", sw_str(change.what));
    if (change.case_number != 0)
        sw_jw_member_int(&w, "case", change.case_number);
    if (change.review != 0)
        sw_jw_member_int(&w, "review", change.review);
    put_key(&w, "import", change.import);
    put_key(&w, "record", change.record);
    if (e->ctx.author.remark.n > 0)
        sw_jw_member(&w, "remark", e->ctx.author.remark);
    if (change.values.n > 0) {
        put_signer(e, &w, change.by);
        sw_jw_key(&w, "values");
        sw_jw_raw(&w, change.values);
    }
    sw_jw_end(&w);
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
        !sw_is_auditing(e))
        return;
    if (change.values.n > 0) {
        e->ctx.author.changed = change.subject;
        e->ctx.author.values = change.values;
    }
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

/* ---- old and new values ------------------------------------------------------------------- */

/* Frees `changes` and returns the member "values" of a record, or an empty text if that would say
 * nothing. `household` may be SW_NONE; `person` and `type` may be empty. */
static struct sw_str values_of(struct sw_engine *e, uint32_t household, struct sw_str person,
                               struct sw_str type, struct sw_field_changes *changes)
{
    const struct sw_str list = sw_field_changes_finish(changes, &e->arena);
    struct sw_buf json = {0};
    struct sw_jw w = {.out = &json};

    if (list.n == 0 && type.n == 0)
        return SW_STR("");
    sw_jw_object(&w);
    if (household != SW_NONE)
        sw_jw_member(&w, "household", sw_household_id(e, household));
    if (person.n > 0)
        sw_jw_member(&w, "person", person);
    if (type.n > 0)
        sw_jw_member(&w, "type", type);
    sw_jw_key(&w, "changes");
    sw_jw_raw(&w, list.n > 0 ? list : SW_STR("[]"));
    sw_jw_end(&w);
    return sw_buf_move(&json, &e->ctx.fx->arena);
}

static struct sw_str values_since(struct sw_engine *e, uint32_t household,
                                  const struct sw_old_values *old)
{
    struct sw_field_changes changes = {0};

    sw_old_values_compare(e, old, &changes);
    return values_of(e, household, old->entity == SW_EPERSON ? old->id : SW_STR(""), SW_STR(""),
                     &changes);
}

void sw_audit_values(struct sw_engine *e, struct sw_audited_change change,
                     const struct sw_old_values *old)
{
    if (change.subject != SW_NONE && !sw_is_area(change.subject))
        change.values = values_since(e, change.subject, old);
    sw_audit_change(e, change);
}

/* ---- events ------------------------------------------------------------------------------- */

/* Describes the change that an event makes. One without an author is put down to the Unix account
 * that has published it, or else to its source. */
static struct sw_audited_change change_by(struct sw_engine *e, const struct sw_envelope *env,
                                          uint32_t household, const char *what)
{
    struct sw_audited_change change = {household, sw_author_or(e, SW_STR("")), .what = what};

    if (change.by.n == 0)
        change.by = sw_json_text(env->whole, SW_UNIX_ACCOUNT);
    if (change.by.n == 0)
        change.by = sw_arena_printf(&e->arena, "feed/%.*s", SW_STR_ARG(env->source));
    if (!sw_match_id_parse(sw_json_text(env->whole, SW_IMPORT_ID), &change.import))
        change.import = 0;
    return change;
}

static bool sets_household_facts(const struct sw_engine *e, const struct sw_event *ev)
{
    return ev->stream->sets == &e->rules->schema->streams[SW_FACTS];
}

struct sw_old_report sw_old_report_of(struct sw_engine *e, const struct sw_event *ev)
{
    struct sw_old_report old = {SW_NO_OLD_VALUES, NULL};

    if (ev->is_area || !sw_is_auditing(e))
        return old;
    if (sets_household_facts(e, ev) || e->ctx.author.is_account)
        old.facts = sw_old_values_of(e, SW_EHOUSEHOLD, ev->subject);
    if (ev->reverses != 0 && e->ctx.author.is_account)
        old.reversed = sw_old_record(e, ev->subject, ev->stream, ev->reverses);
    return old;
}

/* Returns the id of the person whom a report or the record that it reverses names, if any. */
static struct sw_str person_in(const struct sw_engine *e, const struct sw_event *ev,
                               const struct sw_value *reversed)
{
    const struct sw_value *value = ev->has_data ? ev->value : reversed;

    for (uint32_t i = 0; value != NULL && i < ev->stream->n_fields; i++) {
        if (ev->stream->fields[i].type == SW_FPERSON && value[i].kind != SW_KUNKNOWN)
            return sw_intern_text(&e->registry.person_id, (uint32_t)value[i].i);
    }
    return SW_STR("");
}

/* The type of the report may disclose an illness, so only the values have it. */
void sw_audit_report(struct sw_engine *e, const struct sw_envelope *env, const struct sw_event *ev,
                     const struct sw_old_report *old)
{
    struct sw_field_changes changes = {0};
    struct sw_audited_change change;

    if (old->facts.entity == SW_ENTITIES)
        return;
    sw_old_values_compare(e, &old->facts, &changes);
    if (!e->ctx.author.is_account && changes.json.n == 0)
        return;
    if (e->ctx.author.is_account)
        sw_records_compare(e, ev->stream, old->reversed, ev->has_data ? ev->value : NULL, &changes);
    change = change_by(e, env, ev->subject, ev->reverses != 0 ? "冲销数据" : "填报数据");
    change.record = ev->key;
    change.values = values_of(e, ev->subject, person_in(e, ev, old->reversed),
                              SW_LABEL_OR_NAME(ev->stream), &changes);
    sw_audit_change(e, change);
}

/* Adds the record of a change to an area or to staff. Subjects are not encrypted, so it has only an
 * id that cannot be a name. */
static void audit_entry(struct sw_engine *e, const struct sw_envelope *env,
                        const struct sw_old_values *old)
{
    const bool has_id = old->entity == SW_EAREA || old->entity == SW_ECADRE;
    struct sw_audited_change change =
        change_by(e, env, SW_NONE, old->entity == SW_EAREA ? "修改区划" : "修改人员和岗位");

    change.values = values_since(e, SW_NONE, old);
    if (change.values.n > 0)
        add_record(e,
                   has_id ? sw_arena_str(&e->ctx.fx->arena, env->subject) : SW_STR("staff/posts"),
                   change);
}

void sw_audit_register(struct sw_engine *e, const struct sw_envelope *env,
                       const struct sw_changed *changed, const struct sw_old_values *old)
{
    const struct sw_row_undo *row = changed->undo;
    struct sw_audited_change change;

    /* The operator's first table of a county adds a million entries, and changes none. */
    if (old->entity == SW_ENTITIES || (old->is_new && !e->ctx.author.is_account))
        return;
    if (old->compared != NULL) {
        audit_entry(e, env, old);
        return;
    }
    change =
        changed->assigned != SW_NONE
            ? change_by(e, env, changed->assigned, "调整责任人")
            : change_by(e, env, changed->household, changed->merged ? AUDIT_ABSORBED : "更新名册");
    change.record = row != NULL ? row->key : sw_event_key(&e->registry, env->source, env->id);
    change.values = values_since(e, change.subject, old);
    /* A merge is recorded whatever it changes, because offline visits need its time. */
    if (change.values.n > 0 || changed->merged) {
        sw_audit_change(e, change);
    } else if (e->ctx.author.is_account && change.import == 0) {
        change.what = "核对名册，没有改动";
        sw_audit_change(e, change);
    }
    if (changed->left == SW_NONE)
        return;
    change.subject = changed->left;
    change.what = changed->merged ? "并入另一户" : "迁出成员";
    change.record = 0;
    change.values = values_since(e, changed->left, old);
    sw_audit_change(e, change);
}
