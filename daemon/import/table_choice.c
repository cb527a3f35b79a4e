/* table_choice.c - chooses the layout of a department's table. */
#include <shouwang/base/i18n.h>
#include <shouwang/import/table.h>

static enum sw_code fail_no_layout(const struct sw_layouts *layouts, const char *feed,
                                   struct sw_str bytes, struct sw_err *err)
{
    const char *other_type = sw_table_unsupported_type(bytes);
    struct sw_buf names = {0};

    for (size_t i = 0; i < layouts->n; i++)
        sw_buf_printf(&names, "%s%.*s", i == 0 ? "" : ", ", SW_STR_ARG(layouts->layout[i]->name));
    if (names.n == 0)
        sw_fail(err, SW_EINVALID,
                _("no tables of departments are described in the rule folder (feeds/*.yaml)"));
    else if (feed != NULL)
        sw_fail(err, SW_EINVALID, _("no feed %s; there are %s"), feed, names.p);
    /* The file has an unsupported type, such as PDF. Report that, instead of advising the user to
     * choose a layout with the option --feed. */
    else if (other_type != NULL)
        sw_fail(err, SW_EINVALID, "%s", _(other_type));
    else
        sw_fail(err, SW_EINVALID, _("no feed is for files of this name; name one with --feed: %s"),
                names.p);
    sw_buf_free(&names);
    return SW_EINVALID;
}

enum sw_code sw_table_choose(struct sw_table **out, const struct sw_layouts *layouts,
                             const char *name, const char *feed, struct sw_str bytes,
                             struct sw_err *err)
{
    struct sw_err ignored;
    size_t tried = 0;

    *out = NULL;
    for (size_t i = 0; i < layouts->n; i++) {
        const struct sw_layout *l = layouts->layout[i];
        bool is_candidate = feed == NULL ? sw_layout_is_for(l, name)
                                         : sw_str_is(l->name, feed) || sw_str_is(l->feed, feed);
        struct sw_table *t;

        if (!is_candidate || sw_table_open(&t, l, bytes, tried++ == 0 ? err : &ignored) != SW_OK)
            continue;
        if (*out == NULL) {
            *out = t;
            continue;
        }
        sw_fail(err, SW_EINVALID, _("both %.*s and %.*s fit this table; name one with --feed"),
                SW_STR_ARG(sw_table_facts(*out)->layout->name), SW_STR_ARG(l->name));
        sw_table_close(t);
        sw_table_close(*out);
        *out = NULL;
        return SW_EINVALID;
    }
    if (tried == 0)
        return fail_no_layout(layouts, feed, bytes, err);
    return *out == NULL ? SW_EINVALID : SW_OK;
}
