/** Sizes of Strimzi's brokers and controllers, in the words of a stack file. */
import { sum } from "../../kafka/values/lists.ts";
import { MIB, quantityBytes } from "../../kafka/values/units.ts";
import type { Fields } from "./fields.ts";
import type { SourceNodes } from "./source.ts";

export interface Pool {
  readonly name: string;
  readonly spec: Fields;
}

export interface Nodes {
  readonly brokers: number;
  readonly volumeBytes: number | undefined;
  readonly settings: SourceNodes;
  readonly changes: readonly string[];
}

/** What one set of nodes has. */
interface Size {
  readonly name: string;
  readonly count: number;
  readonly volumeBytes: number;
  readonly class: string | undefined;
  readonly resources: Resources | undefined;
  readonly heap: string | undefined;
  /** What is otherwise than there, a part of a line each. */
  readonly changes: readonly string[];
}
interface Resources {
  readonly requests: { readonly cpu?: string; readonly memory: string };
  readonly limits: { readonly cpu?: string; readonly memory: string };
}

const GIB = 2 ** 30;

/** @param kafka that part of the Kafka resource, whose sizes hold where a pool has none */
export function nodesOf(kafka: Fields, pools: readonly Pool[]): Nodes {
  const roles = pools.map(({ name, spec }) => ({
    size: sizeOf(`pool ${name}`, spec, kafka),
    roles: spec.texts("roles"),
  }));
  const stated = roles.filter((one) => one.roles.length === 0 || one.roles.includes("broker"));
  const brokers = stated.length > 0 ? stated.map(({ size }) => size) : [sizeOf("brokers", kafka, kafka)];
  const controllers = roles.filter((one) => !stated.includes(one)).map(({ size }) => size);
  const both = stated.filter((one) => one.roles.includes("controller"));
  const count = sum(brokers.map((one) => one.count));
  const largest = largestOf(brokers);
  const [own] = controllers;
  const voters = sum(controllers.map((one) => one.count));
  // An even number of voters stands no more failures than one less.
  const odd = voters % 2 === 1 ? voters : Math.max(3, voters - 1);
  const isCombined = both.length > 0 && controllers.length === 0 && both.length === stated.length && count % 2 === 1;
  return {
    brokers: count,
    volumeBytes: largest.volumeBytes || undefined,
    settings: {
      kafka: partOf(largest),
      controllers: {
        mode: isCombined ? "combined" : "dedicated",
        ...(own ? { replicas: odd, ...withVolume(largestOf(controllers)) } : {}),
      },
    },
    changes: [
      ...brokers.flatMap(differences),
      ...controllers.flatMap(differences),
      ...unlike(brokers),
      ...unlike(controllers),
      ...(both.length > 0 && !isCombined
        ? [
            `controllers have pods of their own (controllers.mode), there ${both.map(({ size }) => size.name).join(", ")} are both`,
          ]
        : []),
      ...(own && odd !== voters ? [`${odd} controllers, there ${voters}: voters are odd in number`] : []),
    ],
  };
}

const memoryOf = ({ resources }: Size): number => quantityBytes(resources?.limits.memory ?? "") ?? 0;

/** Of the nodes with most memory, on the largest volume of all. */
function largestOf(sizes: readonly [Size, ...Size[]] | readonly Size[]): Size {
  const [first, ...others] = [...sizes].sort((one, other) => memoryOf(other) - memoryOf(one)) as [Size, ...Size[]];
  return { ...first, volumeBytes: Math.max(first.volumeBytes, ...others.map((one) => one.volumeBytes)) };
}

const partOf = ({ class: name, resources, heap }: Size) => ({
  ...(heap === undefined ? {} : { heap }),
  ...(resources === undefined ? {} : { resources }),
  ...(name === undefined ? {} : { storage: { class: name } }),
});

const withVolume = (size: Size) => ({
  ...partOf(size),
  storage: {
    ...(size.class === undefined ? {} : { class: size.class }),
    ...(size.volumeBytes > 0 ? { data: `${Math.ceil(size.volumeBytes / GIB)}Gi` } : {}),
  },
});

const differences = ({ name, changes }: Size): string[] => changes.map((change) => `${name}: ${change}`);

function unlike(sizes: readonly Size[]): string[] {
  const kinds = new Set(sizes.map((one) => JSON.stringify([one.volumeBytes, one.class, one.resources, one.heap])));
  return kinds.size > 1 ? [`${sizes.map(({ name }) => name).join(" and ")}: the largest size for all`] : [];
}

function sizeOf(name: string, spec: Fields, kafka: Fields): Size {
  const storage = spec.at("storage");
  const volumes = storage.text("type") === "jbod" ? storage.list("volumes") : [storage];
  const read = volumes.map((volume) => {
    volume.text("id");
    return {
      type: volume.text("type"),
      bytes: volume.bytes("size") ?? volume.bytes("sizeLimit") ?? 0,
      class: volume.text("class"),
    };
  });
  const own = (key: string) => (spec.at(key).keys.length > 0 ? spec : kafka).at(key);
  const { resources, isOpen } = resourcesOf(own("resources"));
  const [least, most] = [own("jvmOptions").text("-Xms"), own("jvmOptions").text("-Xmx")];
  return {
    name,
    count: spec.count("replicas") ?? 3,
    volumeBytes: sum(read.map(({ bytes }) => bytes)),
    class: read.find((one) => one.class !== undefined)?.class,
    resources,
    heap: heapOf(most ?? least),
    changes: [
      ...(read.length > 1 ? [`one volume of the size of ${read.length} there`] : []),
      ...(read.some(({ type }) => type === "ephemeral") ? ["a volume of its own, there records go with the pod"] : []),
      ...(resources === undefined ? ["memory of the default size, as none is stated there"] : []),
      ...(isOpen ? [`memory is limited to ${resources?.limits.memory ?? ""}, there it isn't`] : []),
      ...(least !== undefined && least !== most ? [`the heap has one size, there it begins with ${least}`] : []),
    ],
  };
}

/** As Kubernetes takes them: what is limited alone is asked for, too. */
function resourcesOf(stated: Fields): { readonly resources: Resources | undefined; readonly isOpen: boolean } {
  const [requests, limits] = [stated.at("requests"), stated.at("limits")];
  const asked = { cpu: requests.text("cpu"), memory: requests.text("memory") };
  const most = { cpu: limits.text("cpu"), memory: limits.text("memory") };
  const memory = asked.memory ?? most.memory;
  const cpu = asked.cpu ?? most.cpu;
  if (memory === undefined && cpu === undefined) return { resources: undefined, isOpen: false };
  const usual = memory ?? "2Gi";
  const resources = {
    requests: { ...(cpu === undefined ? {} : { cpu }), memory: usual },
    // The stack's own limit would stand where none is stated.
    limits: { ...(most.cpu === undefined ? {} : { cpu: most.cpu }), memory: most.memory ?? usual },
  };
  return { resources, isOpen: most.memory === undefined };
}

/** The JVM takes bytes, too; a stack file has a unit. */
const heapOf = (text: string | undefined): string | undefined =>
  text !== undefined && /^\d+$/.test(text) ? `${Math.ceil(Number(text) / MIB)}m` : text;
