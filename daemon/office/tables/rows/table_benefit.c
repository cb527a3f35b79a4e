/* table_benefit.c - decides whether a row of a list of benefits says that its person receives one.
 *
 * Offices keep former recipients and applicants on their lists, and a village lists everybody. A
 * row therefore counts only if its status, amount and kind do not speak against it. */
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

static enum table_clue clue_of(const struct table_sheet *t, struct sw_str title)
{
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
    return status == TABLE_BENEFIT ? benefit_by_clues(t) : status;
}
