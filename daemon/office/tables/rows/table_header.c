/* table_header.c - finds a sheet's header, so that the user need not specify the number of title
 * lines. The header is the first row that has every required column of a layout. */
#include "base/text/i18n.h"
#include "base/text/utf8.h"
#include "core/model/events/imported.h"
#include "office/tables/refused.h"
#include "office/tables/table_internal.h"

/* ---- titles ------------------------------------------------------------------------------- */

/* Removes a column's number, such as "3.", "3、" or "(3)", from the start of a title. */
static void drop_number(struct sw_str *title)
{
    struct sw_str rest = *title;
    size_t digits = 0;

    sw_str_drop_front(&rest, "(");
    while (digits < rest.n && rest.p[digits] >= '0' && rest.p[digits] <= '9')
        digits++;
    rest = sw_str_sub(rest, digits, rest.n);
    if (digits > 0 && (sw_str_drop_front(&rest, ".") || sw_str_drop_front(&rest, "、") ||
                       sw_str_drop_front(&rest, ")")))
        *title = rest;
}

/* Removes brackets from the end of a title if they only say how to fill in the column. Others may
 * change whose number it is, or its unit: 身份证号(监护人), 收入(人均), 金额(万元,必填). */
static void drop_instruction(struct sw_str *title)
{
    static const char *const instructions[] = {
        "(*必填*)", "(选填*)",   "(可不填)", "(*选择*)", "(*格式*)", "(yyyy*)",
        "(年*月*)", "(如*)",     "(例*)",    "(*位)",    "(*级)",    "(是/否)",
        "(*/*/*)",  "(*、*、*)", "(人)",     "(户)",     "(间)"};
    const char *start = title->n == 0 ? NULL : memrchr(title->p, '(', title->n);
    struct sw_str note;

    if (start == NULL)
        return;
    note = sw_str_sub(*title, (size_t)(start - title->p), title->n);
    if (sw_str_has(note, "元") || sw_str_has(note, "万"))
        return;
    for (size_t i = 0; i < SW_COUNTOF(instructions); i++) {
        if (sw_layout_matches(sw_str(instructions[i]), note))
            title->n = (size_t)(start - title->p);
    }
}

struct sw_str table_bare_title(struct sw_str title)
{
    static const char *const marks[] = {"*", "(*)", "★", "☆", "▲", "※", ":"};

    for (size_t before = 0; before != title.n;) {
        before = title.n;
        for (size_t i = 0; i < SW_COUNTOF(marks); i++) {
            sw_str_drop_front(&title, marks[i]);
            sw_str_drop_end(&title, marks[i]);
        }
        drop_number(&title);
        drop_instruction(&title);
    }
    return title;
}

static size_t width_of(const struct table_row *rows, size_t from, size_t to)
{
    return rows[from].n > rows[to - 1].n ? rows[from].n : rows[to - 1].n;
}

/* Returns the title of column `i` in the header rows[from] to rows[to - 1]. In a header of two
 * lines it is such as 医疗费用/总额 (medical costs/total). Call it for the columns from left to
 * right: a merged cell in the upper line leaves the cells to its right empty, so *upper carries it
 * along. */
static struct sw_str title_of(struct sw_arena *arena, const struct table_row *rows, size_t from,
                              size_t to, size_t i, struct sw_str *upper)
{
    struct sw_str above = table_at(&rows[from], i);
    struct sw_str lower = table_at(&rows[to - 1], i);

    if (above.n > 0)
        *upper = above;
    if (lower.n == 0 || sw_str_eq(above, lower))
        return above;
    return sw_arena_printf(arena, "%.*s/%.*s", SW_STR_ARG(*upper), SW_STR_ARG(lower));
}

/* Returns the part of a title that comes from the lower line of a header, or an empty string. */
static struct sw_str lower_title(const struct sw_layout *l, struct sw_str title)
{
    struct sw_str upper;

    if (l->header_rows != 2 || title.n == 0 || memchr(title.p, '/', title.n) == NULL)
        return SW_STR("");
    sw_str_split(&title, '/', &upper);
    return title;
}

/* Checks whether two titles differ only in the word for "date" at their end. */
static bool name_same_date(struct sw_str a, struct sw_str b)
{
    return (sw_str_drop_end(&a, "日期") || sw_str_drop_end(&a, "时间")) &&
           (sw_str_drop_end(&b, "日期") || sw_str_drop_end(&b, "时间")) && sw_str_eq(a, b);
}

/* Scores how well a normalised title matches the layout column `c`; 0 means no match. An exact
 * match beats one that ignores the unit of money or the word for "date", and an earlier spelling in
 * the layout beats a later. Decoration only breaks a tie; `name` is the title without it, and
 * `full` with it. */
static size_t rank_of(const struct sw_layout_column *c, struct sw_str name, struct sw_str full)
{
    enum { SPELLINGS = 64 };
    bool is_money = c->field != NULL && c->field->type == SW_FMONEY;
    size_t best = 0;

    for (size_t i = 0; i < c->n_headers && full.n > 0; i++) {
        const bool is_exact = sw_str_eq(c->header[i], full);

        if (is_exact || sw_str_eq(c->bare[i], name))
            return 2 * (2 * SPELLINGS - i) + is_exact;
        /* Stripping a unit is slow, so compare the first character beforehand. */
        if (is_money && best == 0 && sw_str_starts(name, sw_utf8_prefix(c->bare[i], 1)) &&
            sw_str_eq(table_without_unit(c->bare[i]), table_without_unit(name)))
            best = SPELLINGS - i;
        if (best == 0 && name_same_date(c->bare[i], name))
            best = SPELLINGS - i;
    }
    return best;
}

/* ---- searching for the header ------------------------------------------------------------- */

/* Checks whether a required column is missing, and all its alternatives too. */
static bool is_lacking(const struct table_match *m, size_t column)
{
    if (!m->layout->column[column].required)
        return false;
    do {
        if (table_is_complete(m->layout, m->cell, column))
            return false;
        column = m->layout->column[column].alternative;
    } while (column != 0);
    return true;
}

static bool is_read(const struct table_match *m, size_t cell, size_t n_columns)
{
    for (size_t c = 0; c < n_columns; c++) {
        if (m->cell[c] == cell)
            return true;
    }
    return false;
}

/* Checks whether a title names a phone without saying whose it is. */
static bool is_anybodys_phone(struct sw_str title)
{
    return sw_str_starts(title, SW_STR("联系")) || sw_str_starts(title, SW_STR("电话")) ||
           sw_str_starts(title, SW_STR("手机"));
}

/* Checks whether a title is about a cadre. In a register, a phone after it may be that cadre's. */
static bool names_cadre(struct sw_str title)
{
    static const char *const words[] = {"责任人", "帮扶人", "联系人", "负责人", "填报人",
                                        "干部",   "书记",   "队长",   "队员",   "网格员"};

    for (size_t i = 0; i < SW_COUNTOF(words); i++) {
        if (sw_str_has(title, words[i]))
            return true;
    }
    return false;
}

/* Checks whether a title makes its household a cadre's attribute, as 结对户编号 does. */
static bool is_paired(struct sw_str title)
{
    return sw_str_has(title, "结对") || sw_str_has(title, "帮扶户") ||
           sw_str_is(title, "households");
}

/* Returns the lowest title of column `cell`. */
static struct sw_str last_title(const struct table_sheet *t, const struct table_match *m,
                                size_t cell)
{
    const struct sw_str lower = table_at(&t->bare[m->to - 1], cell);

    return lower.n > 0 ? lower : table_at(&t->bare[m->from], cell);
}

/* Checks whether the phone in column `cell` is the only one of a table whose rows are about staff:
 * it has their roles, or names households only as paired with them. After the name of a household's
 * head, it takes both. */
static bool is_staffs_phone(const struct table_sheet *t, const struct table_match *m, size_t cell)
{
    const size_t *column = m->layout->staff_column;
    const bool has_roles =
        column[SW_STAFF_ROLE] != SIZE_MAX && m->cell[column[SW_STAFF_ROLE]] != SIZE_MAX;
    bool are_paired = true, follows_head = false;

    for (size_t i = 0; i < width_of(t->bare, m->from, m->to); i++) {
        if (i != cell && is_anybodys_phone(last_title(t, m, i)))
            return false;
    }
    for (size_t i = SW_STAFF_HOUSEHOLD; i < SW_STAFF_COLUMNS; i++) {
        const size_t family = column[i] == SIZE_MAX ? SIZE_MAX : m->cell[column[i]];

        are_paired &= family == SIZE_MAX || is_paired(last_title(t, m, family));
        follows_head |= i != SW_STAFF_HOUSEHOLD && family < cell;
    }
    return follows_head ? has_roles && are_paired : has_roles || are_paired;
}

/* Checks whether the phone in column `cell` of a staff list may be the family's. A family must
 * never receive a cadre's alerts or login codes. A title such as 联系电话 (contact phone) does not
 * say whose phone it is. Unless the rows are about staff, the phone counts as the cadre's only if
 * its column follows the cadre's name, with no household column in between. */
static bool may_be_familys(const struct table_sheet *t, const struct table_match *m, size_t cell,
                           struct sw_str title)
{
    const size_t *column = m->layout->staff_column;
    size_t name = m->cell[column[SW_STAFF_NAME]];

    if (!is_anybodys_phone(title) || is_staffs_phone(t, m, cell))
        return false;
    for (size_t i = SW_STAFF_HOUSEHOLD; i < SW_STAFF_COLUMNS; i++) {
        size_t family = column[i] == SIZE_MAX ? SIZE_MAX : m->cell[column[i]];

        if (family != SIZE_MAX && (cell < name || (name < family && family < cell)))
            return true;
    }
    return false;
}

/* Finds the best title for each of the layout's columns. If `phone` is not SIZE_MAX, finds only the
 * title for that column, a staff list's phone, whose choice depends on the positions of the other
 * columns. */
static void find_titles(struct table_sheet *t, struct table_match *m, size_t phone,
                        bool twice[SW_LAYOUT_COLUMNS])
{
    const struct sw_layout *l = m->layout;
    size_t from = phone == SIZE_MAX ? 0 : phone;
    size_t to = phone == SIZE_MAX ? l->n_columns : phone + 1;
    size_t best[SW_LAYOUT_COLUMNS] = {0};
    struct sw_str upper = SW_STR(""), full_upper = SW_STR("");
    bool follows_cadre = false;

    sw_arena_reset(&t->row_arena);
    for (size_t c = from; c < to; c++) {
        m->cell[c] = SIZE_MAX;
        twice[c] = false;
    }
    for (size_t i = 0; i < width_of(t->plain, m->from, m->to); i++) {
        struct sw_str name = title_of(&t->row_arena, t->bare, m->from, m->to, i, &upper);
        struct sw_str full = title_of(&t->row_arena, t->plain, m->from, m->to, i, &full_upper);
        struct sw_str lower = lower_title(l, name);

        if (phone != SIZE_MAX && may_be_familys(t, m, i, lower.n > 0 ? lower : name))
            continue;
        follows_cadre |= l->kind == SW_LAYOUT_RESIDENTS && names_cadre(name);
        if (follows_cadre && is_anybodys_phone(lower.n > 0 ? lower : name))
            continue;
        for (size_t c = from; c < to && full.n > 0; c++) {
            size_t whole = rank_of(&l->column[c], name, full);
            size_t rank =
                whole > 0 ? 2 * whole + 1 : 2 * rank_of(&l->column[c], lower, lower_title(l, full));

            if (rank == 0 || rank < best[c])
                continue;
            twice[c] = rank == best[c];
            best[c] = rank;
            m->cell[c] = i;
        }
    }
}

static bool is_ignored(const struct sw_layout *l, struct sw_str name)
{
    struct sw_str lower = lower_title(l, name);

    for (size_t i = 0; i < l->n_ignore; i++) {
        if (sw_layout_matches(l->ignore[i], name) || sw_str_eq(l->ignore[i], lower))
            return true;
    }
    return name.n == 0 || table_is_own_title(name) || sw_str_is(name, SW_EXPORTED_TITLE);
}

/* Checks whether any list of villagers may have a column with this bare title. */
static bool is_common(struct sw_str title)
{
    static const char *const titles[] = {
        "序号",   "编号",     "备注",     "状态",    "类别",  "类型",      "金额",  "日期",
        "时间",   "登记日期", "登记时间", "统计*",   "填*",   "*姓名",     "性别",  "年龄",
        "民族",   "出生*",    "*身份*",   "证件号*", "户*",   "*户主关系", "家庭*", "人口",
        "人口数", "人数",     "*收入",    "*电话",   "手机*", "*地址",     "*住址", "县*",
        "*乡镇",  "乡*",      "*村",      "组",      "残疾*", "健康状况",  "低保"};

    for (size_t i = 0; i < SW_COUNTOF(titles); i++) {
        if (sw_layout_matches(sw_str(titles[i]), title))
            return true;
    }
    return false;
}

/* Checks whether a layout's column can show what kind of table it is in. Unless the layout names
 * such titles, that is a required value or the column of a cadre's duty. For bad news it may be the
 * date or key too, but those must not get a foreign table taken for good news. */
static bool can_set_apart(const struct sw_layout *l, size_t column)
{
    const struct sw_layout_column *c = &l->column[column];

    if (l->marker_column != SIZE_MAX)
        return column == l->marker_column;
    if (c->field != NULL)
        return !c->field->optional;
    return c->required && column != l->subject_column &&
           (l->kind == SW_LAYOUT_STAFF ? column != l->staff_column[SW_STAFF_NAME]
                                       : l->stream->is_bad_news);
}

/* Finds out what the titles of a match say about the kind of the table. */
static void weigh_titles(const struct table_sheet *t, struct table_match *m)
{
    const struct sw_layout *l = m->layout;
    bool lists_people = false;

    for (size_t i = 0; m->fits > 0 && i < width_of(t->bare, m->from, m->to); i++) {
        const struct sw_str lower = table_at(&t->bare[m->to - 1], i);
        const struct sw_str title = lower.n > 0 ? lower : table_at(&t->bare[m->from], i);

        lists_people |= sw_str_has(title, "身份证") || sw_str_has(title, "证件号");
        if (!is_read(m, i, l->n_columns) || is_common(title))
            continue;
        m->uncommon++;
        for (size_t c = 0; c < l->n_columns; c++)
            m->is_set_apart |= m->cell[c] == i && can_set_apart(l, c);
    }
    m->is_set_apart &= !(lists_people && l->subject == SW_BY_AREA);
}

/* Checks whether a bare title speaks of a loss, a payment, a dated event or a family's members. */
static bool has_distinctive_word(const struct sw_layout *l, struct sw_str title)
{
    static const char *const words[] = {
        "金额", "元",   "费",   "补助", "补贴", "救助",   "资助", "发放",    "待遇", "保障",
        "低保", "特困", "五保", "养老", "损",   "灾",     "倒",   "危房",    "住院", "病",
        "贷",   "失业", "死亡", "关系", "成员", "amount", "loss", "relation"};
    bool has = !is_common(title) && (sw_str_has(title, "日期") || sw_str_has(title, "时间"));

    for (size_t i = 0; i < SW_COUNTOF(words); i++)
        has |= sw_str_has(title, words[i]);
    for (size_t i = 0; i < l->n_watch; i++)
        has |= sw_str_has(title, l->watch[i].p);
    return has;
}

/* Checks whether a bare title sets one of the departments' tables apart. */
static bool is_of_department(const struct sw_layouts *all, struct sw_str title)
{
    for (size_t i = 0; i < all->n && !is_common(title); i++) {
        const struct sw_layout *l = all->layout[i];

        for (size_t c = 0; l->kind == SW_LAYOUT_EVENTS && c < l->n_columns; c++) {
            if (can_set_apart(l, c) && rank_of(&l->column[c], title, title) > 0)
                return true;
        }
    }
    return false;
}

bool table_says_more(const struct table_sheet *t, const struct table_match *m)
{
    const struct sw_layout *l = m->layout;

    for (size_t i = 0; i < width_of(t->bare, m->from, m->to); i++) {
        const struct sw_str title = last_title(t, m, i);

        if (!is_read(m, i, l->n_columns) && !is_ignored(l, title) &&
            (has_distinctive_word(l, title) || is_of_department(t->file->request.layouts, title)))
            return true;
    }
    return false;
}

/* Locates the layout's columns in the header that *m names, and counts how well they match. */
static void place_columns(struct table_sheet *t, struct table_match *m)
{
    const struct sw_layout *l = m->layout;
    const size_t phone = l->staff_column[SW_STAFF_PHONE];
    bool twice[SW_LAYOUT_COLUMNS] = {false};

    find_titles(t, m, SIZE_MAX, twice);
    /* A layout with only one title for the phone was written for this very table. */
    if (l->kind == SW_LAYOUT_STAFF && (l->column[phone].n_headers > 1 || twice[phone])) {
        const size_t any = m->cell[phone];

        find_titles(t, m, phone, twice);
        m->familys_phone = any != SIZE_MAX && m->cell[phone] == SIZE_MAX ? any + 1 : 0;
    }
    for (size_t c = 0; c < l->n_columns; c++) {
        /* A detail with two possible columns is read from neither, and both are listed as unread.
         */
        if (twice[c] && table_is_detail(l, c))
            m->cell[c] = c == l->marker_column ? m->cell[c] : SIZE_MAX;
        else if (twice[c])
            m->twice = c + 1;
        m->fits += m->cell[c] != SIZE_MAX && !is_read(m, m->cell[c], c);
    }
    for (size_t c = 0; c < l->n_columns; c++)
        m->lacks += is_lacking(m, c);
}

void table_find_header(struct table_sheet *t, const struct sw_layout *l, struct table_match *best)
{
    *best = (struct table_match){.layout = l, .to = 1, .lacks = SW_LAYOUT_COLUMNS};
    for (size_t from = 0; from < t->n_top && best->lacks > 0; from++) {
        /* A table of refused rows has the two lines of a header joined into one. */
        bool is_joined = false;
        struct table_match m = {.layout = l, .from = from};

        for (size_t i = 0; i < t->plain[from].n; i++)
            is_joined |= table_is_own_title(t->plain[from].field[i]);
        m.to = from + (is_joined ? 1 : (size_t)l->header_rows);
        if (m.to > t->n_top || t->top[from].fault != NULL || t->top[m.to - 1].fault != NULL)
            continue;
        place_columns(t, &m);
        if (m.lacks == 0 || m.fits > best->fits)
            *best = m;
    }
    weigh_titles(t, best);
}

/* Appends the column's name to a list in an error message. If the message is in English, adds the
 * column's first English title in parentheses. */
static void put_column_name(const struct sw_layout_column *column, struct sw_buf *out)
{
    sw_buf_printf(out, "%s%.*s", out->n == 0 ? "" : _(", "), SW_STR_ARG(column->label));
    for (size_t i = 1; i < column->n_headers && !sw_speaks_chinese(); i++) {
        const struct sw_str title = column->header[i];

        if (title.n > 0 && title.p[0] >= 'a' && title.p[0] <= 'z') {
            sw_buf_printf(out, " (%.*s)", SW_STR_ARG(title));
            return;
        }
    }
}

void table_put_missing(const struct table_match *m, struct sw_buf *out)
{
    const struct sw_layout *l = m->layout;

    for (size_t c = 0; c < l->n_columns; c++) {
        for (size_t i = c; is_lacking(m, c) && i <= c + l->column[c].n_terms; i++) {
            if (m->cell[i] == SIZE_MAX)
                put_column_name(&l->column[i], out);
        }
    }
}

/* ---- taking the header -------------------------------------------------------------------- */

bool table_is_own_title(struct sw_str title)
{
    return sw_str_is(title, SW_LINE_TITLE) || sw_str_is(title, SW_REASON_TITLE) ||
           sw_str_is(title, SW_KEY_TITLE);
}

void table_read_titles(struct table_sheet *t)
{
    size_t n = width_of(t->top, t->head_from, t->head_to);
    struct sw_str upper = SW_STR("");

    t->title = SW_ARENA_ARRAY(&t->head_arena, struct sw_str, n + 1);
    t->key_cell = t->exported_cell = SIZE_MAX;
    for (size_t i = 0; i < n; i++) {
        t->title[i] = title_of(&t->head_arena, t->top, t->head_from, t->head_to, i, &upper);
        t->is_rest |= table_is_own_title(t->title[i]);
        if (t->title[i].n > 0)
            t->width = i + 1;
        if (sw_str_is(t->title[i], SW_KEY_TITLE))
            t->key_cell = i;
        if (sw_str_is(t->title[i], SW_EXPORTED_TITLE))
            t->exported_cell = i;
    }
}

/* Returns the position of the first column with one of these titles, each between blanks, or
 * SIZE_MAX. */
static size_t find_column(struct table_sheet *t, const char *titles)
{
    for (size_t i = 0; i < t->width; i++) {
        struct sw_str name = table_bare_title(sw_layout_normalise(&t->row_arena, t->title[i]));
        struct sw_str lower = lower_title(t->layout, name);

        if (strstr(titles,
                   sw_arena_printf(&t->row_arena, " %.*s ", SW_STR_ARG(lower.n > 0 ? lower : name))
                       .p) != NULL)
            return i;
    }
    return SIZE_MAX;
}

/* Finds the columns that describe a row's person by their usual titles, so that a clerk's own
 * layout has them too. The head's name is taken if there is no other, or if the number is the
 * head's. */
static void find_person(struct table_sheet *t)
{
    const struct sw_layout *l = t->layout;
    size_t head;

    t->person.name = t->person.township = t->person.village = SIZE_MAX;
    if (l->kind != SW_LAYOUT_EVENTS || l->subject != SW_BY_IDNO ||
        l->who_column[SW_WHO_NAME] != SIZE_MAX)
        return;
    head = find_column(t, " 户主姓名 ");
    t->person.name = find_column(t, " 姓名 人员姓名 学生姓名 患者姓名 参保人 参保人姓名 psn_name ");
    if (t->person.name == SIZE_MAX ||
        (head != SIZE_MAX && find_column(t, " 户主身份证号 ") == t->cell[l->subject_column]))
        t->person.name = head;
    t->person.township = find_column(t, " 乡镇 乡 乡(镇) 乡镇(街道) 所在乡镇 所属乡镇 ");
    t->person.village = find_column(t, " 村 行政村 村名 村(社区) 所在村 所属村 户籍村 ");
}

enum sw_code table_take_header(struct table_sheet *t, const struct table_match *m,
                               struct sw_err *err)
{
    const struct sw_layout *l = m->layout;
    struct sw_buf unused = {0};

    if (m->twice > 0)
        return sw_fail(err, SW_EINVALID, _("two columns of line %u are called %.*s"),
                       t->top[m->to - 1].line, SW_STR_ARG(l->column[m->twice - 1].label));
    t->layout = l;
    t->head_from = m->from;
    t->head_to = m->to;
    memcpy(t->cell, m->cell, sizeof(t->cell));
    table_read_titles(t);
    find_person(t);
    for (size_t i = 0; i < t->width; i++) {
        struct sw_str name = sw_layout_normalise(&t->row_arena, t->title[i]);

        if (!is_read(m, i, l->n_columns) && !is_ignored(l, name) &&
            !is_ignored(l, table_bare_title(name)) && i != t->person.name &&
            i != t->person.township && i != t->person.village)
            sw_buf_printf(&unused, "%s%.*s", unused.n == 0 ? "" : _(", "), SW_STR_ARG(name));
    }
    t->unused = sw_buf_move(&unused, &t->head_arena);
    return SW_OK;
}
