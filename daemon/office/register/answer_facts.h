/* answer_facts.h - the facts that go with an answer to a case: the assets that are checked before a
 * household enters monitoring, and its satisfaction at a recheck. Layer: view. */
#ifndef VIEW_ANSWER_FACTS_H
#define VIEW_ANSWER_FACTS_H

/* The fact of a household that a recheck asks for. */
#define SW_SATISFACTION "satisfaction"
/* The state of the workflow in which the assets are checked. */
#define SW_ASSET_CHECK_STATE "checking"
/* The words that introduce the results in the text of that step. */
#define SW_ASSET_RESULTS "比对结果："

struct sw_asset {
    const char *name; /* of a household's fact */
    const char *label;
};

enum { SW_ASSETS = 4 };
extern const struct sw_asset sw_assets[SW_ASSETS];

#endif
