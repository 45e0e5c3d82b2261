/** Produces the Dockerfile of the image in which the Pulumi Kubernetes Operator runs the program. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { DOCKERFILE } from "../../deploy/gitops/names.ts";

const PACKAGE_ROOT = join(import.meta.dirname, "..", "..");

/** The folder in the image that contains the project's package.json, its lock file and its packages. */
export const IMAGE_PROJECT_FOLDER = "/opt/kafka-platform";
/** The folder of the Pulumi CLI in the image. deploy/gitops/image/bin/pulumi has the same path. */
export const IMAGE_PULUMI_FOLDER = "/opt/pulumi/bin";
const WRAPPERS_FOLDER = `${IMAGE_PROJECT_FOLDER}/node_modules/kafka-platform/deploy/gitops/image/bin`;

export const IMAGE_ENVIRONMENT: Readonly<Record<string, string>> = {
  PATH: `${WRAPPERS_FOLDER}:${IMAGE_PULUMI_FOLDER}:/usr/local/bin:/usr/bin:/bin`,
  PULUMI_SKIP_UPDATE_CHECK: "true",
  // Every commit gets a fresh checkout, whose stack file need not name the secrets provider that the state uses.
  PULUMI_FALLBACK_TO_STATE_SECRETS_MANAGER: "true",
};

/** The version of `@pulumi/aws`. The published package has that SDK inlined, so the image cannot look the version up. */
const AWS_PLUGIN_VERSION = "7.48.0";

const readVersion = (file: string): string => readFileSync(join(PACKAGE_ROOT, file), "utf8").trim();

export function renderDockerfile(): string {
  const environment = Object.entries(IMAGE_ENVIRONMENT).map(([name, value]) => `ENV ${name}=${value}`);
  return `# The image in which the Pulumi Kubernetes Operator deploys your stacks. Build it again whenever package-lock.json changes:
#   docker build -f ${DOCKERFILE} -t <image> .
FROM pulumi/pulumi-base:${readVersion(".pulumi.version")} AS pulumi

FROM node:${readVersion(".nvmrc")}-bookworm-slim
RUN apt-get update && apt-get install --yes --no-install-recommends ca-certificates && rm -rf /var/lib/apt/lists/*
COPY --from=pulumi /pulumi/bin/ ${IMAGE_PULUMI_FOLDER}/

# The operator checks each commit out below /share, from where Node.js finds /node_modules.
WORKDIR ${IMAGE_PROJECT_FOLDER}
COPY package.json package-lock.json *.tgz ./
RUN npm ci && npm cache clean --force \\
 && ln -s ${IMAGE_PROJECT_FOLDER}/node_modules /node_modules \\
 && chmod +x ${WRAPPERS_FOLDER}/*

# The wrapper for pulumi releases the lock of a killed pod, and the wrapper for npm compares a commit's packages with the image's.
${environment.join("\n")}

# The operator runs its pod as this user.
USER 1000:1000
RUN for name in kubernetes random; do \\
      pulumi plugin install resource "$name" "$(node -p "require('./node_modules/@pulumi/$name/package.json').version")" || exit 1; \\
    done
# Uncomment this line if a stack creates its backup bucket.
# RUN pulumi plugin install resource aws ${AWS_PLUGIN_VERSION}
`;
}
