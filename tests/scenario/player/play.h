/* play.h - plays scenario lines against the real service code and a real store, on a fake clock.
 * The language is described in tests/scenario/README.md. The scenario runner and the simulation
 * are both built on it. */
#ifndef TESTS_SCENARIO_PLAY_H
#define TESTS_SCENARIO_PLAY_H

#include "office/tables/rows/table.h"
#include "service/loop/service.h"
#include "service/store/query.h"

enum {
    WORDS_MAX = 40,
    PATH_SIZE = 96,
    BYTES_MAX = 256 << 20 /* free bytes needed for the temporary folder */
};

struct sent {
    char *id, *to, *gateway, *body, *kind;
    int64_t number;
    sw_time at;
    char officer[16];  /* the receiver's cadre id, or empty; only the simulation sets it */
    bool is_forgotten; /* no end notice is owed: a restore undid it, or its receiver has left */
    /* it counts towards the day's ration, and a person has sent it again; set by the simulation */
    bool is_rationed, is_resent;
    bool is_lost; /* the fake gateway has reported it as failed */
};

/* The delivery status that the fake gateway reports. A lossy gateway fails every third message. */
enum gateway_mode { GATEWAY_SILENT, GATEWAY_DELIVERS, GATEWAY_LOSSY, GATEWAY_FAILS };

/* The number of stored events of one type, not counting retractions. */
struct type_count {
    char *type;
    int64_t n;
};

/* The machine on which the service runs. */
struct machine {
    unsigned boots;
    sw_time booted; /* the true time minus the uptime */
    sw_time leap;   /* the clock minus the true time */
    bool takes_over;
};

struct play {
    const char *file, *rules;
    char folder[64], database[256], marks[PATH_SIZE], key_file[PATH_SIZE];
    char *snapshot;  /* path; NULL: no snapshot is kept, as after kill -9 */
    unsigned starts; /* every third start ignores the snapshot, so the next finds an older one */
    bool is_cached;  /* the service was started with the snapshot */
    struct sw_ruleset *ruleset;
    struct sw_ruleset *previous; /* the rules before the last change; NULL: there was none */
    /* the first day of the month in which this service had a retention period shortened, or 0 */
    sw_day shortened_in;
    enum gateway_mode gateway;
    bool has_voice;                 /* the county has a gateway `voice` that places calls */
    size_t n_reported, n_backed_up; /* counts of `sent`: reported; in the newest backup */
    bool is_on_postgres;
    bool is_upgraded;       /* another program has taken over the database */
    bool is_on_faulty_disk; /* this is the child process of a `fault` line */
    struct sw_service *service;
    /* called before and after the service rebuilds its engine; may be NULL */
    void (*rebuilding)(void *play, bool begins);
    /* called whenever the service has done the work due at a moment of `pass`; may be NULL */
    void (*woken)(void *play);
    struct sw_query *reader; /* see play_reader() */
    const struct sw_zone *zone;
    sw_time now; /* the true time */
    struct machine machine;
    char boot_file[PATH_SIZE];
    struct sent *sent;                /* every message that reached the disk */
    size_t n_sent, cap_sent, seen[4]; /* seen: counted by the four kinds of expect line */
    struct sw_ack ack;                /* the answer to the last input */
    char ack_text[400];
    size_t rows[SW_ACK_LATER + 1]; /* row counts of the last import, by result */
    struct sw_buf bad_rows;        /* its refused rows, one per line: "52: the reason" */
    size_t erased_rows;            /* those about erased people, whose cells are not kept */
    bool is_row;                   /* the inputs are made from the rows of a table */
    struct sw_table_match *table;  /* that table, or NULL */
    struct sw_str author;          /* the sender of the inputs of an `as` line, else empty */
    size_t skipped_rows;           /* those of the last table that were skipped with a reason */
    struct sw_watcher *watcher;    /* watches the offers of a `register` line */
    struct sw_buf register_diff;   /* the findings of the last `register` line, as JSON */
    bool in_batch;                 /* inputs share one commit */
    uint64_t evaluations;          /* evaluations that the last batch took */
    unsigned int serial;
    uint32_t line;
    struct type_count *type_count; /* departments' events, by type */
    size_t n_type_counts, cap_type_counts;
    struct sw_buf preview;     /* preview of the newest rule change */
    struct sw_buf ahead;       /* preview for the day its dated parameters change; may be empty */
    struct sw_buf diagnostics; /* warnings about the rules of the newest `amend` line */
    long crash_every;          /* lines between restarts; 0: none */
    bool is_golden_full;       /* the golden record has the full text instead of a summary */
    bool is_another;           /* the state differed after a restart */
    bool is_surprised;         /* a rule change differed from its preview */
    unsigned n_previews;       /* rule changes that were compared with their preview */
    unsigned n_cuts_after_ack; /* power cuts that followed an acknowledgement */
};

/* Creates the temporary folder and loads `p->rules`. The service starts at the `clock` line. */
void play_begin(struct play *p, bool with_snapshots);
/* Stops the service, frees everything in `p` and removes the temporary folder. */
void play_end(struct play *p);
/* Plays one line. Ends the process with "Bail out!" if the line is malformed. */
void run_line(struct play *p, char *line);
/* Prints the current line's position and `why` as a TAP "Bail out!", and ends the process. */
[[noreturn]] void bail(struct play *p, const char *why);

/* Returns the time on the machine's clock, as a hook whose context is the play. */
sw_time play_clock(void *play);
/* Describes the machine to a service, which keeps the time of boot in `file`. */
struct sw_machine play_machine(struct play *p, const char *file);
/* Starts the service on the existing database. */
void open_service(struct play *p);
/* Opens the service, but does none of the work that is due. */
void load_service(struct play *p);
/* Stops the service, and closes the connection of play_reader(). */
void close_service(struct play *p);
/* Returns a connection to the database that lasts until the service stops. Opening one parses the
 * schema, which costs more than most queries. */
struct sw_query *play_reader(struct play *p);
/* Checks whether a retention period was shortened after the last purge. The running service then
 * keeps the data until next month, so that a mistake can be rolled back, but a start purges it. */
bool awaits_purge(const struct play *p);
/* Restarts the service. Sets `p->is_another` if the state differs afterwards. */
void do_crash(struct play *p, struct sw_str *word, size_t n);
/* Sends one input to the service. The answer is left in `p->ack`. */
void offer(struct play *p, enum sw_input_kind kind, struct sw_str body);
/* Replaces `p->ruleset` by the rules of a folder, without activating them. */
void load_rules(struct play *p, const char *dir);
/* Activates `p->ruleset`. Sets `p->is_surprised` if the result differs from its preview. */
void activate(struct play *p);
/* Returns true if the stored record verifies and replaying the log reproduces every step. */
bool has_sound_record(struct play *p);
/* Removes a folder and everything in it. */
void remove_folder(const char *path);

/* ---- commands.c ---------------------------------------------------------------------------- */

/* Plays a line that is already split into `n` words. */
void run_command(struct play *p, struct sw_str *word, size_t n);

/* ---- expectations.c ------------------------------------------------------------------------ */

/* Plays an `expect` line as one TAP check. */
void do_expect(struct play *p, struct sw_str *word, size_t n);
/* Returns the mismatch entry for a masked name or for the last four digits of an identity number,
 * or NULL if there is none. */
struct sw_json *find_mismatch(struct play *p, struct sw_arena *arena, struct sw_str who);

/* ---- operations.c ------------------------------------------------------------------------- */

/* Each of these plays the scenario line of the same name. */
void do_gateway(struct play *p, struct sw_str *word, size_t n);
void do_backup(struct play *p, struct sw_str *word, size_t n);
void do_rotate(struct play *p, struct sw_str *word, size_t n);
void do_restore(struct play *p, struct sw_str *word, size_t n);
void do_release(struct play *p, struct sw_str *word, size_t n);
void do_upgrade(struct play *p, struct sw_str *word, size_t n);
void do_rollback(struct play *p, struct sw_str *word, size_t n);
void do_set(struct play *p, struct sw_str *word, size_t n);
void do_fault(struct play *p, struct sw_str *word, size_t n);
/* Lets the fake gateway report the delivery status of all new messages. */
void report_deliveries(struct play *p);
/* Ends the child process of a `fault` line, dropping all data that the disk has not synced. */
[[noreturn]] void end_by_power_cut(struct play *p);
/* Writes the path of a file in the temporary folder to `out`, and returns it. */
const char *play_path(const struct play *p, const char *name, char out[PATH_SIZE]);
/* Opens the database for reading, with its key. */
enum sw_code play_query(const struct play *p, struct sw_query **q, struct sw_err *err);
/* Writes a backup of the database to the new file `path`. */
void play_backup(struct play *p, const char *path);

/* ---- postgres.c --------------------------------------------------------------------------- */

/* Creates a schema on the server with this folder, and points p->database to it. */
void create_schema(struct play *p, const char *server);
/* Deletes that schema. */
void drop_schema(struct play *p);
/* Cuts the connection, or kills this process, when the store has waited `waits` times for the
 * server. */
void plan_connection_fault(uint64_t waits, bool kills);

/* ---- register_lines.c --------------------------------------------------------------------- */

/* Plays the scenario line `register`. */
void do_register_table(struct play *p, struct sw_str *word, size_t n);
/* Checks the scenario line `expect register`. */
bool expect_register(struct play *p, struct sw_str *word, size_t n);
/* Checks the scenario line `expect to-enter`. */
bool expect_to_enter(struct play *p, struct sw_str *word, size_t n);

/* ---- refused_lines.c ---------------------------------------------------------------------- */

/* Adds the `n` refused rows of a table, which was read to its end, to the list of rejected inputs.
 */
void list_refused_rows(struct play *p, struct sw_table *t, struct sw_refused_row *rows, size_t n,
                       const char *import);
/* Counts the open refused rows of a file; only the one in this line unless `line` is 0. */
size_t count_refused_rows(struct play *p, struct sw_str file, int64_t line);
/* Plays the scenario line `correct`. */
void do_correct(struct play *p, struct sw_str *word, size_t n);

/* ---- identified.c ------------------------------------------------------------------------- */

/* Checks the scenario line `expect identified`. */
bool expect_identified(struct play *p, struct sw_str *word, size_t n);

/* ---- review_lines.c ----------------------------------------------------------------------- */

/* Plays the scenario line `review`. */
void do_review(struct play *p, struct sw_str *word, size_t n);
/* Plays the scenario line `set_aside`. */
void do_set_aside(struct play *p, struct sw_str *word, size_t n);
/* Checks the scenario line `expect review`. */
bool expect_review(struct play *p, struct sw_str *word, size_t n);

/* ---- income_lines.c ----------------------------------------------------------------------- */

/* Each of these checks the scenario line of the same name, such as `expect week`. */
bool expect_incomes(struct play *p, struct sw_str *word, size_t n);
bool expect_week(struct play *p, struct sw_str *word, size_t n);

/* ---- program.c ---------------------------------------------------------------------------- */

/* Changes the version and the program fingerprint, as installing a newer package does. */
void play_next_program(void);

#endif
