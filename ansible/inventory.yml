---
# Replace the hosts and the values, then run: ansible-playbook -i inventory.yml site.yml
# roles/pairbeat/defaults/main.yml explains every variable.
pair:
  hosts:
    node1:
    node2:
  vars:
    pairbeat_packages: "{{ query('ansible.builtin.fileglob', playbook_dir ~ '/../release/pairbeat_*_amd64.deb') }}"
    pairbeat_address: 192.168.122.100/24
    pairbeat_services: [nginx]
