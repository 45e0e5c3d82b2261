/**
 * Creates a Pulumi project for each proposal. A preview runs with the stack's credentials before anyone has approved
 * it, so the program comes from the reviewed branch. The proposal contributes only settings: stack files, the teams'
 * files and schemas.
 */
import { copyFileSync, mkdirSync, readdirSync, readFileSync, renameSync, rmSync, writeFileSync } from "node:fs";
import { join, posix } from "node:path";
import { parseEnv } from "node:util";
import type { checkProposed, EngineOptions } from "kafka-platform/deploy";
import type { DeployServiceConfig } from "./config.ts";
import type { DeployProposal } from "./proposal.ts";
import { SettingsGitRepository } from "./repository.ts";

/** The files that `kafka-platform init` writes. */
const PROGRAM = ["Pulumi.yaml", "index.mjs"];

export class ProposalWorkspaces {
  readonly #config: DeployServiceConfig;
  readonly #check: typeof checkProposed;
  readonly #repository: SettingsGitRepository;

  constructor(config: DeployServiceConfig, check: typeof checkProposed) {
    this.#config = config;
    this.#check = check;
    this.#repository = new SettingsGitRepository(config);
  }

  /** Returns the stacks that the service has credentials for. */
  stacks(): string[] {
    return readdirSync(this.#config.stacks).flatMap((file) => /^(\w[\w.-]*)\.env$/.exec(file)?.[1] ?? []);
  }

  /** Credentials are read for each operation, so that a rotated Secret needs no restart. */
  options({ id, stack }: DeployProposal): Required<Omit<EngineOptions, "target">> {
    const env = parseEnv(readFileSync(join(this.#config.stacks, `${stack}.env`), "utf8")) as Record<string, string>;
    const workDir = join(this.#folder(id), "project");
    return { workDir, configFile: join(workDir, `Pulumi.${stack}.yaml`), env, create: true };
  }

  keepTyped(id: number, text: string): void {
    mkdirSync(this.#folder(id), { recursive: true, mode: 0o700 });
    writeFileSync(join(this.#folder(id), "typed.yaml"), text);
  }

  /**
   * Recreates the project from the repository's current contents.
   * @param applied the commit that the service last applied to the stack
   * @throws RefusedByRuleError if the stack file would point the preview at different credentials or files
   */
  async write(proposal: DeployProposal, applied: string | undefined): Promise<NonNullable<DeployProposal["source"]>> {
    const { workDir, configFile } = this.options(proposal);
    const repository = this.#repository;
    const { reviewed, proposed } = await repository.fetch(proposal);
    rmSync(workDir, { recursive: true, force: true });
    const needed = [...PROGRAM, `Pulumi.${proposal.stack}.yaml`];
    const found = await repository.copy(reviewed, (path) => needed.includes(path), workDir);
    const missing = needed.filter((path) => !found.includes(path)).join(", ");
    if (missing !== "") {
      const remedy = `Run \`npx kafka-platform init --stack ${proposal.stack}\` at its top, and merge that first.`;
      throw new Error(`The branch ${this.#config.branch} has no ${missing}. ${remedy}`);
    }
    const reviewedFile = join(this.#folder(proposal.id), "reviewed.yaml");
    renameSync(configFile, reviewedFile);
    writeFileSync(join(workDir, "package.json"), '{ "private": true, "type": "module" }\n');

    // Other stacks' files are copied too, because a team's file is refused if its stack has no stack file.
    await repository.copy(proposed, (path) => /^Pulumi\.[\w.-]+\.yaml$/.test(path), workDir);
    if (proposal.isTyped) copyFileSync(join(this.#folder(proposal.id), "typed.yaml"), configFile);
    const { teamsFolder, schemas } = this.#check(proposal.stack, workDir, reviewedFile);
    const teams = posix.join(teamsFolder, "/");
    const isSettingsFile = (path: string) =>
      schemas.includes(path) || (path.startsWith(teams) && /\.ya?ml$/.test(path));
    await repository.copy(proposed, isSettingsFile, workDir);

    const bases = proposal.isTyped ? [] : [`${proposed}^`, reviewed];
    const authors = await Promise.all(bases.map((base) => repository.authors(proposed, base)));
    // The plan also includes changes that were merged earlier but not applied yet, so their authors count too.
    const paths = [`Pulumi.${proposal.stack}.yaml`, teams, ...schemas];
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
