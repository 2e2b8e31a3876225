// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Preloaded into a host's QEMU. When a guest of the emulated KVM writes CR8 while an interrupt
 * waits, as UEFI's timer does, QEMU 7.2 raises that interrupt without its global lock, and aborts.
 * This takes the lock for it. It works where the emulator is a module, as on Debian 12.
 */
#include <dlfcn.h>
#include <stdbool.h>

#define MODULE "/usr/lib/x86_64-linux-gnu/qemu/accel-tcg-x86_64.so"

bool qemu_mutex_iothread_locked(void) __attribute__((weak));
void qemu_mutex_lock_iothread_impl(const char *file, int line) __attribute__((weak));
void qemu_mutex_unlock_iothread(void) __attribute__((weak));
void tcg_handle_interrupt(void *cpu, int mask);

void tcg_handle_interrupt(void *cpu, int mask)
{
	static __typeof__(tcg_handle_interrupt) *real;
	bool locked = qemu_mutex_iothread_locked();

	if (!locked)
		qemu_mutex_lock_iothread_impl(__FILE__, __LINE__);
	if (!real)
		*(void **)&real = dlsym(dlopen(MODULE, RTLD_NOW | RTLD_NOLOAD), __func__);
	real(cpu, mask);
	if (!locked)
		qemu_mutex_unlock_iothread();
}
