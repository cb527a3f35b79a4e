/* rows.c - the property that a county's bills equal the rows of a changing table.
 *
 * The line `rows SEED` starts a small county. A table changes at random, and comes first in files,
 * some of which are retracted, and then by subscription. Old files come again, the table
 * regenerates its keys, persons move or get new identity numbers, and the service crashes.
 * A second county gets bills that share a number, and partial refunds. A third gets the changes as
 * a hospital's own messages, and a fourth as captured changes that are all dated to one second. */
#include "core/engine/feeds/statements.h"
#include "core/engine/review.h"
#include "office/feeds/uploads/absence.h"
#include "office/tables/tables.h"
#include "simulation.h"

#define TITLES "SETL_ID,CERTNO,SETL_TIME,MED_TYPE,PSN_PAY,VALI_FLAG,INIT_SETL_ID"

enum { PERSONS = 3, ROWS = 5, FILES = 10, READS = 10 };
enum standing { DELETED, VALID, VOIDED, REFUNDED };

/* The last one is not registered. */
static const char *const idnos[PERSONS + 1] = {"610999195001010014", "610999194803120026",
                                               "610999197006070031", "11010519491231002X"};

/* The numbers that the register may give them, of which the table never learns. */
static const char *const new_idnos[PERSONS] = {"610999197001010013", "610999197001010048",
                                               "610999197001010080"};

struct bill {
    enum standing standing;
    unsigned person, day;
    unsigned settlement; /* how often it was refunded and settled again under a new key */
    unsigned yuan;       /* its last digit is the number of the row */
};

struct trial {
    struct tap_random random;
    struct sw_arena arena;
    struct sw_layouts layouts;
    struct play county;
    unsigned first_key; /* the number in the key of row 0 */
    bool has_retracted;
    bool was_asked; /* about a refund of the last read, so that its bill has counted meanwhile */
    struct bill table[ROWS];
    const struct bill *resettled; /* the table also refunds its previous settlement; or NULL */
    bool is_subscribed;
    bool is_purged;       /* the table has dropped the rows before its last day */
    struct sw_str missed; /* the rows that the last read lacked */
};

#define PLAY(t, ...) play_text(t, sw_arena_printf(&(t)->arena, __VA_ARGS__))

static void play_text(struct trial *t, struct sw_str text)
{
    char *line = sw_str_dup(text);

    run_line(&t->county, line);
    free(line);
}

static unsigned draw(struct trial *t, unsigned n)
{
    return (unsigned)tap_below(&t->random, n);
}

/* Changes one row. Files can neither delete a row nor take back a refund, and in them a row
 * with another person, or with another day and amount, is another bill. */
static void change_row(struct trial *t, struct bill *b, bool is_subscribed)
{
    const unsigned row = (unsigned)(b - t->table);

    switch (draw(t, 9)) {
    case 0: b->standing = is_subscribed ? DELETED : VOIDED; break;
    case 1: b->standing = is_subscribed ? REFUNDED : VOIDED; break;
    case 2: b->day = is_subscribed || row % 2 == 1 ? 1 + draw(t, 2) : b->day; break;
    case 3:
    case 4: b->person = is_subscribed ? draw(t, PERSONS + 1) : b->person; break;
    case 5:
    case 6:
        b->yuan = is_subscribed || row % 2 == 0 ? 6000 * (1 + draw(t, 3)) + row : b->yuan;
        break;
    default: b->standing = VALID; break;
    }
}

static struct sw_str write_table(struct trial *t, char separator)
{
    struct sw_buf out = {0};

    sw_buf_cstr(&out, TITLES);
    if (t->is_subscribed && !t->is_purged) /* a stranger's small bill, older than all others */
        sw_buf_printf(&out, "%cold,%s,2026-02-20,11,9,1,", separator, idnos[PERSONS]);
    for (unsigned row = 0; row < ROWS; row++) {
        const struct bill *b = &t->table[row];

        if (t->is_purged && b->day == 1)
            continue;
        if (b->standing != DELETED)
            sw_buf_printf(&out, "%cB%u-%u,%s,2026-03-0%u,21,%u,%d,", separator, t->first_key + row,
                          b->settlement, idnos[b->person], b->day, b->yuan, b->standing != VOIDED);
        if (b->standing == REFUNDED)
            sw_buf_printf(&out, "%cR%u,%s,2026-03-02,21,-%u,1,B%u-%u", separator,
                          t->first_key + row, idnos[(b->person + row) % PERSONS], b->yuan,
                          t->first_key + row, b->settlement);
        if (b == t->resettled)
            sw_buf_printf(&out, "%cQ,%s,2026-03-02,21,-%u,1,B%u-%u", separator, idnos[b->person],
                          b->yuan, t->first_key + row, b->settlement - 1);
    }
    return sw_buf_move(&out, &t->arena);
}

static unsigned count_serious(const struct sw_engine *e)
{
    unsigned n = 0;

    for (uint32_t h = 0; h < sw_household_count(e); h++)
        n += sw_has_serious_case(e, h);
    return n;
}

/* The numbers of the open questions of one kind. */
struct questions {
    const char *kind;
    uint32_t number[ROWS];
    size_t n;
};

static void note_question(void *ctx, const struct sw_review_item *item)
{
    struct questions *q = ctx;

    if (strcmp(item->kind, q->kind) != 0)
        return;
    SW_ASSERT(q->n < ROWS);
    q->number[q->n++] = item->number;
}

/* Lets the county's officer approve or decline all such questions, and returns their number. */
static size_t answer_questions(struct checker *c, struct trial *t, const char *kind,
                               const char *answer)
{
    const struct sw_engine *e = sw_service_engine(t->county.service);
    struct sw_engine *view = sw_view_open(e, e->rules, e->today);
    struct questions q = {.kind = kind};

    sw_review_each(view, note_question, &q);
    sw_view_close(view);
    for (size_t i = 0; i < q.n; i++)
        PLAY(t, "event review.%s review/%u by=X1 reason=问过医院", answer, q.number[i]);
    for (size_t i = 0; sw_review_kind_at(i) != NULL; i++)
        c->applied[INVARIANTS + i] += strcmp(sw_review_kind_at(i)->name, kind) == 0 ? q.n : 0;
    return q.n;
}

/* Offers the table as uploads/apply.c offers a long read. */
static void read_table(struct checker *c, struct trial *t)
{
    struct play *p = &t->county;
    const struct sw_engine *e = sw_service_engine(p->service);
    struct sw_absence_search s =
        sw_absence_begin(SW_STR("医保局"), SW_STR("结算"), 0, t->missed, &t->arena);
    const struct sw_table_request request = {.schema = sw_ruleset_schema(p->ruleset),
                                             .layouts = &t->layouts,
                                             .now = p->now,
                                             .puts_reversed_last = true,
                                             .is_subscribed = true};
    struct sw_offer o = {.kind = SW_IN_EVENT, .is_row = true, .author = SW_STR("inbox/医保局")};
    struct sw_table_match match = {0};
    SW_ROWS(struct sw_str) rows = {0};
    struct sw_buf text = {0};
    struct sw_table *table;
    struct sw_err err;
    uint32_t line;

    if (sw_table_choose(&table, &request, write_table(t, '\n'), &err) != SW_OK)
        bail(p, err.text);
    while (sw_table_next(table, &line, &text) == SW_ROW_EVENT)
        *SW_ADD(rows) = sw_absence_note(&s, p->service, sw_buf_view(&text), &t->arena);
    o.table = &match;
    for (uint32_t i = 0; i < rows.n; match.round++) {
        for (const uint32_t end = rows.n; i < end; i++) {
            o.body = rows.at[i];
            match.remark = SW_REMARK_NONE;
            SW_ASSERT(sw_service_push(p->service, &o));
            if (match.remark == SW_REMARK_POSTPONED)
                *SW_ADD(rows) = o.body;
        }
    }
    while (sw_absence_continue(&s, e)) {}
    t->missed = sw_buf_move(&s.missing_keys, &t->arena);
    o.has_pseudonyms = true;
    for (uint32_t i = 0; i < s.absent.n; i++) {
        const unsigned serious = count_serious(e);

        o.body = sw_row_absence(e, s.source, sw_str(s.id), s.absent.at[i], &t->arena);
        SW_ASSERT(sw_service_push(p->service, &o));
        if (count_serious(e) < serious)
            violated(c, INV_CHANGING_ROWS, "an absent row has ended a serious case");
    }
    while (!sw_service_end_batch(p->service, SW_TABLE_BATCH, o.author, SW_STR(""))) {}
    sw_service_flush(p->service);
    /* An amount may happen to have fallen by its refund. */
    t->was_asked = answer_questions(c, t, "refund_included", "decline") > 0;
    sw_absence_free(&s);
    sw_table_match_free(&match);
    free(rows.at);
    sw_table_close(table);
    sw_buf_free(&text);
}

/* Checks that no row counts twice and, if `is_current`, that the bills are those of the table. */
static void compare(struct checker *c, const struct trial *t, bool is_current)
{
    const struct sw_engine *e = sw_service_engine(t->county.service);
    const struct sw_stream *st = sw_schema_stream(e->rules->schema, SW_STR("medical.bill"));
    struct sw_value value[SW_FIELDS_MAX];
    unsigned count[ROWS] = {0};
    uint32_t paid;

    c->applied[INV_CHANGING_ROWS]++;
    sw_stream_field(st, SW_STR("self_paid"), &paid);
    for (uint32_t h = 0; h < sw_household_count(e); h++) {
        struct sw_cursor at = {.stream = st->id, .need = UINT64_MAX, .buffer = value};

        for (sw_history_open(&e->registry.household[h].history, &at); sw_history_next(st, &at);) {
            const unsigned yuan = (unsigned)(value[paid].i / 100);
            const struct bill *b = &t->table[yuan % 10];
            const int differences = (b->yuan != yuan) +
                                    (b->person != value[sw_stream_person(st)].i) +
                                    ((int)b->day != sw_civil_of(at.day).day);

            count[yuan % 10]++;
            if (is_current && differences > 0)
                violated(c, INV_CHANGING_ROWS, "an old version of row %u counts", yuan % 10);
        }
    }
    for (unsigned row = 0; row < ROWS; row++) {
        const struct bill *b = &t->table[row];

        if (is_current ? count[row] != (b->standing == VALID && b->person < PERSONS)
                       : count[row] > 1)
            violated(c, INV_CHANGING_ROWS, "row %u counts %u times", row, count[row]);
    }
}

/* Imports the table under today's date, and then perhaps repeats or retracts a file. */
static void import_file(struct checker *c, struct trial *t, unsigned round)
{
    enum { FIRST_DATE = 20260303 };

    PLAY(t, "table 结算%u.csv %s", FIRST_DATE + round, write_table(t, ' ').p);
    compare(c, t, true);
    if (!t->has_retracted) {
        PLAY(t, "import 结算%u.csv", FIRST_DATE + draw(t, round + 1));
        compare(c, t, true);
    }
    if (round > 2 && draw(t, 2) == 0) {
        PLAY(t, "retract 结算%u.csv by=X1 reason=报错了", FIRST_DATE + draw(t, round + 1));
        t->has_retracted = true;
    }
    compare(c, t, false);
    PLAY(t, "pass 1d");
}

/* Checks whether the newest alert of a case is for the county's own rule from write_rule() in
 * actions.c. */
static bool has_own_rule_as_cause(const struct sw_engine *e, uint32_t index)
{
    const uint32_t rule = sw_rule_find(e->rules, SW_STR("local_bills"));
    const struct sw_alert *a = sw_newest_alert(e, sw_case_at(e, index));

    return rule != SW_NONE && a != NULL && sw_alert_cause(e, a) == rule;
}

/* Refunds a bill and settles it again in one read, which must be no news for any case. */
static void settle_again(struct checker *c, struct trial *t, struct bill *b)
{
    const struct sw_engine *e = sw_service_engine(t->county.service);

    if (b->standing != VALID || b->person == PERSONS)
        return;
    PLAY(t, "pass 1m");
    b->settlement++;
    b->day = 2;
    t->resettled = b;
    read_table(c, t);
    t->resettled = NULL;
    compare(c, t, true);
    for (uint32_t i = 0; !t->was_asked && i < sw_case_count(e); i++) {
        if ((sw_case_at(e, i)->alerts.raised == e->now || sw_case_at(e, i)->opened == e->now) &&
            !exempt(c, EX_OWN_RULE_RESETTLED, has_own_rule_as_cause(e, i)))
            violated(c, INV_CHANGING_ROWS, "a bill that was settled again has raised an alert");
    }
}

static void play_round(struct checker *c, struct trial *t, unsigned round)
{
    const unsigned person = draw(t, PERSONS);
    uint64_t facts;

    /* A subscription retracts only what it has seen, so its first read has no deletions. */
    for (unsigned n = 0; n < 4; n++)
        change_row(t, &t->table[draw(t, ROWS)], round > FILES);
    if (draw(t, 4) == 0)
        PLAY(t, "person P%u household=H%u", person, draw(t, PERSONS));
    PLAY(t, "%s", draw(t, 10) == 0 ? "crash" : "pass 5m");
    if (draw(t, 8) == 0)
        PLAY(t, "person P%u household=H%u idno=%s", person, person, new_idnos[person]);
    if (round < FILES) {
        import_file(c, t, round);
        return;
    }
    t->is_subscribed = true;
    read_table(c, t);
    read_table(c, t); /* a deleted row takes two reads */
    compare(c, t, true);
    facts = sw_engine_facts(sw_service_engine(t->county.service));
    t->is_purged = round % 2 == 1;
    read_table(c, t);
    read_table(c, t);
    t->is_purged = false;
    if (facts != sw_engine_facts(sw_service_engine(t->county.service)))
        violated(c, INV_CHANGING_ROWS, "an unchanged or purged table has changed the county");
    settle_again(c, t, &t->table[round % ROWS]);
    if (draw(t, 4) == 0) {
        t->first_key += ROWS;
        read_table(c, t);
        compare(c, t, true);
    }
}

/* Imports files in which everybody's bill has the same number. Each bill may get a partial refund,
 * which is later voided. A file has any of the rows in any order, and old files come again. */
static void play_refunds(struct checker *c, struct trial *t)
{
    enum { FIRST_DATE = 20260303, WHOLE = 20000, PART = 15000 };
    enum standing refund[PERSONS] = {DELETED};

    for (unsigned row = 0; row < ROWS; row++)
        t->table[row] = (struct bill){row < PERSONS ? VALID : DELETED, row, .day = 1};
    for (unsigned round = 0; round < FILES / 2 && c->invariant == NULL; round++) {
        struct sw_str rows = SW_STR("");

        for (unsigned i = 0; i < PERSONS; i++) {
            const char *bill = "", *part = "";
            const bool is_bill_first = draw(t, 2) == 0;

            if (refund[i] != VOIDED && draw(t, 2) == 0)
                refund[i] = refund[i] == DELETED ? VALID : VOIDED;
            if (refund[i] != DELETED)
                part = sw_arena_printf(&t->arena, " R%u,%s,2026-03-02,21,-%d,%d,%s", i, idnos[i],
                                       PART, refund[i] == VALID, i == 0 ? "" : "N")
                           .p;
            if (round == 0 || i == 0 || draw(t, 2) == 0)
                bill =
                    sw_arena_printf(&t->arena, " N,%s,2026-03-01,21,%u,1,", idnos[i], WHOLE + i).p;
            rows = sw_arena_printf(&t->arena, "%s%s%s", rows.p, is_bill_first ? bill : part,
                                   is_bill_first ? part : bill);
            t->table[i].yuan = WHOLE + i - (refund[i] == VALID ? PART : 0);
        }
        PLAY(t, "table 结算%u.csv " TITLES "%s", FIRST_DATE + round, rows.p);
        compare(c, t, true);
        PLAY(t, "pass 1d");
        PLAY(t, "%s", draw(t, 4) == 0 ? "crash" : "pass 5m");
        PLAY(t, "import 结算%u.csv", FIRST_DATE + draw(t, round + 1));
        compare(c, t, true);
    }
}

/* ---- a department's own messages ----------------------------------------------------------- */

/* What the layout knows about the order of messages. */
enum ordering { BY_TIME_AND_NUMBER, BY_NUMBER, BY_NOTHING, ORDERINGS };

/* Returns a layout for the messages of write_message(). */
static const char *own_layout(struct trial *t, enum ordering ordering)
{
    return sw_arena_printf(&t->arena,
                           "{feed: his, event: medical.bill, messages: {each: bills%s}, %s"
                           "subject: {idno: patient.id}, time: day, key: [no],"
                           " cancelled: [{header: void, is: '1'}],"
                           " fields: {self_paid: {header: fen, unit: fen}}}",
                           ordering == BY_NOTHING ? "" : ", sequence: seq",
                           ordering == BY_TIME_AND_NUMBER ? "stated: sent, " : "")
        .p;
}

/* Returns the rules of `p` with a layout of the feed `his`. */
static struct sw_ruleset *rules_with_layout(const struct play *p, const char *layout)
{
    struct sw_buf packed = {0};
    struct sw_diag diag = {0};
    struct sw_ruleset *rules;

    sw_bundle_pack(sw_ruleset_bundle(p->ruleset), &packed);
    packed.n--;
    sw_buf_printf(&packed, ",\"feeds/his.yaml\":\"%s\"}", layout);
    rules = sw_ruleset_build(sw_bundle_unpack(sw_buf_view(&packed), NULL), "", &diag);
    SW_ASSERT(rules != NULL);
    sw_buf_free(&packed);
    sw_diag_free(&diag);
    return rules;
}

/* Returns a message with the rows that differ from those in `before`, and with some others. */
static struct sw_str write_message(struct trial *t, const struct bill *before, unsigned number,
                                   const char *amount)
{
    struct sw_buf out = {0};
    const char *comma = "";

    sw_buf_printf(&out, "{\"seq\":%u,\"sent\":%lld,\"bills\":[", number,
                  (long long)(t->county.now / SW_SECOND));
    for (unsigned row = 0; row < ROWS; row++) {
        const struct bill *b = &t->table[row];

        if (memcmp(b, &before[row], sizeof(*b)) == 0 && draw(t, 3) > 0)
            continue;
        sw_buf_printf(&out,
                      "%s{\"no\":%u,\"patient\":{\"id\":\"%s\"},\"day\":\"2026-03-0%u\","
                      "\"%s\":%u,\"void\":%d}",
                      comma, row + 1, idnos[b->person], b->day, amount, b->yuan * 100,
                      b->standing == VOIDED);
        comma = ",";
    }
    sw_buf_cstr(&out, "]}");
    return sw_buf_move(&out, &t->arena);
}

static enum sw_ack_kind send_message(struct trial *t, struct sw_str message)
{
    t->county.author = SW_STR("feed/his");
    offer(&t->county, SW_IN_EVENT, message);
    t->county.author = SW_STR("");
    return t->county.ack.kind;
}

/* Returns a message with all rows, some of them changed for the moment. It is to arrive late. */
static struct sw_str write_late_message(struct trial *t, unsigned number)
{
    struct bill kept[ROWS];
    struct sw_str message;

    memcpy(kept, t->table, sizeof(kept));
    for (unsigned n = 0; n < 3; n++)
        change_row(t, &t->table[draw(t, ROWS)], false);
    message = write_message(t, (struct bill[ROWS]){}, number, "fen");
    memcpy(t->table, kept, sizeof(kept));
    return message;
}

/* Sends each round's changes in one message. Old messages come again, some come late, and one fits
 * no layout. An officer answers truthfully whatever the layout leaves open. */
static void play_messages(struct checker *c, struct trial *t, enum ordering ordering)
{
    struct bill before[ROWS] = {0};
    struct sw_str sent[FILES];

    for (unsigned row = 0; row < ROWS; row++)
        t->table[row] = (struct bill){VALID, row % PERSONS, .day = 1, .yuan = 6000 + row};
    if (send_message(t, write_message(t, before, 1, "cents")) != SW_ACK_REFUSED)
        violated(c, INV_CHANGING_ROWS, "a message without its amounts was taken");
    for (unsigned round = 0; round < FILES && c->invariant == NULL; round++) {
        const bool has_late = ordering != BY_NOTHING && draw(t, 3) == 0;
        const struct sw_str late = has_late ? write_late_message(t, 2 * round + 2) : SW_STR("");

        PLAY(t, "pass 5m");
        sent[round] =
            write_message(t, has_late ? (struct bill[ROWS]){} : before, 2 * round + 3, "fen");
        if (send_message(t, sent[round]) == SW_ACK_REFUSED)
            violated(c, INV_CHANGING_ROWS, "a message was refused: %s", t->county.ack_text);
        if (answer_questions(c, t, "changed_back", "approve") > 0 && ordering != BY_NOTHING)
            violated(c, INV_CHANGING_ROWS, "a person was asked about the newest message");
        compare(c, t, true);
        PLAY(t, "%s", draw(t, 4) == 0 ? "crash" : "pass 5m");
        (void)send_message(t, has_late ? late : sent[draw(t, round + 1)]);
        (void)answer_questions(c, t, "changed_back", "decline");
        compare(c, t, true);
        memcpy(before, t->table, sizeof(before));
        for (unsigned n = 0; n < 3; n++)
            change_row(t, &t->table[draw(t, ROWS)], false);
    }
}

/* ---- captured changes --------------------------------------------------------------------- */

static const char *row_json(struct trial *t, const struct bill *b)
{
    if (b->standing == DELETED)
        return "null";
    return sw_arena_printf(
               &t->arena,
               "{\"setl_id\":\"B%u-%u\",\"certno\":\"%s\",\"setl_time\":\"2026-03-0%u\","
               "\"psn_pay\":%u,\"vali_flag\":%d}",
               b->yuan % 10, b->settlement, idnos[b->person], b->day, b->yuan, b->standing == VALID)
        .p;
}

/* Changes a row, perhaps also its key, and returns the n-th message of the table. */
static struct sw_str capture(struct trial *t, enum cdc_format format, unsigned n)
{
    static const char *const ops[CDC_FORMATS][3] = {[CDC_DEBEZIUM] = {"c", "u", "d"},
                                                    [CDC_CANAL] = {"INSERT", "UPDATE", "DELETE"},
                                                    [CDC_MAXWELL] = {"insert", "update", "delete"}};
    struct bill *b = &t->table[draw(t, ROWS)];
    const struct bill old = *b;
    const char *before = row_json(t, &old), *after, *op;

    do
        change_row(t, b, true);
    while (b->standing == REFUNDED || (b->standing == DELETED && old.standing == DELETED));
    b->settlement += draw(t, 6) == 0;
    after = row_json(t, b);
    op = ops[format][old.standing == DELETED ? 0 : b->standing == DELETED ? 2 : 1];
    if (format == CDC_DEBEZIUM)
        return sw_arena_printf(&t->arena,
                               "{\"op\":\"%s\",\"before\":%s,\"after\":%s,"
                               "\"source\":{\"table\":\"t\",\"ts_ms\":1000,\"lsn\":%u}}",
                               op, before, after, n + 1);
    return sw_arena_printf(
        &t->arena,
        format == CDC_CANAL
            ? "{\"type\":\"%s\",\"table\":\"t\",\"es\":1000,\"id\":%u,\"data\":[%s],\"old\":[%s]}"
            : "{\"type\":\"%s\",\"table\":\"t\",\"ts\":1,\"xid\":%u,\"data\":%s,\"old\":%s}",
        op, n + 1, b->standing == DELETED ? before : after, before);
}

static void deliver(struct checker *c, struct trial *t, struct sw_str message)
{
    const unsigned serious = count_serious(sw_service_engine(t->county.service));

    if (send_message(t, message) == SW_ACK_REFUSED)
        violated(c, INV_CHANGING_ROWS, "a change was refused: %s", t->county.ack_text);
    if (count_serious(sw_service_engine(t->county.service)) < serious)
        violated(c, INV_CHANGING_ROWS, "a captured change has ended a serious case");
}

static const char *layout_for(struct trial *t, enum cdc_format format)
{
    return sw_arena_printf(&t->arena,
                           "{feed: his, event: medical.bill, messages: {envelope: %s, table: t},"
                           " subject: {idno: certno}, time: setl_time, key: [setl_id],"
                           " cancelled: [{header: vali_flag, is: '0'}], fields: {self_paid: "
                           "{header: psn_pay}}}",
                           cdc_format_names[format])
        .p;
}

/* Sends changes in groups. Those with a place in the log arrive in any order within their group. */
static void play_changes(struct checker *c, struct trial *t, enum cdc_format format)
{
    enum { GROUP = 4, CHANGES = 12 * GROUP };
    struct sw_str sent[CHANGES];

    for (unsigned row = 0; row < ROWS; row++)
        t->table[row] = (struct bill){DELETED, row % PERSONS, .day = 1, .yuan = 6000 + row};
    for (unsigned n = 0; n < CHANGES && c->invariant == NULL; n += GROUP) {
        const unsigned shuffle = format == CDC_DEBEZIUM ? draw(t, GROUP) : 0;

        for (unsigned i = 0; i < GROUP; i++)
            sent[n + i] = capture(t, format, n + i);
        for (unsigned i = 0; i < GROUP; i++)
            deliver(c, t, sent[n + (i ^ shuffle)]);
        compare(c, t, true);
        PLAY(t, "%s", draw(t, 3) == 0 ? "crash" : "pass 5m");
        for (unsigned i = 0; i < GROUP; i++) {
            deliver(c, t, sent[draw(t, n + GROUP)]);
            compare(c, t, true);
        }
    }
}

/* ---- the counties -------------------------------------------------------------------------- */

/* Opens a county with the rules of `p`, or else with `rules`, which it takes. */
static void open_county(struct trial *t, struct play *p, const char *name, struct sw_ruleset *rules)
{
    begin_county(&t->county, p, name);
    if (rules != NULL) {
        sw_ruleset_free(t->county.ruleset);
        t->county.ruleset = rules;
    }
    PLAY(t, "clock 2026-03-03");
    PLAY(t, "area 610999000000 name=平川县");
    PLAY(t, "area 610999101000 name=大溪镇");
    PLAY(t, "area 610999101201 name=石桥村");
    PLAY(t, "cadre X1 name=秦主任 phone=13800138077");
    PLAY(t, "team TX name=县专班 leader=X1 role=county");
    PLAY(t, "assignment AX area=610999000000 team=TX");
    for (unsigned i = 0; i < PERSONS; i++) {
        PLAY(t, "household H%u area=610999101201 members_n=2 income_12m=30000", i);
        PLAY(t, "person P%u household=H%u idno=%s", i, i, idnos[i]);
    }
}

bool check_changing_rows(struct checker *c, struct play *p, uint64_t seed)
{
    const enum cdc_format format = CDC_DEBEZIUM + seed % 3;
    const enum ordering ordering = seed / 3 % ORDERINGS;
    struct trial t = {.random = {seed}};
    struct sw_diag diag = {0};

    if (!sw_layouts_load(p->rules, sw_ruleset_schema(p->ruleset), &t.layouts, &diag))
        bail(p, "the layouts of tables do not load");
    open_county(&t, p, "rows", NULL);
    for (unsigned row = 0; row < ROWS; row++)
        t.table[row] = (struct bill){VALID, row % PERSONS, .day = 1, .yuan = 6000 + row};
    for (unsigned round = 0; round < FILES + READS && c->invariant == NULL; round++)
        play_round(c, &t, round);
    play_end(&t.county);
    open_county(&t, p, "refunds", NULL);
    play_refunds(c, &t);
    play_end(&t.county);
    open_county(&t, p, "messages", rules_with_layout(p, own_layout(&t, ordering)));
    play_messages(c, &t, ordering);
    play_end(&t.county);
    open_county(&t, p, "changes", rules_with_layout(p, layout_for(&t, format)));
    play_changes(c, &t, format);
    play_end(&t.county);
    sw_layouts_free(&t.layouts);
    sw_diag_free(&diag);
    sw_arena_free(&t.arena);
    return c->invariant == NULL;
}
