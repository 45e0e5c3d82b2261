/** Runs the command of AKHQ's container in a folder that stands in for the image, and reads the flags that Java would get. */
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { getAtPath } from "../../../../components/shared/settings/path.ts";
import { findJvmWorkload } from "../../../../stacks/settings/jvms.ts";
import { loadTestSettings } from "../../../support/settings/load.ts";

const jmx = (...properties: string[]): string[] => properties.map((one) => `-Dcom.sun.management.jmxremote${one}`);
const OPEN_JMX = jmx("", ".port=8686", ".local.only=false", ".authenticate=false", ".ssl=false");

describe("the command of AKHQ's image", () => {
  const containerOf = (image: string) => {
    const { settings } = loadTestSettings({ ui: { enabled: true, product: "akhq", image } });
    return findJvmWorkload(settings, "kafka-ui")?.template.spec.containers[0];
  };
  const isReplaced = (image: string): boolean =>
    ["command", "args"].some((key) => getAtPath(containerOf(image), [key]) !== undefined);

  it("is replaced in a copy of the official image, but not in a custom image", () => {
    assert.equal(isReplaced("registry.test/mirror/tchiotludo/akhq:0.26.0"), true);
    assert.equal(isReplaced("registry.test/team/akhq:1.0.0"), false);
  });

  it("gets flags that bind JMX to the loopback interface if it stays in place", () => {
    const variable = containerOf("registry.test/team/akhq:1.0.0")?.env?.find(({ name }) => name === "JAVA_OPTS");
    assert.match(String(getAtPath(variable, ["value"])), / -Dcom\.sun\.management\.jmxremote\.host=127\.0\.0\.1\b/);
  });
});

for (const login of [null, "people"]) {
  describe(`AKHQ ${login === null ? "without" : "with"} a login`, () => {
    let folder: string;
    const write = (name: string, lines: readonly string[]): void => {
      writeFileSync(join(folder, name), `${lines.join("\n")}\n`, { mode: 0o755 });
    };

    function javaFlags(variables: Readonly<Record<string, string>> = {}): string[] {
      const env = Object.entries(variables).map(([name, value]) => ({ name, value }));
      const ui = { enabled: true, product: "akhq", login };
      const { settings } = loadTestSettings({ ui, additions: { "kafka-ui": { env } } });
      const container = findJvmWorkload(settings, "kafka-ui")?.template.spec.containers[0];
      const [command, args] = ["command", "args"].map((key) => getAtPath(container, [key]) as string[] | undefined);
      // As in Kubernetes, `command` replaces the image's entry point and its arguments, and `args` only the arguments.
      const words = [...(command ?? ["docker-entrypoint.sh"]), ...(args ?? (command ? [] : ["./akhq"]))];
      const [program = "", ...rest] = words.map((word) => word.replaceAll(/\/(?:app|tmp)\//g, `${folder}/`));
      const options = { cwd: folder, env: { ...variables, PATH: `${folder}:${process.env["PATH"]}` } };
      return execFileSync(program, rest, { ...options, encoding: "utf8" })
        .trim()
        .split("\n");
    }

    beforeEach(() => {
      folder = mkdtempSync(join(tmpdir(), "akhq-"));
      write("docker-entrypoint.sh", ["#!/bin/sh", 'exec "$@"']);
      write("akhq", ["#!/bin/sh", `sed -n '/^-/p' "\${JVM_OPTS_FILE:-jvm.options}"`]);
      write("jvm.options", ["# A comment", "-server", ...OPEN_JMX, "-Da=1"]);
    });
    afterEach(() => {
      rmSync(folder, { recursive: true });
    });

    it("gets the image's flags except for those that open JMX", () => {
      assert.deepEqual(javaFlags(), ["-server", "-Da=1"]);
    });

    it("gets the flags of an added JVM_OPTS_FILE except for those that open JMX", () => {
      write("own.options", [...OPEN_JMX, "-Db=2"]);
      assert.deepEqual(javaFlags({ JVM_OPTS_FILE: "own.options" }), ["-Db=2"]);
    });

    it("keeps a JMX port that requires a login", () => {
      const flags = jmx(".port=8686", ".password.file=/mnt/jmx");
      write("jvm.options", flags);
      assert.deepEqual(javaFlags(), flags);
    });
  });
}
