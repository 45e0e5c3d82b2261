/** Runs this program once for the engine, inside a process that can serve several runs. */
import { createRequire } from "node:module";
import * as pulumi from "@pulumi/pulumi";
import { isGrpcError } from "@pulumi/pulumi/errors.js";
import languagePb from "@pulumi/pulumi/proto/language_pb.js";
import program from "../../index.ts";

export type GrpcCallback = (error: Error | null | undefined, response?: object) => void;

/** The server that the SDK uses for inline programs. The SDK's types omit it. */
interface LanguageServer {
  run(call: unknown, callback: GrpcCallback): void;
}
const { LanguageServer } = createRequire(import.meta.url)("@pulumi/pulumi/automation/server.js") as {
  LanguageServer: new (program: () => Promise<unknown>) => LanguageServer;
};
const server = new LanguageServer(runAndLogErrors);

export function handleRunRequest(call: unknown, callback: GrpcCallback): void {
  let isAnswered = false;
  const answer = (response: object | undefined): void => {
    // After an error, the SDK calls back a second time as if the run had succeeded.
    if (isAnswered) return;
    isAnswered = true;
    process.off("unhandledRejection", failAfterLogging);
    callback(undefined, response);
  };
  const fail = (): void => {
    answer(new languagePb.RunResponse().setBail(true));
  };
  /**
   * If a resource's input fails, the SDK logs the error, but its dependents wait forever. An ordinary program then exits
   * because it has nothing left to do, which a server never does. Log messages are sent in order.
   */
  function failAfterLogging(error: unknown): void {
    if (!isGrpcError(error as Error))
      setImmediate(() => void pulumi.log.debug("The program has failed.").then(fail, fail));
  }
  process.on("unhandledRejection", failAfterLogging);
  server.run(call, (error, response) => {
    if (error) fail();
    else answer(response);
  });
}

/** Runs the program and logs errors in the same way as Pulumi's own language host. */
async function runAndLogErrors(): Promise<unknown> {
  try {
    return await program();
  } catch (error) {
    const trace = error instanceof Error ? error.stack : undefined;
    await pulumi.log.error(pulumi.RunError.isInstance(error) ? error.message : (trace ?? String(error)));
    throw error;
  }
}
