/**
 * Creates a Pulumi project for each proposal. A preview runs with the stack's credentials before anyone has approved
 * it, so the program comes from the reviewed branch. The proposal contributes only settings: stack files, the teams'
 * files and schemas.
 */
import {
  copyFileSync,
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  writeFileSync,
} from "node:fs";
import { join, posix } from "node:path";
import { parseEnv } from "node:util";
import type * as deploy from "kafka-platform/deploy";
import type { DeployServiceConfig } from "./config.ts";
import type { DeployProposal, ProposedFiles } from "./proposal.ts";
import { SettingsGitRepository } from "./repository.ts";

/** The files that `kafka-platform init` writes. */
const PROGRAM = ["Pulumi.yaml", "index.mjs"];
const MAX_DIFF_FILES = 50;
const MAX_DIFF_LINES = 2_000;
const MAX_LEFT_OUT_FILES = 200;

type StackFileTools = Pick<typeof deploy, "checkProposed" | "redactStackFile">;

interface Workspace {
  readonly source: NonNullable<DeployProposal["source"]>;
  readonly files: ProposedFiles;
}

const truncate = (lines: readonly string[], max: number, what: string): readonly string[] =>
  lines.length > max ? [...lines.slice(0, max), `… and ${lines.length - max} more ${what}`] : lines;

export class ProposalWorkspaces {
  readonly #config: DeployServiceConfig;
  readonly #library: StackFileTools;
  readonly #repository: SettingsGitRepository;

  constructor(config: DeployServiceConfig, library: StackFileTools) {
    this.#config = config;
    this.#library = library;
    this.#repository = new SettingsGitRepository(config);
  }

  /** Returns the stacks that the service has credentials for. */
  stacks(): string[] {
    return readdirSync(this.#config.stacks).flatMap((file) => /^(\w[\w.-]*)\.env$/.exec(file)?.[1] ?? []);
  }

  /** Credentials are read for each operation, so that a rotated Secret needs no restart. */
  options({
    id,
    stack,
  }: DeployProposal): Required<Pick<deploy.EngineOptions, "workDir" | "configFile" | "env" | "create">> {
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
   * @param isChangeWaiting whether an earlier proposal has left a change for a maintenance window
   * @throws RefusedByRuleError if the stack file would point the preview at different credentials or files
   */
  async write(proposal: DeployProposal, applied: string | undefined, isChangeWaiting: boolean): Promise<Workspace> {
    const { workDir, configFile } = this.options(proposal);
    const repository = this.#repository;
    const { reviewed, proposed } = await repository.fetch(proposal);
    rmSync(workDir, { recursive: true, force: true });
    const needed = [...PROGRAM, `Pulumi.${proposal.stack}.yaml`];
    const found = await repository.copy(reviewed, (path) => needed.includes(path), workDir);
    const missing = needed.filter((path) => !found.includes(path)).join(", ");
    if (missing !== "") {
      const remedy = `Run \`npx kafka-platform init ${proposal.stack}\` in the repository's top folder, and merge the result first.`;
      throw new Error(`The branch ${this.#config.branch} has no ${missing}. ${remedy}`);
    }
    const reviewedFile = join(this.#folder(proposal.id), "reviewed.yaml");
    renameSync(configFile, reviewedFile);
    writeFileSync(join(workDir, "package.json"), '{ "private": true, "type": "module" }\n');

    // Other stacks' files are copied too, because a team's file is refused if its stack has no stack file.
    await repository.copy(proposed, (path) => /^Pulumi\.[\w.-]+\.yaml$/.test(path), workDir);
    if (proposal.isTyped) copyFileSync(join(this.#folder(proposal.id), "typed.yaml"), configFile);
    const { teamsFolder, schemas } = this.#library.checkProposed(proposal.stack, workDir, reviewedFile);
    const teams = posix.join(teamsFolder, "/");
    const isSettingsFile = (path: string) =>
      schemas.includes(path) || (path.startsWith(teams) && /\.ya?ml$/.test(path));
    await repository.copy(proposed, isSettingsFile, workDir);

    const bases = proposal.isTyped ? [] : [`${proposed}^`, reviewed];
    const authors = await Promise.all(bases.map((base) => repository.authors(proposed, base)));
    // The plan also includes changes that were merged earlier but not applied yet, so their authors count too.
    const paths = [`Pulumi.${proposal.stack}.yaml`, teams, ...schemas];
    if (applied !== undefined) authors.push(await repository.authors(proposed, applied, paths));

    // A merged commit has no changes of its own, so it is compared with the last deployment. The same applies while a
    // change waits, because the reviewed branch may already contain that change.
    const isMerged = !proposal.isTyped && (await repository.contains(reviewed, proposed));
    const deployed =
      (isMerged || isChangeWaiting) && applied !== undefined && (await repository.has(applied)) ? applied : undefined;
    const isUsed = (path: string) => path === `Pulumi.${proposal.stack}.yaml` || isSettingsFile(path);
    const changed = await repository.changedFiles(`${deployed ?? reviewed}..${proposed}`);
    const unmerged = await repository.changedFiles(`${reviewed}...${proposed}`);
    const files = {
      comparedWith: deployed ? `the last applied commit, ${deployed.slice(0, 8)}` : this.#config.branch,
      diff: await this.#diff(proposal, deployed ?? reviewed, changed.filter(isSettingsFile)),
      leftOut: truncate(
        unmerged.filter((path) => !isUsed(path)),
        MAX_LEFT_OUT_FILES,
        "files",
      ),
    };
    return { source: { commit: proposed, authors: [...new Set(authors.flat())] }, files };
  }

  /** Compares the workspace's stack file, and the given files of teams and schemas, with those of a commit. */
  async #diff(proposal: DeployProposal, base: string, others: readonly string[]): Promise<readonly string[]> {
    const { workDir } = this.options(proposal);
    const stackFile = `Pulumi.${proposal.stack}.yaml`;
    const [before, after] = [join(this.#folder(proposal.id), "before"), join(this.#folder(proposal.id), "after")];
    const lines: (readonly string[])[] = [];
    for (const path of [stackFile, ...others.slice(0, MAX_DIFF_FILES)]) {
      const visible = (text: string): string =>
        path === stackFile ? (this.#library.redactStackFile(text) ?? "(invalid YAML)\n") : text;
      const file = join(workDir, path);
      writeFileSync(before, visible(await this.#repository.read(base, path)));
      writeFileSync(after, visible(existsSync(file) ? readFileSync(file, "utf8") : ""));
      const hunks = await this.#repository.diff(before, after);
      if (hunks.length > 0) lines.push([path], hunks);
    }
    const skipped = others.length > MAX_DIFF_FILES ? [`… and ${others.length - MAX_DIFF_FILES} more files`] : [];
    return [...truncate(lines.flat(), MAX_DIFF_LINES, "lines"), ...skipped];
  }

  remove(id: number): void {
    rmSync(this.#folder(id), { recursive: true, force: true });
  }

  #folder(id: number): string {
    return join(this.#config.data, "work", String(id));
  }
}
