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
        argv: "{{ __pairbeat_install + ['--test' if __pairbeat_is_rpm else '--simulate'] + __pairbeat_uploads }}"
      when: pairbeat_packages | length > 0
      register: pairbeat_trial
      changed_when: pairbeat_trial.rc == 0 and (__pairbeat_is_rpm or pairbeat_trial.stdout is search('(?m)^(Inst|Conf) '))
      failed_when: pairbeat_trial.rc != 0 and pairbeat_trial.stderr is not search('package [^ ]+ is already installed')

- name: Install the packages
  ansible.builtin.command:
    argv: "{{ __pairbeat_install + __pairbeat_uploads }}"
  when: pairbeat_trial is changed and not pairbeat_node.running
  changed_when: true
