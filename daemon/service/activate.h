/* activate.h - how the daemon's rule files become active: loaded, tried on a copy of the county,
 * and held when they would bring about more than messages.yaml allows without somebody's word.
 * Private to ctl and main. */
#ifndef CLI_ACTIVATE_H
#define CLI_ACTIVATE_H

#include <shouwang/base/json.h>
#include <shouwang/web/api.h>

struct sw_activator;

/* `folder` and `api` are borrowed; api->service is open. How it went last stands in `api`. */
struct sw_activator *sw_activator_new(struct sw_api *api, const char *folder);
/* The folder as it is when the daemon starts; decided when this returns. Rules that are refused or
 * held are no reason not to start: those of the log go on. */
void sw_activator_begin(struct sw_activator *a);
/* Take the files anew. `x` (or NULL) is answered when it is decided: 200, or 422 and why. `query`:
 * by, reason, origin, release, ending (the code of a preview's list of that name) as of a URL; from
 * the pages tuned, after, concerned. One after the other: what is asked for meanwhile waits.
 */
void sw_activator_ask(struct sw_activator *a, struct sw_exchange *x, struct sw_str query);
/* Who waits is answered, and nothing more is taken; before the part is closed. */
void sw_activator_stop(struct sw_activator *a);
void sw_activator_free(struct sw_activator *a);

/* "新增预警40户，…": what a preview's totals say, as sw_activation has them; appended to `out`. */
void sw_activation_tell(struct sw_str preview, struct sw_buf *out);
/* Appends the orange and red cases that a preview would close, one a line, and how to approve that.
 * Appends nothing if there are none. */
void sw_ending_put(const struct sw_json *preview, struct sw_buf *out);

#endif
