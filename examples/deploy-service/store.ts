/** Stores each proposal in a JSON file. The files provide the history, and let the service resume after a restart. */
import { mkdirSync, readdirSync, readFileSync, renameSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import type { DeployProposal } from "./proposal.ts";

export class ProposalStore {
  readonly #folder: string;
  readonly #all = new Map<number, DeployProposal>();

  constructor(folder: string) {
    this.#folder = folder;
    mkdirSync(folder, { recursive: true, mode: 0o700 });
    for (const file of readdirSync(folder).filter((name) => name.endsWith(".json"))) {
      const proposal = JSON.parse(readFileSync(join(folder, file), "utf8")) as DeployProposal;
      this.#all.set(proposal.id, proposal);
    }
  }

  /** Returns all proposals, newest first. */
  all(): DeployProposal[] {
    return [...this.#all.values()].sort((a, b) => b.id - a.id);
  }

  /** Writes atomically, so that a killed process leaves either the old file or the new file. */
  save(proposal: DeployProposal): void {
    const file = join(this.#folder, `${proposal.id}.json`);
    writeFileSync(`${file}.new`, JSON.stringify(proposal), { flush: true });
    renameSync(`${file}.new`, file);
    this.#all.set(proposal.id, proposal);
  }
}
