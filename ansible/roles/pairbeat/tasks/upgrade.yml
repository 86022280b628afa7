---
# These are no handlers, because those would run on both hosts at once.
- name: Upgrade the packages  # noqa: no-handler
  ansible.builtin.command:
    argv: "{{ __pairbeat_install + __pairbeat_uploads }}"
  when: pairbeat_trial is changed
  changed_when: true

# An installation succeeds even if the daemon refuses its restart. Each daemon creates its socket when it starts.
- name: Find out whether the daemon is older than its package
  ansible.builtin.command: find /usr/lib/pairbeat/package.json -cnewer /run/heartbeat/status.sock
  register: pairbeat_outdated
  check_mode: false
  changed_when: pairbeat_outdated.stdout | length > 0

- name: Restart the daemon, and keep the resources running  # noqa: no-handler
  ansible.builtin.command: /usr/sbin/heartbeat -R
  when: pairbeat_outdated is changed or 'restart' in pairbeat_effects | default([])
  register: pairbeat_restart
  changed_when: true

- name: Wait until the pair is as healthy as before
  ansible.builtin.import_tasks: wait.yml
  when: not ansible_check_mode and (pairbeat_trial is changed or pairbeat_restart is changed)
  vars:
    __pairbeat_must_fail_over: "{{ (pairbeat_status.stdout | from_json).cluster.verdict.canFailOver is true }}"
