/** Locks, rotates and removes connected users whose certificates come from the platform's CA or a company's CA. */
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { inspect } from "node:util";
import { ProduceAcks, Producer, stringSerializers } from "@platformatic/kafka";
import {
  type MetadataSnapshot,
  readMetadataSnapshot,
  serializeBackup,
} from "../../components/backup/job/metadata/format.ts";
import { readClusterMetadata } from "../../components/backup/job/metadata/observe.ts";
import { restoreMetadata } from "../../components/backup/job/metadata/restore.ts";
import { createReporter } from "../../components/shared/runtime/reporter.ts";
import { MATCH_ALL_ACLS_FILTER, readActualAccess } from "../../components/users/job/observe.ts";
import { planAccessChanges } from "../../components/users/job/plan.ts";
import { CERTIFICATE_PRINCIPAL_PREFIXES, isCertificatePrincipal } from "../../kafka/access/certificatePrincipals.ts";
import { parseUserFile, type UserSpec } from "../../kafka/access/userFile.ts";
import { parseClientConfig } from "../../kafka/client/clientConfig.ts";
import { createKafkaClusterClient, type KafkaClusterClient } from "../../kafka/client/connection.ts";
import { pollUntil } from "../support/cluster/kube.ts";
import { PlatformUnderTest } from "../support/cluster/platformUnderTest.ts";
import {
  createTestCa,
  NEW_KEY_OPTIONS,
  type SignedCertificate,
  type TestCa,
} from "../support/security/certificates.ts";
import { AWKWARD_SUBJECT, certificateStack, type UserItems } from "../support/settings/certificateUsers.ts";

const TOPIC = "orders";
const [PLATFORM_PORT, COMPANY_PORT] = [9096, 9097];
const NEXT_SUBJECT = "CN=billing-2";
const RIGHTS = {
  password: false,
  roles: [{ role: "producer" as const, topics: [TOPIC] }],
  quotas: { producerRate: "100Ki" },
};

const SCENARIOS = ["rotated", "locked", "removed"] as const;
type Scenario = (typeof SCENARIOS)[number];
type User = UserItems[string];

const subjectOf = (scenario: Scenario): string => `${AWKWARD_SUBJECT},L=${scenario}`;
const secretOf = (scenario: Scenario): string => `kafka-client-${scenario}-tls`;
const principalsOf = (scenario: Scenario): string[] => [`cert:${scenario}:1`, `dn:company:${subjectOf(scenario)}`];

/** @param changes the settings of a scenario's platform user and company user that differ from the first deployment */
function users(changes: Partial<Record<Scenario, readonly [platform: User, company: User]>> = {}) {
  const entries = SCENARIOS.flatMap((scenario): [string, User][] => {
    const [ofPlatform, ofCompany] = changes[scenario] ?? [];
    return [
      [scenario, { ...RIGHTS, certificate: true, ...ofPlatform }],
      [`${scenario}-partner`, { ...RIGHTS, certificateSubjects: { company: [subjectOf(scenario)] }, ...ofCompany }],
    ];
  });
  return { users: { items: Object.fromEntries(entries) } };
}

const ABSENT = [{ state: "absent" }, { state: "absent" }] as const;
const SECOND = users({
  rotated: [
    { credential: { generation: 2, keepPrevious: true } },
    { certificateSubjects: { company: [subjectOf("rotated"), NEXT_SUBJECT] } },
  ],
  locked: [{ state: "locked" }, { state: "locked" }],
  removed: ABSENT,
});
const THIRD = users({
  rotated: [{ credential: { generation: 2 } }, { certificateSubjects: { company: [NEXT_SUBJECT] } }],
  removed: ABSENT,
});
const FINAL_PRINCIPALS = ["cert:rotated:2", `dn:company:${NEXT_SUBJECT}`, ...principalsOf("locked")];

/** @param subject in the notation of `openssl req -subj`, which starts with the most general part */
function issueCertificate(ca: TestCa, subject: string): SignedCertificate {
  const folder = mkdtempSync(join(tmpdir(), "subject-"));
  const openssl = (...args: string[]) => execFileSync("openssl", args, { cwd: folder, stdio: "pipe" });
  try {
    writeFileSync(join(folder, "ca.pem"), ca.cert + ca.key);
    openssl("req", "-new", "-utf8", ...NEW_KEY_OPTIONS, "-subj", subject, "-keyout", "key", "-out", "csr");
    openssl("x509", "-req", "-in", "csr", "-CA", "ca.pem", "-set_serial", "1", "-days", "1", "-out", "crt");
    return { cert: readFileSync(join(folder, "crt"), "utf8"), key: readFileSync(join(folder, "key"), "utf8") };
  } finally {
    rmSync(folder, { recursive: true });
  }
}

/** A producer that keeps its connection from one deployment to the next. */
interface Writer {
  send(value?: string): Promise<unknown>;
  close(): Promise<void>;
}

const assertWrites = (...writers: readonly Writer[]) =>
  Promise.all(writers.map((writer) => pollUntil("a record is acknowledged", 20, () => writer.send())));

const assertDenied = (...writers: readonly Writer[]) =>
  Promise.all(
    writers.map((writer) =>
      pollUntil("a record is denied", 20, () =>
        writer.send().then(
          () => false,
          (error: unknown) => {
            if (inspect(error, { depth: 10 }).includes("TOPIC_AUTHORIZATION_FAILED")) return true;
            throw error;
          },
        ),
      ),
    ),
  );

describe("users with client certificates on pods", function () {
  this.timeout(400_000);
  const companyCa = createTestCa("company");
  const toClose: Pick<Writer, "close">[] = [];
  let platform: PlatformUnderTest;
  let admin: KafkaClusterClient;
  /** Each scenario has a user of each kind, so that all scenarios share three deployments. */
  let writers: Record<Scenario, readonly Writer[]>;
  let successors: readonly Writer[];
  let backup: MetadataSnapshot;

  async function readSecret(name: string, namespace: string): Promise<(key: string) => string> {
    const { data = {} } = await platform.pods.core.readNamespacedSecret({ name, namespace });
    return (key) => Buffer.from(data[key] ?? "", "base64").toString();
  }

  async function deliveredCertificate(scenario: Scenario): Promise<SignedCertificate> {
    const read = await readSecret(secretOf(scenario), platform.clientNamespace);
    return { cert: read("tls.crt"), key: read("tls.key") };
  }

  function connect(port: number, certificate: SignedCertificate): Writer {
    const producer = new Producer({
      clientId: "writer",
      bootstrapBrokers: [`kafka-0.kafka-headless.${platform.stack.namespace}.svc.cluster.local:${port}`],
      tls: { ca: String(platform.outputs["ca"]), ...certificate },
      tlsServerName: true,
      acks: ProduceAcks.ALL,
      retries: 0,
      requestTimeout: 20_000,
      serializers: stringSerializers,
    });
    const writer = {
      send: (value = "record") => producer.send({ messages: [{ topic: TOPIC, value }] }),
      close: () => producer.close(true),
    };
    toClose.push(writer);
    return writer;
  }

  async function declaredUsers(): Promise<UserSpec[]> {
    const { namespace } = platform.stack;
    const { data = {} } = await platform.pods.core.readNamespacedConfigMap({ name: "kafka-users", namespace });
    return Object.entries(data).map(([name, text]) => parseUserFile(name, text));
  }

  /** Asserts which certificate principals have ACLs and quotas, and that another run of the Job would change none. */
  async function assertPrincipals(expected: readonly string[]): Promise<void> {
    const actual = await readActualAccess(admin, [], () => Promise.resolve(true));
    for (const found of [actual.acls, actual.quotas])
      assert.deepEqual([...found.keys()].filter(isCertificatePrincipal).sort(), expected.toSorted());
    const { actions } = planAccessChanges(await declaredUsers(), actual, new Set(), CERTIFICATE_PRINCIPAL_PREFIXES);
    assert.deepEqual(
      actions.filter(({ login }) => isCertificatePrincipal(login)),
      [],
    );
  }

  before(async () => {
    const small = { environment: "dev", deletionProtection: false, kafka: { replicas: 1 } } as const;
    platform = await PlatformUnderTest.open("certusers", certificateStack(companyCa.cert, {}, small));
    await platform.up(users());
    const read = await readSecret("kafka-admin", platform.stack.namespace);
    const security = parseClientConfig("kafka-admin", read("client.properties"), read);
    admin = createKafkaClusterClient({ brokers: read("bootstrap.servers").split(","), security });
    toClose.push(admin);
    const connectBoth = async (scenario: Scenario): Promise<Writer[]> => [
      connect(PLATFORM_PORT, await deliveredCertificate(scenario)),
      connect(
        COMPANY_PORT,
        issueCertificate(companyCa, `/L=${scenario}/O=Example, Inc./OU=Pay 100% a=b/CN=Zoë Müller`),
      ),
    ];
    writers = {
      rotated: await connectBoth("rotated"),
      locked: await connectBoth("locked"),
      removed: await connectBoth("removed"),
    };
    const header = { id: "backup", taken: "", reason: "hand", cluster: null } as const;
    const { manifest, files } = serializeBackup(await readClusterMetadata(admin), header);
    backup = await readMetadataSnapshot(manifest, (file) => Promise.resolve(files.get(file)));
  });
  after(async () => {
    await Promise.allSettled(toClose.map((client) => client.close()));
    await platform.close();
  });

  it("can write with certificates from the platform's CA and from a company's CA", async () => {
    await assertPrincipals(SCENARIOS.flatMap(principalsOf));
    await assertWrites(...Object.values(writers).flat());
  });

  it("are throttled by their quotas", async () => {
    // Brokers average over ten seconds, so 1.6 MB at 100 KiB/s delay the next request by about five seconds.
    const delayAfterBurst = async (writer: Writer): Promise<number> => {
      for (const value of ["a", "b"]) await writer.send(value.repeat(800_000));
      const start = Date.now();
      await writer.send();
      return Date.now() - start;
    };
    for (const delay of await Promise.all(writers.rotated.map(delayAfterBurst)))
      assert.ok(delay > 2_000, `delayed by ${delay} ms`);
  });

  it("are denied on their open connections once they are locked or removed", async () => {
    await platform.up(SECOND);
    await assertDenied(...writers.locked, ...writers.removed);
  });

  it("appear in the broker's log when denied, with the subject in the format of the stack file", async () => {
    const pod = { name: "kafka-0", namespace: platform.stack.namespace, container: "kafka" };
    const log = await platform.pods.core.readNamespacedPodLog(pod);
    const denials = log.split("\n").filter((line) => line.includes("User:dn:"));
    assert.ok(
      denials.some((line) => line.includes(`User:dn:company:${subjectOf("locked")} is Denied`)),
      denials.slice(-5).join("\n"),
    );
  });

  it("can write with the old and the new certificates during a rotation", async () => {
    successors = [
      connect(PLATFORM_PORT, await deliveredCertificate("rotated")),
      connect(COMPANY_PORT, issueCertificate(companyCa, `/${NEXT_SUBJECT}`)),
    ];
    await assertWrites(...writers.rotated, ...successors);
  });

  it("are denied with revoked certificates, even on open connections, and can write again once unlocked", async () => {
    await platform.up(THIRD);
    await assertDenied(...writers.rotated);
    await assertWrites(...successors, ...writers.locked);
    await assertPrincipals(FINAL_PRINCIPALS);
  });

  it("get ACLs restored from a backup only for their current certificates", async () => {
    const principal = `User:dn:company:${subjectOf("locked")}`;
    await admin.call("controller", "DeleteAcls", [{ ...MATCH_ALL_ACLS_FILTER, principal }]);
    await assertDenied(...writers.locked.slice(1));
    const options = {
      id: "backup",
      declared: { topics: [], users: await declaredUsers() },
      only: new Set(["rights", "limits"] as const),
      yes: true,
      registry: undefined,
      retry: { deadline: Date.now() + 30_000, say: () => undefined },
    };
    assert.equal(await restoreMetadata(admin, backup, options, createReporter(false)), 0);
    await assertWrites(...writers.locked);
    await assertPrincipals(FINAL_PRINCIPALS);
  });

  it("cause no changes in a second deployment", async () => {
    await platform.up(THIRD, { expectNoChanges: true });
  });

  it("pass the listener and certificate checks of `verify`", async () => {
    const { healthy, checks, lines } = await platform.stack.verify();
    assert.ok(healthy, lines.join("\n"));
    assert.deepEqual(
      checks.filter(({ title }) => /^listener|^client certificates/.test(title)).map(({ state }) => state),
      ["ok", "ok", "ok"],
      lines.join("\n"),
    );
  });

  it("are reported by `status` if the Secret with their certificate is deleted from the client namespace", async () => {
    const { certificateCopies, problems, unseen } = await platform.stack.status();
    const states = certificateCopies?.map(({ state }) => state);
    assert.deepEqual(
      { states, problems },
      { states: ["current", "current"], problems: [] },
      inspect({ states, problems, unseen }),
    );
    await platform.pods.core.deleteNamespacedSecret({ name: secretOf("rotated"), namespace: platform.clientNamespace });
    assert.match((await platform.stack.status()).problems[0]?.message ?? "", /^Found no Secret \S+-rotated-tls/);
  });
});
