# compare.awk - adds up the lines of compare/main.c. Prints each method's visits per needy family, and
# the shares that it reached, with half the width of their 95 % intervals.
{
    if (!($1 in place))
        method[place[$1] = ++methods] = $1
    for (i = 2; i <= NF; i++)
        sum[$1, i] += $i
}

# Returns the families in that column as a share of those in the column before it.
function share(m, column,    scored, x) {
    scored = sum[m, column - 1]
    x = sum[m, column] / scored
    return sprintf("%6.1f ±%4.1f", 100 * x, 196 * sqrt(x * (1 - x) / scored))
}

END {
    needy = sum["alerts", 3]
    printf "  %-15s %6s %12s %12s\n", "all " needy " needy", "visits", "30 days %", "90 days %"
    for (k = 1; k <= methods; k++)
        printf "  %-15s %6.1f %s %s\n", method[k], sum[method[k], 2] / needy, share(method[k], 5), share(method[k], 7)
}
