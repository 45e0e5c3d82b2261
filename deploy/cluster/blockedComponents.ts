/**
 * Finds components that do not work although the platform is deployed and healthy. Some are waiting for a setting,
 * which rules report. Others have a problem that only their pods can detect, such as a missing Secret or a bucket that
 * denies access.
 */

import type { V1PodSpec } from "@kubernetes/client-node";
import { findMissingBackupSetting } from "../../components/backup/location.ts";
import { connectorRestartsName, workersWithAutoRestart } from "../../components/connect/autoRestart.ts";
import { alertReceiverSecrets } from "../../components/monitoring/alerts/receivers.ts";
import type { Settings } from "../../components/settings.ts";
import { getErrorMessage } from "../../kafka/values/messageText.ts";
import { createKubernetesClient } from "../../stacks/apiServer/client.ts";
import type { KubeconfigSource } from "../../stacks/apiServer/kubeconfig.ts";
import { ignoreStatus } from "../../stacks/apiServer/retry.ts";
import type { EngineOptions } from "../engine/engine.ts";
import { replaceAgentCommand } from "./agentCommand.ts";
import { hasSecretKey, listCronJobPodSpecs, type PodRunResult, runOneOffJob } from "./cluster.ts";
import { checkRoutesIfAllowed } from "./rejectedRoutes.ts";
import { resolveStackAccess } from "./stackAccess.ts";

/** Matches warnings from the rules that report a waiting component. */
const WAITING_RULE = /^ *\[(?:[a-z-]+-waits|mirror-maker-without-cluster)\] /m;

/** Returns the warnings about waiting components, which still apply after the deployment has finished. */
export const selectBlockedComponentWarnings = (warnings: readonly string[]): string[] =>
  warnings.filter((text) => WAITING_RULE.test(text));

interface ComponentProbe {
  /** Describes what does not work if the probe's pod fails. */
  readonly failure: string;
  /** Completes "Could not check", for the case that the pod cannot be run. */
  readonly question: string;
  readonly isEnabled: (settings: Settings) => boolean;
  /** Describes further consequences, in a sentence that is appended to the message. */
  readonly consequences?: (settings: Settings) => string | undefined;
  /** The agent command of the CronJob whose pod is copied. `role` is the read-only command that the copy runs. */
  readonly cronJobCommand: string;
  readonly role: string;
}

const PROBES: readonly ComponentProbe[] = [
  {
    failure: "Backups cannot be made",
    question: "whether backups work",
    isEnabled: ({ backup }) => backup.enabled && findMissingBackupSetting(backup) === undefined,
    consequences: ({ schemaRegistry }) =>
      schemaRegistry.enabled
        ? "If you plan to restore the records of a lost cluster, restore their schemas before any application writes (docs/backup-recovery.md)"
        : undefined,
    cronJobCommand: "backup",
    role: "backup-list",
  },
];

const PROBE_DEADLINE_SECONDS = 90;
const PROBE_TIMEOUT_ARGS = ["--timeout", "30s"];

/** The fields of a Deployment that this file reads. */
interface Deployment {
  readonly metadata?: { readonly name?: string };
  readonly status?: { readonly readyReplicas?: number };
}

/** The cluster operations that the probes use. Tests replace them. */
export interface ComponentProbeClient {
  readonly findPodSpec: (
    access: KubeconfigSource,
    namespace: string,
    cronJobCommand: string,
  ) => Promise<V1PodSpec | undefined>;
  readonly run: (...args: Parameters<typeof runOneOffJob>) => Promise<PodRunResult>;
  readonly hasKey: typeof hasSecretKey;
  /** Returns undefined if the account may not list Deployments. */
  readonly listDeployments: (access: KubeconfigSource, namespace: string) => Promise<readonly Deployment[] | undefined>;
}
const DEFAULT_CLIENT: ComponentProbeClient = {
  findPodSpec: async (...args) => (await listCronJobPodSpecs(...args))[0],
  run: runOneOffJob,
  hasKey: hasSecretKey,
  listDeployments: async (access, namespace) =>
    (await createKubernetesClient(access).apps.listNamespacedDeployment({ namespace }).catch(ignoreStatus(403)))?.items,
};

/**
 * Reports missing Secrets of alert receivers. If any is missing, Prometheus Operator ignores all receivers and reports
 * this only in its own log.
 */
async function checkAlertReceiverSecrets(
  access: KubeconfigSource,
  settings: Settings,
  hasKey: ComponentProbeClient["hasKey"],
): Promise<string[]> {
  const { enabled, operator, notify } = settings.monitoring;
  const namespace = settings.namespace.name;
  const failure = "Alerts are not delivered";
  try {
    const wanted = enabled && operator ? alertReceiverSecrets(notify) : [];
    const found = await Promise.all(wanted.map((secretKey) => hasKey(access, { namespace, ...secretKey })));
    return wanted
      .filter((_, index) => !found[index])
      .map(
        ({ secret, key }) =>
          `${failure}: namespace ${namespace} has no Secret ${secret} with the key ${key}, so Prometheus Operator ignores all receivers in monitoring.notify`,
      );
  } catch (error) {
    return [describeFailedProbe("the Secrets of the alert receivers", error)];
  }
}

/** Reports the pods for `autoRestart` that are missing or not ready. Nothing else shows that until a connector fails. */
async function checkConnectorRestarts(
  access: KubeconfigSource,
  settings: Settings,
  listDeployments: ComponentProbeClient["listDeployments"],
): Promise<string[]> {
  const names = workersWithAutoRestart(settings).map(connectorRestartsName);
  if (names.length === 0) return [];
  const namespace = settings.namespace.name;
  const failure = "Failed connectors are not restarted";
  try {
    const deployments = await listDeployments(access, namespace);
    if (deployments === undefined)
      return [
        `Could not check whether failed connectors are restarted: this account may not list Deployments in namespace ${namespace}`,
      ];
    return names.flatMap((name) => {
      const deployment = deployments.find(({ metadata }) => metadata?.name === name);
      if (deployment === undefined)
        return [`${failure}: namespace ${namespace} has no Deployment ${name}. Run \`up\` with --refresh to create it`];
      if ((deployment.status?.readyReplicas ?? 0) > 0) return [];
      return [`${failure}: ${name} has no ready pod. See \`kubectl -n ${namespace} logs deploy/${name}\``];
    });
  } catch (error) {
    return [describeFailedProbe("whether failed connectors are restarted", error)];
  }
}

const describeFailedProbe = (question: string, error: unknown): string =>
  `Could not check ${question}: ${getErrorMessage(error)}`;

/** Probes each enabled component, and returns the reasons for any that do not work. */
export async function findFailingComponents(
  stack: string,
  options: EngineOptions,
  { findPodSpec: podOf, run, hasKey, listDeployments }: ComponentProbeClient = DEFAULT_CLIENT,
): Promise<string[]> {
  const { access, settings } = resolveStackAccess(stack, options);
  const namespace = settings.namespace.name;
  const probes = PROBES.filter(({ isEnabled: isOn }) => isOn(settings)).map(
    async ({ failure, question, cronJobCommand, role, consequences }) => {
      try {
        const pod = await podOf(access, namespace, cronJobCommand);
        const [container] = pod?.containers ?? [];
        if (!pod || !container) return [`${failure}: namespace ${namespace} has no ${cronJobCommand} CronJob`];
        container.command = replaceAgentCommand(container.command ?? [], role, PROBE_TIMEOUT_ARGS);
        const { succeeded, log } = await run(access, {
          namespace,
          name: role,
          pod,
          seconds: PROBE_DEADLINE_SECONDS,
          remove: true,
        });
        return succeeded ? [] : [[`${failure}: ${lastLine(log)}`, consequences?.(settings) ?? []].flat().join(". ")];
      } catch (error) {
        return [describeFailedProbe(question, error)];
      }
    },
  );
  // A deployment waits only for new routes, because a changed route still has its old status when the provider checks
  // it.
  const routes = checkRoutesIfAllowed(access, settings).then(
    ({ problems, warnings }) => [...problems, ...warnings],
    (error: unknown) => [describeFailedProbe("whether the routes are accepted", error)],
  );
  const receivers = checkAlertReceiverSecrets(access, settings, hasKey);
  const restarts = checkConnectorRestarts(access, settings, listDeployments);
  return (await Promise.all([...probes, receivers, restarts, routes])).flat();
}

const lastLine = (log: string): string =>
  (log.trim().split("\n").at(-1) ?? "the pod printed no message").replace(/^failed: /, "");

/** Formats the problems as the last section of a command's output. */
export const formatComponentProblems = (problems: readonly string[]): string =>
  problems.length === 0 ? "" : `\nDoes not work yet:\n${problems.map((problem) => `  ! ${problem}`).join("\n")}`;
