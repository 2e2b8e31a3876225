# SPDX-License-Identifier: GPL-2.0-or-later
# Says which parts of the tests claim which files, by the last column of tests/budget.
#
#	awk -f tests/lib/claims.awk TABLE -		reads names of files, and prints "PART FILE" for each claim
#
# With -v stale=yes it prints "PART PATH" for each path of the table that matches none of the files instead.

function add_path(part, path,    members, count, i) {
	if (path !~ /^@/) {
		if (!(path in claimants))
			paths[++path_count] = path
		claimants[path] = claimants[path] " " part
		return
	}
	if (!(path in group)) {
		print FILENAME ":" FNR ": no line above defines " path >"/dev/stderr"
		failed = 1
		exit
	}
	count = split(group[path], members, " ")
	for (i = 1; i <= count; i++)
		add_path(part, members[i])
}

# ShellCheck's directives name the scripts that a script sources.
function add_script(part, script,    folder, line, sourced, count, i) {
	while (sub(/[^\/.]+\/\.\.\//, "", script))
		continue
	if ((part, script) in added)
		return
	added[part, script] = 1
	add_path(part, script)
	folder = script
	sub(/[^\/]*$/, "", folder)
	while ((getline line <script) > 0)
		if (sub(/^[ \t]*# shellcheck source=SCRIPTDIR\//, "", line))
			sourced[++count] = folder line
	close(script)
	for (i = 1; i <= count; i++)
		add_script(part, sourced[i])
}

function add_topics(part,    name, topics, count, i) {
	split(part, name, "[/@]")
	count = split(name[2], topics, "+")
	for (i = 1; i <= count; i++)
		add_script(part, "tests/" name[1] "/t_" topics[i] ".sh")
}

function pattern_of(path) {
	gsub(/\./, "[.]", path)
	gsub(/\*/, ".*", path)
	return "^(replicator/)?" path "(/|$)"
}

function print_claims(path, file,    parts, count, i) {
	count = split(claimants[path], parts, " ")
	for (i = 1; i <= count; i++)
		if (!printed[parts[i], file]++)
			print parts[i], file
}

FILENAME != ARGV[1] {
	files[++file_count] = $0
	next
}

/^[ \t]*(#|$)/ { next }

/^@/ {
	for (i = 2; i <= NF; i++)
		group[$1] = group[$1] " " $i
	next
}

{
	for (i = 6; i <= NF; i++)
		add_path($1, $i)
	if ($1 ~ /\//)
		add_topics($1)
}

END {
	if (failed)
		exit 2
	for (p = 1; p <= path_count; p++) {
		path = paths[p]
		pattern = pattern_of(path)
		matches = 0
		for (f = 1; f <= file_count; f++) {
			if (files[f] !~ pattern || (files[f] ~ /\.md$/ && path !~ /\.md$/))
				continue
			matches++
			if (!stale)
				print_claims(path, files[f])
		}
		if (stale && !matches)
			print_claims(path, path)
	}
}
