/* live.h - the events of the live day. Private to tests/data/county. */
#ifndef COUNTY_LIVE_H
#define COUNTY_LIVE_H

#include "source.h"

enum { SCENES = 32 };

/* The intended effect of a scene: none, points too few to alert, or an alert. */
enum effect { NOTHING, POINTS, ALERT };

/* One kind of event on the live day, and the subjects that it happened to. */
struct scene {
    const char *name;
    enum effect effect;
    bool of_villages; /* `whom` are villages, not households */
    uint32_t *whom;
    size_t n, cap;
};

struct live {
    struct county *c;
    struct dice dice;
    struct event_list list;
    struct scene scene[SCENES];
    size_t scenes;
    bool *used;         /* indexed by household */
    bool *hit;          /* indexed by village */
    uint32_t hail;      /* the village under heavy hail */
    uint32_t with_land; /* its poor households with at least 2 mu */
    uint32_t unquiet;   /* households picked despite trouble in their history */
    uint32_t before;    /* retractions that arrive before their target */
    uint32_t *back;     /* households whose bill is retracted or reduced */
    size_t backs, back_cap;
};

/* Generates the events of the live day. */
void live_generate(struct live *l, struct county *c);
/* Frees the live day's events and scenes. */
void live_free(struct live *l);

#endif
