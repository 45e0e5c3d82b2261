/**
 * Tests the requests that teams make in their own namespaces, each team with its own token. It covers topics,
 * credentials, refused requests and the responses.
 */
import assert from "node:assert/strict";
import {
  type AuthenticationV1TokenRequest,
  CoreV1Api,
  KubeConfig,
  RbacAuthorizationV1Api,
  type V1ConfigMap,
  type V1Namespace,
  type V1RoleBinding,
  type V1Secret,
  type V1ServiceAccount,
} from "@kubernetes/client-node";
import { ProduceAcks, Producer } from "@platformatic/kafka";
import { withAdmin } from "../../support/clients/kafkaAdmin.ts";
import { type KafkaTestClient, readTopic } from "../../support/clients/topicReader.ts";
import { pollUntil } from "../../support/cluster/kube.ts";
import { SECURED_PLATFORM } from "../../support/cluster/platforms.ts";
import { usePlatform } from "../../support/cluster/sharedPlatform.ts";
import { createServiceAccount, requestAccountToken } from "../../support/cluster/tokenPods.ts";

const TEAMS = ["red", "blue"] as const;
type Team = (typeof TEAMS)[number];
const BLUE = (readers: string) => `
topics:
  blue.invoices: { purpose: "Invoices, one record each", partitions: 1${readers} }
users:
  app: { reads: [blue.invoices], writes: [blue.invoices] }
`;
const SHARED = ", readers: [red]";
const RED = `
topics:
  red.orders: { partitions: 1 }
  blue.taken: { partitions: 1 }
  user.events: { partitions: 1 }
  red.greedy: { partitions: 1, config: { min.insync.replicas: 1 } }
users:
  app: { reads: [red.orders, blue.invoices], writes: [red.orders, blue.invoices], account: worker }
  spy: { reads: [user.events], acls: [{ resource: topic, name: "*" }] }
`;
const SECOND = `
topics:
  red.second: { partitions: 1 }
users:
  second: { reads: [red.second], writes: [red.second] }
`;

describe("teams that request topics and users from their namespaces", function () {
  this.timeout(900_000);
  const platform = usePlatform(SECURED_PLATFORM);
  const clients = {} as Record<Team, CoreV1Api>;
  const namespaceOf = (team: Team) => `${platform().stack.namespace}-${team}`;

  /** Returns an API client that authenticates with a token of this ServiceAccount. */
  const as = async (name: string, namespace: string): Promise<CoreV1Api> => {
    const asked: unknown = { apiVersion: "authentication.k8s.io/v1", kind: "TokenRequest", spec: { audiences: [] } };
    const body = asked as AuthenticationV1TokenRequest;
    const made = await platform().pods.core.createNamespacedServiceAccountToken({ name, namespace, body });
    const own = new KubeConfig();
    const cluster = platform().stack.kubeconfig.getCurrentCluster();
    assert.ok(cluster && made.status?.token);
    own.loadFromClusterAndUser(cluster, { name, token: made.status.token });
    return own.makeApiClient(CoreV1Api);
  };
  const ask = async (team: Team, name: string, text: string): Promise<void> => {
    const labels = { "kafka-platform/request": platform().stack.namespace };
    const request: unknown = { metadata: { name, labels }, data: { "kafka.yaml": text } };
    const body = request as V1ConfigMap;
    const place = { namespace: namespaceOf(team) };
    await clients[team]
      .replaceNamespacedConfigMap({ ...place, name, body })
      .catch(() => clients[team].createNamespacedConfigMap({ ...place, body }));
  };
  const answer = async (team: Team, name: string): Promise<string> => {
    const place = { name: "kafka-answer", namespace: namespaceOf(team) };
    return (await clients[team].readNamespacedConfigMap(place)).data?.[name] ?? "";
  };
  const answered = (team: Team, name: string, what: RegExp, seconds = 60) => {
    let last = "";
    return pollUntil(`an answer to ${team}'s ${name}`, seconds, async () => {
      last = await answer(team, name);
      return what.test(last) && last;
    }).catch(async (error: unknown) => {
      const [pod] = await platform().pods.list("kafka-requests");
      const { namespace } = platform().stack;
      const log = await platform().pods.core.readNamespacedPodLog({ name: pod?.metadata?.name ?? "", namespace });
      throw new Error(`${last}\n${log.slice(-4_000)}`, { cause: error });
    });
  };
  const login = async (team: Team, user: string): Promise<KafkaTestClient> => {
    const place = { name: "kafka-logins", namespace: namespaceOf(team) };
    const { data = {} } = await clients[team].readNamespacedSecret(place);
    const text = (key: string) => Buffer.from(data[key] ?? "", "base64").toString();
    return {
      brokers: text("bootstrap.servers").split(","),
      sasl: {
        mechanism: "SCRAM-SHA-512",
        username: text(`${user}.username`),
        password: text(`${user}.password`),
      },
      tls: { ca: text("ca.crt") },
      tlsServerName: true,
    };
  };
  /** Returns a client that authenticates like a pod of team red, with a ServiceAccount token instead of a password. */
  const byToken = async (): Promise<KafkaTestClient> => {
    const { stack, pods } = platform();
    const token = await requestAccountToken(pods.core, `${namespaceOf("red")}/worker`, `kafka.${stack.namespace}`);
    return { ...(await login("red", "app")), sasl: { mechanism: "OAUTHBEARER", token } };
  };
  const write = async ({ brokers, ...access }: KafkaTestClient, topic: string, value: string): Promise<void> => {
    const producer = new Producer({ clientId: "team", bootstrapBrokers: [...brokers], retries: 3, ...access });
    try {
      const messages = [{ topic, key: Buffer.from("k"), value: Buffer.from(value) }];
      // The library's default is `acks=1`, but a record can only be read after the followers have fetched it.
      await producer.send({ messages, acks: ProduceAcks.ALL });
    } finally {
      await producer.close();
    }
  };
  const read = async (client: KafkaTestClient, topic: string) =>
    (await readTopic(client, topic, "read_uncommitted", 5)).map(({ value }) => value);

  before(async () => {
    const { core } = platform().pods;
    const rbac = platform().stack.kubeconfig.makeApiClient(RbacAuthorizationV1Api);
    for (const team of TEAMS) {
      const namespace = namespaceOf(team);
      const [place, account]: unknown[] = [{ metadata: { name: namespace } }, { metadata: { name: "ci" } }];
      await core.createNamespace({ body: place as V1Namespace });
      await core.createNamespacedServiceAccount({ namespace, body: account as V1ServiceAccount });
      // Most developers have the `edit` role in their team's namespace.
      const binding: unknown = {
        metadata: { name: "ci" },
        roleRef: { apiGroup: "rbac.authorization.k8s.io", kind: "ClusterRole", name: "edit" },
        subjects: [{ kind: "ServiceAccount", name: "ci", namespace }],
      };
      await rbac.createNamespacedRoleBinding({ namespace, body: binding as V1RoleBinding });
      clients[team] = await as("ci", namespace);
    }
    const items = Object.fromEntries(
      TEAMS.map((team) => [team, { requests: true, namespaces: [namespaceOf(team)], contact: `#${team}` }]),
    );
    await platform().up({ teams: { grace: "5s", items }, topics: { drift: { schedule: "23 3 * * *" } } });
  });
  after(async () => {
    for (const team of TEAMS) await platform().pods.core.deleteNamespace({ name: namespaceOf(team) });
  });

  it("get a topic and credentials within a minute, and a reason for each refused entry", async () => {
    await Promise.all([ask("blue", "invoices", BLUE(SHARED)), ask("red", "orders", RED), ask("red", "second", SECOND)]);
    assert.match(await answered("blue", "invoices", /done/), /^text \w+: 2 done\n$/);
    // Team red gets access to the shared topic only after team blue's topic has been created.
    const said = await answered("red", "orders", /^text (?![^]*readers: \[red\])[^]*^waits .*writers: \[red\]/m);
    assert.match(said, /^refused .*blue\.taken.*team-name-outside.*which belongs to team blue/m);
    assert.match(said, /^refused .*user\.events.*team-name-outside/m);
    assert.match(said, /^refused .*red\.greedy.*team-config-refused/m);
    assert.match(said, /^refused .*spy.*acls.*list the topics in reads and writes/m);
    await answered("red", "second", /2 done/);
    const [red, blue] = [await login("red", "app"), await login("blue", "app")];
    await write(red, "red.orders", "of red");
    await write(blue, "blue.invoices", "of blue");
    assert.deepEqual([await read(red, "red.orders"), await read(blue, "blue.invoices")], [["of red"], ["of blue"]]);
    assert.deepEqual(await read(red, "blue.invoices"), ["of blue"], "which blue shares");
    await write(await login("red", "second"), "red.second", "of second");
    await createServiceAccount(platform().pods.core, `${namespaceOf("red")}/worker`);
    assert.deepEqual(await read(await byToken(), "red.orders"), ["of red"]);
    await assert.rejects(read(await byToken(), "red.second"), /[Aa]uthoriz/);
  });

  it("get an answer without waiting for the periodic round", async () => {
    // Each request follows the previous answer, so a server that only polls would need 15 s for each.
    const start = Date.now();
    for (const name of ["first", "second", "third"]) {
      await ask("blue", name, `topics: { blue.${name}: { partitions: 1 } }`);
      await answered("blue", name, /: 1 done/);
    }
    const elapsed = Date.now() - start;
    assert.ok(elapsed < 15_000, `three requests in a row took ${elapsed} ms`);
  });

  it("are denied access to another team's resources by the brokers and by the API server", async () => {
    const red = await login("red", "app");
    await assert.rejects(write(red, "blue.invoices", "forged"));
    await assert.rejects(read(await login("blue", "app"), "red.orders"));
    for (const attempt of [
      () => withAdmin(red, (one) => one.deleteTopics({ topics: ["blue.invoices"] })),
      () => withAdmin(red, (one) => one.createTopics({ topics: ["red.more"], partitions: 1, replicas: 1 })),
    ])
      await assert.rejects(attempt(), /[Aa]uthoriz/);

    const { namespace } = platform().stack;
    const refused = (work: Promise<unknown>, what: string) =>
      assert.rejects(work, (error: { code?: number }) => error.code === 403, what);
    for (const other of [namespace, namespaceOf("blue")]) {
      await refused(clients.red.listNamespacedSecret({ namespace: other }), `secrets of ${other}`);
      await refused(clients.red.listNamespacedConfigMap({ namespace: other }), `requests of ${other}`);
    }
    // The request server itself has only the permissions that it needs.
    const own = await as("kafka-requests", namespace);
    const at = { namespace: namespaceOf("red") };
    const more: unknown = { metadata: { name: "more" } };
    await own.readNamespacedSecret({ ...at, name: "kafka-logins" });
    await refused(own.readNamespacedSecret({ ...at, name: "another" }), "another Secret");
    await refused(own.createNamespacedSecret({ ...at, body: more as V1Secret }), "a new Secret");
    await refused(own.replaceNamespacedConfigMap({ ...at, name: "orders", body: more as V1ConfigMap }), "a request");
    await refused(own.listNamespacedConfigMap({ namespace: platform().clientNamespace }), "another namespace");
    await refused(own.readNamespacedSecret({ namespace, name: "kafka-admin" }), "the platform's logins");
  });

  it("lose the user but keep the topic if a request is deleted, and regain the same credentials if it is recreated", async () => {
    const [red, second] = [await login("red", "app"), await login("red", "second")];
    await Promise.all([
      clients.red.deleteNamespacedConfigMap({ name: "second", namespace: namespaceOf("red") }),
      ask("blue", "invoices", BLUE("")),
    ]);
    await pollUntil("blue's topic is no longer red's to read", 60, () =>
      read(red, "blue.invoices").then(
        () => false,
        () => true,
      ),
    );
    await pollUntil("the login is locked", 60, () =>
      read(second, "red.second").then(
        () => false,
        () => true,
      ),
    );
    assert.match(await answered("red", "_left", /./), /red\.second/);
    await pollUntil("its keys are gone", 20, async () => (await login("red", "second")).sasl?.username === "");
    await ask("red", "second", SECOND);
    await answered("red", "second", /2 done/);
    assert.deepEqual((await login("red", "second")).sasl, second.sasl);
    assert.deepEqual(await read(second, "red.second"), ["of second"]);
    const { items } = await clients.red.listNamespacedEvent({ namespace: namespaceOf("red") });
    assert.ok(items.some(({ reason, involvedObject }) => reason === "Refused" && involvedObject.name === "orders"));
  });

  it("keep their topics and access when the hourly drift check runs", async () => {
    const job = await platform().pods.podOfCronJob("kafka-topics-init-drift");
    const { exitCode, log } = await platform().runPod("drift", job);
    assert.equal(exitCode, 0, log);
    for (const client of [await login("red", "app"), await byToken()])
      assert.deepEqual(await read(client, "red.orders"), ["of red"]);
  });
});
