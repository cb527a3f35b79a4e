/* Tests reading workbooks as tables. Each cell yields its displayed value regardless of the program
 * that wrote it, and damaged or hostile files are rejected. */
#include "../tap.h"
#include <shouwang/base/mem.h>
#include <shouwang/import/workbook.h>

/* ---- building uncompressed zip archives --------------------------------------------------- */

struct archive {
    struct sw_buf files, list;
    unsigned int n;
};

static void put_number(struct sw_buf *out, size_t v, size_t bytes)
{
    for (size_t i = 0; i < bytes; i++, v >>= 8)
        sw_buf_char(out, (char)(v & 0xff));
}

/* Returns the CRC-32 that ZIP stores for each file. */
static uint32_t crc_of(const char *text)
{
    uint32_t crc = UINT32_MAX;

    for (; *text != '\0'; text++) {
        crc ^= (unsigned char)*text;
        for (int bit = 0; bit < 8; bit++)
            crc = crc >> 1 ^ ((crc & 1) != 0 ? 0xedb88320U : 0);
    }
    return ~crc;
}

static void put_file(struct archive *a, const char *name, const char *text)
{
    size_t at = a->files.n;

    sw_buf_put(&a->files, "PK\3\4\24\0\0\0\0\0\0\0\0\0", 14);
    put_number(&a->files, crc_of(text), 4);
    put_number(&a->files, strlen(text), 4);
    put_number(&a->files, strlen(text), 4);
    put_number(&a->files, strlen(name), 4);
    sw_buf_cstr(&a->files, name);
    sw_buf_cstr(&a->files, text);
    sw_buf_put(&a->list, "PK\1\2\24\0\24\0\0\0\0\0\0\0\0\0", 16);
    put_number(&a->list, crc_of(text), 4);
    put_number(&a->list, strlen(text), 4);
    put_number(&a->list, strlen(text), 4);
    put_number(&a->list, strlen(name), 14);
    put_number(&a->list, at, 4);
    sw_buf_cstr(&a->list, name);
    a->n++;
}

static void end_archive(struct archive *a)
{
    size_t at = a->files.n;

    sw_buf_str(&a->files, sw_buf_view(&a->list));
    sw_buf_put(&a->files, "PK\5\6\0\0\0\0", 8);
    put_number(&a->files, a->n, 2);
    put_number(&a->files, a->n, 2);
    put_number(&a->files, a->list.n, 4);
    put_number(&a->files, at, 4);
    put_number(&a->files, 0, 2);
    sw_buf_free(&a->list);
}

#define RELATIONS                                                                                  \
    "<Relationships><Relationship Id='r1' Target='worksheets/s1.xml'/>"                            \
    "<Relationship Id='r2' Target='/xl/worksheets/s2.xml'/></Relationships>"
#define FORMATS                                                                                    \
    "<styleSheet><numFmts><numFmt numFmtId='170' formatCode='0!.0,\"万元\"'/>"                   \
    "<numFmt numFmtId='171' formatCode='[$-804]yyyy\"年\"m\"月\";@'/>"                           \
    "<numFmt numFmtId='172' formatCode='#,##0.00,,'/>"                                             \
    "<numFmt numFmtId='173' formatCode='#,##0.00_);[Red]\\(#,##0.00\\)'/>"                         \
    "<numFmt numFmtId='174' formatCode='0.00\"万元\"'/></numFmts>"                               \
    "<cellStyleXfs><xf numFmtId='14'/></cellStyleXfs><cellXfs><xf numFmtId='0'/>"                  \
    "<xf numFmtId='14'/><xf numFmtId='9'/><xf numFmtId='170'/><xf numFmtId='171'/>"                \
    "<xf numFmtId='172'/><xf numFmtId='173'/><xf numFmtId='174'/><xf numFmtId='31'/></cellXfs>"    \
    "</styleSheet>"
#define TEXTS                                                                                      \
    "<sst><si><t>张三</t></si><si><r><t>李</t></r><r><t xml:space='preserve'> 四</t></r>"      \
    "<rPh sb='0' eb='1'><t>li</t></rPh></si><si><t>a,b\nc &amp; \"d\"</t></si></sst>"

static void make(struct archive *a, const char *properties, const char *rows)
{
    struct sw_buf text = {0};

    *a = (struct archive){.n = 0};
    sw_buf_printf(&text,
                  "<x:workbook xmlns:x='m'>%s<x:sheets><x:sheet name='清单' sheetId='1' r:id='r1'/>"
                  "<x:sheet name='底稿' sheetId='2' state='hidden' r:id='r2'/></x:sheets>"
                  "</x:workbook>",
                  properties);
    put_file(a, "xl/workbook.xml", text.p);
    put_file(a, "xl/_rels/workbook.xml.rels", RELATIONS);
    put_file(a, "xl/styles.xml", FORMATS);
    put_file(a, "xl/sharedStrings.xml", TEXTS);
    sw_buf_clear(&text);
    sw_buf_printf(&text, "<worksheet><sheetData>%s</sheetData></worksheet>", rows);
    put_file(a, "xl/worksheets/s1.xml", text.p);
    end_archive(a);
    sw_buf_free(&text);
}

/* Writes the first sheet to `out`, or the error if it cannot be read. */
static void read(struct sw_str bytes, struct sw_buf *out)
{
    struct sw_workbook *w;
    struct sw_err err = {.text = "no error text"};

    sw_buf_clear(out);
    if (!sw_workbook_is(bytes))
        sw_buf_cstr(out, "none");
    else if (sw_workbook_open(&w, bytes, &err) != SW_OK)
        sw_buf_cstr(out, err.text);
    else {
        if (sw_workbook_sheets(w) == 0)
            sw_buf_cstr(out, "no sheet");
        else if (sw_workbook_csv(w, 0, out, &err) != SW_OK)
            sw_buf_cstr(out, err.text);
        sw_workbook_close(w);
    }
}

/* ---- cells -------------------------------------------------------------------------------- */

static void test_cells(void)
{
    static const struct {
        const char *rows, *want;
    } cases[] = {
        {"<row r='1'><c r='A1' t='s'><v>0</v></c><c r='B1' t='s'><v>1</v></c></row>",
         "张三,李 四\n"},
        {"<row r='2'><c r='C2' t='s'><v>2</v></c></row>", "\n,,\"a,b c & \"\"d\"\"\"\n"},
        {"<row><c><v>1</v></c><c><v>2.5</v></c></row><row><c><v>3</v></c></row>", "1,2.5\n3\n"},
        {"<row><c t='inlineStr'><is><t>x</t></is></c><c t='str'><f>A1</f><v>y</v></c></row>",
         "x,y\n"},
        {"<row><c t='b'><v>1</v></c><c t='b'><v>0</v></c><c t='e'><v>#N/A</v></c></row>",
         "TRUE,FALSE,#N/A\n"},
        {"<row><c s='1'><v>46082</v></c><c s='1'><v>46082.427430555559</v></c></row>",
         "2026-03-01,2026-03-01 10:15:30\n"},
        {"<row><c s='4'><v>46082</v></c><c s='8'><v>46082</v></c><c s='1'><v>17604</v></c></row>",
         "2026-03-01,2026-03-01,1948-03-12\n"},
        {"<row><c s='2'><v>0.125</v></c><c s='2'><v>0.3</v></c></row>", "12.5%,30%\n"},
        {"<row><c s='3'><v>12500</v></c><c s='5'><v>1250000</v></c></row>", "1.25万元,1.25\n"},
        {"<row><c s='6'><v>-1250.5</v></c><c s='7'><v>1.25</v></c></row>", "-1250.5,1.25万元\n"},
        {"<row><c><v>1.1000000000000001</v></c><c><v>610999101201</v></c></row>",
         "1.1,610999101201\n"},
        {"<row><c><v>6.1099919500101E+17</v></c></row>", "6.10999195001010E+17\n"},
        {"<row><c><f>A2+1</f></c></row>", "=?\n"},
        {"<row><c t='s'><v>99</v></c></row>", "?\n"},
        {"<row><c r='A1'/><c r='B1' s='99'><v>1</v></c></row>", ",1\n"},
        {"<x:row r='1'><x:c r='AA1'><x:v>1</x:v></x:c></x:row>", ",,,,,,,,,,,,,,,,,,,,,,,,,,1\n"},
    };
    struct sw_buf out = {0};

    for (size_t i = 0; i < SW_COUNTOF(cases); i++) {
        struct archive a;

        make(&a, "", cases[i].rows);
        read(sw_buf_view(&a.files), &out);
        is_str_named(sw_buf_view(&out), cases[i].want, cases[i].rows);
        sw_buf_free(&a.files);
    }
    sw_buf_free(&out);
}

static void test_since_1904(void)
{
    struct archive a;
    struct sw_buf out = {0};

    make(&a, "<x:workbookPr date1904='1'/>", "<row><c s='1'><v>44620</v></c></row>");
    read(sw_buf_view(&a.files), &out);
    is_str(sw_buf_view(&out), "2026-03-01\n");
    sw_buf_free(&a.files);
    sw_buf_free(&out);
}

/* ---- hostile files ------------------------------------------------------------------------ */

static void test_checksum(void)
{
    struct sw_buf out = {0};
    struct archive a;
    char *digits;

    make(&a, "", "<row><c><v>1234</v></c></row>");
    digits = memmem(a.files.p, a.files.n, "1234", 4);
    SW_ASSERT(digits != NULL);
    digits[0] = '9';
    read(sw_buf_view(&a.files), &out);
    ok_named(strstr(out.p, "the workbook is damaged") != NULL,
             "a changed digit fails the checksum");
    sw_buf_free(&a.files);
    sw_buf_free(&out);
}

static void test_doctype(void)
{
    struct archive a = {.n = 0};
    struct sw_buf out = {0};

    put_file(&a, "xl/workbook.xml", "<!DOCTYPE a [<!ENTITY b 'bbbb'>]><workbook>&b;</workbook>");
    put_file(&a, "xl/_rels/workbook.xml.rels", RELATIONS);
    end_archive(&a);
    read(sw_buf_view(&a.files), &out);
    is_str(sw_buf_view(&out), "the workbook is damaged: xl/workbook.xml");
    sw_buf_free(&a.files);
    sw_buf_free(&out);
}

static void test_required_files(void)
{
    static const char *const only[] = {"xl/_rels/workbook.xml.rels", "xl/workbook.xml"};

    for (size_t i = 0; i < SW_COUNTOF(only); i++) {
        struct archive a = {.n = 0};
        struct sw_buf out = {0};

        put_file(&a, only[i], "<a b='xl/workbook.xml'/>"); /* passes sw_workbook_is() */
        end_archive(&a);
        read(sw_buf_view(&a.files), &out);
        is_str(sw_buf_view(&out), "the workbook is damaged, or was not copied whole");
        sw_buf_free(&a.files);
        sw_buf_free(&out);
    }
}

/* Changed or missing bytes must never cause an out-of-bounds read. */
static void test_mutants(void)
{
    struct tap_random r = tap_seed();
    struct sw_buf out = {0};
    struct archive a;
    unsigned int bad = 0;

    make(&a, "", "<row r='1'><c r='A1' t='s'><v>0</v></c><c r='B1' s='1'><v>46082</v></c></row>");
    for (int i = 0; i < 20000; i++) {
        size_t n = tap_below(&r, 3) == 0 ? tap_below(&r, (uint32_t)a.files.n) : a.files.n;
        char *copy = sw_malloc(n + 1);

        memcpy(copy, a.files.p, n);
        for (uint32_t k = tap_below(&r, 4); k > 0 && n > 0; k--)
            copy[tap_below(&r, (uint32_t)n)] = (char)tap_below(&r, 256);
        read((struct sw_str){copy, n}, &out);
        bad += out.n == 0;
        free(copy);
    }
    is_int_named(bad, 0, "each gives a table or a reason");
    sw_buf_free(&a.files);
    sw_buf_free(&out);
}

int main(void)
{
    test_cells();
    test_since_1904();
    test_checksum();
    test_doctype();
    test_required_files();
    test_mutants();
    return done_testing();
}
