# /etc/drbd.d/r0.res in crm mode, the same on both nodes.
resource r0 {
  device /dev/drbd0;
  disk /dev/vg0/www;
  meta-disk internal;

  net {
    # A write is complete only when both disks have it.
    protocol C;
  }
  disk {
    # When the peer is lost, writes wait until the fence handler has answered.
    fencing resource-and-stonith;
  }
  handlers {
    # Add and remove a constraint that forbids promoting the peer. They need the package pairbeat-crm.
    # The long timeouts keep the primary from writing alone while a silent peer has not been fenced.
    fence-peer "/usr/lib/drbd/crm-fence-peer.sh --timeout 86400 --dc-timeout 86400";
    after-resync-target "/usr/lib/drbd/crm-unfence-peer.sh";
  }

  on node1 { address 10.9.9.1:7789; }
  on node2 { address 10.9.9.2:7789; }
}
