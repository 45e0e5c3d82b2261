/** Tests how teams' topics are shown to people and to Prometheus. Text from teams must always be treated as text. */
import assert from "node:assert/strict";
import { once } from "node:events";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { readTopicCatalogues } from "../../../../components/monitoring/job/catalogues.ts";
import { createExporterServer } from "../../../../components/monitoring/job/serve.ts";
import { buildTopicList, teamMetricFamilies } from "../../../../components/monitoring/job/topicList.ts";
import { renderTopicsPage } from "../../../../components/monitoring/job/topicsPage.ts";
import { catalogueConfigMapNames, topicCatalogueObjects } from "../../../../components/teams/cataloguesObjects.ts";
import type { TeamCatalogue, TopicCatalogue } from "../../../../components/teams/request/catalogue.ts";
import { loadSettings } from "../../../../stacks/settings/load.ts";
import { team } from "./support.ts";

const SHOP: TeamCatalogue = {
  team: team("shop", { limits: { partitions: 20, storage: "1Gi" } }),
  platform: "#kafka",
  users: [],
  topics: {
    "shop.orders": {
      purpose: 'Paid <script>alert("orders")</script>',
      readers: ["billing"],
      schemas: ["shop.orders-value"],
    },
    "shop.open": { purpose: "For all", readers: ["all"], schemas: [] },
  },
};
const SEEN = {
  topics: new Map([
    ["shop.orders", 12],
    ["shop.open", 1],
    ["shop.left", 2],
    ["events", 3],
    ["__consumer_offsets", 50],
    ["_kafka-platform-verify", 1],
  ]),
  sizes: new Map([
    ["shop.orders", 4096],
    ["shop.left", 1024],
  ]),
};

describe("the list of topics", () => {
  it("contains each application topic with its owner and contact", () => {
    const list = buildTopicList(SEEN, [SHOP]).map(({ name, team: owner, contact, bytes }) => [
      name,
      owner,
      contact,
      bytes,
    ]);
    assert.deepEqual(list, [
      ["events", null, "#kafka", 0],
      ["shop.left", "shop", "#shop", 1024],
      ["shop.open", "shop", "#shop", 0],
      ["shop.orders", "shop", "#shop", 4096],
    ]);
  });

  it("shows the purpose and contact of the stack file's topics, even if they span several ConfigMaps", () => {
    const many = Array.from({ length: 6_000 }, (_, index) => ({ name: `t${index}`, purpose: "x".repeat(200) }));
    const { settings } = loadSettings(
      { preset: "none", topics: { items: { events: { purpose: "Clicks", contact: "#web" }, plain: {} } } },
      { today: "2026-01-01" },
    );
    const topics = [...settings.topics.items, ...many];
    const objects = topicCatalogueObjects({ labels: {}, prefix: "kafka", catalogues: [], asking: [], topics });
    const texts = objects.flatMap((one) =>
      one.kind === "ConfigMap" ? Object.values(one.body.data as Record<string, string>) : [],
    );
    assert.equal(catalogueConfigMapNames("kafka", [], topics).length, 3);
    assert.ok(texts.every((text) => text.length < 1_000_000));
    const read = texts.map((text) => JSON.parse(text) as TopicCatalogue);
    for (const catalogues of [read, [SHOP, ...read]])
      assert.match(
        renderTopicsPage(buildTopicList(SEEN, catalogues)),
        /events<.*<td>Clicks<.*the platform<\/td><td>#web</,
      );
    assert.deepEqual(teamMetricFamilies(SEEN, [SHOP, ...read]), teamMetricFamilies(SEEN, [SHOP]));
    assert.deepEqual(catalogueConfigMapNames("kafka", ["shop"], [{ name: "plain" }]), ["kafka-catalogue-shop"]);
  });

  it("counts a team's partitions and bytes, including topics that the team no longer declares", () => {
    const samples = Object.fromEntries(teamMetricFamilies(SEEN, [SHOP]).map(({ name, samples: all }) => [name, all]));
    assert.deepEqual(samples, {
      kafka_team_partitions: [[{ team: "shop" }, 15]],
      kafka_team_bytes: [[{ team: "shop" }, 5120]],
      kafka_team_limit: [
        [{ team: "shop", of: "partitions" }, 20],
        [{ team: "shop", of: "storage" }, 2 ** 30],
      ],
    });
    assert.deepEqual(
      teamMetricFamilies(SEEN, []).flatMap(({ samples: all }) => all),
      [],
    );
  });

  it("is served as an HTML page without scripts, and as JSON", async () => {
    const topics = () => buildTopicList(SEEN, [SHOP]);
    const server = createExporterServer({ ready: true, text: () => "", topics }).listen(0, "127.0.0.1");
    await once(server, "listening");
    try {
      const address = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
      const page = await fetch(`${address}/topics`);
      assert.match(page.headers.get("content-security-policy") ?? "", /default-src 'none'/);
      const html = await page.text();
      assert.doesNotMatch(html, /<script/);
      assert.match(html, /Paid &lt;script&gt;alert\(&quot;orders&quot;\)/);
      assert.match(html, /<code>reads: \[shop\.orders\]<\/code>, and ask #shop to add your team to <code>readers/);
      assert.match(html, /<td><code>reads: \[shop\.open\]<\/code><\/td>/);
      assert.deepEqual(await (await fetch(`${address}/topics.json`)).json(), JSON.parse(JSON.stringify(topics())));
    } finally {
      server.close();
    }
    assert.match(renderTopicsPage([]), /0 topics/);
  });

  it("skips and logs a catalogue that cannot be parsed", () => {
    const folder = mkdtempSync(join(tmpdir(), "kafka-platform-catalogues-"));
    try {
      writeFileSync(join(folder, "shop.json"), JSON.stringify(SHOP));
      writeFileSync(join(folder, "torn.json"), "{");
      const said: string[] = [];
      assert.deepEqual(
        readTopicCatalogues(folder, (line) => said.push(line)),
        [SHOP],
      );
      assert.match(said.join(), /^torn\.json: .*expected the catalogue of a team$/);
      assert.deepEqual(
        readTopicCatalogues(undefined, () => undefined),
        [],
      );
    } finally {
      rmSync(folder, { recursive: true });
    }
  });
});
