/**
 * Generates the program that someone would write by hand for a single stack. It declares the stack's resources one
 * after another, with literal inputs.
 */
import { mkdirSync, readFileSync, symlinkSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { parse, stringify } from "yaml";
import { bundlePrograms } from "../agent/bundle.ts";
import type { Settings } from "../components/settings.ts";
import { registerPlatform } from "../stacks/platform.ts";
import { PROJECT_ROOT } from "../stacks/projectFolder.ts";
import { createProviders } from "../stacks/provider.ts";
import { recordProgram } from "../test/support/mocks/record.ts";
import type { RecordedResource } from "../test/support/mocks/registration.ts";

/** Longer strings are stored in files next to the program. */
const MAX_INLINE_LENGTH = 2_000;
/** The API groups that have a shorter name in the SDK. */
const SDK_GROUP_NAMES: Readonly<Record<string, string>> = {
  "networking.k8s.io": "networking",
  "rbac.authorization.k8s.io": "rbac",
};

const moduleUrl = (path: string): string => JSON.stringify(pathToFileURL(join(PROJECT_ROOT, path)).href);
/**
 * Applies the patches that plain `pulumi` gets in this project. The entry point applies only some of them in another
 * project, and does not load the program until Pulumi calls it.
 */
const SDK_PATCHES = `import ${moduleUrl("deploy/program.mjs")};
import { quietRunnerSdk } from ${moduleUrl("deploy/engine/pulumiRunner.mjs")};
quietRunnerSdk();
`;

export interface BaselineProgramSummary {
  readonly resources: number;
}

/** @param folder the folder of the new Pulumi project, which gets the same packages and runtime options as this project */
export async function writeBaselineProgram(folder: string, settings: Settings): Promise<BaselineProgramSummary> {
  const programs = await bundlePrograms();
  const { resources } = await recordProgram(() => registerPlatform(settings, createProviders(settings), programs));
  const files: string[] = [];
  mkdirSync(join(folder, "files"), { recursive: true });
  const { runtime } = parse(readFileSync(join(PROJECT_ROOT, "Pulumi.yaml"), "utf8")) as { runtime: unknown };
  writeFileSync(join(folder, "Pulumi.yaml"), stringify({ name: "listed-objects", runtime }));
  writeFileSync(join(folder, "package.json"), '{ "type": "module", "main": "index.mjs" }\n');
  writeFileSync(join(folder, "patches.mjs"), SDK_PATCHES);
  symlinkSync(join(PROJECT_ROOT, "node_modules"), join(folder, "node_modules"));

  const literal = (value: unknown): string => {
    if (typeof value === "string" && value.length > MAX_INLINE_LENGTH) {
      files.push(value);
      const file = `files/${files.length}.txt`;
      writeFileSync(join(folder, file), value);
      return `readFileSync(${JSON.stringify(file)}, "utf8")`;
    }
    if (Array.isArray(value)) return `[${value.map(literal).join(", ")}]`;
    if (typeof value === "object" && value !== null) {
      const entries = Object.entries(value).map(([key, item]) => `${JSON.stringify(key)}: ${literal(item)}`);
      return `{ ${entries.join(", ")} }`;
    }
    return JSON.stringify(value);
  };
  const statements = resources.flatMap((resource) => {
    const className = sdkClassName(resource);
    return className === undefined
      ? []
      : [
          `new ${className}(${JSON.stringify(resource.name)}, ${literal(resource.inputs)}, ${className.startsWith("random") ? "{}" : "options"});`,
        ];
  });
  writeFileSync(
    join(folder, "index.mjs"),
    [
      'import "./patches.mjs";',
      'import { readFileSync } from "node:fs";',
      'import * as kubernetes from "@pulumi/kubernetes";',
      'import * as random from "@pulumi/random";',
      'const provider = new kubernetes.Provider("kubernetes", {});',
      "const options = { provider };",
      ...statements,
    ].join("\n"),
  );
  return { resources: statements.length };
}

function sdkClassName({ type, custom }: RecordedResource): string | undefined {
  if (!custom) return undefined;
  const [owner = "", group = "", kind = ""] = type.split(":");
  if (owner === "random") return `random.${kind}`;
  const [api = "", version = ""] = group.split("/");
  if (owner !== "kubernetes") return undefined;
  const short = SDK_GROUP_NAMES[api] ?? api;
  return short.includes(".") ? "kubernetes.apiextensions.CustomResource" : `kubernetes.${short}.${version}.${kind}`;
}
