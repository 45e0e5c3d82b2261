import type { RuleCase } from "../../../../../support/settings/ruleCases.ts";
import type { CasesByRule } from "./case.ts";

type Levels = Record<string, string>;

const nodes = (logLevels: Levels) => ({ kafka: { logLevels } });
const workers = (logLevels: Levels, others = {}) => ({ connect: { enabled: true, logLevels, ...others } });

const REST = "org.apache.kafka.connect.runtime.rest";
const CONTROLLER = "org.apache.kafka.controller";
const TOKEN_LOGGER = "org.apache.kafka.common.security.oauthbearer.OAuthBearerValidatorCallbackHandler";

/** Returns a case in which one logger of the nodes has a bad level, and the good input replaces or adds levels. */
const onNodes = (logger: string, level: string, good: Levels, says: string): RuleCase => ({
  what: `the level ${level} for ${logger}`,
  bad: nodes({ [logger]: level }),
  good: nodes(good),
  at: logger.includes(".") ? `kafka.logLevels["${logger}"]` : `kafka.logLevels.${logger}`,
  says,
});

export const LOG_LEVELS: CasesByRule = {
  "log-level-protected": [
    onNodes("kafka.authorizer.logger", "warn", { "kafka.authorizer": "warn" }, "audit log"),
    onNodes(TOKEN_LOGGER, "debug", { "org.apache.kafka.common.security": "debug" }, "masks"),
  ],
  "log-level-prints-credentials": [
    onNodes("kafka.request.logger", "debug", { "kafka.request.logger": "info", "kafka.request": "trace" }, "=info"),
    onNodes("kafka.network.RequestChannel$", "trace", { "kafka.network": "trace" }, "salted passwords"),
    onNodes("kafka.server.KafkaApis", "trace", { "kafka.server.KafkaApis": "debug" }, "=debug"),
    onNodes("kafka", "trace", { kafka: "trace", "kafka.server": "debug" }, "inherits the level of kafka,"),
    {
      what: "the level debug for the package of the workers' REST API",
      bad: workers({ [REST]: "debug" }),
      good: workers({ [REST]: "debug", [`${REST}.HerderRequestHandler`]: "info" }),
      at: `connect.logLevels["${REST}"]`,
      says: 'HerderRequestHandler"]=info',
    },
    {
      what: "the level trace for the workers' REST client",
      bad: workers({ [`${REST}.RestClient`]: "trace" }),
      good: workers({ [`${REST}.RestClient`]: "trace" }, { enabled: false }),
      at: `connect.logLevels["${REST}.RestClient"]`,
      says: "values of their Secrets",
    },
  ],
  "log-level-outside-kafka": [
    onNodes("root", "debug", { root: "info", kafka: "debug", "state.change.logger": "trace" }, "root=info"),
    onNodes("org.apache", "debug", { "org.apache.kafka": "debug" }, "libraries"),
    onNodes("kafkaesque", "trace", { kafkaesque: "warn" }, "libraries"),
  ],
  "log-level-ignored": [
    onNodes("ROOT", "warn", { root: "warn" }, "rename it to root"),
    onNodes("kafka.root.logger.level", "debug", { root: "warn" }, "rename it to root"),
    onNodes("log4j.logger.kafka.log", "debug", { "kafka.log": "debug" }, "rename it to kafka.log"),
    onNodes("log4j.logger.kafka.controller", "debug", { [CONTROLLER]: "debug" }, `rename it to ${CONTROLLER}`),
    onNodes("log4j.logger.org.apache.zookeeper", "warn", {}, "remove it, because Kafka 4"),
    onNodes("log4j.logger.kafka.authorizer.logger", "warn", {}, "must keep its level"),
    {
      what: "log levels for workers that use a custom log4j file",
      bad: workers({ root: "warn" }, { jvmOptions: ["-Dlog4j2.configurationFile=classpath:own.yaml"] }),
      good: workers({}, { jvmOptions: ["-Dlog4j2.configurationFile=classpath:own.yaml"] }),
      at: "connect.jvmOptions",
      says: "remove the flag",
    },
  ],
  "logger-retired": [
    onNodes("kafka.controller", "debug", { [CONTROLLER]: "debug" }, `rename it to ${CONTROLLER}`),
    onNodes("kafka.zk.KafkaZkClient", "warn", {}, "no longer has this logger"),
    {
      what: "a logger's old name in addition to its new name",
      bad: nodes({ "kafka.controller": "warn", [CONTROLLER]: "debug" }),
      good: nodes({ [CONTROLLER]: "debug" }),
      at: 'kafka.logLevels["kafka.controller"]',
      says: "already has a level",
    },
    {
      what: "a logger of the workers that has moved, but not a library that a plugin may contain",
      bad: workers({ "org.apache.kafka.common.record.MultiRecordsSend": "warn" }),
      good: workers({ "org.apache.zookeeper": "warn" }),
      at: 'connect.logLevels["org.apache.kafka.common.record.MultiRecordsSend"]',
      says: "rename it to org.apache.kafka.common.record.internal.MultiRecordsSend",
    },
  ],
};
