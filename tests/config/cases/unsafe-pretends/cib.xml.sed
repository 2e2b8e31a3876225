/id="power-host1"/s/fence_apc_snmp/fence_dummy/
