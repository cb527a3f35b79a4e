/* signature.c - derives the signature of texts from the register, unless the rules set one. */
#include "core/engine/state/signature.h"
#include "base/text/utf8.h"
#include "core/engine/state/state.h"

#define BUREAU "农业农村局"
/* Version 4.0 shipped the signature of its sample county, so installed rule folders still have it.
 */
#define SAMPLE_SIGNATURE "平川县" BUREAU

static struct sw_str county_name(const struct sw_registry *r)
{
    for (uint32_t a = 0; a < r->area_code.count; a++) {
        if (r->area[a].is == a && r->area[a].parent == SW_NONE)
            return sw_registry_text(r, r->area[r->area[a].shown].name);
    }
    return SW_STR("");
}

struct sw_str sw_sms_signature(const struct sw_engine *e, struct sw_arena *arena)
{
    const struct sw_str set = e->rules->wording.text[TEXT_SIGNATURE];
    struct sw_str county, bureau;

    if (!sw_str_is(set, SW_USUAL_SIGNATURE) && !sw_str_is(set, SAMPLE_SIGNATURE))
        return set;
    county = county_name(&e->registry);
    if (county.n == 0)
        return SW_STR(SW_USUAL_SIGNATURE);
    bureau = sw_arena_printf(arena, "%.*s" BUREAU, SW_STR_ARG(county));
    return sw_utf8_length(bureau) <= SW_SIGNATURE_MAX
               ? bureau
               : sw_arena_str(arena, sw_utf8_prefix(county, SW_SIGNATURE_MAX));
}
