/* fault.c - keeps one review item for each fault that the daemon reports (office/admin/faults.c).
 * The county's officers get one text about the new ones, and an item ends by itself with its fault.
 */
#include "core/engine/review/fault.h"
#include "base/text/i18n.h"
#include "core/engine/review/review.h"

/* A fault's part is its name followed by `part`. Texts and pages have the Chinese. */
static const struct {
    const char *name, *part, *trouble, *english;
} causes[SW_FAULT_CAUSES] = {
    [SW_FAULT_GATEWAY] = {"gateway", "通道", "发不出消息，可能欠费、断网或证书过期",
                          "the gateway has taken no message for half an hour"},
    [SW_FAULT_DISK] = {"disk", "服务器磁盘", "快满了，满了就收不下数据", "the disk is nearly full"},
    [SW_FAULT_CLOCK] = {"clock", "服务器时钟", "可能不准，核对以前时限和催办也不准",
                        "the clock may be wrong, and with it deadlines and reminders"},
    [SW_FAULT_DISCONNECTED] = {"disconnected", "数据", "连接中断或读取停止，收不到新数据",
                               "the feed is disconnected, or its table is not read"},
    [SW_FAULT_EXPIRED] = {"expired", "的令牌或证书", "已经过期，数据报不进来",
                          "the token or certificate has expired"},
    [SW_FAULT_UNAUTHORIZED] = {"unauthorized", "数据接口", "有部门的令牌一直被拒",
                               "a department's token is refused again and again"},
    [SW_FAULT_EXPIRING] = {"expiring", "的令牌或证书", "两周内到期，到期后数据报不进来",
                           "the token or certificate expires within two weeks"},
    [SW_FAULT_BACKUP_STALE] = {"backup_stale", "数据备份", "已经很久没有做",
                               "there is no backup from the last 36 hours"},
};

const char *sw_fault_cause_name(enum sw_fault_cause cause)
{
    return causes[cause].name;
}

static uint64_t key_of(enum sw_fault_cause cause, struct sw_str name)
{
    return sw_siphash((struct sw_hash_key){cause, 0}, name.p, name.n) >> 1 | 1;
}

bool sw_fault_is_listed(const struct sw_engine *e, enum sw_fault_cause cause, struct sw_str name)
{
    return sw_review_find_key(e, SW_FAULT, key_of(cause, name)) != NULL;
}

const struct sw_review_item *sw_fault_next(const struct sw_engine *e, uint32_t *at)
{
    const struct sw_review_item *item;

    do
        item = sw_review_at(e, (*at)++);
    while (item != NULL && (item->key == 0 || strcmp(item->kind, SW_FAULT) != 0));
    return item;
}

static bool is_reported(const struct sw_json *data, uint64_t key)
{
    struct sw_str name;

    for (enum sw_fault_cause cause = 0; cause < SW_FAULT_CAUSES; cause++) {
        struct sw_str rest = sw_json_word(data, causes[cause].name);

        while (rest.n > 0 && sw_str_split(&rest, ',', &name)) {
            if (key_of(cause, name) == key)
                return true;
        }
    }
    return false;
}

static struct sw_fault add_item(struct sw_engine *e, enum sw_fault_cause cause, struct sw_str name)
{
    const struct sw_fault fault = {sw_arena_printf(&e->arena, "%.*s%s",
                                                   sw_str_is(name, "-") ? 0 : (int)name.n, name.p,
                                                   causes[cause].part),
                                   sw_str(causes[cause].trouble)};
    struct sw_review_item item = sw_review_draft(e, SW_FAULT);
    struct sw_buf details = {0};
    struct sw_jw w = {.out = &details};

    item.key = key_of(cause, name);
    sw_jw_object(&w);
    sw_jw_member(&w, "cause", sw_str(causes[cause].name));
    sw_jw_member(&w, "name", name);
    sw_jw_member(&w, "part", fault.part);
    sw_jw_member(&w, "trouble", fault.trouble);
    sw_jw_end(&w);
    sw_review_add(e, item, sw_buf_move(&details, &e->arena), SW_STR(""));
    return fault;
}

/* Adds the new faults, and notifies the county of the most serious one and of their number. */
static void add_new(struct sw_engine *e, const struct sw_json *data)
{
    struct sw_fault first = {{0}, {0}};
    bool is_urgent = false;
    struct sw_str name;
    uint32_t n = 0;

    for (enum sw_fault_cause cause = 0; cause < SW_FAULT_CAUSES; cause++) {
        struct sw_str rest = sw_json_word(data, causes[cause].name);

        while (rest.n > 0 && sw_str_split(&rest, ',', &name)) {
            struct sw_fault fault;

            if (sw_fault_is_listed(e, cause, name))
                continue;
            fault = add_item(e, cause, name);
            is_urgent |= cause < SW_FAULT_EXPIRING;
            if (n++ == 0)
                first = fault;
        }
    }
    if (n > 1)
        first.part = sw_arena_printf(&e->arena, "%.*s等%u处", SW_STR_ARG(first.part), n);
    if (n > 0)
        sw_fault_notify(e, first, is_urgent);
}

enum sw_verdict sw_faults_apply(struct sw_engine *e, const struct sw_envelope *env)
{
    const struct sw_review_item *item;
    int64_t hours;

    for (uint32_t at = 0; (item = sw_fault_next(e, &at)) != NULL;) {
        if (is_reported(env->data, item->key))
            continue;
        sw_review_edit(e, item)->key = 0;
        if (item->state == SW_REVIEW_WAITING)
            sw_review_end(e, item, SW_REVIEW_OBSOLETE, SW_STR(""));
    }
    add_new(e, env->data);
    if (sw_str_int(sw_json_word(env->data, SW_HOURS_DOWN), &hours) && hours > 0)
        sw_fault_notify(
            e,
            (struct sw_fault){sw_arena_printf(&e->arena, "服务停过至少%lld小时", (long long)hours),
                              SW_STR("现已恢复，其间的数据和回复可能没收到")},
            false);
    return SW_VERDICT_ACCEPTED;
}

static struct sw_str describe(struct sw_engine *e, const struct sw_review_item *item)
{
    const struct sw_json *details = sw_review_details(e, item->details);

    return sw_arena_printf(&e->arena, "%.*s：%.*s。请联系管理员，排除后自动办结",
                           SW_STR_ARG(sw_json_text(details, "part")),
                           SW_STR_ARG(sw_json_text(details, "trouble")));
}

struct sw_str sw_fault_describe(struct sw_engine *e, const struct sw_review_item *item)
{
    const struct sw_json *details = sw_review_details(e, item->details);
    const struct sw_str name = sw_json_text(details, "name");

    for (size_t i = 0; i < SW_COUNTOF(causes) && !sw_speaks_chinese(); i++) {
        if (!sw_str_is(sw_json_text(details, "cause"), causes[i].name))
            continue;
        if (sw_str_is(name, "-"))
            return sw_str(causes[i].english);
        return sw_arena_printf(&e->arena, "%.*s: %s", SW_STR_ARG(name), causes[i].english);
    }
    return describe(e, item);
}

const struct sw_review_kind sw_fault_review = {
    .name = SW_FAULT,
    .label = "系统异常",
    .permission = SW_PERMISSION_RESOLVE,
    .is_urgent = true,
    .describe = describe,
};
