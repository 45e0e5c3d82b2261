/** The roles that register schemas, and that proxy the registry. */
import { once } from "node:events";
import { EXIT } from "../shared/runtime/exit.ts";
import { readText } from "../shared/runtime/input.ts";
import { orderedRole } from "../shared/runtime/role.ts";
import type { RegistryKind } from "../shared/services.ts";
import type { SchemasAsked } from "./job/schemas.ts";

export interface SchemasOrder extends Pick<SchemasAsked, "check" | "alone"> {
  /** File with the declared schemas, a JSON object by subject. */
  readonly schemas: string;
  /** Of the registry, such as `http://schema-registry:8081`. */
  readonly url: string;
  readonly kind: RegistryKind;
  /** File with the key that the proxy requires for changes. Default none. */
  readonly key?: string | undefined;
}

/** How long each request to the bucket is tried. */
const BUCKET_MS = 120_000;

export const schemasRole = orderedRole<SchemasOrder>({
  name: "schemas",
  description: "Register the declared schemas that the registry lacks, and name those that others have registered",
  async run({ schemas, url, kind, key: keyFile, check, alone }, { env, deadline, connected, out }) {
    const { reconcileSchemas } = await import("./job/schemas.ts");
    const { RegistryApi } = await import("./job/api.ts");
    const { bucketIn, openStore } = await import("../backup/variables.ts");
    const key = keyFile === undefined ? undefined : keyOf(keyFile);
    const asked = { check, alone, deadline, declared: JSON.parse(readText(schemas)) as Record<string, string> };
    const api = new RegistryApi(url, key);
    const bucket = bucketIn(env);
    if (bucket === undefined || check) return reconcileSchemas(api, asked, out);

    const { openContents } = await import("../backup/schemas/contents.ts");
    const { beginWithBackup } = await import("./job/first.ts");
    const { backUpAfter } = await import("./job/after.ts");
    const registry = openContents(kind, url, key);
    const open = () => openStore(bucket, () => ({ deadline: Date.now() + BUCKET_MS, say: out.progress }), env);
    await beginWithBackup(registry, open, { deadline, say: out.progress }, out);
    return reconcileSchemas(api, { ...asked, registered: () => backUpAfter(registry, open, connected, out) }, out);
  },
});

export interface ProxyOrder {
  readonly port: number;
  /** The registry, such as `http://127.0.0.1:8082`. */
  readonly upstream: string;
  /** Path below which the registry has Confluent's API. */
  readonly prefix: string;
  /** File with the key that changes require. Default: everybody may change schemas. */
  readonly key?: string | undefined;
}

export const proxyRole = orderedRole<ProxyOrder>({
  name: "registry-proxy",
  description: "Proxy a schema registry, with Confluent's API at the root path; runs until stopped",
  async run({ port, upstream, prefix, key: keyFile }, { out }) {
    const { registryProxy } = await import("./job/proxy.ts");
    const key = keyFile === undefined ? undefined : () => keyOf(keyFile);
    const server = registryProxy({ upstream: new URL(upstream), prefix, key }).listen(port);
    await once(server, "listening");
    out.line(`listening on port ${port}`);
    await once(process, "SIGTERM");
    server.close();
    await once(server, "close");
    return EXIT.ok;
  },
});

const keyOf = (file: string): string => readText(file).trim();
