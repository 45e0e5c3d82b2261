# yaml-language-server: $schema=stacks/stack.schema.json
# SelfMonitor on five brokers. All other values come from stacks/presets/selfmonitor.ts.
config:
  pulumi:disable-default-providers: ["kubernetes"]
  kafka-platform:preset: selfmonitor
  kafka-platform:environment: prod
  kafka-platform:coordination: { mode: kraft }
  kafka-platform:kafka:
    replicas: 5
    storage: { data: 100Gi } # per broker
    heap: 1g # remove this line to use half of the memory request, which is 2Gi in the preset
  # The preset authenticates without encryption, but a new cluster should use TLS. It requires cert-manager (docs/security/certificates.md).
  kafka-platform:security: { mode: scram-tls }
