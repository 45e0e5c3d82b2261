/** Tests the JSON layouts with the logging libraries of all supported releases. It needs Maven and a JDK, but no cluster. */
import { assertAwkwardLogsSurvive, LOGGING_LIBRARIES } from "../support/processes/awkwardLogs.ts";

describe("the JSON layout", function () {
  this.timeout(120_000);
  for (const [name, library] of Object.entries(LOGGING_LIBRARIES))
    it(`of ${name} keeps any text and any stack trace in one event`, () => assertAwkwardLogsSurvive(library));
});
