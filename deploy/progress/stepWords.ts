/** Describes Pulumi's steps in the words of Kafka, and under the names that kubectl knows. */
import { isConnectorRestartsName } from "../../components/connect/autoRestart.ts";
import { NODE_ROLES, restartJobName } from "../../components/rollout/names.ts";
import type { Step } from "../engine/results.ts";
import { isComponentStep } from "./eventText.ts";

export interface StepWords {
  /** Describes the running step, such as `Starting the brokers`. */
  readonly running: string;
  /** Describes the finished step. If it is absent, the step leaves no line. */
  readonly finished?: string;
  /** The Kubernetes object, such as `StatefulSet kafka`, unless `running` already contains it. */
  readonly object?: string;
  /** Set for a restart Job, whose duration depends on what the deployment has done to the StatefulSets. */
  readonly podChange?: "template" | "other";
}

type Wording = readonly [running: string, finished?: string];

/** What the StatefulSets and Deployments run, by the type of their component. */
const WORKLOADS: Readonly<Record<string, string>> = {
  KafkaBrokers: "the brokers",
  KafkaControllers: "the controllers",
  ZooKeeperEnsemble: "ZooKeeper",
  KafkaSchemaRegistry: "Schema Registry",
  KafkaConnect: "Kafka Connect",
  KafkaMirrorMaker: "MirrorMaker 2",
  KafkaKsqldb: "ksqlDB",
  KafkaUi: "the web UI",
  KafkaMonitoring: "the metrics exporter",
  KafkaTeamRequests: "the service for team requests",
  KafkaBalance: "the disk guard",
};

/** The Jobs that a deployment waits for, by the type of their component and the end of their resource name. */
const JOBS: readonly (readonly [component: string, id: string, Wording])[] = [
  ["KafkaPreflight", "agent-image", ["Pulling the image of the platform's Jobs"]],
  ["KafkaPreflight", "application-check", ["Checking the images of the applications"]],
  ["KafkaPreflight", "check", ["Running the preflight checks", "Passed the preflight checks"]],
  // This Job also succeeds if it could not make a backup, so its completion must not be reported as one.
  ["KafkaBackupAhead", "job", ["Making a backup before the change"]],
  ["KafkaDrain", "check", ["Checking that the brokers to remove are empty", "Emptied the brokers to remove"]],
  ["KafkaBrokers", "load-balancers", ["Waiting for the load balancers of the new brokers"]],
  ["KafkaVolumes", "grow", ["Checking the size of the volumes"]],
  ["KafkaMigrationStep", "step", ["Running a step of the KRaft migration", "Finished a step of the KRaft migration"]],
  ["KafkaSettle", "run", ["Bringing all replicas in sync", "Brought all replicas in sync"]],
  ["KafkaTopics", "reconcile", ["Applying topics, users and configs", "Applied topics, users and configs"]],
  ["KafkaClientCertificates", "deliver", ["Delivering the client certificates", "Delivered the client certificates"]],
  ["KafkaSchemas", "register", ["Registering the schemas", "Registered the schemas"]],
  ["KafkaConnect", "reconcile", ["Applying the connectors", "Applied the connectors"]],
  ["KafkaMirrorMaker", "reconcile", ["Configuring the mirroring", "Configured the mirroring"]],
  ["KafkaVerify", "check", ["Running the health checks", "Passed the health checks"]],
];

const WORKLOAD_VERBS = {
  create: ["Starting", "Started"],
  update: ["Updating", "Updated"],
  stop: ["Stopping", "Stopped"],
  delete: ["Deleting", "Deleted"],
} as const;
const OBJECT_VERBS = { create: "Creating", update: "Updating", delete: "Deleting" } as const;

/** Pulumi reports a replacement as three steps. The step `replace` itself does nothing, so it is not listed here. */
const CHANGE_BY_OP: Readonly<Record<string, keyof typeof OBJECT_VERBS>> = {
  create: "create",
  "create-replacement": "create",
  update: "update",
  delete: "delete",
  "delete-replaced": "delete",
};

/** Returns the Kubernetes kind of a step's resource, such as `StatefulSet`. A `SecretPatch` writes to a Secret. */
export const kindOfStep = ({ type }: Pick<Step, "type">): string =>
  type.slice(type.lastIndexOf(":") + 1).replace(/Patch$/, "");

/** Returns the object as kubectl names it, such as `StatefulSet kafka`. */
export const formatStepObject = (step: Step): string => `${kindOfStep(step)} ${step.objectName ?? step.name}`;

/** Checks whether a step creates or updates its object. */
export const isApplyingStep = ({ op }: Step): boolean => ["create", "update"].includes(CHANGE_BY_OP[op] ?? "");

export const isReconcileJob = (step: Step): boolean =>
  kindOfStep(step) === "Job" && step.urn.includes(":KafkaTopics$") && step.name.endsWith("-reconcile");

/** Checks whether a step applies a StatefulSet of brokers, controllers or ZooKeeper, whose pods a restart Job looks after. */
export const isNodeSetStep = (step: Step): boolean => step.skipsAwait === true && kindOfStep(step) === "StatefulSet";

const isRestartJob = (step: Step): boolean =>
  kindOfStep(step) === "Job" && NODE_ROLES.some((role) => step.objectName?.startsWith(`${restartJobName(role)}-`));

/** A workload that is switched off, such as the disk guard, may stay in the cluster without pods. */
const hasPods = ({ pods }: Step): boolean => pods === undefined || pods.before + pods.after > 0;

const parentTypes = ({ urn }: Step): string | undefined => urn.split("::")[2]?.replace(/[^$]*$/, "");

function classifyUpdate({ pods }: Step): keyof typeof WORKLOAD_VERBS {
  if (pods?.before === 0) return "create";
  return pods?.after === 0 ? "stop" : "update";
}

function restartJobWords(job: Step, workload: string, nodeSets: readonly Step[]): StepWords {
  const own = nodeSets.filter((set) => parentTypes(set) === parentTypes(job) && hasPods(set));
  const [first = "update", ...others] = own.map(classifyUpdate);
  const [running, finished] = WORKLOAD_VERBS[others.every((verb) => verb === first) ? first : "update"];
  return {
    running: `${running} ${workload}`,
    finished: `${finished} ${workload}`,
    object: formatStepObject(job),
    podChange: own.some(({ diff }) => diff.some((path) => path.startsWith("spec.template"))) ? "template" : "other",
  };
}

/**
 * Returns the words for a step, or undefined if the step changes nothing in the cluster.
 * @param nodeSets the operation's earlier steps for which {@link isNodeSetStep} is true
 */
export function describeStep(step: Step, nodeSets: readonly Step[] = []): StepWords | undefined {
  const change = CHANGE_BY_OP[step.op];
  if (change === undefined || isComponentStep(step) || !step.type.startsWith("kubernetes:")) return undefined;
  if (change === "delete" && step.retained) return undefined;
  const [kind, object] = [kindOfStep(step), formatStepObject(step)];
  const components = (step.urn.split("::")[2] ?? "").split("$").map((type) => kindOfStep({ type }));

  const workload = isConnectorRestartsName(step.objectName)
    ? "the automatic restart of connectors"
    : components.map((component) => WORKLOADS[component]).find((title) => title !== undefined);
  if (workload !== undefined && isRestartJob(step) && change === "create")
    return restartJobWords(step, workload, nodeSets);
  if (
    workload !== undefined &&
    hasPods(step) &&
    !isNodeSetStep(step) &&
    (kind === "StatefulSet" || kind === "Deployment")
  ) {
    const [running, finished] = WORKLOAD_VERBS[change === "update" ? classifyUpdate(step) : change];
    return { running: `${running} ${workload}`, finished: `${finished} ${workload} (${object})`, object };
  }
  const job = JOBS.find(([component, id]) => components.includes(component) && step.name.endsWith(`-${id}`));
  if (job !== undefined && kind === "Job" && change === "create") {
    const [running, finished] = job[2];
    return { running, object, ...(finished === undefined ? {} : { finished }) };
  }
  if (kind === "Namespace" && change === "delete") {
    return { running: `Deleting ${object}`, finished: `Deleted ${object}` };
  }
  return { running: `${kind === "Certificate" && change !== "delete" ? "Issuing" : OBJECT_VERBS[change]} ${object}` };
}
