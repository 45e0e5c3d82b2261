/**
 * Disables the features of the Pulumi SDK that this program does not need, which halves the time of a render. Import
 * this file before the SDK. A later import is harmless but saves less time.
 *
 * The SDK loads npm's installer and a TypeScript compiler in order to serialise functions for the cloud. It also tracks
 * where each promise and resource was created, but a recorded run detects lost resources without that.
 */
import { createRequire, Module } from "node:module";
import { decodeProtobufStruct, encodeProtobufStruct, type ProtobufMessageArray } from "./lightStructs.ts";

const sdk = createRequire(createRequire(import.meta.url).resolve("@pulumi/pulumi"));
for (const name of ["@npmcli/arborist", "normalize-package-data", "./typescript-shim"]) {
  const file = sdk.resolve(name);
  sdk.cache[file] ??= Object.assign(new Module(file), { loaded: true, exports: {} });
}

const debugging = sdk("./runtime/debuggable") as { debuggablePromise: (promise: unknown) => unknown };
debugging.debuggablePromise = (promise) => promise;
const { Resource } = sdk("./resource") as { Resource: { callsites: () => readonly never[] } };
Resource.callsites = () => [];

const { Struct } = sdk("google-protobuf/google/protobuf/struct_pb.js") as { Struct: StructClass };
Struct.fromJavaScript = (object) => new Struct(encodeProtobufStruct(object));
Struct.prototype.toJavaScript = function () {
  return decodeProtobufStruct(this.toArray());
};
interface StructClass {
  new (message: ProtobufMessageArray): ProtobufMessageArray;
  prototype: { toArray(): ProtobufMessageArray; toJavaScript(): object };
  fromJavaScript(object: object): ProtobufMessageArray;
}

// The SDK converts every response to a string for a debug log that is rarely enabled.
const { RegisterResourceResponse } = sdk("./proto/resource_pb") as { RegisterResourceResponse: { prototype: object } };
Object.assign(RegisterResourceResponse.prototype, { toString: () => "(not logged)" });
