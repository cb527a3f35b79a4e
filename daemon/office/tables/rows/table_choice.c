/* table_choice.c - opens a file, and chooses the layout of each sheet by its column titles.
 *
 * A layout is taken if the sheet has its required columns, and either a title or a name sets the
 * table apart. For a list of benefits a title is not enough (table_origin.c). That, a tie or a
 * contradiction is put to a person, with the nearest layouts. */
#include "base/text/i18n.h"
#include "core/model/schema/rights.h"
#include "office/tables/table_internal.h"
#include <shouwang/model/registry.h>
#include <stdlib.h>

enum { RECOGNISED = 16 * SW_LAYOUT_COLUMNS }; /* the lowest score that needs no person's choice */

/* ---- layouts ------------------------------------------------------------------------------ */

static bool is_chosen(const struct sw_table_request *rq, const struct sw_layout *l)
{
    return rq->feed != NULL && sw_str_is(l->name, rq->feed);
}

static bool is_candidate(const struct sw_table_request *rq, const struct sw_layout *l)
{
    if (l->owner.n > 0 && !sw_str_eq(l->owner, rq->sender))
        return is_chosen(rq, l) && !rq->is_subscribed;
    return rq->feed == NULL || sw_str_is(l->name, rq->feed) || sw_str_is(l->feed, rq->feed);
}

/* Checks whether a layout may read a table. In a file with several tables, a chosen layout is only
 * preferred, since the choice may be meant for one of them. A department's name limits them all. */
static bool may_read(const struct table_sheet *t, const struct sw_layout *l)
{
    struct sw_table_request rq = t->file->request;
    bool is_layout = false;

    if (is_candidate(&rq, l))
        return true;
    for (size_t i = 0; t->file->has_several && i < rq.layouts->n; i++)
        is_layout |= is_chosen(&rq, rq.layouts->layout[i]);
    if (!is_layout || sw_schema_feed(rq.schema, sw_str(rq.feed)) != NULL)
        return false;
    rq.feed = NULL;
    return is_candidate(&rq, l);
}

static bool is_named(const struct sw_table_request *rq, const struct sw_layout *l)
{
    return is_chosen(rq, l) || (rq->name != NULL && sw_layout_is_for(l, rq->name));
}

/* Returns how sure it is that the sheet has this layout, or 0 if a person has to say so. Titles
 * outweigh a name, and bad news outweighs whatever else a table holds. A list of villagers is taken
 * for a register only if no other column suggests another kind of table. */
static size_t certainty_of(const struct table_sheet *t, const struct table_match *m)
{
    const struct sw_table_request *rq = &t->file->request;
    const struct sw_layout *l = m->layout;

    if (m->lacks > 0)
        return 0;
    if (m->is_set_apart)
        return (is_chosen(rq, l)                  ? 7U
                : is_named(rq, l) || m->is_chosen ? 5U
                                                  : 3U) +
               l->stream->is_bad_news;
    return is_named(rq, l) || m->is_chosen
               ? 2
               : l->kind == SW_LAYOUT_RESIDENTS && !table_says_more(t, m);
}

/* Returns how near a layout is to a sheet that it does not recognise, or 0 if they share no more
 * than any two tables of people do. */
static size_t nearness_of(const struct table_sheet *t, const struct table_match *m)
{
    const bool is_hinted = is_named(&t->file->request, m->layout) || table_is_hinted(t, m->layout);

    if (m->fits == 0 || !(is_hinted || m->uncommon > 0 || m->fits >= 3 + 2 * m->lacks ||
                          (m->lacks == 0 && 2 * m->fits >= t->top[m->to - 1].n)))
        return 0;
    return 3 * (SW_LAYOUT_COLUMNS - m->lacks) + m->fits + 2 * m->uncommon + 4 * is_hinted;
}

/* Checks whether the i-th of the ranked matches is a layout for captured changes that is no better
 * than another of its event. It is usually made from that one, and must not cause a tie. */
static bool is_redundant(const struct table_match *m, size_t n, size_t i)
{
    for (size_t k = 0; k < n && m[i].layout->messages.envelope != CDC_NONE; k++) {
        if (m[k].layout->stream == m[i].layout->stream && m[k].score >= m[i].score &&
            (k < i || m[k].layout->messages.envelope == CDC_NONE))
            return true;
    }
    return false;
}

size_t table_rank_layouts(struct table_sheet *t, bool is_for_request, struct table_match **out)
{
    const struct sw_table_request *rq = &t->file->request;
    const size_t n_layouts = rq->layouts == NULL ? 0 : rq->layouts->n;
    size_t n = 0;

    *out = SW_ARENA_ARRAY(&t->head_arena, struct table_match, n_layouts + 1);
    for (size_t i = 0; i < n_layouts; i++) {
        struct table_match m;
        size_t at = n;

        if (is_for_request && !may_read(t, rq->layouts->layout[i]))
            continue;
        table_find_header(t, rq->layouts->layout[i], &m);
        m.is_chosen = is_chosen(rq, m.layout) || table_was_chosen(t, &m);
        m.score = certainty_of(t, &m) * RECOGNISED;
        m.score += m.score > 0 ? m.fits : nearness_of(t, &m);
        for (; at > 0 && (*out)[at - 1].score < m.score; at--)
            (*out)[at] = (*out)[at - 1];
        (*out)[at] = m;
        n += m.score > 0;
    }
    for (size_t i = n; i-- > 0;) {
        if (is_redundant(*out, n, i))
            memmove(*out + i, *out + i + 1, (--n - i) * sizeof(**out));
    }
    return n;
}

static enum sw_code fail_no_feed(const struct sw_table_request *rq, struct sw_err *err)
{
    bool is_known = rq->feed == NULL ||
                    (rq->schema != NULL && sw_schema_feed(rq->schema, sw_str(rq->feed)) != NULL);
    struct sw_buf names = {0};

    for (size_t i = 0; rq->layouts != NULL && i < rq->layouts->n; i++) {
        is_known |= is_candidate(rq, rq->layouts->layout[i]);
        sw_buf_printf(&names, "%s%.*s", i == 0 ? "" : ", ",
                      SW_STR_ARG(rq->layouts->layout[i]->name));
    }
    if (names.n == 0)
        sw_fail(err, SW_ENOTFOUND,
                _("no tables of departments are described in the rule folder (feeds/*.yaml)"));
    else if (is_known)
        sw_fail(err, SW_ENOTFOUND, _("no line of titles is found that a layout in feeds/ knows"));
    else
        sw_fail(err, SW_EINVALID, _("no feed %s; there are %s"), rq->feed, names.p);
    sw_buf_free(&names);
    return err->code;
}

/* Says what the nearest layout lacks or, if it can read the sheet, asks which one is meant. */
static enum sw_code fail_unsure(const struct table_sheet *t, const struct table_match *m, size_t n,
                                struct sw_err *err)
{
    struct sw_buf names = {0};

    table_put_missing(m, &names);
    if (m->lacks > 0 && m->familys_phone > 0) {
        sw_fail(err, SW_ENOTFOUND,
                _("the line of titles (%u) lacks %s: column %.*s is passed over, because in that "
                  "position it may be the family's phone; if it is the cadre's, rename it"),
                t->top[m->to - 1].line, names.p,
                SW_STR_ARG(table_at(&t->top[m->to - 1], m->familys_phone - 1)));
    } else if (m->lacks > 0) {
        sw_fail(err, SW_ENOTFOUND,
                _("the nearest layout is %.*s, but the line of titles (%u) lacks %s; rename the "
                  "column, or add its spelling to the layout"),
                SW_STR_ARG(m->layout->name), t->top[m->to - 1].line, names.p);
    } else {
        for (size_t i = 0; i < n && i < TABLE_OFFERS; i++) {
            if (m[i].lacks == 0)
                sw_buf_printf(&names, "%s%.*s", i == 0 ? "" : " ", SW_STR_ARG(m[i].layout->name));
        }
        sw_fail(err, SW_ENOTFOUND,
                _("which list is this? Choose it in the workbench, or with --feed: %s"), names.p);
    }
    sw_buf_free(&names);
    return SW_ENOTFOUND;
}

/* Returns a faulty layout that might have been taken instead of the match `m`, or NULL. It is meant
 * for the file's name, or mentions as many of the titles as `m` reads. */
static const struct sw_faulty_layout *faulty_rival(const struct table_sheet *t,
                                                   const struct table_match *m)
{
    const struct sw_table_request *rq = &t->file->request;
    const struct table_row *titles = &t->bare[m->to - 1];

    for (const struct sw_faulty_layout *l = rq->layouts->faulty; l != NULL; l = l->next) {
        size_t mentioned = 0;

        for (size_t i = 0; i < titles->n; i++)
            mentioned +=
                sw_faulty_layout_has(l, titles->field[i]) ||
                (m->to - m->from > 1 && sw_faulty_layout_has(l, table_at(&t->bare[m->from], i)));
        if (mentioned >= m->fits || (rq->name != NULL && sw_faulty_layout_is_for(l, rq->name)))
            return l;
    }
    return NULL;
}

/* Takes the match `m`, unless a faulty layout may be meant. Bad news other than bills cannot wait
 * for that to be fixed, and is read with a doubt. */
static enum sw_code take_unless_rivalled(struct table_sheet *t, const struct table_match *m,
                                         struct sw_err *err)
{
    const struct sw_stream *st = m->layout->stream;
    const struct sw_faulty_layout *rival =
        is_chosen(&t->file->request, m->layout) && !sw_str_eq(m->layout->name, m->layout->feed)
            ? NULL
            : faulty_rival(t, m);

    if (rival != NULL && (!st->is_bad_news || st->large != 0))
        return sw_fail(err, SW_ENOTFOUND, _("the layout %s may be meant for this, but is faulty"),
                       rival->name);
    t->rival = rival;
    return table_take_header(t, m, err);
}

/* Gives the sheet the layout that fits it best. Returns SW_ENOTFOUND if none fits, or if a person
 * has to say which it is: two fit equally well, only titles speak for a list of benefits, or the
 * file's name stands for another list. */
static enum sw_code choose_layout(struct table_sheet *t, struct sw_err *err)
{
    const struct sw_table_request *rq = &t->file->request;
    struct table_match *m;
    const size_t n = table_rank_layouts(t, true, &m);
    bool is_sure;

    for (const struct sw_faulty_layout *l = rq->layouts == NULL ? NULL : rq->layouts->faulty;
         l != NULL && rq->feed != NULL && n == 0; l = l->next) {
        if (sw_faulty_layout_has(l, sw_str(rq->feed)) || strcmp(l->name, rq->feed) == 0)
            return sw_fail(err, SW_ENOTFOUND,
                           _("the layout %s may be meant for this, but is faulty"), l->name);
    }
    if (n == 0)
        return fail_no_feed(rq, err);
    is_sure = !rq->asks && m[0].score >= RECOGNISED && (n == 1 || m[1].score < m[0].score);
    if (sw_layout_lists_benefit(m->layout))
        is_sure &= (m->is_chosen || is_named(rq, m->layout) || table_is_known_list(t, m->layout)) &&
                   !table_is_other_sheet(t, m->layout);
    if (m->layout->stream->replaces != SW_REPLACES_NONE && !is_chosen(rq, m->layout) &&
        !(m->is_set_apart && is_named(rq, m->layout))) {
        for (size_t i = 1; i < n; i++)
            is_sure &= m[i].lacks > 0 || m[i].layout->stream == m->layout->stream ||
                       !is_named(rq, m[i].layout);
    }
    t->is_chosen = is_sure && m->is_chosen;
    return is_sure ? take_unless_rivalled(t, m, err) : fail_unsure(t, m, n, err);
}

/* Recognises a sheet as a register table or by a layout. Returns SW_ENOTFOUND if it is neither. */
static enum sw_code recognise(struct table_sheet *t, struct sw_err *err)
{
    const struct sw_table_request *rq = &t->file->request;
    int named =
        rq->feed == NULL && rq->name != NULL ? sw_register_kind(rq->name) : SW_REGISTER_KINDS;
    const char *lacks = named == SW_REGISTER_KINDS ? NULL : table_register_lacks(t, named);
    enum sw_code rc;

    t->kind = named;
    if (named == SW_REGISTER_KINDS || lacks != NULL) {
        rc = choose_layout(t, err);
        if (rc != SW_ENOTFOUND)
            return rc == SW_OK ? table_find_units(t, err) : rc;
        if (lacks != NULL)
            return sw_fail(err, rc, _("the first line names no column %s"), lacks);
        t->kind = rq->feed == NULL ? table_register_kind(t) : SW_REGISTER_KINDS;
        if (t->kind == SW_REGISTER_KINDS)
            return rc;
    }
    t->head_to = 1;
    table_read_titles(t);
    return SW_OK;
}

/* ---- sheets ------------------------------------------------------------------------------- */

void table_sheet_clear(struct table_sheet *t)
{
    sw_arena_free(&t->head_arena);
    sw_arena_free(&t->row_arena);
    free(t->skipped.at);
    free(t->unread.at);
    free(t->doubts.at);
}

static void free_sheet(struct table_sheet *t)
{
    table_sheet_clear(t);
    free(t);
}

static struct table_part *add_part(struct sw_table *file, const struct table_sheet *t)
{
    struct table_part *p = SW_ARENA_NEW(&file->arena, struct table_part);
    const struct sw_layout *l = t->layout;

    p->facts = (struct sw_table_facts){.layout = l,
                                       .kind = t->kind,
                                       .is_register = l == NULL ? t->kind != SW_REGISTER_EVENTS
                                                                : l->kind != SW_LAYOUT_EVENTS,
                                       .encoding = sw_grid_facts(file->grid)->format,
                                       .sheet = t->name,
                                       .header_line = t->top[t->head_to - 1].line,
                                       .unused = t->unused};
    sw_intern_init(&p->names, (struct sw_hash_key){5, 6});
    sw_intern_init(&p->places, (struct sw_hash_key){5, 6});
    if (file->parts.n > 0)
        file->parts.at[file->parts.n - 1]->facts.next = &p->facts;
    *SW_ADD(file->parts) = p;
    return p;
}

static void add_sheet(struct sw_table *file, struct table_sheet *t)
{
    for (size_t i = 0; i < file->parts.n; i++) {
        const struct sw_table_facts *f = &file->parts.at[i]->facts;

        if (f->layout == t->layout && (t->layout != NULL || f->kind == t->kind))
            t->part = file->parts.at[i];
    }
    if (t->part == NULL)
        t->part = add_part(file, t);
    t->part->facts.is_rest |= t->is_rest;
    t->part->facts.is_other_unit |= t->is_other_unit;
    t->base = file->sheets.n << SW_LINE_BITS;
    table_find_date(t);
    table_find_clues(t);
    *SW_ADD(file->sheets) = t;
}

/* Opens one table of a sheet, and adds it to the file if it is recognised. Returns SW_ENOTFOUND
 * with the reason if it is not, and SW_OK also for an empty sheet. */
static enum sw_code open_table(struct sw_table *file, size_t index, const struct table_span *span,
                               struct sw_err *err)
{
    const struct sw_grid_sheet *sheet = &sw_grid_facts(file->grid)->sheets[index];
    struct table_sheet *t;
    enum sw_code rc;

    if (sw_table_sheets(file) == TABLE_SHEETS)
        return sw_fail(err, SW_EFULL, _("the workbook has too many sheets; split it"));
    if (sheet->is_hidden)
        return sw_fail(err, SW_ENOTFOUND, _("it is hidden"));
    t = sw_calloc(1, sizeof(*t));
    t->file = file;
    t->index = index;
    t->name = sheet->name;
    t->span = *span;
    rc = table_read_top(t, err);
    if (rc == SW_OK && t->n_top > 0)
        rc = recognise(t, err);
    if (rc == SW_OK && t->n_top > 0)
        rc = table_check_codes(t, err);
    if (rc == SW_OK && t->n_top > 0)
        add_sheet(file, t);
    else
        free_sheet(t);
    return rc;
}

/* Notes why a table is not read, and adds that to the reasons for which the file may fail. */
static void note_unread(struct sw_table *t, size_t index, const struct table_span *span,
                        const struct sw_err *err, struct sw_buf *reasons)
{
    const struct sw_grid_facts *grid = sw_grid_facts(t->grid);
    const struct sw_grid_sheet *sheet = &grid->sheets[index];
    struct sw_str why = sw_arena_str(&t->arena, sw_str(err->text));

    if (span->lines.from > 0 || span->lines.to > 0) {
        why = sw_arena_printf(&t->arena, _("the table from line %u on is not read: %s"),
                              span->lines.from > 0 ? span->lines.from : 1, why.p);
        if (grid->n_sheets > 1)
            why = sw_arena_printf(
                &t->arena, "%s%s",
                sw_arena_printf(&t->arena, _("sheet %.*s: "), SW_STR_ARG(sheet->name)).p, why.p);
    } else if (grid->n_sheets > 1) {
        why = sw_arena_printf(&t->arena, _("sheet %.*s is not read: %s"), SW_STR_ARG(sheet->name),
                              why.p);
    }
    /* Templates keep their lists of words and codes in hidden sheets. */
    if (sheet->is_hidden ? span->has_idnos : span->has_records)
        *SW_ADD(t->gaps) = (struct table_gap){index, *span, why};
    else
        *SW_ADD(t->unread) = why;
    if (err->code != SW_ENOTFOUND)
        sw_buf_clear(reasons);
    sw_buf_printf(reasons, "%s%s", reasons->n > 0 ? "; " : "", why.p);
}

static enum sw_code open_sheets(struct sw_table *t, struct sw_err *err)
{
    const struct sw_grid_facts *grid = sw_grid_facts(t->grid);
    struct table_spans spans = {0};
    struct sw_buf reasons = {0};
    enum sw_code rc = SW_OK;

    for (size_t i = 0; i < grid->n_sheets && (rc == SW_OK || rc == SW_ENOTFOUND); i++) {
        spans.n = 0;
        rc = table_split(t, i, &spans, err);
        if (rc != SW_OK)
            note_unread(t, i, &(struct table_span){0}, err, &reasons);
        t->has_several = grid->n_sheets > 1 || spans.n > 1;
        for (size_t k = 0; k < spans.n && (rc == SW_OK || rc == SW_ENOTFOUND); k++) {
            rc = open_table(t, i, &spans.at[k], err);
            if (rc != SW_OK)
                note_unread(t, i, &spans.at[k], err, &reasons);
        }
    }
    free(spans.at);
    table_list_gaps(t);
    if (rc == SW_OK || rc == SW_ENOTFOUND)
        rc = t->sheets.n > 0 ? SW_OK : reasons.n > 0 ? SW_ENOTFOUND : SW_EINVALID;
    if (rc != SW_OK)
        sw_fail(err, rc, "%s", reasons.n > 0 ? reasons.p : _("it is empty"));
    sw_buf_free(&reasons);
    return rc;
}

/* ---- the survey --------------------------------------------------------------------------- */

bool table_needs_survey(const struct table_sheet *t)
{
    const struct sw_layout *l = t->layout;

    if (l == NULL)
        return t->kind == SW_REGISTER_EVENTS && t->file->request.puts_reversed_last;
    return l->kind != SW_LAYOUT_EVENTS || l->has_refunds || l->n_cancelled > 0 ||
           sw_layout_lists_benefit(l) || l->reverses_column != SIZE_MAX ||
           (l->stream != NULL && l->stream->large != 0);
}

static enum sw_code survey(struct table_sheet *t, struct sw_err *err)
{
    static void (*const survey_row[])(struct table_sheet *) = {
        [SW_LAYOUT_EVENTS] = table_survey_event,
        [SW_LAYOUT_RESIDENTS] = table_survey_resident,
        [SW_LAYOUT_STAFF] = table_survey_staff,
        [SW_LAYOUT_ROSTER] = table_survey_shift};
    const struct sw_layout *l = t->layout;
    enum sw_code rc = table_rewind(t, err);

    while (rc == SW_OK && table_next_row(t)) {
        if (table_why_no_data(t) != NULL || table_shape_fault(t) != NULL)
            continue;
        if (l == NULL)
            table_survey_listed_event(t);
        else if (table_meets(t, l->skip, l->n_skip) == NULL)
            survey_row[l->kind](t);
    }
    return rc == SW_OK ? sw_grid_status(t->file->grid, err) : rc;
}

/* ---- the file ----------------------------------------------------------------------------- */

/* Opens a file and recognises its sheets. Sets *out also on failure. */
static enum sw_code open_file(struct sw_table **out, const struct sw_table_request *request,
                              struct sw_str bytes, enum sw_charset charset, struct sw_err *err)
{
    struct sw_table *t = sw_calloc(1, sizeof(*t));
    const enum sw_code rc = sw_grid_open(&t->grid, bytes, charset, err);

    t->request = *request;
    sw_import_id(bytes, t->import);
    *out = t;
    return rc == SW_OK ? open_sheets(t, err) : rc;
}

/* Returns the charset that the layout of an open file declares. */
static enum sw_charset charset_of(const struct sw_table *t)
{
    const struct sw_layout *l = t->sheets.at[0]->layout;

    return l == NULL ? SW_CHARSET_NONE : l->charset;
}

static bool is_declared(const struct sw_layouts *all, enum sw_charset charset)
{
    for (size_t i = 0; all != NULL && i < all->n; i++) {
        if (all->layout[i]->charset == charset)
            return true;
    }
    return false;
}

/* Works like open_file(), with the charset of the file's layout. The layout is known only once the
 * titles are decoded. So a layout's charset counts if the file, read in it, has that layout's
 * titles; a clerk may still save a table with Chinese titles in the other encoding. The
 * rows of a subscription are in the encoding of their driver, and not in that of the files. */
static enum sw_code open_as_declared(struct sw_table **out, const struct sw_table_request *request,
                                     struct sw_str bytes, struct sw_err *err)
{
    const enum sw_code rc = open_file(out, request, bytes, request->charset, err);
    const enum sw_charset assumed =
        (*out)->grid == NULL ? SW_CHARSET_NONE : sw_grid_facts((*out)->grid)->assumed;
    const enum sw_charset other = assumed == SW_CHARSET_UTF8 ? SW_CHARSET_GB18030 : SW_CHARSET_UTF8;
    struct sw_table *again;
    struct sw_err ignored;

    if (assumed == SW_CHARSET_NONE || request->is_subscribed ||
        (rc == SW_OK ? charset_of(*out) != other : !is_declared(request->layouts, other)))
        return rc;
    if (open_file(&again, request, bytes, other, &ignored) != SW_OK || charset_of(again) != other) {
        sw_table_close(again);
        return rc;
    }
    sw_table_close(*out);
    *out = again;
    return SW_OK;
}

/* Adds a likely cause to the error of a table that was not recognised. */
static void blame_charset(const struct sw_table *t, struct sw_err *err)
{
    const enum sw_charset doubtful = sw_grid_facts(t->grid)->doubtful;
    const struct sw_err first = *err;

    if (doubtful != SW_CHARSET_NONE)
        sw_fail(err, first.code,
                _("%s; the table is declared to be %s, but has bytes of another encoding"),
                first.text, sw_charset_name(doubtful));
}

enum sw_code sw_table_choose(struct sw_table **out, const struct sw_table_request *request,
                             struct sw_str bytes, struct sw_err *err)
{
    struct sw_table *t;
    enum sw_code rc = open_as_declared(&t, request, bytes, err);

    if (rc != SW_OK && t->grid != NULL && err != NULL)
        blame_charset(t, err);
    for (size_t i = 0; rc == SW_OK && i < t->sheets.n; i++)
        rc = table_needs_survey(t->sheets.at[i]) ? survey(t->sheets.at[i], err) : SW_OK;
    if (rc == SW_OK)
        rc = sw_table_status(t, err);
    *out = rc == SW_OK ? t : NULL;
    if (rc != SW_OK)
        sw_table_close(t);
    return rc;
}

void table_part_clear(struct table_part *p)
{
    free(p->seen);
    free(p->groups);
    sw_intern_free(&p->names);
    sw_intern_free(&p->places);
    *p = (struct table_part){0};
}

void table_file_clear(struct sw_table *t)
{
    free(t->sheets.at);
    free(t->parts.at);
    free(t->unread.at);
    free(t->gaps.at);
    free(t->doubtful.at);
    free(t->repeats.at);
    sw_intern_free(&t->titles);
    sw_intern_free(&t->subject_titles);
    free(t->results.at);
    free(t->postponed.at);
    sw_intern_free(&t->reversed);
    sw_buf_free(&t->why);
    sw_buf_free(&t->data);
    sw_buf_free(&t->text);
    sw_arena_free(&t->arena);
    sw_grid_close(t->grid);
}

void sw_table_close(struct sw_table *t)
{
    if (t == NULL)
        return;
    for (size_t i = 0; i < t->sheets.n; i++)
        free_sheet(t->sheets.at[i]);
    for (size_t i = 0; i < t->parts.n; i++)
        table_part_clear(t->parts.at[i]);
    table_file_clear(t);
    free(t);
}
