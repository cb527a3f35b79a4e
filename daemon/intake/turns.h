/* turns.h - messages that have come to a door and wait for their turn. Private to intake.
 *
 * Feeds take turns, and within a feed its connections, a few events at a time: a single event waits
 * for one round, not for somebody's month end. What came over one connection stays in its order. */
#ifndef INTAKE_TURNS_H
#define INTAKE_TURNS_H

#include "peers.h"
#include "zframe.h"
#include <ev.h>
#include <shouwang/base/mem.h>
#include <shouwang/base/ranges.h>
#include <shouwang/service/service.h>

enum { EXPLAINED = 200 }; /* refusals of one letter with their texts: as many as our tool sends */

struct refusal {
    uint32_t index; /* among the events, from 0 */
    const char *reason;
    char *text;
};

/* One message, from its coming to its answer. Owner: the turns. */
struct letter {
    struct letter *next; /* of its peer */
    struct peer *peer;
    struct zframes frames; /* the last `events` of them are offered */
    uint32_t events, offered, answered;
    uint32_t stored, repeated, refused, waiting; /* waiting: of those stored */
    SW_ROWS(struct refusal) explained;
    struct sw_ranges unexplained;
    char *later;     /* why an event of it cannot be taken now; NULL: all were */
    uint32_t number; /* in turns.letters */
    bool history;
};

/* A feed's peers that have events to offer. */
struct line {
    struct sw_str feed;
    struct peer *first, *last;
    size_t bytes; /* of its letters */
};

/* The door fills in the first members and starts it. */
struct turns {
    struct ev_loop *loop;
    struct sw_service *service;
    size_t memory; /* bytes for all letters */
    /* Every event of it has had its last word; one without events has had its turn. */
    void (*answer)(void *ctx, const struct letter *l);
    void *ctx;
    bool is_mute; /* the door tells nobody: a letter is done with once it is offered */

    struct sw_source source;
    ev_check round;
    ev_idle awake; /* while a round can do something */
    SW_ROWS(struct line) lines;
    SW_ROWS(struct letter *) letters; /* NULL where … */
    SW_ROWS(uint32_t) unused;         /* … the number is here */
    size_t bytes;
    uint64_t rounds, events;
};

/* `door`: as in the table of refused inputs. */
void turns_start(struct turns *t, const char *door);
/* A feed may hold as much as is still free, so that whoever holds little always finds room
 * (Choudhury and Hahne's dynamic threshold). */
bool turns_have_room(struct turns *t, struct sw_str feed);
/* A copy of the message waits; the peer stays where it is until the answer. */
void turns_add(struct turns *t, struct peer *peer, const struct zframes *m, uint32_t events);
void turns_stop(struct turns *t); /* nothing more is offered; answers still come */
void turns_free(struct turns *t); /* after the part was closed */

#endif
