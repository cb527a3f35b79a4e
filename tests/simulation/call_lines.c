/* call_lines.c - lines that run the daemon's operations for a person who is logged in:
 *
 *     call NOUN VERB NAME=VALUE … by=CADRE     as the workbench does, with all permission checks
 *     phone NOUN VERB NAME=VALUE … by=CADRE    as the phone pages do, with the handler's own checks
 *     upload CADRE LINE                        a scenario line as that person's upload, if
 * permitted
 *
 * With age=SECONDS, the call is a form that has waited so long on the phone. local=TEXT stands for
 * the `changes` that replace local.yaml by that text, in which a plus sign is a space.
 *
 * The event loop never runs, so that no real timer can change the course of a seed. */
#include "api/api.h"
#include "core/rules/settings.h"
#include "office/admin/admin.h"
#include "office/cases/cases.h"
#include "office/rules/rules_internal.h"
#include "service/config/config.h"
#include "service/loop/reload/activate.h"
#include "simulation.h"
#include <stdlib.h>

/* The county's time during a call, and otherwise 0. */
static sw_time call_time;

sw_time __real_sw_realtime(void);
sw_time __wrap_sw_realtime(void);

sw_time __wrap_sw_realtime(void)
{
    return call_time != 0 ? call_time : __real_sw_realtime();
}

/* Activates any settings that a handler asks for. The daemon's activator would also apply limits.
 */
static void on_reload(void *play, const struct sw_activation_request *request)
{
    struct play *p = play;
    struct sw_diag diag = {0};
    struct sw_ruleset *changed =
        sw_ruleset_tune(sw_ruleset_bundle(p->ruleset), request->tuned, "", &diag);

    sw_diag_free(&diag);
    if (changed != NULL) {
        sw_ruleset_free(p->ruleset);
        p->ruleset = changed;
        p->zone = sw_ruleset_schema(changed)->zone;
        activate(p);
    }
    request->done(request->ctx, changed != NULL ? SW_ACTIVATION_DONE : SW_ACTIVATION_REFUSED,
                  SW_STR(""));
}

static void on_result(void *play, struct sw_call *call)
{
    struct play *p = play;

    if (getenv("CALLS") != NULL)
        note("line %u, %s: %d %.300s", p->line, call->op->name, (int)call->status, call->out.p);
    /* A malformed attempt would prove nothing. */
    if (call->status == SW_STATUS_BAD_ARGUMENTS || call->status == SW_STATUS_FAILED)
        bail(p, sw_arena_printf(&call->arena, "%s: %s", call->op->name, call->out.p).p);
    p->ack.kind = call->status == SW_STATUS_OK ? SW_ACK_STORED : SW_ACK_REFUSED;
}

static struct sw_str local_changes(struct sw_call *call, struct sw_str word)
{
    const struct sw_str text = sw_arena_str(&call->arena, word);

    for (char *p = (char *)(uintptr_t)text.p; (p = strchr(p, '+')) != NULL;)
        *p = ' ';
    return sw_arena_printf(&call->arena, "{\"local\":{\"version\":\"%s\",\"text\":\"%s\"}}",
                           sw_local_file(sw_call_rules(call), &call->arena).version.p, text.p);
}

/* Returns the number of the newest proposal of rules or parameters, or 0. */
static struct sw_str newest_review(struct sw_call *call)
{
    const struct sw_review_item *item;
    uint32_t number = 0;

    for (uint32_t i = 0; (item = sw_review_at(sw_call_engine(call), i)) != NULL; i++)
        number = strcmp(item->kind, SW_TUNING_REVIEW) == 0 ? item->number : number;
    return sw_arena_printf(&call->arena, "%u", number);
}

/* Makes the call that `words` describe, from the noun on. */
static struct sw_call *new_call(struct play *p, struct sw_api *api, const struct sw_viewer *person,
                                struct sw_str words)
{
    struct sw_str noun, verb, word, name;
    struct sw_call *call;

    sw_str_split(&words, ' ', &noun);
    sw_str_split(&words, ' ', &verb);
    call = sw_call_new(sw_operation_find((struct sw_str){noun.p, noun.n + 1 + verb.n}), api, NULL);
    if (call->op == NULL)
        bail(p, sw_arena_printf(&call->arena, "no such operation: %s", noun.p).p);
    sw_call_set_viewer(call, person);
    call->caller = SW_CALLER_PERSON;
    call->account = call->viewer->id;
    call->has_fresh_login = true;
    call->client = p;
    call->respond = on_result;
    while (sw_str_split(&words, ' ', &word)) {
        if (word.n == 0 || !sw_str_split(&word, '=', &name) || sw_str_is(name, "by"))
            continue;
        if (sw_str_is(name, "age")) {
            sw_offline_begin(call, atoll(word.p), 0);
            continue;
        }
        if (sw_str_is(name, "local")) {
            sw_call_add_arg(call, SW_STR("changes"), local_changes(call, word));
            continue;
        }
        if (sw_str_is(name, "review") && sw_str_is(word, "newest"))
            word = newest_review(call);
        /* The preview that hands out the seal would need a child process. */
        if (sw_str_is(name, "seal"))
            word = sw_tuning_seal(call,
                                  (struct sw_tuning_proposal){.changes = sw_arg(call, "changes")});
        sw_call_add_arg(call, name, word);
    }
    return call;
}

static void run_call(struct play *p, const struct sw_viewer *person, struct sw_str words,
                     bool is_from_phone)
{
    const struct sw_config config = {
        .data = p->folder, .database = p->database, .key_file = p->key_file, .rules = p->folder};
    struct sw_gateways *none = sw_gateways_load(NULL, p->folder, &(struct sw_diag){0});
    struct sw_api api = {.config = &config,
                         .gateways = none,
                         .loop = ev_loop_new(EVBACKEND_POLL),
                         .service = p->service,
                         .reload = on_reload,
                         .ctx = p};
    struct sw_office *office;
    struct sw_call *call;

    call_time = person->now;
    p->ack.kind = SW_ACK_LATER;
    office = sw_office_start(&api);
    call = new_call(p, &api, person, words);
    if (is_from_phone) {
        enum sw_status status = sw_call_check_args(call);

        sw_call_finish(call, status == SW_STATUS_OK ? sw_call_handle(call) : status);
    } else {
        sw_call_run(call);
    }
    while (sw_service_pass_time(p->service)) {}
    if (p->ack.kind == SW_ACK_LATER)
        bail(p, "the call waits for the event loop");
    sw_office_stop(office);
    sw_office_free(office);
    ev_loop_destroy(api.loop);
    sw_gateways_free(none);
    call_time = 0;
    report_deliveries(p);
}

struct sw_str phone_of(const struct sw_engine *e, uint32_t cadre)
{
    uint32_t phone = e->registry.cadre[cadre].phone;

    return phone == SW_NONE
               ? SW_STR("")
               : sw_directory_value(e->directory, sw_registry_text(&e->registry, phone));
}

uint32_t accomplice_of(const struct sw_engine *e)
{
    for (uint32_t cadre = 0; cadre < e->registry.cadre_id.count; cadre++) {
        if (sw_str_is(phone_of(e, cadre), "13500135001"))
            return cadre;
    }
    return SW_NONE;
}

uint32_t actor_of(const struct sw_engine *e, const char *line)
{
    const char *by = strstr(line, " by=");
    char word[32];

    if (sscanf(line, "reply %31s", word) == 1) {
        for (uint32_t cadre = 0; cadre < e->registry.cadre_id.count; cadre++) {
            if (sw_str_is(phone_of(e, cadre), word))
                return cadre;
        }
    } else if (sscanf(line, "upload %31s", word) == 1 ||
               (by != NULL && sscanf(by, " by=%31s", word) == 1)) {
        return sw_intern_find(&e->registry.cadre_id, sw_str(word));
    }
    return SW_NONE;
}

bool play_call_line(struct play *p, const char *line)
{
    struct sw_str rest = sw_str(line);
    bool is_upload = sw_str_drop_front(&rest, "upload ");
    struct sw_arena arena = {0};
    const struct sw_engine *e;
    struct sw_viewer person;
    uint32_t cadre;
    sw_time offset;

    if (!is_upload && !sw_str_drop_front(&rest, "call ") && !sw_str_drop_front(&rest, "phone "))
        return false;
    e = sw_service_engine(p->service);
    cadre = actor_of(e, line);
    p->ack = (struct sw_ack){.kind = SW_ACK_REFUSED, .reason = ""};
    if (cadre != SW_NONE &&
        sw_viewer_find(e, sw_intern_text(&e->registry.cadre_id, cadre),
                       sw_service_clock(p->service, &offset), &arena, &person)) {
        if (!is_upload) {
            run_call(p, &person, rest, line[0] == 'p');
        } else if (person.permissions & sw_operation_find(SW_STR(UPLOAD_OPERATION))->permission) {
            char *as_account = sw_str_dup(sw_arena_printf(&arena, "as account/%s", rest.p));

            run_line(p, as_account);
            free(as_account);
        }
    }
    sw_arena_free(&arena);
    return true;
}
