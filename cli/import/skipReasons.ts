/** The reasons why a field is not imported, as far as they apply to every kind of source. */

export const SKIP_REASONS = {
  anonymous:
    "for clients that cannot log in, add an internal listener with authentication: none and their namespaces to listeners.additional, and give them roles in users.anonymous (docs/listeners.md#clients-that-cannot-log-in)",
  certificates: "use certificates for the issuer and the durations",
  clientCertificates: "use a listener with clientCa in listeners.additional for client certificates",
  images: "images follow kafka.version; use kafka.image for your own image",
  jobs: "the stack's own Jobs create topics, users and ACLs",
  jvmFlags:
    "they depend on the Java release; add the flags that you need to kafka.jvmOptions or controllers.jvmOptions",
  listeners:
    "use listeners for the ports, listeners.additional for further listeners, and externalAccess for external clients",
  logLevels: "write the levels that you need in kafka.logLevels, and set logging.format=json for logs as JSON",
  metrics: "use monitoring.enabled for metrics, alerts and dashboards",
  networkPolicies: "security.networkPolicies admits the namespaces of clients",
  objects: "the stack creates its own Kubernetes objects; use labels to label all of them, and additions for pods",
  passwords:
    "the stack generates new passwords; to keep a user's password, use passwordFrom (docs/migrate.md#keep-the-passwords)",
  probes: "the stack has its own probes; raise kafka.startupBudget to allow a slower start",
  rack: "rackAwareness reads only the node label topology.kubernetes.io/zone",
  resources: "use resources under kafka, kafka.pools or controllers for CPU and memory",
  scheduling:
    "a stack has no such rule; use nodeSelector and tolerations under scheduling, kafka.pools or controllers to choose nodes, and scheduling to spread the pods",
  tokens: "use security.tokens for token authentication",
  unknown: "a stack file has no setting for it",
  volumes: "volumes follow storage under kafka, kafka.pools or controllers, and are not deleted with their StatefulSet",
  zookeeper: "KRaft controllers store the metadata",
} as const;
