# The long run of the generated trials. CONTRIBUTING.md explains how to add to it.
#
#   requiredSteps  The steps that the release gate requires at each level, on the product as it is released.
#   sequences      `npm run test:trials -- --record` appends a line after each sequence, so this key must be the last one.

requiredSteps: {api: 1000, pods: 150}
sequences:
  - {level: api, seed: 86048375, steps: 25, commit: ad1da019}
  - {level: api, seed: 68720447, steps: 25, commit: ad1da019}
  - {level: api, seed: 68720448, steps: 25, commit: ad1da019}
  - {level: api, seed: 68720449, steps: 25, commit: ad1da019}
  - {level: api, seed: 68720450, steps: 25, commit: ad1da019}
  - {level: api, seed: 944677, steps: 25, commit: ad1da019}
  - {level: api, seed: 944678, steps: 25, commit: ad1da019}
  - {level: api, seed: 944679, steps: 25, commit: ad1da019}
  - {level: api, seed: 944680, steps: 25, commit: ad1da019}
  - {level: api, seed: 944681, steps: 25, commit: ad1da019}
  - {level: api, seed: 944682, steps: 25, commit: ad1da019}
  - {level: api, seed: 944683, steps: 25, commit: ad1da019}
  - {level: api, seed: 944684, steps: 25, commit: ad1da019}
  - {level: api, seed: 944685, steps: 25, commit: ad1da019}
  - {level: api, seed: 944686, steps: 25, commit: ad1da019}
  - {level: api, seed: 944687, steps: 25, commit: ad1da019}
  - {level: api, seed: 944688, steps: 25, commit: ad1da019}
  - {level: pods, seed: 56513915, steps: 25, commit: ad1da019}
  - {level: pods, seed: 56513916, steps: 25, commit: ad1da019}
  - {level: api, seed: 82598335, steps: 25, failed: true, commit: ad1da019}
