---
# A failure on one host ends the run on both, so that the active node never gets a change that failed on the standby.
- name: Set up the pair
  any_errors_fatal: true
  environment:
    LC_ALL: C.UTF-8
    DEBIAN_FRONTEND: noninteractive
  block:
    - name: Examine both hosts
      ansible.builtin.import_tasks: examine.yml

    - name: Install the packages where no daemon runs
      ansible.builtin.import_tasks: install.yml

    - name: Validate the new configuration
      ansible.builtin.import_tasks: validate.yml
      when: pairbeat_node.installed or not ansible_check_mode

    - name: Write and apply the files
      ansible.builtin.import_tasks: configure.yml

    - name: Start the nodes and the resources
      ansible.builtin.import_tasks: start.yml

    - name: Upgrade the standby
      ansible.builtin.import_tasks: upgrade.yml
      when: pairbeat_node.running and inventory_hostname != __pairbeat_active

    - name: Upgrade the active node
      ansible.builtin.import_tasks: upgrade.yml
      when: pairbeat_node.running and inventory_hostname == __pairbeat_active
  always:
    - name: Remove the working directory
      ansible.builtin.file:
        path: "{{ __pairbeat_work }}"
        state: absent
      check_mode: false
      changed_when: false
      diff: false
