/** Checks the table in kafka/loggerMoves.ts against the classes in Kafka's jars. */
import { isWithinName, LOGGER_MOVES } from "../loggerMoves.ts";
import { KAFKA_VERSION_LINES, type KafkaVersionLine } from "../versions.ts";

/** Returns one line for each entry of the table that the jars contradict. */
export function findWrongLoggerMoves(classesByLine: ReadonlyMap<KafkaVersionLine, readonly string[]>): string[] {
  const exists = (name: string, line: KafkaVersionLine): boolean =>
    classesByLine.get(line)?.some((className) => isWithinName(className, name)) === true;
  return LOGGER_MOVES.flatMap(({ line, from, to, hasLeftovers = false }) => {
    const index = KAFKA_VERSION_LINES.indexOf(line);
    const previous = KAFKA_VERSION_LINES[index - 1];
    const remainsIn = KAFKA_VERSION_LINES.slice(index).filter((later) => exists(from, later));
    return [
      ...(previous !== undefined && !exists(from, previous) ? [`${from} is not in ${previous}`] : []),
      ...(remainsIn.length > 0 && !hasLeftovers ? [`${from} is still in ${remainsIn.join(", ")}`] : []),
      ...(to !== undefined && !exists(to, line) ? [`${to} is not in ${line}`] : []),
    ];
  });
}
