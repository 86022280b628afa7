---
- name: Write the files
  ansible.builtin.template:
    src: "{{ item }}.j2"
    dest: /etc/ha.d/{{ item }}
    mode: "{{ pairbeat_file_mode }}"
  loop: "{{ __pairbeat_files if __pairbeat_have_met | default(ansible_check_mode) or not __pairbeat_is_waiting else ['ha.cf'] }}"
  diff: "{{ ansible_diff_mode and pairbeat_file_mode == '0644' }}"
