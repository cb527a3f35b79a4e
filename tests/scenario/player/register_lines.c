/* register_lines.c - the scenario line `register`, which imports a table of the register in the
 * steps that an upload takes, and `expect register`, which checks its findings. */
#include "../../lib/listing.h"
#include "../../lib/tap.h"
#include "core/model/events/cloudevent.h"
#include "core/model/events/imported.h"
#include "office/feeds/uploads/preview/findings.h"
#include "office/register/register_internal.h"
#include "play.h"
#include <shouwang/base/directory.h>
#include <shouwang/model/registry.h>
#include <stdlib.h>

struct table {
    struct play *play;
    struct sw_arena arena;
    struct sw_table_plan *plan;
    char import[SW_MATCH_SIZE];
    sw_time time;
    bool is_undated;
    struct sw_str inferred;
    struct sw_str event[WORDS_MAX]; /* one for each row; empty if the dry run refused it */
    size_t n;
};

static void put_cell(struct sw_jw *w, const struct sw_field *field, uint32_t n, struct sw_str name,
                     struct sw_str cell)
{
    enum sw_field_type type = SW_FSTRING;

    for (uint32_t i = 0; i < n; i++)
        type = sw_str_eq(field[i].name, name) ? field[i].type : type;
    sw_jw_key_str(w, name);
    if (sw_str_is(cell, "-"))
        sw_jw_raw(w, SW_STR("null"));
    else if (type == SW_FMONEY || type == SW_FINT || type == SW_FNUMBER || type == SW_FBOOL)
        sw_jw_raw(w, cell);
    else
        sw_jw_str(w, cell);
}

static struct sw_str event_of(struct table *t, enum sw_entity entity, struct sw_str head,
                              struct sw_str row)
{
    const char *kind = sw_entity_name(entity);
    uint32_t n;
    const struct sw_field *field =
        sw_entity_fields(sw_ruleset_schema(t->play->ruleset), entity, &n);
    struct sw_buf text = {0};
    struct sw_jw w = {.out = &text};
    struct sw_str name, cell;

    sw_str_split(&head, ',', &name);
    sw_str_split(&row, ',', &cell);
    sw_cloudevent_begin(&w, sw_arena_printf(&t->arena, "%s-%zu", t->import, t->n),
                        SW_STR(SW_REGISTER_SOURCE), sw_arena_printf(&t->arena, "registry.%s", kind),
                        sw_arena_printf(&t->arena, "%s/%.*s", kind, SW_STR_ARG(cell)));
    sw_cloudevent_time(&w, "time", t->time, 0);
    if (t->is_undated)
        sw_cloudevent_time(&w, SW_NOT_BEFORE, t->time - SW_SECOND * 86400 * 365, 0);
    if (t->inferred.n > 0)
        sw_jw_member(&w, SW_INFERRED, t->inferred);
    sw_cloudevent_data(&w);
    while (sw_str_split(&head, ',', &name) && sw_str_split(&row, ',', &cell)) {
        if (cell.n > 0)
            put_cell(&w, field, n, name, cell);
    }
    sw_cloudevent_end(&w);
    return sw_buf_move(&text, &t->arena);
}

static void refuse(struct play *p, size_t row, const char *why)
{
    p->rows[SW_ACK_REFUSED]++;
    sw_buf_printf(&p->bad_rows, "%zu: %s\n", row, why);
}

/* Reads the options, headings and rows of the line, and adds each row to the plan. */
static void dry_run(struct table *t, struct sw_str *word, size_t n)
{
    struct play *p = t->play;
    const struct sw_engine *e = sw_service_engine(p->service);
    enum sw_entity entity = SW_ENTITIES;
    struct sw_str head = {0};
    struct sw_err err;
    sw_day day;

    for (size_t i = 0; i < n; i++) {
        struct sw_str value = word[i];
        enum sw_entity named = 0;

        while (named < SW_ENTITIES &&
               !sw_str_starts(value, sw_arena_printf(&t->arena, "%s,", sw_entity_name(named))))
            named++;
        if (named != SW_ENTITIES) {
            entity = named;
            head = value;
        } else if (entity != SW_ENTITIES) {
            struct sw_str event = event_of(t, entity, head, value);

            t->event[t->n++] = event;
            if (sw_table_plan_add(t->plan, e,
                                  sw_service_pseudonymise_event(p->service, event, &t->arena),
                                  (uint32_t)t->n, &err))
                continue;
            t->event[t->n - 1].n = 0;
            refuse(p, t->n, err.text);
        } else if (sw_str_is(value, "undated")) {
            t->is_undated = true;
        } else if (sw_str_drop_front(&value, "inferred=")) {
            t->inferred = value;
        } else if (sw_str_drop_front(&value, "on=") && sw_date_parse(value, &day)) {
            t->time = sw_zone_midnight(p->zone, day);
        } else if (!(sw_str_drop_front(&value, "whole=") || sw_str_drop_front(&value, "whole")) ||
                   !sw_table_plan_cover(t->plan, e, value, &err)) {
            bail(p, "register FILE [whole|whole=AREA] [on=DATE] KIND,FIELD,… ROW …");
        }
    }
    while (sw_table_plan_finish(t->plan, e, 0)) {}
}

static void send(struct table *t, struct sw_str event)
{
    struct sw_buf marked = {0};

    offer(t->play, SW_IN_EVENT, sw_import_mark(event, t->import, &marked));
    sw_service_flush(t->play->service);
    sw_buf_free(&marked);
}

void do_register_table(struct play *p, struct sw_str *word, size_t n)
{
    sw_time now = sw_engine_now(sw_service_engine(p->service));
    struct table t = {.play = p, .plan = sw_table_plan_new(), .time = p->now > now ? p->now : now};
    struct sw_table_plan_totals totals;
    struct sw_findings *findings;
    struct sw_buf text = {0};

    memset(p->rows, 0, sizeof(p->rows));
    sw_buf_clear(&p->bad_rows);
    sw_import_id(word[1], t.import);
    dry_run(&t, word + 2, n - 2);
    totals = sw_table_plan_totals(t.plan, &t.arena);
    findings = sw_findings_new(p->service, &totals, false);
    p->watcher = sw_findings_watcher(findings);
    sw_register_opening(t.import, &text);
    send(&t, sw_buf_view(&text));
    for (size_t i = 0; i < t.n; i++) {
        if (t.event[i].n == 0)
            continue;
        send(&t, t.event[i]);
        if (p->ack.kind == SW_ACK_REFUSED)
            refuse(p, i + 1, p->ack_text);
        else
            p->rows[p->ack.kind]++;
    }
    for (uint32_t i = 0; sw_table_plan_closing(t.plan, sw_service_engine(p->service), i, 0, &text);
         i++)
        send(&t, sw_buf_view(&text));
    p->watcher = NULL;
    sw_findings_conclude(findings);
    sw_buf_clear(&p->register_diff);
    sw_findings_put(findings, &(struct sw_jw){.out = &p->register_diff});
    sw_findings_free(findings);
    sw_buf_free(&text);
    sw_table_plan_free(t.plan);
    sw_arena_free(&t.arena);
}

/* Checks one word of `expect register`: KIND.FINDING=N, doubts=N, or a text in the result. */
static bool diff_has(const struct play *p, const struct sw_json *diff, struct sw_str want,
                     struct sw_arena *arena)
{
    struct sw_str key, part;
    int64_t number;

    if (!sw_str_has(want, "="))
        return sw_str_has(sw_directory_reveal(sw_engine_directory(sw_service_engine(p->service)),
                                              SW_SHOWN_ALL, sw_buf_view(&p->register_diff), arena),
                          sw_arena_str(arena, want).p);
    sw_str_split(&want, '=', &key);
    if (sw_str_has(key, "."))
        diff = sw_json_get(diff, "finding_counts");
    while (diff != NULL && sw_str_split(&key, '.', &part))
        diff = sw_json_get(diff, sw_arena_str(arena, part).p);
    return diff != NULL && sw_str_int(want, &number) &&
           (diff->kind == SW_JARRAY ? diff->count == number : sw_str_eq(diff->text, want));
}

bool expect_register(struct play *p, struct sw_str *word, size_t n)
{
    struct sw_arena arena = {0};
    struct sw_json *diff = NULL;
    bool good = sw_json_parse(&arena, sw_buf_view(&p->register_diff), &diff, NULL) == SW_OK;

    for (size_t i = 2; i < n && good; i++)
        good = diff_has(p, diff, word[i], &arena);
    if (!good)
        printf("# %.*s\n", SW_STR_ARG(sw_buf_view(&p->register_diff)));
    sw_arena_free(&arena);
    return good;
}

bool expect_to_enter(struct play *p, struct sw_str *word, size_t n)
{
    struct sw_arena arena = {0};
    const struct sw_engine *e = sw_service_engine(p->service);
    const struct sw_json *rows = read_listing(&sw_to_enter_resource, e, "{}", &arena);
    bool is_same = true;
    size_t i = 2;

    for (const struct sw_json *row = rows->first; row != NULL; row = row->next, i++) {
        struct sw_str got =
            sw_arena_printf(&arena, "%.*s %.*s", SW_STR_ARG(household_in(row)),
                            SW_STR_ARG(sw_json_text(sw_json_get(row, "kind"), "name")));

        for (const struct sw_json *c = sw_json_first(row, "cells_to_enter"); c != NULL; c = c->next)
            got =
                sw_arena_printf(&arena, "%s %.*s=%.*s", got.p, SW_STR_ARG(sw_json_text(c, "label")),
                                SW_STR_ARG(sw_revealed(e, sw_json_text(c, "registered_value"))));
        if (i >= n || !sw_str_eq(got, word[i])) {
            note("got \"%s\"", got.p);
            is_same = false;
        }
    }
    sw_arena_free(&arena);
    return is_same && (i >= n || sw_str_is(word[i], "none"));
}
