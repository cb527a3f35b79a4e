/* rules_versions.c - finds the version of the rules that a call means: an earlier activation, a
 * folder, or either with changes. */
#include "api/output/local_time.h"
#include "base/os/file.h"
#include "core/rules/settings.h"
#include "core/rules/tests/tests.h"
#include "office/rules/rules_internal.h"
#include "service/config/config.h"
#include "service/loop/reload/activate.h"
#include "service/loop/reload/rulecheck.h"
#include "service/store/query.h"
#include <shouwang/base/mem.h>
#include <stdlib.h>
#include <time.h>
#include <unistd.h>

/* The ruleset activation that a database query has found. */
struct found {
    /* the memory for the digest and title of the ruleset activation that was found */
    struct sw_arena *arena;
    int64_t number; /* number of the activation; 0 if none was found */
    struct sw_str digest, title;
    struct sw_str origin;
};

/* Stores an activation's number, digest and title in the struct found at `ctx`. The title gives its
 * number, time, author and reason. */
static void on_found(void *ctx, const struct sw_activation *a)
{
    struct found *f = ctx;
    struct sw_buf title = {0};
    char when[32];

    sw_buf_printf(&title, _("activation %lld (%s"), (long long)a->number,
                  sw_local_time(a->at, when));
    if (a->by.n > 0)
        sw_buf_printf(&title, "%s%.*s", _(", by "), SW_STR_ARG(a->by));
    if (a->reason.n > 0)
        sw_buf_printf(&title, "%s%.*s", _(": "), SW_STR_ARG(a->reason));
    sw_buf_cstr(&title, _(")"));
    f->title = sw_buf_move(&title, f->arena);
    f->digest = sw_arena_str(f->arena, a->digest);
    f->number = a->number;
    f->origin = sw_arena_str(f->arena, a->origin);
}

static enum sw_code find_activation(struct sw_query *q, int64_t number, struct found *f,
                                    struct sw_err *err)
{
    enum sw_code rc = sw_query_activations(q, number > 0 ? number + 1 : 0, 1, on_found, f, err);

    if (rc != SW_OK)
        return rc;
    if (f->number == 0 && number == SW_ACTIVATION_NEWEST)
        return sw_fail(err, SW_ENOTFOUND,
                       _("the county has no data yet, so its rules have not been stored"));
    if (f->number == 0 || (number > 0 && f->number != number))
        return sw_fail(err, SW_ENOTFOUND,
                       _("there is no activation %lld; `shouwang rules history` lists them"),
                       (long long)number);
    return SW_OK;
}

static struct sw_bundle *read_bundle(struct sw_query *q, struct sw_str digest, struct sw_err *err)
{
    struct sw_buf packed = {0};
    struct sw_bundle *b = NULL;

    if (sw_query_bundle(q, digest, &packed, err) == SW_OK)
        b = sw_bundle_unpack(sw_buf_view(&packed), err);
    sw_buf_free(&packed);
    return b;
}

/* Checks whether the activation `f` has changed a setting that local.yaml can hold. */
static bool has_changed_files(struct sw_query *q, const struct found *f)
{
    struct found before = {.arena = f->arena};
    struct sw_err err;
    struct sw_bundle *now = read_bundle(q, f->digest, &err);
    struct sw_bundle *old = find_activation(q, f->number - 1, &before, &err) == SW_OK
                                ? read_bundle(q, before.digest, &err)
                                : NULL;
    const bool differ = now == NULL || old == NULL ||
                        sw_filed_settings_differ(sw_bundle_tuned(old), sw_bundle_tuned(now));

    sw_bundle_free(now);
    sw_bundle_free(old);
    return differ;
}

/* Finds the change that a rollback undoes by default. A pull changes nothing. A setting is passed
 * over too, unless a pull has made it a part of the files. */
static enum sw_code find_last_change(struct sw_query *q, struct found *f, struct sw_err *err)
{
    enum sw_code rc = find_activation(q, SW_ACTIVATION_NEWEST, f, err);
    bool is_pulled = false;

    for (; rc == SW_OK && f->number > 1; rc = find_activation(q, f->number - 1, f, err)) {
        if (sw_str_is(f->origin, SW_ORIGIN_PULL))
            is_pulled = true;
        else if (!sw_str_is(f->origin, SW_ORIGIN_SETTINGS) ||
                 (is_pulled && has_changed_files(q, f)))
            return SW_OK;
    }
    return rc != SW_OK ? rc : sw_fail(err, SW_ENOTFOUND, _("no other rules were active before"));
}

const char *sw_call_rule_folder(struct sw_call *call, const char *given)
{
    const struct sw_config *config = given == NULL ? sw_call_config(call) : NULL;

    return config == NULL ? given : config->rules;
}

struct sw_stored_rules sw_call_stored_rules(struct sw_call *call, int64_t number)
{
    struct sw_query *q = sw_call_database(call);
    struct found f = {.arena = &call->arena}, undone = f;
    struct sw_bundle *bundle = NULL;
    struct sw_err err;

    if (q == NULL)
        return (struct sw_stored_rules){0};
    if (number == SW_ACTIVATION_PREVIOUS && find_last_change(q, &undone, &err) == SW_OK)
        number = undone.number - 1;
    if (number != SW_ACTIVATION_PREVIOUS && find_activation(q, number, &f, &err) == SW_OK)
        bundle = read_bundle(q, f.digest, &err);
    if (bundle == NULL)
        sw_call_error(call, &err);
    return (struct sw_stored_rules){bundle, f.number, f.title.p, undone.title.p,
                                    sw_str_is(undone.origin, "rollback")};
}

bool sw_call_is_own_folder(struct sw_call *call, const char *given)
{
    struct sw_diag ignored = {0}; /* a folder can be checked on a machine without a county */

    if (given == NULL)
        return true;
    if (call->config == NULL)
        call->config = sw_config_load(call->config_path, &ignored);
    sw_diag_free(&ignored);
    return call->config != NULL && sw_file_is_same(given, call->config->rules);
}

struct sw_bundle *sw_call_active_bundle(struct sw_call *call)
{
    const struct sw_config *config = sw_call_config(call);
    struct found f = {.arena = &call->arena};
    struct sw_bundle *b = NULL;
    struct sw_query *q;
    struct sw_err err;

    if (config == NULL || sw_query_open(&q, config->database, &err) != SW_OK)
        return NULL;
    sw_query_key_file(q, config->key_file);
    if (find_activation(q, SW_ACTIVATION_NEWEST, &f, &err) == SW_OK)
        b = read_bundle(q, f.digest, &err);
    sw_query_close(q);
    return b;
}

struct sw_str sw_call_tuned(struct sw_call *call)
{
    struct sw_bundle *b = sw_call_active_bundle(call);
    struct sw_str tuned = b == NULL ? SW_STR("") : sw_arena_str(&call->arena, sw_bundle_tuned(b));

    sw_bundle_free(b);
    return tuned;
}

void sw_call_print_drift(struct sw_call *call, const char *indent)
{
    struct sw_bundle *active = sw_call_active_bundle(call);
    struct sw_buf unpulled = {0};

    if (active == NULL)
        return;
    if (!sw_bundle_matches_folder(active, sw_call_config(call)->rules))
        fprintf(call->text,
                _("%sthe files differ from the active rules; `shouwang rules diff` shows how\n"),
                indent);
    sw_unpulled_put(active, &unpulled);
    if (unpulled.n > 0)
        fprintf(call->text, "%s%s", indent, unpulled.p);
    sw_buf_free(&unpulled);
    sw_bundle_free(active);
}

struct sw_ruleset *sw_call_next_rules(struct sw_call *call, const char *dir, struct sw_diag *diag)
{
    return sw_rules_tuned(dir, sw_call_tuned(call), diag);
}

bool sw_is_activation_number(const char *typed, int64_t *number)
{
    return typed != NULL && access(typed, F_OK) != 0 && sw_str_int(sw_str(typed), number) &&
           *number > 0;
}

struct sw_ruleset *sw_call_named_rules(struct sw_call *call, const char *typed, bool newest,
                                       const char **title)
{
    const struct sw_config *config = sw_call_config(call);
    int64_t number = SW_ACTIVATION_NEWEST;
    bool is_stored = typed == NULL ? newest : sw_is_activation_number(typed, &number);
    struct sw_diag diag = {0};
    struct sw_ruleset *rs;

    if (config == NULL)
        return NULL;
    if (is_stored) {
        struct sw_stored_rules stored = sw_call_stored_rules(call, number);

        *title = stored.title;
        rs = stored.bundle == NULL ? NULL : sw_ruleset_build(stored.bundle, "", &diag);
    } else {
        *title = typed == NULL ? config->rules : typed;
        rs = sw_call_next_rules(call, *title, &diag);
    }
    if (rs == NULL || !is_stored)
        sw_diag_print(&diag, stderr);
    sw_diag_free(&diag);
    return rs;
}

enum sw_status sw_call_take_errors(struct sw_call *call, struct sw_diag *diag)
{
    enum sw_status status = SW_STATUS_OK;

    for (const struct sw_diagnostic *d = diag->first; d != NULL; d = d->next) {
        if (d->severity == SW_ERROR && d->at.file.n > 0 && d->at.line > 0)
            status = sw_call_fail(call, SW_STATUS_INVALID, _("%.*s, line %u: %.*s"),
                                  SW_STR_ARG(d->at.file), d->at.line, SW_STR_ARG(d->message));
        else if (d->severity == SW_ERROR)
            status = sw_call_fail(call, SW_STATUS_INVALID, "%.*s", SW_STR_ARG(d->message));
    }
    sw_diag_free(diag);
    return status;
}

enum sw_status sw_call_restored_tuning(struct sw_call *call, int64_t number, struct sw_str *tuned)
{
    struct sw_bundle *bundle = sw_call_stored_rules(call, number).bundle;
    struct sw_buf text = {0};

    if (bundle == NULL)
        return SW_STATUS_NOT_FOUND;
    sw_tuning_restore(sw_call_rules(call), sw_bundle_tuned(bundle), &text);
    *tuned = sw_buf_move(&text, &call->arena);
    sw_bundle_free(bundle);
    return SW_STATUS_OK;
}

static void note_pull(void *has_pull, const struct sw_activation *a)
{
    *(bool *)has_pull |= sw_str_is(a->origin, SW_ORIGIN_PULL);
}

enum sw_status sw_call_regain_settings(struct sw_call *call, int64_t number, struct sw_str *tuned)
{
    const int64_t later = sw_ruleset_activation(sw_call_rules(call)) - number;
    struct sw_bundle *restored;
    struct sw_buf text = {0};
    struct sw_err err;
    bool has_pull = false;

    if (later > 0 && sw_query_activations(sw_call_database(call), 0, (uint32_t)later, note_pull,
                                          &has_pull, &err) != SW_OK)
        return sw_call_error(call, &err);
    if (!has_pull)
        return SW_STATUS_OK;
    restored = sw_call_stored_rules(call, number).bundle;
    if (restored == NULL)
        return SW_STATUS_NOT_FOUND;
    sw_settings_regain(sw_call_rules(call), *tuned, sw_bundle_tuned(restored), &text);
    *tuned = sw_buf_move(&text, &call->arena);
    sw_bundle_free(restored);
    return SW_STATUS_OK;
}

/* The tests of a new local.yaml. They get one second of processor time in all, because the daemon
 * will run them on its loop at every reload. */
struct local_tests {
    struct sw_diag *diag;
    clock_t began, used;
};

static bool begin_local_test(void *ctx, const struct sw_test_case *test)
{
    struct local_tests *t = ctx;

    t->began = clock();
    return t->used <= CLOCKS_PER_SEC && sw_str_is(test->file, SW_LOCAL_RULES);
}

static void end_local_test(void *ctx, const struct sw_test_case *test, struct sw_str failures)
{
    struct local_tests *t = ctx;
    const struct sw_place at = {.file = test->file, .line = test->line};

    t->used += clock() - t->began;
    if (t->used > CLOCKS_PER_SEC)
        sw_diag_add(
            t->diag, SW_ERROR, at,
            _("the tests take too long; use fewer of them, and dates that are closer together"));
    if (failures.n > 0)
        sw_diag_add(t->diag, SW_ERROR, at, _("test failed: %.*s %.*s\n%.*s"),
                    SW_STR_ARG(test->label), SW_STR_ARG(test->name), SW_STR_ARG(failures));
}

struct sw_ruleset *sw_changed_rules(const struct sw_ruleset *rules, const struct sw_json *changes,
                                    sw_day today, struct sw_diag *diag)
{
    struct sw_str unknown = sw_changes_unknown(rules, changes);
    struct sw_ruleset *changed = NULL;
    struct sw_buf tuned = {0};

    if (unknown.n > 0)
        sw_diag_add(diag, SW_ERROR, (struct sw_place){0},
                    _("there is no parameter or rule \"%.*s\""), SW_STR_ARG(unknown));
    sw_tuning_put(rules, changes, today, &tuned, diag);
    if (diag->errors == 0)
        changed = sw_ruleset_tune(sw_ruleset_bundle(rules), sw_buf_view(&tuned), "", diag);
    sw_buf_free(&tuned);
    if (changed != NULL && sw_json_get(changes, "local") != NULL)
        sw_ruleset_test(changed,
                        &(struct sw_test_report){.ctx = &(struct local_tests){.diag = diag},
                                                 .wanted = begin_local_test,
                                                 .done = end_local_test});
    if (diag->errors == 0)
        return changed;
    sw_ruleset_free(changed);
    return NULL;
}

struct sw_ruleset *sw_call_changed_rules(struct sw_call *call, const struct sw_ruleset *rules,
                                         struct sw_str changes, sw_day today)
{
    struct sw_diag diag = {0};
    struct sw_ruleset *changed =
        sw_changed_rules(rules, sw_call_parse(call, changes), today, &diag);

    sw_call_take_errors(call, &diag);
    return changed;
}
