/** Proof that Kafka works, each time anew: the cluster checked, records written to a topic and read back by a pod in it. */
import type { V1PodSpec } from "@kubernetes/client-node";
import type { Settings } from "../../components/settings.ts";
import { platformSecrets } from "../../kafka/access/secrets.ts";
import type { ClusterAccess } from "../../stacks/apiServer/kubeconfig.ts";
import { type AppliedSettings, settingsOf } from "../../stacks/lastUp/appliedSettings.ts";
import { readApplied } from "../../stacks/lastUp/read.ts";
import type { Outputs } from "../engine/results.ts";
import { agentPodOf, runOnce } from "./cluster.ts";

/** Where a pod like that of the verification can run. */
export interface Place {
  readonly namespace: string;
  /** Name of the broker StatefulSet: its pods are `<name>-0` … */
  readonly brokerSet: string;
  /** Name of the verification Job before its hash. */
  readonly verifyJob: string;
}

/** Where a platform is, as its stack's outputs say. */
export interface Platform extends Place {
  /** Every broker, `host:port` separated by commas. */
  readonly brokers: string;
  /** The one client Service, `host:port`. */
  readonly bootstrap: string;
  /** Whether there is a web UI. */
  readonly ui: boolean;
  /** Path that the web UI is below; default none. */
  readonly uiPath?: string;
  /** The settings that it was brought up with. */
  readonly settings: AppliedSettings;
}

/** What of it a stack's settings say, before there are outputs. */
export const placeOf = ({ namespace, names }: Settings): Place => ({
  namespace: namespace.name,
  brokerSet: names.brokers,
  verifyJob: names.verifyJob,
});

/**
 * @throws Error when an output is missing
 */
export function platformOf(outputs: Outputs): Platform {
  const text = (key: string, value: unknown): string => {
    if (typeof value !== "string") throw new Error(`The stack has no output "${key}": bring it up first (npm start).`);
    return value;
  };
  const applied = readApplied(outputs["appliedShape"]);
  if (applied === undefined) throw new Error(`The stack has no output "appliedShape": bring it up first (npm start).`);
  const settings = settingsOf(applied);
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
 * Has the verification's pod write to a topic too. Its own login may write to no other than its own; whoever starts pods here may use
 * any Secret of the namespace, so the pod gets the admin's.
 */
export function addRecords(pod: V1PodSpec, brokerSet: string, topic: string, records: number): void {
  const { admin, verify } = platformSecrets(brokerSet);
  for (const { secret } of pod.volumes ?? []) if (secret?.secretName === verify) secret.secretName = admin;
  for (const container of pod.containers) {
    // The last of a repeated option counts.
    container.command = [...(container.command ?? []), "--round-trip", topic, "--records", String(records)];
  }
}

/**
 * Checks the cluster, writes records and reads them back, in a pod like that of the stack's verification Job.
 *
 * @returns what the pod said, a line a check
 * @throws Error with the pod's words when a check fails
 */
export async function roundTrip(
  access: ClusterAccess,
  { namespace, verifyJob, brokerSet }: Place,
  topic: string,
  records: number,
): Promise<string> {
  const pod = await agentPodOf(access, namespace, verifyJob);
  addRecords(pod, brokerSet, topic, records);
  const run = await runOnce(access, { namespace, name: "kafka-round-trip", pod, seconds: 120 });
  if (!run.succeeded) throw new Error(`Writing to ${topic} and reading back failed. The pod's log:\n${run.log}`);
  return run.log;
}
