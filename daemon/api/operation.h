/* operation.h - the table of operations: every query and command is declared once, as one row.
 *
 * The command line and its help, the manual page, completion, the HTTP routes, the permission
 * checks and the OpenAPI document are all generated from these rows. The rows of one noun and their
 * handlers are in their subject's folder of daemon/office/. Those that run locally are in
 * daemon/interface/cli/commands/, and the daemon does not know them.
 * Layer: api. Everything here is constant and lives as long as the program. */
#ifndef API_OPERATION_H
#define API_OPERATION_H

#include "api/resource.h"
#include "base/text/i18n.h"
#include <stdio.h>

struct sw_call;

/* The outcome of a call. The values are HTTP status codes (RFC 9110, section 15). */
enum sw_status {
    /* The call has no outcome yet: its handler continues asynchronously and will call
     * sw_call_finish(). */
    SW_STATUS_PENDING = 0,
    SW_STATUS_OK = 200,
    /* a slow query has not finished yet, and the client should repeat the request */
    SW_STATUS_STILL_RUNNING = 202,
    /* an argument is missing, unknown or malformed; the CLI exits with 2 */
    SW_STATUS_BAD_ARGUMENTS = 400,
    SW_STATUS_UNAUTHORIZED = 401,
    SW_STATUS_FORBIDDEN = 403,
    SW_STATUS_NOT_FOUND = 404,
    SW_STATUS_WRONG_METHOD = 405,
    SW_STATUS_CONFLICT = 409, /* the command is not possible in the current state */
    SW_STATUS_INVALID = 422,  /* the request is well-formed, but a value is not acceptable */
    SW_STATUS_TOO_MANY_REQUESTS = 429,
    SW_STATUS_FAILED = 500,
    /* The operation is unavailable for now, and the same call may succeed later. */
    SW_STATUS_UNAVAILABLE = 503
};

/* Defines the list of an operation's arguments, and adds the terminating entry. */
#define SW_ARGS(...) ((const struct sw_arg[]){__VA_ARGS__, {0}})
/* A required positional argument that identifies one object. */
#define SW_ARG_ID(object, placeholder, help)                                                       \
    {                                                                                              \
        object, placeholder, help, .kind = (object), .is_required = true, .is_positional = true    \
    }
/* The same for an object whose id is a number. */
#define SW_ARG_NUMERIC_ID(object, placeholder, help)                                               \
    {                                                                                              \
        object, placeholder, help, SW_ARG_NUMBER, object, .is_required = true,                     \
                                                          .is_positional = true                    \
    }
/* The objects that the operations of several files are about. */
#define SW_ARG_HOUSEHOLD SW_ARG_ID("household", "HOUSEHOLD", N_("the household's id"))
#define SW_ARG_CADRE     SW_ARG_ID("cadre", "CADRE", N_("the cadre's id, name or phone number"))
#define SW_ARG_APPLICATION                                                                         \
    SW_ARG_NUMERIC_ID("application", "NUMBER", N_("the application's number in `application list`"))
#define SW_ARG_GATEWAY                                                                             \
    SW_ARG_ID("gateway", "GATEWAY", N_("the gateway's name in the configuration"))
/* These macros declare the arguments "by" and "reason", the author and the reason that are recorded
 * with a change. If the author is not required, the CLI fills in the login name. For a person or
 * token, the server always sets the author itself, to the account. */
#define SW_ARG_BY(required)                                                                        \
    {                                                                                              \
        "by", "NAME", N_("the person who makes this change"), .is_required = (required)            \
    }
#define SW_ARG_REASON(required)                                                                    \
    {                                                                                              \
        "reason", "TEXT", N_("the reason for this change"), .is_required = (required),             \
                                                            .label = "原因"                      \
    }
#define SW_ARGS_SIGNED SW_ARG_BY(true), SW_ARG_REASON(true)

enum sw_operation_kind {
    /* The operation is a query that returns rows page by page. It uses HTTP GET, takes the
     * arguments "limit" and "cursor", and returns "items" and "next_cursor". */
    SW_OP_LIST,
    /* The operation is a query that returns one JSON object. It uses HTTP GET. */
    SW_OP_DOCUMENT,
    /* The operation changes something. It uses HTTP POST, and either returns {"is_done": true, …}
     * or fails and changes nothing. */
    SW_OP_COMMAND
};

/* The process in which the handler of an operation runs. */
enum sw_operation_place {
    /* The handler runs on the daemon's event loop, so it must be quick. The operation fails while
     * the daemon is down. */
    SW_RUNS_IN_DAEMON,
    /* The handler runs in a forked copy of the daemon, which has the current engine but must not
     * use the database. While the daemon is down, the CLI loads the engine from the database
     * instead. */
    SW_RUNS_ON_ENGINE,
    /* The handler runs in a process that opens the database for reading: the CLI, or a worker of
     * the daemon. */
    SW_RUNS_ON_DATABASE,
    /* The handler runs only in the CLI, because it works on local files. The operation has no HTTP
     * route. */
    SW_RUNS_LOCALLY
};

struct sw_operation {
    /* The operation's name as typed on the command line: a noun and a verb, such as "storm
     * release", or a single word. */
    const char *name;
    /* An operator needs the command, so `shouwang help`, the manual page and completion show it.
     * The others mostly serve the pages, and are listed by `shouwang help --all`. */
    bool is_common;
    /* one-line description for help texts, marked for translation with N_() */
    const char *summary;
    const char *details; /* longer help text, marked for translation with N_(); may be NULL */
    const struct sw_arg *args;
    /* example arguments for the help text, as typed after the command's name; a test runs them */
    const char *example;
    enum sw_operation_kind kind;
    enum sw_operation_place place;
    /* The query can take minutes. The daemon runs one such query at a time, beside the others. */
    bool is_long;
    /* The handler calls sw_call_daemon(). Such queries have places of their own among the
     * daemon's children, so that one never takes the place of a query for which it waits. */
    bool asks_daemon;
    /* Whatever the `place`, the daemon writes a document, or a page of at most 100 rows, on its
     * loop, which saves starting a process. The handler may then also use the database. */
    bool is_quick;

    /* The query's arguments can be too long for a URL, so they may also be posted as JSON. */
    bool accepts_post;

    /* The permission (a bit of enum sw_permission) that a logged-in person or an API token needs to
     * call the operation. With 0, only local users of the CLI or the control socket may call it. */
    unsigned int permission;
    /* The name of the argument that identifies the case, area or household for which the
     * caller needs `permission`. If it is NULL or not given, the permission must hold for the whole
     * county. */
    const char *scope;
    /* The handler itself restricts its result to the caller's areas. Unless the call names a
     * particular object (see `scope`), it is then enough that the caller has the required
     * permission in any area. */
    bool filters_by_area;
    /* If set, a person may call the operation only within 15 minutes of entering a login code. */
    bool needs_fresh_login;
    /* If set, only a logged-in person may call the operation. API tokens and the CLI are refused,
     * so the operation has no command-line example in its help. */
    bool needs_person;
    /* The subject of the audit record that must be on disk before a person or token gets the
     * result, or NULL for none. "list/NAME" is recorded once an hour per caller, and "export/NAME"
     * every time; an export is not paginated. "case" stands for the object that the call is about
     * (see `scope`), and is recorded once an hour. Local callers are recorded too, without
     * waiting for the disk. Any list that has a subject is an export as CSV or as a workbook. */
    const char *audit;

    /* The result is only for people to read, so sw_reword() applies to it. Whatever may be
     * verified, edited or imported again keeps the usual term. */
    bool uses_county_term;

    /* No API token may call the operation, because it acts in a cadre's name or hands out a
     * credential. */
    bool refuses_tokens;
    /* the CLI does not use the user's login name as the author of the change if --by is missing */
    bool may_be_anonymous;
    /* its child process lists review items, so the daemon first counts the queues that only it can
     * read */
    bool counts_queues;

    /* Carries out the operation: reads the arguments from `call`, writes the result to it and
     * returns the outcome. See call.h. */
    enum sw_status (*handler)(struct sw_call *call);
    /* Marks a command that cannot be undone. It gets the argument "dry_run", with which this
     * function runs instead of the handler. It makes the same checks, describes the effect in
     * its result and changes nothing. The CLI shows that description and asks, or needs --yes. */
    enum sw_status (*dry_run)(struct sw_call *call);
    /* For a command that changes the state of its object: returns that state in Chinese, or an
     * empty text if there is no such object. It is called before and after the command, for the
     * audit record. The engine records changes of the register and the rules by itself. */
    struct sw_str (*state_of)(struct sw_call *call);
    /* For an operation whose handler is the generic sw_call_event_command(): the type of the event
     * that the operation submits. */
    const char *event;

    /* The resource of a list, for sw_call_list(). It supplies the filters and the items' type. */
    const struct sw_resource *resource;
    /* The type of a list's items, if the handler computes them and uses SW_CALL_ITEM. */
    const struct sw_result_type *item;
    /* The members of the result, apart from those that every list or command has. May be NULL. */
    const struct sw_result_type *result;

    /* The number of result rows that the CLI prints if --limit is not given; 0 prints all. */
    uint32_t default_limit;
    /* Prints the operation's JSON result as text for people. If NULL, the CLI prints the
     * operation's declared fields or the result's member "text". */
    void (*render)(const struct sw_json *result, FILE *out);
    /* Prints a document as CSV, if it has a layout of its own, such as several sheets. */
    void (*render_csv)(const struct sw_json *result, FILE *out);
    /* A spreadsheet omits the rare columns that no row fills, because it can be imported again, and
     * an empty column would then clear its field. */
    bool omits_empty_columns;
    bool prints_result; /* a list's table is followed by the fields of `result` */
};
/* Gives a type without a name, for the result of a single operation. */
#define SW_RESULT(FIELDS) (&(const struct sw_result_type){SW_FIELDS(FIELDS)})

/* Sets the operations that the daemon serves: a list that ends with NULL, of arrays that end with
 * an empty row. A program calls this first, because this layer knows no subject. */
void sw_operations_use(const struct sw_operation *const *all);
/* Returns the i-th operation that the daemon serves, or NULL after the last. */
const struct sw_operation *sw_operation_at(size_t i);
/* Returns the operation with exactly this name, or NULL. */
const struct sw_operation *sw_operation_find(struct sw_str name);
/* Returns the operation's i-th argument, or NULL after the last. If the operation lists rows, the
 * paging arguments "limit" and "cursor" follow those that it declares. */
const struct sw_arg *sw_operation_arg(const struct sw_operation *op, size_t i);
/* Appends the fixed values of one of the operation's arguments to `out`, as in "month|rule", and
 * returns whether it has any. These include the orders and enumerations of its resource. */
bool sw_operation_choices(const struct sw_operation *op, const struct sw_arg *arg,
                          struct sw_buf *out);
/* Returns the type of a list's items, or NULL for another kind of operation. */
const struct sw_result_type *sw_operation_item(const struct sw_operation *op);
/* Appends the HTTP path, such as "/api/v1/storm/release", to `out`. */
void sw_operation_path(const struct sw_operation *op, struct sw_buf *out);
/* Returns the HTTP method: "POST" for a command, and "GET" for a query. */
const char *sw_operation_method(const struct sw_operation *op);

enum sw_output {
    /* The CLI prints an operation's result as JSON, as the HTTP API returns it. */
    SW_OUTPUT_JSON,
    /* The CLI prints an operation's result as text for people, in the current language. */
    SW_OUTPUT_TABLE,
    /* The CLI prints an operation's result as CSV (RFC 4180) with a byte order mark, for
     * spreadsheets. */
    SW_OUTPUT_CSV,
};

/* Prints the successful result of an operation. A document without a sheet becomes, in CSV, one row
 * per value with its path and the value. */
void sw_operation_print(const struct sw_operation *op, const struct sw_json *result,
                        enum sw_output output, FILE *out);
/* Prints the member "text" of a result as it is. */
void sw_print_text(const struct sw_json *result, FILE *out);

#endif
