/** `npm run render`: a stack as plain Kubernetes YAML, for GitOps and for whoever would rather read it than run Pulumi. */
import { randomBytes } from "node:crypto";
import { join } from "node:path";
import { Command, InvalidArgumentError } from "commander";
import type { Settings } from "../../components/settings.ts";
import { requireVersion } from "../../kafka/versions.ts";
import { formatProblem, SettingsError } from "../../stacks/settings/load.ts";
import { CLUSTER_ID, lacksClusterId } from "../render/clusterId.ts";
import { afterFirstStart, writeManifests } from "../render/folder.ts";
import { type StackOptions, settingsFromOptions, stackOptions } from "./settingsFlags.ts";

interface Options extends StackOptions {
  readonly out: string;
  readonly clusterId?: string;
}

const program = stackOptions(new Command("render"))
  .description("Writes one YAML file a Kubernetes object, and a kustomization.yaml that lists them. Secrets stay out.")
  .requiredOption("--out <folder>", "where to write; empty, missing, or written by an earlier rendering")
  .option(
    "--cluster-id <id>",
    "the KRaft cluster id; otherwise a placeholder stands in for it, under which no new node starts",
    id,
  )
  .showHelpAfterError()
  .action(async (options: Options) => {
    if (options.stack === undefined && options.preset === undefined) {
      program.error("error: name a stack with --stack, or a preset with --preset and --env");
    }
    const { settings, warnings } = settingsFromOptions(options);
    for (const warning of warnings) console.error(`warning: ${formatProblem(warning)}`);
    const title = `The ${settings.preset} platform, ${settings.environment}; made by \`npm run render\`.`;
    // Loads Pulumi's SDK, for which a refusal need not wait.
    const { renderStack } = await import("../render/objects.ts");
    const rendered = await renderStack(settings, options.clusterId);
    const files = writeManifests(options.out, rendered, title);
    console.log(`${files.length} files in ${options.out}`);
    if (lacksClusterId(rendered)) {
      const id = randomBytes(16).toString("base64url");
      console.log(`No node starts without a cluster id. A new cluster may have this one: --cluster-id=${id}`);
    }
    if (mayBeDynamic(settings))
      console.log(
        "The quorum is static, as nothing here tells whether the cluster runs already. For a new one set coordination.quorum=dynamic: " +
          "then its number of controllers can change, and a lost volume is replaced.",
      );
    console.log(`kubectl apply --server-side -k ${options.out}`);
    for (const file of afterFirstStart(rendered))
      console.log(`Once all nodes are Ready: kubectl apply --server-side -f ${join(options.out, file)}`);
  });

try {
  await program.parseAsync();
} catch (error) {
  if (!(error instanceof Error)) throw error;
  console.error(error instanceof SettingsError ? error.message : `error: ${error.message}`);
  process.exitCode = 1;
}

/** Whether somebody has yet to choose the kind of quorum, which an `up` would do. */
function mayBeDynamic({ coordination, kafka }: Settings): boolean {
  return coordination.mode === "kraft" && coordination.quorum === null && requireVersion(kafka.version).dynamicQuorum;
}

/** Kafka's Uuid in text: 16 bytes of URL-safe base64 without padding; or the placeholder, for a cluster that has begun under it. */
function id(text: string): string {
  if (text === CLUSTER_ID || /^[\w-]{22}$/.test(text)) return text;
  throw new InvalidArgumentError("expected 22 characters of URL-safe base64, as `kafka-storage.sh random-uuid` prints");
}
