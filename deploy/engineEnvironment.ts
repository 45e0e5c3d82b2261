/** The environment variables of the Pulumi engine and the program. They are needed before Pulumi's SDK has loaded. */
import { NOW_ENV, WHILE_PAUSED_ENV } from "../stacks/maintenance/switches.ts";

/** The engine's options that affect its variables. */
interface EnvironmentOptions {
  readonly env?: Readonly<Record<string, string>>;
  readonly now?: boolean | undefined;
  readonly whilePaused?: boolean | undefined;
}

/** Returns the environment variables that the engine runs with unless the caller overrides them. */
export function defaultEngineEnvironment(env: Readonly<Record<string, string | undefined>>): Record<string, string> {
  const noProxyHosts = env["no_grpc_proxy"] ?? env["no_proxy"] ?? env["NO_PROXY"];
  return {
    PULUMI_SKIP_UPDATE_CHECK: "true",
    NODE_NO_WARNINGS: "1",
    // Keeps the stack's secrets provider if the stack file specifies none. By default the engine would switch to the
    // backend's provider.
    PULUMI_FALLBACK_TO_STATE_SECRETS_MANAGER: "true",
    // The program connects to the engine on this machine, so that connection must bypass any proxy (pulumi#3274).
    no_grpc_proxy: [...(noProxyHosts ? [noProxyHosts] : []), "127.0.0.1", "localhost"].join(","),
  };
}

/** With these variables, Pulumi would do something other than the plan showed, for example skip or replace resources. */
const ENGINE_OPTION = /^PULUMI_(?:OPTION_.*|CONTINUE_ON_ERROR|RUN_PROGRAM)$/;

/** Node.js does not pass a variable on to a child process if its value is undefined. */
const unsetEngineOptions = (env: object): Record<string, string> =>
  Object.fromEntries(
    Object.keys(env).flatMap((name) => (ENGINE_OPTION.test(name) ? [[name, undefined as never]] : [])),
  );

/** Returns the variables that the engine and the program get in addition to those of this process. */
export const engineEnvironment = ({ env, now, whilePaused }: EnvironmentOptions): Record<string, string> => ({
  ...defaultEngineEnvironment({ ...process.env, ...env }),
  ...env,
  ...unsetEngineOptions({ ...process.env, ...env }),
  ...(now ? { [NOW_ENV]: "true" } : {}),
  ...(whilePaused ? { [WHILE_PAUSED_ENV]: "true" } : {}),
});
