/**
 * Builds the POSIX sh scripts that run in the Kafka image between two migration phases. They follow "ZooKeeper to KRaft
 * Migration" and "Reverting to ZooKeeper mode" in the Kafka 3.9 documentation.
 */
import { join } from "node:path";
import { formatPropertyLine } from "../../kafka/properties.ts";
import type { KafkaDistribution } from "../../kafka/versions.ts";
import { renderShellTemplate, type ShellTemplateValues } from "../shared/shellTemplate.ts";
import { type ZooKeeperConnection, zookeeperScriptValues } from "./zookeeperConnection.ts";

/** Returns the name of the migration Jobs and their ServiceAccount. It is truncated to leave room for a Job's hash. */
export const migrationJobName = (brokers: string): string => `${brokers.slice(0, 38)}-migration`;

export interface MigrationScriptInput {
  readonly distribution: KafkaDistribution;
  readonly access: ZooKeeperConnection;
  /** Host names of the controllers' pods. */
  readonly controllers: readonly string[];
  /** The maximum wait in seconds. Defaults to 600. */
  readonly timeout?: number;
}

/** The interval between checks. Each check starts a JVM, which takes about a second. */
const POLL_SECONDS = 5;

const SHELL_DIR = join(import.meta.dirname, "shell");

function migrationScript(file: string, { distribution, access, controllers, timeout = 600 }: MigrationScriptInput) {
  const values: ShellTemplateValues = {
    ...zookeeperScriptValues(distribution, access),
    PROPERTY: access.tls?.map(formatPropertyLine),
    CONTROLLERS: controllers.join(" "),
    TIMEOUT: timeout,
    PAUSE: POLL_SECONDS,
    LOOKS: Math.ceil(timeout / POLL_SECONDS),
  };
  return `${renderShellTemplate(file, values, { clientTls: access.tls !== undefined }, SHELL_DIR)}\n`;
}

/** Returns a script that exits once the quorum has a copy of ZooKeeper's metadata. */
export const waitForMetadataCopyScript = (input: MigrationScriptInput): string => migrationScript("copied", input);

/** Returns a script that hands the cluster back to ZooKeeper, and exits once a broker is the controller. */
export const rollbackToZooKeeperScript = (input: MigrationScriptInput): string => migrationScript("return", input);
