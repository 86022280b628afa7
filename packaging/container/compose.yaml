# The same file serves both hosts. Change the addresses, and put the same pairbeat.key beside it on each.
services:
  pairbeat:
    image: localhost/pairbeat
    container_name: pairbeat
    network_mode: host
    cap_add: [NET_ADMIN, NET_RAW, SYS_NICE]
    restart: always
    stop_grace_period: 30s
    environment:
      PAIRBEAT_NODES: node1=192.168.1.11 node2=192.168.1.12
      PAIRBEAT_ADDRESSES: 192.168.1.100/24
      # PAIRBEAT_CHECK: http://127.0.0.1/
      # PAIRBEAT_WEB: 127.0.0.1:9664
    secrets: [pairbeat_key]
    volumes: ["state:/var/lib/heartbeat"]
    # Podman's default image format drops the health check of the Containerfile.
    healthcheck:
      test: [CMD, cl_status, hbstatus]

secrets:
  pairbeat_key:
    file: ./pairbeat.key

volumes:
  state:
