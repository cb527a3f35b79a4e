/* person.c - a person, or a household, is erased on request; and the answer to who asked for it. */
#include "act.h"
#include <glob.h>
#include <shouwang/base/i18n.h>
#include <shouwang/engine/erase.h>
#include <shouwang/store/record.h>
#include <time.h>

/* It goes to the person, who may keep it: in their language, and without what was erased. */
static const char letter[] =
    "关于删除个人信息的答复\n"
    "\n"
    "您好：\n"
    "\n"
    "    您要求删除%s在本县防止返贫监测预警系统里的信息，%s已经办结。\n"
    "\n"
    "一、已经删除，而且不能恢复的：\n"
    "    登记的姓名、身份证号、家庭情况；各部门报来的事项和金额；\n"
    "    预警、走访、答复里写过的文字；发出的短信内容。\n"
    "二、留下的：\n"
    "    哪个村、哪一天有过一次预警，是哪一类、结果如何，用于统计。里面没有姓名、编号和金额。\n"
    "    本次删除的时间、经办人和理由。\n"
    "三、不在这个系统里，没有随之删除的：\n"
    "    1. 系统的备份。每天一份，留35天，到期自动覆盖；其间只用来恢复系统，\n"
    "       万一恢复了，会自动再删一次。\n"
    "    2. 纸质材料：申请书、入户核查表、签过字的个案记录，由乡镇和村按档案规定保管。\n"
    "    3. 县里从系统导出的表格，和已经报送上级的数据。\n"
    "    4. 帮扶干部手机上已经收到的短信。\n"
    "    5. 医保、民政、教育等部门自己的系统，和全国防返贫监测信息系统。\n"
    "    要删除或更正这些，请向保管单位提出；不清楚找谁的，由我们转办。\n"
    "\n"
    "    办理编号：%lld        经办人：%s\n"
    "    联系电话：____________        单位（盖章）：____________\n";

struct newest {
    int64_t seq;
    sw_time at;
};

static void on_erased(void *ctx, const struct sw_erased_row *r)
{
    *(struct newest *)ctx = (struct newest){r->seq, r->at};
}

/* The order is the newest of all: nobody is erased twice in the time that asking takes. */
static int print_letter(struct sw_call *c, bool household, const char *by)
{
    struct newest done = {.seq = 0};
    struct sw_query *q;
    struct sw_err err;
    enum sw_code rc;
    struct tm day;
    time_t at;
    char text[40];

    if (cli_open_store(c, &q) != CLI_GOOD)
        return CLI_FAILED;
    rc = sw_query_erased(q, 0, on_erased, &done, &err);
    sw_query_close(q);
    if (rc != SW_OK)
        return cli_fail("%s", err.text);
    at = (time_t)(done.at / SW_SECOND + sw_local_utc_offset(done.at));
    gmtime_r(&at, &day);
    snprintf(text, sizeof(text), "%d年%d月%d日", day.tm_year + 1900, day.tm_mon + 1, day.tm_mday);
    printf(letter, household ? "全家" : "本人", text, (long long)done.seq, by);
    return CLI_GOOD;
}

/* What a restore put aside is nobody's but the operator's. */
static void warn_of_copies(struct sw_call *c)
{
    struct sw_buf pattern = {0};
    bool told = false;
    glob_t found;

    sw_buf_printf(&pattern, "%s.*", c->config->database);
    if (glob(pattern.p, 0, NULL, &found) == 0) {
        for (size_t i = 0; i < found.gl_pathc; i++) {
            const char *end = found.gl_pathv[i] + strlen(c->config->database);

            if (strcmp(end, ".lock") == 0)
                continue;
            if (!told)
                fprintf(stderr, "%s\n",
                        _("copies beside the database that still have them; delete what is not "
                          "needed any more:"));
            told = true;
            fprintf(stderr, "  %s\n", found.gl_pathv[i]);
        }
        globfree(&found);
    }
    sw_buf_free(&pattern);
}

int cli_person_erase(struct sw_call *c, int argc, char **argv)
{
    struct sw_named_id who;
    char subject[300];
    bool household;
    struct act a;
    int status;

    act_options(&a, &argc, argv);
    if (cli_unknown_options(argc, argv) || argc != 2 || a.by == a.login || a.reason == NULL)
        return CLI_USAGE;
    who = sw_call_named(c, argv[1]);
    household = strcmp(who.kind, "household") == 0;
    snprintf(subject, sizeof(subject), "%s/%s", who.kind[0] == '\0' ? "person" : who.kind, who.id);
    status = act_send(c, &a, SW_PERSON_ERASE, subject, NULL, 0);
    if (status != CLI_GOOD)
        return status;
    status = print_letter(c, household, a.by);
    warn_of_copies(c);
    return status;
}
