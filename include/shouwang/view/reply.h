/* reply.h - text messages that a person has to read. Layer: view. */
#ifndef SHOUWANG_VIEW_REPLY_H
#define SHOUWANG_VIEW_REPLY_H

#include <shouwang/view/resource.h>

extern const struct sw_resource sw_reply_resource;

#endif
