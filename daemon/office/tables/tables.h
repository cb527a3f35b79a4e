/* tables.h - reads spreadsheets. A file passes the three folders below, and other subjects include
 * only this header.
 *
 *     bytes ─► grid/ ─► cells ─► layout/ ─► columns ─► rows/ ─► events, or refused rows
 *
 * parser.h runs all that in a process without privileges. refused.h reads the refused rows again.
 * messages/ reads departments' own JSON messages by the same layouts.
 */
#ifndef OFFICE_TABLES_H
#define OFFICE_TABLES_H

#include "office/tables/layout/layout.h"
#include "office/tables/layout/matching.h"
#include "office/tables/messages/feed_messages.h"
#include "office/tables/parser.h"
#include "office/tables/refused.h"
#include "office/tables/rows/table.h"

#endif
