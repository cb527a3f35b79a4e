/* leads.c - handles replies about a family that is not among the sender's cases.
 *
 * A reply such as "刘大山家扛不住了" (Liu Dashan's family cannot cope) is listed for a person to
 * read. If it names one registered household, the sender is asked to confirm with "上报" (report
 * it). The confirmation records a family.named event, for which the rules open a case.
 *
 * The reply is listed before the sender is asked, and leaves the list only when the household has
 * an open case, so a confirmation that never comes loses nothing. The listed reply is the only
 * state: its household is looked up again on confirmation, after any merger, erasure or change of
 * staff. A digit never confirms, because digits are answers on cases. */
#include "core/engine/replies/replies_internal.h"

#define CONFIRM_WITHIN (86400 * SW_SECOND)
/* For this long after a cadre's reply about another family, "上报" (report it) is taken to confirm
 * that reply. Later it is an ordinary sentence. */
#define RECENT (3 * CONFIRM_WITHIN)

static struct sw_str phone_of(const struct sw_engine *e, uint32_t cadre)
{
    return sw_registry_text(&e->registry, e->registry.cadre[cadre].phone);
}

/* Returns the text that asks the sender to confirm a report about the household. */
static struct sw_str offer_text(struct sw_engine *e, uint32_t cadre, uint32_t household)
{
    const struct sw_case charge = sw_household_charge(e, household);
    const bool is_own =
        sw_is_same_person(e, charge.owner, cadre) || sw_is_same_person(e, charge.acting, cadre);

    return sw_again_text(e, sw_family_name(e, household),
                         sw_arena_printf(&e->arena, "%.*s这户%s",
                                         SW_STR_ARG(sw_place_name(e, household, false)),
                                         is_own ? "没有请您答复的预警" : "不在您名下"),
                         SW_STR("要上报他家有困难，请回“上报”"));
}

struct sw_str sw_list_full_text(struct sw_engine *e)
{
    return sw_again_text(e, SW_STR("这件事"), SW_STR("县里待看的短信已满，这条没有记下"),
                         SW_STR("请打电话反映"));
}

void sw_reply_set_aside(struct sw_engine *e, uint32_t cadre, struct sw_str text,
                        const struct sw_mentions *m, enum sw_unhandled_reason why)
{
    const uint32_t phone = e->registry.cadre[cadre].phone;
    const bool offers = m->households == 1 && e->rules->decision[FAMILY_NAMED] != 0;
    struct sw_review_item *listed =
        sw_unhandled_add(e, phone_of(e, cadre), text, offers ? UNHANDLED_LEAD : why);
    const struct sw_answerable open = sw_find_answerable(e, phone);
    const char *advice =
        open.waiting + open.others > 0 ? "答在办的请回编号加数字" : SW_WILL_BE_READ;

    if (listed != NULL && m->households == 1)
        listed->area = sw_place_of(e, m->household);
    if (m->households > 1 && m->are_namesakes)
        advice = "有同名的户，要上报请回“户号”加后四位";
    sw_reply_respond_about_other(e, phone,
                                 listed == NULL ? sw_list_full_text(e)
                                 : offers       ? offer_text(e, cadre, m->household)
                                                : sw_forwarded_text(e, advice));
}

/* Checks whether a reply is just "上报" (report it). A "yes" could answer any other text. */
static bool confirms_lead(struct sw_engine *e, struct sw_str text)
{
    struct sw_str rest = sw_reply_normalise(&e->arena, text);

    sw_str_drop_front(&rest, "确认");
    return sw_str_drop_front(&rest, "上报") && !sw_has_content(rest) && !sw_has_word(rest, "?");
}

/* Returns the newest waiting reply in which this phone reported a family outside the sender's
 * cases, or NULL if none came within the time RECENT. */
static const struct sw_review_item *newest_report(const struct sw_engine *e, struct sw_str phone)
{
    for (uint32_t i = e->reviews->items.n; i-- > 0;) {
        const struct sw_review_item *item = sw_review_at(e, i);

        if (e->now - item->at <= RECENT && sw_unhandled_is_report(sw_unhandled_reason_of(item)) &&
            item->key != SW_FORWARDED_KEY && sw_unhandled_is_from(item, phone))
            return item;
    }
    return NULL;
}

bool sw_lead_confirm(struct sw_engine *e, uint32_t cadre, struct sw_str text)
{
    const struct sw_review_item *item =
        confirms_lead(e, text) ? newest_report(e, phone_of(e, cadre)) : NULL;
    const bool is_lead = item != NULL && sw_unhandled_reason_of(item) == UNHANDLED_LEAD;
    struct sw_mentions m = {.households = 0};
    struct sw_str report;
    uint32_t number, index;

    if (item == NULL)
        return false;
    number = item->number;
    report = sw_unhandled_text(e, item);
    if (is_lead && e->now - item->at <= CONFIRM_WITHIN)
        m = sw_mentions_find(e, e->registry.cadre[cadre].phone, report);
    if (m.households == 1 &&
        sw_lead_record(e, m.household, STEP_REPORTED, sw_cadre_id(e, cadre), report)) {
        sw_review_remove(e, sw_review_find(e, number));
        index = sw_open_case(e, m.household);
        sw_send_to_phone(e, phone_of(e, cadre), SW_NONE, "clarify",
                         SW_FILL(e, TEXT_RECEIPT, {"which", sw_which_cases(e, &index, 1)},
                                 {"answer", SW_STR("已记为干部排查线索")},
                                 {"next", SW_STR("会有人去看")}));
    } else {
        sw_reply_respond_about_other(e, e->registry.cadre[cadre].phone,
                                     sw_forwarded_text(e, SW_WILL_BE_READ));
    }
    return true;
}
