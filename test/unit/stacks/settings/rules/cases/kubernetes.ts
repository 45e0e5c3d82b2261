/** Names, labels and other texts that Kubernetes reads. */
import type { SettingsInput } from "../../../../../../components/schema.ts";
import { type CasesByRule, LONG, names, topics } from "./case.ts";

/** Schedules that Kubernetes rejects, each with the nearest schedule that it accepts. */
const SCHEDULES = [
  ["0 0 * * 7", "0 0 * * 0"],
  ["*/0 * * * *", "*/1 * * * *"],
  ["0 22-6 * * *", "0 22-23,0-6 * * *"],
  ["0 0 1 MON *", "0 0 1 JAN-mar MON-FRI"],
  ["@reboot", "@hourly"],
  ["@every hour", "@every 1h30m"],
] as const;

type Toleration = NonNullable<NonNullable<SettingsInput["scheduling"]>["tolerations"]>[number];
const tolerating = (toleration: Toleration): SettingsInput => ({ scheduling: { tolerations: [toleration] } });

/** Returns a stack with a user `admin` whose application runs in the platform's namespace. */
const loginBesideThePlatform = (client: string): SettingsInput => ({
  ...names({ client }),
  ...topics({ orders: {} }),
  security: { mode: "scram" },
  clients: { namespaces: { kafka: {} } },
  users: { items: { admin: { roles: [{ role: "producer", topics: ["orders"] }] } } },
});

const BACKUPS: SettingsInput = {
  backup: { enabled: true, endpoint: "http://s3.storage:7070", bucket: "ours", secret: "backup-keys" },
};

const TLS: SettingsInput = { security: { mode: "scram-tls" } };

export const KUBERNETES: CasesByRule = {
  "not-a-dns-label": [
    {
      what: "a client ServiceAccount with capital letters",
      bad: { clients: { namespaces: { shop: { serviceAccount: "Shop" } } } },
      good: { clients: { namespaces: { shop: { serviceAccount: "shop" } } } },
      at: "clients.namespaces.shop.serviceAccount",
      says: "a DNS label of at most 63",
    },
    {
      what: "an invalid name for Prometheus's namespace",
      bad: { monitoring: { prometheus: { namespace: "*" } } },
      good: { monitoring: { prometheus: { namespace: null } } },
      at: "monitoring.prometheus.namespace",
      says: "a DNS label of at most 63",
    },
    {
      what: "a namespace with capital letters",
      bad: { namespace: { name: "Kafka" } },
      good: { namespace: { name: "kafka-2" } },
      at: "namespace.name",
      says: "a DNS label of at most 63",
    },
    {
      what: "a names.brokers that leaves no room for the pods' revision hash",
      bad: names({ brokers: LONG }),
      good: names({ brokers: LONG.slice(1) }),
      at: "names.brokers",
      says: "at most 52",
    },
    {
      what: "a names.brokers that makes the names of the backup CronJobs too long",
      bad: { ...names({ brokers: LONG.slice(-45) }), ...BACKUPS },
      good: { ...names({ brokers: LONG.slice(-44) }), ...BACKUPS },
      at: "names.brokers",
      says: "at most 44",
    },
    {
      what: "a Service name that begins with a digit",
      bad: names({ bootstrap: "1kafka" }),
      good: names({ bootstrap: "kafka1" }),
      at: "names.bootstrap",
      says: "a letter first",
    },
    {
      what: "a bootstrap Service name that leaves no room for the suffix -external",
      bad: {
        ...names({ bootstrap: "a".repeat(55) }),
        externalAccess: { enabled: true, hostTemplate: "k{id}.corp.test", sourceRanges: ["10.0.0.0/8"] },
      },
      good: names({ bootstrap: "a".repeat(55) }),
      at: "names.bootstrap",
      says: "-external",
    },
    {
      what: "a names.brokers that makes a CronJob's name too long if TLS is enabled",
      bad: { ...names({ brokers: "a".repeat(44) }), security: { mode: "scram-tls" } },
      good: { ...names({ brokers: "a".repeat(44) }), security: { mode: "scram-tls", betweenNodes: "scram" } },
      at: "names.brokers",
      says: "at most 43",
    },
    {
      what: "an alias with a dot",
      bad: names({ aliases: ["kafka.internal"] }),
      good: names({ aliases: ["kafka-internal"] }),
      at: "names.aliases",
      says: "a DNS label",
    },
    {
      what: "a Job name that makes the names of its pods too long",
      bad: names({ verifyJob: "a".repeat(49) }),
      good: names({ verifyJob: "a".repeat(48) }),
      at: "names.verifyJob",
      says: "at most 48",
    },
    {
      what: "a Job name that makes the name of the related CronJob too long",
      bad: names({ topicsJob: "a".repeat(47) }),
      good: names({ topicsJob: "a".repeat(46) }),
      at: "names.topicsJob",
      says: "at most 46",
    },
    {
      what: "a client namespace with an underscore",
      bad: { clients: { namespaces: { web_apps: {} } } },
      good: { clients: { namespaces: { "web-apps": {} } } },
      at: "clients.namespaces.web_apps",
      says: "a DNS label",
    },
  ],
  "name-clash": [
    {
      what: "a Job with the name of a restart Job",
      bad: names({ verifyJob: "kafka-restart-brokers" }),
      good: names({ verifyJob: "check" }),
      at: "names.verifyJob",
      says: "one of the platform's objects",
    },
    {
      what: "a volumes Job whose ServiceAccount has the name of the account that restarts nodes",
      bad: names({ volumesJob: "kafka-rollout" }),
      good: names({ settleJob: "kafka-rollout" }),
      at: "names.volumesJob",
      says: "one of the platform's objects",
    },
    {
      what: "a names.client that clashes with the RBAC objects of the volumes Job",
      bad: { ...names({ client: "kafka-volumes" }), clients: { namespaces: { shop: { serviceAccount: "shop" } } } },
      good: { ...names({ client: "kafka-volumes" }), clients: { namespaces: { shop: {} } } },
      at: "names.client",
      says: "names.volumesJob",
    },
    {
      what: "a names.client that clashes with the RBAC objects for certificate restarts",
      bad: {
        ...names({ client: "kafka-renewals" }),
        ...TLS,
        clients: { namespaces: { shop: { serviceAccount: "shop" } } },
      },
      good: { ...names({ client: "kafka-renewals" }), ...TLS, clients: { namespaces: { shop: {} } } },
      at: "names.client",
      says: "names.brokers",
    },
    {
      what: "a client ServiceAccount with the name of the brokers' ServiceAccount",
      bad: { clients: { namespaces: { kafka: { serviceAccount: "kafka" } } } },
      good: { clients: { namespaces: { shop: { serviceAccount: "kafka" } } } },
      at: "clients.namespaces.kafka.serviceAccount",
      says: "names.brokers",
    },
    {
      what: "a client ServiceAccount with the name of the ServiceAccount of the platform's Jobs",
      bad: { clients: { namespaces: { kafka: { serviceAccount: "kafka-agent" } } } },
      good: { clients: { namespaces: { kafka: { serviceAccount: "apps" } } } },
      at: "clients.namespaces.kafka.serviceAccount",
      says: "one of the platform's objects",
    },
    {
      what: "two Services with the same name",
      bad: names({ headless: "kafka" }),
      good: names({ headless: "brokers" }),
      at: "names.bootstrap",
      says: "names.headless",
    },
    {
      what: "an alias with the name of a broker's Service",
      bad: names({ aliases: ["kafka-2"] }),
      good: names({ aliases: ["kafka-3"] }),
      at: "names.brokers",
      says: "names.aliases",
    },
    {
      what: "controllers with the same name as the brokers",
      bad: names({ controllers: "kafka" }),
      good: { ...names({ controllers: "kafka" }), controllers: { mode: "combined" } },
      at: "names.brokers",
      says: "names.controllers",
    },
    {
      what: "a client ConfigMap with the name of the brokers' ConfigMap",
      bad: { ...names({ client: "kafka-config" }), clients: { namespaces: { kafka: {} } } },
      good: { ...names({ client: "kafka-config" }), clients: { namespaces: { shop: {} } } },
      at: "names.client",
      says: "names.brokers",
    },
    {
      what: "a user's Secret with the name of the platform's admin Secret",
      bad: loginBesideThePlatform("kafka"),
      good: loginBesideThePlatform("apps"),
      at: "names.client",
      says: '"kafka-admin"',
    },
    {
      what: "a Job whose ConfigMap has the name of a ConfigMap of the brokers",
      bad: names({ topicsJob: "kafka-sidecar" }),
      good: names({ topicsJob: "kafka-topics" }),
      at: "names.topicsJob",
      says: "names.brokers",
    },
  ],
  "cluster-namespace-made": [
    {
      what: "a stack that would create the namespace default",
      bad: { namespace: { name: "default" } },
      good: { namespace: { name: "default", create: false } },
      at: "namespace.create",
      says: "set namespace.create=false",
    },
    {
      what: "a stack that would create kube-system as a client namespace",
      bad: { clients: { namespaces: { "kube-system": { create: true } } } },
      good: { clients: { namespaces: { "kube-system": {}, kubeflow: { create: true } } } },
      at: "clients.namespaces.kube-system.create",
      says: "a built-in namespace",
    },
  ],
  "client-namespace-made-twice": [
    {
      what: "a stack that would create its own namespace again as a client namespace",
      bad: { clients: { namespaces: { kafka: { create: true } } } },
      good: { clients: { namespaces: { kafka: { create: false } } } },
      at: "clients.namespaces.kafka.create",
      says: "this is also namespace.name",
    },
  ],
  "no-client-gets-in": [
    {
      what: "network policies that admit no client",
      bad: { security: { networkPolicies: true } },
      good: { security: { networkPolicies: true }, clients: { namespaces: { shop: {} } } },
      at: "clients.namespaces",
      says: "whose applications connect",
    },
    {
      what: "network policies without clients in a dedicated namespace, but not in a shared namespace",
      bad: { security: { networkPolicies: true } },
      good: { security: { networkPolicies: true }, namespace: { create: false } },
      at: "clients.namespaces",
      says: "whose applications connect",
    },
  ],
  "injection-needs-privileges": [
    {
      what: "Istio injection under the restricted Pod Security Standard",
      bad: { namespace: { istioInjection: true } },
      good: { namespace: { istioInjection: true, podSecurity: "privileged" } },
      at: "namespace.podSecurity",
      says: "CNI plugin",
    },
  ],
  "label-invalid": [
    {
      what: "a Prometheus label that Kubernetes rejects",
      bad: { monitoring: { prometheus: { labels: { app: "prometheus server" } } } },
      good: { monitoring: { prometheus: { labels: { app: "prometheus-server" } } } },
      at: "monitoring.prometheus.labels.app",
      says: "63 letters",
    },
    {
      what: "a label that Kubernetes rejects",
      bad: { labels: { team: "data platform" } },
      good: { labels: { team: "data-platform", "example.com/cost-centre": "42" } },
      at: "labels.team",
      says: "63 letters",
    },
  ],
  "annotation-invalid": [
    {
      what: "a broker annotation with a space in its key",
      bad: { externalAccess: { brokerAnnotations: [{}, { "elastic ip": "a" }] } },
      good: { externalAccess: { brokerAnnotations: [{}, { "elastic-ip": "a" }] } },
      at: 'externalAccess.brokerAnnotations[1]["elastic ip"]',
      says: "correct the key",
    },
    {
      what: "an annotation with a space in its key",
      bad: { externalAccess: { annotations: { "external dns/host": "{host}" } } },
      good: { externalAccess: { annotations: { "External-DNS.alpha.kubernetes.io/hostname": "{host}" } } },
      at: 'externalAccess.annotations["external dns/host"]',
      says: "correct the key",
    },
  ],
  "toleration-invalid": [
    {
      what: "a value together with the operator Exists",
      bad: tolerating({ key: "dedicated", operator: "Exists", value: "kafka" }),
      good: tolerating({ key: "dedicated", operator: "Equal", value: "kafka" }),
      at: "scheduling.tolerations[0]",
      says: "no value, because operator Exists",
    },
    {
      what: "a toleration with neither a key nor the operator Exists",
      bad: tolerating({ effect: "NoSchedule" }),
      good: tolerating({ operator: "Exists", effect: "NoSchedule" }),
      at: "scheduling.tolerations[0]",
      says: "a key, or operator Exists",
    },
    {
      what: "a toleration with an invalid key",
      bad: tolerating({ key: "dedicated to", value: "kafka" }),
      good: tolerating({ key: "example.com/dedicated-to", value: "kafka" }),
      at: "scheduling.tolerations[0]",
      says: "format of a label",
    },
  ],
  "schedule-invalid": [
    {
      what: "a schedule with four fields",
      bad: { topics: { drift: { schedule: "0 * * *" } } },
      good: { topics: { drift: { schedule: "*/5 0-6,22 * * 1" } } },
      at: "topics.drift.schedule",
      says: "five fields",
    },
    {
      what: "a schedule with minute 99 and hour 25",
      bad: { topics: { drift: { schedule: "99 25 * * *" } } },
      good: { topics: { drift: { schedule: "59 23 * * *" } } },
      at: "topics.drift.schedule",
      says: "five fields",
    },
    {
      what: "a backup schedule with weekday 8",
      bad: { backup: { schedule: "17 2 * * 8" } },
      good: { backup: { schedule: "17 2 * * 0" } },
      at: "backup.schedule",
      says: "five fields",
    },
    {
      what: "a restore drill schedule with hour 24",
      bad: { backup: { drill: { schedule: "47 24 * * *" } } },
      good: { backup: { drill: { schedule: "47 23 * * *" } } },
      at: "backup.drill.schedule",
      says: "five fields",
    },
    ...SCHEDULES.map(([bad, good]) => ({
      what: `the schedule ${bad}, but not ${good}`,
      bad: { topics: { drift: { schedule: bad } } },
      good: { topics: { drift: { schedule: good } } },
      at: "topics.drift.schedule",
      says: "five fields",
    })),
  ],
  "client-env-invalid": [
    {
      what: "a variable name that is not a valid ConfigMap key",
      bad: { clients: { namespaces: { apps: { env: { "A B": "1" } } } } },
      good: { clients: { namespaces: { apps: { env: { A_B: "1" } } } } },
      at: 'clients.namespaces.apps.env["A B"]',
      says: "letters, digits",
    },
  ],
};
