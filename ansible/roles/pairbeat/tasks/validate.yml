---
- name: Validate a draft in the working directory
  check_mode: false
  diff: false
  block:
    # The draft needs the scripts and parameter files too.
    - name: Copy the present configuration
      ansible.builtin.command: cp --archive /etc/ha.d/. {{ __pairbeat_work }}/{{ item }}
      loop: [draft, before]
      changed_when: false

    - name: Make a key if neither host has one
      ansible.builtin.command: pairbeat keygen
      when: not pairbeat_key.stdout and not hostvars[__pairbeat_peer].pairbeat_key.stdout
      register: pairbeat_new_key
      changed_when: false
      no_log: true

    - name: Add the key to the draft
      ansible.builtin.copy:
        content: |
          {{ hostvars[__pairbeat_peer].pairbeat_key.stdout
             or hostvars[__pairbeat_active].pairbeat_new_key.stdout | default(pairbeat_new_key.stdout) }}
        dest: "{{ __pairbeat_work }}/draft/authkeys"
        mode: "0600"
      when: not pairbeat_key.stdout
      changed_when: false
      no_log: true

    - name: Write the draft
      ansible.builtin.template:
        src: "{{ item }}.j2"
        dest: "{{ __pairbeat_work }}/draft/{{ item }}"
        mode: "{{ __pairbeat_mode }}"
      loop: "{{ __pairbeat_files }}"
      changed_when: false

    - name: Check the draft
      ansible.builtin.command: pairbeat check --json {{ __pairbeat_work }}/draft
      register: pairbeat_check
      changed_when: false
      failed_when: "'findings' not in pairbeat_check.stdout"

    - name: Refuse files with mistakes
      ansible.builtin.fail:
        msg: "{% for item in mistakes %}{{ item.file }}: {{ item.problem }}. {{ item.advice }} {% endfor %}The configuration was not changed."
      when: pairbeat_check.rc != 0 or mistakes | length > 0
      vars:
        findings: "{{ (pairbeat_check.stdout | from_json).findings }}"
        mistakes: "{{ findings | selectattr('severity', 'eq', 'error') | list or findings | selectattr('code', 'search', __pairbeat_obstacle) | list }}"

    - name: Preview the resources
      ansible.builtin.import_tasks: preview.yml
      when: pairbeat_mode == 'crm'
