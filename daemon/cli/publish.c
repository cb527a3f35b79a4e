/* publish.c - events from a file or a pipe to the daemon, one JSON text a line. */
#include "feeding.h"
#include <errno.h>
#include <fcntl.h>
#include <poll.h>
#include <shouwang/base/file.h>
#include <shouwang/base/i18n.h>
#include <shouwang/engine/engine.h>
#include <stdlib.h>
#include <time.h>
#include <unistd.h>

enum { READ_SIZE = 256 << 10 };

/* ---- shared with import ------------------------------------------------------------------- */

static void on_refused(void *ctx, uint64_t mark, struct sw_str reason, struct sw_str text)
{
    struct feeding *f = ctx;

    f->refused++;
    if (f->refuse != NULL)
        f->refuse(f->refuse_ctx, mark, reason, text);
    else if (f->quiet || f->refused > FEEDING_SHOWN)
        f->untold++;
    else
        cli_progress_say(&f->progress, "%s:%llu: %.*s (%.*s)", f->file, (unsigned long long)mark,
                         SW_STR_ARG(text), SW_STR_ARG(reason));
}

/* Said once: the rest is waiting. */
static void on_put_off(void *ctx, struct sw_str why)
{
    struct feeding *f = ctx;

    if (!f->told_waiting)
        cli_progress_say(&f->progress, _("waiting: %.*s"), SW_STR_ARG(why));
    f->told_waiting = true;
}

static void on_stored(void *ctx, uint64_t mark)
{
    struct feeding *f = ctx;

    (void)mark;
    f->stored++;
}

/* What came from here before is not ours to send again. */
static void on_restored(void *ctx, sw_time at, sw_time from)
{
    struct feeding *f = ctx;
    char room[2][32];

    if (!f->sends_again && (sw_time)time(NULL) * SW_SECOND - at < SW_REMINDED)
        cli_progress_say(&f->progress,
                         _("a backup was restored there on %s: what was sent after %s has to be "
                           "sent again; what is known already counts once"),
                         sw_local_time(at, room[0]), sw_local_time(from, room[1]));
}

int feeding_begin(struct feeding *f, struct sw_call *c, const char *endpoint, bool history)
{
    return feeding_open(f, c,
                        (struct sw_publisher_conf){.endpoint = endpoint, .backfill = history});
}

int feeding_open(struct feeding *f, struct sw_call *c, struct sw_publisher_conf conf)
{
    struct sw_err err;

    conf.ctx = f;
    conf.refused = on_refused;
    conf.deferred = on_put_off;
    conf.stored = on_stored;
    conf.restored = on_restored;
    if (conf.endpoint == NULL) {
        const struct sw_config *config = sw_call_config(c);

        if (config == NULL)
            return CLI_FAILED;
        if (config->n_routers == 0)
            return cli_fail(_("the configuration has no intake: router:; name an --endpoint"));
        conf.endpoint = config->router[0];
    }
    *f = (struct feeding){.file = ""};
    if (sw_publisher_open(&f->publisher, &conf, &err) != SW_OK)
        return cli_fail("%s", err.text);
    return CLI_GOOD;
}

int feeding_event(struct feeding *f, struct sw_str event, uint64_t line)
{
    struct sw_buf marked = {0};
    struct sw_err err;
    enum sw_code rc;

    if (f->import[0] != '\0')
        event = sw_import_mark(event, f->import, &marked);
    rc = sw_publish(f->publisher, event, line, &err);
    sw_buf_free(&marked);
    if (rc != SW_OK)
        return cli_fail("%s", err.text);
    cli_progress_step(&f->progress, f->stored + f->refused - f->before, f->refused);
    return CLI_GOOD;
}

int feeding_flush(struct feeding *f)
{
    struct sw_err err;

    if (sw_publisher_flush(f->publisher, &err) != SW_OK)
        return cli_fail("%s", err.text);
    f->progress.done = f->stored + f->refused - f->before;
    f->progress.refused = f->refused;
    return CLI_GOOD;
}

void feeding_waiting(uint64_t n, char out[FEEDING_WAITING])
{
    out[0] = '\0';
    if (n > 0)
        snprintf(out, FEEDING_WAITING, _(" (%llu of them wait for who is not registered)"),
                 (unsigned long long)n);
}

int feeding_end(struct feeding *f)
{
    struct sw_publisher_counts counts;
    char waiting[FEEDING_WAITING];

    sw_publisher_count(f->publisher, &counts);
    sw_publisher_close(f->publisher);
    if (!f->quiet && f->untold > 0)
        fprintf(stderr, _("… and %llu more refusals; `shouwang rejected list` has them\n"),
                (unsigned long long)f->untold);
    if (f->subscribed > 0)
        fprintf(stderr, _("%llu came by subscription; of the others:\n"),
                (unsigned long long)f->subscribed);
    feeding_waiting(counts.waiting, waiting);
    fprintf(stderr, _("%llu stored%s, %llu known already, %llu refused\n"),
            (unsigned long long)(counts.stored - f->own_stored), waiting,
            (unsigned long long)(counts.repeated - f->own_repeated),
            (unsigned long long)f->refused);
    if (counts.waiting > 0)
        fprintf(stderr, _("`shouwang parked list` tells which wait for whom\n"));
    return f->refused > 0 ? CLI_FAILED : CLI_GOOD;
}

/* ---- the verb ----------------------------------------------------------------------------- */

/* Returns the number of lines of a file, and has its events marked with its import id. */
static uint64_t begin_file(struct feeding *f, const char *path)
{
    struct sw_buf text = {0};
    struct sw_err err;
    uint64_t n = 0;

    if (sw_file_read(path, SIZE_MAX, &text, &err) == SW_OK) {
        sw_import_id(sw_buf_view(&text), f->import);
        for (size_t i = 0; i < text.n; i++)
            n += text.p[i] == '\n';
        n += text.n > 0 && text.p[text.n - 1] != '\n';
    }
    sw_buf_free(&text);
    return n;
}

bool lines_are_there(const struct lines *in)
{
    return poll(&(struct pollfd){.fd = in->fd, .events = POLLIN}, 1, 0) != 0;
}

enum sw_code lines_read(struct lines *in, struct sw_err *err)
{
    ssize_t n;

    sw_buf_reserve(&in->text, READ_SIZE);
    in->text.n -= in->at;
    memmove(in->text.p, in->text.p + in->at, in->text.n);
    in->at = 0;
    do
        n = read(in->fd, in->text.p + in->text.n, READ_SIZE);
    while (n < 0 && errno == EINTR);
    if (n < 0)
        return sw_fail(err, SW_EIO, "%s: %s", in->name, strerror(errno));
    in->text.n += (size_t)n;
    in->has_ended = n == 0;
    return SW_OK;
}

bool lines_next(struct lines *in, struct sw_str *line)
{
    while (in->at < in->text.n) {
        struct sw_str rest = sw_str_sub(sw_buf_view(&in->text), in->at, in->text.n);

        sw_str_split(&rest, '\n', line);
        if (rest.p == NULL && !in->has_ended)
            return false;
        in->at = in->text.n - rest.n;
        in->number++;
        *line = sw_str_trim(*line);
        if (line->n > 0)
            return true;
    }
    return false;
}

/* Where nothing is there yet, whoever writes may be waiting for our word: so far everything is sent
 * and answered. */
static int publish_lines(struct feeding *f, struct lines *in, bool history)
{
    bool is_pipe = in->fd == STDIN_FILENO || !sw_file_is_regular(in->name);
    int status = CLI_GOOD;
    struct sw_str line;
    struct sw_err err;

    cli_progress_begin(&f->progress, history ? _("history") : _("events"),
                       is_pipe ? 0 : begin_file(f, in->name));
    while (status == CLI_GOOD && !in->has_ended) {
        if (lines_read(in, &err) != SW_OK)
            status = cli_fail("%s", err.text);
        while (status == CLI_GOOD && lines_next(in, &line))
            status = feeding_event(f, line, in->number);
        if (status == CLI_GOOD && (in->has_ended || !lines_are_there(in)))
            status = feeding_flush(f);
    }
    if (!is_pipe)
        cli_progress_end(&f->progress);
    return status;
}

struct publishing {
    struct sw_publisher_conf conf;
    struct sw_curve key;
    struct lines in;
    const char *key_file, *spool, *pub;
    int64_t wait; /* seconds */
    bool quiet;
};

/* False: wrong usage. */
static bool read_options(struct publishing *p, int argc, char **argv)
{
    const char *wait = cli_option(&argc, argv, "--wait");

    p->conf.endpoint = cli_option(&argc, argv, "--endpoint");
    p->conf.server_key = cli_option(&argc, argv, "--server-key");
    p->key_file = cli_option(&argc, argv, "--key");
    p->spool = cli_option(&argc, argv, "--spool");
    p->pub = cli_option(&argc, argv, "--pub");
    p->conf.backfill = cli_flag(&argc, argv, "--history");
    p->quiet = cli_flag(&argc, argv, "--quiet");
    p->in.name = argc == 2 ? argv[1] : "/dev/null";
    if (cli_unknown_options(argc, argv) || (wait != NULL && (!sw_str_int(sw_str(wait), &p->wait) ||
                                                             p->wait < 1 || p->wait > INT32_MAX)))
        return false;
    if (p->key_file == NULL ? p->conf.server_key != NULL
                            : p->conf.server_key == NULL || p->conf.endpoint == NULL)
        return false;
    return p->spool == NULL ? argc == 2 && p->pub == NULL : argc <= 2 && !p->conf.backfill;
}

static enum sw_code open_files(struct publishing *p, struct sw_err *err)
{
    if (strcmp(p->in.name, "-") == 0)
        p->in.name = "stdin";
    else if ((p->in.fd = open(p->in.name, O_RDONLY | O_CLOEXEC)) < 0)
        return sw_fail(err, SW_EIO, "%s: %s", p->in.name, strerror(errno));
    if (p->key_file != NULL) {
        if (!sw_curve_is_key(sw_str(p->conf.server_key)))
            return sw_fail(err, SW_EINVALID,
                           _("%s: expected a key as shouwang keygen makes it, 40 characters"),
                           "--server-key");
        if (sw_curve_load(&p->key, p->key_file, err) != SW_OK)
            return err->code;
        p->conf.key = &p->key;
    }
    return p->spool == NULL ? SW_OK : sw_spool_open(&p->conf.spool, p->spool, err);
}

int cli_publish(struct sw_call *c, int argc, char **argv)
{
    struct publishing p = {.in.fd = STDIN_FILENO, .wait = 60};
    struct feeding f = {.publisher = NULL};
    struct sw_err err;
    int status;

    if (!read_options(&p, argc, argv))
        return CLI_USAGE;
    p.conf.patience = p.spool != NULL ? SW_TIME_NEVER : p.wait * SW_SECOND;
    status = open_files(&p, &err) == SW_OK ? feeding_open(&f, c, p.conf) : cli_fail("%s", err.text);
    if (status == CLI_GOOD) {
        f.file = p.in.name;
        f.quiet = p.quiet;
        status = p.spool != NULL ? feeding_spooled(&f, &p.conf, &p.in, p.pub, p.wait * SW_SECOND)
                                 : publish_lines(&f, &p.in, p.conf.backfill);
        if (feeding_end(&f) != CLI_GOOD)
            status = CLI_FAILED;
    }
    if (p.in.fd > STDIN_FILENO)
        close(p.in.fd);
    sw_buf_free(&p.in.text);
    sw_spool_close(p.conf.spool);
    return status;
}

int cli_history_end(struct sw_call *c, int argc, char **argv)
{
    const char *endpoint = cli_option(&argc, argv, "--endpoint");
    struct sw_err err;
    struct feeding f = {.publisher = NULL};
    int status;

    if (cli_unknown_options(argc, argv) || argc > 1)
        return CLI_USAGE;
    status = feeding_begin(&f, c, endpoint, false);
    if (status != CLI_GOOD)
        return status;
    if (sw_publisher_end_history(f.publisher, &err) != SW_OK)
        status = cli_fail("%s", err.text);
    sw_publisher_close(f.publisher);
    return status;
}
