/* base_pseudonyms.c - tests identity numbers against the standard's examples and by changing each
 * digit, and checks that pseudonymisation removes them from a text in any context. */
#include "../lib/tap.h"
#include <shouwang/base/arena.h>
#include <shouwang/base/directory.h>
#include <shouwang/base/json.h>
#include <shouwang/base/mem.h>

static sw_day today(void)
{
    return sw_day_of(2026, 11, 21);
}

/* ---- numbers ------------------------------------------------------------------------------ */

/* The first two are the examples of GB 11643-1999 itself. */
static const struct {
    const char *text;
    enum sw_idno_fault fault;
    const char *whole; /* the 18-digit form, if valid */
} numbers[] = {
    {"11010519491231002X", SW_IDNO_GOOD, "11010519491231002X"},
    {"440524188001010014", SW_IDNO_GOOD, "440524188001010014"},
    {"11010519491231002x", SW_IDNO_GOOD, "11010519491231002X"},
    {"110105491231002", SW_IDNO_GOOD, "11010519491231002X"}, /* 15 digits expand to 18 */
    {"440524880101998", SW_IDNO_GOOD, NULL},                 /* born in 1888 */
    {"110105194912310021", SW_IDNO_CHECK, NULL},
    {"110105194912310020", SW_IDNO_CHECK, NULL},
    {"1101051949123100X2", SW_IDNO_LENGTH, NULL},
    {"11010519491231002", SW_IDNO_LENGTH, NULL},
    {"1101051949123100211", SW_IDNO_LENGTH, NULL},
    {"11010549123100X", SW_IDNO_LENGTH, NULL},
    {"", SW_IDNO_LENGTH, NULL},
    {"1.10105194912E+17", SW_IDNO_LENGTH, NULL},
    {"990105194912310028", SW_IDNO_REGION, NULL},
    {"953118198501010013", SW_IDNO_GOOD, NULL}, /* a foreigner who lives in Yunnan */
    {"998118198501010013", SW_IDNO_REGION, NULL},
    {"110105194913310021", SW_IDNO_DATE, NULL},
    {"110105194902290021", SW_IDNO_DATE, NULL}, /* not a leap year */
    {"110105202712310021", SW_IDNO_DATE, NULL}, /* not born yet */
    {"110105490229002", SW_IDNO_DATE, NULL},
    {"110105194912310000", SW_IDNO_SEQUENCE, NULL},
};

static void test_numbers(void)
{
    char out[SW_IDNO_SIZE];

    for (size_t i = 0; i < SW_COUNTOF(numbers); i++) {
        const char *text = numbers[i].text;

        is_int_named(sw_idno_read(sw_str(text), today(), out), numbers[i].fault, text);
        if (numbers[i].whole != NULL)
            is_str(sw_str(out), numbers[i].whole);
    }
    sw_idno_read(SW_STR("440524880101998"), today(), out);
    ok_named(memcmp(out + 6, "18880101", 8) == 0, "sequence 998 was born before 1900");
    sw_idno_read(SW_STR("110105491231002"), today(), out);
    is_str(sw_str_sub(sw_str(out), 6, 8), "19491231");
}

static void make_number(struct tap_random *r, char out[SW_IDNO_SIZE])
{
    struct sw_civil c = sw_civil_of(sw_day_of(1930, 1, 1) + (sw_day)tap_below(r, 34000));

    snprintf(out, SW_IDNO_SIZE, "6109%02u%04d%02d%02d%03u", 10 + tap_below(r, 90), c.year, c.month,
             c.day, 1 + tap_below(r, 999));
    out[17] = sw_idno_check(out);
    out[18] = '\0';
}

/* The check digit finds every wrong digit and every swap of neighbours. */
static void test_mistypes(struct tap_random *r)
{
    size_t passed = 0;
    size_t good = 0;
    char number[SW_IDNO_SIZE];
    char whole[SW_IDNO_SIZE];

    for (int i = 0; i < 2000; i++) {
        size_t at = tap_below(r, 17);
        char wrong[SW_IDNO_SIZE];

        make_number(r, number);
        good += sw_idno_read(sw_str(number), today(), whole) == SW_IDNO_GOOD;
        memcpy(wrong, number, sizeof(wrong));
        wrong[at] = (char)('0' + (wrong[at] - '0' + 1 + (int)tap_below(r, 9)) % 10);
        passed += sw_idno_read(sw_str(wrong), today(), whole) == SW_IDNO_GOOD;
        memcpy(wrong, number, sizeof(wrong));
        wrong[at] = number[at + 1];
        wrong[at + 1] = number[at];
        passed += strcmp(wrong, number) != 0 &&
                  sw_idno_read(sw_str(wrong), today(), whole) == SW_IDNO_GOOD;
    }
    is_int_named(good, 2000, "numbers made with their check digit are good");
    is_int_named(passed, 0, "no wrong digit and no swap passes");
}

/* ---- texts -------------------------------------------------------------------------------- */

/* Exempts one phone number, and a number that is the whole id after "household/" in a subject. */
static bool spare_phone(void *ctx, const struct sw_phone_candidate *f)
{
    return (sw_str_is(f->key, "phone") && sw_str_is(f->phone, ctx)) ||
           (sw_str_is(f->key, "subject") && sw_str_is(f->before, "household/") && f->is_bare &&
            f->is_last);
}

static enum sw_personal name_field(void *ctx, struct sw_str key, struct sw_str value)
{
    (void)ctx;
    (void)value;
    return sw_str_is(key, "name") ? SW_PERSONAL_NAME : SW_PERSONAL_NONE;
}

static const char *pseudonymised(const char *text)
{
    static char buffer[2000];
    static char own[] = "13800138001";
    struct sw_pseudonymiser v = {{1, 2}, sw_day_of(2026, 11, 21), spare_phone, name_field, own,
                                 NULL};
    struct sw_buf out = {0};

    if (!sw_pseudonymise(&v, sw_str(text), &out))
        return text;
    snprintf(buffer, sizeof(buffer), "%.*s", SW_STR_ARG(sw_buf_view(&out)));
    sw_buf_free(&out);
    return buffer;
}

/* Compares `got` with a pattern in which [..] matches one pseudonym, ignoring its hash. */
static bool looks_like(const char *got, const char *want)
{
    while (*want != '\0') {
        if (*want != '[') {
            if (*got++ != *want++)
                return false;
            continue;
        }
        for (want++; *want != ']'; want++) {
            if (*want != '~') {
                if (*got++ != *want)
                    return false;
                continue;
            }
            if (*got++ != '~')
                return false;
            if (want[1] == '@')
                for (want++; *got >= 'a' && *got <= 'p';)
                    got++;
        }
        want++;
    }
    return *got == '\0';
}

static const struct {
    const char *text, *want;
} texts[] = {
    {"{\"idno\":\"11010519491231002X\"}", "{\"idno\":\"[id~@~002X]\"}"},
    {"{\"idno\":\"11010519491231002x\",\"n\":3}", "{\"idno\":\"[id~@~002X]\",\"n\":3}"},
    {"{\"idno\": \"110105 19491231 002X\"}", "{\"idno\": \"[id~@~002X]\"}"},
    {"{\"idno\":\"110105491231002\"}", "{\"idno\":\"[id~@~002X]\"}"},
    {"{\"idno\":110105194912310021}", "{\"idno\":\"[no-check~@]\"}"},
    {"{\"idno\":440524188001010014}", "{\"idno\":\"[id~@~0014]\"}"},
    {"{\"idno\":440524188001010014.0}", "{\"idno\":\"[id~@~0014]\"}"},
    {"{\"idno\":\"1.10105E+17\"}", "{\"idno\":\"[no-length~@]\"}"},
    {"{\"idno\":\"1101051949\"}", "{\"idno\":\"[no-length~@]\"}"},
    {"{\"idno\":1101051949}", "{\"idno\":\"[no-length~@]\"}"},
    {"{\"idno\":\"\"}", "{\"idno\":\"\"}"},
    {"{\"subject\":\"person-idno/440524188001010014\"}",
     "{\"subject\":\"person-idno/[id~@~0014]\"}"},
    {"{\"subject\":\"person-idno/4405241880\"}", "{\"subject\":\"person-idno/[no-length~@]\"}"},
    {"{\"note\":\"电话13800138000，证440524188001010014\"}",
     "{\"note\":\"电话[tel~@~8000]，证[id~@~0014]\"}"},
    {"{\"note\":\"138 0013 8000 138-0013-8000\"}", "{\"note\":\"[tel~@~8000] [tel~@~8000]\"}"},
    {"{\"note\":\"+8613800138000\"}", "{\"note\":\"+[tel~@~8000]\"}"},
    {"{\"note\":\"１３８００１３８０００\"}", "{\"note\":\"[tel~@~8000]\"}"},
    {"{\"note\":\"\\u00313800138000\"}", "{\"note\":\"[tel~@~8000]\"}"},
    {"{\"phone\":\"13800138001\",\"note\":\"13800138001\"}",
     "{\"phone\":\"13800138001\",\"note\":\"[tel~@~8001]\"}"},
    {"{\"phone\":\"13800138002\"}", "{\"phone\":\"[tel~@~8002]\"}"},
    {"{\"total\":13800138000.0}", "{\"total\":\"[tel~@~8000]\"}"},
    {"13800138000", "\"[tel~@~8000]\""},
    {"cut off {\"id\":\"440524188001010014", "cut off {\"id\":\"[id~@~0014]"},
    {"6222021234567890123", "\"[no-length~@]\""}, /* a bank card */
    {"{\"personname\":\"张三\"}", "{\"personname\":\"[name~@~张*]\"}"},
    {"{\"name\":\"欧阳 修\",\"note\":\"张三\"}", "{\"name\":\"[name~@~欧*]\",\"note\":\"张三\"}"},
    {"{\"personname\":\"13800138000\"}", "{\"personname\":\"[name~@~*]\"}"},
    {"{\"personname\":\"张\\\"三", "{\"personname\":\"[name~@~张*]"},
    {"{\"personname\":\"\"}", NULL},
    {"{\"subject\":\"person-name/张三\"}", "{\"subject\":\"person-name/[name~@~张*]\"}"},
    {"{\"subject\":\"person-name\\/张三\"}", "{\"subject\":\"person-name\\/[name~@~张*]\"}"},
    /* household ids that look like phone numbers, and near misses */
    {"{\"subject\":\"household/13012300001\",\"n\":1}", NULL},
    {"{\"subject\":\"person/13012300001\"}", "{\"subject\":\"person/[tel~@~0001]\"}"},
    {"{\"subject\":\"household/13012300001-1\"}", "{\"subject\":\"household/[tel~@~0001]-1\"}"},
    {"{\"subject\":\"household/8613012300001\"}", "{\"subject\":\"household/[tel~@~0001]\"}"},
    {"{\"subject\":\"household/130 1230 0001\"}", "{\"subject\":\"household/[tel~@~0001]\"}"},
    {"{\"subject\":\"household/１3012300001\"}", "{\"subject\":\"household/[tel~@~0001]\"}"},
    {"{\"note\":\"household/13012300001\"}", "{\"note\":\"household/[tel~@~0001]\"}"},
    /* values that must stay unchanged */
    {"{\"share\":0.3333333333333333,\"time\":\"2026-11-21T09:40:00+08:00\"}", NULL},
    {"{\"subject\":\"area/610999101201\",\"id\":\"610999100201-0001-01\"}", NULL},
    {"{\"time\":\"2026-11-21 09:40:00Z\",\"n\":20261121094000}", NULL},
    {"{\"note\":\"12345678901 23800138000 1990-03-07 100\"}", NULL},
    {"", NULL},
};

static void test_texts(void)
{
    for (size_t i = 0; i < SW_COUNTOF(texts); i++) {
        const char *got = pseudonymised(texts[i].text);

        if (!ok_named(looks_like(got, texts[i].want == NULL ? texts[i].text : texts[i].want),
                      texts[i].text))
            note("got %s", got);
    }
}

/* All spellings of one identity number give the same pseudonym; another number gives another. */
static void test_tokens(void)
{
    char first[200];
    enum sw_idno_fault fault;

    snprintf(first, sizeof(first), "%s", pseudonymised("{\"idno\":\"11010519491231002X\"}"));
    ok(strcmp(first, pseudonymised("{\"idno\":\"110105491231002\"}")) == 0);
    ok(strcmp(first, pseudonymised("{\"idno\":\"１１０１０５１９４９１２３１００２Ｘ\"}")) == 0);
    ok(strcmp(first, pseudonymised("{\"idno\":\"440524188001010014\"}")) != 0);
    ok_named(strcmp(first, pseudonymised(first)) == 0, "a token stays");
    ok(sw_pseudonym_is_idno((struct sw_str){first + 9, strlen(first) - 11}, &fault));
    is_int(fault, SW_IDNO_GOOD);
    is_str(sw_pseudonym_last_digits((struct sw_str){first + 9, strlen(first) - 11}), "002X");
    ok(!sw_pseudonym_is_idno(SW_STR("11010519491231002X"), &fault));
    ok(!sw_pseudonym_is_idno(SW_STR("id~kfojmhcbaadpnglmebkiohcd"), &fault));
    snprintf(first, sizeof(first), "%s", pseudonymised("\"13800138000\""));
    ok_named(sw_is_pseudonym((struct sw_str){first + 1, strlen(first) - 2}), "a phone's is one");
    ok(!sw_is_pseudonym(SW_STR("13800138000")));
}

/* All the spellings of a name that departments use give the same pseudonym; another name gives
 * another. */
static void test_names(void)
{
    static const char *const same[] = {
        "阿卜杜拉·买买提",  "阿卜杜拉•买买提", "阿卜杜拉‧买买提", "阿卜杜拉．买买提",
        "阿卜杜拉・买买提", "阿卜杜拉.买买提", "阿卜杜拉˙买买提", "阿卜杜拉-买买提",
    };
    static const char *const alike[][2] = {
        {"张三", "张　三"},
        {"张三", " 张 三 "},
        {"张三", "\\u5f20\\u4e09"},
        {"阿卜杜拉·买买提", "阿卜杜拉买买提"},
        {"阿卜杜拉·买买提", "阿卜杜拉 · 买买提"},
        {"李Ａlice", "李alicE"},
        {"王\xee\xa0\x9e", "王\xe9\xbe\xb4"},       /* U+E81E was U+9FB4 in GB18030-2000 */
        {"王\xee\xa1\x95", "王\xf0\xa4\x87\xbe"},   /* U+E855 was U+241FE */
        {"王\\ud850\\uddfe", "王\xf0\xa4\x87\xbe"}, /* the same character as a JSON escape */
    };
    static const char *const other[][2] = {
        {"张三", "张三丰"}, {"张三", "章三"}, {"王\xe9\xbe\xb4", "王\xe9\xbe\xb5"}};
    struct sw_str shown;
    char a[200];
    char first[200];

    for (size_t i = 0; i < SW_COUNTOF(same); i++) {
        snprintf(a, sizeof(a), "{\"name\":\"%s\"}", same[i]);
        if (i == 0)
            snprintf(first, sizeof(first), "%s", pseudonymised(a));
        ok_named(strcmp(first, pseudonymised(a)) == 0, same[i]);
    }
    for (size_t i = 0; i < SW_COUNTOF(alike) + SW_COUNTOF(other); i++) {
        bool is_alike = i < SW_COUNTOF(alike);
        const char *const *pair = is_alike ? alike[i] : other[i - SW_COUNTOF(alike)];

        snprintf(a, sizeof(a), "{\"name\":\"%s\"}", pair[0]);
        snprintf(first, sizeof(first), "%s", pseudonymised(a));
        snprintf(a, sizeof(a), "{\"name\":\"%s\"}", pair[1]);
        ok_named((strcmp(first, pseudonymised(a)) == 0) == is_alike, pair[1]);
    }
    ok_named(strcmp(first, pseudonymised(first)) == 0, "a token stays");
    ok(sw_pseudonym_is_name((struct sw_str){first + 9, strlen(first) - 11}, &shown));
    is_str(shown, "王*");
    ok(!sw_pseudonym_is_name(SW_STR("张三"), &shown));
    ok(!sw_pseudonym_is_name(SW_STR("name~kfojmhcbaadpnglmebkiohcd~张三*"), &shown));
}

/* Embeds numbers in random text. None may survive, and pseudonymising twice must change nothing. */
static void test_anything(struct tap_random *r)
{
    static const char *const pieces[] = {"\"",
                                         "{",
                                         "}",
                                         ":",
                                         ",",
                                         "\\",
                                         "\\u",
                                         "idno",
                                         " ",
                                         "-",
                                         ".",
                                         "person",
                                         "证号：",
                                         "\"idno\":",
                                         "\\\"",
                                         "x",
                                         "\"personname\":",
                                         "person-name/",
                                         "张三"};
    size_t left = 0;
    size_t changed = 0;

    for (int i = 0; i < 20000; i++) {
        char number[SW_IDNO_SIZE];
        char phone[12];
        char grouped[14];
        char text[400] = "";
        char once[2000];

        make_number(r, number);
        snprintf(phone, sizeof(phone), "1%u%09u", 3 + tap_below(r, 7), tap_below(r, 1000000000));
        snprintf(grouped, sizeof(grouped), "%.3s-%.4s %.4s", phone, phone + 3, phone + 7);
        for (size_t n = 1 + tap_below(r, 12); n > 0; n--) {
            const char *piece = pieces[tap_below(r, SW_COUNTOF(pieces))];

            strcat(text, n == 7 ? grouped : n == 5 ? number : n == 3 ? phone : piece);
        }
        /* Digits after a decimal point are a fraction, not an identity number. */
        if (strstr(text, ".") != NULL)
            continue;
        snprintf(once, sizeof(once), "%s", pseudonymised(text));
        if (strstr(once, number) != NULL || strstr(once, phone) != NULL) {
            note("%s -> %s", text, once);
            left++;
        }
        if (strcmp(once, pseudonymised(once)) != 0) {
            note("%s -> %s -> %s", text, once, pseudonymised(once));
            changed++;
        }
    }
    is_int_named(left, 0, "no number is left in any text");
    is_int_named(changed, 0, "pseudonymising again changes nothing");
}

static void test_disability_cards(void)
{
    static const char *const same[] = {"11010519491231002X44", "11010519491231002x72B1"};
    static const char *const other[] = {"11010519491231002X84", "11010519491231002X45",
                                        "11010519491231002X44C1", "11010519491231002144"};
    char number[80];
    char text[80];

    snprintf(number, sizeof(number), "%s", pseudonymised("\"person-idno/11010519491231002X\""));
    for (size_t i = 0; i < SW_COUNTOF(same); i++) {
        snprintf(text, sizeof(text), "\"person-idno/%s\"", same[i]);
        ok_named(strcmp(pseudonymised(text), number) == 0, same[i]);
    }
    for (size_t i = 0; i < SW_COUNTOF(other); i++) {
        snprintf(text, sizeof(text), "\"person-idno/%s\"", other[i]);
        ok_named(strstr(pseudonymised(text), "/no-") != NULL, other[i]);
    }
}

/* ---- the directory ------------------------------------------------------------------------ */

static void add_value(void *directory, struct sw_str token, struct sw_str value)
{
    struct sw_pseudonym p;

    SW_ASSERT(sw_pseudonym_next(&token, &p) && token.n == 0);
    sw_directory_add(directory, (struct sw_identity){{p.key, sizeof(p.key)}, value});
}

static void test_directory(void)
{
    struct sw_directory *d = sw_directory_new();
    const struct sw_pseudonymiser v = {{1, 2}, 20778, NULL, name_field, d, add_value};
    struct sw_arena arena = {0};
    struct sw_buf unused = {0};
    struct sw_buf out = {0};
    struct sw_str text;

    ok(sw_pseudonymise(&v,
                       SW_STR("{\"name\":\"=张\\\"三,<\\u0007\",\"x\":\"138 0013 8000，"
                              "110105491231002，6222020200112233\"}"),
                       &out));
    text = sw_buf_move(&out, &arena);
    is_str(
        sw_directory_reveal(d, SW_SHOWN_ALL, text, &arena),
        "{\"name\":\"＝张＂三，＜\",\"x\":\"13800138000，11010519491231002X，6222020200112233\"}");
    is_str(sw_directory_reveal(d, SW_SHOWN_CONTACT, text, &arena),
           "{\"name\":\"＝张＂三，＜\",\"x\":\"13800138000，****002X，****\"}");
    is_str(sw_directory_reveal(d, SW_SHOWN_NOTHING, text, &arena),
           "{\"name\":\"*\",\"x\":\"138****8000，****002X，****\"}");
    sw_directory_mark(d, sw_str(strstr(text.p, "tel~")));
    sw_directory_sweep(d, &unused);
    is_int_named((int64_t)unused.n, SW_IDENTITY_KEY, "only the value that was not marked goes");
    is_str(sw_directory_reveal(d, SW_SHOWN_CONTACT, text, &arena),
           "{\"name\":\"*\",\"x\":\"13800138000，****002X，****\"}");
    sw_buf_free(&unused);
    sw_arena_free(&arena);
    sw_directory_free(d);
}

/* A token from outside is no token any more, however it is escaped, and also if it comes in two
 * pieces that are joined later. */
static void test_disarming(struct tap_random *r)
{
    const struct sw_str token = SW_STR("name~kfojmhcbaadpnglmebkiohcd~*");
    struct sw_buf joined = {0};
    struct sw_buf piece = {0};
    struct sw_buf out = {0};
    struct sw_pseudonym found;
    int survivors = 0;

    for (int round = 0; round < 500; round++) {
        size_t cut = tap_below(r, (uint32_t)token.n);

        sw_buf_clear(&joined);
        for (size_t i = 0; i < token.n; i++) {
            sw_buf_printf(&piece, tap_below(r, 4) == 0 ? "\\u%04X" : "%c", token.p[i]);
            if (i != cut && i + 1 < token.n)
                continue;
            sw_buf_clear(&out);
            sw_json_unescape(sw_buf_view(sw_pseudonyms_disarm(sw_buf_view(&piece), NULL, NULL, &out)
                                             ? &out
                                             : &piece),
                             &joined);
            sw_buf_clear(&piece);
        }
        survivors += sw_pseudonym_next(&(struct sw_str){joined.p, joined.n}, &found);
    }
    is_int_named(survivors, 0, "no token survives");
    ok_named(!sw_pseudonyms_disarm(SW_STR("好的~ 3~5天 household/~12"), NULL, NULL, &out),
             "other tildes stay");
    sw_buf_free(&joined);
    sw_buf_free(&piece);
    sw_buf_free(&out);
}

static void list_value(void *values, struct sw_str token, struct sw_str value)
{
    (void)token;
    sw_buf_printf(values, "%.*s;", SW_STR_ARG(value));
}

/* Lists the numbers that are replaced in a JSON string of these characters. Bit i of `wide` writes
 * character i as a full-width digit, if it is a digit. */
static void list_numbers(struct sw_str characters, uint64_t wide, struct sw_buf *values)
{
    const struct sw_pseudonymiser v = {.today = today(), .ctx = values, .replaced = list_value};
    struct sw_buf text = {0}, out = {0};

    sw_buf_cstr(&text, "{\"name_of\":\"");
    for (size_t i = 0; i < characters.n; i++) {
        const char c = characters.p[i];

        if (c >= '0' && c <= '9' && (wide >> i & 1) != 0)
            sw_buf_printf(&text, "\xef\xbc%c", 0x90 + c - '0');
        else
            sw_buf_char(&text, c);
    }
    sw_buf_cstr(&text, "\"}");
    sw_buf_clear(values);
    sw_pseudonymise(&v, sw_buf_view(&text), &out);
    sw_buf_free(&text);
    sw_buf_free(&out);
}

/* The scanner skips short runs of ASCII digits, but looks at every full-width one. */
static void test_spellings_of_digits(struct tap_random *r)
{
    static const char *const pieces[] = {"138", "0013", "8000", "86", "7",
                                         " ",   "-",    "a",    "X",  "6109991970"};
    struct sw_buf text = {0}, wide = {0}, other = {0};
    int wrong = 0, found = 0;

    for (int round = 0; round < 20000; round++) {
        sw_buf_clear(&text);
        while (text.n < 28)
            sw_buf_cstr(&text, tap_below(r, 40) == 0 ? "138 0013-8000"
                                                     : pieces[tap_below(r, SW_COUNTOF(pieces))]);
        list_numbers(sw_buf_view(&text), UINT64_MAX, &wide);
        list_numbers(sw_buf_view(&text), round % 2 == 0 ? 0 : tap_below(r, UINT32_MAX), &other);
        wrong += !sw_str_eq(sw_buf_view(&wide), sw_buf_view(&other));
        found += wide.n > 0;
    }
    is_int_named(wrong, 0, "the same numbers are found in ASCII, full-width and mixed digits");
    ok_named(found > 1000, "and many texts have one");
    sw_buf_free(&text);
    sw_buf_free(&wide);
    sw_buf_free(&other);
}

int main(void)
{
    struct tap_random r = tap_seed();

    test_numbers();
    test_mistypes(&r);
    test_texts();
    test_spellings_of_digits(&r);
    test_tokens();
    test_names();
    test_anything(&r);
    test_disability_cards();
    test_directory();
    test_disarming(&r);
    return done_testing();
}
