/* applications_internal.h - declarations that the two files of this folder share. */
#ifndef OFFICE_CASES_APPLICATIONS_INTERNAL_H
#define OFFICE_CASES_APPLICATIONS_INTERNAL_H

#include "api/call.h"

/* Implements sw_operation.state_of for the argument "application". */
struct sw_str sw_application_state_of(struct sw_call *call);
/* Does the same for whose phone the application has. */
struct sw_str sw_application_phone_state_of(struct sw_call *call);
/* Does the same for all applications: says how many are set aside. */
struct sw_str sw_applications_dismissed(struct sw_call *call);

#endif
