/* table_bills.c - what the survey of a table finds out about its bills and its people. Which bill a
 * refund belongs to is left to the engine. */
#include "office/tables/table_internal.h"
#include <stdckdint.h>

/* An element of the part's `groups`: one person, or one person's rows under one id. */
struct group {
    uint32_t rows;
    bool has_bill, has_valid_bill;
    bool has_ending;         /* a row refunds or voids a bill */
    bool has_unnamed_refund; /* of a person */
    int64_t largest, total;  /* a person's largest bill, and the valid ones less the refunds */
};

/* In a file, several people's bills may have one id. `id` is empty for the person. */
static struct sw_str name_of(struct table_sheet *t, const char *id, uint64_t person)
{
    if (id[0] != '\0' &&
        (t->file->request.is_subscribed || t->layout->stream->replaces != SW_REPLACES_NONE))
        return sw_str(id);
    return sw_arena_printf(&t->row_arena, "%s/%llx", id, (unsigned long long)person);
}

static struct group group_of(struct table_sheet *t, const char *id, uint64_t person)
{
    const struct table_part *p = t->part;
    const uint32_t i =
        p->names.count == 0 ? SW_NONE : sw_intern_find(&p->names, name_of(t, id, person));

    return i == SW_NONE ? (struct group){} : ((const struct group *)p->groups)[i];
}

void table_note_bill(struct table_sheet *t, const struct table_bill *b)
{
    const bool is_bill = !b->is_refund && b->original == NULL;
    struct group *g = table_group(
        t, name_of(t, b->original != NULL ? b->original : b->id, b->person), sizeof(*g));

    g->has_bill |= is_bill;
    g->has_valid_bill |= is_bill && !b->is_cancelled;
    g->has_ending |= is_bill == b->is_cancelled;
    g = table_group(t, name_of(t, "", b->person), sizeof(*g));
    g->rows++;
    g->has_ending |= !is_bill || b->is_cancelled;
    g->has_unnamed_refund |= b->is_refund && b->original == NULL && !b->is_cancelled;
    if (is_bill && b->fen > g->largest)
        g->largest = b->fen;
    if (!b->is_cancelled && ckd_add(&g->total, g->total, b->fen))
        g->total = INT64_MAX;
}

bool table_has_bill(struct table_sheet *t, const char *id, uint64_t person, bool *is_valid)
{
    const struct group g = group_of(t, id, person);

    *is_valid = g.has_valid_bill;
    return g.has_bill;
}

bool table_ends_bill(struct table_sheet *t, const char *id, uint64_t person)
{
    return group_of(t, id, person).has_ending || group_of(t, "", person).has_unnamed_refund;
}

struct table_person table_person_of(struct table_sheet *t, uint64_t person)
{
    const struct group g = group_of(t, "", person);

    return (struct table_person){g.total, g.largest, g.has_ending && g.rows > 1};
}
