/* kinds.c - the table of all kinds of review item. */
#include "core/engine/review/review_internal.h"

/* Each NAME stands for the struct sw_review_kind sw_NAME_review. Lists and reminders follow this
 * order, so the most pressing kinds come first. */
// clang-format off
#define KINDS(KIND) \
    KIND(restore) \
    KIND(emergency) \
    KIND(many_emergencies) \
    KIND(fault) \
    KIND(help) \
    KIND(warning) \
    KIND(storm) \
    KIND(withdrawal) \
    KIND(set_aside) \
    KIND(objection) \
    KIND(public_notice) \
    KIND(report) \
    KIND(application) \
    KIND(large_bill) \
    KIND(unowned_case) \
    KIND(change) \
    KIND(no_approver) \
    KIND(tuning) \
    KIND(unconfirmed_application) \
    KIND(lost_upload) \
    KIND(upload) \
    KIND(bad_phone) \
    KIND(dead_letter) \
    KIND(same_record) \
    KIND(changed_back) \
    KIND(refund_included) \
    KIND(match) \
    KIND(pending) \
    KIND(refused_row) \
    KIND(rejected_event) \
    KIND(gap) \
    KIND(unowned_household) \
    KIND(feed) \
    KIND(truncation) \
    KIND(unread) \
    KIND(wrong_record)

// clang-format on

#define DECLARE_KIND(name) extern const struct sw_review_kind sw_##name##_review;
KINDS(DECLARE_KIND)

#define KIND_ADDRESS(name) &sw_##name##_review,
static const struct sw_review_kind *const kinds[] = {KINDS(KIND_ADDRESS)};

static struct sw_str describe_unknown(struct sw_engine *e, const struct sw_review_item *item)
{
    return sw_arena_str(&e->arena, sw_str(item->kind));
}

/* Takes the place of a kind that only another version of the program has. */
static const struct sw_review_kind unknown = {.name = "unknown",
                                              .label = "其他",
                                              .permission = SW_PERMISSION_RESOLVE,
                                              .describe = describe_unknown};

const struct sw_review_kind *sw_review_kind_at(size_t i)
{
    return i < SW_COUNTOF(kinds) ? kinds[i] : NULL;
}

size_t sw_review_kind_index(const struct sw_review_item *item)
{
    size_t i = 0;

    while (i < SW_COUNTOF(kinds) && strcmp(kinds[i]->name, item->kind) != 0)
        i++;
    return i;
}

const struct sw_review_kind *sw_review_kind_of(const struct sw_review_item *item)
{
    const struct sw_review_kind *kind = sw_review_kind_at(sw_review_kind_index(item));

    return kind != NULL ? kind : &unknown;
}

bool sw_review_is_obsolete(struct sw_engine *e, const struct sw_review_item *item)
{
    const struct sw_review_kind *kind = sw_review_kind_of(item);

    return kind->is_obsolete != NULL && kind->is_obsolete(e, item);
}

void sw_review_each(struct sw_engine *e, sw_review_visitor *visit, void *ctx)
{
    const struct sw_review_item *item;

    for (uint32_t i = 0; (item = sw_review_at(e, i)) != NULL; i++) {
        if (item->state == SW_REVIEW_WAITING && !sw_review_is_obsolete(e, item))
            visit(ctx, item);
    }
    for (size_t i = 0; i < SW_COUNTOF(kinds); i++) {
        if (kinds[i]->each != NULL) {
            kinds[i]->each(e, visit, ctx);
        } else if (kinds[i]->count != NULL) {
            struct sw_review_item entry = sw_queue_entry(e, kinds[i]->name);

            kinds[i]->count(e, &entry);
            sw_queue_visit(&entry, 1, visit, ctx);
        }
    }
}
