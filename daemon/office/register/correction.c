/* correction.c - writes changes: a field with its old and its new value. */
#include "core/model/schema/field_changes.h"
#include "office/register/register_internal.h"

/* Writes a fact's value. An estimate of savings is a choice, because its number means nothing. */
static void put_value(const struct sw_result *out, const struct sw_field *f, struct sw_value v)
{
    const struct sw_choice *savings = sw_savings_of((struct sw_named_fact){f, v});

    if (savings == NULL) {
        sw_fact_value_put(out, f, v);
        return;
    }
    sw_jw_map(out->w, "choice");
    sw_labelled_put(out, sw_str(savings->name), sw_str(savings->chinese));
    sw_jw_end(out->w);
}

#define CHANGE(FIELD, FIELD_IF)                                                                    \
    FIELD("name", TEXT, f->name, NULL)                                                             \
    FIELD("label", TEXT, f->label, "项目", "FIELD")                                                \
    FIELD_IF(before.kind != SW_KUNKNOWN, "formerly", OBJECT(sw_fact_value_type),                   \
             put_value(out, f, before), "原来", "BEFORE")                                          \
    FIELD("stated", OBJECT(sw_fact_value_type), put_value(out, f, after), "改为", "AFTER")

static void change_cell(const struct sw_json *change, struct sw_buf *out)
{
    struct sw_buf before = {0}, after = {0}, text = {0};

    if (sw_json_get(change, "formerly") != NULL)
        sw_fact_value_type.cell(sw_json_get(change, "formerly"), &before);
    sw_fact_value_type.cell(sw_json_get(change, "stated"), &after);
    sw_field_change_describe((struct sw_field_change){.label = sw_json_text(change, "label"),
                                                      .before = sw_buf_view(&before),
                                                      .after = sw_buf_view(&after)},
                             &text);
    sw_buf_str(out, sw_buf_view(&text));
    sw_buf_free(&before);
    sw_buf_free(&after);
    sw_buf_free(&text);
}

const struct sw_result_type sw_fact_change_type = {"FactChange", SW_FIELDS(CHANGE),
                                                   .cell = change_cell};

void sw_fact_change_put(const struct sw_result *out, const struct sw_field *f,
                        struct sw_value before, struct sw_value after)
{
    SW_PUT_OBJECT(out, CHANGE);
}

/* ---- stored changes ----------------------------------------------------------------------- */

/* Returns a stored value as it is shown. The engine has no words for an estimate of savings. */
static struct sw_str shown(struct sw_str name, struct sw_str value)
{
    const struct sw_choice *savings = NULL;
    int64_t n;

    if (sw_str_int(value, &n))
        savings = sw_savings_of(
            (struct sw_named_fact){&(struct sw_field){.name = name}, sw_value_int(n)});
    return savings == NULL ? value : sw_str(savings->chinese);
}

static struct sw_field_change read_change(const struct sw_json *element)
{
    struct sw_field_change c = sw_field_change_read(element);

    c.before = shown(c.name, c.before);
    c.after = shown(c.name, c.after);
    return c;
}

static struct sw_value value_of(struct sw_str text)
{
    return text.n == 0 ? sw_value_unknown(0) : sw_value_str(text);
}

static void put_stored(const struct sw_result *out, struct sw_field_change c)
{
    const struct sw_field f = {c.name, c.label, .type = SW_FSTRING};

    sw_fact_change_put(out, &f, value_of(c.before), value_of(c.after));
}

void sw_stored_changes_put(const struct sw_result *out, const struct sw_json *first,
                           bool shows_sensitive)
{
    unsigned int n_withheld = 0;
    char count[32];

    for (const struct sw_json *c = first; c != NULL; c = c->next) {
        const struct sw_field_change change = read_change(c);

        if (change.is_sensitive && !shows_sensitive)
            n_withheld++;
        else
            put_stored(out, change);
    }
    snprintf(count, sizeof(count), "%u项", n_withheld);
    if (n_withheld > 0)
        put_stored(out, (struct sw_field_change){SW_STR("withheld"), SW_STR("无权查看的内容"),
                                                 .after = sw_str(count)});
}

struct sw_str sw_stored_changes_text(const struct sw_json *first, struct sw_arena *arena)
{
    struct sw_buf text = {0};

    for (const struct sw_json *c = first; c != NULL; c = c->next)
        sw_field_change_describe(read_change(c), &text);
    return sw_buf_move(&text, arena);
}
