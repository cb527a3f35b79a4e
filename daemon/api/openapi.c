/* openapi.c - describes the operation table as an OpenAPI 3.1 document. */
#include "api/access/token.h"
#include "api/api_internal.h"
#include "base/version.h"
#include "core/result/schema.h"
#include "openapi_internal.h"
#include <ctype.h>
#include <wordexp.h>

static void close_to_depth(struct sw_jw *w, uint32_t depth)
{
    while (w->depth > depth)
        sw_jw_end(w);
}

/* ---- arguments ---------------------------------------------------------------------------- */

/* Returns the argument that an option such as "--if-state" names or, for any other word, the
 * positional argument that comes next. Returns NULL if there is none. */
static const struct sw_arg *argument_for(const struct sw_call *example, char *word)
{
    bool is_option = strncmp(word, "--", 2) == 0;
    const struct sw_arg *arg;

    for (char *p = word; is_option && (p = strchr(p, '-')) != NULL;)
        *p = '_';
    for (size_t i = 0; (arg = sw_operation_arg(example->op, i)) != NULL; i++) {
        if (is_option ? strcmp(word + 2, arg->name) == 0
                      : arg->is_positional && (arg->is_repeated || !sw_arg(example, arg->name).n))
            break;
    }
    return arg;
}

/* Returns a new call with the arguments of the operation's example command line. */
static struct sw_call *read_example(const struct sw_operation *op)
{
    struct sw_call *example = sw_call_new(op, NULL, NULL);
    wordexp_t words;

    if (op->example == NULL || wordexp(op->example, &words, WRDE_NOCMD) != 0)
        return example;
    for (size_t i = 0; i < words.we_wordc; i++) {
        bool is_option = words.we_wordv[i][0] == '-';
        const struct sw_arg *arg = argument_for(example, words.we_wordv[i]);
        bool is_flag = arg != NULL && arg->type == SW_ARG_FLAG;

        i += is_option && !is_flag;
        if (arg != NULL)
            sw_call_add_arg(example, sw_str(arg->name),
                            sw_str(is_flag ? "true" : words.we_wordv[i]));
    }
    wordfree(&words);
    return example;
}

static void put_argument_schema(struct sw_jw *w, const struct sw_arg *arg,
                                const struct sw_call *example)
{
    static const char *const types[] = {
        [SW_ARG_TEXT] = "string",  [SW_ARG_NUMBER] = "integer", [SW_ARG_AMOUNT] = "number",
        [SW_ARG_FLAG] = "boolean", [SW_ARG_DATE] = "string",    [SW_ARG_MONTH] = "string",
        [SW_ARG_MOBILE] = "string"};
    const char *type = types[arg->type];
    const struct sw_json *value = sw_json_get(&example->args, arg->name);
    struct sw_buf choices = {0};
    uint32_t depth = w->depth;
    struct sw_str choice;

    sw_jw_object(w);
    sw_jw_member(w, "description", sw_str(_(arg->help)));
    if (arg->label != NULL)
        sw_jw_member(w, "title", sw_str(arg->label));
    if (arg->kind != NULL)
        sw_jw_member(w, "x-kind", sw_str(arg->kind));
    if (arg->is_repeated) {
        sw_jw_member(w, "type", SW_STR("array"));
        sw_jw_map(w, "items");
    }
    sw_jw_member(w, "type", sw_str(type));
    if (arg->type == SW_ARG_AMOUNT)
        sw_jw_member(w, "format", SW_STR("yuan"));
    if (arg->type == SW_ARG_DATE)
        sw_jw_member(w, "format", SW_STR("date"));
    if (arg->type == SW_ARG_MONTH)
        sw_jw_member(w, "pattern", SW_STR("^[0-9]{4}-[0-9]{2}$"));
    if (arg->most > 0) {
        sw_jw_member_int(w, arg->type == SW_ARG_TEXT ? "minLength" : "minimum", arg->least);
        sw_jw_member_int(w, arg->type == SW_ARG_TEXT ? "maxLength" : "maximum", arg->most);
    }
    if (value != NULL) {
        sw_jw_list(w, "examples");
        (strcmp(type, "string") == 0 ? sw_jw_str : sw_jw_raw)(
            w, arg->is_repeated ? value->first->text : value->text);
        sw_jw_end(w);
    }
    if (sw_operation_choices(example->op, arg, &choices))
        sw_jw_list(w, "enum");
    for (struct sw_str rest = sw_buf_view(&choices);
         rest.n > 0 && sw_str_split(&rest, '|', &choice);)
        sw_jw_str(w, choice);
    sw_buf_free(&choices);
    close_to_depth(w, depth);
}

/* Returns whether an HTTP client must supply the argument. "by" is never required, because the
 * server sets it for every person and token. */
static bool is_required(const struct sw_arg *arg)
{
    return arg->is_required && strcmp(arg->name, "by") != 0;
}

static void put_query_parameters(struct sw_jw *w, const struct sw_call *example)
{
    const struct sw_arg *arg;

    sw_jw_list(w, "parameters");
    for (size_t i = 0; (arg = sw_operation_arg(example->op, i)) != NULL; i++) {
        sw_jw_object(w);
        sw_jw_member(w, "name", sw_str(arg->name));
        sw_jw_member(w, "in", SW_STR("query"));
        sw_jw_flag(w, "required", is_required(arg));
        sw_jw_key(w, "schema");
        put_argument_schema(w, arg, example);
        sw_jw_end(w);
    }
    sw_jw_raw(w, SW_STR("{\"$ref\":\"#/components/parameters/Format\"}"));
    sw_jw_end(w);
}

/* Begins the OpenAPI description of a JSON request or response body. It writes the nested objects
 * down to "properties", and leaves them open for the caller to fill. */
static void open_json_schema(struct sw_jw *w)
{
    sw_jw_map(w, "content");
    sw_jw_map(w, "application/json");
    sw_jw_map(w, "schema");
    sw_jw_member(w, "type", SW_STR("object"));
    sw_jw_map(w, "properties");
}

static void put_request_body(struct sw_jw *w, const struct sw_call *example)
{
    uint32_t depth = w->depth;
    const struct sw_arg *arg;

    PUT_JSON(w, "parameters", [ {"$ref" : "#/components/parameters/IdempotencyKey"} ]);
    sw_jw_map(w, "requestBody");
    open_json_schema(w);
    for (size_t i = 0; (arg = sw_operation_arg(example->op, i)) != NULL; i++) {
        sw_jw_key(w, arg->name);
        put_argument_schema(w, arg, example);
    }
    sw_jw_end(w);
    sw_jw_list(w, "required");
    for (size_t i = 0; (arg = sw_operation_arg(example->op, i)) != NULL; i++) {
        if (is_required(arg))
            sw_jw_cstr(w, arg->name);
    }
    close_to_depth(w, depth);
}

/* ---- results ------------------------------------------------------------------------------ */

/* Writes the schema of a successful result: its own members, and those that call.c adds. */
static void put_result_schema(struct sw_result_schemas *schemas, const struct sw_operation *op)
{
    const struct sw_result_type *item = sw_operation_item(op);
    const struct sw_result_type document = {
        .base = op->result,
        SW_MEMBERS(SW_MEMBER_IF_ANY("notes", LIST(TEXT), .description = "Hints for people."),
                   SW_MEMBER_IF_ANY("text", TEXT, .description = "A report for people."),
                   SW_MEMBER_IF_ANY("exit_code", INTEGER,
                                    .description = "Present if the operation found faults."))};
    const struct sw_result_type command = {
        .base = &document,
        SW_MEMBERS(SW_MEMBER("is_done", BOOLEAN,
                             .description = "False if a part of the work is unfinished."),
                   SW_MEMBER_IF_ANY("review", INTEGER,
                                    .description = "The review item in which some or all of the "
                                                   "effects wait for another person."))};
    const struct sw_result_type list = {
        .base = &document,
        SW_MEMBERS(SW_MEMBER("items", LIST(OBJECT(*item)), NULL),
                   SW_MEMBER_IF_ANY("next_cursor", TEXT,
                                    .description = "The cursor of the next page, if any."))};
    const struct sw_result_type counted_list = {
        .base = &list,
        SW_MEMBERS(SW_MEMBER("total", INTEGER, .description = "The items on all pages."))};

    if (op->kind != SW_OP_LIST)
        sw_result_schema_put(schemas, op->kind == SW_OP_COMMAND ? &command : &document);
    else if (op->resource == NULL || op->resource->is_uncounted)
        sw_result_schema_put(schemas, &list);
    else
        sw_result_schema_put(schemas, &counted_list);
}

void sw_openapi_put_result(struct sw_jw *w, const struct sw_operation *op)
{
    struct sw_result_schemas schemas = {.w = w};
    uint32_t depth = w->depth;

    sw_jw_object(w);
    put_result_schema(&schemas, op);
    sw_jw_map(w, "components");
    sw_jw_map(w, "schemas");
    sw_result_schemas_finish(&schemas);
    close_to_depth(w, depth);
}

static void put_responses(struct sw_result_schemas *schemas, const struct sw_operation *op)
{
    struct sw_jw *w = schemas->w;

    sw_jw_map(w, "responses");
    PUT_JSON(w, "4XX", {"$ref" : "#/components/responses/Problem"});
    PUT_JSON(w, "5XX", {"$ref" : "#/components/responses/Problem"});
    if (op->kind != SW_OP_COMMAND)
        PUT_JSON(w, "202", {"$ref" : "#/components/responses/StillRunning"});
    sw_jw_map(w, "200");
    sw_jw_member(w, "description", SW_STR("OK"));
    sw_jw_map(w, "content");
    sw_jw_map(w, "application/json");
    sw_jw_map(w, "schema");
    if (op->handler == sw_call_openapi)
        sw_jw_member(w, "type", SW_STR("object"));
    else
        put_result_schema(schemas, op);
}

/* ---- the document ------------------------------------------------------------------------- */

/* Returns the name in camel case: "staff login-code" becomes "staffLoginCode". */
static struct sw_str operation_id(struct sw_arena *arena, const char *name)
{
    struct sw_buf id = {0};

    for (const char *p = name; *p != '\0'; p++)
        sw_buf_char(&id, *p == ' ' || *p == '-' ? (char)toupper((unsigned char)*++p) : *p);
    return sw_buf_move(&id, arena);
}

static void put_operation(struct sw_result_schemas *schemas, const struct sw_operation *op)
{
    static const char *const token_access[] = {"never", "named", "wildcard"};
    struct sw_jw *w = schemas->w;
    struct sw_call *example = read_example(op);
    struct sw_buf path = {0};
    uint32_t depth = w->depth;

    sw_operation_path(op, &path);
    sw_jw_map(w, sw_buf_move(&path, &example->arena).p);
    sw_jw_map(w, op->kind == SW_OP_COMMAND ? "post" : "get");
    sw_jw_member(w, "operationId", operation_id(&example->arena, op->name));
    sw_jw_member(w, "summary", sw_str(_(op->summary)));
    if (op->details != NULL)
        sw_jw_member(w, "description", sw_call_name_arguments(example, sw_str(_(op->details))));
    sw_jw_list(w, "tags");
    sw_jw_str(w, (struct sw_str){op->name, strcspn(op->name, " ")});
    sw_jw_end(w);
    sw_jw_list(w, "x-permission");
    for (size_t i = 0; sw_permission_names[i] != NULL; i++) {
        if ((op->permission >> i & 1) != 0)
            sw_jw_cstr(w, sw_permission_names[i]);
    }
    sw_jw_end(w);
    if (op->scope != NULL)
        sw_jw_member(w, "x-scope", sw_str(op->scope));
    sw_jw_flag(w, "x-filters-by-area", op->filters_by_area);
    sw_jw_flag(w, "x-accepts-post", op->accepts_post);
    sw_jw_flag(w, "x-fresh-login", op->needs_fresh_login);
    sw_jw_member(w, "x-token", sw_str(token_access[sw_token_access(op)]));
    (op->kind == SW_OP_COMMAND ? put_request_body : put_query_parameters)(w, example);
    put_responses(schemas, op);
    close_to_depth(w, depth);
    sw_call_free(example);
}

enum sw_status sw_call_openapi(struct sw_call *call)
{
    struct sw_jw *w = &call->w;
    struct sw_result_schemas schemas = {.w = w};
    const struct sw_operation *op;

    sw_jw_member(w, "openapi", SW_STR("3.1.0"));
    sw_jw_map(w, "info");
    sw_jw_member(w, "title", SW_STR("Shouwang"));
    PUT_JSON(w, "license", {"name" : "Apache-2.0", "identifier" : "Apache-2.0"});
    sw_jw_member(w, "version", sw_str(sw_version));
    sw_jw_member(w, "description",
                 SW_STR("See daemon/doc/reference/http-api.md. An operation with an empty "
                        "x-permission is served only on the control socket. x-token says whether "
                        "a token can be allowed an operation by a wildcard, only by its name, or "
                        "never."));
    sw_jw_end(w);
    PUT_JSON(w, "servers", [ {"url" : "/"} ]);
    PUT_JSON(w, "security", [ {"token" : []} ]);
    sw_jw_map(w, "paths");
    sw_openapi_put_intake(w);
    for (size_t i = 0; (op = sw_operation_at(i)) != NULL; i++)
        put_operation(&schemas, op);
    sw_jw_end(w);
    sw_jw_map(w, "components");
    sw_openapi_put_components(w);
    sw_jw_map(w, "schemas");
    sw_openapi_put_schemas(w);
    sw_result_schemas_finish(&schemas);
    close_to_depth(w, 1);
    return SW_STATUS_OK;
}

void sw_openapi_print(const struct sw_json *document, FILE *out)
{
    sw_operation_print(sw_operation_find(SW_STR("schema openapi")), document, SW_OUTPUT_JSON, out);
}
