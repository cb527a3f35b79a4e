# baseline.awk BASELINE YEARS - prints the lived years, and compares their sums with those of the same
# years in the baseline. Both files have the columns that `baseline` describes. Fails if the share of
# families reached is below the baseline's 95 % interval.
BEGIN {
    columns = split("households seed needy reached visits questions texts segments", name)
    NEEDY = 3
    REACHED = 4
}

/^#/ { next }

NR == FNR {
    baseline[$1, $2] = $0
    next
}

FNR == 1 { print_row(name) }

{
    split($0, lived)
    print_row(lived)
    if (!(($1, $2) in baseline))
        next
    split(baseline[$1, $2], earlier)
    years++
    for (i = NEEDY; i <= columns; i++) {
        now[i] += lived[i]
        before[i] += earlier[i]
    }
}

function print_row(cell,    i) {
    for (i = 1; i <= columns; i++)
        printf " %11s", cell[i]
    print ""
}

END {
    if (years == 0) {
        print "  the baseline has no year of this size with these seeds"
        exit
    }
    printf "  %-25s %9s %9s %9s\n", "a year (mean of " years ")", "now", "baseline", "change"
    for (i = REACHED + 1; i <= columns; i++)
        printf "  %-25s %9.0f %9.0f %+7.1f %%\n", name[i], now[i] / years, before[i] / years, 100 * (now[i] / before[i] - 1)
    reach = 100 * now[REACHED] / now[NEEDY]
    earlier_reach = 100 * before[REACHED] / before[NEEDY]
    noise = 1.96 * sqrt(earlier_reach * (100 - earlier_reach) / before[NEEDY])
    has_fallen = reach < earlier_reach - noise
    printf "  %s: %.1f %% of all needy families are reached within 30 days, against %.1f ± %.1f %% in the baseline\n",
        has_fallen ? "FAILS" : "holds", reach, earlier_reach, noise
    exit has_fallen
}
