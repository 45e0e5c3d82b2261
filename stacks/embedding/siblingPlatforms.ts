/**
 * Detects conflicts between the platforms of one Pulumi program, such as two platforms that would create the same
 * object. Querying the cluster cannot find such a conflict, because the object does not exist yet.
 */

import { setTimeout as sleep } from "node:timers/promises";
import * as pulumi from "@pulumi/pulumi";
import { certManager } from "../../components/certificates/index.ts";
import type { Settings } from "../../components/settings.ts";
import { type RuleFinding, SettingsError } from "../../components/shared/settings/problem.ts";
import { unitTestMonitor } from "../../components/shared/testing/pulumiMocks.ts";
import { refusePlatform } from "../plan/refusal.ts";
import type { ProviderConfig } from "../state/engineCalls.ts";
import { objectRefKey, objectsOutsideOwnNamespace, settingPathForObject } from "../state/foreignObjects.ts";
import { isSameCluster } from "./lookups.ts";

export interface SiblingPlatform {
  /** The platform's name, or undefined for the unnamed platform. */
  readonly name: string | undefined;
  readonly settings: Settings;
  readonly cluster: ProviderConfig;
}

interface ProgramRegistry {
  readonly names: Set<string | undefined>;
  readonly platforms: SiblingPlatform[];
  readonly checks: Promise<unknown>[];
}

/**
 * The platforms of each running program, keyed by the program's stack resource, because the Automation API can run many
 * programs in one process. A Pulumi plugin has no stack resource and serves only one run, so it uses a fixed key. In
 * a unit test, each call of `setMocks` starts a new program.
 */
const programs = new WeakMap<object, ProgramRegistry>();

function currentProgram(): ProgramRegistry {
  const key = unitTestMonitor() ?? pulumi.runtime.getStackResource() ?? programs;
  const program = programs.get(key) ?? { names: new Set(), platforms: [], checks: [] };
  programs.set(key, program);
  return program;
}

export const describePlatform = (name: string | undefined): string =>
  name === undefined ? "the platform without a name" : `platform "${name}"`;

/**
 * @throws RunError if the program already has a platform with this name, or if the name would make its URNs impossible
 * to parse
 */
export function reservePlatformName(name: string | undefined): void {
  if (name?.includes("::"))
    throw nameError("platform-name", {
      message: 'A platform\'s name must not contain "::", which separates the parts of a URN.',
      found: `"${name}"`,
      expected: 'a name without "::"',
      remedy: "choose another name",
    });
  const { names } = currentProgram();
  if (names.has(name))
    throw nameError("platform-twice", {
      message: "Each platform in a program must have its own name.",
      found: `${describePlatform(name)} twice in this program`,
      expected: "each name once",
      remedy: "give the new platform another name",
    });
  names.add(name);
}

const nameError = (rule: string, finding: Omit<RuleFinding, "path">): pulumi.RunError =>
  refusePlatform(new SettingsError([{ rule, severity: "error", path: "name", ...finding }]));

/**
 * How long a deployment waits for another platform to start its checks. The wait is limited because that platform may
 * be waiting for this one, for example through `dependsOn`.
 */
const CHECK_START_TIMEOUT_MS = 10_000;

/**
 * Waits for one platform's checks, and then for the checks of all other platforms in the program. A failed check ends
 * the whole program, so a platform that had already started to deploy would be interrupted halfway.
 */
export async function awaitAllPlatformChecks<T>(check: Promise<T>): Promise<T> {
  const { checks, names } = currentProgram();
  checks.push(check);
  const result = await check;
  const deadline = Date.now() + (pulumi.runtime.isDryRun() ? 0 : CHECK_START_TIMEOUT_MS);
  while (checks.length < names.size && Date.now() < deadline) await sleep(50);
  await Promise.all(checks);
  return result;
}

/** @throws SettingsError if another platform of this program creates the same object in the same cluster */
export async function assertNoPlatformCollision(platform: SiblingPlatform): Promise<void> {
  const { platforms } = currentProgram();
  const others = [...platforms];
  platforms.push(platform);
  for (const other of others) {
    const findings = findCollisions(platform.settings, other);
    if (findings.length > 0 && (await isSameCluster(platform.cluster, other.cluster)))
      throw new SettingsError(
        findings.map((finding) => ({ rule: "platforms-collide", severity: "error", ...finding })),
      );
  }
}

function findCollisions(ownSettings: Settings, { name, settings: other }: SiblingPlatform): RuleFinding[] {
  const finding = (path: string, description: string, remedy: string): RuleFinding => ({
    message: "Two platforms in this program would create the same object in the same cluster.",
    path,
    found: `${description}, which ${describePlatform(name)} has in the same cluster`,
    expected: "only one platform that creates it",
    remedy,
  });
  if (ownSettings.namespace.name === other.namespace.name)
    return [finding("namespace.name", `namespace ${ownSettings.namespace.name}`, "choose another namespace.name")];
  const taken = new Set(objectsOutsideOwnNamespace(other).map(objectRefKey));
  const findings = objectsOutsideOwnNamespace(ownSettings)
    .filter((object) => taken.has(objectRefKey(object)))
    .map((object) => {
      const path = settingPathForObject(object, ownSettings);
      const remedy = object.kind === "Namespace" ? `set ${path}=false for one of them` : `choose another ${path}`;
      return finding(path, `${object.kind} ${object.name}`, remedy);
    });
  if ([ownSettings, other].every(certManager.isEnabled)) {
    const remedy = "set certificates.certManager=present for one of them, and let it depend on the other (dependsOn)";
    findings.push(finding("certificates.certManager", "a release of cert-manager", remedy));
  }
  return [...new Map(findings.map((collision) => [collision.path, collision])).values()];
}
