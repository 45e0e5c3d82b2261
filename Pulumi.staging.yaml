# yaml-language-server: $schema=stacks/stack.schema.json
# SelfMonitor on three brokers. All other values come from stacks/presets/selfmonitor.ts.
config:
  pulumi:disable-default-providers: ["kubernetes"]
  kafka-platform:preset: selfmonitor
  kafka-platform:environment: staging
  kafka-platform:coordination: { mode: kraft }
  kafka-platform:kafka:
    replicas: 3
    storage: { data: 50Gi } # per broker
    heap: 512m # remove this line to use half of the memory request, which is 1Gi in the preset
