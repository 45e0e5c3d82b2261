/** Lists the names that users' programs and scripts rely on, apart from those under `kafka-platform/components/`. */
import { readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import type { Command } from "commander";
import { createProgram } from "../../cli/parser/program.ts";
import manifest from "../../package.json" with { type: "json" };
import { projectPath } from "./paths.ts";
import { exportsOf } from "./releasedModules.ts";

type NameGroup = readonly [owner: string, names: readonly string[]];

function listExports(file: string): (readonly [name: string, isValue: boolean])[] {
  const source = readFileSync(file, "utf8");
  const modules = source.match(/(?<=^export \* from ")[^"]+/gm) ?? [];
  return [...exportsOf(source), ...modules.flatMap((module) => listExports(join(dirname(file), module)))];
}

function listEntryPoint(specifier: string, file: string): NameGroup[] {
  const exports = listExports(projectPath(file));
  return [
    [`values of ${specifier}`, exports.flatMap(([name, isValue]) => (isValue ? name : []))],
    [`types of ${specifier}`, exports.flatMap(([name, isValue]) => (isValue ? [] : name))],
  ];
}

const listCommands = ({ commands, options }: Command, line: string): NameGroup[] => [
  [
    line,
    [
      ...commands.map((child) => child.name()),
      ...options.flatMap(({ short, long }) => [short ?? [], long ?? []].flat()),
    ],
  ],
  ...commands.flatMap((child) => listCommands(child, `${line} ${child.name()}`)),
];

export const listPublicNames = (): ReadonlyMap<string, readonly string[]> =>
  new Map([
    ...listEntryPoint("kafka-platform", "index.ts"),
    ...listEntryPoint("kafka-platform/deploy", "deploy/index.ts"),
    ["npm run", Object.keys(manifest.scripts)],
    ...listCommands(
      createProgram(() => Promise.resolve()),
      "kafka-platform",
    ),
  ]);
