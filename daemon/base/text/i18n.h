/* i18n.h - translates messages into Chinese or leaves them in English, whichever locales the
 * machine has.
 * Layer: base. The message ids are the English texts, and the translations are in daemon/po. */
#ifndef BASE_I18N_H
#define BASE_I18N_H

#include <stdbool.h>

#define _(text) sw_translate(text)
/* marks a string for gettext's extraction without translating it; call _() on it where it is
 * used */
#define N_(text) (text)

enum sw_language { SW_LANGUAGE_DEFAULT, SW_LANGUAGE_ENGLISH, SW_LANGUAGE_CHINESE };

/* Takes the default language from LANGUAGE, LC_ALL, LC_MESSAGES or LANG; until then it is English.
 * Also makes fnmatch() and regexec() read UTF-8. Call it once, before starting any thread. */
void sw_i18n_init(void);
/* Switches the language of the calling thread, and returns the previous one. */
enum sw_language sw_language_use(enum sw_language language);
/* Returns whether the calling thread's current language is Chinese. */
bool sw_speaks_chinese(void);
/* Returns the message in the current language: a static translation, or else `english` itself,
 * which may be NULL. */
const char *sw_translate(const char *english) __attribute__((format_arg(1)));

#endif
