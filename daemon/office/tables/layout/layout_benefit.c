/* layout_benefit.c - reads what is special about the layout of a list of benefits. */
#include "base/text/i18n.h"
#include "base/text/word_list.h"
#include "core/model/events/details.h"
#include "layout_internal.h"

/* The layouts that come with the package. A county's copies may be of any release, so only their
 * names tell them from the layouts that the county has written for its own tables. */
static const char *const shipped[] = {"民政局-低保",
                                      "民政局-低保边缘",
                                      "民政局-低保渐退",
                                      "民政局-特困",
                                      "民政局-刚性支出",
                                      "民政局-生活补贴",
                                      "民政局-护理补贴",
                                      "人社局-养老金",
                                      "医保局-资助参保",
                                      "教育局-受助名单",
                                      "住建局-危房改造",
                                      "保险公司-防贫保险",
                                      NULL};

static const char usual_status[] =
    "header: [保障状态, 发放状态, 供养状态, 享受状态, 待遇状态, 领取状态, 救助状态, 低保状态, "
    "在保状态, "
    "资助状态, 补贴状态, 理赔状态, 是否停发, 是否停保, 是否在保, 是否享受, 当前状态, 状态]";

bool sw_stream_lists_benefit(const struct sw_stream *st)
{
    if (st->replaces != SW_REPLACES_ALL || st->scope == SW_AREA || st->facts || st->is_bad_news)
        return false;
    /* A row that has to state something more, such as a grade, speaks for itself. */
    for (uint32_t i = 0; i < st->n_fields && st->covers == 0; i++) {
        if (st->fields[i].type != SW_FPERSON && sw_field_is_essential(&st->fields[i]))
            return false;
    }
    return true;
}

static void read_words(struct layout_loader *r, struct sw_layout_column *c,
                       const struct sw_yaml *map)
{
    struct sw_layout_word *word =
        SW_ARENA_ARRAY(&r->l->arena, struct sw_layout_word, map->count + 1);

    for (const struct sw_yaml *y = map->first; y != NULL; y = y->next) {
        if (!sw_str_is(y->text, "true") && !sw_str_is(y->text, "false"))
            sw_diag_add(r->diag, SW_ERROR, y->at, _("a status is true or false"));
        word[c->n_words++] =
            (struct sw_layout_word){sw_layout_normalise(&r->l->arena, y->key), y->text};
    }
    c->word = word;
}

void layout_read_status(struct layout_loader *r, const struct sw_yaml *root)
{
    struct sw_layout *l = r->l;
    const struct sw_yaml *status = sw_yaml_get(root, "status");
    struct sw_layout_column *c;

    if (l->kind != SW_LAYOUT_EVENTS || !sw_stream_lists_benefit(l->stream)) {
        if (status != NULL)
            sw_diag_add(r->diag, SW_ERROR, status->key_at, _("%.*s: does not apply here"),
                        SW_STR_ARG(status->key));
        return;
    }
    if (status == NULL)
        status = sw_yaml_parse(&l->arena, l->path, sw_str(usual_status), r->diag);
    c = layout_add_column(r, sw_yaml_get(status, "header"));
    c->required = false;
    if (sw_yaml_get(status, "words") != NULL)
        read_words(r, c, sw_yaml_get(status, "words"));
    l->status_column = (size_t)(c - l->column);
    l->is_shipped = sw_word_is_among(l->name, shipped);
}
