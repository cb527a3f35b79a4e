/* rows.c - the columns and JSON form of stored cases and messages. */
#include <shouwang/report/rows.h>
#include <shouwang/report/text_table.h>
#include <stdlib.h>

/* The columns of a case in lists. Proofs contain these members too, so a change here changes the
 * format of proofs. */
#define CASE(COLUMN)                                                                               \
    COLUMN("case", sw_cell_int(r->number), "个案", "CASE", SW_FORMAT_NUMBER)                       \
    COLUMN("household", sw_cell_text(r->household), NULL)                                          \
    COLUMN("area", sw_cell_text(r->area), NULL)                                                    \
    COLUMN("place", sw_cell_text(r->place), "地点", "PLACE", .order = 2)                           \
    COLUMN("name", sw_cell_text(r->name), "户主", "NAME", .order = 2)                              \
    COLUMN("state", sw_cell_text(r->state), "状态", "STATE", SW_FORMAT_WORD, .order = 1)           \
    COLUMN("level", sw_cell_text(r->level), "等级", "LEVEL", SW_FORMAT_WORD)                       \
    COLUMN("storm", SW_CELL_IF(r->is_held, sw_cell_text(SW_STR("held"))), "短信", "MESSAGES",      \
           SW_FORMAT_WORD, .order = 1, .is_rare = true)                                            \
    COLUMN("outcome", sw_cell_text(r->outcome), "结果", "OUTCOME", SW_FORMAT_WORD, .order = 1)     \
    COLUMN("owner", sw_cell_text(r->owner), "责任人", "OWNER", .order = 2,                         \
           .formatter = format_owner)                                                              \
    COLUMN("owner_name", SW_CELL_IF(r->owner_name.n > 0, sw_cell_text(r->owner_name)), NULL)       \
    COLUMN("score", sw_cell_real(r->score), "分数", "SCORE", SW_FORMAT_NUMBER,                     \
           .formatter = format_score)                                                              \
    COLUMN("rules", sw_cell_text(r->rules), NULL)                                                  \
    COLUMN("opened_us", sw_cell_int(r->opened), "建立时间", "OPENED", SW_FORMAT_CLOCK, .order = 2) \
    COLUMN("updated_us", sw_cell_int(r->updated), NULL)                                            \
    COLUMN("due_us", sw_cell_int(r->due), "应于", "DUE", SW_FORMAT_CLOCK, .order = 2)              \
    COLUMN("causes", sw_cell_json(r->causes), NULL)

static void format_owner(const struct sw_json *row, struct sw_buf *out)
{
    struct sw_str name = sw_json_text(row, "owner_name");

    sw_buf_str(out, name.n > 0 ? name : sw_json_text(row, "owner"));
}

static void format_score(const struct sw_json *row, struct sw_buf *out)
{
    sw_buf_printf(out, "%.4g", strtod(sw_json_word(row, "score").p, NULL));
}

const struct sw_column sw_case_columns[] = {CASE(SW_COLUMN)};

void sw_case_put_members(struct sw_jw *w, const struct sw_case_row *r, bool for_proof)
{
    const struct sw_cell cells[] = {CASE(SW_VALUE)};
    /* In a proof (the exported, verifiable record of one case), omit the first and last columns,
     * which are the case number and the causes. */
    size_t skip = for_proof;

    sw_members_put(w, sw_case_columns + skip, cells + skip, SW_CASE_COLUMNS - 2 * skip);
}

#define MESSAGE(COLUMN)                                                                            \
    COLUMN("id", sw_cell_text(r->id), "消息", "MESSAGE")                                           \
    COLUMN("case", sw_cell_int(r->number), "个案", "CASE", SW_FORMAT_NUMBER)                       \
    COLUMN("kind", sw_cell_text(r->kind), "类型", "KIND", SW_FORMAT_WORD)                          \
    COLUMN("gateway", sw_cell_text(r->gateway), "网关", "GATEWAY")                                 \
    COLUMN("to", sw_cell_text(r->to), "收件人", "TO", .formatter = format_phone)                   \
    COLUMN("body", sw_cell_text(r->body), NULL)                                                    \
    COLUMN("state", sw_cell_text(sw_str(states[m->out.state])), "状态", "STATE",                   \
           .formatter = format_status)                                                             \
    COLUMN("attempts", sw_cell_int(m->out.attempts), "次数", "TRIES", SW_FORMAT_NUMBER)            \
    COLUMN("created_us", sw_cell_int(r->created), "生成时间", "MADE", SW_FORMAT_CLOCK)             \
    COLUMN("expires_us", sw_cell_int(r->expires), NULL)                                            \
    COLUMN("status", sw_cell_text(m->status), NULL)                                                \
    COLUMN("detail", sw_cell_text(m->detail), "说明", "DETAIL")                                    \
    COLUMN("status_at_us", sw_cell_int(m->status_at), NULL)

void sw_mask_phone(struct sw_str to, char out[16])
{
    if (to.n == 11)
        snprintf(out, 16, "%.3s****%.4s", to.p, to.p + 7);
    else if (sw_is_pseudonym(to))
        snprintf(out, 16, "****%.4s", sw_pseudonym_last_digits(to).p);
    else
        out[0] = '\0';
}

static void format_phone(const struct sw_json *row, struct sw_buf *out)
{
    char phone[16];

    sw_mask_phone(sw_json_text(row, "to"), phone);
    sw_buf_cstr(out, phone);
}

/* Appends the latest delivery status or, if there is none yet, the state in the outbox. */
static void format_status(const struct sw_json *row, struct sw_buf *out)
{
    struct sw_str status = sw_json_text(row, "status");
    bool is_sending = sw_str_is(sw_json_text(row, "state"), "sending");

    sw_buf_cstr(out, sw_label(status.n > 0 ? status
                              : is_sending ? SW_STR("sending")
                                           : SW_STR("pending")));
}

const struct sw_column sw_message_columns[] = {MESSAGE(SW_COLUMN)};

void sw_message_put_row(struct sw_jw *w, const struct sw_queue_row *m)
{
    static const char *const states[] = {"pending", "sending", "final"};
    const struct sw_message_row *r = &m->out.message;

    SW_PUT_ROW(w, sw_message_columns, MESSAGE);
}
