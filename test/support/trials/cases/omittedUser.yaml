title: "the plan lists the access that a user loses when it was left out and is declared again"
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
  window: none
  isFromRelease: false
steps:
  - { kind: edit, intent: valid, edits: [ { path: [ users, items, partner ] } ] }
  - { kind: deploy, way: yes, words: [ up ] }
  - { kind: edit, intent: valid, edits: [ { path: [ users, items, partner ], value: { roles: [ { role: producer, topics: [ orders ] } ] } } ] }
  - { kind: deploy, way: yes, words: [ up ] }
