/**
 * Makes Pulumi's SDK cheaper for tests that run hundreds of deployments under mocks. The product does not use these patches,
 * because a single deployment gains little from them. The engine tests therefore cover the SDK as users run it.
 */
import { createRequire } from "node:module";
import { decodeProtobufStruct, encodeProtobufStruct, type ProtobufMessageArray } from "./protobufStructs.ts";

interface StructClass {
  new (message: ProtobufMessageArray): ProtobufMessageArray;
  prototype: { toArray(): ProtobufMessageArray; toJavaScript(): object };
  fromJavaScript(object: object): ProtobufMessageArray;
}

const sdk = createRequire(createRequire(import.meta.url).resolve("@pulumi/pulumi"));

// The SDK takes a stack trace for each of its promises, and sends three debug messages for each resource.
Object.assign(sdk("./runtime/debuggable") as object, { debuggablePromise: (promise: Promise<unknown>) => promise });
Object.assign(sdk("./log") as object, { debug: () => Promise.resolve() });

// The SDK records the source position of each resource, which takes a stack trace.
const { Resource } = sdk("./resource") as { Resource: { callsites: () => unknown[] } };
Resource.callsites = () => [];

const { Struct } = sdk("google-protobuf/google/protobuf/struct_pb.js") as { Struct: StructClass };
Struct.fromJavaScript = (object) => new Struct(encodeProtobufStruct(object));
Struct.prototype.toJavaScript = function () {
  return decodeProtobufStruct(this.toArray());
};

// The SDK converts every response to a string for a debug log that tests do not enable.
const { RegisterResourceResponse } = sdk("./proto/resource_pb") as { RegisterResourceResponse: { prototype: object } };
Object.assign(RegisterResourceResponse.prototype, { toString: () => "(not logged)" });
