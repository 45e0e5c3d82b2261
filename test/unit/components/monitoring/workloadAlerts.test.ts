/** Requires an alert for every Deployment and every CronJob that runs by itself. */
import assert from "node:assert/strict";
import { prometheusRuleGroups } from "../../../../components/monitoring/alerts/ruleGroups.ts";
import { NEVER_SCHEDULE } from "../../../../components/shared/jobs/cronJob.ts";
import { IMAGE_CHECK_APP } from "../../../../components/shared/labels.ts";
import { listKubernetesObjects } from "../../../../components/shared/objects.ts";
import { getAtPath } from "../../../../components/shared/settings/path.ts";
import { componentSpecsForSettings } from "../../../../stacks/contents.ts";
import { deepMergeSettings } from "../../../../stacks/settings/merge.ts";
import { ALERT_STACK_IDENTITY } from "../../../support/monitoring/alertStack.ts";
import { ALL_COMPONENTS_ENABLED } from "../../../support/settings/allComponents.ts";
import { loadTestSettings } from "../../../support/settings/load.ts";

const WITH_OPTIONAL_WORKLOADS = deepMergeSettings(ALL_COMPONENTS_ENABLED, {
  kafka: { rebalance: { schedule: "0 2 * * *" } },
  connect: { autoRestart: true },
  mirrorMaker: { autoRestart: true },
});

describe("the workloads of a stack with all components", () => {
  it("each have an alert", () => {
    const { settings } = loadTestSettings(WITH_OPTIONAL_WORKLOADS);
    const expressions = prometheusRuleGroups(settings, ALERT_STACK_IDENTITY)
      .flatMap(({ rules }) => rules.flatMap((rule) => ("alert" in rule ? [rule.expr] : [])))
      .join("\n");
    const namesIn = (selector: RegExp) =>
      [...expressions.matchAll(selector)].flatMap(([, names = ""]) => names.split("|"));
    const watched = {
      CronJob: namesIn(/cronjob=~?"([^"]+)"/g),
      Deployment: [...namesIn(/deployment=~?"([^"]+)"/g), ...namesIn(/count\(up\{[^}]*job="([^"]+)"/g)],
    };
    const workloads = listKubernetesObjects(componentSpecsForSettings(settings))
      .filter((object) => object.kind === "CronJob" || object.kind === "Deployment")
      // These have pods only during a command, which reports their result.
      .filter(({ labels }) => labels["app"] !== IMAGE_CHECK_APP)
      .filter(({ body }) => getAtPath(body, ["spec", "schedule"]) !== NEVER_SCHEDULE);
    assert.ok(workloads.length >= 15, workloads.map(({ name }) => name).join());
    assert.deepEqual(
      workloads.filter(({ kind, name }) => !watched[kind].includes(name)).map(({ kind, name }) => `${kind} ${name}`),
      [],
    );
  });
});
