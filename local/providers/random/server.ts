/** Serves the provider to the engine as the gRPC service pulumirpc.ResourceProvider. */
import grpc from "@grpc/grpc-js";
import pluginPb from "@pulumi/pulumi/proto/plugin_pb.js";
import providerService from "@pulumi/pulumi/proto/provider_grpc_pb.js";
import type * as pb from "@pulumi/pulumi/proto/provider_pb.js";
import providerPb from "@pulumi/pulumi/proto/provider_pb.js";
import emptyPb from "google-protobuf/google/protobuf/empty_pb.js";
import structPb from "google-protobuf/google/protobuf/struct_pb.js";
import { pulumiSdkVersion } from "../../versions.ts";
import { checkRandomInputs, createRandomResource, diffRandomInputs } from "./provider.ts";
import type { PropertyMap } from "./values.ts";

type Struct = InstanceType<typeof structPb.Struct>;
export const toProtobufStruct = (values: PropertyMap): Struct => structPb.Struct.fromJavaScript(values);
export const fromProtobufStruct = (struct: Struct | undefined): PropertyMap => struct?.toJavaScript() ?? {};

/** Wraps the handler of a unary call. An error that the handler throws becomes the call's error. */
const unary =
  <Request, Response>(handle: (request: Request) => Response) =>
  ({ request }: grpc.ServerUnaryCall<Request, unknown>, reply: grpc.sendUnaryData<Response>): void => {
    try {
      reply(null, handle(request));
    } catch (error) {
      reply({ code: grpc.status.UNKNOWN, details: error instanceof Error ? error.message : String(error) });
    }
  };

const unsupported = (what: string) =>
  unary(() => {
    throw new Error(
      `The built-in substitute for the random provider has no ${what}; install the real plugin to use them.`,
    );
  });
const emptyResponse = unary(() => new emptyPb.Empty());

/** Returns the type token of a resource, such as `random:index/randomId:RandomId`. */
const typeToken = (request: { getUrn(): string }): string => request.getUrn().split("::")[2]?.split("$").at(-1) ?? "";

const service = {
  handshake: unary(() => {
    const response = new providerPb.ProviderHandshakeResponse();
    response.setAcceptSecrets(true);
    return response;
  }),
  attach: emptyResponse,
  getPluginInfo: unary(() => {
    const response = new pluginPb.PluginInfo();
    // The engine warns on every run if the provider is older than the SDK.
    response.setVersion(pulumiSdkVersion("random"));
    return response;
  }),
  getSchema: unsupported("schema"),
  checkConfig: unary((request: pb.CheckRequest) => {
    const response = new providerPb.CheckResponse();
    response.setInputs(request.getNews());
    return response;
  }),
  diffConfig: unary(() => new providerPb.DiffResponse()),
  configure: unary(() => {
    const response = new providerPb.ConfigureResponse();
    response.setAcceptsecrets(true);
    response.setSupportspreview(true);
    return response;
  }),
  check: unary((request: pb.CheckRequest) => {
    const response = new providerPb.CheckResponse();
    response.setInputs(request.getNews());
    for (const { property, reason } of checkRandomInputs(typeToken(request), fromProtobufStruct(request.getNews()))) {
      const failure = new providerPb.CheckFailure();
      failure.setProperty(property);
      failure.setReason(reason);
      response.addFailures(failure);
    }
    return response;
  }),
  diff: unary((request: pb.DiffRequest) => {
    const changed = diffRandomInputs(
      typeToken(request),
      fromProtobufStruct(request.getOlds()),
      fromProtobufStruct(request.getNews()),
    );
    const response = new providerPb.DiffResponse();
    const { DIFF_NONE, DIFF_SOME } = providerPb.DiffResponse.DiffChanges;
    response.setChanges(changed.length > 0 ? DIFF_SOME : DIFF_NONE);
    // A random value is never updated in place, so every change replaces it.
    response.setReplacesList(changed);
    response.setDiffsList(changed);
    return response;
  }),
  create: unary((request: pb.CreateRequest) => {
    const { id, outputs } = createRandomResource(
      typeToken(request),
      fromProtobufStruct(request.getProperties()),
      request.getPreview(),
    );
    const response = new providerPb.CreateResponse();
    response.setId(id);
    response.setProperties(toProtobufStruct(outputs));
    return response;
  }),
  read: unary((request: pb.ReadRequest) => {
    if (Object.keys(fromProtobufStruct(request.getProperties())).length === 0) {
      throw new Error(`${request.getId()}: a random value cannot be read back, because it exists only in the state.`);
    }
    const response = new providerPb.ReadResponse();
    response.setId(request.getId());
    response.setInputs(request.getInputs());
    response.setProperties(request.getProperties());
    return response;
  }),
  update: unsupported("updates"),
  delete: emptyResponse,
  cancel: emptyResponse,
  invoke: unsupported("functions"),
  call: unsupported("methods"),
  construct: unsupported("components"),
};

/** Starts the provider on a free loopback port. */
export async function startRandomProviderServer(): Promise<{ port: number; stop: () => void }> {
  const server = new grpc.Server();
  server.addService(providerService.ResourceProviderService, service);
  const port = await new Promise<number>((done, fail) => {
    server.bindAsync("127.0.0.1:0", grpc.ServerCredentials.createInsecure(), (error, bound) => {
      if (error) fail(error);
      else done(bound);
    });
  });
  return {
    port,
    stop: () => {
      server.forceShutdown();
    },
  };
}
