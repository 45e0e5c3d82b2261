# The long run of the generated trials. CONTRIBUTING.md explains how to add to it.
#
#   requiredSteps  The steps that the release gate requires at each level, on the product as it is released.
#   sequences      `npm run test:trials -- --record` appends a line after each sequence, so this key must be the last one.

requiredSteps: {api: 1000, pods: 150}
sequences:
  - {level: api, seed: 43366152, steps: 25, commit: a86c68cf}
  - {level: api, seed: 43366153, steps: 25, commit: a86c68cf}
  - {level: api, seed: 43366154, steps: 25, commit: a86c68cf}
  - {level: api, seed: 43366155, steps: 25, commit: a86c68cf}
  - {level: api, seed: 43366156, steps: 25, commit: a86c68cf}
  - {level: api, seed: 43366157, steps: 25, commit: a86c68cf}
  - {level: api, seed: 43366158, steps: 25, commit: a86c68cf}
  - {level: api, seed: 43366159, steps: 25, commit: a86c68cf}
  - {level: api, seed: 52509646, steps: 25, commit: d6245de2}
  - {level: api, seed: 52509647, steps: 25, commit: d6245de2}
  - {level: api, seed: 52509648, steps: 25, commit: d6245de2}
  - {level: api, seed: 52509649, steps: 25, commit: d6245de2}
  - {level: api, seed: 64975791, steps: 25, commit: ad8d15ec}
  - {level: api, seed: 64975792, steps: 25, commit: ad8d15ec}
  - {level: api, seed: 64975793, steps: 25, commit: ad8d15ec}
  - {level: api, seed: 64975794, steps: 25, commit: ad8d15ec}
  - {level: api, seed: 64975795, steps: 25, commit: ad8d15ec}
  - {level: api, seed: 64975796, steps: 25, commit: ad8d15ec}
  - {level: api, seed: 64975797, steps: 25, commit: ad8d15ec}
  - {level: pods, seed: 1603835, steps: 25, commit: c462e839}
  - {level: pods, seed: 1603836, steps: 25, commit: c462e839}
  - {level: pods, seed: 1603837, steps: 25, commit: c462e839}
  - {level: pods, seed: 1603838, steps: 25, commit: c462e839}
  - {level: pods, seed: 17891071, steps: 25, commit: cc23c217}
  - {level: pods, seed: 62553417, steps: 25, commit: a86c68cf}
