/* output.c - prints the result of an operation as a table, JSON, CSV or a workbook. */
#include "api/api_internal.h"
#include "api/output/result_table.h"

enum sw_status sw_call_set_format(struct sw_call *call, struct sw_str word)
{
    static const char *const names[] = {
        [SW_OUTPUT_JSON] = "json", [SW_OUTPUT_TABLE] = "table", [SW_OUTPUT_CSV] = "csv"};

    call->is_workbook = sw_str_is(word, "xlsx");
    if (call->is_workbook && call->op->kind == SW_OP_COMMAND)
        return sw_call_fail(call, SW_STATUS_BAD_ARGUMENTS,
                            _("only the result of a query can be a workbook"));
    for (size_t i = 0; i < SW_COUNTOF(names); i++) {
        if (sw_str_is(call->is_workbook ? SW_STR("csv") : word, names[i])) {
            call->output = (enum sw_output)i;
            return SW_STATUS_OK;
        }
    }
    return sw_call_fail(call, SW_STATUS_BAD_ARGUMENTS,
                        _("format must be table, json, csv or xlsx"));
}

static void print_json(const struct sw_json *value, FILE *out)
{
    struct sw_buf line = {0};

    sw_jw_value(&(struct sw_jw){.out = &line}, value);
    fprintf(out, "%s\n", line.p);
    sw_buf_free(&line);
}

/* Adds a row for each scalar below `value`, named by its path: "store.waiting", "feeds.0.name". */
static void add_scalars(struct sw_text_table *table, const struct sw_json *value,
                        struct sw_buf *path)
{
    size_t length = path->n;
    size_t index = 0;

    for (const struct sw_json *v = value->first; v != NULL; v = v->next, path->n = length) {
        if (length > 0)
            sw_buf_char(path, '.');
        if (value->kind == SW_JARRAY)
            sw_buf_printf(path, "%zu", index++);
        else
            sw_buf_str(path, v->key);
        if (v->kind == SW_JARRAY || v->kind == SW_JOBJECT) {
            add_scalars(table, v, path);
            continue;
        }
        sw_text_table_add(table, sw_buf_view(path));
        sw_text_table_add(table, v->kind == SW_JTRUE    ? SW_STR("true")
                                 : v->kind == SW_JFALSE ? SW_STR("false")
                                                        : v->text);
    }
}

/* Returns the list that stands for a document in a spreadsheet, or NULL. */
static const struct sw_result_field *sheet_of(const struct sw_result_type *type,
                                              const struct sw_json *result)
{
    const struct sw_result_field *f, *sheet = NULL;

    for (size_t i = 0; (f = sw_result_field_at(type, i)) != NULL; i++) {
        if (f->is_sheet && sw_json_get(result, f->key) != NULL)
            sheet = f;
    }
    return sheet;
}

static struct sw_text_table *table_of(const struct sw_operation *op, const struct sw_json *result,
                                      enum sw_output output)
{
    static const struct sw_heading headings[] = {{N_("FIELD"), SW_ALIGN_LEFT},
                                                 {N_("VALUE"), SW_ALIGN_LEFT}};
    const struct sw_result_field *sheet = sheet_of(op->result, result);
    struct sw_text_table *table;
    struct sw_buf path = {0};

    if (sw_operation_item(op) != NULL)
        return sw_result_table(sw_operation_item(op), sw_json_get(result, "items"),
                               output == SW_OUTPUT_CSV);
    if (sheet != NULL)
        return sw_result_table(sheet->type->element, sw_json_get(result, sheet->key), true);
    table = sw_text_table_new(headings, SW_COUNTOF(headings));
    add_scalars(table, result, &path);
    sw_buf_free(&path);
    return table;
}

void sw_print_text(const struct sw_json *result, FILE *out)
{
    fprintf(out, "%.*s", SW_STR_ARG(sw_json_text(result, "text")));
}

void sw_operation_print_list(const struct sw_operation *op, const struct sw_json *result,
                             struct sw_row_reader *rows, FILE *out)
{
    if (rows == NULL)
        sw_text_table_print(table_of(op, result, SW_OUTPUT_TABLE), out);
    else
        sw_result_print_rows(sw_operation_item(op), rows, out);
    if (op->prints_result)
        sw_result_print(op->result, result, out);
}

void sw_operation_print(const struct sw_operation *op, const struct sw_json *result,
                        enum sw_output output, FILE *out)
{
    bool has_values = result->count > (sw_json_get(result, "notes") != NULL);

    if (output == SW_OUTPUT_JSON) {
        print_json(result, out);
    } else if (output == SW_OUTPUT_CSV && op->render_csv != NULL) {
        op->render_csv(result, out);
    } else if (output == SW_OUTPUT_CSV) {
        sw_text_table_print_csv(table_of(op, result, output), out);
    } else if (op->render != NULL) {
        op->render(result, out);
    } else if (sw_json_text(result, "text").n > 0) {
        sw_print_text(result, out);
    } else if (op->kind == SW_OP_LIST) {
        sw_operation_print_list(op, result, NULL, out);
    } else if (op->result != NULL) {
        sw_result_print(op->result, result, out);
    } else if (op->kind == SW_OP_DOCUMENT && has_values) {
        sw_text_table_print(table_of(op, result, output), out);
    }
}
