/* golden.h - compares the result of a scenario with its golden record.
 *
 * The full record lists every case, step, message and task as text, without anything that depends
 * on how the log is numbered. The golden record of NAME.scn, in golden/NAME.txt, is a summary of it
 * followed by its SHA-256, so any change in behaviour shows up as a difference. */
#ifndef TESTS_SCENARIO_GOLDEN_H
#define TESTS_SCENARIO_GOLDEN_H

#include "play.h"

/* Compares the database of a finished play with the scenario's golden record, and prints the first
 * line that differs. With GOLDEN=write in the environment, replaces the golden record instead.
 * In both cases the full record is kept in the build folder, as golden/SHA256.txt. */
bool golden_matches(const struct play *p);

#endif
