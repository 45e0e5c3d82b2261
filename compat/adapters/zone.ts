/** Serves both released forms of `zoneAccess`. The older one creates resources, and the newer one describes them. */
import type * as pulumi from "@pulumi/pulumi";
import { zoneRbacObjects } from "../../components/brokers/zone.ts";
import type { Labels } from "../../components/shared/labels.ts";
import type { PlatformObject } from "../../components/shared/objects.ts";
import { registerObjects } from "../../components/shared/register.ts";

export interface ZoneReaderRbacArgs {
  readonly parent: pulumi.Resource;
  readonly namespace: pulumi.Input<string>;
  /** The namespace as a plain string, for the names of the cluster-scoped objects. */
  readonly namespaceName: string;
  readonly serviceAccount: string;
  readonly labels: Labels;
}

export function createOrDescribeZoneRbac(name: string, access: ZoneReaderRbacArgs): pulumi.Resource[];
export function createOrDescribeZoneRbac(namespace: string, serviceAccount: string, labels: Labels): PlatformObject[];
export function createOrDescribeZoneRbac(
  name: string,
  access: ZoneReaderRbacArgs | string,
  labels: Labels = {},
): pulumi.Resource[] | PlatformObject[] {
  if (typeof access === "string") return zoneRbacObjects(name, access, labels);
  const objects = zoneRbacObjects(access.namespaceName, access.serviceAccount, access.labels);
  const { resource } = registerObjects(access.parent, name, access.namespace, objects);
  return objects.map(({ id }) => resource(id));
}
