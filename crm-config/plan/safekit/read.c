// SPDX-License-Identifier: GPL-2.0-or-later
#include "crm-config/plan/safekit/safekit.h"

#include <errno.h>
#include <glib.h>
#include <libxml/xmlreader.h>
#include <string.h>

#include "base/text/text.h"

#define XINCLUDE "http://www.w3.org/2001/XInclude"
#define BLANKS " \t\r\n"

struct reader {
	struct safekit_doc *doc;
	const char *root;
	const char *text; /* all of it, as it is in the file */
	const char *at;	  /* in text: the markup before this has been read */
	unsigned line;	  /* of at */
	xmlTextReader *xml;
	int open[SAFEKIT_DEPTH_MAX]; /* by depth: the elements that we are in */
	struct vt_fail *fail;
	int rc; /* the first error; everything after it is ignored */
};

static void refuse(struct reader *r, const char *fmt, ...) __attribute__((format(printf, 2, 3)));
static void refuse(struct reader *r, const char *fmt, ...)
{
	va_list ap;
	va_start(ap, fmt);
	g_autofree char *text = g_strdup_vprintf(fmt, ap);
	va_end(ap);
	if (r->rc == 0)
		r->rc = vt_fail(r->fail, -EINVAL, "%s:%u: %s", r->doc->path, r->line, text);
}

/* ---- lines ----------------------------------------------------------------------------------- */

/*
 * libxml2 keeps no line for an attribute, and the report needs it. So r->at follows the reader
 * through the text, which has proved well-formed so far.
 */
static void advance(struct reader *r, const char *to)
{
	for (; r->at < to; r->at++)
		r->line += *r->at == '\n';
}

static void pass(struct reader *r, const char *end)
{
	const char *found = strstr(r->at, end);
	advance(r, found ? found + strlen(end) : strchr(r->at, '\0'));
}

static bool is_at(const struct reader *r, const char *word)
{
	return strncmp(r->at, word, strlen(word)) == 0;
}

/* Enters the next start tag, processing instruction or declaration. */
static void enter_markup(struct reader *r)
{
	for (pass(r, "<");; pass(r, "<"))
		if (is_at(r, "!--")) {
			pass(r, "!--"); /* "<!-->" only opens a comment */
			pass(r, "-->");
		} else if (is_at(r, "![CDATA[")) {
			pass(r, "]]>");
		} else if (!is_at(r, "/") && !(is_at(r, "?xml") && g_ascii_isspace(r->at[4]))) {
			return;
		}
}

/* Passes the start tag's next attribute that declares no namespace. Returns its value's line. */
static unsigned pass_attribute(struct reader *r)
{
	for (;;) {
		advance(r, r->at + strcspn(r->at, BLANKS));
		advance(r, r->at + strspn(r->at, BLANKS));
		bool declares = is_at(r, "xmlns") && strchr(":=" BLANKS, r->at[5]);
		advance(r, r->at + strcspn(r->at, "\"'"));
		unsigned line = r->line;
		const char quote[] = {*r->at, '\0'};
		pass(r, quote);
		pass(r, quote);
		if (!declares)
			return line;
	}
}

/* ---- nodes ----------------------------------------------------------------------------------- */

/*
 * Returns true if text has no control characters, of ASCII or of Unicode (U+0080 to U+009F). They
 * would reach a terminal and a unit file.
 */
static bool plain(const char *text)
{
	return vt_text_find_invalid(text, NULL) == VT_TEXT_OK && !strchr(text, '\t');
}

static const char *text_of(const xmlChar *text)
{
	return text ? (const char *)text : "";
}

static void take_name(struct reader *r, char out[SAFEKIT_NAME_MAX], const char *mark)
{
	const char *name = text_of(xmlTextReaderConstName(r->xml));
	if (snprintf(out, SAFEKIT_NAME_MAX, "%s%s", mark, name) >= SAFEKIT_NAME_MAX)
		refuse(r, "a name is longer than %d bytes: '%.40s...'", SAFEKIT_NAME_MAX - 1, name);
}

static void take_attribute(struct reader *r, struct safekit_elem *e)
{
	struct safekit_doc *d = r->doc;
	unsigned line = pass_attribute(r);
	if (d->attrs == SAFEKIT_ATTRS_MAX) {
		refuse(r, "more than %d attributes", SAFEKIT_ATTRS_MAX);
		return;
	}
	if (e->attrs++ == 0)
		e->line = line;
	struct safekit_attr *a = &d->attr[d->attrs++];
	a->line = line;
	a->value = g_strdup(text_of(xmlTextReaderConstValue(r->xml)));
	take_name(r, a->name, "");
	if (strlen(a->value) >= SAFEKIT_VALUE_MAX)
		refuse(r, "%s: the value is longer than %d bytes", a->name, SAFEKIT_VALUE_MAX - 1);
	if (!plain(a->value))
		refuse(r, "%s: a control character in the value; write it without", a->name);
}

/* Adds the node inside the open element. Returns it, or NULL if there is no room. */
static struct safekit_elem *add_elem(struct reader *r, int depth, const char *mark)
{
	struct safekit_doc *d = r->doc;
	if (d->elems == SAFEKIT_ELEMS_MAX) {
		refuse(r, "more than %d elements", SAFEKIT_ELEMS_MAX);
		return NULL;
	}
	struct safekit_elem *e = &d->elem[d->elems++];
	*e = (struct safekit_elem){.line = r->line,
				   .parent = depth > 0 ? r->open[depth - 1] : -1,
				   .first = d->attrs};
	take_name(r, e->name, mark);
	return e;
}

static void take_element(struct reader *r, int depth)
{
	const char *name = text_of(xmlTextReaderConstLocalName(r->xml));
	enter_markup(r);
	if (strcmp(text_of(xmlTextReaderConstNamespaceUri(r->xml)), XINCLUDE) == 0)
		refuse(r, "XInclude is refused: put everything into one file");
	if (depth == SAFEKIT_DEPTH_MAX)
		refuse(r, "elements are nested more than %d deep", SAFEKIT_DEPTH_MAX);
	if (depth == 0 && strcmp(name, r->root) != 0)
		refuse(r, "the outermost element is <%.60s>, not <%s>", name, r->root);
	struct safekit_elem *e = add_elem(r, depth, "");
	if (!e || r->rc != 0)
		return;
	r->open[depth] = (int)(e - r->doc->elem);
	while (r->rc == 0 && xmlTextReaderMoveToNextAttribute(r->xml) == 1)
		if (xmlTextReaderIsNamespaceDecl(r->xml) == 0)
			take_attribute(r, e);
}

static void take_text(struct reader *r, int depth)
{
	const char *text = text_of(xmlTextReaderConstValue(r->xml));
	if (depth > 0 && text[strspn(text, BLANKS)])
		r->doc->elem[r->open[depth - 1]].text = true;
}

static void check_doctype(struct reader *r)
{
	const xmlDtd *dtd = (const xmlDtd *)xmlTextReaderCurrentNode(r->xml);
	bool declares = dtd->notations != NULL;
	for (const xmlNode *n = dtd->children; n; n = n->next)
		declares |= n->type != XML_COMMENT_NODE;
	enter_markup(r);
	if (dtd->ExternalID || dtd->SystemID)
		refuse(r,
		       "the DOCTYPE names an external file, which is refused; write <!DOCTYPE %s>",
		       r->root);
	/* libxml2 keeps nothing of a declaration that it finds void, such as a wrong one of &lt;.
	 */
	struct reader ahead = *r;
	enter_markup(&ahead);
	if (!declares && !is_at(&ahead, "!"))
		return;
	r->line = ahead.line;
	refuse(r,
	       "the DOCTYPE declares something (entities, attributes), which is refused; write "
	       "<!DOCTYPE %s>",
	       r->root);
}

static void take_node(struct reader *r)
{
	int depth = xmlTextReaderDepth(r->xml);
	switch (xmlTextReaderNodeType(r->xml)) {
	case XML_READER_TYPE_ELEMENT:
		take_element(r, depth);
		break;
	case XML_READER_TYPE_TEXT:
	case XML_READER_TYPE_CDATA:
		take_text(r, depth);
		break;
	case XML_READER_TYPE_PROCESSING_INSTRUCTION:
		enter_markup(r);
		pass(r, "?>");
		add_elem(r, depth, "?");
		break;
	case XML_READER_TYPE_DOCUMENT_TYPE:
		check_doctype(r);
		break;
	case XML_READER_TYPE_ENTITY_REFERENCE:
		refuse(r, "the entity &%.40s; is refused", text_of(xmlTextReaderConstName(r->xml)));
		break;
	default:
		break;
	}
}

/* ---- reading --------------------------------------------------------------------------------- */

/*
 * The reader's own words would quote a comment or a part of a value, which may be a password. Two
 * others mislead: "Document is empty", and "Extra content".
 */
static const char *complaint(const xmlError *e)
{
	if (e->code == XML_ERR_HYPHEN_IN_COMMENT)
		return "a comment contains '--', or another comment";
	if (e->code == XML_ERR_UNDECLARED_ENTITY || e->code == XML_WAR_UNDECLARED_ENTITY)
		return "an entity is not defined; in a value, write '&' as '&amp;'";
	if (e->code == XML_ERR_DOCUMENT_EMPTY)
		return "it does not begin with a tag";
	if (e->code == XML_ERR_DOCUMENT_END)
		return "the file is cut off, or something follows its outermost element";
	return e->message ? e->message : "not well-formed";
}

/* libxml2's own complaints; the type of its second parameter differs between its versions. */
static void on_error(void *ctx, const xmlError *e)
{
	struct reader *r = ctx;
	char what[160], bytes[VT_ESCAPED_MAX];
	if (r->rc != 0 || (e->level < XML_ERR_ERROR && e->code != XML_WAR_UNDECLARED_ENTITY))
		return;
	if (e->line > 0)
		r->line = (unsigned)e->line;
	const char *odd = vt_text_beyond_ascii(bytes, r->text, e->line, e->int2);
	const char *message = complaint(e);
	vt_text_line(what, MIN(strcspn(message, "\r\n") + 1, sizeof what), message);
	if (e->code == XML_ERR_INVALID_CHAR || e->code == XML_ERR_INVALID_ENCODING)
		refuse(r,
		       "not XML in UTF-8: %s; if the file is in another encoding, say so in its "
		       "first line: <?xml version=\"1.0\" encoding=\"ISO-8859-1\"?>",
		       what);
	else
		refuse(r, "not well-formed XML: %s%s%s", what, odd[0] ? "; the line contains " : "",
		       odd);
}

/* Without XML_PARSE_NOENT and XML_PARSE_DTDLOAD, libxml2 opens no file that the text names. */
static int parse(struct reader *r, size_t len)
{
	int more = 0;
	r->xml = xmlReaderForMemory(r->text, (int)len, NULL, NULL, XML_PARSE_NONET);
	xmlTextReaderSetStructuredErrorHandler(r->xml, (xmlStructuredErrorFunc)on_error, r);
	while (r->rc == 0 && (more = xmlTextReaderRead(r->xml)) == 1 && r->rc == 0)
		take_node(r);
	xmlFreeTextReader(r->xml);
	if (more < 0 || r->doc->elems == 0)
		refuse(r, "not well-formed XML");
	return r->rc;
}

int safekit_read(struct safekit_doc *doc, const char *text, size_t len, const char *path,
		 const char *root, struct vt_fail *fail)
{
	struct reader r =
	    {.doc = doc, .root = root, .text = text, .at = text, .line = 1, .fail = fail};
	memset(doc, 0, sizeof *doc);
	snprintf(doc->path, sizeof doc->path, "%s", path);
	if (len > SAFEKIT_BYTES_MAX)
		return vt_fail(fail, -EINVAL, "%s: longer than %d bytes: not %s", doc->path,
			       SAFEKIT_BYTES_MAX, "a configuration of SafeKit");
	if (strnlen(text, len) < len)
		return vt_fail(fail, -EINVAL, "%s: a NUL byte in the file: not XML in UTF-8",
			       doc->path);
	if (text[strspn(text, BLANKS)] == '\0')
		return vt_fail(fail, -EINVAL, "%s: the file is empty", doc->path);
	return parse(&r, len);
}

const struct safekit_attr *safekit_attr(const struct safekit_doc *doc, const struct safekit_elem *e,
					const char *name)
{
	for (unsigned i = 0; i < e->attrs; i++)
		if (strcmp(doc->attr[e->first + i].name, name) == 0)
			return &doc->attr[e->first + i];
	return NULL;
}

const char *safekit_value(const struct safekit_doc *doc, const struct safekit_elem *e,
			  const char *name)
{
	const struct safekit_attr *a = safekit_attr(doc, e, name);
	return a ? a->value : "";
}

const struct safekit_elem *safekit_parent(const struct safekit_doc *doc,
					  const struct safekit_elem *e)
{
	return e->parent < 0 ? NULL : &doc->elem[e->parent];
}

void safekit_free(struct safekit_doc *doc)
{
	for (unsigned i = 0; i < doc->attrs; i++)
		g_free(doc->attr[i].value);
	doc->attrs = doc->elems = doc->macros = 0;
}
