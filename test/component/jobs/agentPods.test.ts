/** Checks that the agent accepts the command line of every pod that runs it. */

import assert from "node:assert/strict";
import type { V1PodSpec } from "@kubernetes/client-node";
import { type AnyAgentCommand, loadAgentCommands, runAgentCli } from "../../../agent/cli.ts";
import { exportMetricsCommand } from "../../../components/monitoring/job/index.ts";
import type { SettingsInput } from "../../../components/schema.ts";
import type { AgentCommandContext } from "../../../components/shared/runtime/agentCommand.ts";
import { AGENT_EXIT_CODES } from "../../../components/shared/runtime/exit.ts";
import { replaceAgentCommand } from "../../../deploy/cluster/agentCommand.ts";
import { addRoundTripToPod } from "../../../deploy/cluster/roundTrip.ts";
import { registerPlatform } from "../../../stacks/platform.ts";
import { createProviders } from "../../../stacks/provider.ts";
import { agentContainers } from "../../support/agent/commandInputs.ts";
import { GOLDEN_STACKS, recordedStack, STUB_PROGRAMS } from "../../support/mocks/stacks.ts";
import { runWithMocks } from "../../support/mocks/world.ts";
import { loadTestSettings } from "../../support/settings/load.ts";

interface Container {
  readonly command: readonly string[];
  readonly env: readonly { readonly name: string; readonly value: string }[];
  readonly volumeMounts: readonly { readonly mountPath: string }[];
}

/**
 * Runs the container's command line, with variables expanded as the kubelet does. The agent's commands are replaced by
 * stubs that only record their arguments.
 */
async function started({ command, env }: Container) {
  const variables = Object.fromEntries(env.map(({ name, value }) => [name, value]));
  const expanded = (word: string) =>
    word.replaceAll(/\$\$|\$\((\w+)\)/g, (found, name?: string) => (name ? (variables[name] ?? found) : "$"));
  let given: { input: unknown; context: AgentCommandContext; flags: unknown } | undefined;
  const keep: AnyAgentCommand["run"] = (input, context, flags) => {
    given = { input, context, flags };
    return Promise.resolve(AGENT_EXIT_CODES.ok);
  };
  let said = "";
  const out = { write: (text: string) => (said += text) };
  const roles = (await loadAgentCommands()).map((role) => ({ ...role, run: keep }));
  assert.equal(
    await runAgentCli(command.slice(2).map(expanded), variables, { out, err: out }, roles),
    AGENT_EXIT_CODES.ok,
    said,
  );
  assert.ok(given);
  return given;
}

const containersIn = (resources: readonly { inputs: unknown }[]) =>
  agentContainers(resources.map(({ inputs }) => inputs)) as unknown as Container[];

/** The components that no golden stack enables. */
const FURTHER_PARTS: SettingsInput = {
  security: { mode: "scram-tls" },
  topics: { items: { orders: {} } },
  backup: { enabled: true, endpoint: "https://s3", bucket: "kafka-backups", secret: "keys", topics: ["orders"] },
  mirrorMaker: { enabled: true, clusters: { dr: { brokers: "kafka.dr.example.com:9093", secret: "dr-login" } } },
  teams: { items: { shop: { requests: true, namespaces: ["shop"] } } },
};

async function containersOf(input: SettingsInput): Promise<Container[]> {
  const { settings } = loadTestSettings(input);
  const { resources } = await runWithMocks(() => registerPlatform(settings, createProviders(settings), STUB_PROGRAMS));
  return containersIn(resources);
}

const textsIn = (value: unknown): string[] =>
  typeof value === "string" ? [value] : Object.values(value ?? {}).flatMap(textsIn);

describe("pods that run the agent", () => {
  let containers: Container[];
  before(async function () {
    this.timeout(120_000);
    const recorded = [];
    for (const stack of GOLDEN_STACKS) recorded.push(...(await recordedStack(stack)).resources);
    containers = [...containersIn(recorded), ...(await containersOf(FURTHER_PARTS))];
  });

  it("have a command line that the agent accepts, and mount every path that it refers to", async () => {
    for (const container of containers) {
      const { input, context } = await started(container);
      const paths = textsIn([input, context.clientConfig]).filter((text) => /^\/(etc|run)\//.test(text));
      // A stack that has never listed a loss has no approvals to mount, and the agent then approves nothing.
      const hasApprovals = container.volumeMounts.some(({ mountPath }) => mountPath.endsWith("approvals"));
      for (const path of paths.filter((text) => hasApprovals || !text.endsWith("approvals"))) {
        const isMounted = container.volumeMounts.some(({ mountPath }) => `${path}/`.startsWith(`${mountPath}/`));
        assert.ok(isMounted, `${container.command[2] ?? ""} does not mount ${path}`);
      }
    }
  });

  it("are covered by these tests for each expected agent command", () => {
    const tried = new Set(containers.map(({ command }) => command[2]));
    const ordered =
      "preflight restart-outdated settle grow renew reconcile verify connectors schemas registry-proxy export requests";
    const withFlags = "backup restore archive drill dr-status dr-switch";
    for (const name of `${ordered} ${withFlags}`.split(" ")) assert.ok(tried.has(name), name);
  });

  it("get the stack's cluster id if they must not change another cluster", async () => {
    const guarded = containers.filter(({ command }) => /^(preflight|reconcile|requests)$/.test(command[2] ?? ""));
    for (const container of guarded) assert.ok((await started(container)).context.clusterId, container.command[2]);
  });

  it("accept the arguments that CLI commands add to a copy of the pod", async () => {
    const copyOf = (role: string) => structuredClone(containers.find(({ command }) => command[2] === role));
    const [verify, reconcile] = [copyOf("verify"), copyOf("reconcile")];
    assert.ok(verify && reconcile);
    addRoundTripToPod({ containers: [verify] } as unknown as V1PodSpec, "kafka", "orders", 7);
    assert.partialDeepStrictEqual((await started(verify)).flags, { roundTrip: "orders", records: 7 });
    const command = replaceAgentCommand(reconcile.command, "benchmark", ["--like", "orders"]);
    assert.partialDeepStrictEqual((await started({ ...reconcile, command })).input, { like: "orders" });
  });

  it("receive their input unchanged by Kubernetes' variable expansion", async () => {
    const groupExclude = ["^a$", "$(KAFKA_BROKERS)", "b$$"];
    const all = await containersOf({ monitoring: { enabled: true, exporter: { groupExclude } } });
    const exporter = all.find(({ command }) => command[2] === exportMetricsCommand.name);
    assert.ok(exporter);
    assert.partialDeepStrictEqual((await started(exporter)).input, { excludeGroup: groupExclude });
  });
});
