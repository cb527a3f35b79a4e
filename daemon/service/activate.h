/* activate.h - decides whether new rules become active in the running daemon.
 *
 * The rules are compiled, tested and previewed on a copy of the county. They are held, and the old
 * rules stay active, if they would exceed a limit under `activation:` in messages.yaml or close
 * orange or red cases that no person has approved. */
#ifndef SERVICE_ACTIVATE_H
#define SERVICE_ACTIVATE_H

#include <shouwang/base/json.h>
#include <shouwang/service/service.h>

struct sw_activator;

enum sw_activation_result {
    SW_ACTIVATION_DONE,    /* the requested rules are active */
    SW_ACTIVATION_REFUSED, /* they are invalid or held, and the old rules stay active */
    SW_ACTIVATION_STOPPED  /* the daemon began to shut down before the outcome was known */
};

/* A request to activate rules. */
struct sw_activation_request {
    struct sw_str origin;     /* "start", "reload", "rollback" or "pages" */
    struct sw_str by, reason; /* recorded with the activation; may be empty */
    bool releases;            /* activates the rule files even if they exceed the limits */
    struct sw_str ending;     /* the code of the approved list of orange and red cases to close */
    /* The tuned values to apply (rules/tuned.h), if `after` is set or the origin is "rollback". Any
     * other request keeps the values that are tuned now. */
    struct sw_str tuned;
    /* If not 0, the rule folder is not read and only the tuned values change. The request is then
     * refused unless the activation with this number is still the newest. */
    int64_t after;
    /* Used with `after`: the number of affected households that the approvers were shown. The
     * request is refused if the number now differs by more than a tenth. -1 accepts any number. */
    int64_t concerned;

    /* Receives the outcome and a report for people, which is valid during the call. May be NULL. */
    void (*done)(void *ctx, enum sw_activation_result result, struct sw_str text);
    void *ctx;
};

struct sw_activator_conf {
    struct ev_loop *loop;
    struct sw_service *service; /* must be open */
    const char *folder;         /* the rule folder */
    /* Called after each attempt to activate the rule folder. `held` says why the rules are held, or
     * is empty; it is valid during the call. */
    void (*folder_tried)(void *ctx, bool is_active, struct sw_str held);
    void *ctx;
};

/* Creates an activator. It copies `conf` and borrows everything that `conf` points to. */
struct sw_activator *sw_activator_new(const struct sw_activator_conf *conf);
/* Tries the rule folder at start-up, and runs the loop until that is decided. If the rules are
 * refused or held, the daemon starts with the rules that were last active. */
void sw_activator_begin(struct sw_activator *a);
/* Queues a copy of the request. Requests are decided in order, and request->done is called exactly
 * once, from the loop or from sw_activator_stop(). */
void sw_activator_request(struct sw_activator *a, const struct sw_activation_request *request);
/* Ends all requests with SW_ACTIVATION_STOPPED. Call this before the service is closed. `a` may be
 * NULL. */
void sw_activator_stop(struct sw_activator *a);
/* Frees the activator, which may be NULL. Call this after the service is closed. */
void sw_activator_free(struct sw_activator *a);

/* Appends the totals in a parsed sw_activation.preview as one phrase, such as "新增预警40户，…". */
void sw_activation_totals_put(const struct sw_json *totals, struct sw_buf *out);
/* Appends the orange and red cases that a preview would close, one per line, and the command that
 * approves this. Appends nothing if there are none. */
void sw_ending_put(const struct sw_json *preview, struct sw_buf *out);

#endif
