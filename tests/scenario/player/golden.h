/* golden.h - the result of a scenario as readable text: every case, step, message and task, without
 * anything that depends on how the log is numbered. The expected text of NAME.scn is in
 * golden/NAME.txt, so a change in behaviour shows up as a diff. */
#ifndef TESTS_SCENARIO_GOLDEN_H
#define TESTS_SCENARIO_GOLDEN_H

#include "service/store/query.h"
#include <shouwang/base/date.h>
#include <shouwang/engine/engine.h>

/* Compares the database with the golden record of the scenario file `story`, and prints the first
 * line that differs. Times are written in `zone`. With GOLDEN=write in the environment, replaces
 * the golden record instead and returns true. */
bool golden_matches(const char *story, const char *database, const char *key_file,
                    const struct sw_engine *engine, const struct sw_zone *zone);

#endif
