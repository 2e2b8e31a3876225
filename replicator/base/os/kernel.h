/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Constants of Linux that the headers of RHEL 9 and Ubuntu 22.04 lack. */
#ifndef VMTWIN_BASE_OS_KERNEL_H
#define VMTWIN_BASE_OS_KERNEL_H

#include <linux/magic.h>
#include <sys/mman.h>

#ifndef FUSE_SUPER_MAGIC
#define FUSE_SUPER_MAGIC 0x65735546
#endif

#ifndef MADV_DONTNEED_LOCKED
#define MADV_DONTNEED_LOCKED 24 /* before Linux 5.18 the call fails with EINVAL */
#endif

#endif
