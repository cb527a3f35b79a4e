/* source.h - the reporting departments, with their delays and formats. Private to
 * tests/data/county. */
#ifndef COUNTY_SOURCE_H
#define COUNTY_SOURCE_H

#include "event.h"

enum source {
    YIBAO,     /* 医保局, medical insurance */
    RENSHE,    /* 人社局, work */
    RUHU,      /* 入户核实, notes of home visits */
    JIAOYU,    /* 教育局, schools */
    ZHUJIAN,   /* 住建局, housing */
    SHUILI,    /* 水利局, water */
    QIXIANG,   /* 气象局, weather */
    YINGJI,    /* 应急局, emergencies */
    GONGAN,    /* 公安局, police */
    NONGYE,    /* 农业农村局, farming */
    YINHANG,   /* 银行, bank */
    MINZHENG,  /* 民政局, civil affairs */
    HOTLINE,   /* the 12317 hotline */
    XIANGZHEN, /* 乡镇; each town is a separate source */
    XIANGCUN,  /* maintains the register */
    SOURCES
};

enum habit {
    AT_ONCE,     /* within the hour */
    WITHIN_DAYS, /* half within two days, some after weeks */
    WEEKLY,      /* a list on Friday afternoon */
    TEN_DAYS,    /* a list in the night before the 1st, 11th and 21st */
    MONTHLY      /* a list on the 5th */
};

struct source_habit {
    const char *path;   /* the `source` attribute after /610999/ */
    const char *prefix; /* prefix of its event ids */
    enum habit habit;
    uint16_t late; /* per thousand lines that are one to five months late */
    bool utc, text_amounts, content_type;
};

extern const struct source_habit sources[SOURCES];

/* Returns the department that reports events of this type. */
enum source event_source(enum type t);
/* Returns the time at which a source records an event that happened at `at`. Both are local
 * seconds. */
int64_t source_knows(struct dice *d, enum source s, int64_t at);

#endif
