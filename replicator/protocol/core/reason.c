// SPDX-License-Identifier: GPL-2.0-or-later
#include "protocol/core/reason.h"

static const char *const texts[CORE_REASON_COUNT] = {
/* NOLINTNEXTLINE(bugprone-macro-parentheses): an initialiser */
#define CORE_X(name, text) [CORE_REASON_##name] = text,
    CORE_REASONS(CORE_X)
#undef CORE_X
};

static const char *const names[CORE_REASON_COUNT] = {
#define CORE_X(name, text) [CORE_REASON_##name] = #name,
    CORE_REASONS(CORE_X)
#undef CORE_X
};

const char *core_reason_text(enum core_reason reason)
{
	return reason < CORE_REASON_COUNT ? texts[reason] : "";
}

const char *core_reason_name(enum core_reason reason)
{
	return reason < CORE_REASON_COUNT ? names[reason] : "?";
}
