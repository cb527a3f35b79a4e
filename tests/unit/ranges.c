/* Compares range sets with an array of flags. */
#include "base/ranges.h"
#include "../lib/tap.h"
#include <stdlib.h>

enum { N = 200 };

/* Removes random numbers in several rounds and returns the number of mismatches. */
static int thin_out(struct tap_random *random, struct sw_ranges *s)
{
    struct sw_buf text = {0};
    bool gone[N + 30] = {false};
    int wrong = !sw_ranges_read(s, SW_STR("0-"));

    for (int i = 0; i < 60; i++) {
        int64_t first = tap_below(random, N);
        int64_t last = first + (i % 5 == 0 ? tap_below(random, 30) : 0);
        int64_t had = 0;
        int64_t inside = 0;

        for (int64_t k = first; k <= last; gone[k++] = true)
            had += !gone[k];
        wrong += sw_ranges_remove(s, first, last) != had;
        sw_buf_clear(&text);
        sw_ranges_put(s, &text);
        wrong += !sw_ranges_read(s, sw_buf_view(&text));
        for (int64_t k = 0; k < N + 30; k++) {
            wrong += (sw_ranges_find(s, k) == NULL) != gone[k];
            inside += !gone[k] && k < s->at[s->n - 1].first;
        }
        wrong += sw_ranges_count(s) != inside;
    }
    sw_buf_free(&text);
    return wrong;
}

int main(void)
{
    static const char *const bad[] = {"-1",   "3-2",  "1,1", "5-,7",
                                      "1,,2", "1--2", "x",   "99999999999999999999"};
    struct tap_random random = tap_seed();
    struct sw_ranges s = {0};
    int wrong = 0;

    for (int i = 0; i < 200; i++)
        wrong += thin_out(&random, &s);
    is_int_named(wrong, 0, "removed, written, read, found and counted as by flags");
    for (size_t i = 0; i < SW_COUNTOF(bad); i++)
        ok_named(!sw_ranges_read(&s, sw_str(bad[i])), bad[i]);
    free(s.at);
    return done_testing();
}
