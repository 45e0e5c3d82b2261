/** Proposals on disk, one JSON file each: the history, and what the next start goes on from. */
import { mkdirSync, readdirSync, readFileSync, renameSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import type { Proposal } from "./proposal.ts";

export class Store {
  readonly #folder: string;
  readonly #all = new Map<number, Proposal>();

  constructor(folder: string) {
    this.#folder = folder;
    mkdirSync(folder, { recursive: true, mode: 0o700 });
    for (const file of readdirSync(folder).filter((name) => name.endsWith(".json"))) {
      const one = JSON.parse(readFileSync(join(folder, file), "utf8")) as Proposal;
      this.#all.set(one.id, one);
    }
  }

  /** The newest first. */
  all(): Proposal[] {
    return [...this.#all.values()].sort((a, b) => b.id - a.id);
  }

  /** A process that is killed meanwhile leaves the former file or the new one, never half of one. */
  save(one: Proposal): void {
    const file = join(this.#folder, `${one.id}.json`);
    writeFileSync(`${file}.new`, JSON.stringify(one), { flush: true });
    renameSync(`${file}.new`, file);
    this.#all.set(one.id, one);
  }
}
