/**
 * The SDK without what no command of this program needs: half the time of a rendering. To be imported before the SDK; later it does
 * less, and no harm.
 *
 * To serialise functions for the cloud, the SDK loads npm's installer and a TypeScript compiler. It also notes where each promise and
 * each resource was made; a recording finds what got lost by itself.
 */
import { createRequire, Module } from "node:module";
import { type Message, objectOf, structOf } from "./lightStructs.ts";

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
Struct.fromJavaScript = (object) => new Struct(structOf(object));
Struct.prototype.toJavaScript = function () {
  return objectOf(this.toArray());
};
interface StructClass {
  new (message: Message): Message;
  prototype: { toArray(): Message; toJavaScript(): object };
  fromJavaScript(object: object): Message;
}

// It writes each answer out for a log that hardly anybody asks for.
const { RegisterResourceResponse } = sdk("./proto/resource_pb") as { RegisterResourceResponse: { prototype: object } };
Object.assign(RegisterResourceResponse.prototype, { toString: () => "(not logged)" });
