/* exemptions.c - counts and reports the uses of the exemptions in exemptions.def. */
#include "simulation.h"
#include <unistd.h>

enum kind { KIND_FAULT, KIND_LIMIT, KIND_SPECIFIED, KINDS };

static const char *const kind_names[KINDS] = {
    [KIND_FAULT] = "known fault of the product",
    [KIND_LIMIT] = "limit of the check",
    [KIND_SPECIFIED] = "specified behaviour",
};

static const struct {
    const char *name;
    enum kind kind;
    enum invariant invariant;
    const char *text;
    const char *sequence; /* the file in found/ that shows a fault; NULL for the other kinds */
} exemptions[EXEMPTIONS] = {
#define FAULT(name, invariant, sequence, text) {#name, KIND_FAULT, invariant, text, sequence},
#define LIMIT(name, invariant, text)           {#name, KIND_LIMIT, invariant, text, NULL},
#define SPECIFIED(name, invariant, text)       {#name, KIND_SPECIFIED, invariant, text, NULL},
#include "exemptions.def"
#undef FAULT
#undef LIMIT
#undef SPECIFIED
};

bool exempt(struct checker *c, enum exemption exemption, bool applies)
{
    if (applies)
        c->exempted[exemption]++;
    return applies;
}

static void print_counts(const uint64_t uses[EXEMPTIONS], enum kind kind, bool with_unused)
{
    note("%9s  %s", "exempted", kind_names[kind]);
    for (size_t i = 0; i < EXEMPTIONS; i++) {
        if (exemptions[i].kind == kind && (uses[i] > 0 || with_unused))
            note("%9" PRIu64 "  %-26s %s", uses[i], exemptions[i].name,
                 invariant_names[exemptions[i].invariant]);
    }
}

void report_exemptions(const uint64_t uses[EXEMPTIONS], bool with_unused)
{
    for (enum kind kind = 0; kind < KINDS; kind++)
        print_counts(uses, kind, with_unused);
    for (size_t i = 0; i < EXEMPTIONS; i++) {
        if (exemptions[i].kind == KIND_FAULT && uses[i] > 0)
            printf("not ok %d - %s # TODO %s\n", ++tap_count, exemptions[i].name,
                   exemptions[i].text);
    }
}

void check_faults_occur(const uint64_t uses[EXEMPTIONS], const char *path)
{
    for (size_t i = 0; i < EXEMPTIONS; i++) {
        if (exemptions[i].kind != KIND_FAULT ||
            !sw_str_ends(sw_str(path), sw_str(exemptions[i].sequence)))
            continue;
        if (!ok_named(uses[i] > 0, "the sequence still shows its known fault"))
            note("if %s is cured, delete it from exemptions.def", exemptions[i].name);
    }
}

bool has_sequence_for_every_fault(void)
{
    bool has_all = true;

    for (size_t i = 0; i < EXEMPTIONS; i++) {
        char path[256];

        if (exemptions[i].kind != KIND_FAULT)
            continue;
        snprintf(path, sizeof(path), "tests/simulation/found/%s", exemptions[i].sequence);
        if (access(path, R_OK) != 0) {
            note("%s needs %s", exemptions[i].name, path);
            has_all = false;
        }
    }
    return has_all;
}
