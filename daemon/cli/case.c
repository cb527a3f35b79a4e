/* case.c - acting on a case, and the table of what can be done. */
#include "act.h"
#include <shouwang/base/i18n.h>
#include <shouwang/base/utf8.h>
#include <shouwang/model/event.h>
#include <shouwang/rules/ruleset.h>
#include <shouwang/store/query.h>

/* ---- what came of it ---------------------------------------------------------------------- */

/* The newest step of who acted: others, gateways too, may have left more since. */
struct newest {
    const char *by;
    char kind[40];
    char text[400];
};

static void on_step(void *ctx, const struct sw_step_row *s)
{
    struct newest *n = ctx;

    if (!sw_str_is(s->actor, n->by))
        return;
    snprintf(n->kind, sizeof(n->kind), "%.*s", SW_STR_ARG(s->kind));
    sw_utf8_copy(n->text, sizeof(n->text), s->text);
}

static void on_case(void *ctx, const struct sw_case_row *r)
{
    (void)ctx;
    printf(_("case %lld: %s\n"), (long long)r->number, sw_label(r->state));
}

/* The daemon stored the act: whether the case took it is in a step, and where it led in its row. */
static int tell_result(struct sw_call *c, int64_t number, const char *by)
{
    struct newest newest = {.by = by};
    struct sw_query *q;
    struct sw_err err;
    enum sw_code rc;
    bool refused = false;

    if (cli_open_store(c, &q) != CLI_GOOD)
        return CLI_FAILED;
    rc = sw_query_steps(q, number, on_step, &newest, &err);
    if (rc == SW_OK) {
        refused = strcmp(newest.kind, "answer_refused") == 0;
        if (!refused)
            rc = sw_query_case(q, number, on_case, NULL, &err);
    }
    sw_query_close(q);
    if (rc != SW_OK)
        return cli_fail("%s", err.text);
    return refused ? cli_fail("%s", newest.text) : CLI_GOOD;
}

int cli_case_act(struct sw_call *c, int argc, char **argv)
{
    struct act_word data[] = {
        {"act", NULL},
        {"measure", cli_option(&argc, argv, "--measure")},
        {"until", cli_option(&argc, argv, "--until")},
        {"if_state", cli_option(&argc, argv, "--if-state")},
    };
    struct sw_str if_state = sw_str(data[3].value);
    char subject[64];
    struct act a;
    int64_t number;
    int status;

    act_options(&a, &argc, argv);
    if (cli_unknown_options(argc, argv) || argc != 3 || a.by == a.login ||
        !sw_call_number(c, "case", argv[1], &number))
        return CLI_USAGE;
    a.by = sw_call_id(c, "cadre", a.by);
    data[0].value = sw_filter_case_action(c, argv[2]);
    if (data[0].value == NULL || !sw_filter_state(c, &if_state))
        return CLI_FAILED;
    data[3].value = if_state.p;
    snprintf(subject, sizeof(subject), "case/%lld", (long long)number);
    status = act_send(c, &a, SW_CASE_ACT, subject, data, SW_COUNTOF(data));
    return status == CLI_GOOD ? tell_result(c, number, a.by) : status;
}

int cli_case_states(struct sw_call *c, int argc, char **argv)
{
    return cli_print_rules(c, argc, argv, sw_ruleset_cases_put);
}

int cli_texts(struct sw_call *c, int argc, char **argv)
{
    return cli_print_rules(c, argc, argv, sw_ruleset_texts_put);
}

int cli_measures(struct sw_call *c, int argc, char **argv)
{
    return cli_print_rules(c, argc, argv, sw_ruleset_measures_put);
}
