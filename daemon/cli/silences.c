/* silences.c - silences and replies: what is done about them goes in by the ordinary door, as an
 * event that says who and why. */
#include "act.h"
#include <shouwang/base/i18n.h>
#include <shouwang/base/json.h>
#include <shouwang/base/url.h>

/* ---- doing -------------------------------------------------------------------------------- */

int act_on(struct sw_call *c, int argc, char **argv, const char *type, const char *kind)
{
    struct act a;
    char subject[64];

    act_options(&a, &argc, argv);
    if (cli_unknown_options(argc, argv) || argc != 2)
        return CLI_USAGE;
    if (!act_is_signed(&a))
        return CLI_FAILED;
    snprintf(subject, sizeof(subject), "%s/%s", kind, sw_call_id(c, kind, argv[1]));
    return act_send(c, &a, type, subject, NULL, 0);
}

int cli_warnings_done(struct sw_call *c, int argc, char **argv)
{
    return act_on(c, argc, argv, SW_WARNING_DONE, "warning");
}

int cli_silence_end(struct sw_call *c, int argc, char **argv)
{
    return act_on(c, argc, argv, "silence.end", "silence");
}

/* ---- texts that people read --------------------------------------------------------------- */

int cli_replies_done(struct sw_call *c, int argc, char **argv)
{
    return act_on(c, argc, argv, "reply.done", "reply");
}

int cli_replies_place(struct sw_call *c, int argc, char **argv)
{
    struct act_word words[] = {{"kind", cli_option(&argc, argv, "--kind")}, {"household", NULL}};
    struct act a;
    char subject[64];

    act_options(&a, &argc, argv);
    if (cli_unknown_options(argc, argv) || argc != 3)
        return CLI_USAGE;
    if (a.by == a.login)
        return cli_fail(_("--by is required: the name of the person who does this is recorded"));
    snprintf(subject, sizeof(subject), "reply/%s", sw_call_id(c, "reply", argv[1]));
    words[1].value = sw_call_id(c, "household", argv[2]);
    a.reason = a.reason == NULL ? "查明是哪户" : a.reason;
    return act_send(c, &a, "reply.place", subject, words, SW_COUNTOF(words));
}

/* ---- a new silence ------------------------------------------------------------------------ */

static int show_preview(struct sw_call *c, const struct sw_buf *body)
{
    struct sw_arena arena = {0};
    struct sw_json *root;
    struct sw_err err;
    struct sw_str refused;

    if ((c->output == SW_OUTPUT_JSON_LINES)) {
        printf("%.*s\n", SW_STR_ARG(sw_buf_view(body)));
        return CLI_GOOD;
    }
    if (sw_json_parse(&arena, sw_buf_view(body), &root, &err) != SW_OK)
        return cli_fail("%s", err.text);
    if (sw_json_get(root, "list") != NULL) {
        sw_rows_print(sw_hushed_columns, SW_HUSHED_COLUMNS, sw_json_get(root, "list"), stdout);
        printf(_("%.*s households of %.*s; hushed up to %s\n"),
               SW_STR_ARG(sw_json_get(root, "households")->text),
               SW_STR_ARG(sw_json_get(root, "of")->text), sw_label(sw_json_text(root, "level")));
    }
    refused = sw_json_text(root, "refused");
    if (refused.n > 0)
        cli_fail("%.*s", SW_STR_ARG(refused));
    sw_arena_free(&arena);
    return refused.n > 0 ? CLI_FAILED : CLI_GOOD;
}

static void put_query(struct sw_buf *path, const char *name, const char *value)
{
    if (value == NULL)
        return;
    sw_buf_printf(path, "%s%s=", memchr(path->p, '?', path->n) == NULL ? "?" : "&", name);
    sw_url_encode(path, sw_str(value));
}

static int preview(struct sw_call *c, const struct act *a, const struct act_word *data, size_t n)
{
    struct sw_buf path = {0};
    struct sw_buf body = {0};
    struct sw_err err = {.code = SW_OK};
    int status;
    int result;

    if (sw_call_config(c) == NULL)
        return CLI_FAILED;
    sw_buf_cstr(&path, "/api/v1/silences/preview");
    put_query(&path, "by", a->by);
    put_query(&path, "reason", a->reason);
    for (size_t i = 0; i < n; i++)
        put_query(&path, data[i].name, data[i].value);
    status = cli_request(c, "GET", path.p, &body, &err);
    result = status == 200 ? show_preview(c, &body)
             : status == 0 ? cli_fail(_("the daemon does not answer (%s)"), err.text)
                           : cli_fail("%.*s", SW_STR_ARG(sw_str_trim(sw_buf_view(&body))));
    sw_buf_free(&path);
    sw_buf_free(&body);
    return result;
}

int cli_silence_add(struct sw_call *c, int argc, char **argv)
{
    static const char *const names[] = {"rule", "area", "household", "level", "until"};
    bool only_show = cli_flag(&argc, argv, "--preview");
    struct act_word data[SW_COUNTOF(names)];
    struct act a;

    act_options(&a, &argc, argv);
    if (a.by == a.login)
        a.by = NULL; /* the daemon asks for it */
    for (size_t i = 0; i < SW_COUNTOF(names); i++) {
        char option[24];

        snprintf(option, sizeof(option), "--%s", names[i]);
        data[i] = (struct act_word){names[i], cli_option(&argc, argv, option)};
    }
    if (cli_unknown_options(argc, argv) || argc != 1)
        return CLI_USAGE;
    if (data[0].value != NULL)
        data[0].value = sw_call_rule(c, sw_call_rules(c), data[0].value);
    data[1].value = sw_call_id(c, "area", data[1].value);
    data[2].value = sw_call_id(c, "household", data[2].value);
    return only_show ? preview(c, &a, data, SW_COUNTOF(data))
                     : act_send(c, &a, "silence.add", "silence/new", data, SW_COUNTOF(data));
}
