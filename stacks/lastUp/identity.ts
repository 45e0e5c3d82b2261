/**
 * How a stack that was taken down finds its volumes again. What was drawn for it lies in its state, which goes with `destroy`, and in a
 * Secret beside the volumes, which goes with the namespace alone. A stack whose state lacks any of it reads that Secret first.
 */
import * as pulumi from "@pulumi/pulumi";
import { CLUSTER, drawnId } from "../../components/brokers/clusterIdObjects.ts";
import { votingPods } from "../../components/brokers/votingPods.ts";
import type { Settings } from "../../components/settings.ts";
import type { DrawnValues } from "../../components/shared/drawn.ts";
import { secretPatch } from "../../components/shared/register.ts";
import { type Problem, SettingsError } from "../../components/shared/settings/problem.ts";
import { isDynamic, majority, type QuorumKind, voters } from "../../kafka/quorum.ts";
import type { Providers } from "../provider.ts";
import { isKnown } from "./engineCalls.ts";
import { IDENTITY, type LastUp, type RolloutRecord } from "./read.ts";
import { type Look, lookInCluster, type Remains } from "./volumesLook.ts";

const ID = drawnId(CLUSTER);
const SETTING = "coordination.clusterId";
/** In the Secret of a cluster whose voters can change: its volumes know them, those of any other don't. */
const KIND = "quorum";

const identityName = (brokers: string): string => `${brokers}-identity`;

export interface Identity {
  /** What was drawn before, and is in use again. */
  readonly former: DrawnValues;
  /** Whether the Secret that is there is of a cluster that has none of these volumes any more. */
  readonly isStale: boolean;
  /** What becomes of volumes that were there before the stack, a line each. */
  readonly volumePlan: readonly string[];
  /** Whether the state has a cluster of which nothing is left: it begins anew. */
  readonly isGone?: boolean;
  /** The kind of quorum that volumes of before are of; undefined where there are none, or nobody knows. */
  readonly quorum?: QuorumKind;
  /** Claims of its nodes that were there before the stack; undefined where nobody could look. */
  readonly claims: readonly string[] | undefined;
  readonly warnings: readonly Problem[];
}

/** @throws SettingsError where the settings name another cluster than the one that runs, or another kind than the volumes are of */
export async function identityBefore(last: LastUp, settings: Settings, look?: Look): Promise<Identity> {
  const { clusterId } = settings.coordination;
  if (clusterId !== undefined && last.clusterId !== undefined && clusterId !== last.clusterId)
    throw new SettingsError([otherCluster(clusterId, last.clusterId)], "with the change");
  const { hasClusterId: isDrawn = false, hasSecret = false, former: before = {} } = last.drawn ?? {};
  const id = clusterId ?? (isDrawn ? undefined : last.clusterId);
  const stated = id === undefined ? {} : { [ID]: id };
  const former = { ...before, ...stated };
  const own = { former, isStale: false, volumePlan: [], claims: [], warnings: [] };
  // It depends on all that was drawn, so that a `destroy` which is cut short has taken it out of the state first.
  if (hasSecret) return own;

  const remains = await seen(settings, look);
  if (remains instanceof Error)
    return { ...own, claims: isDrawn ? own.claims : undefined, warnings: [notSeen(settings, remains)] };
  const { drawn } = remains;
  if (drawn !== undefined && last.clusterId !== undefined && drawn[ID] !== last.clusterId)
    return { ...own, isStale: true };
  const known: DrawnValues = { ...former, ...drawn, ...stated };
  const claims = claimsOf(settings, remains);
  const isGone = drawn === undefined && claims.length === 0;
  if (isDrawn || claims.length === 0) return { ...own, former: known, isGone };
  const quorum: QuorumKind = drawn?.[KIND] === "dynamic" ? "dynamic" : "static";
  const wanted = settings.coordination.quorum;
  if (drawn !== undefined && wanted !== null && wanted !== "prepared" && wanted !== quorum)
    throw new SettingsError([otherKind(wanted, quorum)]);
  const volumePlan = planOf(settings, claims, known[ID], drawn !== undefined);
  const warnings = known[ID] === undefined ? [unknownCluster(claims)] : emptyQuorum(settings, claims);
  return { ...own, former: known, volumePlan, claims, quorum, warnings };
}

const seen = (settings: Settings, look: Look = lookInCluster): Promise<Remains | Error> =>
  look(settings, identityName(settings.names.brokers)).catch((error: unknown) =>
    error instanceof Error ? error : new Error(String(error)),
  );

/**
 * Which voters a new cluster begins with, where their set can change. Among volumes of before, a node without one joins those that have
 * the metadata: beside others that begin it would elect an empty log.
 * @param record of the last `up`, be it unfinished
 * @returns node ids; undefined for a static quorum
 */
export function firstVoters(
  settings: Settings,
  { claims, isGone = false }: Identity,
  record: RolloutRecord | undefined,
): readonly number[] | undefined {
  if (!isDynamic(settings)) return undefined;
  const all = voters(settings);
  if (claims !== undefined && claims.length > 0)
    return all.filter(({ pod }) => claims.some((claim) => claim.endsWith(`-${pod}`))).map(({ id }) => id);
  // After the loss of all that it had, a quorum that once grew out of another one has nobody to join.
  if (record !== undefined && !isGone) return record.firstVoters ?? [];
  // Whoever states an id has volumes of that cluster.
  return claims === undefined && settings.coordination.clusterId !== undefined ? [] : all.map(({ id }) => id);
}

/**
 * Keeps what is in use for a state after this one.
 * @param made what the platform gives, and the Stash of what was drawn before
 * @returns the cluster id, held back until that is done: outputs say of which cluster the Secret is. Where `--target` leaves the Secret
 * out, it is that of the last `up`.
 */
export function keepIdentity(
  settings: Settings,
  { isStale }: Identity,
  { random, kubernetes, scope }: Providers,
  made: {
    readonly namespace: pulumi.Input<string>;
    readonly clusterId: pulumi.Output<string>;
    readonly stash: pulumi.Stash;
  },
  last: LastUp,
): pulumi.Output<string> {
  const drawn = [...random.used].map(([name, value]) => [name, value.apply(base64)] as const);
  const kind = isDynamic(settings) ? { [KIND]: base64("dynamic") } : {};
  const data = { ...Object.fromEntries(drawn), ...kind };
  // A patch takes over what is there, but no value that another state has written: that ends in a conflict, and loses nothing.
  const annotations = isStale ? { annotations: { "pulumi.com/patchForce": "true" } } : {};
  const secret = secretPatch(
    scope.prefix + IDENTITY,
    {
      metadata: { namespace: made.namespace, name: identityName(settings.names.brokers), ...annotations },
      type: "Opaque",
      data: pulumi.secret(data),
    },
    { ...scope.options, provider: kubernetes, dependsOn: made.stash, retainOnDelete: true },
  );
  // A preview does not know the id of what is still to be made.
  const isMade = isKnown(secret.id);
  if (pulumi.runtime.isDryRun()) return made.clusterId;
  const kept = pulumi.all([secret.id, made.clusterId]).apply(([, value]) => value);
  const { clusterId } = last;
  return pulumi.output(isMade).apply((known) => (known || clusterId === undefined ? kept : pulumi.output(clusterId)));
}

const base64 = (text: string): string => Buffer.from(text).toString("base64");

/** Claims are named after the volume, the set and the pod's ordinal. */
function claimsOf({ names }: Settings, { claims }: Remains): string[] {
  const sets = [names.brokers, names.controllers, names.zookeeper];
  return claims.filter((claim) => sets.some((set) => new RegExp(`^[a-z]+-${set}-\\d+$`).test(claim))).sort();
}

function planOf({ names }: Settings, claims: readonly string[], id: string | undefined, isKept: boolean): string[] {
  const used = `there already: ${claims.join(", ")}`;
  if (id === undefined) return [used, "of which cluster is not known: nodes refuse volumes of another one"];
  const from = isKept ? `and passwords as in Secret ${identityName(names.brokers)}` : `as ${SETTING} says`;
  return [`${used}; used again, with all records`, `cluster id ${id}, ${from}`];
}

/** What remembers who has voted went with the stack, so that no node would refuse to begin empty. */
function emptyQuorum(settings: Settings, claims: readonly string[]): Problem[] {
  const pods = votingPods(settings);
  const missing = pods.filter((pod) => !claims.some((claim) => claim.endsWith(`-${pod}`)));
  if (missing.length < majority(pods.length)) return [];
  const without = isDynamic(settings)
    ? "without them none can lead, and all nodes wait for one that does"
    : "without them these elect an empty log, and every topic is gone";
  const lost = isDynamic(settings) ? "; docs/runbooks/coordination.md says what to do where they are lost" : "";
  return [
    {
      rule: "voters-without-volumes",
      severity: "warning",
      path: "namespace.name",
      found: `no claims of ${missing.join(", ")} beside those of other nodes`,
      expected: `volumes of most voters: ${without}`,
      remedy: `bring the volumes back first, unless an up of this stack that was cut short has made none yet${lost}`,
    },
  ];
}

const otherCluster = (found: string, running: string): Problem => ({
  rule: "cluster-id-changed",
  severity: "error",
  path: SETTING,
  found: `${found}, applied is ${running}`,
  expected: `${running}: volumes are formatted with it`,
  remedy: `leave ${SETTING} out`,
});

const otherKind = (found: string, before: string): Problem => ({
  rule: "quorum-of-volumes",
  severity: "error",
  path: "coordination.quorum",
  found,
  expected: `${before}: the volumes that are there are of such a quorum, and another finds no voters on them`,
  remedy: `set coordination.quorum=${before}`,
});

const notSeen = ({ namespace: { name } }: Settings, { message }: Error): Problem => ({
  rule: "volumes-not-seen",
  severity: "warning",
  path: "namespace.name",
  found: `${name}, where nobody could look for volumes (${message})`,
  expected: "an answer of the API server, as volumes of before are opened by what was drawn for them alone",
  remedy: "check the kubeconfig and its context; in a new namespace there is nothing to find",
});

const unknownCluster = (claims: readonly string[]): Problem => ({
  rule: "volumes-of-before",
  severity: "warning",
  path: SETTING,
  found: `nothing, and claims that are there already: ${claims.join(", ")}`,
  expected: "the id of their cluster, unless an up of this stack that was cut short has made them",
  remedy: `where a node refuses its volume, set ${SETTING} to the cluster.id that it found; without need of the records, delete the claims`,
});
