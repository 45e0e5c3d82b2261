/** Runs Kafka's command-line tools in a broker's pod, with the admin credentials that operators use there. */
import type { PlatformUnderTest } from "./platformUnderTest.ts";

const ACCESS = ["--bootstrap-server", "localhost:9092", "--command-config", "/etc/kafka-platform/admin.properties"];

/** Runs a tool such as `kafka-topics.sh` and returns its output. If the tool fails, the error contains the output. */
export async function kafkaTool(platform: PlatformUnderTest, tool: string, ...args: string[]): Promise<string> {
  const { code, output } = await platform.pods.exec("kafka-0", [`/opt/kafka/bin/${tool}`, ...ACCESS, ...args]);
  if (code !== 0) throw new Error(`${tool} ${args.join(" ")} ended with ${code}: ${output}`);
  return output;
}
