/** Tests that the command line shows and parses JSON logs like text logs. */
import assert from "node:assert/strict";
import type { CoreV1Api, V1ContainerStatus } from "@kubernetes/client-node";
import { type PodJson, readPodStatus } from "../../../../components/rollout/job/restart/nodePod.ts";
import { formatLogEvent, type LogEvent } from "../../../../components/shared/logs/events.ts";
import { toTextLog } from "../../../../components/shared/logs/textLog.ts";
import { parseOldRequests } from "../../../../deploy/affected/requestLog.ts";
import { readCrashCause } from "../../../../deploy/cluster/logs/containerExit.ts";
import { readWaitReason } from "../../../../deploy/cluster/logs/containerLog.ts";
import { createEngineEventCollector } from "../../../../deploy/engine/collect.ts";
import { readWorkloadActivity } from "../../../../deploy/progress/activityReader.ts";

const TIME = "2027-01-31T10:00:00.000Z";
const plain = (message: string, more: Partial<LogEvent> = {}): string =>
  formatLogEvent({ "@timestamp": TIME, "log.level": "INFO", message, "log.logger": "console", ...more });
const fromJvm = (message: string, more: Partial<LogEvent> = {}): string =>
  plain(message, { "log.logger": "kafka.Kafka$", "process.thread.name": "main", ...more });

const STACK_TRACE = 'a.StartException: no\n\tat a.B.c(B.java:1)\nCaused by: java.io.IOException: "opensesame" is full';
const CRASH = fromJvm("Exiting", { "log.level": "ERROR", "error.stack_trace": `${STACK_TRACE}\n` });
const POD = { namespace: "kafka", pod: "kafka-0" };

function apiWithLog(log: string): CoreV1Api {
  const items = [{ metadata: { name: "a" }, spec: { containers: [{ name: "b" }] }, status: { phase: "Running" } }];
  const api = { readNamespacedPodLog: () => Promise.resolve(log), listNamespacedPod: () => Promise.resolve({ items }) };
  return api as unknown as CoreV1Api;
}

async function causeOf(name: string, log: string, message = ""): Promise<string | undefined> {
  const container = { name, lastState: { terminated: { exitCode: 1, message } } } as unknown as V1ContainerStatus;
  return (await readCrashCause(apiWithLog(log), POD, container)).cause;
}

describe("a JSON log", () => {
  it("becomes the lines of a text log, and other lines stay as they are", () => {
    const uncaught = plain("Error: x", { "error.stack_trace": "Error: x\n    at y" });
    const others = ["text", '{"@timestamp":"cut', '{"a":1}', ""];
    assert.equal(
      toTextLog([plain("a\nb"), CRASH, uncaught, ...others].join("\n")),
      ["a\nb", `[${TIME}] ERROR Exiting (kafka.Kafka$)`, STACK_TRACE, "Error: x\n    at y", ...others].join("\n"),
    );
  });

  it("may have nested fields", () => {
    const nested = { log: { level: "WARN", logger: "a.B" }, process: { thread: { name: "main" } }, message: "no" };
    const line = JSON.stringify({ "@timestamp": TIME, ...nested, error: { stack_trace: STACK_TRACE } });
    assert.equal(toTextLog(line), `[${TIME}] WARN no (a.B)\n${STACK_TRACE}`);
  });

  it("shows no JSON wherever Kubernetes has cut its first event", () => {
    for (let cut = 1; cut < CRASH.indexOf('"ecs.version"'); cut++) {
      if (/^[essag]*"?:?"Exiting|^[a-z_.",]*:?"a\.Start/.test(CRASH.slice(cut))) continue;
      assert.doesNotMatch(toTextLog(`${CRASH.slice(cut)}\n${plain("last")}`), /":"|\\[nt]/, `cut at ${cut}`);
    }
  });

  it("explains a crash, also from the termination message alone", async () => {
    const cause = 'IOException: "opensesame" is full';
    assert.equal(await causeOf("kafka", `${CRASH}\n${fromJvm("shut down")}\n`), cause);
    assert.equal(await causeOf("kafka", "", CRASH.slice(CRASH.indexOf("B.java"))), cause);
    assert.equal(await causeOf("kafka", `${CRASH}\n${plain("refused: wrong volume")}\n`), "wrong volume");
  });

  it("explains why a pod crashes during a rolling restart", () => {
    const message = `${plain("Unrecognized VM option 'Typo'")}\n${plain("Error: Could not create the JVM.")}\n`;
    const state = { waiting: { reason: "CrashLoopBackOff" } };
    const container = { name: "kafka", restartCount: 3, state, lastState: { terminated: { exitCode: 1, message } } };
    const pod = { metadata: { uid: "a" }, status: { containerStatuses: [container] } } as unknown as PodJson;
    assert.match(readPodStatus(pod).condition, /code 1 \(Unrecognized VM option 'Typo'\)$/);
  });

  it("does not reveal the text of a Connect plugin", async () => {
    assert.match((await causeOf("connect", CRASH)) ?? "", /^IOException: The log may contain a secret/);
  });

  it("shows what a start script or a Job is waiting for", async () => {
    const core = apiWithLog(`${plain("waits for room")}\n`);
    assert.equal(await readWaitReason(core, { ...POD, container: "kafka" }), "waits for room");
    const client = { core: apiWithLog(`${plain("created 2/9 topics")}\n`), apps: {} as never };
    const job = { kind: "Job", namespace: "kafka", name: "topics", restarting: new Set<string>() } as const;
    assert.deepEqual(await readWorkloadActivity(client, job, String), { detail: "2 of 9 topics created" });
  });

  it("identifies old clients", () => {
    const request = {
      requestHeader: { requestApiKey: 0, requestApiVersion: 2, clientId: "till" },
      connection: "10.0.0.1:9092-10.0.0.7:5000-1",
      principal: "User:shop",
    };
    const event = fromJvm(`Completed request:${JSON.stringify(request)}`, { "log.logger": "kafka.request.logger" });
    assert.partialDeepStrictEqual(parseOldRequests(`${TIME} ${event}\n`), [
      { clientId: "till", user: "shop", address: "10.0.0.7", at: Date.parse(TIME) },
    ]);
  });

  it("is readable where Pulumi quotes it", () => {
    const { onEvent, collected } = createEngineEventCollector(String);
    const message = `[Pod kafka/job-a]: [Error] ${plain("first step").slice(20)}\n${plain("refused: no")}<{%reset%}>\n`;
    onEvent({ sequence: 1, timestamp: 1, diagnosticEvent: { message, color: "never", severity: "error" } });
    assert.equal(collected().messages[0]?.text, "[Pod kafka/job-a]: [Error] first step\nrefused: no");
  });
});
