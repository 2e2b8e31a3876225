// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * churn MIB: changes one byte in each page of so much memory, for ever. Even a guest that QEMU lets
 * run for a hundredth of the time then changes more than a slow network carries.
 */
#include <stdlib.h>
#include <sys/resource.h>

#define PAGE 4096

int main(int argc, char **argv)
{
	size_t bytes = argc == 2 ? strtoul(argv[1], NULL, 10) << 20 : 0;
	volatile unsigned char *memory = bytes ? calloc(1, bytes) : NULL;
	if (!memory)
		return 2;
	setpriority(PRIO_PROCESS, 0, 19); /* the writer goes first */
	for (unsigned char round = 1;; round += 2) /* never 0: a page of zeroes is not sent */
		for (size_t at = 0; at < bytes; at += PAGE)
			memory[at] = round;
}
