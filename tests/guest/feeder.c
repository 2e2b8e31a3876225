// SPDX-License-Identifier: GPL-2.0-or-later
/* Arms and feeds the VM's watchdog i6300esb, if it has one: the guest's kernel has no driver. */
#include <fcntl.h>
#include <glob.h>
#include <stdint.h>
#include <stdio.h>
#include <string.h>
#include <sys/mman.h>
#include <unistd.h>

#define ID "\x86\x80\xab\x25"
#define STAGE_TICKS (10 * 1024) /* about ten seconds, for each of its two stages */
enum { CONFIG_LOCK = 0x68, LOCK_ENABLE = 2 };
enum { TIMER_1 = 0, TIMER_2 = 4, RELOAD = 12, RELOAD_NOW = 0x100 };

static void unlock(volatile char *registers)
{
	*(volatile uint16_t *)(registers + RELOAD) = 0x80;
	*(volatile uint16_t *)(registers + RELOAD) = 0x86;
}

static int open_in(const char *device, const char *name)
{
	char path[256];
	snprintf(path, sizeof path, "%s/%s", device, name);
	return open(path, O_RDWR);
}

static int feed(const char *device, int config)
{
	const char enable = LOCK_ENABLE;
	if (write(open_in(device, "enable"), "1", 1) != 1)
		return 1;
	volatile char *registers =
	    mmap(NULL, 4096, PROT_READ | PROT_WRITE, MAP_SHARED, open_in(device, "resource0"), 0);
	if (registers == MAP_FAILED)
		return 1;
	for (int timer = TIMER_1; timer <= TIMER_2; timer += 4) {
		unlock(registers);
		*(volatile uint32_t *)(registers + timer) = STAGE_TICKS;
	}
	if (pwrite(config, &enable, 1, CONFIG_LOCK) != 1)
		return 1;
	puts("WATCHDOG armed");
	fflush(stdout);
	for (;; sleep(1)) {
		unlock(registers);
		*(volatile uint16_t *)(registers + RELOAD) = RELOAD_NOW;
	}
}

int main(void)
{
	glob_t all;
	char id[4];
	if (glob("/sys/bus/pci/devices/*", 0, NULL, &all) != 0)
		return 1;
	for (size_t i = 0; i < all.gl_pathc; i++) {
		int config = open_in(all.gl_pathv[i], "config");
		if (read(config, id, sizeof id) == sizeof id && memcmp(id, ID, sizeof id) == 0)
			return feed(all.gl_pathv[i], config);
	}
	return 0;
}
