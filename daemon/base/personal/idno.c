/* idno.c - validates identity numbers (GB 11643). A number consists of a region (6 digits), a date
 * of birth (8 digits, or 6 in the old form), a sequence number (3 digits) and a check character,
 * which follows ISO 7064 MOD 11-2. */
#include <shouwang/base/idno.h>
#include <stdio.h>

enum { OLD = 15, WHOLE = 18, DIGITS = 17 };

char sw_idno_check(const char digits[17])
{
    static const char check[] = "10X98765432";
    static const int weight[DIGITS] = {7, 9, 10, 5, 8, 4, 2, 1, 6, 3, 7, 9, 10, 5, 8, 4, 2};
    int sum = 0;

    for (int i = 0; i < DIGITS; i++)
        sum += (digits[i] - '0') * weight[i];
    return check[sum % 11];
}

static int number(const char *p, int n)
{
    int v = 0;

    for (int i = 0; i < n; i++)
        v = v * 10 + (p[i] - '0');
    return v;
}

/* Checks whether the identity number `p` starts with a province code, or with 81 to 83 for
 * residents of Hong Kong, Macao and Taiwan. A foreigner's number starts with 9, then the province
 * and a three-digit country code (standard GA 2102-2023). */
static bool is_region(const char *p)
{
    int two = number(p[0] == '9' ? p + 1 : p, 2);
    static const unsigned char known[] = {11, 12, 13, 14, 15, 21, 22, 23, 31, 32, 33, 34,
                                          35, 36, 37, 41, 42, 43, 44, 45, 46, 50, 51, 52,
                                          53, 54, 61, 62, 63, 64, 65, 71, 81, 82, 83};

    for (size_t i = 0; i < SW_COUNTOF(known); i++) {
        if (two == known[i])
            return true;
    }
    return false;
}

static bool all_digits(const char *p, size_t n)
{
    for (size_t i = 0; i < n; i++) {
        if (p[i] < '0' || p[i] > '9')
            return false;
    }
    return true;
}

/* Converts a 15-digit number, which has a two-digit year, to 18 characters. The sequence numbers
 * 996 to 999 were reserved for people born before 1900. */
static void lengthen(const char *old, char out[SW_IDNO_SIZE])
{
    bool before_1900 = number(old + 12, 3) >= 996;

    snprintf(out, SW_IDNO_SIZE, "%.6s%s%.9s", old, before_1900 ? "18" : "19", old + 6);
    out[DIGITS] = sw_idno_check(out);
    out[WHOLE] = '\0';
}

enum sw_idno_fault sw_idno_read(struct sw_str s, sw_day today, char out[SW_IDNO_SIZE])
{
    int year;
    int month;
    int day;

    if (s.n == OLD && all_digits(s.p, OLD)) {
        lengthen(s.p, out);
    } else if (s.n == WHOLE && all_digits(s.p, DIGITS) &&
               (all_digits(s.p + DIGITS, 1) || s.p[DIGITS] == 'X' || s.p[DIGITS] == 'x')) {
        memcpy(out, s.p, WHOLE);
        out[WHOLE] = '\0';
        if (out[DIGITS] == 'x')
            out[DIGITS] = 'X';
    } else {
        return SW_IDNO_LENGTH;
    }
    year = number(out + 6, 4);
    month = number(out + 10, 2);
    day = number(out + 12, 2);
    if (!is_region(out))
        return SW_IDNO_REGION;
    if (year < 1800 || !sw_date_valid(year, month, day) || sw_day_of(year, month, day) > today)
        return SW_IDNO_DATE;
    if (number(out + 14, 3) == 0)
        return SW_IDNO_SEQUENCE;
    return out[DIGITS] == sw_idno_check(out) ? SW_IDNO_GOOD : SW_IDNO_CHECK;
}
