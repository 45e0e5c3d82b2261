/**
 * Serves this program to the engine for all of the parent process's runs, so that a preview and the following
 * deployment load the SDK and the program only once. The engine connects as it does to an inline Automation API
 * program, and starts up while the program loads.
 */
import { createRequire } from "node:module";
import { Server, ServerCredentials, type ServiceDefinition, type UntypedServiceImplementation } from "@grpc/grpc-js";
import languagePb from "@pulumi/pulumi/proto/language_pb.js";
import pluginPb from "@pulumi/pulumi/proto/plugin_pb.js";
import type { GrpcCallback } from "./programRun.ts";

let program: Promise<{ readonly handleRunRequest: (call: unknown, callback: GrpcCallback) => void }> | undefined;
/** If loading fails, every run reports the error. */
const loadProgram = () => (program ??= import("./programRun.ts"));

/** The process may have been started before the command knew the cluster and the state. Each run gets its variables. */
const environment = new Promise<void>((resolve) => {
  process.on("message", (env: NodeJS.ProcessEnv) => {
    Object.assign(process.env, env);
    resolve();
  });
});

const service = {
  // The list is empty, because the engine loads plugins when resources request them.
  getRequiredPlugins: (_call: unknown, callback: GrpcCallback): void => {
    callback(undefined, new languagePb.GetRequiredPluginsResponse());
  },
  getPluginInfo: (_call: unknown, callback: GrpcCallback): void => {
    const info = new pluginPb.PluginInfo();
    info.setVersion("1.0.0");
    callback(undefined, info);
  },
  run: (call: unknown, callback: GrpcCallback): void => {
    Promise.all([loadProgram(), environment]).then(([{ handleRunRequest }]) => {
      handleRunRequest(call, callback);
    }, callback);
  },
};

/** The SDK's gRPC services have no type declarations. */
const { LanguageRuntimeService } = createRequire(import.meta.url)("@pulumi/pulumi/proto/language_grpc_pb.js") as {
  LanguageRuntimeService: ServiceDefinition;
};
/** The settings of a large stack exceed gRPC's default limit of 4 MiB. */
const server = new Server({ "grpc.max_receive_message_length": 400 * 1024 * 1024 });
server.addService(LanguageRuntimeService, service as unknown as UntypedServiceImplementation);
server.bindAsync("127.0.0.1:0", ServerCredentials.createInsecure(), (error, port) => {
  if (error) throw error;
  // The program is loaded only after the port is sent, because loading modules blocks the event loop.
  process.send?.(port, () => {
    loadProgram()
      // Every run queries the API server, so its client is loaded while the command and the engine are still starting.
      .then(async () => (await import("../../stacks/apiServer/lazyClient.ts")).preloadKubernetesClient())
      .catch(() => undefined);
  });
});
process.on("disconnect", () => process.exit());
// The parent may have been interrupted while this module was loading.
if (!process.connected) process.exit();
// Standard error closes if the parent is killed. The SDK would then loop forever, trying to report the write error on
// it.
process.stderr.on("error", () => process.exit(1));
