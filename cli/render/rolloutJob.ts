/**
 * Merges the Jobs that change Kafka nodes into one rollout Job. `kubectl apply` creates all Jobs at once, so separate
 * Jobs would not wait for each other, and each would end the others as the Jobs of an earlier deployment.
 */
import { isDeepStrictEqual } from "node:util";
import type { PodContainer, PodTemplate, PodVolume } from "../../components/additions/podTemplate.ts";
import { brokers, controllers } from "../../components/brokers/index.ts";
import type { RuleOverrides } from "../../components/context.ts";
import { preflight, settle } from "../../components/rollout/index.ts";
import { RENDERED_ROLLOUT_LABEL, RESTART_JOB_ID, ROLLOUT_ACCOUNT } from "../../components/rollout/names.ts";
import { shortDigest } from "../../components/shared/digest.ts";
import { IMAGE_CHECK_APP } from "../../components/shared/labels.ts";
import {
  type ComponentSpec,
  filterByKind,
  type KubernetesObjectSpec,
  listKubernetesObjects,
  type PlatformObject,
} from "../../components/shared/objects.ts";
import { topics } from "../../components/topics/index.ts";
import { migration, zookeeper } from "../../components/zookeeper/index.ts";
import { sum } from "../../kafka/values/lists.ts";

type Job = KubernetesObjectSpec<"Job">;

interface JobSpec {
  readonly activeDeadlineSeconds: number;
  readonly template: PodTemplate;
}

const ROLLOUT_JOB_NAME = "kafka-rollout";
const STEP_COMPONENTS = [preflight, zookeeper, controllers, migration, brokers, settle];
/** The rollout Job needs no such step, because it cannot start without the agent's image. */
const AGENT_IMAGE_JOB_ID = "agent-image";

/** Returns the objects of all components, with one rollout Job whose steps are in the order of the components. */
export function mergeRolloutJobs(specs: readonly ComponentSpec[], overrides: RuleOverrides): PlatformObject[] {
  // The reconcile Job needs the Lease only to change replication factors. Other topic changes need not wait for a restart.
  const ids = [...STEP_COMPONENTS, ...(overrides.replicationChange ? [topics] : [])].map(({ id }) => id);
  const jobs = filterByKind(
    specs.filter(({ id }) => ids.includes(id)),
    "Job",
  );
  const merged = new Set<PlatformObject>(jobs);
  const others = listKubernetesObjects(specs).filter((object) => !merged.has(object));
  return [
    ...(overrides.preflight ? others : others.map(withoutImageCheckReplicas)),
    rolloutJob(jobs.filter(({ id }) => id !== AGENT_IMAGE_JOB_ID)),
  ];
}

/**
 * Leaves the number of pods to the image check, which always scales its Deployment to zero in the end. During a check,
 * `replicas: 0` would make a server-side apply fail with a conflict, and a GitOps tool would delete the check's pod.
 */
function withoutImageCheckReplicas(object: PlatformObject): PlatformObject {
  if (object.kind !== "Deployment" || object.labels["app"] !== IMAGE_CHECK_APP) return object;
  const fields = Object.entries(object.body.spec as object).filter(([key]) => key !== "replicas");
  return { ...object, body: { spec: Object.fromEntries(fields) } } as unknown as PlatformObject;
}

const specOf = ({ body }: Job): JobSpec => body.spec as unknown as JobSpec;

/** The last step is the pod's container, and the steps before it are init containers, which run one after another. */
function rolloutJob(steps: readonly Job[]): Job {
  const last = steps.at(-1);
  if (last === undefined) throw new Error("The stack has no Jobs for its Kafka nodes. Expected at least a preflight.");
  const volumes = new Map<string, PodVolume>();
  const containers = steps.map((step) => stepContainer(step, volumes));
  const { metadata, spec } = specOf(last).template;
  const label = { [RENDERED_ROLLOUT_LABEL]: "true" };
  const pod = {
    ...spec,
    serviceAccountName: ROLLOUT_ACCOUNT,
    // Every step has the same init containers from `additions`.
    initContainers: [...(spec.initContainers ?? []), ...containers.slice(0, -1)],
    containers: containers.slice(-1),
    volumes: [...volumes.values()],
  };
  const jobSpec = {
    ...specOf(last),
    activeDeadlineSeconds: sum(steps.map((step) => specOf(step).activeDeadlineSeconds)),
    template: { metadata: { ...metadata, labels: { ...metadata.labels, ...label } }, spec: pod },
  };
  return {
    kind: "Job",
    id: "rollout",
    name: `${ROLLOUT_JOB_NAME}-${shortDigest(steps.map(({ name }) => name))}`,
    labels: { ...last.labels, ...label },
    body: { spec: jobSpec } as unknown as Job["body"],
  };
}

/** @param volumes the volumes of the merged pod by name, to which the step's volumes are added */
function stepContainer(step: Job, volumes: Map<string, PodVolume>): PodContainer {
  const { containers, volumes: ownVolumes = [] } = specOf(step).template.spec;
  const [container] = containers;
  // The restart Jobs of all roles run the same command, so their containers have the same name.
  const name = step.id === RESTART_JOB_ID ? step.name.replace(/^kafka-|-[0-9a-f]{8}$/g, "") : container.name;
  const newNames = new Map<string, string>();
  for (const volume of ownVolumes) {
    // Agent pods number their volumes, so two steps may use one name for different Secrets.
    const isTaken = !isDeepStrictEqual(volumes.get(volume.name) ?? volume, volume);
    const newName = isTaken ? `${name}-${volume.name}` : volume.name;
    newNames.set(volume.name, newName);
    volumes.set(newName, { ...volume, name: newName });
  }
  const volumeMounts = container.volumeMounts?.map((mount) => ({
    ...mount,
    name: newNames.get(mount.name) ?? mount.name,
  }));
  return { ...container, name, volumeMounts };
}
