/** Lets a user's unit test run the platform under `pulumi.runtime.setMocks`, with mocks that only return their inputs. */
import * as pulumi from "@pulumi/pulumi";

const imitatedEngines = new WeakSet<object>();

/** The class is compared by name, because the user's program may have its own copy of the SDK. */
export const hasMocks = (): boolean =>
  pulumi.runtime.hasMonitor() && (pulumi.runtime.getMonitor() as object).constructor.name === "MockMonitor";

/** Returns the mocks' resource monitor, which each call of `setMocks` replaces, or undefined in a deployment. */
export function unitTestMonitor(): object | undefined {
  const monitor: object | undefined = hasMocks() ? pulumi.runtime.getMonitor() : undefined;
  return monitor && !imitatedEngines.has(monitor) ? monitor : undefined;
}

export const isUnitTest = (): boolean => unitTestMonitor() !== undefined;

/** Makes the platform behave as in a deployment under the current mocks. This project's tests imitate a whole engine. */
export function treatMocksAsEngine(): void {
  const monitor = unitTestMonitor();
  if (monitor) imitatedEngines.add(monitor);
}

/** In a unit test, replaces an output that the mocks have not provided. In a deployment it returns `output`. */
export function withUnitTestDefault(output: pulumi.Output<string>, placeholder: string): pulumi.Output<string> {
  if (!isUnitTest()) return output;
  // In a preview, a missing output is unknown instead of undefined, and `apply` would never run.
  const { isKnown } = output as unknown as { readonly isKnown: Promise<boolean> };
  return pulumi
    .output(isKnown)
    .apply((known) => (known ? output.apply((value?: string) => value ?? placeholder) : pulumi.output(placeholder)));
}
