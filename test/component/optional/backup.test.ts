/**
 * Tests the pods, permissions and bucket that a stack creates for backups. It creates none of them if backups are
 * disabled or a required setting is missing.
 */
import assert from "node:assert/strict";
import type { SettingsInput } from "../../../components/schema.ts";
import { registerPlatform } from "../../../stacks/platform.ts";
import { createProviders } from "../../../stacks/provider.ts";
import { STUB_PROGRAMS } from "../../support/mocks/stacks.ts";
import { inputAt, type MockedRun, type RecordedResource, runWithMocks } from "../../support/mocks/world.ts";
import { loadTestSettings, violatedRules } from "../../support/settings/load.ts";

const OIDC = "arn:aws:iam::123456789012:oidc-provider/oidc.eks.eu-central-1.amazonaws.com/id/ABC";
const SERVER = { enabled: true, endpoint: "http://s3.storage:7070", bucket: "kafka-backups", secret: "backup-keys" };
const AWS = { enabled: true, region: "eu-central-1", oidcProvider: OIDC };

const stack = (backup: SettingsInput["backup"], others: SettingsInput = {}) =>
  runWithMocks(() => {
    const { settings } = loadTestSettings({ ...others, backup });
    return registerPlatform(settings, createProviders(settings), STUB_PROGRAMS);
  });

/** Returns all backup resources by their Pulumi names. */
const ofBackups = ({ inventory }: MockedRun<unknown>) => inventory().filter((line) => /backup/i.test(line));

interface Pod {
  readonly serviceAccountName: string;
  readonly containers: readonly [
    {
      readonly command: readonly string[];
      readonly env: readonly { readonly name: string; readonly value: string }[];
    },
  ];
  readonly volumes: readonly { readonly secret?: { readonly secretName: string; readonly optional?: boolean } }[];
}
const podOf = (resource: RecordedResource): Pod =>
  inputAt(resource, `spec.${inputAt(resource, "spec.jobTemplate") ? "jobTemplate.spec." : ""}template.spec`) as Pod;
const secretsOf = (pod: Pod) => pod.volumes.flatMap(({ secret }) => secret?.secretName ?? []);
const variablesOf = ({ containers: [{ env }] }: Pod) => Object.fromEntries(env.map(({ name, value }) => [name, value]));

describe("backups of a stack", () => {
  it("R-BKP-01 R-BKP-02 consist of a nightly CronJob, a Job before each change, and a suspended restore CronJob", async () => {
    const made = await stack(SERVER);
    assert.deepEqual(ofBackups(made), [
      "CronJob backup-restore",
      "CronJob backup-schedule",
      "Job backup-ahead-job",
      "KafkaBackup backup",
      "KafkaBackupAhead backup-ahead",
      "Role backup-ahead-role",
      "RoleBinding backup-ahead-binding",
      "ServiceAccount backup-ahead-account",
    ]);
    const nightly = made.one("CronJob", "backup-schedule");
    assert.deepEqual([inputAt(nightly, "spec.schedule"), inputAt(nightly, "spec.suspend")], ["17 2 * * *", false]);
    assert.equal(inputAt(made.one("CronJob", "backup-restore"), "spec.suspend"), true);
    const pod = podOf(nightly);
    assert.deepEqual(pod.containers[0].command.slice(2), ["backup", "--reason", "schedule"]);
    const { KAFKA_BROKERS: brokers, ...variables } = variablesOf(pod);
    assert.match(brokers ?? "", /^kafka-0\./);
    assert.deepEqual(variables, {
      BACKUP_BUCKET: "kafka-backups",
      BACKUP_ENDPOINT: "http://s3.storage:7070",
      BACKUP_KEEP: "2592000s",
      BACKUP_KEYS: "/etc/kafka-platform/bucket",
      BACKUP_PREFIX: "dev/kafka/",
    });
    // The Secret is optional, so that a missing Secret blocks neither the pod nor the deployment.
    assert.deepEqual(
      pod.volumes.flatMap(({ secret }) => secret ?? []),
      [{ secretName: "backup-keys", optional: true }],
    );
  });

  it("R-TOP-17 run again for a change of the stack, and are registered before the brokers", async () => {
    const nameOf = async (others: SettingsInput) =>
      inputAt((await stack(SERVER, others)).one("Job", "backup-ahead-job"), "metadata.name");
    const first = await nameOf({});
    assert.equal(await nameOf({}), first);
    assert.notEqual(await nameOf({ topics: { items: { more: {} } } }), first);
    const made = await stack(SERVER);
    const order = made.resources.map(({ name }) => name);
    assert.ok(order.indexOf("backup-ahead-job") < order.indexOf("brokers-nodes"), order.join(" "));
  });

  it("authenticate as a dedicated read-only user, whereas restores authenticate as the admin", async () => {
    const made = await stack(SERVER, { security: { mode: "scram" } });
    assert.deepEqual(secretsOf(podOf(made.one("CronJob", "backup-schedule"))), [
      "kafka-platform-backup-login",
      "backup-keys",
    ]);
    assert.deepEqual(secretsOf(podOf(made.one("CronJob", "backup-restore"))), ["kafka-admin", "backup-keys"]);
    const users = made
      .all("ConfigMap")
      .map((map) => inputAt(map, "data.kafka-platform-backup"))
      .find(Boolean) as string;
    const operations = [...users.matchAll(/^allow (\w+)/gm)].map(([, operation]) => operation);
    assert.deepEqual([...new Set(operations)].sort(), ["Describe", "DescribeConfigs"]);
    assert.match(users, /^login kafka-platform-backup$/m);
  });

  it("archive the records of selected topics as a user that may read only those topics", async () => {
    const topics = { items: { "user.events": {}, orders: {} } };
    const made = await stack({ ...SERVER, topics: ["user.events"] }, { security: { mode: "scram" }, topics });
    const archive = made.one("CronJob", "backup-archive");
    assert.deepEqual(
      [inputAt(archive, "metadata.name"), inputAt(archive, "spec.schedule")],
      ["kafka-archive", "7 * * * *"],
    );
    const pod = podOf(archive);
    assert.deepEqual(pod.containers[0].command.slice(2, 5), ["archive", "--topic", "user.events"]);
    assert.deepEqual(secretsOf(pod), ["kafka-platform-archive-login", "backup-keys"]);
    const rights = made
      .all("ConfigMap")
      .map((map) => inputAt(map, "data.kafka-platform-archive"))
      .find(Boolean) as string;
    assert.deepEqual(rights.match(/^allow .*$/gm), ['allow Read on topic "user.events" from "*"']);
    // A preset may list a topic that the stack file deletes.
    const gone = { items: { "user.events": { state: "absent" as const } } };
    for (const without of [stack(SERVER), stack({ ...SERVER, topics: ["user.events"] }, { topics: gone })])
      assert.ok(!(await without).inventory().includes("CronJob backup-archive"));
  });

  it("R-DR-05 include a drill that restores samples of archived topics, as a user that may write only to drill topics", async () => {
    const topics = { items: { "user.events": {}, orders: {} } };
    const security = { mode: "scram" } as const;
    const others = { security, topics, monitoring: { enabled: true } };
    const made = await stack({ ...SERVER, topics: ["user.events"] }, others);
    const drill = made.one("CronJob", "backup-drill");
    assert.deepEqual([inputAt(drill, "metadata.name"), inputAt(drill, "spec.schedule")], ["kafka-drill", "47 3 * * *"]);
    const pod = podOf(drill);
    assert.deepEqual(pod.containers[0].command.slice(2, 9), [
      ...["drill", "--topic", "user.events", "--sample", "64Mi"],
      ...["--config-map", "kafka-drill"],
    ]);
    assert.deepEqual(secretsOf(pod), ["kafka-platform-drill-login", "backup-keys"]);
    const fileOf = ({ all }: MockedRun<unknown>) =>
      all("ConfigMap")
        .map((map) => inputAt(map, "data.kafka-platform-drill"))
        .find(Boolean) as string | undefined;
    const own = (right: string) => `allow ${right} on prefixed topic "_kafka-platform-drill-" from "*"`;
    assert.deepEqual(fileOf(made)?.match(/^allow .*$/gm), [
      ...["Create", "Delete", "DescribeConfigs"].map(own),
      'allow DescribeConfigs on topic "user.events" from "*"',
      own("Read"),
      'allow Read on topic "user.events" from "*"',
      own("Write"),
    ]);
    assert.deepEqual(inputAt(made.one("Role", "backup-drill-role"), "rules"), [
      { apiGroups: [""], resources: ["configmaps"], resourceNames: ["kafka-drill"], verbs: ["patch"] },
    ]);
    const exporter = made.all("Deployment").find((one) => inputAt(one, "metadata.name") === "kafka-exporter");
    assert.ok(JSON.stringify(exporter?.inputs).includes('{"name":"kafka-drill","optional":true}'));

    const off = await stack({ ...SERVER, topics: ["user.events"], drill: { enabled: false } }, others);
    assert.deepEqual(
      off.inventory().filter((line) => line.includes("drill")),
      [],
    );
    assert.equal(fileOf(off), "absent\n");
    // Enabling restore drills restarts no broker.
    const nodesOf = ({ all }: MockedRun<unknown>) => all("StatefulSet").map(({ inputs }) => inputs);
    assert.ok(nodesOf(made).length > 0);
    assert.deepEqual(nodesOf(made), nodesOf(off));
    // The drill's user is declared only together with the archive's user, so a stack without archives is unchanged.
    assert.equal(fileOf(await stack(SERVER, others)), undefined);
  });

  it("R-BKP-03 create a private bucket on AWS, and an IAM role that is limited to the stack's prefix", async () => {
    const made = await stack(AWS);
    const bucket = String(inputAt(made.one("Bucket"), "bucket"));
    assert.match(bucket, /^kafka-backups-[0-9a-f]{16}$/);
    assert.equal(variablesOf(podOf(made.one("CronJob", "backup-schedule")))["BACKUP_BUCKET"], bucket);
    assert.deepEqual(
      ["blockPublicAcls", "blockPublicPolicy", "ignorePublicAcls", "restrictPublicBuckets"].map((key) =>
        inputAt(made.one("BucketPublicAccessBlock"), key),
      ),
      [true, true, true, true],
    );
    assert.equal(inputAt(made.one("BucketVersioning"), "versioningConfiguration.status"), "Enabled");
    assert.match(String(inputAt(made.one("BucketPolicy"), "policy")), /"aws:SecureTransport":"false"/);
    for (const { type, options, name } of made.resources)
      if (type.startsWith("aws:s3")) assert.equal(options.retainOnDelete, true, name);

    const account = made.one("ServiceAccount", "backup-ahead-account");
    const role = `arn:aws:iam::123456789012:role/${bucket}`;
    assert.equal(inputAt(account, "metadata.annotations[eks.amazonaws.com/role-arn]"), role);
    const trust = JSON.parse(String(inputAt(made.one("Role", "backup-role-role"), "assumeRolePolicy"))) as unknown;
    assert.match(JSON.stringify(trust), /id\/ABC:sub":"system:serviceaccount:kafka:kafka-backup"/);
    const rights = JSON.parse(String(inputAt(made.one("RolePolicy"), "policy"))) as {
      Statement: { Resource: string }[];
    };
    assert.deepEqual(
      rights.Statement.map(({ Resource }) => Resource),
      [`arn:aws:s3:::${bucket}`, `arn:aws:s3:::${bucket}/dev/kafka/*`],
    );
  });

  it("pass the region of another S3 server to their pods", async () => {
    const made = await stack({ ...SERVER, region: "fr-par" });
    const pods = ["backup-schedule", "backup-restore"].map((name) => podOf(made.one("CronJob", name)));
    assert.deepEqual(
      pods.map((pod) => variablesOf(pod)["BACKUP_REGION"]),
      ["fr-par", "fr-par"],
    );
  });

  it("use an existing bucket without creating one", async () => {
    const made = await stack({ ...AWS, bucket: "ours" });
    assert.deepEqual(made.all("Bucket"), []);
    assert.equal(made.all("RolePolicy").length, 1);
  });

  it("need an AWS provider only if they create a bucket or an IAM role", async () => {
    const providersOf = async (backup: SettingsInput["backup"]) =>
      (await stack(backup)).resources.filter(({ type }) => type === "pulumi:providers:aws").length;
    const own = { enabled: true, region: "eu-central-1", secret: "backup-keys" };
    assert.equal(await providersOf({ ...own, bucket: "ours" }), 0);
    assert.equal(await providersOf({ ...own, bucket: "ours", oidcProvider: OIDC }), 0);
    assert.equal(await providersOf(SERVER), 0);
    assert.equal(await providersOf(own), 1);
    assert.equal(await providersOf({ ...AWS, bucket: "ours" }), 1);
  });

  it("create no IAM role and no annotation with EKS Pod Identity", async () => {
    const backup = { enabled: true, region: "eu-central-1", bucket: "ours", podIdentity: true };
    assert.deepEqual(violatedRules({ backup }), []);
    const made = await stack(backup);
    assert.deepEqual(
      made.resources.filter(({ type }) => type.includes("aws")),
      [],
    );
    const account = made.one("ServiceAccount", "backup-ahead-account");
    assert.equal(inputAt(account, "metadata.name"), "kafka-backup");
    assert.doesNotMatch(JSON.stringify(inputAt(account, "metadata")), /role-arn/);
    assert.equal(variablesOf(podOf(made.one("CronJob", "backup-schedule")))["BACKUP_POD_IDENTITY"], "true");
    assert.equal(variablesOf(podOf(made.one("CronJob", "backup-schedule")))["BACKUP_KEYS"], undefined);
  });

  it("let the IAM role use the bucket's KMS key, and encrypt a new bucket with that key", async () => {
    const kmsKey = "arn:aws:kms:eu-central-1:123456789012:key/0f1e2d3c-aaaa-bbbb-cccc-001122334455";
    const made = await stack({ ...AWS, bucket: "ours", kmsKey });
    const { Statement: rights } = JSON.parse(String(inputAt(made.one("RolePolicy"), "policy"))) as {
      Statement: { Action: string | string[]; Resource: string }[];
    };
    assert.deepEqual(
      rights.filter(({ Resource }) => Resource === kmsKey).map(({ Action }) => Action),
      [["kms:GenerateDataKey", "kms:Decrypt"]],
    );
    const bucket = (await stack({ ...AWS, kmsKey })).one("BucketServerSideEncryptionConfiguration");
    assert.deepEqual(inputAt(bucket, "rules"), [
      {
        applyServerSideEncryptionByDefault: { sseAlgorithm: "aws:kms", kmsMasterKeyId: kmsKey },
        bucketKeyEnabled: true,
      },
    ]);
  });

  it("use the AWS partition of the region in the bucket policy", async () => {
    for (const [region, partition] of [
      ["eu-central-1", "aws"],
      ["cn-north-1", "aws-cn"],
      ["us-gov-west-1", "aws-us-gov"],
      ["eusc-de-east-1", "aws-eusc"],
    ] as const) {
      const made = await stack({ ...AWS, region });
      const { Statement: tls } = JSON.parse(String(inputAt(made.one("BucketPolicy"), "policy"))) as {
        Statement: { Resource: string[] }[];
      };
      assert.match(String(tls[0]?.Resource[0]), new RegExp(`^arn:${partition}:s3:::`));
    }
  });

  it("are skipped with a warning that shows which setting is missing", async () => {
    const waiting: readonly (readonly [SettingsInput["backup"], string])[] = [
      [{}, "backup.region"],
      [{ region: "eu-central-1" }, "backup.oidcProvider"],
      [{ endpoint: "http://s3:7070" }, "backup.bucket"],
      [{ endpoint: "http://s3:7070", bucket: "ours" }, "backup.secret"],
    ];
    for (const [backup, key] of waiting) {
      const input = { backup: { enabled: true, ...backup } };
      const [warning, ...others] = loadTestSettings(input).warnings;
      assert.deepEqual([warning?.rule, warning?.severity, warning?.path, others], ["backup-waits", "warning", key, []]);
      assert.deepEqual(ofBackups(await stack(input.backup)), []);
    }
    assert.deepEqual(violatedRules({ backup: SERVER }), []);
  });

  it("create no resources if they are disabled, and mark their user as absent", async () => {
    const made = await stack({ ...SERVER, enabled: false }, { security: { mode: "scram" } });
    assert.deepEqual(ofBackups(made), []);
    assert.equal(inputAt(made.one("ConfigMap", "users-files"), "data.kafka-platform-backup"), "absent\n");
  });
});
