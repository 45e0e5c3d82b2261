# The long run of the generated trials. CONTRIBUTING.md explains how to add to it.
#
#   requiredSteps  The steps that the release gate requires at each level, on the product as it is released.
#   sequences      `npm run test:trials -- --record` appends a line after each sequence, so this key must be the last one.

requiredSteps: {api: 1000, pods: 150}
sequences:
  - {level: api, seed: 44451983, steps: 25, commit: 9d7a345b}
  - {level: api, seed: 44451984, steps: 25, commit: 9d7a345b}
  - {level: api, seed: 41939186, steps: 25, commit: 5f7c8260}
  - {level: api, seed: 41939187, steps: 25, commit: 5f7c8260}
  - {level: api, seed: 41939188, steps: 25, failed: true, commit: 5f7c8260}
