/* main.c - plays one .scn file without interruption, and again with restarts between its lines.
 * Every `expect` line is one TAP check. */
#include "../../lib/tap.h"
#include "base/text/i18n.h"
#include "golden.h"
#include "play.h"

static void play_file(struct play *p)
{
    FILE *f = fopen(p->file, "re");
    char *line = NULL;
    size_t cap = 0;

    if (f == NULL)
        bail(p, "cannot open the scenario");
    while (getline(&line, &cap, f) >= 0) {
        p->line++;
        run_line(p, line);
        if (p->crash_every > 0 && p->line % p->crash_every == 0 && p->service != NULL)
            do_crash(p, NULL, 0);
    }
    free(line);
    fclose(f);
}

/* Plays the whole scenario on a fresh database. */
static void play_once(const char *file, const char *rules, long crash_every, bool snapshots)
{
    struct play p = {.file = file, .rules = rules, .crash_every = crash_every};

    play_begin(&p, snapshots);
    play_file(&p);
    do_crash(&p, NULL, 0);
    if (crash_every == 0)
        ok_named(golden_matches(&p), "every case, step and message is as before");
    ok_named(!p.is_another, "the log gives the same state again");
    ok_named(!p.is_surprised, "each change of rules came out as its preview");
    ok_named(has_sound_record(&p), "the record of cases is whole, and the log gives it again");
    play_end(&p);
}

int main(int argc, char **argv)
{
    const char *rules = argc > 2 ? argv[2] : "rules";
    /* lines between restarts; 0: none, which is fast */
    const char *given = getenv("RESTART_EVERY");
    long every = given == NULL ? 1 : strtol(given, NULL, 10);

    if (argc < 2)
        return 2;
    sw_i18n_init();
    /* `make test-long` restarts less often, and leaves the uninterrupted play to `make test`. */
    if (every <= 1)
        play_once(argv[1], rules, 0, false);
    if (every == 0)
        return done_testing();
    note("restarted in turn with a new snapshot, without one, and with an old one");
    play_once(argv[1], rules, every, true);
    if (every == 1) {
        note("once more, killed after every line");
        play_once(argv[1], rules, every, false);
    }
    return done_testing();
}
