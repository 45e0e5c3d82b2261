/** Returns the entries of credential Secrets as Outputs, so that a caller can pass them to a Pulumi resource. */
import * as pulumi from "@pulumi/pulumi";
import type { StringInput } from "../../components/shared/deferred.ts";
import {
  type CredentialFilesArgs,
  credentialSecretFiles,
  type KafkaClientEndpoint,
  tokenClientProperties,
  trustStoreSecretFiles,
} from "../../components/users/credentialFiles.ts";
import { deferredValuesToOutputs } from "./outputs.ts";

export const legacyCredentialSecretFiles = (args: CredentialFilesArgs): Record<string, StringInput> =>
  deferredValuesToOutputs(credentialSecretFiles(args));

/** If `ca` is a deferred value, so is the result, because only `registerObjects` can resolve it. */
export function tokenClientPropertiesOutput(endpoint: KafkaClientEndpoint): pulumi.Output<string> {
  const properties = deferredValuesToOutputs(tokenClientProperties(endpoint));
  return (typeof properties === "string" ? pulumi.output(properties) : properties) as pulumi.Output<string>;
}

type TrustStoreFiles<Value> =
  | { text: { "truststore.password"?: never }; binary: { data?: never } }
  | { text: { "truststore.password": Value }; binary: { data: { "truststore.jks": Value } } };

/** The values are passed through, so they keep the caller's type. */
export const trustStoreFiles = trustStoreSecretFiles as <Value extends StringInput>(
  truststore: { readonly jks: Value; readonly password: Value } | undefined,
) => TrustStoreFiles<Value>;
