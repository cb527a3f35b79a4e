/* def.h - time types, small macros and compiler attributes that every file may use.
 * Layer: base. */
#ifndef SHOUWANG_BASE_DEF_H
#define SHOUWANG_BASE_DEF_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

/* microseconds since 1970-01-01T00:00:00Z, or a duration in microseconds */
typedef int64_t sw_time;
typedef int32_t sw_day; /* days since 1970-01-01 in the county's time zone */

#define SW_SECOND     INT64_C(1000000)
#define SW_DAY_NEVER  INT32_MAX /* means "no date"; compares later than every real day */
#define SW_TIME_NEVER INT64_MAX

#define SW_COUNTOF(a) (sizeof(a) / sizeof((a)[0]))
/* Returns a pointer to the struct of `type` that contains `member`, given a pointer to the
 * member. */
#define SW_CONTAINER(ptr, type, member) ((type *)(void *)((char *)(ptr)-offsetof(type, member)))

#if defined(__GNUC__)
#define SW_MUST_USE          __attribute__((warn_unused_result))
#define SW_PRINTF(fmt, args) __attribute__((format(printf, fmt, args)))
#define SW_NORETURN          __attribute__((noreturn))
#else
#define SW_MUST_USE
#define SW_PRINTF(fmt, args)
#define SW_NORETURN
#endif

/* Returns the end of an array of `n` elements. An empty array may be NULL, and C11 does not allow
 * adding even 0 to that. Evaluates its arguments twice. */
#define SW_ARRAY_END(array, n) ((n) == 0 ? (array) : (array) + (n))

#endif
