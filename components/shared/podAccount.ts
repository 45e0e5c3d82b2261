/** Describes the namespace that pods run in, and the Secrets that they share there. */
import type * as pulumi from "@pulumi/pulumi";

export interface PodNamespaceArgs {
  readonly namespace: pulumi.Input<string>;
  /** The Secrets that pods use to pull their images. Defaults to none. */
  readonly imagePullSecrets?: readonly string[] | undefined;
}
