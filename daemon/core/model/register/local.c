/* local.c - households that the county has numbered itself, and their national numbers.
 *
 * Such a household keeps its entry and its id for good, so nothing that refers to it has to move.
 * Its national number is an alias: an empty entry that is merged into it. A released alias is
 * merged into itself, and counts as not registered. */
#include "base/text/i18n.h"
#include "core/model/register/members.h"
#include "registry_internal.h"

bool sw_household_is_local(const struct sw_registry *r, uint32_t household)
{
    return !r->household[household].standing.is_joined &&
           sw_str_starts(sw_intern_text(&r->household_id, household), SW_STR(SW_LOCAL_PREFIX));
}

struct sw_str sw_household_number(const struct sw_registry *r, uint32_t household)
{
    const struct sw_household *h = &r->household[household];

    return sw_intern_text(&r->household_id, h->standing.is_joined ? h->alias : household);
}

/* ---- joining a national number ------------------------------------------------------------ */

static bool is_free(const struct sw_registry *r, struct sw_str number)
{
    return !sw_str_starts(number, SW_STR(SW_LOCAL_PREFIX)) &&
           sw_registry_household(r, number) == SW_NONE;
}

/* Returns the household's first member who has an identity number, or SW_NONE. */
static uint32_t first_identified(const struct sw_registry *r, uint32_t household)
{
    uint32_t p = r->household[household].first_person;

    while (p != SW_NONE && (r->person[p].idno == SW_NONE || !sw_person_is_member(&r->person[p])))
        p = r->person[p].next_in_household;
    return p;
}

uint32_t sw_local_household_of(const struct sw_registry *r, struct sw_str number,
                               struct sw_str idnos)
{
    struct sw_str idno;

    if (!is_free(r, number))
        return SW_NONE;
    while (idnos.n > 0 && sw_str_split(&idnos, ',', &idno)) {
        const uint32_t p = sw_registry_idno(r, idno, &(uint32_t){0});
        const uint32_t h = p == SW_NONE ? SW_NONE : r->person[p].household;

        /* One member decides, in case the table spreads the members over several households. */
        if (h != SW_NONE && sw_household_is_local(r, h) &&
            sw_household_is_current(&r->household[h]) && first_identified(r, h) == p)
            return h;
    }
    return SW_NONE;
}

enum sw_refusal sw_local_check_join(struct sw_registry_change *c, uint32_t household)
{
    const struct sw_str number = sw_json_text(c->in->data, SW_NATIONAL_ID);

    if (number.n == 0 || (household != SW_NONE && c->is_row &&
                          (sw_household_is_local(c->r, household)
                               ? is_free(c->r, number)
                               : sw_str_eq(number, sw_household_number(c->r, household)))))
        return SW_ACCEPTED;
    return sw_change_conflict(
        c, _("only a table can give a locally numbered household an unused national number"));
}

void sw_local_join(struct sw_registry_change *c, uint32_t household)
{
    const struct sw_str number = sw_json_text(c->in->data, SW_NATIONAL_ID);
    struct sw_registry *r = c->r;
    uint32_t alias;

    if (number.n == 0 || !sw_household_is_local(r, household))
        return;
    alias = sw_add_household(r, number);
    r->household[alias].standing.ended = SW_END_RETRACTED; /* so that no figure counts it */
    sw_members_update(r, c->schema, alias);
    r->household[alias].merged_into = household;
    r->household[household].alias = r->household[alias].alias = alias;
    r->household[household].standing.is_joined = true;
}

void sw_local_release(struct sw_registry *r, uint32_t household)
{
    const uint32_t alias = r->household[household].alias;

    r->household[alias].merged_into = alias;
    r->household[household].standing.is_joined = false;
}

/* ---- members who were added by hand ------------------------------------------------------- */

uint32_t sw_local_member_called(const struct sw_registry *r, uint32_t household, uint64_t name,
                                bool is_any)
{
    uint32_t found = SW_NONE;
    uint32_t n = 0;

    for (uint32_t i = r->household[household].first_person; i != SW_NONE;
         i = r->person[i].next_in_household) {
        const struct sw_person *p = &r->person[i];
        const struct sw_str id = sw_intern_text(&r->person_id, i);
        const bool is_unnumbered =
            p->idno == SW_NONE && (sw_str_starts(id, SW_STR(SW_LOCAL_PREFIX)) ||
                                   sw_str_eq(id, sw_household_number(r, household)));

        if (name != 0 && p->name == name && (is_any || is_unnumbered)) {
            found = i;
            n++;
        }
    }
    return n == 1 ? found : SW_NONE;
}

/* Checks whether a household has a member with the person's identity number or, if the person
 * has none, with the person's name. */
static bool has_duplicate(const struct sw_registry *r, uint32_t household,
                          const struct sw_person *p)
{
    for (uint32_t i = r->household[household].first_person; i != SW_NONE;
         i = r->person[i].next_in_household) {
        const struct sw_person *other = &r->person[i];

        if (sw_person_is_member(other) &&
            (p->idno != SW_NONE ? p->idno == other->idno : p->name != 0 && p->name == other->name))
            return true;
    }
    return false;
}

void sw_local_before_merge(struct sw_registry_change *c, uint32_t from, uint32_t into)
{
    struct sw_registry *r = c->r;
    uint32_t *link = &r->household[into].assignment;
    uint32_t newest = *link;

    for (uint32_t p = r->household[from].first_person; p != SW_NONE;
         p = r->person[p].next_in_household) {
        if (has_duplicate(r, into, &r->person[p]))
            sw_person_retract(r, p, sw_change_stamp(c));
    }
    if (sw_assigned_next(r, c->event.day, &newest) != SW_NONE)
        return;
    while (*link != SW_NONE)
        link = &r->assignment[*link].older;
    *link = r->household[from].assignment;
    r->household[from].assignment = SW_NONE;
    for (uint32_t a = *link; a != SW_NONE; a = r->assignment[a].older)
        r->assignment[a].subject = into;
}
