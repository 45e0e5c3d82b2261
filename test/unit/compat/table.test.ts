/** The table of released names, checked against frozen lists of what the released commits exported. */
import assert from "node:assert/strict";
import { globSync, readFileSync } from "node:fs";
import { GENERATED_FOLDER, renderCompatModules } from "../../../compat/modules.ts";
import { parseReleasedNamesTable, readReleasedNamesTable } from "../../../compat/table.ts";
import manifest from "../../../package.json" with { type: "json" };
import { projectPath } from "../../support/paths.ts";
import { exportsOf, RELEASED_PREFIX, type ReleasedExport, readReleasedExports } from "../../support/releasedModules.ts";

const read = (file: string): string => readFileSync(projectPath(file), "utf8");
const label = ({ path, name, isValue }: ReleasedExport) => `${path}: ${isValue ? "value" : "type"} ${name}`;

describe("the names under kafka-platform/components/", () => {
  const rows = readReleasedNamesTable();
  const released = new Set(readReleasedExports().map(label));
  const published = [...renderCompatModules(rows)].flatMap(([path, source]) =>
    [...exportsOf(source)].map(([name, isValue]) => label({ path, name, isValue })),
  );

  it("include every name that was released", () => {
    const served = new Set(published);
    assert.ok(released.size > 2500);
    assert.deepEqual(
      [...released].filter((name) => !served.has(name)),
      [],
    );
  });

  it("include no other name, and none twice", () => {
    assert.deepEqual(
      published.filter((name) => !released.has(name)),
      [],
    );
    assert.equal(rows.length, released.size);
  });

  it("each refer to an export that exists", () => {
    const missing = [...Map.groupBy(rows, ({ module }) => module)].flatMap(([module, names]) => {
      const exports = exportsOf(read(module));
      return names
        .filter(({ kind, currentName }) => (kind === "type" ? !exports.has(currentName) : !exports.get(currentName)))
        .map(({ path, name, currentName }) => `[${path}] ${name}: ${module} does not export ${currentName}`);
    });
    assert.deepEqual(missing, [], "update compat/table.txt, as compat/README.md describes");
  });

  it("are supported only if docs/package.md lists them, and the paths there lead to the classes", () => {
    const page = read("docs/package.md");
    const supported = rows.filter(({ isSupported }) => isSupported);
    assert.deepEqual(
      supported.filter(({ name }) => !page.includes(`\`${name}\``)),
      [],
    );
    const listed = [...page.matchAll(/^\| `(\w+)` \| `([\w/]+)` \|/gm)];
    const isClass = ([, name, path]: RegExpMatchArray) =>
      supported.some((row) => row.kind === "value" && row.name === name && row.path === path);
    assert.equal(listed.filter(isClass).length, 36);
    assert.ok(page.includes(RELEASED_PREFIX));
  });
});

describe("the package", () => {
  it("publishes its three entry points and the generated modules, and no other path", () => {
    assert.deepEqual(Object.keys(manifest.exports), [".", "./deploy", "./program", "./package.json", "./components/*"]);
    assert.deepEqual(manifest.exports["./components/*"], {
      types: `./types/${GENERATED_FOLDER}/*.d.ts`,
      default: `./${GENERATED_FOLDER}/*.js`,
    });
  });

  it("has no source outside compat/ that imports compat/", () => {
    const folders = "{agent,bench,cli,components,deploy,examples,kafka,local,provider,stacks,tools}";
    const exclude = (path: string) => path.endsWith("node_modules");
    const files = globSync(["*.{ts,mjs}", `${folders}/**/*.{ts,mjs}`], { cwd: projectPath("."), exclude });
    const importsCompat = /(?:from |import |import\(|require\()["`](?:\.[^"`]*\/compat\/|kafka-platform\/components\/)/;
    assert.ok(files.includes("index.ts") && files.includes("stacks/platform.ts"));
    assert.deepEqual(
      files.filter((file) => importsCompat.test(read(file))),
      [],
    );
  });
});

describe("a generated module", () => {
  const render = (...lines: string[]) =>
    renderCompatModules(parseReleasedNamesTable(["[a/b]", ...lines].join("\n"))).get("a/b") ?? "";

  it("marks every name as deprecated that is not supported", () => {
    const source = render("from x.ts", "  value old = current", "  value KafkaX supported", "  command role");
    assert.deepEqual(source.match(/(?<=@deprecated.*\n).*?(?= }|:)/g), ["current as old", "export const role"]);
  });

  it("does not load a module for its types", () => {
    assert.match(render("from x.ts", "  type Old"), /^export type \{[^}]*Old \} from "\.\.\/\.\.\/\.\.\/x\.ts";$/m);
  });

  it("is not generated from a table with an invalid line", () => {
    assert.throws(() => render("from x.ts", "  const old"), /table\.txt:3: found " {2}const old"/);
    assert.throws(() => render("from x.ts", "[c]", "  value old"), /table\.txt:4/);
  });
});
