<?xml version='1.0' encoding='utf-8'?>
<!-- Not output of virt-v2v: written after its output/create_libvirt_xml.ml (commit 0699afed), for a UEFI guest in a pool. -->
<domain type='kvm'>
  <name>erp</name>
  <memory unit='KiB'>2097152</memory>
  <currentMemory unit='KiB'>2097152</currentMemory>
  <vcpu>2</vcpu>
  <features><acpi/><apic/><pae/></features>
  <os>
    <type arch='x86_64' machine='q35'>hvm</type>
    <loader readonly='yes' type='pflash'>/usr/share/OVMF/OVMF_CODE.fd</loader>
    <nvram template='/usr/share/OVMF/OVMF_VARS.fd'/>
  </os>
  <on_poweroff>destroy</on_poweroff>
  <on_reboot>restart</on_reboot>
  <on_crash>restart</on_crash>
  <devices>
    <disk type='volume' device='disk'>
      <driver name='qemu' type='raw'/>
      <source pool='default' volume='erp-sda'/>
      <target dev='vda' bus='virtio'/>
    </disk>
    <!-- sata slot 0 is empty -->
    <disk device='cdrom' type='file'>
      <driver name='qemu' type='raw'/>
      <target dev='sdb' bus='sata'/>
    </disk>
    <disk device='floppy' type='file'>
      <driver name='qemu' type='raw'/>
      <target dev='fda'/>
    </disk>
    <interface type='bridge'>
      <source bridge='VM Network'/>
      <model type='virtio'/>
      <mac address='00:50:56:01:02:03'/>
    </interface>
    <video><model type='vga' vram='16384' heads='1'/></video>
    <graphics type='vnc' autoport='yes'/>
    <rng model='virtio'><backend model='random'>/dev/urandom</backend></rng>
    <memballoon model='virtio'/>
    <input type='tablet' bus='usb'/>
    <input type='mouse' bus='ps2'/>
    <console type='pty'/>
    <controller type='virtio-serial' model='virtio'/>
    <channel type='unix'><target type='virtio' name='org.qemu.guest_agent.0'/></channel>
  </devices>
</domain>
