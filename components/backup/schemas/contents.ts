/** All schemas of a registry, with the ids by which records name them, to be read and to be brought in. */

import { type Ask, asker } from "../../shared/runtime/registryRequest.ts";
import type { RegistryKind } from "../../shared/services.ts";
import { apicurio } from "./apicurio.ts";
import { confluent } from "./confluent.ts";
import type { Transfer } from "./transfer.ts";

export interface RegistryContents extends Transfer {
  /** Whether schemas are being brought in, or were when something cut that short. */
  isBegun(): Promise<boolean>;
  begin(): Promise<void>;
  end(): Promise<void>;
}

/** @param key what the registry's proxy asks of whoever changes something */
export function openContents(kind: RegistryKind, url: string, key?: string): RegistryContents {
  const ask = asker(url, key);
  return { ...{ apicurio, confluent }[kind](ask), ...modeOf(ask) };
}

/** Confluent's takes ids in this mode alone; Apicurio's keeps it, and does the same in all. */
function modeOf(ask: Ask): Omit<RegistryContents, keyof Transfer> {
  const set = async (mode: string) => {
    await ask("/mode?force=true", { method: "PUT", body: { mode } });
  };
  return {
    isBegun: async () => {
      const answer = await ask("/mode");
      if (answer === undefined) throw new Error("the schema registry does not tell its mode");
      return (JSON.parse(answer.toString()) as { mode?: string }).mode === "IMPORT";
    },
    begin: () => set("IMPORT"),
    end: () => set("READWRITE"),
  };
}
