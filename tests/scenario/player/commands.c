/* commands.c - the scenario lines that send inputs, move the clock or change the rules. */
#include "base/os/file.h"
#include "base/text/number.h"
#include "base/text/scan.h"
#include "core/engine/feeds/feeds.h"
#include "core/rules/folder.h"
#include "office/tables/rows/table.h"
#include "play.h"
#include "service/intake/posted.h"
#include "warning.h"
#include <shouwang/base/date.h>
#include <shouwang/base/json.h>
#include <shouwang/base/mem.h>
#include <stdckdint.h>
#include <stdlib.h>
#include <unistd.h>

static void do_as(struct play *p, struct sw_str *word, size_t n)
{
    p->author = word[1];
    run_command(p, word + 2, n - 2);
    p->author = SW_STR("");
}

static const struct sw_stream *stream_named(const struct play *p, struct sw_str type)
{
    const struct sw_schema *s = sw_ruleset_schema(p->ruleset);

    return sw_str_is(type, "registry.household") ? &s->streams[SW_FACTS]
                                                 : sw_schema_stream(s, type);
}

/* Writes a field's value with its JSON type. Outside the schema, only feed.batch.closed and
 * case.act have numbers, and only registry events have booleans. */
static void put_value(struct sw_jw *w, const char *type, const struct sw_field *f, struct sw_str v)
{
    double d;
    bool number = f == NULL ? strcmp(type, SW_BATCH_CLOSED) == 0 || strcmp(type, SW_CASE_ACT) == 0
                            : f->type == SW_FMONEY || f->type == SW_FINT || f->type == SW_FNUMBER;

    bool truth = f == NULL ? sw_str_starts(sw_str(type), SW_STR("registry.")) &&
                                 (sw_str_is(v, "true") || sw_str_is(v, "false"))
                           : f->type == SW_FBOOL;

    if ((number && sw_double_parse(v, &d)) || truth)
        sw_jw_raw(w, v);
    else
        sw_jw_str(w, v);
}

static void count_event(struct play *p, const char *type)
{
    for (size_t i = 0; i < p->n_type_counts; i++) {
        if (strcmp(p->type_count[i].type, type) == 0) {
            p->type_count[i].n++;
            return;
        }
    }
    p->type_count =
        sw_grow(p->type_count, &p->cap_type_counts, p->n_type_counts + 1, sizeof(*p->type_count));
    p->type_count[p->n_type_counts++] = (struct type_count){sw_strdup(type), 1};
}

/* Sends an event built from key=value words. The keys on, at, id, reverses and stated, and those
 * that identify a person, go into the envelope. */
static void send_event(struct play *p, const char *type, const char *subject, struct sw_str *word,
                       size_t n)
{
    static const char *const envelope[] = {"on",     "at",         "id",          "reverses",
                                           "stated", "personname", "personbirth", "personarea",
                                           "file",   "via"};
    const struct sw_stream *st = stream_named(p, sw_str(type));
    struct sw_str given[SW_COUNTOF(envelope)] = {{NULL, 0}};
    struct sw_buf data = {0};
    struct sw_buf out = {0};
    struct sw_jw d = {.out = &data};
    struct sw_jw w = {.out = &out};
    char text[SW_RFC3339_SIZE];
    char id[32];
    sw_time when = p->now;
    sw_day day;

    sw_jw_object(&d);
    for (size_t i = 0; i < n; i++) {
        struct sw_str value = word[i];
        struct sw_str key;
        bool is_envelope = false;

        sw_str_split(&value, '=', &key);
        for (size_t k = 0; k < SW_COUNTOF(envelope); k++) {
            if (sw_str_is(key, envelope[k])) {
                given[k] = value;
                is_envelope = true;
            }
        }
        if (is_envelope)
            continue;
        sw_jw_key_str(&d, key);
        put_value(&d, type, st == NULL ? NULL : sw_stream_field(st, key, NULL), value);
    }
    sw_jw_end(&d);
    if (given[0].n > 0 && sw_date_parse(given[0], &day))
        when = sw_zone_midnight(p->zone, day) + 43200 * SW_SECOND;
    if (given[1].n > 0)
        sw_rfc3339_parse(given[1], &when);
    snprintf(id, sizeof(id), "s%u", ++p->serial);
    sw_jw_object(&w);
    sw_jw_member(&w, "specversion", SW_STR("1.0"));
    sw_jw_member(&w, "source", given[9].n > 0 ? given[9] : SW_STR("scenario"));
    sw_jw_member(&w, "id", given[2].n > 0 ? given[2] : sw_str(id));
    sw_jw_member(&w, "type", sw_str(type));
    sw_jw_member(&w, "subject", sw_str(subject));
    sw_jw_member(&w, "time", sw_str(sw_rfc3339_format(when, 0, text)));
    if (sw_date_parse(given[4], &day)) {
        when = sw_zone_midnight(p->zone, day);
        sw_jw_member(&w, "recordedtime", sw_str(sw_rfc3339_format(when, 0, text)));
    }
    if (given[3].n > 0)
        sw_jw_member(&w, "reverses", given[3]);
    for (size_t k = 5; k < 8; k++) {
        if (given[k].n > 0)
            sw_jw_member(&w, envelope[k], given[k]);
    }
    if (given[8].n > 0) {
        sw_import_id(given[8], id);
        sw_jw_member(&w, SW_IMPORT_ID, sw_str(id));
    }
    if (given[3].n == 0 || data.n > 2) {
        sw_jw_key(&w, "data");
        sw_jw_raw(&w, sw_buf_view(&data));
    }
    sw_jw_end(&w);
    offer(p, SW_IN_EVENT, sw_buf_view(&out));
    if (p->ack.kind == SW_ACK_STORED && given[3].n == 0)
        count_event(p, type);
    sw_buf_free(&data);
    sw_buf_free(&out);
}

/* ---- commands ----------------------------------------------------------------------------- */

static const char *joined(char out[256], const char *a, struct sw_str b)
{
    snprintf(out, 256, "%s%.*s", a, SW_STR_ARG(b));
    return out;
}

static void must_be_stored(struct play *p)
{
    if (p->ack.kind != SW_ACK_STORED)
        bail(p, p->ack_text[0] == '\0' ? "was not stored" : p->ack_text);
}

/* event TYPE SUBJECT k=v … (a subject without '/' is a household) */
static void do_event(struct play *p, struct sw_str *word, size_t n)
{
    char type[256];
    char subject[256];
    bool bare = memchr(word[2].p, '/', word[2].n) == NULL;

    /* An erasure must delete the snapshot. A service that was started without it does not know its
     * path. */
    if (sw_str_is(word[1], "person.erase") && p->snapshot != NULL && !p->is_cached)
        unlink(p->snapshot);
    send_event(p, joined(type, "", word[1]), joined(subject, bare ? "household/" : "", word[2]),
               word + 3, n - 3);
}

/* area CODE name=… | household ID area=… | person ID household=… | cadre … | team … | assignment */
/* act NUMBER ACT by=CADRE … */
static void do_act(struct play *p, struct sw_str *word, size_t n)
{
    char subject[256];
    char act[256];
    struct sw_str field[WORDS_MAX];

    field[0] = sw_str(joined(act, "act=", word[2]));
    memcpy(field + 1, word + 3, (n - 3) * sizeof(*word));
    send_event(p, SW_CASE_ACT, joined(subject, "case/", word[1]), field, n - 2);
}

static void do_register(struct play *p, struct sw_str *word, size_t n)
{
    char type[256];
    char subject[256];
    char entity[256];

    joined(entity, "", word[0]);
    snprintf(subject, sizeof(subject), "%.100s/%.*s", entity, SW_STR_ARG(word[1]));
    send_event(p, joined(type, "registry.", word[0]), subject, word + 2, n - 2);
    must_be_stored(p);
}

/* Parses a local time such as "2026-03-01T15:30", with optional seconds. */
static bool local_time(const struct play *p, struct sw_str text, sw_time *at)
{
    char utc[SW_RFC3339_SIZE];
    sw_day day;

    snprintf(utc, sizeof(utc), "%.*s%sZ", SW_STR_ARG(text), text.n == 16 ? ":00" : "");
    if (!sw_rfc3339_parse(sw_str(utc), at) || !sw_date_parse(sw_str_sub(text, 0, 10), &day))
        return false;
    *at += sw_zone_midnight(p->zone, day) - (sw_time)day * 86400 * SW_SECOND;
    return true;
}

/* accept WHO PERSON by=… | decline WHO by=… reason=…: sends the same event as the CLI */
static void do_decide(struct play *p, struct sw_str *word, size_t n)
{
    struct sw_arena arena = {0};
    const struct sw_json *m = find_mismatch(p, &arena, word[1]);
    struct sw_str out[WORDS_MAX];
    char subject[64];
    size_t k = 0;

    if (m == NULL)
        bail(p, "nobody like this is in the list");
    snprintf(subject, sizeof(subject), "match/%.*s", SW_STR_ARG(sw_json_text(m, "id")));
    for (size_t i = 2; i < n; i++)
        out[k++] = i == 2 && sw_str_is(word[0], "accept")
                       ? sw_arena_printf(&arena, "person=%.*s", SW_STR_ARG(word[2]))
                       : word[i];
    if (sw_str_is(word[0], "accept") &&
        (sw_str_is(sw_json_text(sw_json_get(m, "idno_status"), "name"), "unknown") ||
         sw_str_is(sw_json_text(sw_json_get(m, "idno_status"), "name"), "shared")))
        out[k++] = sw_arena_printf(&arena, "idno=%.*s", SW_STR_ARG(sw_json_text(m, "idno")));
    send_event(p, "registry.match", subject, out, k);
    sw_arena_free(&arena);
}

/* drop WHO by=… reason=…: drops all pending events about this person */
static void do_drop(struct play *p, struct sw_str *word, size_t n)
{
    struct sw_arena arena = {0};
    const struct sw_engine *e = sw_service_engine(p->service);
    const struct sw_json *m;
    char subject[64] = "pending/";

    if (sw_str_is(word[1], "newest") && sw_n_pending(e) > 0)
        sw_match_id_format(sw_pending_person_number(sw_pending_get(e, sw_n_pending(e) - 1)),
                           subject + strlen(subject));
    else if ((m = find_mismatch(p, &arena, word[1])) != NULL)
        snprintf(subject, sizeof(subject), "pending/%.*s", SW_STR_ARG(sw_json_text(m, "id")));
    else
        bail(p, "nobody like this is in the list");
    send_event(p, "pending.drop", subject, word + 2, n - 2);
    sw_arena_free(&arena);
}

/* Advances the clock to `end`, letting the service run whenever work is due. */
static void run_until(struct play *p, sw_time end)
{
    while (p->now < end) {
        sw_time next = sw_engine_next(sw_service_engine(p->service));

        p->now = next > p->now && next < end ? next : end;
        while (sw_service_pass_time(p->service)) {}
        if (p->woken != NULL)
            p->woken(p);
        report_deliveries(p);
    }
}

/* Parses a duration such as "90s", "1h30m" or "250ms" into microseconds. A year has 365 days.
 * Returns false if the text is malformed or too large. */
static bool parse_duration(struct sw_str s, sw_time *out)
{
    static const struct {
        const char *name;
        sw_time value;
    } units[] = {
        {"y", 365 * 86400 * SW_SECOND},
        {"w", 7 * 86400 * SW_SECOND},
        {"d", 86400 * SW_SECOND},
        {"h", 3600 * SW_SECOND},
        {"ms", SW_SECOND / 1000},
        {"m", 60 * SW_SECOND},
        {"s", SW_SECOND},
    };
    sw_time total = 0;
    size_t at = 0;

    while (at < s.n) {
        int64_t count = 0;
        sw_time part;
        size_t start = at;
        size_t u = 0;

        while (at < s.n && s.p[at] >= '0' && s.p[at] <= '9' && at - start < 15)
            count = count * 10 + (s.p[at++] - '0');
        while (u < SW_COUNTOF(units) &&
               !sw_str_starts(sw_str_sub(s, at, s.n), sw_str(units[u].name)))
            u++;
        if (at == start || u == SW_COUNTOF(units) || ckd_mul(&part, count, units[u].value) ||
            ckd_add(&total, total, part))
            return false;
        at += strlen(units[u].name);
    }
    *out = total;
    return s.n > 0;
}

/* pass 30d, or until 2026-03-01 (nine in the morning), or until 2026-03-01T15:30 */
static void do_pass(struct play *p, struct sw_str *word, size_t n)
{
    sw_time length;
    sw_time end = p->now;
    sw_day day;

    (void)n;
    if (sw_str_is(word[0], "pass") && parse_duration(word[1], &length))
        end += length;
    else if (sw_date_parse(word[1], &day))
        end = sw_zone_midnight(p->zone, day) + 32400 * SW_SECOND; /* nine in the morning */
    else if (!local_time(p, word[1], &end))
        bail(p, "a duration or a date is wanted");
    if (end < p->now)
        bail(p, "this is over");
    run_until(p, end);
}

static void do_reply(struct play *p, struct sw_str *word, size_t n)
{
    struct sw_buf out = {0};
    struct sw_jw w = {.out = &out};
    char id[32];

    (void)n;
    snprintf(id, sizeof(id), "r%u", ++p->serial);
    sw_jw_object(&w);
    sw_jw_member(&w, "gateway", SW_STR("sms"));
    sw_jw_member(&w, "id", sw_str(id));
    sw_jw_member(&w, "from", word[1]);
    sw_jw_member(&w, "text", word[2]);
    sw_jw_end(&w);
    offer(p, SW_IN_REPLY, sw_buf_view(&out));
    sw_buf_free(&out);
}

/* warning SOURCE TYPE element=text …: an alert in XML, as the weather service would post it. */
static void do_warning(struct play *p, struct sw_str *word, size_t n)
{
    const struct sw_engine *e = sw_service_engine(p->service);
    struct sw_post in = {.feed = SW_STR("气象局"), .source = word[1], .engine = e, .now = p->now};
    struct sw_posted out = {.n = 0};
    struct sw_buf xml = {0};
    struct sw_err err;
    enum sw_refusal why;

    warning_xml(word[2], word + 3, n - 3, p->now, &xml);
    in.body = sw_buf_view(&xml);
    in.schema = sw_ruleset_schema(p->ruleset);
    in.registry = sw_engine_registry(e);
    why = sw_cap_read(&in, &out, &err);
    p->ack = (struct sw_ack){
        why == SW_ACCEPTED ? SW_ACK_REPEATED : SW_ACK_REFUSED, sw_refusal_name(why), {NULL, 0}, 0};
    for (size_t i = 0; i < out.n && why == SW_ACCEPTED; i++)
        offer(p, SW_IN_EVENT, out.event[i]);
    sw_arena_free(&out.arena);
    sw_buf_free(&xml);
}

/* Counts a refused row, and returns it with a copy of the reason in `arena`. */
static struct sw_refused_row refuse_row(struct play *p, uint32_t line, struct sw_str why,
                                        const char *code, struct sw_arena *arena)
{
    p->rows[SW_ACK_REFUSED]++;
    sw_buf_printf(&p->bad_rows, "%u: %.*s\n", line, SW_STR_ARG(why));
    return (struct sw_refused_row){line, sw_arena_str(arena, why), sw_str(code)};
}

/* In a scenario the import id is that of the file's name, so `file=` needs no file on disk. */
static void take_rows(struct play *p, struct sw_table *t, struct sw_str name)
{
    SW_ROWS(struct sw_refused_row) refused = {0};
    struct sw_arena arena = {0};
    struct sw_buf text = {0};
    struct sw_buf marked = {0};
    char id[SW_MATCH_SIZE];
    enum sw_row row;
    uint32_t line;

    sw_import_id(name, id);
    p->skipped_rows = 0;
    p->is_row = true;
    p->table = &(struct sw_table_match){.round = SW_LAST_ROUND};
    while ((row = sw_table_next(t, &line, &text)) != SW_ROW_END) {
        if (row == SW_ROW_EVENT) {
            offer(p, SW_IN_EVENT, sw_import_mark(sw_buf_view(&text), id, &marked));
            sw_service_flush(p->service);
            p->skipped_rows -= line == 0; /* its event counts */
        }
        if (row == SW_ROW_REFUSED)
            *SW_ADD(refused) = refuse_row(p, line, sw_buf_view(&text), "", &arena);
        else if (p->ack.kind == SW_ACK_REFUSED)
            *SW_ADD(refused) = refuse_row(p, line, sw_str(p->ack_text), p->ack.reason, &arena);
        else if (!sw_str_has(sw_buf_view(&text), "\"registry.cadre\"")) /* its duty counts */
            p->rows[p->ack.kind]++;
    }
    while (!sw_service_end_batch(p->service, SW_TABLE_BATCH, p->author, sw_str(id))) {}
    sw_service_flush(p->service);
    while (sw_service_pass_time(p->service)) {}
    sw_table_match_free(p->table);
    p->table = NULL;
    p->is_row = false;
    p->skipped_rows += (size_t)sw_table_facts(t)->skipped;
    list_refused_rows(p, t, refused.at, refused.n, id);
    free(refused.at);
    sw_arena_free(&arena);
    sw_buf_free(&marked);
    sw_buf_free(&text);
}

/* retract FILE by=… reason=…: a file of an `import` line, or of events with `file=FILE` */
static void do_retract(struct play *p, struct sw_str *word, size_t n)
{
    char id[SW_MATCH_SIZE];
    char subject[256];

    sw_import_id(word[1], id);
    send_event(p, SW_IMPORT_RETRACT, joined(subject, "import/", sw_str(id)), word + 2, n - 2);
}

/* import FILE [FOLDER]: imports a table from beside the scenario, using the matching layout of the
 * active rules or of FOLDER. */
static void do_import(struct play *p, struct sw_str *word, size_t n)
{
    const struct sw_bundle *active = sw_ruleset_bundle(p->ruleset);
    struct sw_diag diag = {0};
    struct sw_layouts all;
    struct sw_table *t = NULL;
    struct sw_buf path = {0};
    struct sw_buf dir = {0};
    struct sw_buf bytes = {0};
    struct sw_err err = {.code = SW_OK};

    memset(p->rows, 0, sizeof(p->rows));
    sw_buf_clear(&p->bad_rows);
    sw_buf_printf(&path, "%s/%.*s", p->folder, SW_STR_ARG(word[1])); /* from a `table` line */
    if (access(path.p, F_OK) != 0) {
        sw_buf_clear(&path);
        sw_file_resolve(p->file, word[1], &path);
    }
    if (sw_file_read(path.p, BYTES_MAX, &bytes, &err) != SW_OK)
        bail(p, err.text);
    if (n > 2)
        sw_file_resolve(p->file, word[2], &dir);
    if (!sw_layouts_load(n > 2 ? dir.p : p->rules, sw_ruleset_schema(p->ruleset), &all, &diag))
        bail(p, "the layouts of tables do not load");
    for (const struct sw_bundle_file *f = active->file; f < active->file + active->n; f++) {
        if (sw_is_layout_file(f->name))
            sw_layouts_add(&all, f->name, f->text, sw_ruleset_schema(p->ruleset), &diag);
    }
    if (sw_table_choose(&t,
                        &(struct sw_table_request){.schema = sw_ruleset_schema(p->ruleset),
                                                   .layouts = &all,
                                                   .puts_reversed_last = true,
                                                   .now = p->now,
                                                   .name = strrchr(path.p, '/') + 1},
                        sw_buf_view(&bytes), &err) != SW_OK)
        bail(p, err.text);
    take_rows(p, t, word[1]);
    sw_table_close(t);
    sw_layouts_free(&all);
    sw_diag_free(&diag);
    sw_buf_free(&path);
    sw_buf_free(&dir);
    sw_buf_free(&bytes);
}

/* table FILE ROW …: writes the rows to a file in the temporary folder and imports it. */
static void do_table(struct play *p, struct sw_str *word, size_t n)
{
    struct sw_buf path = {0};
    struct sw_buf text = {0};
    struct sw_err err;

    sw_buf_printf(&path, "%s/%.*s", p->folder, SW_STR_ARG(word[1]));
    for (size_t i = 2; i < n; i++)
        sw_buf_printf(&text, "%.*s\n", SW_STR_ARG(word[i]));
    if (sw_file_replace(path.p, sw_buf_view(&text), &err) != SW_OK)
        bail(p, err.text);
    do_import(p, word, 2);
    sw_buf_free(&path);
    sw_buf_free(&text);
}

/* delivery PHONE|GATEWAY STATE [DETAIL] [key=value …]: a delivery report for the newest message to
 * that recipient. With "-" as the recipient, the report names no message. */
static void do_delivery_status(struct play *p, struct sw_str *word, size_t n)
{
    size_t i = p->n_sent;
    struct sw_buf out = {0};
    struct sw_jw w = {.out = &out};

    while (i > 0 && !sw_str_is(word[1], p->sent[i - 1].to) &&
           !sw_str_is(word[1], p->sent[i - 1].gateway))
        i--;
    if (i == 0 && !sw_str_is(word[1], "-"))
        bail(p, "nothing was sent to this phone");
    sw_jw_object(&w);
    if (i > 0)
        sw_jw_member(&w, "message", sw_str(p->sent[i - 1].id));
    sw_jw_member(&w, "state", word[2]);
    for (size_t k = 3; k < n; k++) {
        struct sw_str key = SW_STR("detail");
        char name[16];

        if (memchr(word[k].p, '=', word[k].n) != NULL)
            sw_str_split(&word[k], '=', &key);
        snprintf(name, sizeof(name), "%.*s", SW_STR_ARG(key));
        sw_jw_member(&w, name, word[k]);
    }
    sw_jw_end(&w);
    offer(p, SW_IN_DELIVERY_REPORT, sw_buf_view(&out));
    sw_buf_free(&out);
}

/* Gives up the newest message to a phone, as `message drop` does. */
static void do_unsend(struct play *p, struct sw_str *word, size_t n)
{
    struct sw_arena arena = {0};
    struct sw_str line[] = {SW_STR("event"), SW_STR("message.drop"), SW_STR(""), word[2], word[3]};

    (void)n;
    for (size_t i = 0; i < p->n_sent; i++) {
        if (sw_str_is(word[1], p->sent[i].to))
            line[2] = sw_arena_printf(&arena, "message/%s", p->sent[i].id);
    }
    do_event(p, line, SW_COUNTOF(line));
    sw_arena_free(&arena);
}

static void do_reload(struct play *p, struct sw_str *word, size_t n)
{
    char *dir = sw_str_dup(word[1]);

    (void)n;
    load_rules(p, dir);
    free(dir);
    activate(p);
}

static void boot(struct play *p)
{
    p->machine.boots++;
    p->machine.booted = p->now - SW_SECOND;
    open_service(p);
}

/* takeover: a standby whose clock is just as wrong takes the county over. */
static void do_takeover(struct play *p, struct sw_str *word, size_t n)
{
    (void)word;
    (void)n;
    close_service(p);
    remove(p->boot_file);
    p->machine.takes_over = true;
    boot(p);
    p->machine.takes_over = false;
}

/* leap 6d, leap -5h: makes the clock wrong by that much. freeze 3d: time passes, but no uptime. */
static void do_leap(struct play *p, struct sw_str *word, size_t n)
{
    const bool is_behind = sw_str_drop_front(&word[1], "-");
    sw_time length;

    (void)n;
    if (!parse_duration(word[1], &length))
        bail(p, "a duration is wanted");
    if (sw_str_is(word[0], "leap")) {
        p->machine.leap = is_behind ? -length : length;
    } else {
        p->now += length;
        p->machine.booted += length;
    }
    while (sw_service_pass_time(p->service)) {}
}

/* down 3d: switches the machine off for that long. */
static void do_down(struct play *p, struct sw_str *word, size_t n)
{
    sw_time length;

    (void)n;
    if (!parse_duration(word[1], &length))
        bail(p, "a duration is wanted");
    close_service(p);
    p->now += length;
    boot(p);
}

/* confirm: confirms that the clock is right. */
static void do_confirm(struct play *p, struct sw_str *word, size_t n)
{
    (void)word;
    (void)n;
    sw_service_confirm_clock(p->service);
    while (sw_service_pass_time(p->service)) {}
}

/* back 5h: sets the machine's clock back. */
static void do_back(struct play *p, struct sw_str *word, size_t n)
{
    sw_time length;

    (void)n;
    if (!parse_duration(word[1], &length))
        bail(p, "a duration is wanted");
    p->now -= length;
    while (sw_service_pass_time(p->service)) {}
}

/* Returns a copy of `word` with each backslash-n escape turned into a line break. */
static struct sw_str with_lines(struct sw_arena *arena, struct sw_str word)
{
    char *text = memcpy(SW_ARENA_ARRAY(arena, char, word.n + 1), word.p, word.n);
    size_t n = 0;

    for (size_t i = 0; i < word.n; i++) {
        bool end = text[i] == '\\' && i + 1 < word.n && text[i + 1] == 'n';

        text[n++] = end ? '\n' : text[i];
        i += end;
    }
    return (struct sw_str){text, n};
}

/* Returns the text of a rule file with one passage replaced. */
static struct sw_str amended(struct play *p, struct sw_arena *arena, struct sw_str text,
                             struct sw_str old, struct sw_str now, bool all)
{
    const char *at = memmem(text.p, text.n, old.p, old.n);
    size_t before = at == NULL ? 0 : (size_t)(at - text.p);
    struct sw_str rest;

    if (at == NULL)
        bail(p, "the file has no such passage");
    rest = sw_str_sub(text, before + old.n, text.n);
    if (all && memmem(rest.p, rest.n, old.p, old.n) != NULL)
        rest = amended(p, arena, rest, old, now, true);
    return sw_arena_printf(arena, "%.*s%.*s%.*s", (int)before, text.p, SW_STR_ARG(now),
                           SW_STR_ARG(rest));
}

/* Activates the rules in a packed bundle, and frees that. */
static void activate_packed(struct play *p, struct sw_buf *packed)
{
    struct sw_diag diag = {0};

    sw_ruleset_free(p->ruleset);
    p->ruleset = sw_ruleset_build(sw_bundle_unpack(sw_buf_view(packed), NULL), "", &diag);
    if (p->ruleset == NULL)
        sw_diag_print(&diag, stdout);
    sw_buf_clear(&p->diagnostics);
    sw_diag_format(&diag, &p->diagnostics);
    if (p->ruleset == NULL)
        bail(p, "the amended rules do not load");
    sw_diag_free(&diag);
    sw_buf_free(packed);
    p->zone = sw_ruleset_schema(p->ruleset)->zone;
    activate(p);
}

/* amend FILE "old" "new" [all ["old" "new"]]: replaces passages of the active rules and activates
 * the result. */
static void do_amend(struct play *p, struct sw_str *word, size_t n)
{
    const struct sw_bundle *active = sw_ruleset_bundle(p->ruleset);
    struct sw_arena arena = {0};
    struct sw_buf packed = {0};
    struct sw_jw w = {.out = &packed};
    bool all = n > 4 && sw_str_is(word[4], "all");
    bool found = false;

    sw_jw_object(&w);
    for (size_t i = 0; i < active->n; i++) {
        struct sw_bundle_file f = active->file[i];

        if (sw_str_eq(sw_base_name(f.name), word[1])) {
            f.text = amended(p, &arena, f.text, with_lines(&arena, word[2]),
                             with_lines(&arena, word[3]), all);
            if (n > 6)
                f.text = amended(p, &arena, f.text, word[5], with_lines(&arena, word[6]), false);
            found = true;
        }
        sw_jw_key_str(&w, f.name);
        sw_jw_str(&w, f.text);
    }
    if (!found && word[2].n > 0)
        bail(p, "the rules have no such file");
    if (!found) {
        sw_jw_key_str(&w, word[1]);
        sw_jw_str(&w, with_lines(&arena, word[3]));
    }
    sw_jw_end(&w);
    sw_arena_free(&arena);
    activate_packed(p, &packed);
}

/* layout NAME "YAML": puts feeds/NAME.yaml, which may be faulty, among the active rules. */
static void do_layout(struct play *p, struct sw_str *word, size_t n)
{
    const struct sw_bundle *active = sw_ruleset_bundle(p->ruleset);
    struct sw_arena arena = {0};
    const struct sw_str name = sw_arena_printf(&arena, "feeds/%.*s.yaml", SW_STR_ARG(word[1]));
    struct sw_buf packed = {0};
    struct sw_jw w = {.out = &packed};

    (void)n;
    sw_jw_object(&w);
    sw_jw_member(&w, name.p, with_lines(&arena, word[2]));
    for (const struct sw_bundle_file *f = active->file; f < active->file + active->n; f++) {
        if (!sw_str_eq(f->name, name))
            sw_jw_member(&w, f->name.p, f->text);
    }
    sw_jw_end(&w);
    sw_arena_free(&arena);
    activate_packed(p, &packed);
}

/* message PART …: sends the parts as one text. N*TEXT is TEXT N times, with 1 … N for each %. */
static void do_message(struct play *p, struct sw_str *word, size_t n)
{
    struct sw_buf text = {0};

    for (size_t i = 1; i < n; i++) {
        struct sw_str part = word[i];
        int64_t times;

        if (!sw_str_take_int(&part, '*', &times)) {
            sw_buf_str(&text, word[i]);
            continue;
        }
        for (int64_t k = 1; k <= times; k++) {
            struct sw_str before;

            for (struct sw_str rest = part; sw_str_split(&rest, '%', &before);) {
                sw_buf_str(&text, before);
                if (rest.p != NULL)
                    sw_buf_printf(&text, "%lld", (long long)k);
            }
        }
    }
    offer(p, SW_IN_EVENT, sw_buf_view(&text));
    sw_buf_free(&text);
}

static void do_golden(struct play *p, struct sw_str *word, size_t n)
{
    if (n != 2 || !sw_str_is(word[1], "full"))
        bail(p, "expected: golden full");
    p->is_golden_full = true;
}

static const struct {
    const char *word;
    size_t least;
    void (*run)(struct play *p, struct sw_str *word, size_t n);
} commands[] = {
    {"gateway", 2, do_gateway},
    {"backup", 1, do_backup},
    {"restore", 1, do_restore},
    {"release", 1, do_release},
    {"upgrade", 1, do_upgrade},
    {"rollback", 1, do_rollback},
    {"set", 3, do_set},
    {"rotate", 1, do_rotate},
    {"fault", 4, do_fault},
    {"table", 3, do_table},
    {"event", 3, do_event},
    {"area", 3, do_register},
    {"household", 2, do_register},
    {"person", 3, do_register},
    {"cadre", 3, do_register},
    {"team", 3, do_register},
    {"assignment", 3, do_register},
    {"pass", 2, do_pass},
    {"until", 2, do_pass},
    {"reply", 3, do_reply},
    {"crash", 1, do_crash},
    {"rules", 2, do_reload},
    {"expect", 2, do_expect},
    {"down", 2, do_down},
    {"back", 2, do_back},
    {"leap", 2, do_leap},
    {"freeze", 2, do_leap},
    {"takeover", 1, do_takeover},
    {"amend", 4, do_amend},
    {"layout", 3, do_layout},
    {"message", 2, do_message},
    {"absence", 3, do_register},
    {"act", 4, do_act},
    {"accept", 3, do_decide},
    {"decline", 2, do_decide},
    {"drop", 2, do_drop},
    {"unsend", 4, do_unsend},
    {"delivery", 3, do_delivery_status},
    {"import", 2, do_import},
    {"confirm", 1, do_confirm},
    {"warning", 3, do_warning},
    {"retract", 2, do_retract},
    {"correct", 4, do_correct},
    {"register", 4, do_register_table},
    {"as", 3, do_as},
    {"review", 3, do_review},
    {"set_aside", 3, do_set_aside},
    {"golden", 2, do_golden},
};

void run_command(struct play *p, struct sw_str *word, size_t n)
{
    for (size_t i = 0; i < SW_COUNTOF(commands); i++) {
        if (sw_str_is(word[0], commands[i].word)) {
            if (n < commands[i].least || p->service == NULL)
                bail(p, "too few words, or no clock yet");
            commands[i].run(p, word, n);
            return;
        }
    }
    bail(p, "unknown command");
}
