/** Upgrades to the newest line of Kafka from the line before it, with authentication and TLS. */
import { KAFKA_VERSION_LINES, requireKafkaVersionInfo } from "../../kafka/versions.ts";
import { describeUpgrade, NEWEST_KAFKA_VERSION } from "../support/cluster/upgrade.ts";
import { AUTH_MODES } from "../support/settings/authModes.ts";

const previous = requireKafkaVersionInfo(`${KAFKA_VERSION_LINES.at(-2)}.0`).newest;
const { line } = requireKafkaVersionInfo(NEWEST_KAFKA_VERSION);

for (const mode of AUTH_MODES.slice(-1)) describeUpgrade(previous, NEWEST_KAFKA_VERSION, line, mode);
