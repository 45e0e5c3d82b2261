/** The agent commands that register schemas and that proxy the registry. */
import { once } from "node:events";
import { defineJsonCommand } from "../../shared/runtime/agentCommand.ts";
import { AGENT_EXIT_CODES } from "../../shared/runtime/exit.ts";
import { readTextFile } from "../../shared/runtime/input.ts";
import type { SchemaRegistryKind } from "../../shared/services.ts";
import type { ReconcileSchemasOptions } from "./schemas.ts";

export interface SchemasCommandInput extends Pick<ReconcileSchemasOptions, "check" | "alone"> {
  /** The file with the declared schemas, as a JSON object keyed by subject. */
  readonly schemas: string;
  /** The registry's URL, such as `http://schema-registry:8081`. */
  readonly url: string;
  readonly kind: SchemaRegistryKind;
  /** The file with the key that the proxy requires for changes. By default no key is sent. */
  readonly key?: string | undefined;
}

/** How long each request to the bucket is retried. */
const BUCKET_TIMEOUT_MS = 120_000;

export const reconcileSchemasCommand = defineJsonCommand<SchemasCommandInput>({
  name: "schemas",
  description: "Make each declared schema the newest version of its subject, and list undeclared subjects",
  async run({ schemas, url, kind, key: keyFile, check, alone }, { env, deadline, connected, out }) {
    const { reconcileSchemas } = await import("./schemas.ts");
    const { parseSchemasFile } = await import("../schemas/declaration.ts");
    const { SchemaRegistryClient } = await import("./api.ts");
    const { readBucketFromEnv, openBackupStore } = await import("../../backup/job/variables.ts");
    const key = keyFile === undefined ? undefined : readKeyFile(keyFile);
    const options = { check, alone, deadline, declared: parseSchemasFile(readTextFile(schemas)) };
    const api = new SchemaRegistryClient(url, key, kind);
    const bucket = readBucketFromEnv(env);
    if (bucket === undefined || check) return reconcileSchemas(api, options, out);

    const { openRegistryContents } = await import("../../backup/job/schemas/contents.ts");
    const { seedRegistryFromBackup } = await import("./seedFromBackup.ts");
    const { backUpAfterRegistration } = await import("./backUpSchemas.ts");
    const registry = openRegistryContents(kind, url, key);
    const openBucketStore = () =>
      openBackupStore(bucket, () => ({ deadline: Date.now() + BUCKET_TIMEOUT_MS, say: out.progress }), env);
    await seedRegistryFromBackup(registry, openBucketStore, { deadline, say: out.progress }, out);
    return reconcileSchemas(
      api,
      { ...options, registered: () => backUpAfterRegistration(registry, openBucketStore, connected, out) },
      out,
    );
  },
});

export interface RegistryProxyCommandInput {
  readonly port: number;
  /** The registry's URL, such as `http://127.0.0.1:8082`. */
  readonly upstream: string;
  /** The path under which the registry serves Confluent's API. */
  readonly prefix: string;
  /** The file with the key that changes require. Without it, everyone may change schemas. */
  readonly key?: string | undefined;
}

export const registryProxyCommand = defineJsonCommand<RegistryProxyCommandInput>({
  name: "registry-proxy",
  description: "Proxy a schema registry, with Confluent's API at the root path; runs until stopped",
  async run({ port, upstream, prefix, key: keyFile }, { out }) {
    const { createRegistryProxy } = await import("./proxy.ts");
    const key = keyFile === undefined ? undefined : () => readKeyFile(keyFile);
    const server = createRegistryProxy({ upstream: new URL(upstream), prefix, key }).listen(port);
    await once(server, "listening");
    out.line(`listening on port ${port}`);
    await new Promise((resolve) => process.once("SIGTERM", resolve));
    server.close();
    await once(server, "close");
    return AGENT_EXIT_CODES.ok;
  },
});

const readKeyFile = (file: string): string => readTextFile(file).trim();
