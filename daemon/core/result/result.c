/* result.c - opens results, and looks up the fields and values of a type. */
#include "core/result/result.h"
#include "core/engine/state/state.h"
#include "core/engine/viewer/viewer.h"

struct sw_result sw_result_open(const struct sw_engine *e, const struct sw_viewer *viewer,
                                struct sw_jw *w)
{
    struct sw_engine *view = sw_view_open(e, e->rules, e->today);

    view->memo = e->memo;
    if (viewer != NULL)
        view->now = viewer->now;
    return (struct sw_result){.w = w, .rules = e->rules, .engine = view, .viewer = viewer};
}

void sw_result_close(struct sw_result *out)
{
    if (out->engine != NULL)
        sw_view_close(out->engine);
    *out = (struct sw_result){0};
}

/* Returns the field that follows *skip others, or else NULL after reducing *skip by the number of
 * the type's fields. */
static const struct sw_result_field *skip_fields(const struct sw_result_type *type, size_t *skip)
{
    const struct sw_result_field *f = type->base == NULL ? NULL : skip_fields(type->base, skip);

    if (f != NULL)
        return f;
    for (f = type->fields; f != NULL && f->key != NULL; f++, --*skip) {
        if (*skip == 0)
            return f;
    }
    return NULL;
}

const struct sw_result_field *sw_result_field_at(const struct sw_result_type *type, size_t i)
{
    return type == NULL ? NULL : skip_fields(type, &i);
}

bool sw_result_choice_at(const struct sw_result_type *type, const struct sw_ruleset *rules,
                         size_t i, struct sw_str *name, struct sw_str *label)
{
    if (type->choices == NULL)
        return rules != NULL && type->choice_at(rules, i, name, label);
    *name = sw_str(type->choices[i].name);
    *label = sw_str(type->choices[i].chinese);
    return type->choices[i].name != NULL;
}
