import assert from "node:assert/strict";
import type { CoreV1Api, V1ContainerStatus, V1Pod } from "@kubernetes/client-node";
import { readCrashCause } from "../../../../deploy/cluster/logs/containerExit.ts";
import { readContainerLogLines } from "../../../../deploy/cluster/logs/containerReport.ts";

const PLUGIN_ERROR = [
  "[2027-01-01 10:00:00,000] ERROR cannot log in with opensesame (org.example.Task)",
  "java.sql.SQLException: cannot log in with opensesame",
  "Unrecognized option opensesame",
  "\tat org.example.Task.start(Task.java:1)",
].join("\n");

/** Returns what `status` and a failed deployment print about a container that has crashed. */
async function describeCrash(name: string, log: string, message = ""): Promise<string[]> {
  const core = { readNamespacedPodLog: () => Promise.resolve(log) } as unknown as CoreV1Api;
  const container = { name, lastState: { terminated: { exitCode: 1, message } } } as unknown as V1ContainerStatus;
  const { cause = "" } = await readCrashCause(core, { namespace: "kafka", pod: "w-0" }, container);
  const pod = { metadata: { namespace: "kafka", name: "w-0" } } as unknown as V1Pod;
  const lines = await readContainerLogLines(core, pod, container);
  return [cause, lines.join("\n")];
}

describe("the log of a Connect worker that has crashed", () => {
  it("is reduced to the exception's class and the command that shows the log", async () => {
    const texts = [
      ...(await describeCrash("connect", PLUGIN_ERROR)),
      ...(await describeCrash("connect", "", PLUGIN_ERROR)),
    ];
    for (const text of texts) {
      assert.doesNotMatch(text, /opensesame/);
      assert.match(text, /SQLException: .* run: kubectl -n kafka logs w-0 -c connect --previous$/);
    }
  });

  it("still shows why the JVM could not start", async () => {
    for (const text of await describeCrash(
      "connect",
      "Unrecognized VM option 'Fast'\nError: Could not create the JVM.",
    ))
      assert.match(text, /Unrecognized VM option 'Fast'/);
  });

  it("is shown for the container that fetches plugins", async () => {
    for (const text of await describeCrash("fetch-plugins", "a.zip: 404")) assert.match(text, /a\.zip: 404/);
  });
});
