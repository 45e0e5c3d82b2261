# The long run of the generated trials. CONTRIBUTING.md explains how to add to it.
#
#   requiredSteps  The steps that the release gate requires at each level, on the product as it is released.
#   sequences      `npm run test:trials -- --record` appends a line after each sequence, so this key must be the last one.

requiredSteps: {api: 1000, pods: 150}
sequences:
  - {level: api, seed: 98677074, steps: 25, commit: 0d32fd54}
  - {level: api, seed: 98677075, steps: 25, commit: 0d32fd54}
  - {level: api, seed: 98677076, steps: 25, commit: 0d32fd54}
  - {level: pods, seed: 70417110, steps: 25, commit: 0d32fd54}
  - {level: api, seed: 98677077, steps: 25, commit: 0d32fd54}
  - {level: api, seed: 98677078, steps: 25, commit: 0d32fd54}
  - {level: pods, seed: 70417111, steps: 25, commit: 0d32fd54}
  - {level: api, seed: 98677079, steps: 25, commit: 0d32fd54}
  - {level: api, seed: 98677080, steps: 25, commit: 0d32fd54}
  - {level: pods, seed: 70417112, steps: 25, commit: 0d32fd54}
  - {level: api, seed: 98677081, steps: 25, failed: true, commit: 0d32fd54}
