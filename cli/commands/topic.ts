/** Implements `topic describe`. */

import { MissingPermissionError } from "../../deploy/cluster/direct/errors.ts";
import { resolveKafkaToolTarget } from "../../deploy/cluster/kafkaTool.ts";
import { describeTopic } from "../../deploy/cluster/topics/describe.ts";
import { formatTopicUsage } from "../../deploy/cluster/topics/format.ts";
import { createKafkaToolRunner, readTopicUsage } from "../../deploy/cluster/topicUsage.ts";
import { colorsFor } from "../../deploy/colors.ts";
import { commandLine } from "../../kafka/values/commandLine.ts";
import { formatClusterFlags } from "../parser/formatClusterFlags.ts";
import { type OutputFlags, printResult } from "./output.ts";
import { resolveStackCluster, type StackInput } from "./target/cluster.ts";

export async function runTopicDescribe(input: StackInput & OutputFlags & { readonly topic: string }): Promise<void> {
  const { stack, topic } = input;
  const target = await resolveStackCluster(stack, input);
  const { access, settings } = target;
  const statusCommand = commandLine(`status ${stack} ${formatClusterFlags(input)}`).trimEnd();
  const usage = await describeTopic(target, topic, statusCommand).catch(async (error: unknown) => {
    if (!(error instanceof MissingPermissionError)) throw error;
    // An account that may not forward ports may still be allowed to run Kafka's tools in a broker's pod.
    return readTopicUsage(topic, settings, createKafkaToolRunner(await resolveKafkaToolTarget(access, settings)));
  });
  printResult(usage, formatTopicUsage(usage, colorsFor(process.stdout)), input);
}
