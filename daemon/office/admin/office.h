/* office.h - x */
#ifndef X_H
#define X_H

#include "api/daemon.h"

struct sw_office;

/* Prepares `api` for running calls, and starts the office's background work. */
struct sw_office *sw_office_start(struct sw_api *api);
/* Suspends or resumes that work. Call it when a rebuild of the engine begins or ends. */
void sw_office_follow_rebuild(struct sw_office *office);
/* Stops it, and fails the unfinished calls. Call it before the service is closed. Accepts NULL. */
void sw_office_stop(struct sw_office *office);
/* Frees the office, after the service has been closed. Accepts NULL. */
void sw_office_free(struct sw_office *office);

#endif
