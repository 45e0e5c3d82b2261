import assert from "node:assert/strict";
import { once } from "node:events";
import { createServer, type Server } from "node:http";
import type { AddressInfo } from "node:net";
import { text } from "node:stream/consumers";
import { enabledServiceUrls } from "../../../../components/shared/services.ts";
import { buildUiProductConfig } from "../../../../components/ui/config.ts";
import { Kafbat } from "../../../support/fakes/kafbat.ts";
import { jwtKeySet, signingKey, signJwt } from "../../../support/security/jwt.ts";
import { loadTestSettings } from "../../../support/settings/load.ts";

const KEY = signingKey("people");
const SECRET = "of-the-ui";
const STAFF: Readonly<Record<string, readonly string[]>> = {
  ada: ["platform"],
  grace: ["shop", "staff"],
  joan: ["staff"],
};

/** Creates an OIDC issuer that treats the authorization code as the name of the user. */
function startIssuer(): Server {
  const server = createServer((request, response) => {
    const { port } = server.address() as AddressInfo;
    const issuer = `http://127.0.0.1:${port}/staff`;
    const answer = (body: unknown, status = 200) =>
      response.writeHead(status, { "content-type": "application/json" }).end(JSON.stringify(body));
    const url = new URL(request.url ?? "", issuer);
    if (url.pathname === "/staff/.well-known/openid-configuration")
      return answer({
        issuer,
        authorization_endpoint: `${issuer}/authorize`,
        token_endpoint: `${issuer}/token`,
        jwks_uri: `${issuer}/keys`,
      });
    if (url.pathname === "/staff/keys") return answer(JSON.parse(jwtKeySet(KEY)));
    return void text(request).then((body) => {
      const name = new URLSearchParams(body).get("code") ?? "";
      const known = request.headers.authorization === `Basic ${Buffer.from(`kafka-ui:${SECRET}`).toString("base64")}`;
      answer(
        known ? { id_token: signJwt(KEY, { iss: issuer, sub: name, groups: STAFF[name] }) } : {},
        known ? 200 : 401,
      );
    });
  });
  return server;
}

describe("access to the web UI", () => {
  let issuer: Server;
  let ui: Kafbat;
  const person = (name: string) =>
    ui.logIn((asked) => {
      const back = new URL(asked.searchParams.get("redirect_uri") ?? "");
      back.searchParams.set("code", name);
      return Promise.resolve(back);
    });

  before(async () => {
    issuer = startIssuer();
    await once(issuer.listen(0, "127.0.0.1"), "listening");
    const { settings } = loadTestSettings({
      ui: {
        enabled: true,
        oidc: {
          issuer: "https://id.test/staff",
          clientId: "kafka-ui",
          secret: "kafka-ui-client",
          url: "https://kafka-ui.test/tools/",
          groups: { platform: { topics: ["*"] }, shop: { topics: ["orders"], prefixes: ["shop."] } },
        },
      },
    });
    const { oidc } = settings.ui;
    assert.ok(oidc);
    const { file, variables } = buildUiProductConfig("kafbat", {
      cluster: "kafka",
      brokers: "kafka:9092",
      protocol: "PLAINTEXT",
      login: "",
      asksForLogin: false,
      services: enabledServiceUrls(settings),
      // The issuer is replaced here, because the settings accept only https URLs.
      oidc: { ...oidc, issuer: `http://127.0.0.1:${(issuer.address() as AddressInfo).port}/staff` },
    });
    assert.deepEqual(variables["OIDC_CLIENT_SECRET"], { of: "people", key: "clientSecret" });
    ui = new Kafbat(file, { OIDC_CLIENT_SECRET: SECRET });
  });
  after(() => issuer.close());

  it("is granted by OIDC group, to topics and to the schemas and consumer groups with matching names", async () => {
    const grace = await person("grace");
    const sees = (resource: string, name?: string) => ui.allows(grace, "kafka", resource, "view", name);
    assert.deepEqual(
      ["orders", "shop.carts", "shopping", "orders.private", "shopXcarts"].filter((name) => sees("topic", name)),
      ["orders", "shop.carts"],
    );
    assert.deepEqual(
      ["orders-value", "shop.carts-key", "billing-value"].filter((name) => sees("schema", name)),
      ["orders-value", "shop.carts-key"],
    );
    assert.deepEqual([sees("consumer", "shop.mails"), sees("consumer", "billing"), sees("acl")], [true, false, false]);
    const ada = await person("ada");
    assert.deepEqual(
      [ui.allows(ada, "kafka", "topic", "messages_read", "billing"), ui.allows(ada, "kafka", "acl", "view")],
      [true, true],
    );
  });

  it("is denied to users outside the configured groups, and never includes changes to topics", async () => {
    const joan = await person("joan");
    assert.equal(ui.allows(joan, "kafka", "topic", "view", "orders"), false);
    const ada = await person("ada");
    for (const action of ["create", "edit", "delete", "messages_produce", "messages_delete"])
      assert.equal(ui.allows(ada, "kafka", "topic", action, "orders"), false, action);
  });

  it("requires at least one group, because the UI would otherwise show everything to everyone", () => {
    const oidc = { issuer: "https://id.test", clientId: "ui", secret: "ui", url: "https://ui.test", groups: {} };
    assert.throws(() => loadTestSettings({ ui: { enabled: true, oidc } }), /at least one group/);
  });
});
