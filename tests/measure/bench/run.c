/* run.c - runs the benchmark programs and prints their results as one table.
 *
 *   run BUILD [ROW…]         ROW: 1 to 13, default all
 *
 * The programs work in a temporary folder inside BUILD. The exit status reports whether everything
 * ran and no cost grows with the county's size; it does not depend on speed. */
#include "bench.h"
#include <curl/curl.h>
#include <ev.h>
#include <fcntl.h>
#include <signal.h>
#include <sqlite3.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/prctl.h>
#include <sys/utsname.h>
#include <sys/wait.h>
#include <time.h>
#include <unistd.h>
#include <zmq.h>

enum { ROWS = 14, RESULTS_MAX = 128, NOTES_MAX = 128, TEXT_MAX = 300 }; /* rows count from 1 */

#ifdef __clang__
#define COMPILER ""
#else
#define COMPILER "gcc "
#endif

enum better { MORE, LESS };

static const struct {
    const char *quantity;
    const char *program;
    enum better better;
    double acceptable, close;
    const char *unit; /* unit of the result; "" for ratios */
    double never;     /* above this, a cost grows with the county; 0: no limit */
} rows[ROWS] = {
    [1] = {"durable ingest of a month's events at once", "ingest", MORE, 0.1, 0.15, ""},
    [2] = {"bytes written for them", "ingest", LESS, 15, 15, ""},
    [3] = {"database without the register, mostly backfill", "ingest", LESS, 4, 3, ""},
    [4] = {"row 2 over ten whole days, nobody answering", "ingest", LESS, 15, 15, ""},
    [5] = {"row 3 for the growth in those days", "ingest", LESS, 4, 3, ""},
    [6] = {"memory per household after a restart", "ingest", LESS, 2000, 1000, " B"},
    [7] = {"restart from a snapshot", "ingest", LESS, 5, 2, ""},
    [8] = {"a bill in a household with 1 000 a year", "bills", LESS, 2.5, 1.5, ""},
    [9] = {"an alert among 50 000 at once", "alerts", LESS, 1.5, 1.1, "", 3},
    [10] = {"the longest tick meanwhile", "alerts", LESS, 100, 30, " ms", 1000},
    [11] = {"load, check, test 300 rules with 900 tests", "whatif", LESS, 1, 0.3, " s"},
    [12] = {"what-if: 100 000 households by 300 rules", "whatif", LESS, 2, 0.6, " s"},
    [13] = {"what-if that opens cases, a household", "whatif", LESS, 1.5, 1.1, "", 3},
};

static struct result {
    int row;
    char households[16];
    char measured[TEXT_MAX], reference[TEXT_MAX];
    double ratio, min, max;
} results[RESULTS_MAX];
static size_t n_results;
static char households[16]; /* the size that the running program announced last, or "" */

static struct {
    int row;
    char text[TEXT_MAX];
} notes[NOTES_MAX];
static size_t n_notes;

static char folder[4096];
static volatile sig_atomic_t interrupted;

/* ---- reading the programs' output --------------------------------------------------------- */

static void add_note(int row, const char *text)
{
    if (n_notes == NOTES_MAX)
        return;
    notes[n_notes].row = row;
    snprintf(notes[n_notes++].text, TEXT_MAX, "%s%s%s", households,
             households[0] == '\0' ? "" : " households: ", text);
}

static struct result *add_result(int row)
{
    bench_must(n_results < RESULTS_MAX, "more than %d results", RESULTS_MAX);
    results[n_results].row = row;
    memcpy(results[n_results].households, households, sizeof(households));
    return &results[n_results++];
}

/* Removes and returns the next tab-separated field of *line. */
static char *next_part(char **line)
{
    char *part = strsep(line, "\t");

    bench_must(part != NULL, "a line with too few parts");
    return part;
}

static void read_line(char *line)
{
    char *kind = next_part(&line);
    int row = atoi(next_part(&line));
    struct result *r;

    bench_must(row >= 0 && row < ROWS, "row %d", row);
    if (strcmp(kind, "note") == 0) {
        add_note(row, next_part(&line));
        return;
    }
    if (strcmp(kind, "size") == 0) {
        snprintf(households, sizeof(households), "%s", next_part(&line));
        return;
    }
    r = add_result(row);
    snprintf(r->measured, TEXT_MAX, "%s", next_part(&line));
    snprintf(r->reference, TEXT_MAX, "%s", next_part(&line));
    r->ratio = strtod(next_part(&line), NULL);
    r->min = strtod(next_part(&line), NULL);
    r->max = strtod(next_part(&line), NULL);
}

/* ---- running them ------------------------------------------------------------------------- */

static void become(const char *build, const char *program, int out)
{
    char path[4200];

    prctl(PR_SET_PDEATHSIG, SIGTERM);
    dup2(out, STDOUT_FILENO);
    snprintf(path, sizeof(path), "%s/tests/measure/bench/%s", build, program);
    execl(path, program, folder, build, (char *)NULL);
    _exit(127);
}

/* Returns true if the program ran. */
static bool run_program(const char *build, const char *program)
{
    char line[1000];
    int fd[2];
    int status = -1;
    pid_t pid;
    FILE *f;

    fprintf(stderr, "--- %s\n", program);
    bench_must(pipe2(fd, O_CLOEXEC) == 0, "pipe");
    pid = fork();
    if (pid == 0)
        become(build, program, fd[1]);
    close(fd[1]);
    f = fdopen(fd[0], "r");
    while (f != NULL && fgets(line, sizeof(line), f) != NULL) {
        line[strcspn(line, "\n")] = '\0';
        read_line(line);
    }
    if (f != NULL)
        fclose(f);
    waitpid(pid, &status, 0);
    households[0] = '\0';
    return WIFEXITED(status) && WEXITSTATUS(status) == 0;
}

/* ---- printing ----------------------------------------------------------------------------- */

/* Copies the trimmed value of `key` from a file of "key : value" lines. */
static void find_line(const char *path, const char *key, char out[128])
{
    char line[512];
    FILE *f = fopen(path, "r");

    snprintf(out, 128, "?");
    while (f != NULL && fgets(line, sizeof(line), f) != NULL) {
        char *value = strchr(line, ':');

        if (strncmp(line, key, strlen(key)) != 0 || value == NULL)
            continue;
        value += 1 + strspn(value + 1, " \t");
        value[strcspn(value, "\n")] = '\0';
        snprintf(out, 128, "%.127s", value);
        break;
    }
    if (f != NULL)
        fclose(f);
}

/* Copies the first line of a command's output. */
static void ask(const char *command, char out[128])
{
    FILE *f = popen(command, "r");

    if (f == NULL || fgets(out, 128, f) == NULL)
        snprintf(out, 128, "?");
    out[strcspn(out, "\n")] = '\0';
    if (f != NULL)
        pclose(f);
}

static void print_heading(void)
{
    char cpu[128];
    char memory[128];
    char disk[128];
    char command[4200];
    char date[32];
    struct utsname u;
    time_t t = time(NULL);
    int zmq[3];

    find_line("/proc/cpuinfo", "model name", cpu);
    find_line("/proc/meminfo", "MemTotal", memory);
    snprintf(command, sizeof(command), "df --output=fstype '%s' | tail -n 1", folder);
    ask(command, disk);
    uname(&u);
    zmq_version(&zmq[0], &zmq[1], &zmq[2]);
    strftime(date, sizeof(date), "%Y-%m-%d %H:%M", localtime(&t));
    printf("make bench, %s; medians of %ld round(s)\n", date, bench_number("BENCH_ROUNDS", 5, 1));
    printf("machine:   %s, %ld processors, %.1f GiB, %s\n", cpu, sysconf(_SC_NPROCESSORS_ONLN),
           strtod(memory, NULL) / (1 << 20), disk);
    printf("system:    %s %s, compiled by %s%s\n", u.sysname, u.release, COMPILER, __VERSION__);
    printf("libraries: libzmq %d.%d.%d, libev %d.%d, SQLite %s, libcurl %s\n\n", zmq[0], zmq[1],
           zmq[2], ev_version_major(), ev_version_minor(), sqlite3_libversion(),
           curl_version_info(CURLVERSION_NOW)->version);
}

static bool grows(const struct result *r)
{
    return rows[r->row].never > 0 && r->ratio > rows[r->row].never;
}

/* Returns the verdict for a row. The targets apply only at full size, so a smoke run checks only
 * growth. */
static const char *verdict(const struct result *r)
{
    int row = r->row;
    double sign = rows[row].better == MORE ? 1 : -1;

    if (grows(r))
        return "GROWS WITH THE COUNTY";
    if (getenv("BENCH_SMOKE") != NULL)
        return "-";

    return sign * r->ratio >= sign * rows[row].close        ? "close to the limit"
           : sign * r->ratio >= sign * rows[row].acceptable ? "acceptable"
                                                            : "SHORT OF IT";
}

static void print_row(const struct result *r)
{
    int row = r->row;
    const char *sign = rows[row].better == MORE ? ">=" : "<=";
    const char *unit = rows[row].unit;
    char ratio[64];
    char range[64];
    char targets[64];

    snprintf(ratio, sizeof(ratio), "%.*f%s",
             r->ratio < 0.2   ? 3
             : r->ratio < 100 ? 2
                              : 0,
             r->ratio, unit);
    snprintf(range, sizeof(range), r->ratio < 100 ? "[%.2f..%.2f]" : "-", r->min, r->max);
    snprintf(targets, sizeof(targets), "%s %g%s / %g%s", sign, rows[row].acceptable, unit,
             rows[row].close, unit);
    printf("%-2d  %-48s  %10s  %-18s  %-27s  %7s  %-13s  %-18s  %s\n", row, rows[row].quantity,
           r->households, r->measured, r->reference, ratio, range, targets, verdict(r));
}

static void print_table(void)
{
    print_heading();
    printf("#   %-48s  %10s  %-18s  %-27s  %7s  %-13s  %-18s  %s\n", "quantity", "households",
           "measured", "reference", "ratio", "min..max", "acceptable / close", "verdict");
    for (int row = 1; row < ROWS; row++) {
        for (size_t i = 0; i < n_results; i++) {
            if (results[i].row == row)
                print_row(&results[i]);
        }
    }
    printf("\n");
    for (int row = 1; row <= ROWS; row++) {
        for (size_t i = 0; i < n_notes; i++) {
            if (notes[i].row == row % ROWS && row < ROWS)
                printf("%d: %s\n", row, notes[i].text);
            else if (notes[i].row == 0 && row == ROWS)
                printf("%s\n", notes[i].text);
        }
    }
}

/* ---- start-up and cleanup ----------------------------------------------------------------- */

static void on_signal(int number)
{
    interrupted = number; /* the child programs get the signal too, or die with this process */
}

static void make_folder(const char *build)
{
    snprintf(folder, sizeof(folder), "%s/bench-XXXXXX", build);
    bench_must(mkdtemp(folder) != NULL, "%s", folder);
}

static bool wants(int argc, char **argv, int row)
{
    for (int i = 2; i < argc; i++) {
        if (atoi(argv[i]) == row)
            return true;
    }
    return argc <= 2;
}

/* Checks whether the row's program has already run, for an earlier row. */
static bool has_run(int argc, char **argv, int row)
{
    for (int i = 1; i < row; i++) {
        if (wants(argc, argv, i) && strcmp(rows[i].program, rows[row].program) == 0)
            return true;
    }
    return false;
}

int main(int argc, char **argv)
{
    struct sigaction act = {.sa_handler = on_signal};
    bool good = true;

    if (argc < 2) {
        fprintf(stderr, "usage: run BUILD [ROW...]\n");
        return 2;
    }
    sigaction(SIGINT, &act, NULL);
    sigaction(SIGTERM, &act, NULL);
    make_folder(argv[1]);
    for (int row = 1; row < ROWS && !interrupted; row++) {
        if (!wants(argc, argv, row) || has_run(argc, argv, row))
            continue;
        if (!run_program(argv[1], rows[row].program)) {
            fprintf(stderr, "%s did not run\n", rows[row].program);
            good = false;
        }
    }
    if (!interrupted)
        print_table();
    for (size_t i = 0; i < n_results; i++)
        good = good && !grows(&results[i]);
    bench_remove(folder);
    return good && !interrupted ? 0 : 2;
}
