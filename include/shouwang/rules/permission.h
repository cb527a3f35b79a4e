/* permission.h - the permissions that `can:` in people.yaml grants to a role. They cover everything
 * on the web pages other than answering the role's own cases.
 * Layer: rules. */
#ifndef SHOUWANG_RULES_PERMISSION_H
#define SHOUWANG_RULES_PERMISSION_H

enum sw_permission {
    /* These permissions apply within the area that the role is assigned to. */
    SW_PERMISSION_WORKBENCH = 1, /* use the workbench: view all cases, the map and statistics */
    /* send reminders, assign cadres, add silences, issue passes for wall screens */
    SW_PERMISSION_MANAGE = 2,
    SW_PERMISSION_EXPORT = 4, /* export lists of households */
    /* These permissions can be granted to county roles only. */
    /* resolve storms, identity mismatches, feed problems and unhandled replies */
    SW_PERMISSION_RESOLVE = 8,
    SW_PERMISSION_TUNE = 16,  /* propose parameter changes and approve those of other people */
    SW_PERMISSION_AUDIT = 32, /* read the audit log of access to household data */
    SW_PERMISSION_ALL = 63
};
/* The permissions' names in people.yaml, indexed by bit number and terminated by NULL. */
extern const char *const sw_permission_names[];

#endif
