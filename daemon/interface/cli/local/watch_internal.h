/* watch_internal.h - turns the activities that `watch` has read into lines for people. */
#ifndef CLI_LOCAL_WATCH_INTERNAL_H
#define CLI_LOCAL_WATCH_INTERNAL_H

#include <shouwang/base/date.h>
#include <shouwang/base/json.h>

/* Prints the line of one activity, a JSON object of sw_activity_type, to stdout. */
void cli_watch_print(const struct sw_json *activity);
/* Prints the line that stands for `count` activities like `last`, which were left out. */
void cli_watch_print_sum(const struct sw_json *last, uint64_t count);
/* Appends the words that the activities of one sum have in common. */
void cli_watch_put_group(const struct sw_json *activity, struct sw_buf *out);

#endif
