/* i18n.c - sets up gettext, so that messages appear in English or Chinese as the environment (LANG)
 * or a client requests. */
#include <locale.h>
#include <shouwang/base/file.h>
#include <shouwang/base/i18n.h>
#include <shouwang/base/log.h>
#include <stdlib.h>
#include <unistd.h>

/* Returns the locale that the environment requests for messages: the first non-empty one of LC_ALL,
 * LC_MESSAGES and LANG. Returns "" if none is set. */
static const char *language_asked_for(void)
{
    static const char *const names[] = {"LC_ALL", "LC_MESSAGES", "LANG"};

    for (size_t i = 0; i < SW_COUNTOF(names); i++) {
        const char *value = getenv(names[i]);

        if (value != NULL && *value != '\0')
            return value;
    }
    return "";
}

/* Switches to the first installed locale from a list of common ones, and returns false if none is
 * installed. gettext does not translate in the locale "C", and a small system often has no Chinese
 * locale. Any other locale is enough, because the messages are always written in UTF-8. */
static bool use_any_locale(void)
{
    static const char *const names[] = {"C.UTF-8",       "en_US.UTF-8", "zh_CN.UTF-8",
                                        "zh_CN.GB18030", "zh_CN",       "en_US"};

    for (size_t i = 0; i < SW_COUNTOF(names); i++) {
        if (setlocale(LC_ALL, names[i]) != NULL)
            return true;
    }
    return false;
}

/* Sets the locale from the environment. If that locale is not installed, or only LANGUAGE is set,
 * switches to any installed locale and lets the variable LANGUAGE select the translation. An empty
 * LANGUAGE is then set to the requested locale. */
static void use_language_of_environment(void)
{
    const char *asked = language_asked_for();
    const char *language = getenv("LANGUAGE");
    bool is_named = language != NULL && *language != '\0';

    if (setlocale(LC_ALL, "") != NULL && (*asked != '\0' || !is_named))
        return;
    if (!use_any_locale())
        sw_log_text(SW_LOG_WARN,
                    SW_STR("no locale but \"C\" is installed, so texts are in English; "
                           "要显示中文，请安装 C.UTF-8 或 zh_CN.UTF-8 语言环境"));
    else if (!is_named && *asked != '\0')
        setenv("LANGUAGE", asked, 1);
}

/* Points gettext to the folder of the Chinese message catalogue. Tries locale/ (a build folder) and
 * ../share/locale (an installation), both relative to the running program, and otherwise uses
 * /usr/share/locale. It tests for the catalogue file itself, because unrelated folders may have
 * these names. */
static void bind_texts(void)
{
    static const char *const places[] = {"locale", "../share/locale"};
    char self[4096];
    ssize_t n = readlink("/proc/self/exe", self, sizeof(self) - 1);
    struct sw_buf path = {0};
    bool found = false;

    self[n > 0 ? n : 0] = '\0';
    for (size_t i = 0; n > 0 && !found && i < SW_COUNTOF(places); i++) {
        size_t dir;

        sw_buf_clear(&path);
        sw_file_resolve(self, sw_str(places[i]), &path);
        dir = path.n;
        sw_buf_cstr(&path, "/zh_CN/LC_MESSAGES/" SW_TEXT_DOMAIN ".mo");
        found = access(path.p, R_OK) == 0;
        path.p[dir] = '\0';
    }
    bindtextdomain(SW_TEXT_DOMAIN, found ? path.p : "/usr/share/locale");
    bind_textdomain_codeset(SW_TEXT_DOMAIN, "UTF-8");
    sw_buf_free(&path);
}

void sw_i18n_init(void)
{
    use_language_of_environment();
    setlocale(LC_NUMERIC, "C");
    bind_texts();
}

bool sw_speaks_chinese(void)
{
    return strcmp(_("English"), "中文") == 0;
}

/* the locale for each enum sw_language; all zero until sw_language_enable() is called */
static locale_t locales[SW_LANGUAGE_CHINESE + 1];

/* Creates the locales between which sw_language_use() switches. The variable LANGUAGE stays set to
 * Chinese for the whole process. English is then selected by giving a thread the message locale
 * "C", in which gettext ignores LANGUAGE. */
void sw_language_enable(void)
{
    bool is_chinese = sw_speaks_chinese();

    if (!is_chinese && use_any_locale())
        setenv("LANGUAGE", "zh_CN", 1);
    setlocale(LC_NUMERIC, "C");
    locales[SW_LANGUAGE_DEFAULT] = LC_GLOBAL_LOCALE;
    locales[SW_LANGUAGE_CHINESE] = duplocale(LC_GLOBAL_LOCALE);
    locales[SW_LANGUAGE_ENGLISH] = newlocale(LC_MESSAGES_MASK, "C", duplocale(LC_GLOBAL_LOCALE));
    if (!is_chinese)
        setlocale(LC_MESSAGES, "C");
}

enum sw_language sw_language_use(enum sw_language language)
{
    static enum sw_language current;
    enum sw_language previous = current;

    current = language;
    /* Before sw_language_enable() is called, the locale is zero and uselocale() changes nothing. */
    uselocale(locales[language]);
    return previous;
}
