/** Serves both released forms of `clientAccess`. The older one creates resources, and the newer one describes them. */
import type * as pulumi from "@pulumi/pulumi";
import { type ClientRbacArgs, clientRbacObjects } from "../../components/clients/access.ts";
import type { PlatformObject } from "../../components/shared/objects.ts";
import { registerObjects } from "../../components/shared/register.ts";

export interface ClientRbacResourceArgs extends ClientRbacArgs {
  /** The parent of the resources. Only the form that creates resources uses it. */
  readonly parent?: pulumi.Resource;
}

export function clientAccess(name: string, access: ClientRbacResourceArgs): void;
export function clientAccess(access: ClientRbacArgs): PlatformObject[];
export function clientAccess(
  ...args: [string, ClientRbacResourceArgs] | [ClientRbacArgs]
): PlatformObject[] | undefined {
  if (args.length === 1) return clientRbacObjects(args[0]);
  const [name, access] = args;
  if (access.parent === undefined) throw new Error(`clientAccess("${name}"): expected a parent for the resources`);
  registerObjects(access.parent, name, access.platformNamespace, clientRbacObjects(access));
  return undefined;
}
