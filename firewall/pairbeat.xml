<?xml version="1.0" encoding="utf-8"?>
<service>
  <short>Pairbeat</short>
  <description>Keepalives and cluster messages between the two nodes of a Pairbeat pair, on the default udpport.</description>
  <port protocol="udp" port="694"/>
</service>
