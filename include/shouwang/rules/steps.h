/* steps.h - the kinds of step in a case's history, with their stored names and their Chinese and
 * English labels. The engine, the CLI, proofs, statistics and published events all use this one
 * table.
 * Layer: rules. To add a kind of step, add one line to SW_STEPS. */
#ifndef SHOUWANG_RULES_STEPS_H
#define SHOUWANG_RULES_STEPS_H

#include <shouwang/base/str.h>

/* The kind of human response that a step records. */
enum sw_step_says {
    SAYS_NOTHING, /* no response: an action of the engine, a gateway or the county */
    SAYS_ANSWER,  /* a person answered, without the result of a visit */
    SAYS_NOBODY,  /* a person visited and found no one at home */
    SAYS_TRUE,    /* a person visited and confirmed the alert */
    SAYS_FALSE    /* a person visited and found the alert untrue */
};

/* The steps that record a workflow event, in the order of enum sw_case_event. */
#define SW_STEPS_OF_EVENTS(STEP)                                                                   \
    STEP(ACKNOWLEDGED, "acknowledged", "收到", "acknowledged", SAYS_ANSWER)                        \
    STEP(NEEDS_HELP, "needs_help", "属实需帮扶", "true, needs help", SAYS_TRUE)                    \
    STEP(HELPED, "helped", "属实已帮扶", "true, helped already", SAYS_TRUE)                        \
    STEP(NOT_TRUE, "not_true", "不属实", "not true", SAYS_FALSE)                                   \
    STEP(UNREACHED, "unreached", "未遇到人", "nobody met", SAYS_NOBODY)                            \
    STEP(PASSED_UP, "passed_up", "上交", "passed up", SAYS_ANSWER)                                 \
    STEP(MEASURE, "measure", "落实措施", "measure taken", SAYS_ANSWER)                             \
    STEP(GREEN, "green", "绿色通道", "green channel", SAYS_ANSWER)                                 \
    STEP(PAPERS, "papers", "补齐手续", "papers complete", SAYS_ANSWER)                             \
    STEP(APPLIED, "applied", "申请纳入", "applied", SAYS_ANSWER)                                   \
    STEP(AGREED, "agreed", "同意", "agreed", SAYS_ANSWER)                                          \
    STEP(DISAGREED, "disagreed", "不同意", "disagreed", SAYS_ANSWER)                               \
    STEP(PROPOSED, "proposed", "提出解除", "clearance proposed", SAYS_ANSWER)                      \
    STEP(CONTRADICTED, "contradicted", "意见不一", "contradicted", SAYS_NOTHING)                   \
    STEP(RELAPSED, "relapsed", "反弹", "relapsed", SAYS_NOTHING)                                   \
    STEP(DUE, "due", "到期", "due", SAYS_NOTHING)                                                  \
    STEP(MERGED, "merged", "并入他案", "merged", SAYS_NOTHING)                                     \
    STEP(DISCARDED, "discarded", "作废", "discarded", SAYS_NOTHING)                                \
    STEP(WITHDRAWN, "withdrawn", "预警撤销", "alert withdrawn", SAYS_NOTHING)                      \
    STEP(PAST, "past", "风险已消除", "risk is over", SAYS_NOTHING)                                 \
    STEP(OVER, "over", "已自行消除", "over by itself", SAYS_NOTHING)

#define SW_STEPS(STEP)                                                                             \
    SW_STEPS_OF_EVENTS(STEP)                                                                       \
    STEP(RAISED, "raised", "预警", "alert raised", SAYS_NOTHING)                                   \
    STEP(RISEN, "risen", "等级上升", "level rose", SAYS_NOTHING)                                   \
    STEP(CAUSE, "cause", "新增原因", "new cause", SAYS_NOTHING)                                    \
    STEP(LOWERED, "lowered", "等级下降", "level fell", SAYS_NOTHING)                               \
    STEP(EASED, "eased", "已无等级", "no level any more", SAYS_NOTHING)                            \
    STEP(CAUSE_GONE, "cause_gone", "原因消除", "a cause is gone", SAYS_NOTHING)                    \
    STEP(CHANGED, "changed", "分数变化", "points changed", SAYS_NOTHING)                           \
    STEP(REPLACED, "replaced", "数据被新数取代", "replaced by a newer figure", SAYS_NOTHING)       \
    STEP(UNLISTED, "unlisted", "不在新名单上", "not in the new list", SAYS_NOTHING)                \
    STEP(AGAIN, "again", "再次预警", "alerted again", SAYS_NOTHING)                                \
    STEP(CAME_BACK, "came_back", "解除后又有预警", "came back", SAYS_NOTHING)                      \
    STEP(LATE, "late", "迟到的事件", "late event", SAYS_NOTHING)                                   \
    STEP(CLOSED, "closed", "办结", "closed", SAYS_NOTHING)                                         \
    STEP(STATE_GONE, "state_gone", "状态取消", "state no longer there", SAYS_NOTHING)              \
    STEP(MOVED, "moved", "随户转移", "moved", SAYS_NOTHING)                                        \
    STEP(MEMBER_GONE, "member_gone", "成员转走", "a member moved away", SAYS_NOTHING)              \
    STEP(JOINED, "joined", "他案并入", "joined", SAYS_NOTHING)                                     \
    STEP(RECODED, "recoded", "区划调整", "place recoded", SAYS_NOTHING)                            \
    STEP(NO_OWNER, "no_owner", "无人负责", "nobody is responsible", SAYS_NOTHING)                  \
    STEP(HANDED_OVER, "handed_over", "换人负责", "handed over", SAYS_NOTHING)                      \
    STEP(FALLBACK, "fallback", "上级代管", "looked after from above", SAYS_NOTHING)                \
    STEP(STAND_IN, "stand_in", "他人代办", "somebody stands in", SAYS_NOTHING)                     \
    STEP(RETURNED, "returned", "交还", "given back", SAYS_NOTHING)                                 \
    STEP(NOBODY_ABOVE, "nobody_above", "上级无人", "nobody above", SAYS_NOTHING)                   \
    STEP(OVERDUE, "overdue", "超过时限", "overdue", SAYS_NOTHING)                                  \
    STEP(REMINDED, "reminded", "催办", "reminded", SAYS_NOTHING)                                   \
    STEP(NOBODY_TO_REMIND, "nobody_to_remind", "无人可催", "nobody to remind", SAYS_NOTHING)       \
    STEP(ESCALATED, "escalated", "逐级上报", "escalated", SAYS_NOTHING)                            \
    STEP(ESCALATION_HELD, "escalation_held", "上报停在这一级", "escalation held", SAYS_NOTHING)    \
    STEP(PAUSED, "paused", "暂停计时", "clock paused", SAYS_NOTHING)                               \
    STEP(RESUMED, "resumed", "恢复计时", "clock goes on", SAYS_NOTHING)                            \
    STEP(MONITORED, "monitored", "监测名册", "roll of monitored", SAYS_NOTHING)                    \
    STEP(DUE_MOVED, "due_moved", "时限调整", "deadline moved", SAYS_NOTHING)                       \
    STEP(QUESTION, "question", "先问", "asked first", SAYS_NOTHING)                                \
    STEP(SAID_NEEDY, "said_needy", "说扛不住", "said to need help", SAYS_NOTHING)                  \
    STEP(SAID_COPES, "said_copes", "说扛得住", "said to cope", SAYS_NOTHING)                       \
    STEP(SAID_UNSURE, "said_unsure", "说不准", "could not say", SAYS_NOTHING)                      \
    STEP(CHECK, "check", "核对", "visited to check", SAYS_NOTHING)                                 \
    STEP(REPORTED, "reported", "短信反映", "reported by text message", SAYS_NOTHING)               \
    STEP(UNCLEAR, "unclear", "答复不明", "unclear answer", SAYS_NOTHING)                           \
    STEP(WORDS_MISSING, "words_missing", "缺少原因", "words asked for", SAYS_NOTHING)              \
    STEP(ANSWER_REFUSED, "answer_refused", "答复未受理", "answer refused", SAYS_NOTHING)           \
    STEP(MEASURE_UNLISTED, "measure_unlisted", "目录外措施", "measure not listed", SAYS_NOTHING)   \
    STEP(MEASURE_MISMATCH, "measure_mismatch", "措施不对应", "measure does not fit", SAYS_NOTHING) \
    STEP(DEFERRED, "deferred", "推迟发送", "put off", SAYS_NOTHING)                                \
    STEP(HELD, "held", "扣住待放行", "held back", SAYS_NOTHING)                                    \
    STEP(RELEASED, "released", "放行", "released", SAYS_NOTHING)                                   \
    STEP(MUTED, "muted", "静默中", "muted", SAYS_NOTHING)                                          \
    STEP(UNMUTED, "unmuted", "静默结束", "no longer muted", SAYS_NOTHING)                          \
    STEP(SENT, "sent", "合并或补发", "sent with others or later", SAYS_NOTHING)                    \
    STEP(NOT_SENT, "not_sent", "未发送", "not sent", SAYS_NOTHING)                                 \
    STEP(BAD_NUMBER, "bad_number", "号码失效", "number not reached", SAYS_NOTHING)                 \
    STEP(MESSAGE, "message", "消息", "message", SAYS_NOTHING)                                      \
    STEP(RECEIPT, "receipt", "回执", "receipt", SAYS_NOTHING)

enum sw_step {
#define STEP(name, ...) STEP_##name,
    SW_STEPS(STEP)
#undef STEP
        SW_STEP_KINDS
};

struct sw_step_kind {
    const char *word; /* the name stored in the database */
    const char *chinese, *english;
    enum sw_step_says says;
};
extern const struct sw_step_kind sw_step_kinds[SW_STEP_KINDS];

/* Returns the kind of step with this stored name, or SW_STEP_KINDS if the name is unknown. */
enum sw_step sw_step_called(struct sw_str word);

#endif
