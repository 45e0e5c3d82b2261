title: "an approved plan is not half applied if a pause prevents the change that waited in it"
level: api
start:
  settings:
    preset: none
    environment: dev
    namespace: { name: generated-trial }
    security: { mode: scram-tls }
    kafka: { replicas: 3, heap: 224m, jvmOptions: [ -XX:TieredStopAtLevel=1 ], retention: 7d, terminationGrace: 60s, resources: { requests: { cpu: 50m, memory: 512Mi }, limits: { memory: 1Gi } }, storage: { data: 2Gi }, config: { offsets.topic.num.partitions: 3, transaction.state.log.num.partitions: 3, offsets.retention.minutes: "20000", queued.max.requests: "500" } }
    topics: { items: { orders: { partitions: 3, retention: 7d, state: present }, audit: { partitions: 1, state: present } } }
    users: { items: { shop: { roles: [ { role: producer, topics: [ orders ] } ], state: present }, partner: { roles: [ { role: consumer, prefixes: [ orders ] } ], state: present } } }
    clients: { namespaces: { generated-trial-app: { create: true } } }
    controllers: { mode: combined }
  window: closed
  isFromRelease: false
steps:
  - { kind: command, words: [ pause, --reason, incident ] }
  - { kind: edit, intent: valid, edits: [ { path: [ kafka, heap ], value: 256m }, { path: [ topics, items, audit, partitions ], value: 2 } ] }
  - { kind: approve }
  - { kind: deploy, way: approved, words: [ up, --now ] }
  - { kind: deploy, way: approved, words: [ up, --now, --while-paused ] }
