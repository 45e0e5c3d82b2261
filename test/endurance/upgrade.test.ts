/** Upgrades the oldest supported release of Kafka to the default release. */
import { defaultKafkaVersion } from "../../kafka/versions.ts";
import { describeUpgrade } from "../support/cluster/upgrade.ts";
import { AUTH_MODES } from "../support/settings/authModes.ts";

for (const mode of AUTH_MODES) describeUpgrade("3.9.2", defaultKafkaVersion("kraft"), "4.x", mode);
