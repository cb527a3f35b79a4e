/* correction.c - writes a change of one of a household's facts. */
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

const struct sw_result_type sw_fact_change_type = {"FactChange", SW_FIELDS(CHANGE)};

void sw_fact_change_put(const struct sw_result *out, const struct sw_field *f,
                        struct sw_value before, struct sw_value after)
{
    SW_PUT_OBJECT(out, CHANGE);
}
