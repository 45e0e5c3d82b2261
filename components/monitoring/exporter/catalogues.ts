/** Catalogues of teams, as files that a change of their ConfigMaps changes too. */
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import type { Catalogue } from "../../teams/request/catalogue.ts";

/** @param folder undefined where the stack has no teams */
export function readCatalogues(folder: string | undefined, say: (line: string) => void): Catalogue[] {
  if (folder === undefined) return [];
  return readdirSync(folder)
    .filter((name) => name.endsWith(".json"))
    .sort()
    .flatMap((name) => {
      try {
        return [JSON.parse(readFileSync(join(folder, name), "utf8")) as Catalogue];
      } catch (error) {
        // The others are still worth showing.
        say(`${name}: ${error instanceof Error ? error.message : String(error)}, expected the catalogue of a team`);
        return [];
      }
    });
}
