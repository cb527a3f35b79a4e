/* planning.c - the part of an upload's dry run that makes its plan: passes it the parser's rows and
 * those of the list's other files, and appends its closing events to the rows. */
#include "base/text/utf8.h"
#include "office/feeds/uploads/uploads_internal.h"
#include "office/tables/tables.h"
#include <fcntl.h>
#include <shouwang/model/registry.h>
#include <stdlib.h>

enum { CLOSING_SLICE = 300 /* events that are appended in one turn of the loop */ };

struct sw_planning {
    struct sw_uploads *all;
    struct sw_upload_job *job;
    struct sw_table_plan *plan;
    struct sw_arena scratch;
    struct sw_buf memo; /* that of the last packet */
    struct sw_err refusal;
    uint32_t duplicates;       /* rows that the plan itself has refused */
    struct sw_str parts;       /* the numbers of the other parts that have yet to be read */
    struct sw_upload_job part; /* a copy of the one that is being read */
    int64_t unread;            /* the rows of those parts that their imports refused */
    const char *import;
    uint32_t closed; /* closing events that have been appended to the rows */
    void (*done)(struct sw_uploads *all, struct sw_str error);
    ev_timer slice;
};

static const struct sw_engine *engine_of(const struct sw_planning *c)
{
    return sw_service_engine(c->all->service);
}

void sw_planning_start(struct sw_uploads *all)
{
    struct sw_upload_job *job = all->current;
    struct sw_planning *c;
    struct sw_str area;

    job->changes = SW_STR("");
    job->plan = (struct sw_table_plan_totals){0};
    /* A department may not change the register, and must not learn what is in it. Only a
     * subscription's whole list has a plan. */
    if (job->whole.n == 0 && job->folder.n > 0)
        return;
    all->planning = c = sw_calloc(1, sizeof(*c));
    *c = (struct sw_planning){.all = all, .job = job, .parts = job->parts};
    c->plan = sw_table_plan_new();
    job->register_version = sw_register_version(engine_of(c));
    for (struct sw_str rest = job->whole; rest.n > 0 && sw_str_split(&rest, ',', &area);)
        sw_table_plan_cover(c->plan, engine_of(c), area, &c->refusal);
}

static void forget_part(struct sw_planning *c)
{
    sw_arena_free(&c->part.arena);
    sw_buf_free(&c->part.refused);
    c->part = (struct sw_upload_job){0};
}

void sw_planning_stop(struct sw_uploads *all)
{
    struct sw_planning *c = all->planning;

    if (c == NULL)
        return;
    ev_timer_stop(all->loop, &c->slice);
    sw_table_plan_free(c->plan);
    sw_arena_free(&c->scratch);
    sw_buf_free(&c->memo);
    forget_part(c);
    free(c);
    all->planning = NULL;
}

/* Checks whether c->memo is to go with its packet. A read's events are changed before they are
 * offered, and the size of the rows has to stay bounded by that of the parser's output. */
static bool deserves_memo(const struct sw_planning *c, struct sw_packet packet)
{
    enum { GROWTH_MAX = 3 };

    return packet.line != 0 && !sw_upload_is_read(c->job) && packet.text.n <= SW_EVENT_BYTES_MAX &&
           c->memo.n <= GROWTH_MAX * packet.text.n;
}

struct sw_packet sw_planning_add(struct sw_uploads *all, struct sw_packet packet)
{
    struct sw_planning *c = all->planning;
    enum sw_language before;
    struct sw_str event;

    if (c == NULL || packet.kind != SW_PACKET_EVENT || !sw_table_plan_wants(packet.text))
        return packet;
    /* The position of one among very many holders of a duty is known only when its row is applied.
     */
    if (sw_str_has(packet.text, "\"is_partial\":true"))
        return packet;
    before = sw_language_use((enum sw_language)c->job->language);
    event = sw_service_pseudonymise_row(all->service, packet.text, &c->memo, &c->scratch);
    if (deserves_memo(c, packet))
        packet.memo = sw_buf_view(&c->memo);
    if (!sw_table_plan_add(c->plan, engine_of(c), event, SW_LINE_ROW(packet.line), &c->refusal)) {
        packet = (struct sw_packet){
            .kind = SW_PACKET_REFUSED, .line = packet.line, .text = sw_str(c->refusal.text)};
        c->duplicates++;
    }
    sw_arena_reset(&c->scratch);
    sw_language_use(before);
    return packet;
}

/* ---- after the last row ------------------------------------------------------------------- */

/* Appends the next closing events to the upload's rows, and sets *is_done if they were the last. */
static enum sw_code append_closing(struct sw_planning *c, bool *is_done, struct sw_err *err)
{
    const struct sw_upload_job *job = c->job;
    sw_time time = job->as_of != 0 || !job->is_backfill ? job->as_of : job->created;
    struct sw_buf packets = {0};
    struct sw_buf marked = {0};
    struct sw_buf event = {0};
    struct sw_sealed_file rows;
    enum sw_code rc;

    for (int n = 0; n < CLOSING_SLICE && !*is_done; n++) {
        *is_done = !sw_table_plan_closing(c->plan, engine_of(c), c->closed++, time, &event);
        if (!*is_done)
            sw_packet_put(&packets, (struct sw_packet){.kind = SW_PACKET_EVENT,
                                                       .text = sw_import_mark(sw_buf_view(&event),
                                                                              c->import, &marked)});
    }
    rc = sw_sealed_open(&rows, c->all, job->id, SW_PART_ROWS, O_WRONLY | O_APPEND, err);
    if (rc == SW_OK && packets.n > 0)
        rc = sw_sealed_append(&rows, sw_buf_view(&packets), err);
    sw_sealed_close(&rows);
    sw_buf_free(&packets);
    sw_buf_free(&marked);
    sw_buf_free(&event);
    return rc;
}

static void on_slice(struct ev_loop *loop, ev_timer *w, int events)
{
    struct sw_planning *c = SW_CONTAINER(w, struct sw_planning, slice);
    void (*done)(struct sw_uploads *, struct sw_str) = c->done;
    int64_t unread = c->job->count[SW_OUTCOME_REFUSED] - c->duplicates + c->unread;
    struct sw_uploads *all = c->all;
    enum sw_code rc = SW_OK;
    bool is_done = false;
    struct sw_err err;

    (void)events;
    if (!sw_table_plan_finish(c->plan, engine_of(c), unread > 0 ? (uint32_t)unread : 0))
        rc = append_closing(c, &is_done, &err);
    if (rc == SW_OK && !is_done) {
        ev_timer_set(w, 0., 0.);
        ev_timer_start(loop, w);
        return;
    }
    c->job->plan = sw_table_plan_totals(c->plan, &c->job->arena);
    sw_planning_stop(all);
    done(all, rc == SW_OK ? SW_STR("") : sw_str(err.text));
}

const struct sw_upload_job *sw_upload_as_part(const struct sw_uploads *all, struct sw_str number,
                                              struct sw_err *err)
{
    int64_t id;
    const struct sw_upload_job *part = sw_str_int(number, &id) ? sw_upload_find(all, id) : NULL;

    if (part != NULL && part->state == SW_UPLOAD_DONE && part->size > 0 && part->has_file &&
        !part->is_retracted)
        return part;
    sw_fail(err, SW_EINVALID,
            _("upload %.*s is not imported, or its file is no longer kept; import it again"),
            SW_STR_ARG(sw_utf8_cut(number, 20)));
    return NULL;
}

/* Starts reading the list's next other part or, after the last, the search for what they omit.
 * `error` says why the previous part could not be read. */
static void read_next_part(struct sw_uploads *all, struct sw_str error)
{
    struct sw_planning *c = all->planning;
    const struct sw_upload_job *part;
    enum sw_language before;
    struct sw_str number;

    if (error.n > 0) {
        c->done(all, error);
        return;
    }
    forget_part(c);
    if (c->parts.n == 0 || !sw_str_split(&c->parts, ',', &number)) {
        ev_timer_start(all->loop, &c->slice);
        return;
    }
    before = sw_language_use((enum sw_language)c->job->language);
    part = sw_upload_as_part(all, number, &c->refusal);
    sw_language_use(before);
    if (part == NULL) {
        c->done(all, sw_str(c->refusal.text));
        return;
    }
    c->unread += part->count[SW_OUTCOME_REFUSED];
    c->part = (struct sw_upload_job){.id = part->id,
                                     .name = part->name,
                                     .feed = part->feed,
                                     .size = part->size,
                                     .as_of = part->as_of,
                                     .created = part->created,
                                     .is_backfill = part->is_backfill,
                                     .language = c->job->language};
    sw_table_plan_other_parts(c->plan);
    sw_parsing_start_part(all, &c->part, read_next_part);
}

void sw_planning_finish(struct sw_uploads *all,
                        void (*done)(struct sw_uploads *all, struct sw_str error))
{
    struct sw_planning *c = all->planning;
    struct sw_json *summary = NULL;

    if (c == NULL) {
        done(all, SW_STR(""));
        return;
    }
    if (sw_json_parse(&c->scratch, c->job->summary, &summary, NULL) != SW_OK)
        summary = NULL;
    c->import = sw_arena_str(&c->job->arena, sw_json_text(summary, "import")).p;
    c->done = done;
    ev_timer_init(&c->slice, on_slice, 0., 0.);
    read_next_part(all, SW_STR(""));
}
