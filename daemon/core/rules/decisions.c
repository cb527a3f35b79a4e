/* decisions.c - checks the declarations of the streams in which the engine records its own
 * decisions.
 *
 * A stream in schema.yaml with `feed: engine` and one of these names receives an event when:
 *     alert.raised   a household's level rises            {level, score}
 *     alert.eased    a household's level falls            {level, score}
 *     case.cleared   a person closes its case             {outcome}
 *     family.named   a neighbour names it as needing help
 * No other source may send these events. They allow ordinary rules to express "came back within a
 * year" or "no better half a year after help began". */
#include "base/text/i18n.h"
#include "core/rules/rules_internal.h"

static const char *const decisions[DECISIONS] = {[ALERT_RAISED] = "alert.raised",
                                                 [ALERT_EASED] = "alert.eased",
                                                 [CASE_CLEARED] = "case.cleared",
                                                 [FAMILY_NAMED] = "family.named"};

/* The names of two event streams. When a person reports an assistance measure or a visit on a case,
 * the engine adds an event to the matching stream, so that rules can read it. */
#define MEASURE "measure.logged"
#define VISIT   "visit.done"

/* Returns the name of the enum field ("level" or "outcome") in the events with which the engine
 * records the decision `what`, an enum sw_decision. Returns "" if those events have no such
 * field. */
static const char *word_of(size_t what)
{
    return what == CASE_CLEARED ? "outcome" : what == FAMILY_NAMED ? "" : "level";
}

static void check_word(const struct sw_ruleset *rs, size_t what, const struct sw_stream *st,
                       struct sw_diag *diag)
{
    const struct sw_field *f = sw_stream_field(st, sw_str(word_of(what)), NULL);

    if (f == NULL)
        return;
    if (f->type != SW_FENUM)
        sw_diag_add(diag, SW_ERROR, st->at, _("%.*s: the field %s must be an enum"),
                    SW_STR_ARG(st->name), word_of(what));
    for (size_t l = 0; f->type == SW_FENUM && what != CASE_CLEARED && l <= rs->n_levels; l++) {
        if ((l > 0 || what == ALERT_EASED) && sw_enum_find(f->of, rs->level[l].name) < 0)
            sw_diag_add(diag, SW_ERROR, st->at, _("%.*s: the enum of level lacks %.*s"),
                        SW_STR_ARG(st->name), SW_STR_ARG(rs->level[l].name));
    }
}

static void check_fields(const struct sw_ruleset *rs, size_t what, const struct sw_stream *st,
                         struct sw_diag *diag)
{
    check_word(rs, what, st, diag);
    for (uint32_t i = 0; i < st->n_fields; i++) {
        const struct sw_field *f = &st->fields[i];
        bool score = what <= ALERT_EASED && sw_str_is(f->name, "score") && f->type == SW_FNUMBER;

        if (!score && !sw_str_is(f->name, word_of(what)))
            sw_diag_add(diag, SW_ERROR, st->at,
                        what == CASE_CLEARED ? _("%.*s has the field outcome alone, not %.*s")
                        : what == FAMILY_NAMED
                            ? _("%.*s has no fields, not even %.*s")
                            : _("%.*s has the fields level (an enum) and score (a "
                                "number) alone, not %.*s"),
                        SW_STR_ARG(st->name), SW_STR_ARG(f->name));
    }
}

void sw_check_decisions(struct sw_ruleset *rs, struct sw_diag *diag)
{
    for (size_t s = 1; s < rs->schema->n_streams; s++) {
        const struct sw_stream *st = &rs->schema->streams[s];
        size_t what = 0;

        if (sw_str_is(st->name, MEASURE) && st->scope == SW_HOUSEHOLD)
            rs->measure = st->id;
        if (sw_str_is(st->name, VISIT) && st->scope == SW_HOUSEHOLD)
            rs->visit = st->id;
        if (sw_str_is(st->name, "benefit.referral") && st->scope == SW_HOUSEHOLD)
            rs->referral = st->id;
        if (sw_str_is(st->name, "list.whole") && st->scope != SW_HOUSEHOLD)
            rs->whole_list = st->id;
        if (!st->of_engine)
            continue;
        while (what < DECISIONS && !sw_str_is(st->name, decisions[what]))
            what++;
        if (what == DECISIONS) {
            sw_diag_add(diag, SW_ERROR, st->at,
                        _("feed: engine is for alert.raised, alert.eased, case.cleared and "
                          "family.named, not for %.*s"),
                        SW_STR_ARG(st->name));
            continue;
        }
        rs->decision[what] = st->id;
        check_fields(rs, what, st, diag);
    }
}
