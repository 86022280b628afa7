#!/bin/sh
# Sets up one host of the gateway in gateway.md. It replaces the host's firewall.
set -eu
usage='give the inner addresses of this host and of its peer'
own=${1:?$usage} peer=${2:?$usage}

cat >/etc/nftables.conf <<EOF
flush ruleset
table ip gateway {
  chain input {
    type filter hook input priority filter
    # The host would answer a packet of an unknown connection with a reset.
    ip daddr 192.168.122.120 ct state invalid drop
    udp dport 3780 iifname eth1 ip saddr $peer accept
    udp dport 3780 drop
  }
  chain forward {
    type filter hook forward priority filter; policy drop
    ct state established,related accept
    iifname eth1 ct state new accept
  }
  chain postrouting {
    type nat hook postrouting priority srcnat
    # masquerade would use each host's own address.
    ip saddr 10.9.9.0/24 oifname eth0 snat to 192.168.122.120
  }
}
EOF

# Without caches, each connection goes into the peer's kernel at once, so a takeover needs no script.
cat >/etc/conntrackd/conntrackd.conf <<EOF
Sync {
  Mode NOTRACK {
    DisableInternalCache on
    DisableExternalCache on
    StartupResync on
  }
  UDP {
    IPv4_address $own
    IPv4_Destination_Address $peer
    Port 3780
    Interface eth1
    Checksum on
  }
}
General {
  Systemd on
  Syslog on
  LockFile /run/conntrackd.lock
  UNIX {
    Path /run/conntrackd.ctl
  }
  Filter From Userspace {
    Address Ignore {
      IPv4_address 127.0.0.1
      IPv4_address $own
      IPv4_address $peer
      IPv4_address 192.168.122.101
      IPv4_address 192.168.122.102
    }
  }
}
EOF

# conntrackd binds the host's address, which must exist by then.
mkdir -p /etc/systemd/system/conntrackd.service.d
cat >/etc/systemd/system/conntrackd.service.d/gateway.conf <<EOF
[Unit]
Wants=network-online.target
After=network-online.target
EOF

echo nf_conntrack >/etc/modules-load.d/gateway.conf
cat >/etc/sysctl.d/gateway.conf <<EOF
net.ipv4.ip_forward = 1
# A packet of an unknown connection must not create an entry with another translation.
net.netfilter.nf_conntrack_tcp_loose = 0
# The passive host does not see the sequence numbers advance.
net.netfilter.nf_conntrack_tcp_be_liberal = 1
EOF

systemctl daemon-reload
systemctl enable nftables conntrackd
systemctl restart nftables conntrackd
sysctl -p /etc/sysctl.d/gateway.conf
