# embed.awk - prints a style sheet or a phone template as the daemon serves it.
#
#     awk -v icons=FOLDER -f embed.awk FILE
#
# Indentation and one-line comments are dropped. In a style sheet, @import and url(icons/NAME.svg)
# are replaced by those files. In the phone's, var(--NAME) is replaced too, because old phones lack
# it. A template's lines are joined, because a line break between Chinese words shows as a space.

function fail(message) {
    print "embed.awk: " message >"/dev/stderr"
    exit 1
}

# Returns an icon as a URL. It is blank if the folder `icons` lacks it, as an older release may.
function icon_url(name,    path, line, svg) {
    path = icons "/" name
    while ((getline line <path) > 0)
        svg = svg line
    close(path)
    if (svg == "")
        return "data:image/svg+xml,<svg xmlns='http://www.w3.org/2000/svg'/>"
    gsub(/ (class|fill)="[^"]*"/, "", svg)
    gsub(/"/, "'", svg)
    gsub(/ *</, "%3C", svg)
    gsub(/>/, "%3E", svg)
    return "data:image/svg+xml," svg
}

function replace_match(line, text) {
    return substr(line, 1, RSTART - 1) text substr(line, RSTART + RLENGTH)
}

# Returns the line with its tokens replaced, or nothing if it defines one. The first value counts.
function resolve_tokens(line,    name) {
    if (match(line, /^--[a-z0-9-]+/)) {
        name = substr(line, 1, RLENGTH)
        gsub(/^[^ ]+ |;$/, "", line)
        if (!(name in token))
            token[name] = line
        return ""
    }
    while (match(line, /var\([^)]+\)/)) {
        name = substr(line, RSTART + 4, RLENGTH - 5)
        if (!(name in token))
            fail("tokens.css has no " name)
        line = replace_match(line, token[name])
    }
    return line
}

function put_style(line, folder,    quoted) {
    if (line ~ /^@import /) {
        split(line, quoted, "'")
        put_file(folder quoted[2])
        return
    }
    if (match(line, /icons\/[a-z0-9-]+\.svg/))
        line = replace_match(line, "\"" icon_url(substr(line, RSTART + 6, RLENGTH - 6)) "\"")
    if (ARGV[1] ~ /phone\.css$/)
        line = resolve_tokens(line)
    if (line != "")
        print line
}

# Keeps a space before an attribute, and the line break after a block.
function put_markup(line) {
    printf "%s%s", (line ~ /^[a-z]/ ? " " : ""), line
    if (line ~ /<\/(p|h[1-3]|li|div|form|label|section|article|details|style)>$/)
        print ""
}

function put_file(path,    folder, line, status) {
    folder = path
    sub(/[^\/]*$/, "", folder)
    while ((status = (getline line <path)) > 0) {
        sub(/^ +/, "", line)
        if (line ~ /^(\/\*.*\*\/|<!--.*-->)$/)
            continue
        if (path ~ /\.css$/)
            put_style(line, folder)
        else
            put_markup(line)
    }
    if (status < 0)
        fail("cannot read " path)
    close(path)
}

BEGIN { put_file(ARGV[1]) }
