# What preset amazon-api, prod registers. `npm run golden:update` rewrites this file.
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
        namespace: amazon-api
        labels:
          app: kafka-agent
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka-agent
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: amazon-api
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
        namespace: amazon-api
        labels:
          app: kafka-agent
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka-agent
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: amazon-api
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
        namespace: amazon-api
        annotations:
          pulumi.com/skipAwait: "true"
        labels:
          app: kafka-disk-guard
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka-disk-guard
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: amazon-api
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
              kafka-platform/system: amazon-api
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
                  - '{"free":5,"expand":null,"declared":{"claims":["data-kafka-0","data-kafka-1","data-kafka-2"],"bytes":10737418240},"pacing":{"burstBytes":4194352,"meterMs":13000},"throttle":52428800,"port":8080}'
                env:
                  - name: KAFKA_BROKERS
                    value: kafka-0.kafka-headless.amazon-api.svc.cluster.local:9092,kafka-1.kafka-headless.amazon-api.svc.cluster.local:9092,kafka-2.kafka-headless.amazon-api.svc.cluster.local:9092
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
        namespace: amazon-api
        labels:
          app: kafka-agent
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka-agent
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: amazon-api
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
                  kafka-platform/system: amazon-api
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
                      - '{"action":"scheduled","replicas":3,"volumeBytes":10737418240,"within":10,"throttle":52428800,"keepFree":0.1}'
                      - --timeout
                      - 14400000ms
                    env:
                      - name: KAFKA_BROKERS
                        value: kafka-0.kafka-headless.amazon-api.svc.cluster.local:9092,kafka-1.kafka-headless.amazon-api.svc.cluster.local:9092,kafka-2.kafka-headless.amazon-api.svc.cluster.local:9092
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
        namespace: amazon-api
        labels:
          app: kafka-agent
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka-agent
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: amazon-api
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
        namespace: amazon-api
        labels:
          app: kafka-agent
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka-agent
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: amazon-api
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
            - data-kafka-0
            - data-kafka-1
            - data-kafka-2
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
        namespace: amazon-api
        labels:
          app: kafka-agent
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka-agent
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: amazon-api
      roleRef:
        kind: Role
        name: kafka-balance
        apiGroup: rbac.authorization.k8s.io
      subjects:
        - kind: ServiceAccount
          name: kafka-balance
          namespace: amazon-api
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
        name: kafka
        namespace: amazon-api
        annotations:
          kafka-platform/volumes: data=10Gi
          pulumi.com/deletionPropagationPolicy: orphan
          pulumi.com/skipAwait: "true"
        labels:
          app: kafka
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: amazon-api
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
              kafka-platform/config: 6337559d
              sidecar.istio.io/nativeSidecar: "true"
              traffic.sidecar.istio.io/excludeInboundPorts: "9080"
              traffic.sidecar.istio.io/excludeOutboundPorts: "9080"
            labels:
              app: kafka
              app.kubernetes.io/managed-by: pulumi
              app.kubernetes.io/name: kafka
              app.kubernetes.io/part-of: kafka-platform
              kafka-platform/environment: prod
              kafka-platform/system: amazon-api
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
                  - KAFKA_LOG4J_OPTS=-Dlog4j.configuration=file:/run/kafka-platform/log4j.properties
                  - /bin/sh
                  - /etc/kafka-platform/init.sh
                  - env
                  - KAFKA_HEAP_OPTS=-Xms512m -Xmx512m
                  - KAFKA_JVM_PERFORMANCE_OPTS=-server -XX:+UseG1GC -XX:MaxGCPauseMillis=20 -XX:InitiatingHeapOccupancyPercent=35 -XX:MetaspaceSize=96m -XX:MinMetaspaceFreeRatio=50 -XX:MaxMetaspaceFreeRatio=80 -XX:+ExplicitGCInvokesConcurrent -XX:+ExitOnOutOfMemoryError -XX:ErrorFile=/var/log/kafka/hs_err_pid%p.log -Xlog:gc:stdout:time,tags -Djava.awt.headless=true -Djava.io.tmpdir=/tmp -Dsun.net.inetaddr.ttl=1
                  - KAFKA_LOG4J_OPTS=-Dlog4j.configuration=file:/run/kafka-platform/log4j.properties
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
                image: docker.io/apache/kafka:3.9.2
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
                readinessProbe:
                  failureThreshold: 20
                  httpGet:
                    path: /readyz
                    port: 9080
                  periodSeconds: 1
                  timeoutSeconds: 5
                resources:
                  limits:
                    cpu: 1000m
                    memory: 2Gi
                  requests:
                    cpu: 500m
                    ephemeral-storage: 128Mi
                    memory: 1Gi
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
            serviceAccountName: kafka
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
                        name: kafka-config
                    - configMap:
                        name: kafka-voters
                        optional: true
              - name: sidecar
                configMap:
                  name: kafka-sidecar
              - name: rendered
                emptyDir:
                  sizeLimit: 1Mi
              - name: tmp
                emptyDir: {}
              - name: logs
                emptyDir: {}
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
                  storage: 10Gi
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
        name: kafka-restart-brokers-e197534f
        namespace: amazon-api
        annotations:
          pulumi.com/replaceUnready: "true"
        labels:
          app: kafka-agent
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka-agent
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: amazon-api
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
              kafka-platform/system: amazon-api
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
                  - '{"role":"brokers","sets":[{"name":"kafka","replicas":3,"firstId":0,"existing":0,"restart":"changed"}],"startTimeout":4500000,"checks":true}'
                  - --timeout
                  - 1200000ms
                env:
                  - name: KAFKA_BROKERS
                    value: kafka-0.kafka-headless.amazon-api.svc.cluster.local:9092,kafka-1.kafka-headless.amazon-api.svc.cluster.local:9092,kafka-2.kafka-headless.amazon-api.svc.cluster.local:9092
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
        name: kafka-config
        namespace: amazon-api
        labels:
          app: kafka
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: amazon-api
      data:
        admin.properties: |
          # Where: this node, at the listener that the platform itself uses.
          bootstrap.servers=localhost:9092
          security.protocol=PLAINTEXT
        init.sh: "[10681 characters, sha256 924e950ad7b4af6a]"
        log4j.properties: |
          log4j.rootLogger=INFO, console
          log4j.appender.console=org.apache.log4j.ConsoleAppender
          log4j.appender.console.layout=org.apache.log4j.PatternLayout
          log4j.appender.console.layout.ConversionPattern=[%d] %p %m (%c)%n
          log4j.logger.kafka.request.logger=WARN
          log4j.logger.kafka.network.RequestChannel$=WARN
          log4j.logger.state.change.logger=WARN
        revision: 6337559d
        server.properties: |
          # Identity: the init script puts in the id and the name of each pod.
          broker.id=@NODE_ID@

          # ZooKeeper: every member of the ensemble by pod name, and time for the first of them to come up.
          zookeeper.connect=zookeeper-0.zookeeper.amazon-api.svc.cluster.local:2181,zookeeper-1.zookeeper.amazon-api.svc.cluster.local:2181,zookeeper-2.zookeeper.amazon-api.svc.cluster.local:2181
          zookeeper.session.timeout.ms=18000
          zookeeper.connection.timeout.ms=60000

          # Listeners: each pod advertises its own name, never the load-balanced Service.
          listeners=CLIENT://:9092,REPLICATION://:9091
          advertised.listeners=CLIENT://@POD@.kafka-headless.amazon-api.svc.cluster.local:9092,REPLICATION://@POD@.kafka-headless.amazon-api.svc.cluster.local:9091
          listener.security.protocol.map=CLIENT:PLAINTEXT,REPLICATION:PLAINTEXT
          inter.broker.listener.name=REPLICATION

          # Storage: sub-directories of the volume, so that lost+found is not taken for a partition.
          log.dirs=/var/lib/kafka/data/kafka-log0

          # Durability: an acknowledged record survives the loss of a broker.
          default.replication.factor=3
          min.insync.replicas=2
          unclean.leader.election.enable=false

          # Topics that do not say otherwise.
          num.partitions=3
          compression.type=producer
          log.retention.ms=604800000
          log.roll.ms=604800000
          log.retention.bytes=-1
          auto.create.topics.enable=true
          delete.topic.enable=true

          # Balance: leadership returns to the preferred replicas after a roll.
          auto.leader.rebalance.enable=true
          leader.imbalance.check.interval.seconds=300
          leader.imbalance.per.broker.percentage=10

          # Internal topics are as safe as the others, as far as the number of brokers allows.
          offsets.topic.replication.factor=3
          offsets.retention.minutes=129600
          transaction.state.log.replication.factor=3
          transaction.state.log.min.isr=2

          # Threads of the request path, and those that read logs in parallel after a crash.
          num.network.threads=3
          num.io.threads=8
          num.recovery.threads.per.data.dir=4

          # Socket buffers at Kafka's defaults, written out as the place to tune them.
          socket.send.buffer.bytes=102400
          socket.receive.buffer.bytes=102400
          socket.request.max.bytes=104857600
          replica.socket.receive.buffer.bytes=65536

          # Leaders move away before a stop; a start waits for the quorum, as controllers may still pull their image.
          controlled.shutdown.enable=true
          initial.broker.registration.timeout.ms=300000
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
        namespace: amazon-api
        annotations:
          pulumi.com/skipAwait: "true"
        labels:
          app: kafka
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: amazon-api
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
        name: kafka-0
        namespace: amazon-api
        annotations:
          pulumi.com/skipAwait: "true"
        labels:
          app: kafka
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: amazon-api
      spec:
        ports:
          - name: tcp-client
            port: 9092
            protocol: TCP
            targetPort: 9092
        publishNotReadyAddresses: true
        selector:
          statefulset.kubernetes.io/pod-name: kafka-0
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
        name: kafka-1
        namespace: amazon-api
        annotations:
          pulumi.com/skipAwait: "true"
        labels:
          app: kafka
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: amazon-api
      spec:
        ports:
          - name: tcp-client
            port: 9092
            protocol: TCP
            targetPort: 9092
        publishNotReadyAddresses: true
        selector:
          statefulset.kubernetes.io/pod-name: kafka-1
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
        name: kafka-2
        namespace: amazon-api
        annotations:
          pulumi.com/skipAwait: "true"
        labels:
          app: kafka
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: amazon-api
      spec:
        ports:
          - name: tcp-client
            port: 9092
            protocol: TCP
            targetPort: 9092
        publishNotReadyAddresses: true
        selector:
          statefulset.kubernetes.io/pod-name: kafka-2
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
        namespace: amazon-api
        annotations:
          pulumi.com/skipAwait: "true"
        labels:
          app: kafka
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: amazon-api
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
        name: kafka
        namespace: amazon-api
        labels:
          app: kafka
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: amazon-api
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
        name: kafka
        namespace: amazon-api
        labels:
          app: kafka
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: amazon-api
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
      - preflight
      - sidecar
      - zookeeper
  kafka:index:KafkaClients$kubernetes:core/v1:ConfigMap::clients-amazon-api-config:
    parent: clients
    provider: kubernetes
    inputs:
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: kafka-client
        namespace: amazon-api
        labels:
          app: kafka
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: amazon-api
      data:
        KAFKA_BOOTSTRAP_SERVERS: kafka.amazon-api.svc.cluster.local:9092
        KAFKA_BROKERS: kafka-0.kafka-headless.amazon-api.svc.cluster.local:9092,kafka-1.kafka-headless.amazon-api.svc.cluster.local:9092,kafka-2.kafka-headless.amazon-api.svc.cluster.local:9092
        KAFKA_CLIENT_ID: notifications-service
        KAFKA_GROUP_ID: notifications-service-group
        KAFKA_SECURITY_PROTOCOL: PLAINTEXT
        KAFKA_TOPICS: notification.email,order.created,order.updated,user.created
        KAFKA_TOPIC_NOTIFICATION_EMAIL: notification.email
        KAFKA_TOPIC_ORDER_CREATED: order.created
        KAFKA_TOPIC_ORDER_UPDATED: order.updated
        KAFKA_TOPIC_USER_CREATED: user.created
        consumer.properties: |
          bootstrap.servers=kafka-0.kafka-headless.amazon-api.svc.cluster.local:9092,kafka-1.kafka-headless.amazon-api.svc.cluster.local:9092,kafka-2.kafka-headless.amazon-api.svc.cluster.local:9092
          security.protocol=PLAINTEXT
          request.timeout.ms=10000
        producer.properties: |
          bootstrap.servers=kafka-0.kafka-headless.amazon-api.svc.cluster.local:9092,kafka-1.kafka-headless.amazon-api.svc.cluster.local:9092,kafka-2.kafka-headless.amazon-api.svc.cluster.local:9092
          security.protocol=PLAINTEXT
          request.timeout.ms=10000
          acks=all
          enable.idempotence=true
  kafka:index:KafkaClients$kubernetes:core/v1:Secret::clients-amazon-api-secret:
    parent: clients
    provider: kubernetes
    additionalSecretOutputs:
      - data
      - stringData
    inputs:
      apiVersion: v1
      kind: Secret
      metadata:
        name: kafka-client
        namespace: amazon-api
        labels:
          app: kafka
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: amazon-api
      stringData:
        client.properties: REDACTED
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
  kafka:index:KafkaNamespace$kubernetes:core/v1:Namespace::namespace-namespace:
    read: true
    parent: namespace
    provider: kubernetes
  kafka:index:KafkaNamespace::namespace:
    dependsOn:
      - steps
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
        namespace: amazon-api
        annotations:
          pulumi.com/patchForce: "true"
          pulumi.com/skipAwait: "true"
        labels:
          app: kafka-image-check
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka-image-check
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: amazon-api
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
              kafka-platform/image-check: f24f2fe4
              kafka-platform/system: amazon-api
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
                  - zkServer.sh
                  - bash
                  - /bin/sh
                image: docker.io/library/zookeeper:3.8.4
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
                  - /bin/sh
                  - /opt/kafka/bin/kafka-server-start.sh
                  - env
                  - bash
                  - /opt/kafka/bin/kafka-storage.sh
                  - /opt/kafka/bin/zookeeper-shell.sh
                  - sed
                image: docker.io/apache/kafka:3.9.2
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
              - name: image-2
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
        name: kafka-agent-image-8a333d7a
        namespace: amazon-api
        annotations:
          pulumi.com/replaceUnready: "true"
        labels:
          app: kafka-agent
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka-agent
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: amazon-api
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
              kafka-platform/system: amazon-api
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
  kafka:index:KafkaPreflight$kubernetes:batch/v1:Job::preflight-check:
    parent: preflight
    provider: kubernetes
    dependsOn:
      - cluster
      - namespace
      - preflight-agent-image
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
        name: kafka-preflight-8fff954e
        namespace: amazon-api
        annotations:
          pulumi.com/replaceUnready: "true"
        labels:
          app: kafka-agent
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka-agent
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: amazon-api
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
              kafka-platform/system: amazon-api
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
                  - '{"replicas":3,"discovery":"kafka-headless.amazon-api.svc.cluster.local","leaving":"kafka-3.kafka-headless.amazon-api.svc.cluster.local","former":null,"throttle":52428800,"checks":true,"listeners":{"ports":[{"name":"CLIENT","port":9092,"isAnonymous":false,"isInternal":false},{"name":"REPLICATION","port":9091,"isAnonymous":false,"isInternal":false},{"name":"CONTROLLER","port":9093,"isAnonymous":false,"isInternal":false}],"hasPlaintextMode":true},"wait":300000,"grace":20000,"phase":"zookeeper","members":["zookeeper-0.zookeeper.amazon-api.svc.cluster.local:2181","zookeeper-1.zookeeper.amazon-api.svc.cluster.local:2181","zookeeper-2.zookeeper.amazon-api.svc.cluster.local:2181"],"voters":[],"reads":null,"nodes":{"imageCheck":{"digest":"f24f2fe4","images":[{"container":"image-0","image":"docker.io/library/zookeeper:3.8.4","setting":"zookeeper.image","needs":{"zkServer.sh":"","bash":"","/bin/sh":""},"tools":[],"program":"/bin/sh"},{"container":"image-1","image":"docker.io/apache/kafka:3.9.2","setting":"kafka.image","needs":{"/bin/sh":"","/opt/kafka/bin/kafka-server-start.sh":"kafka.distribution","env":"","bash":""},"tools":["/opt/kafka/bin/kafka-storage.sh","/opt/kafka/bin/zookeeper-shell.sh","sed"],"program":"/bin/sh"},{"container":"image-2","image":"docker.io/library/node:24.21.0-bookworm-slim","setting":"agent.image","needs":{"node":""},"tools":[],"program":"/bin/sh"}],"apps":["zookeeper","kafka"],"nodeSelector":{}}},"hasRestartJobs":true}'
                  - --timeout
                  - 14700000ms
                env:
                  - name: KAFKA_BROKERS
                    value: kafka-0.kafka-headless.amazon-api.svc.cluster.local:9092,kafka-1.kafka-headless.amazon-api.svc.cluster.local:9092,kafka-2.kafka-headless.amazon-api.svc.cluster.local:9092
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
        namespace: amazon-api
        labels:
          app: kafka-agent
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka-agent
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: amazon-api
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
        namespace: amazon-api
        labels:
          app: kafka-agent
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka-agent
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: amazon-api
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
            - zookeeper-0
            - zookeeper-1
            - zookeeper-2
            - kafka-0
            - kafka-1
            - kafka-2
          resources:
            - pods
          verbs:
            - get
            - delete
        - apiGroups:
            - ""
          resourceNames:
            - zookeeper-0
            - zookeeper-1
            - zookeeper-2
            - kafka-0
            - kafka-1
            - kafka-2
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
            - zookeeper
            - kafka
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
          resources:
            - deployments
          verbs:
            - get
        - apiGroups:
            - apps
          resourceNames:
            - kafka-image-check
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
        namespace: amazon-api
        labels:
          app: kafka-agent
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka-agent
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: amazon-api
      roleRef:
        kind: Role
        name: kafka-rollout
        apiGroup: rbac.authorization.k8s.io
      subjects:
        - kind: ServiceAccount
          name: kafka-rollout
          namespace: amazon-api
  kafka:index:KafkaPreflight::preflight:
    dependsOn:
      - agent
      - namespace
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
        name: kafka-settle-e8a3f30d
        namespace: amazon-api
        annotations:
          pulumi.com/replaceUnready: "true"
        labels:
          app: kafka-agent
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka-agent
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: amazon-api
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
              kafka-platform/system: amazon-api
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
                    value: kafka-0.kafka-headless.amazon-api.svc.cluster.local:9092,kafka-1.kafka-headless.amazon-api.svc.cluster.local:9092,kafka-2.kafka-headless.amazon-api.svc.cluster.local:9092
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
        name: kafka-sidecar
        namespace: amazon-api
        labels:
          app: kafka
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: amazon-api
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
        namespace: amazon-api
        labels:
          app: kafka-agent
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka-agent
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: amazon-api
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
                  kafka-platform/system: amazon-api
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
                      - '{"topics":"/etc/kafka-platform/topics","brokerConfig":"/etc/kafka-platform/brokers/broker-config.json","unattended":true}'
                    env:
                      - name: KAFKA_BROKERS
                        value: kafka-0.kafka-headless.amazon-api.svc.cluster.local:9092,kafka-1.kafka-headless.amazon-api.svc.cluster.local:9092,kafka-2.kafka-headless.amazon-api.svc.cluster.local:9092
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
        name: kafka-topics-init-72c1bf52
        namespace: amazon-api
        annotations:
          pulumi.com/replaceUnready: "true"
        labels:
          app: kafka-agent
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka-agent
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: amazon-api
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
              kafka-platform/system: amazon-api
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
                  - '{"topics":"/etc/kafka-platform/topics","brokerConfig":"/etc/kafka-platform/brokers/broker-config.json","approvals":{"listed":"/etc/kafka-platform/approvals","used":"/etc/kafka-platform/used-approvals"},"endOfCompaction":false}'
                env:
                  - name: KAFKA_BROKERS
                    value: kafka-0.kafka-headless.amazon-api.svc.cluster.local:9092,kafka-1.kafka-headless.amazon-api.svc.cluster.local:9092,kafka-2.kafka-headless.amazon-api.svc.cluster.local:9092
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
        namespace: amazon-api
        labels:
          app: kafka-agent
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka-agent
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: amazon-api
      data:
        broker-config.json: |
          {
            "compression.type": "producer",
            "log.retention.bytes": "-1",
            "log.retention.ms": "604800000",
            "log.roll.ms": "604800000",
            "min.insync.replicas": "2",
            "num.io.threads": "8",
            "num.network.threads": "3",
            "num.recovery.threads.per.data.dir": "4",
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
        namespace: amazon-api
        labels:
          app: kafka-agent
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka-agent
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: amazon-api
      data:
        notification.email: |
          partitions=3
          replication.factor=3
          cleanup.policy=delete
          compression.type=producer
          min.insync.replicas=2
          retention.ms=259200000
          segment.ms=259200000
        order.created: |
          partitions=3
          replication.factor=3
          cleanup.policy=delete
          compression.type=producer
          min.insync.replicas=2
          retention.ms=604800000
        order.updated: |
          partitions=3
          replication.factor=3
          cleanup.policy=delete
          compression.type=producer
          min.insync.replicas=2
          retention.ms=604800000
        user.created: |
          partitions=3
          replication.factor=3
          cleanup.policy=delete
          compression.type=producer
          min.insync.replicas=2
          retention.ms=604800000
  kafka:index:KafkaTopics::topics:
    dependsOn:
      - agent
      - brokers
      - settle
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
        namespace: amazon-api
        annotations:
          pulumi.com/replaceUnready: "true"
        labels:
          app: kafka-agent
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka-agent
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: amazon-api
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
              kafka-platform/system: amazon-api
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
                  - '{"spec":"/etc/kafka-platform/verify/spec.json","topics":"/etc/kafka-platform/topics","roundTrip":"_kafka-platform-verify","toleratesDownNodes":true,"health":{"minFreePercent":10,"internalTopics":{"__consumer_offsets":3,"__transaction_state":3,"__share_group_state":3,"__remote_log_metadata":3},"services":["kafka-headless","kafka-0","kafka-1","kafka-2"],"dataClaims":["data-kafka-0","data-kafka-1","data-kafka-2"],"dataSize":"10Gi"}}'
                  - --timeout
                  - 150000ms
                env:
                  - name: KAFKA_BROKERS
                    value: kafka-0.kafka-headless.amazon-api.svc.cluster.local:9092,kafka-1.kafka-headless.amazon-api.svc.cluster.local:9092,kafka-2.kafka-headless.amazon-api.svc.cluster.local:9092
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
        namespace: amazon-api
        labels:
          app: kafka-agent
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka-agent
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: amazon-api
      data:
        spec.json: |
          {
            "mode": "zookeeper",
            "brokers": 3,
            "controllers": [],
            "services": [
              {
                "name": "kafka",
                "host": "kafka.amazon-api.svc.cluster.local",
                "port": 9092
              }
            ],
            "criticalTopics": [],
            "roundTripTopic": "_kafka-platform-verify"
          }
  kafka:index:KafkaVerify::verify:
    dependsOn:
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
        name: kafka-volumes-7cc04914
        namespace: amazon-api
        annotations:
          pulumi.com/replaceUnready: "true"
        labels:
          app: kafka-agent
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka-agent
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: amazon-api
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
              kafka-platform/system: amazon-api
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
                  - '{"claims":[{"name":"data-kafka-0","size":"10Gi","template":["kafka","data"]},{"name":"data-kafka-1","size":"10Gi","template":["kafka","data"]},{"name":"data-kafka-2","size":"10Gi","template":["kafka","data"]},{"name":"data-zookeeper-0","size":"5Gi","template":["zookeeper","data"]},{"name":"logs-zookeeper-0","size":"5Gi","template":["zookeeper","logs"]},{"name":"data-zookeeper-1","size":"5Gi","template":["zookeeper","data"]},{"name":"logs-zookeeper-1","size":"5Gi","template":["zookeeper","logs"]},{"name":"data-zookeeper-2","size":"5Gi","template":["zookeeper","data"]},{"name":"logs-zookeeper-2","size":"5Gi","template":["zookeeper","logs"]}],"isNew":false}'
                  - --timeout
                  - 1740000ms
                env:
                  - name: KAFKA_BROKERS
                    value: kafka-0.kafka-headless.amazon-api.svc.cluster.local:9092,kafka-1.kafka-headless.amazon-api.svc.cluster.local:9092,kafka-2.kafka-headless.amazon-api.svc.cluster.local:9092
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
        namespace: amazon-api
        labels:
          app: kafka-agent
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka-agent
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: amazon-api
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
        namespace: amazon-api
        labels:
          app: kafka-agent
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka-agent
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: amazon-api
      rules:
        - apiGroups:
            - ""
          resourceNames:
            - data-kafka-0
            - data-kafka-1
            - data-kafka-2
            - data-zookeeper-0
            - logs-zookeeper-0
            - data-zookeeper-1
            - logs-zookeeper-1
            - data-zookeeper-2
            - logs-zookeeper-2
          resources:
            - persistentvolumeclaims
          verbs:
            - get
            - patch
        - apiGroups:
            - apps
          resourceNames:
            - kafka
            - zookeeper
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
        namespace: amazon-api
        labels:
          app: kafka-agent
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka-agent
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: amazon-api
      roleRef:
        kind: Role
        name: kafka-volumes
        apiGroup: rbac.authorization.k8s.io
      subjects:
        - kind: ServiceAccount
          name: kafka-volumes
          namespace: amazon-api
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
        name: kafka-voters
        namespace: amazon-api
        annotations:
          kafka-platform/after-first-start: "true"
        labels:
          app: kafka
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: amazon-api
      data:
        voted: |
          zookeeper-0
          zookeeper-1
          zookeeper-2
  kafka:index:KafkaVoters::voters:
    dependsOn:
      - settle
  kafka:index:ZooKeeperEnsemble$kubernetes:apps/v1:StatefulSet::zookeeper-nodes:
    parent: zookeeper
    provider: kubernetes
    dependsOn:
      - namespace
      - zookeeper-account
      - zookeeper-budget
      - zookeeper-client
      - zookeeper-config
      - zookeeper-headless
      - zookeeper-metrics
    protect: true
    ignoreChanges:
      - spec.volumeClaimTemplates
    customTimeouts:
      create: 960s
      update: 3780s
      delete: 180s
    inputs:
      apiVersion: apps/v1
      kind: StatefulSet
      metadata:
        name: zookeeper
        namespace: amazon-api
        annotations:
          kafka-platform/volumes: data=5Gi,logs=5Gi
          pulumi.com/deletionPropagationPolicy: orphan
          pulumi.com/skipAwait: "true"
        labels:
          app: zookeeper
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: zookeeper
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: amazon-api
      spec:
        minReadySeconds: 10
        persistentVolumeClaimRetentionPolicy:
          whenDeleted: Retain
          whenScaled: Retain
        podManagementPolicy: Parallel
        replicas: 3
        selector:
          matchLabels:
            app: zookeeper
        serviceName: zookeeper
        template:
          metadata:
            annotations:
              kafka-platform/config: d7b4e6bb
              sidecar.istio.io/nativeSidecar: "true"
            labels:
              app: zookeeper
              app.kubernetes.io/managed-by: pulumi
              app.kubernetes.io/name: zookeeper
              app.kubernetes.io/part-of: kafka-platform
              kafka-platform/environment: prod
              kafka-platform/system: amazon-api
          spec:
            affinity:
              podAntiAffinity:
                requiredDuringSchedulingIgnoredDuringExecution:
                  - labelSelector:
                      matchLabels:
                        app: zookeeper
                    topologyKey: kubernetes.io/hostname
            automountServiceAccountToken: false
            containers:
              - name: zookeeper
                command:
                  - zkServer.sh
                  - start-foreground
                env:
                  - name: ZOOCFGDIR
                    value: /run/kafka-platform
                  - name: ZOO_LOG_DIR
                    value: /tmp
                image: docker.io/library/zookeeper:3.8.4
                lifecycle:
                  preStop:
                    exec:
                      command:
                        - bash
                        - -c
                        - |-
                          serves() {
                            timeout 5 bash -c 'exec 3<>"/dev/tcp/$0/2181" && echo srvr >&3 && grep -q "^Mode: " <&3' "$1" 2>/dev/null
                          }
                          hosts=$(sed -n 's/^server\.[0-9]*=\([^:]*\):.*/\1/p' '/run/kafka-platform/zoo.cfg')
                          members=$(echo "$hosts" | wc -l)
                          [ "$members" -gt 2 ] || exit 0
                          while [ "$SECONDS" -lt 30 ] && serves 127.0.0.1; do
                            others=0
                            for host in $hosts; do
                              case "$host" in "$HOSTNAME".*) ;; *) serves "$host" && others=$((others + 1)) ;; esac
                            done
                            [ "$others" -le $((members / 2)) ] || exit 0
                            sleep 1
                          done
                          exit 0
                livenessProbe:
                  exec:
                    command:
                      - bash
                      - -c
                      - exec 3<>/dev/tcp/127.0.0.1/2181 && echo ruok >&3 && grep -q 'imok' <&3
                  failureThreshold: 6
                  periodSeconds: 10
                  timeoutSeconds: 5
                ports:
                  - name: tcp-client
                    containerPort: 2181
                  - name: tcp-peer
                    containerPort: 2888
                  - name: tcp-election
                    containerPort: 3888
                  - name: http-metrics
                    containerPort: 7070
                readinessProbe:
                  exec:
                    command:
                      - bash
                      - -c
                      - "exec 3<>/dev/tcp/127.0.0.1/2181 && echo srvr >&3 && grep -q '^Mode: ' <&3"
                  failureThreshold: 2
                  periodSeconds: 10
                  timeoutSeconds: 5
                resources:
                  limits:
                    cpu: 500m
                    memory: 1Gi
                  requests:
                    cpu: 200m
                    ephemeral-storage: 128Mi
                    memory: 512Mi
                securityContext:
                  allowPrivilegeEscalation: false
                  capabilities:
                    drop:
                      - ALL
                  readOnlyRootFilesystem: true
                startupProbe:
                  exec:
                    command:
                      - bash
                      - -c
                      - exec 3<>/dev/tcp/127.0.0.1/2181 && echo ruok >&3 && grep -q 'imok' <&3
                  failureThreshold: 300
                  periodSeconds: 2
                  timeoutSeconds: 5
                terminationMessagePolicy: FallbackToLogsOnError
                volumeMounts:
                  - name: data
                    mountPath: /data
                  - name: logs
                    mountPath: /datalog
                  - name: config
                    mountPath: /etc/kafka-platform
                    readOnly: true
                  - name: rendered
                    mountPath: /run/kafka-platform
                  - name: tmp
                    mountPath: /tmp
            enableServiceLinks: false
            initContainers:
              - name: prepare
                command:
                  - /bin/sh
                  - /etc/kafka-platform/init.sh
                image: docker.io/library/zookeeper:3.8.4
                resources:
                  limits:
                    cpu: 500m
                    memory: 1Gi
                  requests:
                    cpu: 200m
                    ephemeral-storage: 128Mi
                    memory: 512Mi
                securityContext:
                  allowPrivilegeEscalation: false
                  capabilities:
                    drop:
                      - ALL
                  readOnlyRootFilesystem: true
                terminationMessagePolicy: FallbackToLogsOnError
                volumeMounts:
                  - name: data
                    mountPath: /data
                  - name: logs
                    mountPath: /datalog
                  - name: config
                    mountPath: /etc/kafka-platform
                    readOnly: true
                  - name: rendered
                    mountPath: /run/kafka-platform
                  - name: tmp
                    mountPath: /tmp
            securityContext:
              fsGroup: 1000
              fsGroupChangePolicy: OnRootMismatch
              runAsGroup: 1000
              runAsNonRoot: true
              runAsUser: 1000
              seccompProfile:
                type: RuntimeDefault
            serviceAccountName: zookeeper
            terminationGracePeriodSeconds: 60
            topologySpreadConstraints:
              - labelSelector:
                  matchLabels:
                    app: zookeeper
                maxSkew: 1
                nodeTaintsPolicy: Honor
                topologyKey: topology.kubernetes.io/zone
                whenUnsatisfiable: ScheduleAnyway
            volumes:
              - name: config
                projected:
                  sources:
                    - configMap:
                        name: zookeeper-config
                    - configMap:
                        name: kafka-voters
                        optional: true
              - name: rendered
                emptyDir:
                  sizeLimit: 1Mi
              - name: tmp
                emptyDir: {}
        updateStrategy:
          type: OnDelete
        volumeClaimTemplates:
          - metadata:
              name: data
              labels:
                app: zookeeper
            spec:
              accessModes:
                - ReadWriteOnce
              resources:
                requests:
                  storage: 5Gi
          - metadata:
              name: logs
              labels:
                app: zookeeper
            spec:
              accessModes:
                - ReadWriteOnce
              resources:
                requests:
                  storage: 5Gi
  kafka:index:ZooKeeperEnsemble$kubernetes:batch/v1:Job::zookeeper-restart:
    parent: zookeeper
    provider: kubernetes
    dependsOn:
      - namespace
      - zookeeper-budget
      - zookeeper-nodes
    deleteBeforeReplace: true
    customTimeouts:
      create: 1140s
    inputs:
      apiVersion: batch/v1
      kind: Job
      metadata:
        name: kafka-restart-zookeeper-7be86e4f
        namespace: amazon-api
        annotations:
          pulumi.com/replaceUnready: "true"
        labels:
          app: kafka-agent
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka-agent
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: amazon-api
      spec:
        activeDeadlineSeconds: 1080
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
              kafka-platform/system: amazon-api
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
                  - '{"role":"zookeeper","sets":[{"name":"zookeeper","replicas":3,"existing":0,"restart":"changed"}],"members":["zookeeper-0.zookeeper.amazon-api.svc.cluster.local:2181","zookeeper-1.zookeeper.amazon-api.svc.cluster.local:2181","zookeeper-2.zookeeper.amazon-api.svc.cluster.local:2181"],"startTimeout":1260000,"checks":true}'
                  - --timeout
                  - 960000ms
                env:
                  - name: KAFKA_BROKERS
                    value: kafka-0.kafka-headless.amazon-api.svc.cluster.local:9092,kafka-1.kafka-headless.amazon-api.svc.cluster.local:9092,kafka-2.kafka-headless.amazon-api.svc.cluster.local:9092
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
  kafka:index:ZooKeeperEnsemble$kubernetes:core/v1:ConfigMap::zookeeper-config:
    parent: zookeeper
    provider: kubernetes
    dependsOn:
      - namespace
    inputs:
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: zookeeper-config
        namespace: amazon-api
        labels:
          app: zookeeper
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: zookeeper
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: amazon-api
      data:
        init.sh: "[4013 characters, sha256 59ff4e1bc03ad1fc]"
        java.env: |
          ZK_SERVER_HEAP=256
          SERVER_JVMFLAGS="-Xms256m -Xmx256m -XX:+UseG1GC -XX:MaxGCPauseMillis=50 -XX:+ExplicitGCInvokesConcurrent -XX:+ExitOnOutOfMemoryError -Djava.awt.headless=true -Djava.io.tmpdir=/tmp -Dsun.net.inetaddr.ttl=1"
          JMXDISABLE=true
        logback.xml: |
          <configuration>
            <appender name="console" class="ch.qos.logback.core.ConsoleAppender">
              <encoder>
                <pattern>[%d{ISO8601}] %level %msg \(%logger{0}\)%n</pattern>
              </encoder>
            </appender>
            <root level="INFO">
              <appender-ref ref="console"/>
            </root>
          </configuration>
        zoo.cfg: |
          # Time: a tick in milliseconds, and how many of them a follower may take to join and to answer.
          tickTime=2000
          initLimit=10
          syncLimit=5

          # Storage: snapshots and, on a volume of its own where there is one, the transaction log. Old ones are removed hourly.
          dataDir=/data/zookeeper
          dataLogDir=/datalog/zookeeper
          autopurge.snapRetainCount=3
          autopurge.purgeInterval=1

          # Clients. The admin server would open 8080.
          clientPort=2181
          maxClientCnxns=60
          4lw.commands.whitelist=ruok,srvr,stat,mntr
          admin.enableServer=false

          # Metrics.
          metricsProvider.className=org.apache.zookeeper.metrics.prometheus.PrometheusMetricsProvider
          metricsProvider.httpPort=7070
          metricsProvider.exportJvmInfo=true

          # Ensemble: members by pod name, with ids that make the first pod the leader, which a roll restarts last.
          standaloneEnabled=false
          reconfigEnabled=false
          quorumListenOnAllIPs=true
          server.100=zookeeper-0.zookeeper.amazon-api.svc.cluster.local:2888:3888
          server.99=zookeeper-1.zookeeper.amazon-api.svc.cluster.local:2888:3888
          server.98=zookeeper-2.zookeeper.amazon-api.svc.cluster.local:2888:3888
  kafka:index:ZooKeeperEnsemble$kubernetes:core/v1:Service::zookeeper-client:
    parent: zookeeper
    provider: kubernetes
    dependsOn:
      - namespace
    inputs:
      apiVersion: v1
      kind: Service
      metadata:
        name: zookeeper-client
        namespace: amazon-api
        annotations:
          pulumi.com/skipAwait: "true"
        labels:
          app: zookeeper
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: zookeeper
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: amazon-api
      spec:
        ports:
          - name: tcp-client
            port: 2181
            protocol: TCP
            targetPort: tcp-client
        selector:
          app: zookeeper
          app.kubernetes.io/part-of: kafka-platform
        type: ClusterIP
  kafka:index:ZooKeeperEnsemble$kubernetes:core/v1:Service::zookeeper-headless:
    parent: zookeeper
    provider: kubernetes
    dependsOn:
      - namespace
    inputs:
      apiVersion: v1
      kind: Service
      metadata:
        name: zookeeper
        namespace: amazon-api
        annotations:
          pulumi.com/skipAwait: "true"
        labels:
          app: zookeeper
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: zookeeper
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: amazon-api
      spec:
        clusterIP: None
        ports:
          - name: tcp-client
            port: 2181
            protocol: TCP
            targetPort: tcp-client
          - name: tcp-peer
            port: 2888
            protocol: TCP
            targetPort: tcp-peer
          - name: tcp-election
            port: 3888
            protocol: TCP
            targetPort: tcp-election
        publishNotReadyAddresses: true
        selector:
          app: zookeeper
          app.kubernetes.io/part-of: kafka-platform
  kafka:index:ZooKeeperEnsemble$kubernetes:core/v1:Service::zookeeper-metrics:
    parent: zookeeper
    provider: kubernetes
    dependsOn:
      - namespace
    inputs:
      apiVersion: v1
      kind: Service
      metadata:
        name: zookeeper-metrics
        namespace: amazon-api
        annotations:
          pulumi.com/skipAwait: "true"
        labels:
          app: zookeeper
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: zookeeper
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: amazon-api
      spec:
        ports:
          - name: http-metrics
            port: 7070
            protocol: TCP
            targetPort: http-metrics
        selector:
          app: zookeeper
          app.kubernetes.io/part-of: kafka-platform
        type: ClusterIP
  kafka:index:ZooKeeperEnsemble$kubernetes:core/v1:ServiceAccount::zookeeper-account:
    parent: zookeeper
    provider: kubernetes
    dependsOn:
      - namespace
    inputs:
      apiVersion: v1
      kind: ServiceAccount
      metadata:
        name: zookeeper
        namespace: amazon-api
        labels:
          app: zookeeper
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: zookeeper
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: amazon-api
      automountServiceAccountToken: false
  kafka:index:ZooKeeperEnsemble$kubernetes:policy/v1:PodDisruptionBudget::zookeeper-budget:
    parent: zookeeper
    provider: kubernetes
    dependsOn:
      - namespace
    inputs:
      apiVersion: policy/v1
      kind: PodDisruptionBudget
      metadata:
        name: zookeeper
        namespace: amazon-api
        labels:
          app: zookeeper
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: zookeeper
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: amazon-api
      spec:
        minAvailable: 2
        selector:
          matchLabels:
            app: zookeeper
            app.kubernetes.io/part-of: kafka-platform
        unhealthyPodEvictionPolicy: IfHealthyBudget
  kafka:index:ZooKeeperEnsemble::zookeeper:
    dependsOn:
      - namespace
      - preflight
  pulumi:index:Stash::applied:
    dependsOn:
      - clients
      - settle
      - topics
      - volumes
    inputs:
      input:
        format: 2
        number: 1
        podTemplates:
          kafka: 6f73c8fa
          zookeeper: 5757f889
        settings: "[the settings]"
  pulumi:index:Stash::steps:
    inputs:
      input:
        begun:
          - certificates.authority.generation: "1"
            certificates.authority.rotation: '"done"'
            certificates.issuer: "null"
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
          - "zookeeper × 3: 5757f889"
          - "kafka × 3: 6f73c8fa"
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
  namespace: amazon-api
  appliedShape: "[the settings]"
  bootstrap: kafka.amazon-api.svc.cluster.local:9092
  brokers: kafka-0.kafka-headless.amazon-api.svc.cluster.local:9092,kafka-1.kafka-headless.amazon-api.svc.cluster.local:9092,kafka-2.kafka-headless.amazon-api.svc.cluster.local:9092
  clientConfigMaps:
    amazon-api: amazon-api/kafka-client
  clientSecrets:
    amazon-api: amazon-api/kafka-client
  clusterId: mafb0KGmYh53k7imgaPd8w
  migration: zookeeper; next coordination.phase=controllers
  stepsFinished: 1
