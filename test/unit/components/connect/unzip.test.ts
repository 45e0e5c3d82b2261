import assert from "node:assert/strict";
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { Zip, ZipPassThrough, zipSync } from "fflate";
import { extractZipFile } from "../../../../components/connect/job/fetcher/unzip.ts";

describe("unpacking a plugin's ZIP archive", () => {
  let folder: string;
  const target = (...path: string[]) => join(folder, "plugin", ...path);
  const extract = (archive: Uint8Array) => {
    writeFileSync(join(folder, "plugin.zip"), archive);
    return extractZipFile(join(folder, "plugin.zip"), target());
  };
  beforeEach(() => {
    folder = mkdtempSync(join(tmpdir(), "unzip-"));
  });
  afterEach(() => {
    rmSync(folder, { recursive: true });
  });

  it("accepts names that only start with two dots", async () => {
    await extract(zipSync({ "..data/x": Buffer.from("x"), "..y": Buffer.from("y") }));
    assert.equal(readFileSync(target("..data/x"), "utf8"), "x");
    assert.equal(readFileSync(target("..y"), "utf8"), "y");
  });

  it("rejects names that lead out of the folder", async () => {
    for (const name of ["..", "../x", "lib/../../x", join(folder, "x")]) {
      await assert.rejects(extract(zipSync({ [name]: Buffer.from("x") })), /expected a file inside/);
      assert.deepEqual(readdirSync(folder), ["plugin.zip"]);
    }
  });

  it("leaves a nested jar intact if its size follows the data, as in archives that were written to a stream", async () => {
    const jar = Buffer.from(zipSync({ "A.class": Buffer.from("a"), "B.class": Buffer.from("b") }));
    const chunks: Uint8Array[] = [];
    const archive = new Zip((_error, chunk) => chunks.push(chunk));
    const entry = new ZipPassThrough("a.jar");
    archive.add(entry);
    entry.push(jar, true);
    archive.end();
    await extract(Buffer.concat(chunks));
    assert.deepEqual(readdirSync(target()), ["a.jar"]);
    assert.deepEqual(readFileSync(target("a.jar")), jar);
  });
});
