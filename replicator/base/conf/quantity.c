// SPDX-License-Identifier: GPL-2.0-or-later
#include "base/conf/quantity.h"

#include <stdio.h>
#include <string.h>

#define BLANKS " \t"
#define DIGITS "0123456789"
#define DIGITS_MAX 18 /* so many fit into 64 bits */

struct unit {
	const char *words; /* each between blanks */
	uint64_t worth;
};

/* Returns the factor of the unit with this name, or 0 if the word is no unit. */
static uint64_t worth_of(const struct unit *units, const char *word, size_t len)
{
	char sought[16];
	if (snprintf(sought, sizeof sought, " %.*s ", (int)len, word) >= (int)sizeof sought)
		return 0;
	while (units->words && !strcasestr(units->words, sought))
		units++;
	return units->worth;
}

/* Reads one number with its unit. Returns what follows them, or NULL. */
static const char *read_term(const char *text, const struct unit *units, uint64_t bare,
			     uint64_t *out)
{
	uint64_t digits = 0, divisor = 1;
	text += strspn(text, BLANKS);
	size_t whole = strspn(text, DIGITS);
	size_t len = text[whole] == '.' ? whole + 1 + strspn(text + whole + 1, DIGITS) : whole;
	if (whole == 0 || len > DIGITS_MAX)
		return NULL;
	for (size_t i = 0; i < len; i++) {
		digits = i == whole ? digits : digits * 10 + (uint64_t)(text[i] - '0');
		divisor *= i > whole ? 10 : 1;
	}
	text += len + strspn(text + len, BLANKS);
	len = strcspn(text, BLANKS DIGITS);
	uint64_t worth = *text ? worth_of(units, text, len) : bare;
	if (worth == 0 || digits > UINT64_MAX / worth || digits * worth % divisor != 0)
		return NULL;
	*out = digits * worth / divisor;
	return text + len + strspn(text + len, BLANKS);
}

bool vt_duration_parse(const char *text, uint64_t bare_ms, uint64_t *ms)
{
	/* Not "milliseconds", which Pacemaker takes for minutes. "mn" is SafeKit's. */
	static const struct unit units[] = {
	    {" ms msec msecs ", 1},
	    {" s sec secs second seconds ", 1000},
	    {" m mn min mins minute minutes ", 60000},
	    {" h hr hrs hour hours ", 3600000},
	    {" d day days ", 86400000},
	    {" w week weeks ", 604800000},
	    {NULL, 0},
	};
	text = read_term(text, units, bare_ms, ms);
	for (uint64_t more = 0; text && *text; *ms += more) {
		text = read_term(text, units, 0, &more);
		if (more > UINT64_MAX - *ms)
			return false;
	}
	return text != NULL;
}

bool vt_size_parse(const char *text, uint64_t bare_mib, uint64_t *mib)
{
	static const struct unit units[] = {
	    {" M MB MiB ", 1},
	    {" G GB GiB ", 1 << 10},
	    {" T TB TiB ", 1 << 20},
	    {NULL, 0},
	};
	text = read_term(text, units, bare_mib, mib);
	return text && !*text;
}

const char *vt_duration_spell(uint64_t ms, char out[VT_QUANTITY_TEXT])
{
	unsigned long long s = ms / 1000 + (ms % 1000 > 0);
	if (s >= 3600 && s % 3600 == 0)
		snprintf(out, VT_QUANTITY_TEXT, "%lluh", s / 3600);
	else if (s >= 60 && s % 60 == 0)
		snprintf(out, VT_QUANTITY_TEXT, "%llumin", s / 60);
	else
		snprintf(out, VT_QUANTITY_TEXT, "%llus", s);
	return out;
}
