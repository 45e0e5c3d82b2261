/** The namespace that pods run in, and what lies there for all of them. */
import type * as pulumi from "@pulumi/pulumi";

export interface PodNamespace {
  readonly namespace: pulumi.Input<string>;
  /** Secrets by which pods pull their images. Default none. */
  readonly imagePullSecrets?: readonly string[] | undefined;
}
