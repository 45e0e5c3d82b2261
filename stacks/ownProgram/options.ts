/** What the resource options of a program mean for a platform. */
import * as pulumi from "@pulumi/pulumi";
import type { Settings } from "../../components/settings.ts";
import { IN_STACK } from "../../components/shared/scope.ts";
import { type Finding, SettingsError } from "../../components/shared/settings/problem.ts";
import { isProtected, providerConfig, urnOf } from "../lastUp/engineCalls.ts";
import { type Place, placeOf, prefixOf } from "../lastUp/read.ts";
import type { Given } from "../provider.ts";

export interface PlatformOptions extends pulumi.ComponentResourceOptions {
  /** Tells the platforms of one program apart. With any option but `provider` and `providers` the default is `kafka`. */
  readonly name?: string;
}

export interface Placed extends Given {
  readonly place: Place;
  readonly dependsOn: pulumi.Resource[];
  /** Whether the program has asked for `protect`. */
  readonly protect: boolean;
  readonly awsRegion?: unknown;
}

/** Undefined where the options leave the platform directly below the stack, with the URNs that it has without options. */
export function nameOf({ name, ...others }: PlatformOptions): string | undefined {
  const stated = Object.entries<unknown>(others).filter(
    ([key, value]) => value !== undefined && !/^providers?$/.test(key),
  );
  return name ?? (stated.length > 0 ? "kafka" : undefined);
}

/** Waits for the parent, the providers and what the platform depends on. */
export async function placed(of: pulumi.ComponentResource | PlatformOptions): Promise<Placed> {
  const component = pulumi.ComponentResource.isInstance(of) ? of : undefined;
  const place = placeOf(component && (await urnOf(component)));
  const [kubernetes, aws] = await Promise.all(["kubernetes", "aws"].map((name) => providerOf(of, name)));
  return {
    place,
    // Children would inherit `protect`, and no change gets past a protected Job: `deletionProtection` protects what holds data.
    scope: component ? { prefix: prefixOf(place.name), options: { parent: component, protect: false } } : IN_STACK,
    protect: component !== undefined && isProtected(component),
    kubernetes: kubernetes && (await providerConfig(kubernetes)),
    dependsOn: kubernetes ? [kubernetes] : [],
    aws,
    awsRegion: aws && (await providerConfig(aws))["region"],
  };
}

async function providerOf(of: pulumi.ComponentResource | PlatformOptions, name: string) {
  if (pulumi.ComponentResource.isInstance(of)) return of.getProvider(`${name}:index:Provider`);
  for (const provider of [of.provider, ...Object.values<pulumi.ProviderResource>(of.providers ?? {})])
    if (provider && (await urnOf(provider)).includes(`pulumi:providers:${name}::`)) return provider;
  return undefined;
}

/** @throws SettingsError where settings and options contradict each other */
export function checkOptions({ kubernetes, deletionProtection, backup }: Settings, given: Placed): void {
  const findings: Finding[] = [];
  if (given.kubernetes && (kubernetes.context ?? kubernetes.kubeconfig) !== null)
    findings.push({
      path: "kubernetes",
      found: "a cluster, and a Kubernetes provider in the options or from the parent",
      expected: "one of them",
      remedy: "leave the setting kubernetes out",
    });
  if (given.protect && !deletionProtection)
    findings.push({
      path: "deletionProtection",
      found: "false, and protect in the options or from the parent",
      expected: "true, which protects the resources that hold data",
      remedy: "set deletionProtection=true, or pass protect: false",
    });
  const { awsRegion } = given;
  const makesBucket = backup.enabled && backup.bucket === null && backup.endpoint === null;
  if (makesBucket && typeof awsRegion === "string" && awsRegion !== backup.region)
    findings.push({
      path: "backup.region",
      found: String(backup.region),
      expected: `${awsRegion}, where the given AWS provider creates the bucket`,
      remedy: `set backup.region=${awsRegion}, or pass a provider for the other region`,
    });
  if (findings.length > 0)
    throw new SettingsError(findings.map((finding) => ({ rule: "options-disagree", severity: "error", ...finding })));
}
