/* staff_list.c - finds the people and positions that the rows of a staff list mean.
 *
 * A list has no ids and may be older than the register. A person is therefore recognised by the
 * names and phones that the register remembers (struct sw_former), or by name and duties. What has
 * been taken from a person by hand is not given back. Each event carries what the rest of its list
 * says (SW_STAFF_ROW), so that the order of the rows does not matter. */
#include "base/text/i18n.h"
#include "core/model/register/former.h"
#include "references_internal.h"

static const struct sw_json *first_of(const struct sw_json *row, const char *key)
{
    const struct sw_json *list = sw_json_get(row, key);

    return list == NULL ? NULL : list->first;
}

static bool is_lost_by_hand(const struct sw_former *f)
{
    return f != NULL && f->is_by_hand;
}

/* ---- duties ------------------------------------------------------------------------------- */

/* The care of a household, or a role in an area. */
struct duty {
    uint32_t household, area; /* one of them is SW_NONE, or both if it is not registered */
    struct sw_str role;
};

static struct duty duty_of(const struct sw_registry *r, struct sw_str subject, struct sw_str role)
{
    return (struct duty){role.n > 0 ? SW_NONE : sw_registry_household(r, subject),
                         role.n > 0 ? sw_registry_area(r, subject) : SW_NONE, role};
}

/* Returns the duty's assignment before `a`, the newest one for NULL, or NULL at the end. */
static const struct sw_assignment *next_of(const struct sw_registry *r, const struct duty *d,
                                           const struct sw_assignment *a)
{
    uint32_t i = a != NULL                 ? a->older
                 : d->household != SW_NONE ? r->household[d->household].assignment
                 : d->area != SW_NONE      ? r->area[d->area].assignment
                                           : SW_NONE;

    while (i != SW_NONE && r->assignment[i].of_area &&
           !sw_str_eq(sw_registry_text(r, r->team[r->assignment[i].who].role), d->role))
        i = r->assignment[i].older;
    return i == SW_NONE ? NULL : &r->assignment[i];
}

/* Returns the record of how the cadre last lost the duty, or NULL. */
static const struct sw_former *loss_of(const struct sw_registry *r, uint32_t cadre,
                                       const struct duty *d)
{
    const struct sw_former *last = NULL;

    if (d->household != SW_NONE)
        return sw_former_find(r, cadre, SW_FORMER_HOUSEHOLD, d->household);
    for (const struct sw_assignment *a = NULL; (a = next_of(r, d, a)) != NULL;) {
        const struct sw_former *f = sw_former_find(r, cadre, SW_FORMER_TEAM, a->who);

        if (f != NULL && (last == NULL || f > last))
            last = f;
    }
    return last;
}

static bool has_ever_held(const struct sw_registry *r, uint32_t cadre, const struct duty *d)
{
    for (const struct sw_assignment *a = NULL; (a = next_of(r, d, a)) != NULL;) {
        if (sw_assignment_holder(r, a) == cadre)
            return true;
    }
    return loss_of(r, cadre, d) != NULL;
}

/* ---- people ------------------------------------------------------------------------------- */

/* A person as a list gives them, with ids in sw_registry.texts. An unknown text is SW_NONE. */
struct person {
    uint32_t name, phone;
    const struct sw_json *namesakes; /* the list's other people of this name */
};

static struct person person_of(const struct sw_registry *r, const struct sw_json *listed)
{
    return (struct person){sw_intern_find(&r->texts, sw_json_text(listed, SW_STAFF_NAME_KEY)),
                           sw_intern_find(&r->texts, sw_json_text(listed, "phone")),
                           first_of(listed, "namesakes")};
}

static bool has_had_phone(const struct sw_registry *r, uint32_t cadre, uint32_t phone)
{
    return r->cadre[cadre].phone == phone ||
           sw_former_find(r, cadre, SW_FORMER_PHONE, phone) != NULL;
}

/* Checks whether the list gives the cadre's present phone to another person of the same name. */
static bool is_namesake(const struct sw_registry *r, uint32_t cadre, const struct person *p)
{
    for (const struct sw_json *other = p->namesakes; other != NULL; other = other->next) {
        const uint32_t phone = person_of(r, other).phone;

        if (phone != p->phone &&
            (r->cadre[cadre].phone == phone ||
             is_lost_by_hand(sw_former_find(r, cadre, SW_FORMER_PHONE, phone))))
            return true;
    }
    return false;
}

static bool was_known_as(const struct sw_registry *r, uint32_t cadre, const struct person *p)
{
    return has_had_phone(r, cadre, p->phone) &&
           (r->cadre[cadre].name == p->name ||
            sw_former_find(r, cadre, SW_FORMER_NAME, p->name) != NULL) &&
           (r->cadre[cadre].phone == p->phone || !is_namesake(r, cadre, p) ||
            is_lost_by_hand(sw_former_find(r, cadre, SW_FORMER_PHONE, p->phone)));
}

/* Returns the cadre who has or had this name and phone, or SW_NONE. A removed cadre counts last. */
static uint32_t find_known(const struct sw_registry *r, const struct person *p)
{
    uint32_t removed = SW_NONE;

    if (p->name == SW_NONE || p->phone == SW_NONE)
        return SW_NONE;
    for (uint32_t c = sw_registry_phone(r, sw_registry_text(r, p->phone)); c != SW_NONE;
         c = r->cadre[c].next_same_phone) {
        if (r->cadre[c].name == p->name)
            return c;
    }
    for (uint32_t c = 0; c < r->cadre_id.count; c++) {
        if (!r->cadre[c].is_retracted && was_known_as(r, c, p))
            return c;
        if (r->cadre[c].is_removed && was_known_as(r, c, p))
            removed = c;
    }
    return removed;
}

/* Returns the first cadre in service with this name, or SW_NONE. */
static uint32_t find_by_name(const struct sw_registry *r, uint32_t name)
{
    for (uint32_t c = 0; name != SW_NONE && c < r->cadre_id.count; c++) {
        if (r->cadre[c].name == name && !r->cadre[c].is_retracted)
            return c;
    }
    return SW_NONE;
}

/* Returns how many of the duties that the list gives its person the cadre has ever held. */
static uint32_t count_shared(const struct rewrite *w, uint32_t cadre)
{
    struct sw_err unreported;
    struct rewrite trial = *w;
    uint32_t n = 0;

    trial.err = &unreported;
    for (const struct sw_json *d = first_of(w->listed, "duties"); d != NULL; d = d->next) {
        struct sw_str subject;

        if (sw_rewrite_subject(&trial, sw_json_text(d, "household"), d, &subject)) {
            const struct duty duty = duty_of(w->r, subject, sw_json_text(d, "role"));

            n += has_ever_held(w->r, cadre, &duty);
        }
    }
    return n;
}

/* Returns the cadre to whom the list gives a new phone, or SW_NONE. The name alone does not
 * suffice, because another township's list may have a namesake: the cadre must have had one of the
 * listed duties, or be without any so far while the list has one person of that name. */
static uint32_t find_with_new_phone(const struct rewrite *w, const struct person *p)
{
    const struct sw_registry *r = w->r;
    uint32_t found = SW_NONE;
    uint32_t most = 0;

    for (uint32_t c = 0; p->name != SW_NONE && c < r->cadre_id.count; c++) {
        uint32_t shared;

        if (r->cadre[c].name != p->name || r->cadre[c].is_retracted || is_namesake(r, c, p))
            continue;
        shared = count_shared(w, c);
        if (shared > most ||
            (found == SW_NONE && p->namesakes == NULL && !r->cadre[c].has_had_duty)) {
            found = c;
            most = shared;
        }
    }
    return found;
}

struct sw_str sw_id_of_phone(struct rewrite *w, struct sw_str phone)
{
    const struct sw_registry *r = w->r;
    uint32_t cadre = sw_registry_phone(r, phone);
    uint64_t hash = sw_siphash(r->key, phone.p, phone.n);
    char id[SW_MATCH_SIZE];

    if (cadre != SW_NONE)
        return sw_intern_text(&r->cadre_id, cadre);
    do {
        sw_match_id_format(hash++ & SW_KEY_MASK, id);
        cadre = sw_intern_find(&r->cadre_id, sw_str(id));
    } while (cadre != SW_NONE && (r->cadre[cadre].is_removed ||
                                  !sw_str_eq(sw_registry_text(r, r->cadre[cadre].phone), phone)));
    return sw_arena_str(w->arena, sw_str(id));
}

/* Returns the cadre's id or, for SW_NONE, the id of the row's phone. */
static struct sw_str id_of(struct rewrite *w, uint32_t cadre)
{
    return cadre != SW_NONE ? sw_intern_text(&w->r->cadre_id, cadre)
                            : sw_id_of_phone(w, sw_json_text(w->listed, "phone"));
}

bool sw_resolve_cadre(struct rewrite *w)
{
    const struct sw_registry *r = w->r;
    const struct person p = person_of(r, w->listed);
    uint32_t cadre = find_known(r, &p);

    /* A duty roster adds people, but changes nobody's name or phone. */
    if (sw_json_is_true(w->listed, "is_of_roster")) {
        w->id = sw_is_newcomer(r, w->listed) ? id_of(w, SW_NONE) : SW_STR("");
        return true;
    }
    if (cadre == SW_NONE)
        cadre = find_with_new_phone(w, &p);
    w->id = cadre != SW_NONE && r->cadre[cadre].is_removed ? SW_STR("") : id_of(w, cadre);
    if (cadre == SW_NONE)
        return true;
    if (is_lost_by_hand(sw_former_find(r, cadre, SW_FORMER_NAME, p.name)))
        sw_rewrite_set(w, "name", sw_registry_text(r, r->cadre[cadre].name));
    if (is_lost_by_hand(sw_former_find(r, cadre, SW_FORMER_PHONE, p.phone)))
        sw_rewrite_set(w, "phone", sw_registry_text(r, r->cadre[cadre].phone));
    return true;
}

/* ---- positions ---------------------------------------------------------------------------- */

/* What a row says about one duty of its person. */
struct claim {
    struct rewrite *w;
    struct duty duty;
    struct sw_str stem;        /* the ids of the duty's positions are STEM-1, STEM-2 and so on */
    uint32_t cadre;            /* SW_NONE if the person is not registered */
    sw_day today, from, until; /* a day that the row does not give is SW_DAY_NEVER */
    const struct sw_json *holders; /* whom the list gives the duty today */
    uint32_t n_holders;
    uint32_t n_listed; /* with their successors; a refused row may leave a position unused */
};

/* One of the numbered places among the holders of a duty. */
struct position {
    struct sw_str id;
    const struct sw_assignment *a; /* NULL if it has none, or that is over */
    uint32_t holder;               /* a team may have its leader before it has an assignment */
    bool is_used;                  /* the id has been registered */
    bool is_by_hand;               /* the holder does not come from a table */
};

static struct position position_at(const struct claim *c, uint32_t n)
{
    const struct sw_registry *r = c->w->r;
    struct position p = {.id = sw_arena_printf(c->w->arena, "%.*s-%u", SW_STR_ARG(c->stem), n),
                         .holder = SW_NONE};
    const uint32_t team = sw_intern_find(&r->team_id, p.id);
    const uint32_t entry = sw_intern_find(&r->assignment_id, p.id);
    const struct sw_assignment *a =
        entry == SW_NONE ? NULL : &r->assignment[r->current_assignment[entry]];

    p.is_used = team != SW_NONE || a != NULL;
    p.a = a == NULL || a->ended || a->until < c->today ? NULL : a;
    if (team != SW_NONE && !r->team[team].is_retracted) {
        p.holder = r->team[team].leader;
        p.is_by_hand = r->team[team].is_by_hand;
    } else if (a != NULL && !a->ended && !a->of_area) {
        p.holder = a->who;
        p.is_by_hand = a->is_by_hand;
    }
    return p;
}

static bool is_future(const struct claim *c)
{
    return c->from != SW_DAY_NEVER && c->from > c->today;
}

/* Checks whether the list gives the duty to this cadre today, perhaps with a new name or phone. */
static bool is_listed(const struct claim *c, uint32_t cadre)
{
    const struct sw_registry *r = c->w->r;

    for (const struct sw_json *h = c->holders; h != NULL; h = h->next) {
        const struct person p = person_of(r, h);

        if (r->cadre[cadre].name == p.name || has_had_phone(r, cadre, p.phone))
            return true;
    }
    return false;
}

/* Checks whether the row is about the period for which its person has a position. A list may give
 * one person a past, a present and a future period of the same duty. */
static bool is_own(const struct claim *c, const struct position *p)
{
    const bool is_in_force = p->a != NULL && p->a->from <= c->today;

    if (c->cadre == SW_NONE || p->holder != c->cadre)
        return false;
    if (c->until < c->today && !is_in_force)
        return false;
    if (c->until < c->today && p->is_by_hand && c->until < p->a->from)
        return false;
    if (c->until < c->today || is_future(c))
        return !is_in_force || !is_listed(c, c->cadre);
    return is_in_force || p->a == NULL || c->until >= p->a->from;
}

/* Finds the position that the row's person has, preferring one that is not over. */
static bool find_own(const struct claim *c, struct position *own)
{
    bool is_found = false;

    for (uint32_t n = 1;; n++) {
        const struct position p = position_at(c, n);

        if (!p.is_used && n > c->n_listed)
            return is_found;
        if (is_own(c, &p) && (!is_found || (own->a == NULL && p.a != NULL))) {
            *own = p;
            is_found = true;
        }
    }
}

/* Checks whether the list is from before a holder was put in by hand: it names somebody who has
 * lost the duty that way, or somebody whom a table had named before that holder was added. */
static bool is_older_than(const struct claim *c, const struct position *by_hand)
{
    const struct sw_registry *r = c->w->r;
    const bool was_added = by_hand->a->is_by_hand && by_hand->a->first_holder == by_hand->holder;

    for (const struct sw_json *h = c->holders; h != NULL; h = h->next) {
        const struct person p = person_of(r, h);
        const uint32_t cadre = find_known(r, &p);

        if (cadre == SW_NONE)
            continue;
        if (is_lost_by_hand(loss_of(r, cadre, &c->duty)))
            return true;
        for (const struct sw_assignment *a = NULL; (a = next_of(r, &c->duty, a)) != NULL;) {
            if (was_added && a < by_hand->a && !a->is_by_hand &&
                sw_assignment_holder(r, a) == cadre)
                return true;
        }
    }
    return false;
}

/* Checks whether a person who is new to the duty can take a position. Only a list that names all of
 * today's holders replaces anybody. */
static bool can_take(const struct claim *c, const struct position *p)
{
    if (p->a == NULL)
        return p->holder == SW_NONE || !is_listed(c, p->holder);
    if (is_future(c) || p->a->from > c->today)
        return false;
    return p->holder == SW_NONE ||
           (!sw_json_is_true(c->w->listed, "is_partial") && !is_listed(c, p->holder) &&
            !(p->is_by_hand && is_older_than(c, p)));
}

/* Checks whether the row gives back a duty that was taken from its person by hand. A duty that
 * begins after that is a new one. */
static bool is_outdated(const struct claim *c)
{
    const struct sw_former *loss =
        c->cadre == SW_NONE ? NULL : loss_of(c->w->r, c->cadre, &c->duty);

    return is_lost_by_hand(loss) && (c->from == SW_DAY_NEVER || c->from <= loss->day);
}

/* Checks whether another person whom the list gives the duty is yet to get a position. */
static bool awaits_position(const struct claim *c, const struct person *who)
{
    const struct sw_registry *r = c->w->r;
    struct claim other = *c;

    other.cadre = find_known(r, who);
    for (uint32_t n = 1;; n++) {
        const struct position p = position_at(c, n);

        if (!p.is_used && n > c->n_listed)
            return !is_outdated(&other);
        if (p.holder != SW_NONE && (other.cadre != SW_NONE ? p.holder == other.cadre
                                                           : r->cadre[p.holder].name == who->name))
            return false;
    }
}

/* Returns the position for a person who is new to the duty. It leaves those of the list's earlier
 * newcomers free, so it is the same before and after their rows have been applied. */
static struct position find_new(const struct claim *c)
{
    const struct sw_str phone = sw_json_text(c->w->listed, "phone");
    const struct sw_json *h = is_future(c) ? first_of(c->w->listed, "successors") : c->holders;
    uint32_t earlier = 0;

    while (h != NULL && !sw_str_eq(sw_json_text(h, "phone"), phone))
        h = h->next;
    while (h != NULL && (h = h->next) != NULL) {
        const struct person who = person_of(c->w->r, h);

        earlier += awaits_position(c, &who);
    }
    for (uint32_t n = is_future(c) ? c->n_holders + 1 : 1;; n++) {
        const struct position p = position_at(c, n);

        if (can_take(c, &p) && earlier-- == 0)
            return p;
    }
}

/* ---- teams and assignments ---------------------------------------------------------------- */

static sw_day day_of(const struct sw_json *row, const char *key)
{
    sw_day day;

    return sw_date_parse(sw_json_text(row, key), &day) ? day : SW_DAY_NEVER;
}

static struct claim read_claim(struct rewrite *w, struct sw_str subject)
{
    const struct sw_json *row = w->listed;
    const struct sw_str role = sw_json_text(row, "role");
    const struct person p = person_of(w->r, row);
    struct claim c = {.w = w,
                      .duty = duty_of(w->r, subject, role),
                      .stem = sw_arena_printf(w->arena, "%.*s%s%.*s", SW_STR_ARG(subject),
                                              role.n > 0 ? "-" : "", SW_STR_ARG(role)),
                      .cadre = find_known(w->r, &p),
                      .today = sw_zone_day(w->schema->zone, w->in->time),
                      .from = day_of(row, "from"),
                      .until = day_of(row, "until"),
                      .holders = first_of(row, "holders")};

    if (c.cadre == SW_NONE)
        c.cadre = sw_registry_phone(w->r, sw_json_text(row, "phone"));
    /* A row is tried before its first event has registered the phone. A namesake then stands in. */
    if (c.cadre == SW_NONE && c.until >= c.today)
        c.cadre = find_by_name(w->r, p.name);
    for (const struct sw_json *h = c.holders; h != NULL; h = h->next)
        c.n_holders++;
    c.n_listed = c.n_holders;
    for (const struct sw_json *h = first_of(row, "successors"); h != NULL; h = h->next)
        c.n_listed++;
    return c;
}

static void keep_day(struct rewrite *w, const char *key, sw_day day)
{
    char date[SW_DATE_SIZE];

    if (day != SW_DAY_NEVER && sw_json_get(w->data, key) == NULL)
        sw_rewrite_set(w, key, sw_str(sw_date_format(day, date)));
}

static void fill_team(const struct claim *c, const struct position *p)
{
    const struct sw_registry *r = c->w->r;
    const uint32_t team = sw_intern_find(&r->team_id, p->id);

    sw_rewrite_set(c->w, "leader", id_of(c->w, c->cadre));
    /* Staff lists have no column for the chat group. */
    if (team != SW_NONE && r->team[team].gateway != SW_NONE)
        sw_rewrite_set(c->w, "gateway", sw_registry_text(r, r->team[team].gateway));
}

static void fill_assignment(const struct claim *c, const struct position *p, struct sw_str subject)
{
    struct rewrite *w = c->w;
    const bool is_post = c->duty.role.n > 0;

    sw_rewrite_set(w, is_post ? "area" : "household", subject);
    sw_rewrite_set(w, is_post ? "team" : "cadre", is_post ? p->id : id_of(w, c->cadre));
    /* A blank cell leaves a person's own dates as they are. */
    if (p->a == NULL || p->a->first_holder != c->cadre)
        return;
    if (p->a->from <= c->until)
        keep_day(w, "from", p->a->from);
    if (!sw_json_is_true(w->listed, "is_open_ended") && (!is_future(c) || c->from <= p->a->until))
        keep_day(w, "until", p->a->until);
}

bool sw_resolve_duty(struct rewrite *w)
{
    struct sw_str subject;
    struct position p;
    struct claim c;
    bool is_held;

    if (!sw_rewrite_subject(w, sw_json_text(w->data, "household"), w->in->whole, &subject))
        return false;
    c = read_claim(w, subject);
    is_held = find_own(&c, &p);
    w->id = SW_STR("");
    if ((!is_held || p.a == NULL) && (c.until < c.today || is_outdated(&c)))
        return true;
    if (c.cadre != SW_NONE && w->r->cadre[c.cadre].is_removed) {
        sw_fail(w->err, SW_EINVALID,
                _("%.*s has been removed from the staff; name somebody else, or add this person "
                  "again on the staff page"),
                SW_STR_ARG(sw_registry_text(w->r, w->r->cadre[c.cadre].name)));
        return false;
    }
    if (!is_held)
        p = find_new(&c);
    w->id = p.id;
    if (sw_str_is(w->in->type, "registry.team"))
        fill_team(&c, &p);
    else
        fill_assignment(&c, &p, subject);
    return true;
}
