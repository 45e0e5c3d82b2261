/** Asks the workers what is wrong with a connector's config. The validation changes nothing. */

import { type RetryOptions, retryUntilDeadline } from "../../../kafka/client/retry.ts";
import { suggestSimilarWords } from "../../../kafka/values/suggestions.ts";
import { validationCommands } from "./reasonCommands.ts";
import { hasSecretReferences, isMissingKeyMessage, WITHHELD_MESSAGE } from "./redact.ts";
import { type ConnectRestClient, ConnectWorkerException } from "./rest.ts";

/** Connect also accepts the short names of a class, such as `MirrorSourceConnector` and `MirrorSource`. */
const classAliases = (className: string): string[] => {
  const short = className.split(".").at(-1) ?? "";
  return [className, short, short.replace(/Connector$/, "")];
};

/**
 * How often a plugin may throw during validation before the exception counts as its answer. The attempts take a few
 * seconds in total.
 */
const MAX_ATTEMPTS = 5;

export async function validateConnectorConfig(
  api: ConnectRestClient,
  name: string,
  config: Readonly<Record<string, string>>,
  retry: RetryOptions,
): Promise<string[]> {
  let exceptions = 0;
  return retryUntilDeadline(`the check of ${name}`, retry, async () => {
    try {
      return await findConfigProblems(api, name, config);
    } catch (error) {
      exceptions += 1;
      if (!(error instanceof ConnectWorkerException)) throw error;
      if (exceptions < MAX_ATTEMPTS) throw error;
      return [`the plugin failed while it validated the config: ${error.message}`];
    }
  });
}

async function findConfigProblems(
  api: ConnectRestClient,
  name: string,
  config: Readonly<Record<string, string>>,
): Promise<string[]> {
  const wanted = config["connector.class"] ?? "";
  const classes = await api.classes();
  if (!classes.flatMap(classAliases).includes(wanted)) {
    const [similar] = suggestSimilarWords(wanted, classes);
    const advice = similar === undefined ? "add its plugin to connect.plugins" : `did you mean ${similar}?`;
    return [`connector.class: found ${wanted}, which none of the workers' plugins provides: ${advice}`];
  }
  const rejected = (await api.validate(config)).filter(({ errors }) => errors.length > 0);
  if (!hasSecretReferences(config))
    return rejected.map(
      ({ key, value, errors }) => `${key}: found ${config[key] ?? value ?? "nothing"}: ${errors.join("; ")}`,
    );
  // A plugin may also copy a secret into the value of another setting, so no value is printed either.
  const missing = rejected.filter(({ key, errors }) => errors.some((reason) => isMissingKeyMessage(reason, key)));
  const withheld = rejected.filter((setting) => !missing.includes(setting)).map(({ key }) => key);
  const keys = [...new Set(withheld)].join(", ");
  return [
    ...missing.map(({ key }) => `${key}: found nothing, expected a value, because the setting has no default`),
    ...(withheld.length === 0
      ? []
      : [`the plugin rejects ${keys}, but ${WITHHELD_MESSAGE}; ${validationCommands(api, name, wanted)}`]),
  ];
}
