/* case.c - acting on a case, and the table of what can be done. */
#include "act.h"
#include <shouwang/base/i18n.h>
#include <shouwang/base/utf8.h>
#include <shouwang/model/event.h>
#include <shouwang/rules/ruleset.h>
#include <shouwang/store/query.h>
