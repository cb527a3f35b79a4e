/* correction.c - corrections that wait for a second person. An item is a struct sw_correction. */
#include "engine/submissions/fact_corrections.h"
#include "engine/viewer.h"
#include "view/facts.h"
#include <shouwang/view/correction.h>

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

static void put_changes(const struct sw_result *out, const struct sw_correction *c)
{
    struct sw_engine *e = out->engine;
    struct sw_json *changes;
    struct sw_facts all;
    struct sw_err err;

    sw_facts_of_household(e, c->household, &all);
    if (sw_json_parse(&e->arena, sw_str(c->facts), &changes, &err) != SW_OK)
        return;
    for (const struct sw_json *m = changes->first; m != NULL; m = m->next) {
        uint32_t i;
        const struct sw_field *f = sw_stream_field(all.stream, m->key, &i);
        struct sw_value v;

        if (f != NULL && sw_field_read(&e->arena, f, &e->registry, m, &v, &err) == SW_ACCEPTED)
            sw_fact_change_put(out, f, all.value[i], v);
    }
}

#define CORRECTION(FIELD, FIELD_IF)                                                                \
    FIELD("correction", INTEGER, c->number, "编号", "CORRECTION")                                  \
    FIELD("day", DATE, sw_zone_day(e->rules->schema->zone, c->at), "日期", "DAY")                  \
    FIELD("household", HOUSEHOLD, c->household, "户编号", "HOUSEHOLD")                             \
    FIELD_IF(area != SW_NONE, "area", AREA, area, "地点", "PLACE")                                 \
    FIELD_IF(level > 0, "level", LEVEL, e->rules->level[level].name, "现在的等级", "LEVEL")        \
    FIELD("cadre", CADRE, c->by, "填报人", "BY")                                                   \
    FIELD("is_own", BOOLEAN, sw_viewer_is(e, out->viewer, c->by), NULL)                            \
    FIELD("fact_changes", LIST(OBJECT(sw_fact_change_type)), put_changes(out, c), "更正内容",      \
          "CHANGES")

const struct sw_result_type sw_correction_type = {"FactCorrection", SW_FIELDS(CORRECTION)};

static void put_correction(const struct sw_result *out, const struct sw_correction *c)
{
    const struct sw_engine *e = out->engine;
    const uint32_t area = sw_place_of(e, c->household);
    const uint8_t level = sw_subject_of(e, c->household)->level;

    SW_PUT_FIELDS(out, CORRECTION);
}

static void put_item(struct sw_listing *l, const void *item)
{
    put_correction(&l->out, item);
}

static void each_correction(struct sw_listing *l)
{
    const struct sw_correction *c;

    for (uint32_t i = 0; (c = sw_correction_at(l->out.engine, i)) != NULL; i++)
        sw_listing_offer(l, c);
}

static uint32_t area_of(const struct sw_listing *l, const void *item)
{
    return sw_place_of(l->out.engine, ((const struct sw_correction *)item)->household);
}

static struct sw_sort_key oldest_first(const struct sw_listing *l, const void *item)
{
    (void)l;
    return SW_SORT_KEY(((const struct sw_correction *)item)->number);
}

const struct sw_resource sw_correction_resource = {
    .type = &sw_correction_type,
    .put = put_item,
    .each = each_correction,
    .area_of = area_of,
    SW_ORDERS({"old", oldest_first, .is_natural = true}),
};

void sw_corrections_of_household_put(const struct sw_result *out, uint32_t household)
{
    const struct sw_correction *c;

    for (uint32_t i = 0; (c = sw_correction_at(out->engine, i)) != NULL; i++) {
        if (c->household == household)
            SW_PUT(out, OBJECT(sw_correction_type), put_correction(out, c));
    }
}

uint32_t sw_corrections_count(const struct sw_engine *e, const struct sw_viewer *v)
{
    const struct sw_correction *c;
    uint32_t n = 0;

    for (uint32_t i = 0; (c = sw_correction_at(e, i)) != NULL; i++) {
        unsigned int can = sw_viewer_permissions_in(e, v, sw_place_of(e, c->household));

        n += (can & SW_PERMISSION_WORKBENCH) != 0 && !sw_viewer_is(e, v, c->by);
    }
    return n;
}

bool sw_viewer_awaits_approval(const struct sw_engine *e, const struct sw_viewer *v,
                               struct sw_str id)
{
    const struct sw_correction *c;

    for (uint32_t i = 0; (c = sw_correction_at(e, i)) != NULL; i++) {
        if (c->household == sw_registry_household(&e->registry, id) && sw_viewer_is(e, v, c->by))
            return true;
    }
    return false;
}
