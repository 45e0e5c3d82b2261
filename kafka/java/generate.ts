/**
 * Generates the table of `-XX` flags from real JVMs (`npm run catalogue:java -- <JAVA_HOME>...`). The output is committed,
 * so deployments do not need this script.
 */
import { spawnSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";

const UNLOCK = ["-XX:+UnlockDiagnosticVMOptions", "-XX:+UnlockExperimentalVMOptions"];
const VALUE_TYPES: Readonly<Record<string, string>> = {
  bool: "boolean",
  ccstr: "text",
  ccstrlist: "text",
  double: "decimal",
  int: "signed",
  intx: "signed",
};
const workDir = mkdtempSync(join(tmpdir(), "java-flags-"));

function runJava(home: string, flags: readonly string[]): { output: string; started: boolean } {
  const options = { encoding: "utf8", cwd: workDir, maxBuffer: 2 ** 26 } as const;
  const { stdout, stderr, status, error } = spawnSync(join(home, "bin/java"), [...flags, "-version"], options);
  if (error) throw error;
  return { output: stdout + stderr, started: status === 0 };
}

/** Returns the ranges that start at 0 or 1, because other limits often depend on the processor or its page size. */
function readRanges(home: string): Map<string, string> {
  const { output } = runJava(home, [...UNLOCK, "-XX:+PrintFlagsRanges"]);
  const rows = output.matchAll(/^ *\w+ (\w+) +\[ ([01])(?:\.0+)? +\.\.\. +([\d.]+) \] +\{(?!ARCH|.*pd )/gm);
  return new Map(
    [...rows].flatMap(([, name = "", min, max]): [string, string][] => {
      if (Number(max) <= 100) return [[name, `${min}..${Number(max)}`]];
      return min === "1" ? [[name, "1.."]] : [];
    }),
  );
}

/** Returns each flag's description, such as `unsigned experimental 0..100`. */
function readFlags(home: string): Map<string, string> {
  const ranges = readRanges(home);
  const { output } = runJava(home, [...UNLOCK, "-XX:+PrintFlagsFinal"]);
  return new Map(
    [...output.matchAll(/^ *(\w+) (\w+) +:?= .*\{([^}]*)\} +\{[^}]*\}$/gm)].map(
      ([, type = "", name = "", kind = ""]) => {
        const access = /diagnostic|experimental/.exec(kind)?.[0] ?? "product";
        return [name, `${VALUE_TYPES[type] ?? "unsigned"} ${access} ${ranges.get(name) ?? ""}`.trim()];
      },
    ),
  );
}

/**
 * Returns the obsolete flags and the aliases, which Java accepts with a warning but does not list. It offers Java every
 * word in the JVM's library. The linker stores a word only once if it ends another, so the endings are offered too.
 */
function findToleratedFlags(home: string, listed: ReadonlyMap<string, string>): string[] {
  const words = readFileSync(join(home, "lib/server/libjvm.so"), "latin1").match(/(?<=\0)[A-Z]\w{3,70}(?=\0)/g) ?? [];
  const endings = words.flatMap((word) => [...word.matchAll(/[A-Z]/g)].map(({ index }) => word.slice(index)));
  const candidates = new Set(endings.filter((word) => !listed.has(word) && /[a-z]/.test(word)));
  const file = join(workDir, "options");
  const aliases: string[] = [];
  for (;;) {
    writeFileSync(file, [...candidates].map((word) => `-XX:+${word}\n`).join(""));
    const { output, started } = runJava(home, ["-XX:+IgnoreUnrecognizedVMOptions", `-XX:VMOptionsFile=${file}`]);
    const warned = [...output.matchAll(/warning: (?:Ignoring option|Option) (\w+)/g)].map(([, name = ""]) => name);
    if (started) return [...aliases, ...warned];
    // An alias of a flag with a value does not accept a plus sign.
    const alias = /VM option '(\w+)'/.exec(output)?.[1];
    if (alias === undefined || !candidates.delete(alias)) throw new Error(`Java did not start: ${output}`);
    aliases.push(alias);
  }
}

function readLogTags(home: string): string[] {
  const list = /Available log tags:\s+(.+)/.exec(runJava(home, ["-Xlog:help"]).output)?.[1] ?? "";
  return list.match(/\w+/g) ?? [];
}

function describeJava(home: string): { version: string; release: number; flags: Map<string, string>; tags: string[] } {
  const version = /version "([\d.]+)/.exec(runJava(home, []).output)?.[1] ?? "";
  const flags = readFlags(home);
  for (const name of findToleratedFlags(home, flags)) flags.set(name, "obsolete product");
  return { version, release: Number.parseInt(version, 10), flags, tags: readLogTags(home) };
}

/** Returns a template literal with the names in alphabetical order, wrapped to the width of the source. */
function renderNames(names: readonly string[]): string {
  const lines =
    names
      .toSorted()
      .join(" ")
      .match(/\S.{0,110}(?= |$)/g) ?? [];
  return `\`${lines.length > 1 ? "\n    " : ""}${lines.join("\n    ")}\``;
}

function renderTable(javas: readonly ReturnType<typeof describeJava>[]): string {
  const entries = javas.flatMap(({ release, flags }) => [...flags].map(([name, kind]) => ({ release, name, kind })));
  const flags = [...Map.groupBy(entries, ({ name, kind }) => `${name} ${kind}`).values()].map((same) => ({
    name: same[0]?.name ?? "",
    key: `${same.map(({ release }) => release).join()} ${same[0]?.kind}`,
  }));
  const rows = [...Map.groupBy(flags, ({ key }) => key)].map(
    ([key, members]) => `  "${key}": ${renderNames(members.map(({ name }) => name))},\n`,
  );
  return `/**
 * The \`-XX\` flags of OpenJDK ${javas.map(({ version }) => version).join(", ")} for Linux on x86-64.
 * Generated by \`npm run catalogue:java\`; do not edit.
 */

export const JAVA_RELEASES: readonly number[] = [${javas.map(({ release }) => release).join(", ")}];

/** The names of the flags, keyed by their releases, their type, what unlocks them, and their range if they have one. */
export const JAVA_FLAG_TABLE: Readonly<Record<string, string>> = {
${rows.sort().join("")}};

/** The tags of \`-Xlog\` in any of the releases. */
export const JAVA_LOG_TAGS: string = ${renderNames([...new Set(javas.flatMap(({ tags }) => tags))])};
`;
}

try {
  const homes = process.argv.slice(2);
  if (homes.length === 0) throw new Error("Expected the home folder of each JDK, oldest release first.");
  writeFileSync(join(import.meta.dirname, "flagTable.ts"), renderTable(homes.map(describeJava)));
} finally {
  rmSync(workDir, { recursive: true, force: true });
}
