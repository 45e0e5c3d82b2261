import { strict as assert } from "node:assert";
import grpc from "@grpc/grpc-js";
import providerService from "@pulumi/pulumi/proto/provider_grpc_pb.js";
import type { CheckResponse, CreateResponse, DiffResponse, InvokeResponse } from "@pulumi/pulumi/proto/provider_pb.js";
import providerPb from "@pulumi/pulumi/proto/provider_pb.js";
import * as fc from "fast-check";
import { createRandomResource, diffRandomInputs } from "../../../local/providers/random/provider.ts";
import { generateRandomString } from "../../../local/providers/random/resources.ts";
import {
  fromProtobufStruct,
  startRandomProviderServer,
  toProtobufStruct,
} from "../../../local/providers/random/server.ts";
import {
  isSecretEnvelope,
  type PropertyMap,
  UNKNOWN_VALUE_SENTINEL,
  unwrapSecretProperties,
  wrapInSecretEnvelope,
} from "../../../local/providers/random/values.ts";

const token = (name: string): string => `random:index/random${name}:Random${name}`;
const drawn = (name: string, inputs: PropertyMap): { id: string; outputs: PropertyMap } =>
  createRandomResource(token(name), inputs, false);

describe("random provider: values", () => {
  it("a password has the requested length, is secret, and is not used as the resource id", () => {
    const { id, outputs } = drawn("Password", { length: 24 });
    assert.equal(id, "none");
    assert.equal(isSecretEnvelope(outputs["result"]), true);
    assert.match(unwrapSecretProperties(outputs)["result"] as string, /^.{24}$/);
    assert.equal(outputs["special"], true);
  });

  it("a string has the minimum count of each enabled character class, and no disabled class", async () => {
    const options = fc.record({
      minLower: fc.nat(5),
      minUpper: fc.nat(5),
      minNumeric: fc.nat(5),
      length: fc.integer({ min: 15, max: 40 }),
    });
    await fc.assert(
      fc.property(options, (inputs) => {
        const text = generateRandomString({ ...inputs, lower: true, upper: true, numeric: true, special: false });
        const found = (pattern: RegExp): number => text.match(pattern)?.length ?? 0;
        assert.equal(text.length, inputs.length);
        assert.ok(
          found(/[a-z]/g) >= inputs.minLower && found(/[A-Z]/g) >= inputs.minUpper && found(/\d/g) >= inputs.minNumeric,
        );
        assert.equal(found(/[^A-Za-z0-9]/g), 0);
      }),
    );
  });

  it("overrideSpecial replaces the default special characters", () => {
    const only = { length: 50, lower: false, upper: false, numeric: false, special: true, overrideSpecial: "_" };
    assert.equal(generateRandomString(only), "_".repeat(50));
  });

  for (const [inputs, message] of [
    [{ length: 3, minLower: 4 }, /length: found 3, expected at least 4/],
    [{ length: 8, lower: false, upper: false, numeric: false, special: false }, /At least one of lower/],
    [{ length: 0 }, /length: found 0/],
  ] as const) {
    it(`a password with ${JSON.stringify(inputs)} is rejected`, () => {
      assert.throws(() => drawn("Password", inputs), message);
    });
  }

  it("an id has the same bytes and the prefix in every encoding", () => {
    const { id, outputs } = drawn("Id", { byteLength: 16, prefix: "c-" });
    const bytes = Buffer.from(id, "base64url");
    assert.equal(bytes.length, 16);
    assert.equal(outputs["b64Url"], `c-${id}`);
    assert.equal(outputs["b64Std"], `c-${bytes.toString("base64")}`);
    assert.equal(outputs["hex"], `c-${bytes.toString("hex")}`);
    assert.equal(outputs["dec"], `c-${BigInt(`0x${bytes.toString("hex")}`)}`);
  });

  it("bytes are secret in both hex and base64", () => {
    const { outputs } = drawn("Bytes", { length: 8 });
    assert.ok(isSecretEnvelope(outputs["hex"]) && isSecretEnvelope(outputs["base64"]));
    assert.match(unwrapSecretProperties(outputs)["hex"] as string, /^[0-9a-f]{16}$/);
  });

  it("an integer lies within its bounds, both included", () => {
    const seen = new Set(Array.from({ length: 200 }, () => drawn("Integer", { min: 1, max: 3 }).outputs["result"]));
    assert.deepEqual([...seen].sort(), [1, 2, 3]);
  });

  it("a string is its own resource id, and the ids of UUIDs and pet names have the expected format", () => {
    const text = drawn("String", { length: 5, special: false });
    assert.equal(text.outputs["result"], text.id);
    assert.match(drawn("Uuid", {}).id, /^[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$/);
    assert.match(drawn("Pet", { prefix: "a", length: 3 }).id, /^a(-[a-z]+){3}$/);
  });

  it("the result is unknown in a preview, and also if an input is still unknown", () => {
    assert.deepEqual(createRandomResource(token("Uuid"), { keepers: { a: "1" } }, true), {
      id: "",
      outputs: { keepers: { a: "1" }, result: UNKNOWN_VALUE_SENTINEL },
    });
    assert.equal(
      createRandomResource(token("Integer"), { min: UNKNOWN_VALUE_SENTINEL, max: 3 }, false).outputs["result"],
      UNKNOWN_VALUE_SENTINEL,
    );
  });

  it("a changed input or keeper causes a replacement, but an explicit default value does not", () => {
    const { outputs } = drawn("Password", { length: 8, keepers: { a: "1" } });
    const changed = (news: PropertyMap): string[] => diffRandomInputs(token("Password"), outputs, news);
    assert.deepEqual(changed({ length: 8, keepers: { a: "1" }, special: true }), []);
    assert.deepEqual(changed({ length: 9, keepers: { a: "2" } }), ["length", "keepers"]);
    assert.deepEqual(changed({ length: 8 }), ["keepers"]);
  });

  it("an unsupported resource type is rejected with a list of the supported types", () => {
    assert.throws(
      () => drawn("Shuffle", {}),
      /RandomShuffle: not supported by the built-in substitute for the random provider; expected one of RandomPassword/,
    );
  });
});

describe("random provider: the gRPC interface", () => {
  type Client = InstanceType<typeof providerService.ResourceProviderClient>;
  type Reply<T> = (error: grpc.ServiceError | null, response: T) => void;
  const urn = `urn:pulumi:dev::kafka-platform::kafka:index:KafkaClusterId$${token("Password")}::a`;

  /** Sends one request to the provider, as the engine would. */
  async function ask<T>(send: (client: Client, reply: Reply<T>) => void): Promise<{ error: string; response: T }> {
    const { port, stop } = await startRandomProviderServer();
    const client = new providerService.ResourceProviderClient(`127.0.0.1:${port}`, grpc.credentials.createInsecure());
    try {
      return await new Promise((done) => {
        send(client, (error, response) => {
          done({ error: error?.details ?? "", response });
        });
      });
    } finally {
      client.close();
      stop();
    }
  }

  it("secrets and unknown values survive a round trip through protobuf", () => {
    const values: PropertyMap = { a: wrapInSecretEnvelope({ b: UNKNOWN_VALUE_SENTINEL }), list: [1, true, null, "x"] };
    assert.deepEqual(fromProtobufStruct(toProtobufStruct(values)), values);
  });

  it("Create returns the resource id and the outputs", async () => {
    const request = new providerPb.CreateRequest();
    request.setUrn(urn);
    request.setProperties(toProtobufStruct({ length: 9 }));
    const { error, response } = await ask<CreateResponse>((client, reply) => client.create(request, reply));
    assert.deepEqual([error, response.getId()], ["", "none"]);
    assert.equal(isSecretEnvelope(fromProtobufStruct(response.getProperties())["result"]), true);
  });

  it("Diff lists the properties that cause a replacement", async () => {
    const request = new providerPb.DiffRequest();
    request.setUrn(urn);
    request.setOlds(toProtobufStruct({ length: 9 }));
    request.setNews(toProtobufStruct({ length: 10 }));
    const { response } = await ask<DiffResponse>((client, reply) => client.diff(request, reply));
    assert.deepEqual(response.getReplacesList(), ["length"]);
    assert.equal(response.getChanges(), providerPb.DiffResponse.DiffChanges.DIFF_SOME);
  });

  it("Check lists the invalid inputs, and Invoke is rejected as unsupported", async () => {
    const request = new providerPb.CheckRequest();
    request.setUrn(urn);
    request.setNews(toProtobufStruct({ lenght: 9 }));
    const { response } = await ask<CheckResponse>((client, reply) => client.check(request, reply));
    assert.deepEqual(
      response.getFailuresList().map((failure) => failure.getProperty()),
      ["length", "lenght"],
    );
    const { error } = await ask<InvokeResponse>((client, reply) =>
      client.invoke(new providerPb.InvokeRequest(), reply),
    );
    assert.match(error, /no functions; install the real plugin/);
  });
});
