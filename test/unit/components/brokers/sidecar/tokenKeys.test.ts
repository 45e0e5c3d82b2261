import assert from "node:assert/strict";
import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setImmediate } from "node:timers/promises";
import { kubernetesTokenIssuer } from "../../../../../components/brokers/job/sidecar/tokenIssuer.ts";
import { refreshTokenKeyFile, watchTokenKeys } from "../../../../../components/brokers/job/sidecar/tokenKeys.ts";
import { startTlsApi, type TlsApi, type TlsApiResponse } from "../../../../support/fakes/tlsApiServer.ts";
import { jwtKeySet, signingKey, signJwt } from "../../../../support/security/jwt.ts";

const [OLD, NEW] = [signingKey("old"), signingKey("new")];
const ISSUER = "https://kubernetes.default.svc.cluster.local";

describe("the token signing keys that the sidecar provides", () => {
  let api: TlsApi;
  let answer: TlsApiResponse;
  let asked: string[];
  let folder: string;
  const file = () => join(folder, "client.json");
  const look = async (kept?: string) => {
    const lines: string[] = [];
    const next = await refreshTokenKeyFile(
      { file: file(), ask: kubernetesTokenIssuer(api.access, api.env).keys },
      kept,
      (line) => lines.push(line),
    );
    return { next, said: lines.join() };
  };

  before(async () => {
    api = await startTlsApi(({ url, authorization }) => {
      asked.push(`${url} ${authorization?.split(" ")[0] ?? ""}`);
      return answer;
    });
    writeFileSync(join(api.access, "token"), signJwt(OLD, { iss: ISSUER }));
    folder = mkdtempSync(join(tmpdir(), "token-keys-"));
  });
  after(async () => {
    await api.stop();
    rmSync(folder, { recursive: true });
  });
  beforeEach(() => {
    asked = [];
  });

  it("come from the API server, whose issuer name is read from the pod's token", async () => {
    answer = { status: 200, body: jwtKeySet(OLD) };
    const { next, said } = await look();
    assert.equal(readFileSync(file(), "utf8"), jwtKeySet(OLD));
    assert.equal(next, jwtKeySet(OLD));
    assert.match(said, /keys old$/);
    assert.deepEqual(asked, ["/openid/v1/jwks Bearer"]);
    assert.equal(kubernetesTokenIssuer(api.access, api.env).name, ISSUER);
    answer = { status: 200, body: jwtKeySet(OLD, NEW) };
    assert.match((await look(next)).said, /keys old, new$/);
    assert.deepEqual(readdirSync(folder), ["client.json"], "nothing half written is left");
  });

  it("stay unchanged if the response is an error, invalid, truncated or empty", async () => {
    writeFileSync(file(), jwtKeySet(OLD));
    const answers: readonly [TlsApiResponse, RegExp][] = [
      [{ status: 403, body: { message: "forbidden" } }, /answered 403/],
      [{ status: 406, body: "" }, /answered 406/],
      [{ status: 200, body: "<html>" }, /expected a key set/],
      [{ status: 200, body: { keys: [] } }, /empty key set/],
      [{ status: 200, body: "null" }, /empty key set/],
      [{ status: 200, body: jwtKeySet(NEW), breaksOff: true }, /was not updated/],
    ];
    for (const [given, why] of answers) {
      answer = given;
      const { next, said } = await look(jwtKeySet(OLD));
      assert.match(said, why);
      assert.equal(next, jwtKeySet(OLD));
      assert.equal(readFileSync(file(), "utf8"), jwtKeySet(OLD));
    }
  });

  it("are an empty set if the issuer is not a URL, so that the broker still starts for password clients", async () => {
    writeFileSync(join(api.access, "token"), signJwt(OLD, { iss: "kubernetes.default.svc" }));
    const own = mkdtempSync(join(folder, "none-"));
    const said: string[] = [];
    watchTokenKeys({ client: "kubernetes" }, own, api.access, (line) => said.push(line), 0);
    while (!existsSync(join(own, "client.json"))) await setImmediate();
    assert.equal(readFileSync(join(own, "client.json"), "utf8"), '{"keys":[]}');
    assert.match(readFileSync(join(own, "issuer"), "utf8"), /^\w+$/);
    assert.match(said.join(), /found issuer "kubernetes\.default\.svc".*--service-account-issuer/);
  });

  it("are rejected if the issuer is missing, not a URL, or unsafe to put into server.properties", () => {
    for (const iss of [undefined, "kubernetes/serviceaccount", "https://a|b", "https://a\nsuper.users=User:me"]) {
      writeFileSync(join(api.access, "token"), signJwt(OLD, { iss }));
      assert.throws(() => kubernetesTokenIssuer(api.access, api.env), /expected a URL/);
    }
    writeFileSync(join(api.access, "token"), "short-lived");
    assert.throws(
      () => kubernetesTokenIssuer(api.access, api.env),
      (error: Error) => !error.message.includes("short-lived"),
    );
  });
});
