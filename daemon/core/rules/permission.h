/* permission.h - the permissions that `permissions:` in people.yaml grants to a role. They cover
 * everything on the web pages other than answering the role's own cases. Layer: rules. */
#ifndef RULES_PERMISSION_H
#define RULES_PERMISSION_H

enum sw_permission {
    /* use the workbench to view all cases, the map and statistics of the role's area */
    SW_PERMISSION_WORKBENCH = 1,
    /* within the role's area: send reminders, assign cadres, issue access tokens for wall
     * screens, enter identity numbers; for the county also change staff and settings */
    SW_PERMISSION_MANAGE = 2,
    SW_PERMISSION_EXPORT = 4, /* export lists of the households in the role's area */
    /* county roles only: resolve storms, identity mismatches, feed problems and unhandled
     * replies */
    SW_PERMISSION_RESOLVE = 8,
    /* county roles only: propose parameter changes and approve those of other people */
    SW_PERMISSION_TUNE = 16,
    /* county roles only: list and export the audit records. No role has it by default, and it does
     * not imply the workbench. */
    SW_PERMISSION_AUDIT = 32,
    /* within the role's area: read residents' full names, phones, addresses and identity numbers */
    SW_PERMISSION_DETAILS = 64,
    SW_PERMISSION_ALL = 127
};
/* The permissions' names in people.yaml, indexed by bit number and terminated by NULL. */
extern const char *const sw_permission_names[];

#endif
