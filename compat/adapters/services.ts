/** Creates the Services and the NetworkPolicy of an HTTP component as children of a caller's resource. */
import type * as k8s from "@pulumi/kubernetes";
import type * as pulumi from "@pulumi/pulumi";
import { httpServiceObjects, ingressPolicyObject } from "../../components/shared/commonObjects.ts";
import type { Labels } from "../../components/shared/labels.ts";
import { registerObjects } from "../../components/shared/register.ts";

interface ServiceArgs {
  readonly context: { readonly namespace: pulumi.Output<string>; readonly labels: (app: string) => Labels };
  readonly service: { readonly app: string; readonly port: number };
}

export interface ComponentServicesArgs extends ServiceArgs {
  readonly aliases: readonly string[];
}

export function createComponentServices(name: string, args: ComponentServicesArgs, parent: pulumi.Resource): void {
  const { context, service, aliases } = args;
  registerObjects(parent, name, context.namespace, httpServiceObjects(service, context.labels(service.app), aliases));
}

export interface IngressNetworkPolicyArgs extends ServiceArgs {
  /** The `app` labels of the pods that may connect. */
  readonly from: readonly string[];
  /** The namespaces whose pods may connect. */
  readonly namespaces: readonly string[];
}

export function fence(
  name: string,
  args: IngressNetworkPolicyArgs,
  parent: pulumi.Resource,
): k8s.networking.v1.NetworkPolicy {
  const { context, service, from, namespaces } = args;
  const policy = ingressPolicyObject(service, context.labels(service.app), from, namespaces);
  return registerObjects(parent, name, context.namespace, [policy]).one("NetworkPolicy", policy.id);
}
