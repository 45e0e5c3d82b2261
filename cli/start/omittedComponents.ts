/**
 * Decides which components the local cluster omits from a stack. It omits components whose images the embedded cluster
 * cannot build or the processor cannot run, and on a small machine also components that need gigabytes of memory. A
 * component that the stack file enables explicitly is always kept.
 */
import { totalmem } from "node:os";
import { getAtPath, type JsonObject } from "../../components/shared/settings/path.ts";
import type { EngineMachine } from "../../local/index.ts";
import { parsePulumiYaml } from "../../stacks/settings/files/engineYaml.ts";
import { buildSettingsLayers } from "../../stacks/settings/layers.ts";
import { mergeSettingsLayers } from "../../stacks/settings/merge.ts";

const COMPONENTS_WITHOUT_IMAGE = ["ksqldb", "ui"];
const LARGE_COMPONENTS = ["schemaRegistry", "connect"];
/** The default image of ksqlDB is published only for amd64. */
const AMD64_ONLY_COMPONENTS = ["ksqldb"];
/** The first records do not need these components, which have large images and start slowly. */
const SLOW_COMPONENTS = [...LARGE_COMPONENTS, "ksqldb", "ui"];
/** With fewer CPUs, the requests of Kubernetes and of a preset's components exceed the machine. */
const MIN_CPUS = 3;
/**
 * This leaves 8 GiB in addition to Kubernetes and the brokers. It is compared with total memory, because free memory
 * depends on what is running.
 */
const MIN_MEMORY_BYTES = 12 * 2 ** 30;
/** With less memory, a single optional component leaves too little for Kubernetes and a broker. */
const MIN_MEMORY_FOR_ANY_BYTES = 6 * 2 ** 30;

/**
 * Returns the components to omit. Only components that a preset enables, and the stack file does not, can be omitted.
 * @param memory the machine's total memory in bytes
 */
export function selectOmittedComponents(stackFile: JsonObject, embedded: boolean, memory = totalmem()): string[] {
  return [...(embedded ? COMPONENTS_WITHOUT_IMAGE : []), ...(memory < MIN_MEMORY_BYTES ? LARGE_COMPONENTS : [])].filter(
    (component) => isEnabledOnlyByPreset(stackFile, component),
  );
}

/** Returns the components to omit from a kind, k3d or minikube cluster whose containers run on this machine. */
export function selectOmittedComponentsForEngine(
  stackFile: JsonObject,
  { cpus, memory, arch }: EngineMachine,
): string[] {
  const isSmall = memory < MIN_MEMORY_BYTES || cpus < MIN_CPUS;
  const omitted = new Set([
    ...(arch === "amd64" ? [] : AMD64_ONLY_COMPONENTS),
    ...(isSmall ? ["ksqldb", ...LARGE_COMPONENTS] : []),
  ]);
  return [...omitted].filter((component) => isEnabledOnlyByPreset(stackFile, component));
}

/**
 * Returns the components to omit from a machine on which a new stack should start only Kafka.
 * @param workingCopy the stack's previous working copy, which is empty for a new stack. The stack keeps each component
 * that the preset enables in this copy, because that component is already deployed.
 */
export function selectOmittedOnSmallMachine(
  stackFile: JsonObject,
  { cpus, memory }: Pick<EngineMachine, "cpus" | "memory">,
  workingCopy: string,
): string[] {
  if (cpus >= MIN_CPUS && memory >= MIN_MEMORY_FOR_ANY_BYTES) return [];
  const previous = parsePulumiYaml(workingCopy);
  const isDeployed = (component: string): boolean =>
    workingCopy !== "" &&
    ![component, `kafka-platform:${component}`].some((key) => previous.hasIn(["config", key, "enabled"]));
  return SLOW_COMPONENTS.filter((component) => isEnabledOnlyByPreset(stackFile, component) && !isDeployed(component));
}

/** Returns the slow-starting components that a stack enables. */
export const enabledSlowComponents = (stackFile: JsonObject): string[] =>
  SLOW_COMPONENTS.filter(
    (component) => getAtPath(mergeSettingsLayers(buildSettingsLayers(stackFile)), [component, "enabled"]) === true,
  );

function isEnabledOnlyByPreset(stackFile: JsonObject, component: string): boolean {
  const path = [component, "enabled"];
  return (
    getAtPath(mergeSettingsLayers(buildSettingsLayers(stackFile)), path) === true && getAtPath(stackFile, path) !== true
  );
}

/** Returns the stack file's text with the given components disabled. */
export function disableComponentsInYaml(text: string, components: readonly string[]): string {
  if (components.length === 0) return text;
  const copy = parsePulumiYaml(text);
  for (const component of components) {
    const key = copy.hasIn(["config", component]) ? component : `kafka-platform:${component}`;
    if (copy.hasIn(["config", key])) copy.setIn(["config", key, "enabled"], false);
    else copy.setIn(["config", key], copy.createNode({ enabled: false }));
  }
  return copy.toString();
}

/** Returns one line that lists the omitted components and how to enable them, or undefined if none are omitted. */
export const describeOmittedComponents = (stack: string, components: readonly string[]): string | undefined =>
  components.length === 0
    ? undefined
    : `Left out on this machine: ${components.join(", ")}. To deploy a component anyway, add a line such as \`kafka-platform:${components[0]}: { enabled: true }\` to Pulumi.${stack}.yaml.`;
