/* erase.c - computes what is left of each stored text when a household, person or applicant is
 * erased. See <shouwang/engine/erase.h>.
 *
 * An event about the erased subject is reduced to its type. In an event that only mentions the
 * subject, such as the split of another household from it, the id is replaced by a placeholder. In
 * structured fields ids are compared exactly; in free text they are searched for as whole words. */
#include "engine/pipeline.h"
#include <ctype.h>
#include <shouwang/base/i18n.h>
#include <shouwang/base/pseudonym.h>
#include <shouwang/base/utf8.h>
#include <shouwang/engine/erase.h>
#include <shouwang/engine/household.h>
#include <shouwang/model/cloudevent.h>
#include <stdlib.h>

enum { LONG_ID = 6, NAME_MAX = 24, TAIL_DIGITS = 4, NAME_CHARACTERS = 16 };

/* One identifier of the erased subject, such as ("person", "P1"). */
struct identifier {
    struct sw_str kind, id;
};

struct sw_erasure {
    const struct sw_engine *e;
    struct sw_arena arena; /* memory that is freed together with this struct */
    struct sw_arena text;  /* scratch memory, reset for each logged input that is rewritten */
    /* The register indexes of the household and person to erase. `person` is SW_NONE if the whole
     * household is erased. */
    uint32_t household, person;
    SW_ROWS(struct identifier) ids;
    /* Hashes of the personal details under which offices reported an erased person, and which the
     * county has matched to that person. */
    SW_ROWS(uint64_t) matched;
    char name[NAME_MAX]; /* the placeholder that replaces the erased id, such as "~412" */
    int64_t seq;
    struct sw_str body;
    /* A JSON array with the ids of the household and of all households that were merged into it. */
    struct sw_str households;
    SW_ROWS(struct sw_str) household_ids; /* the elements of that array */
    SW_ROWS(uint32_t) persons;
    /* The full name of the household's head, such as "刘大山". Like `masked` and `code`, it is
     * searched for in stored texts, and is empty unless a whole household is erased. */
    struct sw_str head;
    /* The village and the masked name of the head of the household being erased, as messages show
     * them, such as "石桥村刘*" (Shiqiao village, Liu *). */
    struct sw_str masked;
    /* The end of the id of the household being erased, as messages show it, such as "户号0102"
     * (household no. 0102). */
    struct sw_str code;
    /* The household's village, and the words by which messages name the household, with
     * pseudonyms. `family` is empty if a person is erased whom these words do not mention. */
    struct sw_str village, family;
    /* The pseudonyms of that household's phones, except any that is also a cadre's. */
    SW_ROWS(struct sw_str) phones;
    /* The application by whose number an applicant is erased, or NULL. If it is set, `household`
     * and `person` are SW_NONE. */
    const struct sw_application *applicant;
    SW_ROWS(const struct sw_application *) applications; /* all that are erased, oldest first */
    struct sw_str application_numbers; /* their numbers, as a JSON array of strings */
    sw_name_token *token_of;
    void *token_ctx;
};

/* ---- the subject's identifiers ------------------------------------------------------------ */

static bool contains(struct sw_str text, struct sw_str part)
{
    return part.n > 0 && text.n > 0 && memmem(text.p, text.n, part.p, part.n) != NULL;
}

static void add_id(struct sw_erasure *x, struct sw_str kind, struct sw_str id)
{
    *SW_ADD(x->ids) = (struct identifier){kind, sw_arena_str(&x->arena, id)};
}

static bool has_id(const struct sw_erasure *x, struct sw_str kind, struct sw_str id)
{
    for (uint32_t i = 0; i < x->ids.n; i++) {
        if (sw_str_eq(x->ids.at[i].kind, kind) && sw_str_eq(x->ids.at[i].id, id))
            return true;
    }
    return false;
}

/* Adds a person's id and identity number to the identifiers to erase. An identity number that other
 * persons are registered with too is left out. */
static void add_person(struct sw_erasure *x, uint32_t person)
{
    const struct sw_registry *r = &x->e->registry;
    struct sw_str id = sw_intern_text(&r->person_id, person);
    uint32_t idno = r->person[person].idno;

    add_id(x, SW_STR("person"), id);
    *SW_ADD(x->persons) = person;
    if (idno != SW_NONE && r->person_of_idno[idno] == person &&
        r->person[person].next_same_idno == SW_NONE)
        add_id(x, SW_STR(SW_IDNO_SUBJECT), sw_intern_text(&r->idno, idno));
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
            add_id(x, SW_STR("household"), id);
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
    if (phone.n > 0 && !sw_engine_is_cadre(x->e, phone))
        *SW_ADD(x->phones) = sw_arena_str(&x->arena, phone);
}

/* Checks whether an application is to be erased. One that has no household is compared with the
 * register again, because the family may have been registered since it applied. */
static bool is_their_application(const struct sw_erasure *x, const struct sw_application *a)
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
           (!a->is_proxy && a->phone[0] != '\0' &&
            sw_str_is(sw_household_text(x->e, x->household, "phone"), a->phone));
}

/* Lists the applications to erase. Unless only one member is erased, also lists their phones that
 * are known to be the family's. */
static void list_applications(struct sw_erasure *x)
{
    uint32_t n;
    const struct sw_application *all = sw_applications(x->e, &n);
    struct sw_buf numbers = {0};
    struct sw_jw w = {.out = &numbers};

    sw_jw_array(&w);
    for (uint32_t i = 0; i < n; i++) {
        const bool is_own = all[i].phone_owner == PHONE_UNCHECKED
                                ? all[i].is_verified && !all[i].is_proxy
                                : all[i].phone_owner == PHONE_OF_FAMILY;

        if (!is_their_application(x, &all[i]))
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

    x->head = sw_arena_str(&x->arena, sw_head_name(x->e, x->household));
    x->masked = sw_arena_printf(&x->arena, "%.*s%.*s%s",
                                SW_STR_ARG(sw_area_name(r, sw_place_of(x->e, x->household))),
                                SW_STR_ARG(sw_utf8_prefix(x->head, 1)), x->head.n > 0 ? "*" : "");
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
        !contains(x->family, sw_registry_text(r, r->person[x->person].shown)))
        x->family = SW_STR("");
    sw_view_close(view);
}

/* ---- the request -------------------------------------------------------------------------- */

static bool erases_household(const struct sw_erasure *x)
{
    return x->person == SW_NONE && x->applicant == NULL;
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
    return x;
}

void sw_erasure_free(struct sw_erasure *x)
{
    if (x == NULL)
        return;
    sw_arena_free(&x->arena);
    sw_arena_free(&x->text);
    free(x->ids.at);
    free(x->household_ids.at);
    free(x->matched.at);
    free(x->persons.at);
    free(x->phones.at);
    free(x->applications.at);
    free(x);
}

/* Looks up the subject to erase, given as household/ID, person/ID or application/NUMBER, and
 * collects its identifiers in *x. Returns false if the subject is unknown. */
static bool find(struct sw_erasure *x, struct sw_str subject)
{
    const struct sw_registry *r = &x->e->registry;
    struct sw_str kind;

    x->applicant = sw_application_by_subject(x->e, subject);
    if (x->applicant != NULL) {
        x->households = SW_STR("[]");
        list_applications(x);
        return true;
    }
    if (!sw_str_split(&subject, '/', &kind))
        return false;
    if (sw_str_is(kind, "household"))
        x->household = sw_registry_household(r, subject);
    else if (sw_str_is(kind, "person"))
        x->person = sw_registry_person(r, subject);
    if (x->person != SW_NONE)
        x->household = r->person[x->person].household;
    if (x->household == SW_NONE || r->household[x->household].merged_into != SW_NONE)
        return false;
    list_households(x);
    list_applications(x);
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
        if (sw_application_waits(x->applications.at[i]))
            return sw_fail(err, SW_EINVALID,
                           _("application %u of this household is waiting: close it first"),
                           x->applications.at[i]->number);
    }
    return SW_OK;
}

static enum sw_refusal refuse(struct sw_erasure *x, const struct sw_envelope *env,
                              struct sw_err *err)
{
    struct sw_str reason = sw_json_text(env->data, "reason");
    uint32_t open;
    struct sw_str head;

    if (!find(x, env->subject)) {
        sw_fail(err, SW_ENOTFOUND, _("the subject is not a registered household/ID or person/ID"));
        return SW_REFUSED_UNKNOWN_SUBJECT;
    }
    open = x->applicant != NULL ? SW_NONE : sw_open_case(x->e, x->household);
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
                                : sw_head_name(x->e, x->household);
    if (sw_erasure_names(x, reason) || contains(reason, head)) {
        sw_fail(
            err, SW_EINVALID,
            _("reason: it is stored, so it must not name the person or household being erased"));
        return SW_REFUSED_BAD_FIELD;
    }
    return SW_ACCEPTED;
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

/* Returns the subject, such as "household/H1", whose id has this hash, or an empty string if none
 * is registered. */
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
    return SW_STR("");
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

struct sw_erasure_extent sw_erasure_extent(const struct sw_erasure *x)
{
    const struct sw_registry *r = &x->e->registry;
    struct sw_erasure_extent n = {
        .household = x->household, .members = x->persons.n, .applications = x->applications.n};

    if (x->applicant != NULL) {
        n.name = sw_str(x->applicant->name);
        return n;
    }
    if (x->person != SW_NONE)
        n.name = sw_registry_text(r, r->person[x->person].shown);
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

void sw_erasure_set_tokens(struct sw_erasure *x, sw_name_token *token_of, void *ctx)
{
    x->token_of = token_of;
    x->token_ctx = ctx;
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

struct sw_str sw_erasure_renamed(const struct sw_erasure *x)
{
    return erases_household(x) ? sw_str(x->name) : SW_STR("");
}

int64_t sw_erasure_seq(const struct sw_erasure *x)
{
    return x->seq;
}

struct sw_str sw_erasure_mark(const struct sw_erasure *x)
{
    return sw_str(x->name);
}

/* ---- inputs ------------------------------------------------------------------------------- */

/* Checks whether the event is about a person being erased although it gives other personal details
 * than the register does. That is so if the county has matched those details to that person by
 * hand. */
static bool is_decided(const struct sw_erasure *x, const struct sw_envelope *env,
                       struct sw_str kind, struct sw_str id)
{
    struct sw_person_details who = env->who;
    uint64_t identity;

    if (x->matched.n == 0 || !sw_str_starts(kind, SW_STR("person")))
        return false;
    if (sw_str_is(kind, SW_NAME_SUBJECT))
        who.name = id;
    identity = sw_identity_hash(&x->e->registry, env->subject, &who);
    for (uint32_t i = 0; i < x->matched.n; i++) {
        if (x->matched.at[i] == identity)
            return true;
    }
    return false;
}

enum whose { OF_OTHERS, OTHERS_WITH_THEM, THEIRS };

static bool is_head(const struct sw_erasure *x, const struct sw_envelope *env, struct sw_str name)
{
    const struct sw_registry *r = &x->e->registry;
    struct sw_str shown;
    struct sw_str id = env->subject;
    struct sw_str kind;

    if (x->person == SW_NONE || !sw_str_is(env->type, "registry.household") ||
        !sw_str_split(&id, '/', &kind) || sw_registry_household(r, id) != x->household)
        return false;
    shown = sw_registry_text(r, r->person[x->person].shown);
    return shown.n == 0 || sw_str_eq(shown, name);
}

/* Checks whether an event's subject is the household that is erased, or that of the erased person.
 */
static bool is_of_their_household(const struct sw_erasure *x, const struct sw_envelope *env)
{
    struct sw_str id = env->subject;

    return x->household != SW_NONE && sw_str_drop_front(&id, "household/") &&
           sw_registry_household(&x->e->registry, id) == x->household;
}

/* Checks whether a member of an event's data is free text about the erased person's household, such
 * as the note of a visit. Any such text may describe that person. */
static bool is_their_note(const struct sw_erasure *x, const struct sw_envelope *env,
                          const struct sw_json *m)
{
    const struct sw_stream *st = sw_schema_stream(x->e->rules->schema, env->type);
    const struct sw_field *f = st == NULL || st->facts ? NULL : sw_stream_field(st, m->key, NULL);

    return f != NULL && f->personal == SW_PERSONAL_TEXT && m->kind == SW_JSTRING &&
           is_of_their_household(x, env);
}

/* Classifies an event by one member of its data: whether that member makes it an event about the
 * erased subject, only mentions the subject, or neither. */
static enum whose about_member(const struct sw_erasure *x, const struct sw_envelope *env,
                               const struct sw_json *m)
{
    const struct sw_stream *st = sw_schema_stream(x->e->rules->schema, env->type);
    const struct sw_field *f = st == NULL ? NULL : sw_stream_field(st, m->key, NULL);

    if (m->kind != SW_JSTRING)
        return OF_OTHERS;
    if ((f != NULL ? f->type == SW_FPERSON : sw_str_is(m->key, "person")) &&
        has_id(x, SW_STR("person"), m->text))
        return THEIRS;
    if (has_id(x, SW_STR("household"), m->text))
        return sw_str_is(env->type, "registry.assignment") ? THEIRS : OTHERS_WITH_THEM;
    return is_their_note(x, env, m) || (sw_str_is(m->key, "name") && is_head(x, env, m->text))
               ? OTHERS_WITH_THEM
               : OF_OTHERS;
}

/* Checks whether an event submitted one of the applications being erased, or acts on one. */
static bool is_about_their_application(const struct sw_erasure *x, const struct sw_envelope *env)
{
    const struct sw_registry *r = &x->e->registry;
    const struct sw_application *a = sw_application_by_subject(x->e, env->subject);
    struct sw_str village = env->subject;
    uint64_t key;

    if (!sw_str_is(env->type, SW_APPLICATION_ADD))
        return a != NULL && x->applications.n > 0 && is_their_application(x, a);
    key = sw_event_key(r, env->source, env->id);
    for (uint32_t i = 0; i < x->applications.n; i++) {
        if (x->applications.at[i]->key == key)
            return true;
    }
    /* A form stays in the log until the monthly purge, even if its application has been deleted. */
    return x->household != SW_NONE && sw_str_drop_front(&village, "area/") &&
           sw_form_fits_household(x->e, sw_registry_area(r, village),
                                  sw_json_text(env->data, "name"), x->household) &&
           sw_application_by_key(x->e, key) == NULL;
}

static enum whose about(const struct sw_erasure *x, const struct sw_envelope *env)
{
    enum whose is = OF_OTHERS;
    struct sw_str id = env->subject;
    struct sw_str kind;

    if (sw_str_split(&id, '/', &kind) && (has_id(x, kind, id) || is_decided(x, env, kind, id)))
        return THEIRS;
    if (is_about_their_application(x, env))
        return THEIRS;
    for (const struct sw_json *m = env->data == NULL ? NULL : env->data->first; m != NULL;
         m = m->next) {
        enum whose here = about_member(x, env, m);

        is = here > is ? here : is;
    }
    return is;
}

/* Writes to `out` what is left of an event about the erased subject: its type and source, which are
 * needed to count the rows of an office's batches. An event of a type that replaces earlier reports
 * also keeps its times, which identify the list that it belongs to. */
static void put_remainder(struct sw_erasure *x, const struct sw_envelope *env, int64_t seq,
                          struct sw_buf *out)
{
    const struct sw_stream *st = sw_schema_stream(x->e->rules->schema, env->type);
    struct sw_jw w = {.out = out};
    char id[NAME_MAX];

    if (st == NULL || sw_str_starts(env->type, SW_STR("registry.")))
        return;
    snprintf(id, sizeof(id), "~%lld", (long long)seq);
    sw_cloudevent_begin(&w, sw_str(id), env->source, env->type,
                        sw_arena_printf(&x->text, "household/%s", x->name));
    if (st->replaces != SW_REPLACES_NONE && env->has_time)
        sw_cloudevent_time(&w, "time", env->time, 0);
    if (st->replaces != SW_REPLACES_NONE && env->has_known)
        sw_cloudevent_time(&w, "recordedtime", env->known, 0);
    if (env->data == NULL && env->reverses.n > 0)
        sw_jw_member(&w, "reverses", sw_str(id));
    if (sw_json_text(env->whole, SW_IMPORT_ID).n > 0)
        sw_jw_member(&w, SW_IMPORT_ID, sw_json_text(env->whole, SW_IMPORT_ID));
    sw_jw_end(&w);
}

static bool is_their_phone(const struct sw_erasure *x, struct sw_str phone)
{
    for (uint32_t i = 0; i < x->phones.n; i++) {
        if (sw_str_eq(phone, x->phones.at[i]))
            return true;
    }
    return false;
}

/* Copies the JSON value `v` to `w` without what identifies an erased household: its id becomes a
 * placeholder, the name of its head becomes null, and free text and its phone become "-". */
static void put_renamed(const struct sw_erasure *x, const struct sw_envelope *env,
                        const struct sw_json *v, struct sw_jw *w)
{
    static const char *const words[] = {"text", "reason", "measure"};
    bool is_word = env != NULL && is_their_note(x, env, v);

    for (size_t i = 0; i < SW_COUNTOF(words); i++)
        is_word |= v->kind == SW_JSTRING && sw_str_is(v->key, words[i]);
    if (v->kind == SW_JOBJECT) {
        sw_jw_object(w);
        for (const struct sw_json *m = v->first; m != NULL; m = m->next) {
            sw_jw_key_str(w, m->key);
            put_renamed(x, env, m, w);
        }
        sw_jw_end(w);
    } else if (is_word || (v->kind == SW_JSTRING && is_their_phone(x, v->text))) {
        sw_jw_str(w, SW_STR("-"));
    } else if (v->kind == SW_JSTRING && has_id(x, SW_STR("household"), v->text)) {
        sw_jw_cstr(w, x->name);
    } else if (env != NULL && v->kind == SW_JSTRING && sw_str_is(v->key, "name") &&
               is_head(x, env, v->text)) {
        sw_jw_raw(w, SW_STR("null"));
    } else {
        sw_jw_value(w, v);
    }
}

/* Checks, without parsing it, whether a logged input may concern the household or person being
 * erased. Most inputs contain none of the erased ids, and can be skipped. */
static bool may_be_theirs(const struct sw_erasure *x, struct sw_str body, bool in_case)
{
    if (in_case || x->matched.n > 0 || sw_str_has(body, "\"reason\"") ||
        sw_str_has(body, SW_APPLICATION_ADD) || sw_str_has(body, "\\") /* an id may be escaped */)
        return true;
    for (uint32_t i = 0; i < x->household_ids.n; i++) {
        if (contains(body, x->household_ids.at[i]))
            return true;
    }
    for (uint32_t i = 0; i < x->ids.n; i++) {
        if (memmem(body.p, body.n, x->ids.at[i].id.p, x->ids.at[i].id.n) != NULL)
            return true;
    }
    return false;
}

/* Checks whether the text begins with the person's name, of which the register has only the
 * pseudonym. */
static bool begins_with_name(struct sw_erasure *x, const struct sw_person *p, struct sw_str text)
{
    for (size_t length = 2; length <= NAME_CHARACTERS; length++) {
        struct sw_str name = sw_utf8_prefix(text, length);

        if (sw_utf8_length(name) < length || (unsigned char)name.p[name.n - 1] < 0x80)
            return false;
        if (sw_name_hash(&x->e->registry, x->token_of(x->token_ctx, name, &x->text)) == p->name)
            return true;
    }
    return false;
}

static bool names_person(struct sw_erasure *x, const struct sw_person *p, struct sw_str text)
{
    struct sw_str masked = SW_STR("");
    struct sw_str surname;

    sw_pseudonym_is_name(sw_registry_text(&x->e->registry, p->shown), &masked);
    surname = sw_utf8_prefix(masked, 1);
    for (size_t at = 0; x->token_of != NULL && p->name != 0 && surname.n > 1 && at < text.n; at++) {
        struct sw_str rest = sw_str_sub(text, at, text.n);

        if (sw_str_starts(rest, surname) && begins_with_name(x, p, rest))
            return true;
    }
    return false;
}

/* Checks whether the text of a reply contains a name or id of the erased subject. A text that
 * consists only of a short id is taken for an answer digit or a case number. */
static bool reply_names_them(struct sw_erasure *x, struct sw_str text)
{
    for (uint32_t i = 0; i < x->persons.n; i++) {
        if (names_person(x, &x->e->registry.person[x->persons.at[i]], text))
            return true;
    }
    return (sw_utf8_length(x->head) > 1 && contains(text, x->head)) || contains(text, x->code) ||
           (text.n >= LONG_ID && sw_erasure_names(x, text));
}

/* Checks whether an event is a command whose reason describes a family, and may describe the erased
 * subject: it is about their household, or names them. */
static bool has_reason_about_them(struct sw_erasure *x, const struct sw_envelope *env)
{
    static const char *const types[] = {SW_LEAD_REPORT, SW_TASK_DONE, SW_CORRECTION_APPROVE,
                                        SW_CORRECTION_DECLINE};

    for (size_t i = 0; i < SW_COUNTOF(types); i++) {
        if (sw_str_is(env->type, types[i]))
            return is_of_their_household(x, env) ||
                   reply_names_them(x, sw_json_text(env->data, "reason"));
    }
    return false;
}

bool sw_erasure_input(struct sw_erasure *x, const struct sw_input *in, bool in_case,
                      struct sw_buf *out)
{
    struct sw_jw w = {.out = out};
    struct sw_envelope env;
    struct sw_json *body;
    struct sw_err err;
    enum whose is;

    if (in->body.n == 0 || !may_be_theirs(x, in->body, in_case || in->kind == SW_IN_REPLY))
        return false;
    sw_arena_reset(&x->text);
    if (sw_json_parse(&x->text, in->body, &body, &err) != SW_OK)
        return false;
    in_case =
        in_case || (in->kind == SW_IN_REPLY && (is_their_phone(x, sw_json_text(body, "from")) ||
                                                reply_names_them(x, sw_json_text(body, "text"))));
    if (in->kind == SW_IN_REPLY && in_case)
        put_renamed(x, NULL, body, &w);
    if (in->kind != SW_IN_EVENT || sw_envelope_read(&x->text, in->body, &env, &err) != SW_ACCEPTED)
        return in->kind == SW_IN_REPLY && in_case;
    is = about(x, &env);
    if (is == THEIRS)
        put_remainder(x, &env, in->seq, out);
    else if (is == OTHERS_WITH_THEM || (in_case && sw_str_is(env.type, SW_CASE_ACT)) ||
             has_reason_about_them(x, &env))
        put_renamed(x, &env, body, &w);
    else
        return false;
    return true;
}

/* ---- other texts -------------------------------------------------------------------------- */

/* Checks whether the id found in `text` at offset `at`, with length `n`, is a whole word. A short
 * id could match by chance, so it must also end a JSON string and follow a quote or a slash. */
static bool is_word_at(struct sw_str text, size_t at, size_t n)
{
    unsigned char before = at == 0 ? '/' : (unsigned char)text.p[at - 1];
    unsigned char behind = at + n == text.n ? '"' : (unsigned char)text.p[at + n];

    if (isalnum(before) || isalnum(behind))
        return false;
    return n >= LONG_ID || ((before == '"' || before == '/') && behind == '"');
}

bool sw_erasure_names(const struct sw_erasure *x, struct sw_str text)
{
    for (uint32_t i = 0; i < x->ids.n; i++) {
        struct sw_str id = x->ids.at[i].id;
        size_t at = 0;
        const char *found;

        while (text.n > at && (found = memmem(text.p + at, text.n - at, id.p, id.n)) != NULL) {
            at = (size_t)(found - text.p);
            if (is_word_at(text, at, id.n))
                return true;
            at++;
        }
    }
    /* A message about a lead contains no full id, so look for its way of naming the household: the
     * village and the family's name, or a masked name together with the end of its id. */
    return (contains(text, x->village) && contains(text, x->family)) ||
           (contains(text, x->code) && contains(text, x->masked));
}

static void put_statistics(const struct sw_json *v, struct sw_jw *w)
{
    static const char *const kept[] = {
        "due_us", "level", "level_label", "state",  "to",   "owner_role", "owner_role_label",
        "causes", "rule",  "label",       "points", "kind", "outcome"};

    for (const struct sw_json *m = v->first; m != NULL; m = m->next) {
        bool is_kept = v->kind == SW_JARRAY;

        for (size_t i = 0; i < SW_COUNTOF(kept); i++)
            is_kept |= sw_str_is(m->key, kept[i]);
        if (!is_kept)
            continue;
        if (v->kind == SW_JOBJECT)
            sw_jw_key_str(w, m->key);
        if (m->kind != SW_JOBJECT && m->kind != SW_JARRAY) {
            sw_jw_value(w, m);
            continue;
        }
        if (m->kind == SW_JOBJECT)
            sw_jw_object(w);
        else
            sw_jw_array(w);
        put_statistics(m, w);
        sw_jw_end(w);
    }
}

void sw_erased_remainder(int64_t seq, struct sw_str json, struct sw_buf *out)
{
    struct sw_arena arena = {0};
    struct sw_jw w = {.out = out};
    struct sw_json *v;
    struct sw_err err;
    bool good;

    good = sw_json_parse(&arena, json, &v, &err) == SW_OK;
    if (good && v->kind == SW_JARRAY) {
        sw_jw_array(&w);
    } else {
        sw_jw_object(&w);
        sw_jw_member_int(&w, "erased", seq);
    }
    if (good)
        put_statistics(v, &w);
    sw_jw_end(&w);
    sw_arena_free(&arena);
}
