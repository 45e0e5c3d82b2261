/** Parses the decisions in the log of either authorizer into one format, without times, hosts and rules. */

const DECISION =
  /^\[[^\]]+\] \w+ Principal = User:(\S+) is (\w+) operation = (\w+) from host = \S+ on resource = (.+) for request = (\w+)/i;

/** Returns one line for each decision: `<user> <Allowed|Denied> <operation> <resource> <request>`. */
export function parseAuthorizerDecisions(log: string): string[] {
  return log.split("\n").flatMap((line) => {
    const [, user, result, operation = "", ...rest] = DECISION.exec(line) ?? [];
    // The authorizer for ZooKeeper writes AlterConfigs for ALTER_CONFIGS.
    const plain = operation.replace(/([a-z])([A-Z])/g, "$1_$2").toUpperCase();
    return user === undefined ? [] : [[user, result, plain, ...rest].join(" ")];
  });
}
