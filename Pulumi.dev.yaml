# yaml-language-server: $schema=stacks/stack.schema.json
# SelfMonitor on one node that is broker and controller. All other values come from stacks/presets/selfmonitor.ts.
# To grow to three nodes, see "From one broker to three" in docs/runbooks/scaling.md.
config:
  pulumi:disable-default-providers: ["kubernetes"]
  kafka-platform:preset: selfmonitor
  kafka-platform:environment: dev
  kafka-platform:coordination: { mode: kraft }
  kafka-platform:kafka:
    replicas: 1
    storage: { data: 10Gi } # per broker
    heap: 320m # must fit into the memory request, which is 512Mi in the preset
