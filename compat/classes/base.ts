/**
 * Wraps components as classes, for programs that use one component on its own. Each class builds its objects with the same
 * functions as the full platform does.
 */

import * as pulumi from "@pulumi/pulumi";
import { CLUSTER_ID_DEFERRED_KEY, type StringInput } from "../../components/shared/deferred.ts";
import type { PlatformObject } from "../../components/shared/objects.ts";
import { type RegisteredResources, registerObjects } from "../../components/shared/register.ts";

interface ComponentDescription<Outputs extends object> {
  /** The namespace of the objects, and the Kafka cluster id that some of them refer to. Both are optional. */
  readonly location?: { readonly namespace: StringInput; readonly clusterId?: StringInput };
  readonly objects: readonly PlatformObject[];
  /** Returns the public fields of the class. By default it has none. */
  readonly outputs?: (registered: RegisteredResources) => Outputs;
  /** Returns the outputs that the state stores for the component itself. Defaults to `outputs`. */
  readonly state?: (outputs: Outputs, registered: RegisteredResources) => object;
}

type ComponentClass<Args, Outputs> = Pick<typeof pulumi.ComponentResource, "isInstance"> &
  (new (
    name: string,
    args: Args,
    opts?: pulumi.ComponentResourceOptions,
  ) => pulumi.ComponentResource & Readonly<Outputs>);

/**
 * Returns the base class that a component class extends.
 * @param type the resource type, such as `KafkaVolumes`, which is part of the URN of every child
 */
export function defineComponentClass<Args, Outputs extends object = object>(
  type: string,
  describe: (args: Args, name: string) => ComponentDescription<Outputs>,
): ComponentClass<Args, Outputs> {
  return class extends pulumi.ComponentResource {
    constructor(name: string, args: Args, opts?: pulumi.ComponentResourceOptions) {
      super(`kafka:index:${type}`, name, {}, opts);
      const { location, objects, outputs, state } = describe(args, name);
      const { namespace = "", clusterId } = location ?? {};
      const values = new Map(clusterId === undefined ? [] : [[CLUSTER_ID_DEFERRED_KEY, clusterId]]);
      const registered = registerObjects(this, name, namespace, objects, values);
      const fields = outputs?.(registered) ?? ({} as Outputs);
      Object.assign(this, fields);
      this.registerOutputs(state?.(fields, registered) ?? fields);
    }
  } as unknown as ComponentClass<Args, Outputs>;
}
