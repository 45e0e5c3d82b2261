/**
 * The harness of the component and golden tests. It runs code under mocks and provides queries for the registered
 * resources. `runWithMocks` rejects if an `apply` fails, a resource is never registered, or the code calls an unknown
 * provider function.
 */
import "./fastSdk.ts";
import assert from "node:assert/strict";
import * as pulumi from "@pulumi/pulumi";
import { type RecordOptions, recordProgram } from "./record.ts";
import type { RecordedResource } from "./registration.ts";

export type { RecordedResource } from "./registration.ts";
export { UNKNOWN_VALUE } from "./registration.ts";

export interface MockedRun<T> {
  readonly result: T;
  readonly resources: readonly RecordedResource[];
  readonly outputs: Readonly<Record<string, unknown>>;
  /** Returns the only resource of a kind, such as `StatefulSet`. If there are several, pass the Pulumi name. */
  readonly one: (kind: string, name?: string) => RecordedResource;
  readonly all: (kind: string) => readonly RecordedResource[];
  /** Returns a sorted list with `Kind pulumi-name` for each registered resource. */
  readonly inventory: () => string[];
  /** Returns the outputs that a component passed to `registerOutputs`, or undefined if it did so too late or never. */
  readonly outputsOf: (resource: RecordedResource) => Readonly<Record<string, unknown>> | undefined;
}

/** Runs `program` as one Pulumi program and returns the resources that it registered. */
export async function runWithMocks<T>(
  program: () => T | Promise<T>,
  options: RecordOptions = {},
): Promise<MockedRun<T>> {
  const { result, resources, outputs, componentOutputs } = await recordProgram(program, options);
  const all = (kind: string) => resources.filter((resource) => resourceKind(resource) === kind);
  return {
    result,
    resources,
    outputs,
    all,
    one: (kind, name) => {
      const found = all(kind).filter((resource) => name === undefined || resource.name === name);
      const [only] = found;
      assert.ok(
        only && found.length === 1,
        `expected one ${kind} ${name ?? ""}, found ${found.length} among: ${inventory(resources).join(", ")}`,
      );
      return only;
    },
    inventory: () => inventory(resources),
    outputsOf: (resource) => componentOutputs.get(resource.urn),
  };
}

/** Returns the last segment of a type token, for example `StatefulSet` for `kubernetes:apps/v1:StatefulSet`. */
export function resourceKind(resource: Pick<RecordedResource, "type">): string {
  return resource.type.split(":").at(-1) ?? resource.type;
}

function inventory(resources: readonly RecordedResource[]): string[] {
  return resources.map((resource) => `${resourceKind(resource)} ${resource.name}`).sort();
}

/** Returns the input at a dotted path. Put a key that contains dots in brackets: `data[server.properties]`. */
export function inputAt(resource: RecordedResource, path: string): unknown {
  const keys = path.match(/[^.[\]]+|\[[^\]]+\]/g) ?? [];
  return keys.reduce<unknown>((value, key) => {
    if (typeof value !== "object" || value === null) return undefined;
    const field = key.startsWith("[") ? key.slice(1, -1) : key;
    return (value as Record<string, unknown>)[field];
  }, resource.inputs);
}

/** Asserts that the input at `path`, or one of its parents, is secret. */
export function expectSecret(resource: RecordedResource, path: string): void {
  const covered = resource.secrets.some((secret) => path === secret || path.startsWith(`${secret}.`));
  assert.ok(covered, `${resource.urn}: ${path} is not secret; secret are: ${resource.secrets.join(", ") || "none"}`);
}

/** Asserts that no input of the resource is secret. */
export function expectPlain(resource: RecordedResource): void {
  assert.deepEqual(resource.secrets, [], `${resource.urn} holds secret inputs`);
}

/**
 * Returns the value of an output. If the output stays unknown in a preview or never resolves, this fails with the
 * output's name instead of hanging until mocha's timeout.
 */
export async function resolveOutput<T>(output: pulumi.Output<T>, name: string, milliseconds = 1000): Promise<T> {
  let timer: NodeJS.Timeout | undefined;
  const late = new Promise<never>((_, reject) => {
    timer = setTimeout(() => {
      reject(new Error(`output ${name} has no value after ${milliseconds} ms`));
    }, milliseconds);
  });
  const value = new Promise<T>((resolve, reject) => {
    // `apply` alone would not report a rejected output.
    (output as unknown as { promise(): Promise<T> }).promise().catch(reject);
    output.apply((resolved) => {
      resolve(resolved);
    });
  });
  try {
    return await Promise.race([value, late]);
  } finally {
    clearTimeout(timer);
  }
}

/** Returns whether an output is known. In a preview, values that only a provider can generate are unknown. */
export async function hasKnownValue(output: pulumi.Output<unknown>): Promise<boolean> {
  return (output as unknown as { isKnown: Promise<boolean> }).isKnown;
}

/** Asserts that an output is secret. */
export async function expectSecretOutput(output: pulumi.Output<unknown>, name: string): Promise<void> {
  assert.equal(await pulumi.isSecret(output), true, `output ${name} is not secret`);
}
