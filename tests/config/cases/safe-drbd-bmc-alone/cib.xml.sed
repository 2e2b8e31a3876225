s/fence_apc_snmp/fence_ipmilan/
