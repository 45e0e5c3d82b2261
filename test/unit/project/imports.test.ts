/** Checks the dependencies between the source files. */
import assert from "node:assert/strict";
import { globSync, readFileSync } from "node:fs";
import { PROJECT_ROOT } from "../../../stacks/projectFolder.ts";
import { projectPath } from "../../support/paths.ts";
import { listImports } from "../../support/runner/imports.ts";

const SOURCES = ["*.ts", "{agent,bench,cli,components,deploy,kafka,local,provider,stacks,tools}/**/*.ts"];
const FILES = SOURCES.flatMap((pattern) => globSync(pattern, { cwd: PROJECT_ROOT }));
const textOf = (file: string): string => readFileSync(projectPath(file), "utf8");

const imported = (file: string): string[] => listImports(file, textOf(file));

/** Returns the first import cycle that it finds. */
function circleIn(imports: ReadonlyMap<string, readonly string[]>): string[] | undefined {
  const clear = new Set<string>();
  const walk = (file: string, way: readonly string[]): string[] | undefined => {
    if (way.includes(file)) return [...way.slice(way.indexOf(file)), file];
    if (clear.has(file)) return undefined;
    for (const next of imports.get(file) ?? []) {
      const circle = walk(next, [...way, file]);
      if (circle) return circle;
    }
    clear.add(file);
    return undefined;
  };
  for (const file of imports.keys()) {
    const circle = walk(file, []);
    if (circle) return circle;
  }
  return undefined;
}

const EDGES = FILES.flatMap((file) => imported(file).map((next) => [file, next] as const));

/** The layers, lowest first. Folders in the same layer must not import each other. */
const LAYERS = [["kafka/"], ["components/shared/"], ["components/"], ["agent/", "stacks/"], ["deploy/"], ["cli/"]];
const folderOf = (file: string) => LAYERS.flat().find((folder) => file.startsWith(folder));
const layerOf = (file: string) => LAYERS.findIndex((row) => row.includes(folderOf(file) ?? ""));
const mayImport = (from: string, to: string): boolean =>
  layerOf(from) === -1 || layerOf(to) === -1 || folderOf(from) === folderOf(to) || layerOf(to) < layerOf(from);
/** Earlier releases documented running this file by its path. */
const RELEASED_ENTRY = "deploy/commands/deploy.ts";

const componentOf = (file: string): string => /^components\/(\w+)\//.exec(file)?.[1] ?? "";

describe("imports", () => {
  it("have no cycles between files, including type imports and import()", () => {
    const imports = new Map(FILES.map((file) => [file, imported(file)]));
    assert.ok(imports.get("index.ts")?.includes("stacks/platform.ts"));
    assert.equal(circleIn(imports)?.join(" → "), undefined);
  });

  it("point only to lower layers, in the order cli, deploy, agent and stacks, components, components/shared, kafka", () => {
    const upwards = EDGES.filter(([from, to]) => !mayImport(from, to) && from !== RELEASED_ENTRY);
    assert.deepEqual(
      upwards.map((edge) => edge.join(" → ")),
      [],
    );
  });

  it("have no cycles between components", () => {
    const between = EDGES.map((edge) => edge.map(componentOf)).filter(([from, to]) => from && to && from !== to);
    const imports = new Map(
      [...Map.groupBy(between, ([from = ""]) => from)].map(([from, edges]) => [from, edges.map(([, to = ""]) => to)]),
    );
    assert.ok(imports.get("schemaRegistry")?.includes("backup"));
    assert.equal(circleIn(imports)?.join(" → "), undefined);
  });

  it("keep files that create Pulumi resources, which needs an engine, out of the code that checks and describes a stack", () => {
    const found = new Set(["stacks/settings/load.ts", "stacks/contents.ts"]);
    // A component may load such a file with import() once the engine is running.
    const withoutLazyImports = (file: string) => listImports(file, textOf(file).replaceAll("import(", "load("));
    for (const file of found) for (const next of withoutLazyImports(file)) found.add(next);
    assert.ok(found.has("components/ui/objects.ts"));
    const creating = [
      "components/shared/register.ts",
      "components/backup/aws.ts",
      "components/certificates/certManager.ts",
    ];
    assert.deepEqual(
      creating.filter((file) => found.has(file)),
      [],
    );
  });
});

describe("only one file", () => {
  const having = (text: RegExp) => FILES.filter((file) => text.test(textOf(file))).sort();

  it("creates Kubernetes resources in Pulumi, and only one creates the provider", () => {
    assert.deepEqual(having(/\bnew (?:k8s|kubernetes)\.(?!Provider\b)/), ["components/shared/register.ts"]);
    assert.deepEqual(having(/\bnew (?:k8s|kubernetes)\.Provider\b/), ["stacks/provider.ts"]);
  });

  it("writes the record for the next deployment, and only one reads it", () => {
    assert.deepEqual(having(/\bnew pulumi\.Stash\b/), ["stacks/state/write.ts"]);
    assert.deepEqual(having(/\bawait (?:fetchStackOutputs|fetchStateResources)\(/), ["stacks/state/read.ts"]);
    assert.deepEqual(having(/\bawait readPreviousUpdate\(/), ["stacks/checkDeployment.ts"]);
  });
});
