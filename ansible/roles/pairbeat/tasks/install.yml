---
- name: Install nftables, because rpm fetches no dependencies
  when: __pairbeat_is_rpm
  block:
    - name: Look for nft
      ansible.builtin.stat:
        path: /usr/sbin/nft
      register: pairbeat_nft

    - name: Install nftables
      ansible.builtin.package:
        name: nftables
      when: not pairbeat_nft.stat.exists

- name: Prepare the installation
  check_mode: false
  diff: false
  block:
    - name: Create an empty working directory
      ansible.builtin.file:
        path: "{{ __pairbeat_work }}"
        state: "{{ item }}"
        mode: "0700"
      loop: [absent, directory]
      changed_when: false

    - name: Upload the packages
      ansible.builtin.copy:
        src: "{{ item }}"
        dest: "{{ __pairbeat_work }}/"
        mode: "0644"
      loop: "{{ pairbeat_packages }}"
      changed_when: false

    - name: Test the installation
      ansible.builtin.command:
        argv: "{{ __pairbeat_install + pairbeat_trial_options + __pairbeat_uploads }}"
      vars:
        # In check mode, nftables has not really been installed.
        pairbeat_trial_options: >-
          {{ ['--simulate'] if not __pairbeat_is_rpm
             else ['--test', '--nodeps'] if ansible_check_mode and not pairbeat_nft.stat.exists
             else ['--test'] }}
      when: pairbeat_packages | length > 0
      register: pairbeat_trial
      changed_when: pairbeat_trial.rc == 0 and (__pairbeat_is_rpm or pairbeat_trial.stdout is search('(?m)^(Inst|Conf) '))
      failed_when: pairbeat_trial.rc != 0 and pairbeat_trial.stderr is not search('package [^ ]+ is already installed')

- name: Install the packages
  ansible.builtin.command:
    argv: "{{ __pairbeat_install + __pairbeat_uploads }}"
  when: pairbeat_trial is changed and not pairbeat_node.running
  changed_when: true
