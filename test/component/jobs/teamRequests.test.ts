/** Tests the configuration of the request server, and its permissions in the namespaces where teams make requests. */

import assert from "node:assert/strict";
import type { SettingsInput } from "../../../components/schema.ts";
import { reconcileCommand } from "../../../components/topics/job/index.ts";
import { registerPlatform } from "../../../stacks/platform.ts";
import { createProviders } from "../../../stacks/provider.ts";
import { readCommandInput } from "../../support/agent/commandInputs.ts";
import { STUB_PROGRAMS } from "../../support/mocks/stacks.ts";
import { expectSecret, inputAt, runWithMocks } from "../../support/mocks/world.ts";
import { loadTestSettings } from "../../support/settings/load.ts";

const BOTH: SettingsInput = {
  security: { mode: "scram-tls" },
  teams: { items: { shop: { requests: true, namespaces: ["shop", "shop-batch"] }, billing: {} } },
};
const make = (input: SettingsInput) => {
  const { settings } = loadTestSettings(input);
  return runWithMocks(() => registerPlatform(settings, createProviders(settings), STUB_PROGRAMS));
};

describe("KafkaTeamRequests", () => {
  it("may only list and watch ConfigMaps, update its two objects and create events in a team's namespaces", async () => {
    const { all, one } = await make(BOTH);
    const rights = all("Role").flatMap((role) => {
      const place = `${String(inputAt(role, "metadata.namespace"))}/${String(inputAt(role, "metadata.name"))}`;
      const rules = inputAt(role, "rules") as { resources: string[]; resourceNames?: string[]; verbs: string[] }[];
      return place.endsWith("/kafka-requests")
        ? rules.map(({ resources, resourceNames = [], verbs }) =>
            [place, ...verbs, ...resources, ...resourceNames].join(" "),
          )
        : [];
    });
    const inTeam = (namespace: string) => [
      `${namespace}/kafka-requests list watch configmaps`,
      `${namespace}/kafka-requests get patch configmaps kafka-answer`,
      `${namespace}/kafka-requests get patch secrets kafka-logins`,
      `${namespace}/kafka-requests create events`,
    ];
    assert.deepEqual(rights, [
      "kafka/kafka-requests get patch configmaps kafka-catalogue-shop",
      ...inTeam("shop"),
      ...inTeam("shop-batch"),
    ]);
    assert.deepEqual(
      all("ClusterRole").filter(({ name }) => name.includes("requests")),
      [],
    );
    const binding = one("RoleBinding", "team-requests-shop-binding");
    assert.deepEqual(inputAt(binding, "subjects"), [
      { kind: "ServiceAccount", name: "kafka-requests", namespace: "kafka" },
    ]);
    const [container] = inputAt(one("Deployment", "team-requests-server"), "spec.template.spec.containers") as object[];
    assert.ok(container && !("ports" in container), "nobody asks it");
  });

  it("creates the objects that the request server fills without any data", async () => {
    const { one, all } = await make(BOTH);
    for (const [kind, name] of [
      ["ConfigMap", "team-requests-shop-answer"],
      ["Secret", "clients-shop-logins"],
      ["ConfigMap", "catalogues-shop"],
    ] as const)
      assert.deepEqual(
        [inputAt(one(kind, name), "data"), inputAt(one(kind, name), "stringData")],
        [undefined, undefined],
        name,
      );
    assert.ok(inputAt(one("ConfigMap", "catalogues-billing"), "data"), "which the stack writes");
    expectSecret(one("Secret", "users-team-key-file"), "stringData");
    assert.deepEqual(
      all("Secret").filter(({ name }) => name === "clients-billing-logins"),
      [],
    );
  });

  it("manages the ServiceAccount principals of a team's namespaces, which the reconcile Job leaves alone", async () => {
    const { one } = await make({
      ...BOTH,
      security: { mode: "scram-tls", tokens: { client: { issuer: "kubernetes" } } },
    });
    const kept = readCommandInput(reconcileCommand, one("Job", "topics-reconcile")).users?.kept ?? [];
    assert.deepEqual(
      kept.filter((name) => name.endsWith(":")),
      ["system:serviceaccount:shop:", "system:serviceaccount:shop-batch:"],
    );
    const rules = inputAt(one("ConfigMap", "team-requests-rules"), "data") as Record<string, string>;
    assert.match(rules["platform.json"] ?? "", /"acceptsTokens":true/);
  });

  it("is not deployed if no team has requests enabled", async () => {
    const { all } = await make({ ...BOTH, teams: { items: { billing: {} } } });
    assert.deepEqual(
      all("Deployment").filter(({ name }) => name.startsWith("team-")),
      [],
    );
    assert.deepEqual(
      all("Secret").filter(({ name }) => name.includes("team-key")),
      [],
    );
  });
});
