/* held_effects.c - knows whose act the current input is, and holds the serious effects of that act
 * until a second person has confirmed them. */
#include "base/utf8.h"
#include "core/engine/state/accounts.h"
#include "core/engine/state/audit_trail.h"
#include "core/engine/state/held_events.h"
#include "core/model/imported.h"

/* ---- the author --------------------------------------------------------------------------- */

/* Returns the cadre with this id, or SW_NONE. The id of a token has a slash, and never counts as a
 * person, even if a cadre is registered under it. */
static uint32_t person_of(const struct sw_engine *e, struct sw_str id)
{
    return sw_str_has(id, "/") ? SW_NONE : sw_intern_find(&e->registry.cadre_id, id);
}

/* Makes a department's event that its subscription doubts a part of one guarded act, the read. */
static void guard_if_doubted(struct sw_engine *e, const struct sw_envelope *env)
{
    const struct sw_str read = sw_json_text(env->whole, SW_ROW_DOUBTED);

    if (read.n == 0)
        return;
    e->ctx.author.is_guarded = true;
    e->ctx.author.act = sw_event_key(&e->registry, env->source, read);
    e->ctx.author.type = SW_STR(ACT_OF_READ);
    e->ctx.author.reason = SW_STR("");
}

void sw_author_read(struct sw_engine *e, const struct sw_envelope *env, bool is_command)
{
    struct sw_author *author = &e->ctx.author;
    struct sw_str account = sw_json_text(env->whole, SW_AUTHOR);
    struct sw_str id = account;
    struct sw_str file, form;
    bool is_operator;

    *author = SW_NO_AUTHOR;
    if (account.n == 0 && !is_command)
        return;
    account = account.n > 0 ? account : SW_STR(SW_OPERATOR);
    is_operator = sw_str_is(account, SW_OPERATOR);
    file = sw_json_text(env->whole, SW_IMPORT_ID);
    form = sw_json_text(env->whole, SW_PROPOSAL_KEY);
    author->account = sw_intern_add(&e->registry.texts, account);
    if (is_operator)
        author->cadre = person_of(e, sw_json_text(env->data, "by"));
    else if (sw_str_drop_front(&id, "account/"))
        author->cadre = person_of(e, id);
    author->is_guarded = is_command || (is_operator ? file.n == 0 : !sw_is_department(account));
    author->act = sw_event_key(&e->registry, account,
                               file.n > 0   ? file
                               : form.n > 0 ? form
                                            : env->id);
    if (env->has_time && env->time < e->now && sw_str_is(env->source, "pages"))
        author->made_at = env->time;
    author->type = file.n > 0 ? SW_STR("import") : sw_arena_str(&e->ctx.fx->arena, env->type);
    if (file.n == 0)
        author->reason = sw_arena_str(&e->ctx.fx->arena, sw_json_text(env->data, "reason"));
    if (!is_command && sw_is_department(account))
        guard_if_doubted(e, env);
}

struct sw_account sw_author_account(struct sw_engine *e)
{
    const struct sw_author *author = &e->ctx.author;

    return (struct sw_account){author->account, author->cadre,
                               author->cadre == SW_NONE ? SW_NONE
                                                        : e->registry.cadre[author->cadre].phone};
}

bool sw_account_is(const struct sw_engine *e, struct sw_account account, uint32_t cadre)
{
    const struct sw_cadre *all = e->registry.cadre;

    return account.cadre != SW_NONE && cadre != SW_NONE &&
           (all[cadre].phone == all[account.cadre].phone || all[cadre].phone == account.phone);
}

bool sw_needs_second_person(const struct sw_engine *e)
{
    return e->ctx.author.is_guarded && !e->ctx.backfill;
}

/* ---- held effects ------------------------------------------------------------------------- */

static size_t first_effect_of(const struct sw_reviews *all, uint32_t subject)
{
    return SW_FIRST(struct sw_held_effect, subject, all->effects.at, all->effects.n, subject);
}

const struct sw_held_effect *sw_effects_of(const struct sw_engine *e, uint32_t subject, size_t *n)
{
    const size_t first = first_effect_of(e->reviews, subject);

    *n = first_effect_of(e->reviews, subject + 1) - first;
    return *n == 0 ? NULL : &e->reviews->effects.at[first];
}

/* Checks whether an item has any effect on the subject. */
static bool lists_subject(const struct sw_engine *e, uint32_t item, uint32_t subject)
{
    size_t n;
    const struct sw_held_effect *held = sw_effects_of(e, subject, &n);

    for (size_t i = 0; i < n; i++) {
        if (held[i].item == item)
            return true;
    }
    return false;
}

static int compare(const struct sw_held_effect *a, const struct sw_held_effect *b)
{
    if (a->subject != b->subject)
        return a->subject < b->subject ? -1 : 1;
    if (a->item != b->item)
        return a->item < b->item ? -1 : 1;
    return strcmp(a->effect, b->effect);
}

/* Puts an effect into its place in the table, replacing one that differs only in its details. */
static void insert(struct sw_reviews *all, const struct sw_held_effect *held)
{
    size_t i = first_effect_of(all, held->subject);

    while (i < all->effects.n && compare(&all->effects.at[i], held) < 0)
        i++;
    if (i == all->effects.n || compare(&all->effects.at[i], held) > 0) {
        SW_ADD(all->effects);
        memmove(&all->effects.at[i + 1], &all->effects.at[i],
                (all->effects.n - 1 - i) * sizeof(*held));
    }
    all->effects.at[i] = *held;
}

/* Returns the waiting item of the current act, and adds one in this area if there is none. */
static const struct sw_review_item *item_of_act(struct sw_engine *e, uint32_t area)
{
    const struct sw_author *author = &e->ctx.author;
    const struct sw_review_item *item = sw_review_find_key(e, EFFECT_REVIEW, author->act);
    struct sw_review_item draft = sw_review_draft(e, EFFECT_REVIEW);
    struct sw_buf details = {0};
    struct sw_jw w = {.out = &details};

    if (item != NULL && item->state == SW_REVIEW_WAITING)
        return item;
    draft.key = author->act;
    draft.author = sw_author_account(e);
    draft.area = area;
    draft.count = 0;
    sw_jw_object(&w);
    sw_jw_member(&w, "type", author->type);
    sw_jw_end(&w);
    return sw_review_add(e, draft, sw_buf_move(&details, &e->arena), author->reason);
}

/* Returns the smallest area that contains both, or SW_NONE for the whole county. */
static uint32_t common_area(const struct sw_registry *r, uint32_t a, uint32_t b)
{
    while (a != SW_NONE && (b == SW_NONE || !sw_area_within(r, b, a)))
        a = r->area[a].parent;
    return a;
}

uint32_t sw_county_subject(const struct sw_engine *e)
{
    return AREA_BIT | sw_area_county(&e->registry, e->registry.area[0].is);
}

void sw_effect_hold(struct sw_engine *e, uint32_t subject, const char *effect,
                    struct sw_str details)
{
    struct sw_held_effect held = {.subject = subject};
    struct sw_review_item *item;

    if (e->ctx.replaying)
        return;
    item = sw_review_revise(e, item_of_act(e, sw_place_of(e, subject)));
    item->count += !lists_subject(e, item->number, subject);
    item->area = common_area(&e->registry, sw_review_area(e, item), sw_place_of(e, subject));
    item->household = item->count == 1 && !sw_is_area(subject) ? subject : SW_NONE;
    held.item = item->number;
    sw_audit_change(
        e, (struct sw_audited_change){subject, sw_author_or(e, SW_STR("")), .what = "提请复核"});
    sw_utf8_copy(held.effect, sizeof(held.effect), sw_str(effect));
    sw_utf8_copy(held.details, sizeof(held.details), details);
    insert(e->reviews, &held);
    sw_put_row(e, &sw_held_effect_table, &held, 0, false);
}

void sw_effects_drop(struct sw_engine *e, uint32_t subject, const char *effect)
{
    sw_effect_drop(e, subject, effect, 0);
}

void sw_effect_drop(struct sw_engine *e, uint32_t subject, const char *effect, uint32_t number)
{
    struct sw_reviews *all = e->reviews;
    const size_t first = first_effect_of(all, subject);

    for (size_t i = first_effect_of(all, subject + 1); i-- > first;) {
        struct sw_held_effect *held = &all->effects.at[i];
        const struct sw_review_item *item = sw_review_find(e, held->item);

        if (item->state != SW_REVIEW_WAITING || strcmp(held->effect, effect) != 0 ||
            (number != 0 && held->item != number))
            continue;
        sw_put_row(e, &sw_held_effect_table, held, 0, true);
        memmove(held, held + 1, (--all->effects.n - i) * sizeof(*held));
        sw_review_edit(e, item)->count -= !lists_subject(e, item->number, subject);
        if (item->count == 0)
            sw_review_end(e, item, SW_REVIEW_OBSOLETE, SW_STR(""));
    }
}

/* ---- persisted rows ----------------------------------------------------------------------- */

static const struct sw_member columns[] = {
    COLUMN("subject", struct sw_held_effect, subject, IS_SUBJECT),
    COLUMN("item", struct sw_held_effect, item, IS_INT),
    COLUMN("effect", struct sw_held_effect, effect, IS_CHARS | IN_CLEAR),
    COLUMN("details", struct sw_held_effect, details, IS_CHARS),
};

static bool load_row(struct sw_engine *e, void *object, uint64_t which)
{
    const struct sw_held_effect *held = object;

    (void)which;
    if (held->subject == SW_NONE || sw_review_find(e, held->item) == NULL)
        return false;
    insert(e->reviews, held);
    return true;
}

const struct sw_persisted_table sw_held_effect_table = {
    TABLE("held_effect", TABLE_HELD_EFFECT, columns, 3, sizeof(struct sw_held_effect)), NULL,
    load_row};
