/* readback_call.c - describes function calls and loops over lists in Chinese. */
#include "core/lang/readback_internal.h"

/* ---- functions ---------------------------------------------------------------------------- */

/* The Chinese wordings of simple functions, for describing expressions to officials. "$0" and "$1"
 * stand for the arguments. */
static const struct wording {
    const char *name;
    uint32_t n_args;
    /* The Chinese wording of the function and of its negation. `no` is NULL if the function is not
     * boolean. */
    const char *yes, *no;
} wordings[] = {
    {"known", 1, "$0已知", "$0不详"},
    {"contains", 2, "$0含有$1", "$0不含$1"},
    {"startsWith", 2, "$0以$1开头", "$0不以$1开头"},
    {"endsWith", 2, "$0以$1结尾", "$0不以$1结尾"},
    {"int", 1, "$0取整", NULL},
    {"double", 1, "$0", NULL},
    {"string", 1, "$0", NULL},
    {"about", 1, "$0的约数", NULL},
    {"about", 2, "$0的约数", NULL},
    {"date", 1, "$0", NULL},
    {"getFullYear", 1, "$0的年份", NULL},
    {"getMonth", 1, "$0的月份（从0数起）", NULL},
    {"getDate", 1, "$0是几号", NULL},
    {"getDayOfMonth", 1, "$0是几号（从0数起）", NULL},
    {"getDayOfWeek", 1, "$0是星期几（星期日为0）", NULL},
    {"getDayOfYear", 1, "$0是当年第几天（从0数起）", NULL},
};

static const struct wording *wording_of(const struct node *n)
{
    for (size_t i = 0; i < SW_COUNTOF(wordings); i++) {
        if (sw_is_call(n, wordings[i].name) && n->n_args == wordings[i].n_args)
            return &wordings[i];
    }
    return NULL;
}

static void describe_wording(struct readback *t, const struct node *n, const char *words)
{
    for (const char *c = words; *c != '\0'; c++) {
        if (*c == '$')
            sw_readback_node(t, n->arg[*++c - '0'], TIGHT_WORD);
        else
            sw_buf_char(t->out, *c);
    }
}

static void describe_fired(struct readback *t, const struct node *n, bool yes)
{
    sw_readback_text(t, "规则【");
    if (t->names->rule != NULL)
        t->names->rule(t->names->ctx, n->index, t->out);
    else
        sw_buf_str(t->out, sw_value_text(n->arg[0]->value));
    sw_readback_text(t, yes ? "】成立" : "】不成立");
}

bool sw_is_extreme(const struct node *n)
{
    return sw_is_call(n, "math.least") || sw_is_call(n, "math.greatest");
}

static void describe_extreme(struct readback *t, const struct node *n)
{
    for (uint32_t i = 0; i < n->n_args; i++) {
        if (i > 0)
            sw_readback_text(t, i + 1 == n->n_args ? "与" : "、");
        sw_readback_node(t, n->arg[i], TIGHT_PRODUCT);
    }
    if (n->n_args == 2)
        sw_readback_text(t, sw_is_call(n, "math.least") ? "两者中较小的" : "两者中较大的");
    else
        sw_readback_text(t, sw_is_call(n, "math.least") ? "中最小的" : "中最大的");
}

/* Describes the negation of the condition x.orValue(literal) in Chinese, for example as "x is not
 * met (taken as met if unknown)". Returns false, appending nothing, unless x is a name or field and
 * the default is a literal. */
static bool describe_opposite_default(struct readback *t, const struct node *n)
{
    const struct node *value = sw_skip_implicit(n->arg[0]);
    const struct node *literal = sw_skip_implicit(n->arg[1]);

    if ((value->kind != N_IDENT && value->kind != N_SELECT) || literal->kind != N_LITERAL)
        return false;
    sw_readback_text(t, "不满足“");
    sw_readback_node(t, value, TIGHT_WORD);
    sw_buf_printf(t->out, "”（不详时按%s）", literal->value.b ? "满足" : "不满足");
    return true;
}

/* Describes x.orValue(y) as x（不详时取y）, meaning "x (y if unknown)". */
static void describe_default(struct readback *t, const struct node *n)
{
    sw_readback_node(t, n->arg[0], TIGHT_WORD);
    sw_buf_printf(t->out, "（不详时%s", sw_is_clause(n) ? "按" : "取");
    sw_readback_side(t, n->arg[1], n->arg[0]->unit);
    sw_readback_text(t, "）");
}

/* Describes a call of size(x) in Chinese, as a number of people (for a list of records), of
 * characters (for a string) or of elements. */
static void describe_size(struct readback *t, const struct node *n)
{
    const struct node *of = sw_skip_implicit(n->arg[0]);
    bool is_records = of->type->form == TYPE_LIST && of->type->param[0]->form == TYPE_RECORD;

    sw_readback_node(t, of, TIGHT_WORD);
    sw_readback_particle(t);
    sw_readback_text(t, is_records ? "人数" : sw_type_is(of->type, SW_KSTRING) ? "字数" : "个数");
}

/* ---- ages --------------------------------------------------------------------------------- */

/* Returns true if the node is a date of birth, going by its label. Years since such a date are
 * worded as an age. */
static bool is_birth(const struct node *n)
{
    struct sw_str label = {NULL, 0};

    n = sw_skip_implicit(n);
    if (n->kind == N_IDENT && n->bind == BIND_VAR)
        label = n->symbol->label;
    else if (n->kind == N_SELECT && n->arg[0]->type->form == TYPE_RECORD)
        label = n->arg[0]->type->fields[n->index].label;
    return sw_str_is(label, "出生日期") || sw_str_is(label, "出生年月") || sw_str_is(label, "生日");
}

/* Describes years_since(date): as 年龄 (age) for a date of birth, otherwise as whole years since
 * the date. */
static void readback_years(struct readback *t, const struct node *n)
{
    if (is_birth(n->arg[0])) {
        sw_readback_text(t, "年龄");
        return;
    }
    sw_readback_node(t, n->arg[0], TIGHT_WORD);
    sw_readback_text(t, "至今的整年数");
}

/* Describes a comparison of years_since() with a number in Chinese, e.g. 年满60周岁 (aged at least
 * 60) or 不满16周岁 (under 16). The wording has only "at least" and "under", so "> n" and "<= n"
 * use n + 1. Returns false, appending nothing, if the number does not allow this wording. */
bool sw_readback_years_relation(struct readback *t, const struct node *years, enum op op,
                                const struct node *n)
{
    bool is_age = is_birth(years->arg[0]);
    const struct node *number = sw_skip_implicit(n);
    bool is_less = op == OP_LT || op == OP_LE;
    bool is_next = op == OP_GT || op == OP_LE;

    if (!sw_type_is(number->type, SW_KINT) || (is_next && number->kind != N_LITERAL))
        return false;
    if (op == OP_EQ || op == OP_NE) {
        readback_years(t, years);
        sw_readback_text(t, op == OP_EQ ? "等于" : "不等于");
        sw_readback_side(t, number, is_age ? SW_STR("周岁") : SW_STR(""));
        return true;
    }
    if (!is_age) {
        sw_readback_node(t, years->arg[0], TIGHT_WORD);
        sw_readback_text(t, "至今");
    }
    sw_readback_text(t, is_less ? "不满" : is_age ? "年满" : "满");
    if (number->kind == N_LITERAL)
        sw_buf_printf(t->out, "%lld%s", (long long)number->value.i + is_next,
                      is_age ? "周岁" : "年");
    else
        sw_readback_node(t, number, TIGHT_WORD);
    return true;
}

void sw_readback_call(struct readback *t, const struct node *n)
{
    const struct wording *wording = wording_of(n);

    if (sw_is_on_stream(n))
        sw_readback_fold(t, n, true);
    else if (n->bind == BIND_GROUP)
        sw_readback_group_value(t, n);
    else if (n->op != OP_NONE)
        sw_readback_operator(t, n);
    else if (wording != NULL)
        describe_wording(t, n, wording->yes);
    else if (sw_is_call(n, "days"))
        sw_readback_days(t, n);
    else if (sw_is_call(n, "fired"))
        describe_fired(t, n, true);
    else if (sw_is_call(n, "years_since"))
        readback_years(t, n);
    else if (sw_is_call(n, "score"))
        sw_readback_text(t, "总分");
    else if (sw_is_call(n, "size"))
        describe_size(t, n);
    else if (sw_is_call(n, "orValue"))
        describe_default(t, n);
    else if (sw_is_extreme(n))
        describe_extreme(t, n);
    else
        sw_readback_source(t, n);
}

/* ---- lists -------------------------------------------------------------------------------- */

void sw_readback_loop(struct readback *t, const struct node *n, bool yes)
{
    if (sw_is_on_stream(n)) {
        sw_readback_fold(t, n, yes);
        return;
    }
    sw_readback_node(t, n->arg[0], TIGHT_WORD);
    switch ((enum loop)n->op) {
    case LOOP_ALL: sw_readback_text(t, yes ? "全都满足（" : "并非全都满足（"); break;
    case LOOP_EXISTS: sw_readback_text(t, yes ? "中有" : "中没有"); break;
    case LOOP_ONE: sw_readback_text(t, yes ? "中恰有一个" : "中并非恰有一个"); break;
    case LOOP_FILTER: sw_readback_text(t, "中"); break;
    case LOOP_MAP:
    case LOOP_MAP_IF: break;
    }
    if (n->op == LOOP_MAP_IF) {
        sw_readback_text(t, "中");
        sw_readback_inside(t, n->arg[1]);
    }
    sw_readback_text(t, n->op == LOOP_MAP_IF || n->op == LOOP_MAP ? "的" : "");
    if (n->op == LOOP_MAP_IF || n->op == LOOP_MAP)
        sw_readback_node(t, n->arg[n->n_args - 1], TIGHT_WORD);
    else
        sw_readback_inside(t, n->arg[1]);
    if (n->op == LOOP_ALL)
        sw_readback_text(t, "）");
    else if (n->op != LOOP_MAP && n->op != LOOP_MAP_IF)
        sw_readback_particle(t);
}

bool sw_readback_opposite_call(struct readback *t, const struct node *n)
{
    const struct wording *wording = wording_of(n);

    if (sw_is_on_stream(n))
        sw_readback_fold(t, n, false);
    else if (sw_is_call(n, "orValue"))
        return describe_opposite_default(t, n);
    else if (sw_is_call(n, "fired"))
        describe_fired(t, n, false);
    else if (wording != NULL && wording->no != NULL)
        describe_wording(t, n, wording->no);
    else
        return false;
    return true;
}

enum tightness sw_tightness_of_call(const struct node *n)
{
    const struct wording *wording = wording_of(n);

    if (sw_is_on_stream(n))
        return sw_is_clause(n) ? TIGHT_CLAUSE : TIGHT_WORD;
    if (sw_is_call(n, "fired") || (wording != NULL && wording->no != NULL))
        return TIGHT_CLAUSE;
    return sw_is_extreme(n) ? TIGHT_NOT : TIGHT_WORD;
}
