/** Tests that `dr status` and `dr compare` compare the client port and the passwords of the two clusters. */
import assert from "node:assert/strict";
import { once } from "node:events";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { type AddressInfo, createServer } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import type { V1PodSpec } from "@kubernetes/client-node";
import { ScramMechanisms } from "@platformatic/kafka";
import { withStandbyPasswords } from "../../../../cli/disasterRecovery/passwordsMount.ts";
import { type FailoverUser, listFailoverUsers } from "../../../../components/mirrorMaker/failoverUsers.ts";
import { runFailover } from "../../../../components/mirrorMaker/job/failover.ts";
import { comparePasswords, openStandbyPasswords } from "../../../../components/mirrorMaker/job/passwords.ts";
import { reportFailoverRehearsal, reportMirrorStatus } from "../../../../components/mirrorMaker/job/reports.ts";
import { AGENT_EXIT_CODES } from "../../../../components/shared/runtime/exit.ts";
import type { KafkaClusterClient } from "../../../../kafka/client/connection.ts";
import { mirroredClusters } from "../../../support/fakes/mirroredClusters.ts";

const STATUS = { here: "eu", note: false };
const COMPARE = { here: "eu", records: 10 };
type ScramProtocol = "SASL_SSL" | "SASL_PLAINTEXT";
const scram = (protocol: ScramProtocol) =>
  ({ protocol, sasl: { mechanism: "SCRAM-SHA-512", username: "a", password: "b" } }) as const;
const user = (name: string): FailoverUser => ({ name, logins: [name], isCopied: true });

/** @param logins the logins that the cluster lists, or undefined if it denies the request */
function withLogins(
  cluster: KafkaClusterClient,
  logins: readonly string[] | undefined,
  denial = 31,
): KafkaClusterClient {
  const credentialInfos = [{ mechanism: ScramMechanisms.SCRAM_SHA_512, iterations: 4096 }];
  const listing = {
    errorCode: logins ? 0 : denial,
    results: logins?.map((login) => ({ user: login, credentialInfos })),
  };
  const call = (...args: readonly unknown[]): unknown =>
    args[1] === "DescribeUserScramCredentials"
      ? Promise.resolve(listing)
      : Reflect.apply(cluster.call.bind(cluster), undefined, args);
  return { ...cluster, call } as KafkaClusterClient;
}

/** The source rejects the password of `wrong`, and fails for `broken`. */
async function byName(users: readonly FailoverUser[], atSource: readonly string[] | undefined) {
  const { scene, said, old, here } = await mirroredClusters();
  [old.outside.hosts, here.outside.hosts] = ["b{id}.old.corp.test", "b{id}.eu.corp.test"];
  old.write("orders", "a");
  const tried: string[] = [];
  const isAccepted = (login: string): Promise<boolean> => {
    tried.push(login);
    return login === "broken" ? Promise.reject(new Error("no such file")) : Promise.resolve(login !== "wrong");
  };
  const sharedHost = { name: "kafka.corp.test", own: "kafka.eu.corp.test" };
  const passwords = { readUsers: () => users, isAccepted };
  const from = withLogins(scene.from, atSource);
  return { old, here, tried, scene: { ...scene, from, sharedHost, passwords }, text: () => said.join("\n") };
}

describe("the client port and the passwords of a standby", () => {
  it("are ready if they are equal, apart from logins that no client can have in both clusters", async () => {
    const users = [user("shop"), user("local"), { name: "pay.api", logins: ["pay.api"], ofTeam: true } as const];
    const { scene, text, tried } = await byName(users, [
      "shop",
      "pay.api",
      "legacy",
      "mover",
      "kafka-admin.2",
      "platform-ui",
    ]);
    assert.equal(await reportMirrorStatus(scene, STATUS), AGENT_EXIT_CODES.ok, text());
    assert.deepEqual(tried, ["shop"]);
    assert.match(
      text(),
      /client port 443\n.*same password for 1 login\n! clients cannot follow the name as legacy, pay\.api, because/,
    );
    assert.equal(await reportFailoverRehearsal(scene, COMPARE), AGENT_EXIT_CODES.ok, text());
  });

  const cases: readonly (readonly [what: string, login: string, atSource: string[] | undefined, line: RegExp])[] = [
    ["a password differs", "wrong", ["wrong"], /^x old rejects the password that eu has for wrong\./m],
    ["a password differs and the source lists no logins", "wrong", undefined, /^x old rejects the password/m],
    ["only the source has rotated a password", "shop", ["shop.2"], /^x eu has no password for shop\.2,/m],
    ["a login cannot be tested", "broken", ["broken"], /^x passwords of 1 login not checked: no such file/m],
  ];
  for (const [what, login, atSource, line] of cases)
    it(`are not ready if ${what}`, async () => {
      const { scene, text } = await byName([user(login)], atSource);
      assert.equal(await reportMirrorStatus(scene, STATUS), AGENT_EXIT_CODES.drift);
      assert.match(text(), line);
      assert.equal(await reportFailoverRehearsal(scene, COMPARE), AGENT_EXIT_CODES.drift);
    });

  it("are not ready if the ports differ", async () => {
    const { scene, here, text } = await byName([], []);
    here.outside.port = "9094";
    assert.equal(await reportMirrorStatus(scene, STATUS), AGENT_EXIT_CODES.drift);
    assert.match(
      text(),
      /^x eu has the client port 9094, expected 443 .* externalAccess\.advertisedPort=443, .*external-access-removed/m,
    );
  });

  it("are not compared by port if a single broker may use a node port", async () => {
    const { scene, here, text } = await byName([], []);
    here.outside.port = "30092";
    const call = async (...args: readonly unknown[]): Promise<unknown> => {
      const response = (await Reflect.apply(scene.to.call.bind(scene.to), undefined, args)) as { brokers: unknown[] };
      return args[1] === "Metadata" ? { ...response, brokers: response.brokers.slice(0, 1) } : response;
    };
    const to = { ...scene.to, call } as KafkaClusterClient;
    assert.equal(await reportMirrorStatus({ ...scene, to }, STATUS), AGENT_EXIT_CODES.ok, text());
    assert.match(text(), /^! client port not checked, because eu .*node port/m);
  });

  it("are tested only for users with passwordFrom, and the others are listed", async () => {
    const items = { shop: { state: "present", passwordFrom: "main" }, wrong: { state: "present" } };
    const credential = { generation: 1, keepPrevious: false };
    const users = Object.entries(items).map(([name, item]) => [name, { ...item, credential }] as const);
    const { scene, text, tried } = await byName(listFailoverUsers(Object.fromEntries(users) as never), [
      "shop",
      "wrong",
      "wrong.2",
    ]);
    assert.equal(await reportMirrorStatus(scene, STATUS), AGENT_EXIT_CODES.ok, text());
    assert.deepEqual(tried, ["shop"]);
    assert.match(text(), /^! passwords of wrong, wrong\.2 not checked, because .* no passwordFrom/m);
  });

  it("are tested without the source's list of logins only if the source denies that list", async () => {
    const { scene, text, tried } = await byName([user("shop")], undefined);
    const failing = { ...scene, from: withLogins(scene.from, undefined, -1) };
    assert.equal(await reportMirrorStatus(failing, STATUS), AGENT_EXIT_CODES.drift);
    assert.deepEqual(tried, []);
    assert.equal(await reportMirrorStatus(scene, STATUS), AGENT_EXIT_CODES.ok, text());
    assert.match(text(), /^! old does not list its logins, because .* Describe/m);
  });

  it("differ if Kafka rejects the login, but not if the login fails for another reason", async () => {
    // The bodies of the responses to ApiVersions, SaslHandshake and SaslAuthenticate, which has the error code 58.
    const bodies = new Map([
      [18, "00000000000000000000"],
      [17, "000000000000"],
      [36, "00003a0001000000000000000000"],
    ]);
    const server = createServer((socket) =>
      socket.on("data", (request: Buffer) => {
        const body = bodies.get(request.readInt16BE(4));
        if (body === undefined) return void socket.destroy();
        const size = Buffer.from([0, 0, 0, 4 + body.length / 2]);
        socket.write(Buffer.concat([size, request.subarray(8, 12), Buffer.from(body, "hex")]));
      }),
    ).listen(0, "127.0.0.1");
    await once(server, "listening");
    const folder = mkdtempSync(join(tmpdir(), "passwords-"));
    try {
      writeFileSync(join(folder, "shop"), "secret");
      const brokers = [`127.0.0.1:${(server.address() as AddressInfo).port}`];
      const source = { brokers, security: scram("SASL_PLAINTEXT") };
      const { isAccepted } = openStandbyPasswords({ users: folder, passwords: folder }, source, source.security);
      assert.equal(await isAccepted?.("shop"), false);
      bodies.delete(36);
      await assert.rejects(async () => isAccepted?.("shop"), /closed|ECONNRESET/i);
      // The error code 34 is ILLEGAL_SASL_STATE.
      bodies.set(36, "0000220001000000000000000000");
      await assert.rejects(async () => isAccepted?.("shop"), /SASL state/i);
    } finally {
      server.close();
      rmSync(folder, { recursive: true });
    }
  });

  it("are tested without TLS only if the standby's own listener has no TLS either", async () => {
    const open = (source: ScramProtocol, own: ScramProtocol) =>
      openStandbyPasswords({ users: "", passwords: "" }, { brokers: [], security: scram(source) }, scram(own));
    assert.ok(open("SASL_PLAINTEXT", "SASL_PLAINTEXT").isAccepted && open("SASL_SSL", "SASL_SSL").isAccepted);
    const { scene, text } = await byName([], []);
    const passwords = open("SASL_PLAINTEXT", "SASL_SSL");
    assert.equal(await reportMirrorStatus({ ...scene, passwords }, STATUS), AGENT_EXIT_CODES.ok);
    assert.match(text(), /^! passwords not checked, because .* without TLS/m);
  });

  it("are mounted in the one-off pod only for the logins that are compared", () => {
    const pod = { containers: [{ name: "dr-status" }] } as unknown as V1PodSpec;
    const mount = (...users: FailoverUser[]) =>
      withStandbyPasswords(pod, { "users.json": JSON.stringify(users), "secret-name": "kafka-user-passwords" });
    const generated = { name: "local", logins: ["local"] };
    const { volumes, containers } = mount(user("shop"), generated);
    const secret = { secretName: "kafka-user-passwords", optional: true, items: [{ key: "shop", path: "shop" }] };
    assert.deepEqual(volumes, [{ name: "passwords", secret }]);
    assert.partialDeepStrictEqual(containers, [{ volumeMounts: [{ name: "passwords" }] }]);
    assert.deepEqual(mount(generated), pod);
  });

  it("are not compared by the scheduled run, or without a shared host", async () => {
    const { scene, tried } = await byName([user("wrong")], ["wrong"]);
    assert.equal(await reportMirrorStatus(scene, { ...STATUS, note: true }), AGENT_EXIT_CODES.ok);
    assert.equal(await reportMirrorStatus({ ...scene, sharedHost: undefined }, STATUS), AGENT_EXIT_CODES.ok);
    assert.deepEqual(tried, []);
  });

  it("are reported as not checked if the source is down, and do not hinder a failover", async function () {
    this.timeout(30_000);
    const { scene, old, here, text, tried } = await byName([user("wrong")], ["wrong"]);
    here.outside.port = "9094";
    old.before = () => {
      throw new Error("connect ECONNREFUSED");
    };
    assert.equal(await reportMirrorStatus(scene, STATUS), AGENT_EXIT_CODES.failed);
    assert.match(
      text(),
      /^x client port not checked: old does not answer\nx passwords not checked: old does not answer$/m,
    );
    assert.equal(await runFailover(scene, { yes: true, within: 3_000 }), AGENT_EXIT_CODES.ok, text());
    assert.deepEqual(tried, []);
  });

  it("are compared a few at a time until the time limit, and the rest is counted", async () => {
    const users = Array.from({ length: 5_000 }, (_, index) => user(`user-${index}`));
    const { scene } = await byName(
      users,
      users.map(({ name }) => name),
    );
    let [running, most] = [0, 0];
    const isAccepted = async (): Promise<boolean> => {
      most = Math.max(most, ++running);
      await sleep(20);
      running -= 1;
      return true;
    };
    const { equal, unchecked } = await comparePasswords(
      { cluster: scene.from, mirrorLogin: "mover" },
      users,
      isAccepted,
      500,
    );
    assert.deepEqual([most, unchecked], [8, { count: 5_000 - equal, reason: "the time limit of 0.5 s has passed" }]);
  });

  it("are not tested on a listener with another mechanism", () => {
    const security = { protocol: "SASL_SSL", sasl: { mechanism: "PLAIN", username: "a", password: "b" } } as const;
    assert.equal(
      openStandbyPasswords({ users: "", passwords: "" }, { brokers: [], security }, security).isAccepted,
      undefined,
    );
  });
});
