/* application_operations.h - the rules for families' applications that the pages share with the
 * API. Layer: api. These functions work only in the daemon. */
#ifndef API_NOUNS_APPLICATION_H
#define API_NOUNS_APPLICATION_H

#include "api/call.h"
#include "office/cases/applications/application.h"

/* The public form as it was typed. The strings are NUL-terminated. */
struct sw_application_form {
    struct sw_str village; /* an area's code */
    struct sw_str name;
    struct sw_str kind;        /* the name of one of sw_hardship_kinds() */
    struct sw_str text, phone; /* may be empty */
    bool is_proxy;
};

/* Checks a form from any caller, and queues its event. Returns SW_STATUS_OK and stores the event's
 * id, which nobody else can guess, in *answer. Otherwise returns SW_STATUS_INVALID or
 * SW_STATUS_TOO_MANY_REQUESTS, and stores a sentence for the applicant there. The outcome does not
 * depend on who is registered. sw_applications_per_network() must not be 0. */
enum sw_status sw_application_submit(struct sw_call *call, struct sw_application_form form,
                                     struct sw_str *answer);
/* Queues the finding whether the phone in application `number` is the family's own. `by` is the
 * visitor's name. Records an error and returns SW_STATUS_NOT_FOUND unless the caller may see all of
 * the application's case. */
enum sw_status sw_application_confirm_phone(struct sw_call *call, int64_t number, bool is_family,
                                            struct sw_str by);

#endif
