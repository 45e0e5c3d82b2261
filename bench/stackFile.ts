/** Writes the settings of a benchmark as a stack file. */
import { stringify } from "yaml";

export const formatStackFile = (settings: object): string =>
  stringify({
    config: Object.fromEntries(Object.entries(settings).map(([key, value]) => [`kafka-platform:${key}`, value])),
  });
