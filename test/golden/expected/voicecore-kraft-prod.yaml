# What preset voicecore on KRaft, prod registers. `npm run golden:update` rewrites this file.
resources:
  kafka:index:KafkaAgent$kubernetes:core/v1:ConfigMap::agent-bundle-00000000:
    parent: agent
    provider: kubernetes
    dependsOn:
      - namespace
    ignoreChanges:
      - data
    aliases:
      - '{"name":"agent-bundle","type":"","stack":"","project":"","parenturn":"urn:pulumi:prod::kafka-platform::kafka:index:KafkaAgent::agent"}'
    inputs:
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: kafka-agent-00000000
        namespace: kafka
        labels:
          app: kafka-agent
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka-agent
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: voicecore
      data:
        agent.mjs: // the agent's program
      immutable: true
  kafka:index:KafkaAgent$kubernetes:core/v1:ServiceAccount::agent-account:
    parent: agent
    provider: kubernetes
    dependsOn:
      - namespace
    inputs:
      apiVersion: v1
      kind: ServiceAccount
      metadata:
        name: kafka-agent
        namespace: kafka
        labels:
          app: kafka-agent
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka-agent
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: voicecore
      automountServiceAccountToken: false
  kafka:index:KafkaAgent::agent:
    dependsOn:
      - namespace
  kafka:index:KafkaBalance$kubernetes:apps/v1:Deployment::balance-guard:
    parent: balance
    provider: kubernetes
    dependsOn:
      - balance-account
      - balance-binding
      - balance-role
      - namespace
    customTimeouts:
      create: 1200s
      update: 1200s
    inputs:
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: kafka-disk-guard
        namespace: kafka
        annotations:
          pulumi.com/skipAwait: "true"
        labels:
          app: kafka-disk-guard
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka-disk-guard
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: voicecore
      spec:
        replicas: 1
        selector:
          matchLabels:
            app: kafka-disk-guard
        strategy:
          type: Recreate
        template:
          metadata:
            annotations:
              consul.hashicorp.com/connect-inject: "false"
              linkerd.io/inject: disabled
            labels:
              app: kafka-disk-guard
              app.kubernetes.io/managed-by: pulumi
              app.kubernetes.io/name: kafka-disk-guard
              app.kubernetes.io/part-of: kafka-platform
              kafka-platform/environment: prod
              kafka-platform/system: voicecore
              kuma.io/sidecar-injection: disabled
              sidecar.istio.io/inject: "false"
          spec:
            affinity:
              podAntiAffinity:
                preferredDuringSchedulingIgnoredDuringExecution:
                  - podAffinityTerm:
                      labelSelector:
                        matchLabels:
                          app: kafka-disk-guard
                      topologyKey: kubernetes.io/hostname
                    weight: 100
            automountServiceAccountToken: false
            containers:
              - name: guard
                command:
                  - node
                  - /opt/agent/agent.mjs
                  - guard
                  - '{"free":5,"expand":null,"declared":{"claims":["data-kafka-kraft-0","data-kafka-kraft-1","data-kafka-kraft-2"],"bytes":107374182400},"pacing":{"burstBytes":4194352,"meterMs":13000},"throttle":52428800,"port":8080}'
                env:
                  - name: KAFKA_BROKERS
                    value: kafka-kraft-0.kafka-headless.kafka.svc.cluster.local:9092,kafka-kraft-1.kafka-headless.kafka.svc.cluster.local:9092,kafka-kraft-2.kafka-headless.kafka.svc.cluster.local:9092
                  - name: NODE_OPTIONS
                    value: --max-old-space-size=64 --max-semi-space-size=1
                image: docker.io/library/node:24.21.0-bookworm-slim
                readinessProbe:
                  httpGet:
                    path: /
                    port: 8080
                  periodSeconds: 5
                  timeoutSeconds: 3
                resources:
                  limits:
                    memory: 160Mi
                  requests:
                    cpu: 10m
                    ephemeral-storage: 128Mi
                    memory: 96Mi
                securityContext:
                  allowPrivilegeEscalation: false
                  capabilities:
                    drop:
                      - ALL
                  readOnlyRootFilesystem: true
                terminationMessagePolicy: FallbackToLogsOnError
                volumeMounts:
                  - name: program
                    mountPath: /opt/agent
                    readOnly: true
                  - name: api
                    mountPath: /run/secrets/kafka-platform/api
                    readOnly: true
                  - name: tmp
                    mountPath: /tmp
            enableServiceLinks: false
            nodeSelector:
              kubernetes.io/os: linux
            restartPolicy: Always
            securityContext:
              fsGroup: 1000
              fsGroupChangePolicy: OnRootMismatch
              runAsGroup: 1000
              runAsNonRoot: true
              runAsUser: 1000
              seccompProfile:
                type: RuntimeDefault
            serviceAccountName: kafka-balance
            terminationGracePeriodSeconds: 5
            topologySpreadConstraints:
              - labelSelector:
                  matchLabels:
                    app: kafka-disk-guard
                maxSkew: 1
                nodeTaintsPolicy: Honor
                topologyKey: topology.kubernetes.io/zone
                whenUnsatisfiable: ScheduleAnyway
            volumes:
              - name: program
                configMap:
                  name: kafka-agent-00000000
              - name: api
                projected:
                  sources:
                    - serviceAccountToken:
                        expirationSeconds: 3600
                        path: token
                    - configMap:
                        name: kube-root-ca.crt
                        items:
                          - key: ca.crt
                            path: ca.crt
                    - downwardAPI:
                        items:
                          - fieldRef:
                              fieldPath: metadata.namespace
                            path: namespace
              - name: tmp
                emptyDir:
                  sizeLimit: 64Mi
  kafka:index:KafkaBalance$kubernetes:batch/v1:CronJob::balance-schedule:
    parent: balance
    provider: kubernetes
    dependsOn:
      - balance-account
      - balance-binding
      - balance-role
      - namespace
    inputs:
      apiVersion: batch/v1
      kind: CronJob
      metadata:
        name: kafka-balance
        namespace: kafka
        labels:
          app: kafka-agent
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka-agent
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: voicecore
      spec:
        concurrencyPolicy: Forbid
        failedJobsHistoryLimit: 3
        jobTemplate:
          spec:
            activeDeadlineSeconds: 15000
            backoffLimit: 0
            podFailurePolicy:
              rules:
                - action: Ignore
                  onPodConditions:
                    - status: "True"
                      type: DisruptionTarget
            template:
              metadata:
                annotations:
                  consul.hashicorp.com/connect-inject: "false"
                  linkerd.io/inject: disabled
                labels:
                  app: kafka-agent
                  app.kubernetes.io/managed-by: pulumi
                  app.kubernetes.io/name: kafka-agent
                  app.kubernetes.io/part-of: kafka-platform
                  kafka-platform/environment: prod
                  kafka-platform/system: voicecore
                  kuma.io/sidecar-injection: disabled
                  sidecar.istio.io/inject: "false"
              spec:
                automountServiceAccountToken: false
                containers:
                  - name: balance
                    command:
                      - node
                      - /opt/agent/agent.mjs
                      - balance
                      - '{"action":"scheduled","replicas":3,"volumeBytes":107374182400,"within":10,"throttle":52428800,"keepFree":0.1}'
                      - --timeout
                      - 14400000ms
                    env:
                      - name: KAFKA_BROKERS
                        value: kafka-kraft-0.kafka-headless.kafka.svc.cluster.local:9092,kafka-kraft-1.kafka-headless.kafka.svc.cluster.local:9092,kafka-kraft-2.kafka-headless.kafka.svc.cluster.local:9092
                      - name: JOB_NAME
                        valueFrom:
                          fieldRef:
                            fieldPath: metadata.labels['batch.kubernetes.io/job-name']
                      - name: JOB_UID
                        valueFrom:
                          fieldRef:
                            fieldPath: metadata.labels['batch.kubernetes.io/controller-uid']
                    image: docker.io/library/node:24.21.0-bookworm-slim
                    resources:
                      limits:
                        memory: 256Mi
                      requests:
                        cpu: 100m
                        ephemeral-storage: 128Mi
                        memory: 128Mi
                    securityContext:
                      allowPrivilegeEscalation: false
                      capabilities:
                        drop:
                          - ALL
                      readOnlyRootFilesystem: true
                    terminationMessagePolicy: FallbackToLogsOnError
                    volumeMounts:
                      - name: program
                        mountPath: /opt/agent
                        readOnly: true
                      - name: api
                        mountPath: /run/secrets/kafka-platform/api
                        readOnly: true
                      - name: tmp
                        mountPath: /tmp
                enableServiceLinks: false
                nodeSelector:
                  kubernetes.io/os: linux
                restartPolicy: Never
                securityContext:
                  fsGroup: 1000
                  fsGroupChangePolicy: OnRootMismatch
                  runAsGroup: 1000
                  runAsNonRoot: true
                  runAsUser: 1000
                  seccompProfile:
                    type: RuntimeDefault
                serviceAccountName: kafka-balance
                volumes:
                  - name: program
                    configMap:
                      name: kafka-agent-00000000
                  - name: api
                    projected:
                      sources:
                        - serviceAccountToken:
                            expirationSeconds: 3600
                            path: token
                        - configMap:
                            name: kube-root-ca.crt
                            items:
                              - key: ca.crt
                                path: ca.crt
                        - downwardAPI:
                            items:
                              - fieldRef:
                                  fieldPath: metadata.namespace
                                path: namespace
                  - name: tmp
                    emptyDir:
                      sizeLimit: 64Mi
        schedule: 0 0 31 2 *
        startingDeadlineSeconds: 3600
        successfulJobsHistoryLimit: 1
        suspend: true
        timeZone: Etc/UTC
  kafka:index:KafkaBalance$kubernetes:core/v1:ServiceAccount::balance-account:
    parent: balance
    provider: kubernetes
    dependsOn:
      - namespace
    inputs:
      apiVersion: v1
      kind: ServiceAccount
      metadata:
        name: kafka-balance
        namespace: kafka
        labels:
          app: kafka-agent
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka-agent
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: voicecore
      automountServiceAccountToken: false
  kafka:index:KafkaBalance$kubernetes:rbac.authorization.k8s.io/v1:Role::balance-role:
    parent: balance
    provider: kubernetes
    dependsOn:
      - namespace
    inputs:
      apiVersion: rbac.authorization.k8s.io/v1
      kind: Role
      metadata:
        name: kafka-balance
        namespace: kafka
        labels:
          app: kafka-agent
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka-agent
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: voicecore
      rules:
        - apiGroups:
            - coordination.k8s.io
          resources:
            - leases
          verbs:
            - create
        - apiGroups:
            - coordination.k8s.io
          resourceNames:
            - kafka-operations
          resources:
            - leases
          verbs:
            - get
            - patch
        - apiGroups:
            - ""
          resourceNames:
            - kafka-rollout
          resources:
            - serviceaccounts
          verbs:
            - get
        - apiGroups:
            - ""
          resourceNames:
            - data-kafka-kraft-0
            - data-kafka-kraft-1
            - data-kafka-kraft-2
          resources:
            - persistentvolumeclaims
          verbs:
            - get
            - patch
  kafka:index:KafkaBalance$kubernetes:rbac.authorization.k8s.io/v1:RoleBinding::balance-binding:
    parent: balance
    provider: kubernetes
    dependsOn:
      - balance-role
      - namespace
    inputs:
      apiVersion: rbac.authorization.k8s.io/v1
      kind: RoleBinding
      metadata:
        name: kafka-balance
        namespace: kafka
        labels:
          app: kafka-agent
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka-agent
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: voicecore
      roleRef:
        kind: Role
        name: kafka-balance
        apiGroup: rbac.authorization.k8s.io
      subjects:
        - kind: ServiceAccount
          name: kafka-balance
          namespace: kafka
  kafka:index:KafkaBalance::balance:
    dependsOn:
      - topics
  kafka:index:KafkaBrokers$kubernetes:apps/v1:StatefulSet::brokers-nodes:
    parent: brokers
    provider: kubernetes
    dependsOn:
      - brokers-account
      - brokers-bootstrap
      - brokers-broker-0
      - brokers-broker-1
      - brokers-broker-2
      - brokers-config
      - brokers-headless
      - cluster
      - namespace
    protect: true
    ignoreChanges:
      - spec.volumeClaimTemplates
    customTimeouts:
      create: 1200s
      update: 13500s
      delete: 900s
    inputs:
      apiVersion: apps/v1
      kind: StatefulSet
      metadata:
        name: kafka-kraft
        namespace: kafka
        annotations:
          kafka-platform/volumes: data=100Gi
          pulumi.com/deletionPropagationPolicy: orphan
          pulumi.com/skipAwait: "true"
        labels:
          app: kafka
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: voicecore
      spec:
        persistentVolumeClaimRetentionPolicy:
          whenDeleted: Retain
          whenScaled: Retain
        podManagementPolicy: Parallel
        replicas: 3
        selector:
          matchLabels:
            app: kafka
        serviceName: kafka-headless
        template:
          metadata:
            annotations:
              kafka-platform/config: c59c4091
              sidecar.istio.io/nativeSidecar: "true"
              traffic.sidecar.istio.io/excludeInboundPorts: 9080,7071
              traffic.sidecar.istio.io/excludeOutboundPorts: "9080"
            labels:
              app: kafka
              app.kubernetes.io/managed-by: pulumi
              app.kubernetes.io/name: kafka
              app.kubernetes.io/part-of: kafka-platform
              kafka-platform/environment: prod
              kafka-platform/system: voicecore
          spec:
            affinity:
              podAntiAffinity:
                requiredDuringSchedulingIgnoredDuringExecution:
                  - labelSelector:
                      matchLabels:
                        app: kafka
                    topologyKey: kubernetes.io/hostname
            automountServiceAccountToken: false
            containers:
              - name: kafka
                command:
                  - env
                  - KAFKA_HEAP_OPTS=-Xms64m -Xmx128m
                  - KAFKA_LOG4J_OPTS=-Dlog4j2.configurationFile=/run/kafka-platform/log4j2.properties
                  - /bin/sh
                  - /etc/kafka-platform/init.sh
                  - env
                  - KAFKA_HEAP_OPTS=-Xms4g -Xmx4g
                  - KAFKA_JVM_PERFORMANCE_OPTS=-server -XX:+UseG1GC -XX:MaxGCPauseMillis=20 -XX:InitiatingHeapOccupancyPercent=35 -XX:G1HeapRegionSize=16M -XX:MetaspaceSize=96m -XX:MinMetaspaceFreeRatio=50 -XX:MaxMetaspaceFreeRatio=80 -XX:+ExplicitGCInvokesConcurrent -XX:+ExitOnOutOfMemoryError -XX:ErrorFile=/var/log/kafka/hs_err_pid%p.log -Xlog:gc:stdout:time,tags -Djava.awt.headless=true -Djava.io.tmpdir=/tmp -Dsun.net.inetaddr.ttl=1 -javaagent:/opt/metrics/reporter.jar
                  - KAFKA_LOG4J_OPTS=-Dlog4j2.configurationFile=/run/kafka-platform/log4j2.properties
                  - EXTRA_ARGS=-name kafkaServer
                  - /opt/kafka/bin/kafka-server-start.sh
                  - /run/kafka-platform/server.properties
                env:
                  - name: CLUSTER_ID
                    value: mafb0KGmYh53k7imgaPd8w
                  - name: REVISION
                    valueFrom:
                      fieldRef:
                        fieldPath: metadata.annotations['kafka-platform/config']
                  - name: LOG_DIR
                    value: /var/log/kafka
                image: docker.io/apache/kafka:4.3.2
                lifecycle:
                  preStop:
                    exec:
                      command:
                        - bash
                        - -c
                        - |-
                          until { printf 'GET /gate HTTP/1.0\r\n\r\n' >&3 && read -r -t $((155 - SECONDS)) _ status _ <&3 && [ "$status" = 200 ]; } 3<>/dev/tcp/127.0.0.1/9081
                          do [ $SECONDS -lt 155 ] || exit 1; sleep 1; done
                livenessProbe:
                  failureThreshold: 6
                  periodSeconds: 10
                  tcpSocket:
                    port: tcp-replication
                  timeoutSeconds: 5
                ports:
                  - name: tcp-client
                    containerPort: 9092
                  - name: tcp-replication
                    containerPort: 9091
                  - name: tcp-controller
                    containerPort: 9093
                  - name: http-metrics
                    containerPort: 7071
                readinessProbe:
                  failureThreshold: 20
                  httpGet:
                    path: /readyz
                    port: 9080
                  periodSeconds: 1
                  timeoutSeconds: 5
                resources:
                  limits:
                    memory: 8Gi
                  requests:
                    cpu: "4"
                    ephemeral-storage: 128Mi
                    memory: 8Gi
                securityContext:
                  allowPrivilegeEscalation: false
                  capabilities:
                    drop:
                      - ALL
                  readOnlyRootFilesystem: true
                startupProbe:
                  failureThreshold: 3600
                  periodSeconds: 1
                  tcpSocket:
                    port: tcp-replication
                  timeoutSeconds: 5
                terminationMessagePolicy: FallbackToLogsOnError
                volumeMounts:
                  - name: data
                    mountPath: /var/lib/kafka/data
                  - name: logs
                    mountPath: /var/log/kafka
                  - name: config
                    mountPath: /etc/kafka-platform
                    readOnly: true
                  - name: rendered
                    mountPath: /run/kafka-platform
                  - name: tmp
                    mountPath: /tmp
                  - name: metrics
                    mountPath: /opt/metrics
                    readOnly: true
              - name: sidecar
                command:
                  - node
                  - --max-semi-space-size=1
                  - /opt/sidecar/sidecar.mjs
                  - /run/kafka-platform/server.properties
                env:
                  - name: GATE_SECONDS
                    value: "150"
                image: docker.io/library/node:24.21.0-bookworm-slim
                livenessProbe:
                  failureThreshold: 4
                  httpGet:
                    path: /livez
                    port: 9080
                  periodSeconds: 30
                  terminationGracePeriodSeconds: 10
                  timeoutSeconds: 10
                ports:
                  - name: http-sidecar
                    containerPort: 9080
                resources:
                  limits:
                    memory: 160Mi
                  requests:
                    cpu: 10m
                    ephemeral-storage: 128Mi
                    memory: 96Mi
                securityContext:
                  allowPrivilegeEscalation: false
                  capabilities:
                    drop:
                      - ALL
                  readOnlyRootFilesystem: true
                terminationMessagePolicy: FallbackToLogsOnError
                volumeMounts:
                  - name: sidecar
                    mountPath: /opt/sidecar
                    readOnly: true
                  - name: rendered
                    mountPath: /run/kafka-platform
                    readOnly: true
            enableServiceLinks: false
            initContainers: []
            securityContext:
              fsGroup: 1000
              fsGroupChangePolicy: OnRootMismatch
              runAsGroup: 1000
              runAsNonRoot: true
              runAsUser: 1000
              seccompProfile:
                type: RuntimeDefault
            serviceAccountName: kafka-kraft
            terminationGracePeriodSeconds: 300
            topologySpreadConstraints:
              - labelSelector:
                  matchLabels:
                    app: kafka
                maxSkew: 1
                nodeTaintsPolicy: Honor
                topologyKey: topology.kubernetes.io/zone
                whenUnsatisfiable: ScheduleAnyway
            volumes:
              - name: config
                projected:
                  sources:
                    - configMap:
                        name: kafka-kraft-config
                    - configMap:
                        name: kafka-kraft-voters
                        optional: true
              - name: sidecar
                configMap:
                  name: kafka-kraft-sidecar
              - name: rendered
                emptyDir:
                  sizeLimit: 1Mi
              - name: tmp
                emptyDir: {}
              - name: logs
                emptyDir: {}
              - name: metrics
                configMap:
                  name: kafka-kraft-metrics-78caad8a
        updateStrategy:
          type: OnDelete
        volumeClaimTemplates:
          - metadata:
              name: data
              labels:
                app: kafka
            spec:
              accessModes:
                - ReadWriteOnce
              resources:
                requests:
                  storage: 100Gi
  kafka:index:KafkaBrokers$kubernetes:batch/v1:Job::brokers-restart:
    parent: brokers
    provider: kubernetes
    dependsOn:
      - brokers-budget
      - brokers-nodes
      - namespace
    deleteBeforeReplace: true
    customTimeouts:
      create: 1380s
    inputs:
      apiVersion: batch/v1
      kind: Job
      metadata:
        name: kafka-restart-brokers-11fdfb74
        namespace: kafka
        annotations:
          pulumi.com/replaceUnready: "true"
        labels:
          app: kafka-agent
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka-agent
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: voicecore
      spec:
        activeDeadlineSeconds: 1320
        backoffLimit: 0
        podFailurePolicy:
          rules:
            - action: Ignore
              onPodConditions:
                - status: "True"
                  type: DisruptionTarget
        template:
          metadata:
            annotations:
              consul.hashicorp.com/connect-inject: "false"
              linkerd.io/inject: disabled
            labels:
              app: kafka-agent
              app.kubernetes.io/managed-by: pulumi
              app.kubernetes.io/name: kafka-agent
              app.kubernetes.io/part-of: kafka-platform
              kafka-platform/environment: prod
              kafka-platform/system: voicecore
              kuma.io/sidecar-injection: disabled
              sidecar.istio.io/inject: "false"
          spec:
            automountServiceAccountToken: false
            containers:
              - name: restart-outdated
                command:
                  - node
                  - /opt/agent/agent.mjs
                  - restart-outdated
                  - '{"role":"brokers","sets":[{"name":"kafka-kraft","replicas":3,"firstId":0,"existing":0,"restart":"changed"}],"startTimeout":4500000,"checks":true}'
                  - --timeout
                  - 1200000ms
                env:
                  - name: KAFKA_BROKERS
                    value: kafka-kraft-0.kafka-headless.kafka.svc.cluster.local:9092,kafka-kraft-1.kafka-headless.kafka.svc.cluster.local:9092,kafka-kraft-2.kafka-headless.kafka.svc.cluster.local:9092
                  - name: JOB_NAME
                    valueFrom:
                      fieldRef:
                        fieldPath: metadata.labels['batch.kubernetes.io/job-name']
                  - name: JOB_UID
                    valueFrom:
                      fieldRef:
                        fieldPath: metadata.labels['batch.kubernetes.io/controller-uid']
                image: docker.io/library/node:24.21.0-bookworm-slim
                resources:
                  limits:
                    memory: 256Mi
                  requests:
                    cpu: 100m
                    ephemeral-storage: 128Mi
                    memory: 128Mi
                securityContext:
                  allowPrivilegeEscalation: false
                  capabilities:
                    drop:
                      - ALL
                  readOnlyRootFilesystem: true
                terminationMessagePolicy: FallbackToLogsOnError
                volumeMounts:
                  - name: program
                    mountPath: /opt/agent
                    readOnly: true
                  - name: api
                    mountPath: /run/secrets/kafka-platform/api
                    readOnly: true
                  - name: tmp
                    mountPath: /tmp
            enableServiceLinks: false
            nodeSelector:
              kubernetes.io/os: linux
            restartPolicy: Never
            securityContext:
              fsGroup: 1000
              fsGroupChangePolicy: OnRootMismatch
              runAsGroup: 1000
              runAsNonRoot: true
              runAsUser: 1000
              seccompProfile:
                type: RuntimeDefault
            serviceAccountName: kafka-rollout
            volumes:
              - name: program
                configMap:
                  name: kafka-agent-00000000
              - name: api
                projected:
                  sources:
                    - serviceAccountToken:
                        expirationSeconds: 3600
                        path: token
                    - configMap:
                        name: kube-root-ca.crt
                        items:
                          - key: ca.crt
                            path: ca.crt
                    - downwardAPI:
                        items:
                          - fieldRef:
                              fieldPath: metadata.namespace
                            path: namespace
              - name: tmp
                emptyDir:
                  sizeLimit: 64Mi
  kafka:index:KafkaBrokers$kubernetes:core/v1:ConfigMap::brokers-config:
    parent: brokers
    provider: kubernetes
    dependsOn:
      - namespace
    inputs:
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: kafka-kraft-config
        namespace: kafka
        labels:
          app: kafka
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: voicecore
      data:
        admin-controller.properties: |
          # Where: this node, at the listener that the platform itself uses.
          bootstrap.controllers=localhost:9093
          security.protocol=PLAINTEXT
        admin.properties: |
          # Where: this node, at the listener that the platform itself uses.
          bootstrap.servers=localhost:9092
          security.protocol=PLAINTEXT
        init.sh: "[9164 characters, sha256 e2f4a7c0c9ff4776]"
        log4j2.properties: |
          status=warn
          rootLogger.level=info
          rootLogger.appenderRef.console.ref=console
          appender.console.type=Console
          appender.console.name=console
          appender.console.layout.type=PatternLayout
          appender.console.layout.pattern=[%d] %p %m (%c)%n
          logger.request.name=kafka.request.logger
          logger.request.level=warn
          logger.channel.name=kafka.network.RequestChannel$
          logger.channel.level=warn
          logger.state.name=state.change.logger
          logger.state.level=warn
        revision: c59c4091
        server.properties: |
          # Identity: the init script puts in the id and the name of each pod.
          node.id=@NODE_ID@
          process.roles=broker,controller

          # Quorum: a fixed set of voters by pod name, which resolves before a pod is ready.
          controller.quorum.voters=0@kafka-kraft-0.kafka-headless.kafka.svc.cluster.local:9093,1@kafka-kraft-1.kafka-headless.kafka.svc.cluster.local:9093,2@kafka-kraft-2.kafka-headless.kafka.svc.cluster.local:9093
          controller.quorum.fetch.timeout.ms=2000

          # Listeners: each pod advertises its own name, never the load-balanced Service.
          listeners=CLIENT://:9092,REPLICATION://:9091,CONTROLLER://:9093
          advertised.listeners=CLIENT://@POD@.kafka-headless.kafka.svc.cluster.local:9092,REPLICATION://@POD@.kafka-headless.kafka.svc.cluster.local:9091,CONTROLLER://@POD@.kafka-headless.kafka.svc.cluster.local:9093
          listener.security.protocol.map=CLIENT:PLAINTEXT,REPLICATION:PLAINTEXT,CONTROLLER:PLAINTEXT
          controller.listener.names=CONTROLLER
          inter.broker.listener.name=REPLICATION

          # Storage: sub-directories of the volume, so that lost+found is not taken for a partition.
          log.dirs=/var/lib/kafka/data/kafka-log0
          metadata.log.dir=/var/lib/kafka/data/kafka-metadata

          # Durability: an acknowledged record survives the loss of a broker.
          default.replication.factor=3
          min.insync.replicas=2
          unclean.leader.election.enable=false

          # Topics that do not say otherwise.
          num.partitions=12
          compression.type=snappy
          log.retention.ms=604800000
          log.roll.ms=604800000
          log.retention.bytes=402653184
          auto.create.topics.enable=false
          delete.topic.enable=true

          # Balance: leadership returns to the preferred replicas after a roll.
          auto.leader.rebalance.enable=true
          leader.imbalance.check.interval.seconds=300

          # Metrics: what rules and dashboards read, and nothing that there is one of for each partition.
          metric.reporters=io.strimzi.kafka.metrics.prometheus.ServerKafkaMetricsReporter,org.apache.kafka.common.metrics.JmxReporter
          kafka.metrics.reporters=io.strimzi.kafka.metrics.prometheus.ServerYammerMetricsReporter
          prometheus.metrics.reporter.listener=http://:7071
          prometheus.metrics.reporter.allowlist=kafka_server_replicamanager_.*,kafka_server_brokertopicmetrics_.*,kafka_server_kafkarequesthandlerpool.*,kafka_server_kafkaserver_.*,kafka_server_replicafetchermanager.*,kafka_server_raft_metrics.*,kafka_server_broker_metadata_metrics.*,kafka_server_sessionexpirelistener.*,kafka_controller_.*,kafka_network_requestmetrics_(totaltimems|localtimems|requestspersec|errorspersec).*,kafka_network_socketserver.*,kafka_network_requestchannel.*,kafka_log_logmanager.*,kafka_log_logcleaner.*

          # Internal topics are as safe as the others, as far as the number of brokers allows.
          offsets.topic.replication.factor=3
          offsets.retention.minutes=129600
          transaction.state.log.replication.factor=3
          transaction.state.log.min.isr=2
          share.coordinator.state.topic.replication.factor=3
          share.coordinator.state.topic.min.isr=2

          # Threads of the request path, and those that read logs in parallel after a crash.
          num.network.threads=8
          num.io.threads=8
          num.recovery.threads.per.data.dir=4

          # Socket buffers at Kafka's defaults, written out as the place to tune them.
          socket.send.buffer.bytes=102400
          socket.receive.buffer.bytes=102400
          socket.request.max.bytes=104857600
          replica.socket.receive.buffer.bytes=65536

          # Failover: stop waiting for an active controller that no longer responds, and look for the new one.
          controller.socket.timeout.ms=10000

          # Leaders move away before a stop; a start waits for the quorum, as controllers may still pull their image.
          controlled.shutdown.enable=true
          initial.broker.registration.timeout.ms=300000

          # kafka.config of the stack file.
          log.segment.bytes=134217728
  kafka:index:KafkaBrokers$kubernetes:core/v1:Service::brokers-bootstrap:
    parent: brokers
    provider: kubernetes
    dependsOn:
      - namespace
    inputs:
      apiVersion: v1
      kind: Service
      metadata:
        name: kafka
        namespace: kafka
        annotations:
          pulumi.com/skipAwait: "true"
        labels:
          app: kafka
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: voicecore
      spec:
        ports:
          - name: tcp-client
            port: 9092
            protocol: TCP
            targetPort: 9092
        selector:
          app: kafka
          app.kubernetes.io/part-of: kafka-platform
        type: ClusterIP
  kafka:index:KafkaBrokers$kubernetes:core/v1:Service::brokers-broker-0:
    parent: brokers
    provider: kubernetes
    dependsOn:
      - namespace
    inputs:
      apiVersion: v1
      kind: Service
      metadata:
        name: kafka-kraft-0
        namespace: kafka
        annotations:
          pulumi.com/skipAwait: "true"
        labels:
          app: kafka
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: voicecore
      spec:
        ports:
          - name: tcp-client
            port: 9092
            protocol: TCP
            targetPort: 9092
        publishNotReadyAddresses: true
        selector:
          statefulset.kubernetes.io/pod-name: kafka-kraft-0
        type: ClusterIP
  kafka:index:KafkaBrokers$kubernetes:core/v1:Service::brokers-broker-1:
    parent: brokers
    provider: kubernetes
    dependsOn:
      - namespace
    inputs:
      apiVersion: v1
      kind: Service
      metadata:
        name: kafka-kraft-1
        namespace: kafka
        annotations:
          pulumi.com/skipAwait: "true"
        labels:
          app: kafka
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: voicecore
      spec:
        ports:
          - name: tcp-client
            port: 9092
            protocol: TCP
            targetPort: 9092
        publishNotReadyAddresses: true
        selector:
          statefulset.kubernetes.io/pod-name: kafka-kraft-1
        type: ClusterIP
  kafka:index:KafkaBrokers$kubernetes:core/v1:Service::brokers-broker-2:
    parent: brokers
    provider: kubernetes
    dependsOn:
      - namespace
    inputs:
      apiVersion: v1
      kind: Service
      metadata:
        name: kafka-kraft-2
        namespace: kafka
        annotations:
          pulumi.com/skipAwait: "true"
        labels:
          app: kafka
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: voicecore
      spec:
        ports:
          - name: tcp-client
            port: 9092
            protocol: TCP
            targetPort: 9092
        publishNotReadyAddresses: true
        selector:
          statefulset.kubernetes.io/pod-name: kafka-kraft-2
        type: ClusterIP
  kafka:index:KafkaBrokers$kubernetes:core/v1:Service::brokers-headless:
    parent: brokers
    provider: kubernetes
    dependsOn:
      - namespace
    inputs:
      apiVersion: v1
      kind: Service
      metadata:
        name: kafka-headless
        namespace: kafka
        annotations:
          pulumi.com/skipAwait: "true"
        labels:
          app: kafka
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: voicecore
      spec:
        clusterIP: None
        ports:
          - name: tcp-client
            port: 9092
            protocol: TCP
            targetPort: 9092
          - name: tcp-replication
            port: 9091
            protocol: TCP
            targetPort: 9091
          - name: tcp-controller
            port: 9093
            protocol: TCP
            targetPort: 9093
        publishNotReadyAddresses: true
        selector:
          app: kafka
          app.kubernetes.io/part-of: kafka-platform
  kafka:index:KafkaBrokers$kubernetes:core/v1:ServiceAccount::brokers-account:
    parent: brokers
    provider: kubernetes
    dependsOn:
      - namespace
    inputs:
      apiVersion: v1
      kind: ServiceAccount
      metadata:
        name: kafka-kraft
        namespace: kafka
        labels:
          app: kafka
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: voicecore
      automountServiceAccountToken: false
  kafka:index:KafkaBrokers$kubernetes:policy/v1:PodDisruptionBudget::brokers-budget:
    parent: brokers
    provider: kubernetes
    dependsOn:
      - namespace
    inputs:
      apiVersion: policy/v1
      kind: PodDisruptionBudget
      metadata:
        name: kafka-kraft
        namespace: kafka
        labels:
          app: kafka
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: voicecore
      spec:
        maxUnavailable: 1
        selector:
          matchLabels:
            app: kafka
            app.kubernetes.io/part-of: kafka-platform
        unhealthyPodEvictionPolicy: IfHealthyBudget
  kafka:index:KafkaBrokers::brokers:
    dependsOn:
      - namespace
      - node-metrics
      - preflight
      - sidecar
  kafka:index:KafkaClients::clients:
    dependsOn:
      - topics
  kafka:index:KafkaClusterId$random:index/randomId:RandomId::cluster-id:
    parent: cluster
    provider: random
    protect: true
    inputs:
      byteLength: 16
  kafka:index:KafkaClusterId::cluster: {}
  kafka:index:KafkaConnect$kafka:index:KafkaConnectWorkers$kubernetes:apps/v1:Deployment::connect-group-workers:
    parent: connect-group
    provider: kubernetes
    dependsOn:
      - connect-group-account
      - connect-group-config
      - connect-group-rest
      - namespace
    customTimeouts:
      create: 1200s
      update: 1800s
    inputs:
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: kafka-connect
        namespace: kafka
        labels:
          app: kafka-connect
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka-connect
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: voicecore
      spec:
        replicas: 2
        selector:
          matchLabels:
            app: kafka-connect
        strategy:
          rollingUpdate:
            maxSurge: 0
            maxUnavailable: 1
          type: RollingUpdate
        template:
          metadata:
            annotations:
              kafka-platform/config: f631756e
            labels:
              app: kafka-connect
              app.kubernetes.io/managed-by: pulumi
              app.kubernetes.io/name: kafka-connect
              app.kubernetes.io/part-of: kafka-platform
              kafka-platform/environment: prod
              kafka-platform/system: voicecore
          spec:
            affinity:
              podAntiAffinity:
                preferredDuringSchedulingIgnoredDuringExecution:
                  - podAffinityTerm:
                      labelSelector:
                        matchLabels:
                          app: kafka-connect
                      topologyKey: kubernetes.io/hostname
                    weight: 100
            automountServiceAccountToken: false
            containers:
              - name: connect
                args:
                  - /etc/kafka-platform/worker.properties
                command:
                  - /opt/kafka/bin/connect-distributed.sh
                env:
                  - name: POD_IP
                    valueFrom:
                      fieldRef:
                        fieldPath: status.podIP
                  - name: KAFKA_HEAP_OPTS
                    value: -Xms2g -Xmx2g
                  - name: KAFKA_OPTS
                    value: -Dsun.net.inetaddr.ttl=1 -XX:+ExitOnOutOfMemoryError -javaagent:/opt/metrics/reporter.jar
                  - name: KAFKA_LOG4J_OPTS
                    value: -Dlog4j2.configurationFile=/etc/kafka-platform/log4j2.properties
                  - name: LOG_DIR
                    value: /tmp
                  - name: EXTRA_ARGS
                    value: -name connectDistributed
                image: docker.io/apache/kafka:4.3.2
                livenessProbe:
                  failureThreshold: 6
                  httpGet:
                    path: /
                    port: 8083
                  periodSeconds: 15
                  timeoutSeconds: 10
                ports:
                  - name: rest
                    containerPort: 8083
                  - name: http-metrics
                    containerPort: 7071
                readinessProbe:
                  failureThreshold: 3
                  httpGet:
                    path: /health
                    port: 8083
                  periodSeconds: 5
                  timeoutSeconds: 10
                resources:
                  limits:
                    memory: 4Gi
                  requests:
                    cpu: "2"
                    ephemeral-storage: 128Mi
                    memory: 4Gi
                securityContext:
                  allowPrivilegeEscalation: false
                  capabilities:
                    drop:
                      - ALL
                  readOnlyRootFilesystem: true
                startupProbe:
                  failureThreshold: 150
                  httpGet:
                    path: /
                    port: 8083
                  periodSeconds: 2
                  timeoutSeconds: 10
                terminationMessagePolicy: File
                volumeMounts:
                  - name: config
                    mountPath: /etc/kafka-platform
                    readOnly: true
                  - name: tmp
                    mountPath: /tmp
                  - name: logins
                    mountPath: /run/secrets/kafka-platform/logins
                  - name: metrics
                    mountPath: /opt/metrics
                    readOnly: true
            enableServiceLinks: false
            securityContext:
              fsGroup: 1000
              fsGroupChangePolicy: OnRootMismatch
              runAsGroup: 1000
              runAsNonRoot: true
              runAsUser: 1000
              seccompProfile:
                type: RuntimeDefault
            serviceAccountName: kafka-connect
            terminationGracePeriodSeconds: 60
            topologySpreadConstraints:
              - labelSelector:
                  matchLabels:
                    app: kafka-connect
                maxSkew: 1
                nodeTaintsPolicy: Honor
                topologyKey: topology.kubernetes.io/zone
                whenUnsatisfiable: ScheduleAnyway
            volumes:
              - name: config
                configMap:
                  name: kafka-connect
              - name: tmp
                emptyDir: {}
              - name: logins
                emptyDir:
                  sizeLimit: 1Mi
              - name: metrics
                configMap:
                  name: kafka-kraft-metrics-78caad8a
  kafka:index:KafkaConnect$kafka:index:KafkaConnectWorkers$kubernetes:core/v1:ConfigMap::connect-group-config:
    parent: connect-group
    provider: kubernetes
    dependsOn:
      - namespace
    inputs:
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: kafka-connect
        namespace: kafka
        labels:
          app: kafka-connect
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka-connect
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: voicecore
      data:
        log4j2.properties: |
          status=warn
          rootLogger.level=info
          rootLogger.appenderRef.console.ref=console
          appender.console.type=Console
          appender.console.name=console
          appender.console.layout.type=PatternLayout
          appender.console.layout.pattern=[%d] %p %m (%c)%n
          logger.request.name=kafka.request.logger
          logger.request.level=warn
          logger.channel.name=kafka.network.RequestChannel$
          logger.channel.level=warn
          logger.state.name=state.change.logger
          logger.state.level=warn
        worker.properties: |
          # The group, and the topics that it keeps its state in
          group.id=kafka-connect
          config.storage.topic=kafka-connect-configs
          config.storage.replication.factor=3
          offset.storage.topic=kafka-connect-offsets
          offset.storage.replication.factor=3
          status.storage.topic=kafka-connect-status
          status.storage.replication.factor=3

          # Workers reach each other by their addresses
          listeners=http://0.0.0.0:8083
          rest.advertised.host.name=${env:POD_IP}
          rest.advertised.port=8083

          # Plugins tell of themselves: looking into every class takes a start three times as long
          plugin.discovery=service_load

          # Connectors read logins from their files, and nothing else of the pod
          config.providers=secret,env
          config.providers.secret.class=org.apache.kafka.common.config.provider.DirectoryConfigProvider
          config.providers.secret.param.allowed.paths=/run/secrets/kafka-platform/logins
          config.providers.env.class=org.apache.kafka.common.config.provider.EnvVarConfigProvider
          config.providers.env.param.allowlist.pattern=^POD_IP$

          # The stack's own brokers
          bootstrap.servers=kafka-kraft-0.kafka-headless.kafka.svc.cluster.local:9092,kafka-kraft-1.kafka-headless.kafka.svc.cluster.local:9092,kafka-kraft-2.kafka-headless.kafka.svc.cluster.local:9092
          security.protocol=PLAINTEXT
          producer.bootstrap.servers=kafka-kraft-0.kafka-headless.kafka.svc.cluster.local:9092,kafka-kraft-1.kafka-headless.kafka.svc.cluster.local:9092,kafka-kraft-2.kafka-headless.kafka.svc.cluster.local:9092
          producer.security.protocol=PLAINTEXT
          consumer.bootstrap.servers=kafka-kraft-0.kafka-headless.kafka.svc.cluster.local:9092,kafka-kraft-1.kafka-headless.kafka.svc.cluster.local:9092,kafka-kraft-2.kafka-headless.kafka.svc.cluster.local:9092
          consumer.security.protocol=PLAINTEXT
          admin.bootstrap.servers=kafka-kraft-0.kafka-headless.kafka.svc.cluster.local:9092,kafka-kraft-1.kafka-headless.kafka.svc.cluster.local:9092,kafka-kraft-2.kafka-headless.kafka.svc.cluster.local:9092
          admin.security.protocol=PLAINTEXT

          # Metrics: what rules and dashboards read
          metric.reporters=io.strimzi.kafka.metrics.prometheus.ClientMetricsReporter
          prometheus.metrics.reporter.listener=http://:7071
          prometheus.metrics.reporter.allowlist=kafka_connect_connect_worker_metrics_.*,kafka_connect_connect_coordinator_metrics_assigned_.*,kafka_connect_connect_worker_rebalance_metrics_.*,kafka_connect_connector_metrics_status,kafka_connect_task_error_metrics_.*

          # Connectors of the stack
          key.converter=org.apache.kafka.connect.storage.StringConverter
          value.converter=org.apache.kafka.connect.json.JsonConverter
          value.converter.schemas.enable=false
          exactly.once.source.support=enabled
          consumer.isolation.level=read_committed
          consumer.session.timeout.ms=20000
          connector.client.config.override.policy=None
          task.shutdown.graceful.timeout.ms=30000
          offset.flush.interval.ms=10000
          scheduled.rebalance.max.delay.ms=10000
  kafka:index:KafkaConnect$kafka:index:KafkaConnectWorkers$kubernetes:core/v1:Service::connect-group-service:
    parent: connect-group
    provider: kubernetes
    dependsOn:
      - namespace
    inputs:
      apiVersion: v1
      kind: Service
      metadata:
        name: kafka-connect
        namespace: kafka
        annotations:
          pulumi.com/skipAwait: "true"
        labels:
          app: kafka-connect
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka-connect
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: voicecore
      spec:
        ports:
          - name: rest
            port: 8083
            targetPort: 8083
        selector:
          app: kafka-connect
          app.kubernetes.io/part-of: kafka-platform
        type: ClusterIP
  kafka:index:KafkaConnect$kafka:index:KafkaConnectWorkers$kubernetes:core/v1:ServiceAccount::connect-group-account:
    parent: connect-group
    provider: kubernetes
    dependsOn:
      - namespace
    inputs:
      apiVersion: v1
      kind: ServiceAccount
      metadata:
        name: kafka-connect
        namespace: kafka
        labels:
          app: kafka-connect
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka-connect
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: voicecore
      automountServiceAccountToken: false
  kafka:index:KafkaConnect$kafka:index:KafkaConnectWorkers$kubernetes:networking.k8s.io/v1:NetworkPolicy::connect-group-rest:
    parent: connect-group
    provider: kubernetes
    dependsOn:
      - namespace
    inputs:
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata:
        name: kafka-connect-rest
        namespace: kafka
        labels:
          app: kafka-connect
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka-connect
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: voicecore
      spec:
        ingress:
          - from:
              - podSelector:
                  matchLabels:
                    app: kafka-connect
                    app.kubernetes.io/part-of: kafka-platform
              - podSelector:
                  matchLabels:
                    app: kafka-agent
                    app.kubernetes.io/part-of: kafka-platform
            ports:
              - port: 8083
                protocol: TCP
          - ports:
              - port: 7071
                protocol: TCP
        podSelector:
          matchLabels:
            app: kafka-connect
            app.kubernetes.io/part-of: kafka-platform
        policyTypes:
          - Ingress
  kafka:index:KafkaConnect$kafka:index:KafkaConnectWorkers$kubernetes:policy/v1:PodDisruptionBudget::connect-group-budget:
    parent: connect-group
    provider: kubernetes
    dependsOn:
      - namespace
    inputs:
      apiVersion: policy/v1
      kind: PodDisruptionBudget
      metadata:
        name: kafka-connect
        namespace: kafka
        labels:
          app: kafka-connect
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka-connect
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: voicecore
      spec:
        maxUnavailable: 1
        selector:
          matchLabels:
            app: kafka-connect
            app.kubernetes.io/part-of: kafka-platform
  kafka:index:KafkaConnect$kafka:index:KafkaConnectWorkers::connect-group:
    parent: connect
  kafka:index:KafkaConnect$kubernetes:batch/v1:Job::connect-reconcile:
    parent: connect
    provider: kubernetes
    dependsOn:
      - connect-connectors
      - connect-group
      - namespace
    deleteBeforeReplace: true
    customTimeouts:
      create: 960s
    inputs:
      apiVersion: batch/v1
      kind: Job
      metadata:
        name: kafka-connect-5bc22657
        namespace: kafka
        annotations:
          pulumi.com/replaceUnready: "true"
        labels:
          app: kafka-agent
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka-agent
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: voicecore
      spec:
        activeDeadlineSeconds: 900
        backoffLimit: 0
        podFailurePolicy:
          rules:
            - action: Ignore
              onPodConditions:
                - status: "True"
                  type: DisruptionTarget
        template:
          metadata:
            annotations:
              consul.hashicorp.com/connect-inject: "false"
              linkerd.io/inject: disabled
            labels:
              app: kafka-agent
              app.kubernetes.io/managed-by: pulumi
              app.kubernetes.io/name: kafka-agent
              app.kubernetes.io/part-of: kafka-platform
              kafka-platform/environment: prod
              kafka-platform/system: voicecore
              kuma.io/sidecar-injection: disabled
              sidecar.istio.io/inject: "false"
          spec:
            automountServiceAccountToken: false
            containers:
              - name: connectors
                command:
                  - node
                  - /opt/agent/agent.mjs
                  - connectors
                  - '{"connectors":"/etc/kafka-platform/connectors","url":"http://kafka-connect.kafka.svc.cluster.local:8083"}'
                  - --timeout
                  - 840000ms
                env:
                  - name: KAFKA_BROKERS
                    value: kafka-kraft-0.kafka-headless.kafka.svc.cluster.local:9092,kafka-kraft-1.kafka-headless.kafka.svc.cluster.local:9092,kafka-kraft-2.kafka-headless.kafka.svc.cluster.local:9092
                image: docker.io/library/node:24.21.0-bookworm-slim
                resources:
                  limits:
                    memory: 256Mi
                  requests:
                    cpu: 100m
                    ephemeral-storage: 128Mi
                    memory: 128Mi
                securityContext:
                  allowPrivilegeEscalation: false
                  capabilities:
                    drop:
                      - ALL
                  readOnlyRootFilesystem: true
                terminationMessagePolicy: FallbackToLogsOnError
                volumeMounts:
                  - name: program
                    mountPath: /opt/agent
                    readOnly: true
                  - name: inputs-0
                    mountPath: /etc/kafka-platform/connectors
                    readOnly: true
                  - name: tmp
                    mountPath: /tmp
            enableServiceLinks: false
            nodeSelector:
              kubernetes.io/os: linux
            restartPolicy: Never
            securityContext:
              fsGroup: 1000
              fsGroupChangePolicy: OnRootMismatch
              runAsGroup: 1000
              runAsNonRoot: true
              runAsUser: 1000
              seccompProfile:
                type: RuntimeDefault
            serviceAccountName: kafka-agent
            volumes:
              - name: program
                configMap:
                  name: kafka-agent-00000000
              - name: inputs-0
                projected:
                  sources:
                    - configMap:
                        name: kafka-connect-connectors
              - name: tmp
                emptyDir:
                  sizeLimit: 64Mi
  kafka:index:KafkaConnect$kubernetes:core/v1:ConfigMap::connect-connectors:
    parent: connect
    provider: kubernetes
    dependsOn:
      - namespace
    inputs:
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: kafka-connect-connectors
        namespace: kafka
        labels:
          app: kafka-agent
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka-agent
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: voicecore
      data: {}
  kafka:index:KafkaConnect::connect:
    dependsOn:
      - topics
  kafka:index:KafkaMonitoring$kubernetes:apps/v1:Deployment::monitoring-exporter:
    parent: monitoring
    provider: kubernetes
    dependsOn:
      - monitoring-account
      - namespace
    customTimeouts:
      create: 1200s
      update: 1200s
    inputs:
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: kafka-kraft-exporter
        namespace: kafka
        labels:
          app: kafka-exporter
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka-exporter
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: voicecore
      spec:
        replicas: 1
        selector:
          matchLabels:
            app: kafka-exporter
        template:
          metadata:
            annotations:
              traffic.sidecar.istio.io/excludeInboundPorts: "9308"
            labels:
              app: kafka-exporter
              app.kubernetes.io/managed-by: pulumi
              app.kubernetes.io/name: kafka-exporter
              app.kubernetes.io/part-of: kafka-platform
              kafka-platform/environment: prod
              kafka-platform/system: voicecore
          spec:
            automountServiceAccountToken: false
            containers:
              - name: export
                command:
                  - node
                  - /opt/agent/agent.mjs
                  - export
                  - '{"port":9308,"interval":15000,"excludeGroup":[],"volumeBytes":107374182400}'
                env:
                  - name: KAFKA_BROKERS
                    value: kafka-kraft-0.kafka-headless.kafka.svc.cluster.local:9092,kafka-kraft-1.kafka-headless.kafka.svc.cluster.local:9092,kafka-kraft-2.kafka-headless.kafka.svc.cluster.local:9092
                  - name: NODE_OPTIONS
                    value: --max-old-space-size=64 --max-semi-space-size=4
                image: docker.io/library/node:24.21.0-bookworm-slim
                livenessProbe:
                  failureThreshold: 4
                  httpGet:
                    path: /livez
                    port: http-metrics
                  periodSeconds: 30
                  timeoutSeconds: 5
                ports:
                  - name: http-metrics
                    containerPort: 9308
                readinessProbe:
                  httpGet:
                    path: /readyz
                    port: http-metrics
                  periodSeconds: 5
                  timeoutSeconds: 5
                resources:
                  limits:
                    memory: 192Mi
                  requests:
                    cpu: 50m
                    ephemeral-storage: 128Mi
                    memory: 128Mi
                securityContext:
                  allowPrivilegeEscalation: false
                  capabilities:
                    drop:
                      - ALL
                  readOnlyRootFilesystem: true
                terminationMessagePolicy: FallbackToLogsOnError
                volumeMounts:
                  - name: program
                    mountPath: /opt/agent
                    readOnly: true
                  - name: tmp
                    mountPath: /tmp
            enableServiceLinks: false
            nodeSelector:
              kubernetes.io/os: linux
            restartPolicy: Always
            securityContext:
              fsGroup: 1000
              fsGroupChangePolicy: OnRootMismatch
              runAsGroup: 1000
              runAsNonRoot: true
              runAsUser: 1000
              seccompProfile:
                type: RuntimeDefault
            serviceAccountName: kafka-kraft-exporter
            volumes:
              - name: program
                configMap:
                  name: kafka-agent-00000000
              - name: tmp
                emptyDir:
                  sizeLimit: 64Mi
  kafka:index:KafkaMonitoring$kubernetes:core/v1:ConfigMap::monitoring-dashboard-connect:
    parent: monitoring
    provider: kubernetes
    dependsOn:
      - namespace
    inputs:
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: kafka-kraft-dashboard-connect
        namespace: kafka
        labels:
          app: kafka-exporter
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka-exporter
          app.kubernetes.io/part-of: kafka-platform
          grafana_dashboard: "1"
          kafka-platform/environment: prod
          kafka-platform/system: voicecore
      data:
        kafka-connect-7dba9f64.json: "[6598 characters, sha256 aeb82fc0df86dda5]"
  kafka:index:KafkaMonitoring$kubernetes:core/v1:ConfigMap::monitoring-dashboard-watch:
    parent: monitoring
    provider: kubernetes
    dependsOn:
      - namespace
    inputs:
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: kafka-kraft-dashboard-watch
        namespace: kafka
        labels:
          app: kafka-exporter
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka-exporter
          app.kubernetes.io/part-of: kafka-platform
          grafana_dashboard: "1"
          kafka-platform/environment: prod
          kafka-platform/system: voicecore
      data:
        kafka-watch-7dba9f64.json: "[17984 characters, sha256 7796b9ea80bedf54]"
  kafka:index:KafkaMonitoring$kubernetes:core/v1:Service::monitoring-service:
    parent: monitoring
    provider: kubernetes
    dependsOn:
      - namespace
    inputs:
      apiVersion: v1
      kind: Service
      metadata:
        name: kafka-kraft-exporter
        namespace: kafka
        annotations:
          pulumi.com/skipAwait: "true"
        labels:
          app: kafka-exporter
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka-exporter
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: voicecore
      spec:
        ports:
          - name: http-metrics
            port: 9308
            protocol: TCP
            targetPort: http-metrics
        selector:
          app: kafka-exporter
          app.kubernetes.io/part-of: kafka-platform
        type: ClusterIP
  kafka:index:KafkaMonitoring$kubernetes:core/v1:ServiceAccount::monitoring-account:
    parent: monitoring
    provider: kubernetes
    dependsOn:
      - namespace
    inputs:
      apiVersion: v1
      kind: ServiceAccount
      metadata:
        name: kafka-kraft-exporter
        namespace: kafka
        labels:
          app: kafka-exporter
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka-exporter
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: voicecore
      automountServiceAccountToken: false
  kafka:index:KafkaMonitoring$kubernetes:monitoring.coreos.com/v1:PodMonitor::monitoring-kafka:
    parent: monitoring
    provider: kubernetes
    dependsOn:
      - namespace
    inputs:
      apiVersion: monitoring.coreos.com/v1
      kind: PodMonitor
      metadata:
        name: kafka
        namespace: kafka
        labels:
          app: kafka-exporter
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka-exporter
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: voicecore
      spec:
        jobLabel: app
        podMetricsEndpoints:
          - interval: 30s
            metricRelabelings:
              - action: drop
                regex: kafka_network_requestmetrics_localtimems.*;([^F]|F[^e]|Fetch([^C]|$)).*
                sourceLabels:
                  - __name__
                  - request
            port: http-metrics
            scrapeTimeout: 24s
        selector:
          matchLabels:
            app: kafka
            app.kubernetes.io/part-of: kafka-platform
  kafka:index:KafkaMonitoring$kubernetes:monitoring.coreos.com/v1:PodMonitor::monitoring-kafka-connect:
    parent: monitoring
    provider: kubernetes
    dependsOn:
      - namespace
    inputs:
      apiVersion: monitoring.coreos.com/v1
      kind: PodMonitor
      metadata:
        name: kafka-connect
        namespace: kafka
        labels:
          app: kafka-exporter
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka-exporter
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: voicecore
      spec:
        jobLabel: app
        podMetricsEndpoints:
          - interval: 30s
            port: http-metrics
            scrapeTimeout: 24s
        selector:
          matchLabels:
            app: kafka-connect
            app.kubernetes.io/part-of: kafka-platform
  kafka:index:KafkaMonitoring$kubernetes:monitoring.coreos.com/v1:PodMonitor::monitoring-kafka-exporter:
    parent: monitoring
    provider: kubernetes
    dependsOn:
      - namespace
    inputs:
      apiVersion: monitoring.coreos.com/v1
      kind: PodMonitor
      metadata:
        name: kafka-exporter
        namespace: kafka
        labels:
          app: kafka-exporter
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka-exporter
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: voicecore
      spec:
        jobLabel: app
        podMetricsEndpoints:
          - interval: 30s
            port: http-metrics
            scrapeTimeout: 24s
        selector:
          matchLabels:
            app: kafka-exporter
            app.kubernetes.io/part-of: kafka-platform
  kafka:index:KafkaMonitoring$kubernetes:monitoring.coreos.com/v1:PodMonitor::monitoring-schema-registry:
    parent: monitoring
    provider: kubernetes
    dependsOn:
      - namespace
    inputs:
      apiVersion: monitoring.coreos.com/v1
      kind: PodMonitor
      metadata:
        name: schema-registry
        namespace: kafka
        labels:
          app: kafka-exporter
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka-exporter
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: voicecore
      spec:
        jobLabel: app
        podMetricsEndpoints:
          - interval: 30s
            port: http-metrics
            scrapeTimeout: 24s
        selector:
          matchLabels:
            app: schema-registry
            app.kubernetes.io/part-of: kafka-platform
  kafka:index:KafkaMonitoring$kubernetes:monitoring.coreos.com/v1:PrometheusRule::monitoring-rules:
    parent: monitoring
    provider: kubernetes
    dependsOn:
      - namespace
    inputs:
      apiVersion: monitoring.coreos.com/v1
      kind: PrometheusRule
      metadata:
        name: kafka-kraft-rules
        namespace: kafka
        labels:
          app: kafka-exporter
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka-exporter
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: voicecore
      spec:
        groups:
          - name: kafka-kafka-kraft-recorded
            rules:
              - expr: ((sum(kafka_controller_kafkacontroller_offlinepartitionscount{namespace="kafka"}) or vector(0)) + (sum(kafka_server_replicamanager_underminisrpartitioncount{namespace="kafka"}) or vector(0)) == bool 0) * ((count(up{namespace="kafka",job="kafka"} == 1) or vector(0)) > bool 0) and on () (count(up{namespace="kafka",job="kafka"} == 1) or last_over_time(kafka_available{namespace="kafka"}[1d]))
                labels:
                  namespace: kafka
                record: kafka_available
              - expr: max by (namespace, statefulset) ((kube_statefulset_status_update_revision{namespace="kafka",statefulset=~"kafka-kraft|kafka-controller|zookeeper"} and on (namespace) (kube_job_status_active{namespace="kafka",job_name=~"kafka-(restart|manual-restart|rollout)-.+"} > 0)) or ((kube_statefulset_status_update_revision{namespace="kafka",statefulset=~"kafka-kraft|kafka-controller|zookeeper"} unless on (namespace, statefulset, revision) kube_statefulset_status_current_revision{namespace="kafka",statefulset=~"kafka-kraft|kafka-controller|zookeeper"}) unless on (namespace) kube_job_status_active{namespace="kafka",job_name=~"kafka-(restart|manual-restart|rollout)-.+"})) and on (namespace, statefulset) (max by (namespace, statefulset) (changes(kube_statefulset_status_replicas_updated{namespace="kafka",statefulset=~"kafka-kraft|kafka-controller|zookeeper"}[600s])) > 0)
                record: kafka_nodes_rolling
              - expr: max by (namespace, job) (up{namespace="kafka"} == 1 or last_over_time(kafka_job_answered{namespace="kafka"}[1d]))
                record: kafka_job_answered
              - expr: max by (namespace, consumergroup, topic) (kafka_consumergroup_lag{namespace="kafka"})
                record: kafka_consumer_lag
              - expr: sum by (namespace, topic) (rate(kafka_server_brokertopicmetrics_messagesinpersec_total{namespace="kafka",topic!=""}[300s]))
                record: kafka_messages_per_sec
              - expr: sum by (namespace, topic) (rate(kafka_server_brokertopicmetrics_bytesinpersec_total{namespace="kafka",topic!=""}[300s]))
                labels:
                  direction: in
                record: kafka_bytes_per_sec
              - expr: sum by (namespace, topic) (rate(kafka_server_brokertopicmetrics_bytesoutpersec_total{namespace="kafka",topic!=""}[300s]))
                labels:
                  direction: out
                record: kafka_bytes_per_sec
              - expr: sum by (namespace, pod) (rate(kafka_network_requestmetrics_totaltimems_sum{namespace="kafka",request="Produce"}[300s])) / sum by (namespace, pod) (rate(kafka_network_requestmetrics_totaltimems_count{namespace="kafka",request="Produce"}[300s]))
                record: kafka_producer_request_latency_avg
          - name: kafka-kafka-kraft-alerts
            rules:
              - alert: KafkaBrokerDown
                annotations:
                  runbook_url: docs/runbooks/alerts.md#nodes-that-are-down
                  summary: Only {{ $value }} brokers are up
                expr: (max(kafka_brokers{namespace="kafka"}) or (count(up{namespace="kafka",job="kafka"} == 1) or vector(0))) < 3 - (max(kafka_nodes_rolling{namespace="kafka",statefulset="kafka-kraft"}) or vector(0))
                for: 5m
                labels:
                  namespace: kafka
                  environment: prod
                  severity: critical
                  system: voicecore
              - alert: KafkaOfflinePartitions
                annotations:
                  runbook_url: docs/runbooks/alerts.md#offline-partitions
                  summary: "{{ $value }} partitions have no leader, so clients cannot read or write them"
                expr: max(kafka_controller_kafkacontroller_offlinepartitionscount{namespace="kafka"}) > 0
                for: 5m
                labels:
                  namespace: kafka
                  environment: prod
                  severity: critical
                  system: voicecore
              - alert: KafkaLeaderElectionRateHigh
                annotations:
                  runbook_url: docs/runbooks/alerts.md#leaders-that-move
                  summary: Partition leaders change {{ $value | humanize }} times per second
                expr: sum_over_time(sum(clamp_min(kafka_server_replicamanager_leadercount{namespace="kafka"} - kafka_server_replicamanager_leadercount{namespace="kafka"} offset 1m, 0))[300s:1m]) / 300 > 0.1 unless on () kafka_nodes_rolling{namespace="kafka",statefulset="kafka-kraft"}
                for: 10m
                labels:
                  namespace: kafka
                  environment: prod
                  severity: critical
                  system: voicecore
              - alert: KafkaUnderReplicatedPartitions
                annotations:
                  runbook_url: docs/runbooks/kafka-operations.md#under-replicated-partitions
                  summary: "{{ $value }} partitions led by {{ $labels.pod }} are under-replicated"
                expr: sum by (pod) (kafka_server_replicamanager_underreplicatedpartitions{namespace="kafka"}) > 0 unless on () kafka_nodes_rolling{namespace="kafka",statefulset="kafka-kraft"}
                for: 10m
                labels:
                  namespace: kafka
                  environment: prod
                  severity: critical
                  system: voicecore
              - alert: KafkaISRShrink
                annotations:
                  runbook_url: docs/runbooks/kafka-operations.md#under-replicated-partitions
                  summary: Replicas keep dropping out of the ISR of partitions led by {{ $labels.pod }}
                expr: sum by (pod) (rate(kafka_server_replicamanager_isrshrinkspersec_total{namespace="kafka"}[300s])) > 0
                for: 10m
                labels:
                  namespace: kafka
                  environment: prod
                  severity: critical
                  system: voicecore
              - alert: KafkaProducerLatencyHigh
                annotations:
                  runbook_url: docs/runbooks/alerts.md#slow-requests
                  summary: Produce requests to {{ $labels.pod }} take {{ $value | humanize }} ms on average
                expr: kafka_producer_request_latency_avg{namespace="kafka"} > 1000
                for: 5m
                labels:
                  namespace: kafka
                  environment: prod
                  severity: critical
                  system: voicecore
              - alert: KafkaConsumerLagHigh
                annotations:
                  runbook_url: docs/runbooks/kafka-operations.md#lag-that-grows
                  summary: Consumer group {{ $labels.consumergroup }} is {{ $value }} records behind on topic {{ $labels.topic }}
                expr: max by (consumergroup, topic) (kafka_consumergroup_lag{namespace="kafka"}) > 1000
                for: 10m
                labels:
                  namespace: kafka
                  environment: prod
                  severity: critical
                  system: voicecore
              - alert: KafkaDiskUsageHigh
                annotations:
                  runbook_url: docs/runbooks/alerts.md#disks
                  summary: Volume {{ $labels.persistentvolumeclaim }} is {{ $value | humanize }}% full
                expr: 100 * max by (persistentvolumeclaim) (1 - kubelet_volume_stats_available_bytes{namespace="kafka",persistentvolumeclaim=~"(data|logs)-(kafka-kraft|kafka-controller|zookeeper)-[0-9]+"} / kubelet_volume_stats_capacity_bytes{namespace="kafka",persistentvolumeclaim=~"(data|logs)-(kafka-kraft|kafka-controller|zookeeper)-[0-9]+"}) > 80
                for: 10m
                labels:
                  namespace: kafka
                  environment: prod
                  severity: critical
                  system: voicecore
  kafka:index:KafkaMonitoring::monitoring:
    dependsOn:
      - topics
  kafka:index:KafkaNamespace$kubernetes:core/v1:Namespace::namespace-namespace:
    parent: namespace
    provider: kubernetes
    protect: true
    retainOnDelete: true
    inputs:
      apiVersion: v1
      kind: Namespace
      metadata:
        name: kafka
        labels:
          app: kafka
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka
          app.kubernetes.io/part-of: kafka-platform
          istio-injection: enabled
          kafka-platform/environment: prod
          kafka-platform/system: voicecore
          pod-security.kubernetes.io/audit: privileged
          pod-security.kubernetes.io/enforce: privileged
          pod-security.kubernetes.io/warn: privileged
  kafka:index:KafkaNamespace::namespace:
    dependsOn:
      - steps
  kafka:index:KafkaNodeMetrics$kubernetes:core/v1:ConfigMap::node-metrics-78caad8a:
    parent: node-metrics
    provider: kubernetes
    dependsOn:
      - namespace
    inputs:
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: kafka-kraft-metrics-78caad8a
        namespace: kafka
        labels:
          app: kafka
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: voicecore
      binaryData:
        reporter.jar: dGhlIHJlcG9ydGVyJ3MgamFy
      immutable: true
  kafka:index:KafkaNodeMetrics::node-metrics:
    dependsOn:
      - namespace
  kafka:index:KafkaPreflight$kubernetes:apps/v1:Deployment::preflight-application-images:
    parent: preflight
    provider: kubernetes
    dependsOn:
      - namespace
    customTimeouts:
      create: 1200s
      update: 600s
    inputs:
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: kafka-image-check-applications
        namespace: kafka
        annotations:
          pulumi.com/patchForce: "true"
          pulumi.com/skipAwait: "true"
        labels:
          app: kafka-image-check
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka-image-check
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: voicecore
      spec:
        replicas: 0
        revisionHistoryLimit: 0
        selector:
          matchLabels:
            app: kafka-image-check
        strategy:
          type: Recreate
        template:
          metadata:
            annotations:
              consul.hashicorp.com/connect-inject: "false"
              linkerd.io/inject: disabled
            labels:
              app: kafka-image-check
              app.kubernetes.io/managed-by: pulumi
              app.kubernetes.io/name: kafka-image-check
              app.kubernetes.io/part-of: kafka-platform
              kafka-platform/environment: prod
              kafka-platform/image-check: 65feacb8
              kafka-platform/system: voicecore
              kuma.io/sidecar-injection: disabled
              sidecar.istio.io/inject: "false"
          spec:
            automountServiceAccountToken: false
            containers:
              - name: image-0
                command:
                  - /bin/sh
                  - -c
                  - status=0; for need; do case $need in /*) [ -e "$need" ] || [ -L "$need" ] ;; *) command -v "$need" >/dev/null ;; esac || { echo "$need"; status=1; }; done; exit $status
                  - check
                  - /deployments/quarkus-run.jar
                  - java
                image: docker.io/apicurio/apicurio-registry:3.3.3
                resources:
                  limits:
                    memory: 256Mi
                  requests:
                    cpu: "0"
                    ephemeral-storage: "0"
                    memory: "0"
                securityContext:
                  allowPrivilegeEscalation: false
                  capabilities:
                    drop:
                      - ALL
                  readOnlyRootFilesystem: true
                terminationMessagePolicy: FallbackToLogsOnError
                workingDir: /
              - name: image-1
                command:
                  - /bin/sh
                  - -c
                  - status=0; for need; do case $need in /*) [ -e "$need" ] || [ -L "$need" ] ;; *) command -v "$need" >/dev/null ;; esac || { echo "$need"; status=1; }; done; exit $status
                  - check
                  - /opt/kafka/bin/connect-distributed.sh
                image: docker.io/apache/kafka:4.3.2
                resources:
                  limits:
                    memory: 256Mi
                  requests:
                    cpu: "0"
                    ephemeral-storage: "0"
                    memory: "0"
                securityContext:
                  allowPrivilegeEscalation: false
                  capabilities:
                    drop:
                      - ALL
                  readOnlyRootFilesystem: true
                terminationMessagePolicy: FallbackToLogsOnError
                workingDir: /
            enableServiceLinks: false
            nodeSelector:
              kubernetes.io/os: linux
            securityContext:
              fsGroup: 1000
              fsGroupChangePolicy: OnRootMismatch
              runAsGroup: 1000
              runAsNonRoot: true
              runAsUser: 1000
              seccompProfile:
                type: RuntimeDefault
            serviceAccountName: kafka-agent
            terminationGracePeriodSeconds: 1
  kafka:index:KafkaPreflight$kubernetes:apps/v1:Deployment::preflight-images:
    parent: preflight
    provider: kubernetes
    dependsOn:
      - namespace
    customTimeouts:
      create: 1200s
      update: 600s
    inputs:
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: kafka-image-check
        namespace: kafka
        annotations:
          pulumi.com/patchForce: "true"
          pulumi.com/skipAwait: "true"
        labels:
          app: kafka-image-check
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka-image-check
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: voicecore
      spec:
        replicas: 0
        revisionHistoryLimit: 0
        selector:
          matchLabels:
            app: kafka-image-check
        strategy:
          type: Recreate
        template:
          metadata:
            annotations:
              consul.hashicorp.com/connect-inject: "false"
              linkerd.io/inject: disabled
            labels:
              app: kafka-image-check
              app.kubernetes.io/managed-by: pulumi
              app.kubernetes.io/name: kafka-image-check
              app.kubernetes.io/part-of: kafka-platform
              kafka-platform/environment: prod
              kafka-platform/image-check: 3fbcbe5a
              kafka-platform/system: voicecore
              kuma.io/sidecar-injection: disabled
              sidecar.istio.io/inject: "false"
          spec:
            affinity:
              podAffinity:
                preferredDuringSchedulingIgnoredDuringExecution:
                  - podAffinityTerm:
                      labelSelector:
                        matchLabels:
                          app: kafka
                      topologyKey: kubernetes.io/hostname
                    weight: 100
            automountServiceAccountToken: false
            containers:
              - name: image-0
                command:
                  - /bin/sh
                  - -c
                  - status=0; for need; do case $need in /*) [ -e "$need" ] || [ -L "$need" ] ;; *) command -v "$need" >/dev/null ;; esac || { echo "$need"; status=1; }; done; exit $status
                  - check
                  - /bin/sh
                  - /opt/kafka/bin/kafka-server-start.sh
                  - env
                  - bash
                  - /opt/kafka/bin/kafka-storage.sh
                  - sed
                image: docker.io/apache/kafka:4.3.2
                resources:
                  limits:
                    memory: 256Mi
                  requests:
                    cpu: "0"
                    ephemeral-storage: "0"
                    memory: "0"
                securityContext:
                  allowPrivilegeEscalation: false
                  capabilities:
                    drop:
                      - ALL
                  readOnlyRootFilesystem: true
                terminationMessagePolicy: FallbackToLogsOnError
                workingDir: /
              - name: image-1
                command:
                  - /bin/sh
                  - -c
                  - status=0; for need; do case $need in /*) [ -e "$need" ] || [ -L "$need" ] ;; *) command -v "$need" >/dev/null ;; esac || { echo "$need"; status=1; }; done; exit $status
                  - check
                  - node
                image: docker.io/library/node:24.21.0-bookworm-slim
                resources:
                  limits:
                    memory: 256Mi
                  requests:
                    cpu: "0"
                    ephemeral-storage: "0"
                    memory: "0"
                securityContext:
                  allowPrivilegeEscalation: false
                  capabilities:
                    drop:
                      - ALL
                  readOnlyRootFilesystem: true
                terminationMessagePolicy: FallbackToLogsOnError
                workingDir: /
            enableServiceLinks: false
            nodeSelector:
              kubernetes.io/os: linux
            securityContext:
              fsGroup: 1000
              fsGroupChangePolicy: OnRootMismatch
              runAsGroup: 1000
              runAsNonRoot: true
              runAsUser: 1000
              seccompProfile:
                type: RuntimeDefault
            serviceAccountName: kafka-agent
            terminationGracePeriodSeconds: 1
  kafka:index:KafkaPreflight$kubernetes:batch/v1:Job::preflight-agent-image:
    parent: preflight
    provider: kubernetes
    dependsOn:
      - namespace
    deleteBeforeReplace: true
    customTimeouts:
      create: 960s
    inputs:
      apiVersion: batch/v1
      kind: Job
      metadata:
        name: kafka-agent-image-e597b45a
        namespace: kafka
        annotations:
          pulumi.com/replaceUnready: "true"
        labels:
          app: kafka-agent
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka-agent
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: voicecore
      spec:
        activeDeadlineSeconds: 900
        backoffLimit: 0
        podFailurePolicy:
          rules:
            - action: Ignore
              onPodConditions:
                - status: "True"
                  type: DisruptionTarget
        template:
          metadata:
            annotations:
              consul.hashicorp.com/connect-inject: "false"
              linkerd.io/inject: disabled
            labels:
              app: kafka-agent
              app.kubernetes.io/managed-by: pulumi
              app.kubernetes.io/name: kafka-agent
              app.kubernetes.io/part-of: kafka-platform
              kafka-platform/environment: prod
              kafka-platform/system: voicecore
              kuma.io/sidecar-injection: disabled
              sidecar.istio.io/inject: "false"
          spec:
            activeDeadlineSeconds: 600
            automountServiceAccountToken: false
            containers:
              - name: check-the-setting-agent-image
                command:
                  - node
                  - --version
                image: docker.io/library/node:24.21.0-bookworm-slim
                resources:
                  limits:
                    memory: 256Mi
                  requests:
                    cpu: 100m
                    ephemeral-storage: 128Mi
                    memory: 128Mi
                securityContext:
                  allowPrivilegeEscalation: false
                  capabilities:
                    drop:
                      - ALL
                  readOnlyRootFilesystem: true
                terminationMessagePolicy: FallbackToLogsOnError
            enableServiceLinks: false
            nodeSelector:
              kubernetes.io/os: linux
            restartPolicy: Never
            securityContext:
              fsGroup: 1000
              fsGroupChangePolicy: OnRootMismatch
              runAsGroup: 1000
              runAsNonRoot: true
              runAsUser: 1000
              seccompProfile:
                type: RuntimeDefault
            serviceAccountName: kafka-agent
            volumes:
              - name: program
                configMap:
                  name: kafka-agent-00000000
              - name: tmp
                emptyDir:
                  sizeLimit: 64Mi
  kafka:index:KafkaPreflight$kubernetes:batch/v1:Job::preflight-application-check:
    parent: preflight
    provider: kubernetes
    dependsOn:
      - namespace
      - preflight-agent-image
      - preflight-application-images
      - preflight-rollout-account
      - preflight-rollout-binding
      - preflight-rollout-role
    deleteBeforeReplace: true
    customTimeouts:
      create: 1260s
    inputs:
      apiVersion: batch/v1
      kind: Job
      metadata:
        name: kafka-application-images-9b2c03a8
        namespace: kafka
        annotations:
          pulumi.com/replaceUnready: "true"
        labels:
          app: kafka-agent
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka-agent
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: voicecore
      spec:
        activeDeadlineSeconds: 1200
        backoffLimit: 0
        podFailurePolicy:
          rules:
            - action: Ignore
              onPodConditions:
                - status: "True"
                  type: DisruptionTarget
        template:
          metadata:
            annotations:
              consul.hashicorp.com/connect-inject: "false"
              linkerd.io/inject: disabled
            labels:
              app: kafka-agent
              app.kubernetes.io/managed-by: pulumi
              app.kubernetes.io/name: kafka-agent
              app.kubernetes.io/part-of: kafka-platform
              kafka-platform/environment: prod
              kafka-platform/system: voicecore
              kuma.io/sidecar-injection: disabled
              sidecar.istio.io/inject: "false"
          spec:
            automountServiceAccountToken: false
            containers:
              - name: images
                command:
                  - node
                  - /opt/agent/agent.mjs
                  - images
                  - '{"checks":[{"digest":"65feacb8","images":[{"container":"image-0","image":"docker.io/apicurio/apicurio-registry:3.3.3","setting":"schemaRegistry.image","needs":{"/deployments/quarkus-run.jar":"schemaRegistry.distribution","java":""},"tools":[],"program":"/bin/sh"},{"container":"image-1","image":"docker.io/apache/kafka:4.3.2","setting":"kafka.image","needs":{"/opt/kafka/bin/connect-distributed.sh":""},"tools":[],"program":"/bin/sh"}],"apps":["schema-registry","kafka-connect"],"nodeSelector":{},"deployment":"kafka-image-check-applications"}]}'
                env:
                  - name: KAFKA_BROKERS
                    value: kafka-kraft-0.kafka-headless.kafka.svc.cluster.local:9092,kafka-kraft-1.kafka-headless.kafka.svc.cluster.local:9092,kafka-kraft-2.kafka-headless.kafka.svc.cluster.local:9092
                  - name: JOB_NAME
                    valueFrom:
                      fieldRef:
                        fieldPath: metadata.labels['batch.kubernetes.io/job-name']
                  - name: JOB_UID
                    valueFrom:
                      fieldRef:
                        fieldPath: metadata.labels['batch.kubernetes.io/controller-uid']
                image: docker.io/library/node:24.21.0-bookworm-slim
                resources:
                  limits:
                    memory: 256Mi
                  requests:
                    cpu: 100m
                    ephemeral-storage: 128Mi
                    memory: 128Mi
                securityContext:
                  allowPrivilegeEscalation: false
                  capabilities:
                    drop:
                      - ALL
                  readOnlyRootFilesystem: true
                terminationMessagePolicy: FallbackToLogsOnError
                volumeMounts:
                  - name: program
                    mountPath: /opt/agent
                    readOnly: true
                  - name: api
                    mountPath: /run/secrets/kafka-platform/api
                    readOnly: true
                  - name: tmp
                    mountPath: /tmp
            enableServiceLinks: false
            nodeSelector:
              kubernetes.io/os: linux
            restartPolicy: Never
            securityContext:
              fsGroup: 1000
              fsGroupChangePolicy: OnRootMismatch
              runAsGroup: 1000
              runAsNonRoot: true
              runAsUser: 1000
              seccompProfile:
                type: RuntimeDefault
            serviceAccountName: kafka-rollout
            volumes:
              - name: program
                configMap:
                  name: kafka-agent-00000000
              - name: api
                projected:
                  sources:
                    - serviceAccountToken:
                        expirationSeconds: 3600
                        path: token
                    - configMap:
                        name: kube-root-ca.crt
                        items:
                          - key: ca.crt
                            path: ca.crt
                    - downwardAPI:
                        items:
                          - fieldRef:
                              fieldPath: metadata.namespace
                            path: namespace
              - name: tmp
                emptyDir:
                  sizeLimit: 64Mi
  kafka:index:KafkaPreflight$kubernetes:batch/v1:Job::preflight-check:
    parent: preflight
    provider: kubernetes
    dependsOn:
      - cluster
      - namespace
      - preflight-agent-image
      - preflight-application-check
      - preflight-application-images
      - preflight-images
      - preflight-rollout-account
      - preflight-rollout-binding
      - preflight-rollout-role
    deleteBeforeReplace: true
    customTimeouts:
      create: 15060s
    inputs:
      apiVersion: batch/v1
      kind: Job
      metadata:
        name: kafka-preflight-6431f704
        namespace: kafka
        annotations:
          pulumi.com/replaceUnready: "true"
        labels:
          app: kafka-agent
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka-agent
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: voicecore
      spec:
        activeDeadlineSeconds: 15000
        backoffLimit: 0
        podFailurePolicy:
          rules:
            - action: Ignore
              onPodConditions:
                - status: "True"
                  type: DisruptionTarget
        template:
          metadata:
            annotations:
              consul.hashicorp.com/connect-inject: "false"
              linkerd.io/inject: disabled
            labels:
              app: kafka-agent
              app.kubernetes.io/managed-by: pulumi
              app.kubernetes.io/name: kafka-agent
              app.kubernetes.io/part-of: kafka-platform
              kafka-platform/environment: prod
              kafka-platform/system: voicecore
              kuma.io/sidecar-injection: disabled
              sidecar.istio.io/inject: "false"
          spec:
            automountServiceAccountToken: false
            containers:
              - name: preflight
                command:
                  - node
                  - /opt/agent/agent.mjs
                  - preflight
                  - '{"replicas":3,"discovery":"kafka-headless.kafka.svc.cluster.local","leaving":"kafka-kraft-3.kafka-headless.kafka.svc.cluster.local","former":null,"throttle":52428800,"checks":true,"listeners":{"ports":[{"name":"CLIENT","port":9092,"isAnonymous":false,"isInternal":false},{"name":"REPLICATION","port":9091,"isAnonymous":false,"isInternal":false},{"name":"CONTROLLER","port":9093,"isAnonymous":false,"isInternal":false}],"hasPlaintextMode":true},"wait":300000,"grace":20000,"phase":null,"members":[],"voters":[0,1,2],"dynamicQuorum":false,"leavingVoter":null,"reads":"4.3-IV0","nodes":{"imageCheck":{"digest":"3fbcbe5a","images":[{"container":"image-0","image":"docker.io/apache/kafka:4.3.2","setting":"kafka.image","needs":{"/bin/sh":"","/opt/kafka/bin/kafka-server-start.sh":"kafka.distribution","env":"","bash":""},"tools":["/opt/kafka/bin/kafka-storage.sh","sed"],"program":"/bin/sh"},{"container":"image-1","image":"docker.io/library/node:24.21.0-bookworm-slim","setting":"agent.image","needs":{"node":""},"tools":[],"program":"/bin/sh"}],"apps":["kafka"],"nodeSelector":{}}},"hasRestartJobs":true}'
                  - --timeout
                  - 14700000ms
                env:
                  - name: KAFKA_BROKERS
                    value: kafka-kraft-0.kafka-headless.kafka.svc.cluster.local:9092,kafka-kraft-1.kafka-headless.kafka.svc.cluster.local:9092,kafka-kraft-2.kafka-headless.kafka.svc.cluster.local:9092
                  - name: CLUSTER_ID
                    value: mafb0KGmYh53k7imgaPd8w
                  - name: JOB_NAME
                    valueFrom:
                      fieldRef:
                        fieldPath: metadata.labels['batch.kubernetes.io/job-name']
                  - name: JOB_UID
                    valueFrom:
                      fieldRef:
                        fieldPath: metadata.labels['batch.kubernetes.io/controller-uid']
                image: docker.io/library/node:24.21.0-bookworm-slim
                resources:
                  limits:
                    memory: 256Mi
                  requests:
                    cpu: 100m
                    ephemeral-storage: 128Mi
                    memory: 128Mi
                securityContext:
                  allowPrivilegeEscalation: false
                  capabilities:
                    drop:
                      - ALL
                  readOnlyRootFilesystem: true
                terminationMessagePolicy: FallbackToLogsOnError
                volumeMounts:
                  - name: program
                    mountPath: /opt/agent
                    readOnly: true
                  - name: api
                    mountPath: /run/secrets/kafka-platform/api
                    readOnly: true
                  - name: tmp
                    mountPath: /tmp
            enableServiceLinks: false
            nodeSelector:
              kubernetes.io/os: linux
            restartPolicy: Never
            securityContext:
              fsGroup: 1000
              fsGroupChangePolicy: OnRootMismatch
              runAsGroup: 1000
              runAsNonRoot: true
              runAsUser: 1000
              seccompProfile:
                type: RuntimeDefault
            serviceAccountName: kafka-rollout
            volumes:
              - name: program
                configMap:
                  name: kafka-agent-00000000
              - name: api
                projected:
                  sources:
                    - serviceAccountToken:
                        expirationSeconds: 3600
                        path: token
                    - configMap:
                        name: kube-root-ca.crt
                        items:
                          - key: ca.crt
                            path: ca.crt
                    - downwardAPI:
                        items:
                          - fieldRef:
                              fieldPath: metadata.namespace
                            path: namespace
              - name: tmp
                emptyDir:
                  sizeLimit: 64Mi
  kafka:index:KafkaPreflight$kubernetes:core/v1:ServiceAccount::preflight-rollout-account:
    parent: preflight
    provider: kubernetes
    dependsOn:
      - namespace
    inputs:
      apiVersion: v1
      kind: ServiceAccount
      metadata:
        name: kafka-rollout
        namespace: kafka
        labels:
          app: kafka-agent
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka-agent
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: voicecore
      automountServiceAccountToken: false
  kafka:index:KafkaPreflight$kubernetes:rbac.authorization.k8s.io/v1:Role::preflight-rollout-role:
    parent: preflight
    provider: kubernetes
    dependsOn:
      - namespace
    inputs:
      apiVersion: rbac.authorization.k8s.io/v1
      kind: Role
      metadata:
        name: kafka-rollout
        namespace: kafka
        labels:
          app: kafka-agent
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka-agent
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: voicecore
      rules:
        - apiGroups:
            - coordination.k8s.io
          resources:
            - leases
          verbs:
            - create
        - apiGroups:
            - coordination.k8s.io
          resourceNames:
            - kafka-operations
          resources:
            - leases
          verbs:
            - get
            - patch
        - apiGroups:
            - ""
          resourceNames:
            - kafka-rollout
          resources:
            - serviceaccounts
          verbs:
            - get
        - apiGroups:
            - batch
          resources:
            - jobs
          verbs:
            - list
            - patch
            - delete
        - apiGroups:
            - ""
          resources:
            - pods
          verbs:
            - list
        - apiGroups:
            - ""
          resourceNames:
            - kafka-kraft-0
            - kafka-kraft-1
            - kafka-kraft-2
          resources:
            - pods
          verbs:
            - get
            - delete
        - apiGroups:
            - ""
          resourceNames:
            - kafka-kraft-0
            - kafka-kraft-1
            - kafka-kraft-2
          resources:
            - pods/eviction
          verbs:
            - create
        - apiGroups:
            - ""
          resources:
            - events
          verbs:
            - list
        - apiGroups:
            - apps
          resourceNames:
            - kafka-kraft
          resources:
            - statefulsets
          verbs:
            - get
        - apiGroups:
            - ""
          resources:
            - pods
          verbs:
            - list
        - apiGroups:
            - apps
          resourceNames:
            - kafka-image-check
            - kafka-image-check-applications
          resources:
            - deployments
          verbs:
            - get
        - apiGroups:
            - apps
          resourceNames:
            - kafka-image-check
            - kafka-image-check-applications
          resources:
            - deployments/scale
          verbs:
            - patch
  kafka:index:KafkaPreflight$kubernetes:rbac.authorization.k8s.io/v1:RoleBinding::preflight-rollout-binding:
    parent: preflight
    provider: kubernetes
    dependsOn:
      - namespace
      - preflight-rollout-role
    inputs:
      apiVersion: rbac.authorization.k8s.io/v1
      kind: RoleBinding
      metadata:
        name: kafka-rollout
        namespace: kafka
        labels:
          app: kafka-agent
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka-agent
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: voicecore
      roleRef:
        kind: Role
        name: kafka-rollout
        apiGroup: rbac.authorization.k8s.io
      subjects:
        - kind: ServiceAccount
          name: kafka-rollout
          namespace: kafka
  kafka:index:KafkaPreflight::preflight:
    dependsOn:
      - agent
      - namespace
  kafka:index:KafkaSchemaRegistry$kafka:index:KafkaSchemas$kubernetes:batch/v1:CronJob::schema-registry-schemas-drift:
    parent: schema-registry-schemas
    provider: kubernetes
    dependsOn:
      - namespace
      - schema-registry-schemas-register
    inputs:
      apiVersion: batch/v1
      kind: CronJob
      metadata:
        name: schema-registry-schemas-drift
        namespace: kafka
        labels:
          app: kafka-agent
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka-agent
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: voicecore
      spec:
        concurrencyPolicy: Forbid
        failedJobsHistoryLimit: 3
        jobTemplate:
          spec:
            activeDeadlineSeconds: 600
            backoffLimit: 0
            podFailurePolicy:
              rules:
                - action: Ignore
                  onPodConditions:
                    - status: "True"
                      type: DisruptionTarget
            template:
              metadata:
                annotations:
                  consul.hashicorp.com/connect-inject: "false"
                  linkerd.io/inject: disabled
                labels:
                  app: kafka-agent
                  app.kubernetes.io/managed-by: pulumi
                  app.kubernetes.io/name: kafka-agent
                  app.kubernetes.io/part-of: kafka-platform
                  kafka-platform/environment: prod
                  kafka-platform/system: voicecore
                  kuma.io/sidecar-injection: disabled
                  sidecar.istio.io/inject: "false"
              spec:
                automountServiceAccountToken: false
                containers:
                  - name: schemas
                    command:
                      - node
                      - /opt/agent/agent.mjs
                      - schemas
                      - '{"schemas":"/etc/kafka-platform/schemas/schemas.json","url":"http://schema-registry.kafka.svc.cluster.local:8081","kind":"apicurio","alone":true,"key":"/run/secrets/kafka-platform/key/key","check":true}'
                      - --timeout
                      - 540000ms
                    env:
                      - name: KAFKA_BROKERS
                        value: kafka-kraft-0.kafka-headless.kafka.svc.cluster.local:9092,kafka-kraft-1.kafka-headless.kafka.svc.cluster.local:9092,kafka-kraft-2.kafka-headless.kafka.svc.cluster.local:9092
                    image: docker.io/library/node:24.21.0-bookworm-slim
                    resources:
                      limits:
                        memory: 256Mi
                      requests:
                        cpu: 100m
                        ephemeral-storage: 128Mi
                        memory: 128Mi
                    securityContext:
                      allowPrivilegeEscalation: false
                      capabilities:
                        drop:
                          - ALL
                      readOnlyRootFilesystem: true
                    terminationMessagePolicy: FallbackToLogsOnError
                    volumeMounts:
                      - name: program
                        mountPath: /opt/agent
                        readOnly: true
                      - name: inputs-0
                        mountPath: /etc/kafka-platform/schemas
                        readOnly: true
                      - name: secrets-0
                        mountPath: /run/secrets/kafka-platform/key
                        readOnly: true
                      - name: tmp
                        mountPath: /tmp
                enableServiceLinks: false
                nodeSelector:
                  kubernetes.io/os: linux
                restartPolicy: Never
                securityContext:
                  fsGroup: 1000
                  fsGroupChangePolicy: OnRootMismatch
                  runAsGroup: 1000
                  runAsNonRoot: true
                  runAsUser: 1000
                  seccompProfile:
                    type: RuntimeDefault
                serviceAccountName: kafka-agent
                volumes:
                  - name: program
                    configMap:
                      name: kafka-agent-00000000
                  - name: inputs-0
                    projected:
                      sources:
                        - configMap:
                            name: schema-registry-schemas
                  - name: secrets-0
                    secret:
                      secretName: schema-registry-key
                  - name: tmp
                    emptyDir:
                      sizeLimit: 64Mi
        schedule: 23 * * * *
        startingDeadlineSeconds: 3600
        successfulJobsHistoryLimit: 1
        suspend: false
        timeZone: Etc/UTC
  kafka:index:KafkaSchemaRegistry$kafka:index:KafkaSchemas$kubernetes:batch/v1:Job::schema-registry-schemas-register:
    parent: schema-registry-schemas
    provider: kubernetes
    dependsOn:
      - namespace
      - schema-registry-schemas-files
    deleteBeforeReplace: true
    customTimeouts:
      create: 660s
    inputs:
      apiVersion: batch/v1
      kind: Job
      metadata:
        name: schema-registry-schemas-5a0a5a87
        namespace: kafka
        annotations:
          pulumi.com/replaceUnready: "true"
        labels:
          app: kafka-agent
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka-agent
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: voicecore
      spec:
        activeDeadlineSeconds: 600
        backoffLimit: 0
        podFailurePolicy:
          rules:
            - action: Ignore
              onPodConditions:
                - status: "True"
                  type: DisruptionTarget
        template:
          metadata:
            annotations:
              consul.hashicorp.com/connect-inject: "false"
              linkerd.io/inject: disabled
            labels:
              app: kafka-agent
              app.kubernetes.io/managed-by: pulumi
              app.kubernetes.io/name: kafka-agent
              app.kubernetes.io/part-of: kafka-platform
              kafka-platform/environment: prod
              kafka-platform/system: voicecore
              kuma.io/sidecar-injection: disabled
              sidecar.istio.io/inject: "false"
          spec:
            automountServiceAccountToken: false
            containers:
              - name: schemas
                command:
                  - node
                  - /opt/agent/agent.mjs
                  - schemas
                  - '{"schemas":"/etc/kafka-platform/schemas/schemas.json","url":"http://schema-registry.kafka.svc.cluster.local:8081","kind":"apicurio","alone":true,"key":"/run/secrets/kafka-platform/key/key","check":false}'
                  - --timeout
                  - 540000ms
                env:
                  - name: KAFKA_BROKERS
                    value: kafka-kraft-0.kafka-headless.kafka.svc.cluster.local:9092,kafka-kraft-1.kafka-headless.kafka.svc.cluster.local:9092,kafka-kraft-2.kafka-headless.kafka.svc.cluster.local:9092
                image: docker.io/library/node:24.21.0-bookworm-slim
                resources:
                  limits:
                    memory: 256Mi
                  requests:
                    cpu: 100m
                    ephemeral-storage: 128Mi
                    memory: 128Mi
                securityContext:
                  allowPrivilegeEscalation: false
                  capabilities:
                    drop:
                      - ALL
                  readOnlyRootFilesystem: true
                terminationMessagePolicy: FallbackToLogsOnError
                volumeMounts:
                  - name: program
                    mountPath: /opt/agent
                    readOnly: true
                  - name: inputs-0
                    mountPath: /etc/kafka-platform/schemas
                    readOnly: true
                  - name: secrets-0
                    mountPath: /run/secrets/kafka-platform/key
                    readOnly: true
                  - name: tmp
                    mountPath: /tmp
            enableServiceLinks: false
            nodeSelector:
              kubernetes.io/os: linux
            restartPolicy: Never
            securityContext:
              fsGroup: 1000
              fsGroupChangePolicy: OnRootMismatch
              runAsGroup: 1000
              runAsNonRoot: true
              runAsUser: 1000
              seccompProfile:
                type: RuntimeDefault
            serviceAccountName: kafka-agent
            volumes:
              - name: program
                configMap:
                  name: kafka-agent-00000000
              - name: inputs-0
                projected:
                  sources:
                    - configMap:
                        name: schema-registry-schemas
              - name: secrets-0
                secret:
                  secretName: schema-registry-key
              - name: tmp
                emptyDir:
                  sizeLimit: 64Mi
  kafka:index:KafkaSchemaRegistry$kafka:index:KafkaSchemas$kubernetes:core/v1:ConfigMap::schema-registry-schemas-files:
    parent: schema-registry-schemas
    provider: kubernetes
    dependsOn:
      - namespace
    inputs:
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: schema-registry-schemas
        namespace: kafka
        labels:
          app: kafka-agent
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka-agent
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: voicecore
      data:
        schemas.json: |
          {
            "call.events-value": "{\"type\":\"record\",\"name\":\"CallEvent\",\"namespace\":\"voicecore.events\",\"fields\":[{\"name\":\"tenant_id\",\"type\":\"string\"},{\"name\":\"call_id\",\"type\":\"string\"},{\"name\":\"event_type\",\"type\":\"string\"},{\"name\":\"data\",\"type\":\"string\"}]}",
            "ai.interactions-value": "{\"type\":\"record\",\"name\":\"AiInteraction\",\"namespace\":\"voicecore.events\",\"fields\":[{\"name\":\"tenant_id\",\"type\":\"string\"},{\"name\":\"event_type\",\"type\":\"string\"},{\"name\":\"data\",\"type\":\"string\"}]}",
            "crm.updates-value": "{\"type\":\"record\",\"name\":\"CrmUpdate\",\"namespace\":\"voicecore.events\",\"fields\":[{\"name\":\"tenant_id\",\"type\":\"string\"},{\"name\":\"event_type\",\"type\":\"string\"},{\"name\":\"data\",\"type\":\"string\"}]}",
            "system.metrics-value": "{\"type\":\"record\",\"name\":\"SystemMetric\",\"namespace\":\"voicecore.events\",\"fields\":[{\"name\":\"tenant_id\",\"type\":\"string\"},{\"name\":\"event_type\",\"type\":\"string\"},{\"name\":\"data\",\"type\":\"string\"}]}",
            "notification.events-value": "{\"type\":\"record\",\"name\":\"NotificationEvent\",\"namespace\":\"voicecore.events\",\"fields\":[{\"name\":\"tenant_id\",\"type\":\"string\"},{\"name\":\"event_type\",\"type\":\"string\"},{\"name\":\"data\",\"type\":\"string\"}]}",
            "integration.events-value": "{\"type\":\"record\",\"name\":\"IntegrationEvent\",\"namespace\":\"voicecore.events\",\"fields\":[{\"name\":\"tenant_id\",\"type\":\"string\"},{\"name\":\"event_type\",\"type\":\"string\"},{\"name\":\"data\",\"type\":\"string\"}]}",
            "analytics.events-value": "{\"type\":\"record\",\"name\":\"AnalyticsEvent\",\"namespace\":\"voicecore.events\",\"fields\":[{\"name\":\"tenant_id\",\"type\":\"string\"},{\"name\":\"event_type\",\"type\":\"string\"},{\"name\":\"data\",\"type\":\"string\"}]}",
            "billing.transactions-value": "{\"type\":\"record\",\"name\":\"BillingTransaction\",\"namespace\":\"voicecore.events\",\"fields\":[{\"name\":\"tenant_id\",\"type\":\"string\"},{\"name\":\"event_type\",\"type\":\"string\"},{\"name\":\"data\",\"type\":\"string\"}]}",
            "security.audit-value": "{\"type\":\"record\",\"name\":\"SecurityAudit\",\"namespace\":\"voicecore.events\",\"fields\":[{\"name\":\"tenant_id\",\"type\":\"string\"},{\"name\":\"event_type\",\"type\":\"string\"},{\"name\":\"data\",\"type\":\"string\"}]}"
          }
  kafka:index:KafkaSchemaRegistry$kafka:index:KafkaSchemas::schema-registry-schemas:
    parent: schema-registry
    dependsOn:
      - schema-registry-pods
  kafka:index:KafkaSchemaRegistry$kubernetes:apps/v1:Deployment::schema-registry-pods:
    parent: schema-registry
    provider: kubernetes
    dependsOn:
      - namespace
      - schema-registry-account
      - schema-registry-key
    customTimeouts:
      create: 1200s
      update: 1800s
    inputs:
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: schema-registry
        namespace: kafka
        labels:
          app: schema-registry
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: schema-registry
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: voicecore
      spec:
        replicas: 2
        selector:
          matchLabels:
            app: schema-registry
        strategy:
          rollingUpdate:
            maxSurge: 0
            maxUnavailable: 1
          type: RollingUpdate
        template:
          metadata:
            annotations:
              kafka-platform/login: "74234e98"
              traffic.sidecar.istio.io/excludeInboundPorts: "9000"
            labels:
              app: schema-registry
              app.kubernetes.io/managed-by: pulumi
              app.kubernetes.io/name: schema-registry
              app.kubernetes.io/part-of: kafka-platform
              kafka-platform/environment: prod
              kafka-platform/system: voicecore
          spec:
            affinity:
              podAntiAffinity:
                preferredDuringSchedulingIgnoredDuringExecution:
                  - podAffinityTerm:
                      labelSelector:
                        matchLabels:
                          app: schema-registry
                      topologyKey: kubernetes.io/hostname
                    weight: 100
            automountServiceAccountToken: false
            containers:
              - name: registry
                command:
                  - java
                  - -XX:MaxRAMPercentage=60
                  - -XX:TieredStopAtLevel=1
                  - -XX:+ExitOnOutOfMemoryError
                  - -Djava.util.logging.manager=org.jboss.logmanager.LogManager
                  - -Dquarkus.smallrye-health.check."io.apicurio.registry.metrics.health.liveness.PersistenceExceptionLivenessCheck".enabled=false
                  - -Dquarkus.smallrye-health.check."io.apicurio.registry.metrics.health.liveness.ResponseErrorLivenessCheck".enabled=false
                  - -jar
                  - /deployments/quarkus-run.jar
                env:
                  - name: APICURIO_STORAGE_KIND
                    value: kafkasql
                  - name: APICURIO_KAFKASQL_BOOTSTRAP_SERVERS
                    value: kafka-kraft-0.kafka-headless.kafka.svc.cluster.local:9092,kafka-kraft-1.kafka-headless.kafka.svc.cluster.local:9092,kafka-kraft-2.kafka-headless.kafka.svc.cluster.local:9092
                  - name: APICURIO_KAFKASQL_TOPIC_AUTO_CREATE
                    value: "false"
                  - name: APICURIO_KAFKASQL_CONSUMER_GROUP_PREFIX
                    value: schema-registry-
                  - name: APICURIO_KAFKASQL_CONSUMER_POLL_TIMEOUT
                    value: "1000"
                  - name: APICURIO_KAFKASQL_SNAPSHOT_EVERY_SECONDS
                    value: "off"
                  - name: APICURIO_RULES_GLOBAL_COMPATIBILITY
                    value: BACKWARD
                  - name: APICURIO_CCOMPAT_MAX_SUBJECTS
                    value: "100000"
                  - name: APICURIO_IMPORT_ZIP_MAX_ENTRY_COUNT
                    value: "1000000"
                  - name: APICURIO_IMPORT_ZIP_MAX_TOTAL_SIZE
                    value: "1073741824"
                  - name: APICURIO_KAFKA_COMMON_SECURITY_PROTOCOL
                    value: PLAINTEXT
                  - name: QUARKUS_HTTP_HOST
                    value: 127.0.0.1
                  - name: QUARKUS_HTTP_PORT
                    value: "8082"
                  - name: QUARKUS_HTTP_ACCESS_LOG_ENABLED
                    value: "false"
                  - name: QUARKUS_LOG_CATEGORY__ORG_APACHE_KAFKA__LEVEL
                    value: WARN
                  - name: QUARKUS_MANAGEMENT_PORT
                    value: "9000"
                image: docker.io/apicurio/apicurio-registry:3.3.3
                lifecycle:
                  preStop:
                    exec:
                      command:
                        - sleep
                        - "5"
                livenessProbe:
                  failureThreshold: 8
                  httpGet:
                    path: /health/live
                    port: 9000
                  periodSeconds: 15
                  timeoutSeconds: 5
                ports:
                  - name: http-metrics
                    containerPort: 9000
                resources:
                  limits:
                    memory: 2Gi
                  requests:
                    cpu: "1"
                    ephemeral-storage: 128Mi
                    memory: 2Gi
                securityContext:
                  allowPrivilegeEscalation: false
                  capabilities:
                    drop:
                      - ALL
                  readOnlyRootFilesystem: true
                startupProbe:
                  failureThreshold: 150
                  httpGet:
                    path: /health/ready
                    port: 9000
                  periodSeconds: 2
                  timeoutSeconds: 5
                terminationMessagePolicy: FallbackToLogsOnError
                volumeMounts:
                  - name: scratch
                    mountPath: /tmp
              - name: proxy
                command:
                  - node
                  - /opt/agent/agent.mjs
                  - registry-proxy
                  - '{"port":8081,"upstream":"http://127.0.0.1:8082","prefix":"/apis/ccompat/v7","key":"/run/secrets/kafka-platform/key/key"}'
                env:
                  - name: KAFKA_BROKERS
                    value: kafka-kraft-0.kafka-headless.kafka.svc.cluster.local:9092,kafka-kraft-1.kafka-headless.kafka.svc.cluster.local:9092,kafka-kraft-2.kafka-headless.kafka.svc.cluster.local:9092
                image: docker.io/library/node:24.21.0-bookworm-slim
                lifecycle:
                  preStop:
                    exec:
                      command:
                        - sleep
                        - "5"
                ports:
                  - name: http
                    containerPort: 8081
                readinessProbe:
                  failureThreshold: 3
                  httpGet:
                    path: /subjects
                    port: 8081
                  periodSeconds: 5
                  timeoutSeconds: 5
                resources:
                  limits:
                    memory: 160Mi
                  requests:
                    cpu: 10m
                    ephemeral-storage: 128Mi
                    memory: 96Mi
                securityContext:
                  allowPrivilegeEscalation: false
                  capabilities:
                    drop:
                      - ALL
                  readOnlyRootFilesystem: true
                terminationMessagePolicy: FallbackToLogsOnError
                volumeMounts:
                  - name: program
                    mountPath: /opt/agent
                    readOnly: true
                  - name: secrets-0
                    mountPath: /run/secrets/kafka-platform/key
                    readOnly: true
                  - name: tmp
                    mountPath: /tmp
            enableServiceLinks: false
            securityContext:
              fsGroup: 1000
              fsGroupChangePolicy: OnRootMismatch
              runAsGroup: 1000
              runAsNonRoot: true
              runAsUser: 1000
              seccompProfile:
                type: RuntimeDefault
            serviceAccountName: schema-registry
            terminationGracePeriodSeconds: 30
            topologySpreadConstraints:
              - labelSelector:
                  matchLabels:
                    app: schema-registry
                maxSkew: 1
                nodeTaintsPolicy: Honor
                topologyKey: topology.kubernetes.io/zone
                whenUnsatisfiable: ScheduleAnyway
            volumes:
              - name: scratch
                emptyDir: {}
              - name: program
                configMap:
                  name: kafka-agent-00000000
              - name: secrets-0
                secret:
                  secretName: schema-registry-key
              - name: tmp
                emptyDir:
                  sizeLimit: 64Mi
  kafka:index:KafkaSchemaRegistry$kubernetes:core/v1:Secret::schema-registry-key:
    parent: schema-registry
    provider: kubernetes
    dependsOn:
      - namespace
      - schema-registry-password
    additionalSecretOutputs:
      - data
      - stringData
    inputs:
      apiVersion: v1
      kind: Secret
      metadata:
        name: schema-registry-key
        namespace: kafka
        labels:
          app: schema-registry
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: schema-registry
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: voicecore
      stringData:
        key: REDACTED
  kafka:index:KafkaSchemaRegistry$kubernetes:core/v1:Service::schema-registry-service:
    parent: schema-registry
    provider: kubernetes
    dependsOn:
      - namespace
    inputs:
      apiVersion: v1
      kind: Service
      metadata:
        name: schema-registry
        namespace: kafka
        annotations:
          pulumi.com/skipAwait: "true"
        labels:
          app: schema-registry
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: schema-registry
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: voicecore
      spec:
        ports:
          - name: http
            port: 8081
            targetPort: 8081
        selector:
          app: schema-registry
          app.kubernetes.io/part-of: kafka-platform
        type: ClusterIP
  kafka:index:KafkaSchemaRegistry$kubernetes:core/v1:ServiceAccount::schema-registry-account:
    parent: schema-registry
    provider: kubernetes
    dependsOn:
      - namespace
    inputs:
      apiVersion: v1
      kind: ServiceAccount
      metadata:
        name: schema-registry
        namespace: kafka
        labels:
          app: schema-registry
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: schema-registry
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: voicecore
      automountServiceAccountToken: false
  kafka:index:KafkaSchemaRegistry$kubernetes:policy/v1:PodDisruptionBudget::schema-registry-budget:
    parent: schema-registry
    provider: kubernetes
    dependsOn:
      - namespace
    inputs:
      apiVersion: policy/v1
      kind: PodDisruptionBudget
      metadata:
        name: schema-registry
        namespace: kafka
        labels:
          app: schema-registry
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: schema-registry
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: voicecore
      spec:
        maxUnavailable: 1
        selector:
          matchLabels:
            app: schema-registry
            app.kubernetes.io/part-of: kafka-platform
        unhealthyPodEvictionPolicy: IfHealthyBudget
  kafka:index:KafkaSchemaRegistry$random:index/randomPassword:RandomPassword::schema-registry-password:
    parent: schema-registry
    provider: random
    additionalSecretOutputs:
      - bcryptHash
      - result
    inputs:
      length: 32
      special: false
  kafka:index:KafkaSchemaRegistry::schema-registry:
    dependsOn:
      - topics
  kafka:index:KafkaSettle$kubernetes:batch/v1:Job::settle-run:
    parent: settle
    provider: kubernetes
    dependsOn:
      - namespace
    deleteBeforeReplace: true
    customTimeouts:
      create: 15060s
    inputs:
      apiVersion: batch/v1
      kind: Job
      metadata:
        name: kafka-settle-6594bc1e
        namespace: kafka
        annotations:
          pulumi.com/replaceUnready: "true"
        labels:
          app: kafka-agent
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka-agent
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: voicecore
      spec:
        activeDeadlineSeconds: 15000
        backoffLimit: 0
        podFailurePolicy:
          rules:
            - action: Ignore
              onPodConditions:
                - status: "True"
                  type: DisruptionTarget
        template:
          metadata:
            annotations:
              consul.hashicorp.com/connect-inject: "false"
              linkerd.io/inject: disabled
            labels:
              app: kafka-agent
              app.kubernetes.io/managed-by: pulumi
              app.kubernetes.io/name: kafka-agent
              app.kubernetes.io/part-of: kafka-platform
              kafka-platform/environment: prod
              kafka-platform/system: voicecore
              kuma.io/sidecar-injection: disabled
              sidecar.istio.io/inject: "false"
          spec:
            automountServiceAccountToken: false
            containers:
              - name: settle
                command:
                  - node
                  - /opt/agent/agent.mjs
                  - settle
                  - '{"replicas":3,"throttle":52428800,"keepFree":0.1,"spread":true,"prepareQuorum":false}'
                  - --timeout
                  - 14700000ms
                env:
                  - name: KAFKA_BROKERS
                    value: kafka-kraft-0.kafka-headless.kafka.svc.cluster.local:9092,kafka-kraft-1.kafka-headless.kafka.svc.cluster.local:9092,kafka-kraft-2.kafka-headless.kafka.svc.cluster.local:9092
                  - name: JOB_NAME
                    valueFrom:
                      fieldRef:
                        fieldPath: metadata.labels['batch.kubernetes.io/job-name']
                  - name: JOB_UID
                    valueFrom:
                      fieldRef:
                        fieldPath: metadata.labels['batch.kubernetes.io/controller-uid']
                image: docker.io/library/node:24.21.0-bookworm-slim
                resources:
                  limits:
                    memory: 256Mi
                  requests:
                    cpu: 100m
                    ephemeral-storage: 128Mi
                    memory: 128Mi
                securityContext:
                  allowPrivilegeEscalation: false
                  capabilities:
                    drop:
                      - ALL
                  readOnlyRootFilesystem: true
                terminationMessagePolicy: FallbackToLogsOnError
                volumeMounts:
                  - name: program
                    mountPath: /opt/agent
                    readOnly: true
                  - name: api
                    mountPath: /run/secrets/kafka-platform/api
                    readOnly: true
                  - name: tmp
                    mountPath: /tmp
            enableServiceLinks: false
            nodeSelector:
              kubernetes.io/os: linux
            restartPolicy: Never
            securityContext:
              fsGroup: 1000
              fsGroupChangePolicy: OnRootMismatch
              runAsGroup: 1000
              runAsNonRoot: true
              runAsUser: 1000
              seccompProfile:
                type: RuntimeDefault
            serviceAccountName: kafka-rollout
            volumes:
              - name: program
                configMap:
                  name: kafka-agent-00000000
              - name: api
                projected:
                  sources:
                    - serviceAccountToken:
                        expirationSeconds: 3600
                        path: token
                    - configMap:
                        name: kube-root-ca.crt
                        items:
                          - key: ca.crt
                            path: ca.crt
                    - downwardAPI:
                        items:
                          - fieldRef:
                              fieldPath: metadata.namespace
                            path: namespace
              - name: tmp
                emptyDir:
                  sizeLimit: 64Mi
  kafka:index:KafkaSettle::settle:
    dependsOn:
      - agent
      - brokers
  kafka:index:KafkaSidecar$kubernetes:core/v1:ConfigMap::sidecar-program:
    parent: sidecar
    provider: kubernetes
    dependsOn:
      - namespace
    inputs:
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: kafka-kraft-sidecar
        namespace: kafka
        labels:
          app: kafka
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: voicecore
      data:
        sidecar.mjs: // the sidecar's program
  kafka:index:KafkaSidecar::sidecar:
    dependsOn:
      - namespace
  kafka:index:KafkaTopics$kubernetes:batch/v1:CronJob::topics-drift:
    parent: topics
    provider: kubernetes
    dependsOn:
      - cluster
      - namespace
      - topics-reconcile
    inputs:
      apiVersion: batch/v1
      kind: CronJob
      metadata:
        name: kafka-topics-init-drift
        namespace: kafka
        labels:
          app: kafka-agent
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka-agent
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: voicecore
      spec:
        concurrencyPolicy: Forbid
        failedJobsHistoryLimit: 3
        jobTemplate:
          spec:
            activeDeadlineSeconds: 900
            backoffLimit: 0
            podFailurePolicy:
              rules:
                - action: Ignore
                  onPodConditions:
                    - status: "True"
                      type: DisruptionTarget
            template:
              metadata:
                annotations:
                  consul.hashicorp.com/connect-inject: "false"
                  linkerd.io/inject: disabled
                labels:
                  app: kafka-agent
                  app.kubernetes.io/managed-by: pulumi
                  app.kubernetes.io/name: kafka-agent
                  app.kubernetes.io/part-of: kafka-platform
                  kafka-platform/environment: prod
                  kafka-platform/system: voicecore
                  kuma.io/sidecar-injection: disabled
                  sidecar.istio.io/inject: "false"
              spec:
                automountServiceAccountToken: false
                containers:
                  - name: reconcile
                    command:
                      - node
                      - /opt/agent/agent.mjs
                      - reconcile
                      - '{"topics":"/etc/kafka-platform/topics","brokerConfig":"/etc/kafka-platform/brokers/broker-config.json","metadataVersion":"4.3-IV0","unattended":true}'
                    env:
                      - name: KAFKA_BROKERS
                        value: kafka-kraft-0.kafka-headless.kafka.svc.cluster.local:9092,kafka-kraft-1.kafka-headless.kafka.svc.cluster.local:9092,kafka-kraft-2.kafka-headless.kafka.svc.cluster.local:9092
                      - name: CLUSTER_ID
                        value: mafb0KGmYh53k7imgaPd8w
                    image: docker.io/library/node:24.21.0-bookworm-slim
                    resources:
                      limits:
                        memory: 256Mi
                      requests:
                        cpu: 100m
                        ephemeral-storage: 128Mi
                        memory: 128Mi
                    securityContext:
                      allowPrivilegeEscalation: false
                      capabilities:
                        drop:
                          - ALL
                      readOnlyRootFilesystem: true
                    terminationMessagePolicy: FallbackToLogsOnError
                    volumeMounts:
                      - name: program
                        mountPath: /opt/agent
                        readOnly: true
                      - name: inputs-0
                        mountPath: /etc/kafka-platform/topics
                        readOnly: true
                      - name: inputs-1
                        mountPath: /etc/kafka-platform/brokers
                        readOnly: true
                      - name: tmp
                        mountPath: /tmp
                enableServiceLinks: false
                nodeSelector:
                  kubernetes.io/os: linux
                restartPolicy: Never
                securityContext:
                  fsGroup: 1000
                  fsGroupChangePolicy: OnRootMismatch
                  runAsGroup: 1000
                  runAsNonRoot: true
                  runAsUser: 1000
                  seccompProfile:
                    type: RuntimeDefault
                serviceAccountName: kafka-agent
                volumes:
                  - name: program
                    configMap:
                      name: kafka-agent-00000000
                  - name: inputs-0
                    projected:
                      sources:
                        - configMap:
                            name: kafka-topics-init
                  - name: inputs-1
                    projected:
                      sources:
                        - configMap:
                            name: kafka-topics-init-brokers
                  - name: tmp
                    emptyDir:
                      sizeLimit: 64Mi
        schedule: 23 * * * *
        startingDeadlineSeconds: 3600
        successfulJobsHistoryLimit: 1
        suspend: false
        timeZone: Etc/UTC
  kafka:index:KafkaTopics$kubernetes:batch/v1:Job::topics-reconcile:
    parent: topics
    provider: kubernetes
    dependsOn:
      - cluster
      - namespace
      - topics-broker-config
      - topics-files
    deleteBeforeReplace: true
    customTimeouts:
      create: 960s
    inputs:
      apiVersion: batch/v1
      kind: Job
      metadata:
        name: kafka-topics-init-8574a37b
        namespace: kafka
        annotations:
          pulumi.com/replaceUnready: "true"
        labels:
          app: kafka-agent
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka-agent
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: voicecore
      spec:
        activeDeadlineSeconds: 900
        backoffLimit: 0
        podFailurePolicy:
          rules:
            - action: Ignore
              onPodConditions:
                - status: "True"
                  type: DisruptionTarget
        template:
          metadata:
            annotations:
              consul.hashicorp.com/connect-inject: "false"
              linkerd.io/inject: disabled
            labels:
              app: kafka-agent
              app.kubernetes.io/managed-by: pulumi
              app.kubernetes.io/name: kafka-agent
              app.kubernetes.io/part-of: kafka-platform
              kafka-platform/environment: prod
              kafka-platform/system: voicecore
              kuma.io/sidecar-injection: disabled
              sidecar.istio.io/inject: "false"
          spec:
            automountServiceAccountToken: false
            containers:
              - name: reconcile
                command:
                  - node
                  - /opt/agent/agent.mjs
                  - reconcile
                  - '{"topics":"/etc/kafka-platform/topics","brokerConfig":"/etc/kafka-platform/brokers/broker-config.json","metadataVersion":"4.3-IV0","approvals":{"listed":"/etc/kafka-platform/approvals","used":"/etc/kafka-platform/used-approvals"},"endOfCompaction":false}'
                env:
                  - name: KAFKA_BROKERS
                    value: kafka-kraft-0.kafka-headless.kafka.svc.cluster.local:9092,kafka-kraft-1.kafka-headless.kafka.svc.cluster.local:9092,kafka-kraft-2.kafka-headless.kafka.svc.cluster.local:9092
                  - name: CLUSTER_ID
                    value: mafb0KGmYh53k7imgaPd8w
                image: docker.io/library/node:24.21.0-bookworm-slim
                resources:
                  limits:
                    memory: 256Mi
                  requests:
                    cpu: 100m
                    ephemeral-storage: 128Mi
                    memory: 128Mi
                securityContext:
                  allowPrivilegeEscalation: false
                  capabilities:
                    drop:
                      - ALL
                  readOnlyRootFilesystem: true
                terminationMessagePolicy: FallbackToLogsOnError
                volumeMounts:
                  - name: program
                    mountPath: /opt/agent
                    readOnly: true
                  - name: inputs-0
                    mountPath: /etc/kafka-platform/topics
                    readOnly: true
                  - name: inputs-1
                    mountPath: /etc/kafka-platform/brokers
                    readOnly: true
                  - name: tmp
                    mountPath: /tmp
            enableServiceLinks: false
            nodeSelector:
              kubernetes.io/os: linux
            restartPolicy: Never
            securityContext:
              fsGroup: 1000
              fsGroupChangePolicy: OnRootMismatch
              runAsGroup: 1000
              runAsNonRoot: true
              runAsUser: 1000
              seccompProfile:
                type: RuntimeDefault
            serviceAccountName: kafka-agent
            volumes:
              - name: program
                configMap:
                  name: kafka-agent-00000000
              - name: inputs-0
                projected:
                  sources:
                    - configMap:
                        name: kafka-topics-init
              - name: inputs-1
                projected:
                  sources:
                    - configMap:
                        name: kafka-topics-init-brokers
              - name: tmp
                emptyDir:
                  sizeLimit: 64Mi
  kafka:index:KafkaTopics$kubernetes:core/v1:ConfigMap::topics-broker-config:
    parent: topics
    provider: kubernetes
    dependsOn:
      - namespace
    inputs:
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: kafka-topics-init-brokers
        namespace: kafka
        labels:
          app: kafka-agent
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka-agent
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: voicecore
      data:
        broker-config.json: |
          {
            "compression.type": "snappy",
            "log.retention.bytes": "402653184",
            "log.retention.ms": "604800000",
            "log.roll.ms": "604800000",
            "log.segment.bytes": "134217728",
            "min.insync.replicas": "2",
            "num.io.threads": "8",
            "num.network.threads": "8",
            "num.recovery.threads.per.data.dir": "4",
            "prometheus.metrics.reporter.allowlist": "kafka_server_replicamanager_.*,kafka_server_brokertopicmetrics_.*,kafka_server_kafkarequesthandlerpool.*,kafka_server_kafkaserver_.*,kafka_server_replicafetchermanager.*,kafka_server_raft_metrics.*,kafka_server_broker_metadata_metrics.*,kafka_server_sessionexpirelistener.*,kafka_controller_.*,kafka_network_requestmetrics_(totaltimems|localtimems|requestspersec|errorspersec).*,kafka_network_socketserver.*,kafka_network_requestchannel.*,kafka_log_logmanager.*,kafka_log_logcleaner.*",
            "unclean.leader.election.enable": "false"
          }
  kafka:index:KafkaTopics$kubernetes:core/v1:ConfigMap::topics-files:
    parent: topics
    provider: kubernetes
    dependsOn:
      - namespace
    inputs:
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: kafka-topics-init
        namespace: kafka
        labels:
          app: kafka-agent
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka-agent
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: voicecore
      data:
        ai.interactions: |
          partitions=24
          replication.factor=3
          cleanup.policy=delete
          compression.type=snappy
          min.insync.replicas=2
          retention.ms=604800000
        analytics.events: |
          partitions=24
          replication.factor=3
          cleanup.policy=delete
          compression.type=snappy
          min.insync.replicas=2
          retention.ms=604800000
        billing.transactions: |
          partitions=12
          replication.factor=3
          cleanup.policy=compact,delete
          compression.type=snappy
          min.insync.replicas=2
          retention.bytes=-1
          retention.ms=2592000000
          unclean.leader.election.enable=false
        call.events: |
          partitions=24
          replication.factor=3
          cleanup.policy=delete
          compression.type=snappy
          min.insync.replicas=2
          retention.ms=604800000
        crm.updates: |
          partitions=12
          replication.factor=3
          cleanup.policy=delete
          compression.type=snappy
          min.insync.replicas=2
          retention.ms=604800000
        dead-letter.events: |
          partitions=12
          replication.factor=3
          cleanup.policy=delete
          compression.type=snappy
          min.insync.replicas=2
          retention.ms=604800000
        integration.events: |
          partitions=12
          replication.factor=3
          cleanup.policy=delete
          compression.type=snappy
          min.insync.replicas=2
          retention.ms=604800000
        kafka-connect-configs: |
          partitions=1
          replication.factor=3
          cleanup.policy=compact
          min.insync.replicas=2
        kafka-connect-offsets: |
          partitions=25
          replication.factor=3
          cleanup.policy=compact
          min.insync.replicas=2
        kafka-connect-status: |
          partitions=5
          replication.factor=3
          cleanup.policy=compact
          min.insync.replicas=2
        kafkasql-journal: |
          partitions=1
          replication.factor=3
          cleanup.policy=delete
          min.insync.replicas=2
          retention.bytes=-1
          retention.ms=-1
        kafkasql-snapshots: |
          partitions=1
          replication.factor=3
          cleanup.policy=delete
          min.insync.replicas=2
          retention.bytes=-1
          retention.ms=-1
        notification.events: |
          partitions=12
          replication.factor=3
          cleanup.policy=delete
          compression.type=snappy
          min.insync.replicas=2
          retention.ms=604800000
        registry-events: |
          partitions=1
          replication.factor=3
          cleanup.policy=delete
          min.insync.replicas=2
          retention.bytes=-1
          retention.ms=-1
        security.audit: |
          partitions=12
          replication.factor=3
          cleanup.policy=compact
          compression.type=snappy
          min.insync.replicas=2
          retention.ms=-1
          unclean.leader.election.enable=false
        system.metrics: |
          partitions=24
          replication.factor=3
          cleanup.policy=delete
          compression.type=snappy
          min.insync.replicas=2
          retention.ms=604800000
  kafka:index:KafkaTopics::topics:
    dependsOn:
      - agent
      - brokers
  kafka:index:KafkaVerify$kubernetes:batch/v1:Job::verify-check:
    parent: verify
    provider: kubernetes
    dependsOn:
      - namespace
      - verify-spec
    deleteBeforeReplace: true
    customTimeouts:
      create: 360s
    inputs:
      apiVersion: batch/v1
      kind: Job
      metadata:
        name: kafka-verify-[digest]
        namespace: kafka
        annotations:
          pulumi.com/replaceUnready: "true"
        labels:
          app: kafka-agent
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka-agent
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: voicecore
      spec:
        activeDeadlineSeconds: 300
        backoffLimit: 0
        podFailurePolicy:
          rules:
            - action: Ignore
              onPodConditions:
                - status: "True"
                  type: DisruptionTarget
        template:
          metadata:
            annotations:
              consul.hashicorp.com/connect-inject: "false"
              linkerd.io/inject: disabled
            labels:
              app: kafka-agent
              app.kubernetes.io/managed-by: pulumi
              app.kubernetes.io/name: kafka-agent
              app.kubernetes.io/part-of: kafka-platform
              kafka-platform/environment: prod
              kafka-platform/system: voicecore
              kuma.io/sidecar-injection: disabled
              sidecar.istio.io/inject: "false"
          spec:
            automountServiceAccountToken: false
            containers:
              - name: verify
                command:
                  - node
                  - /opt/agent/agent.mjs
                  - verify
                  - '{"spec":"/etc/kafka-platform/verify/spec.json","topics":"/etc/kafka-platform/topics","roundTrip":"_kafka-platform-verify","toleratesDownNodes":true,"health":{"minFreePercent":10,"internalTopics":{"__consumer_offsets":3,"__transaction_state":3,"__share_group_state":3,"__remote_log_metadata":3},"services":["kafka-headless","kafka-kraft-0","kafka-kraft-1","kafka-kraft-2"],"dataClaims":["data-kafka-kraft-0","data-kafka-kraft-1","data-kafka-kraft-2"],"dataSize":"100Gi"}}'
                  - --timeout
                  - 150000ms
                env:
                  - name: KAFKA_BROKERS
                    value: kafka-kraft-0.kafka-headless.kafka.svc.cluster.local:9092,kafka-kraft-1.kafka-headless.kafka.svc.cluster.local:9092,kafka-kraft-2.kafka-headless.kafka.svc.cluster.local:9092
                image: docker.io/library/node:24.21.0-bookworm-slim
                resources:
                  limits:
                    memory: 256Mi
                  requests:
                    cpu: 100m
                    ephemeral-storage: 128Mi
                    memory: 128Mi
                securityContext:
                  allowPrivilegeEscalation: false
                  capabilities:
                    drop:
                      - ALL
                  readOnlyRootFilesystem: true
                terminationMessagePolicy: FallbackToLogsOnError
                volumeMounts:
                  - name: program
                    mountPath: /opt/agent
                    readOnly: true
                  - name: inputs-0
                    mountPath: /etc/kafka-platform/verify
                    readOnly: true
                  - name: inputs-1
                    mountPath: /etc/kafka-platform/topics
                    readOnly: true
                  - name: tmp
                    mountPath: /tmp
            enableServiceLinks: false
            nodeSelector:
              kubernetes.io/os: linux
            restartPolicy: Never
            securityContext:
              fsGroup: 1000
              fsGroupChangePolicy: OnRootMismatch
              runAsGroup: 1000
              runAsNonRoot: true
              runAsUser: 1000
              seccompProfile:
                type: RuntimeDefault
            serviceAccountName: kafka-agent
            volumes:
              - name: program
                configMap:
                  name: kafka-agent-00000000
              - name: inputs-0
                projected:
                  sources:
                    - configMap:
                        name: kafka-verify
              - name: inputs-1
                projected:
                  sources:
                    - configMap:
                        name: kafka-topics-init
              - name: tmp
                emptyDir:
                  sizeLimit: 64Mi
  kafka:index:KafkaVerify$kubernetes:core/v1:ConfigMap::verify-spec:
    parent: verify
    provider: kubernetes
    dependsOn:
      - namespace
    inputs:
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: kafka-verify
        namespace: kafka
        labels:
          app: kafka-agent
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka-agent
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: voicecore
      data:
        spec.json: |
          {
            "mode": "kraft",
            "brokers": 3,
            "controllers": [
              0,
              1,
              2
            ],
            "services": [
              {
                "name": "kafka",
                "host": "kafka.kafka.svc.cluster.local",
                "port": 9092
              },
              {
                "name": "kafka-connect",
                "host": "kafka-connect.kafka.svc.cluster.local",
                "port": 8083
              }
            ],
            "criticalTopics": [
              {
                "name": "billing.transactions",
                "replicationFactor": 3,
                "minInSyncReplicas": 2
              },
              {
                "name": "security.audit",
                "replicationFactor": 3,
                "minInSyncReplicas": 2
              }
            ],
            "schemaRegistry": {
              "url": "http://schema-registry.kafka.svc.cluster.local:8081",
              "compatibility": "BACKWARD",
              "subjects": [
                "call.events-value",
                "ai.interactions-value",
                "crm.updates-value",
                "system.metrics-value",
                "notification.events-value",
                "integration.events-value",
                "analytics.events-value",
                "billing.transactions-value",
                "security.audit-value"
              ]
            },
            "roundTripTopic": "_kafka-platform-verify"
          }
  kafka:index:KafkaVerify::verify:
    dependsOn:
      - connect
      - connect-group
      - schema-registry-schemas-register
      - settle
      - topics
      - volumes
  kafka:index:KafkaVolumes$kubernetes:batch/v1:Job::volumes-grow:
    parent: volumes
    provider: kubernetes
    dependsOn:
      - namespace
      - volumes-account
      - volumes-binding
      - volumes-role
    deleteBeforeReplace: true
    customTimeouts:
      create: 1860s
    inputs:
      apiVersion: batch/v1
      kind: Job
      metadata:
        name: kafka-volumes-503faa00
        namespace: kafka
        annotations:
          pulumi.com/replaceUnready: "true"
        labels:
          app: kafka-agent
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka-agent
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: voicecore
      spec:
        activeDeadlineSeconds: 1800
        backoffLimit: 0
        podFailurePolicy:
          rules:
            - action: Ignore
              onPodConditions:
                - status: "True"
                  type: DisruptionTarget
        template:
          metadata:
            annotations:
              consul.hashicorp.com/connect-inject: "false"
              linkerd.io/inject: disabled
            labels:
              app: kafka-agent
              app.kubernetes.io/managed-by: pulumi
              app.kubernetes.io/name: kafka-agent
              app.kubernetes.io/part-of: kafka-platform
              kafka-platform/environment: prod
              kafka-platform/system: voicecore
              kuma.io/sidecar-injection: disabled
              sidecar.istio.io/inject: "false"
          spec:
            automountServiceAccountToken: false
            containers:
              - name: grow
                command:
                  - node
                  - /opt/agent/agent.mjs
                  - grow
                  - '{"claims":[{"name":"data-kafka-kraft-0","size":"100Gi","template":["kafka-kraft","data"]},{"name":"data-kafka-kraft-1","size":"100Gi","template":["kafka-kraft","data"]},{"name":"data-kafka-kraft-2","size":"100Gi","template":["kafka-kraft","data"]}],"isNew":false}'
                  - --timeout
                  - 1740000ms
                env:
                  - name: KAFKA_BROKERS
                    value: kafka-kraft-0.kafka-headless.kafka.svc.cluster.local:9092,kafka-kraft-1.kafka-headless.kafka.svc.cluster.local:9092,kafka-kraft-2.kafka-headless.kafka.svc.cluster.local:9092
                image: docker.io/library/node:24.21.0-bookworm-slim
                resources:
                  limits:
                    memory: 256Mi
                  requests:
                    cpu: 100m
                    ephemeral-storage: 128Mi
                    memory: 128Mi
                securityContext:
                  allowPrivilegeEscalation: false
                  capabilities:
                    drop:
                      - ALL
                  readOnlyRootFilesystem: true
                terminationMessagePolicy: FallbackToLogsOnError
                volumeMounts:
                  - name: program
                    mountPath: /opt/agent
                    readOnly: true
                  - name: api
                    mountPath: /run/secrets/kafka-platform/api
                    readOnly: true
                  - name: tmp
                    mountPath: /tmp
            enableServiceLinks: false
            nodeSelector:
              kubernetes.io/os: linux
            restartPolicy: Never
            securityContext:
              fsGroup: 1000
              fsGroupChangePolicy: OnRootMismatch
              runAsGroup: 1000
              runAsNonRoot: true
              runAsUser: 1000
              seccompProfile:
                type: RuntimeDefault
            serviceAccountName: kafka-volumes
            volumes:
              - name: program
                configMap:
                  name: kafka-agent-00000000
              - name: api
                projected:
                  sources:
                    - serviceAccountToken:
                        expirationSeconds: 3600
                        path: token
                    - configMap:
                        name: kube-root-ca.crt
                        items:
                          - key: ca.crt
                            path: ca.crt
                    - downwardAPI:
                        items:
                          - fieldRef:
                              fieldPath: metadata.namespace
                            path: namespace
              - name: tmp
                emptyDir:
                  sizeLimit: 64Mi
  kafka:index:KafkaVolumes$kubernetes:core/v1:ServiceAccount::volumes-account:
    parent: volumes
    provider: kubernetes
    dependsOn:
      - namespace
    inputs:
      apiVersion: v1
      kind: ServiceAccount
      metadata:
        name: kafka-volumes
        namespace: kafka
        labels:
          app: kafka-agent
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka-agent
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: voicecore
      automountServiceAccountToken: false
  kafka:index:KafkaVolumes$kubernetes:rbac.authorization.k8s.io/v1:Role::volumes-role:
    parent: volumes
    provider: kubernetes
    dependsOn:
      - namespace
    inputs:
      apiVersion: rbac.authorization.k8s.io/v1
      kind: Role
      metadata:
        name: kafka-volumes
        namespace: kafka
        labels:
          app: kafka-agent
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka-agent
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: voicecore
      rules:
        - apiGroups:
            - ""
          resourceNames:
            - data-kafka-kraft-0
            - data-kafka-kraft-1
            - data-kafka-kraft-2
          resources:
            - persistentvolumeclaims
          verbs:
            - get
            - patch
        - apiGroups:
            - apps
          resourceNames:
            - kafka-kraft
          resources:
            - statefulsets
          verbs:
            - get
  kafka:index:KafkaVolumes$kubernetes:rbac.authorization.k8s.io/v1:RoleBinding::volumes-binding:
    parent: volumes
    provider: kubernetes
    dependsOn:
      - namespace
      - volumes-role
    inputs:
      apiVersion: rbac.authorization.k8s.io/v1
      kind: RoleBinding
      metadata:
        name: kafka-volumes
        namespace: kafka
        labels:
          app: kafka-agent
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka-agent
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: voicecore
      roleRef:
        kind: Role
        name: kafka-volumes
        apiGroup: rbac.authorization.k8s.io
      subjects:
        - kind: ServiceAccount
          name: kafka-volumes
          namespace: kafka
  kafka:index:KafkaVolumes::volumes:
    dependsOn:
      - agent
      - namespace
      - preflight
  kafka:index:KafkaVoters$kubernetes:core/v1:ConfigMap::voters-voted:
    parent: voters
    provider: kubernetes
    dependsOn:
      - namespace
    inputs:
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: kafka-kraft-voters
        namespace: kafka
        annotations:
          kafka-platform/after-first-start: "true"
        labels:
          app: kafka
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: voicecore
      data:
        voted: |
          kafka-kraft-0
          kafka-kraft-1
          kafka-kraft-2
  kafka:index:KafkaVoters::voters:
    dependsOn:
      - settle
  pulumi:index:Stash::applied:
    dependsOn:
      - settle
      - topics
      - volumes
    inputs:
      input:
        format: 2
        number: 1
        podTemplates:
          kafka-kraft: b24b7702
        settings: "[the settings]"
  pulumi:index:Stash::steps:
    inputs:
      input:
        begun:
          - certificates.authority.generation: "1"
            certificates.authority.rotation: '"done"'
            certificates.issuer: "null"
            coordination.phase: '"kraft"'
            listeners.client.port: "9092"
            listeners.controller.port: "9093"
            listeners.replication.port: "9091"
            security.alongside: "null"
            security.betweenNodes: '"tls"'
            security.mode: '"plaintext"'
            security.platformPasswords.generation: "1"
            security.platformPasswords.rotation: '"done"'
            zookeeper.replicas: "3"
        format: 2
        isNew: true
        number: 1
        pods:
          - "kafka-kraft × 3: b24b7702"
        resumed: 0
        settings: [digest]
  pulumi:providers:kubernetes::kubernetes:
    inputs:
      clusterIdentifier: kafka-platform
      enableConfigMapMutable: "true"
      enablePatchForce: "true"
      enableSecretMutable: "true"
      kubeconfig: ""
      upsertExistingObjects: "true"
  pulumi:providers:random::random: {}
outputs:
  namespace: kafka
  appliedShape: "[the settings]"
  bootstrap: kafka.kafka.svc.cluster.local:9092
  brokers: kafka-kraft-0.kafka-headless.kafka.svc.cluster.local:9092,kafka-kraft-1.kafka-headless.kafka.svc.cluster.local:9092,kafka-kraft-2.kafka-headless.kafka.svc.cluster.local:9092
  clientConfigMaps: {}
  clientSecrets: {}
  clusterId: mafb0KGmYh53k7imgaPd8w
  connect: http://kafka-connect.kafka.svc.cluster.local:8083
  exporter: http://kafka-kraft-exporter.kafka.svc.cluster.local:9308/metrics
  schemaRegistry: http://schema-registry.kafka.svc.cluster.local:8081
  stepsFinished: 1
