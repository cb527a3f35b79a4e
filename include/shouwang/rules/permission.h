/* permission.h - what a role may do on the pages beside answering for its cases: `can:` of
 * people.yaml. Layer: rules. */
#ifndef SHOUWANG_RULES_PERMISSION_H
#define SHOUWANG_RULES_PERMISSION_H

enum sw_can {
    /* within the role's place */
    SW_CAN_DESK = 1,   /* see every case, the map and the figures */
    SW_CAN_STEER = 2,  /* remind, assign, silence, give screen passes */
    SW_CAN_EXPORT = 4, /* take lists of households away */
    /* roles of the county alone */
    SW_CAN_SETTLE = 8, /* storms, people who do not match, departments, letters */
    SW_CAN_TUNE = 16,  /* propose numbers, agree to those of others */
    SW_CAN_AUDIT = 32, /* see who looked at whom */
    SW_CAN_ALL = 63
};
extern const char *const sw_can_words[]; /* by bit; NULL at the end */

#endif
