#!/bin/bash
# Simulates daytime hail over a whole county. Every case must be notified, and the service must stay
# responsive. HOUSEHOLDS=100000 tests a large county within 1 GiB of address space.
. "$(dirname "$0")/../lib.sh"
households=${HOUSEHOLDS:-5000}

big_county "$households"
# The shipped rules alert only the villages. This one adds a case for each poor household that farms.
cat >"$work/rules/local.yaml" <<END
rules:
  - rule: hail_on_land
    label: 种地的重点户遭了冰雹
    category: disaster
    sms: 冰雹受灾
    when: disaster.hail.within(days(30)).exists() && hh.land_mu >= 2 && hh.kind != "none"
    level: yellow
END
[ "$households" -lt 50000 ] || ulimit -Sv 1048576 # large runs only; sanitizers need far more
start_daemon
ulimit -Sv unlimited
shouwang event import "$work/county"
is "$(status_of .county.household_count)" "$households" "a county of $households households"

watch_health
event h1 disaster.hail area/610999000000 '{"severity":5}' | shouwang event publish -
ok $? "hail over all of it"
wait_for all_notified
is "$(db "select count(*) > $households / 50 from cases where household <> ''")" 1 "many households have a case"
is "$(unnotified)" 0 "of each of $(status_of .county.open_case_count) cases a person is notified"
ask_health
stop_daemon
is "$daemon_status" 0 "it ends well"
done_testing
