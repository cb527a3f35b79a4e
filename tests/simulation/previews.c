/* previews.c - rehearses each import in a child process, as an upload's preview does, and compares
 * the result with that of the import itself. */
#include "base/os/file.h"
#include "base/os/process.h"
#include "office/feeds/uploads/preview/consequence.h"
#include "service/loop/rehearsal.h"
#include "simulation.h"
#include <unistd.h>

struct import {
    struct play *play;
    const char *line;
    struct sw_buf outcome; /* the consequences, the counts of rows and the refused rows */
};

/* What the checker itself sees of a family. */
struct seen {
    uint32_t area;
    uint8_t level;
    bool is_current;
};

static struct seen see(const struct sw_engine *e, uint32_t h)
{
    return (struct seen){e->registry.household[h].area, sw_subject_of(e, h)->level,
                         sw_household_is_current(&e->registry.household[h])};
}

static void import(struct import *im)
{
    struct play *p = im->play;
    struct sw_family_states *before = sw_families_record(sw_service_engine(p->service));
    char *line = sw_str_dup(sw_str(im->line));

    if (!play_call_line(p, line))
        run_line(p, line);
    free(line);
    im->outcome = sw_families_compare(before, sw_service_engine(p->service)).entries;
    sw_buf_printf(&im->outcome, "%zu stored, %zu repeated\n%.*s", p->rows[SW_ACK_STORED],
                  p->rows[SW_ACK_REPEATED], SW_STR_ARG(sw_buf_view(&p->bad_rows)));
}

static int rehearse(void *ctx)
{
    struct import *im = ctx;

    sw_service_rehearse(im->play->service);
    import(im);
    return sw_file_write_all(STDOUT_FILENO, im->outcome.p, im->outcome.n, NULL) != SW_OK;
}

/* Returns the outcome of a rehearsal, which is empty if the child has failed. */
static struct sw_buf preview_of(struct import *im)
{
    struct sw_buf text = {0};
    char chunk[4096];
    int output;
    const pid_t pid =
        sw_process_start_piped((struct sw_process){.run = rehearse, .ctx = im}, &output);

    if (pid < 0)
        bail(im->play, "cannot fork");
    for (ssize_t n; (n = read(output, chunk, sizeof(chunk))) > 0;)
        sw_buf_put(&text, chunk, (size_t)n);
    close(output);
    sw_process_wait(pid);
    return text;
}

static bool is_import(const char *line)
{
    char word[16] = "";

    if (sscanf(line, "upload %*s %15s", word) != 1 && sscanf(line, "as %*s %15s", word) != 1)
        sscanf(line, "%15s", word);
    return strcmp(word, "table") == 0 || strcmp(word, "register") == 0;
}

bool play_previewed(struct checker *c, struct play *p, const char *line)
{
    struct import im = {.play = p, .line = line};
    SW_ROWS(struct seen) before = {0};
    const struct sw_engine *e;
    struct sw_buf preview;

    if (!is_import(line))
        return false;
    while (sw_service_pass_time(p->service)) {}
    e = sw_service_engine(p->service);
    for (uint32_t h = 0; h < sw_household_count(e); h++)
        *SW_ADD(before) = see(e, h);
    preview = preview_of(&im);
    import(&im);
    if (!sw_str_eq(sw_buf_view(&preview), sw_buf_view(&im.outcome)))
        violated(c, INV_IMPORT_PREVIEW, "the import gave %s", im.outcome.p);
    e = sw_service_engine(p->service);
    for (uint32_t h = 0; h < sw_household_count(e); h++) {
        const struct seen now = see(e, h);
        const struct seen was = h < before.n ? before.at[h] : (struct seen){.area = now.area};
        char id[128];

        if (was.area == now.area && was.level == now.level && was.is_current == now.is_current)
            continue;
        c->applied[INV_IMPORT_PREVIEW]++;
        snprintf(id, sizeof(id), "{\"id\":\"%.*s\"",
                 SW_STR_ARG(sw_intern_text(&e->registry.household_id, h)));
        if (!sw_str_has(sw_buf_view(&preview), id))
            violated(c, INV_IMPORT_PREVIEW, "it lacks %s", id);
    }
    free(before.at);
    sw_buf_free(&preview);
    sw_buf_free(&im.outcome);
    return true;
}
