---
- name: Set up a Pairbeat pair
  hosts: pair
  become: true
  gather_facts: false
  roles:
    - pairbeat
