# SPDX-License-Identifier: GPL-2.0-or-later
# A guest that costs no processor time: a boot sector that prints one empty line and halts.

	.code16
	.set SERIAL_DATA, 0x3f8
	.set TIMER_COUNT, 0x40
	.set TIMER_MODE, 0x43
	.set TIMER_ONCE, 0x30

	cli
	mov $TIMER_ONCE, %al		# or QEMU wakes up for each tick
	out %al, $TIMER_MODE
	out %al, $TIMER_COUNT
	out %al, $TIMER_COUNT
	mov $SERIAL_DATA, %dx
	mov $'\n', %al
	out %al, %dx
1:	hlt
	jmp 1b

	.org 510
	.word 0xaa55
