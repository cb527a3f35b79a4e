/* event_select.c - selects the rejected inputs for `event retry` and `event drop`, which may
 * require reading the whole log. */
#include "base/crypto/crypt.h"
#include "interface/cli/local/local.h"
#include "office/feeds/feeds.h"
#include <shouwang/base/intern.h>
#include <shouwang/base/mem.h>
#include <stdlib.h>
#include <unistd.h>

enum {
    /* microseconds to wait before sending a batch again while the daemon is at capacity */
    PAUSE_US = 100000,
    PAUSES_MAX = 300
};

struct selected {
    int64_t number;
    sw_time at;
    /* The index in selection.keys of a text that this rejected event shares with any corrected
     * version of it, such as its source and id (see key_of()). SW_NONE if the input is not an
     * event. */
    uint32_t key;
};

struct selection {
    /* The texts, such as source and id, that the rejected events selected for a retry share with
     * any corrected versions of them; see key_of(). */
    struct sw_intern keys;
    /* For each text in `keys`, which identifies a rejected event, when an event with the same text
     * was last accepted. Such an event may be a corrected version. */
    sw_time *last_accepted;
    /* the rejected inputs still to retry or drop; the last is processed first */
    struct selected *row;
    size_t n, cap;
};

/* Returns the index in s->keys of a text that this event shares with any corrected version of it.
 * For a change to the register, that text is the event's subject; otherwise it is its source and
 * id. A new text is added if `may_add`. Returns SW_NONE if the event is malformed or the text is
 * not found. */
static uint32_t key_of(struct selection *s, struct sw_str event, bool may_add)
{
    struct sw_arena arena = {0};
    uint32_t index = SW_NONE;
    struct sw_envelope env;
    struct sw_err err;

    if (sw_envelope_read(&arena, event, &env, &err) == SW_ACCEPTED) {
        struct sw_str key =
            sw_str_starts(env.type, SW_STR("registry."))
                ? env.subject
                : sw_arena_printf(&arena, "%.*s %.*s", SW_STR_ARG(env.source), SW_STR_ARG(env.id));

        index = may_add ? sw_intern_add(&s->keys, key) : sw_intern_find(&s->keys, key);
    }
    sw_arena_free(&arena);
    return index;
}

static void select_row(void *ctx, const struct sw_rejected_row *r)
{
    struct selection *s = ctx;

    s->row = sw_grow(s->row, &s->cap, s->n + 1, sizeof(*s->row));
    s->row[s->n++] = (struct selected){r->id, r->at, key_of(s, r->body, true)};
}

static void note_accepted(void *ctx, const struct sw_input *in)
{
    struct selection *s = ctx;
    uint32_t key = in->kind == SW_IN_EVENT && in->now >= s->row[s->n - 1].at
                       ? key_of(s, in->body, false)
                       : SW_NONE;

    if (key != SW_NONE)
        s->last_accepted[key] = in->now;
}

/* Removes from the selection those rejected inputs for which the sender has since sent a corrected
 * version. Retrying them would count an event twice or undo the correction. */
static enum sw_status skip_corrected(struct sw_call *call, struct selection *s)
{
    struct sw_err err;
    size_t n = 0;

    s->last_accepted = SW_ARENA_ARRAY(&call->arena, sw_time, s->keys.count + 1);
    if (sw_query_log(sw_call_database(call), note_accepted, s, &err) != SW_OK)
        return sw_call_error(call, &err);
    for (size_t i = 0; i < s->n; i++) {
        if (s->row[i].key == SW_NONE || s->last_accepted[s->row[i].key] < s->row[i].at)
            s->row[n++] = s->row[i];
        else
            fprintf(call->text,
                    _("%lld is left out, because a newer event has replaced it; drop it, or retry "
                      "it by its number\n"),
                    (long long)s->row[i].number);
    }
    s->n = n;
    return SW_STATUS_OK;
}

/* Adds to `s` the rejected inputs that the call's argument "numbers" names, so that they are
 * retried or dropped in the given order. */
static enum sw_status select_numbers(struct sw_call *call, struct selection *s)
{
    struct sw_rejected_filter filter = {.open_only = true};

    for (const struct sw_json *v = sw_arg_values(call, "numbers"); v != NULL; v = v->next) {
        size_t n = s->n;

        if (sw_str_int(v->text, &filter.id) && filter.id > 0 &&
            sw_event_query_rejected(call, &filter, select_row, s) != SW_STATUS_OK)
            return SW_STATUS_FAILED;
        if (s->n == n)
            return sw_rejected_fail_unknown(call, filter.id);
        memmove(s->row + 1, s->row, n * sizeof(*s->row));
        s->row[0].number = filter.id;
    }
    return SW_STATUS_OK;
}

/* Fills `s` with the rejected inputs that the arguments select: by number, by feed or reason, or
 * all. Selecting all needs --all, so that a forgotten argument cannot have that effect. */
static enum sw_status select_inputs(struct sw_call *call, struct selection *s)
{
    struct sw_rejected_filter filter = {.open_only = true, .limit = INT32_MAX};
    bool has_numbers = sw_arg_values(call, "numbers") != NULL;
    enum sw_status status;

    if (!sw_rejected_read_filter(call, &filter))
        return SW_STATUS_INVALID;
    if (has_numbers == (sw_arg_flag(call, "all") || filter.feed.n + filter.reason.n > 0))
        return sw_call_fail(call, SW_STATUS_BAD_ARGUMENTS,
                            _("give either numbers, or --feed, --for or --all"));
    if (has_numbers)
        return select_numbers(call, s);
    status = sw_event_query_rejected(call, &filter, select_row, s);
    return status == SW_STATUS_OK && !sw_rejected_is_drop(call) && s->n > 0
               ? skip_corrected(call, s)
               : status;
}

static enum sw_status send_batch(struct sw_call *call, struct selection *s,
                                 struct sw_retry_totals *t)
{
    struct sw_json *result;
    struct sw_err err;
    enum sw_status status;

    sw_arg_set(call, "numbers", SW_STR(""));
    for (size_t i = 0; i < s->n && i < SW_RETRY_BATCH_MAX; i++)
        sw_call_add_arg(
            call, SW_STR("numbers"),
            sw_arena_printf(&call->arena, "%lld", (long long)s->row[s->n - 1 - i].number));
    status = sw_call_daemon(call, call->op->name, &call->args, &result, &err);
    if (result == NULL)
        return sw_call_fail(call, status, _("the daemon does not answer: %s"), err.text);
    if (status != SW_STATUS_OK)
        return sw_call_fail(call, status, "%.*s", SW_STR_ARG(sw_json_text(result, "detail")));
    s->n -= (size_t)sw_json_int(result, "done_count");
    t->done += sw_json_int(result, "done_count");
    t->ended += sw_json_int(result, "ended_count");
    t->refused += sw_json_int(result, "refused_count");
    t->unfit += sw_json_int(result, "unfit_count");
    return SW_STATUS_OK;
}

enum sw_status cli_event_select(struct sw_call *call)
{
    struct selection s = {.n = 0};
    struct sw_retry_totals t = {0};
    struct sw_hash_key key;
    enum sw_status status;

    if (sw_rejected_is_drop(call) && sw_str_trim(sw_arg(call, "reason")).n == 0)
        return sw_call_fail(call, SW_STATUS_BAD_ARGUMENTS, _("the reason must not be blank"));
    sw_random(&key, sizeof(key));
    sw_intern_init(&s.keys, key);
    status = select_inputs(call, &s);
    sw_arg_set(call, "feed", SW_STR(""));
    sw_arg_set(call, "for", SW_STR(""));
    for (int pauses = 0; status == SW_STATUS_OK && s.n > 0 && !sw_call_is_dry_run(call);) {
        size_t left = s.n;

        if (pauses > 0)
            usleep(PAUSE_US);
        status = pauses < PAUSES_MAX ? send_batch(call, &s, &t)
                                     : sw_call_fail(call, SW_STATUS_UNAVAILABLE,
                                                    _("the daemon is busy; try again in a moment"));
        pauses = s.n == left ? pauses + 1 : 0;
    }
    free(s.row);
    sw_intern_free(&s.keys);
    if (status == SW_STATUS_OK && sw_call_is_dry_run(call))
        sw_rejected_print_drop(call, s.n);
    if (status != SW_STATUS_OK || sw_call_is_dry_run(call))
        return status;
    sw_retry_totals_put(call, &t);
    if (sw_rejected_is_drop(call))
        fprintf(call->text, _("%lld dropped\n"), (long long)t.ended);
    else
        fprintf(call->text,
                _("%lld taken, %lld refused again, %lld that only their sender can send again\n"),
                (long long)t.ended, (long long)t.refused, (long long)t.unfit);
    call->exit_code = t.refused + t.unfit > 0;
    return SW_STATUS_OK;
}
