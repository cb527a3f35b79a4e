/* findings_report.c - says why a person has to confirm a table, and writes its findings as JSON and
 * as text. */
#include "base/text/i18n.h"
#include "findings_internal.h"
#include "office/feeds/feeds_internal.h"

enum {
    /* An import is suspicious if it ends more households than GONE_MAX (ten times as many for
     * persons), or more than these percentages of those listed. A county loses about 1% of its
     * households in a year, and a larger share of persons. */
    GONE_MAX = 50,
    GONE_HOUSEHOLDS_PERCENT = 2,
    GONE_PERSONS_PERCENT = 5,
    /* An import is suspicious if the rows that overwrite known values exceed both this number and
     * this percentage. */
    CHANGED_MAX = 20,
    CHANGED_PERCENT = 30,
    LINES_MAX = 10, /* examples in the text for each kind of entry and finding */
};

/* The choices are indexed by enum sw_finding. */
static const struct sw_result_type finding_type = {
    "RegisterFinding",
    SW_CHOICES(
        SW_CHOICE("unchanged", "没有变化", "unchanged"), SW_CHOICE("added", "新增", "added"),
        SW_CHOICE("changed", "变更", "changed"), SW_CHOICE("back", "恢复", "back in the register"),
        SW_CHOICE("gone", "减少", "gone from the register"),
        SW_CHOICE("kept", "保留核实过的", "corrections that stay"),
        SW_CHOICE("duplicate", "编号重复", "duplicate number"),
        SW_CHOICE("shared_idno", "身份证号重复", "duplicate identity number"),
        SW_CHOICE("open_case", "要销户，个案还没办结", "gone with a case that stays open"),
        SW_CHOICE("omitted", "不在这张表里，但仍有职责", "not in the table, but still responsible"),
        SW_CHOICE("unlisted", "不再列入部门名单", "no longer on the list"),
        SW_CHOICE("added_here", "补登过，是同一户的请合并",
                  "added here; merge it if it is the same"),
        SW_CHOICE("other_county", "别的县", "another county"),
        SW_CHOICE("new_place", "名册里原来没有的地方", "a place that was not registered"),
        SW_CHOICE("replaced", "换了人或号码", "another person or phone"),
        SW_CHOICE("undone", "改掉了后来录入的", "undoes a newer change"),
        SW_CHOICE("namesake", "同名的第二个", "a second one of this name"))};

static const char *const entity_labels[SW_ENTITIES] = {
    [SW_EAREA] = N_("areas"),       [SW_EHOUSEHOLD] = N_("households"),
    [SW_EPERSON] = N_("persons"),   [SW_ECADRE] = N_("cadres"),
    [SW_ETEAM] = N_("teams"),       [SW_EASSIGNMENT] = N_("assignments"),
    [SW_EABSENCE] = N_("absences"), [SW_ESHIFT] = N_("shifts"),
};

/* ---- reasons to ask ----------------------------------------------------------------------- */

static bool loses_many(const struct sw_findings *f, enum sw_entity entity, uint32_t most,
                       uint32_t percent)
{
    const uint32_t *n = f->count[entity];
    uint64_t listed = (uint64_t)n[FINDING_SAME] + n[FINDING_CHANGED] + n[FINDING_GONE];

    return n[FINDING_GONE] > most || (uint64_t)n[FINDING_GONE] * 100 > listed * percent;
}

static uint32_t count_of(const struct sw_findings *f, enum sw_finding finding)
{
    uint32_t n = 0;

    for (size_t i = 0; i < SW_ENTITIES; i++)
        n += f->count[i][finding];
    return n;
}

/* Places are no personal data, so their doubts can name them. */
static void put_place_doubts(const struct sw_findings *f, struct sw_buf *out)
{
    uint32_t shown = 0;

    for (uint32_t i = 0; i < f->examples.n; i++) {
        const struct sw_example *x = &f->examples.at[i];

        if (x->finding == FINDING_OTHER_COUNTY)
            sw_buf_printf(out, _("the table brings another county, %.*s (%.*s)\n"),
                          SW_STR_ARG(x->name), SW_STR_ARG(x->detail));
        else if (x->finding == FINDING_NEW_PLACE && shown++ < LINES_MAX)
            sw_buf_printf(out,
                          _("%.*s would be a new place, without staff (%.*s); is it misspelt?\n"),
                          SW_STR_ARG(x->name), SW_STR_ARG(x->detail));
    }
    if (count_of(f, FINDING_NEW_PLACE) > LINES_MAX)
        sw_buf_printf(out, _("%u more places would be new\n"),
                      count_of(f, FINDING_NEW_PLACE) - LINES_MAX);
}

static void put_side_effects(const struct sw_findings *f, struct sw_buf *out)
{
    put_place_doubts(f, out);
    if (count_of(f, FINDING_REPLACED) > 0)
        sw_buf_printf(
            out, _("%u registered households or people would get another person's name or phone\n"),
            count_of(f, FINDING_REPLACED));
    if (count_of(f, FINDING_UNDONE) > 0)
        sw_buf_printf(out, _("%u rows would undo a change that may be newer than the table\n"),
                      count_of(f, FINDING_UNDONE));
    if (count_of(f, FINDING_NAMESAKE) > 0)
        sw_buf_printf(out, _("%u new households or people have the name of a registered one\n"),
                      count_of(f, FINDING_NAMESAKE));
}

/* Appends one line for each reason why a person should confirm the table. */
static void put_doubts(const struct sw_findings *f, struct sw_buf *out)
{
    const uint32_t *households = f->count[SW_EHOUSEHOLD];
    const uint32_t *persons = f->count[SW_EPERSON];

    put_side_effects(f, out);
    if (loses_many(f, SW_EHOUSEHOLD, GONE_MAX, GONE_HOUSEHOLDS_PERCENT))
        sw_buf_printf(out, _("%u households would end; is this really the whole register?\n"),
                      households[FINDING_GONE]);
    else if (f->emptied_villages > 0)
        sw_buf_printf(out, _("%u villages would lose most of their households\n"),
                      f->emptied_villages);
    if (loses_many(f, SW_EPERSON, 10 * GONE_MAX, GONE_PERSONS_PERCENT))
        sw_buf_printf(out, _("%u persons would stop counting as members\n"), persons[FINDING_GONE]);
    if (households[FINDING_OPEN_CASE] > 0)
        sw_buf_printf(out, _("%u of the households that would end have an open case\n"),
                      households[FINDING_OPEN_CASE]);
    if (sw_table_plan_omits_many_entries(f->plan, households[FINDING_UNLISTED]))
        sw_buf_printf(out, _("%u entries would end; is this really the whole list?\n"),
                      households[FINDING_UNLISTED]);
    if (f->plan->is_whole && f->plan->unread > 0 &&
        households[FINDING_GONE] + persons[FINDING_GONE] + households[FINDING_UNLISTED] > 0)
        sw_buf_printf(out, _("%u rows could not be read, and may be among those that seem gone\n"),
                      f->plan->unread);
    for (size_t i = 0; i < SW_ENTITIES; i++) {
        if (f->overwritten[i] > CHANGED_MAX &&
            (uint64_t)f->overwritten[i] * 100 > (uint64_t)f->rows[i] * CHANGED_PERCENT)
            sw_buf_printf(out, _("%s: %u of %u rows replace values that are registered\n"),
                          _(entity_labels[i]), f->overwritten[i], f->rows[i]);
    }
}

uint64_t sw_findings_doubts(const struct sw_findings *f)
{
    struct sw_buf doubts = {0};
    uint64_t hash;

    put_doubts(f, &doubts);
    hash = doubts.n == 0
               ? 0
               : sw_siphash((struct sw_hash_key){f->side_effects, 0}, doubts.p, doubts.n) | 1;
    sw_buf_free(&doubts);
    return hash;
}

/* ---- JSON --------------------------------------------------------------------------------- */

#define EXAMPLE(FIELD, FIELD_IF)                                                                   \
    FIELD("entity", ENUM(sw_entity_type), sw_str(sw_entity_name(x->entity)), NULL)                 \
    FIELD("kind", CHOICE(finding_type), x->finding, NULL)                                          \
    FIELD("id", TEXT, x->id, NULL)                                                                 \
    FIELD("name", TEXT, x->name, .description = "What people call the entry.")                     \
    FIELD_IF(x->finding >= FIRST_SIDE_EFFECT, "is_side_effect", BOOLEAN, true,                     \
             .description = "A person has to confirm it.")                                         \
    FIELD_IF(x->line > 0, "line", INTEGER, x->line, NULL)                                          \
    FIELD_IF(x->detail.n > 0, "detail", TEXT, x->detail, NULL)

static const struct sw_result_type example_type = {"RegisterExample", SW_FIELDS(EXAMPLE)};

static void put_examples(const struct sw_result *out, const struct sw_findings *f)
{
    for (uint32_t i = 0; i < f->examples.n; i++) {
        const struct sw_example *x = &f->examples.at[i];

        SW_PUT_OBJECT(out, EXAMPLE);
    }
}

static const struct sw_result_type counts_type = {.kind = SW_RESULT_MAP,
                                                  .element = SW_TYPE_INTEGER};

static void put_counts(struct sw_jw *w, const struct sw_findings *f)
{
    for (enum sw_entity i = 0; i < SW_ENTITIES; i++) {
        if (f->rows[i] + f->count[i][FINDING_ADDED_HERE] + f->count[i][FINDING_DUPLICATE] == 0)
            continue;
        sw_jw_map(w, sw_entity_name(i));
        for (size_t k = 0; k < FINDINGS; k++)
            sw_jw_member_int(w, finding_type.choices[k].name, f->count[i][k]);
        sw_jw_end(w);
    }
}

static void list_doubts(struct sw_jw *w, const struct sw_findings *f)
{
    struct sw_buf doubts = {0};
    struct sw_str line;

    put_doubts(f, &doubts);
    for (struct sw_str rest = sw_buf_view(&doubts); sw_str_split(&rest, '\n', &line) && line.n > 0;)
        sw_jw_str(w, line);
    sw_buf_free(&doubts);
}

#define DIFF(FIELD, FIELD_IF)                                                                      \
    FIELD("is_whole", BOOLEAN, f->plan->is_whole, NULL)                                            \
    FIELD("finding_counts", MAP(OBJECT(counts_type)), put_counts(w, f),                            \
          .description = "The counts by RegisterEntity and RegisterFinding.")                      \
    FIELD("other_type_count", INTEGER, f->plan->outside, NULL)                                     \
    FIELD("doubts", LIST(TEXT), list_doubts(w, f), NULL)                                           \
    FIELD_IF(f->examples.n > 0, "example_rows", LIST(OBJECT(example_type)), put_examples(&out, f), \
             NULL)

const struct sw_result_type sw_register_diff_type = {"RegisterDiff", SW_FIELDS(DIFF)};

void sw_findings_put(const struct sw_findings *f, struct sw_jw *w)
{
    const struct sw_result out = {.w = w};

    SW_PUT_OBJECT(&out, DIFF);
}

/* ---- text --------------------------------------------------------------------------------- */

static void describe_examples(const struct sw_findings *f, enum sw_entity entity,
                              enum sw_finding finding, struct sw_buf *out)
{
    const struct sw_choice *words = &finding_type.choices[finding];
    uint32_t shown = 0;

    for (uint32_t i = 0; i < f->examples.n && shown < LINES_MAX; i++) {
        const struct sw_example *x = &f->examples.at[i];

        if (x->entity != entity || x->finding != finding)
            continue;
        shown++;
        sw_buf_printf(out, "  %s, %s: ", _(entity_labels[entity]),
                      sw_speaks_chinese() ? words->chinese : words->english);
        if (entity == SW_EHOUSEHOLD)
            sw_buf_printf(out, "%.*s ", SW_STR_ARG(x->id));
        sw_buf_str(out, x->name);
        if (x->line > 0)
            sw_buf_printf(out, _(" (line %u)"), x->line);
        if (x->detail.n > 0)
            sw_buf_printf(out, "  %.*s", SW_STR_ARG(x->detail));
        sw_buf_char(out, '\n');
    }
    if (shown > 0 && f->count[entity][finding] > shown)
        sw_buf_printf(out, _("  … and %u more\n"), f->count[entity][finding] - shown);
}

void sw_findings_illustrate(const struct sw_findings *f, struct sw_buf *out)
{
    for (enum sw_finding k = FINDING_REPLACED; k < FINDINGS; k++) { /* the doubts name the places */
        for (enum sw_entity i = 0; i < SW_ENTITIES; i++)
            describe_examples(f, i, k, out);
    }
    for (enum sw_entity i = 0; i < SW_ENTITIES; i++) {
        /* In a first import everything is added, and examples of that would say nothing. Those of a
         * duty roster show how its places, hours and names were understood. */
        const bool is_first = f->count[i][FINDING_ADDED] == f->rows[i] && f->rows[SW_ESHIFT] == 0;

        for (enum sw_finding k = is_first ? FINDING_CHANGED : FINDING_ADDED; k < FIRST_SIDE_EFFECT;
             k++)
            describe_examples(f, i, k, out);
    }
}

void sw_findings_summarise(const struct sw_findings *f, struct sw_buf *out)
{
    for (enum sw_entity i = 0; i < SW_ENTITIES; i++) {
        const uint32_t *n = f->count[i];

        if (f->rows[i] > 0)
            sw_buf_printf(out, _("%s: %u added, %u changed, %u back, %u gone, %u unchanged\n"),
                          _(entity_labels[i]), n[FINDING_ADDED], n[FINDING_CHANGED],
                          n[FINDING_BACK], n[FINDING_GONE], n[FINDING_SAME]);
    }
    if (f->plan->has_lists)
        sw_buf_printf(out,
                      _("the whole list has %u entries of registered households; %u others end\n"),
                      f->plan->entries, f->count[SW_EHOUSEHOLD][FINDING_UNLISTED]);
    if (f->plan->outside > 0)
        sw_buf_printf(out,
                      f->plan->has_lists
                          ? _("%u entries stay, because the list has none of their kind\n")
                          : _("%u households stay, because the table has none of their type\n"),
                      f->plan->outside);
    if (f->count[SW_ECADRE][FINDING_OMITTED] > 0)
        sw_buf_printf(out,
                      _("%u staff are not in this table, but keep their posts, households and "
                        "logins; if they have left, hand their work over\n"),
                      f->count[SW_ECADRE][FINDING_OMITTED]);
    put_doubts(f, out);
}
