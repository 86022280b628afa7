---
- name: Write the files
  ansible.builtin.template:
    src: "{{ item }}.j2"
    dest: /etc/ha.d/{{ item }}
    mode: "{{ __pairbeat_mode }}"
  loop: "{{ __pairbeat_files if __pairbeat_have_met | default(ansible_check_mode) or not __pairbeat_is_waiting else ['ha.cf'] }}"
  diff: "{{ __pairbeat_shows_diff }}"
