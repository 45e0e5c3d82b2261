/** Builds the committed jars again, because an edit of their sources would otherwise never reach a broker. */
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { createHash } from "node:crypto";
import { mkdtempSync, readdirSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { basename, delimiter, dirname, join } from "node:path";
import { unzipSync } from "fflate";
import { installDebianPackages } from "../../local/debianPackages.ts";
import { findExecutable } from "../../local/host.ts";
import { PROJECT_ROOT } from "../../stacks/projectFolder.ts";
import { projectPath } from "../support/paths.ts";
import { findJavaHome } from "../support/processes/jdk.ts";

const COMMITTED = execFileSync("git", ["ls-files", "*.jar"], { cwd: PROJECT_ROOT, encoding: "utf8" })
  .trim()
  .split("\n");

/** The entries are compared instead of the files, because the compressed bytes depend on the JDK's zlib. */
const checksumsOf = (jar: string) =>
  Object.entries(unzipSync(readFileSync(jar))).map(
    ([name, content]) => `${name} ${createHash("sha256").update(content).digest("hex")}`,
  );

describe("the committed jars", () => {
  let work: string;
  let env: NodeJS.ProcessEnv;
  before(async () => {
    work = mkdtempSync(join(tmpdir(), "kafka-platform-jars-"));
    const maven = findExecutable("mvn") ?? "/usr/bin/mvn";
    await installDebianPackages({ maven }, join(work, "packages.log"), console.log);
    // Each release of the compiler writes slightly different class files.
    const jdk = await findJavaHome([25]);
    env = { ...process.env, JAVA_HOME: jdk, PATH: [join(jdk, "bin"), process.env["PATH"]].join(delimiter) };
  });
  after(() => {
    rmSync(work, { recursive: true });
  });

  for (const [folder, jars] of Map.groupBy(COMMITTED, (jar) => dirname(jar))) {
    it(`in ${folder} match their sources`, () => {
      const output = mkdtempSync(join(work, "built-"));
      execFileSync(process.execPath, [projectPath(folder, "make.ts"), output], { env });
      assert.deepEqual(
        readdirSync(output).sort(),
        jars.map((jar) => basename(jar)),
      );
      for (const jar of jars) {
        assert.deepEqual(
          checksumsOf(projectPath(jar)),
          checksumsOf(join(output, basename(jar))),
          `${jar} differs from its sources. Run \`node ${folder}/make.ts\` with JDK 25, and commit the jar.`,
        );
      }
    });
  }
});
