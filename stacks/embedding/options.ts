/** Interprets the Pulumi resource options that a calling program passes to a platform. */
import * as pulumi from "@pulumi/pulumi";
import type { Settings } from "../../components/settings.ts";
import { ROOT_RESOURCE_SCOPE } from "../../components/shared/scope.ts";
import { type RuleFinding, SettingsError } from "../../components/shared/settings/problem.ts";
import type { PlatformCallerOptions } from "../provider.ts";
import { awaitUrn, isProtectedResource, readProviderConfig } from "../state/engineCalls.ts";
import { type PlatformLocation, platformLocation, resourceNamePrefix } from "../state/read.ts";

export interface PlatformOptions extends pulumi.ComponentResourceOptions {
  /**
   * The name that distinguishes the platforms of one program. It defaults to `kafka` if any option other than
   * `provider` and `providers` is set.
   */
  readonly name?: string;
}

export interface ResolvedOptions extends PlatformCallerOptions {
  readonly location: PlatformLocation;
  readonly dependsOn: pulumi.Resource[];
  /** Whether the calling program has set `protect`. */
  readonly protect: boolean;
  readonly awsRegion?: unknown;
}

/**
 * Returns `name` if it is set, or else `kafka` if any option other than `provider` and `providers` is set. Otherwise
 * returns undefined, which means that the resources are created directly under the stack, without a parent component.
 */
export function platformNameFromOptions({ name, ...others }: PlatformOptions): string | undefined {
  const componentOptions = Object.entries<unknown>(others).filter(
    ([key, value]) => value !== undefined && !/^providers?$/.test(key),
  );
  return name ?? (componentOptions.length > 0 ? "kafka" : undefined);
}

/** Resolves the options once the platform's parent, providers and dependencies are ready. */
export async function resolvePlatformOptions(
  source: pulumi.ComponentResource | PlatformOptions,
): Promise<ResolvedOptions> {
  const component = pulumi.ComponentResource.isInstance(source) ? source : undefined;
  const location = platformLocation(component && (await awaitUrn(component)));
  const [kubernetes, aws] = await Promise.all(["kubernetes", "aws"].map((name) => findProvider(source, name)));
  return {
    location,
    // Children must not inherit `protect`, because a change replaces the Jobs and Pulumi cannot replace a protected
    // resource. The setting `deletionProtection` protects the resources that hold data instead.
    scope: component
      ? { prefix: resourceNamePrefix(location.name), options: { parent: component, protect: false } }
      : ROOT_RESOURCE_SCOPE,
    protect: component !== undefined && isProtectedResource(component),
    kubernetes: kubernetes && (await readProviderConfig(kubernetes)),
    dependsOn: kubernetes ? [kubernetes] : [],
    aws,
    awsRegion: aws && (await readProviderConfig(aws))["region"],
  };
}

async function findProvider(source: pulumi.ComponentResource | PlatformOptions, name: string) {
  if (pulumi.ComponentResource.isInstance(source)) return source.getProvider(`${name}:index:Provider`);
  for (const provider of [source.provider, ...Object.values<pulumi.ProviderResource>(source.providers ?? {})])
    if (provider && (await awaitUrn(provider)).includes(`pulumi:providers:${name}::`)) return provider;
  return undefined;
}

/** @throws SettingsError if the settings and the resource options contradict each other */
export function assertOptionsMatchSettings(
  { kubernetes, deletionProtection, backup }: Settings,
  options: ResolvedOptions,
): void {
  const findings: RuleFinding[] = [];
  if (options.kubernetes && (kubernetes.context ?? kubernetes.kubeconfig) !== null)
    findings.push({
      path: "kubernetes",
      found: "a cluster, and a Kubernetes provider in the options or from the parent",
      expected: "only one of the two",
      remedy: "remove the setting kubernetes",
    });
  if (options.protect && !deletionProtection)
    findings.push({
      path: "deletionProtection",
      found: "false, and protect in the options or from the parent",
      expected: "true, which protects the resources that hold data",
      remedy: "set deletionProtection=true, or pass protect: false",
    });
  const { awsRegion } = options;
  const createsBucket = backup.enabled && backup.bucket === null && backup.endpoint === null;
  if (createsBucket && typeof awsRegion === "string" && awsRegion !== backup.region)
    findings.push({
      path: "backup.region",
      found: String(backup.region),
      expected: `${awsRegion}, where the given AWS provider creates the bucket`,
      remedy: `set backup.region=${awsRegion}, or pass a provider for the other region`,
    });
  if (findings.length > 0)
    throw new SettingsError(
      findings.map((finding) => ({
        rule: "options-disagree",
        severity: "error",
        message: `The setting ${finding.path} contradicts the platform's resource options.`,
        ...finding,
      })),
    );
}
