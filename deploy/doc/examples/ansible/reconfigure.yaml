# Edits a file on all nodes, and lets Rota activate it. Variables: cluster, config_file.
- name: Change the configuration
  hosts: all
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - name: Set the log level
      ansible.builtin.lineinfile:
        path: "{{ config_file }}"
        regexp: "^loglevel:"
        line: "loglevel: warning"
      notify: Activate the configuration

  handlers:
    - name: Activate the configuration
      ansible.builtin.command: rota reconfigure {{ cluster | quote }} --apply --if-needed --output json
      delegate_to: localhost
      run_once: true
      become: false
      register: activation
      changed_when: (activation.stdout_lines | first | from_json).changed | default(false)
