---
- name: Wait until the status shows both nodes and no line with DOWN
  ansible.builtin.command: pairbeat status --json
  register: pairbeat_health
  until: is_healthy
  retries: "{{ __pairbeat_retries }}"
  delay: 2
  changed_when: false
  failed_when: not is_healthy
  vars:
    verdict: "{{ (pairbeat_health.stdout | default('{}', true) | from_json).cluster.verdict | default({}) }}"
    is_healthy: >-
      {{ pairbeat_health.stdout | regex_findall(__pairbeat_member) | length == 2 and verdict.state != 'down'
         and (verdict.canFailOver is true or not __pairbeat_must_fail_over | default(false)) }}
