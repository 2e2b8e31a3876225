// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Random writes and reads of a file's first blocks, while these go bad on either host
 *(sick-disk.c).
 *
 *	sector-mix SEED SECONDS FILE_A HEALTH_A PLACE_A FILE_B HEALTH_B PLACE_B
 *
 * FILE is in that host's mount, and begins at PLACE on its disk. Host a writes, and each of its
 *reads must have the newest bytes or fail. Prints how many sectors were spoilt, and how many reads
 *failed.
 */
#include <err.h>
#include <fcntl.h>
#include <pthread.h>
#include <stdatomic.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

#define BLOCK 4096
#define WORDS (BLOCK / sizeof(unsigned))
#define BLOCKS 16
#define LINE 31

static struct host {
	int file, health;
	long long place;
} host[2];
static atomic_uint written[BLOCKS], spoilt, failed;
static atomic_bool over;

static void write_block(unsigned b)
{
	_Alignas(BLOCK) unsigned words[WORDS];
	for (unsigned i = 0; i < WORDS; i++)
		words[i] = (written[b] + 1) * BLOCKS + b;
	if (pwrite(host[0].file, words, BLOCK, (off_t)b * BLOCK) != BLOCK)
		err(1, "write of block %u", b);
	written[b]++;
}

/* A write may be under way, so each word counts by itself. */
static bool read_block(unsigned h, unsigned b, unsigned least)
{
	_Alignas(BLOCK) unsigned words[WORDS];
	if (pread(host[h].file, words, BLOCK, (off_t)b * BLOCK) != BLOCK)
		return false;
	for (unsigned i = 0; i < WORDS; i++)
		if (words[i] % BLOCKS != b || words[i] / BLOCKS < least)
			errx(1, "block %u of host %u has write %u of block %u, after write %u", b,
			     h, words[i] / BLOCKS, words[i] % BLOCKS, least);
	return true;
}

static void set_health(unsigned h, unsigned b, const char *word)
{
	char line[2 * LINE];
	snprintf(line, sizeof line, "%-5s%-25lld\n", word, host[h].place + (long long)b * BLOCK);
	if (pwrite(host[h].health, line, LINE, (off_t)b * LINE) != LINE)
		err(1, "health");
}

/* Each of the two has half of the blocks. It reads before it would cover a wrong repair up. */
static void *writes(void *seed)
{
	for (unsigned half = *(unsigned *)seed % 2; !over;) {
		unsigned b = (unsigned)rand_r(seed) % (BLOCKS / 2) * 2 + half;
		if (rand_r(seed) % 2)
			failed += !read_block(0, b, written[b]);
		write_block(b);
		if (rand_r(seed) % 16 == 0 && fdatasync(host[0].file) < 0)
			err(1, "flush");
	}
	return NULL;
}

static void *spoils(void *seed)
{
	for (unsigned h = *(unsigned *)seed % 2; !over; spoilt++) {
		unsigned b = (unsigned)rand_r(seed) % BLOCKS;
		set_health(h, b, "bad");
		failed += !read_block(h, b, h == 0 ? written[b] : 0);
	}
	return NULL;
}

/* In every mode the other host has all earlier writes when a repair from it has ended. */
static void check_all(void)
{
	set_health(0, 0, "bad");
	for (unsigned i = 0; i < 2 * BLOCKS; i++)
		if (!read_block(i / BLOCKS, i % BLOCKS, written[i % BLOCKS]))
			err(1, "read %u", i);
}

static void cure_all(void)
{
	for (unsigned i = 0; i < 2 * BLOCKS; i++)
		set_health(i / BLOCKS, i % BLOCKS, "well");
}

int main(int argc, char **argv)
{
	pthread_t thread[4];
	unsigned seed[4];
	if (argc != 9)
		errx(2, "wrong usage");
	for (int h = 0; h < 2; h++)
		host[h] = (struct host){open(argv[3 + 3 * h], (h ? O_RDONLY : O_RDWR) | O_DIRECT),
					open(argv[4 + 3 * h], O_WRONLY), atoll(argv[5 + 3 * h])};
	cure_all();
	for (unsigned b = 0; b < BLOCKS; b++)
		write_block(b);
	check_all();
	for (unsigned i = 0; i < 4; i++) {
		seed[i] = (unsigned)atoi(argv[1]) * 4 + i;
		pthread_create(&thread[i], NULL, i < 2 ? writes : spoils, &seed[i]);
	}
	sleep((unsigned)atoi(argv[2]));
	over = true;
	for (unsigned i = 0; i < 4; i++)
		pthread_join(thread[i], NULL);
	cure_all();
	check_all();
	printf("%u %u\n", spoilt, failed);
	return 0;
}
