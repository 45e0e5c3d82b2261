/** The platforms of one program. What two of them would both create is not in the cluster yet, so they are compared here. */
import { setTimeout as sleep } from "node:timers/promises";
import * as pulumi from "@pulumi/pulumi";
import type { Settings } from "../../components/settings.ts";
import { type Finding, SettingsError } from "../../components/shared/settings/problem.ts";
import { certManager } from "../access.ts";
import type { ProviderConfig } from "../lastUp/engineCalls.ts";
import { pathOf, sharedObjects, textOf } from "../lastUp/othersObjects.ts";
import { isSameCluster } from "./cluster.ts";

export interface Neighbour {
  /** Undefined for the platform without a name. */
  readonly name: string | undefined;
  readonly settings: Settings;
  readonly cluster: ProviderConfig;
}

interface Program {
  readonly names: Set<string | undefined>;
  readonly platforms: Neighbour[];
  readonly checks: Promise<unknown>[];
}

/** By the stack's resource, as the Automation API runs many programs in one process. A plugin has none, and serves one run. */
const programs = new WeakMap<object, Program>();

function thisProgram(): Program {
  const key = pulumi.runtime.getStackResource() ?? programs;
  const program = programs.get(key) ?? { names: new Set(), platforms: [], checks: [] };
  programs.set(key, program);
  return program;
}

export const called = (name: string | undefined): string =>
  name === undefined ? "the platform without a name" : `platform "${name}"`;

/** @throws RunError where the program has a platform of that name already, or a URN could not be read back */
export function takeName(name: string | undefined): void {
  if (name?.includes("::"))
    throw new pulumi.RunError(
      `[platform-name] name: found "${name}", expected a name without "::", which separates the parts of a URN — choose another`,
    );
  const { names } = thisProgram();
  if (names.has(name))
    throw new pulumi.RunError(
      `[platform-twice] name: found ${called(name)} twice in this program, expected each once — give the new one another name`,
    );
  names.add(name);
}

/** How long an `up` waits for a platform to begin its checks: it may be waiting for the one that waits, as by `dependsOn`. */
const PATIENCE_MS = 10_000;

/** Waits for the checks of the other platforms, too: a refusal of one ends the program, and would interrupt the others. */
export async function checkedTogether<T>(check: Promise<T>): Promise<T> {
  const { checks, names } = thisProgram();
  checks.push(check);
  const result = await check;
  const until = Date.now() + (pulumi.runtime.isDryRun() ? 0 : PATIENCE_MS);
  while (checks.length < names.size && Date.now() < until) await sleep(50);
  await Promise.all(checks);
  return result;
}

/** @throws SettingsError where another platform of the program creates the same in the same cluster */
export async function checkNeighbours(own: Neighbour): Promise<void> {
  const { platforms } = thisProgram();
  const others = [...platforms];
  platforms.push(own);
  for (const other of others) {
    const findings = conflicts(own.settings, other);
    if (findings.length > 0 && (await isSameCluster(own.cluster, other.cluster)))
      throw new SettingsError(
        findings.map((finding) => ({ rule: "platforms-collide", severity: "error", ...finding })),
      );
  }
}

function conflicts(own: Settings, { name, settings: other }: Neighbour): Finding[] {
  const finding = (path: string, what: string, remedy: string): Finding => ({
    path,
    found: `${what}, which ${called(name)} has in the same cluster`,
    expected: "only one of them to have it",
    remedy,
  });
  if (own.namespace.name === other.namespace.name)
    return [finding("namespace.name", `namespace ${own.namespace.name}`, "choose another namespace.name")];
  const taken = new Set(sharedObjects(other).map(textOf));
  const findings = sharedObjects(own)
    .filter((one) => taken.has(textOf(one)))
    .map((one) => {
      const path = pathOf(one, own);
      const remedy = one.kind === "Namespace" ? `set ${path}=false for one of them` : `choose another ${path}`;
      return finding(path, `${one.kind} ${one.name}`, remedy);
    });
  if ([own, other].every((settings) => certManager(settings).length > 0)) {
    const remedy = "set certificates.certManager=present for one of them, and let it depend on the other (dependsOn)";
    findings.push(finding("certificates.certManager", "a release of cert-manager", remedy));
  }
  return [...new Map(findings.map((one) => [one.path, one])).values()];
}
