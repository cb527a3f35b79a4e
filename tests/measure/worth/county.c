/* county.c - reads a simulated county's files; see county.h. */
#include "county.h"
#include "base/os/file.h"
#include <shouwang/base/buf.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { FILE_MAX = 512 << 20, FIELDS = 24 };

bool line_next(struct sw_str *text, struct sw_str *line)
{
    if (text->n == 0)
        return false;
    sw_str_split(text, '\n', line);
    return true;
}

bool event_next(struct sw_str *events, sw_day day, struct sw_str *event)
{
    char text[SW_DATE_SIZE];
    struct sw_str date;

    if (!sw_str_starts(*events, sw_str(sw_date_format(day, text))))
        return false;
    line_next(events, event);
    sw_str_split(event, ' ', &date);
    return true;
}

struct sw_str county_file(const struct county *of, const char *name)
{
    struct county *c = (struct county *)(uintptr_t)of; /* only its arena grows */
    char path[4096];
    struct sw_buf text = {0};
    struct sw_err err;

    snprintf(path, sizeof(path), "%s/%s", c->dir, name);
    if (sw_file_read(path, FILE_MAX, &text, &err) != SW_OK) {
        fprintf(stderr, "%s\n", err.text);
        exit(2);
    }
    return sw_buf_move(&text, &c->arena);
}

static size_t fields_of(struct sw_str line, struct sw_str field[FIELDS])
{
    size_t n = 0;

    for (; n < FIELDS && line.p != NULL; n++) {
        bool more = memchr(line.p, ',', line.n) != NULL;

        sw_str_split(&line, ',', &field[n]);
        if (!more) {
            n++;
            break;
        }
    }
    return n;
}

static void read_homes(struct county *c)
{
    struct sw_str text = county_file(c, "households.csv");
    struct sw_str line;
    struct sw_str field[FIELDS];

    line_next(&text, &line);
    while (line_next(&text, &line)) {
        struct home h = {0};

        fields_of(line, field);
        h.id = field[0];
        h.area = field[1];
        h.name = field[2];
        h.is_poor = !sw_str_is(field[3], "none");
        h.heads = (uint32_t)strtoul(field[6].p, NULL, 10);
        h.income = field[8].n == 0 ? -1 : strtod(field[8].p, NULL);
        if (c->villages.n == 0 || !sw_str_eq(c->villages.at[c->villages.n - 1], h.area))
            *SW_ADD(c->villages) = h.area;
        h.village = (uint32_t)c->villages.n - 1;
        *SW_ADD(c->homes) = h;
    }
}

static int by_id(const void *a, const void *b)
{
    const struct home *x = a, *y = b;

    return sw_str_cmp(x->id, y->id);
}

const struct home *county_home(const struct county *c, struct sw_str id)
{
    const struct home key = {.id = id};

    return bsearch(&key, c->homes.at, c->homes.n, sizeof(key), by_id);
}

static sw_day day_of(struct sw_str s)
{
    sw_day day;

    return sw_date_parse(s, &day) ? day : SW_DAY_NEVER;
}

static int by_since(const void *a, const void *b)
{
    const struct need *x = a, *y = b;

    return (x->since > y->since) - (x->since < y->since);
}

static void read_truth(struct county *c, bool official)
{
    struct sw_str text = county_file(c, "truth.csv");
    struct sw_str line;
    struct sw_str f[FIELDS];

    line_next(&text, &line);
    while (line_next(&text, &line)) {
        struct home *h;
        struct need n = {0};

        fields_of(line, f);
        h = (struct home *)(uintptr_t)county_home(c, f[0]);
        if (h == NULL || sw_str_is(f[1], "official") != official)
            continue;
        snprintf(n.cause, sizeof(n.cause), "%.*s", SW_STR_ARG(f[2]));
        n.strain = strtod(f[3].p, NULL);
        n.since = day_of(f[4]);
        n.without = day_of(f[5]);
        n.until = day_of(f[6]);
        n.known = day_of(f[7]);
        n.registered = day_of(f[8]);
        h->need = sw_realloc(h->need, (h->needs + 1) * sizeof(n));
        h->need[h->needs++] = n;
        qsort(h->need, h->needs, sizeof(n), by_since);
    }
}

void county_read(struct county *c, const char *dir)
{
    const char *need = getenv("NEED");

    *c = (struct county){.dir = dir};
    read_homes(c);
    qsort(c->homes.at, c->homes.n, sizeof(*c->homes.at), by_id);
    read_truth(c, need != NULL && strcmp(need, "official") == 0);
    c->events = county_file(c, "events.jsonl");
}

void county_free(struct county *c)
{
    for (size_t i = 0; i < c->homes.n; i++)
        free(c->homes.at[i].need);
    free(c->homes.at);
    free(c->villages.at);
    sw_arena_free(&c->arena);
}

const struct need *home_need(const struct home *h, sw_day day, const char *cause)
{
    const struct need *worst = NULL;

    for (uint32_t i = 0; i < h->needs; i++) {
        const struct need *n = &h->need[i];

        if (day >= n->since && day <= n->until && (cause == NULL || strcmp(cause, n->cause) == 0) &&
            (worst == NULL || n->strain > worst->strain))
            worst = n;
    }
    return worst;
}

const struct need *home_scored_need(const struct home *h)
{
    for (uint32_t i = 0; i < h->needs; i++) {
        const struct need *n = &h->need[i];
        sw_day due = n->known == SW_DAY_NEVER ? n->without : n->known;

        if (n->strain >= 1 && n->until >= GEN_YEAR)
            return n->since < GEN_END - 2 * ENOUGH_TIME && due < GEN_END - ENOUGH_TIME ? n : NULL;
    }
    return NULL;
}
