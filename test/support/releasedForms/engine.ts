/** Replaces the Pulumi engine behind the Automation API, and records each operation with its cluster and its state. */
import childProcess from "node:child_process";
import { EventEmitter } from "node:events";
import { existsSync, readFileSync } from "node:fs";
import { syncBuiltinESMExports } from "node:module";
import { mock } from "node:test";
import {
  ConcurrentUpdateError,
  type EngineEvent,
  LocalWorkspace,
  type LocalWorkspaceOptions,
  PulumiCommand,
  StackNotFoundError,
} from "@pulumi/pulumi/automation/index.js";
import { parse } from "yaml";
import { shortDigest } from "../../../components/shared/digest.ts";
import { stackFilePath } from "../../../deploy/engine/engine.ts";
import { loadKubeconfig, resolveKubeconfigSource } from "../../../stacks/apiServer/kubeconfig.ts";
import { PLAN_FOLDER_ENV } from "../../../stacks/plan/handover.ts";
import type { PlatformPlan } from "../../../stacks/plan/types.ts";
import { loadSettings } from "../../../stacks/settings/load.ts";
import { formatAppliedSettings } from "../../../stacks/state/appliedSettings.ts";
import { planWith } from "../plans.ts";
import { handOverPlan, rolloutStashEvent } from "./program.ts";

export interface EngineScenario {
  /** What the engine plans for the brokers' StatefulSet. Defaults to `update`. */
  readonly step?: "same" | "update" | "replace";
  /** Returns the plans that the program hands over in a run. Defaults to one plan without changes. */
  readonly plans?: (run: EngineRun) => readonly PlatformPlan[];
  /** Is called when an operation begins, before the program runs. */
  readonly onRun?: (run: EngineRun) => void;
  readonly failure?: "missing" | "noStack" | "locked" | "resource";
  /** Makes `up` run the reconcile Job, which fails if the provider's `error` is given. */
  readonly reconcileJob?: { readonly error?: string };
  /** The provider's context in the state of a deployed stack. Null means that it uses the current context. */
  readonly storedContext?: string | null;
  /** Makes `pulumi stack export` fail. */
  readonly isStateUnreadable?: boolean;
  /** More resources in the state, which a test may change while a command runs. */
  readonly storedResources?: readonly object[];
  /** Is called when a preview has made its plan. */
  readonly afterPreview?: () => void;
}

/** One run of the Pulumi CLI. */
export interface EngineRun {
  readonly verb: string;
  /** The flags about a refresh, whether they come from the Automation API or from the library. */
  readonly refreshFlags: readonly string[];
  readonly env: NodeJS.ProcessEnv;
  readonly emit: (event: object) => void;
}

/** The library runs each operation on a view of the stack, which adds variables and flags. */
interface StackView {
  readonly workspace: {
    readonly envVars: NodeJS.ProcessEnv;
    readonly pulumiCommand: { readonly run: (args: string[]) => string[] };
  };
}

interface OperationOptions {
  readonly onEvent?: (event: EngineEvent) => void;
  readonly configFile?: string;
  readonly refresh?: boolean;
  readonly expectNoChanges?: boolean;
  readonly parallel?: number;
}

/** The settings that every stack was last deployed with. */
export const SHOP_SETTINGS = {
  preset: "none",
  environment: "dev",
  namespace: { name: "kafka-shop" },
  kafka: { replicas: 1 },
  backup: { enabled: true, endpoint: "http://s3.backups.svc:9000", bucket: "backups", secret: "keys" },
  topics: { items: { orders: { partitions: 6 } } },
  teams: { defaults: { limits: { partitions: 4 } }, items: { shop: {} } },
};

export const OUTPUTS = { namespace: "kafka-shop", brokers: "kafka-0:9092", bootstrap: "kafka:9092" };

/** The SDK's errors are constructed from a result of the CLI, which its types do not expose. */
const sdkError = (kind: typeof StackNotFoundError | typeof ConcurrentUpdateError): Error =>
  new (kind as unknown as new (result: string) => Error)("error");

/** `login` is the backend of `pulumi login`, and `start` is the folder that `start --kubeconfig` uses. */
function describeState({ PULUMI_BACKEND_URL: backend = "login" }: NodeJS.ProcessEnv): string {
  if (!backend.startsWith("file:")) return backend;
  return backend.includes("/kind/") ? "local" : "start";
}

function describeTarget(env: NodeJS.ProcessEnv, configFile: string | undefined, stored?: string | null): string {
  const [, context = stored] = /context: "?(\w+)/.exec(configFile ? readFileSync(configFile, "utf8") : "") ?? [];
  const cluster = loadKubeconfig(resolveKubeconfigSource({ context: context ?? null }, env)).getCurrentCluster()?.name;
  return `${cluster}, ${describeState(env)} state`;
}

function runReconcileJob(emit: (event: object) => void, error: string | undefined): void {
  const type = "kubernetes:batch/v1:Job";
  const urn = `urn:pulumi:shop::kafka-platform::kafka:index:KafkaTopics$${type}::topics-reconcile`;
  const inputs = { metadata: { name: "kafka-topics-init-1", namespace: OUTPUTS.namespace } };
  const metadata = { op: "create-replacement", type, urn, new: { inputs } };
  emit({ resourcePreEvent: { metadata } });
  if (error === undefined) {
    emit({ resOutputsEvent: { metadata } });
    return;
  }
  emit({ diagnosticEvent: { urn, severity: "error", message: error } });
  emit({ resOpFailedEvent: { metadata } });
  throw new Error("error: update failed");
}

/** Like the real program, it reads the stack file in each run, so that a deployment notices an edit since its preview. */
function runProgram(name: string, stackFile: string, run: EngineRun, plans: readonly PlatformPlan[]): void {
  const content: unknown = existsSync(stackFile) ? parse(readFileSync(stackFile, "utf8")) : null;
  for (const plan of plans) {
    const basis = { ...plan.basis, settings: shortDigest([plan.basis.settings, content]) };
    handOverPlan({ ...plan, basis }, run.env[PLAN_FOLDER_ENV], run.emit);
    run.emit(rolloutStashEvent(name, plan.name));
  }
}

function createStack(
  name: string,
  { envVars = {}, workDir = "." }: LocalWorkspaceOptions,
  scenario: EngineScenario,
  record: (effect: string) => void,
) {
  const env = { ...process.env, ...envVars };
  const { step: op = "update", failure, storedContext, afterPreview } = scenario;
  const type = "kubernetes:apps/v1:StatefulSet";
  const metadata = { op, type, urn: `urn:pulumi:${name}::kafka-platform::${type}::kafka`, provider: "" };
  const operation = (verb: string) =>
    async function (this: StackView, options: OperationOptions = {}) {
      const { onEvent, configFile, refresh, expectNoChanges, parallel } = options;
      // This value is in no stack file, so it shows that `--set` has reached the engine.
      const [, heap] = /heap"?: "?(300m)/.exec(configFile ? readFileSync(configFile, "utf8") : "") ?? [];
      const flags = Object.entries({ refresh, expectNoChanges, parallel, heap }).filter(([, value]) => value);
      // Only `preview` and `up` run the program. The other operations configure the provider from the state.
      const runsProgram = ["preview", "up"].includes(verb);
      const stored = runsProgram ? undefined : storedContext;
      record(
        `${describeTarget(env, configFile, stored)}: ${[verb, name, ...flags.map((flag) => flag.join("="))].join(" ")}`,
      );
      if (failure === "locked") throw sdkError(ConcurrentUpdateError);
      const emit = (event: object): void => onEvent?.(event as EngineEvent);
      const [, ...refreshFlags] = this.workspace.pulumiCommand.run([
        verb === "previewDestroy" ? "destroy" : verb,
        ...(refresh ? ["--refresh"] : []),
      ]);
      const run: EngineRun = { verb, refreshFlags, env: { ...process.env, ...this.workspace.envVars }, emit };
      scenario.onRun?.(run);
      if (runsProgram)
        runProgram(name, configFile ?? stackFilePath(name, { workDir }), run, scenario.plans?.(run) ?? [planWith()]);
      emit({ resourcePreEvent: { metadata } });
      if (expectNoChanges && op !== "same")
        throw new Error("error: no changes were expected but changes were proposed");
      if (failure === "resource" && verb === "up") {
        emit({ resOpFailedEvent: { metadata } });
        throw new Error("error: update failed");
      }
      if (scenario.reconcileJob && verb === "up") runReconcileJob(emit, scenario.reconcileJob.error);
      emit({ summaryEvent: { resourceChanges: { [op]: 1 } } });
      if (verb.startsWith("preview")) afterPreview?.();
      return await Promise.resolve({});
    };
  const runExport = (): Promise<{ stdout: string }> =>
    scenario.isStateUnreadable
      ? Promise.reject(new Error("error: the bucket is busy"))
      : Promise.resolve({ stdout: "{}" });
  return {
    workspace: {
      pulumiVersion: "3.230.0",
      envVars,
      pulumiCommand: { run: (args: string[]) => (args[1] === "export" ? runExport() : args) },
      whoAmI: () => Promise.resolve({ url: "s3://state" }),
    },
    ...Object.fromEntries(
      ["preview", "up", "refresh", "previewDestroy", "destroy"].map((verb) => [verb, operation(verb)]),
    ),
    exportStack: () => {
      const urn = `urn:pulumi:${name}::kafka-platform::pulumi:providers:kubernetes::kubernetes`;
      const provider = { urn, inputs: { kubeconfig: "", context: storedContext ?? undefined } };
      const resources = [...(storedContext === undefined ? [] : [provider]), ...(scenario.storedResources ?? [])];
      return Promise.resolve({ deployment: { resources } });
    },
    cancel: () => {
      record(`${describeState(env)} state: cancel ${name}`);
      return Promise.resolve();
    },
    outputs: () => {
      const appliedShape = formatAppliedSettings(loadSettings(SHOP_SETTINGS, { today: "2027-01-01" }).settings);
      const all = { ...OUTPUTS, state: describeState(env), appliedShape };
      return Promise.resolve(Object.fromEntries(Object.entries(all).map(([key, value]) => [key, { value }])));
    },
  };
}

/** A real child that failed to start is no substitute, because killing it can signal the whole process group. */
function createExitedChild(): EventEmitter {
  const child = Object.assign(new EventEmitter(), { kill: () => false });
  setImmediate(() => child.emit("exit"));
  return child;
}

/** @returns a function that restores the engine */
export function replaceEngine(scenario: EngineScenario, record: (effect: string) => void): () => void {
  const selectStack = ({ stackName }: { stackName: string }, options: LocalWorkspaceOptions): Promise<object> => {
    if (scenario.failure === "missing") return Promise.reject(new Error("spawn pulumi ENOENT"));
    if (scenario.failure === "noStack") return Promise.reject(sdkError(StackNotFoundError));
    return Promise.resolve(createStack(stackName, options, scenario, record));
  };
  const { spawn } = childProcess;
  // The program's process needs seconds to load, and no engine would connect to it.
  const spawnUnlessProgram = (command: string, args: string[], options: object) =>
    args[0]?.endsWith("serveProgram.mjs") ? createExitedChild() : spawn(command, args, options);
  const stubs = [
    mock.method(PulumiCommand, "get", () => Promise.resolve({})),
    mock.method(LocalWorkspace, "selectStack", selectStack),
    mock.method(childProcess, "spawn", spawnUnlessProgram),
  ];
  syncBuiltinESMExports();
  return () => {
    for (const stub of stubs) stub.mock.restore();
    syncBuiltinESMExports();
  };
}
