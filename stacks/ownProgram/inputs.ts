/** Settings as a program gives them: any value may be an Output or a promise. The rules need plain values. */
import * as pulumi from "@pulumi/pulumi";
import type { SettingsInput } from "../../components/schema.ts";
import { formatPath, isTree } from "../../components/shared/settings/path.ts";
import { type Problem, SettingsError } from "../../components/shared/settings/problem.ts";
import { isKnown } from "../lastUp/engineCalls.ts";

type Inputs<T> = unknown extends T ? T : pulumi.Input<T extends object ? { [K in keyof T]: Inputs<T[K]> } : T>;

/** The keys of a stack file. */
export type KafkaPlatformArgs = { [K in keyof SettingsInput]: Inputs<SettingsInput[K]> };

const SECRET = {
  rule: "setting-is-secret",
  found: "a secret",
  expected: "a plain value, as settings become ConfigMaps and outputs",
  remedy: "put it into a Kubernetes Secret and name that; if it is not confidential, pass pulumi.unsecret(value)",
};
const UNKNOWN = {
  rule: "setting-not-known",
  found: "an output that is not known yet",
  expected: "a value, as the rules check it before anything changes",
  remedy:
    "pass a plain value, or first create the resource that it comes from (pulumi up --skip-preview --target <its URN>)",
};

/** @throws SettingsError that names each value that is secret or not known yet */
export async function plainSettings(args: KafkaPlatformArgs): Promise<SettingsInput> {
  const problems: Problem[] = [];
  async function plain(given: unknown, path: readonly string[]): Promise<unknown> {
    // A plugin gets an unknown value bare.
    const value: unknown = pulumi.isUnknown(given) ? pulumi.output(given) : await given;
    if (pulumi.Output.isInstance(value)) {
      const problem = (await pulumi.isSecret(value)) ? SECRET : (await isKnown(value)) ? undefined : UNKNOWN;
      if (problem === undefined) return plain(await new Promise((resolve) => void value.apply(resolve)), path);
      problems.push({ ...problem, severity: "error", path: formatPath(path) || "settings" });
      return undefined;
    }
    if (Array.isArray(value)) return Promise.all(value.map((item, at) => plain(item, [...path, String(at)])));
    if (!isTree(value)) return value;
    const entries = Object.entries(value).map(async ([key, item]) => [key, await plain(item, [...path, key])]);
    return Object.fromEntries(await Promise.all(entries));
  }
  const settings = await plain(args, []);
  if (problems.length > 0) throw new SettingsError(problems);
  return settings as SettingsInput;
}
