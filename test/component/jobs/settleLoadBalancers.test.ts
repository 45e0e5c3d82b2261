/** Tests the settle Job's input about load balancers, and which Services the Job may read. */
import assert from "node:assert/strict";
import { postRolloutCommand } from "../../../components/rollout/job/index.ts";
import type { SettingsInput } from "../../../components/schema.ts";
import { filterByKind } from "../../../components/shared/objects.ts";
import { FIRST_ROLLOUT_RECORD, platformComponentSpecs } from "../../../stacks/contents.ts";
import { createPlatformContext } from "../../../stacks/context.ts";
import { readCommandInput } from "../../support/agent/commandInputs.ts";
import { loadTestSettings } from "../../support/settings/load.ts";

const PROGRAMS = {
  agent: { code: "", digest: "0".repeat(64) },
  sidecar: { code: "" },
  fetcher: { code: "" },
  reporter: "",
};
const externalAccess = { enabled: true, hostTemplate: "b{id}.corp.test" };
const listeners = {
  additional: {
    apps: { type: "internal", port: 9095 },
    office: { type: "loadBalancer", port: 9096, hostTemplate: "o{id}.corp.test", addressTimeout: "2m" },
    silent: { type: "loadBalancer", port: 9097, hostTemplate: "s{id}.corp.test", addressTimeout: null },
  },
} as const;
const servicesWith = (suffix: string): string[] => [0, 1, 2].map((id) => `kafka-${id}-${suffix}`);

function settleJob(input: SettingsInput, rollout: { readonly joinedFrom?: number } = { joinedFrom: 2 }) {
  const { settings } = loadTestSettings({
    preset: "none",
    security: { mode: "scram-tls" },
    kafka: { replicas: 3 },
    ...input,
  });
  const context = createPlatformContext(settings, PROGRAMS, { ...FIRST_ROLLOUT_RECORD, ...rollout });
  const specs = platformComponentSpecs(context);
  const settle = specs.filter(({ id }) => id === "settle");
  const { loadBalancers, additionalLoadBalancers } = readCommandInput(postRolloutCommand, { inputs: settle });
  const role = filterByKind(specs, "Role").find(({ name }) => name === "kafka-rollout");
  const rules = (role?.body.rules as { resources: string[]; resourceNames: string[] }[]).filter(({ resources }) =>
    resources.includes("services"),
  );
  return { loadBalancers, additionalLoadBalancers, readable: rules.flatMap(({ resourceNames }) => resourceNames) };
}

describe("the settle Job of a stack with load balancers", () => {
  const external = { services: servicesWith("external"), timeout: 300_000 };
  const office = {
    services: servicesWith("external-office"),
    timeout: 120_000,
    setting: "listeners.additional.office.addressTimeout",
  };

  it("has no additional input without additional listeners", () => {
    assert.deepEqual(settleJob({ externalAccess }), {
      loadBalancers: external,
      additionalLoadBalancers: undefined,
      readable: external.services,
    });
  });

  it("waits for new brokers on each listener that has a timeout, and may read only those Services", () => {
    assert.deepEqual(settleJob({ listeners }), {
      loadBalancers: undefined,
      additionalLoadBalancers: [office],
      readable: office.services,
    });
    assert.deepEqual(settleJob({ externalAccess, listeners }).readable, [...external.services, ...office.services]);
  });

  it("waits for no load balancer if no broker is added", () => {
    assert.deepEqual(settleJob({ listeners }, {}), {
      loadBalancers: undefined,
      additionalLoadBalancers: undefined,
      readable: office.services,
    });
  });
});
