/**
 * What the program asks of the engine beyond the documented API, each in a function of its own: what a new Pulumi release may change
 * stands here alone.
 *
 * | call | for |
 * |---|---|
 * | `readStackOutputs` | outputs of the last `up`; what a StackReference asks, which would itself stay in the state |
 * | `readStackResourceOutputs` | the records that the last `up` left in the state, see read.ts |
 * | `getResource` | the configuration of a provider that a program gives to a platform |
 * | `__protect` of a resource | whether a platform has `protect` from its parent |
 * | `rpcKeepAlive` | a program does not end before a component has registered its children |
 * | `isKnown` of an Output | whether a resource was left out of an `up`, see write.ts |
 */
import * as pulumi from "@pulumi/pulumi";
import resourcePb from "@pulumi/pulumi/proto/resource_pb.js";
import structPb from "google-protobuf/google/protobuf/struct_pb.js";

/** The first engine that a program can ask; the resource Stash, which this one needs, came with 3.208. */
export const LEAST_PULUMI = "3.217.0";
/** The newest engine that this program was tested with: what `.pulumi.version` says. */
export const TESTED_PULUMI = "3.230.0";

/** How the SDK and the engine put it. */
const TOO_OLD = /does not support the `RequirePulumiVersion` RPC|does not satisfy the version range/;
const NO_SUCH_CALL = /unrecognized function name/;

/**
 * Refuses an engine that is too old for the program, in words of its own, before anything is registered.
 * @param isUp whether an `up` of the stack has come to its end: its engine knows what the program needs, as the first release did
 */
export async function requireEngine(isUp: boolean): Promise<void> {
  try {
    await pulumi.requirePulumiVersion(`>=${LEAST_PULUMI}`);
  } catch (error) {
    if (!(error instanceof Error && TOO_OLD.test(error.message))) throw error;
    if (isUp) return;
    throw new pulumi.RunError(
      `The Pulumi CLI is too old: expected ${LEAST_PULUMI} or later. Upgrade it (pulumi.com/docs/install) and run the same again.`,
    );
  }
}

export const READ_OUTPUTS = "pulumi:pulumi:readStackOutputs";
export const READ_RESOURCES = "pulumi:pulumi:readStackResourceOutputs";

/** Outputs of the stack's resources, by URN. */
export type StateResources = Readonly<Record<string, { readonly outputs?: Readonly<Record<string, unknown>> }>>;

/**
 * Outputs of a stack as its state has them.
 * @param stack `organization/project/stack`
 */
export async function stackOutputs(stack: string): Promise<Readonly<Record<string, unknown>>> {
  const answer = pulumi.runtime.invoke(READ_OUTPUTS, { name: stack }) as Promise<{ outputs?: Record<string, unknown> }>;
  return (await orNameRelease(answer, READ_OUTPUTS)).outputs ?? {};
}

interface Answer {
  getReturn(): { toJavaScript(): unknown } | undefined;
}
interface Monitor {
  invoke(request: object, callback: (error: Error | null, answer: Answer | undefined) => void): void;
}

/**
 * @param stack `organization/project/stack`; it must have a state, as the engine does not survive the question otherwise.
 * `pulumi stack init` writes one in every release that this program runs with.
 * @throws Error of the engine, where it cannot read the state
 */
export async function stateResources(stack: string): Promise<StateResources> {
  const found = await ask(READ_RESOURCES, { stackName: stack });
  return (found as { outputs?: StateResources }).outputs ?? {};
}

/** As the engine has it: each value is text, a wrapped secret, or unknown in a preview. */
export type ProviderConfig = Readonly<Record<string, unknown>>;

/** Works for the provider of a program in another language too, of which the SDK knows only the URN. */
export async function providerConfig(provider: pulumi.ProviderResource): Promise<ProviderConfig> {
  const { state = {} } = (await ask("pulumi:pulumi:getResource", { urn: await urnOf(provider) })) as { state?: object };
  const entries = Object.entries(state).filter(([key]) => !key.startsWith("__"));
  return Object.fromEntries(entries.map(([key, value]) => [key, pulumi.runtime.deserializeProperty(value, true)]));
}

/** Resolves once the engine has the resource, and so all that it depends on. */
export const urnOf = ({ urn }: pulumi.Resource): Promise<string> => new Promise((resolve) => void urn.apply(resolve));

/**
 * Asks the engine itself: the SDK's `invoke` would look for each resource that some component has among its outputs, and none is
 * registered yet. It would also drop the marks of secrets.
 */
async function ask(call: string, args: Record<string, string>): Promise<unknown> {
  const request = new resourcePb.ResourceInvokeRequest();
  request.setTok(call);
  request.setArgs(structPb.Struct.fromJavaScript(args));
  request.setAcceptresources(false);
  const monitor = pulumi.runtime.getMonitor() as unknown as Monitor;
  const answer = new Promise<Answer | undefined>((resolve, reject) => {
    monitor.invoke(request, (error, found) => {
      if (error) reject(error);
      else resolve(found);
    });
  });
  return (await orNameRelease(answer, call))?.getReturn()?.toJavaScript() ?? {};
}

/** An engine without the call is newer than this program: the message names the releases that have it. */
const orNameRelease = <T>(answer: Promise<T>, call: string): Promise<T> =>
  answer.catch((error: unknown) => {
    if (!(error instanceof Error && NO_SUCH_CALL.test(error.message))) throw error;
    throw new pulumi.RunError(
      `The Pulumi engine has no ${call}: expected a release that has it, as ${LEAST_PULUMI} to ${TESTED_PULUMI} do. Install one of them, or upgrade kafka-platform.`,
    );
  });

/**
 * Keeps the program from ending before the work has, and fails it where the work fails. An inline program of the Automation API would
 * otherwise tell the engine that it is complete, even after an unhandled rejection, and the engine delete all that was not registered.
 */
export function endProgramAfter(work: Promise<unknown>): void {
  // A plugin has no program, and awaits the work itself.
  if (pulumi.runtime.getStackResource() === undefined) return;
  // It is the `resolve` of a promise that the SDK awaits at the end.
  const done: (after: Promise<unknown>) => void = pulumi.runtime.rpcKeepAlive();
  done(work);
}

export const isProtected = (resource: pulumi.Resource): boolean =>
  (resource as { readonly __protect?: boolean }).__protect === true;

/** Whether the value is there, or only to come: outputs of a resource that the engine has left out never become known. */
export const isKnown = (output: pulumi.Output<unknown>): Promise<boolean> =>
  (output as unknown as { readonly isKnown: Promise<boolean> }).isKnown;
