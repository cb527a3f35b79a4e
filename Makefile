# Builds and installs Shouwang. Run `make help` for a list of targets. The demo, tests and checks are
# in tests/tests.mk, and the benchmarks in tests/measure/measure.mk.
.DEFAULT_GOAL := all
# Trying make's own rules on every header would take two thirds of a build that has nothing to do.
MAKEFLAGS += --no-builtin-rules
B ?= build
V ?= 0
export SHOUWANG_BUILD := $(abspath $(B))
ifeq ($(origin CC),default)
CC := $(shell .ci/compiler)
endif

WARN = -Wall -Wextra -Wpedantic -Wshadow -Wconversion -Wstrict-prototypes -Wmissing-prototypes \
       -Wformat=2 -Wundef -Wvla -Wcast-qual -Wswitch-enum -Wimplicit-fallthrough
ifneq ($(findstring clang,$(CC)),) # The sources use enumerators as numbers, and leave fields zero.
WARN += -Wno-enum-enum-conversion -Wno-enum-float-conversion -Wno-missing-field-initializers
endif
ifdef WERROR # set by .ci/run; off by default, since users may have untested compilers
WARN += -Werror
endif
# -g1 is enough for stack traces, and compiles a fifth faster than the -g that a debugger needs.
CFLAGS ?= -O2 -g1
HARD = $(if $(findstring _FORTIFY_SOURCE,$(CFLAGS)),,-U_FORTIFY_SOURCE -D_FORTIFY_SOURCE=2) \
       -fstack-protector-strong -fPIE -fno-plt
ALL_CFLAGS = -std=c23 -D_GNU_SOURCE -Iinclude -Idaemon -fdebug-prefix-map="$(CURDIR)"=. \
             $(library_cflags) $(WARN) $(HARD) $(CFLAGS)
ALL_LDFLAGS = -pie -Wl,-z,relro,-z,now $(LDFLAGS)

# The source folders. The pure ones form libshouwang.a and do no I/O of their own. The others form
# libedge.a, apart from the command-line tool.
pure = base core
edge = service api office interface

# The libraries, by their names in pkg-config. libev has none. $(B)/libraries reports missing ones.
PKG_CONFIG ?= pkg-config
modules_pure = yaml-0.1 yajl libcrypto expat icu-uc icu-i18n
modules_store = $(if $(SQLITE),,sqlite3) libpq $(modules_pure)
modules = libzmq libcurl libmicrohttpd libseccomp libqrencode libzip libxml-2.0 xlsxwriter \
          libsystemd $(modules_store)
libs_of = $(shell $(PKG_CONFIG) --libs $(1) 2>/dev/null)
cflags_of = $(patsubst -I%,-isystem %,$(shell $(PKG_CONFIG) --cflags $(1) 2>/dev/null))
own_sqlite := $(if $(SQLITE),$(B)/sqlite3.o)
LIBS_pure := $(call libs_of,$(modules_pure)) -lm
LIBS_store := $(own_sqlite) $(call libs_of,$(modules_store)) -lev -lm -lpthread -ldl
LIBS := $(own_sqlite) $(call libs_of,$(modules)) -lev -lm -lpthread -ldl
# Only one file gets the flags of xlsxwriter, because they may bring minizip's zip.h before libzip's.
library_cflags := $(call cflags_of,$(filter-out xlsxwriter,$(modules)))
$(B)/daemon/api/output/xlsx.o: ALL_CFLAGS += $(call cflags_of,xlsxwriter)

src = $(sort $(shell find $(addprefix daemon/,$(1)) -name '*.c'))
obj = $(patsubst %.c,$(B)/%.o,$(1))
pure_obj := $(call obj,$(call src,$(pure)))
# The sources that interpret and evaluate facts. sw_code_fingerprint (version.h) is their fingerprint.
evaluator_sources := $(sort $(shell find $(pure:%=daemon/%) include -name '*.[ch]'))
cli_obj := $(call obj,$(call src,interface/cli))
edge_obj := $(filter-out $(cli_obj),$(call obj,$(call src,$(edge))))
programs := $(B)/shouwangd $(B)/shouwang

# If the system's SQLite is too old, SQLITE=folder compiles and links that folder's sqlite3.c.
ifdef SQLITE
ALL_CFLAGS += -isystem $(SQLITE)
$(B)/sqlite3.o: $(SQLITE)/sqlite3.c
	@mkdir -p $(@D)
	$(call q,CC,$<) $(CC) -O2 -fPIE -w -c -o $@ $<
endif

ifeq ($(V),0)
q = @printf '  %-4s %s\n' $(1) $(2);
endif

# Put before a make, this sends its output to a log and shows a progress line.
logged = V=$(V) .ci/progress $(B)/build.log Building

# ccache is used where it is installed, unless CCACHE is empty. Its folder also serves a fresh clone.
CCACHE := $(shell command -v ccache)
export CCACHE_DIR ?= $(or $(XDG_CACHE_HOME),$(HOME)/.cache)/shouwang/ccache

link = $(call q,LD,$@) $(CC) $(ALL_CFLAGS) $(ALL_LDFLAGS) -o $@ $^

all: $(programs) $(B)/libshouwang.a

# The version has its own object file, so a new commit only relinks the two programs. They list it
# before libshouwang.a, so it overrides the library's copy, which exists for programs that link the
# library alone. The temporary file is named after the process, because .ci/run runs two makes at once.
VERSION := $(shell systemd/package/version)
$(B)/version.c: FORCE
	@mkdir -p $(@D)
	@printf '#include "base/version.h"\nconst char sw_version[] = "%s";\nconst char sw_code_fingerprint[] = "%.16s";\n' \
	    '$(VERSION)' "$$(cat $(evaluator_sources) | sha256sum)" >$@.$$$$ && \
	    if cmp -s $@.$$$$ $@; then rm $@.$$$$; else mv $@.$$$$ $@; fi
$(B)/version.o: $(B)/version.c | $(B)/libraries
	$(call q,CC,$<) $(CC) $(ALL_CFLAGS) -c -o $@ $<
.PHONY: FORCE

$(B)/libshouwang.a: $(pure_obj) | $(B)/version.o
	$(call q,AR,$@) rm -f $@ && ar rcs $@ $^ $|

$(B)/libedge.a: $(edge_obj)
	$(call q,AR,$@) rm -f $@ && ar rcs $@ $^

$(B)/shouwangd: $(B)/version.o $(B)/daemon/main.o $(B)/libedge.a $(B)/libshouwang.a
	$(link) $(LIBS)

$(B)/shouwang: $(B)/version.o $(cli_obj) $(B)/libedge.a $(B)/libshouwang.a
	$(link) $(LIBS)

# The objects that embed files. ccache 4.7 sees a change of those only if it runs the preprocessor.
embedding := $(call obj,$(shell grep -rl --include='*.c' '^.embed \|"files.inc"' daemon))
$(embedding): ALL_CFLAGS += --embed-dir=. --embed-dir=$(B)
$(embedding): export CCACHE_NODIRECT = 1

# The Chinese messages are compiled in, as gettext's catalogue.
$(B)/zh_CN.mo: daemon/po/zh_CN.po | $(B)/libraries
	$(call q,PO,$@) msgfmt --check-format --no-hash --endianness=little -o $@ $<
$(B)/daemon/base/text/i18n.o: $(B)/zh_CN.mo

$(B)/daemon/service/store/sqlite/sealed.inc: daemon/service/store/sqlite/sealed.awk daemon/service/store/sqlite/schema.sql
	@mkdir -p $(@D)
	$(call q,GEN,$@) awk -f $^ >$@

$(B)/daemon/service/store/keyring.o: $(B)/daemon/service/store/sqlite/sealed.inc
$(B)/daemon/service/store/keyring.o: ALL_CFLAGS += -I$(B)/daemon/service/store/sqlite

# The web pages' files are embedded in the daemon, so that none can go missing. Every phone
# page includes phone.js, so it loses its indentation and comment lines. ICONS is the folder with
# the SVG files of Bootstrap Icons. Without it the pages have no icons, until it appears.
ICONS ?= /usr/share/bootstrap-icons/svg
embed := daemon/interface/web/pages/embed.awk
strip_comments := s,^ *,,; \,^//,d; \,^/\*.*\*/$$,d; \,^/\*\*$$,,\,^\*/$$,d; /^$$/d
# The workbench's scripts keep their line numbers and their indentation, which a text may need.
blank_comments := \,^ *//,s,.*,,; \,^ */\*\*.*\*/$$,s,.*,,; \,^ */\*\*$$,,\,\*/$$,s,.*,,
page_files := $(sort $(wildcard $(addprefix daemon/interface/web/pages/files/,*.html */*.html */*.css */*.js)))
$(B)/daemon/interface/web/pages/files.inc: $(page_files) $(wildcard daemon/interface/web/pages/files/*.css) $(embed) \
                                           $(wildcard $(ICONS))
	@mkdir -p $(@D)
	@[ -z '$(ICONS)' ] || [ -d '$(ICONS)' ] || \
	    echo 'warning: the pages will have no icons, because $(ICONS) is missing (bootstrap-icons)' >&2
	$(call q,GEN,$@) for f in $(page_files); do name=$${f#*/files/}; mkdir -p $(@D)/files/$$(dirname $$name); \
	    case $$f in *.css | */phone/*.html) awk -v icons='$(ICONS)' -f $(embed) $$f ;; \
	    */phone/phone.js) sed '$(strip_comments)' $$f ;; \
	    *.js) sed '$(blank_comments)' $$f ;; *) cat $$f ;; esac >$(@D)/files/$$name || exit 1; \
	    printf '{"%s", (const unsigned char[]){\n#embed "files/%s"\n}, %s},\n' \
	        $$name $$name $$(wc -c <$(@D)/files/$$name); done >$@.new
	@mv $@.new $@

$(B)/daemon/interface/web/pages/response.o: $(B)/daemon/interface/web/pages/files.inc
$(B)/daemon/interface/web/pages/response.o: ALL_CFLAGS += -I$(B)/daemon/interface/web/pages

# The manual's reference comes from the program. With --quiet, MkDocs would not be strict.
manual := $(B)/manual/sections.js
$(manual): $(B)/shouwang rules/system/schema.yaml daemon/interface/web/pages/files/tokens.css \
           $(shell find systemd daemon/doc -type f)
	$(call q,DOC,$(@D)) PYTHONDONTWRITEBYTECODE=1 \
	    mkdocs build -f daemon/doc/manual/mkdocs/mkdocs.yml -d "$(abspath $(@D))" >$(@D).log 2>&1 || \
	    { cat $(@D).log; rm -rf $(@D); exit 1; }

$(B)/%.o: %.c | $(B)/libraries
	@mkdir -p $(@D)
	$(call q,CC,$<) $(CCACHE) $(CC) $(ALL_CFLAGS) -MMD -MP -c -o $@ $<

# Checks the compiler and the libraries first, so that what is missing is reported by package name
# rather than as a compiler error. SQLite's driver checks that library's version.
$(B)/libraries: .ci/compiler $(own_sqlite)
	@mkdir -p $(@D)
	@printf '#if __GNUC__ < 16 && __clang_major__ < 22\n#error\n#endif\n' | \
	    $(CC) -x c -E - >/dev/null 2>&1 || { .ci/packages -n; \
	    echo 'Shouwang needs GCC 16 or later, or else clang 22, but $(CC) is missing or older.'; \
	    echo 'CC=NAME names another compiler, and daemon/doc/guide/other-systems.md explains the container.'; \
	    exit 1; } >&2
	@{ $(PKG_CONFIG) --print-errors --cflags $(modules) && command -v msgfmt && \
	    $(PKG_CONFIG) --print-errors --exists 'libcurl >= 7.66 libmicrohttpd >= 0.9.71 libcrypto >= 1.1.1' && \
	    printf '#include <%s>\n' sqlext.h | $(CC) $(ALL_CFLAGS) -x c -E - && \
	    printf '#include <%s>\n' ev.h service/store/sqlite/driver.h | $(CC) $(ALL_CFLAGS) -x c -E -; \
	} >/dev/null || { .ci/packages -n; \
	    echo 'A library is missing or too old. If this system does not offer it, use a container:'; \
	    echo 'systemd/package/Containerfile builds one, and daemon/doc/guide/other-systems.md explains it.'; \
	    exit 1; } >&2
	@touch $@

# ---- targets for users ---------------------------------------------------------------------------

help:
	@echo 'make              build the daemon, the CLI and the library into $(B)/'
	@echo 'make run          run a county and print its messages; REGISTER=file has your households'
	@echo 'make demo         follow one family, then let a county work (about a minute)'
	@echo 'make test         run tests of every kind'
	@echo 'make manual       build the Chinese manual in $(B)/manual/'
	@echo 'make deb          build a Debian package in $(B)/'
	@echo 'make install      install into /usr and /etc/shouwang, keeping local edits (daemon/doc/manual/)'
	@echo 'make clean        remove $(B)/ and $(B)-*/, including the passes that check-all recorded'
	@echo 'make help-all     also list the other tests, the checks and the benchmarks'
	@echo 'The run, demo and test targets install missing packages first.'
	@echo 'B=folder builds elsewhere, CC=clang-22 with another compiler, V=1 shows commands.'

help-all:: help

run:
	@.ci/packages run
	@$(logged) $(MAKE) -s -j$$(nproc) --no-print-directory all
	@$(MAKE) -s --no-print-directory optional-manual
	@tests/demo/trial $(B)

manual:
	@.ci/packages manual
	@$(MAKE) -s -j$$(nproc) --no-print-directory $(manual)

# Builds the manual if that is possible. Everything but the workbench's help works without it.
optional-manual: all
	@$(MAKE) -s --no-print-directory $(manual) >/dev/null 2>&1 || \
	    echo "Going on without the workbench's help, which needs MkDocs 1.4 and a native build." \
	         "The reason is in $(B)/manual.log." >&2

# DESTDIR=folder stages the installation; prefix=/usr/local relocates it. Files that the county has
# edited are preserved.
export DESTDIR prefix
install: all optional-manual
	@systemd/package/install $(B)

uninstall:
	@systemd/package/uninstall

# Installs the library, its headers and shouwang.pc for use by other programs.
dev_prefix = $(or $(prefix),/usr)
install-dev: all
	install -D -m 644 -t $(DESTDIR)$(dev_prefix)/lib $(B)/libshouwang.a
	ar r $(DESTDIR)$(dev_prefix)/lib/libshouwang.a $(B)/version.o
	cd include && find shouwang -name '*.h' \
	    -exec install -D -m 644 {} $(DESTDIR)$(dev_prefix)/include/{} \;
	sed 's,@prefix@,$(dev_prefix),; s/@version@/$(VERSION)/; s/@requires@/$(modules_pure)/' \
	    systemd/package/shouwang.pc.in | \
	    install -D -m 644 /dev/stdin $(DESTDIR)$(dev_prefix)/lib/pkgconfig/shouwang.pc

deb:
	@.ci/packages deb
	@$(MAKE) -s --no-print-directory all
	@rm -rf $(B)/deb
	@$(MAKE) -s --no-print-directory install DESTDIR="$(abspath $(B))/deb" prefix=/usr
	@CC='$(CC)' systemd/package/deb $(B) $(VERSION)

clean:
	rm -rf $(B) $(B)-*

.PHONY: all help help-all run manual optional-manual install install-dev uninstall deb clean

include tests/tests.mk tests/measure/measure.mk

.SECONDARY:
-include $(shell find $(B) -type f -name '*.d' 2>/dev/null)
