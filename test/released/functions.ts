/** A program for commit 12e4443 that builds its own components from the functions of that release. */
import * as k8s from "@pulumi/kubernetes";
import * as pulumi from "@pulumi/pulumi";
import { type MakeObject, ownAuthorities, READY } from "kafka-platform/components/access/authorities";
import { clientAccess } from "kafka-platform/components/access/clientAccess";
import { loginFiles, tokenProperties, trustStoreFiles } from "kafka-platform/components/access/loginFiles";
import { emptyLogins, teamLogins } from "kafka-platform/components/access/teamLogins";
import { drillRun } from "kafka-platform/components/backup/drill";
import { bucketOf, ownName } from "kafka-platform/components/backup/place";
import { fence } from "kafka-platform/components/fence";
import { agentJob } from "kafka-platform/components/jobs/agentJob";
import { apiAccount } from "kafka-platform/components/jobs/apiAccount";
import { contentJob, jobSpec } from "kafka-platform/components/jobs/contentJob";
import { movingOptions } from "kafka-platform/components/jobs/rebalance";
import { changeOverPods } from "kafka-platform/components/mirrorMaker/changeOver";
import { INFRASTRUCTURE } from "kafka-platform/components/monitoring/alerts/around";
import { BACKUPS } from "kafka-platform/components/monitoring/alerts/backups";
import { CONNECTORS, copies } from "kafka-platform/components/monitoring/alerts/connectors";
import { makeRules } from "kafka-platform/components/monitoring/alerts/make";
import { makeReceivers } from "kafka-platform/components/monitoring/alerts/notify";
import { makeDashboards } from "kafka-platform/components/monitoring/dashboards/make";
import { externalServices } from "kafka-platform/components/nodes/externalAccess";
import { nodePod } from "kafka-platform/components/nodes/nodePod";
import { claims, nodeSetSpec, volumeSizes } from "kafka-platform/components/nodes/nodeSet";
import { nodeSetResources } from "kafka-platform/components/nodes/nodeSetResources";
import { brokerNodes, controllerNodes } from "kafka-platform/components/nodes/nodeSets";
import { zoneAccess } from "kafka-platform/components/nodes/zone";
import { partServices } from "kafka-platform/components/partServices";
import { PARTS, partMakers, partTopics, partUsers, partWorkloads } from "kafka-platform/components/parts";
import { podAccount } from "kafka-platform/components/podAccount";
import { UI_NAMES, ui } from "kafka-platform/components/ui/part";
import { agent, context, resources, scheduling, stack } from "./stack.ts";

const { namespace, clusterId, brokers } = context;
const labels = context.labels("mine");

/** Returns what the functions return, apart from the resources that they create. */
export function functions(): Record<string, unknown> {
  const parent = new pulumi.ComponentResource("mine:index:Own", "own");
  return { ...services(parent), ...jobs(parent), ...nodes(parent), ...access(parent), ...monitoring(parent) };
}

function services(parent: pulumi.Resource) {
  const service = { app: "kafka-ui", port: 8080 } as const;
  const account = podAccount("web", { namespace, labels, name: "web", imagePullSecrets: ["pulls"] }, parent);
  const policy = fence("web", { context, service, from: ["gateway"], namespaces: ["shop"] }, parent);
  partServices("web", { context, service, aliases: ["console"] }, parent);
  return { account: account.metadata.name, policy: policy.metadata.name };
}

function jobs(parent: pulumi.Resource) {
  const common = { namespace, labels };
  const rules = [{ apiGroups: [""], resources: ["pods"], verbs: ["get"] }];
  const dependsOn = apiAccount("api", { ...common, name: "api" }, rules, parent);
  const spec = jobSpec(labels, { containers: [{ name: "main", image: agent.image }] }, 60);
  const once = contentJob("once", { ...common, name: "once", digest: "abc", spec }, { parent, dependsOn });
  const drill = drillRun("drill", { context, bucket: bucketOf(context) }, ["orders"], parent);
  agentJob("run", { ...common, name: "run", agent, run: drill, subject: 1, deadline: 90_000 }, { parent });
  const own = { brokers, protocol: "PLAINTEXT", login: undefined } as const;
  changeOverPods("dr", { context, own, logins: {}, url: "http://mine:8083", connectors: "mine-connectors" }, parent);
  const moving = movingOptions({ throttle: "50Mi", timeout: 1000, onScaleUp: "spread" });
  return { once: once.name, bucket: ownName(context), drill: drill.args, moving };
}

function nodes(parent: pulumi.ComponentResource) {
  const sidecar = { configMap: "kafka-sidecar", image: agent.image, resources };
  const args = { clusterId, cluster: stack, resources, scheduling, sidecar, labels };
  const set = brokerNodes({ ...args, zoneReader: sidecar });
  const place = { parent, namespace, labels };
  const before = [
    ...zoneAccess("nodes", { ...place, namespaceName: "kafka", serviceAccount: "kafka" }),
    ...externalServices("nodes", stack.externalAccess, {
      ...place,
      bootstrap: "kafka-bootstrap",
      pods: ["kafka-0"],
      nodeIdBase: 0,
      selector: set.selector,
    }),
  ];
  nodeSetResources("nodes", set, { ...place, deletionProtection: true, before });
  new k8s.apps.v1.StatefulSet("controllers", { spec: nodeSetSpec(controllerNodes(args)) }, { parent });
  new k8s.core.v1.Pod("pod", { spec: nodePod(set) }, { parent });
  return { clusterId: set.clusterId, claims: claims(set.storage, set.selector), sizes: volumeSizes(set.storage) };
}

function access(parent: pulumi.Resource) {
  const object: MakeObject = (suffix, kind, name, spec, { waitFor, ...options } = {}) => {
    const metadata = { name, ...(waitFor && { annotations: { "pulumi.com/waitFor": waitFor } }) };
    const args = { apiVersion: "cert-manager.io/v1", kind, metadata, spec };
    return new k8s.apiextensions.CustomResource(`ca-${suffix}`, args, { ...options, parent });
  };
  const { issuer, anchors } = ownAuthorities("kafka", stack.certificates.authority, true, object);
  const accounts = [{ name: "till", of: "shop", namespace: "shop" }];
  clientAccess("clients", { parent, labels, role: "reader", platformNamespace: "kafka", accounts });

  const [password, ca] = [pulumi.output("secret"), pulumi.output("CERTIFICATE")];
  const endpoint = { brokers, protocol: "SASL_SSL", ca } as const;
  const stringData = loginFiles({ ...endpoint, username: "till", password });
  new k8s.core.v1.Secret("login", { stringData }, { parent });
  const login = { user: "shop-cart", ofTeam: "cart", secret: "team", namespaces: ["shop"] };
  const trust = trustStoreFiles({ jks: pulumi.output("SktT"), password });
  teamLogins(
    "team",
    [{ ...login, password: { login: "shop-cart", password } }],
    { brokers, securityProtocol: "SASL_SSL", ca, trust },
    { namespace: "shop" },
    { parent },
  );
  emptyLogins("empty", { name: "empty" }, { parent });
  return {
    issuer,
    anchors: anchors.map(({ secret, certificate }) => [secret, pulumi.CustomResource.isInstance(certificate)]),
    waitFor: READY.waitFor,
    token: tokenProperties({ brokers, protocol: "SASL_PLAINTEXT" }).apply((text) => text.includes("OAUTHBEARER")),
  };
}

function monitoring(parent: pulumi.Resource) {
  const notify = { ...stack.monitoring.notify, slack: { secret: "slack", channel: "#kafka" } };
  makeRules("alerts", context, parent);
  makeReceivers("alerts", { ...context, stack: { ...stack, monitoring: { ...stack.monitoring, notify } } }, parent);
  makeDashboards("alerts", context, parent);
  const alerts = [...Object.keys(BACKUPS), ...Object.keys(CONNECTORS)];
  return { alerts, backupAlert: INFRASTRUCTURE.KafkaBackupJobFailed.severity, copies: copies(stack) };
}

/** Deploys the optional components through their table, as the stack of that release did. */
export async function parts(): Promise<Record<string, unknown>> {
  const makers = await partMakers(stack);
  const ahead = makers.flatMap((maker) => maker.beforeChange?.(context, "change") ?? []);
  return {
    outputs: Object.assign({}, ...makers.map((maker) => maker.make(context).outputs)),
    ahead: ahead.length,
    enabled: PARTS.filter((part) => part.isOn(stack)).length,
    workloads: partWorkloads(stack),
    users: Object.keys(partUsers(stack)),
    topics: partTopics(stack).map(({ name }) => name),
    ui: [ui.workloads(stack).length, UI_NAMES.sessions],
  };
}
