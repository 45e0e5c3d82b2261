/**
 * Reads the cluster that a stack's state names. `refresh` and `destroy` do not run the program, so the engine configures
 * the provider from the state, whatever the stack file says now.
 */
import type { Settings } from "../../../components/settings.ts";
import { openPulumiStack } from "../../../deploy/engine/engine.ts";

export type ClusterSettings = Pick<Settings["kubernetes"], "kubeconfig" | "context">;

interface StoredResource {
  readonly urn: string;
  readonly inputs?: Readonly<Record<string, unknown>>;
}

const PROVIDER_URN_END = "pulumi:providers:kubernetes::kubernetes";

const textOrNull = (value: unknown): string | null => (typeof value === "string" && value !== "" ? value : null);

/** Returns undefined if the state has no provider, or if it cannot be read, which the operation itself then reports. */
export async function readStoredCluster(stack: string): Promise<ClusterSettings | undefined> {
  const exported = await openPulumiStack(stack, {})
    .then((opened) => opened.stack.exportStack())
    .catch(() => undefined);
  const { resources = [] } = (exported?.deployment ?? {}) as { resources?: readonly StoredResource[] };
  const inputs = resources.find(({ urn }) => urn.endsWith(PROVIDER_URN_END))?.inputs;
  return inputs && { kubeconfig: textOrNull(inputs["kubeconfig"]), context: textOrNull(inputs["context"]) };
}
