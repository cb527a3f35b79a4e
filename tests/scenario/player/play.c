/* play.c - the commands and expectations of the scenario language: see play.h. */
#include "play.h"
#include "../../listing.h"
#include "../../plain_db.h"
#include "../../stat_names.h"
#include "../../tap.h"
#include "../../unit/service_help.h"
#include "base/file.h"
#include "base/i18n.h"
#include "base/number.h"
#include "base/utf8.h"
#include "core/engine/cases/cases.h"
#include "core/engine/delivery_status.h"
#include "core/engine/feeds/feeds.h"
#include "core/engine/feeds/import_subjects.h"
#include "core/explain/preview.h"
#include "office/import/table.h"
#include "office/report/statistics.h"
#include "office/view/event.h"
#include "office/view/feed.h"
#include "office/view/household.h"
#include "office/view/match.h"
#include "office/view/message.h"
#include "office/view/review.h"
#include "office/view/staff.h"
#include "office/view/storm.h"
#include "service/intake/posted.h"
#include "service/store/query.h"
#include "service/store/query_internal.h"
#include "service/store/record.h"
#include "warning.h"
#include <ftw.h>
#include <shouwang/base/date.h>
#include <shouwang/base/json.h>
#include <shouwang/base/mem.h>
#include <sys/statvfs.h>
#include <unistd.h>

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
    p->sent = sw_grow(p->sent, &p->cap_sent, p->n_sent + 1, sizeof(*p->sent));
    p->sent[p->n_sent++] = (struct sent){sw_str_dup(m->message.id),
                                         sw_str_dup(m->message.to),
                                         sw_str_dup(m->message.gateway),
                                         sw_str_dup(m->message.body),
                                         sw_str_dup(m->message.kind),
                                         m->message.number,
                                         m->message.created,
                                         "",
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
    bool is_cached = p->starts++ % 3 < 2 && p->snapshot != NULL;
    struct sw_service_conf conf = {
        .backend = sw_backend_for(p->database),
        .where = p->database,
        .marks = play_path(p, "s.marks", p->marks),
        .database_file = play_path(p, "s.db", p->database_file),
        .key_file = play_path(p, "s.key", p->key_file),
        .snapshot = is_cached ? p->snapshot : NULL,
        .machine = play_machine(p, play_path(p, "s.boot", p->boot_file)),
        .hooks = {p, play_clock, claim_none, on_message, keep_change, NULL, on_fatal},
        .rebuilding = p->rebuilding,
        .rules = sw_ruleset_ref(p->ruleset),
    };
    struct sw_err err;

    p->is_cached = is_cached;
    p->shortened_in = 0;
    if (sw_service_open(&p->service, &conf, &err) != SW_OK)
        bail(p, err.text);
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

static void load_rules(struct play *p, const char *dir)
{
    struct sw_buf text = {0};

    sw_ruleset_free(p->ruleset);
    p->ruleset = sw_rules_load(dir, &text);
    if (p->ruleset == NULL) {
        printf("# %.*s\n", SW_STR_ARG(sw_buf_view(&text)));
        bail(p, "the rules do not load");
    }
    p->zone = sw_ruleset_schema(p->ruleset)->zone;
    sw_buf_free(&text);
}

/* ---- sending inputs ----------------------------------------------------------------------- */

void offer(struct play *p, enum sw_input_kind kind, struct sw_str body)
{
    static struct sw_source source = {"scenario", NULL, on_ack, NULL};
    struct sw_offer o = {.source = &source,
                         .kind = kind,
                         .body = body,
                         .author = p->author,
                         .is_row = p->is_row,
                         .more = p->in_batch};

    if (sw_str_drop_front(&o.author, "feed/")) {
        o.feed = o.author;
        o.author = SW_STR("");
    }
    source.ctx = p;
    p->ack = (struct sw_ack){.kind = SW_ACK_LATER, .reason = ""};
    if (!sw_service_push(p->service, &o))
        bail(p, "the part turned an input away");
    while (!p->in_batch && sw_service_pass_time(p->service)) {}
    if (sw_utf8_check(sw_str(p->ack_text)) < strlen(p->ack_text))
        bail(p, "the reason for a refusal is not UTF-8");
}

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

/* Appends all items of a resource as JSON, with values in place of pseudonyms. */
static void put_items(const struct play *p, const struct sw_resource *r, struct sw_buf *out)
{
    const struct sw_engine *e = sw_service_engine(p->service);
    struct sw_arena arena = {0};
    struct sw_buf list = {0};

    sw_jw_value(&(struct sw_jw){.out = &list}, sw_resource_read(r, e, &arena));
    sw_buf_str(out, sw_directory_reveal(sw_engine_directory(e), SW_SHOWN_ALL,
                                        sw_buf_move(&list, &arena), &arena));
    sw_arena_free(&arena);
}

/* Returns the mismatch entry for a masked name or for the last four digits of an identity
 * number. */
static struct sw_json *find_mismatch(struct play *p, struct sw_arena *arena, struct sw_str who)
{
    struct sw_buf text = {0};
    struct sw_json *list = NULL;
    struct sw_json *found = NULL;
    struct sw_err err;

    put_items(p, &sw_match_resource, &text);
    if (sw_json_parse(arena, sw_arena_str(arena, sw_buf_view(&text)), &list, &err) != SW_OK)
        bail(p, err.text);
    for (struct sw_json *m = list->first; m != NULL && found == NULL; m = m->next) {
        struct sw_str surname = sw_utf8_prefix(sw_json_text(m, "name"), 1);

        if (sw_str_eq(sw_arena_printf(arena, "%.*s*", SW_STR_ARG(surname)), who) ||
            sw_str_eq(sw_json_text(m, "last_four"), who))
            found = m;
    }
    if (found == NULL)
        note("%.*s", SW_STR_ARG(sw_buf_view(&text)));
    sw_buf_free(&text);
    return found;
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
        if (at == start || u == SW_COUNTOF(units) ||
            __builtin_mul_overflow(count, units[u].value, &part) ||
            __builtin_add_overflow(total, part, &total))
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

/* link FEED down|up: a subscription to the feed has been failing for an hour, or works again */
static void do_link(struct play *p, struct sw_str *word, size_t n)
{
    (void)n;
    sw_service_report_link(p->service, word[1], sw_str_is(word[2], "down"));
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
    p->is_row = true;
    while ((row = sw_table_next(t, &line, &text)) != SW_ROW_END) {
        if (row == SW_ROW_EVENT) {
            offer(p, SW_IN_EVENT, sw_import_mark(sw_buf_view(&text), id, &marked));
            sw_service_flush(p->service);
        }
        if (row == SW_ROW_REFUSED)
            *SW_ADD(refused) = refuse_row(p, line, sw_buf_view(&text), "", &arena);
        else if (p->ack.kind == SW_ACK_REFUSED)
            *SW_ADD(refused) = refuse_row(p, line, sw_str(p->ack_text), p->ack.reason, &arena);
        else
            p->rows[p->ack.kind]++;
    }
    p->is_row = false;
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

/* amend FILE "old" "new" [all ["old" "new"]]: replaces passages of the active rules and activates
 * the result. */
static void do_amend(struct play *p, struct sw_str *word, size_t n)
{
    const struct sw_bundle *active = sw_ruleset_bundle(p->ruleset);
    struct sw_arena arena = {0};
    struct sw_buf packed = {0};
    struct sw_jw w = {.out = &packed};
    struct sw_diag diag = {0};
    bool all = n > 4 && sw_str_is(word[4], "all");
    bool found = false;

    sw_jw_object(&w);
    for (size_t i = 0; i < active->n; i++) {
        struct sw_bundle_file f = active->file[i];

        if (sw_str_eq(f.name, word[1])) {
            f.text = amended(p, &arena, f.text, word[2], with_lines(&arena, word[3]), all);
            if (n > 6)
                f.text = amended(p, &arena, f.text, word[5], with_lines(&arena, word[6]), false);
            found = true;
        }
        sw_jw_key_str(&w, f.name);
        sw_jw_str(&w, f.text);
    }
    sw_jw_end(&w);
    sw_ruleset_free(p->ruleset);
    p->ruleset = sw_ruleset_build(sw_bundle_unpack(sw_buf_view(&packed), NULL), "", &diag);
    if (p->ruleset == NULL)
        sw_diag_print(&diag, stdout);
    sw_buf_clear(&p->diagnostics);
    sw_diag_format(&diag, &p->diagnostics);
    if (!found || p->ruleset == NULL)
        bail(p, "the amended rules do not load");
    sw_diag_free(&diag);
    sw_buf_free(&packed);
    sw_arena_free(&arena);
    p->zone = sw_ruleset_schema(p->ruleset)->zone;
    activate(p);
}

/* ---- expectations ------------------------------------------------------------------------- */

struct found_case {
    struct sw_str subject; /* a household, or the code of an area */
    bool found;
    char state[32], level[32], outcome[32], owner[64], area[64], place[128];
    sw_time due;
    char due_text[SW_RFC3339_SIZE]; /* local, to the minute; "none" */
    double score;
    int64_t number;
};

static void on_case(void *ctx, const struct sw_case_row *r)
{
    struct found_case *f = ctx;

    if (f->found || !sw_str_eq(r->household.n > 0 ? r->household : r->area, f->subject))
        return;
    f->found = true;
    f->number = r->number;
    f->score = r->score;
    f->due = r->due;
    snprintf(f->state, sizeof(f->state), "%.*s", SW_STR_ARG(r->state));
    snprintf(f->level, sizeof(f->level), "%.*s", SW_STR_ARG(r->level));
    snprintf(f->outcome, sizeof(f->outcome), "%.*s", SW_STR_ARG(r->outcome));
    snprintf(f->owner, sizeof(f->owner), "%.*s", SW_STR_ARG(r->owner));
    snprintf(f->area, sizeof(f->area), "%.*s", SW_STR_ARG(r->area));
    snprintf(f->place, sizeof(f->place), "%.*s", SW_STR_ARG(r->place));
}

static struct found_case find_case(struct play *p, struct sw_str subject)
{
    struct found_case f = {.subject = subject};
    struct sw_case_filter all = {.limit = 10000};
    struct sw_err err;

    if (sw_query_cases(play_reader(p), &all, on_case, &f, &err) != SW_OK)
        bail(p, err.text);
    sw_rfc3339_format(f.due, sw_zone_offset(p->zone, f.due), f.due_text);
    f.due_text[16] = '\0'; /* 2026-03-09T23:59 */
    if (f.due == 0)
        snprintf(f.due_text, sizeof(f.due_text), "none");
    return f;
}

static bool field_is(const struct found_case *f, struct sw_str key, struct sw_str want)
{
    char score[32];

    snprintf(score, sizeof(score), "%g", f->score);
    return (sw_str_is(key, "state") && sw_str_is(want, f->state)) ||
           (sw_str_is(key, "level") && sw_str_is(want, f->level)) ||
           (sw_str_is(key, "outcome") && sw_str_is(want, f->outcome)) ||
           (sw_str_is(key, "owner") && sw_str_is(want, f->owner)) ||
           (sw_str_is(key, "due") && sw_str_is(want, f->due_text)) ||
           (sw_str_is(key, "area") && sw_str_is(want, f->area)) ||
           (sw_str_is(key, "place") && sw_str_is(want, f->place)) ||
           (sw_str_is(key, "score") && sw_str_is(want, score));
}

/* expect case H1 none | expect case H1 level=… state=… */
static bool expect_case(struct play *p, struct sw_str *word, size_t n)
{
    struct found_case f = find_case(p, word[2]);
    bool good = true;

    if (n > 3 && sw_str_is(word[3], "none"))
        return !f.found;
    for (size_t i = 3; i < n; i++) {
        struct sw_str value = word[i];
        struct sw_str key;

        sw_str_split(&value, '=', &key);
        good &= field_is(&f, key, value);
    }
    if (!f.found || !good)
        note("case %lld: state=%s level=%s score=%g outcome=%s owner=%s area=%s place=%s due=%s",
             (long long)f.number, f.state, f.level, f.score, f.outcome, f.owner, f.area, f.place,
             f.due_text);
    return f.found && good;
}

/* expect retracted FILE H1 H2 …: the households in `case list --retracted`, in any order */
static bool expect_retracted(struct play *p, struct sw_str *word, size_t n)
{
    const struct sw_engine *e = sw_service_engine(p->service);
    struct sw_engine copy = *e;
    struct sw_import_times subjects;
    char id[SW_MATCH_SIZE];
    uint64_t import = 0;
    size_t listed = 0, found = 0;

    sw_import_id(word[2], id);
    sw_import_id_key(&e->registry, id);
    SW_ASSERT(sw_match_id_parse(sw_str(id), &import));
    copy.arena = (struct sw_arena){0};
    subjects = sw_retracted_subjects_of(&copy, import);
    for (uint32_t h = 0; h < sw_household_count(e); h++) {
        const size_t before = found;

        if (sw_open_case(e, h) == SW_NONE || sw_import_reached_at(e, &subjects, h) == 0)
            continue;
        listed++;
        for (size_t k = 3; k < n; k++)
            found += sw_str_eq(word[k], sw_household_id(e, h));
        if (found == before)
            note("also %.*s", SW_STR_ARG(sw_household_id(e, h)));
    }
    sw_arena_free(&copy.arena);
    return found == listed && found == n - 3;
}

/* expect next H1 2026-03-09T08:30: the time of the next notice about the household's newest
 * case. */
static bool expect_next(struct play *p, struct sw_str *word, size_t n)
{
    struct found_case f = find_case(p, word[2]);
    sw_time at = sw_engine_case_next_notice(sw_service_engine(p->service), f.number);
    const struct sw_zone *zone = sw_ruleset_schema(p->ruleset)->zone;
    char text[SW_RFC3339_SIZE] = "never";

    if (n < 4)
        bail(p, "which case, and when?");
    if (at != SW_TIME_NEVER)
        sw_rfc3339_format(at, sw_zone_offset(zone, at), text);
    if (!sw_str_starts(sw_str(text), word[3]))
        note("is %s", text);
    return sw_str_starts(sw_str(text), word[3]);
}

/* Checks whether a message is a reminder or escalation about an unanswered case. */
static bool is_reminder(const struct sent *s)
{
    return strcmp(s->kind, "remind") == 0 || strcmp(s->kind, "escalate") == 0 ||
           strcmp(s->kind, "overdue") == 0;
}

static bool is_confirmation(const struct sent *s)
{
    return strcmp(s->kind, "confirmation") == 0;
}

static bool is_introduction(const struct sent *s)
{
    return strcmp(s->kind, "introduction") == 0;
}

static bool is_weekly(const struct sent *s)
{
    return strcmp(s->kind, "weekly") == 0;
}

/* Checks whether an `expect` line of this kind counts the message. Plain `messages` excludes
 * introductions, reminders, confirmations and end notices. */
static bool is_counted(const struct sent *s, int kind)
{
    if (is_introduction(s) || is_weekly(s) || strcmp(s->kind, "reviews") == 0)
        return false;
    if (strcmp(s->kind, "ended") == 0 || kind == 3)
        return strcmp(s->kind, "ended") == 0 && kind == 3;
    return kind == 0   ? !is_reminder(s) && !is_confirmation(s)
           : kind == 1 ? is_reminder(s)
                       : is_confirmation(s);
}

/* expect messages|reminders|confirmations|endings N: the count since the last such line */
static bool expect_messages(struct play *p, struct sw_str *word, size_t n)
{
    int kind = sw_str_is(word[1], "reminders")       ? 1
               : sw_str_is(word[1], "confirmations") ? 2
               : sw_str_is(word[1], "endings")       ? 3
                                                     : 0;
    int64_t want;
    int64_t got = 0;

    if (n < 3 || !sw_str_int(word[2], &want))
        bail(p, "how many messages?");
    for (size_t i = p->seen[kind]; i < p->n_sent; i++)
        got += is_counted(&p->sent[i], kind);
    for (size_t i = p->seen[kind]; i < p->n_sent && got != want; i++)
        note("%s to %s%s: %s", p->sent[i].id, p->sent[i].gateway, p->sent[i].to, p->sent[i].body);
    p->seen[kind] = p->n_sent;
    return got == want;
}

/* expect notified|weekly PHONE|GATEWAY N: the number of messages in the whole scenario */
static bool expect_sent_to(struct play *p, struct sw_str *word, size_t n)
{
    int64_t got = 0;
    int64_t want;

    if (n < 4 || !sw_str_int(word[3], &want))
        bail(p, "to whom, and how many messages?");
    for (size_t i = 0; i < p->n_sent; i++)
        got += !is_introduction(&p->sent[i]) &&
               is_weekly(&p->sent[i]) == sw_str_is(word[1], "weekly") &&
               (sw_str_is(word[2], p->sent[i].to) || sw_str_is(word[2], p->sent[i].gateway));
    if (got != want)
        note("were %lld", (long long)got);
    return got == want;
}

/* Counts the distinct cases about which a message was sent to a phone. */
static int64_t cases_notified(const struct play *p)
{
    int64_t n = 0;

    for (size_t i = 0; i < p->n_sent; i++) {
        bool is_new = p->sent[i].to[0] != '\0' && p->sent[i].number != 0;

        for (size_t k = 0; k < i && is_new; k++)
            is_new = p->sent[k].to[0] == '\0' || p->sent[k].number != p->sent[i].number;
        n += is_new;
    }
    return n;
}

/* expect reached N of M TYPE: M events of the type were stored, and N cases reached a phone */
static bool expect_reached(struct play *p, struct sw_str *word, size_t n)
{
    int64_t want, of;
    int64_t clues = 0;
    int64_t got = cases_notified(p);
    int64_t texts = 0;

    if (n < 6 || !sw_str_int(word[2], &want) || !sw_str_int(word[4], &of))
        bail(p, "how many cases, of how many events of which type?");
    for (size_t i = 0; i < p->n_type_counts; i++) {
        if (sw_str_is(word[5], p->type_count[i].type))
            clues = p->type_count[i].n;
    }
    for (size_t i = 0; i < p->n_sent; i++)
        texts += p->sent[i].to[0] != '\0';
    note("%lld clues: %lld cases (%.1f %%) reached a phone, with %lld messages: %.3f a clue",
         (long long)clues, (long long)got, clues == 0 ? 0 : 100.0 * (double)got / (double)clues,
         (long long)texts, clues == 0 ? 0 : (double)texts / (double)clues);
    return got == want && clues == of;
}

/* ---- steps -------------------------------------------------------------------------------- */

struct step_wanted {
    const struct sw_directory *directory;
    struct sw_arena arena;
    const struct sw_zone *zone;
    struct sw_str part, at;
    bool found;
};

static void on_step(void *ctx, const struct sw_step_row *r)
{
    struct step_wanted *w = ctx;

    char at[SW_RFC3339_SIZE];
    struct sw_str text = sw_directory_reveal(w->directory, SW_SHOWN_ALL, r->text, &w->arena);

    sw_rfc3339_format(r->at, sw_zone_offset(w->zone, r->at), at);
    if (text.n == 0 || memmem(text.p, text.n, w->part.p, w->part.n) == NULL)
        return;
    if (sw_str_starts(sw_str(at), w->at))
        w->found = true;
    else
        note("it says so at %s", at);
}

/* expect step H1 "text" [at=2026-03-01T15:30]: a step of the newest case contains the text */
static bool expect_step(struct play *p, struct sw_str *word, size_t n)
{
    struct step_wanted w = {.zone = p->zone, .at = {"", 0}};
    struct sw_err err;

    if (n < 4)
        bail(p, "of whose case, and what?");
    w.directory = sw_engine_directory(sw_service_engine(p->service));
    w.part = word[3];
    if (n > 4 && sw_str_starts(word[4], SW_STR("at=")))
        w.at = sw_str_sub(word[4], 3, word[4].n);
    if (sw_query_steps(play_reader(p), find_case(p, word[2]).number, on_step, &w, &err) != SW_OK)
        bail(p, err.text);
    sw_arena_free(&w.arena);
    return w.found;
}

/* expect text PHONE|GATEWAY "text": any message sent to that recipient contains the text */
static bool expect_text(struct play *p, struct sw_str *word, size_t n)
{
    if (n < 4)
        bail(p, "to whom, and what?");
    for (size_t i = p->n_sent; i > 0; i--) {
        const struct sent *s = &p->sent[i - 1];

        if ((sw_str_is(word[2], s->to) || sw_str_is(word[2], s->gateway)) &&
            memmem(s->body, strlen(s->body), word[3].p, word[3].n) != NULL)
            return true;
    }
    for (size_t i = 0; i < p->n_sent; i++)
        note("%s to %s%s: %s", p->sent[i].id, p->sent[i].gateway, p->sent[i].to, p->sent[i].body);
    return false;
}

/* expect refused REASON, expect repeated, expect stored: the answer to the last input */
static bool expect_ack(struct play *p, struct sw_str *word, size_t n)
{
    static const char *const words[] = {"stored", "repeated", "refused", "later"};

    if (!sw_str_is(word[1], words[p->ack.kind])) {
        note("was %s: %s", words[p->ack.kind], p->ack_text);
        return false;
    }
    if (n > 2 && !sw_str_is(word[2], p->ack.reason)) {
        note("was %s: %s", p->ack.reason, p->ack_text);
        return false;
    }
    return true;
}

struct count {
    struct sw_str name;
    int64_t value;
};

static void on_count(void *ctx, struct sw_str name, int64_t value)
{
    struct count *c = ctx;
    bool inside = sw_str_starts(name, c->name) && name.n > c->name.n && name.p[c->name.n] == '.';

    if (sw_str_eq(name, c->name) || inside)
        c->value += value;
}

/* expect pending N [RED]: N events about unregistered subjects are pending, RED of them serious */
static bool expect_pending(struct play *p, struct sw_str *word, size_t n)
{
    struct sw_engine_counts c;
    struct sw_buf list = {0};
    int64_t want;
    int64_t red = 0;
    bool good;

    if (n < 3 || !sw_str_int(word[2], &want) || (n > 3 && !sw_str_int(word[3], &red)))
        bail(p, "how many?");
    sw_engine_count(sw_service_engine(p->service), &c);
    good = (int64_t)c.pending == want && (n <= 3 || (int64_t)c.pending_red == red);
    if (!good) {
        put_items(p, &sw_pending_event_resource, &list);
        note("%.*s", SW_STR_ARG(sw_buf_view(&list)));
    }
    sw_buf_free(&list);
    return good;
}

/* expect ownerless H1 H2 | expect ownerless none: exactly these households have no cadre */
/* The key=value words of an `expect facts` line, and the state of their comparison. */
/* Returns a field or fact in a household's row as people read it. */
static struct sw_str shown_in(struct play *p, const struct sw_json *row, const char *name)
{
    static const char *const fields[][2] = {
        {"ended", "end_reason"},     {"destination", "destination"},
        {"persons", "person_count"}, {"size", "member_count"},
        {"name", "head_name"},       {"village", "area"},
        {"level", "level"},          {"owner", "owner"}};
    const struct sw_schema *schema = sw_service_engine(p->service)->rules->schema;
    const struct sw_json *v = sw_json_first(sw_json_get(row, "facts"), name);
    size_t i = 0;

    while (i < SW_COUNTOF(fields) && strcmp(name, fields[i][0]) != 0)
        i++;
    if (i < SW_COUNTOF(fields))
        v = sw_json_get(row, fields[i][1]);
    else if (sw_stream_field(&schema->streams[SW_FACTS], sw_str(name), NULL) == NULL)
        bail(p, "no such fact");
    if (v == NULL)
        return SW_STR("");
    if (v->kind == SW_JOBJECT)
        return sw_json_text(v, sw_json_get(v, "label") != NULL ? "label" : "name");
    return v->kind == SW_JTRUE ? SW_STR("是") : v->kind == SW_JFALSE ? SW_STR("否") : v->text;
}

/* expect facts H1 kind=脱贫不稳定户 monitored=是: the household's facts, as displayed */
static bool expect_facts(struct play *p, struct sw_str *word, size_t n)
{
    const struct sw_engine *e = sw_service_engine(p->service);
    struct sw_arena arena = {0};
    const struct sw_json *row = sw_resource_read(&sw_household_resource, e, &arena)->first;
    size_t met = 0;

    while (row != NULL && !sw_str_eq(household_in(row), word[2]))
        row = row->next;
    for (size_t i = 3; i < n && row != NULL; i++) {
        struct sw_str value = word[i];
        struct sw_str name, shown;

        sw_str_split(&value, '=', &name);
        shown = sw_revealed(e, shown_in(p, row, sw_arena_str(&arena, name).p));
        if (sw_str_eq(shown, value))
            met++;
        else
            note("%.*s is %.*s", SW_STR_ARG(name), SW_STR_ARG(shown));
    }
    sw_arena_free(&arena);
    return met == n - 3;
}

static bool expect_ownerless(struct play *p, struct sw_str *word, size_t n)
{
    struct sw_arena arena = {0};
    const struct sw_json *list = read_listing(&sw_household_resource, sw_service_engine(p->service),
                                              "{\"unowned\":\"true\"}", &arena);
    size_t want = n == 3 && sw_str_is(word[2], "none") ? 0 : n - 2;
    size_t found = 0;
    bool good;

    for (const struct sw_json *v = list->first; v != NULL; v = v->next) {
        for (size_t i = 2; i < n; i++)
            found += sw_str_eq(household_in(v), word[i]);
    }
    good = list->count == want && found == want;
    for (const struct sw_json *v = list->first; v != NULL && !good; v = v->next)
        note("%.*s is listed", SW_STR_ARG(household_in(v)));
    sw_arena_free(&arena);
    return good;
}

/* expect rows stored=198 repeated=0 refused=2: the result of the last import. */
static bool expect_rows(struct play *p, struct sw_str *word, size_t n)
{
    /* indexed by sw_ack_kind */
    static const char *const names[] = {"stored", "repeated", "refused"};
    bool good = true;

    for (size_t i = 2; i < n; i++) {
        struct sw_str rest = word[i];
        struct sw_str name;
        int64_t want = -1;
        size_t k = 0;

        if (!sw_str_split(&rest, '=', &name) || !sw_str_int(rest, &want))
            bail(p, "expect rows NAME=COUNT");
        while (k < SW_COUNTOF(names) && !sw_str_is(name, names[k]))
            k++;
        if (k == SW_COUNTOF(names))
            bail(p, "rows are stored, repeated or refused");
        good &= (int64_t)p->rows[k] == want;
    }
    if (!good)
        note("stored %zu, repeated %zu, refused %zu", p->rows[0], p->rows[1], p->rows[2]);
    return good;
}

/* expect row 52 "text": that line was refused, with a reason that contains the text. */
static bool expect_row(struct play *p, struct sw_str *word, size_t n)
{
    struct sw_str rest = sw_buf_view(&p->bad_rows);
    struct sw_str line;
    bool found = false;

    if (n < 4)
        bail(p, "expect row LINE PART");
    while (!found && sw_str_split(&rest, '\n', &line)) {
        struct sw_str number;

        found = sw_str_split(&line, ':', &number) && sw_str_eq(number, word[2]) &&
                memmem(line.p, line.n, word[3].p, word[3].n) != NULL;
    }
    if (!found)
        note("%.*s", SW_STR_ARG(sw_buf_view(&p->bad_rows)));
    return found;
}

/* expect storm NUMBER state=… held_count=… orange.spared_count=…: uses the keys of `storm list`.
 * LEVEL.KEY refers to the discard preview for that level. A missing key counts as 0. */
static bool expect_storm(struct play *p, struct sw_str *word, size_t n)
{
    struct sw_arena arena = {0};
    const struct sw_json *row =
        sw_resource_read(&sw_storm_resource, sw_service_engine(p->service), &arena)->first;
    bool good;

    while (row != NULL && !sw_str_eq(sw_json_word(row, "storm"), word[2]))
        row = row->next;
    good = row != NULL;
    for (size_t i = 3; i < n && good; i++) {
        const struct sw_json *in = row;
        struct sw_str value = word[i];
        struct sw_str key, level, is;

        sw_str_split(&value, '=', &key);
        if (memchr(key.p, '.', key.n) != NULL && sw_str_split(&key, '.', &level)) {
            in = sw_json_first(row, "held_levels");
            while (in != NULL && !sw_str_eq(sw_json_text(sw_json_get(in, "level"), "name"), level))
                in = in->next;
        }
        is = sw_str_is(key, "state") ? sw_json_text(sw_json_get(in, "state"), "name")
                                     : sw_json_word(in, sw_arena_str(&arena, key).p);
        good = sw_str_eq(is.n > 0 ? is : SW_STR("0"), value);
        if (!good)
            note("%.*s is %.*s", SW_STR_ARG(key), SW_STR_ARG(is));
    }
    sw_arena_free(&arena);
    return good;
}

/* Checks a line "expect LIST N [TEXT]": the resource has N items, and their JSON without quotes
 * contains the text. If `kinds` is set, only waiting items of those blank-separated kinds count. */
static bool has_items(struct play *p, const struct sw_resource *r, const char *kinds,
                      struct sw_str *word, size_t n)
{
    const struct sw_engine *e = sw_service_engine(p->service);
    struct sw_arena arena = {0};
    const struct sw_json *items = sw_resource_read(r, e, &arena);
    struct sw_buf json = {0};
    struct sw_buf text = {0};
    struct sw_str rest, piece;
    int64_t want, count = 0;
    bool good;

    for (const struct sw_json *v = items->first; v != NULL; v = v->next) {
        const struct sw_str kind = sw_json_text(sw_json_get(v, "kind"), "name");

        if (kinds != NULL && (memmem(kinds, strlen(kinds), kind.p, kind.n) == NULL ||
                              sw_json_get(v, "ended_at") != NULL))
            continue;
        sw_jw_value(&(struct sw_jw){.out = &json}, v);
        count++;
    }
    for (rest = sw_buf_move(&json, &arena); sw_str_split(&rest, '"', &piece);)
        sw_buf_str(&text, sw_directory_reveal(sw_engine_directory(e), SW_SHOWN_ALL, piece, &arena));
    good = sw_str_int(word[2], &want) && count == want &&
           (n < 4 || memmem(text.p, text.n, word[3].p, word[3].n) != NULL);
    if (!good)
        note("%.2000s", text.p);
    sw_buf_free(&text);
    sw_arena_free(&arena);
    return good;
}

static bool is_number(struct sw_str word, uint64_t n)
{
    int64_t value;

    return sw_str_int(word, &value) && (uint64_t)value == n;
}

/* expect warnings N [TEXT]: N warnings wait for review, and their list contains the text */
static bool expect_warnings(struct play *p, struct sw_str *word, size_t n)
{
    return has_items(p, &sw_review_resource, "warning", word, n);
}

/* expect dead N [TEXT]: there are N dead letters, and their list contains the text */
static bool expect_dead(struct play *p, struct sw_str *word, size_t n)
{
    return has_items(p, &sw_dead_letter_resource, NULL, word, n) &&
           is_number(word[2], sw_engine_dead_letters(sw_service_engine(p->service)));
}

/* expect listed N [TEXT]: there are N unhandled replies, and their list contains the text */
static bool expect_listed(struct play *p, struct sw_str *word, size_t n)
{
    return has_items(p, &sw_review_resource, "help objection report lead unclear refused stranger",
                     word, n) &&
           is_number(word[2], sw_engine_unhandled_replies(sw_service_engine(p->service)));
}

/* expect phones C1 C2 | expect phones none: exactly these cadres are unreachable by phone */
static bool expect_phones(struct play *p, struct sw_str *word, size_t n)
{
    struct sw_arena arena = {0};
    const struct sw_json *staff =
        sw_resource_read(&sw_staff_resource, sw_service_engine(p->service), &arena);
    size_t want = n == 3 && sw_str_is(word[2], "none") ? 0 : n - 2;
    size_t listed = 0, found = 0;

    for (const struct sw_json *v = staff->first; v != NULL; v = v->next) {
        if (sw_json_get(v, "unreachable_at") == NULL)
            continue;
        listed++;
        for (size_t i = 2; i < n; i++)
            found += sw_str_eq(sw_json_text(v, "id"), word[i]);
    }
    if (listed != want || found != want)
        note("%zu are unreachable, of whom %zu were expected", listed, found);
    sw_arena_free(&arena);
    return listed == want && found == want;
}

/* expect mismatch WHO none | expect mismatch WHO kind=… idno_status=… state=… candidates=P1,P2 */
static bool expect_mismatch(struct play *p, struct sw_str *word, size_t n)
{
    struct sw_arena arena = {0};
    const struct sw_json *m = find_mismatch(p, &arena, word[2]);
    struct sw_buf people = {0};
    bool good = m != NULL;

    if (n > 3 && sw_str_is(word[3], "none")) {
        sw_arena_free(&arena);
        return m == NULL;
    }
    for (const struct sw_json *c = good ? sw_json_get(m, "candidates")->first : NULL; c != NULL;
         c = c->next)
        sw_buf_printf(&people, "%s%.*s", people.n == 0 ? "" : ",",
                      SW_STR_ARG(sw_json_text(c, "person")));
    for (size_t i = 3; i < n && m != NULL; i++) {
        struct sw_str value = word[i];
        struct sw_str key;
        const struct sw_json *v;

        sw_str_split(&value, '=', &key);
        key = sw_arena_printf(&arena, "%.*s", SW_STR_ARG(key));
        v = sw_json_get(m, key.p);
        if (v != NULL && v->kind == SW_JOBJECT)
            v = sw_json_get(v, "name");
        good &= sw_str_is(key, "candidates") ? sw_str_eq(value, sw_buf_view(&people))
                                             : v != NULL && sw_str_eq(v->text, value);
    }
    if (m != NULL && !good) {
        sw_buf_clear(&people);
        sw_jw_value(&(struct sw_jw){.out = &people}, m);
        note("%.*s", SW_STR_ARG(sw_buf_view(&people)));
    }
    sw_buf_free(&people);
    sw_arena_free(&arena);
    return good;
}

/* expect count NAME N: a total of the store; "rejected" is the sum of "rejected.…" */
static bool expect_count(struct play *p, struct sw_str *word, size_t n)
{
    struct count c = {.name = word[2]};
    struct sw_err err;
    int64_t want;

    if (n < 4 || !sw_str_int(word[3], &want))
        bail(p, "which count, how many?");
    if (sw_query_counts(play_reader(p), on_count, &c, &err) != SW_OK)
        bail(p, err.text);
    if (c.value != want)
        note("is %lld", (long long)c.value);
    return c.value == want;
}

struct figures {
    struct sw_str key;
    struct sw_stats_row row; /* all zero if the row was not found */
};

static void on_figures(void *ctx, const struct sw_stats_row *r)
{
    struct figures *f = ctx;

    if (sw_str_eq(r->key, f->key))
        memcpy(f->row.n, r->n, sizeof(r->n));
}

/* Returns the grouping that a row key belongs to: total, role, rule, month, town or village. */
static enum sw_grouping figures_by(struct sw_str key)
{
    bool digits = key.n > 0 && key.p[0] >= '0' && key.p[0] <= '9';

    return key.n == 0                     ? SW_GROUP_ALL
           : sw_str_is(key, "cadre")      ? SW_GROUP_BY_ROLE
           : !digits                      ? SW_GROUP_BY_RULE
           : key.n > 4 && key.p[4] == '-' ? SW_GROUP_BY_MONTH
           : key.n == 9                   ? SW_GROUP_BY_TOWN
                                          : SW_GROUP_BY_VILLAGE;
}

static bool figure_is(const struct figures *f, struct sw_str name, struct sw_str value)
{
    int64_t want;

    for (int i = 0; i < SW_STATS; i++) {
        if (!sw_str_is(name, stat_names[i]) || !sw_str_int(value, &want))
            continue;
        if ((int64_t)f->row.n[i] != want)
            note("%.*s is %lld", SW_STR_ARG(name), (long long)f->row.n[i]);
        return (int64_t)f->row.n[i] == want;
    }
    note("no figure %.*s", SW_STR_ARG(name));
    return false;
}

/* expect statistics all|MONTH|TOWN|VILLAGE|RULE NAME=N …: one row of the statistics */
static bool expect_figures(struct play *p, struct sw_str *word, size_t n)
{
    struct figures f = {.key = sw_str_is(word[2], "all") ? SW_STR("") : word[2]};
    struct sw_stats_filter filter = {
        .until = INT64_MAX, .zone = sw_ruleset_schema(p->ruleset)->zone, .now = p->now};
    struct sw_err err;
    bool good = true;

    filter.by = figures_by(f.key);
    if (sw_query_stats(play_reader(p), &filter, on_figures, &f, &err) != SW_OK)
        bail(p, err.text);
    for (size_t i = 3; i < n; i++) {
        struct sw_str value = word[i];
        struct sw_str name;

        sw_str_split(&value, '=', &name);
        good &= figure_is(&f, name, value);
    }
    return good;
}

/* Returns a text's length limit. A list of several cases may use two segments. */
static size_t length_limit(const struct sent *s)
{
    enum { ALWAYS_LISTS = 7 }; /* the later kinds may also be about a single case */
    static const char *const lists[] = {"many",         "digest",   "handover", "clarify",
                                        "ended",        "overdue",  "weekly",   "question",
                                        "confirmation", "advisory", "remind",   "escalate"};

    for (size_t i = 0; i < SW_COUNTOF(lists); i++) {
        if (strcmp(s->kind, lists[i]) == 0 && (i < ALWAYS_LISTS || strstr(s->body, "、") != NULL))
            return 134;
    }
    return 70;
}

/* expect diagnostic TEXT: a warning about the rules of the newest `amend` line contains the text */
static bool expect_diagnostic(struct play *p, struct sw_str *word, size_t n)
{
    if (n < 3)
        bail(p, "which text?");
    return p->diagnostics.n > 0 &&
           memmem(p->diagnostics.p, p->diagnostics.n, word[2].p, word[2].n) != NULL;
}

/* expect short: every text fits into one SMS segment, and every list into two */
static bool expect_short(struct play *p, struct sw_str *word, size_t n)
{
    bool good = true;

    (void)word;
    (void)n;
    for (size_t i = 0; i < p->n_sent; i++) {
        if (p->sent[i].to[0] != '\0' &&
            sw_utf8_length(sw_str(p->sent[i].body)) > length_limit(&p->sent[i])) {
            note("%zu characters: %s", sw_utf8_length(sw_str(p->sent[i].body)), p->sent[i].body);
            good = false;
        }
    }
    return good;
}

/* expect feed NAME good | expect feed NAME PROBLEM …: the feed has exactly these problems */
static bool expect_feed(struct play *p, struct sw_str *word, size_t n)
{
    struct sw_arena arena = {0};
    const struct sw_json *f =
        sw_resource_read(&sw_feed_resource, sw_service_engine(p->service), &arena)->first;
    bool known;
    size_t wanted = 0;
    size_t found = 0;

    while (f != NULL && !sw_str_eq(sw_json_text(f, "feed"), word[2]))
        f = f->next;
    known = f != NULL;
    for (const struct sw_json *t = sw_json_first(f, "troubles"); t != NULL; t = t->next) {
        found++;
        for (size_t k = 3; k < n; k++)
            wanted += sw_str_eq(word[k], sw_json_text(sw_json_get(t, "kind"), "name"));
        note("%.*s: %.*s", SW_STR_ARG(sw_json_text(sw_json_get(t, "kind"), "name")),
             SW_STR_ARG(sw_json_text(t, "text")));
    }
    sw_arena_free(&arena);
    if (n == 4 && sw_str_is(word[3], "good"))
        return known && found == 0;
    return known && found == n - 3 && wanted == found;
}

/* expect calendar YEAR: that year's holidays are reported as missing; 0: none are missing */
static bool expect_calendar(struct play *p, struct sw_str *word, size_t n)
{
    int32_t missing =
        sw_ruleset_missing_year(p->ruleset, sw_engine_day(sw_service_engine(p->service)));
    int64_t want;

    if (n < 3 || !sw_str_int(word[2], &want))
        bail(p, "which year?");
    if (missing != want)
        note("is %d", (int)missing);
    return missing == want;
}

/* expect clock good|leapt|ahead|behind: whether the service trusts the machine's clock. */
static bool expect_clock(struct play *p, struct sw_str *word, size_t n)
{
    sw_time off;
    const char *is;

    (void)n;
    sw_service_clock(p->service, &off);
    is = sw_service_leap(p->service) != 0 ? "leapt"
         : off == 0                       ? "good"
         : off > 0                        ? "ahead"
                                          : "behind";
    if (!sw_str_is(word[2], is))
        note("is %s", is);
    return sw_str_is(word[2], is);
}

/* Checks whether `v` is the text `name`, or an object with that text in it. */
static bool mentions_name(const struct sw_json *v, struct sw_str name)
{
    for (const struct sw_json *m = v->kind == SW_JOBJECT ? v->first : NULL; m != NULL;
         m = m->next) {
        if (mentions_name(m, name))
            return true;
    }
    return v->kind == SW_JSTRING && sw_str_eq(v->text, name);
}

/* Returns the member `name` of an object, or the array element with that name. */
static const struct sw_json *inside(const struct sw_json *v, struct sw_str name)
{
    const struct sw_json *at = v->first;

    while (at != NULL &&
           !(v->kind == SW_JOBJECT ? sw_str_eq(at->key, name) : mentions_name(at, name)))
        at = at->next;
    return at;
}

/* expect preview rule_effects.RULE.begun_count=12 …: the preview of the newest rule change.
 * `expect ahead …` checks the preview for the day on which its dated parameters change. A missing
 * key counts as 0. */
static bool expect_preview(struct play *p, struct sw_str *word, size_t n)
{
    const struct sw_buf *text = sw_str_is(word[1], "ahead") ? &p->ahead : &p->preview;
    struct sw_arena arena = {0};
    struct sw_json *root;
    struct sw_err err;
    bool good = true;

    if (sw_json_parse(&arena, sw_buf_view(text), &root, &err) != SW_OK)
        bail(p, err.text);
    for (size_t i = 2; i < n; i++) {
        const struct sw_json *at = root;
        struct sw_str want = word[i];
        struct sw_str path;
        struct sw_str step;

        sw_str_split(&want, '=', &path);
        while (at != NULL && sw_str_split(&path, '.', &step))
            at = inside(at, step);
        if (at != NULL && sw_json_get(at, "name") != NULL)
            at = sw_json_get(at, "name");
        good &= sw_str_eq(at == NULL ? SW_STR("0") : at->text, want);
    }
    if (!good)
        note("%.*s", SW_STR_ARG(sw_buf_view(text)));
    sw_arena_free(&arena);
    return good;
}

/* Counts the occurrences of the words in a file. A missing file has none. Short words are skipped,
 * because encrypted bytes hold them by chance; count_encrypted_words() still looks for those. */
static size_t count_words(const char *path, const struct sw_str *word, size_t n)
{
    struct sw_buf bytes = {0};
    struct sw_err err;
    size_t found = 0;

    if (sw_file_read(path, SIZE_MAX / 2, &bytes, &err) != SW_OK && err.code != SW_ENOTFOUND)
        note("%s", err.text);
    for (size_t i = 0; i < n; i++) {
        bool is =
            bytes.n > 0 && word[i].n >= 6 && memmem(bytes.p, bytes.n, word[i].p, word[i].n) != NULL;

        if (is)
            note("%s has %.*s", path, SW_STR_ARG(word[i]));
        found += is;
    }
    sw_buf_free(&bytes);
    return found;
}

/* Overwrites every SHA-256 digest in the text. A digest is random in each run, and can contain a
 * searched number by chance. */
static void hide_digests(struct sw_buf *text)
{
    enum { DIGEST_DIGITS = 64 };

    for (size_t at = 0; at < text->n;) {
        const size_t digits = strspn(text->p + at, "0123456789abcdef");

        if (digits == DIGEST_DIGITS)
            memset(text->p + at, '-', digits);
        at += digits + 1;
    }
}

/* Returns how many of the words appear in the encrypted columns of an SQLite file. */
static size_t count_encrypted_words(struct play *p, const char *path, const struct sw_str *word,
                                    size_t n)
{
    struct sw_buf text = {0};
    struct sw_db db;
    size_t found = 0;

    if (plain_open_views(&db, path, p->key_file, NULL) != SW_OK || !plain_dump(&db, &text))
        bail(p, "the database cannot be decrypted");
    sw_db_close(&db);
    hide_digests(&text);
    for (size_t i = 0; text.n > 0 && i < n; i++) {
        const char *at = memmem(text.p, text.n, word[i].p, word[i].n);

        if (at != NULL)
            note("an encrypted column has %.*s", (int)strcspn(at, "\"\n"), at);
        found += at != NULL;
    }
    sw_buf_free(&text);
    return found;
}

/* expect gone WORD …: the words appear nowhere in the decrypted database, its write-ahead log, the
 * snapshot or a fresh backup. expect there WORD …: they appear in the database or its log. */
static bool expect_gone(struct play *p, struct sw_str *word, size_t n)
{
    char path[PATH_SIZE];
    size_t found = count_words(play_path(p, "s.db", path), word + 2, n - 2);

    found += count_words(play_path(p, "s.db-wal", path), word + 2, n - 2);
    play_backup(p, play_path(p, "s.db-backup", path));
    found += count_encrypted_words(p, path, word + 2, n - 2);
    if (p->is_on_postgres || !sw_str_is(word[1], "there"))
        found += count_words(path, word + 2, n - 2);
    unlink(path);
    if (sw_str_is(word[1], "there"))
        return found >= n - 2;
    return found + (p->is_cached ? count_words(p->snapshot, word + 2, n - 2) : 0) == 0;
}

static void on_erased(void *ctx, const struct sw_erased_row *r)
{
    struct sw_buf *all = ctx;

    sw_buf_printf(all, "%.*s %.*s %s\n", SW_STR_ARG(r->by), SW_STR_ARG(r->reason),
                  r->household ? "household" : "person");
}

/* expect erased "BY REASON household|person" …: exactly these erasures, in order */
static bool expect_erased(struct play *p, struct sw_str *word, size_t n)
{
    struct sw_buf is = {0};
    struct sw_buf want = {0};
    struct sw_err err;
    bool good;

    for (size_t i = 2; i < n; i++)
        sw_buf_printf(&want, "%.*s\n", SW_STR_ARG(word[i]));
    if (sw_query_erased(play_reader(p), 0, on_erased, &is, &err) != SW_OK)
        bail(p, err.text);
    good = sw_str_eq(sw_buf_view(&is), sw_buf_view(&want));
    if (!good)
        note("%.*s", SW_STR_ARG(sw_buf_view(&is)));
    sw_buf_free(&is);
    sw_buf_free(&want);
    return good;
}

/* expect work N: the last batch took at most N evaluations */
static bool expect_work(struct play *p, struct sw_str *word, size_t n)
{
    int64_t most;

    if (n < 3 || !sw_str_int(word[2], &most))
        bail(p, "how many?");
    note("took %llu", (unsigned long long)p->evaluations);
    return p->evaluations > 0 && p->evaluations <= (uint64_t)most;
}

static const struct {
    const char *word;
    bool (*check)(struct play *p, struct sw_str *word, size_t n);
} expectations[] = {
    {"reminders", expect_messages},
    {"calendar", expect_calendar},
    {"case", expect_case},
    {"messages", expect_messages},
    {"text", expect_text},
    {"refused", expect_ack},
    {"repeated", expect_ack},
    {"stored", expect_ack},
    {"count", expect_count},
    {"short", expect_short},
    {"feed", expect_feed},
    {"step", expect_step},
    {"pending", expect_pending},
    {"reached", expect_reached},
    {"notified", expect_sent_to},
    {"weekly", expect_sent_to},
    {"ownerless", expect_ownerless},
    {"retracted", expect_retracted},
    {"facts", expect_facts},
    {"statistics", expect_figures},
    {"mismatch", expect_mismatch},
    {"rows", expect_rows},
    {"row", expect_row},
    {"phones", expect_phones},
    {"dead", expect_dead},
    {"preview", expect_preview},
    {"ahead", expect_preview},
    {"clock", expect_clock},
    {"later", expect_ack},
    {"gone", expect_gone},
    {"there", expect_gone},
    {"erased", expect_erased},
    {"confirmations", expect_messages},
    {"warnings", expect_warnings},
    {"diagnostic", expect_diagnostic},
    {"work", expect_work},
    {"endings", expect_messages},
    {"next", expect_next},
    {"listed", expect_listed},
    {"storm", expect_storm},
    {"register", expect_register},
    {"review", expect_review},
    {"identified", expect_identified},
    {"to-enter", expect_to_enter},
    {"incomes", expect_incomes},
    {"week", expect_week},
};

static void do_expect(struct play *p, struct sw_str *word, size_t n)
{
    struct sw_buf name = {0};

    sw_buf_printf(&name,
                  "%s:%u:", strrchr(p->file, '/') == NULL ? p->file : strrchr(p->file, '/') + 1,
                  p->line);
    for (size_t i = 1; i < n; i++)
        sw_buf_printf(&name, " %.*s", SW_STR_ARG(word[i]));
    for (size_t i = 0; i < SW_COUNTOF(expectations); i++) {
        if (n > 1 && sw_str_is(word[1], expectations[i].word)) {
            ok_named(expectations[i].check(p, word, n), name.p);
            sw_buf_free(&name);
            return;
        }
    }
    bail(p, "unknown expectation");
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
    {"link", 3, do_link},
    {"crash", 1, do_crash},
    {"rules", 2, do_reload},
    {"expect", 2, do_expect},
    {"down", 2, do_down},
    {"back", 2, do_back},
    {"leap", 2, do_leap},
    {"freeze", 2, do_leap},
    {"takeover", 1, do_takeover},
    {"amend", 4, do_amend},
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
};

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

static void on_wrong(void *ctx, const struct sw_discrepancy *w)
{
    size_t *n = ctx;

    ++*n;
    note("step %lld, case %lld: %.*s", (long long)w->position, (long long)w->number,
         SW_STR_ARG(w->what));
}

static void on_finding(void *ctx, struct sw_str finding)
{
    ++*(size_t *)ctx;
    note("%.*s", SW_STR_ARG(finding));
}

/* Checks whether any data was removed by erasure or retention. */
static bool has_forgotten(struct sw_query *q, struct sw_err *err)
{
    struct sw_store_cursor u = sw_query_cursor(q, QUERY_LAST_PURGE);
    struct sw_buf erased = {0};
    bool has = false;

    while (sw_cursor_next(&u))
        has = sw_get_int(&u) > 0;
    if (sw_cursor_end(&u, err) == SW_OK && sw_query_erased(q, 0, on_erased, &erased, err) == SW_OK)
        has |= erased.n > 0;
    sw_buf_free(&erased);
    return has;
}

/* Checks that the record verifies and that replaying the log reproduces every step. The replay is
 * waived only if erasure or retention has removed data. */
bool has_proof(struct play *p)
{
    struct sw_query *q;
    struct sw_err err;
    size_t n = 0;
    bool good;

    if (play_query(p, &q, &err) != SW_OK)
        bail(p, err.text);
    good = sw_query_verify(q, NULL, on_wrong, &n, &err) == SW_OK &&
           sw_query_check(q, on_finding, &n, &err) == SW_OK &&
           sw_query_recompute(q, on_wrong, &n, &err) ==
               (p->is_upgraded || has_forgotten(q, &err) ? SW_ENOTFOUND : SW_OK);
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
    struct sw_diag diag = {0};

    make_folder(p);
    snprintf(p->database, sizeof(p->database), "%s/s.db", p->folder);
    if (getenv("TEST_POSTGRES") != NULL)
        create_schema(p, getenv("TEST_POSTGRES"));
    if (with_snapshots)
        sw_buf_printf(&snapshot, "%s/s.snap", p->folder);
    p->snapshot = snapshot.p;
    /* The rules' own tests would take a fifth of the time, and every daemon of e2e/ runs them. */
    p->ruleset = sw_rules_compile(p->rules, &diag);
    sw_diag_free(&diag);
    if (p->ruleset == NULL)
        bail(p, "the rules do not compile; run shouwang rules check");
    p->zone = sw_ruleset_schema(p->ruleset)->zone;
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
