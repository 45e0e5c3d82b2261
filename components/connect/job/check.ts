/** What is wrong with the settings of a connector, by the word of the workers; nothing is changed by asking. */

import { type RetryOptions, retryUntil } from "../../../kafka/client/retry.ts";
import { nearest } from "../../../kafka/values/nearest.ts";
import { hideSecrets, reasonsOf } from "./hidden.ts";
import { type ConnectApi, WorkerException } from "./rest.ts";

/** Connect takes a class by its short names too: `MirrorSourceConnector`, `MirrorSource`. */
const namesOf = (className: string): string[] => {
  const short = className.split(".").at(-1) ?? "";
  return [className, short, short.replace(/Connector$/, "")];
};

/** How often a plugin may end the check by an exception before that is its answer; some seconds in all. */
const TRIES = 5;

export async function settingProblems(
  api: ConnectApi,
  name: string,
  config: Readonly<Record<string, string>>,
  retry: RetryOptions,
): Promise<string[]> {
  let exceptions = 0;
  return retryUntil(`the check of ${name}`, retry, async () => {
    try {
      return await problemsOf(api, config);
    } catch (error) {
      exceptions += 1;
      if (!(error instanceof WorkerException) || exceptions < TRIES) throw error;
      return [`its plugin fails as it checks the settings: ${hideSecrets(config, [])(error.message)}`];
    }
  });
}

async function problemsOf(api: ConnectApi, config: Readonly<Record<string, string>>): Promise<string[]> {
  const wanted = config["connector.class"] ?? "";
  const classes = await api.classes();
  if (!classes.flatMap(namesOf).includes(wanted)) {
    const [similar] = nearest(wanted, classes);
    const advice = similar === undefined ? "name its plugin in connect.plugins" : `did you mean ${similar}?`;
    return [`connector.class: found ${wanted}, which no plugin of the workers has: ${advice}`];
  }
  const checked = await api.validate(config);
  const hide = hideSecrets(config, checked);
  return checked
    .filter(({ errors }) => errors.length > 0)
    .map((one) => {
      const found = config[one.key] ?? (one.value === null ? "nothing" : hide(one.value));
      return `${one.key}: found ${found}: ${reasonsOf(config, one, hide).join("; ")}`;
    });
}
