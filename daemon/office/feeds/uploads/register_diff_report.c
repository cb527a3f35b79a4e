/* register_diff_report.c - decides whether a table changes the register suspiciously much, and
 * writes the comparison as JSON and as text. */
#include "office/feeds/feeds_internal.h"
#include "office/feeds/uploads/uploads_internal.h"
#include "register_diff_internal.h"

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
                  "added here; merge it if it is the same"))};

static const char *const entity_labels[SW_ENTITIES] = {
    [SW_EAREA] = N_("areas"),       [SW_EHOUSEHOLD] = N_("households"),
    [SW_EPERSON] = N_("persons"),   [SW_ECADRE] = N_("cadres"),
    [SW_ETEAM] = N_("teams"),       [SW_EASSIGNMENT] = N_("assignments"),
    [SW_EABSENCE] = N_("absences"),
};

/* ---- reasons to ask ----------------------------------------------------------------------- */

static bool loses_many(const struct sw_register_diff *d, enum sw_entity entity, uint32_t most,
                       uint32_t percent)
{
    const uint32_t *n = d->count[entity];
    uint64_t listed = (uint64_t)n[FINDING_SAME] + n[FINDING_CHANGED] + n[FINDING_GONE];

    return n[FINDING_GONE] > most || (uint64_t)n[FINDING_GONE] * 100 > listed * percent;
}

static uint32_t emptied_villages(const struct sw_register_diff *d)
{
    uint32_t n = 0;

    for (uint32_t a = 0; a < d->area.n; a++)
        n += d->area.at[a].gone > d->area.at[a].staying;
    return n;
}

/* Appends one line for each reason why a person should confirm the table. */
static void put_doubts(const struct sw_register_diff *d, struct sw_buf *out)
{
    const uint32_t *households = d->count[SW_EHOUSEHOLD];
    const uint32_t *persons = d->count[SW_EPERSON];

    if (loses_many(d, SW_EHOUSEHOLD, GONE_MAX, GONE_HOUSEHOLDS_PERCENT))
        sw_buf_printf(out, _("%u households would end; is this really the whole register?\n"),
                      households[FINDING_GONE]);
    else if (emptied_villages(d) > 0)
        sw_buf_printf(out, _("%u villages would lose most of their households\n"),
                      emptied_villages(d));
    if (loses_many(d, SW_EPERSON, 10 * GONE_MAX, GONE_PERSONS_PERCENT))
        sw_buf_printf(out, _("%u persons would stop counting as members\n"), persons[FINDING_GONE]);
    if (households[FINDING_OPEN_CASE] > 0)
        sw_buf_printf(out, _("%u of the households that would end have an open case\n"),
                      households[FINDING_OPEN_CASE]);
    if ((uint64_t)households[FINDING_UNLISTED] * 100 >
        (uint64_t)d->entries.count * GONE_PERSONS_PERCENT)
        sw_buf_printf(out, _("%u entries would end; is this really the whole list?\n"),
                      households[FINDING_UNLISTED]);
    if (d->unread > 0 &&
        d->gone_households.n + d->gone_persons.n + households[FINDING_UNLISTED] > 0)
        sw_buf_printf(out, _("%u rows could not be read, and may be among those that seem gone\n"),
                      d->unread);
    if (d->renamed > 0)
        sw_buf_printf(out,
                      _("%u registered phones are listed under another name; that person takes "
                        "over all posts and households of the phone's holder\n"),
                      d->renamed);
    for (size_t i = 0; i < SW_ENTITIES; i++) {
        if (d->overwritten[i] > CHANGED_MAX &&
            (uint64_t)d->overwritten[i] * 100 > (uint64_t)d->rows[i] * CHANGED_PERCENT)
            sw_buf_printf(out, _("%s: %u of %u rows replace values that are registered\n"),
                          _(entity_labels[i]), d->overwritten[i], d->rows[i]);
    }
}

bool sw_register_diff_is_suspicious(const struct sw_register_diff *d)
{
    struct sw_buf doubts = {0};
    bool any;

    put_doubts(d, &doubts);
    any = doubts.n > 0;
    sw_buf_free(&doubts);
    return any;
}

/* ---- JSON --------------------------------------------------------------------------------- */

#define EXAMPLE(FIELD, FIELD_IF)                                                                   \
    FIELD("entity", ENUM(sw_entity_type), sw_str(sw_entity_name(x->entity)), NULL)                 \
    FIELD("kind", CHOICE(finding_type), x->finding, NULL)                                          \
    FIELD("id", TEXT, x->id, NULL)                                                                 \
    FIELD_IF(x->line > 0, "line", INTEGER, x->line, NULL)                                          \
    FIELD_IF(x->detail.n > 0, "detail", TEXT, x->detail, NULL)

static const struct sw_result_type example_type = {"RegisterExample", SW_FIELDS(EXAMPLE)};

static void put_examples(const struct sw_result *out, const struct sw_register_diff *d)
{
    for (uint32_t i = 0; i < d->examples.n; i++) {
        const struct sw_diff_example *x = &d->examples.at[i];

        SW_PUT_OBJECT(out, EXAMPLE);
    }
}

static const struct sw_result_type counts_type = {.kind = SW_RESULT_MAP,
                                                  .element = SW_TYPE_INTEGER};

static void put_counts(struct sw_jw *w, const struct sw_register_diff *d)
{
    for (enum sw_entity i = 0; i < SW_ENTITIES; i++) {
        if (d->rows[i] == 0 && d->count[i][FINDING_ADDED_HERE] == 0)
            continue;
        sw_jw_map(w, sw_entity_name(i));
        for (size_t f = 0; f < FINDINGS; f++)
            sw_jw_member_int(w, finding_type.choices[f].name, d->count[i][f]);
        sw_jw_end(w);
    }
}

static void list_doubts(struct sw_jw *w, const struct sw_register_diff *d)
{
    struct sw_buf doubts = {0};
    struct sw_str line;

    put_doubts(d, &doubts);
    for (struct sw_str rest = sw_buf_view(&doubts); sw_str_split(&rest, '\n', &line) && line.n > 0;)
        sw_jw_str(w, line);
    sw_buf_free(&doubts);
}

#define DIFF(FIELD, FIELD_IF)                                                                      \
    FIELD("is_whole", BOOLEAN, d->is_whole, NULL)                                                  \
    FIELD("finding_counts", MAP(OBJECT(counts_type)), put_counts(w, d),                            \
          .description = "The counts by RegisterEntity and RegisterFinding.")                      \
    FIELD("other_type_count", INTEGER, d->outside, NULL)                                           \
    FIELD("doubts", LIST(TEXT), list_doubts(w, d), NULL)                                           \
    FIELD_IF(d->examples.n > 0, "example_rows", LIST(OBJECT(example_type)), put_examples(&out, d), \
             NULL)

const struct sw_result_type sw_register_diff_type = {"RegisterDiff", SW_FIELDS(DIFF)};

void sw_register_diff_put(const struct sw_register_diff *d, struct sw_jw *w)
{
    const struct sw_result out = {.w = w};

    SW_PUT_OBJECT(&out, DIFF);
}

/* ---- text --------------------------------------------------------------------------------- */

static void describe_examples(const struct sw_register_diff *d, enum sw_entity entity,
                              enum sw_finding finding, struct sw_buf *out)
{
    const struct sw_choice *words = &finding_type.choices[finding];
    uint32_t shown = 0;

    for (uint32_t i = 0; i < d->examples.n && shown < LINES_MAX; i++) {
        const struct sw_diff_example *x = &d->examples.at[i];

        if (x->entity != entity || x->finding != finding)
            continue;
        shown++;
        sw_buf_printf(out, "  %s, %s: %.*s", _(entity_labels[entity]),
                      sw_speaks_chinese() ? words->chinese : words->english, SW_STR_ARG(x->id));
        if (x->line > 0)
            sw_buf_printf(out, _(" (line %u)"), x->line);
        if (x->detail.n > 0)
            sw_buf_printf(out, "  %.*s", SW_STR_ARG(x->detail));
        sw_buf_char(out, '\n');
    }
    if (d->count[entity][finding] > shown)
        sw_buf_printf(out, _("  … and %u more\n"), d->count[entity][finding] - shown);
}

void sw_register_diff_describe(const struct sw_register_diff *d, bool examples, struct sw_buf *out)
{
    for (enum sw_entity i = 0; i < SW_ENTITIES; i++) {
        const uint32_t *n = d->count[i];

        if (d->rows[i] > 0 && !examples)
            sw_buf_printf(out, _("%s: %u added, %u changed, %u back, %u gone, %u unchanged\n"),
                          _(entity_labels[i]), n[FINDING_ADDED], n[FINDING_CHANGED],
                          n[FINDING_BACK], n[FINDING_GONE], n[FINDING_SAME]);
        /* In a first import everything is added, and examples of that would say nothing. */
        for (enum sw_finding f = n[FINDING_ADDED] == d->rows[i] ? FINDING_CHANGED : FINDING_ADDED;
             f < FINDINGS && examples; f++)
            describe_examples(d, i, f, out);
    }
    if (examples)
        return;
    if (d->lists.n > 0)
        sw_buf_printf(out,
                      _("the whole list has %u entries of registered households; %u others end\n"),
                      d->entries.count, d->count[SW_EHOUSEHOLD][FINDING_UNLISTED]);
    if (d->outside > 0)
        sw_buf_printf(out,
                      d->lists.n > 0
                          ? _("%u entries stay, because the list has none of their kind\n")
                          : _("%u households stay, because the table has none of their type\n"),
                      d->outside);
    if (d->count[SW_ECADRE][FINDING_OMITTED] > 0)
        sw_buf_printf(out,
                      _("%u staff are not in this table, but keep their posts, households and "
                        "logins; if they have left, hand their work over\n"),
                      d->count[SW_ECADRE][FINDING_OMITTED]);
    put_doubts(d, out);
}
