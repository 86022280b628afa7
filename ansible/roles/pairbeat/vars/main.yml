---
__pairbeat_work: /var/cache/pairbeat-ansible
__pairbeat_header: "# The Ansible role pairbeat writes this file. Change the role's variables instead."
__pairbeat_files: "{{ ['pairbeat.conf', 'ha.cf'] + (['haresources'] if pairbeat_mode == 'haresources' else []) }}"
__pairbeat_hosts: "{{ ansible_play_hosts_all | sort }}"
__pairbeat_peer: "{{ ansible_play_hosts_all | reject('eq', inventory_hostname) | first }}"
__pairbeat_nodes: "{{ __pairbeat_hosts | map('extract', hostvars, ['pairbeat_node', 'name']) | list }}"
__pairbeat_retries: "{{ [pairbeat_timeout | int // 2, 1] | max }}"

# The host that serves more, or that has the pair's configuration while its peer is new. Every change reaches it last.
__pairbeat_active: >-
  {{ (__pairbeat_hosts | map('extract', hostvars, 'pairbeat_node') | max(attribute='rank')).host }}

# Whether this node gets its haresources only after it has met its peer.
__pairbeat_is_waiting: "{{ pairbeat_mode == 'haresources' and (pairbeat_groups.rc != 0 or not pairbeat_node.configured) }}"
__pairbeat_member: '"online": *true'

__pairbeat_unit_ids: >-
  {{ pairbeat_services | map('regex_replace', '[.]service$', '') | map('regex_replace', '[^A-Za-z0-9_.-]', '-') | list }}

__pairbeat_is_rpm: "{{ pairbeat_packages | select('search', '[.]rpm$') | list | length > 0 }}"
__pairbeat_uploads: "{{ pairbeat_packages | map('basename') | map('regex_replace', '^', __pairbeat_work ~ '/') | list }}"
# Both commands refuse a downgrade, and neither removes another package.
__pairbeat_install: >-
  {{ ['rpm', '--upgrade'] if __pairbeat_is_rpm else
     ['apt-get', 'install', '--yes', '--no-remove', '-o', 'Dpkg::Options::=--force-confold', '-o', 'DPkg::Lock::Timeout=60'] }}

# The warnings of "pairbeat check" about a resource or script that could not run.
__pairbeat_obstacle: -(invalid|cannot-start)$|^resource-.*-(missing|refuses|lacks|not-executable|line-ends)$|^check-(program|user|device)-

# "crm configure load" removes the meta attributes that commands such as "crm resource stop" have set.
__pairbeat_order: "- .*, meta:( (target-role|is-managed|maintenance)=[^ ]+)+$"
__pairbeat_plan: "{{ pairbeat_preview.stdout | default('{}', true) | from_json }}"
__pairbeat_changes: "{{ __pairbeat_plan.difference | default([]) | reject('match', __pairbeat_order) | list }}"

# These three apply to the file "item". One that not every user can read keeps its mode, and stays out of --diff.
__pairbeat_stat: "{{ (pairbeat_present.results | selectattr('item', 'eq', item) | first).stat }}"
__pairbeat_mode: "{{ __pairbeat_stat.mode if pairbeat_file_mode == '0644' and not __pairbeat_stat.roth | default(true) else pairbeat_file_mode }}"
__pairbeat_shows_diff: "{{ ansible_diff_mode and __pairbeat_mode == '0644' and '/etc/ha.d/' ~ item not in pairbeat_sensitive.stdout_lines }}"
__pairbeat_secret: ^\s*(stonith_host|env)\s|^[^#]*(pass|pwd|secret|token|cred|community|key|psk|webhook|://[^/]*@)
