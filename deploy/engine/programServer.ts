/**
 * Serves this program to the engine, for as many runs as its parent has: a preview and the `up` after it load the SDK and the program
 * once. The engine connects as it does to an inline program of the Automation API, and comes up while the program loads.
 */
import { createRequire } from "node:module";
import { Server, ServerCredentials, type ServiceDefinition, type UntypedServiceImplementation } from "@grpc/grpc-js";
import languagePb from "@pulumi/pulumi/proto/language_pb.js";
import pluginPb from "@pulumi/pulumi/proto/plugin_pb.js";
import type { Answer } from "./programRun.ts";

let program: Promise<{ readonly run: (call: unknown, answer: Answer) => void }> | undefined;
/** Where it fails, each run says so. */
const load = () => (program ??= import("./programRun.ts"));

const service = {
  // It loads them as resources ask for them.
  getRequiredPlugins: (_call: unknown, answer: Answer): void => {
    answer(undefined, new languagePb.GetRequiredPluginsResponse());
  },
  getPluginInfo: (_call: unknown, answer: Answer): void => {
    const info = new pluginPb.PluginInfo();
    info.setVersion("1.0.0");
    answer(undefined, info);
  },
  run: (call: unknown, answer: Answer): void => {
    load().then(({ run }) => {
      run(call, answer);
    }, answer);
  },
};

/** The SDK's services have no types. */
const { LanguageRuntimeService } = createRequire(import.meta.url)("@pulumi/pulumi/proto/language_grpc_pb.js") as {
  LanguageRuntimeService: ServiceDefinition;
};
/** Settings of a large stack take more than gRPC's 4 MiB. */
const server = new Server({ "grpc.max_receive_message_length": 400 * 1024 * 1024 });
server.addService(LanguageRuntimeService, service as unknown as UntypedServiceImplementation);
server.bindAsync("127.0.0.1:0", ServerCredentials.createInsecure(), (error, port) => {
  if (error) throw error;
  // Only then: nothing else goes on while modules load.
  process.send?.(port, () => {
    load().catch(() => undefined);
  });
});
process.on("disconnect", () => process.exit());
// Closed where the parent was killed: the SDK would report that there, fail at it, and report that, for ever.
process.stderr.on("error", () => process.exit(1));
