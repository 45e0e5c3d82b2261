/** Components as classes, for programs that use one alone: each registers the objects that a stack of the platform has of it. */
import * as pulumi from "@pulumi/pulumi";
import { CLUSTER_ID, type Text } from "./learned.ts";
import type { PlatformObject } from "./objects.ts";
import { type Registered, register } from "./register.ts";

interface Described<Outputs extends object> {
  /** The namespace of its objects, and the id of the Kafka cluster that some of them name. Default none. */
  readonly place?: { readonly namespace: Text; readonly clusterId?: Text };
  readonly objects: readonly PlatformObject[];
  /** Fields of the class. Default none. */
  readonly outputs?: (made: Registered) => Outputs;
  /** What the state has of the component itself. Default its outputs. */
  readonly state?: (outputs: Outputs, made: Registered) => object;
}

type ComponentClass<Args, Outputs> = new (
  name: string,
  args: Args,
  opts?: pulumi.ComponentResourceOptions,
) => pulumi.ComponentResource & Readonly<Outputs>;

/**
 * What a class of a component extends.
 * @param type such as `KafkaVolumes`: part of the identity of what it holds
 */
export function component<Args, Outputs extends object = object>(
  type: string,
  describe: (args: Args, name: string) => Described<Outputs>,
): ComponentClass<Args, Outputs> {
  return class extends pulumi.ComponentResource {
    constructor(name: string, args: Args, opts?: pulumi.ComponentResourceOptions) {
      super(`kafka:index:${type}`, name, {}, opts);
      const { place, objects, outputs, state } = describe(args, name);
      const { namespace = "", clusterId } = place ?? {};
      const values = new Map(clusterId === undefined ? [] : [[CLUSTER_ID, clusterId]]);
      const made = register(this, name, namespace, objects, values);
      const fields = outputs?.(made) ?? ({} as Outputs);
      Object.assign(this, fields);
      this.registerOutputs(state?.(fields, made) ?? fields);
    }
  } as unknown as ComponentClass<Args, Outputs>;
}
