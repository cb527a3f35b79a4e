/* family.c - the forms that add and edit a household and its members.
 *
 * They submit the same events as any other source, so the engine decides what needs a second
 * person. A form is checked completely before its first event, because it may have several. */
#include "api/call.h"
#include "api/daemon.h"
#include "api/faults.h"
#include "base/crypto/crypt.h"
#include "base/text/number.h"
#include "base/text/scan.h"
#include "base/text/utf8.h"
#include "core/engine/state/records.h"
#include "core/model/register/members.h"
#include "office/register/register_internal.h"
#include <shouwang/base/pseudonym.h>

#define HEAD      "户主"
#define RELATIONS HEAD "|配偶|之子|之女|之儿媳|之女婿|之孙子|之孙女|之父|之母|其他"

enum { TEXT_CHARACTERS = 20, MEMBERS_MAX = 40, INCOME_FEN_MAX = 1000000000 };

struct form {
    struct sw_call *call;
    const struct sw_engine *e;
    const struct sw_registry *r;
    enum sw_status status;
    uint32_t household;      /* SW_NONE if it is being added */
    char idno[SW_IDNO_SIZE]; /* the typed identity number, or empty */
    uint32_t holder;         /* the registered person who has that number, or SW_NONE */
};

/* Records the form's first error. A call that fails submits none of its events. */
#define FAIL(f, code, ...)                                                                         \
    ((f)->status == SW_STATUS_OK                                                                   \
         ? (void)((f)->status = sw_call_fail((f)->call, code, __VA_ARGS__))                        \
         : (void)0)
/* Does the same for a fault in one of the form's fields. */
#define FAULT(f, name, ...)                                                                        \
    ((f)->status == SW_STATUS_OK                                                                   \
         ? (void)((f)->status = sw_call_fault((f)->call, name, __VA_ARGS__))                       \
         : (void)0)

/* ---- reading a form ----------------------------------------------------------------------- */

static struct sw_str id_of(const struct form *f, uint32_t household)
{
    return sw_arena_str(&f->call->arena, sw_intern_text(&f->r->household_id, household));
}

static bool may_manage(const struct form *f, uint32_t household)
{
    return sw_call_may(f->call, SW_PERMISSION_MANAGE, "household", id_of(f, household));
}

/* Returns the household that an argument names, or SW_NONE if it is absent or wrong. */
static uint32_t read_household(struct form *f, const char *argument)
{
    const uint32_t h = sw_registry_household(f->r, sw_arg(f->call, argument));

    if (sw_arg(f->call, argument).n == 0)
        return SW_NONE;
    if (h == SW_NONE || f->r->household[h].merged_into != SW_NONE || !may_manage(f, h))
        FAIL(f, SW_STATUS_NOT_FOUND, _("this household does not exist or is not yours"));
    else if (f->r->household[h].standing.ended != SW_END_NONE)
        FAIL(f, SW_STATUS_CONFLICT, _("this household has left the register"));
    return f->status == SW_STATUS_OK ? h : SW_NONE;
}

static struct sw_str read_text(struct form *f, const char *argument)
{
    const struct sw_str text = sw_str_trim(sw_arg(f->call, argument));

    if (sw_utf8_length(text) > TEXT_CHARACTERS || sw_str_has(text, "~"))
        FAULT(f, argument, _("give a name of at most %d characters"), TEXT_CHARACTERS);
    return text;
}

static struct sw_str read_phone(struct form *f)
{
    const struct sw_str typed = sw_arg(f->call, "phone");
    char digits[SW_PHONE_SIZE] = "";
    char scratch[SW_NUMBER_SIZE];

    if (typed.n > 0 && !sw_phone_read(sw_digits_normalise(typed, scratch), digits))
        FAULT(f, "phone", _("A mobile number has 11 digits. Leave it out if you have none."));
    return sw_arena_str(&f->call->arena, sw_str(digits));
}

static void read_idno(struct form *f)
{
    const struct sw_str typed = sw_str_trim(sw_arg(f->call, "idno"));
    char scratch[SW_NUMBER_SIZE];
    struct sw_pseudonym found;
    struct sw_str text;
    uint32_t n = 0;

    if (typed.n == 0)
        return;
    if (sw_idno_read(sw_digits_normalise(typed, scratch), f->e->today, f->idno) != SW_IDNO_GOOD) {
        FAULT(f, "idno", _("this is not a valid identity number"));
        return;
    }
    text = sw_service_pseudonymise(f->call->api->service, sw_str(f->idno), &f->call->arena);
    if (sw_pseudonym_next(&text, &found))
        f->holder = sw_registry_idno(f->r, found.token, &n);
    if (n > 1)
        f->holder = f->r->person_of_idno[sw_intern_find(&f->r->idno, found.token)];
}

static void refuse_taken_idno(struct form *f)
{
    FAIL(f, SW_STATUS_CONFLICT,
         _("this identity number is registered already; search the register for it, or ask the "
           "county office"));
}

static void refuse_empty(struct form *f)
{
    FAIL(f, SW_STATUS_INVALID, _("the form is empty; fill in what has changed"));
}

static struct form open_form(struct sw_call *call)
{
    const struct sw_engine *e = sw_call_engine(call);
    struct form f = {
        .call = call, .e = e, .r = &e->registry, .status = SW_STATUS_OK, .holder = SW_NONE};
    const int64_t size = sw_arg_number(call, "members", 0);

    f.household = read_household(&f, "household");
    read_idno(&f);
    if (f.household != SW_NONE && size > 0 && size < sw_members_count(f.r, f.household))
        FAULT(&f, "members", _("the register lists %u members; first record who has died or left"),
              sw_members_count(f.r, f.household));
    return f;
}

/* Returns the id for a new entry, which is the same if the request is repeated. It ends in digits,
 * because messages and replies name a household by the last four. */
static struct sw_str new_id(const struct form *f)
{
    struct sw_call *call = f->call;
    const struct sw_str request =
        sw_arena_printf(&call->arena, "%.*s %.*s %.*s", SW_STR_ARG(call->account),
                        SW_STR_ARG(call->idempotency_key), SW_STR_ARG(sw_arg(call, "name")));
    unsigned long long n = sw_siphash(f->r->key, request.p, request.n);

    if (call->idempotency_key.n == 0)
        sw_random(&n, sizeof(n));
    return sw_arena_printf(&call->arena, SW_LOCAL_PREFIX "%010llu", n % 10000000000);
}

/* ---- events ------------------------------------------------------------------------------- */

/* Adds a household's size to the data, unless it is not positive. */
static struct sw_json *with_size(const struct form *f, struct sw_json *data, int64_t size)
{
    if (size > 0)
        sw_call_add_member(f->call, data, "members_n", SW_JNUMBER,
                           sw_arena_printf(&f->call->arena, "%lld", (long long)size).p);
    return data;
}

static void set_entry(const struct form *f, const char *entity, struct sw_str id,
                      const struct sw_json *data)
{
    if (data->count > 0)
        sw_call_submit_part(f->call, sw_arena_printf(&f->call->arena, "registry.%s", entity).p,
                            sw_call_subject(f->call, entity, id), data);
}

/* Adds the typed identity number to a person's data, with the date of birth and the sex that it
 * holds (GB 11643) unless those were typed too. */
static void add_idno(const struct form *f, struct sw_json *data)
{
    enum { YEAR = 6, MONTH = 10, DAY = 12, SEX = 16 };
    const char *n = f->idno;

    if (n[0] == '\0')
        return;
    sw_call_add_member(f->call, data, "idno", SW_JSTRING, n);
    if (sw_json_get(data, "birth") == NULL)
        sw_call_add_member(
            f->call, data, "birth", SW_JSTRING,
            sw_arena_printf(&f->call->arena, "%.4s-%.2s-%.2s", n + YEAR, n + MONTH, n + DAY).p);
    if (sw_json_get(data, "sex") == NULL)
        sw_call_add_member(f->call, data, "sex", SW_JSTRING, (n[SEX] - '0') % 2 == 1 ? "男" : "女");
}

/* Reverses the reports that a person has died or left. */
static void reverse_departures(const struct form *f, uint32_t person)
{
    const struct sw_schema *schema = f->e->rules->schema;
    const uint32_t household = f->r->person[person].household;

    for (const struct sw_stream *st = schema->streams; st < schema->streams + schema->n_streams;
         st++) {
        struct sw_records r = sw_records_of(f->e, household, st->id, 0);

        while (st->leaves && sw_records_next(&r)) {
            const struct sw_value who = r.value[sw_stream_person(st)];

            if (who.kind == SW_KPERSON && who.i == person)
                sw_call_reverse(f->call, sw_arena_str(&f->call->arena, st->name).p,
                                sw_call_subject(f->call, "household", id_of(f, household)),
                                r.marks.key);
        }
    }
}

/* Registers a person who has left the register or a household again, with the records from then. */
static void bring_back(struct form *f, uint32_t person, struct sw_json *data)
{
    const struct sw_person *p = &f->r->person[person];

    if (!p->standing.is_left_out || !may_manage(f, p->household))
        refuse_taken_idno(f);
    if (p->standing.ended != SW_END_NONE)
        sw_call_add_bool(f->call, data, "ended", false);
    if (p->household == f->household)
        reverse_departures(f, person);
    set_entry(f, "person", sw_intern_text(&f->r->person_id, person), data);
}

/* ---- households --------------------------------------------------------------------------- */

static struct sw_str read_village(struct form *f)
{
    const struct sw_str code = sw_arg(f->call, "area");
    const uint32_t area = sw_registry_area(f->r, code);

    if (code.n > 0 &&
        (area == SW_NONE || !sw_call_may(f->call, SW_PERMISSION_MANAGE, "area", code)))
        FAIL(f, SW_STATUS_NOT_FOUND, _("choose one of your own villages"));
    else if (code.n > 0 && f->r->area[area].first_household == SW_NONE &&
             f->r->area[area].first_child != SW_NONE &&
             !f->r->area[f->r->area[area].first_child].is_part)
        FAIL(f, SW_STATUS_INVALID, _("choose one of your own villages"));
    return code;
}

/* Adds the four parts of the income to the data, if the form has any. The register sums them. */
static void add_income(struct form *f, struct sw_json *data)
{
    static const char *const parts[] = {"wages", "business", "property", "transfers"};
    char yuan[SW_FEN_SIZE];
    const char *missing = NULL;
    size_t given = 0;

    for (size_t i = 0; i < SW_COUNTOF(parts); i++) {
        const int64_t least = strcmp(parts[i], "business") == 0 ? -INCOME_FEN_MAX : 0;
        int64_t fen;

        given += sw_arg(f->call, parts[i]).n > 0;
        if (!sw_fen_parse(sw_arg(f->call, parts[i]), &fen) || fen < least || fen > INCOME_FEN_MAX) {
            missing = missing != NULL ? missing : parts[i];
            continue;
        }
        sw_call_add_member(f->call, data, sw_arena_printf(&f->call->arena, "%s_12m", parts[i]).p,
                           SW_JNUMBER, sw_fen_format(fen, yuan));
    }
    if (given > 0 && missing != NULL)
        FAULT(f, missing,
              _("give all four parts of the income in yuan, with 0 for none; only the business "
                "income may be negative"));
}

/* Adds a household with its head, and returns its id. */
static struct sw_str add_household(struct form *f, struct sw_json *facts)
{
    const struct sw_str name = sw_json_text(facts, "name");
    const struct sw_str id = new_id(f);
    struct sw_json *head =
        SW_OBJECT(f->call, {"household", id}, {"name", name}, {"relation", SW_STR(HEAD)});
    const uint32_t home = f->holder == SW_NONE ? SW_NONE : f->r->person[f->holder].household;

    if (name.n == 0 || sw_json_get(facts, "area") == NULL)
        FAIL(f, SW_STATUS_INVALID, _("a new household needs its village and the name of its head"));
    sw_call_add_member(f->call, facts, "kind", SW_JSTRING, "none");
    add_idno(f, head);
    set_entry(f, "household", id, facts);
    if (f->holder == SW_NONE)
        set_entry(f, "person", id, head);
    else if (!sw_str_eq(id_of(f, home), id))
        bring_back(f, f->holder, head);
    return id;
}

#define SAVED(FIELD, FIELD_IF) FIELD("id", TEXT, id, "户编号", "HOUSEHOLD")

static enum sw_status household_set(struct sw_call *call)
{
    struct form f = open_form(call);
    const uint32_t into = read_household(&f, "into");
    const struct sw_str village = read_village(&f);
    struct sw_str id = sw_arg(call, "household");
    struct sw_json *facts = SW_OBJECT(call, {"area", village}, {"name", read_text(&f, "name")},
                                      {"group", read_text(&f, "group")}, {"phone", read_phone(&f)});

    add_income(&f, with_size(&f, facts, sw_arg_number(call, "members", 0)));
    if (into != SW_NONE &&
        (f.household == SW_NONE || facts->count > 0 || !sw_household_is_local(f.r, f.household)))
        FAIL(&f, SW_STATUS_CONFLICT,
             _("only a locally numbered household can be merged here, and without other changes"));
    else if (into != SW_NONE)
        set_entry(&f, "household", id, SW_OBJECT(call, {"into", id_of(&f, into)}));
    else if (id.n == 0)
        id = add_household(&f, facts);
    else if (sw_arg(call, "name").n + sw_arg(call, "idno").n > 0)
        FAIL(&f, SW_STATUS_INVALID, _("change the head with `household set-member`"));
    else if (facts->count == 0)
        refuse_empty(&f);
    else
        set_entry(&f, "household", id, facts);
    if (f.status == SW_STATUS_OK)
        SW_PUT_FIELDS(sw_call_result(call), SAVED);
    return f.status;
}

/* ---- members ------------------------------------------------------------------------------ */

/* Returns the member whom the form names, or SW_NONE if it names none or is wrong. */
static uint32_t read_member(struct form *f)
{
    const struct sw_str typed = sw_arg(f->call, "member");
    char key[SW_MATCH_SIZE];

    if (typed.n == 0 || f->status != SW_STATUS_OK)
        return SW_NONE;
    for (uint32_t p = f->r->household[f->household].first_person; p != SW_NONE;
         p = f->r->person[p].next_in_household) {
        if (sw_person_is_member(&f->r->person[p]) &&
            (sw_str_eq(typed, sw_member_key(f->r, p, key)) || p == sw_registry_person(f->r, typed)))
            return p;
    }
    FAIL(f, SW_STATUS_NOT_FOUND, _("this person is not, or no longer, a member of this household"));
    return SW_NONE;
}

static struct sw_str name_of(const struct form *f, uint32_t person)
{
    return sw_directory_value(sw_call_directory(f->call),
                              sw_registry_text(f->r, f->r->person[person].shown));
}

static bool is_head(const struct form *f, uint32_t person)
{
    struct sw_value relation;
    struct sw_facts all;

    sw_facts_of_person(f->e, person, &all);
    relation = sw_fact_named(&all, "relation").value;
    return relation.kind == SW_KSTRING
               ? sw_str_is(sw_value_text(relation), HEAD)
               : sw_is_headed_by(f->e, f->household,
                                 sw_registry_text(f->r, f->r->person[person].shown));
}

/* Checks whether the household goes by this name, although its head may not be listed. */
static bool bears_name(const struct form *f, struct sw_str name)
{
    return sw_str_eq(name, sw_directory_value(sw_call_directory(f->call),
                                              sw_head_pseudonym(f->e, f->household)));
}

/* Returns a household's stated size plus `change`, or 0 if the size is unknown. */
static int64_t size_after(const struct form *f, uint32_t household, int change)
{
    struct sw_value size;
    struct sw_facts all;

    sw_facts_of_household(f->e, household, &all);
    size = sw_fact_named(&all, "members_n").value;
    return size.kind == SW_KINT && size.i + change <= MEMBERS_MAX ? size.i + change : 0;
}

static void refuse_relations(struct form *f)
{
    FAULT(f, "relations",
          _("with a change of head, name exactly one head and each other member once"));
}

/* Returns the member's relation in the argument "relations", or an empty text. */
static struct sw_str stated_relation(const struct form *f, uint32_t person)
{
    struct sw_str rest = sw_arg(f->call, "relations");
    struct sw_str relation, member;

    while (rest.n > 0 && sw_str_split(&rest, ',', &relation)) {
        sw_str_cut(&relation, "=", &member);
        if (sw_member_is_named(f->r, person, member) &&
            sw_str_lists(sw_str(RELATIONS), '|', relation))
            return relation;
    }
    return SW_STR("");
}

/* Relates the members to `head`, which is SW_NONE if the form adds that person. `gone` is a member
 * who leaves, or SW_NONE. If the head `is_new`, a note says whose relation is not known. */
static void relate_members(struct form *f, uint32_t head, bool is_new, uint32_t gone)
{
    struct sw_str rest = sw_arg(f->call, "relations");
    struct sw_buf unknown = {0};
    size_t n_unused = 0;

    for (struct sw_str one; rest.n > 0 && sw_str_split(&rest, ',', &one);)
        n_unused++;
    for (uint32_t p = f->r->household[f->household].first_person; p != SW_NONE;
         p = f->r->person[p].next_in_household) {
        struct sw_str relation = stated_relation(f, p);

        if (p == gone || !sw_person_is_member(&f->r->person[p]))
            continue;
        n_unused -= relation.n > 0 && sw_str_is(relation, HEAD) == (p == head);
        if (relation.n == 0 && p != head && (is_new || is_head(f, p))) {
            relation = sw_relation_to_successor(sw_call_result(f->call)->engine, p, head);
            if (sw_str_is(relation, SW_OTHER_RELATION))
                sw_buf_printf(&unknown, "%s%.*s", unknown.n > 0 ? "、" : "",
                              SW_STR_ARG(sw_registry_text(f->r, f->r->person[p].shown)));
        }
        if (relation.n > 0)
            set_entry(
                f, "person", sw_intern_text(&f->r->person_id, p),
                SW_OBJECT(f->call, {"household", id_of(f, f->household)}, {"relation", relation}));
    }
    if (n_unused > 0)
        refuse_relations(f);
    if (unknown.n > 0)
        sw_call_note(f->call, _("Please enter how these are related to the new head: %.*s."),
                     SW_STR_ARG(sw_buf_view(&unknown)));
    sw_buf_free(&unknown);
}

/* Makes the member whom "relations" names the successor of the head `gone`. */
static void replace_head(struct form *f, uint32_t gone)
{
    uint32_t p = f->r->household[f->household].first_person;

    while (p != SW_NONE && !sw_str_is(stated_relation(f, p), HEAD))
        p = f->r->person[p].next_in_household;
    if (p == SW_NONE || !is_head(f, gone)) {
        refuse_relations(f);
        return;
    }
    relate_members(f, p, true, gone);
    set_entry(f, "household", id_of(f, f->household), SW_OBJECT(f->call, {"name", name_of(f, p)}));
}

/* Adds a member, or brings back a former one with this identity number or name. */
static void add_member(struct form *f, struct sw_json *data)
{
    const struct sw_str name = sw_json_text(data, "name");
    uint32_t known = f->holder;

    for (uint32_t p = f->r->household[f->household].first_person; p != SW_NONE && known == SW_NONE;
         p = f->r->person[p].next_in_household) {
        if (sw_str_eq(name_of(f, p), name) &&
            (f->idno[0] == '\0' || f->r->person[p].idno == SW_NONE))
            known = p;
    }
    if (name.n == 0)
        FAULT(f, "name", _("give a name of at most %d characters"), TEXT_CHARACTERS);
    else if (known == SW_NONE)
        set_entry(f, "person", new_id(f), data);
    else if (known != f->holder && sw_person_is_member(&f->r->person[known]))
        FAIL(f, SW_STATUS_CONFLICT, _("this household has a member of this name already"));
    else
        bring_back(f, known, data);
}

/* Edits a member, or adds one if `person` is SW_NONE. */
static void set_member(struct form *f, uint32_t person)
{
    struct sw_call *call = f->call;
    const struct sw_str household = id_of(f, f->household);
    const struct sw_str relation = sw_arg(call, "relation");
    const bool was_head = person != SW_NONE && is_head(f, person);
    const int64_t size = person == SW_NONE ? size_after(f, f->household, 1) : 0;
    struct sw_str name = read_text(f, "name");
    struct sw_json *data = SW_OBJECT(call, {"household", household}, {"name", name},
                                     {"relation", relation}, {"sex", sw_arg(call, "sex")},
                                     {"birth", sw_arg(call, "birth")}, {"phone", read_phone(f)});
    sw_day birth;

    if (sw_date_parse(sw_arg(call, "birth"), &birth) &&
        (birth > f->e->today || sw_civil_of(birth).year < 1900))
        FAULT(f, "birth", _("check the date of birth"));
    if (was_head && relation.n > 0 && !sw_str_is(relation, HEAD))
        FAIL(f, SW_STATUS_CONFLICT, _("make another member the head first"));
    add_idno(f, data);
    if (sw_arg_flag(call, "was_mistaken")) {
        sw_call_add_member(call, data, "was_mistaken", SW_JTRUE, "true");
        if (person == SW_NONE || f->idno[0] == '\0' || f->holder == person)
            FAIL(f, SW_STATUS_INVALID, _("--was-mistaken needs --member and a new --idno"));
    }
    if (person == SW_NONE)
        add_member(f, data);
    else if (f->holder != SW_NONE && f->holder != person)
        refuse_taken_idno(f);
    else
        set_entry(f, "person", sw_intern_text(&f->r->person_id, person), data);
    if (person != SW_NONE && data->count == 1 && sw_arg(call, "members").n == 0)
        refuse_empty(f);
    if (!sw_str_is(relation, HEAD) && sw_arg(call, "relations").n > 0)
        refuse_relations(f);
    if (sw_str_is(relation, HEAD)) {
        relate_members(f, person, !was_head && !(person == SW_NONE && bears_name(f, name)),
                       SW_NONE);
        name = name.n > 0 || person == SW_NONE ? name : name_of(f, person);
    } else if (!was_head) {
        name = SW_STR("");
    }
    set_entry(f, "household", household,
              with_size(f, SW_OBJECT(call, {"name", name}), sw_arg_number(call, "members", size)));
}

static void resize(const struct form *f, uint32_t household, int change)
{
    set_entry(f, "household", id_of(f, household),
              with_size(f, sw_call_object(f->call, NULL, 0), size_after(f, household, change)));
}

static void move_member(struct form *f, uint32_t person, uint32_t to)
{
    const struct sw_str relation = sw_arg(f->call, "relation");

    if (is_head(f, person) || sw_str_is(relation, HEAD))
        FAIL(f, SW_STATUS_CONFLICT, _("make another member the head first"));
    set_entry(f, "person", sw_intern_text(&f->r->person_id, person),
              SW_OBJECT(f->call, {"household", id_of(f, to)},
                        {"relation", relation.n > 0 ? relation : SW_STR(SW_OTHER_RELATION)}));
    resize(f, f->household, -1);
    resize(f, to, 1);
}

static enum sw_status household_set_member(struct sw_call *call)
{
    struct form f = open_form(call);
    const uint32_t to = read_household(&f, "to");
    const uint32_t person = read_member(&f);
    const struct sw_str why = sw_arg(call, "left");
    const bool has_died = sw_str_is(why, "died");

    if (person == SW_NONE && (why.n > 0 || to != SW_NONE))
        FAIL(&f, SW_STATUS_INVALID, _("say which member is meant"));
    if (f.status != SW_STATUS_OK)
        return f.status;
    if (why.n > 0)
        sw_call_submit(call, has_died ? "person.death" : "person.left",
                       sw_call_subject(call, "household", id_of(&f, f.household)),
                       SW_OBJECT(call, {"person", sw_intern_text(&f.r->person_id, person)},
                                 {"why", has_died ? SW_STR("") : why}));
    else if (to != SW_NONE && to != f.household)
        move_member(&f, person, to);
    else if (sw_registry_person(f.r, new_id(&f)) == SW_NONE) /* otherwise the request is a repeat */
        set_member(&f, person);
    if (why.n > 0 && sw_arg(call, "relations").n > 0)
        replace_head(&f, person);
    return f.status;
}

/* clang-format off */
#define NAME_ARG  {"name", "NAME", N_("the person's name"), .is_confidential = true}
#define IDNO_ARG  {"idno", "NUMBER", N_("the person's identity number"), .is_confidential = true}
#define PHONE_ARG {"phone", "PHONE", N_("the person's mobile number"), .is_confidential = true}
#define SIZE_ARG  {"members", "N", N_("the number of members"), SW_ARG_NUMBER, \
                   .label = "家庭人口", .least = 1, .most = MEMBERS_MAX}
/* clang-format on */

const struct sw_operation sw_family_operations[] = {
    {
        .name = "household set",
        .summary = N_("Add a household, or change its village, phone, size or income"),
        .details = N_("Name and identity number are those of a new household's head. It gets a "
                      "local number, and an import that has this person adds the national one."),
        .args = SW_ARGS(
            {"household", "HOUSEHOLD", N_("the household to change; without it one is added"),
             .kind = "household", .is_positional = true},
            {"area", "VILLAGE", N_("the village in which it lives"), .kind = "area"},
            {"group", "TEXT", .help = N_("the village group")}, NAME_ARG, IDNO_ARG, PHONE_ARG,
            SIZE_ARG, {"wages", "YUAN", N_("a year's wages"), .type = SW_ARG_AMOUNT},
            {"business", "YUAN", N_("a year's net income from farming and business"),
             .type = SW_ARG_AMOUNT},
            {"property", "YUAN", N_("a year's income from property"), .type = SW_ARG_AMOUNT},
            {"transfers", "YUAN", N_("a year's pensions, benefits and subsidies"),
             .type = SW_ARG_AMOUNT},
            {"into", "HOUSEHOLD", N_("merge a locally numbered household into this one, for good"),
             .kind = "household"}),
        .example = "H100421 --phone 13900139031",
        .kind = SW_OP_COMMAND,
        .permission = SW_PERMISSION_MANAGE,
        .scope = "household",
        .filters_by_area = true,
        .refuses_tokens = true,
        .handler = household_set,
        .result = SW_RESULT(SAVED),
    },
    {
        .name = "household set-member",
        .summary = N_("Add or change a member, or record a death or departure"),
        .details = N_("Adding a former member again reverses the death or departure. If the head "
                      "has gone, --relations names the next one, as ID=户主."),
        .args = SW_ARGS(
            SW_ARG_HOUSEHOLD,
            {"member", "ID", .help = N_("an id in `household show`; without it a member is added")},
            NAME_ARG, IDNO_ARG, PHONE_ARG,
            {"was_mistaken", NULL,
             N_("the old number was never this person's, so its later records are not theirs"),
             .type = SW_ARG_FLAG},
            {"relation", "RELATION", N_("the relation to the head"), .choices = RELATIONS},
            {"relations", "LIST",
             N_("with a change of head, the others' relations to the new one, as ID=之母,ID=配偶"),
             .is_confidential = true},
            {"sex", "SEX", N_("by default from the identity number"), .choices = "男|女"},
            {"birth", "DATE", N_("by default from the identity number"), .type = SW_ARG_DATE},
            SIZE_ARG,
            {"left", "WHY", N_("only record that the member has gone"),
             .choices = "died|married|moved|jailed|enlisted|other"},
            {"to", "HOUSEHOLD", N_("only move the member to this household"), .kind = "household"}),
        .example = "H100422 --name 李小满 --relation 之女",
        .kind = SW_OP_COMMAND,
        .permission = SW_PERMISSION_MANAGE,
        .scope = "household",
        .refuses_tokens = true,
        .handler = household_set_member,
    },
    {0},
};
