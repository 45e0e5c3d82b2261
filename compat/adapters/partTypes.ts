import type * as pulumi from "@pulumi/pulumi";
export interface PartOutputs {
  readonly outputs: Readonly<Record<string, unknown>>;
  readonly ready?: readonly pulumi.Resource[];
}
