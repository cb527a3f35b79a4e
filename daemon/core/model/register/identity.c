/* identity.c - indexes persons by identity number. The numbers arrive here as pseudonyms
 * (base/pseudonym.h).
 *
 * Persons that share a number are linked in a list, in order of arrival. Such a conflict is left
 * for the county to resolve. A replaced number stays an alias of its holder, because departments
 * go on using it for years.
 *
 * There is no alias if the number was a mistake, or while the register or a match decision gives it
 * to somebody else. Records that have reached a family stay there when their number changes hands.
 */
#include "base/text/i18n.h"
#include "registry_internal.h"
#include <shouwang/base/mem.h>
#include <shouwang/base/pseudonym.h>

const char *sw_idno_fault_text(struct sw_str token)
{
    static const char *const wrong[SW_IDNO_FAULTS] = {
        [SW_IDNO_LENGTH] = N_("it must have 18 digits, of which the last may be X; if it has only "
                              "17, a final X may have been lost"),
        [SW_IDNO_REGION] = N_("it does not begin with a province"),
        [SW_IDNO_DATE] = N_("there is no such day of birth in it"),
        [SW_IDNO_SEQUENCE] = N_("its sequence number is 000"),
        [SW_IDNO_CHECK] = N_("its check digit is wrong: a digit is mistyped or two are swapped"),
    };
    enum sw_idno_fault fault;

    if (!sw_pseudonym_is_idno(token, &fault))
        fault = SW_IDNO_LENGTH;
    return fault == SW_IDNO_GOOD ? NULL : _(wrong[fault]);
}

enum sw_refusal sw_change_idno(struct sw_registry_change *c, struct sw_str *token)
{
    const char *wrong;
    uint32_t field;

    *token = (struct sw_str){NULL, 0};
    if (sw_stream_field(c->event.stream, SW_STR("idno"), &field) == NULL ||
        !sw_change_given(c, field))
        return SW_ACCEPTED;
    *token = sw_change_text(c, field);
    wrong = sw_idno_fault_text(*token);
    if (wrong == NULL)
        return SW_ACCEPTED;
    sw_fail(c->err, SW_EINVALID, _("idno is no identity number: %s"), wrong);
    return SW_REFUSED_BAD_FIELD;
}

static void drop(struct sw_registry *r, uint32_t person)
{
    uint32_t *link;

    if (r->person[person].idno == SW_NONE)
        return;
    link = &r->person_of_idno[r->person[person].idno];
    while (*link != person)
        link = &r->person[*link].next_same_idno;
    *link = r->person[person].next_same_idno;
}

static uint32_t number_of(struct sw_registry *r, struct sw_str token)
{
    uint32_t known = r->idno.count;
    uint32_t idno = sw_intern_add(&r->idno, token);

    if (idno == known) {
        r->person_of_idno =
            sw_grow(r->person_of_idno, &r->idno_cap, known + 1, sizeof(*r->person_of_idno));
        r->former_holder =
            sw_grow(r->former_holder, &r->former_holder_cap, known + 1, sizeof(*r->former_holder));
        r->person_of_idno[idno] = r->former_holder[idno] = SW_NONE;
    }
    return idno;
}

void sw_person_set_idno(struct sw_registry *r, uint32_t person, uint32_t idno)
{
    uint32_t *link;

    if (r->person[person].idno == idno)
        return;
    drop(r, person);
    r->person[person].idno = idno;
    r->person[person].next_same_idno = SW_NONE;
    if (idno == SW_NONE)
        return;
    link = &r->person_of_idno[idno];
    while (*link != SW_NONE)
        link = &r->person[*link].next_same_idno;
    *link = person;
}

bool sw_is_listed_idno(const struct sw_registry *r, const struct sw_person *p, struct sw_str token)
{
    return p->listed_idno != SW_NONE && sw_str_eq(token, sw_intern_text(&r->idno, p->listed_idno));
}

uint32_t sw_idno_alias_of(const struct sw_registry *r, struct sw_str token)
{
    const uint32_t idno = sw_intern_find(&r->idno, token);
    const uint32_t person = idno == SW_NONE ? SW_NONE : r->former_holder[idno];
    const struct sw_match *decided;

    if (person == SW_NONE || r->person_of_idno[idno] != SW_NONE ||
        r->person[person].standing.ended == SW_END_RETRACTED)
        return SW_NONE;
    decided = sw_match_of_number(r, token);
    if (decided != NULL && sw_registry_person(r, sw_registry_text(r, decided->person)) != person)
        return SW_NONE;
    return person;
}

void sw_idno_disown(struct sw_registry *r, uint32_t idno, uint32_t person)
{
    if (idno != SW_NONE && r->former_holder[idno] == person)
        r->former_holder[idno] = SW_NONE;
}

/* Gives a person another number. The old one becomes an alias, unless a second person has it too or
 * the event calls it a mistake. */
static void replace_idno(struct sw_registry_change *c, uint32_t person, uint32_t idno)
{
    const uint32_t old = c->r->person[person].idno;

    sw_person_set_idno(c->r, person, idno);
    if (old == SW_NONE || c->r->person_of_idno[old] != SW_NONE)
        return;
    if (sw_json_is_true(c->in->data, "was_mistaken"))
        sw_idno_disown(c->r, old, person);
    else
        c->r->former_holder[old] = person;
}

bool sw_row_predates_correction(const struct sw_registry_change *c, sw_day corrected,
                                bool is_former_value)
{
    return c->event.is_imported && is_former_value &&
           (c->event.is_undated || c->event.day < corrected);
}

void sw_person_update_idno(struct sw_registry_change *c, uint32_t person, struct sw_str token)
{
    struct sw_registry *r = c->r;
    struct sw_person *p = &r->person[person];
    bool is_older = c->event.day < p->idno_since ||
                    (c->event.day == p->idno_since && c->event.moment < p->idno_moment);
    uint32_t idno = number_of(r, token);

    if (c->event.is_imported && idno == p->listed_idno && idno != p->idno)
        return;
    if (idno == p->idno &&
        sw_row_predates_correction(c, p->idno_since, r->former_holder[idno] == person))
        return;
    if (!is_older || p->idno == SW_NONE) {
        p->idno_since = c->event.day;
        p->idno_moment = c->event.moment;
        replace_idno(c, person, idno);
    }
    if (c->event.is_imported && idno == p->idno)
        p->listed_idno = idno;
}
