import assert from "node:assert/strict";
import { formatConnectionGuide, formatNextSteps } from "../../../../cli/start/connectionGuide.ts";
import type { SettingsInput } from "../../../../components/schema.ts";
import { loadTestSettings } from "../../../support/settings/load.ts";

describe("the connection guide that npm start prints", () => {
  const guide = (ui: boolean, input: SettingsInput = {}, uiPath?: string) =>
    formatConnectionGuide(
      {
        namespace: "events",
        brokers: "kafka-0:9092",
        bootstrap: "kafka:9092",
        settings: loadTestSettings(input).settings,
        brokerSet: "kafka",
        verifyJob: "kafka-verify",
        ui,
        ...(uiPath === undefined ? {} : { uiPath }),
      },
      { kubeconfig: "/home/me/.kube/config", context: "staging" },
      { stack: "staging" },
      false,
    );

  it("R-LOC-03 shows how to reach the web UI if the stack has one", () => {
    const command = "kubectl --context staging -n events port-forward service/kafka-ui 8080";
    assert.ok(guide(true).includes(command));
    assert.ok(!guide(false).includes("port-forward"));
    assert.match(guide(true), /http:\/\/localhost:8080:$/m);
    assert.match(guide(true, {}, "/kafka-ui"), /http:\/\/localhost:8080\/kafka-ui:$/m);
  });

  it("uses one of the stack's topics in the producer example", () => {
    const said = guide(false, { preset: "none", topics: { items: { orders: {}, payments: {} } } });
    assert.match(said, /console-producer\.sh --topic orders$/m);
    assert.match(guide(false, { preset: "selfmonitor" }), /console-producer\.sh --topic user\.events$/m);
  });

  it("runs Kafka's tools on the same cluster", () => {
    const target = "--kubeconfig /home/me/.kube/config --context staging";
    assert.ok(guide(false).includes(`npx kafka-platform exec staging ${target} -- kafka-console-producer.sh`));
  });

  it("shows a port-forward for each broker if the brokers advertise localhost", () => {
    const access = {
      enabled: true,
      type: "nodePort",
      hostTemplate: "localhost",
      nodePorts: { first: 30_000 },
    } as const;
    const said = guide(false, { kafka: { replicas: 2 }, externalAccess: access });
    assert.match(said, /^To connect programs on this machine to localhost:30000,localhost:30001:$/m);
    assert.match(said, / port-forward kafka-0 30000:9094 &\n.* port-forward kafka-1 30001:9094$/m);
  });

  it("forwards the port of each broker's id to its pod in a stack with pools", () => {
    const said = guide(false, {
      controllers: { mode: "dedicated" },
      kafka: { replicas: 3, pools: { a: { firstId: 10, replicas: 2 } } },
      externalAccess: { enabled: true, type: "nodePort", hostTemplate: "localhost", nodePorts: { first: 30_000 } },
    });
    assert.match(said, / kafka-2 30002:9094 &\n.* kafka-a-0 30010:9094 &\n.* kafka-a-1 30011:9094$/m);
  });

  it("shows the address and settings for external clients", () => {
    const access = { enabled: true, hostTemplate: "b{id}.main.corp.test", sharedHost: "kafka.corp.test" };
    const said = guide(false, { security: { mode: "scram-tls" }, externalAccess: access });
    assert.match(
      said,
      /^ {2}bootstrap\.servers=kafka\.corp\.test:9094\n {2}connections\.max\.idle\.ms=180000\n {2}metadata\./m,
    );
    assert.match(said, /external\.properties of Secret kafka-client-<user> .* and the CA certificate\.$/m);
    assert.doesNotMatch(guide(false, { externalAccess: { enabled: false } }), /external clients/);
  });

  it("shows the address and properties file of each additional listener", () => {
    const office = {
      type: "loadBalancer",
      port: 9096,
      hostTemplate: "o{id}.corp.test",
      bootstrapHost: "kafka.corp.test",
      certificate: { secret: "corp-tls" },
    } as const;
    const additional = { apps: { type: "internal", port: 9095 }, office } as const;
    const said = guide(false, { security: { mode: "scram-tls" }, listeners: { additional } });
    assert.match(
      said,
      /listener apps, configure:\n {2}bootstrap\.servers=kafka-0\..*:9095\n.* apps\.properties .* the CA certificate\.$/m,
    );
    assert.match(
      said,
      /listener office, configure:\n {2}bootstrap\.servers=kafka\.corp\.test:9096\n.*\n.* office\.properties .* no trust store/,
    );
  });

  it("suggests dedicated controllers for a combined node, unless the quorum is dynamic", () => {
    const one = (quorum: "static" | "dynamic") =>
      guide(false, { preset: "selfmonitor", environment: "dev", coordination: { mode: "kraft", quorum } });
    assert.match(
      one("static"),
      /^The stack has one combined node [^]*controllers: \{ mode: dedicated, replicas: 3 \}$/m,
    );
    assert.doesNotMatch(one("dynamic"), /combined/);
    assert.doesNotMatch(guide(false), /combined/);
  });
});

describe("the closing lines of start", () => {
  it("lead from a preset's stack to init and to the tutorial", () => {
    assert.match(
      formatNextSteps(true).join("\n"),
      /^ {2}npx kafka-platform init shop\n.*“Your first record” in docs\/clients\.md/m,
    );
  });

  it("lead from the user's own stack only to the tutorial", () => {
    assert.match(formatNextSteps(false).join("\n"), /^.*“Your first record” in docs\/clients\.md\.$/);
  });
});
