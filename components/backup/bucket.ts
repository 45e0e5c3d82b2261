/**
 * The AWS bucket for a stack's backups. It is private, encrypted, versioned and only reachable over TLS. When it is
 * removed from the stack, the bucket and everything that protects it are retained until someone deletes them
 * explicitly.
 */
import { Bucket } from "@pulumi/aws/s3/bucket.js";
import { BucketLifecycleConfiguration } from "@pulumi/aws/s3/bucketLifecycleConfiguration.js";
import { BucketOwnershipControls } from "@pulumi/aws/s3/bucketOwnershipControls.js";
import { BucketPolicy } from "@pulumi/aws/s3/bucketPolicy.js";
import { BucketPublicAccessBlock } from "@pulumi/aws/s3/bucketPublicAccessBlock.js";
import { BucketServerSideEncryptionConfiguration } from "@pulumi/aws/s3/bucketServerSideEncryptionConfiguration.js";
import { BucketVersioning } from "@pulumi/aws/s3/bucketVersioning.js";
import * as pulumi from "@pulumi/pulumi";
import { tlsOnlyBucketPolicy } from "./policies.ts";

export interface BackupBucketArgs {
  /** The bucket name, which must be globally unique. */
  readonly bucket: pulumi.Input<string>;
  /** The AWS partition: `aws`, or the id of the China or GovCloud partition. */
  readonly partition: string;
  /** The KMS key that encrypts the bucket, or null to use S3-managed keys. */
  readonly kmsKey: string | null;
  readonly labels: Readonly<Record<string, string>>;
}

/** How many days an object can still be recovered after the agent has deleted or overwritten it. */
const OLD_VERSION_RETENTION_DAYS = 30;

/**
 * Returns the bucket's encryption rule. With KMS it enables a bucket key, so that S3 calls KMS once for many objects.
 */
const encryptionRule = (kmsKey: string | null) =>
  kmsKey === null
    ? { applyServerSideEncryptionByDefault: { sseAlgorithm: "AES256" } }
    : {
        applyServerSideEncryptionByDefault: { sseAlgorithm: "aws:kms", kmsMasterKeyId: kmsKey },
        bucketKeyEnabled: true,
      };

export class KafkaBackupBucket extends pulumi.ComponentResource {
  /** The bucket name. It resolves only after the bucket is private and encrypted. */
  public readonly bucket: pulumi.Output<string>;

  constructor(name: string, args: BackupBucketArgs, opts?: pulumi.ComponentResourceOptions) {
    super("kafka:index:KafkaBackupBucket", name, {}, opts);
    const options = { parent: this, retainOnDelete: true };
    const bucketResource = new Bucket(`${name}-bucket`, { bucket: args.bucket, tags: args.labels }, options);
    const bucket = bucketResource.bucket;
    const publicAccessBlock = new BucketPublicAccessBlock(
      `${name}-private`,
      { bucket, blockPublicAcls: true, blockPublicPolicy: true, ignorePublicAcls: true, restrictPublicBuckets: true },
      options,
    );
    const ownership = new BucketOwnershipControls(
      `${name}-owner`,
      { bucket, rule: { objectOwnership: "BucketOwnerEnforced" } },
      options,
    );
    const encryption = new BucketServerSideEncryptionConfiguration(
      `${name}-encryption`,
      { bucket, rules: [encryptionRule(args.kmsKey)] },
      options,
    );
    const versioning = new BucketVersioning(
      `${name}-versions`,
      { bucket, versioningConfiguration: { status: "Enabled" } },
      options,
    );
    const policy = pulumi.output(args.bucket).apply((id) => JSON.stringify(tlsOnlyBucketPolicy(args.partition, id)));
    const tls = new BucketPolicy(`${name}-tls`, { bucket, policy }, { ...options, dependsOn: publicAccessBlock });
    new BucketLifecycleConfiguration(
      `${name}-lifecycle`,
      {
        bucket,
        rules: [
          {
            id: "deleted-backups",
            status: "Enabled",
            filter: { prefix: "" },
            noncurrentVersionExpiration: { noncurrentDays: OLD_VERSION_RETENTION_DAYS },
            expiration: { expiredObjectDeleteMarker: true },
            abortIncompleteMultipartUpload: { daysAfterInitiation: 1 },
          },
        ],
      },
      { ...options, dependsOn: versioning },
    );
    this.bucket = pulumi
      .all([publicAccessBlock, ownership, encryption, versioning, tls].map(({ id }) => id))
      .apply(() => bucket);
    this.registerOutputs({ bucket: this.bucket });
  }
}
