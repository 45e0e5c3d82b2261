/**
 * Builds the working copy of a stack file. The engine reads this copy, so that the encryption salt and the settings for
 * one machine stay out of the checkout.
 */
import { readdirSync, readFileSync } from "node:fs";
import { basename, join } from "node:path";
import type { JsonObject } from "../../components/shared/settings/path.ts";
import { requireStackFile } from "../../deploy/engine/engine.ts";
import { PROJECT_ROOT } from "../../stacks/projectFolder.ts";
import { parsePulumiYaml } from "../../stacks/settings/files/engineYaml.ts";
import { readStackFileSettings } from "../../stacks/settings/files/stackFile.ts";
import { SettingsError } from "../../stacks/settings/load.ts";
import { addLocalhostListener } from "./localhost.ts";

/**
 * The keys under which a stack file can specify its cluster. The engine treats an unprefixed key as belonging to the
 * project.
 */
const CLUSTER_KEYS = ["kafka-platform:kubernetes", "kubernetes"];

export const specifiesCluster = (stackFile: string): boolean =>
  CLUSTER_KEYS.some((key) => parsePulumiYaml(stackFile).hasIn(["config", key]));

/**
 * Returns the text of a stack file's working copy. It keeps the salt that the engine wrote into the previous copy, and
 * replaces the stack file's cluster with the cluster that the command selected.
 * @param hasLocalPassphrase whether the passphrase was generated here, in which case the stack file's salt belongs to a
 * different passphrase
 */
export function buildStackWorkingCopy(
  stackFile: string,
  previous: string,
  context?: string,
  hasLocalPassphrase = false,
): string {
  const copy = parsePulumiYaml(stackFile);
  const previousSalt: unknown = parsePulumiYaml(previous).get("encryptionsalt");
  const salt = hasLocalPassphrase && previousSalt === copy.get("encryptionsalt") ? undefined : previousSalt;
  if (hasLocalPassphrase) copy.delete("encryptionsalt");
  if (typeof salt === "string" && !copy.has("encryptionsalt")) copy.set("encryptionsalt", salt);
  for (const key of CLUSTER_KEYS) if (copy.hasIn(["config", key])) copy.deleteIn(["config", key]);
  if (context !== undefined) copy.setIn(["config", "kafka-platform:kubernetes", "context"], context);
  return copy.toString();
}

/** Adds the listener through which programs on this machine reach a stack on the local cluster. */
export function addLocalhostAccess(copy: string, stack: string, previous: string, folder: string): string {
  const others = readdirSync(folder)
    .filter((file) => /^Pulumi\..*\.yaml$/.test(file) && file !== workingCopyName(stack))
    .map((file) => readFileSync(join(folder, file), "utf8"));
  const [text = copy] = selectFromStackFile(stack, (stackFile) => [
    addLocalhostListener(copy, stackFile, previous, others),
  ]);
  return text;
}

export const workingCopyName = (stack: string): string => `Pulumi.${stack.replaceAll("/", ".")}.yaml`;

export function selectFromStackFile(stack: string, select: (stackFile: JsonObject) => string[]): string[] {
  try {
    return select(readStackFileSettings(PROJECT_ROOT, basename(stack), requireStackFile(stack)));
  } catch (error) {
    // The program reports an invalid stack file itself.
    if (error instanceof SettingsError) return [];
    throw error;
  }
}
