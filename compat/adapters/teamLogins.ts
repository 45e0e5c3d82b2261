/** Serves both released forms of `teamLogins`. The older one creates the Secret, and the newer one describes it. */
import * as k8s from "@pulumi/kubernetes";
import type * as pulumi from "@pulumi/pulumi";
import { FORCE_PATCH_METADATA, teamCredentialsObjects } from "../../components/clients/teamLogins.ts";
import { filterByKind, type PlatformObject } from "../../components/shared/objects.ts";
import { deferredValuesToOutputs } from "./outputs.ts";

type Metadata = Readonly<Record<string, unknown>>;
type DescribeArgs = Parameters<typeof teamCredentialsObjects>;
type CreateArgs = [
  name: string,
  logins: DescribeArgs[0],
  endpoint: DescribeArgs[1],
  metadata: Metadata,
  options: pulumi.ComponentResourceOptions,
];

export function createOrDescribeTeamSecrets(...args: CreateArgs): void;
export function createOrDescribeTeamSecrets(...args: DescribeArgs): PlatformObject[];
export function createOrDescribeTeamSecrets(...args: CreateArgs | DescribeArgs): PlatformObject[] | undefined {
  if (args.length === 3) return teamCredentialsObjects(...args);
  const [id, logins, endpoint, metadata, options] = args;
  for (const { name, body } of filterByKind(teamCredentialsObjects(logins, endpoint, { id, labels: {} }), "Secret")) {
    const secret = { ...deferredValuesToOutputs(body), metadata: { ...metadata, ...FORCE_PATCH_METADATA, name } };
    new k8s.core.v1.Secret(id, secret, options);
  }
  return undefined;
}

/** Creates the Secret without any credentials. The teams Job fills it, so Pulumi ignores its data. */
export function createEmptyCredentialsSecret(
  name: string,
  metadata: Metadata,
  options: pulumi.ComponentResourceOptions,
): void {
  new k8s.core.v1.Secret(name, { metadata }, { ...options, ignoreChanges: ["data", "stringData"] });
}
