# SPDX-License-Identifier: GPL-2.0-or-later
# Medians of all rounds as a table, then a line for each ratio, with its verdict if it has a target (else -).
#
#	awk -f table.awk workloads rounds.txt
#
# Lines of rounds.txt: "link SITE US MB_PER_S", and "run WORKLOAD SITE KIND DEPTH IOPS KIB_PER_S P50_US P99_US CPU1 CPU2", the last two
# in microseconds of CPU for one operation. A figure that a workload does not have is -.

function median(list,   v, n, i, j, t) {
	n = split(list, v, " ")
	for (i = 2; i <= n; i++)
		for (j = i; j > 1 && v[j - 1] + 0 > v[j] + 0; j--) {
			t = v[j]
			v[j] = v[j - 1]
			v[j - 1] = t
		}
	return v[int((n + 1) / 2)]
}

function range(list,   v, n, i, low, high) {
	n = split(list, v, " ")
	low = high = v[1] + 0
	for (i = 2; i <= n; i++) {
		if (v[i] + 0 < low) low = v[i] + 0
		if (v[i] + 0 > high) high = v[i] + 0
	}
	return whole(low) "-" whole(high)
}

function share(a, b) { return a > 0 && b > 0 ? sprintf("%.2f", a / b) : "-" }
function whole(x) { return x == "" || x == "-" ? "-" : sprintf("%.0f", x) }
function rate(workload, site, kind) { return median(iops[workload, site, kind]) + 0 }
function mb(workload, site, kind) { return median(kib[workload, site, kind]) * 1.024 / 1000 }

function row(workload, site, kind,   key, io) {
	key = workload SUBSEP site SUBSEP kind
	io = median(iops[key])
	printf form, workload, kind, whole(io), range(iops[key]), sprintf("%.1f", mb(workload, site, kind)),
		whole(depth[workload] * 1e6 / io), whole(median(p50[key])), whole(median(p99[key])), share(io, rate(workload, site, "raw")),
		share(io, rate(workload, site, "dual")), share(mb(workload, site, kind), link_mb[site]), whole(median(cpu1[key])), whole(median(cpu2[key]))
}

function table(site,   i) {
	printf "%s%s%s\n", site, (link_mb[site] > 0 ? sprintf(": the link's rate is %.1f MB/s", link_mb[site]) : ""), measured[site]
	printf form, "", "", "", "", "", "mean", "p50", "p99", "of", "of", "of", "CPU us", "per op"
	printf form, "workload", "", "IOPS", "from-to", "MB/s", "us", "us", "us", "raw", "dual", "link", "host1", "host2"
	for (i = 1; i <= rows; i++)
		if (row_site[i] == site && rate(row_workload[i], site, row_kind[i]) > 0)
			row(row_workload[i], site, row_kind[i])
	print ""
}

# What a ratio is now, or nothing if something of it was not measured.
function value(r,   w, s, k, io, other, part, cpu) {
	w = of[r]; s = at[r]; k = subject[r]
	io = rate(w, s, k)
	if (io <= 0) return ""
	if (figure[r] ~ /^cpu/) {
		cpu = median(figure[r] == "cpu1" ? cpu1[w, s, k] : cpu2[w, s, k])
		return cpu == "-" || median(kib[w, s, k]) <= 0 ? "" : cpu / 1000 * io / (median(kib[w, s, k]) / 1024)
	}
	if (figure[r] == "p99") return (other = median(p99[w, s, reference[r]]) + 0) > 0 ? median(p99[w, s, k]) / other : ""
	if (reference[r] == "link") return link_mb[s] > 0 ? mb(w, s, k) / link_mb[s] : ""
	if (reference[r] in is_workload) return (other = rate(reference[r], s, k)) > 0 ? io / other : ""
	other = split(reference[r], part, "@") == 2 ? rate(w, part[2], part[1]) : rate(w, s, reference[r])
	return other > 0 ? io / other : ""
}

/^#/ || !NF { next }
$1 == "site" { link_mb[$2] = $3 / 8; next }
$1 == "workload" { last = $2; is_workload[last] = 1; next }
$1 == "ratio" {
	name[++ratios] = $2 "@" $3; of[ratios] = last; at[ratios] = $3; figure[ratios] = $4; subject[ratios] = $5; reference[ratios] = $6; target[ratios] = $7
	next
}
$1 == "link" && NF == 4 { measured[$2] = sprintf("; measured: %.1f MB/s, and %.0f us for 4 KiB and its acknowledgement", $4, $3); next }
$1 == "run" {
	key = $2 SUBSEP $3 SUBSEP $4
	if (!($3 in site_seen)) { site_seen[$3] = 1; site_order[++sites] = $3 }
	if (!(key in iops)) { row_workload[++rows] = $2; row_site[rows] = $3; row_kind[rows] = $4 }
	depth[$2] = $5
	iops[key] = iops[key] " " $6; kib[key] = kib[key] " " $7; p50[key] = p50[key] " " $8; p99[key] = p99[key] " " $9
	cpu1[key] = cpu1[key] " " $10; cpu2[key] = cpu2[key] " " $11
}

END {
	form = "%-23s %-12s %7s %14s %7s %8s %8s %8s %5s %5s %5s %7s %7s\n"
	for (s = 1; s <= sites; s++)
		table(site_order[s])
	for (r = 1; r <= ratios; r++)
		if (value(r) == "")
			print "not measured: " name[r]
	for (r = 1; r <= ratios; r++) {
		v = value(r)
		if (v == "") continue
		if (target[r] == "-") {
			printf "ratio %s %.3f\n", name[r], v
			continue
		}
		good = figure[r] == "rate" ? v >= target[r] : v <= target[r]
		printf "ratio %s %.3f target %s %s\n", name[r], v, target[r], good ? "ok" : "short"
	}
}
