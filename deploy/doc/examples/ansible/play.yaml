# Brings a cluster to a version. Variables: cluster, product, version, artifact, checksums.
- name: Upgrade a cluster with Rota
  hosts: localhost
  gather_facts: false
  tasks:
    - name: Define the maintenance window
      ansible.builtin.command: >-
        rota windows add sunday --weekly sun --start 02:00 --duration 4h --zone Europe/Berlin
        --replace --if-needed --output json
      register: window
      changed_when: (window.stdout | from_json).changed | default(false)

    - name: Add the release
      ansible.builtin.command: >-
        rota releases add {{ product | quote }} {{ version | quote }}
        --file {{ artifact | quote }} --sha256 {{ checksums | quote }} --if-needed --output json
      register: release
      changed_when: (release.stdout | from_json).changed | default(false)

    - name: Upgrade the cluster
      ansible.builtin.command: >-
        rota upgrade {{ cluster | quote }} --to {{ version | quote }} --yes --if-needed --output json
      register: upgrade
      changed_when: (upgrade.stdout_lines | first | from_json).changed | default(false)
