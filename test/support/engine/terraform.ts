/**
 * Validates and applies the program's AWS resources with the real Terraform AWS provider. Pulumi's AWS plugin is built
 * on that provider, so a Terraform configuration with the same inputs goes through the same validation. A local server
 * replaces AWS.
 */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { homedir, tmpdir } from "node:os";
import { delimiter, join } from "node:path";
import { findFreePorts } from "../../../bench/brokers.ts";
import { runHostCommand } from "../../../local/run.ts";
import { pollUntil } from "../cluster/kube.ts";
import type { RecordedResource } from "../mocks/registration.ts";

interface Block {
  readonly attributes?: Readonly<Record<string, unknown>>;
  readonly block_types?: Readonly<Record<string, { readonly block: Block }>>;
}
type Schemas = Readonly<Record<string, { readonly block: Block }>>;
type Values = Readonly<Record<string, unknown>>;

const onPath = (program: string): boolean =>
  (process.env["PATH"] ?? "").split(delimiter).some((folder) => existsSync(join(folder, program)));

/** The folder that contains the provider: $TERRAFORM_PLUGINS, or one of Terraform's default folders. */
const plugins = [
  process.env["TERRAFORM_PLUGINS"] ?? "",
  join(homedir(), ".terraform.d/plugins"),
  "/usr/local/share/terraform/plugins",
].find((folder) => existsSync(join(folder, "registry.terraform.io/hashicorp/aws")));

/** Whether Terraform, its AWS provider and the AWS mock server moto are installed. */
export const canApplyToAws = plugins !== undefined && onPath("terraform") && onPath("moto_server");

export interface MockAws {
  /** Applies the resources as the program registered them, and rejects with Terraform's error if that fails. */
  apply(resources: readonly RecordedResource[]): Promise<void>;
  /** Sends an unauthenticated request to the S3 API and returns the response as text. */
  ask(path: string): Promise<string>;
  stop(): Promise<void>;
}

export async function startMockAws(): Promise<MockAws> {
  const folder = mkdtempSync(join(tmpdir(), "aws-"));
  const [port = 0] = await findFreePorts(1);
  const endpoint = `http://127.0.0.1:${port}`;
  const server = spawn("moto_server", ["-H", "127.0.0.1", "-p", String(port)], { stdio: "ignore" });
  await pollUntil(
    "moto to answer",
    60,
    async () => (await fetch(`${endpoint}/moto-api/`).catch(() => undefined))?.ok ?? false,
  );
  const env = { ...process.env, CHECKPOINT_DISABLE: "1", AWS_EC2_METADATA_DISABLED: "true" };
  const terraform = (...args: string[]) => runHostCommand("terraform", args, { cwd: folder, env });
  const services = ["s3", "s3control", "iam", "kms", "sts"].map((name) => [name, endpoint]);
  const skipped = ["credentials_validation", "metadata_api_check", "requesting_account_id", "region_validation"];
  const provider: Record<string, unknown> = {
    region: "eu-central-1",
    access_key: "test",
    secret_key: "test",
    s3_use_path_style: true,
    ...(Object.fromEntries(skipped.map((name) => [`skip_${name}`, true])) as Record<string, boolean>),
    endpoints: Object.fromEntries(services),
  };
  writeFileSync(join(folder, "provider.tf.json"), JSON.stringify({ provider: { aws: provider } }));
  await terraform("init", `-plugin-dir=${plugins ?? ""}`);
  const known = JSON.parse(await terraform("providers", "schema", "-json")) as {
    provider_schemas: Readonly<Record<string, { resource_schemas: Schemas }>>;
  };
  const schemas = Object.values(known.provider_schemas)[0]?.resource_schemas ?? {};
  return {
    apply: async (resources) => {
      writeFileSync(join(folder, "resources.tf.json"), JSON.stringify({ resource: configuration(resources, schemas) }));
      await terraform("validate");
      await terraform("apply", "-auto-approve");
    },
    ask: async (path) => (await fetch(`${endpoint}${path}`)).text(),
    stop: async () => {
      server.kill();
      await once(server, "exit");
      rmSync(folder, { recursive: true, force: true });
    },
  };
}

const snake = (text: string): string =>
  text.replace(/[A-Z]/g, (letter) => `_${letter.toLowerCase()}`).replace(/^_/, "");

/** Converts a Pulumi type, such as `aws:s3/bucketPolicy:BucketPolicy`, to Terraform's `aws_s3_bucket_policy`. */
function kindOf(type: string, schemas: Schemas): string {
  const [, service = "", name = ""] = /^aws:(\w+)\/\w+:(\w+)$/.exec(type) ?? [];
  const kind = `aws_${service}_${snake(name)}`;
  if (!(kind in schemas)) throw new Error(`the AWS provider has no ${kind} for ${type}`);
  return kind;
}

/**
 * Builds the Terraform resources. Each resource depends on all earlier resources, because the program registers buckets
 * and roles before the resources that refer to them.
 */
function configuration(resources: readonly RecordedResource[], schemas: Schemas): Record<string, Values> {
  const made: Record<string, Record<string, unknown>> = {};
  const before: string[] = [];
  for (const { type, name, inputs } of resources) {
    const kind = kindOf(type, schemas);
    const block = schemas[kind]?.block ?? {};
    (made[kind] ??= {})[name] = { ...converted(block, inputs, name), depends_on: [...before] };
    before.push(`${kind}.${name}`);
  }
  return made;
}

function converted(block: Block, values: Values, path: string): Values {
  const entries = Object.entries(values).filter(([key, value]) => value !== undefined && !key.startsWith("__"));
  return Object.fromEntries(
    entries.map(([key, value]) => {
      // Pulumi uses plural names for lists, and plain objects for blocks that can occur at most once.
      const plain = snake(key);
      const name = [plain, plain.replace(/ies$/, "y"), plain.replace(/s$/, "")].find(
        (one) => one in (block.attributes ?? {}) || one in (block.block_types ?? {}),
      );
      if (name === undefined) throw new Error(`the AWS provider has no ${path}.${key}`);
      const inner = block.block_types?.[name]?.block;
      const list = Array.isArray(value) ? (value as Values[]) : [value as Values];
      return [name, inner ? list.map((one) => converted(inner, one, `${path}.${key}`)) : value];
    }),
  );
}
