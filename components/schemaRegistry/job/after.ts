/** A backup once schemas were registered: until the next one by schedule nobody else would know their ids. */

import type { Cluster } from "../../../kafka/client/connection.ts";
import { explain } from "../../../kafka/client/retry.ts";
import { backup } from "../../backup/metadata/make.ts";
import type { Store } from "../../backup/metadata/store.ts";
import type { RegistryContents } from "../../backup/schemas/contents.ts";
import type { ExitCode } from "../../shared/runtime/exit.ts";
import type { Output } from "../../shared/runtime/output.ts";

const LONGEST_MS = 60_000;

/** Whatever goes wrong with it, the schemas are registered. */
export async function backUpAfter(
  registry: RegistryContents,
  open: () => Promise<Store>,
  connected: (body: (cluster: Cluster) => Promise<ExitCode>) => Promise<ExitCode>,
  out: Output,
): Promise<void> {
  try {
    const store = await open();
    const retry = { deadline: Date.now() + LONGEST_MS, say: out.progress };
    const options = { reason: "change", keep: Number.POSITIVE_INFINITY, registry, retry } as const;
    await connected((cluster) => backup(cluster, store, options, { ...out, document: () => undefined }));
  } catch (error) {
    out.line(`these ids are in no backup before the next one by schedule: ${explain(error)}`);
  }
}
