import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { zipSync } from "fflate";
import { createZipBuffer, extractZipBuffer } from "../../../../components/backup/job/schemas/zip.ts";

const FILES = new Map([
  ["1.Content.json", '{"id":1}'],
  ["größe.json", "ü"],
  ["empty", ""],
]);
/** The same files, written by the ZIP code of commit 7152b08. */
const RELEASED_ARCHIVE = Buffer.from(
  "UEsDBBQAAAgAAAAAIQDF+F1ECAAAAAgAAAAOAAAAMS5Db250ZW50Lmpzb257ImlkIjoxfVBLAwQUAAAIAAAAACEA1WnZYwIAAAACAAAADAAAAGdyw7bDn2UuanNvbsO8UEsDBBQAAAgAAAAAIQAAAAAAAAAAAAAAAAAFAAAAZW1wdHlQSwECFAAUAAAIAAAAACEAxfhdRAgAAAAIAAAADgAAAAAAAAAAAAAAAAAAAAAAMS5Db250ZW50Lmpzb25QSwECFAAUAAAIAAAAACEA1WnZYwIAAAACAAAADAAAAAAAAAAAAAAAAAA0AAAAZ3LDtsOfZS5qc29uUEsBAhQAFAAACAAAAAAhAAAAAAAAAAAAAAAAAAUAAAAAAAAAAAAAAAAAYAAAAGVtcHR5UEsFBgAAAAADAAMAqQAAAIMAAAAAAA==",
  "base64",
);
const extractTexts = (archive: Buffer) => [...extractZipBuffer(archive)].map(([name, data]) => [name, String(data)]);

describe("ZIP archives of a schema registry", () => {
  it("can be read if a released version wrote them", () => {
    assert.deepEqual(extractTexts(RELEASED_ARCHIVE), [...FILES]);
  });

  it("are written so that another reader finds the files in order, with correct checksums", () => {
    const script = `import io, json, sys, zipfile
archive = zipfile.ZipFile(io.BytesIO(sys.stdin.buffer.read()))
print(json.dumps([[name, archive.read(name).decode()] for name in archive.namelist()]))`;
    const output = execFileSync("python3", ["-c", script], { input: createZipBuffer(FILES), encoding: "utf8" });
    assert.deepEqual(JSON.parse(output), [...FILES]);
  });

  it("may be compressed, and have UTF-8 names that are not marked as such", () => {
    const archive = Buffer.from(zipSync({ "größe.json": Buffer.from("ü".repeat(100)) }));
    const flags = archive.indexOf("PK\x01\x02") + 8;
    archive.writeUInt16LE(0, flags);
    assert.deepEqual(extractTexts(archive), [["größe.json", "ü".repeat(100)]]);
  });

  it("are rejected if they are cut short anywhere", () => {
    for (let length = 0; length < RELEASED_ARCHIVE.length; length++)
      assert.throws(() => extractZipBuffer(RELEASED_ARCHIVE.subarray(0, length)), /not a ZIP archive, or is truncated/);
  });

  it("never lose files beyond the 65,535 that the plain format can count", function () {
    this.timeout(20_000);
    const archive = createZipBuffer(new Map(Array.from({ length: 65_536 }, (_, index) => [`${index}.json`, ""])));
    assert.equal(extractZipBuffer(archive).size, 65_536);

    const zip64Start = archive.lastIndexOf("PK\x06\x06");
    const directoryStart = archive.indexOf("PK\x01\x02");
    const endRecord = Buffer.from(archive.subarray(-22));
    endRecord.writeUInt32LE(zip64Start - directoryStart, 12);
    endRecord.writeUInt32LE(directoryStart, 16);
    const plain = Buffer.concat([archive.subarray(0, zip64Start), endRecord]);
    assert.throws(() => extractZipBuffer(plain), /expected it in the ZIP64 format/);
  });
});
