/**
 * The proof that a platform works: a Job that asks the running cluster for everything its settings promise, and writes and
 * reads records. It runs whenever something that it proves has changed, and fails the `up` with what is wrong.
 */

import type * as pulumi from "@pulumi/pulumi";
import { shortDigest } from "../shared/digest.ts";
import { type AgentRuntime, agentPod } from "../shared/jobs/agentPod.ts";
import { jobObject, jobSpec } from "../shared/jobs/contentJob.ts";
import type { PlatformObject } from "../shared/objects.ts";
import type { HealthExpectations } from "./health.ts";
import { verifyRole } from "./job.ts";
import { renderVerifySpec, type VerifySpec } from "./spec.ts";

export interface KafkaVerifyArgs {
  readonly namespace: pulumi.Input<string>;
  readonly labels: Readonly<Record<string, string>>;
  /** Name of the Job before its hash, and of the ConfigMap. */
  readonly name: string;
  readonly spec: VerifySpec;
  /** What `deploy verify` checks in addition; the Job itself ignores it. By default nothing. */
  readonly health?: HealthExpectations;
  /** ConfigMaps of the declared topics. */
  readonly topicFiles: readonly string[];
  /** What the check is about, as plain data: it runs again when any of it changes. */
  readonly subject: unknown;
  /** Every broker, `host:port` separated by commas. */
  readonly brokers: string;
  readonly agent: AgentRuntime;
}

const INPUTS = "/etc/kafka-platform/verify";
const SPEC_FILE = "spec.json";
/** Brokers that have just begun on a busy machine take a minute to load what groups and transactions need. */
const TIMEOUT_MS = 150_000;
const DEADLINE_SECONDS = 300;

export function verifyObjects(args: Omit<KafkaVerifyArgs, "namespace">): PlatformObject[] {
  const { name, labels, health } = args;
  const spec = renderVerifySpec(args.spec);
  const topics = "/etc/kafka-platform/topics";
  const order = { spec: `${INPUTS}/${SPEC_FILE}`, topics, roundTrip: args.spec.roundTripTopic };
  const pod = agentPod(args.agent, {
    ...verifyRole.order(health ? { ...order, health } : order, TIMEOUT_MS),
    brokers: args.brokers,
    inputs: { [INPUTS]: [name], [topics]: args.topicFiles },
  });
  const runs = jobSpec(labels, pod, DEADLINE_SECONDS);
  const digest = shortDigest({ spec, jobSpec: runs, subject: args.subject });
  return [
    { kind: "ConfigMap", id: "spec", name, labels, body: { data: { [SPEC_FILE]: spec } } },
    jobObject({ id: "check", labels, name, digest, spec: runs, after: ["spec"] }),
  ];
}
