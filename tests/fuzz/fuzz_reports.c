// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * What a host reports of a VM's hardware, snapshots and job: any keys. What is taken from them fits
 * its arrays, has no control character, and is taken alike when it is reported again.
 */
#include "tests/fuzz/fuzz.h"

#include "base/job/report.h"
#include "base/ready/hardware.h"
#include "base/ready/snapshot.h"

static void take_hardware(const struct vt_kv *kv)
{
	static struct vt_hardware h, again;
	static struct vt_kv reported;
	vt_hardware_take(&h, kv, "");
	require(h.disks <= VT_HARDWARE_DISKS && h.drives <= VT_HARDWARE_DRIVES);
	for (unsigned i = 0; i < h.disks; i++)
		require(is_one_line(h.disk[i].name) && h.disk[i].change <= VT_DEVICE_GOES);
	for (unsigned i = 0; i < h.drives; i++)
		require(is_one_line(h.drive[i].name) && is_one_line(h.drive[i].medium));
	vt_kv_init(&reported);
	vt_hardware_put(&h, VT_KV_MAX, &reported);
	vt_hardware_take(&again, &reported, "");
	require(again.known == h.known && again.memory_mib.next == h.memory_mib.next);
}

static void take_snapshots(const struct vt_kv *kv)
{
	static struct vt_snapshots line, again;
	static struct vt_kv reported;
	char text[VT_SNAPSHOT_TEXT];
	vt_snapshots_take(&line, kv, "");
	require(line.count <= VT_SNAPSHOTS_MAX + 1);
	require(is_one_line(vt_snapshots_names(&line, 0, text)));
	for (unsigned i = 0; i < line.count; i++) {
		require(vt_snapshot_name_ok(line.item[i].name));
		require(is_one_line(vt_snapshot_text(&line, &line.item[i], "vm1", 1 << 30, text)));
	}
	vt_kv_init(&reported);
	vt_snapshots_put_sum(&line, &reported);
	vt_snapshots_put_each(&line, &reported, VT_KV_MAX);
	vt_snapshots_take(&again, &reported, "");
	require(vt_snapshots_same(&line, &again));
}

static void take_job(const struct vt_kv *kv)
{
	char text[VT_JOB_TEXT];
	const struct vt_job job = vt_job_take(kv, "");
	if (job.kind != VT_JOB_NONE)
		require(is_one_line(vt_job_text(&job, "vm1", text)));
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	static struct vt_kv kv;
	if (vt_kv_decode(&kv, data, size) != 0)
		return 0;
	take_hardware(&kv);
	take_snapshots(&kv);
	take_job(&kv);
	return 0;
}
