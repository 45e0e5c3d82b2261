/** Helpers for tests that check a property of every stack. */

import type { PlatformOutputs } from "../../../stacks/platform.ts";
import type { Recording } from "./record.ts";
import { ALL_COMPONENTS_STACK, ALL_STACKS, type NamedStack, recordedStack } from "./stacks.ts";
import { inputAt, type RecordedResource, resourceKind } from "./world.ts";

export interface RecordedContainer {
  readonly name: string;
  readonly image: string;
  readonly command?: readonly string[];
  readonly resources?: { requests?: Record<string, string>; limits?: Record<string, string> };
  readonly securityContext?: Record<string, unknown>;
}
export interface RecordedPodSpec {
  readonly containers: readonly RecordedContainer[];
  readonly initContainers?: readonly RecordedContainer[];
  readonly affinity?: object;
  readonly topologySpreadConstraints?: readonly object[];
  readonly serviceAccountName?: string;
  readonly automountServiceAccountToken?: boolean;
  readonly volumes?: readonly object[];
  readonly restartPolicy?: string;
  readonly nodeSelector?: Readonly<Record<string, string>>;
  readonly tolerations?: readonly object[];
  readonly securityContext?: Record<string, unknown>;
}

/** The paths of the pod spec in a Pod, in a workload or Job, and in a CronJob. */
const POD_SPECS = ["spec", "spec.template.spec", "spec.jobTemplate.spec.template.spec"];
export const findPodSpec = (resource: RecordedResource): RecordedPodSpec | undefined =>
  POD_SPECS.map((path) => inputAt(resource, path) as Partial<RecordedPodSpec> | undefined).find(
    (spec): spec is RecordedPodSpec => spec?.containers !== undefined,
  );
export const recordedContainers = (pod: RecordedPodSpec) => [...(pod.initContainers ?? []), ...pod.containers];
export const recordedName = (resource: RecordedResource) => String(inputAt(resource, "metadata.name"));

/** Returns the resources of the given kinds. */
export const resourcesOfKinds = (resources: readonly RecordedResource[], ...wanted: string[]) =>
  resources.filter((resource) => wanted.includes(resourceKind(resource)));

/** Returns every resource that creates pods, together with its pod spec. */
export const workloadsWithPods = (resources: readonly RecordedResource[]) =>
  resources.flatMap((resource) => {
    const pod = findPodSpec(resource);
    return pod ? [{ resource, pod }] : [];
  });

/** Returns the URNs that a resource waits for. It is registered only after the dependencies of all its ancestors. */
export function dependenciesOf(resources: readonly RecordedResource[], urn: string): string[] {
  const options = resources.find((resource) => resource.urn === urn)?.options;
  return options ? [...options.dependsOn, ...dependenciesOf(resources, options.parent)] : [];
}

/** Declares one test that checks every stack, and reports which stack fails. */
export function itHoldsForEveryStack(
  title: string,
  check: (resources: readonly RecordedResource[], stack: NamedStack, run: Recording<PlatformOutputs>) => void,
): void {
  it(title, async () => {
    for (const stack of [...ALL_STACKS, ALL_COMPONENTS_STACK]) {
      const run = await recordedStack(stack);
      try {
        check(run.resources, stack, run);
      } catch (error) {
        throw new Error(`${stack.title}: ${error instanceof Error ? error.message : String(error)}`, { cause: error });
      }
    }
  });
}
