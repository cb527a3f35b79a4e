/* erase.c - checks a request to erase a household, person or applicant, and collects what belongs
 * to that subject. erase_texts.c computes what is left of each text. See engine/erase/erase.h.
 */
#include "base/text/i18n.h"
#include "base/text/utf8.h"
#include "core/engine/erase/erase_internal.h"
#include "core/model/events/cloudevent.h"
#include "core/model/register/members.h"
#include "core/model/register/unregistered.h"
#include <shouwang/base/directory.h>
#include <stdlib.h>

enum { TAIL_DIGITS = 4 };

/* ---- the subject's identifiers ------------------------------------------------------------ */

void sw_erasure_add_id(struct sw_erasure *x, struct sw_str kind, struct sw_str id)
{
    *SW_ADD(x->ids) = (struct identifier){kind, sw_arena_str(&x->arena, id)};
    sw_identifiers_add_id(x->identifiers, kind, id);
    /* A note that is stored under a pseudonym has the number itself. */
    if (sw_str_is(kind, SW_IDNO_SUBJECT) && sw_revealed(x->e, id).n >= SW_LONG_ID)
        sw_identifiers_add_id(x->identifiers, kind, sw_revealed(x->e, id));
}

bool sw_is_unclaimed_number(const struct sw_registry *r, struct sw_str number)
{
    uint32_t bearers;

    return sw_idno_fault_text(number) == NULL && sw_registry_idno(r, number, &bearers) == SW_NONE &&
           bearers == 0 && sw_idno_alias_of(r, number) == SW_NONE &&
           sw_match_of_number(r, number) == NULL;
}

/* Checks whether a pending event gives a number with another name or date of birth than the
 * register. */
static bool is_contested(const struct sw_engine *e, struct sw_str number)
{
    for (uint32_t i = 0; i < sw_n_pending(e); i++) {
        const struct sw_pending_event *p = sw_pending_get(e, i);

        if (p->doubt == SW_DOUBT_DIFFERS && sw_text_has(sw_str(p->body), number))
            return true;
    }
    return false;
}

static void add_aliases(struct sw_erasure *x, uint32_t person)
{
    const struct sw_registry *r = &x->e->registry;

    for (uint32_t i = 0; i < r->idno.count; i++) {
        const struct sw_str number = sw_intern_text(&r->idno, i);

        if (r->former_holder[i] != person || sw_idno_alias_of(r, number) != person)
            continue;
        if (is_contested(x->e, number))
            x->has_contested_alias = true;
        else
            sw_erasure_add_id(x, SW_STR(SW_IDNO_SUBJECT), number);
    }
}

/* Collects what belongs to an identity number that leads to no registered person. */
static void add_unclaimed_number(struct sw_erasure *x, struct sw_str idno)
{
    const struct sw_str subject =
        sw_arena_printf(&x->arena, SW_IDNO_SUBJECT "/%.*s", SW_STR_ARG(idno));

    sw_erasure_add_id(x, SW_STR(SW_IDNO_SUBJECT), idno);
    for (uint32_t i = 0; i < sw_n_pending(x->e) && x->reported_name.n == 0; i++) {
        const struct sw_pending_event *p = sw_pending_get(x->e, i);
        struct sw_envelope env;
        struct sw_err err;

        if (!sw_text_has(sw_str(p->body), idno) ||
            sw_envelope_read(&x->arena, sw_str(p->body), &env, &err) != SW_ACCEPTED ||
            !sw_str_eq(env.subject, subject))
            continue;
        if (x->pending.events == 0)
            x->pending = sw_pending_person(x->e, sw_pending_person_number(p));
        x->reported_name = env.who.name;
    }
}

/* Adds a person's id, identity number and former numbers to the identifiers to erase. A number that
 * belongs to other persons too is left out. */
static void add_person(struct sw_erasure *x, uint32_t person)
{
    const struct sw_registry *r = &x->e->registry;
    struct sw_str id = sw_intern_text(&r->person_id, person);
    uint32_t idno = r->person[person].idno;

    sw_erasure_add_id(x, SW_STR("person"), id);
    *SW_ADD(x->persons) = person;
    if (sw_is_unclaimed_number(r, id))
        add_unclaimed_number(x, id);
    if (idno != SW_NONE && r->person_of_idno[idno] == person &&
        r->person[person].next_same_idno == SW_NONE)
        sw_erasure_add_id(x, SW_STR(SW_IDNO_SUBJECT), sw_intern_text(&r->idno, idno));
    add_aliases(x, person);
    for (uint32_t i = 0; i < r->matches; i++) {
        if (sw_str_eq(sw_registry_text(r, r->match[i].person), id))
            *SW_ADD(x->matched) = r->match[i].identity_hash;
    }
}

/* Fills x->households with the ids of the household and of those merged into it. If the whole
 * household is erased, also adds these ids to the identifiers to erase. */
static void list_households(struct sw_erasure *x)
{
    const struct sw_registry *r = &x->e->registry;
    struct sw_buf ids = {0};
    struct sw_jw w = {.out = &ids};

    sw_jw_array(&w);
    for (uint32_t h = 0; h < r->household_id.count; h++) {
        struct sw_str id = sw_intern_text(&r->household_id, h);

        if (h != x->household && (r->household[h].merged_into == SW_NONE ||
                                  sw_registry_household(r, id) != x->household))
            continue;
        sw_jw_str(&w, id);
        *SW_ADD(x->household_ids) = sw_arena_str(&x->arena, id);
        if (x->person == SW_NONE)
            sw_erasure_add_id(x, SW_STR("household"), id);
    }
    sw_jw_end(&w);
    x->households = sw_buf_move(&ids, &x->arena);
}

static void add_members(struct sw_erasure *x)
{
    const struct sw_registry *r = &x->e->registry;

    for (uint32_t p = r->household[x->household].first_person; p != SW_NONE;
         p = r->person[p].next_in_household)
        add_person(x, p);
}

static void add_phone(struct sw_erasure *x, struct sw_str phone)
{
    if (phone.n == 0 || sw_engine_is_cadre(x->e, phone))
        return;
    *SW_ADD(x->phones) = sw_arena_str(&x->arena, phone);
    sw_identifiers_add_phone(x->identifiers, phone);
}

bool sw_erasure_covers(const struct sw_erasure *x, const struct sw_application *a)
{
    const struct sw_application *chosen = x->applicant;

    if (chosen != NULL)
        return a == chosen ||
               (a->index == SW_NONE && a->village == chosen->village &&
                strcmp(a->name, chosen->name) == 0 && strcmp(a->phone, chosen->phone) == 0);
    if (a->household != SW_NONE)
        return sw_application_household(x->e, a) == x->household;
    return sw_form_fits_household(x->e, sw_application_area(x->e, a), sw_str(a->name),
                                  x->household) ||
           (!sw_application_waits(a) &&
            sw_identifiers_is_unique_name(x->identifiers, sw_str(a->name))) ||
           (!a->is_proxy && a->phone[0] != '\0' &&
            sw_str_is(sw_household_text(x->e, x->household, "phone"), a->phone));
}

void sw_erasure_list_applications(struct sw_erasure *x)
{
    uint32_t n;
    const struct sw_application *all = sw_applications(x->e, &n);
    struct sw_buf numbers = {0};
    struct sw_jw w = {.out = &numbers};

    x->applications.n = 0;
    sw_jw_array(&w);
    for (uint32_t i = 0; i < n; i++) {
        const bool is_own = all[i].phone_owner == PHONE_UNCHECKED
                                ? all[i].is_verified && !all[i].is_proxy
                                : all[i].phone_owner == PHONE_OF_FAMILY;

        if (!sw_erasure_covers(x, &all[i]))
            continue;
        *SW_ADD(x->applications) = &all[i];
        sw_jw_str(&w, sw_arena_printf(&x->arena, "%u", all[i].number));
        if (is_own && x->person == SW_NONE)
            add_phone(x, sw_str(all[i].phone));
    }
    sw_jw_end(&w);
    x->application_numbers = sw_buf_move(&numbers, &x->arena);
}

static void describe_household(struct sw_erasure *x)
{
    const struct sw_registry *r = &x->e->registry;
    struct sw_str id = sw_intern_text(&r->household_id, x->household);
    struct sw_str head = sw_head_name(x->e, x->household);

    x->masked = sw_arena_printf(&x->arena, "%.*s%.*s%s",
                                SW_STR_ARG(sw_area_name(r, sw_place_of(x->e, x->household))),
                                SW_STR_ARG(sw_utf8_prefix(head, 1)), head.n > 0 ? "*" : "");
    add_phone(x, sw_household_text(x->e, x->household, "phone"));
    x->code = sw_arena_printf(&x->arena, "户号%.*s", SW_STR_ARG(sw_utf8_suffix(id, TAIL_DIGITS)));
}

static void describe_family(struct sw_erasure *x)
{
    const struct sw_registry *r = &x->e->registry;
    struct sw_engine *view = sw_view_open(x->e, x->e->rules, x->e->today);

    x->village = sw_arena_str(&x->arena, sw_place_name(view, x->household, false));
    x->family = sw_arena_str(&x->arena, sw_family_name(view, x->household));
    if (x->person != SW_NONE &&
        !sw_text_has(x->family, sw_registry_text(r, r->person[x->person].shown)) &&
        !sw_text_has(x->family, sw_registry_text(r, r->person[x->person].listed_name)))
        x->family = SW_STR("");
    sw_view_close(view);
}

/* ---- the request -------------------------------------------------------------------------- */

static bool erases_household(const struct sw_erasure *x)
{
    return x->person == SW_NONE && x->applicant == NULL && !x->is_unregistered;
}

static void put_hash(struct sw_jw *w, uint64_t key)
{
    char letters[SW_MATCH_SIZE];

    sw_match_id_format(key, letters);
    sw_jw_cstr(w, letters);
}

/* Writes the hashes by which a restored database finds the erased applications that its register
 * does not lead to. Their number is limited, because a restore may read the whole log for each. */
static void put_application_hashes(const struct sw_erasure *x, struct sw_jw *w)
{
    enum { HASHES_MAX = 8 };

    for (uint32_t i = 0, n = 0; i < x->applications.n && n < HASHES_MAX; i++) {
        const struct sw_application *a = x->applications.at[i];

        if (a->key != 0 && (x->applicant != NULL || !a->is_name_known)) {
            put_hash(w, a->key);
            n++;
        }
    }
}

/* Builds x->body, the erasure request as it is written to the log, with hashes in place of the
 * erased identifiers. `key` is one more hash to include, or 0. */
static void put_body(struct sw_erasure *x, const struct sw_envelope *env, sw_time at, uint64_t key)
{
    struct sw_buf out = {0};
    struct sw_jw w = {.out = &out};

    sw_cloudevent_begin(&w, env->id, env->source, SW_STR(SW_PERSON_ERASE),
                        sw_arena_printf(&x->arena, "household/%s", x->name));
    sw_cloudevent_time(&w, "time", at, 0);
    sw_cloudevent_data(&w);
    sw_jw_member(&w, "by", sw_json_text(env->data, "by"));
    sw_jw_member(&w, "reason", sw_json_text(env->data, "reason"));
    sw_jw_member(&w, "of", erases_household(x) ? SW_STR("household") : SW_STR("person"));
    sw_jw_list(&w, "who");
    for (uint32_t i = 0; i < x->ids.n; i++)
        put_hash(&w, sw_event_key(&x->e->registry, x->ids.at[i].kind, x->ids.at[i].id));
    x->ids_in_body = x->ids.n;
    put_application_hashes(x, &w);
    if (key != 0)
        put_hash(&w, key);
    sw_jw_end(&w);
    sw_cloudevent_end(&w);
    x->body = sw_buf_move(&out, &x->arena);
}

static struct sw_erasure *begin(const struct sw_engine *e, int64_t seq)
{
    struct sw_erasure *x = sw_calloc(1, sizeof(*x));

    x->e = e;
    x->seq = seq;
    x->application_numbers = SW_STR("[]");
    x->household = x->person = SW_NONE;
    snprintf(x->name, sizeof(x->name), "~%lld", (long long)seq);
    x->identifiers = sw_identifiers_new(e, sw_str(x->name));
    return x;
}

void sw_erasure_free(struct sw_erasure *x)
{
    if (x == NULL)
        return;
    sw_arena_free(&x->arena);
    sw_arena_free(&x->text);
    sw_identifiers_free(x->identifiers);
    free(x->ids.at);
    free(x->foreign_ids.at);
    free(x->names.at);
    free(x->household_ids.at);
    free(x->matched.at);
    free(x->persons.at);
    free(x->phones.at);
    free(x->applications.at);
    free(x);
}

/* Returns the person whom an id, the key on a page or an identity number names, or SW_NONE. It may
 * be an unregistered member, whom only a department's event has placed in a household. */
static uint32_t person_named(const struct sw_registry *r, struct sw_str typed)
{
    const struct sw_match *match = sw_match_of_number(r, typed);
    uint32_t person = sw_registry_person(r, typed);
    uint32_t bearers = 0;
    uint64_t key;

    if (person == SW_NONE)
        person = sw_registry_idno(r, typed, &bearers);
    if (person != SW_NONE || bearers > 0)
        return person;
    person = match != NULL ? sw_registry_person(r, sw_registry_text(r, match->person))
                           : sw_idno_alias_of(r, typed);
    if (person != SW_NONE)
        return person;
    for (uint32_t p = 0; sw_match_id_parse(typed, &key) && p < r->person_id.count; p++) {
        if (sw_member_is_named(r, p, typed))
            return p;
    }
    return sw_intern_find(&r->person_id, typed);
}

/* Returns a request's subject with the id under which the register or the events have a person. */
static struct sw_str plain_subject(struct sw_erasure *x, struct sw_str subject)
{
    const struct sw_registry *r = &x->e->registry;
    struct sw_str id = subject;
    uint32_t person;

    if (!sw_str_drop_front(&id, "person/") && !sw_str_drop_front(&id, SW_IDNO_SUBJECT "/"))
        return subject;
    person = person_named(r, id);
    if (person == SW_NONE)
        return sw_arena_printf(&x->arena, SW_IDNO_SUBJECT "/%.*s", SW_STR_ARG(id));
    return sw_arena_printf(&x->arena, "person/%.*s",
                           SW_STR_ARG(sw_intern_text(&r->person_id, person)));
}

/* Looks up the subject to erase, in one of the forms of SW_PERSON_ERASE, and
 * collects its identifiers in *x. Returns false if the subject is unknown. */
static bool find(struct sw_erasure *x, struct sw_str subject)
{
    const struct sw_registry *r = &x->e->registry;
    struct sw_str kind;

    x->applicant = sw_application_by_subject(x->e, subject);
    if (x->applicant != NULL) {
        x->households = SW_STR("[]");
        sw_erasure_list_applications(x);
        return true;
    }
    if (!sw_str_split(&subject, '/', &kind))
        return false;
    if (sw_str_is(kind, SW_IDNO_SUBJECT) && sw_is_unclaimed_number(r, subject)) {
        x->is_unregistered = true;
        x->households = SW_STR("[]");
        add_unclaimed_number(x, subject);
        return true;
    }
    if (sw_str_is(kind, "household"))
        x->household = sw_registry_household(r, subject);
    else if (sw_str_is(kind, "person"))
        x->person = sw_intern_find(&r->person_id, subject);
    if (x->person != SW_NONE)
        x->household = r->person[x->person].is_unregistered
                           ? sw_unregistered_household(r, x->person)
                           : r->person[x->person].household;
    if (x->household == SW_NONE || r->household[x->household].merged_into != SW_NONE)
        return false;
    list_households(x);
    sw_erasure_list_applications(x);
    describe_family(x);
    if (x->person != SW_NONE) {
        add_person(x, x->person);
    } else {
        add_members(x);
        describe_household(x);
    }
    return true;
}

/* Checks whether the erased applications allow the erasure. Sets *err if not. */
static enum sw_code check_applications(const struct sw_erasure *x, struct sw_err *err)
{
    /* An application without a key came by SMS, and was accepted at once. */
    if (x->applicant != NULL && (x->applicant->index != SW_NONE || x->applicant->key == 0))
        return sw_fail(err, SW_EINVALID,
                       _("this application is part of a case: erase its household instead"));
    for (uint32_t i = 0; i < x->applications.n; i++) {
        /* A family that was registered after its application was dismissed has had no answer. */
        const bool is_unanswered =
            x->applicant != NULL && x->applications.at[i] == x->applicant &&
            x->applicant->state == APPLICATION_DISMISSED &&
            sw_application_next_family(x->e, x->applicant, SW_NONE) != SW_NONE;

        if (sw_application_waits(x->applications.at[i]) || is_unanswered)
            return sw_fail(err, SW_EINVALID,
                           _("application %u of this household is waiting: close it first"),
                           x->applications.at[i]->number);
    }
    return SW_OK;
}

static bool is_shared_number(const struct sw_registry *r, struct sw_str subject)
{
    struct sw_str kind;
    uint32_t bearers;

    return sw_str_split(&subject, '/', &kind) && person_named(r, subject) == SW_NONE &&
           sw_registry_idno(r, subject, &bearers) == SW_NONE && bearers > 1;
}

static enum sw_refusal refuse(struct sw_erasure *x, const struct sw_envelope *env,
                              struct sw_err *err)
{
    struct sw_str reason = sw_json_text(env->data, "reason");
    uint32_t open;
    struct sw_str head;

    if (is_shared_number(&x->e->registry, env->subject)) {
        sw_fail(err, SW_EINVALID,
                _("several persons have this identity number: give the id that `household show` "
                  "prints"));
        return SW_REFUSED_CONFLICT;
    }
    if (!find(x, plain_subject(x, env->subject))) {
        sw_fail(err, SW_ENOTFOUND, _("the subject is not a registered household/ID or person/ID"));
        return SW_REFUSED_UNKNOWN_SUBJECT;
    }
    if (x->pending.large_since != 0 || x->pending.is_emergency) {
        sw_fail(err, SW_EINVALID,
                _("a large bill or an emergency of this person is pending: register the person or "
                  "drop it first"));
        return SW_REFUSED_CONFLICT;
    }
    open = x->household == SW_NONE ? SW_NONE : sw_open_case(x->e, x->household);
    if (open != SW_NONE) {
        sw_fail(err, SW_EINVALID,
                _("case %u of this household is open: end it first, so that no help owed to the "
                  "household is lost"),
                sw_case_number(x->e, open));
        return SW_REFUSED_CONFLICT;
    }
    if (check_applications(x, err) != SW_OK)
        return SW_REFUSED_CONFLICT;
    head = x->applicant != NULL ? sw_revealed(x->e, sw_str(x->applicant->name))
           : x->is_unregistered ? sw_revealed(x->e, x->reported_name)
                                : sw_head_name(x->e, x->household);
    if (sw_erasure_names(x, reason) || sw_text_has(reason, head)) {
        sw_fail(
            err, SW_EINVALID,
            _("reason: it is stored, so it must not name the person or household being erased"));
        return SW_REFUSED_BAD_FIELD;
    }
    return SW_ACCEPTED;
}

bool sw_erasure_is_done(const struct sw_engine *e, struct sw_str body)
{
    const struct sw_registry *r = &e->registry;
    struct sw_arena arena = {0};
    struct sw_envelope env;
    struct sw_err err;
    const bool is_done =
        sw_envelope_read(&arena, body, &env, &err) == SW_ACCEPTED &&
        sw_history_check_key(&r->keys, sw_event_key(r, env.source, env.id), 0) != SW_RECORDED;

    sw_arena_free(&arena);
    return is_done;
}

struct sw_erasure *sw_erasure_new(const struct sw_engine *e, const struct sw_input *in,
                                  enum sw_refusal *why, struct sw_err *err)
{
    struct sw_erasure *x = begin(e, in->seq);
    struct sw_envelope env;
    struct sw_str by;
    struct sw_str reason;

    *why = sw_envelope_read(&x->text, in->body, &env, err);
    if (*why == SW_ACCEPTED)
        *why = sw_command_read_author(&env, &by, &reason, err);
    if (*why == SW_ACCEPTED)
        *why = refuse(x, &env, err);
    if (*why == SW_ACCEPTED) {
        put_body(x, &env, in->now, 0);
        return x;
    }
    sw_erasure_free(x);
    return NULL;
}

/* Returns the subject of the identity number with this hash, or an empty string. Only the directory
 * still has the number of an event that was dropped. */
static struct sw_str subject_of_idno(struct sw_erasure *x, uint64_t key)
{
    struct sw_str subject = SW_STR("");
    struct sw_buf token = {0};
    struct sw_identity known;

    for (uint32_t next = 0; subject.n == 0 && sw_directory_next(x->e->directory, &next, &known);) {
        if (known.key.p[0] != SW_PERSONAL_NUMBER)
            continue;
        sw_buf_clear(&token);
        sw_pseudonym_of_key(known.key.p, known.value, &token);
        if (sw_event_key(&x->e->registry, SW_STR(SW_IDNO_SUBJECT), sw_buf_view(&token)) == key)
            subject = sw_arena_printf(&x->arena, SW_IDNO_SUBJECT "/%.*s",
                                      SW_STR_ARG(sw_buf_view(&token)));
    }
    sw_buf_free(&token);
    return subject;
}

/* Returns the subject, such as "household/H1", whose id has this hash, or an empty string if none
 * is known. */
static struct sw_str subject_of(struct sw_erasure *x, uint64_t key)
{
    const struct sw_registry *r = &x->e->registry;
    const struct {
        const char *kind;
        const struct sw_intern *ids;
    } of[] = {{"household", &r->household_id}, {"person", &r->person_id}};
    const struct sw_application *a = sw_application_by_key(x->e, key);

    if (a != NULL)
        return sw_arena_printf(&x->arena, "application/%u", a->number);
    for (size_t k = 0; k < SW_COUNTOF(of); k++) {
        for (uint32_t i = 0; i < of[k].ids->count; i++) {
            struct sw_str id = sw_intern_text(of[k].ids, i);

            if (sw_event_key(r, sw_str(of[k].kind), id) == key)
                return sw_arena_printf(&x->arena, "%s/%.*s", of[k].kind, SW_STR_ARG(id));
        }
    }
    return subject_of_idno(x, key);
}

struct sw_erasure *sw_erasure_again(const struct sw_engine *e, int64_t seq, uint64_t key,
                                    sw_time at)
{
    struct sw_erasure *x = begin(e, seq);
    struct sw_json why = {.kind = SW_JSTRING,
                          .key = SW_STR("reason"),
                          .text = SW_STR("恢复了删除以前的备份，按原来的要求再删一次")};
    struct sw_json by = {
        .kind = SW_JSTRING, .key = SW_STR("by"), .text = SW_STR("shouwang"), .next = &why};
    struct sw_json data = {.kind = SW_JOBJECT, .count = 2, .first = &by};
    struct sw_envelope env = {.source = SW_STR("shouwang"), .data = &data};

    env.id = sw_arena_printf(&x->arena, "again-%lld", (long long)seq);
    put_body(x, &env, at, find(x, subject_of(x, key)) && x->applicant == NULL ? 0 : key);
    return x;
}

/* Returns the number of a waiting application that has an erased name but no household, or 0. */
static uint32_t similar_application(const struct sw_erasure *x)
{
    const struct sw_registry *r = &x->e->registry;
    uint32_t n;
    const struct sw_application *all = sw_applications(x->e, &n);

    for (uint32_t i = 0; i < n; i++) {
        const struct sw_str name = sw_str(all[i].name);

        if (sw_application_waits(&all[i]) && all[i].household == SW_NONE &&
            (sw_is_headed_by(x->e, x->household, name) ||
             sw_has_member_called(r, x->household, sw_name_hash(r, name))))
            return all[i].number;
    }
    return 0;
}

struct sw_erasure_extent sw_erasure_extent(const struct sw_erasure *x)
{
    const struct sw_registry *r = &x->e->registry;
    struct sw_erasure_extent n = {
        .household = x->household, .members = x->persons.n, .applications = x->applications.n};

    if (x->household == SW_NONE) {
        n.name = x->applicant != NULL ? sw_str(x->applicant->name) : x->reported_name;
        n.events = x->pending.events;
        return n;
    }
    if (x->person != SW_NONE)
        n.name = r->person[x->person].is_unregistered
                     ? x->reported_name
                     : sw_registry_text(r, r->person[x->person].shown);
    n.similar_application = similar_application(x);
    n.events =
        sw_history_count(&r->household[x->household].history, x->e->rules->schema, x->person);
    for (uint32_t i = 0; i < sw_case_count(x->e); i++) {
        uint32_t subject = sw_case_at(x->e, i)->subject;

        if (!sw_is_area(subject) && r->household[subject].merged_into != SW_NONE)
            subject = sw_registry_household(r, sw_intern_text(&r->household_id, subject));
        n.cases += subject == x->household;
    }
    return n;
}

uint64_t sw_erasure_reach(const struct sw_erasure *x)
{
    const struct sw_str texts[] = {
        x->households, x->application_numbers, x->reports, x->masked, x->code, x->village,
        x->family};
    uint64_t sum = x->e->rules->schema->digest + x->has_contested_alias;

    for (size_t i = 0; i < SW_COUNTOF(texts); i++)
        sw_fold(&sum, texts[i].p, texts[i].n);
    for (uint32_t i = 0; i < x->ids.n; i++)
        sw_fold(&sum, x->ids.at[i].id.p, x->ids.at[i].id.n);
    for (uint32_t i = 0; i < x->foreign_ids.n; i++)
        sw_fold(&sum, x->foreign_ids.at[i].p, x->foreign_ids.at[i].n);
    for (uint32_t i = 0; i < x->names.n; i++)
        sw_fold(&sum, x->names.at[i].p, x->names.at[i].n);
    FOLD(&sum, x->matched.at, x->matched.n);
    sw_identifiers_fold(x->identifiers, &sum);
    return sum;
}

struct sw_str sw_erasure_body(const struct sw_erasure *x)
{
    return x->body;
}

struct sw_str sw_erasure_households(const struct sw_erasure *x)
{
    return x->households;
}

struct sw_str sw_erasure_applications(const struct sw_erasure *x)
{
    return x->application_numbers;
}

struct sw_str sw_erasure_reports(const struct sw_erasure *x)
{
    return x->reports;
}

struct sw_str sw_erasure_renamed(const struct sw_erasure *x)
{
    return erases_household(x) ? sw_str(x->name) : SW_STR("");
}

int64_t sw_erasure_number(const struct sw_erasure *x)
{
    return x->seq;
}

struct sw_str sw_erasure_mark(const struct sw_erasure *x)
{
    return sw_str(x->name);
}
