/** Reads and imports all schemas of a registry, together with the ids that records refer to. */

import { createRegistryRequester, type RegistryRequester } from "../../../shared/runtime/registryRequest.ts";
import type { SchemaRegistryKind } from "../../../shared/services.ts";
import { createApicurioTransfer } from "./apicurio.ts";
import { createConfluentTransfer } from "./confluent.ts";
import type { SchemaTransfer } from "./transfer.ts";

export interface SchemaRegistryContents extends SchemaTransfer {
  /** Returns whether an import is in progress or was interrupted. */
  isBegun(): Promise<boolean>;
  begin(): Promise<void>;
  end(): Promise<void>;
}

/** @param key the key that the registry's proxy requires for changes */
export function openRegistryContents(kind: SchemaRegistryKind, url: string, key?: string): SchemaRegistryContents {
  const request = createRegistryRequester(url, key);
  return {
    ...{ apicurio: createApicurioTransfer, confluent: createConfluentTransfer }[kind](request),
    ...importModeControls(request),
  };
}

/**
 * Returns the methods that switch IMPORT mode on and off. Confluent's registry only accepts ids in this mode. Apicurio
 * stores the mode but behaves the same in every mode.
 */
function importModeControls(request: RegistryRequester): Omit<SchemaRegistryContents, keyof SchemaTransfer> {
  const setMode = async (mode: string) => {
    await request("/mode?force=true", { method: "PUT", body: { mode } });
  };
  return {
    isBegun: async () => {
      const response = await request("/mode");
      if (response === undefined) throw new Error("the schema registry did not report its mode");
      return (JSON.parse(response.toString()) as { mode?: string }).mode === "IMPORT";
    },
    begin: () => setMode("IMPORT"),
    end: () => setMode("READWRITE"),
  };
}
