/** The sidecar's conversion of an existing TLS Secret to a key store for Kafka. */
import assert from "node:assert/strict";
import { createPrivateKey } from "node:crypto";
import { mkdtempSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { ListenerKeystores } from "../../../../../components/brokers/job/sidecar/listenerSecrets.ts";
import { buildPemKeystore } from "../../../../../components/brokers/job/sidecar/pemKeystore.ts";
import type { ListenerLoadState } from "../../../../../components/brokers/job/sidecar/renewal.ts";
import type { ListenerSecretFiles } from "../../../../../components/brokers/sidecarContract.ts";
import { pollUntil } from "../../../../support/cluster/kube.ts";
import {
  clientCertificate,
  createTestCa,
  NEW_KEY_OPTIONS,
  RSA_KEY_OPTIONS,
  type SignedCertificate,
  serverCertificate,
  type TestCa,
} from "../../../../support/security/certificates.ts";

const HOST = "b0.corp.test";

describe("a listener's certificate from an existing Secret", () => {
  let authority: TestCa;
  let valid: SignedCertificate;
  const issue = (names = [HOST], days?: readonly [number, number], keyOptions?: readonly string[]) =>
    serverCertificate(authority, "kafka", names, days, keyOptions);
  const withKeyOption = (old: string, replacement: string) =>
    issue(
      [HOST],
      undefined,
      NEW_KEY_OPTIONS.map((option) => option.replace(old, replacement)),
    );
  before(() => {
    authority = createTestCa("corp");
    valid = issue();
  });

  describe("becomes a key store", () => {
    for (const [type, keyOptions] of [
      ["pkcs1", RSA_KEY_OPTIONS],
      ["sec1", NEW_KEY_OPTIONS],
    ] as const) {
      it(`with a ${type} key converted to PKCS #8, followed by the chain without other text`, async () => {
        const { key, cert } = issue(["*.corp.test"], undefined, keyOptions);
        const secret = {
          key: createPrivateKey(key).export({ type, format: "pem" }),
          cert: `subject=kafka\n${cert.trimEnd()}\n\n${authority.cert}`.replaceAll("\n", "\r\n"),
        };
        const pkcs8 = createPrivateKey(key).export({ type: "pkcs8", format: "pem" });
        assert.equal(await buildPemKeystore(secret, HOST), pkcs8 + cert + authority.cert);
      });
    }

    it("with both the old and the new certificate of a CA that has changed its key", async () => {
      const cert = valid.cert + createTestCa("corp").cert + authority.cert;
      assert.ok((await buildPemKeystore({ key: valid.key, cert }, HOST)).endsWith(cert));
    });

    it("for a listener that advertises an IP address", async () => {
      const secret = issue(["192.0.2.7", "2001:db8::7"]);
      await buildPemKeystore(secret, "192.0.2.7");
      await buildPemKeystore(secret, "[2001:db8::7]");
      await assert.rejects(buildPemKeystore(secret, "192.0.2.8"), /expected the advertised host 192\.0\.2\.8/);
    });
  });

  describe("is rejected", () => {
    const encrypted = { type: "pkcs8", format: "pem", cipher: "aes-256-cbc", passphrase: "secret" } as const;
    const withChain = (...chain: string[]) => ({ key: valid.key, cert: chain.join("") });
    const CASES: readonly [what: string, secret: () => SignedCertificate, message: RegExp][] = [
      ["without a certificate", () => withChain(valid.key), /found no certificate in tls\.crt/],
      [
        "with a truncated chain",
        () => withChain(valid.cert, authority.cert.slice(0, 200)),
        /certificate 2 in tls\.crt is damaged/,
      ],
      ["with a truncated key", () => ({ ...valid, key: valid.key.slice(0, 90) }), /expected a private key in tls\.key/],
      [
        "with an encrypted key",
        () => ({ ...valid, key: createPrivateKey(valid.key).export(encrypted) }),
        /not encrypted/,
      ],
      [
        "with another certificate's key",
        () => ({ ...valid, key: issue().key }),
        /is not the key of the first certificate/,
      ],
      [
        "with the chain reversed",
        () => withChain(authority.cert, valid.cert),
        /first certificate in tls\.crt, which is "CN=corp"/,
      ],
      [
        "with an unrelated CA",
        () => withChain(valid.cert, createTestCa("other").cert),
        /is "CN=other", expected the issuer of certificate 1/,
      ],
      [
        "with a CA that has the issuer's name but another key",
        () => withChain(valid.cert, createTestCa("corp").cert),
        /not signed by the key of "CN=corp" in tls\.crt/,
      ],
      [
        "with a repeated CA",
        () => withChain(valid.cert, authority.cert, authority.cert),
        /certificate 3 in tls\.crt is a duplicate/,
      ],
      ["after it has expired", () => issue([HOST], [-2, -1]), /expired at \d{4}-/],
      ["before it is valid", () => issue([HOST], [1, 2]), /not valid before \d{4}-/],
      [
        "for another host",
        () => issue(["b1.corp.test"]),
        /is for DNS:b1\.corp\.test, expected the advertised host b0\./,
      ],
      ["if it is only for clients", () => clientCertificate(authority, HOST, -1, 1), /lacks serverAuth/],
      ["with a short RSA key", () => issue([HOST], undefined, ["-newkey", "rsa:1024", "-nodes"]), /RSA with 1024 bits/],
      ["with a curve that Java's TLS lacks", () => withKeyOption("prime256v1", "secp256k1"), /secp256k1, expected RSA/],
      ["with explicit curve parameters", () => withKeyOption("named_curve", "explicit"), /explicit curve parameters/],
    ];
    for (const [what, create, message] of CASES) {
      it(`${what}, and the message does not quote the key`, async () => {
        const secret = create();
        await assert.rejects(buildPemKeystore(secret, HOST), (error: Error) => {
          assert.match(error.message, message);
          return !error.message.includes(secret.key.split("\n")[1] ?? "");
        });
      });
    }
  });

  describe("is kept up to date", () => {
    let files: ListenerSecretFiles;
    let lines: string[];
    const log = (line: string) => lines.push(line);
    let ofNodes: SignedCertificate;
    let keystores: ListenerKeystores;
    const node = {
      encrypted: ["EXTERNAL", "EXTRA_OFFICE"].map((name) => ({ name, certifiedHost: HOST })),
      readKeystore: () => ofNodes.key + ofNodes.cert,
    };
    const restartSidecar = () => (keystores = new ListenerKeystores([files], node, log));
    const sync = () => keystores.sync();
    const problems = (state: ListenerLoadState = {}) => keystores.problems({ loadState: () => state });
    const served = async (state?: ListenerLoadState) => (await problems(state)).map(({ serves }) => serves);
    const mount = ({ key, cert }: SignedCertificate) => {
      writeFileSync(join(files.folder, "tls.key"), key);
      writeFileSync(join(files.folder, "tls.crt"), cert);
    };
    const written = () => readdirSync(files.folder).filter((name) => name.startsWith("outside"));
    const contains = ({ cert }: SignedCertificate) => readFileSync(files.keystore, "utf8").endsWith(cert);
    beforeEach(() => {
      const folder = mkdtempSync(join(tmpdir(), "listener-secret-"));
      files = { listener: "EXTRA_OFFICE", secret: "corp-tls", folder, keystore: join(folder, "outside-office.pem") };
      lines = [];
      ofNodes = issue(["localhost"]);
      restartSidecar();
    });
    afterEach(() => {
      rmSync(files.folder, { recursive: true });
    });

    it("with the nodes' certificate as a fallback until the Secret exists", async () => {
      await sync();
      assert.ok(contains(ofNodes));
      assert.equal(statSync(files.keystore).mode & 0o007, 0);
      const reason = "it does not exist in the pod's namespace, or it has no key tls.crt";
      assert.deepEqual(await problems(), [
        { listener: "EXTRA_OFFICE", secret: "corp-tls", reason, serves: "fallback" },
      ]);
      mount(valid);
      await sync();
      assert.ok(contains(valid));
      assert.deepEqual([written(), await problems()], [["outside-office.pem"], []]);
    });

    it("by a restarted sidecar, which renews a fallback but never replaces a Secret's certificate with it", async () => {
      await sync();
      ofNodes = issue(["localhost"]);
      await restartSidecar().sync();
      assert.deepEqual([contains(ofNodes), await served()], [true, ["fallback"]]);
      mount(valid);
      await sync();
      mount(issue(["another.test"]));
      await restartSidecar().sync();
      assert.ok(contains(valid));
      assert.partialDeepStrictEqual(await problems(), [{ serves: "previous", missingHost: "b0.corp.test" }]);
    });

    it("and reports that the previous certificate has expired", async () => {
      const expired = issue([HOST], [-2, -1]);
      writeFileSync(files.keystore, expired.key + expired.cert);
      mount(expired);
      await sync();
      assert.deepEqual(await served(), ["expired"]);
    });

    it("and reports a certificate that passes the checks, but that Kafka does not load", async () => {
      await sync();
      const fallback = readFileSync(files.keystore, "utf8");
      mount(valid);
      await sync();
      const loaded = readFileSync(files.keystore, "utf8");
      assert.deepEqual(await served({ loaded: fallback, failure: "old serial" }), ["fallback"]);
      assert.deepEqual(await served({ loaded, failure: "bad trust store" }), []);
      mount(issue());
      await sync();
      assert.deepEqual(await served({ loaded }), [], "the reload is still to come");
      assert.partialDeepStrictEqual(await problems({ loaded, failure: "old serial" }), [
        { serves: "previous", reason: "Kafka has not loaded the certificate: old serial" },
      ]);
    });

    it("by replacing the file, and only if the Secret has changed", async () => {
      mount(valid);
      await sync();
      const { ino } = statSync(files.keystore);
      await sync();
      assert.equal(statSync(files.keystore).ino, ino);
      const renewed = issue();
      mount(renewed);
      await sync();
      assert.ok(contains(renewed));
      assert.notEqual(statSync(files.keystore).ino, ino);
    });

    it("but never from an expired or deleted Secret, and each problem is logged once", async () => {
      mount(valid);
      await sync();
      mount(issue([HOST], [-2, -1]));
      await sync();
      await sync();
      rmSync(join(files.folder, "tls.key"));
      await sync();
      assert.ok(contains(valid));
      assert.deepEqual(await served(), ["previous"]);
      assert.equal(lines.length, 3);
      assert.match(lines[1] ?? "", /expired at .* The listener keeps its previous certificate/);
      assert.match(lines[2] ?? "", /has no key tls\.key/);
    });

    it("in the background, even if another listener's key store cannot be written", async () => {
      const unwritable = { ...files, listener: "EXTERNAL", keystore: join(files.folder, "missing", "outside.pem") };
      mount(valid);
      const stopped = new AbortController();
      await new ListenerKeystores([unwritable, files], node, log).watch(20, stopped.signal);
      try {
        assert.ok(contains(valid));
        const renewed = issue();
        mount(renewed);
        await pollUntil("the renewal is written", 10, () => Promise.resolve(contains(renewed)));
      } finally {
        stopped.abort();
      }
    });
  });
});
