/* layout_internal.h - the structs that the tables of layout_keys.c read a layout file into. Private
 * to import/. */
#ifndef IMPORT_LAYOUT_INTERNAL_H
#define IMPORT_LAYOUT_INTERNAL_H

#include <shouwang/import/layout.h>

enum layout_unit { UNIT_YUAN, UNIT_THOUSAND, UNIT_TEN_THOUSAND, UNIT_PERCENT };

struct layout_field {
    enum layout_unit unit;
};

struct layout_file {
    struct sw_str feed, event;
    int64_t header_rows;
    bool batch;
};

extern const struct sw_keys sw_layout_field_keys;

#endif
