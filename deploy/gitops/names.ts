/** The names and paths of what `init --gitops` writes. */

export const DEPLOYER_ACCOUNT = "kafka-deployer";
/** The Secret whose keys become the environment of Pulumi, such as its passphrase and the keys of the state's bucket. */
export const STATE_SECRET = "kafka-state";

export const DOCKERFILE = "gitops/Dockerfile";
export const ARGO_CD_FILE = "gitops/argocd-health.yaml";
export const manifestFolder = (stack: string): string => `gitops/${stack}`;
export const fluxFile = (stack: string): string => `gitops/flux-${stack}.yaml`;

/** The Stack has a separate namespace, so that the platform's own accounts can never read the state's Secret. */
export const deployNamespaceOf = (platformNamespace: string): string => `${platformNamespace}-deploy`;

const MAX_NAMESPACE_LENGTH = 63;
/** The operator limits a Stack's name to 42 characters, and uses it as the start of a Service's name. */
const STACK_NAME = /^[a-z](?:[a-z\d-]{0,40}[a-z\d])?$/;

/** @throws Error if the Stack or its namespace could not be created */
export function assertUsableNames(stack: string, platformNamespace: string): void {
  if (!STACK_NAME.test(stack))
    throw new Error(
      `Nothing was written, because the operator's Stack cannot be named "${stack}". Expected at most 42 lowercase letters, digits and "-", ` +
        "beginning with a letter. Choose another name, and rename a deployed stack with `pulumi stack rename`.",
    );
  const namespace = deployNamespaceOf(platformNamespace);
  if (namespace.length > MAX_NAMESPACE_LENGTH)
    throw new Error(
      `Nothing was written, because the Stack's namespace ${namespace} would have ${namespace.length} characters. ` +
        `Expected at most ${MAX_NAMESPACE_LENGTH}. Shorten namespace.name.`,
    );
}
