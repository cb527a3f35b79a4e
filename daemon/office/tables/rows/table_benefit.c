/* table_benefit.c - decides whether a row of a list of benefits says that its person receives one.
 *
 * Offices keep former recipients and applicants on their lists, and a village lists everybody. A
 * row therefore counts only if its status, amount and kind do not speak against it, nor its
 * table's caption, nor a column such as 取消日期. */
#include "base/text/i18n.h"
#include "base/text/utf8.h"
#include "office/tables/table_internal.h"

/* Checks whether a normalised text matches one of the patterns, which are separated by spaces. */
static bool matches(const char *patterns, struct sw_str text)
{
    struct sw_str rest = sw_str(patterns);
    struct sw_str pattern;

    while (rest.n > 0 && sw_str_split(&rest, ' ', &pattern)) {
        if (sw_layout_matches(pattern, text))
            return true;
    }
    return false;
}

#define WORDS_OF_STOP "*停* *退出* *退保* *清退* 已退 *终止* *注销* *死亡* *去世* *取消*"
#define WORDS_OF_NO   "无 否 × n 0 false 没有 非* 未* 不享* 不是 不符* 不予*"

/* ---- captions ----------------------------------------------------------------------------- */

/* Returns the position of a word of `ended:` in a normalised text, or SIZE_MAX. The words of all
 * layouts count, since a sheet is split before it has one. */
static size_t find_ended(const struct table_sheet *t, struct sw_str text)
{
    static const char *const usual[] = {"取消", "停发", "停保", "停止", "暂停", "退出",
                                        "退保", "清退", "注销", "终止", "减员", "死亡"};
    const struct sw_layouts *all = t->file->request.layouts;
    const char *at = NULL;
    size_t n = 0;

    for (size_t i = 0; all != NULL && text.n > 0 && i < all->n; i++) {
        const struct sw_layout *l = all->layout[i];

        for (size_t k = 0; k < l->n_ended && at == NULL; k++, n++)
            at = memmem(text.p, text.n, l->ended[k].p, l->ended[k].n);
    }
    for (size_t i = 0; n == 0 && text.n > 0 && i < SW_COUNTOF(usual) && at == NULL; i++)
        at = memmem(text.p, text.n, usual[i], strlen(usual[i]));
    return at == NULL ? SIZE_MAX : (size_t)(at - text.p);
}

static enum table_roll roll_of(struct table_sheet *t, struct sw_str name)
{
    const struct sw_str plain = sw_layout_normalise(&t->row_arena, name);
    const size_t at = find_ended(t, plain);
    const bool has_present = matches("*新增* *在保* *在册* *纳入* *续保* *恢复*", plain);
    struct sw_str before;

    if (at == SIZE_MAX)
        return has_present ? TABLE_ROLL_PRESENT : TABLE_ROLL_UNSTATED;
    before = sw_str_sub(plain, 0, at);
    if (matches("*不含* *不包括* *剔除* *扣除* *未", before))
        return TABLE_ROLL_PRESENT;
    return has_present || matches("*拟* *待* *含* *包括* *及 *和 *与", before) ||
                   matches("*调整* *变动* *增减* *发放*", plain)
               ? TABLE_ROLL_MIXED
               : TABLE_ROLL_FORMER;
}

enum table_roll table_roll_in(struct table_sheet *t, const struct table_row *row)
{
    enum table_roll roll = TABLE_ROLL_UNSTATED;

    for (size_t i = 0; i < row->n; i++) {
        const struct sw_str plain = sw_layout_normalise(&t->row_arena, row->field[i]);
        /* A note or a label says nothing about the whole table. */
        const enum table_roll one = matches("注:* 备注* 说明* *,* *。* *请* *:*人*", plain)
                                        ? TABLE_ROLL_UNSTATED
                                        : roll_of(t, plain);

        roll = one > roll ? one : roll;
    }
    return roll;
}

/* The caption speaks for its table, and only without that the sheet's name, or else the file's. */
static enum table_roll find_roll(struct table_sheet *t)
{
    enum table_roll roll = TABLE_ROLL_UNSTATED;

    for (size_t i = 0; i < t->head_from; i++) {
        const enum table_roll one = table_roll_in(t, &t->top[i]);

        roll = one > roll ? one : roll;
    }
    if (roll == TABLE_ROLL_UNSTATED)
        roll = roll_of(t, t->name);
    if (roll == TABLE_ROLL_UNSTATED && t->file->request.name != NULL)
        roll = roll_of(t, sw_str(t->file->request.name));
    return roll;
}

/* Returns whom the part of the table holds that has the current row. */
static enum table_roll current_roll(const struct table_sheet *t)
{
    return t->part_roll != TABLE_ROLL_UNSTATED ? t->part_roll : t->roll;
}

/* Returns the current row's only text apart from labels and a running number, normalised, or an
 * empty string. */
static struct sw_str only_text(struct table_sheet *t)
{
    struct sw_str text = SW_STR("");

    for (size_t i = 0; i < t->row.n; i++) {
        const struct sw_str cell = sw_cell_clean(t->row.field[i]);

        if (sw_utf8_length(cell) <= 2 && text.n == 0 && roll_of(t, cell) == TABLE_ROLL_UNSTATED)
            continue;
        if (text.n == 0)
            text = sw_layout_normalise(&t->row_arena, cell);
        else if (cell.n > 0 && !sw_str_has(sw_layout_normalise(&t->row_arena, cell), ":"))
            return SW_STR("");
    }
    return text;
}

bool table_take_subtitle(struct table_sheet *t)
{
    const struct sw_str text = t->clue == NULL ? SW_STR("") : only_text(t);
    enum table_roll roll;
    bool names_list;

    if (text.n == 0 || table_is_footer_word(t, text))
        return false;
    roll = roll_of(t, text);
    names_list = matches("*名单* *名册* *人员* *对象* *家庭* *户 *表 *以下* *下列* *如下*", text);
    /* A page's title changes nothing. */
    for (size_t i = 0; i < t->head_from; i++) {
        if (sw_str_eq(text, table_first_cell(&t->plain[i])))
            return false;
    }
    /* A remark such as 张三已死亡, or a list that says nothing, leaves the rows below in doubt. */
    if (!names_list && roll == TABLE_ROLL_FORMER && current_roll(t) != TABLE_ROLL_FORMER)
        roll = TABLE_ROLL_MIXED;
    if (names_list && roll == TABLE_ROLL_UNSTATED && t->part_roll == TABLE_ROLL_FORMER)
        roll = TABLE_ROLL_MIXED;
    if (roll == TABLE_ROLL_UNSTATED ||
        (roll == TABLE_ROLL_PRESENT && !names_list && sw_utf8_length(text) > 4))
        return false;
    t->part_roll = roll;
    return true;
}

/* ---- columns ------------------------------------------------------------------------------ */

/* Checks whether any layout for the sheet's list has this title under `recognised_by:`. A clerk's
 * matching names none itself. */
static bool is_title_of_list(const struct table_sheet *t, struct sw_str title)
{
    const struct sw_layouts *all = t->file->request.layouts;

    for (size_t i = 0; i < all->n; i++) {
        const struct sw_layout *l = all->layout[i];

        if (l->stream != t->layout->stream || l->marker_column == SIZE_MAX)
            continue;
        for (size_t k = 0; k < l->column[l->marker_column].n_headers; k++) {
            if (sw_str_eq(table_without_unit(l->column[l->marker_column].bare[k]), title))
                return true;
        }
    }
    return false;
}

/* Checks whether a title, such as 低保 or 是否享受低保, asks who receives the list's benefit. */
static bool asks_who_receives(const struct sw_layout *l, struct sw_str title)
{
    static const char *const fronts[] = {"是否", "为", "享受", "领取", "农村"};
    static const char *const ends[] = {"情况", "政策", "对象", "人员", "户", "供养"};

    for (size_t i = 0; i < SW_COUNTOF(fronts); i++)
        sw_str_drop_front(&title, fronts[i]);
    for (size_t i = 0; i < SW_COUNTOF(ends); i++)
        sw_str_drop_end(&title, ends[i]);
    return title.n >= strlen("低保") && sw_str_starts(l->stream->label, title);
}

/* Checks whether a title, such as 取消日期 or 低保停发原因, is about the end of this benefit. */
static bool asks_about_end(const struct table_sheet *t, struct sw_str title)
{
    const size_t at = find_ended(t, title);

    return at != SIZE_MAX && matches("*日期 *时间 *月份 *年月 *原因", title) &&
           (at == 0 || matches("待遇 保障 资格", sw_str_sub(title, 0, at)) ||
            sw_str_starts(t->layout->stream->label, sw_str_sub(title, 0, at)));
}

static enum table_clue clue_of(const struct table_sheet *t, struct sw_str title)
{
    if (asks_about_end(t, title))
        return TABLE_CLUE_END;
    if (is_title_of_list(t, title))
        return matches("*金 *金额 *标准 *补贴 *人数", title) ? TABLE_CLUE_AMOUNT : TABLE_CLUE_KIND;
    if (asks_who_receives(t->layout, title))
        return TABLE_CLUE_KIND;
    return matches("金额 月金额 *保障金* *发放金额 *实发金额 *补助金额 *补贴金额 *资助金额 *供养金 "
                   "*供养金额 *赔付金额 *享受金额",
                   title)
               ? TABLE_CLUE_PAYMENT
               : TABLE_CLUE_NONE;
}

void table_find_clues(struct table_sheet *t)
{
    if (!sw_layout_lists_benefit(t->layout))
        return;
    t->roll = find_roll(t);
    t->clue = SW_ARENA_ARRAY(&t->head_arena, enum table_clue, t->width + 1);
    for (size_t i = 0; i < t->width; i++) {
        const struct sw_str lower = table_at(&t->bare[t->head_to - 1], i);

        if (i != t->cell[t->layout->status_column])
            t->clue[i] = clue_of(
                t, table_without_unit(lower.n > 0 ? lower : table_at(&t->bare[t->head_from], i)));
    }
}

/* ---- amounts and kinds -------------------------------------------------------------------- */

/* What the cells of one sort say, from the weakest to the strongest. */
enum answer { NO_COLUMN, BLANK, NO, YES };

static enum answer answer_of(struct table_sheet *t, size_t position)
{
    static const struct sw_field amount = {.type = SW_FMONEY, .label = {"每月金额", 12}};
    const struct sw_str written = table_at(&t->row, position);
    const struct sw_str cell = sw_cell_clean(written);
    struct sw_err why;
    int64_t fen;

    if (sw_cell_is_accounting_zero(written) ||
        matches(WORDS_OF_NO " " WORDS_OF_STOP, sw_layout_normalise(&t->row_arena, cell)))
        return NO;
    if (table_is_blank(t->layout, &t->row_arena, cell))
        return BLANK;
    return table_fen(&amount, cell, 4, &fen, &why) && fen <= 0 ? NO : YES;
}

static enum table_benefit benefit_by_clues(struct table_sheet *t)
{
    enum answer of[TABLE_CLUES] = {NO_COLUMN};
    enum answer all;

    for (size_t i = 0; i < t->width; i++) {
        const enum answer one = t->clue[i] == TABLE_CLUE_NONE ? NO_COLUMN : answer_of(t, i);

        of[t->clue[i]] = one > of[t->clue[i]] ? one : of[t->clue[i]];
    }
    /* Beside a column for this benefit, a payment may be that of another one. */
    all = of[TABLE_CLUE_AMOUNT];
    if (all == NO_COLUMN && of[TABLE_CLUE_PAYMENT] > BLANK && of[TABLE_CLUE_KIND] != NO)
        all = of[TABLE_CLUE_PAYMENT];
    if (all <= BLANK && of[TABLE_CLUE_KIND] > all)
        all = of[TABLE_CLUE_KIND];
    return all == NO ? TABLE_BENEFIT_NONE : all == BLANK ? TABLE_BENEFIT_UNSTATED : TABLE_BENEFIT;
}

/* Returns what the row's columns about an end say. A day in the future is only a term. */
static enum answer answer_about_end(struct table_sheet *t)
{
    const sw_day today = sw_zone_day(t->layout->schema->zone, t->file->request.now);
    enum answer all = NO_COLUMN;

    for (size_t i = 0; i < t->width; i++) {
        const struct sw_str cell = sw_cell_clean(table_at(&t->row, i));
        sw_time of_day;
        sw_day day;

        if (t->clue[i] != TABLE_CLUE_END)
            continue;
        if (table_date(t->layout, cell, &day, &of_day) && day > today)
            return NO;
        if (!table_is_blank(t->layout, &t->row_arena, cell) &&
            !matches("否 0 未停* 未取消 未退* 长期* 至今 正常 在保", cell))
            all = YES;
        else if (all == NO_COLUMN)
            all = BLANK;
    }
    return all;
}

/* Returns what the table says of a row that has no status of its own. */
static enum table_benefit benefit_by_table(struct table_sheet *t)
{
    const enum answer has_ended = answer_about_end(t);

    if (current_roll(t) == TABLE_ROLL_FORMER || has_ended == YES)
        return TABLE_BENEFIT_STOPPED;
    if (current_roll(t) == TABLE_ROLL_MIXED && has_ended == NO_COLUMN &&
        !table_has(t, t->layout->status_column))
        table_refuse(t, SIZE_MAX,
                     _("by its title, this table also has people whose benefit ends; add a column "
                       "状态 that says 在保 or 停发, and import it again"));
    return TABLE_BENEFIT;
}

/* ---- the status --------------------------------------------------------------------------- */

/* Stores in *out what a word of the status column means. Returns false if the word is unknown. */
static bool read_status(struct table_sheet *t, struct sw_str word, enum table_benefit *out)
{
    const struct sw_layout_column *c = &t->layout->column[t->layout->status_column];
    const bool asks_if_stopped =
        matches(WORDS_OF_STOP,
                sw_layout_normalise(&t->row_arena, table_title(t, t->layout->status_column)));

    for (size_t i = 0; i < c->n_words; i++) {
        *out = sw_str_is(c->word[i].item, "true") ? TABLE_BENEFIT : TABLE_BENEFIT_STOPPED;
        if (sw_layout_matches(c->word[i].word, word))
            return true;
    }
    if (matches("是 √ y 1 true", word))
        *out = asks_if_stopped ? TABLE_BENEFIT_STOPPED : TABLE_BENEFIT;
    else if (matches("否 × n 0 false", word))
        *out = asks_if_stopped ? TABLE_BENEFIT : TABLE_BENEFIT_NONE;
    else if (matches(WORDS_OF_STOP " 无效 失效 作废", word) && !matches("未停* 恢复*", word))
        *out = TABLE_BENEFIT_STOPPED;
    else if (matches("未享* 不享* 非*", word))
        *out = TABLE_BENEFIT_NONE;
    else if (matches("待审* 待批* 待核* 审*中 *申请* *公示* 拟* *未通过 *不通过 不符* *拒*", word))
        *out = TABLE_BENEFIT_UNSTATED;
    else if (matches("*正常* 有效 在* 已* 未停* 恢复* 新* 续* 继续* 延续* 保留 *调* *渐退* *通过 "
                     "*发放* 享受* 领取* 保障* *供养* *施工* *工 *验收* 改造*",
                     word))
        *out = TABLE_BENEFIT;
    else
        return false;
    return true;
}

enum table_benefit table_benefit_of(struct table_sheet *t)
{
    const struct sw_layout *l = t->layout;
    enum table_benefit status = TABLE_BENEFIT;
    struct sw_str cell;

    if (t->clue == NULL)
        return TABLE_BENEFIT;
    /* Many lists mark only the exceptions, so a blank status is no objection. */
    cell = table_filled(t, l->status_column);
    if (cell.n > 0 && !read_status(t, sw_layout_normalise(&t->row_arena, cell), &status)) {
        status = TABLE_BENEFIT;
        if (l->is_shipped || l->is_saved)
            table_refuse(t, l->status_column, _("\"%.*s\" is not understood; write 在保 or 停发"),
                         SW_STR_ARG(sw_utf8_prefix(cell, 30)));
    }
    if (cell.n == 0)
        status = benefit_by_table(t);
    else if (status == TABLE_BENEFIT && current_roll(t) == TABLE_ROLL_FORMER)
        table_refuse(t, l->status_column,
                     _("\"%.*s\" contradicts the table's title, by which the benefit has ended"),
                     SW_STR_ARG(sw_utf8_prefix(cell, 30)));
    return status == TABLE_BENEFIT ? benefit_by_clues(t) : status;
}
