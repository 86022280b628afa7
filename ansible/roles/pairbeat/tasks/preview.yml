---
- name: Write the crm statements
  ansible.builtin.template:
    src: resources.crm.j2
    dest: "{{ __pairbeat_work }}/resources.crm"
    mode: "0600"
  changed_when: false
  diff: false

- name: Try the crm statements
  ansible.builtin.command: /usr/lib/pairbeat/bin/crm --json --dry-run {{ target }} configure load update {{ __pairbeat_work }}/resources.crm
  register: pairbeat_preview
  changed_when: false
  vars:
    target: "{{ '' if 'verdict' in pairbeat_status.stdout else '-c ' ~ __pairbeat_work ~ '/cib.xml' }}"

- name: Refuse a harmful change of the resources
  ansible.builtin.fail:
    msg: "{{ mistakes | selectattr('found') | map(attribute='text') | join(' ') }} The resources were not changed."
  when: __pairbeat_changes | length > 0 and mistakes | selectattr('found') | list | length > 0
  vars:
    obstacles: "{{ (__pairbeat_plan.warnings + pairbeat_preview.stderr_lines) | select('search', 'could not start') | list }}"
    orders: "{{ __pairbeat_plan.difference | select('match', '(?i)- .*meta:.* (target-role=stopped|is-managed=false|maintenance=true)') | list }}"
    mistakes:
      - found: "{{ obstacles | length > 0 }}"
        text: "{{ obstacles | join(' ') }}"
      - found: "{{ orders | length > 0 }}"
        text: The change would end a stop or maintenance ({{ orders | join('; ') }}). End that yourself first.
      - found: "{{ (__pairbeat_plan.stops + __pairbeat_plan.outages) | length > 0 and not pairbeat_allow_outage | bool }}"
        text: "{{ __pairbeat_plan.actions | join('; ') }}. To accept that, set pairbeat_allow_outage=true."
