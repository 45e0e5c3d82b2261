import assert from "node:assert/strict";
import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setImmediate } from "node:timers/promises";
import { openIssuer } from "../../components/brokers/sidecar/tokenIssuer.ts";
import { keepTokenKeys, refresh } from "../../components/brokers/sidecar/tokenKeys.ts";
import { keySet, signingKey, token } from "../support/jwt.ts";
import { type Answer, startTlsApi, type TlsApi } from "../support/tlsApi.ts";

const [OLD, NEW] = [signingKey("old"), signingKey("new")];
const ISSUER = "https://kubernetes.default.svc.cluster.local";

describe("keys of tokens beside a broker", () => {
  let api: TlsApi;
  let answer: Answer;
  let asked: string[];
  let folder: string;
  const file = () => join(folder, "client.json");
  const look = async (kept?: string) => {
    const lines: string[] = [];
    const next = await refresh({ file: file(), ask: openIssuer(api.access, api.env).keys }, kept, (line) =>
      lines.push(line),
    );
    return { next, said: lines.join() };
  };

  before(async () => {
    api = await startTlsApi(({ url, authorization }) => {
      asked.push(`${url} ${authorization?.split(" ")[0] ?? ""}`);
      return answer;
    });
    writeFileSync(join(api.access, "token"), token(OLD, { iss: ISSUER }));
    folder = mkdtempSync(join(tmpdir(), "token-keys-"));
  });
  after(async () => {
    await api.stop();
    rmSync(folder, { recursive: true });
  });
  beforeEach(() => {
    asked = [];
  });

  it("are those of the API server, whose name is that in the pod's own token", async () => {
    answer = { status: 200, body: keySet(OLD) };
    const { next, said } = await look();
    assert.equal(readFileSync(file(), "utf8"), keySet(OLD));
    assert.equal(next, keySet(OLD));
    assert.match(said, /keys old$/);
    assert.deepEqual(asked, ["/openid/v1/jwks Bearer"]);
    assert.equal(openIssuer(api.access, api.env).name, ISSUER);
    answer = { status: 200, body: keySet(OLD, NEW) };
    assert.match((await look(next)).said, /keys old, new$/);
    assert.deepEqual(readdirSync(folder), ["client.json"], "nothing half written is left");
  });

  it("stay as they were where the answer is none, torn or empty", async () => {
    writeFileSync(file(), keySet(OLD));
    const answers: readonly [Answer, RegExp][] = [
      [{ status: 403, body: { message: "forbidden" } }, /answered 403/],
      [{ status: 406, body: "" }, /answered 406/],
      [{ status: 200, body: "<html>" }, /expected a key set/],
      [{ status: 200, body: { keys: [] } }, /without keys/],
      [{ status: 200, body: "null" }, /without keys/],
      [{ status: 200, body: keySet(NEW), breaksOff: true }, /stays as it is/],
    ];
    for (const [given, why] of answers) {
      answer = given;
      const { next, said } = await look(keySet(OLD));
      assert.match(said, why);
      assert.equal(next, keySet(OLD));
      assert.equal(readFileSync(file(), "utf8"), keySet(OLD));
    }
  });

  it("are none where the API server's name is no URL, so that clients with passwords have a broker", async () => {
    writeFileSync(join(api.access, "token"), token(OLD, { iss: "kubernetes.default.svc" }));
    const own = mkdtempSync(join(folder, "none-"));
    const said: string[] = [];
    keepTokenKeys({ client: "kubernetes" }, own, api.access, (line) => said.push(line), 0);
    while (!existsSync(join(own, "client.json"))) await setImmediate();
    assert.equal(readFileSync(join(own, "client.json"), "utf8"), '{"keys":[]}');
    assert.match(readFileSync(join(own, "issuer"), "utf8"), /^\w+$/);
    assert.match(said.join(), /found issuer "kubernetes\.default\.svc".*--service-account-issuer/);
  });

  it("are of nobody whose name could not stand in the broker's properties", () => {
    for (const iss of [undefined, "kubernetes/serviceaccount", "https://a|b", "https://a\nsuper.users=User:me"]) {
      writeFileSync(join(api.access, "token"), token(OLD, { iss }));
      assert.throws(() => openIssuer(api.access, api.env), /expected a URL/);
    }
    writeFileSync(join(api.access, "token"), "short-lived");
    assert.throws(
      () => openIssuer(api.access, api.env),
      (error: Error) => !error.message.includes("short-lived"),
    );
  });
});
