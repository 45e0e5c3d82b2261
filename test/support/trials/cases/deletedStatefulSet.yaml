title: "the plan does not promise to restart the pods that are gone after their StatefulSet was deleted"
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
    controllers: { mode: dedicated, replicas: 1 }
  window: none
  isFromRelease: false
steps:
  - { kind: kubectl, object: StatefulSet generated-trial/kafka-controller, words: [ -n, generated-trial, delete, statefulset/kafka-controller ] }
  - { kind: kubectl, object: StatefulSet generated-trial/kafka, words: [ -n, generated-trial, delete, statefulset/kafka, --cascade=orphan ] }
  - { kind: kubectl, object: Pod generated-trial/kafka-1, words: [ -n, generated-trial, delete, pod/kafka-1 ] }
  - { kind: deploy, way: yes, words: [ rotate, ca ] }
  - { kind: recover }
