/* county.h - the county's areas, households, persons and cadres. Private to tests/data/county.
 * Built once (land, people, posts) and then read-only, except for `gone` and `trouble`, which the
 * history updates. */
#ifndef COUNTY_COUNTY_H
#define COUNTY_COUNTY_H

#include "dice.h"
#include <shouwang/base/date.h>
#include <shouwang/base/mem.h>

/* Size of the county "D2": 11 towns, 87 villages. Other sizes keep its proportions. */
enum { FULL_HOUSEHOLDS = 18490, FULL_PERSONS = 44831, FULL_VILLAGES = 87, FULL_TOWNS = 11 };
/* Limited by the codes: towns run from 100 to 399, and a village's serial has three digits. */
enum { HOUSEHOLDS_MIN = 20, HOUSEHOLDS_MAX = 500000 };

enum { NAME_SIZE = 48, CODE_SIZE = 13, ID_SIZE = 32 };

#define NOBODY UINT32_MAX

struct options {
    uint64_t seed;
    sw_day start; /* the live day; the history ends on the day before */
    int32_t days; /* length of the history */
    uint32_t households;
    uint32_t outpatient; /* ordinary outpatient bills per person and year */
    const char *gateway; /* gateway of every team's group chat; "" for none */
    const char *dir;
};

struct area {
    char code[CODE_SIZE];
    char name[NAME_SIZE];
    uint32_t parent;       /* a village's town */
    uint32_t first, count; /* a village's households, or a town's villages */
    uint8_t poverty;       /* 1 … 6: relative share of poor households */
    bool dry;              /* has a water outage whose end was never reported */
    bool minority;         /* many names have a middle dot */
    uint8_t clan[3];       /* the surnames of half of its households */
};

enum hh_kind { HH_NONE, HH_OUT, HH_UNSTABLE, HH_EDGE, HH_SUDDEN, HH_KINDS };
extern const char *const hh_kind_names[HH_KINDS];

struct household {
    uint32_t village;
    uint32_t first; /* index of its first person, the head */
    uint32_t cadre; /* its cadre on the live day; NOBODY: vacant */
    sw_day monitored_since;
    int64_t income; /* 12-month income in fen; -1: unknown */
    int64_t spent;  /* medical, school and similar costs in the history, in fen */
    int16_t land;   /* tenths of a mu; -1: unknown */
    int8_t labor;   /* -1: unknown */
    uint8_t members;
    uint8_t kind; /* enum hh_kind */
    uint8_t luck; /* 1 … 10: weight for drawing misfortunes */
    bool dibao, monitored, lived;
    bool trouble; /* the history has an event that may have raised an alert */
};

enum relation { HEAD, SPOUSE, SON, DAUGHTER, FATHER, MOTHER, WIFE_OF_SON, GRANDSON, GRANDDAUGHTER };
extern const char *const relation_names[];

struct person {
    uint32_t household;
    sw_day birth;
    sw_day gone;      /* day of death, SW_DAY_NEVER: alive */
    uint8_t relation; /* enum relation */
    bool woman;
    bool jobless; /* has already lost a job; at most one loss per person */
    char name[NAME_SIZE];
};

struct cadre {
    char name[NAME_SIZE];
};

/* An assignment of a cadre to a household or, if cadre is NOBODY, of a village's team to the
 * village. */
struct post {
    uint32_t subject, cadre;
    sw_day from, until; /* SW_DAY_NEVER: open */
};

struct county {
    struct options opt;
    sw_day first; /* first day of the history */
    struct area *town, *village;
    struct household *household;
    struct person *person;
    struct cadre *cadre; /* cadre v leads the team of village v */
    struct post *post;
    uint32_t towns, villages, households, persons, cadres, posts;
    size_t cadre_cap, post_cap;
    uint32_t vacant, rotated; /* households without a cadre today; assignments that ended */
};

/* Generates the towns and villages. */
void land_build(struct county *c);
/* Generates the households and persons. Call it after land_build(). */
void people_build(struct county *c);
/* Generates the cadres and assignments. Call it after people_build(). */
void posts_build(struct county *c);
/* Frees the county's arrays. */
void county_free(struct county *c);

/* These functions write an id to `out` and return it. In order: "610999101203-0147",
 * "610999101203-0147-02", "G00017", "T101203", "13900991234". */
char *household_id(const struct county *c, uint32_t household, char out[ID_SIZE]);
char *person_id(const struct county *c, uint32_t person, char out[ID_SIZE]);
char *cadre_id(uint32_t cadre, char out[ID_SIZE]);
char *team_id(const struct county *c, uint32_t village, char out[ID_SIZE]);
char *cadre_phone(const struct county *c, uint32_t cadre, char out[ID_SIZE]);

/* Checks whether a household was lifted out of poverty or is on a monitoring list. */
bool is_poor(const struct household *h);
/* Returns a person's age in completed years, negative before birth. */
int32_t age_on(const struct person *p, sw_day day);

/* The functions below draw random names. `surname` is an index below SURNAMES. */
enum { SURNAMES = 100 };
uint32_t names_surname(struct dice *d);
void names_person(struct dice *d, uint32_t surname, bool woman, int32_t born, char out[NAME_SIZE]);
void names_minority(struct dice *d, bool woman, char out[NAME_SIZE]);
void names_place(uint32_t number, const char *ending, char out[NAME_SIZE]);

#endif
