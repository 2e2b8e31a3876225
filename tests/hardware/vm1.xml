<!-- SPDX-License-Identifier: GPL-2.0-or-later -->
<!-- The VM of ../guest/sector.s. Its cache mode and its security labels are libvirt's defaults. -->
<domain type='qemu'>
  <name>vm1</name>
  <memory unit='MiB'>16</memory>
  <os><type arch='x86_64' machine='pc'>hvm</type></os>
  <features><acpi/></features>
  <devices>
    <disk type='file' device='disk'>
      <driver name='qemu' type='qcow2'/>
      <source file='/var/lib/libvirt/images/vm1.qcow2'/>
      <target dev='vda' bus='virtio'/>
    </disk>
    <controller type='usb' model='none'/>
    <serial type='dev'><source path='/dev/ttyS1'/></serial>
    <memballoon model='none'/>
  </devices>
</domain>
