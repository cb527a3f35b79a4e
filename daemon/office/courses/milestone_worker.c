/* milestone_worker.c - runs sw_query_milestones() in a process of its own.
 *
 * The worker is the same program as its reader, so it writes each struct sw_milestone_row as it
 * is, followed by its name. */
#include "api/call.h"
#include "base/os/process.h"
#include "base/text/i18n.h"
#include "office/courses/courses.h"
#include "service/config/config.h"
#include <stdio.h>
#include <stdlib.h>

static void write_milestone(void *ctx, const struct sw_milestone_row *m)
{
    (void)ctx;
    fwrite(m, sizeof(*m), 1, stdout);
    if (m->name.n > 0)
        fwrite(m->name.p, 1, m->name.n, stdout);
}

static bool read_milestone(FILE *in, struct sw_arena *arena, struct sw_milestone_row *out)
{
    char *name;

    if (fread(out, sizeof(*out), 1, in) != 1)
        return false;
    sw_arena_reset(arena);
    out->name.p = name = sw_arena_zalloc(arena, out->name.n + 1);
    return fread(name, 1, out->name.n, in) == out->name.n;
}

int sw_milestone_worker_main(const char *database, const char *key_file, const char *zone_name,
                             const char *span)
{
    const struct sw_report_span read = {(int32_t)strtol(span, NULL, 10), strchr(span, 'y') != NULL};
    struct sw_zone *zone = NULL;
    struct sw_query *q = NULL;
    struct sw_err err;
    enum sw_code rc = sw_zone_load(&zone, sw_str(zone_name), &err);

    if (rc == SW_OK)
        rc = sw_query_open(&q, database, &err);
    if (rc == SW_OK) {
        sw_query_key_file(q, key_file);
        rc = sw_query_milestones(q, zone, read, write_milestone, NULL, &err);
    }
    if (rc != SW_OK)
        fprintf(stderr, "%s\n", err.text);
    sw_query_close(q);
    sw_zone_free(zone);
    return rc != SW_OK || fflush(stdout) != 0 || ferror(stdout) != 0;
}

static enum sw_code query_in_worker(const char *database, const char *key_file,
                                    const struct sw_zone *zone, struct sw_report_span span,
                                    sw_milestone_fn *each, void *ctx, struct sw_err *err)
{
    struct sw_arena arena = {0};
    struct sw_milestone_row row;
    char span_text[16];
    FILE *in;

    snprintf(span_text, sizeof(span_text), "%d%s", span.last, span.is_year ? "y" : "");
    in = sw_process_read(
        SW_ARGV("shouwangd", "--milestones", database, key_file, sw_zone_name(zone).p, span_text));
    if (in == NULL)
        return sw_fail(err, SW_EIO, _("the query failed; the reason is in the service's log"));
    while (read_milestone(in, &arena, &row))
        each(ctx, &row);
    fclose(in);
    sw_arena_free(&arena);
    return SW_OK;
}

enum sw_code sw_call_milestones(struct sw_call *call, struct sw_report_span span,
                                sw_milestone_fn *each, void *ctx, struct sw_err *err)
{
    const struct sw_zone *zone = sw_ruleset_schema(sw_engine_rules(sw_call_engine(call)))->zone;
    const struct sw_config *config = sw_call_config(call);

    if (call->api != NULL)
        return query_in_worker(config->database, config->key_file, zone, span, each, ctx, err);
    return sw_query_milestones(call->query, zone, span, each, ctx, err);
}
