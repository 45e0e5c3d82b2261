/**
 * Tests the rotation of the platform's passwords on a running cluster. No node, Job or tool may be rejected at any
 * point of a rolling restart.
 */
import assert from "node:assert/strict";
import { adminConfigFiles } from "../../../../../components/brokers/config/adminProperties.ts";
import {
  brokerProperties,
  controllerProperties,
  type ServerPropertiesInput,
} from "../../../../../components/brokers/config/serverProperties.ts";
import { parseLocalKafkaNode } from "../../../../../components/brokers/job/sidecar/node.ts";
import { parseJaasOptions } from "../../../../../kafka/access/parseJava.ts";
import {
  nextPasswordRotationSteps,
  PASSWORD_ROTATION_STEPS,
  type PlatformPasswordRotation,
} from "../../../../../kafka/access/platformLogins.ts";
import { POD_CONFIG_PLACEHOLDERS } from "../../../../../kafka/listeners.ts";
import { flattenProperties, type GroupedProperties, renderProperties } from "../../../../../kafka/properties.ts";
import { initialScramUsers, type SecuritySettingsView } from "../../../../../kafka/security/modes.ts";
import { parseSecretFileReference } from "../../../../../kafka/security/secretFiles.ts";
import { NODE_CERTIFICATE_COMMON_NAME } from "../../../../../kafka/security/tls.ts";
import { DEDICATED, INPUT } from "../../../../support/nodes/serverInput.ts";

const ON_ZOOKEEPER: ServerPropertiesInput = {
  ...INPUT,
  kafka: { ...INPUT.kafka, version: "3.9.2" },
  coordination: { mode: "zookeeper", phase: "zookeeper" },
};
const CLUSTERS = { combined: INPUT, dedicated: DEDICATED, "on ZooKeeper": ON_ZOOKEEPER };
const SCRAM = { mode: "scram", betweenNodes: "tls" } as const;
const SECURITY: readonly SecuritySettingsView["security"][] = [
  SCRAM,
  { mode: "scram-tls", betweenNodes: "scram" },
  { mode: "scram-tls", betweenNodes: "tls" },
];
const STATES: readonly PlatformPasswordRotation[] = [1, 2, 3].flatMap((generation) =>
  PASSWORD_ROTATION_STEPS.filter((rotation) => generation > 1 || rotation === "done").map((rotation) => ({
    generation,
    rotation,
  })),
);
const STEPS = STATES.flatMap((before) => nextPasswordRotationSteps(before).map((after) => ({ before, after })));

interface Login {
  readonly username: string;
  readonly password: string;
}
/** Returns the SCRAM credentials that the agent has stored in a cluster in this state, as password files by user. */
const credentials = (input: ServerPropertiesInput) => new Map(Object.entries(initialScramUsers(input)));

const found = (properties: GroupedProperties) => new Map(flattenProperties(properties));
const file = (reference: string | undefined) => parseSecretFileReference(reference ?? "")?.replace(/.*\//, "");
const login = (line: string | undefined): Login | undefined => {
  const { username, password } = parseJaasOptions(line ?? "") ?? {};
  return username === undefined ? undefined : { username, password: file(password) ?? assert.fail(line) };
};
const jaas = (node: GroupedProperties, listener: string, mechanism: string) =>
  [...found(node)].find(([key]) =>
    new RegExp(`^listener\\.name\\.${listener}[a-z_]*\\.${mechanism}\\.sasl`).test(key),
  )?.[1];
const supers = (node: GroupedProperties) =>
  (found(node).get("super.users") ?? "").split(";").map((one) => one.slice(5));

/** Returns whether the node's controller listener accepts the login. */
const opensPlain = (node: GroupedProperties, { username, password }: Login) =>
  file(parseJaasOptions(jaas(node, "controller", "plain") ?? "")?.[`user_${username}`]) === password;

describe("the rotation of the platform's passwords", () => {
  for (const [name, cluster] of Object.entries(CLUSTERS)) {
    for (const security of SECURITY) {
      const at = (platformPasswords: PlatformPasswordRotation): ServerPropertiesInput => ({
        ...cluster,
        security: { ...security, platformPasswords },
      });
      const nodes = (state: ServerPropertiesInput) => ({
        broker: brokerProperties(state),
        controller: name === "dedicated" ? controllerProperties(state) : brokerProperties(state),
      });

      it(`R-USR-11 lets restarted and not yet restarted nodes log in to each other (${name}, ${security.mode}, betweenNodes ${security.betweenNodes})`, () => {
        for (const { before, after } of STEPS) {
          const what = `${JSON.stringify(before)} → ${JSON.stringify(after)}`;
          const known = credentials(at(before));
          for (const [by, to] of [
            [nodes(at(before)), nodes(at(after))],
            [nodes(at(after)), nodes(at(before))],
            [nodes(at(after)), nodes(at(after))],
          ] as const) {
            const toBrokers = login(jaas(by.broker, "replication", "scram-sha-512"));
            const byCertificate = security.mode === "scram-tls" && security.betweenNodes === "tls";
            assert.equal(toBrokers === undefined, byCertificate, what);
            if (byCertificate) {
              for (const node of [to.broker, to.controller])
                assert.ok(supers(node).includes(NODE_CERTIFICATE_COMMON_NAME), what);
            }
            // The agent writes credentials after the rolling restart, so the previous credentials apply until then.
            if (toBrokers) assert.equal(known.get(toBrokers.username), toBrokers.password, what);
            if (toBrokers) assert.ok(supers(to.broker).includes(toBrokers.username), what);
            for (const dialling of [by.broker, by.controller]) {
              const toControllers = login(jaas(dialling, "controller", "plain"));
              if (!toControllers) continue;
              assert.ok(opensPlain(to.controller, toControllers), what);
              assert.ok(supers(to.controller).includes(toControllers.username), what);
            }
          }
        }
      });

      it(`R-USR-11 lets tools and Jobs log in before and after a node restarts (${name}, ${security.mode}, betweenNodes ${security.betweenNodes})`, () => {
        for (const { before, after } of STEPS) {
          const what = `${JSON.stringify(before)} → ${JSON.stringify(after)}`;
          const tools = login(
            found(adminConfigFiles(at(after), "broker")["admin.properties"] ?? []).get("sasl.jaas.config"),
          );
          assert.ok(tools, what);
          for (const state of [before, after]) {
            assert.equal(credentials(at(state)).get(tools.username), tools.password, what);
            assert.ok(supers(nodes(at(state)).broker).includes(tools.username), what);
          }
          const quorum = adminConfigFiles(at(after), "controller")["admin-controller.properties"] ?? [];
          const toControllers = login(found(quorum).get("sasl.jaas.config"));
          if (!toControllers || name === "on ZooKeeper") continue;
          for (const state of [before, after]) assert.ok(opensPlain(nodes(at(state)).controller, toControllers), what);
        }
      });
    }
  }

  it("R-USR-11 leaves no old username or password in use after the third step", () => {
    const done = {
      ...INPUT,
      security: { ...SCRAM, platformPasswords: { generation: 2, rotation: "done" } },
    } as const;
    assert.deepEqual(
      [...credentials(done)],
      [
        ["kafka-broker.2", "broker-password-2"],
        ["kafka-admin.2", "admin-password-2"],
      ],
    );
    const node = brokerProperties(done);
    assert.deepEqual(supers(node), ["kafka-broker.2", "kafka-admin.2"]);
    assert.doesNotMatch(renderProperties(node), /(broker|controller)-password\}/);
  });

  it("makes the sidecar log in with the new username and password", () => {
    const state = {
      ...INPUT,
      security: { ...SCRAM, platformPasswords: { generation: 2, rotation: "use" } },
    } as const;
    const text = renderProperties(brokerProperties(state)).replaceAll(POD_CONFIG_PLACEHOLDERS.nodeId, "1");
    const node = parseLocalKafkaNode("f", text, (path) => path);
    assert.deepEqual(node.broker?.login?.username, "kafka-broker.2");
    assert.match(node.controller?.login?.password ?? "", /controller-password-2$/);
  });
});
