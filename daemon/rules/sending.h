/* sending.h - what messages.yaml says of when and how much people are told. Private to rules and
 * whoever judges by them; a part of rules.h. What it says nothing of is not done. */
#ifndef RULES_SENDING_H
#define RULES_SENDING_H

#include <shouwang/rules/ruleset.h>

struct sw_quiet_hours {
    struct sw_str area;  /* county by name or code; NULL: all others */
    int32_t from, until; /* minutes of the day; equal: none */
};

/* Whose answers get a receipt: all, all but "received", none. */
enum sw_receipts { RECEIPTS_ALL, RECEIPTS_ANSWERS, RECEIPTS_NONE };

enum sw_visit_period { VISITS_PER_DAY, VISITS_PER_WEEK };

struct sw_sending {
    struct sw_limits limits;
    const struct sw_quiet_hours *quiet; /* of some counties; at the end, of all others */
    struct sw_quiet_hours group_quiet;
    uint32_t quiet_levels;      /* bits: those that wait */
    int32_t per_day, per_month; /* 0: no bound */
    int32_t digest_at;          /* minute of the day */
    int32_t questions;          /* texts a month up to which faint ones are asked; 0: any */
    int32_t bundle;             /* households in one question; 0: BUNDLE_MAX */
    int32_t group_minutes;      /* 0: no grouping */
    bool group_first_waits;
    uint8_t receipts;    /* enum sw_receipts */
    double storm_factor; /* 0: no guard */
    int32_t storm_least, storm_days;
    double storm_local;          /* the share of a storm that makes a place its place */
    int32_t visits_per_township; /* from held work, per period; never 0 */
    uint8_t visit_period;        /* enum sw_visit_period */
    double silence_share;
    int32_t silence_longest;
};

struct sw_ruleset;
extern const struct sw_keys sw_quiet_keys, sw_budget_keys, sw_group_keys, sw_storm_keys,
    sw_visit_budget_keys, sw_silence_keys, sw_limits_keys;
void sw_load_sending(struct sw_ruleset *rs, const struct sw_yaml *root, struct sw_diag *diag);

/* Texts of messages.yaml. Those about a case come twice, the second about a place's. */
enum sw_template {
    TEXT_SIGNATURE,
    TEXT_REPLY,
    TEXT_ALERT,
    TEXT_RISE,
    TEXT_CAUSE,
    TEXT_WITHDRAWN,
    TEXT_CORRECTED,
    TEXT_REMIND,
    TEXT_ESCALATE,
    TEXT_COPY,
    TEXT_HANDOVER,
    TEXT_ASK,
    TEXT_AREA_ALERT,
    TEXT_AREA_RISE,
    TEXT_AREA_CAUSE,
    TEXT_AREA_WITHDRAWN,
    TEXT_AREA_CORRECTED,
    TEXT_AREA_REMIND,
    TEXT_AREA_ESCALATE,
    TEXT_AREA_COPY,
    TEXT_AREA_HANDOVER,
    TEXT_AREA_ASK,
    TEXT_QUESTION,
    TEXT_AREA_QUESTION,
    TEXT_QUESTIONS,
    TEXT_NAMES,
    TEXT_VISIT,
    TEXT_OVER,
    TEXT_AREA_OVER,
    TEXT_TEAM,
    TEXT_TEAM_OVER,
    TEXT_MANY,
    TEXT_DIGEST,
    TEXT_ENDED,
    TEXT_OVERDUE,
    TEXT_HANDOVER_MANY,
    TEXT_CLARIFY,
    TEXT_CLARIFY_MANY,
    TEXT_NOTHING_OPEN,
    TEXT_REFUSED,
    TEXT_WHY,
    TEXT_WORDS,
    TEXT_OFFER,
    TEXT_WHO,
    TEXT_AREA_WHO,
    TEXT_PASSED_ON,
    TEXT_SET_ASIDE,
    TEXT_LISTED,
    TEXT_NAMESAKES,
    TEXT_LEAD_OFFER,
    TEXT_LEAD_DONE,
    TEXT_LIST_FULL,
    TEXT_RECEIPT,
    TEXT_RECEIPT_HELP,
    TEXT_RECEIPT_OTHER,
    TEXT_RECEIPT_END,
    TEXT_RECEIPT_OVER,
    TEXT_RECEIPT_MANY,
    TEXT_RECEIPT_ASKED,
    TEXT_LOGIN,
    TEXT_STORM_ALERT,
    TEXT_STORM_REMINDER,
    TEXT_OWNERS_MISSING,
    TEXT_PHONES_BAD,
    TEXT_DEAD,
    TEXT_DRILL,
    TEXT_FEED_ALERT,
    TEXT_FEEDS_ALERT,
    TEXT_WARNING,
    TEXTS
};

enum { BUNDLE_MAX = 4 }; /* households that one text message has room to ask about */

/* What a text message holds in UCS-2, and two that arrive as one; the signature among them. */
enum { SMS_CHARACTERS = 70, SMS_TWO = 134 };

/* A value for {{name}}. */
struct sw_pair {
    const char *name;
    struct sw_str value;
};

struct sw_wording;
/* Appends the signature and a wording with its {{names}} filled in. */
void sw_wording_put(const struct sw_wording *w, struct sw_str wording, const struct sw_pair *pairs,
                    size_t n, struct sw_buf *out);
/* wording.c: the n-th key of messages.yaml that is a message of its own, NULL: there are no more;
 * and which it is. */
const struct sw_key *sw_text_key(size_t n, enum sw_template *which);
void sw_check_texts(const struct sw_ruleset *rs, const struct sw_yaml *root, struct sw_diag *diag);

#endif
