/* feed_try.c - `feed try`: uploads a sample file, prints its dry run, and cancels the upload. */
#include "base/crypto/crypt.h"
#include "base/text/charset.h"
#include "event_import_internal.h"
#include "event_upload_internal.h"
#include "office/feeds/feeds.h"
#include <unistd.h>

enum { KEY_BYTES = 16 };

const struct sw_result_type sw_trial_type = {
    "Trial", .base = &sw_upload_type,
    SW_MEMBERS(SW_MEMBER_IF_ANY("consequences", LIST(OBJECT(sw_consequence_type)), NULL))};

/* Copies the members of an upload's record, without those that every command's result has. */
static void put_record(struct sw_jw *w, const struct sw_json *record)
{
    for (const struct sw_json *m = record->first; m != NULL; m = m->next) {
        if (sw_str_is(m->key, "is_done") || sw_str_is(m->key, "notes"))
            continue;
        sw_jw_key_str(w, m->key);
        sw_jw_value(w, m);
    }
}

static void put_event(struct sw_buf *report, const char *path, const struct sw_json *event)
{
    const struct sw_json *household = sw_json_get(event, "household");

    sw_buf_printf(report, "%s:%lld: %.*s%s  ", path, (long long)sw_json_int(event, "line"),
                  SW_STR_ARG(sw_json_text(event, "type")),
                  sw_json_is_true(event, "is_retraction") ? _(" (retracts)") : "");
    if (household == NULL)
        sw_buf_str(report, sw_json_text(event, "subject"));
    else
        sw_buf_printf(report, "%.*s %.*s", SW_STR_ARG(sw_json_text(household, "id")),
                      SW_STR_ARG(sw_json_text(household, "name")));
    if (sw_json_get(event, "at") != NULL)
        sw_buf_printf(report, "  %.*s", SW_STR_ARG(sw_json_text(event, "at")));
    for (const struct sw_json *v = sw_json_first(event, "values"); v != NULL; v = v->next)
        sw_buf_printf(report, "  %.*s=%.*s", SW_STR_ARG(v->key), SW_STR_ARG(v->text));
    sw_buf_char(report, '\n');
}

/* Appends the report on a complete dry run, and adds the families that it changes to the result. */
static void put_dry_run(struct sw_call *call, const char *path, const struct sw_json *record,
                        struct sw_buf *report)
{
    const struct sw_json *preview = sw_json_get(record, "preview");
    const struct sw_json *families;

    for (const struct sw_json *e = sw_json_first(preview, "first_events"); e != NULL; e = e->next)
        put_event(report, path, e);
    sw_transfer_put_remarks(report, path, record);
    families = sw_transfer_put_preview(call, path, record, report);
    if (families != NULL) {
        sw_jw_key(&call->w, "consequences");
        sw_jw_value(&call->w, families);
    }
    sw_buf_printf(report,
                  _("%s: a trial, which stores nothing: %lld new (%lld of them about unregistered "
                    "people), %lld known already, %lld refused, %lld skipped\n"),
                  path, (long long)sw_json_int(preview, "stored_count"),
                  (long long)sw_json_int(preview, "pending_count"),
                  (long long)sw_json_int(preview, "repeated_count"),
                  (long long)sw_json_int(record, "refused_count"),
                  (long long)sw_json_int(record, "skipped_count"));
}

enum sw_status sw_feed_try(struct sw_call *call)
{
    const bool is_stdin = sw_str_is(sw_arg(call, "file"), "-");
    const char *path = is_stdin ? "stdin" : sw_arg(call, "file").p;
    struct sw_transfer t = {.args = SW_OBJECT(call, {"key", sw_random_hex(&call->arena, KEY_BYTES)},
                                              {"name", sw_charset_file_name(path, &call->arena)},
                                              {"feed", sw_arg(call, "feed")},
                                              {"event", sw_arg(call, "event")},
                                              {"trial", SW_STR("true")})};
    const bool good = sw_transfer_open(is_stdin ? "/dev/stdin" : path, &t) == SW_OK &&
                      sw_transfer_run(call, &t) == SW_STATUS_OK;
    struct sw_buf report = {0};
    struct sw_json *ignored;

    if (t.fd >= 0)
        close(t.fd);
    if (!good)
        return sw_call_fail(call, SW_STATUS_FAILED, "%s", t.err.text);
    put_record(&call->w, t.record);
    if (sw_str_is(sw_transfer_state(t.record), "ready"))
        put_dry_run(call, path, t.record, &report);
    else
        fprintf(stderr, "%s: %.*s\n", path, SW_STR_ARG(sw_json_text(t.record, "error")));
    /* If nothing fits, the output is only the draft, so that it can be redirected into a file. */
    sw_buf_str(&report, sw_json_text(t.record, "draft"));
    fputs(sw_buf_move(&report, &call->arena).p, call->text);
    call->exit_code =
        sw_json_get(t.record, "preview") == NULL ||
        sw_json_int(t.record, "refused_count") + sw_json_int(t.record, "doubt_count") > 0;
    sw_call_daemon(call, "upload cancel",
                   SW_OBJECT(call, {"upload", sw_json_word(t.record, "upload")}), &ignored, &t.err);
    return SW_STATUS_OK;
}
