/** Describes a stack's workloads as plain manifests, with the pods, claims and placement that each of them needs. */

import type { V1ObjectMeta, V1PersistentVolumeClaim, V1PodSpec } from "@kubernetes/client-node";
import type { Settings } from "../../components/settings.ts";
import { NAMESPACE_DEFERRED_KEY, resolveDeferredValues } from "../../components/shared/deferred.ts";
import { filterByKind } from "../../components/shared/objects.ts";
import type { ApiJson } from "../../components/shared/runtime/apiObjects.ts";
import { type BrokerSet, listBrokerSets } from "../../kafka/brokers/pools.ts";
import { componentSpecsForSettings } from "../contents.ts";

const WORKLOAD_KINDS = ["StatefulSet", "Deployment", "Job", "CronJob"] as const;

/** A pod or a pod template. */
export interface PodJson {
  readonly metadata?: ApiJson<V1ObjectMeta>;
  readonly spec: ApiJson<V1PodSpec, "containers">;
}

export interface Workload {
  readonly kind: (typeof WORKLOAD_KINDS)[number];
  readonly name: string;
  /** The section of the settings that configures the workload, such as `kafka` or `controllers`. */
  readonly section: string;
  /** Set for the StatefulSets of brokers, including that of the default pool. */
  readonly pool?: BrokerSet | undefined;
  /** The number of pods that run at a time, which is 0 for a CronJob whose Jobs only a command starts. */
  readonly replicas: number;
  /** The object without `apiVersion`, `kind` and its namespace. */
  readonly manifest: object;
  readonly template: PodJson;
  readonly claimTemplates: readonly ApiJson<V1PersistentVolumeClaim>[];
}

interface WorkloadSpec {
  readonly replicas?: number;
  readonly suspend?: boolean;
  readonly template: PodJson;
  readonly volumeClaimTemplates?: Workload["claimTemplates"];
  readonly jobTemplate?: { readonly spec: WorkloadSpec };
}

/** The components whose section of the settings is not named after them. */
const SECTION_BY_COMPONENT: Readonly<Record<string, string>> = { brokers: "kafka" };

const sectionOfComponent = (id: string): string =>
  SECTION_BY_COMPONENT[id] ?? id.replaceAll(/-(.)/g, (_, letter: string) => letter.toUpperCase());

export function listStackWorkloads(settings: Settings): Workload[] {
  const placeholder = (key: string): string => (key === NAMESPACE_DEFERRED_KEY ? settings.namespace.name : "unknown");
  const pools = listBrokerSets(settings);
  return WORKLOAD_KINDS.flatMap((kind) =>
    componentSpecsForSettings(settings).flatMap((component) =>
      filterByKind([component], kind).map(({ name, labels, annotations, body }): Workload => {
        const manifest = resolveDeferredValues({ metadata: { name, labels, annotations }, ...body }, placeholder);
        const spec = manifest.spec as unknown as WorkloadSpec;
        const { template, volumeClaimTemplates: claimTemplates = [] } = spec.jobTemplate?.spec ?? spec;
        const replicas = spec.suspend === true ? 0 : (spec.replicas ?? 1);
        const pool = pools.find(({ statefulSet }) => kind === "StatefulSet" && statefulSet === name);
        return {
          kind,
          name,
          section: sectionOfComponent(component.id),
          pool,
          replicas,
          manifest,
          template,
          claimTemplates,
        };
      }),
    ),
  );
}

/** Removes the digests of the settings, which change the names and templates of Jobs with almost every deployment. */
const withoutDigests = (text: string): string => text.replaceAll(/-?\b[0-9a-f]{8,}\b/g, "");

/** Returns a name such as `Job kafka-verify`, which stays the same from one deployment to the next. */
export const workloadTitle = ({ kind, name }: Pick<Workload, "kind" | "name">): string =>
  // The name of a pool may look like a digest.
  `${kind} ${kind === "StatefulSet" ? name : withoutDigests(name)}`;

export const hasSameTemplate = (first: Workload, second: Workload): boolean =>
  withoutDigests(JSON.stringify(first.template)) === withoutDigests(JSON.stringify(second.template));
