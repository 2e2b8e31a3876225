// SPDX-License-Identifier: GPL-2.0-or-later
/* exchange A B: the two names change places, which mv of Debian 12 can't do. */
#include <fcntl.h>
#include <stdio.h>

int main(int argc, char **argv)
{
	if (argc != 3)
		return 64;
	if (renameat2(AT_FDCWD, argv[1], AT_FDCWD, argv[2], RENAME_EXCHANGE) == 0)
		return 0;
	perror("exchange");
	return 1;
}
