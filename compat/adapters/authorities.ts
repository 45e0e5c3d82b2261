/** Creates a stack's CAs through a function that the caller provides. */
import type * as pulumi from "@pulumi/pulumi";
import { clusterCaObjects, type IssuerRef, WAIT_FOR_READY } from "../../components/certificates/clusterCas.ts";
import { filterByKind } from "../../components/shared/objects.ts";

/** Creates one cert-manager object. */
export type CertManagerObjectFactory = (
  suffix: string,
  kind: string,
  objectName: string,
  spec: object,
  options?: pulumi.CustomResourceOptions & { readonly waitFor?: string },
) => pulumi.CustomResource;

/** A Certificate and the Secret that it fills. */
export interface Issued {
  readonly suffix: string;
  readonly secret: string;
  readonly certificate: pulumi.CustomResource;
}

export interface ClusterCaResources {
  readonly issuer: IssuerRef;
  /** For each trusted CA, newest first, the Certificate whose Secret contains that CA's certificate. */
  readonly anchors: readonly Issued[];
}

const waitFor = WAIT_FOR_READY.annotations["pulumi.com/waitFor"];

/** One release spread this constant into the options of a {@link CertManagerObjectFactory}, and the other into an object. */
export const LEGACY_WAIT_FOR_READY = { ...WAIT_FOR_READY, waitFor } as const;

export function createClusterCas(
  prefix: string,
  caRotation: Parameters<typeof clusterCaObjects>[2],
  deletionProtection: boolean,
  create: CertManagerObjectFactory,
): ClusterCaResources {
  const { objects, issuer, anchors } = clusterCaObjects(prefix, {}, caRotation, deletionProtection);
  const created = new Map<string, pulumi.CustomResource>();
  const find = (id: string) => created.get(id) as pulumi.CustomResource;
  for (const { id, name, body, annotations, after, options } of filterByKind(objects, "CustomResource")) {
    const opts = { ...options, ...(annotations && { waitFor }), ...(after && { dependsOn: after.map(find) }) };
    created.set(id, create(id, body.kind, name, body.spec, opts));
  }
  return { issuer, anchors: anchors.map(({ suffix, secret, by }) => ({ suffix, secret, certificate: find(by) })) };
}
