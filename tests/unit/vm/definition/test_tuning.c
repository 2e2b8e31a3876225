// SPDX-License-Identifier: GPL-2.0-or-later
/* Which disks get io='native' and an I/O thread. */
#include "tests/unit/unit.h"

#include <stdlib.h>

#include "vm/disks/disks.h"
#include "vm/definition/tuning.h"

#define DISK(bus, driver, more) \
	"<disk><driver cache='none' " driver "/><target bus='" bus "'/>" more "</disk>"
#define ON(index) "<address type='drive' controller='" index "'/>"
#define CONTROLLER(index, model) "<controller type='scsi' index='" index "' model='" model "'/>"

static char tuned[4096];

/* Returns how many disks were changed, and leaves the XML in `tuned`. */
static unsigned tune(const char *threads, const char *devices)
{
	unsigned count = 0;
	snprintf(tuned, sizeof tuned, "<domain>%s<devices>%s</devices></domain>", threads, devices);
	DEF_AUTO struct def_vm def = def_read(tuned);
	assert_true(def.valid);
	for (const struct def_disk *disk = def.disks; disk; disk = disk->next) {
		assert_false(vm_disk_tune(&def, disk, 7)); /* a backup would crash it */
		count += vm_disk_tune(&def, disk, 10);
		assert_false(vm_disk_is_untuned(&def, disk));
	}
	char *xml = vm_disks_format_xml(def.doc);
	snprintf(tuned, sizeof tuned, "%s", xml);
	free(xml);
	return count;
}

static void each_virtio_disk_gets_a_thread(void **)
{
	assert_int_equal(tune("", DISK("virtio", "", "") DISK("virtio", "", "")), 2);
	assert_non_null(strstr(tuned, "io=\"native\" iothread=\"1\""));
	assert_non_null(strstr(tuned, "io=\"native\" iothread=\"2\""));
	assert_non_null(strstr(tuned, "<iothreads>2<"));
}

static void scsi_disks_share_that_of_their_controller(void **)
{
	assert_int_equal(tune("", DISK("scsi", "", ON("1")) DISK("scsi", "", ON("1"))
				      DISK("scsi", "", ON("0")) CONTROLLER("0", "lsilogic")
					  CONTROLLER("1", "virtio-scsi")),
			 2);
	assert_non_null(strstr(tuned, "\"virtio-scsi\"><driver iothread=\"1\"/>"));
	assert_non_null(strstr(tuned, "<iothreads>1<"));
}

static void the_administrators_settings_stay(void **)
{
	assert_int_equal(tune("",
			      DISK("virtio", "io='threads'", "") DISK("virtio", "io='native'", "")),
			 0);
	assert_null(strstr(tuned, "iothread"));
	assert_int_equal(tune("<iothreads>1</iothreads><iothreadids><iothread "
			      "id='7'/></iothreadids>",
			      DISK("virtio", "iothread='7'", "") DISK("virtio", "", "")),
			 2);
	assert_non_null(strstr(tuned, "iothread=\"7\" io=\"native\""));
	assert_non_null(strstr(tuned, "io=\"native\" iothread=\"8\""));
	assert_non_null(strstr(tuned, "<iothreads>2<"));
	assert_non_null(strstr(tuned, "<iothread id=\"7\"/><iothread id=\"8\"/>"));
}

static void native_is_never_set_without_a_thread(void **)
{
	static const char *const others[] = {
	    DISK("sata", "", ON("0")) CONTROLLER("0", "virtio-scsi"),
	    DISK("ide", "", ""),
	    DISK("virtio", "ioeventfd='off'", ""),
	    DISK("virtio", "", "<address type='virtio-mmio'/>"),
	    DISK("virtio", "", "<readonly/>"),
	    DISK("virtio", "", "<shareable/>"),
	    DISK("scsi", "", ON("0")),
	    DISK("scsi", "", ON("0")) DISK("scsi", "", ON("0") "<readonly/>")
		CONTROLLER("0", "virtio-scsi"),
	    "<disk><driver cache='writeback'/><target bus='virtio'/></disk>",
	};
	for (size_t i = 0; i < sizeof others / sizeof others[0]; i++) {
		assert_int_equal(tune("", others[i]), 0);
		assert_null(strstr(tuned, "native"));
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(each_virtio_disk_gets_a_thread),
	    cmocka_unit_test(scsi_disks_share_that_of_their_controller),
	    cmocka_unit_test(the_administrators_settings_stay),
	    cmocka_unit_test(native_is_never_set_without_a_thread),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
