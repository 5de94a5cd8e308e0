name: Bug report
description: AWA does something wrong, or not what the manual says
body:
  - type: markdown
    attributes:
      value: Do not report a vulnerability here; follow SECURITY.md instead. Remove passwords and keys from everything that you attach.
  - type: textarea
    id: problem
    attributes:
      label: What happened, and what did you expect?
      description: Include the steps that reproduce the problem, and the time at which it occurred.
    validations:
      required: true
  - type: textarea
    id: setup
    attributes:
      label: Your setup
      description: The versions of AWA, Java and the operating system, the number of nodes, and the database if there is one. Is AWA embedded or a server?
    validations:
      required: true
  - type: textarea
    id: status
    attributes:
      label: Status and logs
      description: The output of `awa status`, and the log lines of all nodes around that time.
      render: text
