# figures.awk - adds up the "counts" lines of check.c, and prints one row. Visits and questions are per
# reported family. The figures that have an aim also go to the file `means`.
{
    for (i = 2; i <= NF; i++) {
        split($i, pair, "=")
        sum[pair[1]] += pair[2]
    }
}

function ratio(a, b) { return b == 0 ? 0 : a / b }

END {
    reported = sum["reported"]
    in_time = 100 * ratio(sum["in_time"], reported)
    of_all = 100 * ratio(sum["in_time"] + sum["unreported_in_time"], reported + sum["unreported"])
    in_tenth = 100 * ratio(sum["in_tenth"], sum["sunk"])
    print "  reported in time %  of all %   visits  questions  texts  tenth %  fifth %"
    printf "  %8d %9.1f %9.1f %8.2f %10.1f %6.1f %8.1f %8.1f\n", reported, in_time, of_all,
        ratio(sum["visits"], reported), ratio(sum["questions"], reported), sum["busiest"] / NR,
        in_tenth, 100 * ratio(sum["in_fifth"], sum["sunk"])
    printf "  in time: ±%.1f points (95 %% interval)\n", 1.96 * sqrt(ratio(in_time * (100 - in_time), reported))
    print in_time, in_tenth, sum["without_outcome"] > means
}
