# The long run of the generated trials. CONTRIBUTING.md explains how to add to it.
#
#   requiredSteps  The steps that the release gate requires at each level, on the product as it is released.
#   sequences      `npm run test:trials -- --record` appends a line after each sequence, so this key must be the last one.

requiredSteps: {api: 1000, pods: 150}
sequences:
  - {level: api, seed: 45744501, steps: 25, commit: c642891b}
  - {level: api, seed: 45744502, steps: 25, commit: c642891b}
  - {level: api, seed: 94972285, steps: 25, commit: c642891b}
  - {level: api, seed: 45744503, steps: 25, commit: c642891b}
  - {level: api, seed: 94972286, steps: 25, commit: c642891b}
  - {level: api, seed: 45744504, steps: 25, commit: c642891b}
  - {level: api, seed: 45744505, steps: 25, commit: c642891b}
  - {level: api, seed: 45744506, steps: 25, commit: c642891b}
  - {level: api, seed: 45744507, steps: 25, commit: c642891b}
  - {level: api, seed: 45744508, steps: 25, commit: c642891b}
  - {level: api, seed: 45744509, steps: 25, commit: c642891b}
  - {level: api, seed: 45744510, steps: 25, commit: c642891b}
  - {level: api, seed: 45744511, steps: 25, commit: c642891b}
  - {level: api, seed: 45744512, steps: 25, commit: c642891b}
  - {level: api, seed: 45744513, steps: 25, commit: c642891b}
  - {level: api, seed: 45744514, steps: 25, commit: c642891b}
  - {level: pods, seed: 60687869, steps: 25, commit: e714426e}
  - {level: api, seed: 38136609, steps: 25, commit: d3df6b30}
  - {level: pods, seed: 20801577, steps: 25, commit: d3df6b30}
  - {level: pods, seed: 20801578, steps: 25, commit: d3df6b30}
  - {level: pods, seed: 20801579, steps: 25, commit: d3df6b30}
  - {level: pods, seed: 20801580, steps: 25, commit: d3df6b30}
  - {level: pods, seed: 20801581, steps: 25, commit: d3df6b30}
  - {level: api, seed: 76276729, steps: 25, commit: 7050810e}
  - {level: api, seed: 76276730, steps: 25, commit: 7050810e}
  - {level: api, seed: 76276731, steps: 25, commit: 7050810e}
  - {level: api, seed: 76276732, steps: 25, commit: 7050810e}
  - {level: api, seed: 76276733, steps: 25, commit: 7050810e}
  - {level: api, seed: 13181410, steps: 25, commit: 9d2bd27d}
  - {level: api, seed: 13181411, steps: 25, commit: 9d2bd27d}
  - {level: api, seed: 13181412, steps: 25, commit: 9d2bd27d}
  - {level: api, seed: 13181413, steps: 25, commit: 9d2bd27d}
  - {level: api, seed: 13181414, steps: 25, commit: 9d2bd27d}
  - {level: api, seed: 13181415, steps: 25, commit: 9d2bd27d}
  - {level: api, seed: 13181416, steps: 25, commit: 9d2bd27d}
  - {level: api, seed: 13181417, steps: 25, commit: 9d2bd27d}
  - {level: api, seed: 13181418, steps: 25, commit: 9d2bd27d}
  - {level: api, seed: 13181419, steps: 25, commit: 9d2bd27d}
  - {level: api, seed: 13181420, steps: 25, commit: 9d2bd27d}
  - {level: api, seed: 13181421, steps: 25, commit: 9d2bd27d}
  - {level: api, seed: 13181422, steps: 25, commit: 9d2bd27d}
  - {level: api, seed: 13181423, steps: 25, commit: 9d2bd27d}
  - {level: api, seed: 13181424, steps: 25, commit: 9d2bd27d}
  - {level: api, seed: 58500442, steps: 25, commit: 9d2bd27d}
  - {level: api, seed: 58500443, steps: 25, commit: 9d2bd27d}
  - {level: api, seed: 58500444, steps: 25, commit: 9d2bd27d}
