/** The AWS policies for backups: what the IAM role may do, and what the bucket denies to everyone. */
import { OIDC_PROVIDER_ARN_PATTERN } from "./values.ts";

interface IamStatement {
  readonly Sid?: string;
  readonly Effect: "Allow" | "Deny";
  readonly Principal?: "*" | Readonly<Record<string, string>>;
  readonly Action: string | readonly string[];
  readonly Resource?: string | readonly string[];
  readonly Condition?: Readonly<Record<string, Readonly<Record<string, string>>>>;
}
export interface IamPolicy {
  readonly Version: "2012-10-17";
  readonly Statement: readonly IamStatement[];
}

const policy = (...statements: readonly IamStatement[]): IamPolicy => ({
  Version: "2012-10-17",
  Statement: statements,
});

/** Returns the bucket policy that denies every request without TLS. */
export function tlsOnlyBucketPolicy(partition: string, bucket: string): IamPolicy {
  const arn = `arn:${partition}:s3:::${bucket}`;
  return policy({
    Sid: "OverTlsAlone",
    Effect: "Deny",
    Principal: "*",
    Action: "s3:*",
    Resource: [arn, `${arn}/*`],
    Condition: { Bool: { "aws:SecureTransport": "false" } },
  });
}

/**
 * Returns the role's policy, which grants access to this stack's backups and to nothing else in the bucket. The role
 * cannot access older object versions.
 */
export function backupAccessPolicy(
  partition: string,
  bucket: string,
  { prefix, kmsKey }: { readonly prefix: string; readonly kmsKey: string | null },
): IamPolicy {
  const arn = `arn:${partition}:s3:::${bucket}`;
  return policy(
    {
      Effect: "Allow",
      Action: "s3:ListBucket",
      Resource: arn,
      Condition: { StringLike: { "s3:prefix": `${prefix}*` } },
    },
    {
      Effect: "Allow",
      Action: ["s3:GetObject", "s3:PutObject", "s3:DeleteObject"],
      Resource: `${arn}/${prefix}*`,
    },
    // S3 uses the key on behalf of the caller to encrypt and decrypt objects.
    ...(kmsKey === null
      ? []
      : [{ Effect: "Allow" as const, Action: ["kms:GenerateDataKey", "kms:Decrypt"], Resource: kmsKey }]),
  );
}

/** Returns the trust policy that lets only the pods of one ServiceAccount assume the role. */
export function serviceAccountTrustPolicy(oidcProvider: string, namespace: string, account: string): IamPolicy {
  const [, , , issuer = ""] = OIDC_PROVIDER_ARN_PATTERN.exec(oidcProvider) ?? [];
  return policy({
    Effect: "Allow",
    Principal: { Federated: oidcProvider },
    Action: "sts:AssumeRoleWithWebIdentity",
    Condition: {
      StringEquals: {
        [`${issuer}:sub`]: `system:serviceaccount:${namespace}:${account}`,
        [`${issuer}:aud`]: "sts.amazonaws.com",
      },
    },
  });
}
