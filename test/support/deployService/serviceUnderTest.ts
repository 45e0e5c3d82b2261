/**
 * Runs examples/deploy-service on loopback, with a real repository and real files. The operations that need a Pulumi
 * engine are replaced by fakes that the test controls.
 */
import assert from "node:assert/strict";
import { once } from "node:events";
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import type { Server } from "node:http";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { mock } from "node:test";
import { setImmediate } from "node:timers/promises";
import { shortDigest } from "../../../components/shared/digest.ts";
import * as deploy from "../../../deploy/index.ts";
import { readServiceConfig } from "../../../examples/deploy-service/config.ts";
import { type DeployProposal, isProposalBusy } from "../../../examples/deploy-service/proposal.ts";
import { ProposalManager } from "../../../examples/deploy-service/proposals.ts";
import { createDeployServer } from "../../../examples/deploy-service/server.ts";
import { pollUntil } from "../cluster/kube.ts";
import { CI_TOKEN, PROXY_SECRET, ProjectRepository, proxyHeaders } from "./fixtures.ts";

export const stackFileWithHeap = (size: string): string => `config:\n  kafka-platform:kafka: { heap: ${size} }\n`;

export const WAITING_LINES = ["waiting for the maintenance window", '  kafka.heap: "2g" → "3g"'];

export async function refused(answer: Promise<Response>, status: number, why: RegExp): Promise<void> {
  const response = await answer;
  assert.match(await response.text(), why);
  assert.equal(response.status, status);
}

/** Returns the names of the files in a proposal's diff, and their changed lines. */
export const diffOf = ({ files }: DeployProposal): string[] | undefined =>
  files?.diff.filter((line) => !/^[ @]/.test(line));

/** Suppresses only the service's log lines, because Mocha also reports through console.log. */
export function suppressServiceLog(): void {
  const { log } = console;
  mock.method(console, "log", (...said: unknown[]) => {
    if (!String(said[0]).startsWith('{"time"')) log(...said);
  });
}

/** An `up` that runs until the test ends it. */
export interface RunningUp extends deploy.UpOptions {
  readonly stack: string;
  readonly end: (error?: Error) => void;
  /** Ends with a change that waits for a window, which opens at the given time. */
  readonly hold: (opensAt: string, lines?: readonly string[]) => void;
}

export class ServiceUnderTest {
  readonly home = mkdtempSync(join(tmpdir(), "kafka-platform-service-"));
  readonly repository = new ProjectRepository(join(this.home, "project"), {
    "Pulumi.dev.yaml": stackFileWithHeap("1g"),
    "Pulumi.prod.yaml": stackFileWithHeap("2g"),
  });
  readonly ups: RunningUp[] = [];
  readonly previews: deploy.DeployOptions[] = [];
  readonly cancelled: string[] = [];
  /** Fields that override the defaults of each review. */
  review: Partial<deploy.Review> = {};
  /** Whether an update keeps running after its signal was aborted, as an engine does until its step has ended. */
  ignoresSignals = false;
  url = "";
  #server: Server | undefined;
  #proposals: ProposalManager | undefined;

  /** The fake deploy library. A plan's fingerprint depends on the stack file and on the number of started updates. */
  readonly #library: typeof deploy = {
    ...deploy,
    review: (stack, options) => {
      this.previews.push({ ...options });
      const state = this.ups.filter((up) => up.stack === stack).length;
      const fingerprint = shortDigest([readFileSync(options?.configFile ?? "", "utf8"), state]);
      const usual = { stack, outcome: "changes", parts: [], fingerprint, losesData: false, steps: 2 } as const;
      return Promise.resolve({ ...usual, ...this.review });
    },
    up: (stack, options) =>
      new Promise((resolve, reject) => {
        const end = (error?: Error) => {
          if (error) reject(error);
          else resolve({} as deploy.UpResult);
        };
        const hold = (opensAt: string, pending: readonly string[] = WAITING_LINES) => {
          resolve({ pending, platformPlans: [{ held: { opensAt } }] } as unknown as deploy.UpResult);
        };
        options?.signal?.addEventListener("abort", () => {
          if (!this.ignoresSignals) end(new deploy.CancelledError(stack));
        });
        this.ups.push({ ...options, stack, end, hold });
      }),
    cancel: (stack) => Promise.resolve(void this.cancelled.push(stack)),
  };

  /** Starts the service. A second call leaves the running updates unfinished, as if the service had been killed. */
  async start(env: NodeJS.ProcessEnv = {}): Promise<this> {
    this.#server?.close().closeAllConnections();
    const [STACKS, DATA] = [join(this.home, "stacks"), join(this.home, "data")];
    mkdirSync(STACKS, { recursive: true });
    for (const stack of ["dev", "prod"]) writeFileSync(join(STACKS, `${stack}.env`), `KUBECONFIG=/${stack}\n`);
    const own = { PUBLIC_URL: "http://deploys.test", REPOSITORY: this.repository.folder, PROXY_SECRET, CI_TOKEN };
    const config = { ...readServiceConfig({ ...own, STACKS, DATA, ...env }) };
    this.#proposals = new ProposalManager(config, this.#library);
    this.#server = createDeployServer(config, this.#proposals, deploy.reviewMarkdown).listen(0, "127.0.0.1");
    await once(this.#server, "listening");
    this.url = `http://127.0.0.1:${(this.#server.address() as AddressInfo).port}`;
    config.url = this.url;
    this.#proposals.resume();
    return this;
  }

  async page(name: string, path: string): Promise<string> {
    return (await fetch(this.url + path, { headers: proxyHeaders(name) })).text();
  }

  /** Sends a form as a browser does from the service's own page. */
  post(name: string, path: string, form: Record<string, string> = {}, more: object = {}): Promise<Response> {
    const headers = { ...proxyHeaders(name), origin: this.url, ...more };
    return fetch(this.url + path, { method: "POST", headers, body: new URLSearchParams(form), redirect: "manual" });
  }

  api(path: string, body?: unknown, more: object = {}): Promise<Response> {
    const headers = { authorization: `Bearer ${CI_TOKEN}`, ...more };
    const sent = body === undefined ? {} : { method: "POST", body: JSON.stringify(body) };
    return fetch(`${this.url}/api${path}`, { headers, ...sent });
  }

  async get(id: number): Promise<DeployProposal> {
    return (await (await this.api(`/proposals/${id}`)).json()) as DeployProposal;
  }

  /** Waits until no preview or update of the proposal is in progress, and returns the proposal. */
  settled(id: number): Promise<DeployProposal> {
    return pollUntil(`proposal ${id} rests`, 60, () => this.get(id).then((one) => !isProposalBusy(one) && one));
  }

  async propose(name: string, form: Record<string, string> = {}): Promise<DeployProposal> {
    const response = await this.post(name, "/proposals", { stack: "prod", title: "A change", ...form });
    return this.settled(Number(response.headers.get("location")?.split("/").at(-1)));
  }

  approve(name: string, { id, review }: DeployProposal, form: Record<string, string> = {}): Promise<Response> {
    return this.post(name, `/proposals/${id}/approve`, { fingerprint: review?.fingerprint ?? "", ...form });
  }

  /** Approves and applies the proposal as the user bob. */
  async apply(one: DeployProposal): Promise<RunningUp> {
    const { length } = this.ups;
    await this.approve("bob", one);
    await this.post("bob", `/proposals/${one.id}/apply`);
    return pollUntil("the up begins", 60, () => Promise.resolve(this.ups[length]));
  }

  /** Checks the windows once, as the timer in index.ts does, and returns the update that this has started. */
  async applyDue(): Promise<RunningUp | undefined> {
    const { length } = this.ups;
    this.#proposals?.applyDue();
    await setImmediate();
    return this.ups[length];
  }

  async end(): Promise<void> {
    await this.#proposals?.end("SIGTERM");
  }

  async close(): Promise<void> {
    this.#server?.close().closeAllConnections();
    await this.end();
    rmSync(this.home, { recursive: true, force: true });
  }
}
