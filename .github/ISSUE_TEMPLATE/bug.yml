name: Something is wrong
description: A fault in a lesson's page, the simulator, a protocol or the course command
labels: [bug]
body:
  - type: textarea
    id: happened
    attributes:
      label: What did you do, and what happened?
      description: Paste the code of the cell or the command, and the message.
    validations:
      required: true
  - type: textarea
    id: expected
    attributes:
      label: What did you expect?
    validations:
      required: true
  - type: input
    id: where
    attributes:
      label: Browser, or Node version and system
      placeholder: Firefox 140 on Windows 11, or Node 26.1 on macOS 15
