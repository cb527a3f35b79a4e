/* main.c - simulates one year: `live BUILD COUNTY-FOLDER RULES SEED`, with absolute paths. Further
 * options come from the environment; see README.md. */
#include "live.h"
#include <stdio.h>
#include <stdlib.h>

static double number(const char *name, double usual)
{
    const char *text = getenv(name);

    return text == NULL || text[0] == '\0' ? usual : strtod(text, NULL);
}

int main(int argc, char **argv)
{
    static struct county county;
    static struct simulation l = {.county = &county};

    if (argc != 5) {
        fprintf(stderr, "usage: %s BUILD COUNTY-FOLDER RULES SEED\n", argv[0]);
        return 2;
    }
    l.build = argv[1];
    l.rules = argv[3];
    l.live = GEN_FIRST;
    l.end = GEN_END;
    l.works_list = number("LIST", 1) != 0;
    l.seed = strtoull(argv[4], NULL, 10);
    l.manners = (struct manners){
        .sees = number("SEES", 0.68),
        .calm = number("CALM", 0.89),
        .shared = number("SHARED", 0.6),
        .hides = number("HIDES", 0.1),
        .calls = number("CALLS", 0),
        .silent = number("SILENT", 0.15),
        .edge = number("EDGE", 1),
        .unsure = number("UNSURE", 0.05),
        .early = number("EARLY", 1),
        .informants = (uint32_t)number("INFORMANTS", 3),
    };
    county_read(&county, argv[2]);
    simulation_run(&l);
    check_print(&l);
    service_stop();
    county_free(&county);
    return 0;
}
