---
- name: Check the variables
  ansible.builtin.fail:
    msg: "{{ mistakes | selectattr('found') | map(attribute='text') | join(' ') }} Nothing was changed."
  when: mistakes | selectattr('found') | list | length > 0
  vars:
    mistakes:
      - found: "{{ ansible_play_hosts_all | length != 2 or ansible_play_batch | length != 2 }}"
        text: The play must reach exactly the two hosts of one pair, without "serial".
      - found: "{{ pairbeat_mode not in ['crm', 'haresources'] }}"
        text: pairbeat_mode must be "crm" or "haresources".
      - found: "{{ pairbeat_packages is string or pairbeat_services is string or pairbeat_links is string }}"
        text: pairbeat_packages, pairbeat_services and pairbeat_links must be lists.
      - found: "{{ pairbeat_resources is not string or pairbeat_ha_cf is not string or pairbeat_conf is not string }}"
        text: pairbeat_resources, pairbeat_ha_cf and pairbeat_conf must be text.
      - found: "{{ pairbeat_address is not match('([0-9A-Fa-f.:]+(/[0-9]+)?)?$') }}"
        text: pairbeat_address must have the form IP/PREFIX.
      - found: "{{ not pairbeat_address and (pairbeat_services | length > 0 or not pairbeat_resources) }}"
        text: Set pairbeat_address, or describe all resources in pairbeat_resources.
      - found: "{{ pairbeat_deadtime | float <= 0 }}"
        text: pairbeat_deadtime must be a number of seconds.

- name: Read the host name and the addresses
  ansible.builtin.setup:
    gather_subset: ["!all", "!min", platform, network]

- name: Read the status
  ansible.builtin.command: env pairbeat status --json
  register: pairbeat_status
  check_mode: false
  changed_when: false
  # 102 means that the daemon is stopped, and 127 that Pairbeat is not installed.
  failed_when: pairbeat_status.rc not in [102, 127] and 'verdict' not in pairbeat_status.stdout

- name: Read the present settings
  ansible.builtin.command:
    argv:
      - grep
      - -shioE
      - ^(# The Ansible role|\s*(node|witness|watchdog)\b|\s*(crm|pacemaker)\s+(respawn|on|yes|true))
      - /etc/ha.d/ha.cf
      - /etc/ha.d/pairbeat.conf
  register: pairbeat_settings
  check_mode: false
  changed_when: false
  failed_when: false

- name: Find out whether haresources has a group
  ansible.builtin.command: grep -qs '^ *[^# ]' /etc/ha.d/haresources
  when: pairbeat_mode == 'haresources'
  register: pairbeat_groups
  check_mode: false
  changed_when: false
  failed_when: false

- name: Read the modes of the present files
  ansible.builtin.stat:
    path: /etc/ha.d/{{ item }}
    follow: true
    get_checksum: false
  loop: "{{ __pairbeat_files }}"
  register: pairbeat_present

- name: Find the files that may contain a password
  ansible.builtin.command:
    argv: "{{ ['grep', '-sliE', __pairbeat_secret] + __pairbeat_files | map('regex_replace', '^', '/etc/ha.d/') | list }}"
  register: pairbeat_sensitive
  check_mode: false
  changed_when: false
  failed_when: false

- name: Read the key
  ansible.builtin.command: cat /etc/ha.d/authkeys
  register: pairbeat_key
  check_mode: false
  changed_when: false
  failed_when: pairbeat_key.rc != 0 and 'No such file' not in pairbeat_key.stderr
  no_log: true

- name: Describe this node
  ansible.builtin.set_fact:
    pairbeat_node:
      host: "{{ inventory_hostname }}"
      name: "{{ ansible_facts.nodename | lower }}"
      links: "{{ pairbeat_links or [ansible_facts[device].ipv4.address | default('')] | select | list }}"
      installed: "{{ pairbeat_status.rc != 127 }}"
      running: "{{ 'cluster' in status }}"
      configured: "{{ 'node' in words }}"
      settings: "{{ words }}"
      group: "{{ resources | selectattr('group', 'defined') | selectattr('group', 'eq', 'service') | map(attribute='id') | list }}"
      shared: "{{ [pairbeat_mode, pairbeat_address, pairbeat_services] }}"
      rank: "{{ ['cluster' in status, 'node' in words, resources | selectattr('servingOn', 'contains', status.node | default('')) | list | length] }}"
  vars:
    device: "{{ ansible_facts.default_ipv4.interface | default('') | replace('-', '_') }}"
    status: "{{ pairbeat_status.stdout | default('{}', true) | from_json }}"
    resources: "{{ status.cluster.resources | default([]) }}"
    words: "{{ pairbeat_settings.stdout.lower().split() }}"

- name: Find the device of each link
  ansible.builtin.command:
    argv: [ip, -oneline, address, show, to, "{{ item }}"]
  loop: "{{ pairbeat_node.links }}"
  register: pairbeat_devices
  check_mode: false
  changed_when: false

- name: Compare the variables with the hosts
  ansible.builtin.fail:
    msg: "{{ mistakes | selectattr('found') | map(attribute='text') | join(' ') }} Nothing was changed."
  when: mistakes | selectattr('found') | list | length > 0
  vars:
    peer: "{{ hostvars[__pairbeat_peer].pairbeat_node }}"
    directives: "{{ [pairbeat_ha_cf, pairbeat_conf] | map('regex_findall', '(?m)^ *([a-z]+)') | flatten }}"
    dropped: "{{ pairbeat_node.settings | intersect(['witness', 'watchdog']) | difference(directives) }}"
    removed: "{{ pairbeat_node.group | difference(['address'] + __pairbeat_unit_ids) if pairbeat_address else [] }}"
    mistakes:
      - found: "{{ not pairbeat_node.installed and not pairbeat_packages }}"
        text: Pairbeat is not installed, and pairbeat_packages names no file.
      - found: "{{ pairbeat_node.shared != peer.shared }}"
        text: pairbeat_mode, pairbeat_address and pairbeat_services must be the same for both hosts.
      - found: >-
          {{ not pairbeat_node.links or pairbeat_node.links | length != peer.links | length
             or pairbeat_devices.results | rejectattr('stdout') | list | length > 0 }}
        text: Set pairbeat_links to addresses that this host has, and give both hosts the same number.
      - found: "{{ pairbeat_address.split('/')[0] in pairbeat_node.links }}"
        text: pairbeat_address is this host's own address. Choose an unused one.
      - found: "{{ pairbeat_node.configured and 'ansible' not in pairbeat_node.settings and not pairbeat_adopt | bool }}"
        text: This role did not write /etc/ha.d/ha.cf. To replace the files, set pairbeat_adopt=true, and preview that with --check --diff.
      - found: >-
          {{ pairbeat_node.configured and (pairbeat_node.settings | intersect(['crm', 'pacemaker']) | length > 0) != (pairbeat_mode == 'crm') }}
        text: This node is not in {{ pairbeat_mode }} mode, and the role does not convert a pair. Correct pairbeat_mode.
      - found: "{{ dropped | length > 0 }}"
        text: The pair would lose its {{ dropped | join(' and ') }}. Copy the lines from /etc/ha.d to pairbeat_conf and pairbeat_ha_cf.
      - found: "{{ removed | length > 0 }}"
        text: pairbeat_services lacks {{ removed | join(', ') }}. To remove a service, first run "crm -w resource stop ID" and "crm configure delete ID".
      - found: >-
          {{ not (pairbeat_node.running and peer.running)
             and [pairbeat_key.stdout, hostvars[__pairbeat_peer].pairbeat_key.stdout] | select | unique(case_sensitive=true) | list | length > 1 }}
        text: The hosts have different keys. Delete /etc/ha.d/authkeys on a host whose daemon is stopped, and it gets its peer's.
