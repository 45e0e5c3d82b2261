/** The two extremes of security for a platform under load: no authentication, and SCRAM over TLS. */
import type { SettingsInput } from "../../../components/schema.ts";
import { loadRoles } from "../clients/load.ts";
import type { KafkaTestClient } from "../clients/topicReader.ts";
import { kafkaTool } from "../cluster/kafkaTool.ts";
import type { PlatformUnderTest } from "../cluster/platformUnderTest.ts";

export interface AuthMode {
  readonly title: string;
  /** The suffix of an event's name, which gives each mode its own row in test/reliability.md. */
  readonly suffix: "" | " (SCRAM over TLS)";
  /**
   * Settings to merge into the test's settings. With SCRAM, they add the user `app`, who may run a load on the topic.
   */
  settings(topic: string): SettingsInput;
  /** Returns the client configuration of an application. */
  app(platform: PlatformUnderTest): Promise<KafkaTestClient>;
  admin(platform: PlatformUnderTest): Promise<KafkaTestClient>;
}

export const AUTH_MODES: readonly AuthMode[] = [
  {
    title: "without authentication",
    suffix: "",
    settings: () => ({}),
    app: (platform) => Promise.resolve(platform.client),
    admin: (platform) => Promise.resolve(platform.client),
  },
  {
    title: "with SCRAM over TLS",
    suffix: " (SCRAM over TLS)",
    settings: (topic) => ({
      security: { mode: "scram-tls" },
      users: { items: { app: { roles: loadRoles(topic) } } },
    }),
    app: (platform) => platform.login("kafka-client-app"),
    admin: (platform) => platform.login("kafka-admin", platform.stack.namespace),
  },
];

/** Returns the sorted ACLs and SCRAM credentials as Kafka's tools list them, or nothing without authentication. */
export async function listAclsAndCredentials(platform: PlatformUnderTest, { suffix }: AuthMode): Promise<string[]> {
  if (suffix === "") return [];
  const acls = await kafkaTool(platform, "kafka-acls.sh", "--list");
  const users = await kafkaTool(platform, "kafka-configs.sh", "--describe", "--entity-type", "users");
  // Kafka releases differ in the whitespace around a line.
  const rights = `${acls}\n${users}`
    .split("\n")
    .map((line) => line.trim())
    .sort();
  for (const seen of [/User:app\b/, /'app'/]) {
    if (!rights.some((line) => seen.test(line))) throw new Error(`no ${seen.source} in ${rights.join("\n")}`);
  }
  return rights;
}
