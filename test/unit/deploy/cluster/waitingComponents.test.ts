import assert from "node:assert/strict";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { V1PodSpec } from "@kubernetes/client-node";
import { stringify } from "yaml";
import {
  type ComponentProbeClient,
  findFailingComponents,
  formatComponentProblems,
  selectBlockedComponentWarnings,
} from "../../../../deploy/cluster/blockedComponents.ts";

const BACKUP = { enabled: true, endpoint: "http://127.0.0.1:9", bucket: "kafka-backups", secret: "bucket-keys" };

describe("deploy: components that do not work yet", () => {
  let folder: string;
  before(() => {
    folder = mkdtempSync(join(tmpdir(), "kafka-platform-waiting-"));
  });
  after(() => {
    rmSync(folder, { recursive: true });
  });

  const asked: string[][] = [];
  const cluster = (succeeded: boolean, log: string): ComponentProbeClient => ({
    findPodSpec: () =>
      Promise.resolve(
        Object.assign(new V1PodSpec(), {
          containers: [{ name: "backup", command: ["node", "agent.js", "backup", "--reason", "schedule"] }],
        }),
      ),
    hasKey: () => Promise.resolve(true),
    listDeployments: () => Promise.reject(new Error("not expected")),
    run: (_, { pod }) => {
      asked.push(pod.containers[0]?.command ?? []);
      return Promise.resolve({ succeeded, log, exitCode: succeeded ? 0 : 1 });
    },
  });
  const found = (backup: object, of: ComponentProbeClient, monitoring: object = {}, more: object = {}) => {
    const configFile = join(folder, "Pulumi.dev.yaml");
    const settings: Readonly<Record<string, unknown>> = { preset: "selfmonitor", backup, monitoring, ...more };
    const config = Object.entries(settings).map(([key, value]) => [`kafka-platform:${key}`, value]);
    writeFileSync(configFile, stringify({ config: Object.fromEntries(config) as object }));
    return findFailingComponents("dev", { configFile }, of);
  };

  it("include backups if a read-only probe in a backup pod fails", async () => {
    const reason = "the Secret of backup.secret has no AWS_ACCESS_KEY_ID; expected a key of that name";
    assert.deepEqual(await found(BACKUP, cluster(false, `waiting\nfailed: ${reason}\n`)), [
      `Backups cannot be made: ${reason}. If you plan to restore the records of a lost cluster, restore their schemas before any application writes (docs/backup-recovery.md)`,
    ]);
    assert.deepEqual(asked, [["node", "agent.js", "backup-list", "--timeout", "30s"]]);
    assert.deepEqual(await found(BACKUP, cluster(true, "no backup in kafka-backups/dev/")), []);
  });

  it("include alert receivers if a Secret is missing, because Prometheus Operator then ignores all receivers", async () => {
    const notify = {
      slack: { channel: "#kafka", secret: "slack-hook" },
      pagerduty: { secret: "on-call" },
      email: { to: "a@b.c", from: "d@b.c", smarthost: "mail.b.c:587", login: { username: "d", secret: "mailbox" } },
    };
    const looked: string[] = [];
    const of: ComponentProbeClient = {
      ...cluster(true, ""),
      hasKey: (_, { namespace, secret, key }) => {
        looked.push(`${namespace}/${secret}:${key}`);
        return Promise.resolve(secret !== "on-call");
      },
    };
    assert.deepEqual(await found({ enabled: false }, of, { enabled: true, operator: true, notify }), [
      "Alerts are not delivered: namespace kafka has no Secret on-call with the key key, so Prometheus Operator ignores all receivers in monitoring.notify",
    ]);
    assert.deepEqual(looked, ["kafka/slack-hook:url", "kafka/on-call:key", "kafka/mailbox:password"]);
    looked.length = 0;
    assert.deepEqual(await found({ enabled: false }, of, { enabled: true, operator: false, notify }), []);
    assert.deepEqual(looked, []);
  });

  it("include the pods that restart failed connectors", async () => {
    const withDeployments = (deployments: Awaited<ReturnType<ComponentProbeClient["listDeployments"]>>) =>
      found(
        { enabled: false },
        { ...cluster(true, ""), listDeployments: () => Promise.resolve(deployments) },
        {},
        { connect: { enabled: true, autoRestart: true } },
      );
    const metadata = { name: "kafka-connect-restarts" };
    assert.deepEqual(await withDeployments([{ metadata, status: { readyReplicas: 1 } }]), []);
    assert.deepEqual(await withDeployments([{ metadata, status: {} }]), [
      "Failed connectors are not restarted: kafka-connect-restarts has no ready pod. See `kubectl -n kafka logs deploy/kafka-connect-restarts`",
    ]);
    assert.match((await withDeployments([])).join(), /has no Deployment kafka-connect-restarts\. Run `up`/);
    assert.deepEqual(await withDeployments(undefined), [
      "Could not check whether failed connectors are restarted: this account may not list Deployments in namespace kafka",
    ]);
  });

  it("do not include a restart pod that is switched off", async () => {
    const connect = { enabled: true, autoRestart: false };
    assert.deepEqual(await found({ enabled: false }, cluster(true, ""), {}, { connect }), []);
  });

  it("are not probed if they are disabled, or if a rule already warns about a missing setting", async () => {
    const never = cluster(false, "tried");
    assert.deepEqual(await found({ enabled: false }, never), []);
    assert.deepEqual(await found({ ...BACKUP, secret: null }, never), []);
    const said = ["[backup-waits] backup.secret: found nothing", "[heap-large] kafka.heap: found 8g", "Retry #1"];
    assert.deepEqual(selectBlockedComponentWarnings(said), said.slice(0, 1));
  });

  it("get a note instead of an error if the cluster does not answer", async () => {
    const silent: ComponentProbeClient = {
      ...cluster(true, ""),
      findPodSpec: () => Promise.reject(new Error("connect ECONNREFUSED")),
    };
    const problems = await found(BACKUP, silent);
    assert.match(
      formatComponentProblems(problems),
      /^\nDoes not work yet:\n {2}! Could not check whether backups work.*ECONNREFUSED$/,
    );
    assert.equal(formatComponentProblems([]), "");
  });
});
