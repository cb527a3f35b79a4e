/* figures.c - the names and definitions of the figures. milestones.c and progress.c count them. */
#include <shouwang/report/figures.h>

const struct sw_figure_definition sw_figures[SW_FIGURES] = {
    [SW_FIGURE_ALERTS] =
        {"alerts", "新增预警", "户",
         "当期发出预警的户。当期未经核查就撤销、作废、并户，或在补录期间消除的不计。", .scale = 0},
    [SW_FIGURE_TRUE] = {"true", "核实属实", "户",
                        "当期入户核实、结论为属实的户，含以前的预警。同一件以当期最后的结论为准。",
                        .scale = 0},
    [SW_FIGURE_NOT_TRUE] = {"not_true", "不属实", "户",
                            "当期入户核实、结论为不属实的户。还在等复核的不计。", .scale = 0},
    [SW_FIGURE_HELPED] = {"helped", "落实帮扶", "户",
                          "当期登记了帮扶措施，或答复“属实已帮扶”的户，含以前的预警。"
                          "启用前没有记录。",
                          .scale = 0},
    [SW_FIGURE_ENTERED] = {"entered", "新纳入监测", "户",
                           "当期经审定或名册更新成为监测对象的户。首次入册时已是监测对象的不计。",
                           .scale = 0},
    [SW_FIGURE_CLEARED] = {"cleared", "风险消除", "户",
                           "当期办完风险消除手续的户，不限于监测对象。", .scale = 0},
    [SW_FIGURE_RELAPSED] = {"relapsed", "风险反弹", "户",
                            "风险消除后，在回头看期间又有预警或困难的户。", .scale = 0},
    [SW_FIGURE_MISSED] = {"missed", "漏报", "户", "当期成为监测对象，而此前一年没有预警的户。",
                          .scale = 0},

    [SW_FIGURE_HOUSEHOLDS] = {"households", "在册农户", "户",
                              "名册里到月末没有销户的户。各项数字都按农户现在所在的村归属。",
                              .scale = 0},
    [SW_FIGURE_MONITORED] = {"monitored", "监测对象", "户",
                             "月末名册里“已纳入监测”的户，按当时的户类型分类。当月算到今天。",
                             .scale = 0},
    [SW_FIGURE_OWNED] = {"owned", .scale = 0},

    [SW_FIGURE_FOUND] = {"found", "发现风险", "户",
                         "把近12个月作为一期的新增预警，一户只计一次。其后各环节都算到月末。",
                         .scale = 0},
    [SW_FIGURE_CHECKED] = {"checked", "已核查", "户",
                           "发现风险的户中，入户有了结论，或向知情人了解后认定扛得住的户。",
                           .scale = 0},
    [SW_FIGURE_CONFIRMED] = {"confirmed", "确有困难", "户",
                             "已核查的户中，入户的最后结论为属实的户，含后来风险消除的。",
                             .scale = 0},
    [SW_FIGURE_ASSISTED] = {"assisted", "已获帮扶", "户", "确有困难的户中，已落实帮扶的户。",
                            .scale = 0},
    [SW_FIGURE_RESOLVED] = {"resolved", "帮扶见效", "户",
                            "已获帮扶的户中，办完风险消除手续、没有反弹的户。", .scale = 0},
    [SW_FIGURE_WAITING] = {"waiting", "待帮扶", "户", "确有困难的户中，还没有落实帮扶的户。",
                           .scale = 0},
    [SW_FIGURE_VISITED] = {"visited", .scale = 0},
    [SW_FIGURE_IN_NEED] = {"in_need", .scale = 0},
    [SW_FIGURE_ONCE_RESOLVED] = {"once_resolved", .scale = 0},

    [SW_FIGURE_UP_TO_7_DAYS] = {"up_to_7_days", "7天以内", "户",
                                "已获帮扶的户中，用时不超过7天的户。", .scale = 0},
    [SW_FIGURE_UP_TO_15_DAYS] = {"up_to_15_days", "8至15天", "户",
                                 "已获帮扶的户中，用时8至15天的户。", .scale = 0},
    [SW_FIGURE_UP_TO_30_DAYS] = {"up_to_30_days", "16至30天", "户",
                                 "已获帮扶的户中，用时16至30天的户。", .scale = 0},
    [SW_FIGURE_OVER_30_DAYS] = {"over_30_days", "超过30天", "户",
                                "已获帮扶的户中，用时超过30天的户。", .scale = 0},
    [SW_FIGURE_DAYS] = {"days", .scale = 0},

    [SW_FIGURE_MEAN_DAYS] = {"mean_days", "平均用时", "天",
                             "已获帮扶的户从预警到首次登记帮扶的平均自然日数。"
                             "启用前补录的预警，从系统发出第一条消息那天算起。",
                             SW_FIGURE_DAYS, SW_FIGURE_ASSISTED, 1},
    [SW_FIGURE_CHECK_RATE] = {"check_rate", "核查率", "%",
                              "已核查÷发现风险。其余的正在核查、无人答复或已自行消除。",
                              SW_FIGURE_CHECKED, SW_FIGURE_FOUND, 100},
    [SW_FIGURE_HELP_RATE] = {"help_rate", "政策到位率", "%", "已获帮扶÷确有困难。",
                             SW_FIGURE_ASSISTED, SW_FIGURE_CONFIRMED, 100},
    [SW_FIGURE_PRECISION] = {"precision", "监测精准度", "%",
                             "确有困难÷已核查的户中入户有了结论的户。", SW_FIGURE_CONFIRMED,
                             SW_FIGURE_VISITED, 100},
    [SW_FIGURE_COVERAGE] = {"coverage", "预警覆盖率", "%",
                            "确有困难÷近12个月确有困难或漏报的户。启用前的漏报不计。",
                            SW_FIGURE_CONFIRMED, SW_FIGURE_IN_NEED, 100},
    [SW_FIGURE_STABILITY] = {"stability", "消除后稳定率", "%",
                             "帮扶见效÷已获帮扶的户中办过风险消除的户。", SW_FIGURE_RESOLVED,
                             SW_FIGURE_ONCE_RESOLVED, 100},
    [SW_FIGURE_INCIDENCE] = {"incidence", "风险发生率", "%", "确有困难÷在册农户。",
                             SW_FIGURE_CONFIRMED, SW_FIGURE_HOUSEHOLDS, 100},
    [SW_FIGURE_MONITORED_RATE] = {"monitored_rate", "监测对象占比", "%", "监测对象÷在册农户。",
                                  SW_FIGURE_MONITORED, SW_FIGURE_HOUSEHOLDS, 100},
    [SW_FIGURE_OWNED_RATE] = {"owned_rate", "责任落实率", "%",
                              "制表时有责任人（含代管）的监测对象÷监测对象。", SW_FIGURE_OWNED,
                              SW_FIGURE_MONITORED, 100},
};

struct sw_str sw_figure_text(const struct sw_tally *t, enum sw_figure figure,
                             struct sw_arena *arena)
{
    const struct sw_figure_definition *d = &sw_figures[figure];
    unsigned long long denominator = t->count[d->denominator];
    unsigned long long tenths;

    if (figure < SW_COUNTS)
        return sw_arena_printf(arena, "%u", t->count[figure]);
    if (denominator == 0)
        return SW_STR("");
    tenths = (10ULL * d->scale * t->count[d->numerator] + denominator / 2) / denominator;
    return sw_arena_printf(arena, "%llu.%llu", tenths / 10, tenths % 10);
}

#define QUOTIENT(FIELD, FIELD_IF)                                                                  \
    FIELD("numerator", TEXT, sw_str(sw_figures[d->numerator].key), NULL)                           \
    FIELD("denominator", TEXT, sw_str(sw_figures[d->denominator].key), NULL)                       \
    FIELD("scale", INTEGER, d->scale, .description = "100 for a percentage, and otherwise 1.")
static const struct sw_result_type quotient_type = {SW_FIELDS(QUOTIENT)};

static void put_quotient(const struct sw_result *out, const struct sw_figure_definition *d)
{
    SW_PUT_FIELDS(out, QUOTIENT);
}

#define FIGURE(FIELD, FIELD_IF)                                                                    \
    FIELD("title", TEXT, sw_str(d->title), NULL)                                                   \
    FIELD("unit", TEXT, sw_str(d->unit), NULL)                                                     \
    FIELD("definition", TEXT, sw_str(d->text), NULL)                                               \
    FIELD_IF(d->scale != 0, "quotient", OBJECT(quotient_type), put_quotient(out, d), NULL)
const struct sw_result_type sw_figure_type = {"Figure", SW_FIELDS(FIGURE)};

void sw_figures_put(const struct sw_result *out)
{
    for (const struct sw_figure_definition *d = sw_figures; d < sw_figures + SW_FIGURES; d++) {
        if (d->title == NULL)
            continue;
        sw_jw_key(out->w, d->key);
        SW_PUT_OBJECT(out, FIGURE);
    }
}
