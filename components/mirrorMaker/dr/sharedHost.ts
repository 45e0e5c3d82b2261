/**
 * Clients outside that move by a DNS name which both clusters share. A client looks that name up again once it reaches no broker, so the
 * cluster that it leaves has to be closed, and the brokers of the other one need names of their own.
 */

import type { Cluster } from "../../../kafka/client/connection.ts";
import { checkCode, type RetryOptions, retryUntil } from "../../../kafka/client/retry.ts";
import { CLOSED_HOST } from "../../../kafka/listeners.ts";
import { some } from "../../../kafka/values/words.ts";
import type { ChangeOver } from "./changeOver.ts";

export interface SharedHost {
  /** `externalAccess.sharedHost`. */
  readonly name: string;
  /** `externalAccess.bootstrapHost` of the stack's own cluster. */
  readonly own: string | undefined;
}

type Clusters = Pick<ChangeOver, "from" | "to" | "names" | "retry">;

interface ExternalListener {
  readonly broker: number;
  /** `host:port`. */
  readonly advertised: string;
  readonly isClosed: boolean;
  /** Whether this connection, and so MirrorMaker, uses it. */
  readonly isUsed: boolean;
}

const BROKER = 4;
const KEYS = ["listeners", "advertised.listeners"];

/** As each broker runs it, so that a rolling restart counts only when it is complete. */
function externalListeners(cluster: Cluster, name: string, retry: RetryOptions): Promise<ExternalListener[]> {
  return retryUntil(`the listeners of ${name}`, retry, async () => {
    const { brokers } = await cluster.call("any", "Metadata", [], false, false);
    const found = brokers.map(async ({ nodeId, host, port }) => {
      const asked = [{ resourceType: BROKER, resourceName: String(nodeId), configurationKeys: KEYS } as const];
      const { results } = await cluster.call({ host, port }, "DescribeConfigs", asked, false, false);
      const { errorCode = 0, errorMessage, configs = [] } = results[0] ?? {};
      checkCode(
        errorCode,
        `listeners of ${name}, for which the login needs DescribeConfigs on the cluster`,
        errorMessage,
      );
      const [bound, advertised] = KEYS.map(
        (key) => /(?:^|,)\s*EXTERNAL:\/\/([^,]+)/.exec(configs.find((one) => one.name === key)?.value ?? "")?.[1],
      );
      if (bound === undefined || advertised === undefined) return [];
      const [isClosed, isUsed] = [bound.startsWith(`${CLOSED_HOST}:`), advertised === `${host}:${port}`];
      return [{ broker: nodeId, advertised: advertised.toLowerCase(), isClosed, isUsed }];
    });
    return (await Promise.all(found)).flat();
  });
}

const idsOf = (listeners: readonly ExternalListener[]): string => some(listeners.map(({ broker }) => String(broker)));

function toOpen(listeners: readonly ExternalListener[], name: string): string[] {
  const closed = listeners.filter(({ isClosed }) => isClosed);
  const step = `${name} refuses clients outside (broker ${idsOf(closed)}): deploy its stack with externalAccess.closed=false`;
  return closed.length > 0 ? [step] : [];
}

function toClose(listeners: readonly ExternalListener[], name: string): string[] {
  const open = listeners.filter(({ isClosed }) => !isClosed);
  const step = `${name} still accepts clients outside (broker ${idsOf(open)}): deploy its stack with externalAccess.closed=true`;
  return open.length > 0 ? [step] : [];
}

/** What has to be done at a cluster that clients have left. */
export const closingSteps = async (cluster: Cluster, name: string, retry: RetryOptions): Promise<string[]> =>
  toClose(await externalListeners(cluster, name, retry), name);

/** What has to be done before a cluster can take over from one that is lost. */
export const openingSteps = async (cluster: Cluster, name: string, retry: RetryOptions): Promise<string[]> =>
  toOpen(await externalListeners(cluster, name, retry), name);

export const stillClosed = (name: string): string =>
  `clients outside still wait: run this again, or deploy the stack of ${name} with externalAccess.closed=false`;

export interface OutsideState {
  /** Why clients can't move by name at all. */
  readonly problems: readonly string[];
  /** The first of the steps, where the cluster that takes over is closed. */
  readonly opening: readonly string[];
  /** What has to be done before they move, in order. */
  readonly steps: readonly string[];
}

export async function outsideState({ from, to, names, retry }: Clusters): Promise<OutsideState> {
  const [source, target] = [
    await externalListeners(from, names.from, retry()),
    await externalListeners(to, names.to, retry()),
  ];
  const same = source.map((one) => one.advertised).filter((one) => target.some(({ advertised }) => advertised === one));
  const clash = `${names.from} and ${names.to} both advertise ${some(same)}; expected broker names of each cluster's own, as clients would take one cluster's broker for the other's and records would fail: change externalAccess.hostTemplate of one stack`;
  const lockedOut = `MirrorMaker uses the listener of ${names.from}'s clients, which a switchover closes; expected another: set externalAccess.mirrorPort there, and that port in mirrorMaker.clusters.${names.from}.brokers`;
  return {
    problems: [...(same.length > 0 ? [clash] : []), ...(source.some(({ isUsed }) => isUsed) ? [lockedOut] : [])],
    opening: toOpen(target, names.to),
    steps: [...toOpen(target, names.to), ...toClose(source, names.from)],
  };
}

/** @param host bootstrap host of that cluster, where it is known */
export const recordLine = ({ name }: SharedHost, cluster: string, host?: string): string =>
  `set the DNS record: ${name} CNAME ${host ?? `<externalAccess.bootstrapHost of ${cluster}>`}`;
