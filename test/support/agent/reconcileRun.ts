/** Runs the reconcile command against an in-memory cluster. */
import { createReporter } from "../../../components/shared/runtime/reporter.ts";
import {
  type DesiredClusterState,
  type ReconcileOptions,
  reconcileCluster,
} from "../../../components/topics/job/reconcile.ts";
import type { TopicSpec } from "../../../kafka/topicFile.ts";
import type { FakeKafka } from "../fakes/fakeKafka.ts";

export const topic = (name: string, spec: Partial<TopicSpec> = {}): TopicSpec => ({
  name,
  partitions: 3,
  replicationFactor: 3,
  config: { "retention.ms": "1000" },
  state: "present",
  recreate: false,
  ...spec,
});
export const existing = (spec: Partial<TopicSpec> = {}) => {
  const { partitions, replicationFactor, config } = topic("", spec);
  return { partitions, replicationFactor, config: { ...config } };
};

/** Runs `reconcile` against a fake cluster, and returns its exit code, output lines and JSON report. */
export async function run(
  kafka: FakeKafka,
  desired: readonly TopicSpec[],
  options: Partial<ReconcileOptions & DesiredClusterState> = {},
) {
  const { brokerConfig, metadataVersion, access, ...others } = options;
  let stdout = "";
  let stderr = "";
  const streams = {
    out: { write: (text: string) => (stdout += text) },
    err: { write: (text: string) => (stderr += text) },
  };
  const out = createReporter(true, streams);
  const defaults = {
    brokers: ["kafka:9092"],
    check: false,
    unattended: false,
    wait: true,
    deadline: Date.now() + 3_000,
  };
  const code = await reconcileCluster(
    kafka.cluster,
    { topics: desired, brokerConfig, metadataVersion, access },
    { ...defaults, ...others },
    out,
  );
  return { code, lines: stderr.trimEnd().split("\n"), report: JSON.parse(stdout) as Record<string, unknown>, out };
}
export const changes = (kafka: FakeKafka) => kafka.calls.filter((call) => !/\?$|^Metadata|^Describe|^List/.test(call));
