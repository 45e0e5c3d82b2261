/**
 * A Pulumi project for each proposal. A preview runs with the stack's credentials before anybody has approved anything, so the program
 * comes from the reviewed branch, and of the proposal come only settings: stack files, the teams' files and schemas.
 */
import { copyFileSync, mkdirSync, readdirSync, readFileSync, renameSync, rmSync, writeFileSync } from "node:fs";
import { join, posix } from "node:path";
import { parseEnv } from "node:util";
import type { checkProposed, EngineOptions } from "kafka-platform/deploy";
import type { Config } from "./config.ts";
import type { Proposal } from "./proposal.ts";
import { Repository } from "./repository.ts";

/** What `kafka-platform init` writes. */
const PROGRAM = ["Pulumi.yaml", "index.mjs"];

export class Workspaces {
  readonly #config: Config;
  readonly #check: typeof checkProposed;
  readonly #repository: Repository;

  constructor(config: Config, check: typeof checkProposed) {
    this.#config = config;
    this.#check = check;
    this.#repository = new Repository(config);
  }

  /** The stacks that the service has credentials for. */
  stacks(): string[] {
    return readdirSync(this.#config.stacks).flatMap((file) => /^(\w[\w.-]*)\.env$/.exec(file)?.[1] ?? []);
  }

  /** Credentials are read for each operation, so that a rotated Secret needs no restart. */
  options({ id, stack }: Proposal): Required<Omit<EngineOptions, "target">> {
    const env = parseEnv(readFileSync(join(this.#config.stacks, `${stack}.env`), "utf8")) as Record<string, string>;
    const workDir = join(this.#folder(id), "project");
    return { workDir, configFile: join(workDir, `Pulumi.${stack}.yaml`), env, create: true };
  }

  keepTyped(id: number, text: string): void {
    mkdirSync(this.#folder(id), { recursive: true, mode: 0o700 });
    writeFileSync(join(this.#folder(id), "typed.yaml"), text);
  }

  /**
   * Writes the project anew, from the repository as it is now.
   * @param applied the commit that the service has last applied to the stack
   * @throws RefusedByRuleError where the stack file would point the preview at other credentials or files
   */
  async write(one: Proposal, applied: string | undefined): Promise<NonNullable<Proposal["source"]>> {
    const { workDir, configFile } = this.options(one);
    const repository = this.#repository;
    const { reviewed, proposed } = await repository.fetch(one);
    rmSync(workDir, { recursive: true, force: true });
    const needed = [...PROGRAM, `Pulumi.${one.stack}.yaml`];
    const found = await repository.copy(reviewed, (path) => needed.includes(path), workDir);
    const missing = needed.filter((path) => !found.includes(path)).join(", ");
    if (missing !== "") {
      const remedy = `Run \`npx kafka-platform init --stack ${one.stack}\` at its top, and merge that first.`;
      throw new Error(`The branch ${this.#config.branch} has no ${missing}. ${remedy}`);
    }
    const reviewedFile = join(this.#folder(one.id), "reviewed.yaml");
    renameSync(configFile, reviewedFile);
    writeFileSync(join(workDir, "package.json"), '{ "private": true, "type": "module" }\n');

    // Those of other stacks too: a team's file for a stack that has none is refused.
    await repository.copy(proposed, (path) => /^Pulumi\.[\w.-]+\.yaml$/.test(path), workDir);
    if (one.isTyped) copyFileSync(join(this.#folder(one.id), "typed.yaml"), configFile);
    const { teamsFolder, schemas } = this.#check(one.stack, workDir, reviewedFile);
    const teams = posix.join(teamsFolder, "/");
    const isRead = (path: string) => schemas.includes(path) || (path.startsWith(teams) && /\.ya?ml$/.test(path));
    await repository.copy(proposed, isRead, workDir);

    const bases = one.isTyped ? [] : [`${proposed}^`, reviewed];
    const authors = await Promise.all(bases.map((base) => repository.authors(proposed, base)));
    // The plan also holds what was merged earlier and not applied yet.
    const paths = [`Pulumi.${one.stack}.yaml`, teams, ...schemas];
    if (applied !== undefined) authors.push(await repository.authors(proposed, applied, paths));
    return { commit: proposed, authors: [...new Set(authors.flat())] };
  }

  remove(id: number): void {
    rmSync(this.#folder(id), { recursive: true, force: true });
  }

  #folder(id: number): string {
    return join(this.#config.data, "work", String(id));
  }
}
