/**
 * Runs the real program without an engine, a cluster or a network, and records the resources that it registers. The
 * recording includes their inputs, which inputs are secret, and the resource options that Pulumi's own mocks hide. The
 * golden files and the component tests are built on it.
 *
 * Plain mocks can hide two errors, and both make the recording fail: an exception inside an `apply`, after which a
 * resource would silently be missing, and a resource that was constructed but never registered.
 */
import "./fastSdk.ts";
import * as pulumi from "@pulumi/pulumi";
import { treatMocksAsEngine } from "../../../components/shared/testing/pulumiMocks.ts";
import {
  READ_STACK_OUTPUTS_TOKEN,
  READ_STACK_RESOURCES_TOKEN,
  type StateResources,
} from "../../../stacks/state/engineCalls.ts";
import { ROLLOUT_STASH_NAME, type RolloutRecord } from "../../../stacks/state/formats.ts";
import { platformLocation } from "../../../stacks/state/read.ts";
import { mockState, type ProviderCall } from "./providerMocks.ts";
import {
  parseReadResourceRequest,
  parseRegisterRequest,
  type RecordedResource,
  unwrapPulumiValue,
} from "./registration.ts";

export interface RecordOptions {
  readonly project?: string;
  readonly stack?: string;
  /** Whether to run as `pulumi preview` does, in which values from providers stay unknown. Defaults to false. */
  readonly preview?: boolean;
  /** The Pulumi configuration. Keys include their namespace, and objects are given as JSON text. */
  readonly config?: Readonly<Record<string, string>>;
  /** The value of every random id. By default, each id is derived from its resource's name. */
  readonly randomId?: string;
  /** The outputs of the stack's last update. Defaults to none, as in a new stack. */
  readonly lastOutputs?: Readonly<Record<string, unknown>>;
  /** The state's record of the steps that an update has started. Defaults to none. */
  readonly steps?: RolloutRecord | undefined;
  /** The other resources in the state. Defaults to none. */
  readonly state?: StateResources;
  /** Handles calls of provider functions. By default, every call fails. */
  readonly call?: ProviderCall;
}

export interface Recording<T> {
  /** The program's return value. */
  readonly result: T;
  /** Every registered or read resource except the stack itself, in order of registration. */
  readonly resources: readonly RecordedResource[];
  /** The stack's outputs, with secrets unwrapped. Empty if the program returned a resource or nothing. */
  readonly outputs: Readonly<Record<string, unknown>>;
  /** The outputs that each component passed to `registerOutputs`, by URN. */
  readonly componentOutputs: ReadonlyMap<string, Readonly<Record<string, unknown>>>;
}

const STACK = "pulumi:pulumi:Stack";
const QUIET_MS = 100;

/** Recordings run one at a time, because Pulumi's runtime is global. */
let queue: Promise<unknown> = Promise.resolve();

/**
 * Records one run of `program`.
 * @throws the program's error, or an AggregateError if an `apply` failed or a resource was never registered
 */
export function recordProgram<T>(program: () => T | Promise<T>, options: RecordOptions = {}): Promise<Recording<T>> {
  const run = queue.then(() => recordNow(program, options));
  queue = run.catch(() => undefined);
  return run;
}

async function recordNow<T>(program: () => T | Promise<T>, options: RecordOptions): Promise<Recording<T>> {
  const preview = options.preview ?? false;
  pulumi.runtime.setAllConfig({ ...options.config });
  await pulumi.runtime.setMocks(
    {
      newResource: (args) => mockState(args, { preview, randomId: options.randomId }),
      call: (args) => {
        if (args.token === READ_STACK_OUTPUTS_TOKEN) return { outputs: { ...options.lastOutputs } };
        if (args.token === READ_STACK_RESOURCES_TOKEN)
          return { outputs: { ...options.state, ...stashes(options.steps) } };
        if (options.call) return options.call(args);
        const message = `provider function ${args.token} is not available offline`;
        // Pulumi reads the message of a failed call from `details`, as in a gRPC error.
        throw Object.assign(new Error(message), { details: message });
      },
    },
    options.project ?? "kafka-platform",
    options.stack ?? "test",
    preview,
    "organization",
  );
  treatMocksAsEngine();
  const resources: RecordedResource[] = [];
  const outputs = new Map<string, Readonly<Record<string, unknown>>>();
  tapMonitor(resources, outputs);

  const constructed: string[] = [];
  const rejections = watchRejections();
  let result: { value: T } | undefined;
  try {
    await pulumi.runtime.runInPulumiStack(async () => {
      pulumi.runtime.registerStackTransformation((args) => {
        if (args.type !== STACK) constructed.push(`${args.type} ${args.name}`);
        return undefined;
      });
      const value = await program();
      result = { value };
      return pulumi.Resource.isInstance(value) ? undefined : value;
    });
    await Promise.race([pulumi.runtime.disconnect(), rejections.settled]);
  } finally {
    await rejections.stop();
  }
  refuseLosses(constructed, resources, rejections.seen);
  if (!result) throw new Error("the program did not run to its end");
  const stack = resources.find((resource) => resource.type === STACK);
  return {
    result: result.value,
    resources: resources.filter((resource) => resource.type !== STACK),
    outputs: (stack && outputs.get(stack.urn)) ?? {},
    componentOutputs: outputs,
  };
}

const stashes = (input: RolloutRecord | undefined) =>
  input === undefined
    ? {}
    : { [`${platformLocation().urnStart}pulumi:index:Stash::${ROLLOUT_STASH_NAME}`]: { outputs: { input } } };

/** Wraps the mock monitor's methods to record each request and the URN that was assigned to it. */
function tapMonitor(resources: RecordedResource[], outputs: Map<string, Readonly<Record<string, unknown>>>): void {
  const monitor = pulumi.runtime.getMonitor() as unknown as Monitor;
  const register = monitor.registerResource.bind(monitor);
  const read = monitor.readResource.bind(monitor);
  const registerOutputs = monitor.registerResourceOutputs.bind(monitor);
  // Like the engine's URNs, these include the types of all parents except the stack. The program uses URNs to find its
  // records in the state.
  monitor.newUrn = (parent, type, name) =>
    `${platformLocation(parent === "" || parent.includes(`::${STACK}::`) ? undefined : parent).urnStart}${type}::${name}`;
  monitor.registerResource = (request, callback) =>
    register(request, (error, response) => {
      if (response) resources.push(parseRegisterRequest(request, response.getUrn()));
      callback(error, response);
    });
  monitor.readResource = (request, callback) =>
    read(request, (error, response) => {
      if (response) resources.push(parseReadResourceRequest(request, response.getUrn()));
      callback(error, response);
    });
  monitor.registerResourceOutputs = (request, callback) => {
    outputs.set(
      request.getUrn(),
      unwrapPulumiValue(request.getOutputs()?.toJavaScript() ?? {}, "", []) as Record<string, unknown>,
    );
    registerOutputs(request, callback);
  };
}

/** Collects the process's unhandled rejections while the program runs, because Pulumi would otherwise lose them. */
function watchRejections(): Rejections {
  const seen: unknown[] = [];
  const others = process.listeners("unhandledRejection");
  let settle: () => void = () => undefined;
  const settled = new Promise<void>((resolve) => {
    settle = resolve;
  });
  let quiet: NodeJS.Timeout | undefined;
  const note = (reason: unknown): void => {
    if (!seen.includes(reason)) seen.push(reason);
    // The dependents of a lost resource wait forever for its URN, and so does `disconnect()`. The recording therefore
    // ends when no further rejection arrives.
    clearTimeout(quiet);
    quiet = setTimeout(settle, QUIET_MS);
  };
  process.removeAllListeners("unhandledRejection");
  process.on("unhandledRejection", note);
  return {
    seen,
    settled,
    stop: async () => {
      // Node reports a rejection after the microtasks of the turn in which it happened.
      for (let turn = 0; turn < 3; turn++) await new Promise((resolve) => setImmediate(resolve));
      clearTimeout(quiet);
      process.off("unhandledRejection", note);
      for (const listener of others) process.on("unhandledRejection", listener);
    },
  };
}

function refuseLosses(constructed: string[], resources: readonly RecordedResource[], rejections: unknown[]): void {
  const registered = new Set(resources.map((resource) => `${resource.type} ${resource.name}`));
  const lost = constructed.filter((resource) => !registered.has(resource));
  if (lost.length === 0 && rejections.length === 0) return;
  // Discard the promises that will never settle, so that Pulumi does not report them when the process exits.
  pulumi.runtime.resetOptions("", "", -1, "", "", false, "");
  const causes = rejections.map((reason) => (reason instanceof Error ? reason.message : String(reason)));
  const message = [
    ...(lost.length > 0 ? [`constructed but never registered: ${lost.join(", ")}`] : []),
    ...(causes.length > 0 ? [`rejected and not handled: ${causes.join("; ")}`] : []),
  ].join("; ");
  throw new AggregateError(rejections, message);
}

interface Rejections {
  readonly seen: unknown[];
  /** Resolves once a rejection was seen and none followed for a while. */
  readonly settled: Promise<void>;
  stop(): Promise<void>;
}

type Callback<R> = (error: unknown, response: R | undefined) => void;
type Send<Q, R> = (request: Q, callback: Callback<R>) => unknown;
interface Monitor {
  newUrn: (parent: string, type: string, name: string) => string;
  registerResource: Send<Parameters<typeof parseRegisterRequest>[0], { getUrn(): string }>;
  readResource: Send<Parameters<typeof parseReadResourceRequest>[0], { getUrn(): string }>;
  registerResourceOutputs: Send<
    { getUrn(): string; getOutputs(): { toJavaScript(): Record<string, unknown> } | undefined },
    unknown
  >;
}
