/** A remedy must lead to client certificates, `passwordFrom` or a pool if the user asks for what they provide. */
import assert from "node:assert/strict";
import { parse } from "yaml";
import { withValueAtPath } from "../../../../components/shared/settings/path.ts";
import { parseTeamRequest } from "../../../../components/teams/request/request.ts";
import { settingsProblems } from "../../../support/settings/load.ts";
import { settingsFromRemedy } from "../../../support/settings/remedy.ts";

const STACK = {
  security: { mode: "scram-tls" },
  topics: { items: { orders: {} } },
  clients: { namespaces: { shop: {} } },
  users: { items: { app: { roles: [{ role: "consumer", topics: ["orders"] }] } } },
};
const withValue = (path: string, value: unknown) => withValueAtPath(STACK, path.split("."), value);
const remedyFor = (path: string, value: unknown): string => settingsProblems(withValue(path, value))[0]?.remedy ?? "";

const CASES: readonly (readonly [path: string, value: unknown, remedy: RegExp])[] = [
  ["security.mode", "mtls", /clientCa: platform/],
  ["security.mode", "oauth", /security\.tokens/],
  ["security.sasl", { mechanism: "PLAIN" }, /^remove it, because security\.mode already.*only with SCRAM-SHA-512/],
  ["tls", { sslClientAuth: "required" }, /clientCa: platform/],
  ["tls", { existingSecret: "brokers" }, /certificate\.secret/],
  ["sasl", { client: { passwords: ["a"] } }, /passwordFrom/],
  ["listeners", [{ name: "apps", tls: true, authentication: { type: "tls" } }], /clientCa: platform/],
  ["certificates.existingSecret", "brokers", /certificate\.secret/],
  ["users.items.app.authentication", { password: { valueFrom: {} } }, /^use passwordFrom/],
  ["users.items.app.passwordFrom", { secretKeyRef: { name: "a" } }, /only the name of a Secret .* key app$/],
  ["users.items.app.tls", true, /^use certificate: true/],
  ["kafka.nodeSelector", { disk: "fast" }, /also applies to the other components.*kafka\.pools/],
  ["kafka.zone", "north", /zone of a pool/],
  ["controllers.affinity", {}, /^use controllers\.nodeSelector/],
  ["additions.kafka-controller.tolerations", [], /^use controllers\.tolerations instead$/],
  ["scheduling.nodeAffinity", {}, /^use scheduling\.nodeSelector/],
  ["rackAwareness.topologyKey", "example.com/rack", /always follow the label.*rackAwareness\.zones/],
  ["additions.kafka.env", [{ name: "KAFKA_TLS_CLIENT_AUTH", value: "required" }], /clientCa: platform/],
];

describe("the remedy", () => {
  for (const [path, value, remedy] of CASES)
    it(`for ${path}: ${JSON.stringify(value)} refers to the setting that provides it`, () => {
      assert.match(remedyFor(path, value), remedy);
    });

  it("for a user's password leads to a valid passwordFrom, and does not repeat the password", () => {
    const remedy = remedyFor("users.items.app.password", "hunter2");
    assert.doesNotMatch(remedy, /hunter2/);
    const [, path = ""] = /set (\S+)=<Secret>$/.exec(remedy) ?? [];
    assert.deepEqual(settingsProblems(STACK, { [path]: "old-passwords" }), []);
    assert.equal(path, "users.items.app.passwordFrom");
  });

  it("for client certificates contains a valid listener", () => {
    const [, path = "", listener = ""] = /such as (\S+): (\{.*\})/.exec(remedyFor("security.mode", "mtls")) ?? [];
    assert.deepEqual(settingsProblems(withValue(path, parse(listener)), { "users.items.app.certificate": true }), []);
  });

  it("for the zone label as the key of racks enables rack awareness", () => {
    const remedy = remedyFor("rackAwareness.topologyKey", "topology.kubernetes.io/zone");
    assert.deepEqual(settingsFromRemedy(remedy), { rackAwareness: { enabled: true } });
  });

  it("for a certificate or a password in a team's file refers to the platform's owner", () => {
    for (const key of ["certificate", "passwordFrom", "password"])
      assert.match(
        parseTeamRequest(`users: { checkout: { ${key}: true } }`).problems[0]?.remedy ?? "",
        /ask the platform's owner for a user/,
      );
  });
});
