/* peers_internal.h - the clients that have sent HELLO to the ROUTER endpoint. Private to intake/.
 *
 * The protocol has no goodbye, so peers are evicted when there are too many. Idle peers go first,
 * and a peer with unanswered messages is never evicted. An evicted peer that is still connected is
 * asked to send HELLO again and loses nothing. */
#ifndef INTAKE_PEERS_INTERNAL_H
#define INTAKE_PEERS_INTERNAL_H

#include <shouwang/base/hash.h>
#include <shouwang/base/str.h>

enum {
    PEERS_MAX = 10000,
    PEER_IDENTITY = 255,
    PEERS_LISTS = 4096 /* the number of buckets in the hash table of clients; a power of two */
};

/* The state of one client connection. After either side restarts, the client is a new peer: it must
 * send HELLO again, and then resend its unanswered messages in order before any new one. */
enum { PEER_ACCOUNT = 80 };

struct peer {
    struct peer *next; /* next peer in the same hash bucket */
    /* the next client in its feed's round-robin queue; valid only while this client has events to
     * submit */
    struct peer *behind;
    /* the queue of this client's messages whose events have not all been submitted to the service
     * yet */
    struct queued_message *first, *last;
    /* name of the feed that this client authenticated as, or that one of the county's own clients
     * has named (borrowed); otherwise empty */
    struct sw_str feed;
    char account[PEER_ACCOUNT]; /* the Unix account that its HELLO has named, or empty */
    /* the number of messages from this client that the daemon has not answered yet */
    uint32_t outstanding;
    bool backfill;
    /* a message of this peer was turned away for lack of memory, so no more are taken until it
     * sends HELLO again */
    bool is_deferred;
    /* the client has sent a message since the search for an idle client to evict last examined
     * it */
    bool was_active;
    uint8_t n;
    char identity[PEER_IDENTITY];
};

/* The set of peers. Initialise it to zero and set `key` to random bytes. */
struct peers {
    struct sw_hash_key key;
    struct peer *list[PEERS_LISTS];
    struct peer **at;
    size_t n, cap;
    size_t hand; /* index in the array `at` where the search for a peer to evict continues */
};

/* Returns the peer with this routing identity and marks it as active. Returns NULL if it has not
 * sent HELLO or was evicted. The pointer stays valid while the peer has unanswered messages. */
struct peer *peers_find(struct peers *p, struct sw_str identity);
/* Returns the peer with this identity, creating it if necessary. Returns NULL if there are
 * PEERS_MAX peers and all have unanswered messages. */
struct peer *peers_greet(struct peers *p, struct sw_str identity);
/* Frees all peers. */
void peers_free(struct peers *p);

#endif
