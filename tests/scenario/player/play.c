/* play.c - runs the service, splits lines into words and checks the record: see play.h. */
#include "play.h"
#include "../../lib/replayed_steps.h"
#include "../../lib/tap.h"
#include "../../unit/service_help.h"
#include "base/text/message_form.h"
#include "base/text/utf8.h"
#include "core/explain/preview.h"
#include "core/rules/messages/texts.h"
#include "core/rules/rules.h"
#include "office/tables/tables.h"
#include "service/store/query_internal.h"
#include <ftw.h>
#include <shouwang/base/date.h>
#include <shouwang/base/json.h>
#include <shouwang/base/mem.h>
#include <sys/statvfs.h>

/* ---- the service's hooks ------------------------------------------------------------------ */

sw_time play_clock(void *play)
{
    const struct play *p = play;

    return p->now + p->machine.leap;
}

static sw_time on_uptime(void *play)
{
    const struct play *p = play;

    return p->now - p->machine.booted;
}

struct sw_machine play_machine(struct play *p, const char *file)
{
    struct sw_machine m = {on_uptime, "", file, p->machine.takes_over ? on_uptime(p) : 0};

    snprintf(m.boot_id, sizeof(m.boot_id), "%u", p->machine.boots);
    return m;
}

/* Checks that a provider of templates could carry an SMS: it has a form, whose fields are neither
 * empty nor too long. */
static void check_form(struct play *p, const struct sw_message_row *m)
{
    struct sw_str rest = m->form, form, field, name;
    bool is_good = rest.n > 0 && sw_sms_segments(sw_utf8_length(m->body)) <= 3;

    while (sw_str_split(&rest, SW_FORM_MARK, &form)) {
        sw_str_split(&form, SW_FIELD_MARK, &name);
        while (sw_str_split(&form, SW_FIELD_MARK, &field)) {
            sw_str_split(&field, '=', &name);
            is_good &= field.n > 0 && sw_utf8_length(field) <= SW_FIELD_CHARACTERS;
        }
    }
    if (m->to.n > 0 && !is_good) {
        note("%.*s", SW_STR_ARG(m->body));
        bail(p, "an SMS does not fit its template");
    }
}

static void on_message(void *ctx, const struct sw_outbox_row *m, bool claimed)
{
    struct play *p = ctx;

    (void)claimed;
    if (m->state == SW_OUT_FINAL)
        return;
    for (size_t i = 0; i < p->n_sent; i++) {
        if (!sw_str_is(m->message.id, p->sent[i].id))
            continue;
        if (m->message.created != p->sent[i].at || m->message.number != p->sent[i].number)
            bail(p, "two messages have one id");
        return; /* the same message, offered again after a restart */
    }
    check_form(p, &m->message);
    p->sent = sw_grow(p->sent, &p->cap_sent, p->n_sent + 1, sizeof(*p->sent));
    p->sent[p->n_sent++] = (struct sent){sw_str_dup(m->message.id),
                                         sw_str_dup(m->message.to),
                                         sw_str_dup(m->message.gateway),
                                         sw_str_dup(m->message.body),
                                         sw_str_dup(m->message.kind),
                                         m->message.number,
                                         m->message.created,
                                         "",
                                         false,
                                         false,
                                         false,
                                         false};
}

static void on_fatal(void *ctx, const char *why)
{
    struct play *p = ctx;

    if (p->is_on_faulty_disk)
        end_by_power_cut(p);
    printf("Bail out! %s:%u: the store failed: %s\n", p->file, p->line, why);
    exit(1);
}

static void on_ack(void *ctx, uint64_t token, const struct sw_ack *a)
{
    struct play *p = ctx;

    (void)token;
    p->ack = *a;
    snprintf(p->ack_text, sizeof(p->ack_text), "%.*s", SW_STR_ARG(a->text));
}

/* ---- starting and stopping ---------------------------------------------------------------- */

void bail(struct play *p, const char *why)
{
    printf("Bail out! %s:%u: %s\n", p->file, p->line, why);
    exit(1);
}

void load_service(struct play *p)
{
    static struct sw_active_layouts layouts; /* shared by all counties; it follows their rules */
    bool is_cached = p->starts++ % 3 < 2 && p->snapshot != NULL;
    struct sw_service_conf conf = {
        .backend = sw_backend_for(p->database),
        .where = p->database,
        .marks = play_path(p, "s.marks", p->marks),
        .key_file = play_path(p, "s.key", p->key_file),
        .snapshot = is_cached ? p->snapshot : NULL,
        .machine = play_machine(p, play_path(p, "s.boot", p->boot_file)),
        .hooks = {p, play_clock, claim_none, on_message, keep_change, NULL, on_fatal},
        .layouts = {sw_active_layouts_read, &layouts},
        .rebuilding = p->rebuilding,
        .rules = sw_ruleset_ref(p->ruleset),
    };
    struct sw_err err;

    p->is_cached = is_cached;
    p->shortened_in = 0;
    if (sw_service_open(&p->service, &conf, &err) != SW_OK)
        bail(p, err.text);
    sw_service_use_voice(p->service, sw_str(p->has_voice ? "voice" : ""));
}

void open_service(struct play *p)
{
    load_service(p);
    while (sw_service_pass_time(p->service)) {}
}

void close_service(struct play *p)
{
    sw_query_close(p->reader);
    p->reader = NULL;
    sw_service_close(p->service);
}

/* Returns the files without the quarterly question, which would add a case to every village of
 * every scenario. One that is about it sets the parameter again. Frees `files`. */
static struct sw_bundle *without_survey(struct sw_bundle *files)
{
    static const char quarterly[] = "unit: 个月, value: 3,";
    struct sw_buf packed = {0};

    for (struct sw_bundle_file *f = files->file; f < SW_ARRAY_END(files->file, files->n); f++) {
        const char *at = strstr(f->text.p, quarterly);

        if (at != NULL && sw_str_is(f->name, "reported.yaml"))
            f->text = sw_arena_printf(&files->arena, "%.*sunit: 个月, value: unset,%s",
                                      (int)(at - f->text.p), f->text.p, at + strlen(quarterly));
    }
    sw_bundle_pack(files, &packed);
    sw_bundle_free(files);
    files = sw_bundle_unpack(sw_buf_view(&packed), NULL);
    sw_buf_free(&packed);
    return files;
}

void load_rules(struct play *p, const char *dir)
{
    struct sw_buf text = {0};
    struct sw_diag diag = {0};
    struct sw_err err;
    struct sw_bundle *files = sw_bundle_load(dir, &err);

    if (files == NULL)
        bail(p, err.text);
    sw_ruleset_free(p->ruleset);
    p->ruleset = sw_ruleset_build(without_survey(files), dir, &diag);
    sw_diag_format(&diag, &text);
    sw_diag_free(&diag);
    if (p->ruleset == NULL) {
        printf("# %.*s\n", SW_STR_ARG(sw_buf_view(&text)));
        bail(p, "the rules do not load");
    }
    p->zone = sw_ruleset_schema(p->ruleset)->zone;
    sw_buf_free(&text);
}

/* ---- sending inputs ----------------------------------------------------------------------- */

/* Returns JSON with a space after each comma and colon, as Python writes it, with `\/` as PHP does,
 * and with the escapes that both use beyond ASCII. */
static struct sw_str respell(struct sw_str json, struct sw_buf *out)
{
    bool is_in_string = false;

    for (size_t at = 0; at < json.n;) {
        const unsigned int c = (unsigned int)sw_utf8_next(json, &at);

        is_in_string ^= c == '"';
        if (c > 0xffff)
            sw_buf_printf(out, "\\u%04x\\u%04x", 0xd7c0 + (c >> 10), 0xdc00 + (c & 0x3ff));
        else if (c > 0x7f)
            sw_buf_printf(out, "\\u%04x", c);
        else if (c == '/')
            sw_buf_cstr(out, "\\/");
        else
            sw_buf_char(out, (char)c);
        if (c == '\\' && at < json.n)
            sw_buf_char(out, json.p[at++]);
        if (!is_in_string && (c == ',' || c == ':'))
            sw_buf_char(out, ' ');
    }
    return sw_buf_view(out);
}

void offer(struct play *p, enum sw_input_kind kind, struct sw_str body)
{
    static struct sw_source source = {"scenario", NULL, on_ack, NULL};
    struct sw_offer o = {.source = &source,
                         .watcher = p->watcher,
                         .kind = kind,
                         .body = body,
                         .author = p->author,
                         .is_row = p->is_row,
                         .table = p->table,
                         .more = p->in_batch};
    struct sw_buf respelt = {0};

    /* The events of rows come only from the importer. */
    if (getenv("SPELLING") != NULL && kind == SW_IN_EVENT && !o.is_row &&
        sw_utf8_check(body) == body.n)
        o.body = respell(body, &respelt);
    if (sw_str_drop_front(&o.author, "feed/")) {
        o.feed = o.author;
        o.author = SW_STR("");
    }
    source.ctx = p;
    p->ack = (struct sw_ack){.kind = SW_ACK_LATER, .reason = ""};
    if (!sw_service_push(p->service, &o))
        bail(p, "the part turned an input away");
    sw_buf_free(&respelt);
    while (!p->in_batch && sw_service_pass_time(p->service)) {}
    if (sw_utf8_check(sw_str(p->ack_text)) < strlen(p->ack_text))
        bail(p, "the reason for a refusal is not UTF-8");
}

/* ---- restarts and changes of rules --------------------------------------------------------- */

static sw_day this_month(const struct play *p)
{
    return sw_retention_start(sw_engine_day(sw_service_engine(p->service)), 0);
}

bool awaits_purge(const struct play *p)
{
    return p->shortened_in != 0 && p->shortened_in == this_month(p);
}

/* Compares two retention periods, of which 0 means for ever. */
static bool is_shorter(int32_t days, int32_t before)
{
    return days > 0 && (before == 0 || days < before);
}

static bool shortens_retention(const struct sw_ruleset *rules, const struct sw_ruleset *old)
{
    for (size_t i = 1; i < rules->schema->n_streams; i++) {
        const struct sw_stream *now = &rules->schema->streams[i];
        const struct sw_stream *was = sw_schema_stream(old->schema, now->name);

        if (was != NULL && is_shorter(now->retention, was->retention))
            return true;
    }
    return is_shorter(sw_ruleset_case_retention(rules), sw_ruleset_case_retention(old));
}

/* Restarts the service, either as after a crash (only committed data survives) or after a clean
 * shutdown with a snapshot. */
void do_crash(struct play *p, struct sw_str *word, size_t n)
{
    uint64_t digest = sw_engine_digest(sw_service_engine(p->service));
    const bool purges = awaits_purge(p);

    (void)word;
    (void)n;
    close_service(p); /* writes nothing in synchronous mode: every push was committed */
    load_service(p);
    if (purges)
        sw_service_hold_purge(p->service, true);
    while (sw_service_pass_time(p->service)) {}
    if (sw_engine_digest(sw_service_engine(p->service)) != digest) {
        note("%s:%u: the log gives another state", p->file, p->line);
        p->is_another = true;
    }
    sw_service_hold_purge(p->service, false);
    while (sw_service_pass_time(p->service)) {}
}

/* Activates the rules. The result must match the preview byte for byte, and the preview must not
 * have changed the state. */
void activate(struct play *p)
{
    struct sw_arena arena = {0};
    struct sw_json *root;
    const struct sw_engine *e = sw_service_engine(p->service);
    struct sw_preview asked = {
        .rules = p->ruleset, .now = sw_service_now(p->service), .listed = 100};
    uint64_t before = sw_engine_digest(e);
    uint64_t foretold = 0;
    struct sw_err err;
    bool seen;

    sw_ruleset_free(p->previous);
    p->previous = sw_ruleset_ref((struct sw_ruleset *)(uintptr_t)sw_engine_rules(e));
    sw_buf_clear(&p->preview);
    seen = sw_engine_preview(e, &asked, &p->preview, &foretold, &err) == SW_OK;
    sw_buf_clear(&p->ahead);
    if (seen && sw_json_parse(&arena, sw_buf_view(&p->preview), &root, &err) == SW_OK &&
        sw_date_parse(sw_json_text(root, "next_change_on"), &asked.until))
        seen = sw_engine_preview(e, &asked, &p->ahead, NULL, &err) == SW_OK;
    sw_arena_free(&arena);
    p->is_surprised |= sw_engine_digest(e) != before;
    seen &= sw_service_activate(p->service, sw_ruleset_ref(p->ruleset), NULL, NULL);
    while (sw_service_pass_time(p->service)) {}
    p->n_previews += seen;
    if (seen && shortens_retention(p->ruleset, p->previous))
        p->shortened_in = this_month(p);
    if (seen && sw_engine_digest(sw_service_engine(p->service)) != foretold) {
        note("%s:%u: the preview was another state", p->file, p->line);
        p->is_surprised = true;
    }
}

/* ---- lines -------------------------------------------------------------------------------- */

/* Splits a line at spaces. Double quotes group words, and # starts a comment. */
static size_t split_words(char *line, struct sw_str *word)
{
    size_t n = 0;
    char *at = line;

    while (n < WORDS_MAX) {
        char *end;

        at += strspn(at, " \t\r\n");
        if (*at == '\0' || *at == '#')
            break;
        if (*at == '"') {
            end = strchr(++at, '"');
            if (end == NULL)
                end = at + strlen(at);
        } else {
            end = at + strcspn(at, " \t\r\n");
        }
        word[n++] = (struct sw_str){at, (size_t)(end - at)};
        at = *end == '\0' ? end : end + 1;
    }
    return n;
}

/* many N COMMAND …: runs the command N times, replacing % by 1 … N. With M-N, % is M … N. */
static void run_many(struct play *p, const struct sw_str *word, size_t n)
{
    struct sw_arena arena = {0};
    struct sw_str last = n < 3 ? SW_STR("") : word[1];
    struct sw_str part;
    int64_t from = 1;
    int64_t to;

    if (memchr(last.p, '-', last.n) != NULL && sw_str_split(&last, '-', &part) &&
        !sw_str_int(part, &from))
        bail(p, "many M-N takes two numbers");
    if (n < 3 || !sw_str_int(last, &to))
        bail(p, "how often, and what?");
    for (int64_t k = from; k <= to; k++) {
        struct sw_str filled[WORDS_MAX];

        for (size_t i = 2; i < n; i++) {
            const char *mark = memchr(word[i].p, '%', word[i].n);
            size_t at = mark == NULL ? word[i].n : (size_t)(mark - word[i].p);

            filled[i - 2] =
                mark == NULL
                    ? word[i]
                    : sw_arena_printf(&arena, "%.*s%lld%.*s", (int)at, word[i].p, (long long)k,
                                      SW_STR_ARG(sw_str_sub(word[i], at + 1, SIZE_MAX)));
        }
        run_command(p, filled, n - 2);
        sw_arena_reset(&arena);
    }
    sw_arena_free(&arena);
}

/* batch N event … + N event …: like many, but as one request, without a commit after each event */
static void run_batch(struct play *p, const struct sw_str *word, size_t n)
{
    struct sw_engine_counts before;
    struct sw_engine_counts after;

    if (n < 3 || !sw_str_is(word[2], "event"))
        bail(p, "a batch holds events");
    sw_engine_count(sw_service_engine(p->service), &before);
    p->in_batch = true;
    for (size_t first = 0, end = 1; end <= n; end++) {
        if (end < n && !sw_str_is(word[end], "+"))
            continue;
        run_many(p, word + first, end - first);
        first = end;
    }
    p->in_batch = false;
    sw_service_flush(p->service);
    while (sw_service_pass_time(p->service)) {}
    sw_engine_count(sw_service_engine(p->service), &after);
    p->evaluations = after.evaluations - before.evaluations;
}

void run_line(struct play *p, char *line)
{
    struct sw_str word[WORDS_MAX];
    size_t n = split_words(line, word);

    if (n == 0)
        return;
    if (sw_str_is(word[0], "clock") && n > 1) {
        sw_day day;

        if (p->service != NULL || !sw_date_parse(word[1], &day))
            bail(p, "clock DATE comes first");
        if (n > 2) {
            char *dir = sw_str_dup(word[2]);

            load_rules(p, dir);
            free(dir);
        }
        p->now = sw_zone_midnight(p->zone, day) + 32400 * SW_SECOND;
        open_service(p);
        return;
    }
    if (sw_str_is(word[0], "many"))
        run_many(p, word, n);
    else if (sw_str_is(word[0], "batch"))
        run_batch(p, word, n);
    else
        run_command(p, word, n);
    report_deliveries(p);
}

static void on_finding(void *ctx, struct sw_str finding)
{
    ++*(size_t *)ctx;
    note("%.*s", SW_STR_ARG(finding));
}

static void on_erased(void *found, const struct sw_erased_row *row)
{
    (void)row;
    *(bool *)found = true;
}

/* Checks whether any data was removed by erasure or retention. */
static bool has_forgotten(struct sw_query *q, struct sw_err *err)
{
    struct sw_store_cursor u = sw_query_cursor(q, QUERY_LAST_PURGE);
    bool has = false;

    while (sw_cursor_next(&u))
        has = sw_get_int(&u) > 0;
    return sw_cursor_end(&u, err) == SW_OK &&
           sw_query_erased(q, 0, on_erased, &has, err) == SW_OK && has;
}

/* Checks that the database is intact and that replaying the log reproduces every step. The replay
 * is waived only after an upgrade, or if erasure or retention has removed data. */
bool has_sound_record(struct play *p)
{
    struct sw_query *q;
    struct sw_err err;
    size_t n = 0;
    bool good;

    if (play_query(p, &q, &err) != SW_OK)
        bail(p, err.text);
    good = sw_query_check(q, on_finding, &n, &err) == SW_OK &&
           sw_query_check_sealed(q, &err) == SW_OK &&
           (p->is_upgraded || has_forgotten(q, &err) || check_replayed_steps(q, &err) == SW_OK);
    if (!good)
        note("%s", err.text);
    sw_query_close(q);
    return good && n == 0;
}

/* Creates the temporary folder, on a RAM disk if it has enough space (containers have only 64 MB).
 * Syncing a real disk after every line would take most of the run time. */
static void make_folder(struct play *p)
{
    static const char *const places[] = {"/dev/shm", "/tmp"};

    for (size_t i = 0; i < SW_COUNTOF(places); i++) {
        struct statvfs fs;

        if (statvfs(places[i], &fs) != 0 || fs.f_bavail < BYTES_MAX / fs.f_frsize)
            continue;
        snprintf(p->folder, sizeof(p->folder), "%s/shouwang-scn-XXXXXX", places[i]);
        if (mkdtemp(p->folder) != NULL)
            return;
    }
    bail(p, "no temporary folder");
}

void play_begin(struct play *p, bool with_snapshots)
{
    struct sw_buf snapshot = {0};

    make_folder(p);
    snprintf(p->database, sizeof(p->database), "%s/s.db", p->folder);
    if (getenv("TEST_POSTGRES") != NULL)
        create_schema(p, getenv("TEST_POSTGRES"));
    if (with_snapshots)
        sw_buf_printf(&snapshot, "%s/s.snap", p->folder);
    p->snapshot = snapshot.p;
    /* The rules' own tests would take a fifth of the time, and every daemon of e2e/ runs them. */
    load_rules(p, p->rules);
}

static int remove_entry(const char *path, const struct stat *st, int kind, struct FTW *at)
{
    (void)st;
    (void)kind;
    (void)at;
    return remove(path);
}

void remove_folder(const char *path)
{
    nftw(path, remove_entry, 4, FTW_DEPTH | FTW_PHYS);
}

void play_end(struct play *p)
{
    close_service(p);
    sw_ruleset_free(p->ruleset);
    sw_ruleset_free(p->previous);
    for (size_t i = 0; i < p->n_sent; i++) {
        free(p->sent[i].id);
        free(p->sent[i].to);
        free(p->sent[i].gateway);
        free(p->sent[i].body);
        free(p->sent[i].kind);
    }
    free(p->sent);
    for (size_t i = 0; i < p->n_type_counts; i++)
        free(p->type_count[i].type);
    free(p->type_count);
    sw_buf_free(&p->bad_rows);
    sw_buf_free(&p->register_diff);
    sw_buf_free(&p->preview);
    sw_buf_free(&p->ahead);
    sw_buf_free(&p->diagnostics);
    free(p->snapshot);
    remove_folder(p->folder);
    if (p->is_on_postgres)
        drop_schema(p);
}
