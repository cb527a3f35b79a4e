/* readback_stream.c - describes a rule's queries over events in Chinese prose, so that officials
 * can check the rule. For example:
 *
 *     近365天〔医疗费结算〕中属于住院的自付费用合计
 *
 * This reads "in the last 365 days, of the [medical bills] that are inpatient stays, the sum of the
 * patient's own costs". Time windows such as within() come before the stream's name. Conditions on
 * the events follow it in source order. The aggregate comes last, as the noun that all the rest
 * qualifies. */
#include "core/lang/readback_internal.h"
#include "core/lang/stream_internal.h"

/* ---- windows ------------------------------------------------------------------------------ */

static void describe_months(struct readback *t, const struct node *n)
{
    const struct node *months = sw_skip_implicit(n->arg[1]);

    sw_readback_text(t, "近");
    sw_readback_node(t, months, TIGHT_WORD);
    sw_readback_text(t, months->kind == N_LITERAL ? "个整月" : "的整月");
}

static void describe_windows(struct readback *t, const struct node *n)
{
    n = sw_skip_implicit(n);
    if (n->kind == N_IDENT)
        return;
    describe_windows(t, n->arg[0]);
    switch ((int)n->index) {
    case STEP_WITHIN:
        sw_readback_text(t, "近");
        sw_readback_days(t, n->arg[1]);
        break;
    case STEP_BETWEEN:
        sw_readback_days(t, n->arg[2]);
        sw_readback_text(t, "前到");
        sw_readback_days(t, n->arg[1]);
        sw_readback_text(t, "前");
        break;
    case STEP_YEAR: sw_readback_text(t, "今年"); break;
    case STEP_LAST_YEAR: sw_readback_text(t, "去年"); break;
    case STEP_BY_MONTH: describe_months(t, n); break;
    default: break;
    }
}

/* ---- filters and grouping ----------------------------------------------------------------- */

static const struct node *first_of(const struct node *n)
{
    for (n = sw_skip_implicit(n); n->kind != N_IDENT;)
        n = sw_skip_implicit(n->arg[0]);
    return n;
}

static void describe_stream(struct readback *t, const struct sw_stream_decl *stream)
{
    if (stream->label.n > 0) {
        sw_buf_printf(t->out, "〔%.*s〕", SW_STR_ARG(stream->label));
        return;
    }
    sw_buf_printf(t->out, "`%.*s`", SW_STR_ARG(stream->name));
    t->failed = true;
}

/* Returns the Chinese noun for what a field of type person refers to: 户 (household) if the field's
 * label is 户, as in the events of an area, and otherwise 人 (person). */
static const char *person_noun(const struct sw_field_decl *field)
{
    return sw_str_is(field->label, "户") ? "户" : "人";
}

/* Appends, to the Chinese prose that describes a rule, the name of the stream's field `index`. The
 * rule uses that field to pair events, in unless(). */
static void describe_by(struct readback *t, const struct sw_stream_decl *stream, size_t index)
{
    if (sw_type_is(stream->fields[index].type, SW_KPERSON))
        sw_readback_text(t, person_noun(&stream->fields[index]));
    else
        sw_readback_field(t, stream->fields, stream->n_fields, index);
}

/* Appends the Chinese prose for the field `key`, which must be equal in an event and in the later
 * event that cancels it through a rule's unless(). An example is （同一人） (the same person). */
static void describe_same(struct readback *t, const struct sw_stream_decl *stream,
                          struct sw_str key)
{
    /* The type checker has verified that the stream has this field. */
    size_t index = (size_t)sw_stream_field_index(stream, key);

    sw_readback_text(t, "（同一");
    describe_by(t, stream, index);
    sw_readback_text(t, "）");
}

/* Appends the Chinese prose for the condition `n`, by which a rule selects events of `stream`. It
 * has the form 中…的 (those which …). */
static void describe_condition(struct readback *t, const struct sw_stream_decl *stream,
                               const struct node *n)
{
    const struct sw_stream_decl *outer = t->stream;

    t->stream = stream;
    sw_readback_text(t, "中");
    sw_readback_inside(t, n);
    sw_readback_particle(t);
    t->stream = outer;
}

/* Appends the Chinese prose for the events that the query `n` in a rule selects: the stream's name,
 * its conditions and its grouping, but not the leading time windows. An example is
 * 〔失业登记〕中…的 (those unemployment registrations which …). */
static void describe_chosen(struct readback *t, const struct node *n);

static void describe_unless(struct readback *t, const struct node *n)
{
    bool is_chosen = sw_skip_implicit(n->arg[1])->kind != N_IDENT;

    sw_readback_text(t, is_chosen ? "中之后没有（" : "中之后没有");
    describe_chosen(t, n->arg[1]);
    sw_readback_text(t, is_chosen ? "）的" : "的");
    if (n->n_args > 2)
        describe_same(t, n->type->stream, n->arg[2]->name);
}

/* Describes up_to(). Of several in a row, each later one is added to the first. */
static void describe_cap(struct readback *t, const struct node *n)
{
    const struct sw_stream_decl *costs = first_of(n->arg[1])->symbol->stream;
    const struct node *before = sw_skip_implicit(n->arg[0]);

    sw_readback_text(t, before->kind == N_CALL && before->index == STEP_UP_TO
                            ? "（加上"
                            : "（最多算到同期在它以前的");
    describe_chosen(t, n->arg[1]);
    sw_readback_field(t, costs->fields, costs->n_fields,
                      (size_t)sw_stream_field_index(costs, n->arg[2]->name));
    if (n->n_args > 3) {
        sw_readback_text(t, "，先抵同一");
        describe_by(t, costs, (size_t)sw_stream_field_index(costs, n->arg[3]->name));
        sw_readback_text(t, "的");
    }
    sw_readback_text(t, "）");
}

static void describe_chosen(struct readback *t, const struct node *n)
{
    n = sw_skip_implicit(n);
    if (n->kind == N_IDENT) {
        describe_stream(t, n->symbol->stream);
        return;
    }
    describe_chosen(t, n->arg[0]);
    switch ((int)n->index) {
    case STEP_OLDER:
        sw_readback_text(t, "中已满");
        sw_readback_days(t, n->arg[1]);
        sw_readback_particle(t);
        break;
    case STEP_OPEN: sw_readback_text(t, "中仍在有效期内的"); break;
    case STEP_ENDS:
        sw_readback_text(t, "中");
        sw_readback_days(t, n->arg[1]);
        sw_readback_text(t, "内到期的");
        break;
    case STEP_WHERE: describe_condition(t, n->type->stream, n->arg[1]); break;
    case STEP_UNLESS: describe_unless(t, n); break;
    case STEP_UP_TO: describe_cap(t, n); break;
    case STEP_WITH_FORMER: sw_readback_text(t, "（连同已故、已迁出成员的）"); break;
    case STEP_ENDED: sw_readback_text(t, "中已停止的"); break;
    case STEP_BY_MONTH: sw_readback_text(t, "（按月）"); break;
    default: break;
    }
}

/* ---- folds -------------------------------------------------------------------------------- */

static bool is_date(const struct node *n)
{
    return n != NULL && sw_type_is(n->type, SW_KDATE);
}

/* Returns the expression that the aggregate call `n` in a rule, such as sum(), computes for each
 * event: its argument, or else the expression of a preceding .map(). Returns NULL if there is
 * neither. */
static const struct node *folded(const struct node *n)
{
    const struct node *from;

    if (n->n_args > 1)
        return sw_skip_implicit(n->arg[1]);
    from = sw_skip_implicit(n->arg[0]);
    while (from->kind != N_IDENT && from->index != STEP_MAP)
        from = sw_skip_implicit(from->arg[0]);
    return from->kind == N_IDENT ? NULL : sw_skip_implicit(from->arg[1]);
}

static void describe_value(struct readback *t, enum step fold, const struct node *of)
{
    switch ((int)fold) {
    case FOLD_COUNT: sw_readback_text(t, "次数"); return;
    case FOLD_DAYS_SINCE: sw_readback_text(t, "最近一次至今的天数"); return;
    case FOLD_MAX: sw_readback_text(t, is_date(of) ? "最晚的" : "最高"); break;
    case FOLD_MIN: sw_readback_text(t, is_date(of) ? "最早的" : "最低"); break;
    case FOLD_AVG: sw_readback_text(t, "平均"); break;
    case FOLD_DISTINCT:
        if (of != NULL && sw_type_is(of->type, SW_KPERSON) && of->kind == N_IDENT &&
            of->bind == BIND_FIELD) {
            sw_buf_printf(t->out, "%s数", person_noun(&t->stream->fields[of->index]));
            return;
        }
        sw_readback_text(t, "不同");
        break;
    case FOLD_LATEST: sw_readback_text(t, of == NULL ? "最近一次" : "最近一次的"); break;
    default: break;
    }
    if (of != NULL)
        sw_readback_node(t, of, TIGHT_WORD);
    if (fold == FOLD_SUM)
        sw_readback_text(t, "合计");
    if (fold == FOLD_DISTINCT)
        sw_readback_text(t, "的个数");
}

void sw_readback_group_value(struct readback *t, const struct node *n)
{
    describe_value(t, (enum step)n->index, n->n_args > 0 ? sw_skip_implicit(n->arg[0]) : NULL);
}

/* Appends the Chinese prose for a rule's call of exists() on a stream, negated unless `yes` is set.
 * An example is 有〔医疗费结算〕中属于住院的 (there is a medical bill for an inpatient stay). */
static void describe_existence(struct readback *t, const struct node *n, bool yes)
{
    const struct sw_stream_decl *stream = first_of(n)->symbol->stream;

    describe_windows(t, n->arg[0]);
    sw_readback_text(t, yes ? "有" : "没有");
    describe_chosen(t, n->arg[0]);
    if (n->n_args > 1)
        describe_condition(t, stream, n->arg[1]);
}

static void describe_groups(struct readback *t, const struct node *n, bool yes)
{
    const struct node *by = sw_skip_implicit(n->arg[0]);
    const struct sw_stream_decl *stream = t->stream;

    describe_windows(t, by);
    describe_chosen(t, by);
    sw_readback_text(t, yes ? "有一个月" : "没有一个月");
    t->stream = by->type->stream;
    sw_readback_inside(t, n->arg[1]);
    t->stream = stream;
}

void sw_readback_fold(struct readback *t, const struct node *n, bool yes)
{
    const struct sw_stream_decl *outer = t->stream;
    struct sw_str unit = t->unit;

    t->unit = (struct sw_str){NULL, 0};
    if (n->arg[0]->type->form == TYPE_GROUPS) {
        describe_groups(t, n, yes);
    } else if (n->index == FOLD_EXISTS) {
        describe_existence(t, n, yes);
    } else {
        describe_windows(t, n->arg[0]);
        describe_chosen(t, n->arg[0]);
        t->stream = first_of(n)->symbol->stream;
        describe_value(t, (enum step)n->index, folded(n));
        t->stream = outer;
    }
    t->unit = unit;
}
