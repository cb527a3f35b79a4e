/* why.c - the operation `why`, which lists past decisions in order of time, each with the input
 * that caused it.
 *
 * `why` reads the past from the database, and asks the daemon, if it runs, for the current state.
 * With `--case` it prints that case's paper file, which needs no daemon. People and tokens get
 * nothing else, because the rest can name other families and is not limited to their areas.
 * The paper file is a printed form, and so in Chinese for every caller. */
#include "api/access/audit.h"
#include "api/api.h"
#include "api/ids.h"
#include "api/output/local_time.h"
#include "api/output/phone_mask.h"
#include "api/output/result_table.h"
#include "base/os/clock.h"
#include "base/text/number.h"
#include "base/text/scan.h"
#include "core/engine/cases/visits.h"
#include "core/engine/state/accounts.h"
#include "core/explain/explain.h"
#include "core/model/schema/field_changes.h"
#include "core/rules/workflow/steps.h"
#include "office/cases/cases_internal.h"
#include "office/cases/changes.h"
#include "office/cases/explanation.h"
#include "office/messages/messages.h"
#include "service/store/replay.h"
#include <shouwang/model/registry.h>
#include <stdlib.h>

enum { CASES_MAX = 50, REJECTED_SEARCHED = 100000, REJECTED_SHOWN = 20 };
enum { AREA_CASES_SHOWN = 12, VISIT_TEXTS_SHOWN = 50 };

/* ---- the input behind a step --------------------------------------------------------- */

/* The state of one run of the command `why`. Its text page and its JSON are written together. */
struct why {
    /* The case of the paper file. */
    struct {
        struct sw_str household;
        sw_time opened, closed;
    } paper;
    struct sw_call *call;
    struct sw_query *q;
    const struct sw_result *out;
    FILE *page;
    bool is_paper_file;
    struct sw_str head; /* the pseudonym of the name of the present case's head of household */
    /* the household id or area code that is being explained; empty if it is not known */
    struct sw_str subject;
    int64_t number[CASES_MAX]; /* the cases to show, newest first */
    size_t n_numbers, n_rejected, n_pending, n_texts, n_area_cases;
    struct sw_str cause;       /* the first cause of the village's case that is being listed */
    const struct sw_json *now; /* the daemon's explanation of the subject, or NULL */
    int64_t last_input;        /* the log position of the input that was printed last */
    /* The case's score after the previous step of its history, remembered to detect whether the
     * next step changed it. */
    double score;
    const struct sw_json *changes; /* the household's audit records of changes, newest first */
    struct sw_err err;
    enum sw_code rc;
};

/* Returns an account's label. Only the daemon knows the cadres' names, and has put them into the
 * household's audit records. */
static struct sw_str label_of(struct why *y, struct sw_str account)
{
    struct sw_str name;

    sw_str_drop_front(&account, "account/");
    name = sw_json_text(sw_json_find(y->changes, "by", account), "name");
    return name.n > 0 ? name : sw_account_label(NULL, account, &y->call->arena);
}

static void find_changes(struct why *y, struct sw_str household)
{
    struct sw_str subject = sw_call_subject(y->call, "household", household);
    struct sw_json *list;
    struct sw_err err;

    sw_call_daemon(y->call, "audit list",
                   SW_OBJECT(y->call, {"kind", SW_STR(SW_AUDIT_CHANGED)}, {"subject", subject},
                             {"limit", SW_STR("100")}),
                   &list, &err);
    y->changes = sw_json_first(list, "items");
}

/* Returns the name of the author of a step or change. Unless the daemon gives it, this process has
 * to load the engine. */
static struct sw_str author_of(struct why *y, struct sw_str account)
{
    if (y->changes == NULL)
        find_changes(y, y->paper.household);
    sw_str_drop_front(&account, "account/");
    return sw_json_find(y->changes, "by", account) != NULL
               ? label_of(y, account)
               : sw_account_label(sw_call_engine(y->call), account, &y->call->arena);
}

/* Checks whether a cadre has taken a step that lacks their name. Only a step that changes the case
 * stores it. */
static bool lacks_name(const struct sw_step_row *s, struct sw_arena *arena)
{
    return sw_str_eq(sw_account_label(NULL, s->actor, arena), s->actor) &&
           !sw_str_has(s->data, "\"actor_name\":");
}

static void put_event(struct why *y, struct sw_str body)
{
    struct sw_arena arena = {0};
    struct sw_json *e = NULL;
    struct sw_err err;

    if (sw_json_parse(&arena, body, &e, &err) == SW_OK) {
        struct sw_str author = label_of(y, sw_json_text(e, SW_AUTHOR));

        fprintf(y->page, _("%.*s %.*s (source %.*s, id %.*s)"), SW_STR_ARG(sw_json_word(e, "type")),
                SW_STR_ARG(sw_json_word(e, "subject")), SW_STR_ARG(sw_json_word(e, "source")),
                SW_STR_ARG(sw_json_word(e, "id")));
        if (author.n > 0)
            fprintf(y->page, _(", submitted by %.*s"), SW_STR_ARG(author));
    }
    sw_arena_free(&arena);
}

static void on_input(void *ctx, const struct sw_input *in)
{
    static const char *const kinds[] = {
        [SW_IN_EVENT] = N_("received "),
        [SW_IN_REPLY] = N_("a reply by SMS"),
        [SW_IN_DELIVERY_REPORT] = N_("a gateway's report"),
        [SW_IN_TICK] = N_("time has reached "),
        [SW_IN_RULES] = N_("new rules "),
        [SW_IN_BACKFILL] = N_("backfill "),
        [SW_IN_OUTAGE] = N_("the daemon has stopped or started"),
        [SW_IN_RESTORED] = N_("restore of a backup "),
        [SW_IN_UPGRADE] = N_("new program "),
        [SW_IN_FEED_STATE] = N_("state of a feed "),
        [SW_IN_BATCH] = N_("several records of one batch, evaluated together"),
    };
    struct why *y = ctx;

    if ((size_t)in->kind >= SW_COUNTOF(kinds) || kinds[in->kind] == NULL)
        return;
    fputs(_(kinds[in->kind]), y->page);
    if (in->kind == SW_IN_EVENT)
        put_event(y, in->body);
    else if (in->kind == SW_IN_RULES)
        fprintf(y->page, "%.12s", in->body.p);
    else if (in->kind != SW_IN_REPLY && in->kind != SW_IN_DELIVERY_REPORT &&
             in->kind != SW_IN_BATCH)
        fprintf(y->page, "%.*s", SW_STR_ARG(in->body));
}

static void put_cause(struct why *y, int64_t seq)
{
    struct sw_err err;

    if (seq == 0 || seq == y->last_input)
        return;
    y->last_input = seq;
    fprintf(y->page, _("← input %lld: "), (long long)seq);
    if (sw_query_input(y->q, seq, on_input, y, &err) != SW_OK)
        fputs(err.text, y->page);
    fputc('\n', y->page);
}

/* ---- the cases ----------------------------------------------------------------------- */

/* Checks whether a step of the kind "changed" left the score as it was, and so only recorded a
 * change of some other field. */
static bool is_same_score(struct why *y, const struct sw_step_row *s, struct sw_arena *arena)
{
    struct sw_json *data;
    double before = y->score;

    return s->data.n > 0 && sw_json_parse(arena, s->data, &data, NULL) == SW_OK &&
           sw_double_parse(sw_json_word(data, "score"), &y->score) && y->score == before &&
           sw_str_is(s->kind, "changed");
}

#define DECISION(FIELD, FIELD_IF)                                                                  \
    FIELD("at", INSTANT, s->at, NULL)                                                              \
    FIELD("name", TEXT, s->kind, .description = "The kind of step, as it is recorded.")            \
    FIELD_IF(s->seq != 0, "input", INTEGER, s->seq,                                                \
             .description = "The position in the log of the input that caused it.")                \
    FIELD("by", TEXT, s->actor, NULL)                                                              \
    FIELD("text", TEXT, s->text, NULL)                                                             \
    FIELD_IF(s->data.n > 0, "evidence", TEXT, s->data, .description = "The recorded JSON.")
static const struct sw_result_type decision_type = {"RecordedDecision", SW_FIELDS(DECISION)};

/* Masks the names of other families in the text of a message, which may be a digest. */
static struct sw_str without_others(struct why *y, struct sw_str text)
{
    struct sw_buf out = {0};
    struct sw_pseudonym p;

    while (sw_pseudonym_next(&text, &p)) {
        sw_buf_str(&out, p.before);
        sw_buf_str(&out,
                   p.kind == SW_PERSONAL_NAME && !sw_str_eq(p.token, y->head) ? p.hint : p.token);
    }
    sw_buf_str(&out, text);
    return sw_buf_move(&out, &y->call->arena);
}

static void on_step(void *ctx, const struct sw_step_row *stored)
{
    struct why *y = ctx;
    struct sw_arena arena = {0};
    struct sw_step_row step = *stored;
    const struct sw_step_row *s = &step;
    struct sw_buf text = {0};
    struct sw_err err;

    if (y->is_paper_file && sw_step_by_name(step.kind) == STEP_MESSAGE)
        step.text = without_others(y, step.text);
    SW_PUT_OBJECT(y->out, DECISION);
    step.text = sw_step_shown_text(y->call, s);
    if (lacks_name(s, &arena))
        step.actor = y->is_paper_file ? author_of(y, step.actor) : label_of(y, step.actor);
    if (!y->is_paper_file)
        put_cause(y, step.seq);
    if ((y->is_paper_file || !is_same_score(y, s, &arena)) &&
        sw_step_text(y->q, s, !y->is_paper_file, &text, &err) != SW_OK)
        sw_buf_printf(&text, "%s\n", err.text);
    fprintf(y->page, "%.*s", SW_STR_ARG(sw_buf_view(&text)));
    sw_buf_free(&text);
    sw_arena_free(&arena);
}

static void put_steps(struct why *y, int64_t number)
{
    if (y->rc == SW_OK)
        y->rc = sw_query_steps(y->q, number, on_step, y, &y->err);
}

/* Returns the daemon's page of a case, or NULL if it is down. */
static const struct sw_json *ask_case(struct why *y, int64_t number)
{
    const struct sw_str id = sw_arena_printf(&y->call->arena, "%lld", (long long)number);
    const struct sw_json *args = SW_OBJECT(y->call, {"case", id});
    struct sw_json *result;
    struct sw_err err;

    return sw_call_daemon(y->call, "case show", args, &result, &err) == SW_STATUS_OK ? result
                                                                                     : NULL;
}

/* Copies the notifications from the result of `case show`. */
static void put_notifications(struct why *y, const struct sw_json *shown)
{
    const struct sw_json *all = sw_json_get(shown, "notifications");

    if (sw_json_is_true(shown, "is_alert") && !sw_json_is_true(shown, "has_notified"))
        fputs(_("\nNobody has been notified yet.\n"), y->page);
    if (all == NULL || all->first == NULL)
        return;
    for (const struct sw_json *n = all->first; n != NULL; n = n->next)
        sw_jw_value(y->out->w, n);
    fputc('\n', y->page);
    sw_text_table_print(sw_result_table(&sw_notification_type, all, false), y->page);
}

#define CASE_HEAD(FIELD, FIELD_IF)                                                                 \
    FIELD("case", INTEGER, r->number, NULL)                                                        \
    FIELD("subject", TEXT, r->household.n > 0 ? r->household : r->area,                            \
          .description = "The household's id, or the area's code.")
#define CASE_STEPS(FIELD, FIELD_IF)                                                                \
    FIELD("recorded_steps", LIST(OBJECT(decision_type)), put_steps(y, y->number[i - 1]), NULL)     \
    FIELD_IF(shown != NULL, "notifications", LIST(OBJECT(sw_notification_type)),                   \
             put_notifications(y, shown), .description = "Only while the daemon runs.")
#define HISTORY(FIELD, FIELD_IF) CASE_HEAD(FIELD, FIELD_IF) CASE_STEPS(FIELD, FIELD_IF)
static const struct sw_result_type history_type = {"CaseHistory", SW_FIELDS(HISTORY)};

static void put_paper_title(struct why *y, const struct sw_case_row *r)
{
    char opened[32], now[32];

    y->paper.household = sw_arena_str(&y->call->arena, r->household);
    y->paper.opened = r->opened;
    y->paper.closed = sw_str_is(r->state, "closed") ? r->updated : SW_TIME_NEVER;
    fprintf(y->page, "防返贫预警个案台账  第%lld号\n\n对象：%.*s %.*s %.*s（区划 %.*s）\n",
            (long long)r->number, SW_STR_ARG(r->place), SW_STR_ARG(r->name),
            SW_STR_ARG(r->household), SW_STR_ARG(r->area));
    fprintf(y->page, "立案：%s\n打印：%s\n\n", sw_local_time(r->opened, opened),
            sw_local_time(sw_realtime(), now));
}

static void on_case(void *ctx, const struct sw_case_row *r)
{
    struct why *y = ctx;

    SW_PUT_FIELDS(y->out, CASE_HEAD);
    y->head = sw_arena_str(&y->call->arena, r->name);
    if (y->is_paper_file)
        put_paper_title(y, r);
    else
        fprintf(y->page, _("\n== case %lld  %.*s %.*s %.*s\n"), (long long)r->number,
                SW_STR_ARG(r->place), SW_STR_ARG(r->name), SW_STR_ARG(r->household));
}

/* Writes the cases with their steps, oldest first. */
static void put_cases(struct why *y)
{
    for (size_t i = y->n_numbers; i > 0 && y->rc == SW_OK; i--) {
        const struct sw_json *shown = y->is_paper_file ? NULL : ask_case(y, y->number[i - 1]);

        y->last_input = 0;
        sw_jw_object(y->out->w);
        y->rc = sw_query_case(y->q, y->number[i - 1], on_case, y, &y->err);
        SW_PUT_FIELDS(y->out, CASE_STEPS);
        sw_jw_end(y->out->w);
    }
    if (y->n_numbers == 0)
        fputs(_("\nNo case was ever opened for it.\n"), y->page);
}

/* ---- who has changed the household --------------------------------------------------- */

/* Writes the old and new values of an item of `audit list`, each field on a line. An English page
 * gives the field's name in schema.yaml. */
static void put_values(struct why *y, const struct sw_json *record)
{
    for (const struct sw_json *c = sw_json_first(record, "fact_changes"); c != NULL; c = c->next) {
        const struct sw_field_change change = {
            .label = sw_json_text(c, sw_speaks_chinese() ? "label" : "name"),
            .before = sw_json_text(sw_json_get(c, "formerly"), "text"),
            .after = sw_json_text(sw_json_get(c, "stated"), "text")};
        struct sw_buf text = {0};

        sw_field_change_describe(change, &text);
        fprintf(y->page, "    %s\n", text.p);
        sw_buf_free(&text);
    }
}

/* Lists the changes other than the steps of cases. They may explain why there was no alert. */
static void put_changes(struct why *y)
{
    const char *title = _("\n== who has changed this household, newest first\n");

    for (const struct sw_json *r = y->changes; r != NULL; r = r->next) {
        const struct sw_json *data = sw_json_get(r, "attributes");
        struct sw_str import = sw_json_text(data, "import");
        struct sw_str by = label_of(y, sw_json_text(r, "by"));
        struct sw_str what = sw_speaks_chinese() ? sw_json_text(data, "what") : SW_STR("");
        char when[32];
        sw_time at;

        if (sw_json_get(data, "case") != NULL || !sw_rfc3339_parse(sw_json_text(r, "at"), &at))
            continue;
        fprintf(y->page, "%s%s  %.*s %.*s%s%.*s\n", title, sw_local_time(at, when), SW_STR_ARG(by),
                SW_STR_ARG(what), import.n > 0 ? _(", import ") : "", SW_STR_ARG(import));
        put_values(y, r);
        title = "";
    }
}

/* Ends the paper file with the changes that the case's timeline has too. */
static void put_paper_changes(struct why *y)
{
    const char *title = "\n立案以后户情的改动和填报，新的在前：\n";
    struct sw_hash_key key;
    struct sw_str subject;

    if (y->rc != SW_OK ||
        (y->rc = sw_query_log_end(y->q, &key, &(struct sw_input){0}, &y->err)) != SW_OK)
        return;
    subject = sw_subject_under_key(key, SW_STR("household"), y->paper.household, &y->call->arena);
    for (const struct sw_audit_row *r =
             sw_audit_find(y->call, SW_AUDIT_CHANGED, subject, 0, SW_CHANGES_SEARCHED);
         r->seq != 0; r++) {
        const struct sw_change_entry c = sw_change_entry_of(y->call, NULL, r);
        struct sw_str who;
        char when[32];

        if (c.what.n == 0 || r->at < y->paper.opened || r->at > y->paper.closed)
            continue;
        who = author_of(y, r->by);
        fprintf(y->page, "%s%s  %.*s %.*s\n    %.*s\n", title, sw_local_time(r->at, when),
                SW_STR_ARG(who), SW_STR_ARG(c.what), SW_STR_ARG(c.text));
        title = "";
    }
}

/* ---- the current state --------------------------------------------------------------- */

/* Returns the daemon's explanation of what an id refers to, or NULL if it is down or does not know
 * the id. Records the error if the id fits several households. */
static const struct sw_json *ask_explain(struct why *y, struct sw_named_id named)
{
    const struct sw_str subject = sw_may_be_register_id(named) && named.kind[0] != '\0'
                                      ? sw_call_subject(y->call, "household", sw_str(named.id))
                                      : sw_arena_printf(&y->call->arena, "%s%s%s", named.kind,
                                                        named.kind[0] ? "/" : "", named.id);
    struct sw_json *result;
    const enum sw_status status = sw_call_daemon(
        y->call, "explain", SW_OBJECT(y->call, {"household", subject}), &result, &y->err);

    if (result != NULL && status != SW_STATUS_OK)
        sw_fail(&y->err, status == SW_STATUS_NOT_FOUND ? SW_ENOTFOUND : SW_EINVALID, "%.*s",
                SW_STR_ARG(sw_json_text(result, "detail")));
    if (status == SW_STATUS_INVALID)
        y->rc = SW_EINVALID;
    return status == SW_STATUS_OK ? result : NULL;
}

static const struct sw_json *ask_about_household(struct why *y, const char *id)
{
    return ask_explain(y, (struct sw_named_id){"household", id});
}

/* Adds the subject's present state to the page. Returns false if the daemon cannot give it. */
static bool describe_present(struct why *y)
{
    if (y->now == NULL) {
        fputs(sw_daemon_is_up(y->call->config, NULL)
                  ? _("\n== now: this id is not registered\n")
                  : _("\n== now: the daemon does not run, so the level is not shown\n"),
              y->page);
        return false;
    }
    fputs(_("\n== now\n"), y->page);
    sw_explanation_print_state(y->now, y->page);
    return true;
}

/* ---- what concerns a family outside its cases --------------------------------------------- */

static struct sw_str word_of(struct why *y, const struct sw_result_type *type, struct sw_str name)
{
    return sw_speaks_chinese() ? sw_result_label(y->out, type, name) : name;
}

static void print_message(struct why *y, const struct sw_queue_row *r)
{
    const struct sw_message_row *m = &r->out.message;
    char when[32];
    char to[16];

    sw_mask_phone(m->to, to);
    fprintf(y->page, _("message %.*s (%.*s, %.*s %s, %s)\n   %.*s\n   %.*s %.*s (tries: %u)\n"),
            SW_STR_ARG(m->id), SW_STR_ARG(word_of(y, &sw_message_kind_type, m->kind)),
            SW_STR_ARG(m->gateway), to, sw_local_time(m->created, when), SW_STR_ARG(m->body),
            SW_STR_ARG(r->status.n > 0 ? word_of(y, &sw_delivery_status_type, r->status)
                                       : sw_str(_("no report yet"))),
            SW_STR_ARG(r->detail), r->out.attempts);
}

static void on_visit_text(void *ctx, const struct sw_queue_row *r)
{
    struct why *y = ctx;
    const struct sw_str village = sw_json_word(sw_json_get(y->now, "area"), "name");

    /* A family of another village may have the same visit number. */
    if (sw_json_is_true(sw_json_get(y->now, "visits"), "is_number_shared") &&
        sw_str_find(r->out.message.body, village) == r->out.message.body.n)
        return;
    if (y->n_texts++ == 0)
        fputs(_("\n== texts about visits that no alert ordered, newest first\n"), y->page);
    SW_PUT(y->out, OBJECT(sw_message_type), sw_message_put(y->out, r));
    print_message(y, r);
}

/* Lists the texts that name the household by its visit number, such as the weekly text. */
static void put_visit_texts(struct why *y)
{
    const struct sw_queue_filter f = {
        .caseless_with =
            sw_arena_printf(&y->call->arena, SW_VISIT_NUMBER, sw_visit_number_of(y->subject)),
        .limit = VISIT_TEXTS_SHOWN};

    y->rc = sw_query_queue(y->q, &f, on_visit_text, y, &y->err);
}

static void note_first_cause(void *ctx, const struct sw_step_row *step)
{
    struct why *y = ctx;
    struct sw_json *data;

    if (y->cause.n == 0 && sw_json_parse(&y->call->arena, sw_arena_str(&y->call->arena, step->data),
                                         &data, NULL) == SW_OK)
        y->cause =
            sw_json_word(sw_json_first(data, "causes"), sw_speaks_chinese() ? "label" : "rule");
}

static void on_area_case(void *ctx, const struct sw_case_row *r)
{
    struct why *y = ctx;
    char when[32];

    if (y->n_area_cases++ == 0)
        fputs(_("\n== cases of its village, such as a disaster or a question, newest first\n"),
              y->page);
    SW_PUT(y->out, INTEGER, r->number);
    y->cause = SW_STR("");
    if (y->rc == SW_OK)
        y->rc = sw_query_steps(y->q, r->number, note_first_cause, y, &y->err);
    fprintf(y->page, _("%s  case %lld %.*s, %.*s  %.*s\n"), sw_local_time(r->opened, when),
            (long long)r->number, SW_STR_ARG(word_of(y, &sw_level_type, r->level)),
            SW_STR_ARG(word_of(y, &sw_case_state_type, r->state)), SW_STR_ARG(y->cause));
}

static void put_area_cases(struct why *y)
{
    const struct sw_case_filter f = {.subject = sw_json_word(sw_json_get(y->now, "area"), "code"),
                                     .limit = AREA_CASES_SHOWN};

    if (f.subject.n > 0)
        y->rc = sw_query_cases(y->q, &f, on_area_case, y, &y->err);
}

/* ---- events that never reached the rules --------------------------------------------- */

/* Checks whether `body` contains the id as a whole word: "household/H1", but not "H12". */
static bool names_subject(struct sw_str body, struct sw_str subject)
{
    const char *at = body.p;
    const char *end = body.n == 0 ? body.p : body.p + body.n;

    while (at != NULL && subject.n > 0 && at < end &&
           (at = memmem(at, (size_t)(end - at), subject.p, subject.n)) != NULL) {
        bool begins = at == body.p || at[-1] == '/' || at[-1] == '"';
        bool ends = at + subject.n == end || at[subject.n] == '"';

        if (begins && ends)
            return true;
        at++;
    }
    return false;
}

#define REJECTION(FIELD, FIELD_IF)                                                                 \
    FIELD("at", INSTANT, r->at, NULL)                                                              \
    FIELD("code", TEXT, r->reason, NULL)                                                           \
    FIELD("text", TEXT, r->text, NULL)
static const struct sw_result_type rejection_type = {SW_FIELDS(REJECTION)};

static void on_rejected(void *ctx, const struct sw_rejected_row *r)
{
    struct why *y = ctx;
    bool was_accepted_later = r->ended != 0 && r->note.n == 0;
    char when[32];

    if (was_accepted_later || !names_subject(r->body, y->subject) ||
        y->n_rejected++ >= REJECTED_SHOWN)
        return;
    SW_PUT_OBJECT(y->out, REJECTION);
    fprintf(y->page, "%s%s  %.*s  %.*s\n", y->n_rejected == 1 ? _("\n== refused inputs\n") : "",
            sw_local_time(r->at, when), SW_STR_ARG(r->reason), SW_STR_ARG(r->text));
}

static void put_rejected(struct why *y)
{
    y->rc = sw_query_rejected(y->q, &(struct sw_rejected_filter){.limit = REJECTED_SEARCHED},
                              on_rejected, y, &y->err);
}

static void put_pending(struct why *y)
{
    const char *title = _("\n== pending events, which do not count yet\n");
    struct sw_json *list;
    struct sw_err err;

    sw_call_daemon(y->call, "event pending", NULL, &list, &err);
    for (const struct sw_json *p = sw_json_first(list, "items"); p != NULL; p = p->next) {
        if (!names_subject(sw_json_word(p, "subject"), y->subject) &&
            !names_subject(sw_json_word(p, "waits_for"), y->subject))
            continue;
        fprintf(y->page, _("%s%.*s  %.*s waits for %.*s\n"), title,
                SW_STR_ARG(sw_json_word(p, "at")),
                SW_STR_ARG(sw_json_text(sw_json_get(p, "event_type"), "name")),
                SW_STR_ARG(sw_json_word(p, "waits_for")));
        title = "";
        y->n_pending++;
    }
}

/* ---- finding the object that an id names --------------------------------------------- */

#define MESSAGE(FIELD, FIELD_IF)                                                                   \
    FIELD_IF(true, "found_message", OBJECT(sw_message_type), sw_message_put(y->out, r),            \
             .description = "Only if the id is a message's.")

static void on_message(void *ctx, const struct sw_queue_row *r)
{
    struct why *y = ctx;

    if (r->out.message.number != 0)
        y->number[y->n_numbers++] = r->out.message.number;
    SW_PUT_FIELDS(y->out, MESSAGE);
    print_message(y, r);
}

static void add_case(void *ctx, const struct sw_case_row *r)
{
    struct why *y = ctx;

    if (y->n_numbers < CASES_MAX)
        y->number[y->n_numbers++] = r->number;
    if (y->subject.n == 0)
        y->subject = sw_arena_str(&y->call->arena, r->household.n > 0 ? r->household : r->area);
}

/* Checks whether `id` has the form of a message id, such as "17-0". */
static bool is_message(struct sw_str id)
{
    struct sw_str first;
    int64_t n;

    return sw_str_split(&id, '-', &first) && id.n > 0 && sw_str_int(first, &n) &&
           sw_str_int(id, &n);
}

/* Returns the id of the household or the code of the area that an explanation is about. */
static struct sw_str subject_of(const struct sw_json *explanation)
{
    const struct sw_json *household = sw_json_get(explanation, "household");

    return household != NULL ? sw_json_word(household, "id")
                             : sw_json_word(sw_json_get(explanation, "area"), "code");
}

/* Guesses what an id given to the command `why` refers to, if it names no case, household or area.
 * Returns "rule", "pending" (a pending event), "phone" or "cadre", or "" if none fits. */
static const char *guess_kind(struct why *y, const char *id)
{
    const struct sw_ruleset *rs = sw_call_rules(y->call);
    struct sw_case_filter f = {.owner = sw_str(id), .limit = 1};

    if (rs != NULL && sw_rule_find(rs, sw_str(sw_call_rule(y->call, rs, id))) != SW_NONE)
        return "rule";
    if (strspn(id, "abcdefghijklmnop") == 12 && id[12] == '\0')
        return "pending";
    if (strlen(id) == 11 && strspn(id, "0123456789*") == 11)
        return "phone";
    y->rc = sw_query_cases(y->q, &f, add_case, y, &y->err);
    return y->n_numbers > 0 ? "cadre" : "";
}

/* Records an error that points to the command for objects of this kind, such as `storm list`,
 * because `why` cannot explain them. Does nothing if there is no such command. */
static void suggest_command(struct why *y, const char *kind, const char *id)
{
    static const struct {
        const char *kind, *command;
        bool takes_id;
    } of[] = {
        {"rule", "rules show", true},
        {"cadre", "message list --to", true},
        {"phone", "message list --to", true},
        {"gateway", "message list --gateway", true},
        {"pending", "event pending", false},
        {"match", "match list", false},
        {"storm", "storm list", false},
        {"feed", "feed list", false},
        {"team", "status", false},
    };

    for (size_t i = 0; i < SW_COUNTOF(of); i++) {
        if (strcmp(kind, of[i].kind) == 0)
            y->rc = sw_fail(&y->err, SW_ENOTFOUND,
                            _("%s is no case, message, household or area; see shouwang %s%s%s"), id,
                            of[i].command, of[i].takes_id ? " " : "", of[i].takes_id ? id : "");
    }
}

/* Finds the cases that are stored under the pseudonym of y->subject, as they are if a household's
 * id is its head's identity or phone number. */
static void find_pseudonymous(struct why *y)
{
    struct sw_case_filter f = {.limit = CASES_MAX};
    struct sw_buf token = {0};

    y->rc = sw_query_pseudonym(y->q, y->subject, &token, &y->err);
    f.subject = sw_buf_move(&token, &y->call->arena);
    if (y->rc == SW_OK)
        y->rc = sw_query_cases(y->q, &f, add_case, y, &y->err);
    if (y->n_numbers > 0)
        y->subject = f.subject;
}

/* Finds the cases of an area or household, by any number that `explain` takes for it. */
static void find_subject(struct why *y, struct sw_named_id named)
{
    const char *id = named.id;
    struct sw_case_filter f = {.limit = CASES_MAX};
    struct sw_str found;

    y->rc = SW_OK;
    y->now = ask_explain(y, named);
    found = subject_of(y->now);
    if (y->rc == SW_OK && found.n == 0 && !sw_may_be_register_id(named)) {
        y->rc = SW_ENOTFOUND;
        suggest_command(y, named.kind, id);
    }
    if (y->rc != SW_OK)
        return;
    f.subject = y->subject = found.n > 0 ? found : sw_str(id);
    y->rc = sw_query_cases(y->q, &f, add_case, y, &y->err);
    if (y->rc == SW_OK && y->n_numbers == 0 && y->subject.n >= SW_PHONE_SIZE - 1)
        find_pseudonymous(y);
    if (y->rc != SW_OK || y->n_numbers > 0 || found.n > 0)
        return;
    if (is_message(sw_str(id)))
        y->rc =
            sw_fail(&y->err, SW_ENOTFOUND, _("there is no message %.*s"), SW_STR_ARG(sw_str(id)));
    else if (named.kind[0] == '\0')
        suggest_command(y, guess_kind(y, id), id);
}

/* Looks up `id` as a message id or a case number, and collects what it finds in *y. `kind` is the
 * word that the user wrote before the id, or "". Returns true if the search is over: the id was
 * found, or `kind` says that it is a message or case. */
static bool find_message_or_case(struct why *y, const char *kind, const char *id)
{
    bool any = kind[0] == '\0';
    int64_t number;

    if (is_message(sw_str(id)) && (any || strcmp(kind, "message") == 0)) {
        y->rc = sw_query_message(y->q, sw_str(id), on_message, y, &y->err);
        if (y->rc == SW_OK)
            put_cause(y, strtoll(id, NULL, 10));
        kind = "message";
    } else if (id[0] != '0' && sw_str_int(sw_str(id), &number) &&
               (any || strcmp(kind, "case") == 0)) {
        y->rc = sw_query_case(y->q, number, add_case, y, &y->err);
        kind = "case";
    } else {
        return false;
    }
    if (any && y->rc == SW_OK && ask_about_household(y, id) != NULL)
        sw_call_note(y->call,
                     _("%s is taken as a %s; for the household: shouwang why household/%s"), id,
                     strcmp(kind, "case") == 0 ? _("case") : _("message"), id);
    return y->rc == SW_OK || !any;
}

static bool has_subject(const struct why *y)
{
    return y->rc == SW_OK && y->subject.n > 0;
}

static bool is_household(const struct why *y)
{
    return has_subject(y) && (y->now == NULL || sw_json_get(y->now, "household") != NULL);
}

/* Records an error if neither the register nor any record mentions the subject. */
static void check_known(struct why *y)
{
    if (y->now != NULL || y->changes != NULL ||
        y->n_numbers + y->n_texts + y->n_rejected + y->n_pending > 0)
        return;
    y->rc = sw_fail(&y->err, SW_ENOTFOUND,
                    sw_daemon_is_up(y->call->config, NULL)
                        ? _("there is no household or area %.*s")
                        : _("nothing is recorded about %.*s; only the running daemon knows whether "
                            "it is registered"),
                    SW_STR_ARG(y->subject));
}

#define FINDINGS(FIELD, FIELD_IF)                                                                  \
    FIELD_IF(has_subject(&y) || y.n_numbers > 0, "case_histories", LIST(OBJECT(history_type)),     \
             put_cases(&y), NULL)                                                                  \
    FIELD_IF(is_household(&y), "visit_messages", LIST(OBJECT(sw_message_type)),                    \
             put_visit_texts(&y),                                                                  \
             .description = "The texts that name the family by its visit number, newest first.")   \
    FIELD_IF(is_household(&y), "village_cases", LIST(INTEGER), put_area_cases(&y),                 \
             .description = "The newest cases of the family's village, while the daemon runs.")    \
    FIELD_IF(has_subject(&y) && describe_present(&y), "present", OBJECT(sw_explanation_type),      \
             sw_jw_members(y.out->w, y.now), NULL)                                                 \
    FIELD_IF(has_subject(&y), "rejected_mentions", LIST(OBJECT(rejection_type)), put_rejected(&y), \
             NULL)
#define WHY(FIELD, FIELD_IF) MESSAGE(FIELD, FIELD_IF) FINDINGS(FIELD, FIELD_IF)
static const struct sw_result_type why_type = {SW_FIELDS(WHY)};

static enum sw_status call_why(struct sw_call *call)
{
    struct why y = {.call = call, .is_paper_file = sw_arg(call, "case").n > 0};
    enum sw_language language;
    char *page;
    size_t size;

    if (!y.is_paper_file && (call->caller != SW_CALLER_LOCAL || sw_arg(call, "id").n == 0))
        return sw_call_fail(call, SW_STATUS_BAD_ARGUMENTS, "%s",
                            call->caller == SW_CALLER_LOCAL
                                ? _("name a household, person, case or area")
                                : _("the argument \"case\" is required"));
    if (sw_call_config(call) == NULL)
        return SW_STATUS_FAILED;
    if (sw_call_prefers_daemon(call))
        return sw_call_forward(call);
    y.q = sw_call_database(call);
    if (y.q == NULL)
        return SW_STATUS_FAILED;
    y.out = sw_call_result(call);
    y.page = open_memstream(&page, &size);
    SW_ASSERT(y.page != NULL);
    language = sw_language_use(y.is_paper_file || sw_speaks_chinese() ? SW_LANGUAGE_CHINESE
                                                                      : SW_LANGUAGE_ENGLISH);
    if (y.is_paper_file) {
        y.number[y.n_numbers++] = sw_arg_number(call, "case", 0);
    } else {
        const struct sw_named_id named = sw_call_named(call, sw_arg(call, "id").p);

        if (!find_message_or_case(&y, named.kind, named.id))
            find_subject(&y, named);
    }
    if (has_subject(&y) && y.now == NULL)
        y.now = ask_about_household(&y, sw_arena_str(&call->arena, y.subject).p);
    if (has_subject(&y))
        find_changes(&y, y.subject);
    SW_PUT_FIELDS(y.out, FINDINGS);
    put_changes(&y);
    if (y.paper.household.n > 0)
        put_paper_changes(&y);
    if (has_subject(&y)) {
        put_pending(&y);
        check_known(&y);
    }
    if (y.n_numbers > 0 && !sw_speaks_chinese())
        fputs("\nThe case's file has more on each step, in Chinese: shouwang why --case NUMBER\n",
              y.page);
    sw_language_use(language);
    fclose(y.page);
    if (y.rc == SW_OK && call->output == SW_OUTPUT_TABLE)
        fwrite(page, 1, size, call->text);
    free(page);
    return y.rc == SW_OK ? SW_STATUS_OK : sw_call_error(call, &y.err);
}

const struct sw_operation sw_why_operations[] = {
    {
        .name = "why",
        .is_common = true,
        .summary = N_("Show every decision about a case or household, and its cause"),
        .details =
            N_("Also shows why nothing was sent: rejected and pending events, and rules that "
               "are waiting. With --case it prints only that case's record, with every value "
               "that the rules read, for the paper file."),
        .args = SW_ARGS(
            {"id", "ID", N_("a household, person, area, case, message or other printed number"),
             .is_positional = true},
            {"case", "CASE", N_("a case, instead of ID; people and tokens must use this"),
             SW_ARG_NUMBER, .kind = "case"}),
        .example = "H100421",
        .kind = SW_OP_DOCUMENT,
        .place = SW_RUNS_ON_DATABASE,
        .asks_daemon = true,
        .permission = SW_PERMISSION_WORKBENCH,
        .scope = "case",
        .audit = "case",
        .uses_county_term = true,
        .handler = call_why,
        .result = &why_type,
    },
    {0},
};
