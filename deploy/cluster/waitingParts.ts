/**
 * What parts of a stack cannot do, though the platform is up and healthy: some wait for a setting, which rules tell, and others for what
 * only their own pods can see, such as a Secret or a bucket that refuses.
 */

import type { V1PodSpec } from "@kubernetes/client-node";
import { missingKey } from "../../components/backup/location.ts";
import { receiverSecrets } from "../../components/monitoring/alerts/receivers.ts";
import type { Settings } from "../../components/settings.ts";
import { messageOf } from "../../kafka/values/words.ts";
import type { ClusterAccess } from "../../stacks/apiServer/kubeconfig.ts";
import type { EngineOptions } from "../engine/engine.ts";
import { hasSecretKey, type PodRun, runOnce, scheduledPodsOf } from "./cluster.ts";
import { refusedRoutes } from "./refusedRoutes.ts";
import { commandOf } from "./roleCommand.ts";
import { stackAccess } from "./stackAccess.ts";

/** Rules that say that a part waits, at the beginning of a warning. */
const WAITS = /^\[(?:[a-z-]+-waits|mirror-maker-without-cluster)\] /;

/** Of a run's warnings those that still hold when it has ended. */
export const waitingParts = (warnings: readonly string[]): string[] => warnings.filter((text) => WAITS.test(text));

interface Trial {
  /** What does not work, where its pod fails. */
  readonly what: string;
  readonly isOn: (settings: Settings) => boolean;
  /** What else follows from it, after a full stop. */
  readonly harm?: (settings: Settings) => string | undefined;
  /** Role of the CronJob's pod that knows the way, and the role that tries it and changes nothing. */
  readonly host: string;
  readonly role: string;
}

const TRIALS: readonly Trial[] = [
  {
    what: "Backups cannot be made",
    isOn: ({ backup }) => backup.enabled && missingKey(backup) === undefined,
    harm: ({ schemaRegistry }) =>
      schemaRegistry.enabled
        ? "Where records of a lost cluster are to come back, their schemas come first: see docs/backup.md before applications write"
        : undefined,
    host: "backup",
    role: "backup-list",
  },
];

const SECONDS = 90;
const TIMEOUT = ["--timeout", "30s"];

/** How to run pods in a cluster; for tests. */
export interface TrialCluster {
  readonly podOf: (access: ClusterAccess, namespace: string, host: string) => Promise<V1PodSpec | undefined>;
  readonly run: (...asked: Parameters<typeof runOnce>) => Promise<PodRun>;
  readonly hasKey: typeof hasSecretKey;
}
const CLUSTER: TrialCluster = {
  podOf: async (...asked) => (await scheduledPodsOf(...asked))[0],
  run: runOnce,
  hasKey: hasSecretKey,
};

/** Receivers of alerts are an object that Prometheus Operator passes over as a whole, in its own log, where one of their Secrets is missing. */
async function unheard(access: ClusterAccess, settings: Settings, hasKey: TrialCluster["hasKey"]): Promise<string[]> {
  const { enabled, operator, notify } = settings.monitoring;
  const namespace = settings.namespace.name;
  const what = "Nobody hears of alerts";
  try {
    const wanted = enabled && operator ? receiverSecrets(notify) : [];
    const found = await Promise.all(wanted.map((one) => hasKey(access, { namespace, ...one })));
    return wanted
      .filter((_, index) => !found[index])
      .map(
        ({ secret, key }) =>
          `${what}: namespace ${namespace} has no Secret ${secret} with the key ${key}, so Prometheus Operator leaves out all of monitoring.notify`,
      );
  } catch (error) {
    return [unseen(what, error)];
  }
}

const unseen = (what: string, error: unknown): string => `${what}, or it could not be seen: ${messageOf(error)}`;

/** Has each part that is on try what it is for, and gives the reasons of those that cannot. */
export async function failingParts(
  stack: string,
  options: EngineOptions,
  { podOf, run, hasKey }: TrialCluster = CLUSTER,
): Promise<string[]> {
  const { access, settings } = stackAccess(stack, options);
  const namespace = settings.namespace.name;
  const tried = TRIALS.filter(({ isOn }) => isOn(settings)).map(async ({ what, host, role, harm }) => {
    try {
      const pod = await podOf(access, namespace, host);
      const [container] = pod?.containers ?? [];
      if (!pod || !container) return [`${what}: namespace ${namespace} has no CronJob for them`];
      container.command = commandOf(container.command ?? [], role, TIMEOUT);
      const { succeeded, log } = await run(access, { namespace, name: role, pod, seconds: SECONDS, remove: true });
      return succeeded ? [] : [[`${what}: ${lastLine(log)}`, harm?.(settings) ?? []].flat().join(". ")];
    } catch (error) {
      return [unseen(what, error)];
    }
  });
  // An `up` waits for new routes alone: one that changes still has its former status when the provider looks.
  const routes = settings.externalAccess.gateway
    ? refusedRoutes(access, [namespace]).catch((error: unknown) => [unseen("The gateway refuses routes", error)])
    : [];
  return (await Promise.all([...tried, unheard(access, settings, hasKey), routes])).flat();
}

const lastLine = (log: string): string =>
  (log.trim().split("\n").at(-1) ?? "its pod said nothing").replace(/^failed: /, "");

/** For the end of what a command prints. */
export const waitingText = (problems: readonly string[]): string =>
  problems.length === 0 ? "" : `\nDoes not work yet:\n${problems.map((problem) => `  ! ${problem}`).join("\n")}`;
