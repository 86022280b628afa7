---
- name: Install the key
  ansible.builtin.command: install --mode 0600 {{ __pairbeat_work }}/draft/authkeys /etc/ha.d/authkeys
  when: not pairbeat_key.stdout
  changed_when: true

- name: Write the files of a running node
  ansible.builtin.import_tasks: write.yml
  when: pairbeat_node.running or ansible_check_mode

- name: Apply the files to a running node
  when: pairbeat_node.running and not ansible_check_mode
  vars:
    is_refused: "{{ (pairbeat_refusal ~ hostvars[__pairbeat_peer].pairbeat_refusal | default('')) | length > 0 }}"
  block:
    - name: Preview the reload
      ansible.builtin.command: pairbeat reload --dry-run --json
      register: pairbeat_reload
      changed_when: false
      failed_when: false

    - name: Decide whether this node can reload
      ansible.builtin.set_fact:
        pairbeat_refusal: >-
          {{ answer.status.message | default(pairbeat_reload.stderr) or 'The reload has failed.' if pairbeat_reload.rc != 0
             else '' if pairbeat_allow_outage | bool or not stopped
             else 'The change would stop ' ~ stopped | unique | join(', ') ~ '. To accept that, set pairbeat_allow_outage=true.' }}
        pairbeat_effects: "{{ answer.reload.changes | default([]) | map(attribute='effect') | list }}"
      vars:
        answer: "{{ pairbeat_reload.stdout | default('{}', true) | from_json }}"
        here: "{{ answer.reload.groups | default([]) | selectattr('runsHere') | list }}"
        stopped: >-
          {{ here | selectattr('change', 'eq', 'removed') | map(attribute='group') | list
             + here | map(attribute='stops') | flatten + here | map(attribute='restarts') | flatten }}

    - name: Remove a new pairbeat.conf if either node cannot reload
      ansible.builtin.command:
        argv: [unlink, /etc/ha.d/pairbeat.conf]
        creates: "{{ __pairbeat_work }}/before/pairbeat.conf"
      when: is_refused

    - name: Restore the files if either node cannot reload
      ansible.builtin.command:
        argv: [cp, --archive, --remove-destination, "{{ __pairbeat_work }}/before/{{ item }}", /etc/ha.d/]
        removes: "{{ __pairbeat_work }}/before/{{ item }}"
      loop: "{{ __pairbeat_files }}"
      when: is_refused

    - name: Report the refused reload
      ansible.builtin.fail:
        msg: "{{ pairbeat_refusal }} Both nodes keep their previous files."
      when: pairbeat_refusal | length > 0

    - name: Reload the standby
      ansible.builtin.command: pairbeat reload
      when: pairbeat_effects | length > 0 and inventory_hostname != __pairbeat_active
      changed_when: true

    - name: Reload the active node
      ansible.builtin.command: pairbeat reload
      when: pairbeat_effects | length > 0 and inventory_hostname == __pairbeat_active
      changed_when: true
