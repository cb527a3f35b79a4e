/* no_space.h - what the HTTP servers answer while the disk is full. Layer: web. */
#ifndef SHOUWANG_WEB_NO_SPACE_H
#define SHOUWANG_WEB_NO_SPACE_H

#include <stdbool.h>

struct sw_httpd;

/* For cadres. Text messages cannot be stored either, so it does not suggest one. */
#define SW_NO_SPACE_SAYS "县里的服务器存不进数据（多半是磁盘满了），请过一会儿再试；急事请打电话。"

/* Makes a server answer every request with 503 and the reason, for people if `for_pages`. For the
 * time before the database can be opened. */
void sw_no_space_install(struct sw_httpd *h, bool for_pages);

#endif
