/* play.h - plays scenario lines against the real service code and a real store, on a fake clock.
 * The language is described in tests/scenario/README.md. The scenario runner and the simulation
 * are both built on it. */
#ifndef TESTS_SCENARIO_PLAY_H
#define TESTS_SCENARIO_PLAY_H

#include <shouwang/service/service.h>

enum { WORDS_MAX = 40, PATH_SIZE = 96, ROOM = 256 << 20 /* bytes free where a story is played */ };

struct sent {
    char *id, *to, *gateway, *body, *kind;
    int64_t number;
    sw_time at;
    bool is_forgotten; /* it was sent after the backup that has been restored since */
};

/* What the fake gateway reports about each message; a lossy one fails every third. */
enum gateway_mode { GATEWAY_SILENT, GATEWAY_DELIVERS, GATEWAY_LOSSY, GATEWAY_FAILS };

/* How many events of a type were stored; those that take one back are none. */
struct told {
    char *type;
    int64_t n;
};

struct play {
    const char *file, *rules;
    char folder[64], database[80], marks[PATH_SIZE];
    char *snapshot;  /* path; NULL: no snapshot is kept, as after kill -9 */
    unsigned starts; /* each third is without a snapshot, the next has an older one */
    bool is_cached;  /* the county was opened with the snapshot */
    struct sw_ruleset *ruleset;
    struct sw_ruleset *previous; /* the rules before the last change; NULL: there was none */
    enum gateway_mode gateway;
    size_t n_reported, n_backed_up; /* of `sent`: reported by the gateway; in the newest backup */
    bool is_upgraded;               /* another program has taken over the database */
    bool is_on_faulty_disk;         /* this is the child process of a `fault` line */
    struct sw_service *service;
    const struct sw_zone *zone;
    sw_time now;
    struct sent *sent;                /* every message that reached the disk */
    size_t n_sent, cap_sent, seen[4]; /* by expect lines: messages, reminders, receipts, endings */
    struct sw_ack ack;                /* of the last offer */
    char ack_text[400];
    size_t rows[SW_ACK_LATER + 1]; /* of the last table, by what became of them */
    struct sw_buf bad_rows;        /* its refused ones: "52: the reason", one a line */
    bool in_batch;                 /* offers share one commit */
    uint64_t evaluations;          /* that the last batch took */
    unsigned int serial;
    uint32_t line;
    struct told *told; /* events of departments, by type */
    size_t n_told, cap_told;
    struct sw_buf preview; /* of the newest change of rules … */
    struct sw_buf ahead;   /* … and of the day on which its dated numbers change; may be empty */
    long crash_every;      /* so many lines; 0: never */
    bool is_another;       /* a replayed state was not the one that was lost */
    bool is_surprised;     /* a change of rules came out otherwise than its preview */
};

/* Creates the temporary folder and loads `p->rules`. The service starts at the `clock` line. */
void play_begin(struct play *p, bool with_snapshots);
/* Stops the service, frees everything in `p` and removes the temporary folder. */
void play_end(struct play *p);
/* Plays one line. Ends the process with "Bail out!" if the line is malformed. */
void run_line(struct play *p, char *line);
/* Plays a line that is already split into `n` words. */
void run_command(struct play *p, struct sw_str *word, size_t n);
/* Prints the current line's position and `why` as a TAP "Bail out!", and ends the process. */
_Noreturn void bail(struct play *p, const char *why);

/* Starts the service on the database as it is. */
void open_part(struct play *p);
/* Restarts the service. Sets `p->is_another` if the state differs afterwards. */
void do_crash(struct play *p, struct sw_str *word, size_t n);
/* Sends one input to the service. The answer is left in `p->ack`. */
void offer(struct play *p, enum sw_input_kind kind, struct sw_str body);
/* Activates `p->ruleset`. Sets `p->is_surprised` if the result differs from its preview. */
void activate(struct play *p);
/* Returns true if the stored record verifies and replaying the log reproduces every step. */
bool has_proof(struct play *p);
/* Removes a folder and everything in it. */
void remove_folder(const char *path);

/* ---- operations.c ---- */

/* Play the scenario lines of the same names. */
void do_gateway(struct play *p, struct sw_str *word, size_t n);
void do_backup(struct play *p, struct sw_str *word, size_t n);
void do_restore(struct play *p, struct sw_str *word, size_t n);
void do_release(struct play *p, struct sw_str *word, size_t n);
void do_upgrade(struct play *p, struct sw_str *word, size_t n);
void do_rollback(struct play *p, struct sw_str *word, size_t n);
void do_fault(struct play *p, struct sw_str *word, size_t n);
/* Lets the fake gateway report the delivery status of all new messages. */
void report_deliveries(struct play *p);
/* Ends the child process of a `fault` line, dropping whatever the disk has not synced. */
_Noreturn void end_by_power_cut(struct play *p);
/* Writes the path of a file in the temporary folder to `out`, and returns it. */
const char *play_path(const struct play *p, const char *name, char out[PATH_SIZE]);

/* ---- program.c ---- */

/* Changes the version and the program fingerprint, as installing a newer package does. */
void play_next_program(void);

#endif
