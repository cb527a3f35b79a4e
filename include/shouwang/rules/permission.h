/* permission.h - the permissions that `can:` in people.yaml grants to a role. They cover everything
 * on the web pages other than answering the role's own cases.
 * Layer: rules. */
#ifndef SHOUWANG_RULES_PERMISSION_H
#define SHOUWANG_RULES_PERMISSION_H

enum sw_can {
    /* These permissions apply within the area that the role is assigned to. */
    SW_CAN_DESK = 1, /* use the workbench: view all cases, the map and statistics */
    /* send reminders, assign cadres, add silences, issue passes for wall screens */
    SW_CAN_STEER = 2,
    SW_CAN_EXPORT = 4, /* export lists of households */
    /* These permissions can be granted to county roles only. */
    /* resolve storms, identity mismatches, feed problems and unhandled replies */
    SW_CAN_SETTLE = 8,
    SW_CAN_TUNE = 16,  /* propose parameter changes and approve those of other people */
    SW_CAN_AUDIT = 32, /* read the audit log of access to household data */
    SW_CAN_ALL = 63
};
/* The permissions' names in people.yaml, indexed by bit number and terminated by NULL. */
extern const char *const sw_can_words[];

#endif
