/** The role that AWS lends to the pods of the backups' ServiceAccount (IRSA): their own backups, and nothing else. */
import { Role } from "@pulumi/aws/iam/role.js";
import { RolePolicy } from "@pulumi/aws/iam/rolePolicy.js";
import * as pulumi from "@pulumi/pulumi";
import { oneAccount, ownBackups } from "./policies.ts";
import { OIDC_PROVIDER } from "./values.ts";

export interface BackupRoleArgs {
  readonly role: pulumi.Input<string>;
  readonly oidcProvider: string;
  readonly namespace: pulumi.Input<string>;
  readonly serviceAccount: string;
  readonly bucket: pulumi.Input<string>;
  readonly prefix: string;
  /** That encrypts what is in the bucket; null where S3 does it by keys of its own. */
  readonly kmsKey: string | null;
  readonly labels: Readonly<Record<string, string>>;
}

export class KafkaBackupRole extends pulumi.ComponentResource {
  constructor(name: string, args: BackupRoleArgs, opts?: pulumi.ComponentResourceOptions) {
    super("kafka:index:KafkaBackupRole", name, {}, opts);
    const [, partition = "aws"] = OIDC_PROVIDER.exec(args.oidcProvider) ?? [];
    const trust = pulumi
      .output(args.namespace)
      .apply((namespace) => JSON.stringify(oneAccount(args.oidcProvider, namespace, args.serviceAccount)));
    const role = new Role(
      `${name}-role`,
      { name: args.role, assumeRolePolicy: trust, tags: args.labels },
      { parent: this },
    );
    const rights = pulumi.output(args.bucket).apply((bucket) => JSON.stringify(ownBackups(partition, bucket, args)));
    new RolePolicy(`${name}-rights`, { role: role.name, policy: rights }, { parent: this });
    this.registerOutputs({ role: role.arn });
  }
}
