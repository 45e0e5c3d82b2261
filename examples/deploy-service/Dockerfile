FROM node:26.15.1-bookworm-slim
ARG PULUMI_VERSION=3.280.0
RUN apt-get update \
  && apt-get install -y --no-install-recommends ca-certificates curl git openssh-client tini \
  && rm -rf /var/lib/apt/lists/* \
  && curl -fsSL "https://get.pulumi.com/releases/sdk/pulumi-v${PULUMI_VERSION}-linux-$(node -p process.arch).tar.gz" -o /tmp/pulumi.tgz \
  && tar -xzf /tmp/pulumi.tgz -C /usr/local/bin --strip-components=1 \
  && rm /tmp/pulumi.tgz

WORKDIR /app
# This includes the archive of kafka-platform, if package.json refers to one.
COPY package*.json *.tgz ./
RUN npm ci --omit=dev
COPY . .
RUN install -d -o node -g node data

USER 1000:1000
ENV HOST=0.0.0.0 HOME=/app/data PULUMI_HOME=/app/data/pulumi
EXPOSE 8080
# npm is not used, because it exits on a signal without waiting for the engine. tini reaps the processes that an engine leaves behind.
ENTRYPOINT ["tini", "--", "node", "index.ts"]
