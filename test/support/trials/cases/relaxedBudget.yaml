title: "a deployment leaves the disruption budgets that were relaxed by hand, and a refresh restores them"
level: api
start:
  settings:
    preset: none
    environment: dev
    namespace: { name: generated-trial }
    security: { mode: scram-tls }
    kafka: { replicas: 3, heap: 224m, jvmOptions: [ -XX:TieredStopAtLevel=1 ], retention: 7d, terminationGrace: 60s, resources: { requests: { cpu: 50m, memory: 512Mi }, limits: { memory: 1Gi } }, storage: { data: 2Gi }, config: { offsets.topic.num.partitions: 3, transaction.state.log.num.partitions: 3, offsets.retention.minutes: "20000", queued.max.requests: "500" }, version: 3.9.2 }
    topics: { items: { orders: { partitions: 3, retention: 7d, state: present }, audit: { partitions: 1, state: present } } }
    users: { items: { shop: { roles: [ { role: producer, topics: [ orders ] } ], state: present }, partner: { roles: [ { role: consumer, prefixes: [ orders ] } ], state: present } } }
    clients: { namespaces: { generated-trial-app: { create: true } } }
    coordination: { mode: zookeeper }
    controllers: { heap: 128m, jvmOptions: [ -XX:TieredStopAtLevel=1 ], resources: { requests: { cpu: 50m, memory: 384Mi }, limits: { memory: 448Mi } }, storage: { data: 1Gi }, replicas: 1 }
    zookeeper: { heap: 96m, resources: { requests: { cpu: 50m, memory: 256Mi }, limits: { memory: 320Mi } }, storage: { data: 1Gi, logs: 1Gi }, replicas: 1 }
  window: closed
  isFromRelease: false
steps:
  - { kind: kubectl, object: PodDisruptionBudget generated-trial/zookeeper, words: [ -n, generated-trial, patch, poddisruptionbudget/zookeeper, --type=merge, -p, '{"spec":{"minAvailable":null,"maxUnavailable":2}}' ] }
  - { kind: kubectl, object: PodDisruptionBudget generated-trial/kafka, words: [ -n, generated-trial, patch, poddisruptionbudget/kafka, --type=merge, -p, '{"spec":{"minAvailable":1,"maxUnavailable":null}}' ] }
  - { kind: deploy, way: yes, words: [ up ] }
  - { kind: deploy, way: yes, words: [ up, --refresh ] }
