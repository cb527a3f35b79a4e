/* table.c - the list of nouns, and lookups in the operation table. */
#include <shouwang/api/operation.h>

/* All nouns (the first words of commands), each with its section in the help text. Each noun has a
 * file of its own that defines sw_NOUN_operations. */
#define NOUNS(NOUN)                                                                                \
    NOUN(N_("Overview"), overview)                                                                 \
    NOUN(N_("Overview"), report)                                                                   \
    NOUN(N_("Overview"), income)                                                                   \
    NOUN(N_("Casework"), case)                                                                     \
    NOUN(N_("Casework"), reply)                                                                    \
    NOUN(N_("Casework"), household_page)                                                           \
    NOUN(N_("Casework"), household)                                                                \
    NOUN(N_("Casework"), form)                                                                     \
    NOUN(N_("Casework"), task)                                                                     \
    NOUN(N_("Casework"), application)                                                              \
    NOUN(N_("Casework"), cadre)                                                                    \
    NOUN(N_("Casework"), staff)                                                                    \
    NOUN(N_("Casework"), proposal)                                                                 \
    NOUN(N_("Casework"), backlog)                                                                  \
    NOUN(N_("Casework"), match)                                                                    \
    NOUN(N_("Alerting"), silence)                                                                  \
    NOUN(N_("Alerting"), storm)                                                                    \
    NOUN(N_("Alerting"), warning)                                                                  \
    NOUN(N_("Alerting"), message)                                                                  \
    NOUN(N_("Alerting"), gateway)                                                                  \
    NOUN(N_("Alerting"), holiday)                                                                  \
    NOUN(N_("Data"), event)                                                                        \
    NOUN(N_("Data"), route)                                                                        \
    NOUN(N_("Data"), upload)                                                                       \
    NOUN(N_("Data"), register)                                                                     \
    NOUN(N_("Data"), feed)                                                                         \
    NOUN(N_("Rules"), rules)                                                                       \
    NOUN(N_("Rules"), tuning)                                                                      \
    NOUN(N_("Rules"), wording)                                                                     \
    NOUN(N_("Workbench"), workbench)                                                               \
    NOUN(N_("Workbench"), screen)                                                                  \
    NOUN(N_("Workbench"), audit)                                                                   \
    NOUN(N_("Service"), setup)                                                                     \
    NOUN(N_("Service"), config)                                                                    \
    NOUN(N_("Service"), db)                                                                        \
    NOUN(N_("Service"), key)                                                                       \
    NOUN(N_("Service"), kit)                                                                       \
    NOUN(N_("Service"), totp)                                                                      \
    NOUN(N_("Service"), clock)                                                                     \
    NOUN(N_("Service"), token)                                                                     \
    NOUN(N_("Service"), schema)

#define DECLARE(section, noun) extern const struct sw_operation sw_##noun##_operations[];
#define ROW(section, noun)     {section, sw_##noun##_operations},
NOUNS(DECLARE)
static const struct sw_noun nouns[] = {NOUNS(ROW)};

static const struct sw_arg paging[] = {
    {"limit", "N", N_("return at most this many rows"), .type = SW_ARG_NUMBER},
    {"cursor", "CURSOR", N_("continue after an earlier page, from its next_cursor"),
     .type = SW_ARG_TEXT},
};

const struct sw_noun *sw_noun_at(size_t i)
{
    return i < SW_COUNTOF(nouns) ? &nouns[i] : NULL;
}

const struct sw_operation *sw_operation_at(size_t i)
{
    for (size_t k = 0; k < SW_COUNTOF(nouns); k++) {
        for (const struct sw_operation *op = nouns[k].operations; op->name != NULL; op++) {
            if (i-- == 0)
                return op;
        }
    }
    return NULL;
}

const struct sw_operation *sw_operation_find(struct sw_str name)
{
    const struct sw_operation *op;

    for (size_t i = 0; (op = sw_operation_at(i)) != NULL && !sw_str_is(name, op->name); i++) {}
    return op;
}

const struct sw_arg *sw_operation_arg(const struct sw_operation *op, size_t i)
{
    size_t own = 0;

    while (op->args != NULL && op->args[own].name != NULL)
        own++;
    if (i < own)
        return &op->args[i];
    i -= own;
    for (size_t k = 0; op->resource != NULL && sw_resource_arg(op->resource, k) != NULL; k++) {
        if (i-- == 0)
            return sw_resource_arg(op->resource, k);
    }
    return op->kind == SW_OP_LIST && i < SW_COUNTOF(paging) ? &paging[i] : NULL;
}

const struct sw_result_type *sw_operation_item(const struct sw_operation *op)
{
    return op->resource != NULL ? op->resource->type : op->item;
}

const struct sw_column *sw_operation_columns(const struct sw_operation *op, size_t *n)
{
    *n = op->list != NULL ? op->list->n : op->n_columns;
    return op->list != NULL ? op->list->column : op->columns;
}

void sw_operation_path(const struct sw_operation *op, struct sw_buf *out)
{
    sw_buf_cstr(out, "/api/v1/");
    for (const char *p = op->name; *p != '\0'; p++)
        sw_buf_char(out, (char)(*p == ' ' ? '/' : *p));
}

bool sw_operation_is_export(const struct sw_operation *op)
{
    return sw_str_starts(sw_str(op->audit), SW_STR("export/"));
}

const char *sw_operation_method(const struct sw_operation *op)
{
    return op->kind == SW_OP_COMMAND ? "POST" : "GET";
}
