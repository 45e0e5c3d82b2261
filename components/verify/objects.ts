/**
 * Builds the verification Job, which checks that the running cluster matches its settings, and writes and reads test
 * records. The Job runs whenever something that it checks has changed. If a check fails, the deployment fails with the
 * reason.
 */

import type * as pulumi from "@pulumi/pulumi";
import { shortDigest } from "../shared/digest.ts";
import { type AgentRuntime, agentPodSpec } from "../shared/jobs/agentPod.ts";
import { oneShotJobObject, oneShotJobSpec } from "../shared/jobs/contentJob.ts";
import type { PlatformObject } from "../shared/objects.ts";
import type { HealthCheckExpectations } from "./health.ts";
import { verifyCommand } from "./job/index.ts";
import type { PolicyProbeTarget } from "./policyProbe.ts";
import { renderVerifySpec, type VerifySpec } from "./spec.ts";

export interface KafkaVerifyArgs {
  readonly namespace: pulumi.Input<string>;
  readonly labels: Readonly<Record<string, string>>;
  /** The name prefix of the Job, and the name of the ConfigMap. */
  readonly name: string;
  readonly spec: VerifySpec;
  /** The additional checks of `verify`, which the Job itself ignores. By default there are none. */
  readonly health?: HealthCheckExpectations;
  /** An endpoint that network policies close to the Job. By default the Job does not probe the policies. */
  readonly closed?: PolicyProbeTarget | undefined;
  /**
   * Set it if restart Jobs have already waited for every pod that the deployment added or restarted. A node that is down
   * for another reason is then only a warning. Defaults to false.
   */
  readonly toleratesDownNodes?: boolean;
  /** The names of the ConfigMaps that contain the declared topics. */
  readonly topicFiles: readonly string[];
  /** Plain data that describes what is being verified. The Job runs again whenever it changes. */
  readonly subject: unknown;
  /** The addresses of all brokers, as a comma-separated list of `host:port`. */
  readonly brokers: string;
  /** The Secrets with the logins for other services, by mount path. By default there are none. */
  readonly secrets?: Readonly<Record<string, string>>;
  readonly agent: AgentRuntime;
}

const SPEC_DIR = "/etc/kafka-platform/verify";
const SPEC_FILE = "spec.json";
/**
 * On a busy machine, brokers that have just started need about a minute to load the state of groups and transactions.
 */
const TIMEOUT_MS = 150_000;
const DEADLINE_SECONDS = 300;

export function verifyObjects(args: Omit<KafkaVerifyArgs, "namespace">): PlatformObject[] {
  const { name, labels, health } = args;
  const spec = renderVerifySpec(args.spec);
  const topics = "/etc/kafka-platform/topics";
  const input = {
    spec: `${SPEC_DIR}/${SPEC_FILE}`,
    topics,
    roundTrip: args.spec.roundTripTopic,
    ...(args.closed && { closed: args.closed }),
    ...(args.toleratesDownNodes && { toleratesDownNodes: true }),
  };
  const pod = agentPodSpec(args.agent, {
    ...verifyCommand.withInput(health ? { ...input, health } : input, TIMEOUT_MS),
    brokers: args.brokers,
    inputs: { [SPEC_DIR]: [name], [topics]: args.topicFiles },
    secrets: args.secrets ?? {},
  });
  const verifyJobSpec = oneShotJobSpec(labels, pod, DEADLINE_SECONDS);
  const digest = shortDigest({ spec, jobSpec: verifyJobSpec, subject: args.subject });
  return [
    { kind: "ConfigMap", id: "spec", name, labels, body: { data: { [SPEC_FILE]: spec } } },
    oneShotJobObject({ id: "check", labels, name, digest, spec: verifyJobSpec, after: ["spec"] }),
  ];
}
