/* roll_effect.c - describes the held events of roll.h to the second person. Logged steps apply them
 * after an approval (engine/held/held_steps.c), so the effect has no function for that. */
#include "base/scan.h"
#include "core/engine/review/review_internal.h"
#include "core/engine/state/held_events.h"

struct sw_str sw_roll_entry(struct sw_engine *e, uint32_t household, uint32_t n)
{
    return sw_arena_printf(&e->arena, "%u/%u", household, n);
}

bool sw_part_has(struct sw_str part, struct sw_str field)
{
    return sw_str_lists(part, ' ', field) || sw_str_lists(part, ' ', sw_str(HELD_WHOLE));
}

/* Appends one clause of a description. */
#define PUT(out, ...)                                                                              \
    (sw_buf_cstr((out), (out)->n > 0 ? "；" : ""), sw_buf_printf((out), __VA_ARGS__))

/* Returns the value of a field that waits, or NULL. */
static const struct sw_json *held_field(const struct sw_envelope *env, const char *name)
{
    return sw_part_has(sw_json_text(env->whole, HELD_PART), sw_str(name))
               ? sw_json_get(env->data, name)
               : NULL;
}

static const char *family(struct sw_engine *e, struct sw_str id)
{
    const uint32_t h = sw_registry_household(&e->registry, id);
    const struct sw_str head = h == SW_NONE ? SW_STR("") : sw_head_pseudonym(e, h);

    return sw_arena_printf(&e->arena, "%s%.*s（户号%.*s）",
                           sw_is_on_roll(e, h) ? "监测对象" : "非监测对象", SW_STR_ARG(head),
                           SW_STR_ARG(id))
        .p;
}

static void put_fact(struct sw_engine *e, const struct sw_envelope *env,
                     const struct sw_row_change *d, uint32_t i, struct sw_buf *out)
{
    const struct sw_field *f = &d->fields->fields[i];
    const struct sw_json *given = held_field(env, f->name.p);
    const struct sw_value v = d->after[i];
    struct sw_str value;

    if (given == NULL || (sw_is_register_row(env) && d->field[i] == SW_FIELD_SAME))
        return;
    value = v.kind == SW_KUNKNOWN ? SW_STR("不详")
            : f->type == SW_FENUM ? f->of->items[v.i].label
            : f->type == SW_FBOOL ? sw_str(v.b ? "是" : "否")
                                  : given->text;
    if (sw_str_is(f->name, "monitored"))
        PUT(out, "%s", sw_value_is_true(v) ? "纳入监测" : "不再监测");
    else if (i == SW_FACT_AREA && v.kind != SW_KUNKNOWN)
        PUT(out, "迁到%.*s（%.*s）", SW_STR_ARG(sw_place_name(e, AREA_BIT | (uint32_t)v.i, true)),
            SW_STR_ARG(value));
    else
        PUT(out, "%.*s改为%.*s", SW_STR_ARG(f->label), SW_STR_ARG(value));
}

static void put_household(struct sw_engine *e, const struct sw_envelope *env,
                          const struct sw_row_change *d, struct sw_buf *out)
{
    const struct sw_str into = sw_json_word(env->data, "into");
    const struct sw_str destination = sw_event_destination(env);

    if (into.n > 0)
        PUT(out, "%s并入%s，在办的预警可能降级或结束", family(e, d->id), family(e, into));
    else if (destination.n > 0)
        PUT(out, "%s整户迁往%.*s。是否已经告知对方县？请问清再批准，批准后销户，个案和监测结束",
            sw_is_on_roll(e, d->entry) ? "监测对象" : "", SW_STR_ARG(destination));
    else if (d->effect == SW_ROW_ENDS)
        PUT(out, "%s销户", sw_is_on_roll(e, d->entry) ? "监测对象" : "");
    else if (d->effect == SW_ROW_RETURNS || d->effect == SW_ROW_ADDS)
        PUT(out, "已销户的监测对象恢复在册");
    for (uint32_t i = 0; i < e->rules->schema->streams[SW_FACTS].n_fields; i++)
        put_fact(e, env, d, i, out);
}

static void put_new_number(const struct sw_engine *e, const struct sw_envelope *env,
                           const struct sw_person *p, struct sw_str name, struct sw_buf *out)
{
    const struct sw_str new_name = sw_json_text(env->data, "name");
    const struct sw_str number = sw_json_text(env->data, "idno");
    const struct sw_str old_number =
        p->idno == SW_NONE ? SW_STR("空") : sw_intern_text(&e->registry.idno, p->idno);

    PUT(out, "成员%.*s更换身份证号，原为%.*s，改为%.*s", SW_STR_ARG(name), SW_STR_ARG(old_number),
        SW_STR_ARG(number.n > 0 ? number : SW_STR("空")));
    if (sw_json_is_true(env->data, "was_mistaken"))
        sw_buf_cstr(out, "，原号码不是本人的");
    if (new_name.n > 0 && !sw_str_eq(new_name, name))
        sw_buf_printf(out, "，姓名为%.*s", SW_STR_ARG(new_name));
}

static void put_person(struct sw_engine *e, const struct sw_envelope *env,
                       const struct sw_row_change *d, struct sw_buf *out)
{
    const struct sw_person *p = d->entry == SW_NONE ? NULL : &e->registry.person[d->entry];
    const struct sw_str given = sw_json_text(env->data, "name");
    struct sw_str name = p == NULL ? given : sw_registry_text(&e->registry, p->shown);
    uint32_t idno;

    name = name.n > 0 ? name : d->id;
    if (d->effect == SW_ROW_ENDS)
        PUT(out, "减少成员%.*s", SW_STR_ARG(name));
    else if (d->effect == SW_ROW_ADDS || d->effect == SW_ROW_RETURNS)
        PUT(out, "%s增加成员%.*s%s", sw_is_on_roll(e, d->household) ? "监测对象" : "",
            SW_STR_ARG(name),
            p == NULL && sw_part_has(sw_json_text(env->whole, HELD_PART), SW_STR("idno")) &&
                    sw_intern_find(&e->registry.idno, sw_json_text(env->data, "idno")) != SW_NONE
                ? "，身份证号已经登记给别人"
                : "");
    if (p != NULL && held_field(env, "household") != NULL && d->household != p->household)
        PUT(out, "成员%.*s转到%s", SW_STR_ARG(name),
            family(e, sw_json_word(env->data, "household")));
    if (p != NULL && held_field(env, "idno") != NULL &&
        sw_stream_field(d->fields, SW_STR("idno"), &idno) != NULL &&
        d->field[idno] == SW_FIELD_CHANGED)
        put_new_number(e, env, p, name, out);
}

/* Appends what the pending events that a drop or a match decision names are about. */
static void put_pending(struct sw_engine *e, const struct sw_envelope *env, struct sw_buf *out)
{
    struct sw_envelope report;

    for (uint32_t i = 0; i < sw_n_pending(e); i++) {
        const struct sw_pending_event *p = sw_pending_get(e, i);
        const struct sw_stream *st;

        if (p->task == 0 || !sw_decision_names(e, env, p) || !sw_pending_read(e, p, &report))
            continue;
        st = sw_schema_stream(e->rules->schema, report.type);
        PUT(out, "不再核实是谁家：%.*s%.*s（%.*s）", SW_STR_ARG(report.who.name),
            SW_STR_ARG(st == NULL ? report.type : st->label), SW_STR_ARG(report.source));
    }
}

static void put_entry(struct sw_engine *e, const struct sw_envelope *env, struct sw_buf *out)
{
    const struct sw_str name = sw_json_text(env->data, "name");
    const struct sw_str number = sw_json_text(env->data, "idno");
    struct sw_row_change d;
    struct sw_err err;

    /* The author reads this too, so it must not say what the departments have reported. */
    if (sw_str_has(sw_json_text(env->whole, HELD_PART), HELD_CLAIM))
        PUT(out, "%.*s%s%.*s补登在这一户，请核对是不是这家的人；批准以后才能看部门报来的记录",
            SW_STR_ARG(name), number.n > 0 ? "身份证号" : "", SW_STR_ARG(number));
    if (env->reverses.n > 0)
        PUT(out, "撤销这户的一条记录");
    if (sw_row_compare(&e->registry, &e->arena, e->rules->schema, env, e->now, &d, &err) ==
        SW_ACCEPTED)
        (d.entity == SW_EPERSON ? put_person : put_household)(e, env, &d, out);
}

/* Describes a report. Returns false, and appends nothing, if its subject is not registered. */
static bool put_report(struct sw_engine *e, const struct sw_envelope *env, struct sw_buf *out)
{
    struct sw_event ev;
    struct sw_err err;

    if (sw_event_read(&e->arena, e->rules->schema, &e->registry, env, e->now, &ev, &err) !=
        SW_ACCEPTED)
        return false;
    if (ev.is_area)
        PUT(out, "%.*s", SW_STR_ARG(sw_place_name(e, sw_event_subject(&ev), true)));
    if (sw_str_is(sw_json_text(env->whole, HELD_PART), HELD_PAIR)) {
        PUT(out, "被撤销的“%.*s”在同一份文件里，不批准就照算", SW_STR_ARG(ev.stream->label));
    } else if (ev.reverses == 0 && ev.stream->leaves) {
        PUT(out, "登记的最后一名成员去世或迁出");
    } else {
        PUT(out, "%s", "");
        sw_take_back_put(e, &ev, out);
    }
    return true;
}

/* Describes a held event. Returns false, and appends nothing, for a report about somebody who is
 * not registered and has no large bills; the caller only counts those. */
static bool put_event(struct sw_engine *e, const struct sw_envelope *env, struct sw_buf *out)
{
    const struct sw_pending_person payer = sw_dismissed_payer(e, env);

    if (sw_str_is(env->type, "registry.household") || sw_str_is(env->type, "registry.person"))
        put_entry(e, env, out);
    else if (payer.large_since != 0)
        PUT(out, "%s：%s", sw_pending_person_text(e, &payer).p,
            env->reverses.n > 0                     ? "冲销其中一笔"
            : sw_str_is(env->type, SW_PENDING_DROP) ? "不补登，不再等"
                                                    : "记给这户姓名、证件号都不同的人");
    else if (sw_schema_stream(e->rules->schema, env->type) != NULL)
        return put_report(e, env, out);
    else if (sw_roll_household(e, env) == SW_NONE)
        put_pending(e, env, out);
    else
        PUT(out, "登记的最后一名成员去世或迁出");
    return true;
}

/* Returns the description of a retraction, or of events that are no longer stored. */
static const char *summary(struct sw_engine *e, const struct sw_held_effect *held)
{
    if (sw_str_is(sw_json_text(sw_review_details(e, held->details), "type"), SW_IMPORT_RETRACT))
        return sw_is_area(held->subject) ? "这个地方的记录，或没有逐户列出的记录，不再算数"
               : sw_is_on_roll(e, held->subject) ? "监测对象的记录和名册退回导入以前"
                                                 : "这户的记录和名册退回导入以前";
    return sw_is_area(held->subject) ? "一条严重情况不再核实是谁家" : "在册、监测或成员的变动";
}

static struct sw_str describe(struct sw_engine *e, const struct sw_held_effect *held)
{
    const struct sw_review_item *item = sw_review_find(e, held->item);
    const struct sw_held_batch *batch =
        item->state == SW_REVIEW_WAITING ? sw_held_of(e, item) : NULL;
    const uint32_t household = sw_is_area(held->subject) ? SW_NONE : held->subject;
    struct sw_buf out = {0};
    struct sw_envelope env;
    struct sw_err err;
    uint32_t slight = 0;

    for (uint32_t n = 0;
         batch != NULL && (household != SW_NONE || held->subject == sw_county_subject(e)); n++) {
        const uint32_t i = sw_intern_find(&batch->subjects, sw_roll_entry(e, household, n));

        if (i == SW_NONE)
            break;
        if (sw_envelope_read(&e->arena, sw_intern_text(&batch->bodies, i), &env, &err) ==
            SW_ACCEPTED)
            slight += !put_event(e, &env, &out);
    }
    if (slight > 0)
        PUT(&out, "冲销名册里对不上的人的记录，共%u行", slight);
    if (out.n == 0)
        sw_buf_cstr(&out, summary(e, held));
    if (batch != NULL && sw_has_serious_case(e, held->subject))
        PUT(&out, "有%.*s个案在办，可能受影响",
            SW_STR_ARG(e->rules->level[sw_subject_of(e, held->subject)->level].label));
    return sw_buf_move(&out, &e->arena);
}

const struct sw_effect_kind sw_roll_effect = {.name = "roll", .describe = describe};
