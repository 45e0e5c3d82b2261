# The long run of the generated trials. CONTRIBUTING.md explains how to add to it.
#
#   requiredSteps  The steps that the release gate requires at each level, on the product as it is released.
#   sequences      `npm run test:trials -- --record` appends a line after each sequence, so this key must be the last one.

requiredSteps: {api: 1000, pods: 150}
sequences:
  - {level: pods, seed: 96280643, steps: 25, commit: 689db80b}
  - {level: pods, seed: 96280644, steps: 25, commit: 689db80b}
  - {level: pods, seed: 96280645, steps: 25, commit: 689db80b}
  - {level: api, seed: 6069466, steps: 25, commit: 57b16284}
  - {level: api, seed: 6069467, steps: 25, commit: 57b16284}
  - {level: api, seed: 6069468, steps: 25, failed: true, commit: 57b16284}
  - {level: api, seed: 13306560, steps: 25, commit: a1adb5b7}
  - {level: api, seed: 13306561, steps: 25, failed: true, commit: a1adb5b7}
