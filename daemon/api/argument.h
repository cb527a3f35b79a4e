/* argument.h - declares the arguments of operations, which include the filters of resources. */
#ifndef API_ARGUMENT_H
#define API_ARGUMENT_H

#include <stdbool.h>

enum sw_arg_type {
    SW_ARG_TEXT,
    SW_ARG_NUMBER, /* The argument's value must be a whole number that is not negative. */
    SW_ARG_AMOUNT, /* The argument's value must be a number of yuan, such as 9500.5. */
    SW_ARG_FLAG,
    SW_ARG_DATE,  /* The argument's value must be a date, such as 2026-11-21. */
    SW_ARG_MONTH, /* The argument's value must be a month, such as 2026-11. */
    SW_ARG_MOBILE /* The argument's value must be a mobile number. The handler gets 11 digits. */
};

/* Ties an argument to another part of its form. */
struct sw_arg_link {
    const char *other;
    const char *fault; /* the message for a broken link, marked for translation with N_() */
};

/* Declares one argument of an operation, which is a query or command of the CLI and the HTTP
 * API. */
struct sw_arg {
    /* The argument's name in a query string or JSON body. On the command line, the name "if_state"
     * becomes the option --if-state. */
    const char *name;
    /* The word that stands for the argument's value in help texts, such as "NUMBER"; NULL for a
     * flag. */
    const char *placeholder;
    const char *help; /* the argument's help text, marked for translation with N_() */
    enum sw_arg_type type;
    /* If set, the argument's value identifies an object of this kind, such as "case" or "area".
     * Users may paste the id as a list or message prints it; the operation's handler gets the bare
     * id. */
    const char *kind;
    /* The values that the argument allows, separated as in "month|rule|town"; NULL allows any
     * value. */
    const char *choices;
    bool is_required;
    /* True if the argument is given without an option name on the command line. */
    bool is_positional;
    bool is_confidential; /* the argument is refused in a URL, which proxies log */
    bool is_repeated;     /* the argument takes several values */
    /* The letter of the argument's short command-line option, or 0 if it has none. */
    char short_name;

    /* The remaining members are the rules of a form's field. Pages check by them too. */
    const char *label; /* the office's word for it, in Chinese */
    /* the limits of a number, or of a text's characters; there are none if `most` is 0 */
    int least, most;
    bool may_be_zero;                      /* 0 stands for "no mobile number any more" */
    const struct sw_arg_link *needs;       /* another argument that must be given too */
    const struct sw_arg_link *part_of;     /* another argument that it must not exceed */
    const struct sw_arg_link *excluded_by; /* a choice with which it must not be given */
};

#endif
