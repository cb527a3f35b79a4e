/* office_words.c - the one place where an error for a page loses its code names.
 *
 * Errors are written for the command line and for programs, which know an argument or a parameter
 * by its name. The office knows it by its label. */
#include "api/output/office_words.h"
#include "core/rules/rules.h"

/* A word may be a name, but also a subject, a pseudonym or a path. */
#define WORD_LETTERS "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_./~@-"

static struct sw_str argument_label(const struct sw_operation *op, struct sw_str name)
{
    const struct sw_arg *arg;

    for (size_t i = 0; (arg = sw_operation_arg(op, i)) != NULL; i++) {
        if (sw_str_is(name, arg->name))
            return sw_str(arg->label != NULL ? arg->label : _(arg->help));
    }
    return SW_STR("");
}

static struct sw_str rules_label(const struct sw_ruleset *rules, struct sw_str name)
{
    const struct sw_schema *schema = rules->schema;
    const struct sw_stream *type = sw_schema_stream(schema, name);
    const struct sw_field *fact = sw_stream_field(&schema->streams[SW_FACTS], name, NULL);
    const int64_t param = sw_param_find(rules, name);
    const uint32_t rule = sw_rule_find(rules, name);

    if (param >= 0)
        return rules->param[param].label;
    if (rule != SW_NONE)
        return rules->rule[rule].label;
    if (type != NULL)
        return type->label;
    return fact != NULL ? fact->label : SW_STR("");
}

/* Words a subject such as "case/112". It names no person, who may be outside the caller's areas. */
static struct sw_str subject_label(struct sw_call *call, struct sw_str kind, struct sw_str id)
{
    static const char *const words[][2] = {{"household", "这一户"},
                                           {"person", "这个人"},
                                           {"cadre", "这位干部"},
                                           {"area", "这个地方"},
                                           {"team", "这个岗位"}};
    int64_t number;

    for (size_t i = 0; i < SW_COUNTOF(words); i++) {
        if (sw_str_is(kind, words[i][0]))
            return sw_str(words[i][1]);
    }
    return sw_str_int(id, &number) ? sw_arena_printf(&call->arena, "编号%lld", (long long)number)
                                   : SW_STR("");
}

/* Returns the label for a word of ASCII, or an empty text if it has none. */
static struct sw_str label_of(struct sw_call *call, struct sw_str word)
{
    const struct sw_ruleset *rules = sw_call_rules(call);
    struct sw_str label = argument_label(call->op, word);
    struct sw_str kind;

    if (sw_str_has(word, "/") && sw_str_split(&word, '/', &kind))
        return subject_label(call, kind, word);
    return label.n > 0 || rules == NULL ? label : rules_label(rules, word);
}

/* Returns the length of the quotation or placeholder that begins `text`, or else 1. */
static size_t kept_length(const char *text)
{
    static const char *const brackets[][2] = {{"`", "`"}, {"“", "”"}, {"{{", "}}"}};

    for (size_t i = 0; i < SW_COUNTOF(brackets); i++) {
        const bool opens = strncmp(text, brackets[i][0], strlen(brackets[i][0])) == 0;
        const char *end = opens ? strstr(text + 1, brackets[i][1]) : NULL;

        if (end != NULL)
            return (size_t)(end - text) + strlen(brackets[i][1]);
    }
    return 1;
}

struct sw_str sw_office_words(struct sw_call *call, struct sw_str text)
{
    struct sw_buf out = {0};

    if (call->caller != SW_CALLER_PERSON || call->language != SW_LANGUAGE_CHINESE ||
        call->op == NULL)
        return text;
    /* An error about a rule file quotes its code, for the rule's author. */
    if (sw_str_has(text, ".yaml"))
        return text;
    for (const char *p = sw_arena_str(&call->arena, text).p; *p != '\0';) {
        const struct sw_str word = {p, strspn(p, WORD_LETTERS)};
        const struct sw_str label = word.n > 0 ? label_of(call, word) : word;
        const size_t length = word.n > 0 ? word.n : kept_length(p);

        if (label.n > 0 && sw_str_ends(sw_buf_view(&out), SW_STR(" ")))
            out.n--; /* Chinese has spaces only around foreign words */
        sw_buf_str(&out, label.n > 0 ? label : (struct sw_str){p, length});
        p += length + (label.n > 0 && p[length] == ' ');
    }
    return sw_buf_move(&out, &call->arena);
}
