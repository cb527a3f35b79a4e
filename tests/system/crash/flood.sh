# flood.sh - builds a county that produces any desired number of messages. Source after e2e/lib.sh.

# flood HOUSEHOLDS GATEWAY…: creates 100 villages with one cadre each, and assigns their group chats
# to the gateways in turn. $work/events gets one event per household, each causing one text and one
# group message. Every seventh is a collapsed house, which is red, and the others are bills.
flood() {
    mkdir -p "$work/county"
    (cd "$work/county" && awk -v n="$1" -v gateways="${*:2}" 'BEGIN {
        ways = split(gateways, gateway)
        print "code,name,parent\n610999000000,平川县,\n610999101000,大溪镇,610999000000" >"areas.csv"
        print "id,name,phone\nC,县专干,13900000000" >"cadres.csv"
        print "id,name,leader,gateway\nT,县专班,C," >"teams.csv"
        print "id,household,area,cadre,team\nA,,610999000000,,T" >"assignments.csv"
        print "id,area,name,kind,members_n,income_12m" >"households.csv"
        print "id,household" >"persons.csv"
        for (v = 200; v < 300; v++) {
            print "610999101" v ",第" v "村,610999101000" >"areas.csv"
            print "C" v ",干部,13800138" v >"cadres.csv"
            print "T" v ",工作队,," gateway[v % ways + 1] >"teams.csv"
            print "A" v ",,610999101" v ",,T" v >"assignments.csv"
        }
        for (h = 0; h < n; h++) {
            v = 200 + h % 100
            print "H" h ",610999101" v ",张三,unstable,4,60000" >"households.csv"
            print "P" h ",H" h >"persons.csv"
            print "B" h ",H" h ",,C" v "," >"assignments.csv"
            printf "{\"specversion\":\"1.0\",\"id\":\"b%d\",\"source\":\"e2e\",\"subject\":\"household/H%d\",\"type\":%s}\n", h, h,
                (h % 7 ? "\"medical.bill\",\"data\":{\"person\":\"P" h "\",\"kind\":\"inpatient\",\"self_paid\":5500}" \
                       : "\"house.lost\",\"data\":{\"damage\":\"collapsed\"}") >"../events"
        }
    }')
    ten=$(($(date -d "$(county_date +%F) 10:00 +0800" +%s) - $(date +%s)))
    clock $ten
}

kannel() { # kannel NAME PORT: prints a gateway's configuration line
    echo "  $1: {profile: kannel, params: {base: \"http://127.0.0.1:$2\", our_base: \"http://127.0.0.1:$http_port\"}, secrets: {password: hunter2}, concurrency: 8}"
}
webhook() {
    echo "  $1: {profile: standard-webhooks, params: {url: \"http://127.0.0.1:$2/as/$1\"}, secrets: {secret: whsec_MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw}, concurrency: 8}"
}
gateways() { for name in "${@:2}"; do shouwang gateway "$1" "$name" --by test --reason test; done; } # gateways pause|resume NAME…
