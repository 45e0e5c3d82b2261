/** Command line of the roles around the schema registry: `schemas` and `registry-proxy`. */
import { once } from "node:events";
import { readFileSync } from "node:fs";
import { type Command, Option } from "commander";
import { type BucketPlace, openStore, toldBy } from "../backup/variables.ts";
import type { RoleContext } from "../rollout/job.ts";
import { EXIT } from "../shared/runtime/exit.ts";
import type { Common } from "../shared/runtime/options.ts";
import { SERVICES } from "../shared/services.ts";
import { REGISTRIES, type RegistryKind } from "./distributions.ts";

interface Schemas extends Common, Partial<BucketPlace> {
  readonly schemas: string;
  readonly url: string;
  readonly key?: string;
  readonly check: boolean;
  readonly alone: boolean;
  readonly kind: RegistryKind;
}
interface Proxy extends Common {
  readonly port: number;
  readonly upstream: string;
  readonly prefix: string;
  readonly key?: string;
}

/** How long each request to the bucket is tried. */
const BUCKET_MS = 120_000;

export function addRegistryRoles(
  role: (name: string, timeout: number) => Command,
  {
    runAction,
    positiveInteger,
    connected,
    env,
  }: Pick<RoleContext, "runAction" | "positiveInteger" | "connected" | "env">,
): void {
  const { bucketOptions } = toldBy(env);
  bucketOptions(role("schemas", 300_000), false)
    .description(
      "Register the declared schemas that a schema registry does not have, and name what others have registered",
    )
    .requiredOption("--schemas <file>", "declared schemas, a JSON object by subject")
    .requiredOption("--url <url>", "the registry, such as http://schema-registry:8081")
    .option("--key <file>", "what the registry asks of whoever changes something")
    .addOption(new Option("--kind <name>", "which registry it is").choices(REGISTRIES).default("apicurio"))
    .option("--check", "only say what differs; exit code 2 when something does", false)
    .option("--alone", "nobody else registers schemas: those of others are drift", false)
    .action(({ schemas, url, key, ...options }: Schemas) =>
      runAction(options, async (out) => {
        const [{ reconcileSchemas }, { RegistryApi }, { openContents }] = await Promise.all([
          import("./job/schemas.ts"),
          import("./job/api.ts"),
          import("./job/contents.ts"),
        ]);
        const declared = JSON.parse(readFileSync(schemas, "utf8")) as Record<string, string>;
        const shown = key === undefined ? undefined : keyOf(key);
        const asked = { ...options, declared, deadline: Date.now() + options.timeout };
        const api = new RegistryApi(url, shown);
        const { bucket } = options;
        if (bucket === undefined || options.check) return reconcileSchemas(api, asked, out);

        const registry = openContents(options.kind, url, shown);
        const open = () =>
          openStore({ ...options, bucket }, () => ({ deadline: Date.now() + BUCKET_MS, say: out.progress }), env);
        const { beginWithBackup } = await import("./job/first.ts");
        await beginWithBackup(registry, open, { deadline: asked.deadline, say: out.progress }, out);
        const registered = async () => {
          const { backUpAfter } = await import("./job/after.ts");
          await backUpAfter(registry, open, (body) => connected(options, body), out);
        };
        return reconcileSchemas(api, { ...asked, registered }, out);
      }),
    );
  role("registry-proxy", 60_000)
    .description("Stand in front of a schema registry, with Confluent's API at the root path; runs until it is stopped")
    .requiredOption("--upstream <url>", "the registry, such as http://127.0.0.1:8082")
    .option("--port <n>", "port to listen on", positiveInteger, SERVICES.schemaRegistry.port)
    .option("--prefix <path>", "path below which the registry has that API", "")
    .option("--key <file>", "what requests show that change something; without it everybody may")
    .action(({ key, ...options }: Proxy) =>
      runAction(options, async (out) => {
        const { registryProxy } = await import("./job/proxy.ts");
        const server = registryProxy({
          upstream: new URL(options.upstream),
          prefix: options.prefix,
          key: key === undefined ? undefined : () => keyOf(key),
        }).listen(options.port);
        await once(server, "listening");
        out.line(`listening on port ${options.port}`);
        await once(process, "SIGTERM");
        server.close();
        await once(server, "close");
        return EXIT.ok;
      }),
    );
}

const keyOf = (file: string): string => readFileSync(file, "utf8").trim();
