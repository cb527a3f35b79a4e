/* confirmations.c - counts the confirmations that an ordinary month asks of each role.
 *
 *     confirmations FOLDER    FOLDER has a year of a county from tests/data/county, until LAST_DAY
 *
 * The scenario player runs the real service with the shipped rules on a fake clock. What people do
 * is invented: see print_assumptions(). */
#include "../../simulation/simulation.h"
#include "base/file.h"
#include "core/engine/review.h"
#include <shouwang/base/date.h>
#include <shouwang/model/calendar.h>

#define FIRST_DAY "2025-11-21"
#define LAST_DAY  "2026-11-20"
#define CLERK     "as account/X1 "

enum { LIVE_DAYS = 120, COUNTED_DAYS = 30, TOPICS_MAX = 64 };
/* How often these happen in a month of 22 working days among 20 000 households. */
enum { CORRECTIONS = 400, REASSIGNMENTS = 40, LEAVES = 40, NEW_PHONES = 12, DEPARTURES = 20 };
/* The rows of the mistaken file, for the same size. */
enum { MISTAKEN_ROWS = 60 };

enum office { CADRE, TEAM, TOWNSHIP, COUNTY, POSTS };

struct month {
    struct play play;
    const struct sw_engine *e;
    struct tap_random random;
    struct sw_arena arena; /* for one day */
    const char *folder;
    struct sw_str history; /* the events that their departments have yet to record */
    struct sw_intern sources;
    SW_ROWS(struct sw_buf) files; /* for each source, the events that wait for the next upload */
    bool is_counting;
    unsigned working_days, uploads, acts, refused;
    struct sw_intern topics;
    unsigned asked[TOPICS_MAX][POSTS];
    struct load {
        enum office post;
        unsigned confirmations, steps;
    } * load; /* for each cadre */
};

#define TEXT(m, ...) sw_arena_printf(&(m)->arena, __VA_ARGS__).p

static void play(struct month *m, const char *text)
{
    char *line = sw_strdup(text);

    m->play.ack_text[0] = '\0';
    if (!play_call_line(&m->play, line))
        run_line(&m->play, line);
    if (m->is_counting && strstr(text, " by=") != NULL) {
        bool is_refused = m->play.ack.kind == SW_ACK_REFUSED || m->play.ack_text[0] != '\0';

        m->acts++;
        m->refused += is_refused;
        if (is_refused && getenv("REFUSALS") != NULL)
            note("%s: %s", text, m->play.ack_text);
    }
    free(line);
}

static uint32_t below(struct month *m, uint32_t n)
{
    return tap_below(&m->random, n);
}

static bool percent(struct month *m, uint32_t chance)
{
    return below(m, 100) < chance;
}

static const char *date_in(struct month *m, int days)
{
    char text[SW_DATE_SIZE];

    return TEXT(m, "%s", sw_date_format(m->e->today + days, text));
}

static const char *cadre_id(struct month *m, uint32_t cadre)
{
    return sw_arena_str(&m->arena, sw_intern_text(&m->e->registry.cadre_id, cadre)).p;
}

static const char *household_id(struct month *m, uint32_t household)
{
    return sw_arena_str(&m->arena, sw_intern_text(&m->e->registry.household_id, household)).p;
}

static void read_file(struct month *m, const char *name, struct sw_buf *out)
{
    struct sw_err err;

    if (sw_file_read(TEXT(m, "%s/%s", m->folder, name), SIZE_MAX / 2, out, &err) != SW_OK)
        bail(&m->play, err.text);
}

static void end_batch(struct month *m)
{
    m->play.in_batch = false;
    sw_service_flush(m->play.service);
    while (sw_service_pass_time(m->play.service)) {}
}

/* ---- the register ------------------------------------------------------------------------- */

static void load_table(struct month *m, const char *entity)
{
    struct sw_buf text = {0};
    struct sw_str rest, headings, row;

    read_file(m, TEXT(m, "%ss.csv", entity), &text);
    rest = sw_str_trim(sw_buf_view(&text));
    sw_str_split(&rest, '\n', &headings);
    m->play.in_batch = true;
    while (sw_str_split(&rest, '\n', &row)) {
        struct sw_str names = headings, name, cell;
        const char *line = NULL;

        while (sw_str_split(&names, ',', &name) && sw_str_split(&row, ',', &cell)) {
            if (line == NULL)
                line = TEXT(m, "event registry.%s %s/%.*s", entity, entity, SW_STR_ARG(cell));
            else if (cell.n > 0)
                line = TEXT(m, "%s %.*s=%.*s", line, SW_STR_ARG(name), SW_STR_ARG(cell));
        }
        play(m, line);
        sw_arena_reset(&m->arena);
    }
    end_batch(m);
    sw_buf_free(&text);
}

static void add_officer(struct month *m, const char *id, uint32_t area, const char *role)
{
    play(m, TEXT(m, "cadre %s name=干部 phone=138001%05u", id, m->e->registry.cadre_id.count));
    play(m, TEXT(m, "team %s name=专班 leader=%s %s", id, id, role));
    play(m, TEXT(m, "assignment %s area=%.*s team=%s", id,
                 SW_STR_ARG(sw_area_code(&m->e->registry, area)), id));
}

static enum office post_in(const struct sw_registry *r, uint32_t area)
{
    uint32_t parent = r->area[area].parent;

    return parent == SW_NONE ? COUNTY : r->area[parent].parent == SW_NONE ? TOWNSHIP : TEAM;
}

static void load_register(struct month *m)
{
    static const char *const entities[] = {"area",      "cadre",  "team",
                                           "household", "person", "assignment"};
    const struct sw_registry *r = &m->e->registry;

    for (size_t i = 0; i < SW_COUNTOF(entities); i++)
        load_table(m, entities[i]);
    for (uint32_t area = 0; area < sw_area_count(m->e); area++) {
        for (int i = 1; i <= 2; i++) {
            if (post_in(r, area) == COUNTY)
                add_officer(m, TEXT(m, "X%d", i), area, "");
            else if (post_in(r, area) == TEAM)
                add_officer(m, TEXT(m, "I%d-%u", i, area), area, "role=village");
            else if (i == 1)
                add_officer(m, TEXT(m, "Z%u", area), area, "");
        }
    }
    /* Leave space for the cadres who join during the year. */
    m->load = sw_calloc(2 * (size_t)r->cadre_id.count, sizeof(*m->load));
}

static void note_posts(struct month *m)
{
    const struct sw_registry *r = &m->e->registry;

    for (const struct sw_assignment *a = r->assignment; a < r->assignment + r->assignments; a++) {
        if (a->of_area && r->team[a->who].leader != SW_NONE)
            m->load[r->team[a->who].leader].post = post_in(r, a->subject);
    }
}

/* ---- the departments' files --------------------------------------------------------------- */

/* Sorts the events that were recorded before today into the files of their sources. */
static void collect_events(struct month *m)
{
    const char *today = date_in(m, 0);
    struct sw_str rest = m->history, line;

    for (; rest.n > 0 && sw_str_split(&rest, '\n', &line); m->history = rest) {
        struct sw_json *event;
        uint32_t source;

        if (sw_json_parse(&m->arena, line, &event, NULL) != SW_OK)
            continue;
        if (strcmp(sw_arena_str(&m->arena, sw_json_text(event, "recordedtime")).p, today) > 0)
            break;
        /* The townships' records of visits come in one file. */
        source = sw_intern_add(&m->sources, sw_str_has(line, "/zoufang")
                                                ? SW_STR("zoufang")
                                                : sw_json_text(event, "source"));
        if (source == m->files.n)
            *SW_ADD(m->files) = (struct sw_buf){0};
        sw_buf_printf(&m->files.at[source], "%.*s\n", SW_STR_ARG(line));
    }
}

static void upload_files(struct month *m)
{
    struct sw_buf marked = {0};

    collect_events(m);
    for (uint32_t i = 0; i < m->files.n; i++) {
        struct sw_str rest = sw_buf_view(&m->files.at[i]), line;
        char id[SW_MATCH_SIZE];

        if (rest.n == 0 ||
            (sw_str_has(rest, "\"registry.") && sw_monday(m->e->today) != m->e->today))
            continue;
        sw_import_id(rest, id);
        m->play.author = m->e->ctx.setup ? SW_STR("") : SW_STR("account/X1");
        m->play.in_batch = true;
        while (rest.n > 0 && sw_str_split(&rest, '\n', &line))
            offer(&m->play, SW_IN_EVENT, sw_import_mark(line, id, &marked));
        m->play.author = SW_STR("");
        end_batch(m);
        m->uploads += m->is_counting;
        sw_buf_clear(&m->files.at[i]);
    }
    sw_buf_free(&marked);
}

static void upload_mistaken_file(struct month *m)
{
    for (uint32_t n = 1 + MISTAKEN_ROWS * sw_household_count(m->e) / 20000; n > 0; n--)
        play(m, TEXT(m, CLERK "event disaster.loss %s kind=flood loss=90000 file=单位是分",
                     household_id(m, below(m, sw_household_count(m->e)))));
    play(m, "pass 1h");
    play(m, CLERK "retract 单位是分 by=X1 reason=金额单位是分");
}

/* ---- what people do ----------------------------------------------------------------------- */

static void count(struct month *m, const char *topic, uint32_t cadre, bool is_confirmation)
{
    uint32_t row;

    if (!m->is_counting)
        return;
    row = sw_intern_add(&m->topics, sw_str(topic));
    SW_ASSERT(row < TOPICS_MAX);
    m->asked[row][m->load[cadre].post]++;
    m->load[cadre].confirmations += is_confirmation;
    m->load[cadre].steps += !is_confirmation;
}

/* Returns who of the lowest rank can decide an item, or SW_NONE. Of equals, it is always the same.
 */
static uint32_t nearest_decider(const struct month *m, const struct sw_review_item *item)
{
    uint32_t best = SW_NONE;

    for (uint32_t cadre = 0; cadre < m->e->registry.cadre_id.count; cadre++) {
        if ((best == SW_NONE || m->load[cadre].post <= m->load[best].post) &&
            sw_review_waits_for(m->e, item, cadre))
            best = cadre;
    }
    return best;
}

static void approve_proposals(struct month *m)
{
    const struct sw_review_item *item;

    for (uint32_t i = 0; (item = sw_review_at(m->e, i)) != NULL; i++) {
        uint32_t cadre;

        if (item->state != SW_REVIEW_WAITING || sw_review_kind_of(item)->approve == NULL)
            continue;
        cadre = nearest_decider(m, item);
        if (cadre == SW_NONE)
            bail(&m->play, "a county with two officers cannot decide a proposal");
        count(m, TEXT(m, "review item: %s", item->kind), cadre, true);
        play(m, TEXT(m, "as account/%s event review.approve review/%u by=%s", cadre_id(m, cadre),
                     item->number, cadre_id(m, cadre)));
    }
}

static void correct_income(struct month *m, uint32_t household, uint32_t cadre)
{
    if (cadre != SW_NONE)
        play(m, TEXT(m, "as account/%s event correction.add %s by=%s reason=入户 income_12m=%u",
                     cadre_id(m, cadre), household_id(m, household), cadre_id(m, cadre),
                     15000 + 1000 * below(m, 60)));
}

static void act(struct month *m, uint32_t number, uint32_t cadre, const char *words)
{
    play(m, TEXT(m, "as account/%s act %u %s by=%s", cadre_id(m, cadre), number, words,
                 cadre_id(m, cadre)));
}

/* Returns what informants and visitors say. It stays the same while the case's level does. */
static const char *finding_of(const struct sw_case *c)
{
    static const unsigned needy_percent[] = {0, 12, 40, 70};

    return c->number * 37 % 100 < needy_percent[c->level] && !sw_is_area(c->subject)
               ? "needs_help"
               : "not_true reason=家里能应付";
}

/* Returns the leader of the work team in the case's village, or else the case's owner. */
static uint32_t team_leader_of(const struct month *m, const struct sw_case *c)
{
    for (uint32_t cadre = 0; cadre < m->e->registry.cadre_id.count; cadre++) {
        if (sw_case_roles(m->e, sw_case_find(m->e, c->number), cadre) & SW_IS(ROLE_TEAM))
            return cadre;
    }
    return c->acting;
}

static void visit(struct month *m, const struct sw_case *c)
{
    if (percent(m, 5)) {
        act(m, c->number, team_leader_of(m, c),
            TEXT(m, "pause until=%s reason=外出就医", date_in(m, 14)));
        return;
    }
    if (!sw_is_area(c->subject) && percent(m, 30))
        correct_income(m, c->subject, c->acting);
    if (sw_open_case(m->e, c->subject) != SW_NONE)
        act(m, c->number, c->acting, finding_of(c));
}

/* Takes a case one step further. It is passed as a copy, because the table may move. */
static void work_on(struct month *m, struct sw_case c)
{
    const struct sw_workflow *w = m->e->rules->workflow;
    const char *state = sw_arena_str(&m->arena, w->state[c.state].name).p;

    if (sw_case_is_asking(m->e, &c)) {
        for (size_t i = 0; i < ASKED_MAX; i++) {
            if (c.vote[i].cadre != SW_NONE && c.vote[i].answer == VOTE_NONE)
                act(m, c.number, c.vote[i].cadre, finding_of(&c));
        }
    } else if (strstr("confirming disputed clearance", state) != NULL) {
        count(m, TEXT(m, "second opinion: %s", state), c.acting, true);
        act(m, c.number, c.acting, strcmp(state, "clearance") == 0 ? "agreed" : finding_of(&c));
    } else if (sw_case_is_unanswered(m->e, &c)) {
        visit(m, &c);
    } else if (w->move[c.state][ON_AGREED].next != WORKFLOW_REFUSED) {
        if (strcmp(state, "recheck") != 0)
            count(m, "step of an entry or exit", c.acting, false);
        act(m, c.number, c.acting,
            strcmp(state, "decision") == 0 ? "agreed category=sudden" : "agreed");
    } else if (strstr("visited admitted", state) != NULL) {
        act(m, c.number, c.acting,
            c.level > 1 && !sw_subject_of(m->e, c.subject)->monitored && percent(m, 25)
                ? "applied reason=负担太重"
                : "measure measure=relief");
    } else if (strstr("helping monitoring", state) != NULL && percent(m, 2)) {
        act(m, c.number, c.acting, "proposed reason=已经好转");
    }
}

static void work_on_cases(struct month *m)
{
    for (uint32_t i = 0; i < sw_n_storms(m->e); i++) {
        if (sw_storm_get(m->e, i)->state == STORM_HELD)
            play(m, TEXT(m, CLERK "event storm.release storm/%u by=X1 reason=已核对", i + 1));
    }
    for (uint32_t i = 0; i < sw_case_count(m->e); i++) {
        const struct sw_case *c = sw_case_at(m->e, i);

        if (c->closed == SW_DAY_NEVER && c->acting != SW_NONE && sw_clock_due(c) != 0 &&
            !sw_is_held(m->e, i) && percent(m, 50))
            work_on(m, *c);
    }
}

/* Returns how often something happens today, given its number for a month and the full size. */
static uint32_t times_today(struct month *m, uint32_t monthly)
{
    enum { SCALE = 22 * 20000 };

    return (monthly * sw_household_count(m->e) + below(m, SCALE)) / SCALE;
}

/* Returns a household's assignment that is in force. */
static struct sw_assignment any_assignment(struct month *m)
{
    for (;;) {
        struct sw_assignment a = m->e->registry.assignment[below(m, m->e->registry.assignments)];

        if (!a.of_area && sw_assignment_in_force(&a, m->e->today))
            return a;
    }
}

static const char *any_cadre(struct month *m)
{
    return cadre_id(m, any_assignment(m).who);
}

static void do_routine_work(struct month *m)
{
    for (uint32_t n = times_today(m, CORRECTIONS); n > 0; n--) {
        struct sw_assignment a = any_assignment(m);

        correct_income(m, a.subject, a.who);
    }
    for (uint32_t n = times_today(m, DEPARTURES); n > 0; n--)
        play(m, TEXT(m, "call household end household=%s reason=迁出 by=X1",
                     household_id(m, below(m, sw_household_count(m->e)))));
    for (uint32_t n = times_today(m, REASSIGNMENTS); n > 0; n--) {
        uint32_t household = any_assignment(m).subject;

        play(m, TEXT(m, "call household assign household=%s cadre=%s by=X1",
                     household_id(m, household), any_cadre(m)));
    }
    for (uint32_t n = times_today(m, LEAVES); n > 0; n--) {
        const char *stand_in = percent(m, 50) ? TEXT(m, "stand_in=%s", any_cadre(m)) : "";

        play(m, TEXT(m, "call staff leave cadre=%s until=%s %s by=X1", any_cadre(m), date_in(m, 5),
                     stand_in));
    }
    for (uint32_t n = times_today(m, NEW_PHONES); n > 0; n--)
        play(m, TEXT(m, "call staff set cadre=%s phone=137%08u by=X1", any_cadre(m),
                     m->play.serial++));
}

/* ---- the days and the result -------------------------------------------------------------- */

static void live_day(struct month *m, int days_left)
{
    m->is_counting = days_left < COUNTED_DAYS;
    if (days_left == LIVE_DAYS)
        play(m, "event setup.finish setup/county by=setup reason=启用");
    if (!sw_calendar_is_working(m->e->rules->calendar, m->e->today))
        return;
    upload_files(m);
    if (m->e->ctx.setup)
        return;
    m->working_days += m->is_counting;
    if (m->working_days == 10)
        upload_mistaken_file(m);
    play(m, "pass 5h");
    note_posts(m);
    work_on_cases(m);
    do_routine_work(m);
    approve_proposals(m);
}

static void print_assumptions(const struct month *m)
{
    printf("%u households with the shipped rules, live for %d days. The last %d days count: %u "
           "working\n"
           "days, %u uploads, and %u other acts, of which %u were refused (REFUSALS=1 lists "
           "them).\n\n",
           sw_household_count(m->e), LIVE_DAYS, COUNTED_DAYS, m->working_days, m->uploads, m->acts,
           m->refused);
    printf(
        "Assumptions, none of them measured in a real county:\n"
        "- There are two county officers, and one officer in each township.\n"
        "- No department has a feed. One county officer uploads a file for each department on\n"
        "  every working day on which it has news, and the register's changes on Mondays.\n"
        "- Among 20 000 households, she also enters in a month, one by one: %d leaves (half with "
        "a\n"
        "  stand-in), %d new phones, %d reassignments and %d departed households. She uploads one\n"
        "  mistaken file of %d large losses, and retracts it.\n"
        "- Cadres correct %d incomes a month on routine visits, and 30 %% of those of alerted\n"
        "  families, each to between 15 000 and 75 000 yuan. Teams pause 5 %% of the cases to "
        "visit.\n"
        "- A case moves on every second working day. The need is real for 70 %% at red, 40 %% at\n"
        "  orange and 12 %% at yellow. A quarter of the needy at orange or red apply for entry.\n"
        "  Each working day, the end of help is proposed for 1 %% of the helped families.\n"
        "- The lowest rank that may do so approves each proposal on the same day.\n"
        "- Reports and queues, such as unclear replies and pending events, are not counted.\n\n",
        LEAVES, NEW_PHONES, REASSIGNMENTS, DEPARTURES, MISTAKEN_ROWS, CORRECTIONS);
}

static void print_row(const struct month *m, struct sw_str title, const unsigned counts[POSTS])
{
    printf("%-46.*s", SW_STR_ARG(title));
    for (int post = 0; post < POSTS; post++)
        printf(" %9.2f", (double)counts[post] / m->working_days);
    printf("\n");
}

static void print_result(const struct month *m)
{
    unsigned most[POSTS] = {0}, most_with_steps[POSTS] = {0};

    printf("%-46s %9s %9s %9s %9s\n", "per working day, all people of a role together", "cadre",
           "team", "township", "county");
    for (uint32_t i = 0; i < m->topics.count; i++)
        print_row(m, sw_intern_text(&m->topics, i), m->asked[i]);
    for (const struct load *l = m->load; l < m->load + m->e->registry.cadre_id.count; l++) {
        if (l->confirmations > most[l->post])
            most[l->post] = l->confirmations;
        if (l->confirmations + l->steps > most_with_steps[l->post])
            most_with_steps[l->post] = l->confirmations + l->steps;
    }
    printf("\nthe busiest person (a county officer should get at most five confirmations)\n");
    print_row(m, SW_STR("review items and second opinions"), most);
    print_row(m, SW_STR("with the steps of entries and exits"), most_with_steps);
}

int main(int argc, char **argv)
{
    static struct month m = {.play = {.file = "confirmations", .rules = "rules"}, .random = {7}};
    static struct sw_buf history;
    sw_day last;

    if (argc != 2 || !sw_date_parse(SW_STR(LAST_DAY), &last))
        bail(&m.play, "usage: confirmations FOLDER");
    m.folder = argv[1];
    sw_intern_init(&m.sources, (struct sw_hash_key){1, 2});
    sw_intern_init(&m.topics, (struct sw_hash_key){1, 2});
    read_file(&m, "history.jsonl", &history);
    m.history = sw_buf_view(&history);
    play_begin(&m.play, false);
    play(&m, "clock " FIRST_DAY);
    m.e = sw_service_engine(m.play.service);
    play(&m, "event setup.begin setup/county by=setup reason=启用");
    load_register(&m);
    play(&m, "gateway delivers");
    while (m.e->today < last) {
        play(&m, TEXT(&m, "until %s", date_in(&m, 1)));
        live_day(&m, last - m.e->today);
        sw_arena_reset(&m.arena);
    }
    print_assumptions(&m);
    print_result(&m);
    play_end(&m.play);
    return 0;
}
