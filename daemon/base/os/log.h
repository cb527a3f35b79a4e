/* log.h - writes one logfmt line per message to stderr.
 * Layer: base, but lang, model and engine must not log. Never log a phone number, a person's name
 * or the text of a message. When the same component and message occur more than 10 times in a
 * minute, further lines are only counted, and the count is then logged as left_out.
 *
 *     ts=2026-11-21T09:40:00.123Z level=warn component=store msg="commit slow" ms=250
 *
 * If stderr is the systemd journal, the timestamp is omitted because the journal adds its own. Each
 * line then starts with a priority such as "<4>", which `journalctl -p warning` can filter on. */
#ifndef BASE_LOG_H
#define BASE_LOG_H

#include <shouwang/base/str.h>

enum sw_log_level { SW_LOG_DEBUG, SW_LOG_INFO, SW_LOG_WARN, SW_LOG_ERROR };

extern enum sw_log_level sw_log_level; /* minimum level that is logged; info by default */

/* Logs one line. Thread-safe. `component` and `msg` must be static strings, since rate limiting
 * compares their addresses. `pairs` is a printf format for key=value pairs, or NULL. Only the last
 * value may be quoted; quotes and backslashes inside it are escaped. */
void sw_log(enum sw_log_level level, const char *component, const char *msg, const char *pairs, ...)
    SW_PRINTF(4, 5);
/* Logs one line like sw_log(), however many like it came before. This is for lines of which each
 * alert, message or reply causes only a few, so that a case can be followed through the log. */
void sw_log_unlimited(enum sw_log_level level, const char *component, const char *msg,
                      const char *pairs, ...) SW_PRINTF(4, 5);
/* Logs how many lines the limit has left out, if their minute is over or `is_last` is set. */
void sw_log_left_out(bool is_last);

/* Writes free-form lines to stderr, adding the priority prefix to each if stderr is the journal. */
void sw_log_text(enum sw_log_level level, struct sw_str text);
/* Returns the journal's priority prefix for `level`, such as "<3>", or "" if stderr is not the
 * journal. */
const char *sw_log_priority(enum sw_log_level level);

#endif
