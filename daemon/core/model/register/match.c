/* match.c - finds the person that an event is about: by id, by identity number or by a match
 * decision of the county, but never by name alone.
 *
 * The personal details in an event (number, name, date of birth and village) are hashed together
 * into an identity hash. A registry.match event records the county's decision for one such hash. If
 * the decision also names an identity number, that number refers to the person from then on, unless
 * exactly one person is registered with it. The result is thus the same whether the registration,
 * the decision or the event arrives first.
 *
 * An event with a name or date of birth that contradicts the registry is not attributed to any
 * person until the county has decided. */
#include "base/personal/name.h"
#include "base/text/i18n.h"
#include "core/model/event_internal.h"
#include "core/model/events/imported.h"
#include "registry_internal.h"
#include <shouwang/base/mem.h>
#include <shouwang/base/pseudonym.h>

enum { MATCH_BITS = 48, LETTERS = MATCH_BITS / 4 };

/* ---- hashes ------------------------------------------------------------------------------- */

static uint64_t short_hash(const struct sw_registry *r, const struct sw_buf *text)
{
    uint64_t hash = sw_siphash(r->key, text->p, text->n) & ((UINT64_C(1) << MATCH_BITS) - 1);

    return hash == 0 ? 1 : hash;
}

uint64_t sw_identity_hash(const struct sw_registry *r, struct sw_str subject,
                          const struct sw_person_details *who)
{
    struct sw_str token;
    bool numbered =
        sw_subject_split(subject, SW_IDNO_SUBJECT, &token) && sw_idno_fault_text(token) == NULL;
    struct sw_buf text = {0};
    uint64_t hash;

    sw_buf_str(&text, subject);
    sw_buf_char(&text, '\n');
    sw_buf_str(&text, who->name);
    sw_buf_printf(&text, "\n%d\n", who->has_birth ? who->birth : SW_DAY_NEVER);
    /* Include the village in the hash only if there is no valid identity number, because village
     * names vary in spelling. */
    if (!numbered)
        sw_buf_str(&text, who->area);
    hash = short_hash(r, &text);
    sw_buf_free(&text);
    return hash;
}

/* Returns the hash under which the county's decision to link an identity number to a person is
 * stored. It depends only on `token`, the number's pseudonym, and not on the name, date of birth or
 * village. */
static uint64_t number_key(const struct sw_registry *r, struct sw_str token)
{
    struct sw_buf text = {0};
    uint64_t hash;

    sw_buf_printf(&text, "number %.*s", SW_STR_ARG(token));
    hash = short_hash(r, &text);
    sw_buf_free(&text);
    return hash;
}

uint64_t sw_name_hash(const struct sw_registry *r, struct sw_str token)
{
    struct sw_str shown;
    uint64_t hash;

    if (!sw_pseudonym_is_name(token, &shown))
        return 0;
    hash = sw_siphash(r->key, token.p, token.n);
    return hash == 0 ? 1 : hash;
}

void sw_match_id_format(uint64_t hash, char out[SW_MATCH_SIZE])
{
    for (size_t i = 0; i < LETTERS; i++)
        out[i] = (char)('a' + (hash >> (MATCH_BITS - 4 - 4 * i) & 15));
    out[LETTERS] = '\0';
}

bool sw_match_id_parse(struct sw_str letters, uint64_t *hash)
{
    *hash = 0;
    if (letters.n != LETTERS)
        return false;
    for (size_t i = 0; i < letters.n; i++) {
        if (letters.p[i] < 'a' || letters.p[i] > 'p')
            return false;
        *hash = *hash << 4 | (uint64_t)(letters.p[i] - 'a');
    }
    return true;
}

/* ---- decisions ---------------------------------------------------------------------------- */

/* Returns the index at which the entry with this hash is stored, or would be inserted, in r->match.
 * That sorted array holds the county's decisions on which person an event's personal details refer
 * to. */
static uint32_t place_of(const struct sw_registry *r, uint64_t identity_hash)
{
    return (uint32_t)SW_FIRST(struct sw_match, identity_hash, r->match, r->matches, identity_hash);
}

const struct sw_match *sw_match_find(const struct sw_registry *r, uint64_t identity_hash)
{
    uint32_t at = place_of(r, identity_hash);

    return at < r->matches && r->match[at].identity_hash == identity_hash ? &r->match[at] : NULL;
}

const struct sw_match *sw_match_of_number(const struct sw_registry *r, struct sw_str token)
{
    return r->matches == 0 ? NULL : sw_match_find(r, number_key(r, token));
}

/* Checks whether `a` is the later of two decisions by the county on which person an event is about.
 * Ties are broken by the hash of the deciding event's id, so that the order of arrival does not
 * matter. */
static bool is_newer(const struct sw_match *a, const struct sw_match *b)
{
    if (a->day != b->day)
        return a->day > b->day;
    return a->moment != b->moment ? a->moment > b->moment : a->key > b->key;
}

static void decide(struct sw_registry *r, const struct sw_match *m)
{
    uint32_t at = place_of(r, m->identity_hash);

    if (at < r->matches && r->match[at].identity_hash == m->identity_hash) {
        if (is_newer(m, &r->match[at]))
            r->match[at] = *m;
        return;
    }
    r->match = sw_grow(r->match, &r->match_cap, r->matches + 1, sizeof(*r->match));
    memmove(&r->match[at + 1], &r->match[at], (r->matches - at) * sizeof(*r->match));
    r->match[at] = *m;
    r->matches++;
}

enum { MATCH_PERSON, MATCH_IDNO, MATCH_BY, MATCH_REASON };

const struct sw_field sw_match_fields[SW_MATCH_FIELDS] = {
    {.name = {"person", 6}, .type = SW_FSTRING, .optional = true, .min = SW_NOT_BLANK},
    {.name = {"idno", 4}, .type = SW_FSTRING, .optional = true},
    {.name = {"by", 2}, .type = SW_FSTRING, .min = SW_NOT_BLANK},
    {.name = {"reason", 6}, .type = SW_FSTRING, .optional = true, .min = SW_NOT_BLANK},
};

enum sw_refusal sw_apply_match(struct sw_registry_change *c)
{
    bool accepts = sw_change_given(c, MATCH_PERSON);
    struct sw_match m = {.key = c->event.key, .day = c->event.day, .moment = c->event.moment};
    struct sw_str idno;
    enum sw_refusal rc;

    if (!sw_match_id_parse(c->id, &m.identity_hash)) {
        sw_fail(c->err, SW_EINVALID,
                _("the subject of registry.match must be match/ID with the 12 letters that the "
                  "list of mismatches shows"));
        return SW_REFUSED_ENVELOPE;
    }
    if (!sw_change_given(c, MATCH_BY))
        return sw_change_missing(c, "by");
    if (!accepts && !sw_change_given(c, MATCH_REASON))
        return sw_change_missing(c, "reason");
    rc = sw_change_idno(c, &idno);
    if (rc != SW_ACCEPTED || sw_change_seen(c, &c->r->keys))
        return rc;
    m.person = sw_change_text_number(c, MATCH_PERSON);
    m.by = sw_change_text_number(c, MATCH_BY);
    m.reason = sw_change_text_number(c, MATCH_REASON);
    c->changed.match = m.identity_hash;
    decide(c->r, &m);
    if (idno.n == 0 || !accepts)
        return SW_ACCEPTED;
    c->changed.idno = idno;
    m.identity_hash = number_key(c->r, idno);
    decide(c->r, &m);
    return SW_ACCEPTED;
}

/* ---- registered names and dates of birth -------------------------------------------------- */

static bool is_older(const struct sw_registry_change *c, sw_day day, uint16_t moment)
{
    return c->event.day < day || (c->event.day == day && c->event.moment < moment);
}

/* Sets a person's name to the pseudonym `token`, unless a more recent event has already set one, or
 * an import repeats a name that has been corrected since. */
static void update_name(struct sw_registry_change *c, struct sw_person *p, struct sw_str token)
{
    const uint32_t text = sw_intern_add(&c->r->texts, token);

    if (c->event.is_imported && text == p->listed_name && text != p->shown)
        return;
    if (text == p->shown &&
        sw_row_predates_correction(c, p->name_since, text == p->earlier_listed_name))
        return;
    if (p->name == 0 || !is_older(c, p->name_since, p->name_moment)) {
        p->name = sw_name_hash(c->r, token);
        p->shown = text;
        p->name_since = c->event.day;
        p->name_moment = c->event.moment;
    }
    if (c->event.is_imported && text == p->shown && text != p->listed_name) {
        p->earlier_listed_name = p->listed_name;
        p->listed_name = text;
    }
}

void sw_person_update_details(struct sw_registry_change *c, uint32_t person)
{
    struct sw_person *p = &c->r->person[person];
    struct sw_str shown;
    uint32_t name;
    uint32_t birth;

    if (sw_stream_field(c->event.stream, SW_STR("name"), &name) != NULL &&
        c->event.stream->fields[name].type == SW_FSTRING &&
        sw_pseudonym_is_name(sw_change_text(c, name), &shown))
        update_name(c, p, sw_change_text(c, name));
    if (sw_stream_field(c->event.stream, SW_STR("birth"), &birth) != NULL &&
        c->event.stream->fields[birth].type == SW_FDATE && sw_change_given(c, birth) &&
        (p->birth == SW_DAY_NEVER || !is_older(c, p->birth_since, p->birth_moment))) {
        p->birth = (sw_day)c->event.value[birth].i;
        p->birth_since = c->event.day;
        p->birth_moment = c->event.moment;
    }
}

bool sw_person_is_called(const struct sw_registry *r, uint32_t person, struct sw_str token)
{
    const struct sw_person *p = &r->person[person];

    return token.n > 0 && (sw_str_eq(token, sw_registry_text(r, p->shown)) ||
                           sw_str_eq(token, sw_registry_text(r, p->listed_name)));
}

enum sw_fit sw_name_fits(const struct sw_registry *r, uint32_t person,
                         const struct sw_person_details *who)
{
    uint64_t name = sw_name_hash(r, who->name);

    if (name == 0 || r->person[person].name == 0)
        return SW_FIT_UNKNOWN;
    return name == r->person[person].name || sw_person_is_called(r, person, who->name) ? SW_FITS
                                                                                       : SW_FIT_NOT;
}

enum sw_fit sw_birth_fits(const struct sw_registry *r, uint32_t person,
                          const struct sw_person_details *who)
{
    if (!who->has_birth || r->person[person].birth == SW_DAY_NEVER)
        return SW_FIT_UNKNOWN;
    return who->birth == r->person[person].birth ? SW_FITS : SW_FIT_NOT;
}

static bool ends_with(struct sw_str text, struct sw_str end)
{
    return end.n >= 6 && text.n > end.n && memcmp(text.p + text.n - end.n, end.p, end.n) == 0;
}

/* Compares the village that an event gives for a person with the person's registered area and its
 * parents below the county. The village may be given as its code, as its name, or as its name
 * preceded by that of its town. */
enum sw_fit sw_area_fits(const struct sw_registry *r, uint32_t person,
                         const struct sw_person_details *who)
{
    uint32_t area = r->household[r->person[person].household].area;

    if (who->area.n == 0 || area == SW_NONE)
        return SW_FIT_UNKNOWN;
    for (; area != SW_NONE && r->area[area].parent != SW_NONE; area = r->area[area].parent) {
        const struct sw_str name = sw_area_name(r, area);

        if (sw_area_is_called(r, area, who->area) || sw_place_is_same(who->area, name) ||
            ends_with(who->area, name) || ends_with(sw_place_stem(who->area), sw_place_stem(name)))
            return SW_FITS;
    }
    return SW_FIT_NOT;
}

/* ---- finding an event's person ------------------------------------------------------------ */

static enum sw_refusal not_registered(struct sw_event *e, const char *kind, struct sw_str id,
                                      struct sw_err *err)
{
    e->missing_kind = kind;
    e->missing = id;
    sw_fail(err, SW_ENOTFOUND, _("%s/%.*s is not registered"), kind, SW_STR_ARG(id));
    return SW_REFUSED_UNKNOWN_SUBJECT;
}

static enum sw_refusal doubt(struct sw_event *e, enum sw_doubt what, const char *kind,
                             struct sw_str id)
{
    e->doubt = what;
    e->missing_kind = kind;
    e->missing = id;
    return SW_REFUSED_UNKNOWN_SUBJECT;
}

/* Finds the person with an identity number, given its pseudonym `token`, and stores the index in
 * *person. Returns SW_ACCEPTED if exactly one person is registered with the number, if the
 * county has linked the number to a registered person, or if it is an alias. Otherwise returns the
 * reason for refusal. */
static enum sw_refusal find_by_idno(const struct sw_registry *r, struct sw_str token,
                                    const struct sw_person_details *who, struct sw_event *e,
                                    uint32_t *person, struct sw_err *err)
{
    const char *wrong = sw_idno_fault_text(token);
    const struct sw_match *decided;
    uint32_t n;

    if (wrong != NULL) {
        sw_fail(err, SW_EINVALID, _("the identity number is not valid: %s"), wrong);
        return who->name.n == 0 ? SW_REFUSED_BAD_FIELD
                                : doubt(e, SW_DOUBT_WRONG, SW_IDNO_SUBJECT, token);
    }
    *person = sw_registry_idno(r, token, &n);
    if (*person != SW_NONE)
        return SW_ACCEPTED;
    decided = sw_match_of_number(r, token);
    if (decided != NULL) {
        struct sw_str id = sw_registry_text(r, decided->person);

        *person = sw_registry_person(r, id);
        return *person == SW_NONE ? not_registered(e, "person", id, err) : SW_ACCEPTED;
    }
    *person = sw_idno_alias_of(r, token);
    if (*person != SW_NONE)
        return SW_ACCEPTED;
    sw_fail(err, SW_ENOTFOUND,
            n == 0 ? _("nobody is registered with the identity number ending in %.*s")
                   : _("several persons are registered with the identity number ending in %.*s"),
            SW_STR_ARG(sw_pseudonym_last_digits(token)));
    return doubt(e, n == 0 ? SW_DOUBT_UNKNOWN : SW_DOUBT_SHARED, SW_IDNO_SUBJECT, token);
}

/* Refuses an event that names a person only by name (subject person-name/TOKEN) and that the county
 * has not assigned to anyone. A name alone never identifies a person. */
static enum sw_refusal find_by_name(struct sw_str token, struct sw_event *e, struct sw_err *err)
{
    struct sw_str shown;

    if (!sw_pseudonym_is_name(token, &shown)) {
        sw_fail(err, SW_EINVALID, _("the person's name is missing"));
        return SW_REFUSED_BAD_FIELD;
    }
    sw_fail(err, SW_ENOTFOUND, _("somebody without an identity number; the county decides who"));
    return doubt(e, SW_DOUBT_UNNUMBERED, SW_NAME_SUBJECT, token);
}

/* Checks whether the county has decided to which person the event's personal details
 * (e->identity_hash) refer. If so, sets *person and *rc and returns true. */
static bool find_decided(const struct sw_registry *r, struct sw_event *e, uint32_t *person,
                         enum sw_refusal *rc, struct sw_err *err)
{
    const struct sw_match *m = r->matches == 0 ? NULL : sw_match_find(r, e->identity_hash);
    struct sw_str id;

    if (m == NULL || m->person == SW_NONE)
        return false;
    id = sw_registry_text(r, m->person);
    *person = sw_registry_person(r, id);
    *rc = *person == SW_NONE ? not_registered(e, "person", id, err) : SW_ACCEPTED;
    return true;
}

bool sw_find_person(const struct sw_registry *r, const struct sw_envelope *in, struct sw_event *e,
                    uint32_t *person, enum sw_refusal *rc, struct sw_err *err)
{
    struct sw_person_details who = in->who;
    struct sw_str id;
    bool by_idno = sw_subject_split(in->subject, SW_IDNO_SUBJECT, &id);
    bool by_name = !by_idno && sw_subject_split(in->subject, SW_NAME_SUBJECT, &id);

    *person = SW_NONE;
    if (!by_idno && !by_name && !sw_subject_split(in->subject, "person", &id))
        return false;
    if (by_name)
        who.name = id;
    if (by_idno || by_name || who.name.n > 0 || who.has_birth)
        e->identity_hash = sw_identity_hash(r, in->subject, &who);
    if (e->identity_hash != 0 && find_decided(r, e, person, rc, err))
        return true;
    /* A former number may have been a stranger's, so the name has to agree with it. */
    if (who.name.n > 0 && sw_json_is_true(in->whole, SW_BY_NUMBER) &&
        (sw_idno_alias_of(r, id) == SW_NONE || sw_match_of_number(r, id) != NULL))
        who.name = SW_STR("");
    if (by_idno) {
        *rc = find_by_idno(r, id, &who, e, person, err);
    } else if (by_name) {
        *rc = find_by_name(id, e, err);
    } else {
        *person = sw_registry_person(r, id);
        *rc = *person == SW_NONE ? not_registered(e, "person", id, err) : SW_ACCEPTED;
    }
    if (*rc == SW_ACCEPTED && (sw_name_fits(r, *person, &who) == SW_FIT_NOT ||
                               sw_birth_fits(r, *person, &who) == SW_FIT_NOT)) {
        e->differs_from = *person;
        *person = SW_NONE;
        *rc = doubt(e, SW_DOUBT_DIFFERS, by_idno ? SW_IDNO_SUBJECT : "person", id);
        sw_fail(err, SW_ENOTFOUND,
                _("the name or day of birth is not that of the person who is registered; the "
                  "county decides who it is"));
    }
    return true;
}
