#!/bin/bash
# Small bills of unregistered people leave space for serious events, also after a restart.
. "$(dirname "$0")/../lib.sh"

write_config
start_daemon
publish() { event "$@" | shouwang event publish - 2>&1; }
bill() { echo "{\"kind\":\"outpatient\",\"self_paid\":$1}"; }

seq 12000 | sed "s|.*|$(event 'b&' medical.bill 'person/T&' "$(bill 35)")|" >"$work/bills"
like "$(shouwang event publish "$work/bills" 2>&1 | tail -5)" "10000 stored" "small bills fill their space"
like "$(publish e1 house.lost household/N1 '{"cause":"wind","damage":"collapsed"}')" "1 stored" "a collapsed house is stored"
like "$(publish e2 house.lost household/N2 '{"cause":"wind","damage":"severe"}')" "1 stored" "and a damaged one"
like "$(publish e3 disaster.loss household/N3 '{"kind":"flood","loss":90000}')" "1 stored" "and a lost harvest"
like "$(publish e4 medical.bill person/N4 "$(bill 45000)")" "1 stored" "and a large bill"
like "$(publish e5 medical.bill person/N4 null ',"reverses":"e4"')" "1 stored" "and its reversal"
like "$(publish e6 pension.listed person/N5 '{}')" "0 stored" "but no entry of a list"
seq 30 | sed "s|.*|$(event 's&' medical.bill person/N6 "$(bill 450)")|" >"$work/bills"
like "$(shouwang event publish "$work/bills" 2>&1)" "30 stored" "modest bills of one person are stored"
{
    echo 结算ID,证件号码,人员姓名,结算日期,医疗类别,医疗费总额,个人自付
    seq 200 | sed 's/.*/J&,610999195804120110,罗长贵,2026-12-01,门诊,60,60/'
    echo J0,610999194803120026,唐秀英,2026-12-01,门诊,60,60
} >"$work/医保局.csv"
like "$(shouwang event import "$work/医保局.csv" 2>&1)" "200 stored (200 of them pending until registration), 0 known already, 1 refused" \
    "so are the smallest ones, if their table shows a large sum"
is "$(shouwang event pending --people --sort amount --limit 10 --format json | jq -c '[.items[] | select(.is_large) | .amount]')" "[13500,12000]" \
    "the largest sums are listed in full"

pending() { shouwang status --format json | jq -c '[.. | objects | to_entries[] | select(.key | test("pending"))]'; }
before=$(pending)
like "$before" 10235 "all of them are pending"
stop_daemon
start_daemon
is "$(pending)" "$before" "a restart keeps them and their tasks"
stop_daemon
done_testing
