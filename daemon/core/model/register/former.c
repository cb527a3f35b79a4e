/* former.c - keeps a list of losses for each cadre, the newest first. */
#include "core/model/register/former.h"
#include <shouwang/base/mem.h>

void sw_former_add(struct sw_registry *r, uint32_t cadre, struct sw_former former)
{
    if (cadre == SW_NONE)
        return;
    former.older = r->cadre[cadre].former;
    r->former = sw_grow(r->former, &r->former_cap, r->formers + 1, sizeof(*r->former));
    r->former[r->formers] = former;
    r->cadre[cadre].former = r->formers++;
}

const struct sw_former *sw_former_find(const struct sw_registry *r, uint32_t cadre,
                                       enum sw_former_kind kind, uint32_t value)
{
    for (uint32_t i = r->cadre[cadre].former; i != SW_NONE; i = r->former[i].older) {
        if (r->former[i].kind == kind && r->former[i].value == value)
            return &r->former[i];
    }
    return NULL;
}
