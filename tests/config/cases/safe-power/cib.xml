<cib crm_feature_set="3.16.1" validate-with="pacemaker-3.9" epoch="1" num_updates="0" admin_epoch="0">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options">
        <nvpair id="o-stonith" name="stonith-enabled" value="true"/>
        <nvpair id="o-quorum" name="no-quorum-policy" value="stop"/>
        <nvpair id="o-delay" name="priority-fencing-delay" value="2s"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="host1"/>
      <node id="2" uname="host2"/>
    </nodes>
    <resources>
      <primitive id="power-host1" class="stonith" type="fence_apc_snmp">
        <instance_attributes id="power-host1-a">
          <nvpair id="power-host1-hosts" name="pcmk_host_list" value="host1"/>
          <nvpair id="power-host1-ip" name="ip" value="10.0.0.101"/>
        </instance_attributes>
        <operations>
          <op id="power-host1-monitor" name="monitor" interval="60s"/>
        </operations>
      </primitive>
      <primitive id="power-host2" class="stonith" type="fence_apc_snmp">
        <instance_attributes id="power-host2-a">
          <nvpair id="power-host2-hosts" name="pcmk_host_list" value="host2"/>
          <nvpair id="power-host2-ip" name="ip" value="10.0.0.102"/>
        </instance_attributes>
        <operations>
          <op id="power-host2-monitor" name="monitor" interval="60s"/>
        </operations>
      </primitive>
      <clone id="vm1-mirror-clone">
        <meta_attributes id="vm1-mirror-m">
          <nvpair id="vm1-mirror-p" name="promotable" value="true"/>
        </meta_attributes>
        <primitive id="vm1-mirror" class="ocf" provider="vmtwin" type="mirror">
          <instance_attributes id="vm1-mirror-a">
            <nvpair id="vm1-mirror-unit" name="unit" value="vm1"/>
          </instance_attributes>
          <operations>
            <op id="vm1-mirror-promote" name="promote" interval="0s" timeout="90s"/>
            <op id="vm1-mirror-demote" name="demote" interval="0s" timeout="60s"/>
            <op id="vm1-mirror-stop" name="stop" interval="0s" timeout="60s"/>
          </operations>
        </primitive>
      </clone>
      <primitive id="vm1" class="ocf" provider="vmtwin" type="vm">
        <instance_attributes id="vm1-a">
          <nvpair id="vm1-unit" name="unit" value="vm1"/>
        </instance_attributes>
        <meta_attributes id="vm1-m">
          <nvpair id="vm1-priority" name="priority" value="10"/>
        </meta_attributes>
        <operations>
          <op id="vm1-stop" name="stop" interval="0s" timeout="120s"/>
        </operations>
      </primitive>
    </resources>
    <constraints>
      <rsc_location id="avoid1" rsc="power-host1" node="host1" score="-INFINITY"/>
      <rsc_location id="avoid2" rsc="power-host2" node="host2" score="-INFINITY"/>
      <rsc_colocation id="c1" rsc="vm1" with-rsc="vm1-mirror-clone" with-rsc-role="Promoted" score="INFINITY"/>
      <rsc_order id="o1" first="vm1-mirror-clone" first-action="promote" then="vm1" then-action="start"/>
    </constraints>
  </configuration>
  <status/>
</cib>
