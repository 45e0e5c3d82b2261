/** Tests the configuration of Connect workers, and how they get their plugins. */
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { createHash } from "node:crypto";
import { existsSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { createServer, type Server } from "node:http";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { applyConnectWorkerSettings } from "../../../../components/connect/config/workerSettings.ts";
import { fetchPlugins } from "../../../../components/connect/job/fetcher/fetch.ts";
import { flattenProperties } from "../../../../kafka/properties.ts";

const CONVERTER = "io.confluent.connect.avro.AvroConverter";
const namespace = { name: "kafka", clusterDomain: "cluster.local" };

describe("workers of Kafka Connect", () => {
  const told = (registry: boolean, image?: string) =>
    Object.fromEntries(
      flattenProperties(
        applyConnectWorkerSettings([], {
          plugins: { avro: { image, converter: CONVERTER } },
          registry,
          namespace,
          config: {},
        }),
      ),
    );

  it("R-CON-04 use the Avro converter only if a plugin provides it and the stack has a Schema Registry", () => {
    const properties = told(true, "registry.example.com/avro:1");
    assert.equal(properties["value.converter"], CONVERTER);
    assert.equal(
      properties["value.converter.schema.registry.url"],
      "http://schema-registry.kafka.svc.cluster.local:8081",
    );
    for (const without of [told(true), told(false, "registry.example.com/avro:1")]) {
      assert.equal(without["value.converter"], "org.apache.kafka.connect.json.JsonConverter");
    }
  });
});

describe("downloaded plugins", () => {
  let folder: string;
  let server: Server;
  let url: string;
  const served = new Map<string, Buffer>();
  const archive = (name: string) => ({
    url: `${url}/${name}`,
    sha256: createHash("sha256")
      .update(served.get(name) ?? "")
      .digest("hex"),
  });
  const target = () => join(folder, "plugins");

  before(async () => {
    folder = mkdtempSync(join(tmpdir(), "plugins-"));
    const content = join(folder, "content");
    mkdirSync(join(content, "shop/lib"), { recursive: true });
    writeFileSync(join(content, "shop/lib/shop.jar"), "a jar ".repeat(1000));
    writeFileSync(join(content, "shop/empty"), "");
    execFileSync("tar", ["-czf", join(folder, "shop.tar.gz"), "shop"], {
      cwd: content,
      // Otherwise the tar of macOS adds entries for extended attributes.
      env: { ...process.env, COPYFILE_DISABLE: "1" },
    });
    const zip = "import shutil,sys; shutil.make_archive(sys.argv[1], 'zip', sys.argv[2])";
    execFileSync("python3", ["-c", zip, join(folder, "shop"), content]);
    for (const name of ["shop.tar.gz", "shop.zip"]) served.set(name, readFileSync(join(folder, name)));
    served.set("one.jar", Buffer.from("one"));
    server = createServer(({ url: path = "" }, answer) => {
      const found = served.get(path.slice(1));
      answer.writeHead(found ? 200 : 404).end(found);
    });
    await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
    url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  });
  after(() => {
    server.close();
    rmSync(folder, { recursive: true });
  });

  it("are each unpacked into a separate folder", async () => {
    const list = { tar: [archive("shop.tar.gz")], zip: [archive("shop.zip"), archive("one.jar")] };
    await fetchPlugins(list, target(), () => undefined);
    for (const plugin of ["tar", "zip"]) {
      assert.equal(readFileSync(join(target(), plugin, "shop/lib/shop.jar"), "utf8"), "a jar ".repeat(1000));
      assert.equal(readFileSync(join(target(), plugin, "shop/empty"), "utf8"), "");
    }
    assert.deepEqual(readdirSync(join(target(), "zip")).sort(), ["one.jar", "shop"]);
  });

  it("are rejected if the checksum differs from the stack file or the URL returns 404", async () => {
    const wrong = { shop: [{ ...archive("shop.zip"), sha256: "0".repeat(64) }] };
    await assert.rejects(
      fetchPlugins(wrong, target(), () => undefined),
      /^Error: shop: .*shop\.zip: found SHA-256 .* refused$/,
    );
    assert.ok(!existsSync(join(target(), "shop/shop")));
    await assert.rejects(
      fetchPlugins({ shop: [archive("none.jar")] }, target(), () => undefined),
      /found 404/,
    );
  });
});
