// SPDX-License-Identifier: GPL-2.0-or-later
#include "base/text/base64.h"

#include <gnutls/gnutls.h>

#define LINE_BYTES 57
#define LINE_LETTERS 76

/* Line ends mean nothing in base64, wherever they are. */
static unsigned read_piece(FILE *in, unsigned char piece[LINE_LETTERS], bool encode)
{
	unsigned len = 0;
	for (int c; len < (encode ? LINE_BYTES : LINE_LETTERS) && (c = getc(in)) != EOF;)
		if (encode || c != '\n')
			piece[len++] = (unsigned char)c;
	return len;
}

static bool convert(FILE *in, FILE *out, bool encode)
{
	unsigned char piece[LINE_LETTERS];
	gnutls_datum_t from = {.data = piece}, to;
	while ((from.size = read_piece(in, piece, encode)) > 0) {
		int rc;
		if (encode)
			rc = gnutls_base64_encode2(&from, &to);
		else
			rc = gnutls_base64_decode2(&from, &to);
		if (rc < 0)
			return false;
		fwrite(to.data, 1, to.size, out);
		fputs(encode ? "\n" : "", out);
		gnutls_free(to.data);
	}
	return !ferror(in) && fflush(out) == 0 && !ferror(out);
}

bool vt_base64_encode(FILE *in, FILE *out)
{
	return convert(in, out, true);
}

bool vt_base64_decode(FILE *in, FILE *out)
{
	return convert(in, out, false);
}
