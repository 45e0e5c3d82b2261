/** Adapts the Kafka client library to a bundle, beside which there is no node_modules. */
import { readFile } from "node:fs/promises";
import type { Plugin } from "esbuild";

/** The default module reads its WebAssembly from a file next to itself. */
export const KAFKA_LIBRARY_ALIASES = { "@platformatic/wasm-utils": "@platformatic/wasm-utils/bundled" };

const OWN_REQUIRE = "const require = createRequire(import.meta.url);";

export const adaptKafkaLibrary: Plugin = {
  name: "adapt the Kafka client library",
  setup: (build) => {
    // The platform does not use this client, which needs two large libraries.
    build.onLoad({ filter: /[\\/]confluent-schema-registry\.js$/ }, () => ({ contents: "export {};" }));
    // esbuild bundles a required module only if the code uses the global `require`.
    build.onLoad({ filter: /[\\/]protocol[\\/]murmur2\.js$/ }, async ({ path }) => ({
      contents: (await readFile(path, "utf8")).replace(OWN_REQUIRE, ""),
    }));
  },
};
