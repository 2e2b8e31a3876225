// SPDX-License-Identifier: GPL-2.0-or-later
/* Follows incoming packets through nftables' chains (libnftables-json(5)). Does no I/O. */
#include <string.h>

#include "base/text/json_read.h"
#include "crm-config/site/host/parts.h"

/* Returns a name for the chain in the table of owner, which is a rule or a chain. */
static char *chain_id(const struct json_object *owner, const char *chain)
{
	return g_strdup_printf("%s %s %s", vt_json_get_text(owner, "family"),
			       vt_json_get_text(owner, "table"), chain);
}

/* Returns true if the verdict drops. Adds the chain to which it leads to reached. */
static bool verdict_drops(const struct json_object *rule, const struct json_object *verdict,
			  GHashTable *reached)
{
	const struct json_object *jump = vt_json_get(verdict, "jump");
	if (!jump)
		jump = vt_json_get(verdict, "goto");
	if (jump)
		g_hash_table_add(reached, chain_id(rule, vt_json_get_text(jump, "target")));
	return json_object_object_get_ex(verdict, "drop", NULL);
}

static bool statement_may_drop(const struct json_object *rule, struct json_object *statement,
			       GHashTable *reached)
{
	/* nft has no JSON for a chain without a name, and lists no elements of a named map. */
	struct json_object *map = vt_json_get(vt_json_get(statement, "vmap"), "data");
	const char *text = vt_json_as_text(statement);
	if (g_str_has_prefix(text, "jump {") || g_str_has_prefix(text, "goto {") ||
	    vt_json_as_text(map)[0] == '@')
		return true;
	const struct json_object *pairs = vt_json_get(map, "set");
	for (size_t i = 0; i < vt_json_count(pairs); i++)
		if (verdict_drops(rule, vt_json_at(vt_json_at(pairs, i), 1), reached))
			return true;
	/* iptables-nft rejects by an extension of xtables. */
	if (strcmp(vt_json_get_text(vt_json_get(statement, "xt"), "name"), "REJECT") == 0)
		return true;
	return json_object_object_get_ex(statement, "reject", NULL) ||
	       verdict_drops(rule, statement, reached);
}

/* Returns true if the object of the listing is a chain or a rule that may drop what comes in. */
static bool may_drop(const struct json_object *object, GHashTable *reached)
{
	const struct json_object *chain = vt_json_get(object, "chain"),
				 *rule = vt_json_get(object, "rule");
	if (strcmp(vt_json_get_text(chain, "hook"), "input") == 0) {
		g_hash_table_add(reached, chain_id(chain, vt_json_get_text(chain, "name")));
		return strcmp(vt_json_get_text(chain, "policy"), "drop") == 0;
	}
	g_autofree char *own_chain = chain_id(rule, vt_json_get_text(rule, "chain"));
	if (!g_hash_table_contains(reached, own_chain))
		return false;
	const struct json_object *statements = vt_json_get(rule, "expr");
	for (size_t i = 0; i < vt_json_count(statements); i++)
		if (statement_may_drop(rule, vt_json_at(statements, i), reached))
			return true;
	return false;
}

static bool any_may_drop(const struct json_object *objects)
{
	g_autoptr(GHashTable) reached =
	    g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL);
	unsigned known;
	/* A jump may lead to a chain that was listed before it. */
	do {
		known = g_hash_table_size(reached);
		for (size_t i = 0; i < vt_json_count(objects); i++)
			if (may_drop(vt_json_at(objects, i), reached))
				return true;
	} while (g_hash_table_size(reached) > known);
	return false;
}

bool host_nft_filters(const char *ruleset)
{
	struct json_object *listing = vt_json_parse(ruleset, strlen(ruleset));
	const struct json_object *objects = vt_json_get(listing, "nftables");
	bool filters = !objects || any_may_drop(objects);
	json_object_put(listing);
	return filters;
}
