/** Formats a recording as readable text for the golden files, with each resource's type, dependencies and inputs. */
import { createHash } from "node:crypto";
import { stringify } from "yaml";
import { sortManifestKeys } from "../../../cli/render/manifests.ts";
import type { Recording } from "./record.ts";
import { redactSecretPaths } from "./recordedManifests.ts";
import { type RecordedOptions, type RecordedResource, UNKNOWN_VALUE } from "./registration.ts";

/** Longer strings are replaced by their digest, because a changed script is reviewed in its source file. */
const LONGEST = 4000;
/** Properties files are always shown in full, because they show the effect of the stack's settings. */
const SHOWN = /\.properties$/;

/** Matches the aliases that the Kubernetes SDK adds automatically for earlier API versions of the same kind. */
const OF_THE_SDK = /^\{"name":"","type":"kubernetes:/;

/**
 * Matches the digests that any new setting would change. They occur in the record of an update, and in the names of the
 * backup and verification Jobs.
 */
const OF_ALL_SETTINGS = /(settings: |-(?:backup|verify)-)"?[\da-f]{8}"?$/gm;

/** Formats the resources of a recording, sorted by their qualified names, and then its outputs. */
export function goldenText(title: string, recording: Recording<unknown>): string {
  const { resources } = recording;
  const byUrn = new Map(resources.map((resource) => [resource.urn, resource]));
  const entries = resources
    .map((resource) => [qualified(resource, byUrn), entry(resource, resources)] as const)
    .sort(([a], [b]) => (a < b ? -1 : 1));
  const document = {
    resources: Object.fromEntries(entries),
    outputs: sortManifestKeys(exported({ ...recording.outputs, appliedShape: "[the settings]" })),
  };
  const text = stringify(document, { version: "1.1", lineWidth: 0, aliasDuplicateObjects: false });
  return `# What ${title} registers. \`npm run golden:update\` rewrites this file.\n${text.replaceAll(OF_ALL_SETTINGS, "$1[digest]")}`;
}

const exported = (outputs: Readonly<Record<string, unknown>>) =>
  Object.fromEntries(Object.entries(outputs).filter(([name]) => name !== "isComplete"));

/** Returns a name that includes all parent types, as a URN does, such as `KafkaBrokers$StatefulSet::brokers-nodes`. */
function qualified(resource: RecordedResource, byUrn: ReadonlyMap<string, RecordedResource>): string {
  const types: string[] = [];
  for (let at: RecordedResource | undefined = resource; at; at = byUrn.get(at.options.parent)) types.unshift(at.type);
  return `${types.join("$")}::${resource.name}`;
}

function entry(resource: RecordedResource, resources: readonly RecordedResource[]): Record<string, unknown> {
  const inputs = shorten(redactSecretPaths(resource.inputs, "", resource.secrets));
  return {
    ...(resource.read ? { read: true } : {}),
    ...options(resource.options, resources),
    ...(Object.keys(resource.inputs).length > 0 ? { inputs: sortManifestKeys(inputs) } : {}),
  };
}

/**
 * Returns the options that differ from Pulumi's defaults. Dependencies are listed by name, and a dependency on all
 * children of a component is listed as that component.
 */
function options(of: RecordedOptions, resources: readonly RecordedResource[]): Record<string, unknown> {
  const name = (urn: string) => urn.split("::").slice(3).join("::");
  const timeouts = Object.entries(of.customTimeouts).filter(([, time]) => time !== "");
  const all: Record<string, unknown> = {
    parent: of.parent.includes("pulumi:pulumi:Stack::") ? undefined : name(of.parent),
    provider: of.provider === "" ? undefined : of.provider.split("::").at(-2),
    dependsOn: components(of.dependsOn, of.parent, resources).map(name).sort(),
    protect: of.protect || undefined,
    retainOnDelete: of.retainOnDelete || undefined,
    deleteBeforeReplace: of.deleteBeforeReplace || undefined,
    ignoreChanges: of.ignoreChanges,
    replaceOnChanges: of.replaceOnChanges,
    additionalSecretOutputs: of.additionalSecretOutputs,
    aliases: of.aliases.filter((alias) => !OF_THE_SDK.test(alias)),
    customTimeouts: timeouts.length > 0 ? Object.fromEntries(timeouts) : undefined,
  };
  return Object.fromEntries(
    Object.entries(all).filter(([, value]) => value !== undefined && !(Array.isArray(value) && value.length === 0)),
  );
}

/** Replaces the URNs of a component's resources by the component's URN, if the list contains all of them. */
function components(urns: readonly string[], self: string, resources: readonly RecordedResource[]): string[] {
  const meant = new Set(urns);
  const covered = new Set<string>();
  const whole = resources
    .filter(({ custom, urn }) => !custom && urn !== self)
    .filter(({ urn }) => {
      const children = descendants(urn, resources);
      const complete = children.length > 0 && children.every((child) => meant.has(child));
      if (complete) for (const child of children) covered.add(child);
      return complete;
    })
    .map(({ urn }) => urn);
  return [...urns.filter((urn) => !covered.has(urn)), ...whole];
}

function descendants(urn: string, resources: readonly RecordedResource[]): string[] {
  return resources
    .filter(({ options: { parent } }) => parent === urn)
    .flatMap((child) => (child.custom ? [child.urn] : descendants(child.urn, resources)));
}

function shorten(value: unknown, key = ""): unknown {
  if (value === UNKNOWN_VALUE) return "[unknown]";
  if (typeof value === "string" && value.length > LONGEST && !SHOWN.test(key)) {
    return `[${value.length} characters, sha256 ${createHash("sha256").update(value).digest("hex").slice(0, 16)}]`;
  }
  if (Array.isArray(value)) return value.map((item) => shorten(item));
  if (typeof value !== "object" || value === null) return value;
  // The record of the applied settings is omitted, because each setting is reviewed in the resource that uses it.
  if ("kafka.replicas" in value) return "[the settings]";
  return Object.fromEntries(Object.entries(value).map(([name, item]) => [name, shorten(item, name)]));
}

/** Returns the differing lines with some context. The common start and end of the two texts are left out. */
export function lineDiff(expected: string, actual: string, context = 3): string {
  const [before, after] = [expected.split("\n"), actual.split("\n")];
  let start = 0;
  while (start < before.length && start < after.length && before[start] === after[start]) start++;
  let end = 0;
  while (
    end < Math.min(before.length, after.length) - start &&
    before[before.length - 1 - end] === after[after.length - 1 - end]
  )
    end++;
  const mark = (sign: string, lines: readonly string[]) => lines.map((line) => `${sign} ${line}`);
  return [
    `@@ line ${start + 1}`,
    ...mark(" ", before.slice(Math.max(0, start - context), start)),
    ...mark("-", before.slice(start, before.length - end)),
    ...mark("+", after.slice(start, after.length - end)),
    ...mark(" ", before.slice(before.length - end, before.length - end + context)),
  ].join("\n");
}
