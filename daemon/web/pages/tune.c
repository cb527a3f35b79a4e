/* tune.c - a number is changed by two people, and taken back by one.
 *
 *   preview ─► proposal ─► another agrees ─► service/activate.c: tried again, active ─► taken back
 *
 * A preview runs the rules' tests and signs what it found; only that can be proposed. A proposal is
 * a trace about the activation that it would follow, so any other activation ends it.
 *
 * A change that closes orange or red cases takes effect only if each person involved was sent their
 * list by a preview of their own, and the list is still the same. */
#include "request.h"
#include "service/activate.h"
#include <shouwang/base/crypt.h>
#include <shouwang/base/utf8.h>
#include <shouwang/explain/preview.h>
#include <shouwang/rules/tuned.h>

#define PROPOSAL_HOLDS (7 * DAY)
enum { LISTED = 200, PROPOSALS = 20, ACTIVATIONS = 10, REASON_CHARACTERS = 120 };

static const struct sw_ruleset *rules_of(const struct sw_request *r)
{
    return sw_engine_rules(sw_engine_of(r));
}

static struct sw_str now_active(struct sw_request *r)
{
    return sw_arena_printf(&r->arena, "activation/%lld",
                           (long long)sw_ruleset_activation(rules_of(r)));
}

/* ---- what it would bring ----------------------------------------------------------------------
 */

/* What is tuned after these changes. */
static struct sw_str tuned_by(struct sw_request *r, struct sw_str changes, struct sw_diag *diag)
{
    struct sw_buf text = {0};

    sw_tuned_put(rules_of(r), sw_parsed(r, changes), sw_engine_day(sw_engine_of(r)), &text, diag);
    return sw_buf_move(&text, &r->arena);
}

static struct sw_str seal_of(struct sw_request *r, int64_t concerned, struct sw_str ending)
{
    return sw_sign(r, "preview %s %lld %.*s/%s", now_active(r).p, (long long)concerned,
                   SW_STR_ARG(ending), sw_field(r, "changes").p);
}

/* Returns the proof that this viewer was sent the list of cases with the code `ending`. */
static struct sw_str proof_of(struct sw_request *r, struct sw_str ending)
{
    return sw_sign(r, "ending %s %.*s %.*s", now_active(r).p, SW_STR_ARG(ending),
                   SW_STR_ARG(r->viewer.id));
}

/* Returns `ending` if the field `seen` proves that the viewer was sent that list, else nothing. */
static struct sw_str seen_ending(struct sw_request *r, struct sw_str ending)
{
    return sw_is_same_secret(sw_field(r, "seen"), proof_of(r, ending)) ? ending : SW_STR("");
}

/* Runs in the child, which frees nothing. */
static int put_outcome(struct sw_request *r, struct sw_ruleset *rules)
{
    const struct sw_preview asked = {.rules = rules, .now = r->now, .listed = LISTED};
    const struct sw_json *preview;
    struct sw_buf text = {0};
    struct sw_str ending;
    struct sw_err err;

    if (sw_engine_preview(sw_engine_of(r), &asked, &text, NULL, &err) != SW_OK)
        return sw_say(r, 422, "%s", err.text);
    preview = sw_parsed(r, sw_buf_view(&text));
    ending = sw_json_text(sw_json_get(preview, "ending"), "code");
    sw_jw_member(&r->w, "seen", proof_of(r, ending));
    if (sw_field(r, "back").n == 0) /* only that has passed the rules' tests */
        sw_jw_member(
            &r->w, "seal",
            seal_of(r, sw_json_int(sw_json_get(preview, "households"), "changed"), ending));
    sw_jw_key(&r->w, "preview");
    sw_jw_raw(&r->w, sw_buf_view(&text));
    return 200;
}

static int put_preview(struct sw_request *r)
{
    const struct sw_bundle *active = sw_ruleset_bundle(rules_of(r));
    struct sw_ruleset *rules = NULL;
    struct sw_diag diag = {0};
    struct sw_buf text = {0};
    bool goes_back = sw_field(r, "back").n > 0;
    struct sw_str tuned = goes_back ? r->looked_up : tuned_by(r, sw_field(r, "changes"), &diag);

    if (diag.errors == 0)
        rules = sw_ruleset_tune(active, tuned, "", &diag);
    for (const struct sw_finding *f = diag.first; f != NULL; f = f->next) {
        if (f->severity == SW_ERROR)
            return sw_say(r, 422, "%.*s", SW_STR_ARG(f->message));
    }
    if (rules == NULL || sw_str_eq(tuned, sw_bundle_tuned(active)))
        return sw_say(r, 422, "和现在的一样，没有改动。");
    if (!goes_back && r->pages->conf.fails(r->pages->conf.rules, rules, &text) > 0)
        return sw_say(r, 422, "这样改，规则自带的测试通不过，请找技术人员：\n%s", text.p);
    return put_outcome(r, rules);
}

static int find_tuned_before(struct sw_request *r, struct sw_str *tuned);

/* Previews `changes`, or with `back` and `active` the taking back of the newest change. */
int sw_post_preview(struct sw_request *r)
{
    int status = sw_field(r, "back").n > 0 ? find_tuned_before(r, &r->looked_up) : 200;

    if (status != 200)
        return status;
    sw_trace_look(r, SW_STR("list/preview"));
    return sw_in_child(r, put_preview);
}

/* ---- proposals --------------------------------------------------------------------------------
 */

static struct sw_str reason_of(struct sw_request *r)
{
    return sw_utf8_prefix(sw_field(r, "reason"), REASON_CHARACTERS);
}

int sw_post_proposal(struct sw_request *r)
{
    int64_t concerned = sw_number(sw_field(r, "concerned"));
    struct sw_str ending = seen_ending(r, sw_field(r, "ending"));

    if (!sw_is_same_secret(sw_field(r, "seal"), seal_of(r, concerned, ending)))
        return sw_say(r, 409, "试算以后规则变过了，请再试算一次。");
    if (reason_of(r).n == 0)
        return sw_say(r, 422, "请写明为什么改。");
    sw_trace(r, "proposed", now_active(r),
             SW_OBJECT(r, {"changes", sw_field(r, "changes")}, {"reason", reason_of(r)},
                       {"ending", ending},
                       {"concerned", sw_arena_printf(&r->arena, "%lld", (long long)concerned)}));
    return 200;
}

static struct sw_str subject_of(struct sw_request *r, const struct sw_trace_row *proposal)
{
    return sw_arena_printf(&r->arena, "proposal/%lld", (long long)proposal->seq);
}

static bool is_open(struct sw_request *r, const struct sw_trace_row *t)
{
    return t->at > r->now - PROPOSAL_HOLDS &&
           sw_traces(r, "declined", subject_of(r, t), 0, 1)->seq == 0;
}

int64_t sw_proposals_of_others(struct sw_request *r)
{
    int64_t n = 0;

    for (const struct sw_trace_row *t = sw_traces(r, "proposed", now_active(r), 0, PROPOSALS);
         t->seq != 0; t++)
        n += is_open(r, t) && !sw_str_eq(t->by, r->viewer.id);
    return n;
}

/* NULL: it waits no more, which was said. */
static const struct sw_trace_row *proposal_asked(struct sw_request *r)
{
    int64_t seq = sw_number(sw_field(r, "proposal"));
    const struct sw_trace_row *t = sw_traces(r, "proposed", now_active(r), seq + 1, 1);

    if (t->seq == seq && is_open(r, t) && !r->has_failed)
        return t;
    sw_say(r, 409, "这个提议已经办过、过了7天，或者规则后来变过了。");
    return NULL;
}

int sw_post_decline(struct sw_request *r)
{
    const struct sw_trace_row *t = proposal_asked(r);

    if (t != NULL)
        sw_trace(r, "declined", subject_of(r, t), NULL);
    return t == NULL ? 409 : 200;
}

static void on_activated(void *exchange, enum sw_activation_result result, struct sw_str text)
{
    sw_exchange_answer(exchange,
                       result == SW_ACTIVATION_DONE      ? 200
                       : result == SW_ACTIVATION_REFUSED ? 422
                                                         : 503,
                       "text/plain; charset=utf-8", text);
}

/* Requests a change of the tuned values and frees `r`. The client is answered after the decision.
 */
static int activate(struct sw_request *r, struct sw_activation_request request)
{
    const struct sw_api *api = r->pages->api;

    request.after = sw_ruleset_activation(rules_of(r));
    request.done = on_activated;
    request.ctx = r->x;
    api->reload(api->ctx, &request);
    sw_request_free(r);
    return SW_PENDING;
}

/* Behind the reason, so that whoever takes it back sees what that was. */
static struct sw_str with_changes(struct sw_request *r, const struct sw_json *proposal)
{
    struct sw_buf text = {0};

    sw_buf_str(&text, sw_json_text(proposal, "reason"));
    sw_changes_put(rules_of(r), sw_parsed(r, sw_json_text(proposal, "changes")), &text);
    return sw_buf_move(&text, &r->arena);
}

int sw_post_agree(struct sw_request *r)
{
    const struct sw_trace_row *t = proposal_asked(r);
    struct sw_diag diag = {0};
    const struct sw_json *data;
    struct sw_viewer first;
    struct sw_str tuned;
    int64_t concerned = -1;

    if (t == NULL)
        return 409;
    if (!sw_viewer_find(sw_engine_of(r), t->by, r->now, &r->arena, &first) ||
        (first.can & SW_CAN_TUNE) == 0)
        return sw_say(r, 409, "提出的人已经不管这件事了，请重新提。");
    if (first.number == r->viewer.number)
        return sw_say(r, 403, "要由另一位有权限的人同意。");
    data = sw_parsed(r, t->data);
    tuned = tuned_by(r, sw_json_text(data, "changes"), &diag);
    sw_diag_free(&diag);
    sw_str_int(sw_json_text(data, "concerned"), &concerned);
    return activate(
        r, (struct sw_activation_request){
               .origin = SW_STR("pages"),
               .tuned = tuned,
               .by = sw_arena_printf(&r->arena, "%s提出，%s同意", first.name.p, r->viewer.name.p),
               .reason = with_changes(r, data),
               .concerned = concerned,
               .ending = seen_ending(r, sw_json_text(data, "ending"))});
}

/* ---- what was ---------------------------------------------------------------------------------
 */

struct past {
    struct sw_request *r;
    bool can_go_back;     /* the active rules are what two agreed on here */
    struct sw_str before; /* digest of those before them */
};

static void put_activation(void *ctx, const struct sw_activation *a)
{
    struct past *p = ctx;
    struct sw_request *r = p->r;
    int64_t ago = sw_ruleset_activation(rules_of(r)) - a->number;

    p->can_go_back |= ago == 0 && sw_str_is(a->origin, "pages") && a->at > r->now - PROPOSAL_HOLDS;
    if (ago == 1)
        p->before = sw_arena_str(&r->arena, a->digest);
    sw_jw_value(&r->w, SW_OBJECT(r, {"at", sw_when(r, a->at)}, {"origin", a->origin}, {"by", a->by},
                                 {"reason", a->reason}));
}

static struct past put_past(struct sw_request *r)
{
    struct past p = {.r = r};
    struct sw_err err;

    sw_jw_list(&r->w, "past");
    r->has_failed |=
        sw_query_activations(r->pages->query, 0, ACTIVATIONS, put_activation, &p, &err) != SW_OK;
    sw_jw_end(&r->w);
    return p;
}

int sw_get_params(struct sw_request *r)
{
    sw_tunable_put(rules_of(r), sw_engine_day(sw_engine_of(r)), &r->w);
    sw_jw_member(&r->w, "active", now_active(r));
    sw_jw_flag(&r->w, "can_go_back", put_past(r).can_go_back);
    sw_jw_list(&r->w, "proposals");
    for (const struct sw_trace_row *t = sw_traces(r, "proposed", now_active(r), 0, PROPOSALS);
         t->seq != 0; t++) {
        if (is_open(r, t))
            sw_trace_put(r, t);
    }
    sw_jw_end(&r->w);
    return 200;
}

/* Finds what was tuned before the newest change. Returns 200, or the status of a refusal. */
static int find_tuned_before(struct sw_request *r, struct sw_str *tuned)
{
    struct past p = put_past(r);
    struct sw_buf packed = {0};
    struct sw_err err;

    if (!p.can_go_back || !sw_str_eq(sw_field(r, "active"), now_active(r)))
        return sw_say(r, 409, "只能撤回最近一次、7天以内的改动。");
    if (sw_query_bundle(r->pages->query, p.before, &packed, &err) != SW_OK)
        return sw_say_busy(r);
    *tuned = sw_json_text(sw_parsed(r, sw_buf_move(&packed, &r->arena)), SW_TUNED);
    return 200;
}

/* A mistake is not to wait for a second person. After a week it is a change like any other. */
int sw_post_take_back(struct sw_request *r)
{
    struct sw_str tuned = SW_STR("");
    int status = find_tuned_before(r, &tuned);

    if (status != 200)
        return status;
    if (reason_of(r).n == 0)
        return sw_say(r, 422, "请写明为什么撤回。");
    return activate(
        r, (struct sw_activation_request){.origin = SW_STR("rollback"),
                                          .tuned = tuned,
                                          .by = r->viewer.name,
                                          .reason = reason_of(r),
                                          .concerned = -1,
                                          .ending = seen_ending(r, sw_field(r, "ending"))});
}
