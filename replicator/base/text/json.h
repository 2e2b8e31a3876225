/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Builds the JSON output of commands, on top of json-c, which keeps members in the order in which
 * they are added. In keys and strings, each byte that is not UTF-8 becomes U+FFFD. Without memory
 * these functions end the program: a document with a member missing would be taken for the truth.
 */
#ifndef VMTWIN_BASE_TEXT_JSON_H
#define VMTWIN_BASE_TEXT_JSON_H

#include <json-c/json_object.h>
#include <stdbool.h>
#include <stdint.h>
#include <stdio.h>

/* Returns a new, empty JSON object, never NULL. vt_json_end() prints and frees it. */
struct json_object *vt_json_begin(void);
/* Prints the document as one line, and frees it. */
void vt_json_end(struct json_object *document, FILE *out);
/* Returns the document as one line without a newline. The document owns the string. */
const char *vt_json_line(struct json_object *document);

/* Adds an empty object under key and returns it. The document owns it. */
struct json_object *vt_json_object(struct json_object *object, const char *key);
/* Adds an empty array under key and returns it. The document owns it. */
struct json_object *vt_json_array(struct json_object *object, const char *key);
/* Appends an empty object to the array and returns it. The document owns it. */
struct json_object *vt_json_element(struct json_object *array);

/* Adds a copy of text under key, as a string. Each byte that is not UTF-8 becomes U+FFFD. */
void vt_json_text(struct json_object *object, const char *key, const char *text);
/* Adds a copy of text under key, or JSON's null if text is "". text must not be NULL. */
void vt_json_text_or_null(struct json_object *object, const char *key, const char *text);
/* Adds the number under key. */
void vt_json_number(struct json_object *object, const char *key, uint64_t number);
/* Adds id under key as a string of 16 hexadecimal digits: JavaScript has no 64-bit numbers. */
void vt_json_id(struct json_object *object, const char *key, uint64_t id);
/* Adds true or false under key. */
void vt_json_bool(struct json_object *object, const char *key, bool value);
/* Adds JSON's null under key. */
void vt_json_null(struct json_object *object, const char *key);
/* Appends a copy of text to the array, as a string. */
void vt_json_append_text(struct json_object *array, const char *text);
/* Appends the number to the array. */
void vt_json_append_number(struct json_object *array, uint64_t number);

#endif
