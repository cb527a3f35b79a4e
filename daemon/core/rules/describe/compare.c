/* compare.c - describes the differences between two rulesets in Chinese, for approval.
 *
 * Parameters and rules are described in prose. Everything else is compared as YAML trees, so a
 * newly added key cannot be overlooked. Comments, layout and tests are ignored, since they do not
 * affect behaviour, and so is whether a shipped file, local.yaml or the workbench gives a value. */
#include "base/text/scan.h"
#include "core/model/schema/field_changes.h"
#include "core/rules/rules_internal.h"
#include "core/rules/settings_internal.h"
#include <shouwang/base/date.h>

struct changes {
    const struct sw_ruleset *old, *now;
    struct sw_buf *out;
    /* title of the current section of the comparison, until it is printed before the section's
     * first line; otherwise NULL */
    const char *title;
    bool differs;                 /* a difference has been printed */
    struct sw_field_changes list; /* the same differences, as they are stored */
    struct sw_arena arena;
};

/* Starts an indented output line and returns the buffer. Prints the section title first if this is
 * the section's first line. */
static struct sw_buf *line(struct changes *c)
{
    if (c->title != NULL)
        sw_buf_printf(c->out, "%s%s\n", c->differs ? "\n" : "", c->title);
    c->title = NULL;
    c->differs = true;
    sw_buf_cstr(c->out, "  ");
    return c->out;
}

/* Adds a difference to c->list, and frees `before` and `after`. */
static void list_change(struct changes *c, struct sw_str name, struct sw_str label,
                        struct sw_buf *before, struct sw_buf *after)
{
    sw_field_changes_add(&c->list, (struct sw_field_change){name, label, sw_buf_view(before),
                                                            .after = sw_buf_view(after)});
    sw_buf_free(before);
    sw_buf_free(after);
}

static void put_other_lines(struct sw_str text, struct sw_str other, struct sw_buf *out)
{
    struct sw_str one;

    while (text.n > 0 && sw_str_split(&text, '\n', &one)) {
        if (!sw_str_lists(other, '\n', one))
            sw_buf_printf(out, "%s%.*s", out->n > 0 ? " " : "", SW_STR_ARG(sw_str_trim(one)));
    }
}

/* Lists the lines in which two descriptions of a rule differ. Either may be empty. */
static void list_rule(struct changes *c, const struct sw_rule *rule, struct sw_str old,
                      struct sw_str now)
{
    struct sw_buf before = {0}, after = {0};

    put_other_lines(old, now, &before);
    put_other_lines(now, old, &after);
    list_change(c, rule->name, sw_arena_printf(&c->arena, "规则“%.*s”", SW_STR_ARG(rule->label)),
                &before, &after);
}

/* Prints each line of `text` that is missing from `other`, prefixed with `before`. Returns the
 * number of lines printed. */
static size_t put_lines(struct changes *c, const char *before, struct sw_str text,
                        struct sw_str other)
{
    struct sw_str one;
    size_t n = 0;

    while (text.n > 0 && sw_str_split(&text, '\n', &one)) {
        if (sw_str_lists(other, '\n', one))
            continue;
        sw_buf_printf(line(c), "%s%.*s\n", before, SW_STR_ARG(sw_str_trim(one)));
        n++;
    }
    return n;
}

/* ---- YAML trees --------------------------------------------------------------------------- */

/* Returns true if reordering the children of this YAML node counts as a change. That is so for
 * lists, and for the maps `levels` and `categories` of a rule file. */
static bool is_ordered(const struct sw_yaml *y)
{
    return y->kind == SW_YLIST || sw_str_is(y->key, "levels") || sw_str_is(y->key, "categories");
}

/* Returns the first scalar inside `y`, an entry of a YAML list. It serves as the name by which the
 * entry is matched between the old and the new rule files. */
static struct sw_str name_of(const struct sw_yaml *y)
{
    while (y->kind != SW_YSCALAR && y->first != NULL)
        y = y->first;
    return y->text;
}

/* Returns the child of the YAML node `in` that corresponds to `y`, or NULL. In a map it has the
 * same key. In a list (`of_list`) it has the same first scalar, which serves as a name. */
static const struct sw_yaml *counterpart(const struct sw_yaml *y, const struct sw_yaml *in,
                                         bool of_list)
{
    const struct sw_yaml *k = in == NULL ? NULL : in->first;

    while (k != NULL && !sw_str_eq(of_list ? name_of(k) : k->key, of_list ? name_of(y) : y->key))
        k = k->next;
    return k;
}

static bool is_reordered(const struct sw_yaml *old, const struct sw_yaml *now);

static bool is_same(const struct sw_yaml *a, const struct sw_yaml *b)
{
    return sw_yaml_equal(a, b) &&
           (a == NULL || a->kind != SW_YMAP || !is_ordered(a) || !is_reordered(a, b));
}

/* Prints a tree on one line, such as "{at: 50, do: remind}". */
static void put_tree(const struct sw_yaml *y, struct sw_buf *out)
{
    const char *between = "";

    if (y == NULL || y->kind == SW_YSCALAR) {
        sw_buf_str(out, y == NULL ? SW_STR("（没有）") : y->text);
        return;
    }
    sw_buf_cstr(out, y->kind == SW_YMAP ? "{" : "[");
    for (const struct sw_yaml *k = y->first; k != NULL; k = k->next) {
        sw_buf_cstr(out, between);
        if (y->kind == SW_YMAP)
            sw_buf_printf(out, "%.*s: ", SW_STR_ARG(k->key));
        put_tree(k, out);
        between = ", ";
    }
    sw_buf_cstr(out, y->kind == SW_YMAP ? "}" : "]");
}

static void put_change(struct changes *c, struct sw_str path, const struct sw_yaml *old,
                       const struct sw_yaml *now)
{
    struct sw_buf before = {0}, after = {0};

    put_tree(old, &before);
    put_tree(now, &after);
    sw_buf_printf(line(c), "%.*s：%.*s → %.*s\n", SW_STR_ARG(path),
                  SW_STR_ARG(sw_buf_view(&before)), SW_STR_ARG(sw_buf_view(&after)));
    list_change(c, sw_str_trim(path), sw_str_trim(path), &before, &after);
}

static void compare_trees(struct changes *c, struct sw_str path, const struct sw_yaml *old,
                          const struct sw_yaml *now);

/* Returns true if all entries of the list are maps with distinct names, so that the list can be
 * compared entry by entry. */
static bool has_names(const struct sw_yaml *list)
{
    for (const struct sw_yaml *y = list->first; y != NULL; y = y->next) {
        if (y->kind != SW_YMAP || counterpart(y, list, true) != y)
            return false;
    }
    return true;
}

/* Returns true if the entries common to both nodes are in a different order. */
static bool is_reordered(const struct sw_yaml *old, const struct sw_yaml *now)
{
    bool of_list = old->kind == SW_YLIST;
    const struct sw_yaml *at = old->first;

    for (const struct sw_yaml *y = now->first; y != NULL; y = y->next) {
        const struct sw_yaml *k = at;

        if (counterpart(y, old, of_list) == NULL)
            continue;
        while (k != NULL && k != counterpart(y, old, of_list))
            k = k->next;
        if (k == NULL)
            return true;
        at = k;
    }
    return false;
}

static void compare_entries(struct changes *c, struct sw_str path, const struct sw_yaml *old,
                            const struct sw_yaml *now)
{
    bool of_list = now->kind == SW_YLIST;

    for (int from_old = 0; from_old < 2; from_old++) {
        struct sw_yaml_index other = sw_yaml_index_of(from_old ? now : old);

        for (const struct sw_yaml *y = (from_old ? old : now)->first; y != NULL; y = y->next) {
            const struct sw_yaml *k =
                of_list ? counterpart(y, from_old ? now : old, true) : sw_yaml_find(&other, y->key);
            struct sw_buf at = {0};

            if (from_old && k != NULL)
                continue;
            sw_buf_printf(&at,
                          of_list      ? "%.*s[%.*s]"
                          : path.n > 0 ? "%.*s.%.*s"
                                       : "%.*s%.*s",
                          SW_STR_ARG(path), SW_STR_ARG(of_list ? name_of(y) : y->key));
            compare_trees(c, sw_buf_view(&at), from_old ? y : k, from_old ? NULL : y);
            sw_buf_free(&at);
        }
        sw_yaml_index_free(&other);
    }
    if (is_ordered(now) && is_reordered(old, now))
        sw_buf_printf(line(c), "%.*s：先后次序变了\n", SW_STR_ARG(path));
}

/* Prints the change of a list of maps. If entries were only added in front, prints just those. */
static void compare_rows(struct changes *c, struct sw_str path, const struct sw_yaml *old,
                         const struct sw_yaml *now)
{
    struct sw_yaml added = {.kind = SW_YLIST}, *last = NULL;
    const struct sw_yaml *y = now->first;

    for (; added.count + old->count < now->count; y = y->next)
        sw_yaml_append_copy(&added, &last, y, &c->arena);
    for (const struct sw_yaml *k = old->first; k != NULL && is_same(k, y); k = k->next)
        y = y->next;
    if (added.count > 0 && y == NULL)
        put_change(c, path, NULL, &added);
    else
        put_change(c, path, old, now);
}

static void compare_trees(struct changes *c, struct sw_str path, const struct sw_yaml *old,
                          const struct sw_yaml *now)
{
    if (is_same(old, now))
        return;
    if (old != NULL && now != NULL && old->kind == now->kind &&
        (now->kind == SW_YMAP || (now->kind == SW_YLIST && has_names(old) && has_names(now))))
        compare_entries(c, path, old, now);
    else if (old != NULL && now != NULL && old->kind == SW_YLIST && now->kind == SW_YLIST &&
             old->count > 0 && old->first->kind == SW_YMAP)
        compare_rows(c, path, old, now);
    else
        put_change(c, path, old, now);
}

/* ---- parameters --------------------------------------------------------------------------- */

static void put_pair(struct sw_buf *out, const char *title, struct sw_str old, struct sw_str now)
{
    if (!sw_str_eq(old, now))
        sw_buf_printf(out, "；%s：%.*s → %.*s", title, SW_STR_ARG(old), SW_STR_ARG(now));
}

static const struct sw_dated *value_from(const struct sw_param *p, sw_day from)
{
    for (size_t i = 0; p != NULL && i < p->n; i++) {
        if (p->value[i].from == from)
            return &p->value[i];
    }
    return NULL;
}

static struct sw_str source_of(const struct sw_param *p, const struct sw_dated *d)
{
    return p == NULL || d == NULL ? SW_STR("") : d->source.n > 0 ? d->source : p->source;
}

/* Checks whether a source says only that the county has set the value. */
static bool is_unnamed(struct sw_str source)
{
    return sw_str_is(source, SW_LOCAL_SOURCE) || sw_str_is(source, SW_WORKBENCH_SOURCE);
}

static void put_value(const struct sw_param *p, const struct sw_dated *d, struct sw_buf *out)
{
    if (d == NULL)
        sw_buf_cstr(out, "（没有）");
    else
        sw_param_put(p, d->value, out);
}

/* Lists the change of the value that is in force from the day `from` on. */
static void list_value(struct changes *c, const struct sw_param *old, const struct sw_param *now,
                       sw_day from)
{
    const struct sw_param *p = now != NULL ? now : old;
    struct sw_str label = SW_LABEL_OR_NAME(p);
    struct sw_buf before = {0}, after = {0};
    char day[SW_DATE_SIZE];

    if (old != NULL)
        put_value(old, sw_param_on(old, from), &before);
    if (now != NULL)
        put_value(now, sw_param_on(now, from), &after);
    if (from != INT32_MIN)
        label = sw_arena_printf(&c->arena, "%.*s（%s起）", SW_STR_ARG(label),
                                sw_date_format(from, day));
    list_change(c, p->name, label, &before, &after);
}

/* Prints the change, if any, in the parameter value that starts on day `from`. Either `old` or
 * `now` may be NULL. */
static void compare_value(struct changes *c, const struct sw_param *old, const struct sw_param *now,
                          sw_day from)
{
    const struct sw_dated *o = value_from(old, from);
    const struct sw_dated *n = value_from(now, from);
    const struct sw_param *p = now != NULL ? now : old;
    struct sw_str source = source_of(now, n);
    bool has_both = old != NULL && now != NULL && o != NULL && n != NULL;
    bool is_unchanged =
        has_both && sw_param_equal(o->value, n->value) && sw_str_eq(old->unit, now->unit);
    struct sw_buf *out;
    char day[SW_DATE_SIZE];

    if (is_unchanged && (sw_str_eq(source_of(old, o), source) ||
                         (is_unnamed(source_of(old, o)) && is_unnamed(source))))
        return;
    list_value(c, old, now, from);
    out = line(c);
    sw_buf_printf(out, "%.*s（%.*s）：", SW_STR_ARG(SW_LABEL_OR_NAME(p)), SW_STR_ARG(p->name));
    if (from != INT32_MIN)
        sw_buf_printf(out, "%s起 ", sw_date_format(from, day));
    if (!is_unchanged) {
        put_value(old, o, out);
        sw_buf_cstr(out, " → ");
    }
    put_value(now, n, out);
    if (has_both && sw_str_eq(source_of(old, o), source))
        sw_buf_printf(out, "；依据没有改：%.*s", SW_STR_ARG(source));
    else if (is_unchanged)
        put_pair(out, "依据", source_of(old, o), source);
    else if (n != NULL)
        sw_buf_printf(out, "；依据：%.*s", SW_STR_ARG(source));
    sw_buf_char(out, '\n');
}

static void put_range(const struct sw_param *p, struct sw_buf *out)
{
    sw_param_put(p, p->min, out);
    sw_buf_cstr(out, "至");
    sw_param_put(p, p->max, out);
}

/* Prints how the label and the allowed range of a rule parameter differ between the old and the new
 * ruleset. Prints nothing if both are unchanged. */
static void compare_rest(struct changes *c, const struct sw_param *old, const struct sw_param *now)
{
    struct sw_buf was = {0};
    struct sw_buf is = {0};
    struct sw_buf text = {0};

    put_range(old, &was);
    put_range(now, &is);
    put_pair(&text, "名称", old->label, now->label);
    put_pair(&text, "允许的范围", sw_buf_view(&was), sw_buf_view(&is));
    if (text.n > 0)
        sw_buf_printf(line(c), "%.*s（%.*s）%.*s\n", SW_STR_ARG(now->label), SW_STR_ARG(now->name),
                      SW_STR_ARG(sw_buf_view(&text)));
    sw_buf_free(&was);
    sw_buf_free(&is);
    sw_buf_free(&text);
}

static void compare_param(struct changes *c, const struct sw_param *old, const struct sw_param *now)
{
    for (size_t i = 0; now != NULL && i < now->n; i++)
        compare_value(c, old, now, now->value[i].from);
    for (size_t i = 0; old != NULL && i < old->n; i++) {
        if (value_from(now, old->value[i].from) == NULL)
            compare_value(c, old, now, old->value[i].from);
    }
    if (old != NULL && now != NULL)
        compare_rest(c, old, now);
}

static void compare_params(struct changes *c)
{
    c->title = "数字";
    for (size_t i = 0; i < c->now->n_params; i++) {
        int64_t same = sw_param_find(c->old, c->now->param[i].name);

        compare_param(c, same < 0 ? NULL : &c->old->param[same], &c->now->param[i]);
    }
    for (size_t i = 0; i < c->old->n_params; i++) {
        if (sw_param_find(c->now, c->old->param[i].name) < 0)
            compare_param(c, &c->old->param[i], NULL);
    }
}

/* ---- rules -------------------------------------------------------------------------------- */

/* Returns the description of a rule, which is kept in `text`. */
static struct sw_str read_rule(const struct sw_ruleset *rs, size_t rule, struct sw_buf *text)
{
    sw_rule_describe(rs, rule, text);
    return sw_buf_view(text);
}

/* Checks whether a rule's key is compared as text. The workbench can override `enabled`. */
static bool is_compared(struct sw_str key)
{
    return !sw_str_is(key, "tests") && !sw_str_is(key, "enabled");
}

/* Prints how a rule differs between the old and the new ruleset, given its index in each: the YAML
 * keys that changed, and the lines of its Chinese description that changed. The keys are needed
 * because a text or expression can change without changing the description. */
static void compare_rule(struct changes *c, uint32_t old, uint32_t now)
{
    const struct sw_yaml *was = c->old->rule[old].source;
    const struct sw_yaml *is = c->now->rule[now].source;
    struct sw_buf text[2] = {{0}};
    struct sw_buf keys = {0};
    struct sw_str words[2];

    for (const struct sw_yaml *y = is->first; y != NULL; y = y->next) {
        if (is_compared(y->key) && !is_same(counterpart(y, was, false), y))
            sw_buf_printf(&keys, "%s%.*s", keys.n > 0 ? "、" : "", SW_STR_ARG(y->key));
    }
    for (const struct sw_yaml *y = was->first; y != NULL; y = y->next) {
        if (is_compared(y->key) && counterpart(y, is, false) == NULL)
            sw_buf_printf(&keys, "%s%.*s", keys.n > 0 ? "、" : "", SW_STR_ARG(y->key));
    }
    if (c->old->rule[old].enabled != c->now->rule[now].enabled)
        sw_buf_printf(&keys, "%s%s", keys.n > 0 ? "、" : "",
                      c->old->rule[old].is_tuned || c->now->rule[now].is_tuned ? "工作台"
                                                                               : "enabled");
    if (keys.n > 0) {
        sw_buf_printf(line(c), "修改【%.*s】（%.*s；%s）\n", SW_STR_ARG(c->now->rule[now].label),
                      SW_STR_ARG(c->now->rule[now].name), keys.p);
        words[0] = read_rule(c->old, old, &text[0]);
        words[1] = read_rule(c->now, now, &text[1]);
        list_rule(c, &c->now->rule[now], words[0], words[1]);
        put_lines(c, "  原来  ", words[0], words[1]);
        put_lines(c, "  现在  ", words[1], words[0]);
        if (!is_same(sw_yaml_get(was, "message"), sw_yaml_get(is, "message")))
            put_change(c, SW_STR("  说明"), sw_yaml_get(was, "message"),
                       sw_yaml_get(is, "message"));
    }
    sw_buf_free(&keys);
    sw_buf_free(&text[0]);
    sw_buf_free(&text[1]);
}

static void put_rule(struct changes *c, const char *before, const struct sw_ruleset *rs,
                     uint32_t rule)
{
    struct sw_buf text = {0};
    struct sw_str rest = read_rule(rs, rule, &text);
    struct sw_str one;

    list_rule(c, &rs->rule[rule], rs == c->old ? rest : SW_STR(""),
              rs == c->old ? SW_STR("") : rest);
    while (rest.n > 0 && sw_str_split(&rest, '\n', &one)) {
        sw_buf_printf(line(c), "%s%.*s\n", before, SW_STR_ARG(one));
        before = "";
    }
    sw_buf_free(&text);
}

static void compare_rules(struct changes *c)
{
    uint32_t last = 0;
    bool reordered = false;

    c->title = "规则";
    for (uint32_t i = 0; i < c->now->n_rules; i++) {
        uint32_t same = sw_rule_find(c->old, c->now->rule[i].name);

        if (same == SW_NONE) {
            put_rule(c, "新增", c->now, i);
            continue;
        }
        compare_rule(c, same, i);
        reordered = reordered || same < last;
        last = same;
    }
    for (uint32_t i = 0; i < c->old->n_rules; i++) {
        if (sw_rule_find(c->now, c->old->rule[i].name) == SW_NONE)
            put_rule(c, "取消", c->old, i);
    }
    if (reordered)
        sw_buf_cstr(line(c), "规则的先后次序变了（原因照这个次序写）\n");
}

/* ---- all other files ---------------------------------------------------------------------- */

static const struct sw_yaml *tree_of(const struct sw_ruleset *rs, struct sw_str file)
{
    const struct sw_bundle_file *f = sw_rule_file(rs, file);
    const size_t system = sw_system_file_named(sw_base_name(file));

    if (system < SYSTEM_FILES && !sw_is_layout_file(file))
        return rs->system[system].in_force;
    if (f != NULL && sw_str_is(file, SW_TUNED))
        return sw_yaml_get(f->root, "settings");
    return f == NULL ? NULL : f->root;
}

/* Returns true for a top-level key of `file` that the generic comparison of YAML trees must skip,
 * because it is compared separately or concerns only tests. */
static bool is_skipped(struct sw_str file, struct sw_str key)
{
    static const char *const keys[] = {"rules", "params", "tests", "test_params"};
    bool is = sw_str_is(file, SW_TUNED) && sw_section_is_pulled(key);

    for (size_t i = 0; i < SW_COUNTOF(keys); i++)
        is = is || (!sw_bundle_special(file) && sw_str_is(key, keys[i]));
    return is;
}

static void compare_file(struct changes *c, struct sw_str file)
{
    const struct sw_yaml *old = tree_of(c->old, file);
    const struct sw_yaml *now = tree_of(c->now, file);
    struct sw_buf path = {0};

    for (int from_old = 0; from_old < 2; from_old++) {
        const struct sw_yaml *tree = from_old ? old : now;

        for (const struct sw_yaml *y = tree == NULL ? NULL : tree->first; y != NULL; y = y->next) {
            const struct sw_yaml *other = counterpart(y, from_old ? now : old, false);

            if (is_skipped(file, y->key) || (from_old && other != NULL))
                continue;
            sw_buf_clear(&path);
            sw_buf_printf(&path, "%.*s %.*s", SW_STR_ARG(file), SW_STR_ARG(y->key));
            compare_trees(c, sw_buf_view(&path), from_old ? y : other, from_old ? NULL : y);
        }
    }
    sw_buf_free(&path);
}

/* Prints how the workflow's conditions read before and after. */
static void compare_conditions(struct changes *c)
{
    struct sw_buf was = {0}, is = {0};

    sw_conditions_describe(c->old, &was);
    sw_conditions_describe(c->now, &is);
    put_lines(c, "办理条件 原来  ", sw_buf_view(&was), sw_buf_view(&is));
    put_lines(c, "办理条件 现在  ", sw_buf_view(&is), sw_buf_view(&was));
    sw_buf_free(&was);
    sw_buf_free(&is);
}

static void compare_files(struct changes *c)
{
    const struct sw_bundle *old = c->old->bundle;
    const struct sw_bundle *now = c->now->bundle;

    c->title = "短信、责任人、时限、个案办理和其他设置";
    for (size_t i = 0; i < now->n; i++)
        compare_file(c, now->file[i].name);
    for (size_t i = 0; i < old->n; i++) {
        if (sw_rule_file(c->now, old->file[i].name) == NULL)
            compare_file(c, old->file[i].name);
    }
    for (size_t i = 0; i < SYSTEM_FILES; i++) { /* local.yaml can stand in for a missing file */
        const struct sw_str name = sw_arena_printf(&c->arena, "%s.yaml", sw_system_keys[i]->name);

        if (sw_rule_file(c->old, name) == NULL && sw_rule_file(c->now, name) == NULL)
            compare_file(c, name);
    }
    if (c->title == NULL) /* a change of parameters alone has been listed already */
        compare_conditions(c);
}

static void compare(struct changes *c)
{
    compare_params(c);
    compare_rules(c);
    compare_files(c);
    sw_arena_free(&c->arena);
}

bool sw_ruleset_compare(const struct sw_ruleset *old, const struct sw_ruleset *now,
                        struct sw_buf *out)
{
    struct changes c = {.old = old, .now = now, .out = out};

    compare(&c);
    sw_buf_free(&c.list.json);
    return c.differs;
}

struct sw_str sw_ruleset_changes(const struct sw_ruleset *old, const struct sw_ruleset *now,
                                 struct sw_arena *arena)
{
    struct sw_buf prose = {0};
    struct changes c = {.old = old, .now = now, .out = &prose};

    compare(&c);
    sw_buf_free(&prose);
    return sw_field_changes_finish(&c.list, arena);
}
