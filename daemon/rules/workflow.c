/* workflow.c - cases.yaml to the table of a case's life, and what it says of time.
 *
 * One row may name several states and events. `any` is every state that is no end; a row that names
 * a state goes before one for any. A pair without a row is refused. A table is taken when no case
 * can be caught in it: every state leads to an end, none ends without an outcome and, where people
 * end it, a reason. */
#include "workflow.h"
#include <shouwang/base/i18n.h>
#include <shouwang/rules/steps.h>

#define CONFIRMING "confirming"

static const char *const shipped[] = {
/* its lines */
#include "cases.inc"
};

const char *sw_case_event_name(enum sw_case_event event)
{
    return sw_life_events[event];
}

const char *sw_case_event_label(enum sw_case_event event)
{
    return sw_step_kinds[event].chinese;
}

const char *sw_life_role_label(enum sw_life_role role)
{
    return sw_life_role_labels[role];
}

/* ---- names -------------------------------------------------------------------------------- */

uint8_t sw_life_state(const struct sw_life *l, struct sw_str name)
{
    uint8_t i = 0;

    while (i < l->n_states && !sw_str_eq(l->state[i].name, name))
        i++;
    return i < l->n_states ? i : LIFE_REFUSED;
}

/* LIFE_REFUSED: there is none, and it was told. */
static uint8_t state_named(const struct sw_ruleset *rs, const struct sw_yaml *y,
                           struct sw_diag *diag)
{
    const struct sw_life *l = rs->workflow;
    struct sw_str known[LIFE_STATES];
    struct sw_str near;
    uint8_t state = sw_life_state(l, y->text);

    if (state != LIFE_REFUSED)
        return state;
    for (size_t i = 0; i < l->n_states; i++)
        known[i] = l->state[i].name;
    near = sw_str_nearest(y->text, known, l->n_states);
    if (near.n > 0)
        sw_diag_add(diag, SW_ERROR, y->at, _("no state %.*s; did you mean %.*s?"),
                    SW_STR_ARG(y->text), SW_STR_ARG(near));
    else
        sw_diag_add(diag, SW_ERROR, y->at, _("no state %.*s"), SW_STR_ARG(y->text));
    return LIFE_REFUSED;
}

uint8_t sw_life_outcome(const struct sw_life *l, struct sw_str name)
{
    uint8_t i = 0;

    while (i < l->n_outcomes && !sw_str_eq(l->outcome[i].name, name))
        i++;
    return i < l->n_outcomes ? i : LIFE_OUTCOMES;
}

uint8_t sw_life_event(struct sw_str name)
{
    uint8_t i = 0;

    while (i < CASE_EVENTS && !sw_str_is(name, sw_life_events[i]))
        i++;
    return i;
}

uint8_t sw_life_digit(const struct sw_life *l, uint8_t event)
{
    uint8_t digit = 0;

    while (digit < SW_COUNTOF(l->answer) && l->answer[digit] != event)
        digit++;
    return digit;
}

uint32_t sw_life_measure(const struct sw_life *l, struct sw_str name_or_label)
{
    for (uint32_t i = 0; i < l->n_measures; i++) {
        if (sw_str_eq(l->measure[i].name, name_or_label) ||
            sw_str_eq(l->measure[i].label, name_or_label))
            return i;
    }
    return SW_NONE;
}

/* ---- states ------------------------------------------------------------------------------- */

static void load_times(struct sw_ruleset *rs, const struct sw_yaml *map, struct sw_life_state *s,
                       struct sw_diag *diag)
{
    const struct sw_yaml *levels = sw_yaml_get(map, "levels");
    struct sw_term usual = {0};

    if (!sw_keys_read(&sw_life_deadline_keys, map, &usual, diag))
        return;
    s->clock = CLOCK_COUNTED;
    for (size_t l = 0; l <= LEVELS_MAX; l++)
        s->time[l] = usual;
    for (const struct sw_yaml *y = levels == NULL ? NULL : levels->first; y != NULL; y = y->next) {
        struct sw_term time = {0};
        uint32_t level = sw_level_named(rs, y->key, y->key_at, diag);

        if (sw_keys_read(&sw_life_time_keys, y, &time, diag) && level > 0)
            s->time[level] = time;
    }
}

static void load_states(struct sw_ruleset *rs, const struct sw_yaml *map, struct sw_diag *diag)
{
    for (const struct sw_yaml *y = map->first; y != NULL; y = y->next) {
        const struct sw_yaml *deadline = sw_yaml_get(y, "deadline");
        struct sw_life_state *s = &rs->workflow->state[rs->workflow->n_states];

        if (rs->workflow->n_states == LIFE_FILED_STATES) {
            sw_diag_add(diag, SW_ERROR, y->key_at, _("more than %d states"), LIFE_FILED_STATES);
            return;
        }
        if (sw_str_is(y->key, CONFIRMING))
            sw_diag_add(diag, SW_ERROR, y->key_at,
                        _("the state %s is built in: give this state another name"), CONFIRMING);
        *s = (struct sw_life_state){.name = y->key};
        rs->workflow->n_states++;
        sw_keys_read(&sw_life_state_keys, y, s, diag);
        if (deadline != NULL && deadline->kind == SW_YMAP)
            load_times(rs, deadline, s, diag);
    }
}

static void load_outcomes(struct sw_ruleset *rs, const struct sw_yaml *map, struct sw_diag *diag)
{
    struct sw_life *l = rs->workflow;

    l->outcome[l->n_outcomes++].name = SW_STR("");
    for (const struct sw_yaml *y = map->first; y != NULL; y = y->next) {
        if (l->n_outcomes == LIFE_OUTCOMES) {
            sw_diag_add(diag, SW_ERROR, y->key_at, _("more than %d outcomes"), LIFE_OUTCOMES - 1);
            return;
        }
        l->outcome[l->n_outcomes].name = y->key;
        l->outcome[l->n_outcomes++].label = y->text;
    }
}

static void load_answers(struct sw_ruleset *rs, const struct sw_yaml *map, struct sw_diag *diag)
{
    for (const struct sw_yaml *y = map->first; y != NULL; y = y->next) {
        uint8_t event = sw_life_event(y->text);

        if (y->key.n != 1 || y->key.p[0] < '0' || y->key.p[0] > '9')
            sw_diag_add(diag, SW_ERROR, y->key_at, _("%.*s: an answer is one digit"),
                        SW_STR_ARG(y->key));
        else if (event >= ON_BY_ENGINE)
            sw_diag_add(diag, SW_ERROR, y->at, _("%.*s comes from the engine, not from people"),
                        SW_STR_ARG(y->text));
        else
            rs->workflow->answer[y->key.p[0] - '0'] = event;
    }
}

/* The one in which people are asked: its time passes, and asks the next. */
static void find_asking(struct sw_ruleset *rs, const struct sw_yaml *states, struct sw_diag *diag)
{
    struct sw_life *l = rs->workflow;
    uint8_t s = 0;

    for (const struct sw_yaml *y = states->first; y != NULL && s < l->n_states; y = y->next, s++) {
        if (!l->state[s].votes)
            continue;
        if (l->asking != LIFE_REFUSED || l->move[s][ON_DUE].action != DO_ASK_NEXT ||
            l->move[s][ON_NEEDS_HELP].next == LIFE_REFUSED ||
            l->move[s][ON_NOT_TRUE].next == LIFE_REFUSED || l->state[s].clock != CLOCK_COUNTED)
            sw_diag_add(diag, SW_ERROR, y->key_at,
                        _("voices: one state alone has it, with a deadline of days or hours, and "
                          "moves for needs_help, not_true and, with action: ask_next, due"));
        l->asking = s;
    }
}

/* ---- what hangs on the states ------------------------------------------------------------- */

static void load_reasons(struct sw_ruleset *rs, const struct sw_yaml *map, struct sw_diag *diag)
{
    for (const struct sw_yaml *y = map == NULL ? NULL : map->first; y != NULL; y = y->next) {
        if (y->key.n != 1 || y->key.p[0] < '1' || y->key.p[0] > '9')
            sw_diag_add(diag, SW_ERROR, y->key_at, _("%.*s: a reason is a digit from 1 to 9"),
                        SW_STR_ARG(y->key));
        else
            rs->workflow->reason[y->key.p[0] - '0'] = y->text;
    }
}

/* Of words in a reply: LIFE_MEANINGS for a key that is none. */
static uint8_t meaning_named(struct sw_str name)
{
    uint8_t event = sw_life_event(name);
    uint8_t i = CASE_EVENTS;

    if (event < ON_BY_ENGINE)
        return event;
    while (i < LIFE_MEANINGS && !sw_str_is(name, sw_life_meanings[i - CASE_EVENTS]))
        i++;
    return i;
}

static size_t words_in(const struct sw_yaml *map)
{
    size_t n = 0;

    for (const struct sw_yaml *y = map->first; y != NULL; y = y->next) {
        for (const struct sw_yaml *w = y->first; w != NULL; w = w->next)
            n++;
    }
    return n;
}

/* How long the one at the end is, 0: there is none. */
static size_t question_mark(struct sw_str word)
{
    static const char *const marks[] = {"？", "?"};

    for (size_t i = 0; i < SW_COUNTOF(marks); i++) {
        size_t n = strlen(marks[i]);

        if (word.n > n && memcmp(word.p + word.n - n, marks[i], n) == 0)
            return n;
    }
    return 0;
}

static void load_words(struct sw_ruleset *rs, const struct sw_yaml *map, struct sw_diag *diag)
{
    struct sw_life *l = rs->workflow;

    l->word = sw_arena_alloc(&rs->arena, (words_in(map) + LIFE_REASONS) * sizeof(*l->word));
    for (size_t i = 1; i < LIFE_REASONS; i++) {
        if (l->reason[i].n > 0)
            l->word[l->n_words++] =
                (struct sw_life_word){l->reason[i], ON_NOT_TRUE, (uint8_t)i, false};
    }
    for (const struct sw_yaml *y = map->first; y != NULL; y = y->next) {
        uint8_t means = meaning_named(y->key);

        if (means == LIFE_MEANINGS)
            sw_diag_add(diag, SW_ERROR, y->key_at, _("%.*s is no answer that people give"),
                        SW_STR_ARG(y->key));
        for (const struct sw_yaml *w = y->first; w != NULL; w = w->next) {
            struct sw_str text = w->text;
            size_t mark = question_mark(text);

            text.n -= mark;
            l->word[l->n_words++] = (struct sw_life_word){text, means, 0, mark > 0};
        }
    }
}

static void load_checks(struct sw_ruleset *rs, const struct sw_yaml *list, struct sw_diag *diag)
{
    struct sw_life *l = rs->workflow;

    for (const struct sw_yaml *y = list == NULL ? NULL : list->first; y != NULL; y = y->next) {
        struct sw_str digits = y->text;
        int64_t days = 0;

        if (digits.n > 0 && digits.p[digits.n - 1] == 'd')
            digits.n--;
        sw_str_int(digits, &days);
        if (days < 1 || (l->n_checks > 0 && days <= l->check[l->n_checks - 1]))
            sw_diag_add(diag, SW_ERROR, y->at, _("re-checks come one after another"));
        l->check[l->n_checks++] = (int32_t)days;
    }
}

static void load_measure(struct sw_ruleset *rs, const struct sw_yaml *y, struct sw_diag *diag)
{
    struct sw_life_measure *m = &rs->workflow->measure[rs->workflow->n_measures++];
    const struct sw_yaml *of = sw_yaml_get(y, "for");

    if (!sw_keys_read(&sw_life_measure_keys, y, m, diag))
        return;
    m->name = y->key;
    m->categories = of == NULL ? UINT64_MAX : 0;
    for (const struct sw_yaml *c = of == NULL ? NULL : of->first; c != NULL; c = c->next) {
        size_t i = 0;

        while (i < rs->n_categories && !sw_str_eq(rs->category[i].name, c->text))
            i++;
        if (i < rs->n_categories)
            m->categories |= UINT64_C(1) << i;
        else
            sw_diag_add(diag, SW_ERROR, c->at, _("no category %.*s"), SW_STR_ARG(c->text));
    }
}

static void load_measures(struct sw_ruleset *rs, const struct sw_yaml *map, struct sw_diag *diag)
{
    for (const struct sw_yaml *y = map == NULL ? NULL : map->first; y != NULL; y = y->next) {
        if (rs->workflow->n_measures == LIFE_MEASURES) {
            sw_diag_add(diag, SW_ERROR, y->key_at, _("more than %d measures"), LIFE_MEASURES);
            return;
        }
        load_measure(rs, y, diag);
    }
}

/* ---- moves -------------------------------------------------------------------------------- */

/* People end a case with a reason, with the last of the re-checks that they passed, or (`asked`)
 * with what several of them said. */
static void check_reason(struct sw_ruleset *rs, uint8_t event, const struct sw_life_move *m,
                         bool asked, struct sw_diag *diag)
{
    if (event < ON_BY_ENGINE && rs->workflow->state[m->next].end && !m->reason && !asked)
        sw_diag_add(diag, SW_ERROR, m->at, _("no case ends without a reason: say reason: true"));
}

static void put_move(struct sw_ruleset *rs, uint8_t state, uint8_t event,
                     const struct sw_life_move *m, bool any, struct sw_diag *diag)
{
    struct sw_life_move *to = &rs->workflow->move[state][event];

    if (to->next == LIFE_REFUSED) {
        *to = *m;
        if (m->next == LIFE_REFUSED)
            to->next = state;
        check_reason(rs, event, to, rs->workflow->state[state].votes, diag);
    } else if (!any)
        sw_diag_add(diag, SW_ERROR, m->at, _("%s in the state %.*s: line %u says it already"),
                    sw_life_events[event], SW_STR_ARG(rs->workflow->state[state].name),
                    to->at.line);
}

/* A key may hold one word or a list of them: the first, and whatever follows `one`. */
static const struct sw_yaml *first_of(const struct sw_yaml *words)
{
    return words->kind == SW_YLIST ? words->first : words;
}

static const struct sw_yaml *after(const struct sw_yaml *words, const struct sw_yaml *one)
{
    return words->kind == SW_YLIST ? one->next : NULL;
}

/* `y`: the row, `any`: for every state. */
static void put_events(struct sw_ruleset *rs, uint8_t state, const struct sw_yaml *y,
                       const struct sw_life_move *m, bool any, struct sw_diag *diag)
{
    const struct sw_yaml *events = sw_yaml_get(y, "event");

    for (const struct sw_yaml *v = first_of(events); v != NULL; v = after(events, v))
        put_move(rs, state, sw_life_event(v->text), m, any, diag);
}

static void load_persons(struct sw_life_move *m, const struct sw_yaml *list)
{
    for (const struct sw_yaml *y = list == NULL ? NULL : list->first; y != NULL; y = y->next) {
        for (int role = ROLE_CADRE; role <= ROLE_COUNTY; role++) {
            if (sw_str_is(y->text, sw_life_roles[role]))
                m->by |= (uint8_t)SW_IS(role);
        }
    }
}

static void check_outcome(const struct sw_ruleset *rs, const struct sw_life_move *m,
                          struct sw_diag *diag)
{
    bool ends = (m->next != LIFE_REFUSED && rs->workflow->state[m->next].end) ||
                (m->last != LIFE_REFUSED && rs->workflow->state[m->last].end);

    if (ends && (m->outcome == 0 || m->outcome == LIFE_OUTCOMES))
        sw_diag_add(diag, SW_ERROR, m->at, _("no case ends without an outcome: name one"));
    if ((m->last != LIFE_REFUSED) != (m->action == DO_NEXT_CHECK || m->action == DO_ASK_NEXT))
        sw_diag_add(diag, SW_ERROR, m->at,
                    _("last goes together with action: next_check or ask_next"));
}

/* What the row's words name. False: something is not there. `next: same` is LIFE_REFUSED until its
 * state is known. */
static bool find_names(const struct sw_ruleset *rs, const struct sw_yaml *y, struct sw_life_move *m,
                       struct sw_diag *diag)
{
    const struct sw_yaml *next = sw_yaml_get(y, "next");
    const struct sw_yaml *last = sw_yaml_get(y, "last");
    const struct sw_yaml *outcome = sw_yaml_get(y, "outcome");

    load_persons(m, sw_yaml_get(y, "by"));
    if (!sw_str_is(next->text, "same") && (m->next = state_named(rs, next, diag)) == LIFE_REFUSED)
        return false;
    if (last != NULL && (m->last = state_named(rs, last, diag)) == LIFE_REFUSED)
        return false;
    if (outcome != NULL && sw_str_is(outcome->text, "none")) {
        m->outcome = 0;
    } else if (outcome != NULL) {
        m->outcome = sw_life_outcome(rs->workflow, outcome->text);
        if (m->outcome == LIFE_OUTCOMES) {
            sw_diag_add(diag, SW_ERROR, outcome->at, _("no outcome %.*s"),
                        SW_STR_ARG(outcome->text));
            return false;
        }
    }
    check_outcome(rs, m, diag);
    return true;
}

/* First the rows that name states, then those for any. */
static void load_move(struct sw_ruleset *rs, const struct sw_yaml *y, bool any,
                      struct sw_diag *diag)
{
    const struct sw_yaml *states = sw_yaml_get(y, "state");
    struct sw_diag silent = {0};
    struct sw_life_move m = {
        .at = y->at, .next = LIFE_REFUSED, .last = LIFE_REFUSED, .outcome = LIFE_OUTCOMES};
    bool good = sw_keys_read(&sw_life_move_keys, y, &m, any ? &silent : diag);

    sw_diag_free(&silent);
    if (!good || sw_str_is(states->text, "any") != any || !find_names(rs, y, &m, diag))
        return;
    for (size_t s = 0; s < rs->workflow->n_states && any; s++) {
        if (!rs->workflow->state[s].end)
            put_events(rs, (uint8_t)s, y, &m, true, diag);
    }
    for (const struct sw_yaml *s = any ? NULL : first_of(states); s != NULL; s = after(states, s)) {
        uint8_t state = state_named(rs, s, diag);

        if (state != LIFE_REFUSED)
            put_events(rs, state, y, &m, false, diag);
    }
}

static void load_moves(struct sw_ruleset *rs, const struct sw_yaml *list, struct sw_diag *diag)
{
    for (size_t s = 0; s < LIFE_STATES; s++) {
        for (size_t v = 0; v < CASE_EVENTS; v++)
            rs->workflow->move[s][v].next = LIFE_REFUSED;
    }
    for (int any = 0; any <= 1; any++) {
        for (const struct sw_yaml *y = list->first; y != NULL; y = y->next)
            load_move(rs, y, any == 1, diag);
    }
}

/* Tables from before there was such an event end where they discard. */
static void add_withdrawn(struct sw_life *l)
{
    const struct sw_life_move *discard = &l->move[l->start][ON_DISCARDED];
    bool is_told = discard->next == LIFE_REFUSED;

    for (size_t s = 0; s < l->n_states; s++)
        is_told = is_told || l->move[s][ON_WITHDRAWN].next != LIFE_REFUSED;
    for (size_t s = 0; s < l->n_states && !is_told; s++) {
        if (l->state[s].waits && !l->state[s].asks)
            l->move[s][ON_WITHDRAWN] = *discard;
    }
}

/* Returns the first move by which a visitor's "not true" ends a case, or NULL. */
static const struct sw_life_move *find_denial(const struct sw_life *l)
{
    for (size_t i = 0; i < l->n_states; i++) {
        size_t s = (l->start + i) % l->n_states;
        const struct sw_life_move *m = &l->move[s][ON_NOT_TRUE];

        if (s != l->asking && m->next != LIFE_REFUSED &&
            (l->state[m->next].end || l->state[m->next].cleared))
            return m;
    }
    return NULL;
}

/* Adds the state in which a "not true" waits for a second person. It is built in, so that it also
 * protects a county that keeps an older cases.yaml. Findings lead where they do from `start`. */
static void add_confirming(struct sw_ruleset *rs)
{
    static const enum sw_case_event as_at_start[] = {
        ON_NEEDS_HELP, ON_HELPED, ON_GREEN, ON_APPLIED, ON_MERGED, ON_WITHDRAWN, ON_PAST, ON_OVER};
    struct sw_life *l = rs->workflow;
    const struct sw_life_move *denial = find_denial(l);
    const uint8_t s = (uint8_t)l->n_states;
    const struct sw_life_move stay = {.next = s, .last = LIFE_REFUSED, .outcome = LIFE_OUTCOMES};

    if (denial == NULL)
        return;
    l->confirming = s;
    l->state[l->n_states++] = (struct sw_life_state){
        .name = SW_STR(CONFIRMING),
        .label = SW_STR("不属实待复核"),
        .reply = sw_arena_printf(&rs->arena, "属实回%u,不实回%u加原因",
                                 sw_life_digit(l, ON_NEEDS_HELP), sw_life_digit(l, ON_NOT_TRUE)),
        .clock = CLOCK_COUNTED,
        .role = ROLE_OTHER,
        .waits = true,
        .asks = true};
    for (size_t level = 0; level <= LEVELS_MAX; level++)
        l->state[s].time[level] =
            level == rs->n_levels ? (struct sw_term){.hours = 24} : (struct sw_term){.days = 5};
    for (size_t i = 0; i < SW_COUNTOF(as_at_start); i++)
        l->move[s][as_at_start[i]] = l->move[l->start][as_at_start[i]];
    l->move[s][ON_ACKNOWLEDGED] = l->move[s][ON_UNREACHED] = l->move[s][ON_PASSED_UP] = stay;
    l->move[s][ON_PASSED_UP].action = DO_HAND_UP;
    l->move[s][ON_NOT_TRUE] = *denial;
    l->move[s][ON_NOT_TRUE].other = true;
}

/* ---- who is registered --------------------------------------------------------------------- */

static void load_kinds(struct sw_ruleset *rs, const struct sw_yaml *map, struct sw_diag *diag)
{
    const struct sw_field *f =
        sw_stream_field(&rs->schema->streams[SW_FACTS], SW_STR("kind"), NULL);
    struct sw_life *l = rs->workflow;

    for (const struct sw_yaml *y = map == NULL ? NULL : map->first; y != NULL; y = y->next) {
        if (f == NULL || f->type != SW_FENUM || sw_enum_find(f->of, y->key) < 0 ||
            sw_enum_find(f->of, y->text) < 0 || l->n_kinds == LIFE_KINDS)
            sw_diag_add(diag, SW_ERROR, y->key_at,
                        _("%.*s and %.*s must be kinds of households in schema.yaml, at most %d"),
                        SW_STR_ARG(y->key), SW_STR_ARG(y->text), LIFE_KINDS);
        else
            l->kind[l->n_kinds++] = (struct sw_life_kind){y->key, y->text};
    }
}

/* ---- all of it ---------------------------------------------------------------------------- */

static const struct sw_yaml *parse_shipped(struct sw_ruleset *rs, struct sw_diag *diag)
{
    struct sw_buf text = {0};
    const struct sw_yaml *root;

    for (size_t i = 0; i < SW_COUNTOF(shipped); i++)
        sw_buf_str(&text, sw_str(shipped[i]));
    root = sw_yaml_parse(&rs->arena, SW_STR("cases.yaml"), sw_buf_view(&text), diag);
    sw_buf_free(&text);
    return root;
}

static void load(struct sw_ruleset *rs, const struct sw_yaml *root, struct sw_diag *diag)
{
    const struct sw_yaml *start = sw_yaml_get(root, "start");
    const struct sw_yaml *words = sw_yaml_get(root, "words");
    struct sw_life *l = rs->workflow;
    size_t errors = diag->errors;

    memset(l->answer, CASE_EVENTS, sizeof(l->answer));
    if (!sw_keys_read(&sw_cases_keys, root, l, diag))
        return;
    load_states(rs, sw_yaml_get(root, "states"), diag);
    load_outcomes(rs, sw_yaml_get(root, "outcomes"), diag);
    load_answers(rs, sw_yaml_get(root, "answers"), diag);
    load_reasons(rs, sw_yaml_get(root, "reasons"), diag);
    load_words(rs, words != NULL ? words : sw_yaml_get(parse_shipped(rs, diag), "words"), diag);
    load_checks(rs, sw_yaml_get(root, "rechecks"), diag);
    load_measures(rs, sw_yaml_get(root, "measures"), diag);
    load_kinds(rs, sw_yaml_get(root, "kinds"), diag);
    load_moves(rs, sw_yaml_get(root, "moves"), diag);
    l->start = state_named(rs, start, diag);
    l->asking = l->confirming = LIFE_REFUSED;
    find_asking(rs, sw_yaml_get(root, "states"), diag);
    if (diag->errors > errors)
        return;
    if (l->state[l->start].end)
        sw_diag_add(diag, SW_ERROR, start->at, _("no case begins at an end"));
    if (l->asking != LIFE_REFUSED && l->start == l->asking) /* nor is each rule one with `ask` */
        sw_diag_add(diag, SW_ERROR, start->at,
                    _("start says where an alert begins; rules with ask begin where voices is"));
    sw_life_check(l, sw_yaml_get(root, "states"), diag);
    add_withdrawn(l);
}

void sw_load_life(struct sw_ruleset *rs, const struct sw_yaml *root, struct sw_diag *diag)
{
    struct sw_diag silent = {0}; /* a county's levels and categories may have other names */
    size_t errors = diag->errors;

    rs->workflow = SW_ARENA_NEW(&rs->arena, struct sw_life);
    load(rs, root == NULL ? parse_shipped(rs, diag) : root, root == NULL ? &silent : diag);
    sw_diag_free(&silent);
    if (diag->errors == errors)
        add_confirming(rs);
}
