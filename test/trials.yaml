# The long run of the generated trials. CONTRIBUTING.md explains how to add to it.
#
#   requiredSteps  The steps that the release gate requires at each level, on the product as it is released.
#   sequences      `npm run test:trials -- --record` appends a line after each sequence, so this key must be the last one.

requiredSteps: {api: 1000, pods: 150}
sequences:
  - {level: api, seed: 18627980, steps: 25, commit: 082585c3}
  - {level: api, seed: 18627981, steps: 25, commit: 082585c3}
  - {level: api, seed: 25486455, steps: 25, commit: 082585c3}
  - {level: api, seed: 25486456, steps: 25, commit: 082585c3}
  - {level: api, seed: 25486457, steps: 25, commit: 082585c3}
  - {level: api, seed: 84523054, steps: 25, commit: a5b0767c}
  - {level: api, seed: 84523055, steps: 25, commit: a5b0767c}
  - {level: api, seed: 44201480, steps: 25, commit: a5b0767c}
  - {level: api, seed: 44201481, steps: 25, commit: a5b0767c}
  - {level: api, seed: 44201482, steps: 25, commit: a5b0767c}
  - {level: api, seed: 44201483, steps: 25, commit: a5b0767c}
  - {level: api, seed: 44201484, steps: 25, commit: a5b0767c}
  - {level: api, seed: 4561558, steps: 25, commit: 89b48d75}
  - {level: api, seed: 4561559, steps: 25, commit: 89b48d75}
  - {level: api, seed: 90052457, steps: 25, commit: c80bad53}
