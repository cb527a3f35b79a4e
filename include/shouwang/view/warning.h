/* warning.h - hazard warnings that a person has to review. Layer: view. */
#ifndef SHOUWANG_VIEW_WARNING_H
#define SHOUWANG_VIEW_WARNING_H

#include <shouwang/view/resource.h>

extern const struct sw_resource sw_warning_resource;

#endif
