title: "status reports a component that is scaled down or deleted, and its advice starts the component again"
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
    ui: { enabled: true }
  window: none
  isFromRelease: false
steps:
  - { kind: kubectl, object: Deployment generated-trial/kafka-ui, words: [ -n, generated-trial, scale, deployment/kafka-ui, --replicas=0 ] }
  - { kind: recover }
  - { kind: kubectl, object: Deployment generated-trial/kafka-ui, words: [ -n, generated-trial, delete, deployment/kafka-ui, --wait=false ] }
  - { kind: deploy, way: yes, words: [ up ] }
