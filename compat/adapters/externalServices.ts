/** Creates the Services for external clients as children of a caller's resource. */
import type * as pulumi from "@pulumi/pulumi";
import {
  type ExternalAccessConfig,
  type ExternalServiceArgs,
  externalAccessObjects,
} from "../../components/externalAccess/objects.ts";
import { registerObjects } from "../../components/shared/register.ts";

export interface ExternalServiceResourceArgs extends ExternalServiceArgs {
  readonly parent: pulumi.Resource;
  readonly namespace: pulumi.Input<string>;
}

export function createExternalServices(
  name: string,
  access: ExternalAccessConfig,
  place: ExternalServiceResourceArgs,
): pulumi.Resource[] {
  const objects = externalAccessObjects(access, place);
  const { resource } = registerObjects(place.parent, name, place.namespace, objects);
  return objects.map(({ id }) => resource(id));
}
