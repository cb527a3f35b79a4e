/* retract.c - the command that retracts a file of events which was imported by mistake. */
#include "act.h"
#include <shouwang/base/file.h>
#include <shouwang/base/i18n.h>
#include <shouwang/base/json.h>
#include <shouwang/model/registry.h>

/* Finds the import id that the argument gives: it is a file, or the id itself. */
static bool read_id(const char *argument, char id[SW_MATCH_SIZE])
{
    struct sw_buf bytes = {0};
    struct sw_err err;
    uint64_t number;
    bool good = true;

    if (sw_file_read(argument, SIZE_MAX, &bytes, &err) == SW_OK)
        sw_import_id(sw_buf_view(&bytes), id);
    else if (sw_match_number(sw_str(argument), &number))
        sw_match_letters(number, id);
    else
        good = false;
    if (!good)
        cli_fail(_("%s; name the file as it was imported, or its id in shouwang imports list"),
                 err.text);
    sw_buf_free(&bytes);
    return good;
}

/* Prints what was retracted, and the later files that may have repeated some of its rows. */
static void report(struct sw_call *c, const char *id)
{
    const struct sw_json *rows = cli_ask(c, &c->arena, sw_list_imports.path, NULL);
    const struct sw_json *file = rows == NULL ? NULL : rows->first;

    while (file != NULL && !sw_str_is(sw_json_text(file, "import"), id))
        file = file->next;
    if (file == NULL)
        return;
    printf(
        _("import %s is retracted: %.*s events (%.*s) no longer count\n"
          "Alerts that depended on them are withdrawn. The corrected file can be imported now.\n"),
        id, SW_STR_ARG(sw_json_word(file, "events")), SW_STR_ARG(sw_json_text(file, "label")));
    for (const struct sw_json *later = rows->first; later != file; later = later->next) {
        if (sw_json_get(later, "retracted") == NULL &&
            sw_str_eq(sw_json_text(later, "type"), sw_json_text(file, "type")))
            printf(_("import %.*s came later: if it repeats rows of the retracted file, import it "
                     "again\n"),
                   SW_STR_ARG(sw_json_text(later, "import")));
    }
}

int cli_retract(struct sw_call *c, int argc, char **argv)
{
    char id[SW_MATCH_SIZE];
    struct act a;
    int status;

    act_options(&a, &argc, argv);
    if (cli_unknown_options(argc, argv) || argc != 2)
        return CLI_USAGE;
    if (!act_is_signed(&a) || !read_id(argv[1], id))
        return CLI_FAILED;
    status =
        act_send(c, &a, SW_IMPORT_RETRACT, sw_arena_printf(&c->arena, "import/%s", id).p, NULL, 0);
    if (status == CLI_GOOD)
        report(c, id);
    return status;
}
