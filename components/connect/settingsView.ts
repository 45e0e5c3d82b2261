/** The settings that Kafka Connect and its rules read. */

import type { BaseSettings } from "../shared/componentContext.ts";
import type { StackKafkaClusterRef } from "./config/debezium.ts";
import type { ConnectSettings } from "./settings.ts";

export interface ConnectSettingsView extends BaseSettings {
  readonly environment: string;
  readonly names: BaseSettings["names"] & StackKafkaClusterRef["names"];
  readonly kafka: BaseSettings["kafka"] & {
    readonly config: Readonly<Record<string, string>>;
    readonly autoCreateTopics: boolean;
    readonly defaultPartitions: number;
    readonly retentionBytes: string;
  };
  readonly connect: ConnectSettings;
  readonly schemaRegistry: {
    readonly enabled: boolean;
    readonly applicationsRegister: boolean;
    readonly schemas: Readonly<Record<string, string>>;
  };
  readonly ksqldb: { readonly enabled: boolean };
  readonly ui: { readonly enabled: boolean };
}
