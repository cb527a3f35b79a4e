/* acts.c - what people do on the pages, and the truth about what became of it.
 *
 * An event is made here, of the fields that its type may have; who did it is never the page's to
 * say. Stored is not yet done: an answer that the table of cases.yaml refuses is stored, too. */
#include "request.h"
#include <shouwang/model/registry.h>
#include <shouwang/rules/steps.h>

enum { ACTS_MAX = 25, HOUSEHOLDS_MAX = 200, FIELDS_MAX = 6 };
enum { STEPS_SEARCHED = 100 }; /* the newest of a case, so that a long one costs no more */

static const char not_yours[] = "没有这件事，或者它不归你管";

static struct sw_str id_in(struct sw_str subject)
{
    struct sw_str kind;

    sw_str_split(&subject, '/', &kind);
    return subject;
}

/* ---- what became of it ------------------------------------------------------------------------
 */

struct search {
    struct sw_str id;
    bool is_found;
};

static void look_into(void *ctx, const struct sw_input *in)
{
    struct search *s = ctx;

    s->is_found = memmem(in->body.p, in->body.n, s->id.p, s->id.n) != NULL;
}

/* Returns why an action was refused, or an empty text. The acknowledgement says so the first time.
 * Only for an action that is sent again is the step of the first attempt looked up. */
static struct sw_str refusal_of(struct sw_request *r, const struct sw_deed *d)
{
    struct search search = {d->id, false};
    struct sw_err err;

    if (!d->moves_case || !d->is_repeat)
        return d->refused;
    for (const struct sw_step_row *s = sw_steps(r, sw_number(id_in(d->subject)), STEPS_SEARCHED);
         s->number != 0; s++) {
        enum sw_code rc;

        if (!sw_str_eq(s->actor, d->by) || sw_step_called(s->kind) != STEP_ANSWER_REFUSED)
            continue;
        rc = sw_query_input(r->pages->query, s->seq, look_into, &search, &err);
        r->has_failed |= rc != SW_OK && rc != SW_ENOTFOUND;
        if (search.is_found)
            return s->text;
    }
    return SW_STR("");
}

/* 200 only when all of it was done; else refused[] says what was not, and why. */
static int tell_results(struct sw_request *r)
{
    struct sw_str why = {NULL, 0};
    int done = 0;

    sw_jw_list(&r->w, "refused");
    for (const struct sw_deed *d = r->deeds; d != NULL; d = d->next) {
        struct sw_str refused = refusal_of(r, d);

        done += refused.n == 0;
        if (refused.n == 0)
            continue;
        why = refused;
        sw_jw_value(&r->w, SW_OBJECT(r, {"subject", d->subject}, {"why", why}));
    }
    sw_jw_end(&r->w);
    sw_jw_member(&r->w, "says",
                 why.n == 0 ? SW_STR("县里已收到")
                            : sw_arena_printf(&r->arena, "%s没有办成。%.*s。",
                                              done > 0 ? "有的" : "", SW_STR_ARG(why)));
    sw_jw_member(&r->w, "back", r->path);
    r->page = "phone/says.html";
    return why.n == 0 ? 200 : why.p == not_yours && done == 0 ? 404 : 409;
}

static int when_stored(struct sw_request *r)
{
    if (r->deeds == NULL)
        return sw_say(r, 422, "还没有选。请先打勾，再送出。");
    r->then = tell_results;
    return 200;
}

/* ---- on a case --------------------------------------------------------------------------------
 */

static bool was_reminded_today(struct sw_request *r, int64_t number)
{
    for (const struct sw_step_row *s = sw_steps(r, number, STEPS_SEARCHED); s->number != 0; s++) {
        if (sw_step_called(s->kind) == STEP_REMINDED &&
            sw_zone_day(sw_zone_of(r), s->at) == sw_zone_day(sw_zone_of(r), r->now))
            return true;
    }
    return false;
}

static bool is_moved_already(const struct sw_request *r, struct sw_str subject)
{
    for (const struct sw_deed *d = r->deeds; d != NULL; d = d->next) {
        if (d->moves_case && sw_str_eq(d->subject, subject))
            return true;
    }
    return false;
}

/* `once`: how many steps it had on their page. The same answer to the same page is one answer. */
static void act_on_case(struct sw_request *r, struct sw_str id, const struct sw_json *data,
                        struct sw_str once)
{
    int64_t number = sw_number(id);
    struct sw_str subject = sw_arena_printf(&r->arena, "case/%lld", (long long)number);
    bool reminds = sw_str_is(sw_json_text(data, "act"), "remind");
    struct sw_str as;

    if (sw_viewer_sight(sw_engine_of(r), &r->viewer, number, &as) < SW_SEES_BRIEF ||
        (reminds && !sw_may(r, SW_CAN_STEER, "case", id)))
        sw_deed_refuse(r, subject, not_yours);
    else if (reminds && was_reminded_today(r, number))
        sw_deed_refuse(r, subject, "今天已经催过了");
    else if (is_moved_already(r, subject))
        sw_deed_refuse(r, subject, "同一件事一次只能答一回");
    else
        sw_deed(r, SW_CASE_ACT, subject, as, data,
                reminds ? sw_str_sub(sw_when(r, r->now), 0, 10) : once)
            ->moves_case = !reminds && sw_json_get(data, "household") == NULL;
}

int sw_post_case(struct sw_request *r)
{
    struct sw_str seen = sw_field(r, "seen");
    struct sw_str rest = r->form;
    struct sw_str id;

    for (int n = 0; (id = sw_field_next(r, &rest, "household")).n > 0; n++) {
        if (n == HOUSEHOLDS_MAX)
            return sw_say(r, 422, "一次最多选%d户。", HOUSEHOLDS_MAX);
        act_on_case(r, r->rest, SW_OBJECT(r, {"act", SW_STR("needs_help")}, {"household", id}),
                    seen);
    }
    if (sw_field(r, "act").n > 0)
        act_on_case(r, r->rest,
                    SW_OBJECT(r, {"act", sw_field(r, "act")}, {"reason", sw_field(r, "reason")},
                              {"measure", sw_field(r, "measure")},
                              {"if_state", sw_field(r, "if_state")}),
                    seen);
    return when_stored(r);
}

/* "Received" for each case=NUMBER.SEEN.STATE. */
int sw_post_my(struct sw_request *r)
{
    struct sw_str rest = r->form;
    struct sw_str state;

    for (int n = 0; n < HOUSEHOLDS_MAX && (state = sw_field_next(r, &rest, "case")).n > 0; n++) {
        struct sw_str number;
        struct sw_str seen;

        sw_str_split(&state, '.', &number);
        sw_str_split(&state, '.', &seen);
        act_on_case(r, number, SW_OBJECT(r, {"act", SW_STR("acknowledged")}, {"if_state", state}),
                    seen);
    }
    return when_stored(r);
}

/* ---- at the desk ------------------------------------------------------------------------------
 */

/* The id of the one cadre of this name or phone; empty: there is none, or several. */
static struct sw_str cadre_called(struct sw_request *r, struct sw_str name)
{
    struct sw_buf text = {0};
    const struct sw_json *all;

    sw_engine_called(sw_engine_of(r), name, &text);
    all = sw_parsed(r, sw_buf_move(&text, &r->arena));
    if (all == NULL || all->count != 1 || !sw_str_is(sw_json_text(all->first, "kind"), "cadre"))
        return SW_STR("");
    return sw_json_text(all->first, "id");
}

/* The id of the assignment that makes its owner today, and its last day; a new id if it has none.
 */
static struct sw_str assignment_of(struct sw_request *r, struct sw_str household,
                                   char until[SW_DATE_SIZE])
{
    const struct sw_registry *reg = sw_engine_registry(sw_engine_of(r));
    const struct sw_assignment *all = reg->assignment;
    uint32_t h = sw_registry_household(reg, household);
    uint32_t at = h == SW_NONE ? SW_NONE : reg->household[h].assignment;
    sw_day today = sw_engine_day(sw_engine_of(r));

    while (at != SW_NONE && (all[at].ended || all[at].from > today || all[at].until < today))
        at = all[at].older;
    if (at != SW_NONE && all[at].until != SW_DAY_NEVER)
        sw_date_format(all[at].until, until);
    for (uint32_t id = 0; at != SW_NONE && id < reg->assignment_id.count; id++) {
        if (reg->current_assignment[id] == at)
            return sw_arena_str(&r->arena, sw_intern_text(&reg->assignment_id, id));
    }
    return sw_sign(r, "assignment %.*s", SW_STR_ARG(household));
}

/* Of a household, or that of a case: the assignment that there is gets another cadre, so the one
 * before has it no more. The registry does not say who told it: a trace of that event does. */
static void assign(struct sw_request *r, struct sw_str subject, const struct sw_json *data,
                   struct sw_str once)
{
    struct sw_str cadre = cadre_called(r, sw_json_text(data, "cadre"));
    struct sw_case_row row = {.household = SW_STR("")};
    char until[SW_DATE_SIZE] = "";
    struct sw_deed *deed;
    struct sw_str id;

    if (sw_str_starts(subject, SW_STR("household/")))
        row.household = id_in(subject);
    else if (sw_str_starts(subject, SW_STR("case/")))
        sw_engine_case(sw_engine_of(r), sw_number(id_in(subject)), &row);
    if (cadre.n == 0 || row.household.n == 0) {
        sw_deed_refuse(r, subject,
                       cadre.n == 0 ? "名册里没有这个人，或者有重名的：请写手机号"
                                    : "这不是一户的事，由当地的工作队负责");
        return;
    }
    id = sw_arena_printf(&r->arena, "assignment/%s", assignment_of(r, row.household, until).p);
    deed = sw_deed(
        r, "registry.assignment", id, SW_STR(""),
        SW_OBJECT(r, {"household", row.household}, {"cadre", cadre}, {"until", sw_str(until)}),
        once);
    deed->subject = subject;
    sw_trace(r, "assigned", sw_arena_printf(&r->arena, "event/%s", deed->id.p), NULL);
}

static const struct kind {
    const char *type;
    unsigned int can; /* where its subject lies */
    bool takes_code;
    const char *field[FIELDS_MAX];
} kinds[] = {
    {SW_CASE_ACT, SW_CAN_DESK, false, {"act", "reason", "measure", "if_state", "until"}},
    {"registry.assignment", SW_CAN_STEER, false, {"cadre"}},
    {"silence.add", SW_CAN_STEER, false, {"reason", "rule", "area", "level", "until"}},
    {"silence.end", SW_CAN_STEER, false, {"reason"}},
    {"storm.release", SW_CAN_SETTLE, false, {"reason"}},
    {"storm.discard", SW_CAN_SETTLE, true, {"reason"}},
    {"storm.undo", SW_CAN_SETTLE, false, {"reason"}},
    {"registry.match", SW_CAN_SETTLE, false, {"reason", "person", "idno"}},
    {SW_PARKED_DROP, SW_CAN_SETTLE, false, {"reason"}},
    {SW_WARNING_DONE, SW_CAN_SETTLE, false, {"reason"}},
    {SW_IMPORT_RETRACT, SW_CAN_SETTLE, true, {"reason"}},
    {"message.retry", SW_CAN_SETTLE, false, {"reason"}},
    {"message.drop", SW_CAN_SETTLE, false, {"reason"}},
    {"reply.done", SW_CAN_SETTLE, false, {"reason"}},
    {"reply.place", SW_CAN_SETTLE, false, {"reason", "household"}},
};

static void act_at_desk(struct sw_request *r, const struct kind *k, const struct sw_json *act)
{
    struct sw_str subject = sw_json_text(act, "subject");
    struct sw_str once = sw_json_word(act, "once");
    struct sw_member_text field[FIELDS_MAX];
    const struct sw_json *data;
    size_t n = 0;

    for (; k->field[n] != NULL; n++)
        field[n] =
            (struct sw_member_text){k->field[n], sw_str_trim(sw_json_text(act, k->field[n]))};
    data = sw_object_of(r, field, n);
    if (strcmp(k->type, "silence.add") == 0
            ? !sw_may(r, k->can, "area", sw_json_text(data, "area"))
            : (sw_viewer_can(sw_engine_of(r), &r->viewer, subject) & k->can) == 0)
        sw_deed_refuse(r, subject, not_yours);
    else if (strcmp(k->type, SW_CASE_ACT) == 0)
        act_on_case(r, id_in(subject), data, once);
    else if (strcmp(k->type, "registry.assignment") == 0)
        assign(r, subject, data, once);
    else
        sw_deed(r, k->type, subject, r->viewer.name, data, once);
}

/* type=TYPE&acts=[{"subject", "once", its fields}]: few, so that the loop is not held up. */
int sw_post_acts(struct sw_request *r)
{
    const struct sw_json *acts = sw_parsed(r, sw_field(r, "acts"));
    const struct kind *k = kinds;

    while (k < kinds + SW_COUNTOF(kinds) && !sw_str_is(sw_field(r, "type"), k->type))
        k++;
    if (k == kinds + SW_COUNTOF(kinds) || (r->viewer.can & k->can) == 0)
        return sw_say(r, 403, "这件事不归你办。");
    if (k->takes_code && r->age > FRESH)
        return sw_say_log_in(r);
    if (acts == NULL || acts->count > ACTS_MAX)
        return sw_say(r, 422, "一次最多办%d件。", ACTS_MAX);
    for (const struct sw_json *act = acts->first; act != NULL; act = act->next)
        act_at_desk(r, k, act);
    return when_stored(r);
}
