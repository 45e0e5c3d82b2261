/**
 * Proves that Kafka works by running a new pod that checks the cluster, writes records to a topic and reads them back.
 */
import type { V1PodSpec } from "@kubernetes/client-node";
import type { Settings } from "../../components/settings.ts";
import { platformSecretNames } from "../../kafka/access/secrets.ts";
import type { KubeconfigSource } from "../../stacks/apiServer/kubeconfig.ts";
import { type AppliedSettings, toAppliedSettings } from "../../stacks/state/appliedSettings.ts";
import { parseAppliedOutput } from "../../stacks/state/formats.ts";
import type { Outputs } from "../engine/results.ts";
import { readJobPodSpec, runOneOffJob } from "./cluster.ts";

/** The names that are needed to run a copy of the verification Job's pod. */
export interface VerifyJobLocation {
  readonly namespace: string;
  /** The value of `names.brokers`. */
  readonly brokerSet: string;
  /** The name of the verification Job, without its hash suffix. */
  readonly verifyJob: string;
}

/** The addresses and settings of a platform, taken from its stack's outputs. */
export interface DeployedPlatform extends VerifyJobLocation {
  /** A comma-separated list of `host:port` for all brokers. */
  readonly brokers: string;
  /** The `host:port` of the client Service. */
  readonly bootstrap: string;
  /** Whether the web UI is deployed. */
  readonly ui: boolean;
  /** The base path of the web UI. Defaults to the root. */
  readonly uiPath?: string;
  /** The settings that the platform was deployed with. */
  readonly settings: AppliedSettings;
}

/** Derives the location from the stack's settings, for use before the stack has outputs. */
export const verifyJobLocation = ({ namespace, names }: Settings): VerifyJobLocation => ({
  namespace: namespace.name,
  brokerSet: names.brokers,
  verifyJob: names.verifyJob,
});

/**
 * @throws Error when an output is missing
 */
export function parsePlatformOutputs(outputs: Outputs): DeployedPlatform {
  const text = (key: string, value: unknown): string => {
    if (typeof value !== "string") throw new Error(`The stack has no output "${key}". Deploy the stack first.`);
    return value;
  };
  const applied = parseAppliedOutput(outputs["appliedShape"]);
  if (applied === undefined) throw new Error(`The stack has no output "appliedShape". Deploy the stack first.`);
  const settings = toAppliedSettings(applied);
  const { names } = settings;
  return {
    namespace: text("namespace", outputs["namespace"]),
    brokers: text("brokers", outputs["brokers"]),
    bootstrap: text("bootstrap", outputs["bootstrap"]),
    brokerSet: names.brokers,
    verifyJob: names.verifyJob,
    ui: outputs["ui"] !== undefined,
    ...(typeof outputs["ui"] === "string" ? { uiPath: new URL(outputs["ui"]).pathname.replace(/\/$/, "") } : {}),
    settings,
  };
}

/**
 * Changes the verification pod so that it also writes records to a topic. The pod gets the admin's credentials, because
 * the verification user can write only to its own topic. This grants nothing new, because anyone who can create pods
 * here can mount any Secret in the namespace.
 */
export function addRoundTripToPod(pod: V1PodSpec, brokerSet: string, topic: string, records: number): void {
  const { admin, verify } = platformSecretNames(brokerSet);
  for (const { secret } of pod.volumes ?? []) if (secret?.secretName === verify) secret.secretName = admin;
  for (const container of pod.containers) {
    // If an option is repeated, the last value wins.
    container.command = [...(container.command ?? []), "--round-trip", topic, "--records", String(records)];
  }
}

/**
 * Checks the cluster, writes records and reads them back, in a copy of the verification Job's pod.
 *
 * @returns the pod's log, with one line per check
 * @throws Error with the pod's log if a check fails
 */
export async function runRoundTripCheck(
  access: KubeconfigSource,
  { namespace, verifyJob, brokerSet }: VerifyJobLocation,
  topic: string,
  records: number,
): Promise<string> {
  const pod = await readJobPodSpec(access, namespace, verifyJob);
  addRoundTripToPod(pod, brokerSet, topic, records);
  const run = await runOneOffJob(access, { namespace, name: "kafka-round-trip", pod, seconds: 120 });
  if (!run.succeeded) throw new Error(`Writing to ${topic} and reading back failed. The pod's log:\n${run.log}`);
  return run.log;
}
