/**
 * Derives the types of the API server's JSON from the models of the Kubernetes client. Import only types from that
 * library, because its code would double the size of the agent. Keep these types out of the declarations of the supported
 * API, because the published package does not install the library.
 */
import type { V1ObjectMeta } from "@kubernetes/client-node";

/**
 * A model of the Kubernetes client as raw JSON, in which dates are strings. Fields are optional, so a caller may
 * pass only those that a function reads.
 * @typeParam Present the fields that the reader relies on, because the API server always sets them
 */
export type ApiJson<Model, Present extends keyof Model = never> = Json<Model> & {
  readonly [Key in Present]-?: Json<NonNullable<Model[Key]>>;
};

type Json<Value> = Value extends Date
  ? string
  : Value extends readonly (infer Item)[]
    ? readonly Json<Item>[]
    : Value extends object
      ? string extends keyof Value
        ? Readonly<Value>
        : { readonly [Key in keyof Value]?: Json<Value[Key]> }
      : Value;

/**
 * A stored object as raw JSON, which always has metadata and a spec.
 * @typeParam MetadataField the fields of the metadata that the reader relies on
 */
export type KubernetesObjectJson<
  Model extends { spec?: object },
  MetadataField extends keyof V1ObjectMeta = never,
> = ApiJson<Model, "spec"> & { readonly metadata: ApiJson<V1ObjectMeta, MetadataField> };

/**
 * A Deployment or StatefulSet that was read from the API server. It always has `replicas`, because the server fills in
 * a default.
 */
export interface HasReplicaCountSpec {
  readonly spec: { readonly replicas: number };
}
