title: "the plan does not promise to restart a pod whose manual fix followed the killed deployment of another fix"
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
    unattended: true
    deletionProtection: true
  window: closed
  isFromRelease: true
steps:
  - { kind: manualFix, memory: 1500Mi }
  - { kind: deploy, way: terminal, words: [ up ], fault: { kind: killMachine, moment: { after: job, number: 1 } } }
  - { kind: command, words: [ cancel, --yes ] }
  - { kind: manualFix, memory: 1100Mi }
  - { kind: deploy, way: yes, words: [ up, --now ] }
