/**
 * The IAM role that the pods of the backup ServiceAccount assume (IRSA). It only grants access to the stack's own
 * backups.
 */
import { Role } from "@pulumi/aws/iam/role.js";
import { RolePolicy } from "@pulumi/aws/iam/rolePolicy.js";
import * as pulumi from "@pulumi/pulumi";
import { backupAccessPolicy, serviceAccountTrustPolicy } from "./policies.ts";
import { OIDC_PROVIDER_ARN_PATTERN } from "./values.ts";

export interface BackupRoleArgs {
  readonly role: pulumi.Input<string>;
  readonly oidcProvider: string;
  readonly namespace: pulumi.Input<string>;
  readonly serviceAccount: string;
  readonly bucket: pulumi.Input<string>;
  readonly prefix: string;
  /** The KMS key that encrypts the bucket's objects, or null if S3-managed keys are used. */
  readonly kmsKey: string | null;
  readonly labels: Readonly<Record<string, string>>;
}

export class KafkaBackupRole extends pulumi.ComponentResource {
  constructor(name: string, args: BackupRoleArgs, opts?: pulumi.ComponentResourceOptions) {
    super("kafka:index:KafkaBackupRole", name, {}, opts);
    const [, partition = "aws"] = OIDC_PROVIDER_ARN_PATTERN.exec(args.oidcProvider) ?? [];
    const trust = pulumi
      .output(args.namespace)
      .apply((namespace) =>
        JSON.stringify(serviceAccountTrustPolicy(args.oidcProvider, namespace, args.serviceAccount)),
      );
    const role = new Role(
      `${name}-role`,
      { name: args.role, assumeRolePolicy: trust, tags: args.labels },
      { parent: this },
    );
    const accessPolicy = pulumi
      .output(args.bucket)
      .apply((bucket) => JSON.stringify(backupAccessPolicy(partition, bucket, args)));
    new RolePolicy(`${name}-rights`, { role: role.name, policy: accessPolicy }, { parent: this });
    this.registerOutputs({ role: role.arn });
  }
}
