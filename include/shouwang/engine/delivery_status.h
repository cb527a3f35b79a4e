/* fates.h - what can become of a message, told once.
 * Layer: engine.
 *
 *   accepted ─► buffered, unknown ─► failed, rejected, unfit, expired ─► delivered ─► read
 *                                    superseded, dropped
 *
 * Words come twice and in any order; a fate moves only to the right. None of them stops a case's
 * clock: only a person's answer does.
 *
 * A word is an input SW_IN_FATE: {"message": ID, "state": WORD, "detail": TEXT}. "ref" (at most 31
 * bytes) is the gateway's own name for the message: beside "message" it is remembered, alone it
 * stands for it. With "part": i, "parts": n (1 ≤ i ≤ n ≤ 16) the word is on one segment: a text has
 * arrived when all of them have, and has failed when one has. */
#ifndef SHOUWANG_ENGINE_FATES_H
#define SHOUWANG_ENGINE_FATES_H

#include <shouwang/base/str.h>

/* Name, word in rows, for people, how far it is (kept in rows), and whether nobody got it. */
#define SW_FATES(FATE)                                                                             \
    FATE(ACCEPTED, "accepted", "网关已受理", 1, false)                                             \
    FATE(BUFFERED, "buffered", "运营商待投", 2, false)                                             \
    FATE(UNKNOWN, "unknown", "不知是否送达", 2, true)                                              \
    FATE(FAILED, "failed", "未送达", 3, true)                                                      \
    FATE(REJECTED, "rejected", "网关拒收", 3, true)                                                \
    FATE(UNFIT, "unfit", "此网关发不了", 3, true)                                                  \
    FATE(EXPIRED, "expired", "逾时未发出", 3, true)                                                \
    FATE(SUPERSEDED, "superseded", "已另发", 3, false)                                             \
    FATE(DROPPED, "dropped", "不再发送", 3, false)                                                 \
    FATE(DELIVERED, "delivered", "已送达", 4, false)                                               \
    FATE(READ, "read", "已读", 5, false)

enum sw_fate {
#define FATE(name, ...) SW_FATE_##name,
    SW_FATES(FATE)
#undef FATE
        SW_FATE_OTHER /* a word that has no meaning here; it is kept as it is */
};

struct sw_fate_kind {
    const char *chinese;
    uint8_t rank;
    bool is_lost;
};
extern const struct sw_fate_kind sw_fate_kinds[SW_FATE_OTHER + 1];
extern const char *const sw_fate_words[SW_FATE_OTHER + 1]; /* ends with NULL */

enum sw_fate sw_fate_called(struct sw_str word);

struct sw_engine;

/* Since when nothing is to go by this gateway, because somebody said so; 0: nobody did. */
sw_time sw_engine_paused(const struct sw_engine *e, struct sw_str gateway);
/* Messages that no channel brought to anybody, and of which nobody has said what is to happen.
 * Looks at all that are on their way. */
size_t sw_engine_dead_letters(const struct sw_engine *e);

/* The list of replies that a person has to read. */
struct sw_reply_counts {
    uint64_t listed;
    uint64_t dropped; /* since the start: pushed out or not listed, for lack of capacity */
};
struct sw_reply_counts sw_engine_replies(const struct sw_engine *e);

#endif
