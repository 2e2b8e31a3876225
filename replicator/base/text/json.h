/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The members of a command's JSON, on top of json-c, which keeps them in the order in which they
 * are added. Without memory these functions end the program: a document with a member missing would
 * be taken for the truth.
 */
#ifndef VMTWIN_BASE_TEXT_JSON_H
#define VMTWIN_BASE_TEXT_JSON_H

#include <json-c/json_object.h>
#include <stdbool.h>
#include <stdint.h>
#include <stdio.h>

struct json_object *vt_json_begin(void);
/* Prints the document as one line, and frees it. */
void vt_json_end(struct json_object *document, FILE *out);
/* That line, without its end. It lasts as long as the document. */
const char *vt_json_line(struct json_object *document);

/* Each adds an empty one and returns it; the document owns it. */
struct json_object *vt_json_object(struct json_object *object, const char *key);
struct json_object *vt_json_array(struct json_object *object, const char *key);
struct json_object *vt_json_element(struct json_object *array); /* an object */

/* In a key or a text, each byte that is not UTF-8 becomes U+FFFD. */
void vt_json_text(struct json_object *object, const char *key, const char *text);
void vt_json_text_or_null(struct json_object *object, const char *key, const char *text); /* "" */
void vt_json_number(struct json_object *object, const char *key, uint64_t number);
/* As a text of hexadecimal digits: JavaScript has no numbers of 64 bits. */
void vt_json_id(struct json_object *object, const char *key, uint64_t id);
void vt_json_bool(struct json_object *object, const char *key, bool value);
void vt_json_null(struct json_object *object, const char *key);
void vt_json_append_text(struct json_object *array, const char *text);
void vt_json_append_number(struct json_object *array, uint64_t number);

#endif
