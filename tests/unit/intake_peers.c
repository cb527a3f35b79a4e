/* Tests the table of peers of the acknowledged endpoint, including more peers than it can hold. */
#include "../lib/tap.h"
#include "service/intake/peers_internal.h"
#include <stdio.h>

static struct peers all = {.key = {1, 2}};

static struct sw_str name(unsigned int i)
{
    static char text[PEER_IDENTITY];
    /* identities may contain NUL */
    int n = snprintf(text, sizeof(text), "%c%u", i % 7 == 0 ? '\0' : 'x', i);

    return (struct sw_str){text, (size_t)n};
}

int main(void)
{
    struct tap_random random = tap_seed();
    struct peer *busy[100];
    unsigned int wrong = 0;
    unsigned int next = PEERS_MAX;

    ok_named(peers_find(&all, name(1)) == NULL, "a stranger is not known");
    for (unsigned int i = 0; i < PEERS_MAX; i++)
        wrong += peers_greet(&all, name(i)) == NULL;
    for (unsigned int i = 0; i < PEERS_MAX; i++)
        wrong +=
            !sw_str_eq((struct sw_str){peers_find(&all, name(i))->identity, name(i).n}, name(i));
    is_int_named(wrong, 0, "as many as there may be are all known");
    for (size_t i = 0; i < SW_COUNTOF(busy); i++) {
        busy[i] = peers_find(&all, name(tap_below(&random, PEERS_MAX)));
        busy[i]->outstanding = 1;
    }
    for (; next < 4 * PEERS_MAX; next++) { /* many short-lived peers and one permanent peer */
        wrong += peers_greet(&all, name(next)) == NULL;
        wrong += peers_find(&all, name(5)) == NULL;
    }
    is_int_named(wrong, 0, "there is space for new ones");
    is_int_named((int64_t)all.n, PEERS_MAX, "and no more than there may be");
    for (size_t i = 0; i < SW_COUNTOF(busy); i++)
        wrong += peers_find(&all, (struct sw_str){busy[i]->identity, busy[i]->n}) != busy[i];
    is_int_named(wrong, 0, "who waits for an answer is not forgotten, nor who sends");
    for (size_t i = 0; i < all.n; i++)
        all.at[i]->outstanding = 1;
    ok_named(peers_greet(&all, name(next)) == NULL, "when all wait, a new one has to");
    all.at[77]->outstanding = 0;
    ok_named(peers_greet(&all, name(next)) == all.at[77], "until one has its answer");
    peers_free(&all);
    return done_testing();
}
