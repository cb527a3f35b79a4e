/* i18n.h - translates messages into Chinese or leaves them in English, as LANG asks.
 * Layer: base. The message ids are the English texts, and the translations are in daemon/po. */
#ifndef SHOUWANG_BASE_I18N_H
#define SHOUWANG_BASE_I18N_H

#include <libintl.h>
#include <stdbool.h>

#define SW_TEXT_DOMAIN "shouwang"
#define _(text)        dgettext(SW_TEXT_DOMAIN, (text))
/* marks a string for gettext's extraction without translating it; call _() on it where it is
 * used */
#define N_(text) (text)

/* Sets the locale from the environment and finds the translations: beside the program in a build
 * folder, under its installation prefix, or in the system's folder. Call it once at start. Numbers
 * stay in the C locale. The language is honoured even if the system lacks that locale. */
void sw_i18n_init(void);
/* Returns whether messages are currently in Chinese, for tables that hold both languages. */
bool sw_speaks_chinese(void);

enum sw_language { SW_LANGUAGE_DEFAULT, SW_LANGUAGE_ENGLISH, SW_LANGUAGE_CHINESE };

/* Makes sw_language_use() effective, for a server whose clients choose their language. Call it
 * after sw_i18n_init() and before starting any thread. */
void sw_language_enable(void);
/* Switches the language of the calling thread and returns the previous one. Only one thread of the
 * process may call it. */
enum sw_language sw_language_use(enum sw_language language);

#endif
