/** Tests the configuration of a ZooKeeper ensemble's members, clients and tools at each stage of enabling TLS. */
import assert from "node:assert/strict";
import {
  brokerProperties,
  controllerProperties,
  type ServerPropertiesInput,
} from "../../../../components/brokers/config/serverProperties.ts";
import { kafkaInitScript } from "../../../../components/brokers/start/startScripts.ts";
import {
  hasZooKeeperCertificate,
  usesZooKeeperTls,
  ZOOKEEPER_TLS_FLAGS,
  type ZooKeeperTlsStage,
  zookeeperTlsStage,
} from "../../../../components/zookeeper/ensembleTls.ts";
import {
  rollbackToZooKeeperScript,
  waitForMetadataCopyScript,
} from "../../../../components/zookeeper/migrationScripts.ts";
import {
  enabledZooKeeperPorts,
  renderZooCfg,
  type ZooKeeperInput,
} from "../../../../components/zookeeper/zookeeper.ts";
import { zookeeperConnection } from "../../../../components/zookeeper/zookeeperConnection.ts";
import { type MigrationPhase, migrationPhaseLayout } from "../../../../kafka/coordination.ts";
import { flattenProperties } from "../../../../kafka/properties.ts";
import { DEDICATED, withKafka } from "../../../support/nodes/serverInput.ts";

const STATES = ["off", "accepts", "speaks", "only"] as const satisfies readonly ZooKeeperTlsStage[];
const security = (mode: ServerPropertiesInput["security"]["mode"]) =>
  ({ security: { mode, betweenNodes: "scram" } }) as const;
const ENCRYPTED = security("scram-tls");
const ensemble = (change: Partial<ZooKeeperInput> = {}): ZooKeeperInput => ({
  namespace: { name: "kafka", clusterDomain: "cluster.local" },
  names: { zookeeper: "zookeeper" },
  zookeeper: { replicas: 3, chroot: null },
  ...ENCRYPTED,
  ...change,
});
const cfg = (tls: ZooKeeperTlsStage, input = ensemble()) =>
  new Map(
    renderZooCfg(input, false, tls)
      .split("\n")
      .filter((line) => /^[^#=]+=/.test(line))
      .map((line) => [line.slice(0, line.indexOf("=")), line.slice(line.indexOf("=") + 1)] as const),
  );
const FILES = "/run/secrets/kafka-platform/certificates";

describe("TLS of a ZooKeeper ensemble", () => {
  it("R-TLS-02 is fully enabled or fully disabled, depending on the security mode", () => {
    for (const mode of ["plaintext", "scram"] as const) {
      assert.equal(zookeeperTlsStage(security(mode)), "off");
      assert.equal(hasZooKeeperCertificate(security(mode)) || usesZooKeeperTls(security(mode)), false, mode);
    }
    assert.equal(zookeeperTlsStage(ENCRYPTED), "only");
    assert.ok(hasZooKeeperCertificate(ENCRYPTED) && usesZooKeeperTls(ENCRYPTED));
  });

  it("is enabled in steps while the brokers' listeners switch to TLS", () => {
    const { listeners } = withKafka({});
    const at = (mode: ServerPropertiesInput["security"]["mode"], other: ServerPropertiesInput["security"]["mode"]) =>
      zookeeperTlsStage({ security: { mode, betweenNodes: "tls", alongside: { mode: other, listeners } } });
    assert.deepEqual(
      [at("scram", "scram-tls"), at("scram-tls", "scram"), at("scram", "plaintext")],
      ["accepts", "speaks", "off"],
    );
  });

  it("lets restarted and not yet restarted members communicate at every step", () => {
    for (const [index, state] of STATES.slice(1).entries()) {
      const [before, after] = [ZOOKEEPER_TLS_FLAGS[STATES[index] ?? "off"], ZOOKEEPER_TLS_FLAGS[state]];
      for (const [one, other] of [
        [before, after],
        [after, before],
      ] as const) {
        assert.ok(one.quorum ? other.certified : other.unified, `${state}: what one member speaks the other takes`);
        // Brokers enable TLS after the ensemble does, and disable it before the ensemble does.
        assert.ok(!one.brokers || (before.certified && after.certified), `${state}: a broker with TLS finds a port`);
      }
      assert.ok(!(after.enforced && !before.brokers), `${state}: nobody is shut out who still speaks plain text`);
    }
  });

  it("adds nothing to zoo.cfg if it is off", () => {
    assert.equal(renderZooCfg(ensemble(), false, "off"), renderZooCfg(ensemble(security("plaintext")), false));
    assert.doesNotMatch(renderZooCfg(ensemble(), false, "off"), /ssl|secure|enforce|Netty|portUnification/i);
  });

  it("R-CRD-11 R-TLS-02 opens 2281 in addition to 2181 as soon as members have a certificate", () => {
    for (const state of STATES) {
      const open = cfg(state);
      assert.equal(open.get("clientPort"), "2181");
      assert.equal(open.get("secureClientPort"), state === "off" ? undefined : "2281");
      assert.equal(enabledZooKeeperPorts(state).secure, state === "off" ? undefined : 2281);
    }
  });

  it("R-TLS-02 encrypts quorum traffic, and accepts plaintext as long as a member may still send it", () => {
    const among = STATES.map((state) => [cfg(state).get("sslQuorum"), cfg(state).get("portUnification")]);
    assert.deepEqual(among, [
      [undefined, undefined],
      ["false", "true"],
      ["true", "true"],
      ["true", "false"],
    ]);
  });

  it("R-CRD-14 R-TLS-02 requires client certificates only at the last step, and keeps the four-letter words", () => {
    const enforced = STATES.map((state) => [
      cfg(state).get("enforce.auth.enabled"),
      cfg(state).get("enforce.auth.schemes"),
    ]);
    const no = [undefined, undefined];
    assert.deepEqual(enforced, [no, no, no, ["true", "x509"]]);
    assert.equal(cfg("only").get("4lw.commands.whitelist"), "ruok,srvr,stat,mntr");
  });

  it("R-TLS-02 R-TLS-06 requires peers and clients to have certificates from the CA, with modern protocols and ciphers", () => {
    for (const state of STATES.slice(1)) {
      const found = cfg(state);
      assert.equal(found.get("serverCnxnFactory"), "org.apache.zookeeper.server.NettyServerCnxnFactory");
      for (const prefix of ["ssl", "ssl.quorum"]) {
        assert.equal(found.get(`${prefix}.clientAuth`), "need");
        assert.equal(found.get(`${prefix}.keyStore.type`), "PEM");
        assert.equal(found.get(`${prefix}.trustStore.type`), "PEM");
        assert.equal(found.get(`${prefix}.keyStore.location`), `${FILES}/tls-combined.pem`);
        assert.equal(found.get(`${prefix}.trustStore.location`), `${FILES}/ca.crt`);
        assert.equal(found.get(`${prefix}.enabledProtocols`), "TLSv1.3,TLSv1.2");
        assert.match(
          found.get(`${prefix}.ciphersuites`) ?? "",
          /^(TLS_(ECDHE_ECDSA_WITH_)?AES_(128|256)_GCM_SHA\d+,?){4}$/,
        );
      }
    }
  });

  it("R-TLS-06 makes members verify each other's host names, except with Istio injection", () => {
    const checks = (istioInjection?: boolean) => {
      const namespace = { ...ensemble().namespace, ...(istioInjection === undefined ? {} : { istioInjection }) };
      return cfg("only", ensemble({ namespace })).get("ssl.quorum.hostnameVerification");
    };
    assert.deepEqual([checks(), checks(false), checks(true)], ["true", "true", "false"]);
    assert.equal(cfg("only").get("fips-mode"), "false");
    assert.equal(cfg("only").get("ssl.quorum.clientHostnameVerification"), "false");
  });
});

describe("a client of the ZooKeeper ensemble", () => {
  const at = (phase: MigrationPhase, of: ReturnType<typeof security> = ENCRYPTED): ServerPropertiesInput =>
    withKafka({ version: "3.9.2" }, { ...DEDICATED, ...of, coordination: { mode: "zookeeper", phase } });
  const found = (input: ServerPropertiesInput, of: typeof brokerProperties) =>
    new Map(flattenProperties(of({ ...input, kafka: { ...input.kafka, version: "3.9.2" } })));
  const TLS: Readonly<Record<string, string>> = {
    "zookeeper.ssl.client.enable": "true",
    "zookeeper.clientCnxnSocket": "org.apache.zookeeper.ClientCnxnSocketNetty",
    "zookeeper.ssl.keystore.type": "PEM",
    "zookeeper.ssl.keystore.location": `${FILES}/tls-combined.pem`,
    "zookeeper.ssl.truststore.type": "PEM",
    "zookeeper.ssl.truststore.location": `${FILES}/ca.crt`,
    "zookeeper.ssl.protocol": "TLSv1.3",
    "zookeeper.ssl.endpoint.identification.algorithm": "HTTPS",
  };
  const ofTls = (properties: ReadonlyMap<string, string>) =>
    Object.fromEntries([...properties].filter(([key]) => /^zookeeper\.(ssl|clientCnxn)/.test(key)));

  it("R-TLS-02 gets TLS properties and port 2281 if it is a broker or a migrating controller", () => {
    for (const phase of ["zookeeper", "controllers", "dual-write", "rollback"] as const) {
      const brokers = found(at(phase), brokerProperties);
      assert.deepEqual(ofTls(brokers), TLS, phase);
      assert.match(brokers.get("zookeeper.connect") ?? "", /^(zookeeper-\d[^:]*:2281,?){3}$/);
      if (migrationPhaseLayout(at(phase).coordination).controllers === "none") continue;
      assert.deepEqual(ofTls(found(at(phase), controllerProperties)), TLS, `controllers, ${phase}`);
    }
    assert.deepEqual(ofTls(found(at("brokers-kraft"), brokerProperties)), {});
    assert.deepEqual(ofTls(found(at("brokers-kraft"), controllerProperties)), TLS);
    assert.deepEqual(ofTls(found(at("kraft"), controllerProperties)), {});
  });

  it("stays on 2181 without TLS", () => {
    const brokers = found(at("zookeeper", security("scram")), brokerProperties);
    assert.deepEqual(ofTls(brokers), {});
    assert.match(brokers.get("zookeeper.connect") ?? "", /^(zookeeper-\d[^:]*:2181,?){3}$/);
  });

  it("R-USR-02 R-TLS-02 uses the node's properties for TLS in the init script", () => {
    const script = (of: Pick<ZooKeeperInput, "security">) =>
      kafkaInitScript({
        distribution: "apache",
        nodeIdBase: 0,
        node: "zookeeper",
        zookeeper: zookeeperConnection(ensemble(of)),
        initialScramUsers: { "kafka-admin": "admin-password" },
      });
    const members = ensemble().zookeeper.replicas;
    const text = script(ENCRYPTED);
    assert.equal(text.match(/:2281/g)?.length, 3 * members, "its client, what it says, and the first users");
    assert.match(text, /zookeeper-shell\.sh' 'zookeeper-0[^']*' -zk-tls-config-file "\$properties" 2>&1/);
    assert.match(text, /--zookeeper 'zookeeper-0[^']*' --zk-tls-config-file "\$properties" --alter/);
    assert.doesNotMatch(script(security("scram")), /tls-config-file|2281/);
  });

  it("R-CRD-30 R-TLS-02 uses a dedicated TLS properties file in the Job between two migration phases", () => {
    for (const make of [waitForMetadataCopyScript, rollbackToZooKeeperScript]) {
      const script = (of: Pick<ZooKeeperInput, "security">) =>
        make({ distribution: "apache", access: zookeeperConnection(ensemble(of)), controllers: ["c-0"] });
      const [, file = ""] = /<<'END'\n([^]*?)END\n/.exec(script(ENCRYPTED)) ?? [];
      assert.deepEqual(
        file.trim().split("\n"),
        Object.entries(TLS).map(([key, value]) => `${key}=${value}`),
      );
      assert.match(script(ENCRYPTED), /zookeeper-shell\.sh' '[^']*:2281' -zk-tls-config-file "\$properties" 2>&1/);
      assert.doesNotMatch(script(security("scram")), /properties|2281/);
    }
  });
});
