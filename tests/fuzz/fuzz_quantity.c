// SPDX-License-Identifier: GPL-2.0-or-later
/* Durations and sizes against any bytes: another spelling never changes the value. */
#include "tests/fuzz/fuzz.h"

#include "base/conf/conffile.h"
#include "base/conf/duration.h"
#include "base/conf/quantity.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	char *text = text_of(data, size), out[VT_QUANTITY_TEXT];
	uint64_t value, again;
	uint32_t in_cib;
	bool for_cib = vt_time_parse(text, &in_cib);
	if (vt_duration_parse(text, 1000, &value)) {
		require(!for_cib || in_cib == value || (in_cib < value && strchr(text, '.')));
		require(
		    vt_duration_parse(vt_conf_spelling(VT_CONF_SECONDS, text, out), 1000, &again) &&
		    again == value);
		require(vt_duration_parse(vt_conf_spelling(VT_CONF_CIB_TIME, text, out), 1000,
					  &again) &&
			again == value);
	}
	if (vt_size_parse(text, 1, &value))
		require(strtoull(vt_conf_spelling(VT_CONF_MIB, text, out), NULL, 10) == value);
	free(text);
	return 0;
}
