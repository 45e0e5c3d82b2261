/**
 * What a run waits for, or does, in ZooKeeper between two phases, as POSIX sh for Kafka's image. Source: Kafka 3.9's
 * documentation, "ZooKeeper to KRaft Migration", "Reverting to ZooKeeper mode".
 */
import { join } from "node:path";
import { propertyLine } from "../../kafka/properties.ts";
import type { Distribution } from "../../kafka/versions.ts";
import { shellText, type Values } from "../shared/shellText.ts";
import { type ZooKeeperAccess, zookeeperValues } from "./zookeeperStorage.ts";

/** Name of the Jobs on the way to KRaft, and of their account: no longer than leaves room for the hash of a Job. */
export const migrationName = (brokers: string): string => `${brokers.slice(0, 38)}-migration`;

export interface MigrationScriptInput {
  readonly distribution: Distribution;
  readonly access: ZooKeeperAccess;
  /** Host names of the controllers' pods. */
  readonly controllers: readonly string[];
  /** Seconds to wait at most; default 600. */
  readonly timeout?: number;
}

/** Seconds between two looks: each is a JVM of a second. */
const PAUSE = 5;

const SHELL = join(import.meta.dirname, "shell");

function migrationScript(file: string, { distribution, access, controllers, timeout = 600 }: MigrationScriptInput) {
  const values: Values = {
    ...zookeeperValues(distribution, access),
    PROPERTY: access.tls?.map(propertyLine),
    CONTROLLERS: controllers.join(" "),
    TIMEOUT: timeout,
    PAUSE,
    LOOKS: Math.ceil(timeout / PAUSE),
  };
  return `${shellText(file, values, { clientTls: access.tls !== undefined }, SHELL)}\n`;
}

/** Ends when the quorum holds a copy of ZooKeeper's metadata. */
export const copiedScript = (input: MigrationScriptInput): string => migrationScript("copied", input);

/** Gives ZooKeeper the cluster back, and ends when one of the brokers is the controller. */
export const returnScript = (input: MigrationScriptInput): string => migrationScript("return", input);
