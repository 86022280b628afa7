# /etc/drbd.d/r0.res in haresources mode, the same on both nodes.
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
    # Marks the copy of the peer as outdated, over the heartbeat links. Needs dopd in ha.cf.
    fence-peer "/usr/lib/heartbeat/drbd-peer-outdater -t 300";
  }

  on node1 { address 10.9.9.1:7789; }
  on node2 { address 10.9.9.2:7789; }
}
