/* phone_mask.h - masks a phone number where no reader may see it. */
#ifndef OUTPUT_PHONE_MASK_H
#define OUTPUT_PHONE_MASK_H

#include <shouwang/base/str.h>

/* Writes an 11-digit phone number as "138****8001", and any other recipient as an empty string. */
void sw_mask_phone(struct sw_str to, char out[16]);

#endif
