/** Writes what a stack registers as the program that somebody would write for this one stack by hand: resource after resource, plain. */
import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { bundlePrograms } from "../agent/bundle.ts";
import type { Settings } from "../components/settings.ts";
import { platform } from "../stacks/platform.ts";
import { providers } from "../stacks/provider.ts";
import { record } from "../test/support/record.ts";
import type { RecordedResource } from "../test/support/registration.ts";

/** Longer texts are files beside a program. */
const INLINE = 2_000;
/** Groups whose classes the SDK has under a shorter name. */
const GROUPS: Readonly<Record<string, string>> = {
  "networking.k8s.io": "networking",
  "rbac.authorization.k8s.io": "rbac",
};

export interface HandWritten {
  readonly resources: number;
}

/** @param folder of the program, where its index.ts and data go */
export async function writeByHand(folder: string, settings: Settings): Promise<HandWritten> {
  const programs = await bundlePrograms();
  const { resources } = await record(() => platform(settings, providers(settings), programs));
  const files: string[] = [];
  mkdirSync(join(folder, "files"), { recursive: true });

  const literal = (value: unknown): string => {
    if (typeof value === "string" && value.length > INLINE) {
      files.push(value);
      const file = `files/${files.length}.txt`;
      writeFileSync(join(folder, file), value);
      return `readFileSync(${JSON.stringify(file)}, "utf8")`;
    }
    if (Array.isArray(value)) return `[${value.map(literal).join(", ")}]`;
    if (typeof value === "object" && value !== null) {
      const entries = Object.entries(value).map(([key, one]) => `${JSON.stringify(key)}: ${literal(one)}`);
      return `{ ${entries.join(", ")} }`;
    }
    return JSON.stringify(value);
  };
  const written = resources.flatMap((resource) => {
    const made = constructorOf(resource);
    return made === undefined
      ? []
      : [
          `new ${made}(${JSON.stringify(resource.name)}, ${literal(resource.inputs)}, ${made.startsWith("random") ? "{}" : "options"});`,
        ];
  });
  writeFileSync(
    join(folder, "index.ts"),
    [
      'import { readFileSync } from "node:fs";',
      'import * as kubernetes from "@pulumi/kubernetes";',
      'import * as random from "@pulumi/random";',
      'const provider = new kubernetes.Provider("kubernetes", {});',
      "const options = { provider };",
      ...written,
    ].join("\n"),
  );
  return { resources: written.length };
}

function constructorOf({ type, custom }: RecordedResource): string | undefined {
  if (!custom) return undefined;
  const [owner = "", group = "", kind = ""] = type.split(":");
  if (owner === "random") return `random.${kind}`;
  const [api = "", version = ""] = group.split("/");
  if (owner !== "kubernetes") return undefined;
  const short = GROUPS[api] ?? api;
  return short.includes(".") ? "kubernetes.apiextensions.CustomResource" : `kubernetes.${short}.${version}.${kind}`;
}
