/**
 * Computes which sources can reach each port in a rendered stack. It models the pods in the stack's manifests and some
 * unrelated pods around them. The expected connections are listed in flowCases.ts, and are not derived from the
 * program.
 */

import type { RenderedManifest } from "../../../cli/render/manifests.ts";
import type { SettingsInput } from "../../../components/schema.ts";
import type { Settings } from "../../../components/settings.ts";
import { oneOffPodLabels } from "../../../deploy/cluster/cluster.ts";
import { loadSettings } from "../../../stacks/settings/load.ts";
import { renderedManifests } from "../mocks/stacks.ts";
import type { ConnectionEndpoint, PolicyLabels, PolicyManifest, PolicyPod } from "./networkPolicy.ts";

/** Maps `<pods>:<port>` to the sources that can reach it. A port that is not listed is unreachable. */
export type Reachability = Readonly<Record<string, readonly string[]>>;

export interface FlowCase {
  readonly title: string;
  /** The ids of the requirements that the case proves. */
  readonly rows?: string;
  readonly input: SettingsInput;
  readonly reach: Reachability;
  /** Whether unrelated pods in the platform's namespace stay reachable by everyone, as without the platform. */
  readonly shared?: true;
}

export interface FlowWorld {
  readonly policies: readonly PolicyManifest[];
  readonly sources: Readonly<Record<string, ConnectionEndpoint>>;
  readonly targets: Readonly<Record<string, PolicyPod>>;
  /** Every port that a container of the stack opens, and some ports that no container opens. */
  readonly ports: readonly number[];
}

/** Returns whether each connection is allowed, in the order of the connections. */
export type PolicyEvaluator = (
  policies: readonly PolicyManifest[],
  connections: readonly { from: ConnectionEndpoint; to: PolicyPod; port: number }[],
) => Promise<boolean[]> | boolean[];

/** Ports that no container opens, such as SSH, the JVM's debugger, and the metrics port if monitoring is disabled. */
const CLOSED = [22, 5005, 7071, 9999];
const ALL_JOBS = "jobs";

export function flowSettings({ input }: Pick<FlowCase, "input">): Settings {
  return loadSettings(input, { today: "2026-11-21" }).settings;
}

export async function flowWorld(settings: Settings): Promise<FlowWorld> {
  const manifests = await renderedManifests({ title: "", file: "", settings: () => settings });
  const objects = <T>(...kinds: string[]) =>
    manifests.filter(({ kind }) => kinds.includes(kind)).map(({ object }) => object as unknown as T);
  const made = new Map(objects<Named>("Namespace").map(({ metadata }) => [metadata.name, metadata.labels ?? {}]));
  let address = 0;
  const pod = (namespace: string, labels: PolicyLabels, more: PolicyLabels = {}): PolicyPod => ({
    namespace,
    namespaceLabels: { "kubernetes.io/metadata.name": namespace, ...made.get(namespace), ...more },
    labels,
    ip: `10.1.0.${++address}`,
  });
  const own = settings.namespace.name;
  const served = objects<SetObject>("StatefulSet", "Deployment");
  const sets = served.map(
    ({ spec: { template } }) => [template.metadata.labels["app"] ?? "", pod(own, template.metadata.labels)] as const,
  );
  const jobs = [
    ...manifests.filter(({ kind }) => kind === "Job" || kind === "CronJob").map(jobOf),
    { name: "round trip", labels: oneOffPodLabels("kafka-round-trip") },
  ];
  const neighbour = pod(own, { app: "shop" });
  const prometheus = { "app.kubernetes.io/name": "prometheus" };
  const clients = Object.keys(settings.clients.namespaces).filter((name) => name !== own);
  return {
    policies: objects<PolicyManifest>("NetworkPolicy"),
    sources: {
      ...Object.fromEntries(sets),
      ...Object.fromEntries(jobs.map(({ name, labels }) => [`${ALL_JOBS}: ${name}`, pod(own, labels)])),
      ...Object.fromEntries(clients.map((name) => [`client in ${name}`, pod(name, { app: "shop" })])),
      neighbour,
      "namesake of selfmonitor": pod("other", { app: "shop" }, { name: "selfmonitor" }),
      stranger: pod("stranger", { app: "shop" }),
      "stranger's kafka": pod("stranger", { app: "kafka" }),
      "stranger's agent": pod("stranger", { app: "kafka-agent" }),
      prometheus: pod("monitoring", prometheus),
      "beside prometheus": pod("monitoring", { "app.kubernetes.io/name": "grafana" }),
      "stranger's prometheus": pod("stranger", prometheus),
      office: { ip: "198.51.100.7" },
      internet: { ip: "203.0.113.7" },
    },
    targets: {
      ...Object.fromEntries(sets),
      ...Object.fromEntries(jobs.slice(0, 1).map(({ labels }) => ["job", pod(own, labels)])),
      neighbour,
    },
    ports: [...new Set([...served.flatMap(containerPorts), ...CLOSED])].sort((a, b) => a - b),
  };
}

/** Returns the allowed connections in the format of the cases. If all Jobs reach a port, they are listed as `jobs`. */
export async function actualReachability(world: FlowWorld, evaluate: PolicyEvaluator): Promise<Reachability> {
  const connections = Object.entries(world.targets).flatMap(([target, to]) =>
    world.ports.flatMap((port) =>
      Object.entries(world.sources).map(([source, from]) => ({ target, source, from, to, port })),
    ),
  );
  const answers = await evaluate(world.policies, connections);
  if (answers.length !== connections.length) throw new Error(`${answers.length} answers to ${connections.length}`);
  const reach = new Map<string, string[]>();
  for (const [index, { target, source, port }] of connections.entries()) {
    if (!answers[index]) continue;
    const key = `${target}:${port}`;
    reach.set(key, [...(reach.get(key) ?? []), source]);
  }
  return Object.fromEntries([...reach].map(([key, sources]) => [key, togetherJobs(sources, world)]));
}

/** Expands a case's expected connections. In a shared namespace, everyone reaches every port of the unrelated pods. */
export function expectedReachability({ reach, shared }: FlowCase, world: FlowWorld): Reachability {
  const everybody = togetherJobs(Object.keys(world.sources), world);
  const open = Object.entries(reach).map(([key, sources]): [string, readonly string[]] => [
    key,
    sources[0] === EVERYBODY ? everybody : [...sources].sort(),
  ]);
  const others = shared ? world.ports.map((port) => `neighbour:${port}`) : [];
  return Object.fromEntries([...open, ...others.map((key) => [key, everybody] as const)]);
}

export const EVERYBODY = "everybody";

function togetherJobs(sources: readonly string[], world: FlowWorld): string[] {
  const isJob = (source: string) => source.startsWith(`${ALL_JOBS}: `);
  const all = Object.keys(world.sources).filter(isJob).length;
  const found = sources.filter(isJob).length;
  const rest = found === all && all > 0 ? [...sources.filter((source) => !isJob(source)), ALL_JOBS] : [...sources];
  return rest.sort();
}

interface Named {
  readonly metadata: { readonly name: string; readonly labels?: PolicyLabels };
}
interface Template {
  readonly metadata: { readonly labels: PolicyLabels };
}
type Containers = readonly { readonly ports?: readonly { readonly containerPort: number }[] }[];
interface SetObject {
  readonly spec: {
    readonly template: Template & { readonly spec: { containers: Containers; initContainers?: Containers } };
  };
}

const containerPorts = ({ spec: { template } }: SetObject): number[] =>
  [...template.spec.containers, ...(template.spec.initContainers ?? [])].flatMap(({ ports = [] }) =>
    ports.map(({ containerPort }) => containerPort),
  );

function jobOf({ kind, object }: RenderedManifest): { name: string; labels: PolicyLabels } {
  const { metadata, spec } = object as unknown as Named & {
    spec: { template: Template; jobTemplate: { spec: { template: Template } } };
  };
  const template = kind === "Job" ? spec.template : spec.jobTemplate.spec.template;
  return { name: metadata.name, labels: template.metadata.labels };
}
