/* base_i18n.c - tests translation in the locale "C", as on a machine that has no other. */
#include "../lib/tap.h"
#include "base/text/i18n.h"
#include <pthread.h>

static void *note_language(void *is_chinese)
{
    *(bool *)is_chinese = sw_speaks_chinese();
    return NULL;
}

int main(void)
{
    bool is_other_thread_chinese = true;
    pthread_t thread;

    is_str(sw_str(_("a whole number")), "a whole number");
    is_int(sw_language_use(SW_LANGUAGE_CHINESE), SW_LANGUAGE_DEFAULT);
    is_str(sw_str(_("a whole number")), "整数");
    is_str_named(sw_str(_("a whole numbe")), "a whole numbe", "an unknown text stays as it is");
    is_str_named(sw_str(_("\x01")), "\x01", "so does one before the first entry");
    is_str_named(sw_str(_("\xff")), "\xff", "and one after the last");
    is_str_named(sw_str(_("")), "", "the empty text does not give the catalogue's header");

    pthread_create(&thread, NULL, note_language, &is_other_thread_chinese);
    pthread_join(thread, NULL);
    ok_named(!is_other_thread_chinese, "each thread has its own language");

    is_int(sw_language_use(SW_LANGUAGE_ENGLISH), SW_LANGUAGE_CHINESE);
    is_str(sw_str(_("a whole number")), "a whole number");
    return done_testing();
}
