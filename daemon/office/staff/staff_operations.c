/* staff_operations.c - the forms for staff: names and phones, the posts of an area, leave,
 * handing over households, and removal. Each command turns its arguments into registry events that
 * count as one act. A form passes back the `version` that it has shown, and is refused if the entry
 * has changed since. The engine refuses the events of a person who lacks the permission `manage`.
 */
#include "api/access/audit.h"
#include "api/daemon.h"
#include "api/faults.h"
#include "api/staff.h"
#include "base/text/number.h"
#include "base/text/utf8.h"
#include "core/engine/review.h"
#include "office/messages/messages.h"
#include "office/staff/staff.h"
#include <shouwang/base/directory.h>
#include <shouwang/base/pseudonym.h>

enum { NAME_CHARACTERS = 20, POSTS_MAX = 100 };

static sw_day today(struct sw_call *call)
{
    return sw_engine_day(sw_call_engine(call));
}

/* Returns a day as a date, or an empty text for SW_DAY_NEVER. */
static struct sw_str date_of(struct sw_call *call, sw_day day)
{
    char date[SW_DATE_SIZE];

    return day == SW_DAY_NEVER ? SW_STR("")
                               : sw_arena_str(&call->arena, sw_str(sw_date_format(day, date)));
}

/* Returns the real name or number behind a text of the register, for comparing it. */
static struct sw_str value_of(struct sw_call *call, uint32_t text)
{
    return sw_directory_value(sw_call_directory(call),
                              sw_registry_text(sw_call_registry(call), text));
}

/* Returns the newest version of the assignment with this id, or NULL if that is over. */
static const struct sw_assignment *assignment_of(struct sw_call *call, uint32_t id)
{
    const struct sw_registry *r = sw_call_registry(call);
    const struct sw_assignment *a = &r->assignment[r->current_assignment[id]];

    return a->ended || a->until < today(call) ? NULL : a;
}

/* Returns the newest version of the absence with this id, or NULL if that is over. */
static const struct sw_absence *absence_of(struct sw_call *call, uint32_t id)
{
    const struct sw_registry *r = sw_call_registry(call);
    const struct sw_absence *a = &r->absence[r->current_absence[id]];

    return a->ended != 0 || a->until < today(call) ? NULL : a;
}

static struct sw_str role_of(struct sw_call *call, const struct sw_assignment *a)
{
    const struct sw_registry *r = sw_call_registry(call);

    return sw_post_label(sw_call_engine(call), a->subject,
                         sw_registry_text(r, r->team[a->who].role));
}

static enum sw_status staff_list(struct sw_call *call)
{
    sw_arg_set(call, "text", sw_str_trim(sw_arg(call, "text")));
    if (!sw_call_may(call, SW_PERMISSION_RESOLVE, "area", SW_STR("")) &&
        (!sw_arg_flag(call, "unreachable") || sw_arg(call, "text").n > 0))
        return sw_call_fail(call, SW_STATUS_FORBIDDEN,
                            _("this needs a permission for the whole county"));
    return sw_call_list(call);
}

/* ---- submitting --------------------------------------------------------------------------- */

/* One command that is being turned into events. After its first error it adds no more. */
struct form {
    struct sw_call *call;
    const struct sw_registry *r;
    enum sw_status status;
    struct sw_intern subjects;   /* of the events so far */
    struct sw_intern new_phones; /* each as "CADRE PHONE", for a person with several posts */
};

#define FAIL(f, code, ...)                                                                         \
    ((f)->status == SW_STATUS_OK                                                                   \
         ? (void)((f)->status = sw_call_fail((f)->call, code, __VA_ARGS__))                        \
         : (void)0)

static enum sw_status note_success(struct sw_call *call)
{
    sw_call_note(call, _("The change is in effect."));
    return SW_STATUS_OK;
}

/* Runs a command whose events `fill` submits. A repeat of the call gets the first one's result. */
static enum sw_status run_form(struct sw_call *call, void (*fill)(struct form *f))
{
    struct form f = {.call = call, .r = sw_call_registry(call), .status = SW_STATUS_OK};

    sw_intern_init(&f.subjects, f.r->key);
    sw_intern_init(&f.new_phones, f.r->key);
    if (!sw_call_is_reported(call))
        fill(&f);
    sw_intern_free(&f.subjects);
    sw_intern_free(&f.new_phones);
    sw_call_then(call, note_success);
    return f.status;
}

static struct sw_str subject_of(struct form *f, enum sw_entity entity, struct sw_str id)
{
    return sw_call_subject(f->call, sw_entity_name(entity), id);
}

static bool is_submitted(struct form *f, enum sw_entity entity, struct sw_str id)
{
    return sw_intern_find(&f->subjects, subject_of(f, entity, id)) != SW_NONE;
}

static void submit(struct form *f, enum sw_entity entity, struct sw_str id,
                   const struct sw_json *data)
{
    struct sw_str subject = subject_of(f, entity, id);

    sw_intern_add(&f->subjects, subject);
    if (f->status == SW_STATUS_OK)
        sw_call_submit_staff(
            f->call, sw_arena_printf(&f->call->arena, "registry.%s", sw_entity_name(entity)).p,
            subject, data);
}

static void check_version(struct form *f, struct sw_str version)
{
    if (sw_arg(f->call, "version").n > 0 && !sw_str_eq(sw_arg(f->call, "version"), version))
        FAIL(f, SW_STATUS_CONFLICT,
             _("somebody else has changed this entry since you opened it, so nothing was saved; "
               "open it again and check what it says now"));
}

/* Returns the cadre that the argument names, or SW_NONE after recording the error. */
static uint32_t find_cadre(struct form *f, const char *argument)
{
    uint32_t cadre = sw_intern_find(&f->r->cadre_id, sw_arg(f->call, argument));

    if (cadre != SW_NONE && !f->r->cadre[cadre].is_retracted)
        return cadre;
    FAIL(f, SW_STATUS_INVALID,
         _("no cadre has this name or phone; for a shared name, give the phone"));
    return SW_NONE;
}

/* Returns the cadre whose entry the form edits, like find_cadre(), and checks the version. */
static uint32_t open_cadre(struct form *f)
{
    uint32_t cadre = find_cadre(f, "cadre");

    if (cadre != SW_NONE)
        check_version(f, sw_staff_entry_version(sw_call_result(f->call)->engine, cadre));
    return cadre;
}

/* Checks a typed name, and returns the typed phone number as 11 digits. */
static struct sw_str read_person(struct form *f, struct sw_str name, struct sw_str phone)
{
    char digits[SW_PHONE_SIZE] = "";
    char scratch[SW_NUMBER_SIZE];

    if (name.n == 0 || sw_utf8_length(name) > NAME_CHARACTERS || sw_str_has(name, "~"))
        FAIL(f, SW_STATUS_INVALID, _("give a name of at most %d characters"), NAME_CHARACTERS);
    if (!sw_phone_read(sw_digits_normalise(phone, scratch), digits))
        FAIL(f, SW_STATUS_INVALID, _("%.*s needs a mobile number of 11 digits"), SW_STR_ARG(name));
    return sw_arena_str(&f->call->arena, sw_str(digits));
}

/* Returns the first cadre with this number of 11 digits, or SW_NONE. */
static uint32_t holder_of(struct form *f, struct sw_str phone)
{
    struct sw_buf token = {0};

    if (phone.n == 0)
        return SW_NONE;
    sw_pseudonym_of(f->r->key, SW_PERSONAL_PHONE, phone, &token);
    return sw_registry_phone(f->r, sw_buf_move(&token, &f->call->arena));
}

static void refuse_taken_phone(struct form *f, uint32_t holder)
{
    FAIL(f, SW_STATUS_CONFLICT, _("the number %.*s belongs to %.*s; check the name and the number"),
         SW_STR_ARG(sw_registry_text(f->r, f->r->cadre[holder].phone)),
         SW_STR_ARG(sw_registry_text(f->r, f->r->cadre[holder].name)));
}

/* Returns the id of the removed cadre with this name and phone, or else an unused one. */
static struct sw_str id_to_add(struct form *f, struct sw_str name, struct sw_str phone)
{
    struct sw_str id = phone;

    for (uint32_t i = 0; i < f->r->cadre_id.count; i++) {
        const struct sw_cadre *c = &f->r->cadre[i];

        if (c->is_removed && sw_str_eq(value_of(f->call, c->name), name) &&
            sw_str_eq(value_of(f->call, c->phone), phone))
            return sw_intern_text(&f->r->cadre_id, i);
    }
    do
        id = sw_str_sub(sw_call_sign(f->call, "cadre %.*s", SW_STR_ARG(id)), 0, SW_MATCH_SIZE - 1);
    while (sw_intern_find(&f->r->cadre_id, id) != SW_NONE);
    return id;
}

/* Returns the id of the person with this name and phone, who is added if necessary. */
static struct sw_str find_or_add(struct form *f, struct sw_str name, struct sw_str phone)
{
    uint32_t cadre = holder_of(f, phone);
    struct sw_str id;

    for (uint32_t i = cadre; i != SW_NONE; i = f->r->cadre[i].next_same_phone) {
        if (sw_str_eq(value_of(f->call, f->r->cadre[i].name), name))
            return sw_intern_text(&f->r->cadre_id, i);
    }
    if (cadre != SW_NONE)
        refuse_taken_phone(f, cadre);
    id = id_to_add(f, name, phone);
    if (!is_submitted(f, SW_ECADRE, id))
        submit(f, SW_ECADRE, id, SW_OBJECT(f->call, {"name", name}, {"phone", phone}));
    return id;
}

static void fill_person(struct form *f)
{
    struct sw_str name = sw_str_trim(sw_arg(f->call, "name"));
    struct sw_str phone = sw_arg(f->call, "phone");
    uint32_t cadre, holder;

    if (sw_arg(f->call, "cadre").n == 0) {
        find_or_add(f, name, read_person(f, name, phone));
        return;
    }
    cadre = open_cadre(f);
    if (cadre == SW_NONE)
        return;
    if (name.n == 0)
        name = value_of(f->call, f->r->cadre[cadre].name);
    phone = read_person(f, name, phone.n > 0 ? phone : value_of(f->call, f->r->cadre[cadre].phone));
    holder = holder_of(f, phone);
    if (holder != SW_NONE && f->r->cadre[holder].phone != f->r->cadre[cadre].phone)
        refuse_taken_phone(f, holder);
    submit(f, SW_ECADRE, sw_arg(f->call, "cadre"),
           SW_OBJECT(f->call, {"name", name}, {"phone", phone}));
}

static enum sw_status staff_set(struct sw_call *call)
{
    return run_form(call, fill_person);
}

/* ---- leave and households ----------------------------------------------------------------- */

static void fill_leave(struct form *f)
{
    struct sw_call *call = f->call;
    struct sw_str from =
        sw_arg(call, "from").n > 0 ? sw_arg(call, "from") : date_of(call, today(call));
    sw_day first = 0, last = 0;

    if (open_cadre(f) == SW_NONE)
        return;
    if (sw_arg(call, "stand_in").n > 0)
        find_cadre(f, "stand_in");
    sw_date_parse(from, &first);
    sw_date_parse(sw_arg(call, "until"), &last);
    if (last < first || last < today(call))
        FAIL(f, SW_STATUS_INVALID,
             _("the last day of leave must not lie before its first day or "
               "in the past"));
    submit(f, SW_EABSENCE, sw_arena_printf(&call->arena, "%s-%s", sw_arg(call, "cadre").p, from.p),
           SW_OBJECT(call, {"cadre", sw_arg(call, "cadre")}, {"from", from},
                     {"until", sw_arg(call, "until")}, {"stand_in", sw_arg(call, "stand_in")}));
}

static enum sw_status staff_leave(struct sw_call *call)
{
    return run_form(call, fill_leave);
}

static void fill_return(struct form *f)
{
    uint32_t cadre = open_cadre(f);

    for (uint32_t id = 0; id < f->r->absence_id.count; id++) {
        const struct sw_absence *a = absence_of(f->call, id);
        struct sw_json *data;

        if (a == NULL || a->cadre != cadre)
            continue;
        data = SW_OBJECT(f->call, {"from", date_of(f->call, a->from)},
                         {"cadre", sw_arg(f->call, "cadre")});
        sw_call_add_bool(f->call, data, "cancelled", true);
        submit(f, SW_EABSENCE, sw_intern_text(&f->r->absence_id, id), data);
    }
}

static enum sw_status staff_end_leave(struct sw_call *call)
{
    return run_form(call, fill_return);
}

/* Gives the cadre's present and future households to the cadre in the argument `to`. */
static void hand_over(struct form *f, uint32_t cadre)
{
    sw_day day = today(f->call);

    if (find_cadre(f, "to") == cadre && f->status == SW_STATUS_OK)
        f->status = sw_call_fault(f->call, "to", _("the successor must be somebody else"));
    for (uint32_t id = 0; id < f->r->assignment_id.count && f->status == SW_STATUS_OK; id++) {
        const struct sw_assignment *a = assignment_of(f->call, id);

        if (a != NULL && !a->of_area && a->who == cadre)
            submit(f, SW_EASSIGNMENT, sw_intern_text(&f->r->assignment_id, id),
                   SW_OBJECT(f->call,
                             {"household", sw_intern_text(&f->r->household_id, a->subject)},
                             {"cadre", sw_arg(f->call, "to")},
                             {"from", date_of(f->call, a->from > day ? a->from : SW_DAY_NEVER)},
                             {"until", date_of(f->call, a->until)}));
    }
}

static void fill_hand_over(struct form *f)
{
    hand_over(f, open_cadre(f));
}

static enum sw_status staff_hand_over(struct sw_call *call)
{
    return run_form(call, fill_hand_over);
}

/* ---- removal ------------------------------------------------------------------------------ */

/* Checks whether somebody else has the role of a post in its area today. */
static bool has_colleague(struct form *f, const struct sw_assignment *post)
{
    const struct sw_registry *r = f->r;

    for (uint32_t i = r->area[post->subject].assignment; i != SW_NONE; i = r->assignment[i].older) {
        const struct sw_assignment *a = &r->assignment[i];
        const uint32_t holder = sw_assignment_holder(r, a);

        if (sw_assignment_in_force(a, today(f->call)) && holder != SW_NONE &&
            holder != sw_assignment_holder(r, post) &&
            sw_str_eq(role_of(f->call, a), role_of(f->call, post)))
            return true;
    }
    return false;
}

/* Refuses a removal that would leave work with nobody. The cases of a vacant post go to the level
 * above it, which the county does not have. */
static void check_succession(struct form *f, uint32_t cadre)
{
    const struct sw_registry *r = f->r;
    const struct sw_str name = sw_registry_text(r, r->cadre[cadre].name);

    for (uint32_t id = 0; id < r->assignment_id.count; id++) {
        const struct sw_assignment *a = assignment_of(f->call, id);

        if (a == NULL || sw_assignment_holder(r, a) != cadre)
            continue;
        if (!a->of_area && sw_arg(f->call, "to").n == 0 &&
            sw_household_is_current(&r->household[a->subject]))
            FAIL(f, SW_STATUS_CONFLICT, _("%.*s still has households; say who takes them over"),
                 SW_STR_ARG(name));
        if (a->of_area && r->area[a->subject].parent == SW_NONE && !has_colleague(f, a))
            FAIL(f, SW_STATUS_CONFLICT,
                 _("%.*s is the county's only %.*s; give the post to a successor first"),
                 SW_STR_ARG(name), SW_STR_ARG(role_of(f->call, a)));
    }
}

static void fill_removal(struct form *f)
{
    const uint32_t cadre = open_cadre(f);
    struct sw_json *data;

    if (cadre == SW_NONE)
        return;
    check_succession(f, cadre);
    if (sw_arg(f->call, "to").n > 0)
        hand_over(f, cadre);
    data = SW_OBJECT(f->call, {"name", value_of(f->call, f->r->cadre[cadre].name)},
                     {"phone", value_of(f->call, f->r->cadre[cadre].phone)});
    sw_call_add_bool(f->call, data, "removed", true);
    submit(f, SW_ECADRE, sw_arg(f->call, "cadre"), data);
}

static enum sw_status staff_remove(struct sw_call *call)
{
    return run_form(call, fill_removal);
}

/* ---- the posts of an area ----------------------------------------------------------------- */

/* A post as the register has it, or as the form asks for it. */
struct post {
    struct sw_str role, holder;    /* the role's label, and the cadre's id or an empty text */
    struct sw_str gateway;         /* of the chat group, or an empty text */
    bool keeps_gateway;            /* the form does not mention the chat group */
    struct sw_str id;              /* the id of the assignment, if it is registered */
    const struct sw_assignment *a; /* NULL if it is not */
    bool is_done;                  /* it has been matched with a post of the other list */
};

struct posts {
    struct post at[POSTS_MAX];
    size_t n;
    uint32_t area;
    struct sw_str version;
};

/* Returns the present and future posts of the area in the argument, or NULL after recording the
 * error. */
static struct posts *read_posts(struct sw_call *call)
{
    const struct sw_registry *r = sw_call_registry(call);
    struct posts *all = SW_ARENA_NEW(&call->arena, struct posts);
    uint64_t sum = 0;

    all->area = sw_registry_area(r, sw_arg(call, "area"));
    if (all->area == SW_NONE) {
        sw_call_fail(call, SW_STATUS_NOT_FOUND, _("no place in the register is called %.*s"),
                     SW_STR_ARG(sw_arg(call, "area")));
        return NULL;
    }
    for (uint32_t id = 0; id < r->assignment_id.count && all->n < POSTS_MAX; id++) {
        const struct sw_assignment *a = assignment_of(call, id);
        uint32_t cadre;

        if (a == NULL || !a->of_area || a->subject != all->area)
            continue;
        cadre = r->team[a->who].leader;
        sum += sw_staff_version(r, SW_EASSIGNMENT, id) + sw_staff_version(r, SW_ETEAM, a->who) +
               sw_staff_version(r, SW_ECADRE, cadre);
        all->at[all->n++] = (struct post){
            .role = role_of(call, a),
            .holder = cadre == SW_NONE ? SW_STR("") : sw_intern_text(&r->cadre_id, cadre),
            .gateway = sw_registry_text(r, r->team[a->who].gateway),
            .id = sw_intern_text(&r->assignment_id, id),
            .a = a};
    }
    all->version = sw_call_sign(call, "version %llu", (unsigned long long)sum);
    return all;
}

static void put_titles(const struct sw_result *out, uint32_t area)
{
    struct sw_str title;

    for (size_t i = 0; (title = sw_area_role(out->engine, area, i)).n > 0; i++)
        SW_PUT(out, TEXT, title);
}

static void put_chat_groups(struct sw_call *call)
{
    for (size_t i = 0; i < sw_gateways_count(call->api->gateways); i++) {
        const struct sw_gateway *gateway = sw_gateway_at(call->api->gateways, i);

        if (sw_gateway_kind(gateway) == SW_GATEWAY_WEBHOOK)
            SW_PUT(sw_call_result(call), TEXT, sw_gateway_name(gateway));
    }
}

#define POST(FIELD, FIELD_IF)                                                                      \
    FIELD("title", TEXT, p->role, "岗位", "ROLE")                                                  \
    FIELD_IF(cadre != SW_NONE, "cadre", CADRE, cadre, "姓名", "NAME")                              \
    FIELD_IF(cadre != SW_NONE, "phone", PHONE, sw_registry_text(r, r->cadre[cadre].phone),         \
             "手机号", "PHONE")                                                                    \
    FIELD_IF(p->gateway.n > 0, "gateway", TEXT, p->gateway, "工作群", "CHAT GROUP",                \
             .is_rare = true)                                                                      \
    FIELD("since", DATE, p->a->from, "从", "FROM")                                                 \
    FIELD_IF(p->a->until != SW_DAY_NEVER, "until", DATE, p->a->until, "到", "UNTIL")
#define POSTS(FIELD, FIELD_IF)                                                                     \
    FIELD("version", TEXT, all->version, NULL)                                                     \
    FIELD("titles", LIST(TEXT), put_titles(sw_call_result(call), all->area),                       \
          .description = "The labels of the roles that the area can have.")                        \
    FIELD("chat_groups", LIST(TEXT), put_chat_groups(call),                                        \
          .description = "The configured gateways that a post can have as its chat group.")

static enum sw_status staff_posts(struct sw_call *call)
{
    const struct sw_registry *r = sw_call_registry(call);
    const struct posts *all = read_posts(call);

    if (all == NULL)
        return SW_STATUS_NOT_FOUND;
    for (const struct post *p = all->at; p < SW_ARRAY_END(all->at, all->n); p++) {
        uint32_t cadre = r->team[p->a->who].leader;

        SW_CALL_ITEM(call, SW_SORT_KEY(sw_intern_find(&r->assignment_id, p->id)), POST);
    }
    SW_PUT_FIELDS(sw_call_result(call), POSTS);
    return SW_STATUS_OK;
}

/* Checks whether people.yaml gives the area this role, or one of its posts has it already. */
static bool is_role(struct form *f, const struct posts *old, struct sw_str role)
{
    struct sw_str known;
    bool is_known = false;

    for (size_t i = 0; (known = sw_area_role(sw_call_engine(f->call), old->area, i)).n > 0; i++)
        is_known |= sw_str_eq(known, role);
    for (size_t i = 0; i < old->n; i++)
        is_known |= sw_str_eq(old->at[i].role, role);
    return is_known;
}

/* Checks that messages would reach the chat group of a post, unless its role has it already. */
static void check_chat_group(struct form *f, const struct posts *old, const struct post *p)
{
    const struct sw_gateway *gateway = sw_gateway_find(f->call->api->gateways, p->gateway);

    for (size_t i = 0; i < old->n; i++) {
        if (sw_str_eq(old->at[i].role, p->role) && sw_str_eq(old->at[i].gateway, p->gateway))
            return;
    }
    if (gateway == NULL || sw_gateway_kind(gateway) != SW_GATEWAY_WEBHOOK)
        FAIL(f, SW_STATUS_INVALID, _("no chat group called %.*s is configured"),
             SW_STR_ARG(p->gateway));
    if (!sw_role_gets_alerts(sw_call_rules(f->call), p->role))
        FAIL(f, SW_STATUS_INVALID,
             _("the role %.*s gets no alerts, so its chat group would get none either"),
             SW_STR_ARG(p->role));
}

/* Checks whether the form has a post with this phone. */
static bool is_in_form(struct form *f, struct sw_str phone)
{
    for (const struct sw_json *v = sw_arg_values(f->call, "posts"); v != NULL; v = v->next) {
        struct sw_str rest = v->text, cell = SW_STR("");
        char digits[SW_PHONE_SIZE];
        char scratch[SW_NUMBER_SIZE];

        while (sw_str_split(&rest, ',', &cell)) {
            if (sw_phone_read(sw_digits_normalise(cell, scratch), digits) &&
                sw_str_is(phone, digits))
                return true;
        }
    }
    return false;
}

/* Returns the id of a post's holder, like find_or_add(). If one of the area's people has this name
 * and the form drops their number, it is that person with a new phone. */
static struct sw_str find_holder(struct form *f, const struct posts *old, struct sw_str name,
                                 struct sw_str phone)
{
    for (size_t i = 0; i < old->n && holder_of(f, phone) == SW_NONE; i++) {
        const struct sw_str id = old->at[i].holder;
        const uint32_t cadre = sw_intern_find(&f->r->cadre_id, id);
        const struct sw_str change = sw_arena_printf(&f->call->arena, "%u %s", cadre, phone.p);

        if (cadre == SW_NONE || !sw_str_eq(value_of(f->call, f->r->cadre[cadre].name), name) ||
            is_in_form(f, value_of(f->call, f->r->cadre[cadre].phone)))
            continue;
        if (!is_submitted(f, SW_ECADRE, id)) {
            submit(f, SW_ECADRE, id, SW_OBJECT(f->call, {"name", name}, {"phone", phone}));
            sw_intern_add(&f->new_phones, change);
        }
        if (sw_intern_find(&f->new_phones, change) != SW_NONE)
            return id;
    }
    return find_or_add(f, name, phone);
}

/* Reads a post that is given as ROLE,NAME,PHONE[,GROUP]. A role alone is a vacant post. */
static struct post read_post(struct form *f, const struct posts *old, struct sw_str text)
{
    struct sw_str role = SW_STR(""), name = SW_STR(""), phone = SW_STR("");
    struct post p = {.holder = SW_STR("")};

    sw_str_split(&text, ',', &role);
    sw_str_split(&text, ',', &name);
    sw_str_split(&text, ',', &phone);
    p.keeps_gateway = !sw_str_split(&text, ',', &p.gateway);
    name = sw_str_trim(name);
    p.role = sw_post_label(sw_call_engine(f->call), old->area, sw_str_trim(role));
    if (!is_role(f, old, p.role))
        FAIL(f, SW_STATUS_INVALID, _("%.*s has no role %.*s"),
             SW_STR_ARG(sw_area_name(f->r, old->area)), SW_STR_ARG(p.role));
    if (p.gateway.n > 0)
        check_chat_group(f, old, &p);
    if (name.n + phone.n > 0)
        p.holder = find_holder(f, old, name, read_person(f, name, phone));
    return p;
}

/* Returns the number of a team's assignments that are not over. */
static uint32_t count_areas(struct form *f, uint32_t team)
{
    const struct sw_registry *r = f->r;
    sw_day day = today(f->call);
    uint32_t n = 0;

    for (const struct sw_assignment *a = r->assignment;
         a < SW_ARRAY_END(r->assignment, r->assignments); a++)
        n += a->of_area && a->who == team && !a->ended && a->until >= day;
    return n;
}

/* Adds a new post. Its id has the form that staff lists use, so the next list replaces its
 * holder. */
static void add_post(struct form *f, uint32_t area, const struct post *p)
{
    struct sw_call *call = f->call;
    struct sw_str code = sw_area_code(f->r, area);
    struct sw_str id;

    for (unsigned int n = 1;; n++) {
        uint32_t assignment, team;

        id =
            sw_arena_printf(&call->arena, "%.*s-%.*s-%u", SW_STR_ARG(code), SW_STR_ARG(p->role), n);
        assignment = sw_intern_find(&f->r->assignment_id, id);
        team = sw_intern_find(&f->r->team_id, id);
        if (!is_submitted(f, SW_ETEAM, id) &&
            (assignment == SW_NONE || assignment_of(call, assignment) == NULL) &&
            (team == SW_NONE || count_areas(f, team) == 0))
            break;
    }
    submit(f, SW_ETEAM, id,
           SW_OBJECT(
               call,
               {"name", sw_arena_printf(&call->arena, "%.*s%.*s",
                                        SW_STR_ARG(sw_area_name(f->r, area)), SW_STR_ARG(p->role))},
               {"leader", p->holder}, {"gateway", p->gateway}, {"role", p->role}));
    submit(f, SW_EASSIGNMENT, id, SW_OBJECT(call, {"area", code}, {"team", id}));
}

static void end_post(struct form *f, const struct post *p)
{
    sw_day last = today(f->call) - 1;

    submit(f, SW_EASSIGNMENT, p->id,
           SW_OBJECT(f->call, {"area", sw_area_code(f->r, p->a->subject)},
                     {"team", sw_intern_text(&f->r->team_id, p->a->who)},
                     {"from", date_of(f->call, p->a->from < last ? p->a->from : last)},
                     {"until", date_of(f->call, last)}));
}

/* Gives a post another holder or chat group, if `wanted` has one. */
static void change_post(struct form *f, const struct post *old, const struct post *wanted)
{
    const struct sw_team *team = &f->r->team[old->a->who];
    const struct sw_str gateway = wanted->keeps_gateway ? old->gateway : wanted->gateway;

    if (sw_str_eq(wanted->holder, old->holder) && sw_str_eq(gateway, old->gateway))
        return;
    submit(f, SW_ETEAM, sw_intern_text(&f->r->team_id, old->a->who),
           SW_OBJECT(f->call, {"name", sw_registry_text(f->r, team->name)},
                     {"leader", wanted->holder}, {"gateway", gateway},
                     {"role", sw_registry_text(f->r, team->role)}));
}

/* Returns an unmatched registered post with the role of `wanted` and marks both as matched, or
 * returns NULL. With `same_holder` the holder must be equal too. Otherwise the post must be one
 * that a successor can take over: in force, open-ended, and with a team that has no other area. */
static struct post *match(struct form *f, struct posts *old, struct post *wanted, bool same_holder)
{
    for (struct post *p = old->at; p < SW_ARRAY_END(old->at, old->n) && !wanted->is_done; p++) {
        if (p->is_done || !sw_str_eq(p->role, wanted->role))
            continue;
        if (same_holder ? sw_str_eq(p->holder, wanted->holder)
                        : p->a->from <= today(f->call) && p->a->until == SW_DAY_NEVER &&
                              count_areas(f, p->a->who) == 1) {
            p->is_done = wanted->is_done = true;
            return p;
        }
    }
    return NULL;
}

static void fill_posts(struct form *f)
{
    struct posts *old = read_posts(f->call);
    struct posts *wanted = SW_ARENA_NEW(&f->call->arena, struct posts);

    if (old == NULL) {
        f->status = SW_STATUS_NOT_FOUND;
        return;
    }
    check_version(f, old->version);
    for (const struct sw_json *v = sw_arg_values(f->call, "posts"); v != NULL; v = v->next) {
        const struct post *same;

        if (wanted->n == POSTS_MAX) {
            FAIL(f, SW_STATUS_INVALID, _("an area can have at most %d posts"), POSTS_MAX);
            return;
        }
        wanted->at[wanted->n] = read_post(f, old, v->text);
        same = match(f, old, &wanted->at[wanted->n], true);
        if (same != NULL)
            change_post(f, same, &wanted->at[wanted->n]);
        wanted->n++;
    }
    for (struct post *p = wanted->at; p < SW_ARRAY_END(wanted->at, wanted->n); p++) {
        const struct post *succeeded = match(f, old, p, false);

        if (succeeded != NULL)
            change_post(f, succeeded, p);
        else if (!p->is_done)
            add_post(f, old->area, p);
    }
    for (const struct post *p = old->at; p < SW_ARRAY_END(old->at, old->n); p++) {
        if (!p->is_done)
            end_post(f, p);
    }
}

static enum sw_status staff_set_posts(struct sw_call *call)
{
    return run_form(call, fill_posts);
}

/* clang-format off */
#define AREA  SW_ARG_ID("area", "AREA", N_("the code or name of a village, township or the county"))
#define VERSION                                                                                    \
    {"version", "VERSION", N_("refuse the change unless the list still shows this version"),       \
     .type = SW_ARG_TEXT}
/* clang-format on */

const struct sw_operation sw_staff_operations[] = {
    {
        .name = "staff list",
        .is_common = true,
        .summary = N_("List the staff with their phones, posts, households and leave"),
        .details = N_("Without the permission `resolve`, only --unreachable is allowed. It then "
                      "lists those who have an open case in your area."),
        .example = "",
        .place = SW_RUNS_ON_ENGINE,
        .is_quick = true,
        .permission = SW_PERMISSION_WORKBENCH | SW_PERMISSION_RESOLVE,
        .filters_by_area = true,
        .audit = "list/staff",
        .handler = staff_list,
        .resource = &sw_staff_resource,
    },
    {
        .name = "staff posts",
        .summary = N_("List who holds the posts of an area"),
        .args = SW_ARGS(AREA),
        .example = "石桥村",
        .permission = SW_PERMISSION_RESOLVE,
        .audit = "list/staff",
        .handler = staff_posts,
        .item = SW_RESULT(POST),
        .result = SW_RESULT(POSTS),
    },
    {
        .name = "staff set",
        .summary = N_("Add a member of staff, or change a name or phone number"),
        .details = N_("The old number is notified by text message when it has been replaced."),
        .args = SW_ARGS({"cadre", "CADRE", N_("whom to change; without it a person is added"),
                         .kind = "cadre", .is_positional = true},
                        {"name", "NAME", N_("the person's name"), .type = SW_ARG_TEXT},
                        {"phone", "PHONE", N_("the person's mobile number"), .type = SW_ARG_TEXT},
                        VERSION),
        .example = "--name 孙晓梅 --phone 13900139021",
        .kind = SW_OP_COMMAND,
        .permission = SW_PERMISSION_RESOLVE,
        .refuses_tokens = true,
        .handler = staff_set,
    },
    {
        .name = "staff set-posts",
        .is_common = true,
        .summary = N_("Set all posts of an area, as when a village's team rotates"),
        .details =
            N_("Name every post that the area is to have, also those that stay. Posts "
               "that are left out end. A holder's name with a new number changes that person's "
               "phone. Other people with new numbers are added to the staff."),
        .args = SW_ARGS(AREA,
                        {"posts", "ROLE,NAME,PHONE",
                         N_("a role in people.yaml and its holder; a fourth value sets the gateway "
                            "of its chat group, or removes it if empty"),
                         .is_positional = true, .is_repeated = true},
                        VERSION),
        .example = "大溪镇 乡镇专干,李国强,13900139022",
        .kind = SW_OP_COMMAND,
        .permission = SW_PERMISSION_RESOLVE,
        .refuses_tokens = true,
        .handler = staff_set_posts,
    },
    {
        .name = "staff leave",
        .summary = N_("Enter a period of leave, with or without a stand-in"),
        .args = SW_ARGS(
            SW_ARG_CADRE,
            {"from", "DATE", N_("the first day; by default today"), .type = SW_ARG_DATE},
            {"until", "DATE", N_("the last day of leave"), SW_ARG_DATE, .is_required = true},
            {"stand_in", "CADRE", N_("who does the work meanwhile"), .kind = "cadre"}, VERSION),
        .example = "C1 --until 2026-12-04 --stand-in C2",
        .kind = SW_OP_COMMAND,
        .permission = SW_PERMISSION_RESOLVE,
        .refuses_tokens = true,
        .handler = staff_leave,
    },
    {
        .name = "staff end-leave",
        .summary = N_("Cancel a cadre's present and future leave"),
        .args = SW_ARGS(SW_ARG_CADRE, VERSION),
        .example = "C1",
        .kind = SW_OP_COMMAND,
        .permission = SW_PERMISSION_RESOLVE,
        .refuses_tokens = true,
        .handler = staff_end_leave,
    },
    {
        .name = "staff hand-over",
        .summary = N_("Give all households of one cadre to another"),
        .args = SW_ARGS(SW_ARG_CADRE,
                        {"to", "CADRE", N_("the successor"), .kind = "cadre", .is_required = true},
                        VERSION),
        .example = "孙晓梅 --to C1",
        .kind = SW_OP_COMMAND,
        .permission = SW_PERMISSION_RESOLVE,
        .refuses_tokens = true,
        .handler = staff_hand_over,
    },
    {
        .name = "staff remove",
        .summary = N_("Remove a member of staff"),
        .details = N_("The person's households go to a successor, and their posts become vacant. "
                      "They get no more messages and cannot log in. Records keep their name."),
        .args = SW_ARGS(
            SW_ARG_CADRE,
            {"to", "CADRE", N_("the successor, if the person has households"), .kind = "cadre"},
            VERSION),
        .example = "孙晓梅 --to C1",
        .kind = SW_OP_COMMAND,
        .permission = SW_PERMISSION_RESOLVE,
        .refuses_tokens = true,
        .handler = staff_remove,
    },
    {0},
};
