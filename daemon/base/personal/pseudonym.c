/* pseudonym.c - replaces personal data with tokens, in one pass over a text that may be JSON,
 * malformed JSON or plain text.
 *
 * The following are replaced:
 *   - Any run of 15 or more digits. This covers identity numbers, and also bank card numbers.
 *   - An 11-digit mobile number, with or without +86, also if written as 138 0013 8000.
 *   - The value of the key `idno` and the id in a subject person-idno/…, in any form, so that a
 *     mistyped number is not stored either.
 *   - Names, addresses and similar details, which are recognised by position: the value of
 *     `personname`, the id in a subject person-name/…, and the fields that the caller names.
 *
 * Digits may be ASCII, full-width or JSON escapes (\u0031). Digits after the decimal point of a
 * JSON number are left unchanged, because ratios often have many. */
#include "base/crypto/crypt.h"
#include "base/personal/name.h"
#include "base/text/utf8.h"
#include <shouwang/base/json.h>
#include <shouwang/base/mem.h>
#include <shouwang/base/pseudonym.h>

enum {
    /* A run of at least this many digits may be an identity or bank card number, and is always
     * replaced by a pseudonym. */
    LONG = 15,
    /* the most digits of one number that are converted to ASCII before hashing; a longer number is
     * hashed as it was written */
    NUMBER_MAX = 40,
    HASH = 12, /* how many bytes of a value's HMAC are used in its pseudonym (96 bits) */
    PHONE = 11,
    IDNO = SW_IDNO_SIZE - 1,
};

static const char *const fault_words[SW_IDNO_FAULTS] = {
    [SW_IDNO_GOOD] = "id",      [SW_IDNO_LENGTH] = "no-length",     [SW_IDNO_REGION] = "no-region",
    [SW_IDNO_DATE] = "no-date", [SW_IDNO_SEQUENCE] = "no-sequence", [SW_IDNO_CHECK] = "no-check",
};

/* The word with which each kind of token begins. Identity numbers use `fault_words` instead. */
static const char *const kind_words[] = {[SW_PERSONAL_NAME] = "name",
                                         [SW_PERSONAL_PHONE] = "tel",
                                         [SW_PERSONAL_TEXT] = "text",
                                         [SW_PERSONAL_STAFF] = "staff"};

struct scan {
    const struct sw_pseudonymiser *v;
    struct sw_str in;
    struct sw_buf *out;
    /* offsets in the input: the next byte to scan, and the first byte not yet copied to `out` */
    size_t at, copied;
    /* the last JSON string that was scanned, and the object key of the JSON value that is being
     * scanned */
    struct sw_str last, key;
    size_t begin; /* offset at which the current JSON string starts */
    bool in_string;
};

/* A run of digits found in the text that is being searched for identity and phone numbers,
 * normalised to ASCII. */
struct run {
    char digit[NUMBER_MAX + 1];
    /* The number of digits in a run of digits, and the offset in the scanned text of the first byte
     * after it. */
    size_t n, end;
};

/* ---- digits ------------------------------------------------------------------------------- */

/* Returns the value of the ASCII, full-width or JSON-escaped digit at offset `at`, and stores its
 * size in bytes in *length. Returns -1 if there is no digit. */
static inline int digit_at(struct sw_str s, size_t at, size_t *length)
{
    const unsigned char *p = (const unsigned char *)s.p + at;
    size_t left = s.n - at;

    if (left > 0 && *p >= '0' && *p <= '9') {
        *length = 1;
        return *p - '0';
    }
    if (left >= 3 && p[0] == 0xef && p[1] == 0xbc && p[2] >= 0x90 && p[2] <= 0x99) {
        *length = 3;
        return p[2] - 0x90;
    }
    if (left >= 6 && memcmp(p, "\\u003", 5) == 0 && p[5] >= '0' && p[5] <= '9') {
        *length = 6;
        return p[5] - '0';
    }
    return -1;
}

/* Checks for an x or X in any encoding at offset `at`, and stores its size in bytes in *length. One
 * identity number in eleven has X as its check character. */
static bool x_at(struct sw_str s, size_t at, size_t *length)
{
    static const char *const written[] = {"x",       "X",      "\xef\xbd\x98", "\xef\xbc\xb8",
                                          "\\u0078", "\\u0058"};

    for (size_t i = 0; i < SW_COUNTOF(written); i++) {
        *length = strlen(written[i]);
        if (s.n - at >= *length && memcmp(s.p + at, written[i], *length) == 0)
            return true;
    }
    return false;
}

static void read_run(struct sw_str s, size_t at, struct run *r)
{
    size_t length;
    int digit;

    r->n = 0;
    r->end = at;
    while ((digit = digit_at(s, r->end, &length)) >= 0) {
        if (r->n < NUMBER_MAX)
            r->digit[r->n] = (char)('0' + digit);
        r->n++;
        r->end += length;
    }
    if (r->n == 17 && x_at(s, r->end, &length)) {
        r->digit[r->n++] = 'X';
        r->end += length;
    }
}

/* ---- tokens ------------------------------------------------------------------------------- */

static void put_letters(const unsigned char hash[HASH], struct sw_buf *out)
{
    char letters[1 + 2 * HASH] = "~";

    for (size_t i = 0; i < HASH; i++) {
        letters[1 + 2 * i] = (char)('a' + (hash[i] >> 4));
        letters[2 + 2 * i] = (char)('a' + (hash[i] & 15));
    }
    sw_buf_put(out, letters, sizeof(letters));
}

static void put_hash(struct sw_hash_key key, const char *kind, struct sw_str value,
                     struct sw_buf *out)
{
    unsigned char bytes[SW_DIGEST_MAX];
    struct sw_buf text = {0};

    sw_buf_cstr(&text, kind);
    sw_buf_char(&text, '/');
    sw_buf_str(&text, value);
    sw_hmac("sha256", (struct sw_str){(const char *)&key, sizeof(key)}, sw_buf_view(&text), bytes);
    sw_buf_free(&text);
    put_letters(bytes, out);
}

/* Appends the end of a token, such as ~8000 or ~张*. A name's first character is shown only if it
 * is not ASCII, so that it can never be a digit or a quote. */
static void put_hint(enum sw_personal kind, struct sw_str value, struct sw_buf *out)
{
    struct sw_buf normalised = {0};
    struct sw_str first;

    if (kind == SW_PERSONAL_PHONE || kind == SW_PERSONAL_NUMBER) {
        sw_buf_char(out, '~');
        sw_buf_str(out, sw_utf8_suffix(value, 4));
    }
    if (kind != SW_PERSONAL_NAME && kind != SW_PERSONAL_STAFF)
        return;
    /* Normalising leaves the common Chinese characters, U+5000 to U+9FFF, as they are. */
    if (value.n == 0 || (unsigned char)value.p[0] < 0xe5 || (unsigned char)value.p[0] > 0xe9 ||
        sw_utf8_check(value) < value.n) {
        sw_name_normalise(value, &normalised);
        value = sw_buf_view(&normalised);
    }
    first = sw_utf8_prefix(value, 1);
    sw_buf_char(out, '~');
    if (first.n > 1)
        sw_buf_str(out, first);
    sw_buf_char(out, '*');
    sw_buf_free(&normalised);
}

/* Appends the token of a long number. `digits` is the number in ASCII, and `raw` as it was written.
 * Returns the value that the token stands for, which is in `number` if it is an identity number. */
static struct sw_str put_number(struct sw_hash_key key, sw_day today, struct sw_str digits,
                                struct sw_str raw, char number[SW_IDNO_SIZE], struct sw_buf *out)
{
    enum sw_idno_fault fault = sw_idno_read(digits, today, number);
    struct sw_str value = fault == SW_IDNO_GOOD ? sw_str(number) : raw;

    sw_buf_cstr(out, fault_words[fault]);
    put_hash(key, "idno", value, out);
    if (fault == SW_IDNO_GOOD)
        put_hint(SW_PERSONAL_NUMBER, value, out);
    return value;
}

void sw_pseudonym_of(struct sw_hash_key key, enum sw_personal kind, struct sw_str value,
                     struct sw_buf *out)
{
    struct sw_buf normalised = {0};
    char number[SW_IDNO_SIZE];

    if (kind == SW_PERSONAL_NUMBER) {
        put_number(key, SW_DAY_NEVER, value, value, number, out);
        return;
    }
    /* Offices spell a resident's name in different ways, which must give the same token. */
    if (kind == SW_PERSONAL_NAME)
        sw_name_normalise(value, &normalised);
    sw_buf_cstr(out, kind_words[kind]);
    put_hash(key, kind_words[kind], kind == SW_PERSONAL_NAME ? sw_buf_view(&normalised) : value,
             out);
    put_hint(kind, value, out);
    sw_buf_free(&normalised);
}

void sw_pseudonym_of_key(const char key[SW_IDENTITY_KEY], struct sw_str value, struct sw_buf *out)
{
    enum sw_personal kind = (enum sw_personal)key[0];

    SW_ASSERT(kind > SW_PERSONAL_NONE && kind <= SW_PERSONAL_NUMBER);
    sw_buf_cstr(out, kind == SW_PERSONAL_NUMBER ? "id" : kind_words[kind]);
    put_letters((const unsigned char *)key + 1, out);
    put_hint(kind, value, out);
}

/* Passes the token just written to the output (from offset `from`) and the value that it replaces
 * to the callback `replaced`. */
static void report(const struct scan *s, size_t from, struct sw_str value)
{
    if (s->v->replaced != NULL)
        s->v->replaced(s->v->ctx, sw_str_sub(sw_buf_view(s->out), from, s->out->n), value);
}

static void put_value(struct scan *s, enum sw_personal kind, struct sw_str value)
{
    size_t from = s->out->n;

    sw_pseudonym_of(s->v->key, kind, value, s->out);
    report(s, from, value);
}

/* Copies the not yet copied input up to offset `from` to the output, and drops the bytes from there
 * to offset `to`, so that the caller can write a pseudonym in their place. */
static void cut(struct scan *s, size_t from, size_t to)
{
    sw_buf_put(s->out, s->in.p + s->copied, from - s->copied);
    s->copied = s->at = to;
}

static void put_idno(struct scan *s, struct sw_str digits, struct sw_str raw)
{
    char number[SW_IDNO_SIZE];
    size_t from = s->out->n;

    report(s, from, put_number(s->v->key, s->v->today, digits, raw, number, s->out));
}

/* Replaces the run of digits `r` with the pseudonym of the phone number `phone`, or with that of an
 * identity number if `phone` is NULL. A bare JSON number becomes a string and loses its decimals,
 * since spreadsheets write 13800138000.0. */
static void replace(struct scan *s, struct run *r, const char *phone)
{
    size_t from = s->at;
    size_t length;
    struct sw_str raw;

    if (!s->in_string && r->end + 1 < s->in.n && s->in.p[r->end] == '.') {
        r->end++;
        while (digit_at(s->in, r->end, &length) >= 0)
            r->end += length;
    }
    raw = r->n <= NUMBER_MAX ? (struct sw_str){r->digit, r->n}
                             : sw_str_sub(s->in, from, r->end - from);
    cut(s, from, r->end);
    if (!s->in_string)
        sw_buf_char(s->out, '"');
    if (phone != NULL)
        put_value(s, SW_PERSONAL_PHONE, (struct sw_str){phone, PHONE});
    else
        put_idno(s, raw, raw);
    if (!s->in_string)
        sw_buf_char(s->out, '"');
}

/* ---- phones ------------------------------------------------------------------------------- */

static bool is_phone(const char *digits, size_t n)
{
    return n == PHONE && digits[0] == '1' && digits[1] >= '3';
}

/* Returns the 11 digits of the mobile number in a run, skipping a prefix of 86, 0086 or 0. Returns
 * NULL if the run is not a mobile number. */
static const char *phone_in(const struct run *r)
{
    struct sw_str front;

    if (r->n < PHONE)
        return NULL;
    front = (struct sw_str){r->digit, r->n - PHONE};
    if (front.n > 0 && !sw_str_is(front, "0") && !sw_str_is(front, "86") &&
        !sw_str_is(front, "0086"))
        return NULL;
    return is_phone(r->digit + front.n, PHONE) ? r->digit + front.n : NULL;
}

/* Checks whether the three digits in `r` start a mobile number written as 138 0013 8000 or
 * 138-0013-8000. If they do, extends `r` to the whole number. */
static bool grouped_phone(const struct scan *s, struct run *r)
{
    struct run whole = *r;

    if (r->n != 3 || !s->in_string)
        return false;
    for (int group = 0; group < 2; group++) {
        struct run next;

        if (whole.end >= s->in.n || (s->in.p[whole.end] != ' ' && s->in.p[whole.end] != '-'))
            return false;
        read_run(s->in, whole.end + 1, &next);
        if (next.n != 4)
            return false;
        memcpy(whole.digit + whole.n, next.digit, 4);
        whole.n += 4;
        whole.end = next.end;
    }
    if (!is_phone(whole.digit, whole.n))
        return false;
    *r = whole;
    return true;
}

/* ---- scanning ----------------------------------------------------------------------------- */

/* Checks whether the scanner is just after the decimal point of a JSON number. */
static bool is_fraction(const struct scan *s)
{
    size_t at = s->at;

    return !s->in_string && at >= 2 && s->in.p[at - 1] == '.' && s->in.p[at - 2] >= '0' &&
           s->in.p[at - 2] <= '9';
}

/* Checks whether the caller's callback `spare` exempts the run of digits `r`. `phone` is the phone
 * number in the run, or NULL if the run is a long number. */
static bool is_exempt(const struct scan *s, const struct run *r, const char *phone)
{
    struct sw_phone_candidate f = {.key = s->key, .phone = {phone, PHONE}};

    if (phone == NULL)
        f.phone = (struct sw_str){r->digit, r->n < NUMBER_MAX ? r->n : NUMBER_MAX};
    f.is_bare = r->n == f.phone.n && r->end == s->at + r->n;
    if (s->in_string)
        f.before = sw_str_sub(s->in, s->begin, s->at - s->begin);
    f.is_last = r->end == s->in.n || s->in.p[r->end] == '"';
    return s->v->spare != NULL && s->v->spare(s->v->ctx, &f);
}

static void take_digits(struct scan *s)
{
    struct run r;
    const char *phone;
    bool is_idno;

    read_run(s->in, s->at, &r);
    is_idno = sw_str_is(s->key, "idno");
    phone = is_idno ? NULL : phone_in(&r);
    if (phone == NULL && !is_idno && grouped_phone(s, &r))
        phone = r.digit;
    if (is_fraction(s) || (!is_idno && ((phone == NULL && r.n < LONG) || is_exempt(s, &r, phone))))
        s->at = r.end;
    else
        replace(s, &r, phone);
}

/* Returns the offset of the quote that closes the string containing offset `at`, or in.n. */
static size_t end_of_string(struct sw_str in, size_t at)
{
    while (at < in.n && in.p[at] != '"')
        at += in.p[at] == '\\' && at + 1 < in.n ? 2 : 1;
    return at < in.n ? at : in.n;
}

/* Checks whether a number is that of a disability card (残疾人证): an identity number followed by
 * the kind (1 to 7) and the grade (1 to 4) of the disability. `rest` is the text after the digits,
 * which is B1, B2 and so on for a card that was issued again. */
static bool is_card_number(const struct scan *s, const struct run *r, struct sw_str rest)
{
    char number[SW_IDNO_SIZE];

    return r->n == IDNO + 2 && r->digit[IDNO] >= '1' && r->digit[IDNO] <= '7' &&
           r->digit[IDNO + 1] >= '1' && r->digit[IDNO + 1] <= '4' &&
           (rest.n == 0 || (rest.n == 2 && (rest.p[0] == 'B' || rest.p[0] == 'b') &&
                            rest.p[1] >= '1' && rest.p[1] <= '9')) &&
           sw_idno_read((struct sw_str){r->digit, IDNO}, s->v->today, number) == SW_IDNO_GOOD;
}

/* Replaces the input from `begin` to `end`, which should be an identity number, with its pseudonym.
 * Spaces and dashes in the number are ignored. A text that is already a pseudonym is left
 * unchanged. */
static void take_idno(struct scan *s, size_t begin, size_t end)
{
    struct sw_str raw = sw_str_sub(s->in, begin, end - begin);
    struct run r = {.n = 0};
    enum sw_idno_fault known;
    size_t length;

    if (raw.n == 0 || sw_pseudonym_is_idno(raw, &known)) {
        s->at = end;
        return;
    }
    for (size_t at = 0; at < raw.n && r.n < NUMBER_MAX; at += length) {
        int digit = digit_at(raw, at, &length);

        if (digit >= 0)
            r.digit[r.n++] = (char)('0' + digit);
        else if (x_at(raw, at, &length))
            r.digit[r.n++] = 'X';
        else if (raw.p[at] == ' ' || raw.p[at] == '-')
            length = 1;
        else
            break;
        r.end = at + length;
    }
    cut(s, begin, end);
    if (is_card_number(s, &r, sw_str_sub(raw, r.end, raw.n)))
        put_idno(s, (struct sw_str){r.digit, IDNO}, raw);
    else
        put_idno(s, (struct sw_str){r.digit, r.end == raw.n ? r.n : 0}, raw);
}

/* ---- whole strings ------------------------------------------------------------------------ */

/* Reduces a text to its last eleven ASCII digits. */
static void keep_phone(struct sw_buf *text)
{
    size_t n = 0;

    for (size_t i = 0; i < text->n; i++) {
        if (text->p[i] >= '0' && text->p[i] <= '9')
            text->p[n++] = text->p[i];
    }
    text->n = n < PHONE ? n : PHONE;
    memmove(text->p, text->p + n - text->n, text->n);
}

/* Replaces the input from offset `begin` to `end`, a value of this kind, with its pseudonym. A
 * blank value and a pseudonym are left unchanged. */
static void take_value(struct scan *s, enum sw_personal kind, size_t begin, size_t end)
{
    struct sw_str raw = sw_str_sub(s->in, begin, end - begin);
    struct sw_buf text = {0};

    if ((kind == SW_PERSONAL_NAME ? raw : sw_str_trim(raw)).n == 0 || sw_is_pseudonym(raw)) {
        s->at = end;
        return;
    }
    sw_json_unescape(raw, &text);
    if (kind == SW_PERSONAL_PHONE)
        keep_phone(&text);
    cut(s, begin, end);
    put_value(s, kind,
              kind == SW_PERSONAL_NAME ? sw_buf_view(&text) : sw_str_trim(sw_buf_view(&text)));
    sw_buf_free(&text);
}

static void take_name(struct scan *s, size_t begin, size_t end)
{
    take_value(s, SW_PERSONAL_NAME, begin, end);
}

/* Returns the kind of personal data that the JSON string at the scanner's position is. */
static enum sw_personal kind_of_string(const struct scan *s)
{
    if (sw_str_is(s->key, SW_NAME_KEY))
        return SW_PERSONAL_NAME;
    if (s->v->field == NULL || s->key.n == 0)
        return SW_PERSONAL_NONE;
    return s->v->field(s->v->ctx, s->key,
                       sw_str_sub(s->in, s->at, end_of_string(s->in, s->at) - s->at));
}

/* The prefixes of event subjects that identify a person by identity number or by name. JSON may
 * escape the slash in them. */
static const struct {
    struct sw_str begins;
    void (*take)(struct scan *s, size_t begin, size_t end);
} subjects[] = {
    {{SW_IDNO_SUBJECT "/", sizeof(SW_IDNO_SUBJECT)}, take_idno},
    {{SW_IDNO_SUBJECT "\\/", sizeof(SW_IDNO_SUBJECT) + 1}, take_idno},
    {{SW_NAME_SUBJECT "/", sizeof(SW_NAME_SUBJECT)}, take_name},
    {{SW_NAME_SUBJECT "\\/", sizeof(SW_NAME_SUBJECT) + 1}, take_name},
};

static void open_string(struct scan *s)
{
    enum sw_personal kind;
    struct sw_str rest;

    s->in_string = true;
    s->begin = ++s->at;
    rest = sw_str_sub(s->in, s->at, s->in.n);
    if (sw_str_is(s->key, "idno")) {
        take_idno(s, s->at, end_of_string(s->in, s->at));
        return;
    }
    kind = kind_of_string(s);
    if (kind != SW_PERSONAL_NONE) {
        take_value(s, kind, s->at, end_of_string(s->in, s->at));
        return;
    }
    for (size_t i = 0; i < SW_COUNTOF(subjects) && rest.n > 0 && rest.p[0] == 'p'; i++) {
        if (sw_str_starts(rest, subjects[i].begins)) {
            subjects[i].take(s, s->at + subjects[i].begins.n, end_of_string(s->in, s->at));
            return;
        }
    }
}

static void take_other(struct scan *s)
{
    char c = s->in.p[s->at];
    size_t length;

    if (c == '"' && !s->in_string) {
        open_string(s);
        return;
    }
    s->at++;
    if (s->in_string) {
        if (c == '\\' && s->at < s->in.n && digit_at(s->in, s->at, &length) < 0)
            s->at++;
        s->in_string = c != '"';
        if (!s->in_string)
            s->last = sw_str_sub(s->in, s->begin, s->at - 1 - s->begin);
    } else if (c == ':') {
        s->key = s->last;
    } else if (c == ',' || c == '{' || c == '}') {
        s->key = (struct sw_str){NULL, 0};
    }
}

/* Checks whether the scanner can skip a byte, because it neither starts a digit nor affects the
 * JSON structure. This is true of most bytes. */
static bool is_plain(unsigned char c)
{
    static const bool other[256] = {
        ['0'] = true, ['1'] = true, ['2'] = true, ['3'] = true, ['4'] = true, ['5'] = true,
        ['6'] = true, ['7'] = true, ['8'] = true, ['9'] = true, ['"'] = true, ['\\'] = true,
        [':'] = true, [','] = true, ['{'] = true, ['}'] = true, [0xef] = true};

    return !other[c];
}

/* Moves the scanner to the next byte in a string that needs a closer look. It passes plain bytes,
 * and runs of ASCII digits that are too short for any number and that nothing may continue. */
static void skip_in_string(struct scan *s)
{
    const char *p = s->in.p;
    size_t digits = 0;
    size_t at = s->at;

    for (; at < s->in.n && digits < PHONE; at++) {
        const char c = p[at];

        if (c >= '0' && c <= '9') {
            digits++;
            continue;
        }
        if (c == '"' || c == '\\' || c == '\xef' || (digits == 3 && (c == ' ' || c == '-'))) {
            digits = c == '"' ? 0 : digits;
            break;
        }
        digits = 0;
    }
    s->at = at - digits;
}

/* ---- fast check for texts with nothing to replace ----------------------------------------- */

/* Checks whether a byte can occur in a phone or identity number written in ASCII. */
static bool is_numeric(char c)
{
    return (c >= '0' && c <= '9') || c == ' ' || c == '-';
}

/* Checks whether a run of digits, spaces and dashes may contain a phone or identity number, which
 * has to be pseudonymised. */
static bool holds_number(struct sw_str bytes)
{
    const struct scan s = {.in = bytes, .in_string = true};
    struct run r;

    for (size_t at = 0, end; at < bytes.n; at = end + 1) {
        for (end = at; end < bytes.n && bytes.p[end] >= '0';)
            end++;
        if (end - at >= LONG)
            return true;
        /* A mobile number ends the run, or begins with a group of three. */
        if (end - at >= PHONE ? !is_phone(bytes.p + end - PHONE, PHONE) : end - at != 3)
            continue;
        read_run(bytes, at, &r);
        if (phone_in(&r) != NULL || grouped_phone(&s, &r))
            return true;
    }
    return false;
}

/* Checks whether the text contains "idno" or "name", as every JSON key and event subject that holds
 * an identity number or a name does. */
static bool holds_word(struct sw_str text)
{
    return sw_str_has(text, "idno") || sw_str_has(text, "name");
}

/* Checks whether the text may contain a phone or identity number in ASCII digits. Such a number has
 * at least eleven bytes, so only every eleventh byte is tested. */
static bool holds_run(struct sw_str text)
{
    for (size_t at = PHONE - 1; at < text.n; at += PHONE) {
        size_t from = at;

        if (!is_numeric(text.p[at]))
            continue;
        while (from > 0 && is_numeric(text.p[from - 1]))
            from--;
        while (at < text.n && is_numeric(text.p[at]))
            at++;
        if (at - from >= PHONE && holds_number(sw_str_sub(text, from, at - from)))
            return true;
    }
    return false;
}

/* Checks whether the text contains a full-width digit. Finding the lead byte 0xef is not enough,
 * because Chinese commas and brackets share it. */
static bool holds_wide(struct sw_str text)
{
    const char *end = text.p + text.n;
    size_t length;

    for (const char *p = text.p; (p = memchr(p, 0xef, (size_t)(end - p))) != NULL; p++) {
        if (digit_at(text, (size_t)(p - text.p), &length) >= 0)
            return true;
    }
    return false;
}

/* Returns false if the text certainly has no identity number, phone number or name to pseudonymise,
 * which is true of nearly every event. This test is much faster than scanning the text byte by
 * byte. */
static bool may_hold(struct sw_str text)
{
    /* A text with a backslash must be scanned byte by byte, because a JSON escape such as \u0031
     * can hide a digit or a key from the quick tests here. */
    return text.n > 0 && (memchr(text.p, '\\', text.n) != NULL || holds_wide(text) ||
                          holds_word(text) || holds_run(text));
}

bool sw_pseudonymise(const struct sw_pseudonymiser *v, struct sw_str text, struct sw_buf *out)
{
    struct scan s = {.v = v, .in = text, .out = out};
    size_t length;

    if (v->field == NULL && !may_hold(text))
        return false;
    while (s.at < text.n) {
        if (is_plain((unsigned char)text.p[s.at]))
            s.at++;
        else if (digit_at(text, s.at, &length) >= 0)
            take_digits(&s);
        else
            take_other(&s);
        if (s.in_string && !sw_str_is(s.key, "idno"))
            skip_in_string(&s);
    }
    if (s.copied == 0)
        return false;
    sw_buf_put(out, text.p + s.copied, text.n - s.copied);
    return true;
}

/* ---- recognising tokens ------------------------------------------------------------------- */

/* Checks whether `s` starts like a pseudonym: with the word `kind`, then '~', then the 24 letters
 * that encode a hash. If it does, stores the remainder of `s` in *rest. */
static bool strip_hash(struct sw_str s, const char *kind, struct sw_str *rest)
{
    struct sw_str head = sw_str(kind);
    size_t end = head.n + 1 + (size_t)HASH * 2;

    if (s.n < end || !sw_str_starts(s, head) || s.p[head.n] != '~')
        return false;
    for (size_t i = head.n + 1; i < end; i++) {
        if (s.p[i] < 'a' || s.p[i] > 'p')
            return false;
    }
    *rest = sw_str_sub(s, end, s.n);
    return true;
}

/* Checks whether `s` has the form "~1234", the end of a pseudonym that shows the last four
 * characters of the original number. */
static bool is_tail(struct sw_str s)
{
    return s.n == 5 && s.p[0] == '~';
}

bool sw_pseudonym_is_idno(struct sw_str s, enum sw_idno_fault *fault)
{
    struct sw_str rest;

    for (size_t f = 0; f < SW_IDNO_FAULTS; f++) {
        if (strip_hash(s, fault_words[f], &rest)) {
            *fault = (enum sw_idno_fault)f;
            return f == SW_IDNO_GOOD ? is_tail(rest) : rest.n == 0;
        }
    }
    return false;
}

bool sw_pseudonym_is_name(struct sw_str s, struct sw_str *shown)
{
    struct sw_str rest;
    size_t at = 0;

    if (!strip_hash(s, "name", &rest) || rest.n < 2 || rest.p[0] != '~' ||
        rest.p[rest.n - 1] != '*')
        return false;
    *shown = sw_str_sub(rest, 1, rest.n);
    return shown->n == 1 || (sw_utf8_next(*shown, &at) > 0x7f && at + 1 == shown->n);
}

struct sw_str sw_pseudonym_last_digits(struct sw_str token)
{
    return sw_str_sub(token, token.n - 4, 4);
}

bool sw_is_pseudonym(struct sw_str s)
{
    struct sw_pseudonym found;

    return s.n < SW_PSEUDONYM_SIZE && sw_pseudonym_next(&s, &found) && found.before.n == 0 &&
           s.n == 0;
}

/* Returns the token prefix, such as "name" or "tel", with which `text` ends, or NULL. Stores the
 * prefix's kind in *kind. */
static const char *word_at_end(struct sw_str text, enum sw_personal *kind)
{
    for (size_t k = SW_PERSONAL_NAME; k < SW_COUNTOF(kind_words); k++) {
        *kind = (enum sw_personal)k;
        if (sw_str_ends(text, sw_str(kind_words[k])))
            return kind_words[k];
    }
    *kind = SW_PERSONAL_NUMBER;
    for (size_t f = 0; f < SW_IDNO_FAULTS; f++) {
        if (sw_str_ends(text, sw_str(fault_words[f])))
            return fault_words[f];
    }
    return NULL;
}

/* Returns the hint of a token that begins with `word`, given the text after its hash. Returns an
 * empty string if such a token has none, or if it was cut off. */
static struct sw_str hint_at(struct sw_str rest, const char *word, enum sw_personal kind)
{
    size_t n = 0;

    if (!sw_str_drop_front(&rest, "~") || rest.n == 0)
        return SW_STR("");
    if (kind == SW_PERSONAL_NAME || kind == SW_PERSONAL_STAFF) {
        n = (unsigned char)rest.p[0] < 0x80 ? 0 : sw_utf8_prefix(rest, 1).n;
        return sw_str_sub(rest, 0, n < rest.n && rest.p[n] == '*' ? n + 1 : 0);
    }
    while (n < 4 && n < rest.n && ((rest.p[n] >= '0' && rest.p[n] <= '9') || rest.p[n] == 'X'))
        n++;
    return sw_str_sub(rest, 0,
                      kind == SW_PERSONAL_PHONE || word == fault_words[SW_IDNO_GOOD] ? n : 0);
}

bool sw_pseudonym_next(struct sw_str *rest, struct sw_pseudonym *out)
{
    const char *end = rest->n == 0 ? NULL : rest->p + rest->n;

    for (const char *p = rest->p; end != NULL && (p = memchr(p, '~', (size_t)(end - p))) != NULL;
         p++) {
        struct sw_str head = {rest->p, (size_t)(p - rest->p)};
        const char *word = word_at_end(head, &out->kind);
        struct sw_str after;

        if (word == NULL || !strip_hash(sw_str_sub(*rest, head.n, rest->n), "", &after))
            continue;
        out->key[0] = (char)out->kind;
        for (size_t i = 0; i < HASH; i++)
            out->key[1 + i] = (char)((p[1 + 2 * i] - 'a') << 4 | (p[2 + 2 * i] - 'a'));
        out->hint = hint_at(after, word, out->kind);
        out->before = sw_str_sub(head, 0, head.n - strlen(word));
        out->token = sw_str_sub(*rest, out->before.n,
                                strlen(word) + 1 + 2 * HASH + (out->hint.n > 0) + out->hint.n);
        *rest = sw_str_sub(*rest, out->before.n + out->token.n, rest->n);
        return true;
    }
    return false;
}

/* ---- tokens from outside ------------------------------------------------------------------ */

/* Returns the byte at offset `at`, or the ASCII character that a JSON escape there stands for, and
 * stores the length of either in *length. */
static char decoded_at(struct sw_str s, size_t at, size_t *length)
{
    unsigned char byte = 0;
    char hex[2];

    *length = 1;
    if (s.n - at < 6 || memcmp(s.p + at, "\\u00", 4) != 0)
        return s.p[at];
    for (size_t i = 0; i < sizeof(hex); i++)
        hex[i] = (char)(s.p[at + 4 + i] | 0x20); /* in lower case */
    if (!sw_hex_read((struct sw_str){hex, sizeof(hex)}, &byte, 1))
        return s.p[at];
    *length = 6;
    return (char)byte;
}

static bool begins_with_hash(struct sw_str s)
{
    size_t n = 0;

    for (size_t at = 0, length; at < s.n && n < 2 * HASH; at += length, n++) {
        char c = decoded_at(s, at, &length);

        if (c < 'a' || c > 'p')
            break;
    }
    return n == 2 * HASH;
}

/* Returns the offset after the token whose first tilde is at offset `at`, if that token may stay.
 * Otherwise returns 0. */
static size_t end_of_exempt(struct sw_str text, size_t at,
                            bool (*may_stay)(void *ctx, const struct sw_pseudonym *found),
                            void *ctx)
{
    size_t from = at > SW_PSEUDONYM_SIZE / 4 ? at - SW_PSEUDONYM_SIZE / 4 : 0;
    struct sw_str rest = sw_str_sub(text, from, 2 * SW_PSEUDONYM_SIZE);
    struct sw_pseudonym found;

    if (may_stay == NULL || !sw_pseudonym_next(&rest, &found) ||
        memchr(found.token.p, '~', found.token.n) != text.p + at)
        return 0;
    found.before = sw_str_sub(text, 0, (size_t)(found.token.p - text.p));
    return may_stay(ctx, &found) ? found.before.n + found.token.n : 0;
}

bool sw_pseudonyms_disarm(struct sw_str text,
                          bool (*may_stay)(void *ctx, const struct sw_pseudonym *found), void *ctx,
                          struct sw_buf *out)
{
    char recent[12] = {0}; /* the last characters, with their escapes decoded */
    enum sw_personal kind;
    size_t copied = 0;

    if (text.n == 0 || (memchr(text.p, '~', text.n) == NULL && !sw_str_has(text, "\\u007")))
        return false;
    for (size_t at = 0, length, end; at < text.n; at += length) {
        char c = decoded_at(text, at, &length);

        /* Invalidate half a token too, because two fields may later be concatenated into a whole
         * token. */
        if (c == '~' && (word_at_end((struct sw_str){recent, sizeof(recent)}, &kind) != NULL ||
                         begins_with_hash(sw_str_sub(text, at + length, text.n)))) {
            end = end_of_exempt(text, at, may_stay, ctx);
            if (end == 0) {
                sw_buf_put(out, text.p + copied, at - copied);
                sw_buf_char(out, '-');
                copied = at + length;
            }
            length = end == 0 ? length : end - at;
        }
        memmove(recent, recent + 1, sizeof(recent) - 1);
        recent[sizeof(recent) - 1] = c;
    }
    if (copied > 0)
        sw_buf_put(out, text.p + copied, text.n - copied);
    return copied > 0;
}
