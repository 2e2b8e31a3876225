# SPDX-License-Identifier: GPL-2.0-or-later
# A guest whose whole system is a boot sector: for tests that do not depend on the guest, and where the processor is emulated twice.
# It tells the oracle what writer.c does. Record N is sector N, filled with the number N.
# SeaBIOS does not ask virtio for a write cache, so QEMU flushes each write before it reports it as done.

	.code16
	.set BUFFER, 0x8000
	.set SECTOR_WORDS, 256
	.set BIOS_READ, 0x4200
	.set BIOS_WRITE, 0x4300
	.set TIMER_HOOK, 0x1c * 4
	.set TICKS_A_SECOND, 18
	.set SERIAL_DATA, 0x3f8
	.set SERIAL_STATUS, 0x3fd
	.set SERIAL_READY, 0x20
	.set ACPI_STATUS, 0x600
	.set ACPI_ENABLE, 0x602
	.set ACPI_CONTROL, 0x604
	.set ACPI_BUTTON, 0x100
	.set ACPI_OFF, 0x2000

	.macro say text
	mov $\text, %si
	call print_line
	.endm

	.macro acpi port, value
	mov $\port, %dx
	mov $\value, %ax
	out %ax, %dx
	.endm

	.macro whole_record instruction:vararg
	mov record, %ax
	mov $BUFFER, %di
	mov $SECTOR_WORDS, %cx
	\instruction
	.endm

	.globl _start
_start:	xor %ax, %ax
	mov %ax, %ds
	mov %ax, %es
	cld
	rdtsc
	mov %ax, boot_id
	acpi ACPI_ENABLE, ACPI_BUTTON
	say booted
	cli
	movl $heartbeat, TIMER_HOOK
	sti

read_back:
	incw record
	mov $BIOS_READ, %ax
	call transfer
	whole_record repe scasw
	je read_back
	decw record
	say found

write:	incw record
	whole_record rep stosw
	mov $BIOS_WRITE, %ax
	call transfer
	say acknowledged
	mov $PAUSE_TICKS, %cx
1:	hlt
	loop 1b
	mov $ACPI_STATUS, %dx
	in %dx, %ax
	test $ACPI_BUTTON, %ax
	jz write
	say shutdown
	acpi ACPI_CONTROL, ACPI_OFF
idle:	hlt
	jmp idle

# Reads or writes the record, as AX says. After an error the guest writes no more.
transfer:
	mov $request, %si
	mov $0x80, %dl			# the first disk
	int $0x13
	jnc done
	say error
	jmp idle

# The BIOS calls this at each tick of its timer. While it waits for the disk, it takes interrupts only if it can read its clock twice
# within 5 us, which a slow emulator cannot.
heartbeat:
	pusha
	push %ds
	push $0
	pop %ds
	cld
	decb ticks
	jnz 1f
	movb $TICKS_A_SECOND, ticks
	say alive
1:	pop %ds
	popa
	iret

# No heartbeat may come in the middle of a line.
print_line:
	pushf
	cli
	call print
	popf
	ret

# Prints the text at SI, with the record's number for each %, and the boot's id for each @.
print:	lodsb
	test %al, %al
	jz done
	cmp $'%', %al
	je 1f
	cmp $'@', %al
	je 2f
	call print_character
	jmp print
1:	mov record, %ax
	jmp 3f
2:	mov boot_id, %ax
3:	call print_number
	jmp print

print_number:				# AX
	xor %dx, %dx
	mov $10, %bx
	div %bx
	push %dx
	test %ax, %ax
	jz 1f
	call print_number
1:	pop %ax
	add $'0', %al
print_character:			# AL
	mov %al, %ah
	mov $SERIAL_STATUS, %dx
1:	in %dx, %al
	test $SERIAL_READY, %al
	jz 1b
	mov %ah, %al
	mov $SERIAL_DATA, %dx
	out %al, %dx
done:	ret

request:	.word 16, 1, BUFFER, 0	# its size, sectors, offset and segment; then the sector's number
record:		.quad 0
boot_id:	.word 0
ticks:		.byte TICKS_A_SECOND
booted:		.asciz "\nBOOT sector @\n"
alive:		.asciz "ALIVE @ ok\n"
found:		.asciz "FOUND % % OK\n"
acknowledged:	.asciz "ACK % ok\n"
shutdown:	.asciz "SHUTDOWN\n"
error:		.asciz "ERROR record %\n"

	.org 510
	.word 0xaa55
