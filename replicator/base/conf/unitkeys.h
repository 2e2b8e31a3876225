/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * All keys of a unit's file; vmtwin-unit(5) says what they mean. A row has the key's name, its
 * field, its syntax (enum vt_conf_kind), when a change takes effect (enum vt_key_effect), and then
 * members of struct vt_key (base/conf/key.h).
 *
 * UNIT_KEY: every program checks it. The field is in struct vt_unitconf, and its functions are in
 * base/conf/unitconf.c. A new one is not always_written, because the previous release refuses it.
 *
 * VM_KEY: only vmtwin-config checks its value. The field is in struct config_unit, and its
 * functions are in crm-config/plan/model/keys.c.
 *
 * SITE_KEY: as VM_KEY, but it is about the hosts, so all files must agree. The field is in struct
 * config_site. Its place is the site's file, vmtwin-site.conf(5).
 *
 * Those two files define the three macros and include this one, so it has no include guard.
 * MODEL() marks a function that only the second one has.
 */
/* clang-format off */
UNIT_KEY("directory", directory, TEXT, FIXED, VT_KEY_TEXT(path_fault), .always_written = true,
	 .suffixes = "/")
UNIT_KEY("hosts", hosts, LIST, FIXED, .read = read_hosts, .write = write_hosts,
	 .always_written = true,
	 .of_site = true)
UNIT_KEY("store", store, TEXT, FIXED, VT_KEY_TEXT(path_fault), .always_written = true,
	 .suffixes = "/")
UNIT_KEY("domain", domain, TEXT, FIXED, VT_KEY_TEXT(domain_fault), .always_written = true)
UNIT_KEY("mode", mode, WORDS, NOW,
	 VT_KEY_CHOICE("unknown mode; known: sync, semi, flush, async", VT_MODE_NAMES),
	 .preset = "sync", .always_written = true,
	 .may_differ = "The unit works in the stricter one, or in sync")
UNIT_KEY("port", port, WORDS, FIXED, VT_KEY_NUMBER(1, 65535), .preset = "7790",
	 .always_written = true)
UNIT_KEY("timing", fast, WORDS, AT_START,
	 VT_KEY_CHOICE("must be normal or fast", "normal", "fast"), .preset = "normal",
	 .of_site = true)
UNIT_KEY("link_timeout_ms", link_timeout_ms, MS, AT_START, VT_KEY_NUMBER(1000, 60000),
	 .preset = "5000", .fast = VT_FAST_LINK_MS, .always_written = true)
UNIT_KEY("lease_ms", lease_ms, MS, AT_START, VT_KEY_NUMBER(5000, 600000),
	 .preset = "30000", .fast = VT_FAST_LEASE_MS, .always_written = true)
UNIT_KEY("outdate_timeout_ms", outdate_timeout_ms, MS, AT_START, VT_KEY_NUMBER(1000, 60000),
	 .preset = "5000", .fast = VT_FAST_OUTDATE_MS, .always_written = true)
UNIT_KEY("allow_unfenced", allow_unfenced, WORDS, NOW,
	 VT_KEY_CHOICE("must be yes or no", "no", "yes"), .preset = "no", .of_network = true)
UNIT_KEY("failover", manual_failover, WORDS, AT_START,
	 VT_KEY_CHOICE("must be auto or manual", "auto", "manual"), .preset = "auto")
UNIT_KEY("resync_max_mbps", resync_max_mbps, WORDS, NOW, VT_KEY_NUMBER(0, 1000000), .preset = "0",
	 .choices = {"0"}, .suffixes = "Mbps Mbit Mbit/s",
	 .may_differ = "The limit of the host that has the VM applies")
UNIT_KEY("compress", compress, WORDS, NOW,
	 VT_KEY_CHOICE("must be auto or off", "off", "auto"), .preset = "auto")
UNIT_KEY("undo", undo, WORDS, AT_START,
	 VT_KEY_CHOICE("must be auto, required or off", [VT_UNDO_AUTO] = "auto",
		       [VT_UNDO_REQUIRED] = "required", [VT_UNDO_OFF] = "off"),
	 .preset = "auto",
	 .may_differ = "Each host goes by its own, so an older copy may be missing")
UNIT_KEY("lag_max_mib", lag_max_mib, MIB, AT_START, VT_KEY_NUMBER(4, 256), .preset = "16",
	 .may_differ = "The host that has the VM decides how much a failover may lose")
UNIT_KEY("lag_max_s", lag_max_s, SECONDS, AT_START, VT_KEY_NUMBER(1, 20), .preset = "5",
	 .may_differ = "The host that has the VM decides how much a failover may lose")
UNIT_KEY("disk_timeout_s", disk_timeout_s, SECONDS, AT_START, VT_KEY_NUMBER(10, 600),
	 .preset = "180", .may_differ = "Each host waits for its own disk")

SITE_KEY("cluster", cluster, WORDS, BY_HAND, VT_KEY_TEXT(MODEL(cluster_fault)), .preset = "vmtwin")
SITE_KEY("token_ms", token_ms, MS, BY_HAND, VT_KEY_NUMBER(1000, 30000),
	 .preset = VT_KEY_TEXT_OF(VT_TOKEN_DEFAULT_MS), .fast = VT_FAST_TOKEN_MS)
SITE_KEY("witness", witness, LIST, BY_HAND, .read = MODEL(read_witness),
	 .choices = {"none", "ping:", "tcp:", "qdevice:"})
SITE_KEY("witness_need", witness_all, WORDS, BY_HAND,
	 VT_KEY_CHOICE("must be any or all", "any", "all"), .preset = "any")

VM_KEY("prefer", prefer, WORDS, NOW, .read = MODEL(read_prefer), .choices = {"none"},
       .names = VT_KEY_NAMES_HOST)
VM_KEY("restarts", restarts, WORDS, NOW, VT_KEY_NUMBER(1, 1000), .preset = "2")
VM_KEY("restart_window", restart_window, CIB_TIME, NOW, .read = MODEL(read_window), .preset = "24h")
VM_KEY("start_after", conf.start_after, LIST, NOW, .read = MODEL(check_start_after),
       .choices = {"none"}, .names = VT_KEY_NAMES_UNITS)
VM_KEY("start_delay", start_delay_s, SECONDS, NOW, VT_KEY_NUMBER(0, 600), .preset = "0",
       .of_order = true)
VM_KEY("start_tries", start_tries, WORDS, NOW, VT_KEY_NUMBER(1, 60), .preset = "5")
VM_KEY("start_interval", start_interval_s, SECONDS, NOW, VT_KEY_NUMBER(1, 300), .preset = "5")
VM_KEY("stop_tries", stop_tries, WORDS, NOW, VT_KEY_NUMBER(1, 60))
VM_KEY("stop_interval", stop_interval_s, SECONDS, NOW, VT_KEY_NUMBER(1, 300), .preset = "5")
VM_KEY("on_guest_shutdown", stay_off, WORDS, NOW,
       VT_KEY_CHOICE("must be restart or stay_off", "restart", "stay_off"), .preset = "restart")
VM_KEY("guest_check", guest_check, WORDS, NOW,
       VT_KEY_CHOICE("must be off, agent or watchdog", "off", "agent", "watchdog"), .preset = "off")
VM_KEY("guest_timeout", guest_timeout_s, SECONDS, NOW, VT_KEY_NUMBER(10, 3600), .preset = "120")
VM_KEY("require_ping", ping, LIST, NOW, .read = MODEL(read_ping), .choices = {"none"},
       .of_network = true)
VM_KEY("storage", conf.drbd, WORDS, FIXED,
	 VT_KEY_CHOICE("must be vmtwin or drbd", "vmtwin", "drbd"))
VM_KEY("drbd_device", drbd_device, WORDS, FIXED, VT_KEY_TEXT(MODEL(drbd_device_fault)))
VM_KEY("drbd_disk", drbd_disk, WORDS, FIXED, VT_KEY_TEXT(MODEL(drbd_disk_fault)))

SITE_KEY("ring0", ring[0], LIST, BY_HAND, .read = MODEL(read_ring))
SITE_KEY("ring1", ring[1], LIST, BY_HAND, .read = MODEL(read_ring))
SITE_KEY("ring2", ring[2], LIST, BY_HAND, .read = MODEL(read_ring))
SITE_KEY("ring3", ring[3], LIST, BY_HAND, .read = MODEL(read_ring))
SITE_KEY("ring4", ring[4], LIST, BY_HAND, .read = MODEL(read_ring))
SITE_KEY("ring5", ring[5], LIST, BY_HAND, .read = MODEL(read_ring))
SITE_KEY("ring6", ring[6], LIST, BY_HAND, .read = MODEL(read_ring))
SITE_KEY("ring7", ring[7], LIST, BY_HAND, .read = MODEL(read_ring))
/* HOST stands for a node name. */
SITE_KEY("fence.HOST", power[0], WORDS, NOW, .read = MODEL(read_power))
SITE_KEY("fence2.HOST", power[1], WORDS, NOW, .read = MODEL(read_power))
/* clang-format on */
