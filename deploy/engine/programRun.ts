/** One run of this program for the engine, in a process that may have more of them. */
import "./lightSdk.ts";
import { createRequire } from "node:module";
import * as pulumi from "@pulumi/pulumi";
import languagePb from "@pulumi/pulumi/proto/language_pb.js";
import program from "../../index.ts";

export type Answer = (error: Error | null | undefined, response?: object) => void;

/** What the SDK serves inline programs with; left out of its types. */
interface LanguageServer {
  run(call: unknown, answer: Answer): void;
}
const { LanguageServer } = createRequire(import.meta.url)("@pulumi/pulumi/automation/server.js") as {
  LanguageServer: new (program: () => Promise<unknown>) => LanguageServer;
};
const server = new LanguageServer(reportingProgram);

export function run(call: unknown, answer: Answer): void {
  let isAnswered = false;
  server.run(call, (error, response) => {
    // After an error the SDK answers a second time, as if there had been none.
    if (isAnswered) return;
    isAnswered = true;
    if (!error) {
      answer(undefined, response);
      return;
    }
    const reported = new languagePb.RunResponse();
    reported.setBail(true);
    answer(undefined, reported);
  });
}

/** Says what went wrong as the engine's own language host does. */
async function reportingProgram(): Promise<unknown> {
  try {
    return await program();
  } catch (error) {
    const trace = error instanceof Error ? error.stack : undefined;
    await pulumi.log.error(pulumi.RunError.isInstance(error) ? error.message : (trace ?? String(error)));
    throw error;
  }
}
