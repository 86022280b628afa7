---
galaxy_info:
  role_name: pairbeat
  namespace: pairbeat
  author: The Pairbeat project
  description: Installs, configures and upgrades a pair of Pairbeat nodes
  license: MIT
  min_ansible_version: "2.14"
  platforms:
    - name: Debian
      versions: [all]
dependencies: []
