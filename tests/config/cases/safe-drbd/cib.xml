<?xml version="1.0" encoding="UTF-8"?>
<cib validate-with="pacemaker-3.9" admin_epoch="0" epoch="1" num_updates="0">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options">
        <nvpair id="cib-bootstrap-options-no-quorum-policy" name="no-quorum-policy" value="stop"/>
        <nvpair id="cib-bootstrap-options-priority-fencing-delay" name="priority-fencing-delay" value="2s"/>
        <nvpair id="cib-bootstrap-options-stonith-enabled" name="stonith-enabled" value="true"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="host1"/>
      <node id="2" uname="host2"/>
    </nodes>
    <resources>
      <primitive id="power-host1" class="stonith" type="fence_apc_snmp">
        <instance_attributes id="power-host1-instance_attributes">
          <nvpair id="power-host1-instance_attributes-ip" name="ip" value="10.0.0.101"/>
          <nvpair id="power-host1-instance_attributes-username" name="username" value="admin"/>
          <nvpair id="power-host1-instance_attributes-password_script" name="password_script" value="/etc/vmtwin/ipmi-host1"/>
          <nvpair id="power-host1-instance_attributes-lanplus" name="lanplus" value="1"/>
          <nvpair id="power-host1-instance_attributes-pcmk_host_list" name="pcmk_host_list" value="host1"/>
        </instance_attributes>
        <operations>
          <op id="power-host1-monitor-interval-60s" name="monitor" interval="60s"/>
        </operations>
      </primitive>
      <primitive id="power-host2" class="stonith" type="fence_apc_snmp">
        <instance_attributes id="power-host2-instance_attributes">
          <nvpair id="power-host2-instance_attributes-ip" name="ip" value="10.0.0.102"/>
          <nvpair id="power-host2-instance_attributes-username" name="username" value="admin"/>
          <nvpair id="power-host2-instance_attributes-password_script" name="password_script" value="/etc/vmtwin/ipmi-host2"/>
          <nvpair id="power-host2-instance_attributes-lanplus" name="lanplus" value="1"/>
          <nvpair id="power-host2-instance_attributes-pcmk_host_list" name="pcmk_host_list" value="host2"/>
        </instance_attributes>
        <operations>
          <op id="power-host2-monitor-interval-60s" name="monitor" interval="60s"/>
        </operations>
      </primitive>
      <clone id="vm1-drbd-clone">
        <primitive id="vm1-drbd" class="ocf" provider="linbit" type="drbd">
          <instance_attributes id="vm1-drbd-instance_attributes">
            <nvpair id="vm1-drbd-instance_attributes-drbd_resource" name="drbd_resource" value="vm1"/>
          </instance_attributes>
          <meta_attributes id="vm1-drbd-meta_attributes">
            <nvpair id="vm1-drbd-meta_attributes-failure-timeout" name="failure-timeout" value="10min"/>
            <nvpair id="vm1-drbd-meta_attributes-migration-threshold" name="migration-threshold" value="3"/>
          </meta_attributes>
          <operations>
            <op id="vm1-drbd-demote-interval-0s" name="demote" interval="0s" timeout="90s"/>
            <op id="vm1-drbd-promote-interval-0s" name="promote" interval="0s" timeout="90s"/>
            <op id="vm1-drbd-stop-interval-0s" name="stop" interval="0s" timeout="100s"/>
          </operations>
        </primitive>
        <meta_attributes id="vm1-drbd-clone-meta_attributes">
          <nvpair id="vm1-drbd-clone-meta_attributes-clone-max" name="clone-max" value="2"/>
          <nvpair id="vm1-drbd-clone-meta_attributes-clone-node-max" name="clone-node-max" value="1"/>
          <nvpair id="vm1-drbd-clone-meta_attributes-interleave" name="interleave" value="true"/>
          <nvpair id="vm1-drbd-clone-meta_attributes-notify" name="notify" value="true"/>
          <nvpair id="vm1-drbd-clone-meta_attributes-promotable" name="promotable" value="true"/>
          <nvpair id="vm1-drbd-clone-meta_attributes-promoted-max" name="promoted-max" value="1"/>
          <nvpair id="vm1-drbd-clone-meta_attributes-promoted-node-max" name="promoted-node-max" value="1"/>
        </meta_attributes>
      </clone>
      <primitive id="vm1" class="ocf" provider="vmtwin" type="vm">
        <instance_attributes id="vm1-instance_attributes">
          <nvpair id="vm1-instance_attributes-config" name="config" value="/etc/vmtwin/domains/vm1.xml"/>
          <nvpair id="vm1-instance_attributes-domain" name="domain" value="vm1"/>
        </instance_attributes>
        <meta_attributes id="vm1-meta_attributes">
          <nvpair id="vm1-meta_attributes-failure-timeout" name="failure-timeout" value="24h"/>
          <nvpair id="vm1-meta_attributes-migration-threshold" name="migration-threshold" value="3"/>
          <nvpair id="vm1-meta_attributes-priority" name="priority" value="10"/>
          <nvpair id="vm1-meta_attributes-resource-stickiness" name="resource-stickiness" value="100"/>
        </meta_attributes>
        <operations>
          <op id="vm1-stop-interval-0s" name="stop" interval="0s" timeout="120s"/>
        </operations>
      </primitive>
    </resources>
    <constraints>
      <rsc_location id="location-power-host1-host1--INFINITY" rsc="power-host1" node="host1" score="-INFINITY"/>
      <rsc_location id="location-power-host2-host2--INFINITY" rsc="power-host2" node="host2" score="-INFINITY"/>
      <rsc_colocation id="colocation-vm1-vm1-drbd-clone-INFINITY" rsc="vm1" rsc-role="Started" with-rsc="vm1-drbd-clone" with-rsc-role="Promoted" score="INFINITY"/>
      <rsc_order id="order-vm1-drbd-clone-vm1-mandatory" first="vm1-drbd-clone" first-action="promote" then="vm1" then-action="start"/>
    </constraints>
  </configuration>
  <status/>
</cib>
