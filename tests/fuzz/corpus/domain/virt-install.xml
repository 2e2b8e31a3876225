<!-- Printed by virt-install 4.1.0, on the test driver of libvirt. Its xpath options added the secrets of the disks. -->
<domain type="kvm">
  <name>db</name>
  <uuid>00000000-1111-2222-3333-444444444444</uuid>
  <metadata>
    <libosinfo:libosinfo xmlns:libosinfo="http://libosinfo.org/xmlns/libvirt/domain/1.0">
      <libosinfo:os id="http://debian.org/debian/11"/>
    </libosinfo:libosinfo>
  </metadata>
  <memory>4194304</memory>
  <currentMemory>4194304</currentMemory>
  <vcpu>2</vcpu>
  <os firmware="efi">
    <type arch="x86_64" machine="q35">hvm</type>
    <boot dev="hd"/>
  </os>
  <features>
    <acpi/>
    <apic/>
  </features>
  <cpu mode="custom" match="exact">
    <model>Skylake-Client</model>
  </cpu>
  <clock offset="utc">
    <timer name="rtc" tickpolicy="catchup"/>
    <timer name="pit" tickpolicy="delay"/>
    <timer name="hpet" present="no"/>
  </clock>
  <pm>
    <suspend-to-mem enabled="no"/>
    <suspend-to-disk enabled="no"/>
  </pm>
  <devices>
    <emulator>/usr/bin/qemu-system-x86_64</emulator>
    <disk type="file" device="disk">
      <driver name="qemu" type="qcow2" cache="none" discard="unmap"/>
      <source file="/var/lib/libvirt/images/db.qcow2">
        <encryption format="luks">
          <secret type="passphrase" uuid="11111111-1111-4111-8111-111111111111"/>
        </encryption>
      </source>
      <target dev="vda" bus="virtio"/>
    </disk>
    <disk type="network" device="disk">
      <driver name="qemu"/>
      <source protocol="rbd" name="pool/db">
        <host name="ceph.example"/>
      </source>
      <target dev="vdb" bus="virtio"/>
      <shareable/>
      <auth username="admin">
        <secret type="ceph" usage="client.admin"/>
      </auth>
    </disk>
    <disk type="file" device="disk">
      <driver name="qemu" type="raw" discard="unmap"/>
      <source file="/var/lib/libvirt/images/tools.raw"/>
      <target dev="vdc" bus="virtio"/>
      <readonly/>
    </disk>
    <controller type="pci" model="pcie-root"/>
    <controller type="usb" model="qemu-xhci" ports="15"/>
    <interface type="bridge">
      <source bridge="br0"/>
      <mac address="00:11:22:33:44:55"/>
      <model type="virtio"/>
    </interface>
    <console type="pty"/>
    <channel type="unix">
      <source mode="bind"/>
      <target type="virtio" name="org.qemu.guest_agent.0"/>
    </channel>
    <tpm>
      <backend type="emulator" version="2.0">
        <encryption secret="22222222-2222-4222-8222-222222222222"/>
      </backend>
    </tpm>
    <memballoon model="virtio"/>
    <rng model="virtio">
      <backend model="random">/dev/urandom</backend>
    </rng>
  </devices>
</domain>

