/* repeats.c - records the rows that a rehearsal finds unchanged, and spares the import their
 * comparison. */
#include "office/feeds/uploads/repeats.h"
#include "core/engine/feeds/feeds.h"
#include "core/engine/feeds/retraction.h"
#include "office/feeds/uploads/uploads_internal.h"
#include "service/loop/repeats.h"
#include <fcntl.h>

enum { PIECE_BYTES = 1 << 16 };

/* Returns a number that changes with every retraction of a file, erasure and change of rules. Any
 * other input has the same result whether a repeated row comes before or after it, or is an edit,
 * which is then taken to be newer than the table. */
static int64_t upheavals(const struct sw_uploads *all)
{
    const struct sw_engine *e = sw_service_engine(all->service);
    uint64_t sum = (uint64_t)sw_uploads_erasures(all) + sw_retraction_progress(e) +
                   (uint64_t)sw_ruleset_activation(sw_engine_rules(e));

    for (uint32_t i = 0; i < sw_n_imports(e); i++)
        sum += (uint64_t)sw_import_get(e, i)->retracted;
    return (int64_t)(sum & INT64_MAX);
}

void sw_repeats_discard(struct sw_uploads *all, struct sw_upload_job *job)
{
    sw_sealed_delete(all, job->id, SW_PART_REPEATS);
    job->has_repeats = false;
}

void sw_repeats_expect(struct sw_uploads *all)
{
    struct sw_upload_job *job = all->current;

    sw_repeats_discard(all, job);
    if (!job->is_confirmed || !job->plan.has_register || sw_upload_is_read(job))
        return;
    sw_service_prepare_repeats(all->service);
    job->has_repeats = true;
    job->upheavals = upheavals(all);
}

void sw_repeats_open(struct sw_repeats *r, struct sw_uploads *all, bool is_rehearsal)
{
    struct sw_upload_job *job = all->current;

    if (job->has_repeats &&
        sw_sealed_open(&r->file, all, job->id, SW_PART_REPEATS,
                       is_rehearsal ? O_WRONLY | O_TRUNC : O_RDONLY, NULL) == SW_OK)
        r->mode = is_rehearsal ? SW_REPEATS_RECORDING : SW_REPEATS_READING;
    if (!is_rehearsal) /* a second attempt would come too late for them */
        sw_repeats_discard(all, job);
}

void sw_repeats_check(struct sw_repeats *r)
{
    if (r->mode == SW_REPEATS_READING && upheavals(r->file.all) != r->file.all->current->upheavals)
        sw_repeats_close(r);
}

/* ---- recording ---------------------------------------------------------------------------- */

/* Records the current row if all its events have repeated, and writes the rows if they take more
 * than `most` bytes. Those that cannot be written are compared again. */
static void end_row(struct sw_repeats *r, size_t most)
{
    if (r->unproven == 0 && r->found.n > 0 && r->found.n <= PIECE_BYTES)
        sw_packet_put(&r->rows, (struct sw_packet){.kind = SW_PACKET_BYTES,
                                                   .line = r->row,
                                                   .text = sw_buf_view(&r->found)});
    sw_buf_clear(&r->found);
    if (r->rows.n <= most)
        return;
    (void)sw_sealed_append(&r->file, sw_buf_view(&r->rows), NULL);
    sw_buf_clear(&r->rows);
}

static bool push_and_record(struct sw_repeats *r, struct sw_service *service,
                            const struct sw_offer *o)
{
    struct sw_buf hold = {0};
    bool is_repeat;
    const bool is_taken = sw_rehearsal_push(service, o, &is_repeat, &hold);

    if (is_taken && is_repeat && r->unproven > 0) {
        sw_packet_put(&r->found,
                      (struct sw_packet){.kind = SW_PACKET_BYTES, .text = sw_buf_view(&hold)});
        r->unproven--;
    } else if (is_taken) {
        r->unproven = UINT32_MAX;
    }
    sw_buf_free(&hold);
    return is_taken;
}

/* ---- reading ------------------------------------------------------------------------------ */

/* Returns the holds of the current row, or an empty text if it has not been recorded. */
static struct sw_str take_holds(struct sw_repeats *r)
{
    struct sw_packet row;
    struct sw_str rest;

    if (r->taken == r->rows.n) {
        sw_buf_clear(&r->rows);
        r->taken = 0;
        if (sw_sealed_read(&r->file, &r->rows, NULL) != SW_OK) {
            sw_repeats_close(r);
            return SW_STR("");
        }
    }
    rest = sw_str_sub(sw_buf_view(&r->rows), r->taken, r->rows.n);
    if (sw_packet_take(&rest, &row) != SW_OK || row.line != r->row)
        return SW_STR("");
    r->taken = r->rows.n - rest.n;
    return row.text;
}

/* ---- both --------------------------------------------------------------------------------- */

bool sw_repeats_next(struct sw_repeats *r, struct sw_str packets, bool may_skip)
{
    struct sw_packet packet;

    if (r->mode == SW_REPEATS_RECORDING) {
        end_row(r, PIECE_BYTES);
        for (r->unproven = 0; sw_packet_take(&packets, &packet) == SW_OK;)
            r->unproven++;
    }
    r->row++;
    r->holds = r->mode == SW_REPEATS_READING ? take_holds(r) : SW_STR("");
    if (!may_skip)
        r->holds.n = 0;
    return sw_repeats_know_next(r);
}

bool sw_repeats_know_next(const struct sw_repeats *r)
{
    return r->holds.n > 0;
}

bool sw_repeats_push(struct sw_repeats *r, struct sw_service *service, const struct sw_offer *o)
{
    struct sw_str rest = r->holds;
    struct sw_packet hold;

    if (r->mode == SW_REPEATS_RECORDING)
        return push_and_record(r, service, o);
    if (!sw_repeats_know_next(r) || sw_packet_take(&rest, &hold) != SW_OK)
        return sw_service_push(service, o);
    if (!sw_service_push_repeat(service, o, hold.text))
        return false;
    r->holds = rest;
    return true;
}

void sw_repeats_close(struct sw_repeats *r)
{
    if (r->mode == SW_REPEATS_RECORDING)
        end_row(r, 0);
    if (r->mode != SW_REPEATS_OFF)
        sw_sealed_close(&r->file);
    sw_buf_free(&r->rows);
    sw_buf_free(&r->found);
    *r = (struct sw_repeats){0};
}
