# The long run of the generated trials. CONTRIBUTING.md explains how to add to it.
#
#   requiredSteps  The steps that the release gate requires at each level, on the product as it is released.
#   sequences      `npm run test:trials -- --record` appends a line after each sequence, so this key must be the last one.

requiredSteps: {api: 1000, pods: 150}
sequences:
  - {level: api, seed: 88776264, steps: 25, commit: 849973d9}
  - {level: api, seed: 88776265, steps: 25, commit: 849973d9}
  - {level: pods, seed: 88526712, steps: 25, commit: 849973d9}
  - {level: api, seed: 88776266, steps: 25, commit: 849973d9}
  - {level: pods, seed: 88526713, steps: 25, commit: 849973d9}
  - {level: api, seed: 88776267, steps: 25, commit: 849973d9}
  - {level: api, seed: 88776268, steps: 25, commit: 849973d9}
  - {level: api, seed: 88776269, steps: 25, commit: 849973d9}
  - {level: pods, seed: 88526714, steps: 25, commit: 849973d9}
  - {level: api, seed: 88776270, steps: 25, commit: 849973d9}
  - {level: api, seed: 88776271, steps: 25, commit: 849973d9}
  - {level: pods, seed: 88526715, steps: 25, commit: 849973d9}
  - {level: api, seed: 90630857, steps: 25, commit: 849973d9}
  - {level: api, seed: 90630858, steps: 25, commit: 849973d9}
  - {level: pods, seed: 88526716, steps: 25, commit: 849973d9}
  - {level: api, seed: 90630859, steps: 25, commit: 849973d9}
  - {level: api, seed: 90630860, steps: 25, commit: 849973d9}
  - {level: pods, seed: 88526717, steps: 25, commit: 849973d9}
  - {level: api, seed: 90630861, steps: 25, commit: 849973d9}
  - {level: api, seed: 90630862, steps: 25, commit: 849973d9}
  - {level: api, seed: 90630863, steps: 25, commit: 849973d9}
  - {level: api, seed: 90630864, steps: 25, commit: 849973d9}
  - {level: api, seed: 27979615, steps: 25, commit: 849973d9}
  - {level: api, seed: 27979616, steps: 25, commit: 849973d9}
  - {level: api, seed: 30257863, steps: 25, commit: 849973d9}
  - {level: api, seed: 30257864, steps: 25, commit: 849973d9}
  - {level: api, seed: 27979617, steps: 25, commit: 849973d9}
  - {level: api, seed: 27979618, steps: 25, commit: 849973d9}
  - {level: api, seed: 27979619, steps: 25, commit: 849973d9}
