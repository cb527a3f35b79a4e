/* table.c - lookups in the table of operations. */
#include "api/api_internal.h"

static const struct sw_operation *const *nouns;

static const struct sw_arg dry_run = {
    "dry_run", NULL, N_("only check the command and describe its effect"), .type = SW_ARG_FLAG};
const struct sw_arg sw_remark_arg = {
    "by", "NAME", N_("the person for whom this is done; a remark in the audit trail"),
    .type = SW_ARG_TEXT};
static const struct sw_arg paging[] = {
    {"limit", "N", N_("return at most this many rows"), .type = SW_ARG_NUMBER},
    {"cursor", "CURSOR", N_("continue after an earlier page, from its next_cursor"),
     .type = SW_ARG_TEXT},
};

void sw_operations_use(const struct sw_operation *const *all)
{
    nouns = all;
}

const struct sw_operation *sw_operation_at(size_t i)
{
    for (size_t k = 0; nouns[k] != NULL; k++) {
        for (const struct sw_operation *op = nouns[k]; op->name != NULL; op++) {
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
    bool takes_remark = op->kind == SW_OP_COMMAND;
    size_t own = 0;

    for (; op->args != NULL && op->args[own].name != NULL; own++)
        takes_remark = takes_remark && strcmp(op->args[own].name, "by") != 0;
    if (i < own)
        return &op->args[i];
    i -= own;
    if (takes_remark && i-- == 0)
        return &sw_remark_arg;
    if (op->dry_run != NULL)
        return i == 0 ? &dry_run : NULL;
    for (size_t k = 0; op->resource != NULL && sw_resource_arg(op->resource, k) != NULL; k++) {
        if (i-- == 0)
            return sw_resource_arg(op->resource, k);
    }
    return op->kind == SW_OP_LIST && i < SW_COUNTOF(paging) ? &paging[i] : NULL;
}

bool sw_operation_choices(const struct sw_operation *op, const struct sw_arg *arg,
                          struct sw_buf *out)
{
    const struct sw_resource *r = op->resource;
    const size_t start = out->n;
    struct sw_str name, label;

    if (arg->choices != NULL)
        sw_buf_cstr(out, arg->choices);
    if (arg->choices != NULL || r == NULL)
        return out->n > start;
    for (size_t i = 0; strcmp(arg->name, "sort") == 0 && r->orders[i].name != NULL; i++)
        sw_buf_printf(out, "%s%s", i > 0 ? "|" : "", r->orders[i].name);
    for (const struct sw_filter *f = r->filters; f != NULL && f->arg.name != NULL; f++) {
        if (&f->arg != arg || f->values == NULL)
            continue;
        for (size_t i = 0; sw_result_choice_at(f->values, NULL, i, &name, &label); i++)
            sw_buf_printf(out, "%s%.*s", i > 0 ? "|" : "", SW_STR_ARG(name));
    }
    return out->n > start;
}

const struct sw_result_type *sw_operation_item(const struct sw_operation *op)
{
    return op->resource != NULL ? op->resource->type : op->item;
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
