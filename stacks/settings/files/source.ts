/** Reads the stack's configuration from the Pulumi engine, as a plain tree in the form of a stack file. */
import { isDeepStrictEqual } from "node:util";
import * as pulumi from "@pulumi/pulumi";
import type { JsonObject } from "../../../components/shared/settings/path.ts";
import { SettingsError } from "../../../components/shared/settings/problem.ts";
import { parsePulumiConfigValue } from "./engineValue.ts";
import { resolveProjectRoot } from "./rootFolder.ts";
import { type ParsedStackFile, readStackFile } from "./stackFile.ts";

/**
 * The text that replaces an encrypted value, so that the secret is never shown. Settings must not contain secrets,
 * because they end up in manifests and outputs. The schema rejects this text, which tells the user so.
 */
const SECRET_PLACEHOLDER = "[secret]";
/**
 * The Pulumi SDK exports `isConfigSecret` but omits it from its types, so it needs a cast. If an SDK version lacks the
 * function, secrets are not replaced here, but the engine still masks them in its own output.
 */
const { isConfigSecret } = pulumi.runtime as { isConfigSecret?: (key: string) => boolean };

/**
 * Reads the configuration of the running program. It includes every key in the project's namespace, so that the schema
 * can reject unknown keys. The engine only checks the keys that Pulumi.yaml declares, and nothing inside them.
 * @param isNew whether the file has never been deployed, in which case probable mistakes are errors too
 * @param root the folder of Pulumi.yaml and of the stack file
 * @throws SettingsError if the engine ignored something in the stack file
 */
export function readPulumiConfig(isNew = true, root = resolveProjectRoot(pulumi.getRootDirectory())): JsonObject {
  const prefix = `${pulumi.getProject()}:`;
  const projectEntries = Object.entries(pulumi.runtime.allConfig()).filter(([key]) => key.startsWith(prefix));
  const input = Object.fromEntries(
    projectEntries.map(([key, text]) => {
      const name = key.slice(prefix.length);
      return [name, isConfigSecret?.(key) === true ? SECRET_PLACEHOLDER : parsePulumiConfigValue(name, text)];
    }),
  );
  const file = tryReadStackFile(root);
  const refused = file ? [...file.problems, ...(isNew ? file.doubts : [])] : [];
  if (file && refused.length > 0 && isSourceOf(file, input)) throw new SettingsError(refused);
  return input;
}

/**
 * Returns the stack file, or undefined if it cannot be read. That is not an error, because the engine may have been
 * given a different file.
 */
function tryReadStackFile(root: string): ParsedStackFile | undefined {
  try {
    return readStackFile(root, pulumi.getStack(), undefined, true);
  } catch (error) {
    if (error instanceof SettingsError) return undefined;
    throw error;
  }
}

/**
 * Whether the engine's configuration came from this file, judging by whether both contain the same settings. The
 * `kubernetes` section is not compared, because command-line flags may override it.
 */
function isSourceOf({ input, duplicateKeys }: ParsedStackFile, engineConfig: JsonObject): boolean {
  const ignoredKeys = new Set(["kubernetes", ...duplicateKeys]);
  const comparable = (tree: JsonObject) =>
    Object.fromEntries(Object.entries(tree).filter(([key, value]) => value !== undefined && !ignoredKeys.has(key)));
  return isDeepStrictEqual(comparable(input), comparable(engineConfig));
}
