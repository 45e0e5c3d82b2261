/**
 * What a preview stands for, in one word that can be kept, sent and compared: who approves a plan approves that, and an `up` with it
 * applies this plan or nothing. Each part has its own digest, so that a refusal can say which one is another now.
 */
import { createHash } from "node:crypto";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import type { EngineEvent } from "@pulumi/pulumi/automation/index.js";
import { type AppliedValues, changeLine } from "../../stacks/lastUp/appliedSettings.ts";
import { isFinishedStash, readFinished } from "../../stacks/lastUp/read.ts";
import { whyItMatters } from "./dataLoss.ts";

/** What can differ, in the order of what explains the next: other settings make other steps. */
const PARTS = {
  target: "the cluster or the state backend is another one",
  versions: "kafka-platform, Pulumi or a provider has another version",
  settings: "the settings differ",
  state: "the stack was changed after the preview",
  steps: "the planned steps differ",
} as const;
export type FingerprintPart = keyof typeof PARTS;
const NAMES = Object.keys(PARTS) as FingerprintPart[];

/** Said first, so that a later form is another one and no shorter one. */
const FORM = "1";
/** 96 bits each: nobody finds another plan to the same digest. */
const CHARACTERS = 16;

const digest = (value: unknown): string =>
  createHash("sha256")
    .update(JSON.stringify(value ?? null, (_, item: unknown) => sorted(item)))
    .digest("base64url")
    .slice(0, CHARACTERS);

const sorted = (item: unknown): unknown =>
  typeof item === "object" && item !== null && !Array.isArray(item)
    ? Object.fromEntries(Object.entries(item).sort(([a], [b]) => (a < b ? -1 : 1)))
    : item;

export const fingerprintOf = (parts: Readonly<Record<FingerprintPart, unknown>>): string =>
  [FORM, ...NAMES.map((name) => digest(parts[name]))].join(".");

/** The parts that differ; all of them where one is no fingerprint of this form. */
export function differingParts(approved: string, now: string): FingerprintPart[] {
  const [before, after] = [approved.split("."), now.split(".")];
  if (before[0] !== FORM || before.length !== after.length) return NAMES;
  return NAMES.filter((_, index) => before[index + 1] !== after[index + 1]);
}

export const partsText = (parts: readonly FingerprintPart[]): string => parts.map((part) => PARTS[part]).join("; ");

interface State {
  readonly id?: string;
  readonly inputs?: { readonly input?: unknown };
}

export interface PlannedResources {
  readonly onEvent: (event: EngineEvent) => void;
  readonly parts: () => Pick<Readonly<Record<FingerprintPart, unknown>>, "settings" | "state" | "steps">;
  /** Settings that are others than those applied last, a line each; none of a new stack. */
  readonly settingsPlan: () => string[];
}

/** Reads off the engine's events what each resource is and would be. Secrets are masked in them. */
export function plannedResources(): PlannedResources {
  const had = new Map<string, unknown>();
  const gets = new Map<string, unknown>();
  let [before, after]: (AppliedValues | undefined)[] = [];
  return {
    onEvent: ({ resourcePreEvent }) => {
      if (resourcePreEvent === undefined) return;
      const { op, urn, type, ...metadata } = resourcePreEvent.metadata;
      const [old, next] = [metadata.old, metadata.new] as (State | undefined)[];
      // What the provider has found out says when it was asked, which is no matter of an approval.
      if (old) had.set(urn, [old.id, digest(old.inputs)]);
      // Whether it is updated or replaced matters where data is lost. A Job that has not ended is replaced, and updated a minute later.
      const loses = whyItMatters(type) !== undefined && /delete|replace/.test(op);
      if (op !== "delete-replaced") gets.set(urn, [digest(next?.inputs), loses]);
      if (!isFinishedStash(urn)) return;
      before = readFinished(old?.inputs?.input)?.settings;
      after = readFinished(next?.inputs?.input)?.settings;
    },
    parts: () => ({ settings: after, state: entries(had), steps: entries(gets) }),
    settingsPlan: () => (before && after ? changes(before, after) : []),
  };
}

/** The engine works on several at a time, in any order. */
const entries = (map: ReadonlyMap<string, unknown>): unknown => Object.fromEntries(map);

const changes = (before: AppliedValues, after: AppliedValues): string[] =>
  [...new Set([...Object.keys(before), ...Object.keys(after)])]
    .filter((path) => before[path] !== after[path])
    .sort()
    .map((path) => changeLine(path, before, after));

/** Of what makes the plan; the providers are those that the package asks for. */
export function ownVersions(): Readonly<Record<string, string>> {
  const file = readFileSync(join(import.meta.dirname, "..", "..", "package.json"), "utf8");
  const { version, dependencies } = JSON.parse(file) as { version: string; dependencies: Record<string, string> };
  const ofPulumi = Object.entries(dependencies).filter(([name]) => name.startsWith("@pulumi/"));
  return { "kafka-platform": version, ...Object.fromEntries(ofPulumi) };
}
