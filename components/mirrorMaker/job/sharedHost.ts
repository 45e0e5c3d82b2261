/**
 * Supports external clients that move through a DNS name shared by both clusters. A client resolves that name again
 * only when it can reach no broker. The old cluster must therefore be closed, and the brokers of the two clusters must
 * have different names.
 */

import type { KafkaClusterClient } from "../../../kafka/client/connection.ts";
import { assertNoKafkaError, type RetryOptions, retryUntilDeadline } from "../../../kafka/client/retry.ts";
import { CLOSED_LISTENER_BIND_HOST } from "../../../kafka/listeners.ts";
import { commandLine } from "../../../kafka/values/commandLine.ts";
import { summarizeList } from "../../../kafka/values/messageText.ts";
import type { CutoverPlan } from "./cutover.ts";

export interface FailoverDnsNames {
  /** The value of `externalAccess.sharedHost`. */
  readonly name: string;
  /** The `externalAccess.bootstrapHost` of the stack's own cluster. */
  readonly own: string | undefined;
}

type Clusters = Pick<CutoverPlan, "from" | "to" | "names" | "retry">;

interface ExternalListener {
  readonly broker: number;
  /** The advertised address, as `host:port`. */
  readonly advertised: string;
  readonly isClosed: boolean;
  /** Whether this connection uses the listener, in which case MirrorMaker does too. */
  readonly isUsed: boolean;
}

const BROKER_RESOURCE_TYPE = 4;
const LISTENER_CONFIG_KEYS = ["listeners", "advertised.listeners"];

/** Reads the running config of each broker, so that a change counts only once the rolling restart is complete. */
function readExternalListeners(
  cluster: KafkaClusterClient,
  name: string,
  retry: RetryOptions,
): Promise<ExternalListener[]> {
  return retryUntilDeadline(`the listeners of ${name}`, retry, async () => {
    const { brokers } = await cluster.call("any", "Metadata", [], false, false);
    const found = brokers.map(async ({ nodeId, host, port }) => {
      const configResources = [
        {
          resourceType: BROKER_RESOURCE_TYPE,
          resourceName: String(nodeId),
          configurationKeys: LISTENER_CONFIG_KEYS,
        } as const,
      ];
      const { results } = await cluster.call({ host, port }, "DescribeConfigs", configResources, false, false);
      const { errorCode = 0, errorMessage, configs = [] } = results[0] ?? {};
      assertNoKafkaError(
        errorCode,
        `listeners of ${name}, for which the login needs DescribeConfigs on the cluster`,
        errorMessage,
      );
      const [bound, advertised] = LISTENER_CONFIG_KEYS.map(
        (key) => /(?:^|,)\s*EXTERNAL:\/\/([^,]+)/.exec(configs.find((config) => config.name === key)?.value ?? "")?.[1],
      );
      if (bound === undefined || advertised === undefined) return [];
      const [isClosed, isUsed] = [bound.startsWith(`${CLOSED_LISTENER_BIND_HOST}:`), advertised === `${host}:${port}`];
      return [{ broker: nodeId, advertised: advertised.toLowerCase(), isClosed, isUsed }];
    });
    return (await Promise.all(found)).flat();
  });
}

/** Returns the port that each broker advertises to external clients. Only node ports differ between brokers. */
export async function readAdvertisedPorts(
  cluster: KafkaClusterClient,
  name: string,
  retry: RetryOptions,
): Promise<string[]> {
  const listeners = await readExternalListeners(cluster, name, retry);
  return listeners.map(({ advertised }) => advertised.slice(advertised.lastIndexOf(":") + 1));
}

const formatBrokerIds = (listeners: readonly ExternalListener[]): string =>
  summarizeList(listeners.map(({ broker }) => String(broker)));

/**
 * Completes "deploy the stack". A stack refuses this change outside its maintenance windows without `--now`, and an
 * unattended stack refuses it without `--while-paused`, because the procedure has paused the stack.
 */
export const formatClosedSetting = (isClosed: boolean): string =>
  `with externalAccess.closed=${isClosed}, using \`${commandLine("up <its stack> --now --while-paused")}\``;

function stepsToOpen(listeners: readonly ExternalListener[], name: string): string[] {
  const closed = listeners.filter(({ isClosed }) => isClosed);
  const step = `${name} rejects external clients (broker ${formatBrokerIds(closed)}): deploy its stack ${formatClosedSetting(false)}`;
  return closed.length > 0 ? [step] : [];
}

function stepsToClose(listeners: readonly ExternalListener[], name: string): string[] {
  const open = listeners.filter(({ isClosed }) => !isClosed);
  const step = `${name} still accepts external clients (broker ${formatBrokerIds(open)}): deploy its stack ${formatClosedSetting(true)}`;
  return open.length > 0 ? [step] : [];
}

/** Returns the steps that the operator must still take on a cluster that clients have left. */
export const listenerClosingSteps = async (
  cluster: KafkaClusterClient,
  name: string,
  retry: RetryOptions,
): Promise<string[]> => stepsToClose(await readExternalListeners(cluster, name, retry), name);

/** Returns the steps that the operator must take before a cluster can take over from a lost cluster. */
export const listenerOpeningSteps = async (
  cluster: KafkaClusterClient,
  name: string,
  retry: RetryOptions,
): Promise<string[]> => stepsToOpen(await readExternalListeners(cluster, name, retry), name);

export const listenerClosedMessage = (name: string): string =>
  `external clients are still blocked. Run the same command again, or deploy the stack of ${name} ${formatClosedSetting(false)}`;

export interface ExternalClientReadiness {
  /** The reasons why clients cannot move through DNS at all. */
  readonly problems: readonly string[];
  /** The step that opens the target's listener, if it is closed. It is also the first of `steps`. */
  readonly opening: readonly string[];
  /** The steps that the operator must take before clients move, in order. */
  readonly steps: readonly string[];
}

export async function checkExternalClientReadiness({
  from,
  to,
  names,
  retry,
}: Clusters): Promise<ExternalClientReadiness> {
  const [source, target] = [
    await readExternalListeners(from, names.from, retry()),
    await readExternalListeners(to, names.to, retry()),
  ];
  const sharedAddresses = source
    .map((listener) => listener.advertised)
    .filter((address) => target.some(({ advertised }) => advertised === address));
  const clash = `${names.from} and ${names.to} both advertise ${summarizeList(sharedAddresses)}; expected different broker names, because clients would confuse the clusters and writes would fail. Change externalAccess.hostTemplate of one stack`;
  const lockedOut = `MirrorMaker uses the listener of ${names.from}'s clients, which a switchover closes; expected a separate listener. Set externalAccess.mirrorPort in that stack, and use that port in mirrorMaker.clusters.${names.from}.brokers. With OpenShift Routes, use a listener in listeners.additional instead`;
  return {
    problems: [
      ...(sharedAddresses.length > 0 ? [clash] : []),
      ...(source.some(({ isUsed }) => isUsed) ? [lockedOut] : []),
    ],
    opening: stepsToOpen(target, names.to),
    steps: [...stepsToOpen(target, names.to), ...stepsToClose(source, names.from)],
  };
}

/**
 * Returns the instruction to point the shared DNS name at a cluster.
 * @param host the bootstrap host of that cluster, if it is known
 */
export const formatDnsInstruction = ({ name }: FailoverDnsNames, cluster: string, host?: string): string =>
  `set the DNS record: ${name} CNAME ${host ?? `<externalAccess.bootstrapHost of ${cluster}>`}`;
