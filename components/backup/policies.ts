/** What AWS lets the backups' role do, and what it refuses everybody. */
import { OIDC_PROVIDER } from "./values.ts";

interface Statement {
  readonly Sid?: string;
  readonly Effect: "Allow" | "Deny";
  readonly Principal?: "*" | Readonly<Record<string, string>>;
  readonly Action: string | readonly string[];
  readonly Resource?: string | readonly string[];
  readonly Condition?: Readonly<Record<string, Readonly<Record<string, string>>>>;
}
export interface Policy {
  readonly Version: "2012-10-17";
  readonly Statement: readonly Statement[];
}

const policy = (...statements: readonly Statement[]): Policy => ({ Version: "2012-10-17", Statement: statements });

/** Of a bucket: no request without TLS. */
export function overTls(partition: string, bucket: string): Policy {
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

/** Of the role: backups of this stack, and nothing else in the bucket. Older versions stay out of its reach. */
export function ownBackups(
  partition: string,
  bucket: string,
  { prefix, kmsKey }: { readonly prefix: string; readonly kmsKey: string | null },
): Policy {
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
    // S3 encrypts and decrypts by it on behalf of whoever writes and reads.
    ...(kmsKey === null
      ? []
      : [{ Effect: "Allow" as const, Action: ["kms:GenerateDataKey", "kms:Decrypt"], Resource: kmsKey }]),
  );
}

/** Who may take the role: pods of one ServiceAccount. */
export function oneAccount(oidcProvider: string, namespace: string, account: string): Policy {
  const [, , , issuer = ""] = OIDC_PROVIDER.exec(oidcProvider) ?? [];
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
