<?xml version="1.0" encoding="utf-8"?>
<!-- SPDX-License-Identifier: GPL-2.0-or-later -->
<service>
  <short>vmtwin</short>
  <description>The other host of a vmtwin pair: the cluster, and the mirrors and live moves of 128 units on their default ports.</description>
  <include service="high-availability"/>
  <port protocol="tcp" port="7790-7917"/>
</service>
