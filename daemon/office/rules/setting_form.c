/* setting_form.c - the templates of paper forms as settings. */
#include "office/forms/forms.h"
#include "office/rules/rules_internal.h"

static bool describe(struct sw_named_setting *s)
{
    const struct sw_form *form = &sw_forms[s->index];

    if (form->label == NULL)
        return false;
    s->key = sw_str(form->name);
    s->title = sw_str(form->label);
    s->built_in = sw_form_default(&s->call->arena, form);
    return true;
}

static void check(const struct sw_named_setting *s, const struct sw_yaml *value,
                  struct sw_diag *diag)
{
    struct sw_err err;

    if (sw_form_check(&sw_forms[s->index], value->text, &err) != SW_OK)
        sw_diag_add(diag, SW_ERROR, value->at, "%s", err.text);
}

static const char *placeholder_at(const struct sw_named_setting *s, size_t n, const char **label)
{
    for (const struct sw_placeholder *p = sw_placeholders; p->label != NULL; p++) {
        if ((p->is_public || !sw_forms[s->index].is_public) && n-- == 0)
            return *label = p->label;
    }
    return NULL;
}

const struct sw_setting_kind sw_form_settings = {
    .name = "form",
    .label = "表格",
    .file = SW_FORM_SETTINGS,
    .is_text = true,
    .describe = describe,
    .check = check,
    .placeholder_at = placeholder_at,
};
