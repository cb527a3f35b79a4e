/* import_id.h - computes sw_import_id() for a file that is too large to hold in memory.
 * Layer: model. */
#ifndef MODEL_IMPORT_ID_H
#define MODEL_IMPORT_ID_H

#include <shouwang/model/registry.h>

enum { SW_IMPORT_BLOCK = 1 << 20 };

/* Updates `id`, which is empty at first, with the next block of a file. Each block must have
 * SW_IMPORT_BLOCK bytes, except the last, which is shorter and may be empty. */
void sw_import_id_add(struct sw_str block, char id[SW_MATCH_SIZE]);

#endif
