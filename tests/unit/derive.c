/* Tests sw_derive() with a table of statements and what follows from them. The test
 * tests/system/e2e/feeds/ledgers.t sends random ones through the daemon. */
#include "core/engine/feeds/derive/derive.h"
#include "../lib/tap.h"
#include <shouwang/base/buf.h>
#include <stdlib.h>

/* A statement is a key of one letter and its yuan, negative for a refund. These words may follow:
 *
 *     void      it is cancelled                 at=N    the sender's time, in days
 *     of=KEY    the bill that a refund names    n=N     the sender's number
 *     day=N     its own day, by default 10      file=N  it is in a county's file, and no message
 *     who=N     its person                      read    it is in a database's table
 *     rounded   its key may be shared           answer=N  an enum sw_row_answer about it
 *                                               about=N   the statement that it calls a resend
 *
 * The result lists the records that count, and then the questions by the key that they are about.
 */
struct example {
    const char *name, *said, *result;
};

static const struct example examples[] = {
    {"a bill counts", "A 20000", "A=20000"},
    {"a repeat counts once", "A 20000; A 20000", "A=20000"},
    {"a correction replaces", "A 20000; A 1000", "A=1000"},
    {"a void cancels", "A 20000; A 20000 void", ""},
    {"another person's bill is another row", "A 20000; A 300 who=1", "A=20000 A=300"},
    {"but not in a database", "A 20000 read; A 300 who=1 read", "A=300"},
    {"a database outranks a message", "A 20000 read; A 300 at=9", "A=20000"},

    {"dates order", "A 1000 at=2; A 20000 at=1", "A=1000"},
    {"numbers order", "A 20000 void n=8; A 20000 n=7", ""},
    {"a repeat renews the date", "A 20000 at=1; A 20000 at=3; A 20000 void at=2", "A=20000"},
    {"higher contents that return count", "A 20000; A 1000; A 20000", "A=20000 A?returned"},
    {"lower ones do not", "A 1000; A 20000; A 1000", "A=20000 A?returned"},
    {"until a person says so", "A 1000; A 20000; A 1000; A 1000 answer=1", "A=1000"},
    {"a resend undoes no answer", "A 9000; A 100; A 9000; A 100 answer=1 about=0; A 9000",
     "A=100 A?returned"},
    {"a void that came first is doubted", "A 20000 void; A 20000", "A=20000 A?returned"},
    {"a county's file does not lower a department's record", "A 20000; A 1000 file=1",
     "A=20000 A?returned"},

    {"a refund is deducted", "A 20000; R -4000 of=A", "A=16000"},
    {"also if it came first", "R -1000 of=A; S -1000 of=A; A 20000", "A=18000"},
    {"it can be corrected", "A 20000; R -4000 of=A; R -1000 of=A", "A=19000"},
    {"and voided", "A 20000; R -15000 of=A; S -5000 of=A; R -15000 of=A void", "A=15000"},
    {"its void may overtake it", "A 20000; R -4000 of=A void at=3; R -4000 of=A at=2", "A=20000"},
    {"it follows a corrected bill", "A 20000 at=1; R -1000 of=A at=3; A 30000 at=2", "A=29000"},
    {"no bill falls below nothing", "A 1000; B 500 day=11; R -4000 of=A", "B=500"},
    {"an unnamed refund prefers its own amount", "A 4000; B 9000 day=11; R -4000 day=12", "B=9000"},
    {"and then the latest larger bill", "A 5000; B 9000 day=11; R -4000 day=12", "A=5000 B=5000"},
    {"of half a year", "A 5000; R -4000 day=200", "A=5000"},
    {"a voided bill keeps its refund", "A 9000; B 4000 day=11; R -4000 day=12; B 4000 day=11 void",
     "A=9000"},
    {"refunds under their bill's key differ by day", "A 9000; A -1000 day=11; A -1000 day=12",
     "A=7000"},

    {"a refunded bill is charged again", "A 9000 at=1; R -9000 of=A at=2; A 9000 at=3", "A=9000"},
    {"also with less", "A 9000 n=1; R -1000 n=2; S -8000 n=3; A 8500 n=4", "A=8500"},
    {"without an order, a person is asked", "A 9000; R -9000 of=A; A 9000", "A=9000 R?recharged"},
    {"also if the refund came first", "R -9000 of=A; A 9000; A 9000", "A=9000 R?recharged"},
    {"or was in doubt itself", "A 9000; R -9000; R -9000 void; R -9000; A 9000; R -9000 answer=1",
     "A=9000 R?recharged"},
    {"a bill may include its refund", "A 9000; R -1000 of=A; A 8000", "A=8000 R?included"},
    {"unless a person denies it", "A 9000; R -1000 of=A; A 8000; R -1000 of=A answer=4", "A=7000"},
    {"a refund may have been paid twice", "A 9000 at=1; A -1000 at=2; A -1000 at=3",
     "A=8000 A?twice"},

    {"two numbers are two bills", "A 9000 file=1; B 9000 file=2", "A=9000 B=9000"},
    {"unless a whole table has only one", "A 9000 file=1; B 9000 read", "B=9000"},
    {"a key may be reused", "A 9000 file=1; A 300 day=20 file=2", "A=9000 A=300 A?reused"},
    {"a rounded key corrects nothing", "A 9000 file=1 rounded; A 300 file=2 rounded",
     "A=9000 A=300 A?reused"},
    {"a bill may have moved", "A 9000 file=1; A 9000 who=1 file=2", "A=9000 A=9000 A?moved"},
    {"also in messages", "A 9000 at=1; A 9000 who=1 at=2", "A=9000 A=9000 A?moved"},
};

constexpr int64_t ARRIVAL_DAY = 100;

static void read_word(struct sw_row_statement *s, struct sw_str word)
{
    struct sw_str name = {};
    int64_t n = 0;

    (void)sw_str_split(&word, '=', &name);
    (void)sw_str_int(word, &n);
    s->is_void |= sw_str_is(name, "void");
    s->is_keyless |= sw_str_is(name, "rounded");
    if (sw_str_is(name, "of")) {
        s->names = (unsigned char)word.p[0];
    } else if (sw_str_is(name, "day")) {
        s->day = (sw_day)n;
    } else if (sw_str_is(name, "who")) {
        s->owner = s->subject = (uint32_t)n;
    } else if (sw_str_is(name, "at")) {
        s->by.is_dated = true;
        s->at = n * SW_DAY_MS;
    } else if (sw_str_is(name, "n")) {
        s->number = (uint32_t)n;
    } else if (sw_str_is(name, "file")) {
        s->by = (struct sw_row_sender){.source = (uint32_t)n, .file = (uint32_t)n};
    } else if (sw_str_is(name, "read")) {
        s->by = (struct sw_row_sender){.source = 200, .route = SW_BY_READ};
    } else if (sw_str_is(name, "about")) {
        s->other = (uint32_t)n;
    } else if (sw_str_is(name, "answer")) {
        s->answer = (enum sw_row_answer)n;
    }
}

static bool say_same(const struct sw_row_statement *a, const struct sw_row_statement *b)
{
    return a->key == b->key && a->fen == b->fen && a->day == b->day && a->owner == b->owner &&
           a->is_refund == b->is_refund && a->is_void == b->is_void;
}

static void read_statement(struct sw_row_statement *all, uint32_t i, struct sw_str text)
{
    struct sw_row_statement *s = &all[i];
    struct sw_str key = {}, word = {};
    int64_t yuan = 0;

    (void)sw_str_split(&text, ' ', &key);
    (void)sw_str_split(&text, ' ', &word);
    (void)sw_str_int(word, &yuan);
    *s = (struct sw_row_statement){
        .key = (unsigned char)key.p[0],
        .names = SW_NONE,
        .fen = 100 * llabs(yuan),
        .day = 10,
        .is_refund = yuan < 0,
        .is_bill = true,
        .by = {.source = 100, .route = SW_BY_MESSAGE, .is_of_department = true},
        .at = ARRIVAL_DAY * SW_DAY_MS + i,
        .other = SW_NONE};
    while (text.n > 0 && sw_str_split(&text, ' ', &word))
        read_word(s, word);
    while (!say_same(&all[s->contents], s))
        s->contents++;
}

static void check(const struct example *x, struct sw_arena *arena)
{
    static const char *const questions[] = {"",         "returned", "recharged", "twice",
                                            "included", "reused",   "moved"};
    struct sw_row_statement all[8] = {};
    const struct sw_row_outcome *out;
    struct sw_buf result = {};
    uint32_t n = 0;

    for (struct sw_str rest = sw_str(x->said), one; rest.n > 0 && sw_str_split(&rest, ';', &one);)
        read_statement(all, n++, sw_str_trim(one));
    out = sw_derive(all, n, SW_PREFER_MORE, arena);
    for (uint32_t i = 0; i < n; i++) {
        if (out[i].counts)
            sw_buf_printf(&result, "%c=%lld ", (char)all[i].key, (long long)out[i].left / 100);
    }
    for (uint32_t i = 0; i < n; i++) {
        if (out[i].question != SW_NO_QUESTION)
            sw_buf_printf(&result, "%c?%s ", (char)all[i].key, questions[out[i].question]);
    }
    is_str_named(sw_str_trim(sw_buf_move(&result, arena)), x->result, x->name);
}

int main()
{
    struct sw_arena arena = {};

    for (size_t i = 0; i < SW_COUNTOF(examples); i++)
        check(&examples[i], &arena);
    sw_arena_free(&arena);
    return done_testing();
}
