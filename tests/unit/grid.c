/* Tests reading files as grids. Each cell yields its stored value, whatever program wrote it, and
 * damaged or hostile files are refused with advice. */
#include "office/tables/grid/grid.h"
#include "../lib/tap.h"
#include "base/os/file.h"
#include "compound_fixture.h"
#include "zip_fixture.h"
#include <shouwang/base/mem.h>

#define DAMAGED   "the file is damaged"
#define TOO_LARGE "the file's contents are too large"
#define LOCKED    "the file has a password"

static struct sw_buf out;

/* Appends a cell: a text as it is, #number, @date or !error, after ^ or < if it is merged. */
static void put_cell(const struct sw_grid_cell *c)
{
    static const char *const marks[] = {"", "", "#", "@", "!"};

    sw_buf_printf(&out, "%s%s%s%.*s%s%s", c->is_merged_down ? "^" : "",
                  c->is_merged_right ? "<" : "", marks[c->kind], SW_STR_ARG(c->text),
                  c->unit == NULL ? "" : c->unit, c->is_percent ? "(%)" : "");
    if (c->scale > 0)
        sw_buf_printf(&out, "(scale %d)", c->scale);
}

/* Appends the remaining rows, each as "line:cell|cell;". */
static void put_rows(struct sw_grid *g)
{
    for (const struct sw_grid_row *row; (row = sw_grid_next(g)) != NULL; sw_buf_char(&out, ';')) {
        sw_buf_printf(&out, "%u%s%s%s", row->line, row->is_hidden ? " hidden" : "",
                      row->is_struck ? " struck" : "", row->fault != NULL ? " fault" : "");
        for (size_t i = 0; i < row->n && out.n < 1000; i++) {
            sw_buf_char(&out, i == 0 ? ':' : '|');
            put_cell(sw_grid_at(row, i));
        }
    }
}

/* Returns the rows of all sheets, each later sheet after "[name]", or else the error. */
static struct sw_str dump(struct sw_str bytes)
{
    struct sw_err err;
    struct sw_grid *g;
    enum sw_code rc = sw_grid_open(&g, bytes, SW_CHARSET_NONE, &err);

    sw_buf_clear(&out);
    for (size_t i = 0; rc == SW_OK && i < sw_grid_facts(g)->n_sheets; i++) {
        const struct sw_grid_sheet *sheet = &sw_grid_facts(g)->sheets[i];

        if (i > 0)
            sw_buf_printf(&out, "[%.*s%s]", SW_STR_ARG(sheet->name),
                          sheet->is_hidden ? " hidden" : "");
        if (sw_grid_start(g, i, &err) == SW_OK)
            put_rows(g);
        rc = sw_grid_status(g, &err);
    }
    sw_grid_close(g);
    if (rc != SW_OK) {
        sw_buf_clear(&out);
        sw_buf_cstr(&out, err.text);
    }
    return sw_buf_view(&out);
}

/* Checks the rows of a file or, if `want` starts with a letter, the start of its error. */
static void check(struct sw_str bytes, const char *want, const char *name)
{
    struct sw_str got = dump(bytes);

    is_str_named(want[0] >= 'a' ? sw_str_sub(got, 0, strlen(want)) : got, want, name);
}

static void check_archive(struct archive *a, const char *want, const char *name)
{
    check(sw_buf_view(&a->files), want, name);
    sw_buf_free(&a->files);
}

/* ---- .xlsx -------------------------------------------------------------------------------- */

static void make(struct archive *a, const char *rows, const char *format)
{
    struct sw_buf sheet = {0};
    struct sw_buf styles = {0};

    sw_buf_printf(&sheet, "<worksheet>%s</worksheet>", rows);
    sw_buf_printf(&styles,
                  "<styleSheet><numFmts><numFmt numFmtId='170' formatCode='%s'/></numFmts>"
                  "<fonts><font/><font><strike/></font><font><strike val='0'/></font></fonts>"
                  "<cellStyleXfs><xf numFmtId='14'/></cellStyleXfs><cellXfs><xf/>"
                  "<xf numFmtId='170'/><xf numFmtId='31'/><xf numFmtId='9' fontId='2'/>"
                  "<xf fontId='1'/></cellXfs><dxfs><dxf><font><strike/></font></dxf></dxfs>"
                  "</styleSheet>",
                  format);
    make_workbook(a, sw_buf_view(&sheet),
                  SW_STR("<sst><si><t>张三</t></si><si><r><t>李</t></r><r><t> 四</t></r>"
                         "<rPh><t>li</t></rPh></si><si/><si><t>a_x000D_b</t></si></sst>"),
                  sw_buf_view(&styles));
    sw_buf_free(&sheet);
    sw_buf_free(&styles);
}

static const char *const sheets[][2] = {
    {"<row r='2'><c t='s'><v>0</v></c><c r='C2' t='s'><v>1</v></c></row>", "2:张三||李 四;"},
    {"<row><c t='s'/><c t='s'><v/></c><c t='s'><v>2</v></c><c><v>1</v></c><c s='1'/></row>",
     "1:|||#1;"},
    {"<row><c t='s'><v>2</v></c></row><row/><row hidden='1'><c><v>3.0</v></c></row>",
     "3 hidden:#3;"},
    {"<row><c s='4' t='s'><v>0</v></c></row><row><c s='4'/></row><row><c><v>1</v></c></row>",
     "1 struck:张三;3:#1;"},
    {"<row><c t='s'><v>3</v></c><c t='str'><v>_x005F_x000D__xD842__xDFB7__x12</v></c></row>",
     "1:a\rb|_x000D_𠮷_x12;"},
    {"<row><c t='inlineStr'><v>300</v><is><t>3</t><t>00</t></is></c></row>", "1:300;"},
    {"<row><c t='str'><f>A</f><v/></c><c><f>A</f><v/></c><c><f>A</f><v>2</v></c></row>",
     "1:|!=?|#2;"},
    {"<row><c t='b'><v>1</v></c><c t='e'><v>#N/A</v></c><c t='s'><v>9</v></c></row>",
     "1:TRUE|!#N/A|!#REF!;"},
    {"<row><c s='2'><v>46082</v></c><c s='2'><v>46082.427430555559</v></c></row>",
     "1:@2026-03-01|@2026-03-01 10:15:30;"},
    {"<row><c s='2'><v>20260301</v></c><c t='d'><v>2026-03-01T00:00:00</v></c></row>",
     "1:#20260301|@2026-03-01;"},
    {"<row><c t='d'><v>2026-03-01上午八点半</v></c><c t='d'><v>2026-03-01T25:61:00</v></c></row>",
     "1:2026-03-01上午八点半|2026-03-01T25:61:00;"},
    {"<row><c t='d'><v>2026-03-01T20:00:00-05:00</v></c><c t='d'><v>2026-03-01 </v></c></row>",
     "1:2026-03-01T20:00:00-05:00|@2026-03-01;"},
    {"<row><c s='3'><v>0.125</v></c><c s='99'><v>1.1000000000000001</v></c></row>",
     "1:#0.125(%)|#1.1;"},
    {"<row><c><v>610999195001010014</v></c><c><v>6.10999101201E11</v></c></row>",
     "1:#6.10999195001010E+17|#610999101201;"},
    {"<x:row r='1'><x:c r='C1'><x:v>1</x:v></x:c><x:c r='A1'><x:v>2</x:v></x:c></x:row>",
     "1:#2||#1;"},
    {"<row><c><v>1</v></c></row><row><c><v>9</v></c><c r='C2'><v>2</v></c></row>"
     "<row><c r='C3'><v>3</v></c></row>"
     "<mergeCells count='2'><mergeCell ref='C2:C3'/><x:mergeCell ref=\"A1:B2\"/></mergeCells>",
     "1:#1|<#1;2:^#1|^<#1|#2;3:||^#2;"},
    {"<row><c t='str'><v>mergeCell ref='A1:B1'</v></c></row>", "1:mergeCell ref='A1:B1';"},
    {"<row><c r='ZZZZ1'><v>1</v></c></row>", TOO_LARGE},
    {"<row><c><v>1</v></c></row><row>", DAMAGED},
};

static void test_cells(void)
{
    for (size_t i = 0; i < SW_COUNTOF(sheets); i++) {
        struct archive a;

        make(&a, sheets[i][0], "0");
        check_archive(&a, sheets[i][1], sheets[i][0]);
    }
}

static void test_formats(void)
{
    static const char *const cases[][2] = {
        {"0!.0,\"万元\"", "1:#12500元;"},   {"0\\.0000\\万", "1:#12500元;"},
        {"0.00\"万元\"", "1:#12500万元;"},  {"General\"万\"\"元\"", "1:#12500万元;"},
        {"0.00\"美元\"", "1:#12500;"},      {"0,\"K\"", "1:#12500(scale 3);"},
        {"0\".\"0,", "1:#12500(scale 4);"}, {"[Red]#,##0_);\\(0\\)", "1:#12500;"},
        {"0\" RMB\";[Red]0", "1:#12500;"},  {"[$-804]yyyy\"年\"m\"月\";@", "1:@1934-03-22;"},
    };

    for (size_t i = 0; i < SW_COUNTOF(cases); i++) {
        struct archive a;

        make(&a, "<row><c s='1'><v>12500</v></c></row>", cases[i][0]);
        check_archive(&a, cases[i][1], cases[i][0]);
    }
}

static void test_odd_paths(void)
{
    struct archive a = {.n = 0};

    put_file(&a, "_rels\\.rels",
             SW_STR("<R><Relationship Type='x/officeDocument' Target='./Book/Main.xml'/></R>"));
    put_file(&a, "/book/main.xml",
             SW_STR("<w><workbookPr date1904='true'/><sheet r:id='a'/>"
                    "<sheet name='底稿' state='veryHidden' r:id='b'/></w>"));
    put_file(&a, "book\\_rels\\main.xml.rels",
             SW_STR("<R><Relationship Id='a' Target='..\\One.xml'/>"
                    "<Relationship Id='b' Target='book/two.xml'/>"
                    "<Relationship Type='x/styles' Target='/s.xml'/></R>"));
    put_file(&a, "s.xml", SW_STR("<cellXfs><xf numFmtId='14'/></cellXfs>"));
    put_file(&a, "one.xml", SW_STR("<row><c><v>44620</v></c></row>"));
    put_file(&a, "book//two.xml", SW_STR("<row><c t='str'><v>x</v></c></row>"));
    end_archive(&a);
    check_archive(&a, "1:@2026-03-01;[底稿 hidden]1:x;", "odd paths, 1904, a hidden sheet");
}

/* Sheets are unpacked in pieces of 64 KiB, and a tag may span two of them. */
static void test_merge_between_pieces(void)
{
    struct sw_buf rows = {0};
    int missed = 0;

    for (int blanks = 65460; blanks < 65500; blanks++) {
        struct archive a;

        sw_buf_clear(&rows);
        sw_buf_printf(&rows, "<row><c><v>1</v></c></row>%*s<mergeCell ref='A1:B1'/>", blanks, "");
        make(&a, rows.p, "0");
        missed += !sw_str_is(dump(sw_buf_view(&a.files)), "1:#1|<#1;");
        sw_buf_free(&a.files);
    }
    is_int(missed, 0);
    sw_buf_free(&rows);
}

static void test_restart(void)
{
    struct sw_grid *g;
    struct archive a;

    make(&a,
         "<row><c><v>1</v></c><c><v>2</v></c><c><v>3</v></c></row><row><c><v>4</v></c></row>"
         "<row><c r='B3'><v>5</v></c></row><mergeCell ref='B3:C3'/>",
         "0");
    SW_ASSERT(sw_grid_open(&g, sw_buf_view(&a.files), SW_CHARSET_NONE, NULL) == SW_OK);
    sw_buf_clear(&out);
    is_int(sw_grid_start(g, 0, NULL), SW_OK);
    put_rows(g);
    is_str(sw_buf_view(&out), "1:#1|#2|#3;2:#4;3:|#5|<#5;");
    sw_buf_clear(&out);
    is_int(sw_grid_start(g, 0, NULL), SW_OK);
    put_rows(g);
    is_str(sw_buf_view(&out), "1:#1|#2|#3;2:#4;3:|#5|<#5;");
    sw_grid_close(g);
    sw_buf_free(&a.files);
}

static void test_damage(void)
{
    struct archive a;

    make(&a, "<row><c><v>1234</v></c></row>", "0");
    *(char *)memmem(a.files.p, a.files.n, "1234", 4) = '9';
    check_archive(&a, DAMAGED, "a changed digit fails the checksum");
    make(&a, "<row><c><v>1234</v></c></row>", "0");
    a.files.n -= 30;
    check_archive(&a, DAMAGED, "an archive that was cut off");
    make_workbook(&a, SW_STR("<!DOCTYPE a [<!ENTITY b 'b'>]><a>&b;</a>"), SW_STR(""), SW_STR(""));
    check_archive(&a, DAMAGED, "a DOCTYPE");
}

/* Builds a workbook in which each of `rows` rows refers to the same text of 100 kB. */
static void make_repetitive(struct archive *a, int rows)
{
    struct sw_buf sheet = {0};
    struct sw_buf texts = {0};

    sw_buf_printf(&texts, "<si><t>%0100000d</t></si>", 0);
    sw_buf_cstr(&sheet, "<worksheet>");
    for (int i = 0; i < rows; i++)
        sw_buf_cstr(&sheet, "<row><c t='s'><v>0</v></c></row>");
    sw_buf_cstr(&sheet, "</worksheet>");
    make_workbook(a, sw_buf_view(&sheet), sw_buf_view(&texts), SW_STR(""));
    sw_buf_free(&sheet);
    sw_buf_free(&texts);
}

static void test_budget(void)
{
    struct archive a;
    struct sw_grid *g;
    int rows = 0;

    make_repetitive(&a, 2000);
    check_archive(&a, TOO_LARGE, "one text in many cells");
    make_repetitive(&a, 500);
    SW_ASSERT(sw_grid_open(&g, sw_buf_view(&a.files), SW_CHARSET_NONE, NULL) == SW_OK);
    for (int i = 0; i < 4 && sw_grid_start(g, 0, NULL) == SW_OK; i++) {
        while (sw_grid_next(g) != NULL)
            rows++;
    }
    is_int_named(rows, 2000, "reading a sheet again is not charged twice");
    sw_grid_close(g);
    sw_buf_free(&a.files);
}

/* ---- .xls --------------------------------------------------------------------------------- */

enum { SST = 0xfc, CONTINUE = 0x3c };

static void put_record(struct sw_buf *to, uint32_t type, struct sw_str data)
{
    put_little_endian(to, type | (uint32_t)data.n << 16);
    sw_buf_str(to, data);
}

/* Checks a workbook whose first row refers to the shared texts 0 to 2. The table of these texts is
 * `first`, and continues in the records `second` and `third`. */
static void check_shared(struct sw_str first, struct sw_str second, struct sw_str third,
                         const char *want, const char *name)
{
    const struct sw_str begin = SW_STR("\0\6\5\0");
    struct sw_buf stream = {0};
    struct sw_buf file = {0};

    put_record(&stream, 0x809, begin);
    put_record(&stream, 0x85, SW_STR("\0\1\0\0\0\0\1\0S")); /* a sheet at offset 256 */
    put_record(&stream, SST, first);
    put_record(&stream, CONTINUE, second);
    put_record(&stream, CONTINUE, third);
    put_record(&stream, 0x0a, SW_STR(""));
    sw_buf_printf(&stream, "%*s", 256 - (int)stream.n, "");
    put_record(&stream, 0x809, begin);
    for (char i = 0; i < 3; i++)
        put_record(&stream, 0xfd, (struct sw_str){(char[10]){[2] = i, [6] = i}, 10});
    put_record(&stream, 0x0a, SW_STR(""));
    make_compound_file(&file, sw_buf_view(&stream));
    check(sw_buf_view(&file), want, name);
    sw_buf_free(&stream);
    sw_buf_free(&file);
}

#define THREE "\3\0\0\0\3\0\0\0" /* the counts at the start of a table of three texts */
#define CHECK_SHARED(first, second, third, want, name)                                             \
    check_shared(SW_STR(first), SW_STR(second), SW_STR(third), want, name)

static void test_shared_texts(void)
{
    CHECK_SHARED(THREE "\1\0\0x", "\0\0\0", "\1\0\1\x20\x5f", "1:x||张;",
                 "a record may end between two texts");
    CHECK_SHARED(THREE "\4\0\0x", "\1\x20\x5f", "\0y\xe9\1\0\0z", "1:x张yé|z|!#REF!;",
                 "or inside one, which may then change its width; a missing text is an error");
    CHECK_SHARED(THREE "\2\0\1", "\1\x42\xd8", "\1\xb7\xdf\0\0\0\1\0\0z", "1:𠮷||z;",
                 "or before the first character, or inside a surrogate pair");
    CHECK_SHARED(THREE "\1\0\14\1\0\3\0\0\0xRR", "RRPP", "P\1\0\0y\1\0\0z", "1:x|y|z;",
                 "fonts and phonetics are skipped, also across records");
    CHECK_SHARED(THREE "\11\0\0x", "\0y", "", DAMAGED, "a text that is cut off");
    CHECK_SHARED("\0\0\0\0\377\377\377\377\1\0\4\377\377\377\377x", "", "", "1:x|!#REF!|!#REF!;",
                 "huge counts cost nothing");
}

/* The styles 0 and 1 have the fonts 3 and 5. Only the last font is struck through, and it has the
 * number 5 because none has the number 4. */
static void test_xls_fonts(void)
{
    const struct sw_str begin = SW_STR("\0\6\5\0");
    struct sw_buf stream = {};
    struct sw_buf file = {};

    put_record(&stream, 0x809, begin);
    put_record(&stream, 0x85, SW_STR("\0\1\0\0\0\0\1\0S"));
    for (int i = 0; i < 5; i++)
        put_record(&stream, 0x31, (struct sw_str){(char[4]){[2] = i == 4 ? 8 : 2}, 4});
    put_record(&stream, 0xe0, SW_STR("\3\0\0\0"));
    put_record(&stream, 0xe0, SW_STR("\5\0\0\0"));
    put_record(&stream, 0x0a, SW_STR(""));
    sw_buf_printf(&stream, "%*s", 256 - (int)stream.n, "");
    put_record(&stream, 0x809, begin);
    put_record(&stream, 0x204, SW_STR("\0\0\0\0\1\0\1\0\0a"));
    put_record(&stream, 0x204, SW_STR("\1\0\0\0\0\0\1\0\0b"));
    put_record(&stream, 0xbd, SW_STR("\2\0\0\0\0\0\6\0\0\0\1\0\12\0\0\0\1\0"));
    put_record(&stream, 0x0a, SW_STR(""));
    make_compound_file(&file, sw_buf_view(&stream));
    check(sw_buf_view(&file), "1 struck:a;2:b;3 struck:#1|#2;", "a font that is struck through");
    sw_buf_free(&stream);
    sw_buf_free(&file);
}

/* ---- text files, and files that are no tables --------------------------------------------- */

#define XML_2003                                                                                   \
    "<?xml version='1.0'?><Workbook xmlns='urn:schemas-microsoft-com:office:spreadsheet'>"

static const char *const texts[][2] = {
    {"a,b,\n\n,,\n\"c\nd\",=\"01\"\n", "1:a|b|;4:c\nd|=\"01\";"},
    {"title\na\tb\tc\n1,000\t2\t3\n", "1:title;2:a|b|c;3:1,000|2|3;"},
    {"a,b\n\t1,\t2\n", "1:a|b;2:\t1|\t2;"},
    {"a;b\n1;\"x\n2;y", "1:a|b;2:1|\"x;3:2|y;"},
    {"a;b\n1;\"x", "1:a|b;2 fault:1;\"x;"},
    {"\xd0\xd5\xc3\xfb|\xbd\xf0\xb6\xee", "1:姓名|金额;"},
    {"<table><tr><th colspan=2>a<td rowspan=2> b \n c&nbsp;<tr><td>1<td><b>2</b><br>3</table>",
     "1:a|<a|b c;2:1|2\n3|^b c;"},
    {"<html><meta charset=gbk><TABLE><TR style='display:none'><TD>\xd0\xd5\xc3\xfb</TABLE>",
     "1 hidden:姓名;"},
    {"<table><tr><td><s>a</s><tr><td>b<td><s><br></s><tr style='text-decoration:line-through'>"
     "<td>c<tr><td style='text-decoration: line-through'>d<tr><td>e</table>",
     "1 struck:a;2:b;3 struck:c;4 struck:d;5:e;"},
    {"<table><tr><td x:num='12.345'>12.35<td x:num='2'>2万元<td "
     "x:num>007<script>x</script></table>",
     "1:#12.345|2万元|007;"},
    {"<table><tr><td>a<table><tr><td>b</table><td>c</table>", "1:a|c;[]1:b;"},
    {"<html><table><tr><td>1</td></tr><tr><td>2", DAMAGED},
    {"<html><p>请先登录</p></html>", "the file holds no table"},
    {XML_2003 "<Style ss:ID='p'><NumberFormat ss:Format='Percent'/></Style><Worksheet><Table>"
              "<Row ss:Index='2' ss:Hidden='1'><Cell ss:MergeAcross='1'><Data ss:Type='String'>a"
              "</Data><Comment><Data>note</Data></Comment></Cell><Cell ss:StyleID='p'>"
              "<Data ss:Type='Number'>0.5</Data></Cell><Cell ss:Index='5'><Data ss:Type='DateTime'>"
              "2026-03-01T08:30:00.000</Data></Cell></Row></Table></Worksheet></Workbook>",
     "2 hidden:a|<a|#0.5(%)||@2026-03-01 08:30:00;"},
    {XML_2003 "<Style ss:ID='s'><Font ss:StrikeThrough='1'/><NumberFormat ss:Format='Percent'/>"
              "</Style><Style ss:ID='p'><Font/></Style><Worksheet><Table><Row><Cell ss:StyleID='s'>"
              "<Data ss:Type='Number'>1</Data></Cell></Row><Row ss:StyleID='s'><Cell><Data>b</Data>"
              "</Cell></Row><Row ss:StyleID='s'><Cell ss:StyleID='p'><Data>c</Data></Cell><Cell/>"
              "</Row></Table></Worksheet></Workbook>",
     "1 struck:#1(%);2 struck:b;3:c;"},
    {XML_2003 "<Worksheet><Table><Row>", DAMAGED},
    {" \n", "it is empty"},
    {"%PDF-1.7", "it is a PDF"},
    {"Rar!", "it is an archive"},
};

static void test_texts(void)
{
    static const char *const archives[][2] = {{"a.csv", "it is an archive"},
                                              {"content.xml", "this kind of workbook"},
                                              {"word/document.xml", "it is a document"}};

    for (size_t i = 0; i < SW_COUNTOF(texts); i++)
        check(sw_str(texts[i][0]), texts[i][1], "a text file");
    check(SW_STR("\xff\xfe\x37\x62\t\0b\0"), "1:户|b;", "UTF-16");
    check(SW_STR("a,b\n1,x\0y\n"), "1:a|b;2:1|x\xef\xbf\xbdy;", "a stray NUL");
    check(SW_STR("\177ELF\0\0"), "it is not a table", "a program");
    for (size_t i = 0; i < SW_COUNTOF(archives); i++) {
        struct archive a = {.n = 0};

        put_file(&a, "_rels/.rels",
                 SW_STR("<Relationship Type='x/officeDocument' Target='word/document.xml'/>"));
        put_file(&a, archives[i][0], SW_STR("x"));
        end_archive(&a);
        check_archive(&a, archives[i][1], archives[i][0]);
    }
}

/* ---- files that other programs wrote ------------------------------------------------------ */

#define BILLS                                                                                      \
    "1:结算清单|<结算清单;2:证件号码|结算日期|总费用|个人负担|备注;"      \
    "3:610999195001010014|@2026-12-01|#9012.31|#12.3099999999995|A&B <𠮷>;"                      \
    "4:^610999195001010014|@2026-12-02 08:30:00|#1.25万元|#-300;"                                \
    "5:610999194803120026||#0.125(%)|"

static void test_files(void)
{
    static const char *const cases[][2] = {
        {"bills.xlsx", BILLS "!#N/A|住院;6 hidden:000421||#610999101201;[说明]1:无;"},
        {"bills.xls", BILLS "!#N/A|住院;6 hidden:000421||#610999101201;[说明]1:无;"},
        {"bills.html", BILLS "!#N/A|住院;[]1:无;"}, /* LibreOffice leaves out hidden rows. */
        {"password.xlsx", LOCKED},
        {"password.xls", LOCKED},
        {"small-file-much-text.xlsx", TOO_LARGE},
    };
    struct sw_buf path = {0};
    struct sw_buf bytes = {0};

    for (size_t i = 0; i < SW_COUNTOF(cases); i++) {
        sw_buf_clear(&path);
        sw_buf_clear(&bytes);
        sw_buf_printf(&path, "tests/data/workbooks/%s", cases[i][0]);
        SW_ASSERT(sw_file_read(path.p, 1 << 20, &bytes, NULL) == SW_OK);
        check(sw_buf_view(&bytes), cases[i][1], cases[i][0]);
        check(sw_str_sub(sw_buf_view(&bytes), 0, bytes.n * 2 / 3), DAMAGED, "and cut off");
    }
    sw_buf_free(&path);
    sw_buf_free(&bytes);
}

/* A workbook from a Mac may count its days from 1904, which is 1 462 days later than 1900. */
static void test_xls_since_1904(void)
{
    static constexpr char since_1900[] = {0x22, 0, 2, 0, 0, 0}; /* the record DATEMODE */
    struct sw_buf bytes = {};

    SW_ASSERT(sw_file_read("tests/data/workbooks/bills.xls", 1 << 20, &bytes, nullptr) == SW_OK);
    char *record = memmem(bytes.p, bytes.n, since_1900, sizeof(since_1900));

    SW_ASSERT(record != nullptr);
    record[4] = 1;
    ok_named(sw_str_has(dump(sw_buf_view(&bytes)), "|@2030-12-02|"), "an .xls counts from 1904");
    sw_buf_free(&bytes);
}

int main(void)
{
    test_cells();
    test_formats();
    test_odd_paths();
    test_merge_between_pieces();
    test_restart();
    test_damage();
    test_budget();
    test_shared_texts();
    test_xls_fonts();
    test_texts();
    test_files();
    test_xls_since_1904();
    sw_buf_free(&out);
    return done_testing();
}
