/* handover_file.h - reads the file with which another county hands over a family. */
#ifndef IMPORT_HANDOVER_FILE_H
#define IMPORT_HANDOVER_FILE_H

#include <shouwang/import/parser.h>

/* Emits the packets of a hand-over file. Returns false, and emits nothing, for any other file. */
bool sw_read_handover(const struct sw_reading *reading);

#endif
