/* result.c - declares and writes the result of a backtest. */
#include "base/text/i18n.h"
#include "core/engine/evaluate/evaluate.h"
#include "core/explain/backtest/backtest.h"
#include <stdlib.h>

/* With fewer confirmed families, a single one is more than a tenth of the result. */
enum { CONFIRMED_LEAST = 10 };

/* How a ruleset treats a confirmed family, from worst to best. */
enum finding { MISSED, LATE, IN_TIME };

static enum finding finding_of(const struct sw_confirmed_family *f, size_t value)
{
    if (f->found[value] == SW_DAY_NEVER)
        return MISSED;
    return (f->late >> value & 1) != 0 ? LATE : IN_TIME;
}

/* Checks whether a rule or a value begins only after the day `until`. */
static bool has_later_dates(const struct sw_ruleset *rs, sw_day until)
{
    bool any = false;

    for (size_t i = 0; i < rs->n_rules; i++)
        any |= rs->rule[i].enabled && rs->rule[i].from > until;
    for (size_t i = 0; i < rs->n_params; i++)
        any |= rs->param[i].value[rs->param[i].n - 1].from > until;
    return any;
}

/* Checks whether retention may have purged events of the period, or of the year before it, that
 * alert rules read. */
static bool may_lack_events(const struct sw_backtest_plan *plan, sw_day first)
{
    const struct sw_ruleset *rs = plan->rules;
    sw_day oldest = first > plan->from - 365 ? first : plan->from - 365;

    for (size_t st = 0; st < rs->schema->n_streams; st++) {
        int32_t keep = rs->schema->streams[st].retention;

        for (uint32_t i = 0; keep > 0 && oldest < plan->until - keep && i < rs->n_rules; i++) {
            if (!rs->rule[i].task && sw_rules_has(&rs->by_stream[st], i))
                return true;
        }
    }
    return false;
}

/* ---- totals ---------------------------------------------------------------------------------- */

#define LEVEL_REACHED(FIELD, FIELD_IF)                                                             \
    FIELD("level", LEVEL, rules->level[l].name, NULL)                                              \
    FIELD("count", INTEGER, reached[l], NULL)

static void format_reached(const struct sw_json *row, struct sw_buf *out)
{
    const struct sw_json *level = sw_json_get(row, "level");

    sw_buf_printf(out, "%.*s %lld",
                  SW_STR_ARG(sw_json_text(level, sw_speaks_chinese() ? "label" : "name")),
                  (long long)sw_json_int(row, "count"));
}

static const struct sw_result_type reached_type = {"LevelReached", SW_FIELDS(LEVEL_REACHED),
                                                   .cell = format_reached};

static void put_reached(struct sw_jw *w, const struct sw_ruleset *rules, const uint32_t *reached)
{
    const struct sw_result out = {w, .rules = rules};

    for (size_t l = rules->n_levels; l > 0; l--)
        SW_PUT_OBJECT(&out, LEVEL_REACHED);
}

static int compare_days(const void *a, const void *b)
{
    return *(const sw_day *)a - *(const sw_day *)b;
}

#define TRIAL(FIELD, FIELD_IF)                                                                     \
    FIELD_IF(curve->n > 0, "value", TEXT, curve->text[row], "取值", "VALUE", .is_rare = true)      \
    FIELD("is_current", BOOLEAN,                                                                   \
          curve->n == 0 ? row == 0 : row == curve->current && report->tests_active_rules, "现行",  \
          "ACTIVE")                                                                                \
    FIELD("alerted_count", INTEGER, alerted, "预警户数", "WITH A LEVEL",                           \
          "The households that have a level on any day of the period.")                            \
    FIELD("levels_reached", LIST(OBJECT(reached_type)),                                            \
          put_reached(out->w, report->plans[run].rules, r->reached[value]), "最高到过",            \
          "HIGHEST LEVEL")                                                                         \
    FIELD("found_count", INTEGER, found, "找到", "FOUND")                                          \
    FIELD("late_count", INTEGER, late, "其中晚了", "LATE")                                         \
    FIELD("missed_count", INTEGER, r->families.n - found, "漏掉", "MISSED")                        \
    FIELD_IF(found > 0, "lead_days", INTEGER, early[found / 2], "提前天数", "DAYS EARLY",          \
             "The median time from getting a level to the confirmation.")

static const struct sw_result_type trial_type = {"BacktestTrial", SW_FIELDS(TRIAL)};

/* Writes one row of totals, which is for the `value`-th value of the `run`-th result. */
static void put_trial(const struct sw_result *out, const struct sw_backtest_report *report,
                      size_t row, size_t run, size_t value)
{
    const struct sw_backtest_result *r = &report->results[run];
    const struct sw_param_curve *curve = report->curve;
    sw_day *early = sw_calloc(r->families.n + 1, sizeof(*early));
    uint32_t found = 0;
    uint32_t late = 0;
    uint32_t alerted = 0;

    for (size_t l = 1; l <= LEVELS_MAX; l++)
        alerted += r->reached[value][l];
    for (uint32_t i = 0; i < r->families.n; i++) {
        const struct sw_confirmed_family *f = &r->families.at[i];

        late += finding_of(f, value) == LATE;
        if (finding_of(f, value) != MISSED)
            early[found++] = f->confirmed - f->found[value];
    }
    qsort(early, found, sizeof(*early), compare_days);
    SW_PUT_OBJECT(out, TRIAL);
    free(early);
}

static void put_trials(const struct sw_result *out, const struct sw_backtest_report *report)
{
    const struct sw_param_curve *curve = report->curve;

    for (size_t i = 0; i < curve->n; i++)
        put_trial(out, report, i, 0, i);
    for (size_t i = 0; curve->n == 0 && i < report->n_results; i++)
        put_trial(out, report, i, report->n_results - 1 - i, 0);
}

/* ---- families ----------------------------------------------------------------------------- */

/* One confirmed family under the tested and under the active rules. */
struct pair {
    const struct sw_confirmed_family *tested, *active;
};

/* Checks whether the tested rules miss a family that the active ones find, or are late for it. */
static bool is_worse(const struct pair *p)
{
    return finding_of(p->tested, 0) < finding_of(p->active, 0);
}

/* Sorts the families that the change harms first, and then the worst findings. */
static int compare_pairs(const void *a, const void *b)
{
    const struct pair *x = a;
    const struct pair *y = b;

    if (is_worse(x) != is_worse(y))
        return is_worse(x) ? -1 : 1;
    if (finding_of(x->tested, 0) != finding_of(y->tested, 0))
        return (int)finding_of(x->tested, 0) - (int)finding_of(y->tested, 0);
    return strcmp(x->tested->household.p, y->tested->household.p);
}

/* In the order of enum finding. */
static const struct sw_result_type finding_type = {
    "DetectionKind", SW_CHOICES(SW_CHOICE("missed", "漏掉：不会预警"), SW_CHOICE("late", "晚发现"),
                                SW_CHOICE("in_time", "及时发现"))};

#define DETECTION(FIELD, FIELD_IF)                                                                 \
    FIELD("kind", CHOICE(finding_type), finding_of(f, 0), NULL)                                    \
    FIELD_IF(finding_of(f, 0) != MISSED, "alerted_on", DATE, f->found[0], NULL)                    \
    FIELD_IF(finding_of(f, 0) != MISSED, "lead_days", INTEGER, f->confirmed - f->found[0], NULL)

static void format_finding(const struct sw_json *f, struct sw_buf *out)
{
    struct sw_str finding = sw_json_text(sw_json_get(f, "kind"), "name");
    long long days = sw_json_int(f, "lead_days");

    if (sw_str_is(finding, "missed"))
        sw_buf_cstr(out, _("missed: no alert"));
    else
        sw_buf_printf(
            out, sw_str_is(finding, "late") ? _("alert %lld d after") : _("alert %lld d before"),
            days < 0 ? -days : days);
}

static const struct sw_result_type detection_type = {"Detection", SW_FIELDS(DETECTION),
                                                     .cell = format_finding};

static void put_detection(const struct sw_result *out, const struct sw_confirmed_family *f)
{
    SW_PUT_FIELDS(out, DETECTION);
}

static struct sw_household_reference reference(struct sw_str id, struct sw_str name)
{
    return (struct sw_household_reference){.id = id, .name = name};
}

#define FAMILY(FIELD, FIELD_IF)                                                                    \
    FIELD("household", STORED_HOUSEHOLD, reference(p->tested->household, p->tested->name), "户号", \
          "HOUSEHOLD")                                                                             \
    FIELD_IF(p->tested->area.code.n > 0, "area", STORED_AREA, p->tested->area, "地点", "PLACE")    \
    FIELD("confirmed_on", DATE, p->tested->confirmed, "查实日期", "CONFIRMED")                     \
    FIELD("with_active", OBJECT(detection_type), put_detection(out, p->active), "现行规则",        \
          "ACTIVE RULES")                                                                          \
    FIELD_IF(tested != active, "with_tested", OBJECT(detection_type),                              \
             put_detection(out, p->tested), "回测的规则", "TESTED RULES", .is_rare = true)         \
    FIELD("is_worse", BOOLEAN, is_worse(p), NULL)

static const struct sw_result_type family_type = {"ConfirmedFamily", SW_FIELDS(FAMILY)};

static void put_families(const struct sw_result *out, const struct sw_backtest_result *tested,
                         const struct sw_backtest_result *active)
{
    uint32_t n = tested->families.n;
    struct pair *pairs = sw_calloc(n + 1, sizeof(*pairs));
    struct sw_intern ids;

    sw_intern_init(&ids, (struct sw_hash_key){0});
    for (uint32_t i = 0; i < active->families.n; i++)
        sw_intern_add(&ids, active->families.at[i].household);
    for (uint32_t i = 0; i < n; i++) {
        const struct sw_confirmed_family *f = &tested->families.at[i];
        uint32_t same = sw_intern_find(&ids, f->household);

        pairs[i] = (struct pair){f, same == SW_NONE ? f : &active->families.at[same]};
    }
    qsort(pairs, n, sizeof(*pairs), compare_pairs);
    for (const struct pair *p = pairs; p < SW_ARRAY_END(pairs, n); p++)
        SW_PUT_OBJECT(out, FAMILY);
    sw_intern_free(&ids);
    free(pairs);
}

/* ---- rises -------------------------------------------------------------------------------- */

static int compare_rises(const void *a, const void *b)
{
    const struct sw_rise *x = a;
    const struct sw_rise *y = b;

    return x->day != y->day ? x->day - y->day : strcmp(x->household.p, y->household.p);
}

#define RISE(FIELD, FIELD_IF)                                                                      \
    FIELD("day", DATE, r->rises.at[i].day, "日期", "DAY")                                          \
    FIELD("household", STORED_HOUSEHOLD, reference(r->rises.at[i].household, SW_STR("")), "户号",  \
          "HOUSEHOLD")                                                                             \
    FIELD("level", LEVEL, r->rises.at[i].level, "等级", "LEVEL")

static const struct sw_result_type rise_type = {"LevelRise", SW_FIELDS(RISE)};

static void put_rises(const struct sw_result *out, struct sw_backtest_result *r)
{
    if (r->rises.n > 0)
        qsort(r->rises.at, r->rises.n, sizeof(*r->rises.at), compare_rises);
    for (uint32_t i = 0; i < r->rises.n; i++)
        SW_PUT_OBJECT(out, RISE);
}

/* ---- the added file ----------------------------------------------------------------------- */

#define REFUSED_LINE(FIELD, FIELD_IF)                                                              \
    FIELD("line", INTEGER, file->refused.at[i].line, "行", "LINE")                                 \
    FIELD("reason", TEXT, file->refused.at[i].why, "原因", "REASON")

static const struct sw_result_type refused_type = {"RefusedLine", SW_FIELDS(REFUSED_LINE)};

static void put_refused(const struct sw_result *out, const struct sw_added_file *file)
{
    for (uint32_t i = 0; i < file->refused.n; i++)
        SW_PUT_OBJECT(out, REFUSED_LINE);
}

/* Counts the file's events of the requested days before `first`, the first that was evaluated. */
static uint32_t count_early(const struct sw_backtest_plan *plan, sw_day first)
{
    uint32_t n = 0;

    for (uint32_t i = 0; i < plan->file->inputs.n; i++) {
        const sw_day day = sw_zone_day(plan->rules->schema->zone, plan->file->inputs.at[i].now);

        n += day >= plan->from && day < first;
    }
    return n;
}

/* ---- the document ---------------------------------------------------------------------------- */

#define BACKTEST(FIELD, FIELD_IF)                                                                  \
    FIELD("since", DATE, from < plan->until ? from : plan->until, NULL)                            \
    FIELD("until", DATE, plan->until, NULL)                                                        \
    FIELD("household_count", INTEGER, r->households, NULL)                                         \
    FIELD("confirmed_count", INTEGER, r->families.n, NULL)                                         \
    FIELD("has_enough_confirmed", BOOLEAN, r->families.n >= CONFIRMED_LEAST, NULL)                 \
    FIELD("left_out_count", INTEGER, r->left_out,                                                  \
          .description = "Confirmed families that cannot be traced after a merge or erasure.")     \
    FIELD("can_lack_events", BOOLEAN, may_lack_events(plan, r->first), NULL)                       \
    FIELD("unreadable_count", INTEGER, r->unreadable,                                              \
          .description = "Stored events that the tested schema refuses.")                          \
    FIELD("has_later_dates", BOOLEAN, has_later_dates(plan->rules, plan->until), NULL)             \
    FIELD("trials", LIST(OBJECT(trial_type)), put_trials(&out, report), "合计", "TOTALS",          \
          "The active and the tested rules, or each value of a curve.", .is_sheet = true)          \
    FIELD_IF(report->curve->n == 0, "confirmed_families", LIST(OBJECT(family_type)),               \
             put_families(&out, r, &r[report->n_results - 1]), "查实的困难户",                     \
             "CONFIRMED FAMILIES", "Those that the change harms come first.", .is_sheet = true)    \
    FIELD_IF(plan->lists_rises, "rises", LIST(OBJECT(rise_type)), put_rises(&out, r), "等级上升",  \
             "RISES", .is_sheet = true)                                                            \
    FIELD_IF(file != NULL, "added_count", INTEGER, file->added,                                    \
             .description = "The events of the file in `with` that count.")                        \
    FIELD_IF(file != NULL, "repeated_count", INTEGER, file->repeated,                              \
             .description = "Those that repeat a stored event or an earlier line.")                \
    FIELD_IF(file != NULL, "pending_count", INTEGER, file->pending,                                \
             .description = "Those that match nobody in the register.")                            \
    FIELD_IF(file != NULL, "early_count", INTEGER, count_early(plan, from),                        \
             .description = "Those from the requested days before `since`, when the stored past "  \
                            "begins. The rules first see them then.")                              \
    FIELD_IF(file != NULL && file->refused.n > 0, "refused_rows", LIST(OBJECT(refused_type)),      \
             put_refused(&out, file), "没收下的行", "REFUSED ROWS", .is_sheet = true)

const struct sw_result_type sw_backtest_type = {"Backtest", SW_FIELDS(BACKTEST)};

void sw_backtest_put(const struct sw_backtest_report *report, struct sw_jw *w)
{
    const struct sw_backtest_plan *plan = report->plans;
    const struct sw_result out = {w, .rules = plan->rules};
    const struct sw_added_file *file = plan->file;
    struct sw_backtest_result *r = report->results;
    sw_day from = r->first > plan->from ? r->first : plan->from;

    SW_PUT_FIELDS(&out, BACKTEST);
}
