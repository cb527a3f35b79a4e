/* phone_mask.c - masks the receiver of a message. */
#include "api/output/phone_mask.h"
#include <shouwang/base/pseudonym.h>
#include <stdio.h>

void sw_mask_phone(struct sw_str to, char out[16])
{
    if (to.n == 11)
        snprintf(out, 16, "%.3s****%.4s", to.p, to.p + 7);
    else if (sw_is_pseudonym(to))
        snprintf(out, 16, "****%.4s", sw_pseudonym_last_digits(to).p);
    else
        out[0] = '\0';
}
