# shellcheck shell=bash disable=SC2154 # lib.sh and released.sh set the other variables.
# county.sh - the history of the county that each release leaves behind. Sourced by `record`.
#
#     H1  red since this morning; its texts are in the outbox    H6   yellow; its texts are scheduled
#     H2  entered into monitoring, and helped                    H7   orange, and not answered yet
#     H3  visited, and closed                                    H8   has a bill in the waiting upload
#     H4  monitored according to the register                    H9   has two refused rows
#     H5  erased                                                 H10  has a member who is not registered
#     H11 to H15 had a storm of alerts; H16 is untouched

publish() { event "$@" | shouwang event publish -; } # publish ID TYPE SUBJECT DATA [MORE]
act() { shouwang case act "$(case_of "$1")" "$3" --by "$2" "${@:4}"; } # act HOUSEHOLD CADRE ACTION [OPTION…]
is_in_state() { [ "$(state_of "$1")" = "$2" ]; }
go_to() { wait_for is_all_sent && clock_at "$1"; } # go_to TIME

edit_rules() {
    sed -i '/rule: house_lost/,/sms:/s/sms: .*/sms: 住房垮塌/' rules/housing.yaml
    sed -i '/^storm:/s/factor: 10, least: 30/factor: 2, least: 3/' rules/system/messages.yaml
    sed -i '/^events:/a\  local.meeting: {label: 院坝会, retention: 90d}' rules/system/schema.yaml
    cat >rules/local.yaml <<'END'
params:
  yellow_line: {value: 10, source: 专班第1次会议}
  bill_line: {label: 单笔住院自付线, unit: 元, value: 777, min: 100, max: 50000}
rules:
  - {rule: dropout, level: red}
  - rule: odd_bill
    label: 本县关注的账单
    category: health
    when: medical.bill.within(days(90)).where(self_paid == p.bill_line).exists()
    level: orange
    sms: 有本县关注的账单
    message: 有一笔本县关注的账单
    source: 自拟
END
}

write_register() {
    local n=0 name village monitored
    mkdir register
    printf '%s\n' code,name,parent 610999000000,平川县, 610999101000,大溪镇,610999000000 \
        610999101201,石桥村,610999101000 610999102000,远山镇,610999000000 \
        610999102201,柳树村,610999102000 >register/areas.csv
    echo id,area,name,kind,members_n,income_12m,house_lived,monitored >register/households.csv
    echo id,household,name,idno >register/persons.csv
    echo id,household,area,cadre,team,from >register/assignments.csv
    for name in 张三 李四 王五 赵六 欧阳除名 孙七 周八 吴九 郑十 冯一 陈二 褚三 卫四 蒋五 沈六 韩七; do
        n=$((n + 1)) village=$((n <= 12 ? 1 : 2)) monitored=none,3,60000,true,false
        [ $n != 4 ] || monitored=unstable,3,60000,true,true
        echo "H$n,61099910${village}201,$name,$monitored" >>register/households.csv
        echo "P$n,H$n,$name,$(idno $n)" >>register/persons.csv
        echo "A$n,H$n,,C$((village == 1 ? 1 : 5)),,2026-01-01" >>register/assignments.csv
    done
    printf '%s\n' id,name,phone C1,王干部,13800138001 C2,赵队长,13800138002 C3,周专干,13800138003 \
        C4,吴专干,13800138004 C5,孙干部,13800138005 C6,冯专干,13800138006 >register/cadres.csv
    printf '%s\n' id,name,leader,gateway,role T1,石桥驻村组,C2,team,team T2,大溪镇专班,C3,,township \
        T3,县专班,C4,,county T4,县复核组,C6,,county >register/teams.csv
    printf '%s,2026-01-01\n' B1,,610999101201,,T1 B2,,610999102201,,T1 B3,,610999101000,,T2 \
        B4,,610999000000,,T3 B5,,610999000000,,T4 >>register/assignments.csv
}

# Retention deletes the meeting, which leaves a gap in the log.
first_months() {
    shouwang event import register
    publish meeting local.meeting household/H3 '{}'
    clock_at "2026-11-30 10:00"
    wait_for shouwang clock confirm --yes
    wait_for prints 1 db "select count(*) from purge"
}

cases_that_were_answered() {
    bill b2 P2 30000
    act H2 C2 needs_help
    act H2 C1 needs_help
    act H2 C1 applied --reason 住院花销大
    act H2 C1 agreed
    act H2 C3 agreed --reason 无车无商铺 --facts car=false
    act H2 C2 agreed --reason 九人全票通过
    bill b3 P3 777
    bill b5 P5 777
    wait_for is_all_sent
    reply 13800138001 "$(case_of H3) 3"
    wait_for is_in_state H3 closed
    act H5 C1 not_true --reason 欧阳除名的儿子已经付清

    go_to "2026-12-07 09:00"
    wait_for is_in_state H2 audit
    act H2 C3 agreed --reason 材料齐全
    act H2 C4 agreed --category sudden --reason 同意纳入
    act H2 C1 measure --measure medical --amount 8000
    act H4 C1 measure --measure job --reason 介绍到镇上的厂里
}

storm() {
    local n
    go_to "2026-12-09 10:00"
    for n in 11 12 13 14 15; do bill "b$n" "P$n" 777; done
    shouwang storm release 1 --by 吴专干 --reason 账单属实
    for n in 11 12 13 14; do act "H$n" C2 not_true --reason 家里能应付; done
    act H15 C2 pause --until 2026-12-25 --reason 全家外出
}

office_work() {
    go_to "2026-12-14 10:00"
    shouwang setting set text.signature 清岭县防返贫
    shouwang upload save-layout 走访表 '{"event":"visit.done","columns":{"subject.idno":"号码","time":"日期"}}'
    shouwang key rotate --yes
    shouwang token create platform --area 610999000000 --days 365 --allow 'case list' >secrets/api.token
    shouwang token create former --area 610999000000 --days 365 >secrets/revoked.token
    shouwang token revoke former
    shouwang staff leave C5 --from 2026-12-21 --until 2026-12-25 --stand-in C1
    curl -fsS -o /dev/null -d 'village=610999102201&name=杨八&kind=ill&phone=13900139003' "$pages/apply"
    reply 13900139001 "我家里很困难，想申请救助"
    shouwang household erase --yes H5 --by 吴专干 --reason 户主书面申请
}

departments_data() {
    bills "$(idno 16),2026-12-01,120,J1" "$(idno 17),2026-12-02,50000,J2" \
        "$(idno 9),2026-12-03,很多,J3" "$(idno 9),2026-12-16,230,J4" >医保局11月.csv
    shouwang event import 医保局11月.csv || true # because it refuses two rows
    bills "$(idno 16),2026-12-04,9,J5" >医保局补报.csv
    shouwang event import 医保局补报.csv
    shouwang event retract 医保局补报.csv --by 吴专干 --reason 导错了文件
    post_bill 1 11
    post_bill 3 13
    post_bill 4 '"不详"'
    shouwang upload send --subscription 结算库 --feed 医保局 --key k0 --name 结算库.csv --size 0 --confirm --error 连不上
    publish loan loan.issued household/H4 '{"due":"2026-12-31","amount":30000}'
    bill b7 P7 777
}

# One text arrives and one does not.
delivery_reports() {
    wait_for is_all_sent
    call_in dlr "id=$(items message list --case "$(case_of H7)" --to C1 | jq -r .id)&type=1"
    call_in dlr "id=$(items message list --case "$(case_of H7)" --to C2 | jq -r .id)&type=2&ans=UNDELIV"
}

logins_and_proposal() {
    local changes='{"params":{"water_days":"9"}}' enrolment
    log_in C1 13800138001
    log_in C4 13800138004
    enrolment=$(command_as C4 totp/enrol '{}')
    jq -r .secret <<<"$enrolment" >secrets/C4.totp
    command_as C4 totp/verify "$(jq -c --arg code "$(totp_code)" '{$code, ticket}' <<<"$enrolment")"
    command_as C4 staff/set '{"cadre":"C5","phone":"13800138009"}'
    command_as C4 tuning/propose "$(page C4 "/api/v1/rules/preview?changes=$(jq -Rr @uri <<<"$changes")" |
        sed 's/ status=200$//' | jq -c --arg changes "$changes" '{$changes, seal, reason: "专班第2次会议"}')"
}

last_morning() {
    go_to "2026-12-15 09:45"
    wait_for prints 1 db "select count(*) from review_item where kind = 'fault'" # of the subscription
    logins_and_proposal
    bills "$(idno 8),2026-12-10,50000,J6" |
        jq -Rsc '{key: "k1", name: "医保局12月.csv", size: utf8bytelength, data: @base64}' |
        control -f -d @- http://localhost/api/v1/upload/send
    wait_for prints ready upload_state
    wait_for is_all_sent
    shouwang gateway pause sms --by 吴专干 --reason 网关检修
    sink_mode team error
    publish lost house.lost household/H1 '{"cause":"flood","damage":"collapsed"}'
    wait_for prints 1 db "select count(*) > 0 from message where state = 0 and attempts > 0"
    shouwang gateway pause team --by 吴专干 --reason 网关故障
    wait_for prints 0 db "select count(*) from message where state = 1"
    sink_mode team ok
    bill b6 P6 9000
}

live_through_history() {
    edit_rules
    write_register
    clock_at "2026-07-20 10:00"
    start_daemon
    first_months
    cases_that_were_answered
    storm
    office_work
    stop_daemon # which writes the snapshot
    start_daemon
    departments_data
    delivery_reports
    last_morning
}
