/** What the engine says that the stack's configuration is, as the plain tree of a stack file. */
import { isDeepStrictEqual } from "node:util";
import * as pulumi from "@pulumi/pulumi";
import type { Tree } from "../../../components/shared/settings/path.ts";
import { SettingsError } from "../../../components/shared/settings/problem.ts";
import { engineValue } from "./engineValue.ts";
import { rootFolder } from "./rootFolder.ts";
import { readStackFile, type StackFile } from "./stackFile.ts";

/** Stands for an encrypted value: settings become manifests and outputs, so the schema refuses it instead of showing it. */
const SECRET = "[secret]";
/** Exported by the SDK, though left out of its types; without it the engine's own masking of its output remains. */
const { isConfigSecret } = pulumi.runtime as { isConfigSecret?: (key: string) => boolean };

/**
 * The configuration of the running program. Every key of the project's namespace is taken, so that the schema can refuse
 * the unknown ones; the engine checks only those that Pulumi.yaml declares, and nothing inside them.
 * @param isNew whether no `up` has applied the file yet: what is hardly meant is refused then
 * @param root folder of Pulumi.yaml and of the stack's file
 * @throws SettingsError where the engine passed over something in that file
 */
export function pulumiConfigInput(isNew = true, root = rootFolder(pulumi.getRootDirectory())): Tree {
  const prefix = `${pulumi.getProject()}:`;
  const own = Object.entries(pulumi.runtime.allConfig()).filter(([key]) => key.startsWith(prefix));
  const input = Object.fromEntries(
    own.map(([key, text]) => {
      const name = key.slice(prefix.length);
      return [name, isConfigSecret?.(key) === true ? SECRET : engineValue(name, text)];
    }),
  );
  const file = stackFile(root);
  const refused = file ? [...file.problems, ...(isNew ? file.doubts : [])] : [];
  if (file && refused.length > 0 && isSourceOf(file, input)) throw new SettingsError(refused);
  return input;
}

/** The stack's file, unless it can't be read: the engine may have been given another. */
function stackFile(root: string): StackFile | undefined {
  try {
    return readStackFile(root, pulumi.getStack(), undefined, true);
  } catch (error) {
    if (error instanceof SettingsError) return undefined;
    throw error;
  }
}

/** Whether the configuration came out of this file, but for the cluster, which command lines may name instead. */
function isSourceOf({ input, doubled }: StackFile, found: Tree): boolean {
  const open = new Set(["kubernetes", ...doubled]);
  const certain = (tree: Tree) =>
    Object.fromEntries(Object.entries(tree).filter(([key, value]) => value !== undefined && !open.has(key)));
  return isDeepStrictEqual(certain(input), certain(found));
}
