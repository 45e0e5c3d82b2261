/**
 * Wraps the undocumented calls that the program makes to the Pulumi engine and SDK. Check them when you upgrade Pulumi.
 *
 * | call | purpose |
 * |---|---|
 * | `readStackOutputs` | reads the previous outputs like a StackReference, but leaves nothing in the state |
 * | `readStackResourceOutputs` | reads the records of the previous deployment (stacks/state/read.ts) |
 * | `getResource` | reads the configuration of a given provider, and shows whether a failure kept a resource from being applied |
 * | `__inputs` of a Kubernetes object | shows what was applied, after the transforms of the calling program (stacks/objectList.ts) |
 * | `__protect` of a resource | shows whether a platform inherits `protect` from its parent |
 * | `rpcKeepAlive` | keeps a program running until a component has registered its children |
 * | `isKnown` of an Output | shows whether a deployment skipped a resource (stacks/state/write.ts) |
 *
 * The code that starts the program also relies on the SDK's internals:
 *
 * | file | use |
 * |---|---|
 * | deploy/engine/pulumiRunner.mjs | stops the SDK from sending debug messages |
 * | deploy/requiredEntry.mjs | makes the runner call the default export, and reads `__childResources` if it has not |
 * | deploy/engine/programServer.ts, programRun.ts | serve the program with the SDK's gRPC service and `LanguageServer` |
 * | deploy/engine/programProcess.ts, esc.ts | call `PulumiCommand.run` with arguments that the Automation API lacks |
 * | provider/organization.ts | calls `_setOrganization` if the engine passes no organization to the plugin |
 */
import * as pulumi from "@pulumi/pulumi";
import resourcePb from "@pulumi/pulumi/proto/resource_pb.js";
import structPb from "google-protobuf/google/protobuf/struct_pb.js";

/**
 * The oldest supported Pulumi release. The Stash resource, which this program needs, exists since 3.208, but 3.217 is
 * the first release that lets a program check the CLI's version.
 */
export const MIN_PULUMI_VERSION = "3.217.0";
/** The newest tested release of the CLI and the SDK. test/endurance/newestPulumi.test.ts runs the engine tests with it. */
export const TESTED_PULUMI_VERSION = "3.280.0";

/** Matches the messages with which the SDK and the engine report an old version. */
const TOO_OLD = /does not support the `RequirePulumiVersion` RPC|does not satisfy the version range/;
const NO_SUCH_CALL = /unrecognized function name/;
const NO_SUCH_RESOURCE = /unknown resource/;

/**
 * Fails with a clear message if the Pulumi CLI is too old. It runs before any resource is registered.
 * @param isDeployed whether the stack has a finished deployment. If so, an older CLI is accepted, because that
 * deployment already needed the same Pulumi features as this one.
 */
export async function assertSupportedPulumi(isDeployed: boolean): Promise<void> {
  try {
    await pulumi.requirePulumiVersion(`>=${MIN_PULUMI_VERSION}`);
  } catch (error) {
    if (!(error instanceof Error && TOO_OLD.test(error.message))) throw error;
    if (isDeployed) return;
    throw new pulumi.RunError(
      `The Pulumi CLI is too old: expected ${MIN_PULUMI_VERSION} or later. Upgrade it (pulumi.com/docs/install), and run the same command again.`,
    );
  }
}

export const READ_STACK_OUTPUTS_TOKEN = "pulumi:pulumi:readStackOutputs";
export const READ_STACK_RESOURCES_TOKEN = "pulumi:pulumi:readStackResourceOutputs";
const GET_RESOURCE_TOKEN = "pulumi:pulumi:getResource";

/** The outputs of the stack's resources, by URN. */
export type StateResources = Readonly<Record<string, { readonly outputs?: Readonly<Record<string, unknown>> }>>;

/**
 * Reads the outputs of a stack from its state.
 * @param stack `organization/project/stack`
 */
export async function fetchStackOutputs(stack: string): Promise<Readonly<Record<string, unknown>>> {
  const response = pulumi.runtime.invoke(READ_STACK_OUTPUTS_TOKEN, { name: stack }) as Promise<{
    outputs?: Record<string, unknown>;
  }>;
  return (await explainMissingCall(response, READ_STACK_OUTPUTS_TOKEN)).outputs ?? {};
}

interface InvokeResponse {
  getReturn(): { toJavaScript(): unknown } | undefined;
}
interface Monitor {
  invoke(request: object, callback: (error: Error | null, response: InvokeResponse | undefined) => void): void;
}

/**
 * Reads the outputs of all resources of a stack from its state.
 * @param stack `organization/project/stack`. The stack must have a state, or the engine crashes. `pulumi stack init`
 * writes a state in every supported release.
 * @throws the engine's error if it cannot read the state
 */
export async function fetchStateResources(stack: string): Promise<StateResources> {
  const result = await invokeEngine(READ_STACK_RESOURCES_TOKEN, { stackName: stack });
  return (result as { outputs?: StateResources }).outputs ?? {};
}

/**
 * A provider's configuration as the engine stores it. Each value is a string, a wrapped secret or, in a preview,
 * unknown.
 */
export type ProviderConfig = Readonly<Record<string, unknown>>;

/**
 * Reads a provider's configuration from the engine. This also works for a provider from a program in another language,
 * for which the SDK knows only the URN.
 */
export async function readProviderConfig(provider: pulumi.ProviderResource): Promise<ProviderConfig> {
  const { state = {} } = await getResource(provider);
  const entries = Object.entries(state).filter(([key]) => !key.startsWith("__"));
  return Object.fromEntries(entries.map(([key, value]) => [key, pulumi.runtime.deserializeProperty(value, true)]));
}

/**
 * Whether the engine skipped a resource because one of its dependencies failed (`--continue-on-error`). The resource's
 * outputs do not show this: Pulumi 3.280 reports success to this SDK, and returns the outputs of a dry run.
 */
export const isSkippedAfterFailure = async (resource: pulumi.Resource): Promise<boolean> =>
  (await findResource(resource)) === undefined;

/** Returns a value that makes an Output unknown. It must be used only in a preview. */
export const unknownValue = (): unknown => pulumi.runtime.deserializeProperty(pulumi.runtime.unknownValue, true);

/**
 * Reads the manifest that the Kubernetes provider has applied, and the `spec` that the API server has returned. Secret values
 * are not marked.
 * @returns undefined if the engine has skipped the object, or if a preview cannot know the manifest
 * @throws RunError if the provider does not store the manifest
 */
export async function readAppliedObject(
  object: pulumi.Resource,
): Promise<{ manifest: unknown; live: unknown } | undefined> {
  const { id, state = {} } = (await findResource(object)) ?? {};
  if (state["__inputs"] === undefined) {
    if (pulumi.runtime.isDryRun() || !id) return undefined;
    throw new pulumi.RunError(
      `repair.enabled: found no __inputs in the state of ${id}, expected the manifest that Pulumi's Kubernetes provider has applied; install a tested release of @pulumi/kubernetes (docs/supported-versions.md), or set repair.enabled=false`,
    );
  }
  const parse = (value: unknown): unknown =>
    pulumi.runtime.unwrapRpcSecret(pulumi.runtime.deserializeProperty(value, true));
  const manifest = parse(state["__inputs"]);
  return pulumi.containsUnknowns(manifest) ? undefined : { manifest, live: { spec: parse(state["spec"] ?? null) } };
}

interface RegisteredResource {
  readonly id?: string;
  readonly state?: Readonly<Record<string, unknown>>;
}

const getResource = async (resource: pulumi.Resource): Promise<RegisteredResource> =>
  (await invokeEngine(GET_RESOURCE_TOKEN, { urn: await awaitUrn(resource) })) as RegisteredResource;

const findResource = (resource: pulumi.Resource): Promise<RegisteredResource | undefined> =>
  getResource(resource).catch((error: unknown) => {
    if (error instanceof Error && NO_SUCH_RESOURCE.test(error.message)) return undefined;
    throw error;
  });

/** Resolves with the URN once the engine has registered the resource, and therefore all of its dependencies. */
export const awaitUrn = ({ urn }: pulumi.Resource): Promise<string> =>
  new Promise((resolve) => void urn.apply(resolve));

/**
 * Calls a function of the Pulumi engine without the SDK's `invoke`, which has two problems here. It would try to look
 * up every resource that a component's outputs refer to, although none is registered yet. It would also drop the
 * markers that identify secret values.
 */
async function invokeEngine(call: string, args: Record<string, string>): Promise<unknown> {
  const request = new resourcePb.ResourceInvokeRequest();
  request.setTok(call);
  request.setArgs(structPb.Struct.fromJavaScript(args));
  request.setAcceptresources(false);
  const monitor = pulumi.runtime.getMonitor() as unknown as Monitor;
  const response = new Promise<InvokeResponse | undefined>((resolve, reject) => {
    monitor.invoke(request, (error, result) => {
      if (error) reject(error);
      else resolve(result);
    });
  });
  return (await explainMissingCall(response, call))?.getReturn()?.toJavaScript() ?? {};
}

/**
 * Replaces the engine's "unrecognized function name" error with a message that lists the Pulumi releases to use. The
 * error means that a newer Pulumi release has removed the call.
 */
const explainMissingCall = <T>(response: Promise<T>, call: string): Promise<T> =>
  response.catch((error: unknown) => {
    if (!(error instanceof Error && NO_SUCH_CALL.test(error.message))) throw error;
    throw new pulumi.RunError(
      `The Pulumi engine has no ${call}: expected a release that has it, such as ${MIN_PULUMI_VERSION} to ${TESTED_PULUMI_VERSION}. Install one of these releases, or upgrade kafka-platform.`,
    );
  });

/**
 * Keeps the program running until `work` settles, and fails the program if `work` fails. Otherwise an inline Automation
 * API program would report that it is complete, even after an unhandled rejection, and the engine would delete every
 * resource that was not registered yet.
 */
export function keepProgramAliveUntil(work: Promise<unknown>): void {
  // There is no stack resource if this code runs as a Pulumi plugin. The plugin awaits the work itself.
  if (pulumi.runtime.getStackResource() === undefined) return;
  // `rpcKeepAlive` returns the `resolve` function of a promise that the SDK awaits before it exits.
  const done: (after: Promise<unknown>) => void = pulumi.runtime.rpcKeepAlive();
  done(work);
}

/** @throws RunError if the SDK no longer has the field, because a check that depends on it would otherwise be skipped */
function readPrivateField(object: object, field: string): unknown {
  if (field in object) return (object as Readonly<Record<string, unknown>>)[field];
  throw new pulumi.RunError(
    `The installed @pulumi/pulumi lacks the field ${field}: expected a release that has it, such as ${TESTED_PULUMI_VERSION}. Install that release, or upgrade kafka-platform.`,
  );
}

export const isProtectedResource = (resource: pulumi.Resource): boolean =>
  readPrivateField(resource, "__protect") === true;

/** Whether an Output has a value. The outputs of a resource that the engine skipped never become known. */
export const isOutputKnown = (output: pulumi.Output<unknown>): Promise<boolean> =>
  readPrivateField(output, "isKnown") as Promise<boolean>;
