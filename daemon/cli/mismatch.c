/* mismatch.c - people of whom it is not certain who they are: the county's word. */
#include "act.h"
#include <shouwang/base/i18n.h>
#include <shouwang/base/url.h>
#include <shouwang/model/event.h>

/* The entry of the list with this id; NULL: there is none, which was told. */
static const struct sw_json *find(struct sw_call *c, struct sw_arena *arena, const char *id)
{
    const struct sw_json *list = cli_ask(c, arena, "/api/v1/mismatches", NULL);

    for (const struct sw_json *m = list == NULL ? NULL : list->first; m != NULL; m = m->next) {
        if (sw_str_is(sw_json_text(m, "id"), id))
            return m;
    }
    if (list != NULL)
        cli_fail(_("no mismatch %s; see shouwang mismatch list"), id);
    return NULL;
}

/* True when the person is registered; shows who that is. */
static bool show_person(struct sw_call *c, struct sw_arena *arena, const char *person)
{
    struct sw_buf path = {0};
    struct sw_buf who = {0};
    const struct sw_json *answer;
    bool is_there;

    sw_buf_cstr(&path, "/api/v1/mismatches?person=");
    sw_url_encode(&path, sw_str(person));
    answer = cli_ask(c, arena, path.p, &is_there);
    if (!is_there)
        cli_fail(_("no person %s is registered"), person);
    if (answer != NULL) {
        sw_person_format(answer, &who);
        fprintf(stderr, _("%s: %.*s, household %.*s\n"), person, SW_STR_ARG(sw_buf_view(&who)),
                SW_STR_ARG(sw_json_text(answer, "household")));
    }
    sw_buf_free(&path);
    sw_buf_free(&who);
    return answer != NULL;
}

/* `person` NULL: it is nobody of these; `idno` NULL: the person keeps the number registered. */
static int decide(struct sw_call *c, const struct act *a, const char *id, const char *person,
                  const char *idno)
{
    const struct act_word data[] = {{"person", person}, {"idno", idno}};
    char subject[300];
    int status;

    snprintf(subject, sizeof(subject), "match/%s", id);
    status = act_send(c, a, "registry.match", subject, data, SW_COUNTOF(data));
    if (status == CLI_GOOD)
        fprintf(stderr, person != NULL ? _("%s is accepted\n") : _("%s is declined\n"), id);
    return status;
}

int cli_mismatch_accept(struct sw_call *c, int argc, char **argv)
{
    const char *person = sw_call_id(c, "person", cli_option(&argc, argv, "--as"));
    struct sw_arena arena = {0};
    const struct sw_json *m;
    const char *id;
    struct act a;
    int status = CLI_FAILED;

    act_options(&a, &argc, argv);
    if (cli_unknown_options(argc, argv) || argc != 2 || person == NULL)
        return CLI_USAGE;
    id = sw_call_id(c, "match", argv[1]);
    m = find(c, &arena, id);
    if (m != NULL && show_person(c, &arena, person)) {
        /* A number that somebody is registered with stays theirs. */
        bool free_number = sw_str_is(sw_json_text(m, "number"), "unknown") ||
                           sw_str_is(sw_json_text(m, "number"), "shared");
        struct sw_str idno = sw_json_text(m, "idno");

        status = decide(
            c, &a, id, person,
            free_number && idno.n > 0 ? sw_arena_printf(&arena, "%.*s", SW_STR_ARG(idno)).p : NULL);
    }
    sw_arena_free(&arena);
    return status;
}

int cli_mismatch_decline(struct sw_call *c, int argc, char **argv)
{
    struct sw_arena arena = {0};
    const char *id;
    struct act a;
    int status = CLI_FAILED;

    act_options(&a, &argc, argv);
    if (cli_unknown_options(argc, argv) || argc != 2 || a.reason == NULL)
        return CLI_USAGE;
    id = sw_call_id(c, "match", argv[1]);
    if (find(c, &arena, id) != NULL)
        status = decide(c, &a, id, NULL, NULL);
    sw_arena_free(&arena);
    return status;
}

int cli_parked_drop(struct sw_call *c, int argc, char **argv)
{
    struct act a;
    int status = CLI_GOOD;

    act_options(&a, &argc, argv);
    if (cli_unknown_options(argc, argv) || argc < 2 || a.reason == NULL)
        return CLI_USAGE;
    for (int i = 1; i < argc; i++) {
        const char *id = sw_call_id(c, "parked", argv[i]);
        char subject[300];

        snprintf(subject, sizeof(subject), "parked/%s", id);
        if (act_send(c, &a, SW_PARKED_DROP, subject, NULL, 0) != CLI_GOOD)
            status = CLI_FAILED;
        else
            fprintf(stderr, _("%s is dropped\n"), id);
    }
    return status;
}
