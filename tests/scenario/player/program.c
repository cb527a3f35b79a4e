/* program.c - the player's own version and program fingerprint. They replace those of version.h,
 * which are constant, so that the `upgrade` line can change them. */
#include <stdio.h>

void play_next_program(void);

char sw_version[16] = "0.0.0";
char sw_code_fingerprint[17] = "0000000000000000";

void play_next_program(void)
{
    static unsigned char upgrades;

    upgrades++;
    snprintf(sw_version, sizeof(sw_version), "0.0.%u", upgrades);
    snprintf(sw_code_fingerprint, sizeof(sw_code_fingerprint), "%016x", upgrades);
}
