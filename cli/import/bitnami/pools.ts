/** Finds the StatefulSets of a release, and the roles of their pods. */
import type { FieldReader } from "../fields.ts";
import { type Chart, sectionAt } from "./chart.ts";

export interface Pool {
  /** How messages refer to the pods. */
  readonly name: string;
  /** The section with the pods' own values. Up to chart 23 this is the top level. */
  readonly values: FieldReader;
  /** The sections whose lists, such as `extraEnvVars`, apply to the pods. */
  readonly sections: readonly FieldReader[];
  readonly count: number;
  readonly roles: readonly ("broker" | "controller")[];
}

export interface Pools {
  /** The pools that have pods. If both have brokers, the pool `broker` comes first. */
  readonly kafka: readonly Pool[];
  /** The ZooKeeper servers that the chart installs. */
  readonly zookeeper: Pool | undefined;
}

/** KRaft became the default in chart 22. */
const FIRST_KRAFT_MAJOR = 22;

export function readPools(chart: Chart): Pools {
  const { values, isLegacy, unusedSections } = chart;
  const { usesKraft, hasOwnZookeeper } = readCoordination(chart);
  const count = (section: FieldReader, byDefault: number) => Math.max(0, section.count("replicaCount") ?? byDefault);
  const pool = (name: string, byDefault: number, roles: Pool["roles"]): Pool => {
    const own = values.at(name);
    return { name: `${name} pods`, values: own, sections: [own, values], count: count(own, byDefault), roles };
  };
  if (!hasOwnZookeeper) unusedSections.set("zookeeper", "the release installs no ZooKeeper");
  if (!usesKraft)
    chart.changes.push(
      "KRaft controllers store the metadata instead of ZooKeeper; for Kafka 3.9 with ZooKeeper, use coordination.mode",
    );
  if (hasOwnZookeeper && usesKraft)
    chart.notes.push("zookeeper.enabled: the values also enable KRaft, so the stack has no ZooKeeper");
  const zookeeper =
    hasOwnZookeeper && !usesKraft ? { ...pool("zookeeper", 1, ["controller"]), sections: [] } : undefined;
  if (isLegacy) {
    const roles = usesKraft ? (["broker", "controller"] as const) : (["broker"] as const);
    return {
      kafka: [{ name: "brokers", values, sections: [values], count: count(values, 1), roles }].filter(hasPods),
      zookeeper,
    };
  }
  const isControllerOnly = values.at("controller").flag("controllerOnly") ?? false;
  const all = [
    pool("broker", 0, ["broker"]),
    ...(usesKraft ? [pool("controller", 3, isControllerOnly ? ["controller"] : ["broker", "controller"])] : []),
  ];
  const kafka = all.filter(hasPods);
  for (const name of ["broker", "controller"])
    if (!kafka.some((used) => used.values.path === name)) unusedSections.set(name, `the release has no ${name} pods`);
  return { kafka, zookeeper };
}

const hasPods = ({ count }: Pool): boolean => count > 0;

function readCoordination({ values, major, isLegacy }: Chart): { usesKraft: boolean; hasOwnZookeeper: boolean } {
  const zookeeper = values.at("zookeeper");
  const kraft = sectionAt(values, "kraft").flag("enabled");
  const isExternal = !values.field("externalZookeeper.servers").isEmpty;
  // Without a version, values for ZooKeeper are the only sign of a chart that installs it by default.
  const isInstalledByDefault =
    major === undefined ? isLegacy && kraft !== true && zookeeper.keys.length > 0 : major < FIRST_KRAFT_MAJOR;
  const hasOwnZookeeper = zookeeper.flag("enabled") ?? isInstalledByDefault;
  const usesKraft = kraft ?? !(isLegacy && (hasOwnZookeeper || isExternal));
  return { usesKraft, hasOwnZookeeper };
}
