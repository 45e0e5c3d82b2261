# What preset llm-analytics-hub, prod registers. `npm run golden:update` rewrites this file.
resources:
  kafka:index:KafkaAgent$kubernetes:core/v1:ConfigMap::agent-bundle-00000000:
    parent: agent
    provider: kubernetes
    dependsOn:
      - namespace-namespace
    ignoreChanges:
      - data
    aliases:
      - '{"name":"agent-bundle","type":"","stack":"","project":"","parenturn":"urn:pulumi:prod::kafka-platform::kafka:index:KafkaAgent::agent"}'
    inputs:
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: kafka-agent-00000000
        namespace: llm-analytics-hub
        labels:
          app: kafka-agent
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka-agent
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: llm-analytics-hub
      data:
        agent.mjs: // the agent's program
      immutable: true
  kafka:index:KafkaAgent$kubernetes:core/v1:ServiceAccount::agent-account:
    parent: agent
    provider: kubernetes
    dependsOn:
      - namespace-namespace
    inputs:
      apiVersion: v1
      kind: ServiceAccount
      metadata:
        name: kafka-agent
        namespace: llm-analytics-hub
        labels:
          app: kafka-agent
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka-agent
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: llm-analytics-hub
      automountServiceAccountToken: false
  kafka:index:KafkaAgent::agent:
    dependsOn:
      - certificates
      - logins
      - namespace
      - users
  kafka:index:KafkaBalance$kubernetes:apps/v1:Deployment::balance-guard:
    parent: balance
    provider: kubernetes
    dependsOn:
      - balance-account
      - balance-binding
      - balance-role
      - namespace-namespace
    customTimeouts:
      create: 1200s
      update: 1200s
    inputs:
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: kafka-disk-guard
        namespace: llm-analytics-hub
        annotations:
          pulumi.com/skipAwait: "true"
        labels:
          app: kafka-disk-guard
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka-disk-guard
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: llm-analytics-hub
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
              kafka-platform/system: llm-analytics-hub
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
                  - '{"free":5,"expand":null,"declared":{"claims":["data-kafka-0","data-kafka-1","data-kafka-2"],"bytes":536870912000},"pacing":{"burstBytes":4194352,"meterMs":13000},"throttle":52428800,"port":8080}'
                  - --client-config
                  - /etc/kafka-platform/login/client.properties
                env:
                  - name: KAFKA_BROKERS
                    value: kafka-0.kafka-headless.llm-analytics-hub.svc.cluster.local:9092,kafka-1.kafka-headless.llm-analytics-hub.svc.cluster.local:9092,kafka-2.kafka-headless.llm-analytics-hub.svc.cluster.local:9092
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
                    cpu: "8"
                    memory: 160Mi
                  requests:
                    cpu: "0"
                    ephemeral-storage: 128Mi
                    memory: "0"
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
                    mountPath: /etc/kafka-platform/login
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
              - name: secrets-0
                secret:
                  secretName: kafka-admin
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
      - namespace-namespace
    inputs:
      apiVersion: batch/v1
      kind: CronJob
      metadata:
        name: kafka-balance
        namespace: llm-analytics-hub
        labels:
          app: kafka-agent
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka-agent
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: llm-analytics-hub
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
                  kafka-platform/system: llm-analytics-hub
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
                      - '{"action":"scheduled","replicas":3,"volumeBytes":536870912000,"within":10,"throttle":52428800,"keepFree":0.1}'
                      - --timeout
                      - 14400000ms
                      - --client-config
                      - /etc/kafka-platform/login/client.properties
                    env:
                      - name: KAFKA_BROKERS
                        value: kafka-0.kafka-headless.llm-analytics-hub.svc.cluster.local:9092,kafka-1.kafka-headless.llm-analytics-hub.svc.cluster.local:9092,kafka-2.kafka-headless.llm-analytics-hub.svc.cluster.local:9092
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
                        cpu: "8"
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
                      - name: secrets-0
                        mountPath: /etc/kafka-platform/login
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
                  - name: secrets-0
                    secret:
                      secretName: kafka-admin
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
      - namespace-namespace
    inputs:
      apiVersion: v1
      kind: ServiceAccount
      metadata:
        name: kafka-balance
        namespace: llm-analytics-hub
        labels:
          app: kafka-agent
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka-agent
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: llm-analytics-hub
      automountServiceAccountToken: false
  kafka:index:KafkaBalance$kubernetes:rbac.authorization.k8s.io/v1:Role::balance-role:
    parent: balance
    provider: kubernetes
    dependsOn:
      - namespace-namespace
    inputs:
      apiVersion: rbac.authorization.k8s.io/v1
      kind: Role
      metadata:
        name: kafka-balance
        namespace: llm-analytics-hub
        labels:
          app: kafka-agent
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka-agent
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: llm-analytics-hub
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
      - namespace-namespace
    inputs:
      apiVersion: rbac.authorization.k8s.io/v1
      kind: RoleBinding
      metadata:
        name: kafka-balance
        namespace: llm-analytics-hub
        labels:
          app: kafka-agent
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka-agent
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: llm-analytics-hub
      roleRef:
        kind: Role
        name: kafka-balance
        apiGroup: rbac.authorization.k8s.io
      subjects:
        - kind: ServiceAccount
          name: kafka-balance
          namespace: llm-analytics-hub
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
      - brokers-external-bootstrap
      - brokers-external-broker-0
      - brokers-external-broker-1
      - brokers-external-broker-2
      - brokers-headless
      - brokers-zone-binding
      - brokers-zone-role
      - cluster
      - namespace-namespace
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
        namespace: llm-analytics-hub
        annotations:
          kafka-platform/volumes: data=500Gi,logs=100Gi
          pulumi.com/deletionPropagationPolicy: orphan
          pulumi.com/skipAwait: "true"
        labels:
          app: kafka
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: llm-analytics-hub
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
              kafka-platform/config: ba07a2a5
              sidecar.istio.io/nativeSidecar: "true"
              traffic.sidecar.istio.io/excludeInboundPorts: 9080,7071
              traffic.sidecar.istio.io/excludeOutboundPorts: "9080"
            labels:
              app: kafka
              app.kubernetes.io/managed-by: pulumi
              app.kubernetes.io/name: kafka
              app.kubernetes.io/part-of: kafka-platform
              kafka-platform/environment: prod
              kafka-platform/system: llm-analytics-hub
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
                  - KAFKA_HEAP_OPTS=-Xms8g -Xmx8g
                  - KAFKA_JVM_PERFORMANCE_OPTS=-server -XX:+UseG1GC -XX:MaxGCPauseMillis=20 -XX:InitiatingHeapOccupancyPercent=35 -XX:G1HeapRegionSize=16M -XX:MetaspaceSize=96m -XX:MinMetaspaceFreeRatio=50 -XX:MaxMetaspaceFreeRatio=80 -XX:+ExplicitGCInvokesConcurrent -XX:+ExitOnOutOfMemoryError -XX:ErrorFile=/var/log/kafka/hs_err_pid%p.log -Xlog:gc:file=/var/log/kafka/gc.log:time,tags:filecount=10,filesize=100M -Djava.awt.headless=true -Djava.io.tmpdir=/tmp -Dsun.net.inetaddr.ttl=1 -javaagent:/opt/metrics/reporter.jar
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
                  - name: tcp-external
                    containerPort: 9094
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
                    cpu: "4"
                    memory: 16Gi
                  requests:
                    cpu: "2"
                    ephemeral-storage: 128Mi
                    memory: 16Gi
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
                  - name: secrets
                    mountPath: /run/secrets/kafka-platform/nodes
                    readOnly: true
                  - name: certificates
                    mountPath: /run/secrets/kafka-platform/certificates
                    readOnly: true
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
                    cpu: "8"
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
                  - name: secrets
                    mountPath: /run/secrets/kafka-platform/nodes
                    readOnly: true
                  - name: certificates
                    mountPath: /run/secrets/kafka-platform/certificates
                    readOnly: true
            enableServiceLinks: false
            initContainers:
              - name: zone
                command:
                  - node
                  - /etc/kafka-platform/zone.mjs
                env:
                  - name: NODE_NAME
                    valueFrom:
                      fieldRef:
                        fieldPath: spec.nodeName
                image: docker.io/library/node:24.21.0-bookworm-slim
                resources:
                  limits:
                    cpu: "8"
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
                  - name: config
                    mountPath: /etc/kafka-platform
                    readOnly: true
                  - name: rendered
                    mountPath: /run/kafka-platform
                  - name: node-access
                    mountPath: /run/secrets/kafka-platform/node
                    readOnly: true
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
              - name: secrets
                secret:
                  secretName: kafka-nodes
              - name: certificates
                projected:
                  sources:
                    - secret:
                        name: kafka-certificate
                        items:
                          - key: tls-combined.pem
                            path: tls-combined.pem
                    - configMap:
                        name: kafka-trust-1
                        items:
                          - key: ca.crt
                            path: ca.crt
              - name: rendered
                emptyDir:
                  sizeLimit: 1Mi
              - name: tmp
                emptyDir: {}
              - name: node-access
                projected:
                  sources:
                    - serviceAccountToken:
                        expirationSeconds: 600
                        path: token
                    - configMap:
                        name: kube-root-ca.crt
                        items:
                          - key: ca.crt
                            path: ca.crt
              - name: metrics
                configMap:
                  name: kafka-metrics-78caad8a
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
                  storage: 500Gi
              storageClassName: fast-ssd
          - metadata:
              name: logs
              labels:
                app: kafka
            spec:
              accessModes:
                - ReadWriteOnce
              resources:
                requests:
                  storage: 100Gi
              storageClassName: fast-ssd
  kafka:index:KafkaBrokers$kubernetes:batch/v1:Job::brokers-restart:
    parent: brokers
    provider: kubernetes
    dependsOn:
      - brokers-budget
      - brokers-nodes
      - namespace-namespace
    deleteBeforeReplace: true
    customTimeouts:
      create: 1380s
    inputs:
      apiVersion: batch/v1
      kind: Job
      metadata:
        name: kafka-restart-brokers-8be336b9
        namespace: llm-analytics-hub
        annotations:
          pulumi.com/replaceUnready: "true"
        labels:
          app: kafka-agent
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka-agent
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: llm-analytics-hub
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
              kafka-platform/system: llm-analytics-hub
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
                  - --client-config
                  - /etc/kafka-platform/login/client.properties
                env:
                  - name: KAFKA_BROKERS
                    value: kafka-0.kafka-headless.llm-analytics-hub.svc.cluster.local:9092,kafka-1.kafka-headless.llm-analytics-hub.svc.cluster.local:9092,kafka-2.kafka-headless.llm-analytics-hub.svc.cluster.local:9092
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
                    cpu: "8"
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
                  - name: secrets-0
                    mountPath: /etc/kafka-platform/login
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
              - name: secrets-0
                secret:
                  secretName: kafka-admin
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
      - namespace-namespace
    inputs:
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: kafka-config
        namespace: llm-analytics-hub
        labels:
          app: kafka
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: llm-analytics-hub
      data:
        admin.properties: |
          # Where: this node, at the listener that the platform itself uses.
          bootstrap.servers=localhost:9092
          security.protocol=SASL_SSL

          # Trust: the authority of the nodes.
          ssl.truststore.type=PEM
          ssl.truststore.location=/run/secrets/kafka-platform/certificates/ca.crt

          # Login: the password stands in a mounted file.
          config.providers=secret
          config.providers.secret.class=org.apache.kafka.common.config.provider.DirectoryConfigProvider
          config.providers.secret.param.allowed.paths=/run/secrets/kafka-platform/nodes
          sasl.mechanism=SCRAM-SHA-512
          sasl.jaas.config=org.apache.kafka.common.security.scram.ScramLoginModule required username="kafka-admin" password="${secret:/run/secrets/kafka-platform/nodes:admin-password}";
        init.sh: "[12517 characters, sha256 d30b35766061c5e4]"
        log4j.properties: |
          log4j.rootLogger=INFO, console, file
          log4j.appender.console=org.apache.log4j.ConsoleAppender
          log4j.appender.console.layout=org.apache.log4j.PatternLayout
          log4j.appender.console.layout.ConversionPattern=[%d] %p %m (%c)%n
          log4j.logger.kafka.request.logger=WARN
          log4j.logger.kafka.network.RequestChannel$=WARN
          log4j.logger.state.change.logger=WARN
          log4j.appender.file=org.apache.log4j.RollingFileAppender
          log4j.appender.file.File=/var/log/kafka/server.log
          log4j.appender.file.MaxFileSize=100MB
          log4j.appender.file.MaxBackupIndex=10
          log4j.appender.file.layout=org.apache.log4j.PatternLayout
          log4j.appender.file.layout.ConversionPattern=[%d] %p %m (%c)%n
          log4j.logger.kafka.authorizer.logger=DEBUG, audit
          log4j.additivity.kafka.authorizer.logger=false
          log4j.appender.audit=org.apache.log4j.RollingFileAppender
          log4j.appender.audit.File=/var/log/kafka/audit.log
          log4j.appender.audit.MaxFileSize=100MB
          log4j.appender.audit.MaxBackupIndex=10
          log4j.appender.audit.layout=org.apache.log4j.PatternLayout
          log4j.appender.audit.layout.ConversionPattern=[%d] %p %m (%c)%n
          log4j.appender.audit.filter.01=org.apache.log4j.varia.StringMatchFilter
          log4j.appender.audit.filter.01.StringToMatch=is Denied
          log4j.appender.audit.filter.02=org.apache.log4j.varia.StringMatchFilter
          log4j.appender.audit.filter.02.StringToMatch=is Allowed operation = CREATE
          log4j.appender.audit.filter.03=org.apache.log4j.varia.StringMatchFilter
          log4j.appender.audit.filter.03.StringToMatch=is Allowed operation = DELETE
          log4j.appender.audit.filter.04=org.apache.log4j.varia.StringMatchFilter
          log4j.appender.audit.filter.04.StringToMatch=is Allowed operation = ALTER
          log4j.appender.audit.filter.05=org.apache.log4j.varia.StringMatchFilter
          log4j.appender.audit.filter.05.StringToMatch=is Allowed Operation = Create
          log4j.appender.audit.filter.06=org.apache.log4j.varia.StringMatchFilter
          log4j.appender.audit.filter.06.StringToMatch=is Allowed Operation = Delete
          log4j.appender.audit.filter.07=org.apache.log4j.varia.StringMatchFilter
          log4j.appender.audit.filter.07.StringToMatch=is Allowed Operation = Alter
          log4j.appender.audit.filter.08=org.apache.log4j.varia.DenyAllFilter
        revision: ba07a2a5
        server.properties: |
          # Identity: the init script puts in the id and the name of each pod.
          broker.id=@NODE_ID@

          # ZooKeeper: every member of the ensemble by pod name, and time for the first of them to come up.
          zookeeper.connect=zookeeper-0.zookeeper.llm-analytics-hub.svc.cluster.local:2281,zookeeper-1.zookeeper.llm-analytics-hub.svc.cluster.local:2281,zookeeper-2.zookeeper.llm-analytics-hub.svc.cluster.local:2281
          zookeeper.session.timeout.ms=18000
          zookeeper.connection.timeout.ms=60000
          zookeeper.ssl.client.enable=true
          zookeeper.clientCnxnSocket=org.apache.zookeeper.ClientCnxnSocketNetty
          zookeeper.ssl.keystore.type=PEM
          zookeeper.ssl.keystore.location=/run/secrets/kafka-platform/certificates/tls-combined.pem
          zookeeper.ssl.truststore.type=PEM
          zookeeper.ssl.truststore.location=/run/secrets/kafka-platform/certificates/ca.crt
          zookeeper.ssl.protocol=TLSv1.3
          zookeeper.ssl.endpoint.identification.algorithm=HTTPS

          # Listeners: each pod advertises its own name, never the load-balanced Service.
          listeners=CLIENT_TLS://:9092,REPLICATION_TLS://:9091,EXTERNAL://:9094
          advertised.listeners=CLIENT_TLS://@POD@.kafka-headless.llm-analytics-hub.svc.cluster.local:9092,REPLICATION_TLS://@POD@.kafka-headless.llm-analytics-hub.svc.cluster.local:9091,EXTERNAL://kafka-@NODE_ID@.example.com:9094
          listener.security.protocol.map=CLIENT_TLS:SASL_SSL,REPLICATION_TLS:SASL_SSL,EXTERNAL:SASL_SSL
          inter.broker.listener.name=REPLICATION_TLS

          # Secrets: passwords stand in files that only these references name.
          config.providers=secret
          config.providers.secret.class=org.apache.kafka.common.config.provider.DirectoryConfigProvider
          config.providers.secret.param.allowed.paths=/run/secrets/kafka-platform/nodes

          # Encryption: keys stand in files that a renewal replaces.
          ssl.keystore.type=PEM
          ssl.keystore.location=/run/secrets/kafka-platform/certificates/tls-combined.pem
          ssl.truststore.type=PEM
          ssl.truststore.location=/run/secrets/kafka-platform/certificates/ca.crt
          ssl.enabled.protocols=TLSv1.3,TLSv1.2
          ssl.cipher.suites=TLS_AES_256_GCM_SHA384,TLS_AES_128_GCM_SHA256,TLS_ECDHE_ECDSA_WITH_AES_256_GCM_SHA384,TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256
          ssl.endpoint.identification.algorithm=https
          ssl.allow.san.changes=true

          # Logins: clients by SCRAM; nodes by certificates or SCRAM, at controllers, which know no SCRAM, by PLAIN.
          listener.name.client_tls.sasl.enabled.mechanisms=SCRAM-SHA-512
          listener.name.client_tls.scram-sha-512.sasl.jaas.config=org.apache.kafka.common.security.scram.ScramLoginModule required;
          listener.name.external.sasl.enabled.mechanisms=SCRAM-SHA-512
          listener.name.external.scram-sha-512.sasl.jaas.config=org.apache.kafka.common.security.scram.ScramLoginModule required;
          listener.name.replication_tls.sasl.enabled.mechanisms=SCRAM-SHA-512
          listener.name.replication_tls.scram-sha-512.sasl.jaas.config=org.apache.kafka.common.security.scram.ScramLoginModule required username="kafka-broker" password="${secret:/run/secrets/kafka-platform/nodes:broker-password}";
          sasl.mechanism.inter.broker.protocol=SCRAM-SHA-512

          # Rights: what no entry allows is denied; nodes and the admin need no entries.
          authorizer.class.name=kafka.security.authorizer.AclAuthorizer
          super.users=User:kafka-broker;User:kafka-admin
          allow.everyone.if.no.acl.found=false

          # Storage: sub-directories of the volume, so that lost+found is not taken for a partition.
          log.dirs=/var/lib/kafka/data/kafka-log0

          # Durability: an acknowledged record survives the loss of a broker.
          default.replication.factor=3
          min.insync.replicas=2
          unclean.leader.election.enable=false

          # Topics that do not say otherwise.
          num.partitions=8
          compression.type=lz4
          log.retention.ms=604800000
          log.roll.ms=604800000
          log.retention.bytes=1610612736
          auto.create.topics.enable=false
          delete.topic.enable=true

          # Balance: leadership returns to the preferred replicas after a roll.
          auto.leader.rebalance.enable=true
          leader.imbalance.check.interval.seconds=300
          leader.imbalance.per.broker.percentage=10

          # Metrics: what rules and dashboards read, and nothing that there is one of for each partition.
          metric.reporters=io.strimzi.kafka.metrics.prometheus.ServerKafkaMetricsReporter,org.apache.kafka.common.metrics.JmxReporter
          kafka.metrics.reporters=io.strimzi.kafka.metrics.prometheus.ServerYammerMetricsReporter
          prometheus.metrics.reporter.listener=http://:7071
          prometheus.metrics.reporter.allowlist=kafka_server_replicamanager_.*,kafka_server_brokertopicmetrics_.*,kafka_server_kafkarequesthandlerpool.*,kafka_server_kafkaserver_.*,kafka_server_replicafetchermanager.*,kafka_server_raft_metrics.*,kafka_server_broker_metadata_metrics.*,kafka_server_sessionexpirelistener.*,kafka_controller_.*,kafka_network_requestmetrics_(totaltimems|localtimems|requestspersec|errorspersec).*,kafka_network_socketserver.*,kafka_network_requestchannel.*,kafka_log_logmanager.*,kafka_log_logcleaner.*

          # Rack: replicas are spread over zones, and a consumer that names its client.rack reads from its own.
          broker.rack=@ZONE@
          replica.selector.class=org.apache.kafka.common.replica.RackAwareReplicaSelector

          # Internal topics are as safe as the others, as far as the number of brokers allows.
          offsets.topic.replication.factor=3
          offsets.retention.minutes=129600
          transaction.state.log.replication.factor=3
          transaction.state.log.min.isr=2

          # Threads of the request path, and those that read logs in parallel after a crash.
          num.network.threads=8
          num.io.threads=16
          num.recovery.threads.per.data.dir=4

          # Socket buffers at Kafka's defaults, written out as the place to tune them.
          socket.send.buffer.bytes=102400
          socket.receive.buffer.bytes=102400
          socket.request.max.bytes=104857600
          replica.socket.receive.buffer.bytes=65536

          # Leaders move away before a stop; a start waits for the quorum, as controllers may still pull their image.
          controlled.shutdown.enable=true
          initial.broker.registration.timeout.ms=300000

          # kafka.config of the stack file.
          log.segment.bytes=268435456
        zone.mjs: |
          // Writes the zone of this pod's node to a file, from which broker.rack is filled in.
          import { readFileSync, writeFileSync } from "node:fs";
          import { request } from "node:https";

          const { NODE_NAME: node = "", KUBERNETES_SERVICE_HOST: host = "kubernetes.default.svc" } = process.env;
          const { KUBERNETES_SERVICE_PORT: port = "443", TERMINATION_LOG: log = "/dev/termination-log" } = process.env;
          const read = (name) => readFileSync(`/run/secrets/kafka-platform/node/${name}`, "utf8").trim();

          function refuse(reason) {
            console.error(`refused: ${reason}`);
            try {
              writeFileSync(log, `refused: ${reason}\n`);
            } catch {}
            process.exit(1);
          }

          const path = `/api/v1/nodes/${encodeURIComponent(node)}`;
          const headers = { authorization: `Bearer ${read("token")}`, accept: "application/json" };
          const call = request({ host, port, path, headers, ca: read("ca.crt"), timeout: 10_000 }, (answer) => {
            let text = "";
            answer.setEncoding("utf8");
            answer.on("data", (part) => (text += part));
            answer.on("end", () => {
              let body = {};
              try {
                body = JSON.parse(text);
              } catch {}
              if (answer.statusCode === 403)
                refuse(`may not read node ${node} (${body.message}): allow it, or list the zones in rackAwareness.zones`);
              if (answer.statusCode !== 200) refuse(`node ${node}: the API server answered ${answer.statusCode} ${body.message ?? ""}`);
              const zone = body.metadata?.labels?.["topology.kubernetes.io/zone"] ?? "";
              if (!/^[A-Za-z0-9._-]+$/.test(zone))
                refuse(`node ${node} has no label topology.kubernetes.io/zone: label it, or list the zones in rackAwareness.zones`);
              writeFileSync("/run/kafka-platform/zone", zone);
              console.log(`node ${node} is in zone ${zone}`);
            });
          });
          call.on("timeout", () => call.destroy(new Error("no answer within 10 s")));
          call.on("error", (error) => refuse(`node ${node}: ${error.message}`));
          call.end();
  kafka:index:KafkaBrokers$kubernetes:core/v1:Service::brokers-bootstrap:
    parent: brokers
    provider: kubernetes
    dependsOn:
      - namespace-namespace
    inputs:
      apiVersion: v1
      kind: Service
      metadata:
        name: kafka
        namespace: llm-analytics-hub
        annotations:
          pulumi.com/skipAwait: "true"
        labels:
          app: kafka
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: llm-analytics-hub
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
      - namespace-namespace
    inputs:
      apiVersion: v1
      kind: Service
      metadata:
        name: kafka-0
        namespace: llm-analytics-hub
        annotations:
          pulumi.com/skipAwait: "true"
        labels:
          app: kafka
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: llm-analytics-hub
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
      - namespace-namespace
    inputs:
      apiVersion: v1
      kind: Service
      metadata:
        name: kafka-1
        namespace: llm-analytics-hub
        annotations:
          pulumi.com/skipAwait: "true"
        labels:
          app: kafka
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: llm-analytics-hub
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
      - namespace-namespace
    inputs:
      apiVersion: v1
      kind: Service
      metadata:
        name: kafka-2
        namespace: llm-analytics-hub
        annotations:
          pulumi.com/skipAwait: "true"
        labels:
          app: kafka
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: llm-analytics-hub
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
  kafka:index:KafkaBrokers$kubernetes:core/v1:Service::brokers-external-bootstrap:
    parent: brokers
    provider: kubernetes
    dependsOn:
      - namespace-namespace
    inputs:
      apiVersion: v1
      kind: Service
      metadata:
        name: kafka-external
        namespace: llm-analytics-hub
        annotations:
          pulumi.com/skipAwait: "true"
        labels:
          app: kafka
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: llm-analytics-hub
      spec:
        externalTrafficPolicy: Cluster
        ports:
          - name: tcp-external
            port: 9094
            protocol: TCP
            targetPort: tcp-external
        publishNotReadyAddresses: false
        selector:
          app: kafka
          app.kubernetes.io/part-of: kafka-platform
        type: LoadBalancer
  kafka:index:KafkaBrokers$kubernetes:core/v1:Service::brokers-external-broker-0:
    parent: brokers
    provider: kubernetes
    dependsOn:
      - namespace-namespace
    inputs:
      apiVersion: v1
      kind: Service
      metadata:
        name: kafka-0-external
        namespace: llm-analytics-hub
        annotations:
          pulumi.com/skipAwait: "true"
        labels:
          app: kafka
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: llm-analytics-hub
      spec:
        externalTrafficPolicy: Cluster
        ports:
          - name: tcp-external
            port: 9094
            protocol: TCP
            targetPort: tcp-external
        publishNotReadyAddresses: true
        selector:
          statefulset.kubernetes.io/pod-name: kafka-0
        type: LoadBalancer
  kafka:index:KafkaBrokers$kubernetes:core/v1:Service::brokers-external-broker-1:
    parent: brokers
    provider: kubernetes
    dependsOn:
      - namespace-namespace
    inputs:
      apiVersion: v1
      kind: Service
      metadata:
        name: kafka-1-external
        namespace: llm-analytics-hub
        annotations:
          pulumi.com/skipAwait: "true"
        labels:
          app: kafka
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: llm-analytics-hub
      spec:
        externalTrafficPolicy: Cluster
        ports:
          - name: tcp-external
            port: 9094
            protocol: TCP
            targetPort: tcp-external
        publishNotReadyAddresses: true
        selector:
          statefulset.kubernetes.io/pod-name: kafka-1
        type: LoadBalancer
  kafka:index:KafkaBrokers$kubernetes:core/v1:Service::brokers-external-broker-2:
    parent: brokers
    provider: kubernetes
    dependsOn:
      - namespace-namespace
    inputs:
      apiVersion: v1
      kind: Service
      metadata:
        name: kafka-2-external
        namespace: llm-analytics-hub
        annotations:
          pulumi.com/skipAwait: "true"
        labels:
          app: kafka
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: llm-analytics-hub
      spec:
        externalTrafficPolicy: Cluster
        ports:
          - name: tcp-external
            port: 9094
            protocol: TCP
            targetPort: tcp-external
        publishNotReadyAddresses: true
        selector:
          statefulset.kubernetes.io/pod-name: kafka-2
        type: LoadBalancer
  kafka:index:KafkaBrokers$kubernetes:core/v1:Service::brokers-headless:
    parent: brokers
    provider: kubernetes
    dependsOn:
      - namespace-namespace
    inputs:
      apiVersion: v1
      kind: Service
      metadata:
        name: kafka-headless
        namespace: llm-analytics-hub
        annotations:
          pulumi.com/skipAwait: "true"
        labels:
          app: kafka
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: llm-analytics-hub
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
      - namespace-namespace
    inputs:
      apiVersion: v1
      kind: ServiceAccount
      metadata:
        name: kafka
        namespace: llm-analytics-hub
        labels:
          app: kafka
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: llm-analytics-hub
      automountServiceAccountToken: false
  kafka:index:KafkaBrokers$kubernetes:policy/v1:PodDisruptionBudget::brokers-budget:
    parent: brokers
    provider: kubernetes
    dependsOn:
      - namespace-namespace
    inputs:
      apiVersion: policy/v1
      kind: PodDisruptionBudget
      metadata:
        name: kafka
        namespace: llm-analytics-hub
        labels:
          app: kafka
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: llm-analytics-hub
      spec:
        maxUnavailable: 1
        selector:
          matchLabels:
            app: kafka
            app.kubernetes.io/part-of: kafka-platform
        unhealthyPodEvictionPolicy: IfHealthyBudget
  kafka:index:KafkaBrokers$kubernetes:rbac.authorization.k8s.io/v1:ClusterRole::brokers-zone-role:
    parent: brokers
    provider: kubernetes
    inputs:
      apiVersion: rbac.authorization.k8s.io/v1
      kind: ClusterRole
      metadata:
        name: llm-analytics-hub-kafka-zone
        labels:
          app: kafka
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: llm-analytics-hub
      rules:
        - apiGroups:
            - ""
          resources:
            - nodes
          verbs:
            - get
  kafka:index:KafkaBrokers$kubernetes:rbac.authorization.k8s.io/v1:ClusterRoleBinding::brokers-zone-binding:
    parent: brokers
    provider: kubernetes
    dependsOn:
      - brokers-zone-role
      - namespace-namespace
    inputs:
      apiVersion: rbac.authorization.k8s.io/v1
      kind: ClusterRoleBinding
      metadata:
        name: llm-analytics-hub-kafka-zone
        labels:
          app: kafka
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: llm-analytics-hub
      roleRef:
        kind: ClusterRole
        name: llm-analytics-hub-kafka-zone
        apiGroup: rbac.authorization.k8s.io
      subjects:
        - kind: ServiceAccount
          name: kafka
          namespace: llm-analytics-hub
  kafka:index:KafkaBrokers::brokers:
    dependsOn:
      - certificates
      - logins
      - namespace
      - node-metrics
      - preflight
      - sidecar
      - users
      - zookeeper
  kafka:index:KafkaCertificates$kubernetes:cert-manager.io/v1:Certificate::certificates-anchor:
    parent: certificates
    provider: kubernetes
    dependsOn:
      - certificates-issuer
      - namespace-namespace
    inputs:
      apiVersion: cert-manager.io/v1
      kind: Certificate
      metadata:
        name: kafka-ca-anchor
        namespace: llm-analytics-hub
        annotations:
          pulumi.com/waitFor: condition=Ready
        labels:
          app: kafka
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: llm-analytics-hub
      spec:
        commonName: kafka-ca-anchor
        duration: 4380h
        issuerRef:
          kind: Issuer
          name: kafka-ca
          group: cert-manager.io
        privateKey:
          algorithm: ECDSA
          rotationPolicy: Always
          size: 256
        secretName: kafka-ca-anchor
        usages:
          - digital signature
          - code signing
  kafka:index:KafkaCertificates$kubernetes:cert-manager.io/v1:Certificate::certificates-ca:
    parent: certificates
    provider: kubernetes
    dependsOn:
      - namespace-namespace
    protect: true
    inputs:
      apiVersion: cert-manager.io/v1
      kind: Certificate
      metadata:
        name: kafka-ca
        namespace: llm-analytics-hub
        annotations:
          pulumi.com/waitFor: condition=Ready
        labels:
          app: kafka
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: llm-analytics-hub
      spec:
        commonName: kafka-ca
        duration: 87600h
        isCA: true
        issuerRef:
          kind: Issuer
          name: kafka-root
          group: cert-manager.io
        privateKey:
          algorithm: ECDSA
          rotationPolicy: Never
          size: 256
        renewBefore: 8760h
        secretName: kafka-ca
  kafka:index:KafkaCertificates$kubernetes:cert-manager.io/v1:Certificate::certificates-kafka:
    parent: certificates
    provider: kubernetes
    dependsOn:
      - namespace-namespace
    inputs:
      apiVersion: cert-manager.io/v1
      kind: Certificate
      metadata:
        name: kafka-certificate
        namespace: llm-analytics-hub
        annotations:
          pulumi.com/waitFor: condition=Ready
        labels:
          app: kafka
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: llm-analytics-hub
      spec:
        additionalOutputFormats:
          - type: CombinedPEM
        commonName: kafka-broker
        dnsNames:
          - kafka-0.kafka-headless
          - kafka-1.kafka-headless
          - kafka-2.kafka-headless
          - "*.kafka-headless.llm-analytics-hub"
          - "*.kafka-headless.llm-analytics-hub.svc"
          - "*.kafka-headless.llm-analytics-hub.svc.cluster.local"
          - kafka-headless
          - kafka-headless.llm-analytics-hub
          - kafka-headless.llm-analytics-hub.svc
          - kafka-headless.llm-analytics-hub.svc.cluster.local
          - kafka
          - kafka.llm-analytics-hub
          - kafka.llm-analytics-hub.svc
          - kafka.llm-analytics-hub.svc.cluster.local
          - kafka-0
          - kafka-0.llm-analytics-hub
          - kafka-0.llm-analytics-hub.svc
          - kafka-0.llm-analytics-hub.svc.cluster.local
          - kafka-1
          - kafka-1.llm-analytics-hub
          - kafka-1.llm-analytics-hub.svc
          - kafka-1.llm-analytics-hub.svc.cluster.local
          - kafka-2
          - kafka-2.llm-analytics-hub
          - kafka-2.llm-analytics-hub.svc
          - kafka-2.llm-analytics-hub.svc.cluster.local
          - localhost
          - kafka-0.example.com
          - kafka-1.example.com
          - kafka-2.example.com
          - kafka.example.com
        duration: 2160h
        issuerRef:
          kind: Issuer
          name: kafka-ca
          group: cert-manager.io
        keystores:
          jks:
            create: true
            passwordSecretRef:
              name: kafka-stores
              key: password
        privateKey:
          algorithm: ECDSA
          encoding: PKCS8
          rotationPolicy: Always
          size: 256
        renewBefore: 720h
        secretName: kafka-certificate
        usages:
          - digital signature
          - server auth
          - client auth
  kafka:index:KafkaCertificates$kubernetes:cert-manager.io/v1:Certificate::certificates-zookeeper:
    parent: certificates
    provider: kubernetes
    dependsOn:
      - namespace-namespace
    inputs:
      apiVersion: cert-manager.io/v1
      kind: Certificate
      metadata:
        name: zookeeper-certificate
        namespace: llm-analytics-hub
        annotations:
          pulumi.com/waitFor: condition=Ready
        labels:
          app: kafka
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: llm-analytics-hub
      spec:
        additionalOutputFormats:
          - type: CombinedPEM
        commonName: kafka-broker
        dnsNames:
          - zookeeper-0.zookeeper
          - zookeeper-1.zookeeper
          - zookeeper-2.zookeeper
          - "*.zookeeper.llm-analytics-hub"
          - "*.zookeeper.llm-analytics-hub.svc"
          - "*.zookeeper.llm-analytics-hub.svc.cluster.local"
          - zookeeper
          - zookeeper.llm-analytics-hub
          - zookeeper.llm-analytics-hub.svc
          - zookeeper.llm-analytics-hub.svc.cluster.local
          - zookeeper-client
          - zookeeper-client.llm-analytics-hub
          - zookeeper-client.llm-analytics-hub.svc
          - zookeeper-client.llm-analytics-hub.svc.cluster.local
          - localhost
        duration: 2160h
        issuerRef:
          kind: Issuer
          name: kafka-ca
          group: cert-manager.io
        keystores:
          jks:
            create: true
            passwordSecretRef:
              name: kafka-stores
              key: password
        privateKey:
          algorithm: ECDSA
          encoding: PKCS8
          rotationPolicy: Always
          size: 256
        renewBefore: 720h
        secretName: zookeeper-certificate
        usages:
          - digital signature
          - server auth
          - client auth
  kafka:index:KafkaCertificates$kubernetes:cert-manager.io/v1:Issuer::certificates-issuer:
    parent: certificates
    provider: kubernetes
    dependsOn:
      - namespace-namespace
    inputs:
      apiVersion: cert-manager.io/v1
      kind: Issuer
      metadata:
        name: kafka-ca
        namespace: llm-analytics-hub
        labels:
          app: kafka
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: llm-analytics-hub
      spec:
        ca:
          secretName: kafka-ca
  kafka:index:KafkaCertificates$kubernetes:cert-manager.io/v1:Issuer::certificates-root:
    parent: certificates
    provider: kubernetes
    dependsOn:
      - namespace-namespace
    inputs:
      apiVersion: cert-manager.io/v1
      kind: Issuer
      metadata:
        name: kafka-root
        namespace: llm-analytics-hub
        labels:
          app: kafka
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: llm-analytics-hub
      spec:
        selfSigned: {}
  kafka:index:KafkaCertificates$kubernetes:core/v1:ConfigMap::certificates-trust-1:
    parent: certificates
    provider: kubernetes
    dependsOn:
      - certificates-issued
      - namespace-namespace
    inputs:
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: kafka-trust-1
        namespace: llm-analytics-hub
        labels:
          app: kafka
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: llm-analytics-hub
      data:
        ca.crt: ""
  kafka:index:KafkaCertificates$kubernetes:core/v1:Secret::certificates-issued:
    read: true
    parent: certificates
    provider: kubernetes
    additionalSecretOutputs:
      - data
      - stringData
  kafka:index:KafkaCertificates$kubernetes:core/v1:Secret::certificates-stores:
    parent: certificates
    provider: kubernetes
    dependsOn:
      - certificates-stores-password
      - namespace-namespace
    additionalSecretOutputs:
      - data
      - stringData
    inputs:
      apiVersion: v1
      kind: Secret
      metadata:
        name: kafka-stores
        namespace: llm-analytics-hub
        labels:
          app: kafka
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: llm-analytics-hub
      stringData:
        password: REDACTED
  kafka:index:KafkaCertificates$random:index/randomPassword:RandomPassword::certificates-stores-password:
    parent: certificates
    provider: random
    additionalSecretOutputs:
      - bcryptHash
      - result
    inputs:
      length: 32
      special: false
  kafka:index:KafkaCertificates$random:index/randomPassword:RandomPassword::certificates-truststore-password:
    parent: certificates
    provider: random
    additionalSecretOutputs:
      - bcryptHash
      - result
    inputs:
      length: 32
      special: false
  kafka:index:KafkaCertificates::certificates:
    dependsOn:
      - namespace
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
  kafka:index:KafkaMonitoring$kubernetes:apps/v1:Deployment::monitoring-exporter:
    parent: monitoring
    provider: kubernetes
    dependsOn:
      - monitoring-account
      - namespace-namespace
    customTimeouts:
      create: 1200s
      update: 1200s
    inputs:
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: kafka-exporter
        namespace: llm-analytics-hub
        labels:
          app: kafka-exporter
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka-exporter
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: llm-analytics-hub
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
              kafka-platform/system: llm-analytics-hub
          spec:
            automountServiceAccountToken: false
            containers:
              - name: export
                command:
                  - node
                  - /opt/agent/agent.mjs
                  - export
                  - '{"port":9308,"interval":15000,"excludeGroup":[],"volumeBytes":536870912000,"servedPorts":{"client":9092}}'
                  - --client-config
                  - /etc/kafka-platform/login/client.properties
                env:
                  - name: KAFKA_BROKERS
                    value: kafka-0.kafka-headless.llm-analytics-hub.svc.cluster.local:9092,kafka-1.kafka-headless.llm-analytics-hub.svc.cluster.local:9092,kafka-2.kafka-headless.llm-analytics-hub.svc.cluster.local:9092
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
                    cpu: "8"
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
                  - name: secrets-0
                    mountPath: /etc/kafka-platform/login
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
            serviceAccountName: kafka-exporter
            volumes:
              - name: program
                configMap:
                  name: kafka-agent-00000000
              - name: secrets-0
                secret:
                  secretName: kafka-platform-exporter-login
              - name: tmp
                emptyDir:
                  sizeLimit: 64Mi
  kafka:index:KafkaMonitoring$kubernetes:core/v1:ConfigMap::monitoring-dashboard-cluster:
    parent: monitoring
    provider: kubernetes
    dependsOn:
      - namespace-namespace
    inputs:
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: kafka-dashboard-cluster
        namespace: llm-analytics-hub
        labels:
          app: kafka-exporter
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka-exporter
          app.kubernetes.io/part-of: kafka-platform
          grafana_dashboard: "1"
          kafka-platform/environment: prod
          kafka-platform/system: llm-analytics-hub
      data:
        kafka-cluster-4aac940c.json: "[27894 characters, sha256 a23f7b449e7ddf98]"
  kafka:index:KafkaMonitoring$kubernetes:core/v1:ConfigMap::monitoring-dashboard-connect:
    parent: monitoring
    provider: kubernetes
    dependsOn:
      - namespace-namespace
    inputs:
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: kafka-dashboard-connect
        namespace: llm-analytics-hub
        labels:
          app: kafka-exporter
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka-exporter
          app.kubernetes.io/part-of: kafka-platform
          grafana_dashboard: "1"
          kafka-platform/environment: prod
          kafka-platform/system: llm-analytics-hub
      data:
        kafka-connect-4aac940c.json: "[10090 characters, sha256 bdebe0cde1b5d1d3]"
  kafka:index:KafkaMonitoring$kubernetes:core/v1:ConfigMap::monitoring-dashboard-lag:
    parent: monitoring
    provider: kubernetes
    dependsOn:
      - namespace-namespace
    inputs:
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: kafka-dashboard-lag
        namespace: llm-analytics-hub
        labels:
          app: kafka-exporter
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka-exporter
          app.kubernetes.io/part-of: kafka-platform
          grafana_dashboard: "1"
          kafka-platform/environment: prod
          kafka-platform/system: llm-analytics-hub
      data:
        kafka-lag-4aac940c.json: "[8032 characters, sha256 b70bedb83227e708]"
  kafka:index:KafkaMonitoring$kubernetes:core/v1:ConfigMap::monitoring-dashboard-runtime:
    parent: monitoring
    provider: kubernetes
    dependsOn:
      - namespace-namespace
    inputs:
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: kafka-dashboard-runtime
        namespace: llm-analytics-hub
        labels:
          app: kafka-exporter
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka-exporter
          app.kubernetes.io/part-of: kafka-platform
          grafana_dashboard: "1"
          kafka-platform/environment: prod
          kafka-platform/system: llm-analytics-hub
      data:
        kafka-runtime-4aac940c.json: "[9333 characters, sha256 592fda01081da57a]"
  kafka:index:KafkaMonitoring$kubernetes:core/v1:Service::monitoring-service:
    parent: monitoring
    provider: kubernetes
    dependsOn:
      - namespace-namespace
    inputs:
      apiVersion: v1
      kind: Service
      metadata:
        name: kafka-exporter
        namespace: llm-analytics-hub
        annotations:
          pulumi.com/skipAwait: "true"
        labels:
          app: kafka-exporter
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka-exporter
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: llm-analytics-hub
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
      - namespace-namespace
    inputs:
      apiVersion: v1
      kind: ServiceAccount
      metadata:
        name: kafka-exporter
        namespace: llm-analytics-hub
        labels:
          app: kafka-exporter
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka-exporter
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: llm-analytics-hub
      automountServiceAccountToken: false
  kafka:index:KafkaMonitoring$kubernetes:monitoring.coreos.com/v1:PodMonitor::monitoring-kafka:
    parent: monitoring
    provider: kubernetes
    dependsOn:
      - namespace-namespace
    inputs:
      apiVersion: monitoring.coreos.com/v1
      kind: PodMonitor
      metadata:
        name: kafka
        namespace: llm-analytics-hub
        labels:
          app: kafka-exporter
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka-exporter
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: llm-analytics-hub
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
  kafka:index:KafkaMonitoring$kubernetes:monitoring.coreos.com/v1:PodMonitor::monitoring-kafka-exporter:
    parent: monitoring
    provider: kubernetes
    dependsOn:
      - namespace-namespace
    inputs:
      apiVersion: monitoring.coreos.com/v1
      kind: PodMonitor
      metadata:
        name: kafka-exporter
        namespace: llm-analytics-hub
        labels:
          app: kafka-exporter
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka-exporter
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: llm-analytics-hub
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
  kafka:index:KafkaMonitoring$kubernetes:monitoring.coreos.com/v1:PodMonitor::monitoring-zookeeper:
    parent: monitoring
    provider: kubernetes
    dependsOn:
      - namespace-namespace
    inputs:
      apiVersion: monitoring.coreos.com/v1
      kind: PodMonitor
      metadata:
        name: zookeeper
        namespace: llm-analytics-hub
        labels:
          app: kafka-exporter
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka-exporter
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: llm-analytics-hub
      spec:
        jobLabel: app
        podMetricsEndpoints:
          - interval: 30s
            metricRelabelings:
              - regex: (.+)
                replacement: zookeeper_$1
                sourceLabels:
                  - __name__
                targetLabel: __name__
              - regex: zookeeper_((?:jvm|process)_.+)
                replacement: $1
                sourceLabels:
                  - __name__
                targetLabel: __name__
            port: http-metrics
            scrapeTimeout: 24s
        selector:
          matchLabels:
            app: zookeeper
            app.kubernetes.io/part-of: kafka-platform
  kafka:index:KafkaMonitoring$kubernetes:monitoring.coreos.com/v1:PrometheusRule::monitoring-rules:
    parent: monitoring
    provider: kubernetes
    dependsOn:
      - namespace-namespace
    inputs:
      apiVersion: monitoring.coreos.com/v1
      kind: PrometheusRule
      metadata:
        name: kafka-rules
        namespace: llm-analytics-hub
        labels:
          app: kafka-exporter
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka-exporter
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: llm-analytics-hub
      spec:
        groups:
          - name: llm-analytics-hub-kafka-recorded
            rules:
              - expr: ((sum(kafka_controller_kafkacontroller_offlinepartitionscount{namespace="llm-analytics-hub"}) or vector(0)) + (sum(kafka_server_replicamanager_underminisrpartitioncount{namespace="llm-analytics-hub"}) or vector(0)) == bool 0) * ((count(up{namespace="llm-analytics-hub",job="kafka"} == 1) or vector(0)) > bool 0) and on () (count(up{namespace="llm-analytics-hub",job="kafka"} == 1) or last_over_time(kafka_available{namespace="llm-analytics-hub"}[1d]))
                labels:
                  namespace: llm-analytics-hub
                record: kafka_available
              - expr: max by (namespace, statefulset) ((kube_statefulset_status_update_revision{namespace="llm-analytics-hub",statefulset=~"kafka|kafka-controller|zookeeper"} and on (namespace) (kube_job_status_active{namespace="llm-analytics-hub",job_name=~"kafka-(restart|manual-restart|rollout)-.+"} > 0)) or ((kube_statefulset_status_update_revision{namespace="llm-analytics-hub",statefulset=~"kafka|kafka-controller|zookeeper"} unless on (namespace, statefulset, revision) kube_statefulset_status_current_revision{namespace="llm-analytics-hub",statefulset=~"kafka|kafka-controller|zookeeper"}) unless on (namespace) kube_job_status_active{namespace="llm-analytics-hub",job_name=~"kafka-(restart|manual-restart|rollout)-.+"})) and on (namespace, statefulset) (max by (namespace, statefulset) (changes(kube_statefulset_status_replicas_updated{namespace="llm-analytics-hub",statefulset=~"kafka|kafka-controller|zookeeper"}[600s])) > 0)
                record: kafka_nodes_rolling
              - expr: max by (namespace, job) (up{namespace="llm-analytics-hub"} == 1 or last_over_time(kafka_job_answered{namespace="llm-analytics-hub"}[1d]))
                record: kafka_job_answered
              - expr: max by (namespace, consumergroup, topic) (kafka_consumergroup_lag{namespace="llm-analytics-hub"})
                record: kafka_consumer_lag
              - expr: sum by (namespace, topic) (rate(kafka_server_brokertopicmetrics_messagesinpersec_total{namespace="llm-analytics-hub",topic!=""}[300s]))
                record: kafka_messages_per_sec
              - expr: sum by (namespace, topic) (rate(kafka_server_brokertopicmetrics_bytesinpersec_total{namespace="llm-analytics-hub",topic!=""}[300s]))
                labels:
                  direction: in
                record: kafka_bytes_per_sec
              - expr: sum by (namespace, topic) (rate(kafka_server_brokertopicmetrics_bytesoutpersec_total{namespace="llm-analytics-hub",topic!=""}[300s]))
                labels:
                  direction: out
                record: kafka_bytes_per_sec
              - expr: sum by (namespace, pod) (rate(kafka_network_requestmetrics_totaltimems_sum{namespace="llm-analytics-hub",request="Produce"}[300s])) / sum by (namespace, pod) (rate(kafka_network_requestmetrics_totaltimems_count{namespace="llm-analytics-hub",request="Produce"}[300s]))
                record: kafka_producer_request_latency_avg
          - name: llm-analytics-hub-kafka-alerts
            rules:
              - alert: KafkaBrokerDown
                annotations:
                  runbook_url: docs/runbooks/alerts.md#nodes-that-are-down
                  summary: Only {{ $value }} brokers are up
                expr: (max(kafka_brokers{namespace="llm-analytics-hub"}) or (count(up{namespace="llm-analytics-hub",job="kafka"} == 1) or vector(0))) < 3 - (max(kafka_nodes_rolling{namespace="llm-analytics-hub",statefulset="kafka"}) or vector(0))
                for: 5m
                labels:
                  namespace: llm-analytics-hub
                  environment: prod
                  severity: critical
                  system: llm-analytics-hub
              - alert: KafkaPodsOutdated
                annotations:
                  runbook_url: docs/runbooks/alerts.md#outdated-pods
                  summary: StatefulSet {{ $labels.statefulset }} has pods that still run with an earlier pod template
                expr: max by (statefulset) (kube_statefulset_status_replicas_ready{namespace="llm-analytics-hub",statefulset=~"kafka|kafka-controller|zookeeper"}) - max by (statefulset) (kube_statefulset_status_replicas_updated{namespace="llm-analytics-hub",statefulset=~"kafka|kafka-controller|zookeeper"}) > 0 unless on () kafka_nodes_rolling{namespace="llm-analytics-hub"}
                for: 1h
                labels:
                  namespace: llm-analytics-hub
                  environment: prod
                  severity: warning
                  system: llm-analytics-hub
              - alert: KafkaNoActiveController
                annotations:
                  runbook_url: docs/runbooks/coordination.md#controller-election-failure
                  summary: The cluster has no active controller
                expr: (sum(kafka_controller_kafkacontroller_activecontrollercount{namespace="llm-analytics-hub"}) or vector(0)) < 1 and on () kafka_available{namespace="llm-analytics-hub"}
                for: 1m
                labels:
                  namespace: llm-analytics-hub
                  environment: prod
                  severity: critical
                  system: llm-analytics-hub
              - alert: KafkaMultipleActiveControllers
                annotations:
                  runbook_url: docs/runbooks/coordination.md#split-brain
                  summary: "{{ $value }} controllers each report that they are the active controller"
                expr: (sum(kafka_controller_kafkacontroller_activecontrollercount{namespace="llm-analytics-hub"}) or vector(0)) > 1
                for: 1m
                labels:
                  namespace: llm-analytics-hub
                  environment: prod
                  severity: critical
                  system: llm-analytics-hub
              - alert: KafkaOfflinePartitions
                annotations:
                  runbook_url: docs/runbooks/alerts.md#offline-partitions
                  summary: "{{ $value }} partitions have no leader, so clients cannot read or write them"
                expr: max(kafka_controller_kafkacontroller_offlinepartitionscount{namespace="llm-analytics-hub"}) > 0
                for: 1m
                labels:
                  namespace: llm-analytics-hub
                  environment: prod
                  severity: critical
                  system: llm-analytics-hub
              - alert: KafkaAvailabilityLow
                annotations:
                  runbook_url: docs/runbooks/alerts.md#availability
                  summary: Availability over the last 30 days is only {{ $value | humanize }}%
                expr: 100 * (1 - (1 - avg_over_time(kafka_available{namespace="llm-analytics-hub"}[30d])) * (time() - min_over_time(timestamp(kafka_available{namespace="llm-analytics-hub"})[30d:1h])) / 2592000) < 99.9
                for: 0s
                labels:
                  namespace: llm-analytics-hub
                  environment: prod
                  severity: warning
                  system: llm-analytics-hub
              - alert: KafkaUncleanLeaderElection
                annotations:
                  runbook_url: docs/runbooks/alerts.md#unclean-elections
                  summary: An out-of-sync replica became leader in an unclean election, so acknowledged records may be lost
                expr: sum(increase(kafka_controller_controllerstats_uncleanleaderelectionspersec_total{namespace="llm-analytics-hub"}[300s])) > 0
                for: 0s
                labels:
                  namespace: llm-analytics-hub
                  environment: prod
                  severity: critical
                  system: llm-analytics-hub
              - alert: KafkaLeaderElectionRateHigh
                annotations:
                  runbook_url: docs/runbooks/alerts.md#leaders-that-move
                  summary: Partition leaders change {{ $value | humanize }} times per second
                expr: sum_over_time(sum(clamp_min(kafka_server_replicamanager_leadercount{namespace="llm-analytics-hub"} - kafka_server_replicamanager_leadercount{namespace="llm-analytics-hub"} offset 1m, 0))[300s:1m]) / 300 > 0.1 unless on () kafka_nodes_rolling{namespace="llm-analytics-hub",statefulset="kafka"}
                for: 10m
                labels:
                  namespace: llm-analytics-hub
                  environment: prod
                  severity: warning
                  system: llm-analytics-hub
              - alert: KafkaUnderReplicatedPartitions
                annotations:
                  runbook_url: docs/runbooks/kafka-operations.md#under-replicated-partitions
                  summary: "{{ $value }} partitions led by {{ $labels.pod }} are under-replicated"
                expr: sum by (pod) (kafka_server_replicamanager_underreplicatedpartitions{namespace="llm-analytics-hub"}) > 0 unless on () kafka_nodes_rolling{namespace="llm-analytics-hub",statefulset="kafka"}
                for: 10m
                labels:
                  namespace: llm-analytics-hub
                  environment: prod
                  severity: critical
                  system: llm-analytics-hub
              - alert: KafkaUnderMinIsrPartitions
                annotations:
                  runbook_url: docs/runbooks/kafka-operations.md#under-replicated-partitions
                  summary: "{{ $value }} partitions led by {{ $labels.pod }} have fewer in-sync replicas than min.insync.replicas, so they reject writes with acks=all"
                expr: sum by (pod) (kafka_server_replicamanager_underminisrpartitioncount{namespace="llm-analytics-hub"}) > 0
                for: 1m
                labels:
                  namespace: llm-analytics-hub
                  environment: prod
                  severity: critical
                  system: llm-analytics-hub
              - alert: KafkaISRShrink
                annotations:
                  runbook_url: docs/runbooks/kafka-operations.md#under-replicated-partitions
                  summary: Replicas keep dropping out of the ISR of partitions led by {{ $labels.pod }}
                expr: sum by (pod) (rate(kafka_server_replicamanager_isrshrinkspersec_total{namespace="llm-analytics-hub"}[300s])) > 0
                for: 10m
                labels:
                  namespace: llm-analytics-hub
                  environment: prod
                  severity: warning
                  system: llm-analytics-hub
              - alert: KafkaReplicaLagHigh
                annotations:
                  runbook_url: docs/runbooks/kafka-operations.md#under-replicated-partitions
                  summary: A follower on {{ $labels.pod }} is {{ $value }} records behind its leader
                expr: max by (pod) (kafka_server_replicafetchermanager_maxlag{namespace="llm-analytics-hub"}) > 10000
                for: 10m
                labels:
                  namespace: llm-analytics-hub
                  environment: prod
                  severity: warning
                  system: llm-analytics-hub
              - alert: KafkaProducerLatencyHigh
                annotations:
                  runbook_url: docs/runbooks/alerts.md#slow-requests
                  summary: Produce requests to {{ $labels.pod }} take {{ $value | humanize }} ms on average
                expr: kafka_producer_request_latency_avg{namespace="llm-analytics-hub"} > 1000
                for: 5m
                labels:
                  namespace: llm-analytics-hub
                  environment: prod
                  severity: warning
                  system: llm-analytics-hub
              - alert: KafkaProduceTailLatencyHigh
                annotations:
                  runbook_url: docs/runbooks/alerts.md#slow-requests
                  summary: Produce requests to {{ $labels.pod }} take {{ $value | humanize }} ms at the 99th percentile
                expr: max by (pod) (kafka_network_requestmetrics_totaltimems{namespace="llm-analytics-hub",request="Produce",quantile="0.99"}) > 50 and sum by (pod) (increase(kafka_network_requestmetrics_totaltimems_count{namespace="llm-analytics-hub",request="Produce"}[300s])) > 100
                for: 5m
                labels:
                  namespace: llm-analytics-hub
                  environment: prod
                  severity: warning
                  system: llm-analytics-hub
              - alert: KafkaFetchLatencyHigh
                annotations:
                  runbook_url: docs/runbooks/alerts.md#slow-requests
                  summary: "{{ $labels.pod }} takes {{ $value | humanize }} ms to read the records for a fetch request, at the 99th percentile"
                expr: max by (pod) (kafka_network_requestmetrics_localtimems{namespace="llm-analytics-hub",request="FetchConsumer",quantile="0.99"}) > 1000 and sum by (pod) (increase(kafka_network_requestmetrics_totaltimems_count{namespace="llm-analytics-hub",request="FetchConsumer"}[300s])) > 100
                for: 5m
                labels:
                  namespace: llm-analytics-hub
                  environment: prod
                  severity: warning
                  system: llm-analytics-hub
              - alert: KafkaRequestQueueSizeHigh
                annotations:
                  runbook_url: docs/runbooks/alerts.md#slow-requests
                  summary: "{{ $value }} requests are queued on {{ $labels.pod }}"
                expr: max by (pod) (kafka_network_requestchannel_requestqueuesize{namespace="llm-analytics-hub"}) > 100
                for: 5m
                labels:
                  namespace: llm-analytics-hub
                  environment: prod
                  severity: warning
                  system: llm-analytics-hub
              - alert: KafkaResponseQueueSizeHigh
                annotations:
                  runbook_url: docs/runbooks/alerts.md#slow-requests
                  summary: "{{ $value }} responses are queued on {{ $labels.pod }}"
                expr: max by (pod) (kafka_network_requestchannel_responsequeuesize{namespace="llm-analytics-hub",processor=""}) > 100
                for: 5m
                labels:
                  namespace: llm-analytics-hub
                  environment: prod
                  severity: warning
                  system: llm-analytics-hub
              - alert: KafkaNetworkProcessorIdleLow
                annotations:
                  runbook_url: docs/runbooks/alerts.md#slow-requests
                  summary: The network threads of {{ $labels.pod }} are idle only {{ $value | humanize }}% of the time
                expr: 100 * min by (pod) (kafka_network_socketserver_networkprocessoravgidlepercent{namespace="llm-analytics-hub",job="kafka"}) < 30
                for: 10m
                labels:
                  namespace: llm-analytics-hub
                  environment: prod
                  severity: warning
                  system: llm-analytics-hub
              - alert: KafkaRequestHandlerIdleLow
                annotations:
                  runbook_url: docs/runbooks/alerts.md#slow-requests
                  summary: The request handler threads of {{ $labels.pod }} are idle only {{ $value | humanize }}% of the time
                expr: 100 * min by (pod) (rate(kafka_server_kafkarequesthandlerpool_requesthandleravgidlepercent_total{namespace="llm-analytics-hub",job="kafka"}[300s])) / 1e9 < 30
                for: 10m
                labels:
                  namespace: llm-analytics-hub
                  environment: prod
                  severity: warning
                  system: llm-analytics-hub
              - alert: KafkaConsumerLagHigh
                annotations:
                  runbook_url: docs/runbooks/kafka-operations.md#lag-that-grows
                  summary: Consumer group {{ $labels.consumergroup }} is {{ $value }} records behind on topic {{ $labels.topic }}
                expr: max by (consumergroup, topic) (kafka_consumergroup_lag{namespace="llm-analytics-hub"}) > 1000
                for: 10m
                labels:
                  namespace: llm-analytics-hub
                  environment: prod
                  severity: warning
                  system: llm-analytics-hub
              - alert: KafkaConsumerLagCritical
                annotations:
                  runbook_url: docs/runbooks/kafka-operations.md#lag-that-grows
                  summary: Consumer group {{ $labels.consumergroup }} is {{ $value }} records behind on topic {{ $labels.topic }}
                expr: max by (consumergroup, topic) (kafka_consumergroup_lag{namespace="llm-analytics-hub"}) > 10000
                for: 10m
                labels:
                  namespace: llm-analytics-hub
                  environment: prod
                  severity: critical
                  system: llm-analytics-hub
              - alert: KafkaConsumerGroupStalled
                annotations:
                  runbook_url: docs/runbooks/kafka-operations.md#lag-that-grows
                  summary: Consumer group {{ $labels.consumergroup }} has members, but is not reading the {{ $value }} records that are waiting in topic {{ $labels.topic }}
                expr: max by (consumergroup, topic) (kafka_consumergroup_lag{namespace="llm-analytics-hub"}) > on (topic) group_left () (max by (topic) (kafka_topic_partitions{namespace="llm-analytics-hub"}) + 0) and max by (consumergroup, topic) (changes(kafka_consumergroup_current_offset{namespace="llm-analytics-hub"}[300s])) == 0 and on (consumergroup) max by (consumergroup) (kafka_consumergroup_members{namespace="llm-analytics-hub"}) > 0
                for: 15m
                labels:
                  namespace: llm-analytics-hub
                  environment: prod
                  severity: warning
                  system: llm-analytics-hub
              - alert: KafkaHeapUsageHigh
                annotations:
                  runbook_url: docs/runbooks/alerts.md#memory-and-threads
                  summary: The heap of {{ $labels.pod }} stays {{ $value | humanize }}% full
                expr: 100 * max by (pod) (min_over_time(jvm_memory_used_bytes{namespace="llm-analytics-hub",area="heap",job=~"kafka|kafka-controller"}[300s]) / jvm_memory_max_bytes{namespace="llm-analytics-hub",area="heap",job=~"kafka|kafka-controller"}) > 85
                for: 10m
                labels:
                  namespace: llm-analytics-hub
                  environment: prod
                  severity: warning
                  system: llm-analytics-hub
              - alert: KafkaGcTimeHigh
                annotations:
                  runbook_url: docs/runbooks/alerts.md#memory-and-threads
                  summary: "{{ $labels.pod }} spends {{ $value | humanize }}% of its time on garbage collection"
                expr: 100 * sum by (pod) (rate(jvm_gc_collection_seconds_sum{namespace="llm-analytics-hub",job=~"kafka|kafka-controller"}[300s])) > 10
                for: 5m
                labels:
                  namespace: llm-analytics-hub
                  environment: prod
                  severity: warning
                  system: llm-analytics-hub
              - alert: KafkaThreadDeadlock
                annotations:
                  runbook_url: docs/runbooks/alerts.md#memory-and-threads
                  summary: "{{ $value }} threads of {{ $labels.pod }} are deadlocked"
                expr: max by (pod) (jvm_threads_deadlocked{namespace="llm-analytics-hub",job=~"kafka|kafka-controller"}) > 0
                for: 1m
                labels:
                  namespace: llm-analytics-hub
                  environment: prod
                  severity: critical
                  system: llm-analytics-hub
              - alert: KafkaOldClients
                annotations:
                  runbook_url: docs/runbooks/alerts.md#old-clients
                  summary: Clients sent {{ $labels.request }} requests of version {{ $labels.version }}, which Kafka 4 rejects
                expr: sum by (request, version) ((kafka_network_requestmetrics_requestspersec_total{namespace="llm-analytics-hub",job="kafka",request=~"Produce",version=~"[0-2]"} unless kafka_network_requestmetrics_requestspersec_total{namespace="llm-analytics-hub",job="kafka",request=~"Produce",version=~"[0-2]"} offset 1d) or increase(kafka_network_requestmetrics_requestspersec_total{namespace="llm-analytics-hub",job="kafka",request=~"Produce",version=~"[0-2]"}[1d]) or (kafka_network_requestmetrics_requestspersec_total{namespace="llm-analytics-hub",job="kafka",request=~"Fetch",version=~"[0-3]"} unless kafka_network_requestmetrics_requestspersec_total{namespace="llm-analytics-hub",job="kafka",request=~"Fetch",version=~"[0-3]"} offset 1d) or increase(kafka_network_requestmetrics_requestspersec_total{namespace="llm-analytics-hub",job="kafka",request=~"Fetch",version=~"[0-3]"}[1d]) or (kafka_network_requestmetrics_requestspersec_total{namespace="llm-analytics-hub",job="kafka",request=~"ListOffsets|OffsetFetch|DeleteTopics|DescribeAcls|CreateAcls|DeleteAcls|DescribeConfigs|AlterReplicaLogDirs|DescribeLogDirs|CreateDelegationToken|RenewDelegationToken|ExpireDelegationToken|DescribeDelegationToken",version=~"[0-0]"} unless kafka_network_requestmetrics_requestspersec_total{namespace="llm-analytics-hub",job="kafka",request=~"ListOffsets|OffsetFetch|DeleteTopics|DescribeAcls|CreateAcls|DeleteAcls|DescribeConfigs|AlterReplicaLogDirs|DescribeLogDirs|CreateDelegationToken|RenewDelegationToken|ExpireDelegationToken|DescribeDelegationToken",version=~"[0-0]"} offset 1d) or increase(kafka_network_requestmetrics_requestspersec_total{namespace="llm-analytics-hub",job="kafka",request=~"ListOffsets|OffsetFetch|DeleteTopics|DescribeAcls|CreateAcls|DeleteAcls|DescribeConfigs|AlterReplicaLogDirs|DescribeLogDirs|CreateDelegationToken|RenewDelegationToken|ExpireDelegationToken|DescribeDelegationToken",version=~"[0-0]"}[1d]) or (kafka_network_requestmetrics_requestspersec_total{namespace="llm-analytics-hub",job="kafka",request=~"OffsetCommit|CreateTopics|OffsetForLeaderEpoch",version=~"[0-1]"} unless kafka_network_requestmetrics_requestspersec_total{namespace="llm-analytics-hub",job="kafka",request=~"OffsetCommit|CreateTopics|OffsetForLeaderEpoch",version=~"[0-1]"} offset 1d) or increase(kafka_network_requestmetrics_requestspersec_total{namespace="llm-analytics-hub",job="kafka",request=~"OffsetCommit|CreateTopics|OffsetForLeaderEpoch",version=~"[0-1]"}[1d])) > 0
                for: 0s
                labels:
                  namespace: llm-analytics-hub
                  environment: prod
                  severity: info
                  system: llm-analytics-hub
              - alert: KafkaConnectorFailed
                annotations:
                  runbook_url: docs/runbooks/alerts.md#connectors
                  summary: "{{ $value }} tasks of the connector {{ $labels.connector }} have failed and will not restart automatically"
                expr: (sum by (connector) (kafka_connect_connect_worker_metrics_connector_failed_task_count{namespace="llm-analytics-hub",job=~"kafka-connect|kafka-mirror-maker"}) > 0) or (sum by (connector) (kafka_connect_connector_metrics_status_info{namespace="llm-analytics-hub",status="failed",job=~"kafka-connect|kafka-mirror-maker"}) > 0)
                for: 5m
                labels:
                  namespace: llm-analytics-hub
                  environment: prod
                  severity: critical
                  system: llm-analytics-hub
              - alert: KafkaConnectorNotStarted
                annotations:
                  runbook_url: docs/runbooks/alerts.md#connectors
                  summary: "{{ $labels.pod }} could not start {{ $value }} of its connectors and tasks, and will not retry"
                expr: clamp_min(max by (pod) (kafka_connect_connect_coordinator_metrics_assigned_connectors{namespace="llm-analytics-hub",job=~"kafka-connect|kafka-mirror-maker"}) - max by (pod) (kafka_connect_connect_worker_metrics_connector_count{namespace="llm-analytics-hub",job=~"kafka-connect|kafka-mirror-maker"}), 0) + clamp_min(max by (pod) (kafka_connect_connect_coordinator_metrics_assigned_tasks{namespace="llm-analytics-hub",job=~"kafka-connect|kafka-mirror-maker"}) - max by (pod) (kafka_connect_connect_worker_metrics_task_count{namespace="llm-analytics-hub",job=~"kafka-connect|kafka-mirror-maker"}), 0) > 0
                for: 5m
                labels:
                  namespace: llm-analytics-hub
                  environment: prod
                  severity: critical
                  system: llm-analytics-hub
              - alert: KafkaMirrorMakerLagHigh
                annotations:
                  runbook_url: docs/runbooks/alerts.md#connectors
                  summary: Records of topic {{ $labels.topic }} take {{ $value | humanize }} seconds to reach cluster {{ $labels.target }}
                expr: max by (source, target, topic) (kafka_connect_mirror_mirrorsourceconnector_replication_latency_ms_avg{namespace="llm-analytics-hub"}) / 1000 > 60
                for: 10m
                labels:
                  namespace: llm-analytics-hub
                  environment: prod
                  severity: warning
                  system: llm-analytics-hub
              - alert: KafkaBackupJobFailed
                annotations:
                  runbook_url: docs/runbooks/alerts.md#backups
                  summary: The last successful backup is {{ $value | humanize }} hours old
                expr: (time() - (max(kube_cronjob_status_last_successful_time{namespace="llm-analytics-hub",cronjob="kafka-backup"}) or max(kube_cronjob_created{namespace="llm-analytics-hub",cronjob="kafka-backup"}))) / 3600 > 26
                for: 0s
                labels:
                  namespace: llm-analytics-hub
                  environment: prod
                  severity: critical
                  system: llm-analytics-hub
              - alert: KafkaProducersThrottled
                annotations:
                  runbook_url: docs/runbooks/alerts.md#disks
                  summary: A broker's disk is nearly full, so the disk guard is throttling producers to {{ $value | humanize1024 }}B/s
                expr: max(kafka_disk_guard_producer_byte_rate{namespace="llm-analytics-hub"}) > 0
                for: 0s
                labels:
                  namespace: llm-analytics-hub
                  environment: prod
                  severity: critical
                  system: llm-analytics-hub
              - alert: KafkaDiskFullBeforeRetention
                annotations:
                  runbook_url: docs/runbooks/alerts.md#disks
                  summary: The disk of broker {{ $labels.broker }} will be full in {{ $value | humanizeDuration }}, before retention frees enough space
                expr: min by (broker) (kafka_broker_disk_full_seconds{namespace="llm-analytics-hub"}) < 86400
                for: 30m
                labels:
                  namespace: llm-analytics-hub
                  environment: prod
                  severity: warning
                  system: llm-analytics-hub
              - alert: KafkaDiskGuardDown
                annotations:
                  runbook_url: docs/runbooks/alerts.md#disks
                  summary: The disk guard is not running or cannot check the brokers, so volumes are not expanded and producers are not throttled
                expr: max(kube_deployment_status_replicas_available{namespace="llm-analytics-hub",deployment="kafka-disk-guard"}) < 1
                for: 15m
                labels:
                  namespace: llm-analytics-hub
                  environment: prod
                  severity: warning
                  system: llm-analytics-hub
              - alert: KafkaBrokersUneven
                annotations:
                  runbook_url: docs/runbooks/alerts.md#disks
                  summary: Broker {{ $labels.broker }} is {{ $value }}% above the average load. Run `npx kafka-platform rebalance <stack>` to see which replicas would move
                expr: max by (broker) (kafka_broker_over_average_percent{namespace="llm-analytics-hub"}) > 15
                for: 1h
                labels:
                  namespace: llm-analytics-hub
                  environment: prod
                  severity: info
                  system: llm-analytics-hub
              - alert: KafkaDiskUsageHigh
                annotations:
                  runbook_url: docs/runbooks/alerts.md#disks
                  summary: Volume {{ $labels.persistentvolumeclaim }} is {{ $value | humanize }}% full
                expr: 100 * max by (persistentvolumeclaim) (1 - kubelet_volume_stats_available_bytes{namespace="llm-analytics-hub",persistentvolumeclaim=~"(data|logs)-(kafka|kafka-controller|zookeeper)-[0-9]+"} / kubelet_volume_stats_capacity_bytes{namespace="llm-analytics-hub",persistentvolumeclaim=~"(data|logs)-(kafka|kafka-controller|zookeeper)-[0-9]+"}) > 80
                for: 10m
                labels:
                  namespace: llm-analytics-hub
                  environment: prod
                  severity: warning
                  system: llm-analytics-hub
              - alert: KafkaDiskUsageCritical
                annotations:
                  runbook_url: docs/runbooks/alerts.md#disks
                  summary: Volume {{ $labels.persistentvolumeclaim }} is {{ $value | humanize }}% full, and its server will stop if it runs out of space
                expr: 100 * max by (persistentvolumeclaim) (1 - kubelet_volume_stats_available_bytes{namespace="llm-analytics-hub",persistentvolumeclaim=~"(data|logs)-(kafka|kafka-controller|zookeeper)-[0-9]+"} / kubelet_volume_stats_capacity_bytes{namespace="llm-analytics-hub",persistentvolumeclaim=~"(data|logs)-(kafka|kafka-controller|zookeeper)-[0-9]+"}) > 90
                for: 5m
                labels:
                  namespace: llm-analytics-hub
                  environment: prod
                  severity: critical
                  system: llm-analytics-hub
              - alert: KafkaDiskFillPredicted
                annotations:
                  runbook_url: docs/runbooks/alerts.md#disks
                  summary: Volume {{ $labels.persistentvolumeclaim }} will be full within a day at the current rate
                expr: max by (persistentvolumeclaim) (predict_linear(kubelet_volume_stats_available_bytes{namespace="llm-analytics-hub",persistentvolumeclaim=~"(data|logs)-(kafka|kafka-controller|zookeeper)-[0-9]+"}[6h], 86400)) < 0 and 100 * max by (persistentvolumeclaim) (1 - kubelet_volume_stats_available_bytes{namespace="llm-analytics-hub",persistentvolumeclaim=~"(data|logs)-(kafka|kafka-controller|zookeeper)-[0-9]+"} / kubelet_volume_stats_capacity_bytes{namespace="llm-analytics-hub",persistentvolumeclaim=~"(data|logs)-(kafka|kafka-controller|zookeeper)-[0-9]+"}) > 50
                for: 30m
                labels:
                  namespace: llm-analytics-hub
                  environment: prod
                  severity: warning
                  system: llm-analytics-hub
              - alert: KafkaOfflineLogDirectory
                annotations:
                  runbook_url: docs/runbooks/alerts.md#disks
                  summary: "{{ $labels.pod }} has taken a log directory offline after a disk error"
                expr: max by (pod) (kafka_log_logmanager_offlinelogdirectorycount{namespace="llm-analytics-hub"}) > 0
                for: 1m
                labels:
                  namespace: llm-analytics-hub
                  environment: prod
                  severity: critical
                  system: llm-analytics-hub
              - alert: ZookeeperNodeDown
                annotations:
                  runbook_url: docs/runbooks/alerts.md#nodes-that-are-down
                  summary: Only {{ $value }} ZooKeeper servers are up
                expr: (count(up{namespace="llm-analytics-hub",job="zookeeper"} == 1) or vector(0)) < 3 - (max(kafka_nodes_rolling{namespace="llm-analytics-hub",statefulset="zookeeper"}) or vector(0))
                for: 5m
                labels:
                  namespace: llm-analytics-hub
                  environment: prod
                  severity: critical
                  system: llm-analytics-hub
              - alert: ZookeeperNoLeader
                annotations:
                  runbook_url: docs/runbooks/coordination.md#controller-election-failure
                  summary: ZooKeeper has no leader, so the cluster's metadata cannot change
                expr: (count(zookeeper_synced_followers{namespace="llm-analytics-hub"}) or vector(0)) < 1 and on () kafka_available{namespace="llm-analytics-hub"}
                for: 1m
                labels:
                  namespace: llm-analytics-hub
                  environment: prod
                  severity: critical
                  system: llm-analytics-hub
              - alert: ZookeeperLatencyHigh
                annotations:
                  runbook_url: docs/runbooks/alerts.md#zookeeper
                  summary: Writes to {{ $labels.pod }} take {{ $value | humanize }} ms on average
                expr: max by (pod) (rate(zookeeper_updatelatency_sum{namespace="llm-analytics-hub"}[300s]) / rate(zookeeper_updatelatency_count{namespace="llm-analytics-hub"}[300s])) > 100
                for: 5m
                labels:
                  namespace: llm-analytics-hub
                  environment: prod
                  severity: warning
                  system: llm-analytics-hub
              - alert: ZookeeperConnectionsHigh
                annotations:
                  runbook_url: docs/runbooks/alerts.md#zookeeper
                  summary: "{{ $labels.pod }} has {{ $value }} connections"
                expr: max by (pod) (zookeeper_num_alive_connections{namespace="llm-analytics-hub"}) > 48
                for: 5m
                labels:
                  namespace: llm-analytics-hub
                  environment: prod
                  severity: warning
                  system: llm-analytics-hub
              - alert: KafkaCertificateExpiring
                annotations:
                  runbook_url: docs/runbooks/alerts.md#certificates
                  summary: The certificate {{ $labels.name }} expires in {{ $value | humanize }} days
                expr: (min by (name) (certmanager_certificate_expiration_timestamp_seconds{namespace="llm-analytics-hub"} or certmanager_certificate_expiration_timestamp_seconds{exported_namespace="llm-analytics-hub"}) - time()) / 86400 < 14 unless min by (name) (certmanager_certificate_renewal_timestamp_seconds{namespace="llm-analytics-hub"} or certmanager_certificate_renewal_timestamp_seconds{exported_namespace="llm-analytics-hub"}) > time()
                for: 1h
                labels:
                  namespace: llm-analytics-hub
                  environment: prod
                  severity: warning
                  system: llm-analytics-hub
              - alert: KafkaServedCertificateExpiring
                annotations:
                  runbook_url: docs/runbooks/alerts.md#certificates
                  summary: Listener {{ $labels.listener }} of broker {{ $labels.broker }} serves a certificate with {{ $value | humanize }}% of its lifetime left
                expr: min by (broker, listener) (100 * (kafka_certificate_not_after_timestamp_seconds{namespace="llm-analytics-hub"} - time()) / (kafka_certificate_not_after_timestamp_seconds{namespace="llm-analytics-hub"} - kafka_certificate_not_before_timestamp_seconds{namespace="llm-analytics-hub"})) < 16 unless on (broker, listener) kafka_certificate_not_after_timestamp_seconds{namespace="llm-analytics-hub",listener="client"} - time() > 1244160
                for: 15m
                labels:
                  namespace: llm-analytics-hub
                  environment: prod
                  severity: critical
                  system: llm-analytics-hub
              - alert: KafkaExporterDown
                annotations:
                  runbook_url: docs/runbooks/alerts.md#metrics-that-are-missing
                  summary: The exporter is down, so consumer lag is not monitored
                expr: (count(up{namespace="llm-analytics-hub",job="kafka-exporter"} == 1) or vector(0)) < 1
                for: 5m
                labels:
                  namespace: llm-analytics-hub
                  environment: prod
                  severity: warning
                  system: llm-analytics-hub
              - alert: KafkaExporterCannotReachBrokers
                annotations:
                  runbook_url: docs/runbooks/alerts.md#the-exporter-cannot-reach-the-brokers
                  summary: The exporter cannot reach the brokers or log in to them, so consumer lag is not monitored
                expr: max(kafka_exporter_up{namespace="llm-analytics-hub"}) < 1
                for: 5m
                labels:
                  namespace: llm-analytics-hub
                  environment: prod
                  severity: warning
                  system: llm-analytics-hub
              - alert: KafkaMetricsMissing
                annotations:
                  runbook_url: docs/runbooks/alerts.md#metrics-that-are-missing
                  summary: Prometheus cannot scrape the metrics of {{ $labels.pod }}
                expr: min by (pod) (up{namespace="llm-analytics-hub",job=~"kafka|kafka-controller|zookeeper|kafka-connect|kafka-mirror-maker"}) < 1
                for: 15m
                labels:
                  namespace: llm-analytics-hub
                  environment: prod
                  severity: warning
                  system: llm-analytics-hub
              - alert: KafkaDriftCheckFailed
                annotations:
                  runbook_url: docs/runbooks/alerts.md#the-drift-check-fails
                  summary: The drift check of topics, users and broker configs has not succeeded for {{ $value | humanize }} hours
                expr: (time() - (max(kube_cronjob_status_last_successful_time{namespace="llm-analytics-hub",cronjob="kafka-topics-init-drift"}) or max(kube_cronjob_created{namespace="llm-analytics-hub",cronjob="kafka-topics-init-drift"}))) / 3600 > 3
                for: 0s
                labels:
                  namespace: llm-analytics-hub
                  environment: prod
                  severity: warning
                  system: llm-analytics-hub
              - alert: KafkaDeploymentDown
                annotations:
                  runbook_url: docs/runbooks/alerts.md#a-deployment-is-down
                  summary: Deployment {{ $labels.deployment }} has no available pod
                expr: max by (deployment) (kube_deployment_status_replicas_available{namespace="llm-analytics-hub",deployment=~"schema-registry|ksqldb|kafka-ui|kafka-connect-restarts|kafka-mirror-maker-restarts|kafka-requests"}) < 1 and max by (deployment) (kube_deployment_spec_replicas{namespace="llm-analytics-hub",deployment=~"schema-registry|ksqldb|kafka-ui|kafka-connect-restarts|kafka-mirror-maker-restarts|kafka-requests"}) > 0
                for: 15m
                labels:
                  namespace: llm-analytics-hub
                  environment: prod
                  severity: warning
                  system: llm-analytics-hub
              - alert: KafkaCronJobFailed
                annotations:
                  runbook_url: docs/runbooks/alerts.md#a-cronjob-has-failed
                  summary: The last run of CronJob {{ $labels.cronjob }} has failed
                expr: max by (cronjob) (kube_cronjob_status_last_schedule_time{namespace="llm-analytics-hub",cronjob=~"kafka-renewals|kafka-balance|kafka-restore-objects|schema-registry-schemas-drift|kafka-mirror-maker-status"}) - (max by (cronjob) (kube_cronjob_status_last_successful_time{namespace="llm-analytics-hub",cronjob=~"kafka-renewals|kafka-balance|kafka-restore-objects|schema-registry-schemas-drift|kafka-mirror-maker-status"}) or max by (cronjob) (kube_cronjob_created{namespace="llm-analytics-hub",cronjob=~"kafka-renewals|kafka-balance|kafka-restore-objects|schema-registry-schemas-drift|kafka-mirror-maker-status"})) > 0 unless (max by (cronjob) (min_over_time(kube_cronjob_status_active{namespace="llm-analytics-hub",cronjob=~"kafka-renewals|kafka-balance|kafka-restore-objects|schema-registry-schemas-drift|kafka-mirror-maker-status"}[15m])) > 0 and max by (cronjob) (changes(kube_cronjob_status_last_schedule_time{namespace="llm-analytics-hub",cronjob=~"kafka-renewals|kafka-balance|kafka-restore-objects|schema-registry-schemas-drift|kafka-mirror-maker-status"}[15m])) == 0) unless max by (cronjob) (kube_cronjob_spec_suspend{namespace="llm-analytics-hub",cronjob=~"kafka-renewals|kafka-balance|kafka-restore-objects|schema-registry-schemas-drift|kafka-mirror-maker-status"}) == 1
                for: 30m
                labels:
                  namespace: llm-analytics-hub
                  environment: prod
                  severity: warning
                  system: llm-analytics-hub
              - alert: KafkaStackPaused
                annotations:
                  runbook_url: docs/runbooks/alerts.md#the-stack-is-paused
                  summary: The stack has been paused for {{ $value | humanize }} hours
                expr: (time() - max(kube_configmap_created{namespace="llm-analytics-hub",configmap="kafka-paused"})) / 3600 > 4
                for: 1m
                labels:
                  namespace: llm-analytics-hub
                  environment: prod
                  severity: warning
                  system: llm-analytics-hub
  kafka:index:KafkaMonitoring::monitoring:
    dependsOn:
      - topics
  kafka:index:KafkaNamespace$kubernetes:core/v1:LimitRange::namespace-limits:
    parent: namespace
    provider: kubernetes
    dependsOn:
      - namespace-namespace
    inputs:
      apiVersion: v1
      kind: LimitRange
      metadata:
        name: kafka-platform
        namespace: llm-analytics-hub
        labels:
          app: kafka
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: llm-analytics-hub
      spec:
        limits:
          - default:
              cpu: "1"
              memory: 1Gi
            defaultRequest:
              cpu: 100m
              memory: 256Mi
            max:
              cpu: "8"
              memory: 32Gi
            type: Container
  kafka:index:KafkaNamespace$kubernetes:core/v1:Namespace::namespace-namespace:
    parent: namespace
    provider: kubernetes
    protect: true
    retainOnDelete: true
    inputs:
      apiVersion: v1
      kind: Namespace
      metadata:
        name: llm-analytics-hub
        labels:
          app: kafka
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: llm-analytics-hub
          pod-security.kubernetes.io/audit: restricted
          pod-security.kubernetes.io/enforce: restricted
          pod-security.kubernetes.io/warn: restricted
  kafka:index:KafkaNamespace$kubernetes:core/v1:ResourceQuota::namespace-quota:
    parent: namespace
    provider: kubernetes
    dependsOn:
      - namespace-namespace
    inputs:
      apiVersion: v1
      kind: ResourceQuota
      metadata:
        name: kafka-platform
        namespace: llm-analytics-hub
        labels:
          app: kafka
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: llm-analytics-hub
      spec:
        hard:
          requests.cpu: "50"
          requests.memory: 200Gi
          requests.storage: 5Ti
  kafka:index:KafkaNamespace::namespace:
    dependsOn:
      - steps
  kafka:index:KafkaNetworkPolicies$kubernetes:networking.k8s.io/v1:NetworkPolicy::network-policies-default-deny-ingress:
    parent: network-policies
    provider: kubernetes
    dependsOn:
      - namespace-namespace
      - network-policies-kafka-exporter-access
      - network-policies-kafka-external-access
      - network-policies-kafka-metrics-access
      - network-policies-kafka-platform-access
      - network-policies-zookeeper-access
    inputs:
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata:
        name: default-deny-ingress
        namespace: llm-analytics-hub
        labels:
          app: kafka
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: llm-analytics-hub
      spec:
        podSelector: {}
        policyTypes:
          - Ingress
  kafka:index:KafkaNetworkPolicies$kubernetes:networking.k8s.io/v1:NetworkPolicy::network-policies-kafka-exporter-access:
    parent: network-policies
    provider: kubernetes
    dependsOn:
      - namespace-namespace
      - network-policies-kafka-platform-access
    inputs:
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata:
        name: kafka-exporter-access
        namespace: llm-analytics-hub
        labels:
          app: kafka
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: llm-analytics-hub
      spec:
        ingress:
          - from:
              - namespaceSelector:
                  matchLabels:
                    kubernetes.io/metadata.name: monitoring
                podSelector:
                  matchLabels:
                    app.kubernetes.io/name: prometheus
            ports:
              - port: 9308
                protocol: TCP
        podSelector:
          matchLabels:
            app: kafka-exporter
        policyTypes:
          - Ingress
  kafka:index:KafkaNetworkPolicies$kubernetes:networking.k8s.io/v1:NetworkPolicy::network-policies-kafka-external-access:
    parent: network-policies
    provider: kubernetes
    dependsOn:
      - namespace-namespace
      - network-policies-kafka-platform-access
    inputs:
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata:
        name: kafka-external-access
        namespace: llm-analytics-hub
        labels:
          app: kafka
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: llm-analytics-hub
      spec:
        ingress:
          - ports:
              - port: 9094
                protocol: TCP
        podSelector:
          matchLabels:
            app: kafka
        policyTypes:
          - Ingress
  kafka:index:KafkaNetworkPolicies$kubernetes:networking.k8s.io/v1:NetworkPolicy::network-policies-kafka-metrics-access:
    parent: network-policies
    provider: kubernetes
    dependsOn:
      - namespace-namespace
      - network-policies-kafka-platform-access
    inputs:
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata:
        name: kafka-metrics-access
        namespace: llm-analytics-hub
        labels:
          app: kafka
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: llm-analytics-hub
      spec:
        ingress:
          - from:
              - namespaceSelector:
                  matchLabels:
                    kubernetes.io/metadata.name: monitoring
                podSelector:
                  matchLabels:
                    app.kubernetes.io/name: prometheus
            ports:
              - port: 7071
                protocol: TCP
        podSelector:
          matchLabels:
            app: kafka
        policyTypes:
          - Ingress
  kafka:index:KafkaNetworkPolicies$kubernetes:networking.k8s.io/v1:NetworkPolicy::network-policies-kafka-platform-access:
    parent: network-policies
    provider: kubernetes
    dependsOn:
      - namespace-namespace
    inputs:
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata:
        name: kafka-platform-access
        namespace: llm-analytics-hub
        labels:
          app: kafka
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: llm-analytics-hub
      spec:
        ingress:
          - from:
              - podSelector:
                  matchLabels:
                    app: kafka
            ports:
              - port: 9091
                protocol: TCP
              - port: 9080
                protocol: TCP
          - from:
              - podSelector:
                  matchLabels:
                    app: kafka
            ports:
              - port: 9092
                protocol: TCP
          - from:
              - podSelector:
                  matchLabels:
                    app: kafka-agent
            ports:
              - port: 9092
                protocol: TCP
          - from:
              - podSelector:
                  matchLabels:
                    app: kafka-exporter
              - podSelector:
                  matchLabels:
                    app: kafka-disk-guard
            ports:
              - port: 9092
                protocol: TCP
        podSelector:
          matchLabels:
            app: kafka
        policyTypes:
          - Ingress
  kafka:index:KafkaNetworkPolicies$kubernetes:networking.k8s.io/v1:NetworkPolicy::network-policies-zookeeper-access:
    parent: network-policies
    provider: kubernetes
    dependsOn:
      - namespace-namespace
      - network-policies-kafka-platform-access
    inputs:
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata:
        name: zookeeper-access
        namespace: llm-analytics-hub
        labels:
          app: kafka
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: llm-analytics-hub
      spec:
        ingress:
          - from:
              - podSelector:
                  matchLabels:
                    app: kafka
              - podSelector:
                  matchLabels:
                    app: kafka-agent
            ports:
              - port: 2281
                protocol: TCP
          - from:
              - podSelector:
                  matchLabels:
                    app: zookeeper
            ports:
              - port: 2181
                protocol: TCP
              - port: 2888
                protocol: TCP
              - port: 3888
                protocol: TCP
          - from:
              - podSelector:
                  matchLabels:
                    app: kafka-agent
            ports:
              - port: 2181
                protocol: TCP
          - from:
              - namespaceSelector:
                  matchLabels:
                    kubernetes.io/metadata.name: monitoring
                podSelector:
                  matchLabels:
                    app.kubernetes.io/name: prometheus
            ports:
              - port: 7070
                protocol: TCP
        podSelector:
          matchLabels:
            app: zookeeper
        policyTypes:
          - Ingress
  kafka:index:KafkaNetworkPolicies::network-policies:
    dependsOn:
      - namespace
  kafka:index:KafkaNodeMetrics$kubernetes:core/v1:ConfigMap::node-metrics-78caad8a:
    parent: node-metrics
    provider: kubernetes
    dependsOn:
      - namespace-namespace
    inputs:
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: kafka-metrics-78caad8a
        namespace: llm-analytics-hub
        labels:
          app: kafka
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: llm-analytics-hub
      binaryData:
        reporter.jar: dGhlIHJlcG9ydGVyJ3MgamFy
      immutable: true
  kafka:index:KafkaNodeMetrics::node-metrics:
    dependsOn:
      - namespace
  kafka:index:KafkaPlatformLogins$kubernetes:core/v1:Secret::logins-admin:
    parent: logins
    provider: kubernetes
    dependsOn:
      - certificates-issued
      - logins-admin-password
      - namespace-namespace
    additionalSecretOutputs:
      - data
      - stringData
    inputs:
      apiVersion: v1
      kind: Secret
      metadata:
        name: kafka-admin
        namespace: llm-analytics-hub
        labels:
          app: kafka
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: llm-analytics-hub
      stringData:
        bootstrap.servers: REDACTED
        ca.crt: REDACTED
        client.properties: REDACTED
        password: REDACTED
        sasl.jaas.config: REDACTED
        username: REDACTED
  kafka:index:KafkaPlatformLogins$kubernetes:core/v1:Secret::logins-nodes:
    parent: logins
    provider: kubernetes
    dependsOn:
      - logins-admin-password
      - logins-broker-password
      - logins-controller-password
      - namespace-namespace
    additionalSecretOutputs:
      - data
      - stringData
    inputs:
      apiVersion: v1
      kind: Secret
      metadata:
        name: kafka-nodes
        namespace: llm-analytics-hub
        labels:
          app: kafka
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: llm-analytics-hub
      stringData:
        admin-password: REDACTED
        broker-password: REDACTED
        controller-password: REDACTED
  kafka:index:KafkaPlatformLogins$kubernetes:core/v1:Secret::logins-platform-exporter:
    parent: logins
    provider: kubernetes
    dependsOn:
      - certificates-issued
      - certificates-truststore-password
      - logins-platform-exporter-password
      - namespace-namespace
    additionalSecretOutputs:
      - data
      - stringData
    inputs:
      apiVersion: v1
      kind: Secret
      metadata:
        name: kafka-platform-exporter-login
        namespace: llm-analytics-hub
        labels:
          app: kafka
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: llm-analytics-hub
      data:
        truststore.jks: REDACTED
      stringData:
        bootstrap.servers: REDACTED
        ca.crt: REDACTED
        client.properties: REDACTED
        password: REDACTED
        sasl.jaas.config: REDACTED
        truststore.password: REDACTED
        username: REDACTED
  kafka:index:KafkaPlatformLogins$kubernetes:core/v1:Secret::logins-verify:
    parent: logins
    provider: kubernetes
    dependsOn:
      - certificates-issued
      - logins-verify-password
      - namespace-namespace
    additionalSecretOutputs:
      - data
      - stringData
    inputs:
      apiVersion: v1
      kind: Secret
      metadata:
        name: kafka-verify
        namespace: llm-analytics-hub
        labels:
          app: kafka
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: llm-analytics-hub
      stringData:
        bootstrap.servers: REDACTED
        ca.crt: REDACTED
        client.properties: REDACTED
        password: REDACTED
        sasl.jaas.config: REDACTED
        username: REDACTED
  kafka:index:KafkaPlatformLogins$random:index/randomPassword:RandomPassword::logins-admin-password:
    parent: logins
    provider: random
    additionalSecretOutputs:
      - bcryptHash
      - result
    inputs:
      length: 32
      special: false
  kafka:index:KafkaPlatformLogins$random:index/randomPassword:RandomPassword::logins-broker-password:
    parent: logins
    provider: random
    additionalSecretOutputs:
      - bcryptHash
      - result
    inputs:
      length: 32
      special: false
  kafka:index:KafkaPlatformLogins$random:index/randomPassword:RandomPassword::logins-controller-password:
    parent: logins
    provider: random
    additionalSecretOutputs:
      - bcryptHash
      - result
    inputs:
      length: 32
      special: false
  kafka:index:KafkaPlatformLogins$random:index/randomPassword:RandomPassword::logins-platform-exporter-password:
    parent: logins
    provider: random
    additionalSecretOutputs:
      - bcryptHash
      - result
    inputs:
      length: 32
      special: false
  kafka:index:KafkaPlatformLogins$random:index/randomPassword:RandomPassword::logins-verify-password:
    parent: logins
    provider: random
    additionalSecretOutputs:
      - bcryptHash
      - result
    inputs:
      length: 32
      special: false
  kafka:index:KafkaPlatformLogins::logins:
    dependsOn:
      - namespace
  kafka:index:KafkaPreflight$kubernetes:apps/v1:Deployment::preflight-images:
    parent: preflight
    provider: kubernetes
    dependsOn:
      - namespace-namespace
    customTimeouts:
      create: 1200s
      update: 600s
    inputs:
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: kafka-image-check
        namespace: llm-analytics-hub
        annotations:
          pulumi.com/patchForce: "true"
          pulumi.com/skipAwait: "true"
        labels:
          app: kafka-image-check
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka-image-check
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: llm-analytics-hub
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
              kafka-platform/image-check: ad1da9a5
              kafka-platform/system: llm-analytics-hub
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
                image: docker.io/library/zookeeper:3.8.3
                resources:
                  limits:
                    cpu: "8"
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
                  - /opt/kafka/bin/kafka-run-class.sh
                  - /opt/kafka/bin/zookeeper-shell.sh
                  - sed
                image: docker.io/apache/kafka:3.9.2
                resources:
                  limits:
                    cpu: "8"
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
                    cpu: "8"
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
      - namespace-namespace
    deleteBeforeReplace: true
    customTimeouts:
      create: 960s
    inputs:
      apiVersion: batch/v1
      kind: Job
      metadata:
        name: kafka-agent-image-6f1922b9
        namespace: llm-analytics-hub
        annotations:
          pulumi.com/replaceUnready: "true"
        labels:
          app: kafka-agent
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka-agent
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: llm-analytics-hub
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
              kafka-platform/system: llm-analytics-hub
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
                    cpu: "8"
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
      - namespace-namespace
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
        name: kafka-preflight-7f8e417b
        namespace: llm-analytics-hub
        annotations:
          pulumi.com/replaceUnready: "true"
        labels:
          app: kafka-agent
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka-agent
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: llm-analytics-hub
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
              kafka-platform/system: llm-analytics-hub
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
                  - '{"replicas":3,"discovery":"kafka-headless.llm-analytics-hub.svc.cluster.local","leaving":"kafka-3.kafka-headless.llm-analytics-hub.svc.cluster.local","former":null,"throttle":52428800,"checks":true,"listeners":{"ports":[{"name":"CLIENT_TLS","port":9092,"isAnonymous":false,"isInternal":false},{"name":"REPLICATION_TLS","port":9091,"isAnonymous":false,"isInternal":false},{"name":"CONTROLLER_TLS","port":9093,"isAnonymous":false,"isInternal":false},{"name":"EXTERNAL","port":9094,"isAnonymous":false,"isInternal":false}]},"wait":300000,"grace":20000,"phase":"zookeeper","members":["zookeeper-0.zookeeper.llm-analytics-hub.svc.cluster.local:2181","zookeeper-1.zookeeper.llm-analytics-hub.svc.cluster.local:2181","zookeeper-2.zookeeper.llm-analytics-hub.svc.cluster.local:2181"],"voters":[],"reads":null,"nodes":{"imageCheck":{"digest":"ad1da9a5","images":[{"container":"image-0","image":"docker.io/library/zookeeper:3.8.3","setting":"zookeeper.image","needs":{"zkServer.sh":"","bash":"","/bin/sh":""},"tools":[],"program":"/bin/sh"},{"container":"image-1","image":"docker.io/apache/kafka:3.9.2","setting":"kafka.image","needs":{"/bin/sh":"","/opt/kafka/bin/kafka-server-start.sh":"kafka.distribution","env":"","bash":""},"tools":["/opt/kafka/bin/kafka-storage.sh","/opt/kafka/bin/kafka-run-class.sh","/opt/kafka/bin/zookeeper-shell.sh","sed"],"program":"/bin/sh"},{"container":"image-2","image":"docker.io/library/node:24.21.0-bookworm-slim","setting":"agent.image","needs":{"node":""},"tools":[],"program":"/bin/sh"}],"apps":["zookeeper","kafka"],"nodeSelector":{}}},"hasRestartJobs":true}'
                  - --timeout
                  - 14700000ms
                  - --client-config
                  - /etc/kafka-platform/login/client.properties
                env:
                  - name: KAFKA_BROKERS
                    value: kafka-0.kafka-headless.llm-analytics-hub.svc.cluster.local:9092,kafka-1.kafka-headless.llm-analytics-hub.svc.cluster.local:9092,kafka-2.kafka-headless.llm-analytics-hub.svc.cluster.local:9092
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
                    cpu: "8"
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
                  - name: secrets-0
                    mountPath: /etc/kafka-platform/login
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
              - name: secrets-0
                secret:
                  secretName: kafka-admin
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
      - namespace-namespace
    inputs:
      apiVersion: v1
      kind: ServiceAccount
      metadata:
        name: kafka-rollout
        namespace: llm-analytics-hub
        labels:
          app: kafka-agent
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka-agent
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: llm-analytics-hub
      automountServiceAccountToken: false
  kafka:index:KafkaPreflight$kubernetes:rbac.authorization.k8s.io/v1:Role::preflight-rollout-role:
    parent: preflight
    provider: kubernetes
    dependsOn:
      - namespace-namespace
    inputs:
      apiVersion: rbac.authorization.k8s.io/v1
      kind: Role
      metadata:
        name: kafka-rollout
        namespace: llm-analytics-hub
        labels:
          app: kafka-agent
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka-agent
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: llm-analytics-hub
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
        - apiGroups:
            - ""
          resourceNames:
            - kafka-0-external
            - kafka-1-external
            - kafka-2-external
          resources:
            - services
          verbs:
            - get
  kafka:index:KafkaPreflight$kubernetes:rbac.authorization.k8s.io/v1:RoleBinding::preflight-rollout-binding:
    parent: preflight
    provider: kubernetes
    dependsOn:
      - namespace-namespace
      - preflight-rollout-role
    inputs:
      apiVersion: rbac.authorization.k8s.io/v1
      kind: RoleBinding
      metadata:
        name: kafka-rollout
        namespace: llm-analytics-hub
        labels:
          app: kafka-agent
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka-agent
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: llm-analytics-hub
      roleRef:
        kind: Role
        name: kafka-rollout
        apiGroup: rbac.authorization.k8s.io
      subjects:
        - kind: ServiceAccount
          name: kafka-rollout
          namespace: llm-analytics-hub
  kafka:index:KafkaPreflight::preflight:
    dependsOn:
      - agent
      - namespace
      - network-policies
  kafka:index:KafkaRenewals$kubernetes:batch/v1:CronJob::renewals-look:
    parent: renewals
    provider: kubernetes
    dependsOn:
      - namespace-namespace
      - renewals-account
      - renewals-binding
      - renewals-role
    inputs:
      apiVersion: batch/v1
      kind: CronJob
      metadata:
        name: kafka-renewals
        namespace: llm-analytics-hub
        labels:
          app: kafka-agent
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka-agent
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: llm-analytics-hub
      spec:
        concurrencyPolicy: Forbid
        failedJobsHistoryLimit: 3
        jobTemplate:
          spec:
            activeDeadlineSeconds: 3840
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
                  kafka-platform/system: llm-analytics-hub
                  kuma.io/sidecar-injection: disabled
                  sidecar.istio.io/inject: "false"
              spec:
                automountServiceAccountToken: false
                containers:
                  - name: renew
                    command:
                      - node
                      - /opt/agent/agent.mjs
                      - renew
                      - '{"sets":[{"name":"zookeeper","replicas":3,"certificate":"zookeeper-certificate"}],"groups":[{"role":"zookeeper","sets":[{"name":"zookeeper","replicas":3}],"members":["zookeeper-0.zookeeper.llm-analytics-hub.svc.cluster.local:2181","zookeeper-1.zookeeper.llm-analytics-hub.svc.cluster.local:2181","zookeeper-2.zookeeper.llm-analytics-hub.svc.cluster.local:2181"],"startTimeout":1260000}],"grace":259200000,"settle":4500000}'
                      - --timeout
                      - 3780000ms
                      - --client-config
                      - /etc/kafka-platform/login/client.properties
                    env:
                      - name: KAFKA_BROKERS
                        value: kafka-0.kafka-headless.llm-analytics-hub.svc.cluster.local:9092,kafka-1.kafka-headless.llm-analytics-hub.svc.cluster.local:9092,kafka-2.kafka-headless.llm-analytics-hub.svc.cluster.local:9092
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
                        cpu: "8"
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
                      - name: secrets-0
                        mountPath: /etc/kafka-platform/login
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
                serviceAccountName: kafka-renewals
                volumes:
                  - name: program
                    configMap:
                      name: kafka-agent-00000000
                  - name: secrets-0
                    secret:
                      secretName: kafka-admin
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
        schedule: 43 3 * * *
        startingDeadlineSeconds: 3600
        successfulJobsHistoryLimit: 1
        suspend: false
        timeZone: Etc/UTC
  kafka:index:KafkaRenewals$kubernetes:core/v1:ServiceAccount::renewals-account:
    parent: renewals
    provider: kubernetes
    dependsOn:
      - namespace-namespace
    inputs:
      apiVersion: v1
      kind: ServiceAccount
      metadata:
        name: kafka-renewals
        namespace: llm-analytics-hub
        labels:
          app: kafka-agent
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka-agent
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: llm-analytics-hub
      automountServiceAccountToken: false
  kafka:index:KafkaRenewals$kubernetes:rbac.authorization.k8s.io/v1:Role::renewals-role:
    parent: renewals
    provider: kubernetes
    dependsOn:
      - namespace-namespace
    inputs:
      apiVersion: rbac.authorization.k8s.io/v1
      kind: Role
      metadata:
        name: kafka-renewals
        namespace: llm-analytics-hub
        labels:
          app: kafka-agent
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka-agent
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: llm-analytics-hub
      rules:
        - apiGroups:
            - cert-manager.io
          resourceNames:
            - zookeeper-certificate
          resources:
            - certificates
          verbs:
            - get
        - apiGroups:
            - ""
          resourceNames:
            - zookeeper-0
            - zookeeper-1
            - zookeeper-2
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
          resources:
            - statefulsets
          verbs:
            - get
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
  kafka:index:KafkaRenewals$kubernetes:rbac.authorization.k8s.io/v1:RoleBinding::renewals-binding:
    parent: renewals
    provider: kubernetes
    dependsOn:
      - namespace-namespace
      - renewals-role
    inputs:
      apiVersion: rbac.authorization.k8s.io/v1
      kind: RoleBinding
      metadata:
        name: kafka-renewals
        namespace: llm-analytics-hub
        labels:
          app: kafka-agent
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka-agent
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: llm-analytics-hub
      roleRef:
        kind: Role
        name: kafka-renewals
        apiGroup: rbac.authorization.k8s.io
      subjects:
        - kind: ServiceAccount
          name: kafka-renewals
          namespace: llm-analytics-hub
  kafka:index:KafkaRenewals::renewals:
    dependsOn:
      - agent
      - brokers
  kafka:index:KafkaSettle$kubernetes:batch/v1:Job::settle-run:
    parent: settle
    provider: kubernetes
    dependsOn:
      - namespace-namespace
    deleteBeforeReplace: true
    customTimeouts:
      create: 15060s
    inputs:
      apiVersion: batch/v1
      kind: Job
      metadata:
        name: kafka-settle-64a97e33
        namespace: llm-analytics-hub
        annotations:
          pulumi.com/replaceUnready: "true"
        labels:
          app: kafka-agent
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka-agent
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: llm-analytics-hub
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
              kafka-platform/system: llm-analytics-hub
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
                  - --client-config
                  - /etc/kafka-platform/login/client.properties
                env:
                  - name: KAFKA_BROKERS
                    value: kafka-0.kafka-headless.llm-analytics-hub.svc.cluster.local:9092,kafka-1.kafka-headless.llm-analytics-hub.svc.cluster.local:9092,kafka-2.kafka-headless.llm-analytics-hub.svc.cluster.local:9092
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
                    cpu: "8"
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
                  - name: secrets-0
                    mountPath: /etc/kafka-platform/login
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
              - name: secrets-0
                secret:
                  secretName: kafka-admin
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
      - namespace-namespace
    inputs:
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: kafka-sidecar
        namespace: llm-analytics-hub
        labels:
          app: kafka
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: llm-analytics-hub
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
      - namespace-namespace
      - topics-reconcile
    inputs:
      apiVersion: batch/v1
      kind: CronJob
      metadata:
        name: kafka-topics-init-drift
        namespace: llm-analytics-hub
        labels:
          app: kafka-agent
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka-agent
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: llm-analytics-hub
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
                  kafka-platform/system: llm-analytics-hub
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
                      - '{"topics":"/etc/kafka-platform/topics","brokerConfig":"/etc/kafka-platform/brokers/broker-config.json","users":{"files":"/etc/kafka-platform/users","passwords":"/etc/kafka-platform/passwords","kept":["kafka-broker","kafka-admin","kafka-verify"]},"unattended":true}'
                      - --client-config
                      - /etc/kafka-platform/login/client.properties
                    env:
                      - name: KAFKA_BROKERS
                        value: kafka-0.kafka-headless.llm-analytics-hub.svc.cluster.local:9092,kafka-1.kafka-headless.llm-analytics-hub.svc.cluster.local:9092,kafka-2.kafka-headless.llm-analytics-hub.svc.cluster.local:9092
                      - name: CLUSTER_ID
                        value: mafb0KGmYh53k7imgaPd8w
                    image: docker.io/library/node:24.21.0-bookworm-slim
                    resources:
                      limits:
                        cpu: "8"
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
                      - name: inputs-2
                        mountPath: /etc/kafka-platform/users
                        readOnly: true
                      - name: secrets-0
                        mountPath: /etc/kafka-platform/passwords
                        readOnly: true
                      - name: secrets-1
                        mountPath: /etc/kafka-platform/login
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
                  - name: inputs-2
                    projected:
                      sources:
                        - configMap:
                            name: kafka-users
                  - name: secrets-0
                    secret:
                      secretName: kafka-user-passwords
                  - name: secrets-1
                    secret:
                      secretName: kafka-admin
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
      - namespace-namespace
      - topics-broker-config
      - topics-files
    deleteBeforeReplace: true
    customTimeouts:
      create: 960s
    inputs:
      apiVersion: batch/v1
      kind: Job
      metadata:
        name: kafka-topics-init-7a700db1
        namespace: llm-analytics-hub
        annotations:
          pulumi.com/replaceUnready: "true"
        labels:
          app: kafka-agent
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka-agent
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: llm-analytics-hub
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
              kafka-platform/system: llm-analytics-hub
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
                  - '{"topics":"/etc/kafka-platform/topics","brokerConfig":"/etc/kafka-platform/brokers/broker-config.json","users":{"files":"/etc/kafka-platform/users","passwords":"/etc/kafka-platform/passwords","kept":["kafka-broker","kafka-admin","kafka-verify"]},"approvals":{"listed":"/etc/kafka-platform/approvals","used":"/etc/kafka-platform/used-approvals"},"endOfCompaction":false}'
                  - --client-config
                  - /etc/kafka-platform/login/client.properties
                env:
                  - name: KAFKA_BROKERS
                    value: kafka-0.kafka-headless.llm-analytics-hub.svc.cluster.local:9092,kafka-1.kafka-headless.llm-analytics-hub.svc.cluster.local:9092,kafka-2.kafka-headless.llm-analytics-hub.svc.cluster.local:9092
                  - name: CLUSTER_ID
                    value: mafb0KGmYh53k7imgaPd8w
                image: docker.io/library/node:24.21.0-bookworm-slim
                resources:
                  limits:
                    cpu: "8"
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
                  - name: inputs-2
                    mountPath: /etc/kafka-platform/users
                    readOnly: true
                  - name: secrets-0
                    mountPath: /etc/kafka-platform/passwords
                    readOnly: true
                  - name: secrets-1
                    mountPath: /etc/kafka-platform/login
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
              - name: inputs-2
                projected:
                  sources:
                    - configMap:
                        name: kafka-users
              - name: secrets-0
                secret:
                  secretName: kafka-user-passwords
              - name: secrets-1
                secret:
                  secretName: kafka-admin
              - name: tmp
                emptyDir:
                  sizeLimit: 64Mi
  kafka:index:KafkaTopics$kubernetes:core/v1:ConfigMap::topics-broker-config:
    parent: topics
    provider: kubernetes
    dependsOn:
      - namespace-namespace
    inputs:
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: kafka-topics-init-brokers
        namespace: llm-analytics-hub
        labels:
          app: kafka-agent
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka-agent
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: llm-analytics-hub
      data:
        broker-config.json: |
          {
            "compression.type": "lz4",
            "log.retention.bytes": "1610612736",
            "log.retention.ms": "604800000",
            "log.roll.ms": "604800000",
            "log.segment.bytes": "268435456",
            "min.insync.replicas": "2",
            "num.io.threads": "16",
            "num.network.threads": "8",
            "num.recovery.threads.per.data.dir": "4",
            "prometheus.metrics.reporter.allowlist": "kafka_server_replicamanager_.*,kafka_server_brokertopicmetrics_.*,kafka_server_kafkarequesthandlerpool.*,kafka_server_kafkaserver_.*,kafka_server_replicafetchermanager.*,kafka_server_raft_metrics.*,kafka_server_broker_metadata_metrics.*,kafka_server_sessionexpirelistener.*,kafka_controller_.*,kafka_network_requestmetrics_(totaltimems|localtimems|requestspersec|errorspersec).*,kafka_network_socketserver.*,kafka_network_requestchannel.*,kafka_log_logmanager.*,kafka_log_logcleaner.*",
            "unclean.leader.election.enable": "false"
          }
  kafka:index:KafkaTopics$kubernetes:core/v1:ConfigMap::topics-files:
    parent: topics
    provider: kubernetes
    dependsOn:
      - namespace-namespace
    inputs:
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: kafka-topics-init
        namespace: llm-analytics-hub
        labels:
          app: kafka-agent
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka-agent
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: llm-analytics-hub
      data:
        llm-aggregated-metrics: |
          partitions=16
          replication.factor=3
          cleanup.policy=delete
          compression.type=lz4
          min.insync.replicas=2
          retention.ms=604800000
        llm-alerts: |
          partitions=8
          replication.factor=3
          cleanup.policy=delete
          compression.type=lz4
          min.insync.replicas=2
          retention.ms=604800000
        llm-analytics: |
          partitions=16
          replication.factor=3
          cleanup.policy=delete
          compression.type=lz4
          min.insync.replicas=2
          retention.ms=604800000
        llm-audit: |
          partitions=8
          replication.factor=3
          cleanup.policy=compact
          compression.type=lz4
          min.insync.replicas=2
          retention.ms=-1
        llm-cost-tracking: |
          partitions=8
          replication.factor=3
          cleanup.policy=delete
          compression.type=lz4
          min.insync.replicas=2
          retention.ms=604800000
        llm-deadletter: |
          partitions=8
          replication.factor=3
          cleanup.policy=delete
          compression.type=lz4
          min.insync.replicas=2
          retention.ms=604800000
        llm-errors: |
          partitions=16
          replication.factor=3
          cleanup.policy=delete
          compression.type=lz4
          min.insync.replicas=2
          retention.ms=604800000
        llm-events: |
          partitions=32
          replication.factor=3
          cleanup.policy=delete
          compression.type=lz4
          min.insync.replicas=2
          retention.ms=604800000
        llm-metrics: |
          partitions=32
          replication.factor=3
          cleanup.policy=delete
          compression.type=lz4
          min.insync.replicas=2
          retention.ms=604800000
        llm-model-performance: |
          partitions=16
          replication.factor=3
          cleanup.policy=delete
          compression.type=lz4
          min.insync.replicas=2
          retention.ms=604800000
        llm-session-events: |
          partitions=16
          replication.factor=3
          cleanup.policy=delete
          compression.type=lz4
          min.insync.replicas=2
          retention.ms=604800000
        llm-traces: |
          partitions=32
          replication.factor=3
          cleanup.policy=delete
          compression.type=lz4
          min.insync.replicas=2
          retention.ms=604800000
        llm-usage-stats: |
          partitions=16
          replication.factor=3
          cleanup.policy=delete
          compression.type=lz4
          min.insync.replicas=2
          retention.ms=604800000
        llm-user-feedback: |
          partitions=8
          replication.factor=3
          cleanup.policy=delete
          compression.type=lz4
          min.insync.replicas=2
          retention.ms=604800000
  kafka:index:KafkaTopics::topics:
    dependsOn:
      - agent
      - brokers
      - settle
  kafka:index:KafkaUsers$kubernetes:core/v1:ConfigMap::users-files:
    parent: users
    provider: kubernetes
    dependsOn:
      - namespace-namespace
    inputs:
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: kafka-users
        namespace: llm-analytics-hub
        labels:
          app: kafka-agent
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka-agent
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: llm-analytics-hub
      data:
        kafka-admin: |
          login kafka-admin
        kafka-broker: |
          login kafka-broker
        kafka-platform-archive: |
          absent
        kafka-platform-backup: |
          absent
        kafka-platform-connect: |
          absent
        kafka-platform-exporter: |
          allow Describe on cluster "kafka-cluster" from "*"
          allow Describe on group "*" from "*"
          allow Describe on topic "*" from "*"
          allow DescribeConfigs on cluster "kafka-cluster" from "*"
          allow DescribeConfigs on topic "*" from "*"
          login kafka-platform-exporter
        kafka-platform-ksqldb: |
          absent
        kafka-platform-mirror-maker: |
          absent
        kafka-platform-schema-registry: |
          absent
        kafka-platform-ui: |
          absent
        kafka-verify: |
          allow Create on topic "_kafka-platform-verify" from "*"
          allow Describe on cluster "kafka-cluster" from "*"
          allow Describe on group "kafka-platform.verify" from "*"
          allow Describe on topic "*" from "*"
          allow DescribeConfigs on cluster "kafka-cluster" from "*"
          allow DescribeConfigs on topic "*" from "*"
          allow Read on topic "_kafka-platform-verify" from "*"
          allow Write on prefixed transactionalId "kafka-platform.verify-" from "*"
          allow Write on topic "_kafka-platform-verify" from "*"
          login kafka-verify
  kafka:index:KafkaUsers$kubernetes:core/v1:Secret::users-passwords:
    parent: users
    provider: kubernetes
    dependsOn:
      - logins-admin-password
      - logins-broker-password
      - logins-platform-exporter-password
      - logins-verify-password
      - namespace-namespace
    additionalSecretOutputs:
      - data
      - stringData
    inputs:
      apiVersion: v1
      kind: Secret
      metadata:
        name: kafka-user-passwords
        namespace: llm-analytics-hub
        labels:
          app: kafka-agent
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka-agent
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: llm-analytics-hub
      stringData:
        kafka-admin: REDACTED
        kafka-broker: REDACTED
        kafka-platform-exporter: REDACTED
        kafka-verify: REDACTED
  kafka:index:KafkaUsers::users:
    dependsOn:
      - namespace
  kafka:index:KafkaVerify$kubernetes:batch/v1:Job::verify-check:
    parent: verify
    provider: kubernetes
    dependsOn:
      - namespace-namespace
      - verify-spec
    deleteBeforeReplace: true
    customTimeouts:
      create: 360s
    inputs:
      apiVersion: batch/v1
      kind: Job
      metadata:
        name: kafka-verify-[digest]
        namespace: llm-analytics-hub
        annotations:
          pulumi.com/replaceUnready: "true"
        labels:
          app: kafka-agent
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka-agent
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: llm-analytics-hub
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
              kafka-platform/system: llm-analytics-hub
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
                  - '{"spec":"/etc/kafka-platform/verify/spec.json","topics":"/etc/kafka-platform/topics","roundTrip":"_kafka-platform-verify","closed":{"host":"kafka-0.kafka-headless.llm-analytics-hub.svc.cluster.local","port":9080,"path":"/livez"},"toleratesDownNodes":true,"health":{"minFreePercent":10,"internalTopics":{"__consumer_offsets":3,"__transaction_state":3,"__share_group_state":3,"__remote_log_metadata":3},"services":["kafka-headless","kafka-0","kafka-1","kafka-2"],"dataClaims":["data-kafka-0","data-kafka-1","data-kafka-2"],"dataSize":"500Gi"}}'
                  - --timeout
                  - 150000ms
                  - --client-config
                  - /etc/kafka-platform/login/client.properties
                env:
                  - name: KAFKA_BROKERS
                    value: kafka-0.kafka-headless.llm-analytics-hub.svc.cluster.local:9092,kafka-1.kafka-headless.llm-analytics-hub.svc.cluster.local:9092,kafka-2.kafka-headless.llm-analytics-hub.svc.cluster.local:9092
                image: docker.io/library/node:24.21.0-bookworm-slim
                resources:
                  limits:
                    cpu: "8"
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
                  - name: secrets-0
                    mountPath: /etc/kafka-platform/login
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
              - name: secrets-0
                secret:
                  secretName: kafka-verify
              - name: tmp
                emptyDir:
                  sizeLimit: 64Mi
  kafka:index:KafkaVerify$kubernetes:core/v1:ConfigMap::verify-spec:
    parent: verify
    provider: kubernetes
    dependsOn:
      - namespace-namespace
    inputs:
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: kafka-verify
        namespace: llm-analytics-hub
        labels:
          app: kafka-agent
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka-agent
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: llm-analytics-hub
      data:
        spec.json: |
          {
            "mode": "zookeeper",
            "brokers": 3,
            "controllers": [],
            "services": [
              {
                "name": "kafka",
                "host": "kafka.llm-analytics-hub.svc.cluster.local",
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
      - namespace-namespace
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
        name: kafka-volumes-39ed8196
        namespace: llm-analytics-hub
        annotations:
          pulumi.com/replaceUnready: "true"
        labels:
          app: kafka-agent
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka-agent
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: llm-analytics-hub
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
              kafka-platform/system: llm-analytics-hub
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
                  - '{"claims":[{"name":"data-kafka-0","size":"500Gi","template":["kafka","data"]},{"name":"logs-kafka-0","size":"100Gi","template":["kafka","logs"]},{"name":"data-kafka-1","size":"500Gi","template":["kafka","data"]},{"name":"logs-kafka-1","size":"100Gi","template":["kafka","logs"]},{"name":"data-kafka-2","size":"500Gi","template":["kafka","data"]},{"name":"logs-kafka-2","size":"100Gi","template":["kafka","logs"]},{"name":"data-zookeeper-0","size":"100Gi","template":["zookeeper","data"]},{"name":"logs-zookeeper-0","size":"50Gi","template":["zookeeper","logs"]},{"name":"data-zookeeper-1","size":"100Gi","template":["zookeeper","data"]},{"name":"logs-zookeeper-1","size":"50Gi","template":["zookeeper","logs"]},{"name":"data-zookeeper-2","size":"100Gi","template":["zookeeper","data"]},{"name":"logs-zookeeper-2","size":"50Gi","template":["zookeeper","logs"]}],"isNew":false}'
                  - --timeout
                  - 1740000ms
                env:
                  - name: KAFKA_BROKERS
                    value: kafka-0.kafka-headless.llm-analytics-hub.svc.cluster.local:9092,kafka-1.kafka-headless.llm-analytics-hub.svc.cluster.local:9092,kafka-2.kafka-headless.llm-analytics-hub.svc.cluster.local:9092
                image: docker.io/library/node:24.21.0-bookworm-slim
                resources:
                  limits:
                    cpu: "8"
                    memory: 256Mi
                  requests:
                    cpu: "0"
                    ephemeral-storage: 128Mi
                    memory: "0"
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
      - namespace-namespace
    inputs:
      apiVersion: v1
      kind: ServiceAccount
      metadata:
        name: kafka-volumes
        namespace: llm-analytics-hub
        labels:
          app: kafka-agent
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka-agent
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: llm-analytics-hub
      automountServiceAccountToken: false
  kafka:index:KafkaVolumes$kubernetes:rbac.authorization.k8s.io/v1:Role::volumes-role:
    parent: volumes
    provider: kubernetes
    dependsOn:
      - namespace-namespace
    inputs:
      apiVersion: rbac.authorization.k8s.io/v1
      kind: Role
      metadata:
        name: kafka-volumes
        namespace: llm-analytics-hub
        labels:
          app: kafka-agent
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka-agent
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: llm-analytics-hub
      rules:
        - apiGroups:
            - ""
          resourceNames:
            - data-kafka-0
            - logs-kafka-0
            - data-kafka-1
            - logs-kafka-1
            - data-kafka-2
            - logs-kafka-2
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
      - namespace-namespace
      - volumes-role
    inputs:
      apiVersion: rbac.authorization.k8s.io/v1
      kind: RoleBinding
      metadata:
        name: kafka-volumes
        namespace: llm-analytics-hub
        labels:
          app: kafka-agent
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka-agent
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: llm-analytics-hub
      roleRef:
        kind: Role
        name: kafka-volumes
        apiGroup: rbac.authorization.k8s.io
      subjects:
        - kind: ServiceAccount
          name: kafka-volumes
          namespace: llm-analytics-hub
  kafka:index:KafkaVolumes::volumes:
    dependsOn:
      - agent
      - namespace
      - preflight
  kafka:index:KafkaVoters$kubernetes:core/v1:ConfigMap::voters-voted:
    parent: voters
    provider: kubernetes
    dependsOn:
      - namespace-namespace
    inputs:
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: kafka-voters
        namespace: llm-analytics-hub
        annotations:
          kafka-platform/after-first-start: "true"
        labels:
          app: kafka
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: llm-analytics-hub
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
      - namespace-namespace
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
        namespace: llm-analytics-hub
        annotations:
          kafka-platform/volumes: data=100Gi,logs=50Gi
          pulumi.com/deletionPropagationPolicy: orphan
          pulumi.com/skipAwait: "true"
        labels:
          app: zookeeper
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: zookeeper
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: llm-analytics-hub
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
              kafka-platform/config: 1410f1cd
              sidecar.istio.io/nativeSidecar: "true"
            labels:
              app: zookeeper
              app.kubernetes.io/managed-by: pulumi
              app.kubernetes.io/name: zookeeper
              app.kubernetes.io/part-of: kafka-platform
              kafka-platform/environment: prod
              kafka-platform/system: llm-analytics-hub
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
                image: docker.io/library/zookeeper:3.8.3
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
                  - name: tcp-secure
                    containerPort: 2281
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
                    cpu: "1"
                    memory: 4Gi
                  requests:
                    cpu: 500m
                    ephemeral-storage: 128Mi
                    memory: 4Gi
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
                  - name: certificates
                    mountPath: /run/secrets/kafka-platform/certificates
                    readOnly: true
            enableServiceLinks: false
            initContainers:
              - name: prepare
                command:
                  - /bin/sh
                  - /etc/kafka-platform/init.sh
                image: docker.io/library/zookeeper:3.8.3
                resources:
                  limits:
                    cpu: "1"
                    memory: 4Gi
                  requests:
                    cpu: 500m
                    ephemeral-storage: 128Mi
                    memory: 4Gi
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
                  - name: certificates
                    mountPath: /run/secrets/kafka-platform/certificates
                    readOnly: true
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
              - name: certificates
                projected:
                  sources:
                    - secret:
                        name: zookeeper-certificate
                        items:
                          - key: tls-combined.pem
                            path: tls-combined.pem
                    - configMap:
                        name: kafka-trust-1
                        items:
                          - key: ca.crt
                            path: ca.crt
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
                  storage: 100Gi
              storageClassName: fast-ssd
          - metadata:
              name: logs
              labels:
                app: zookeeper
            spec:
              accessModes:
                - ReadWriteOnce
              resources:
                requests:
                  storage: 50Gi
              storageClassName: fast-ssd
  kafka:index:ZooKeeperEnsemble$kubernetes:batch/v1:Job::zookeeper-restart:
    parent: zookeeper
    provider: kubernetes
    dependsOn:
      - namespace-namespace
      - zookeeper-budget
      - zookeeper-nodes
    deleteBeforeReplace: true
    customTimeouts:
      create: 1140s
    inputs:
      apiVersion: batch/v1
      kind: Job
      metadata:
        name: kafka-restart-zookeeper-5788f775
        namespace: llm-analytics-hub
        annotations:
          pulumi.com/replaceUnready: "true"
        labels:
          app: kafka-agent
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka-agent
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: llm-analytics-hub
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
              kafka-platform/system: llm-analytics-hub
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
                  - '{"role":"zookeeper","sets":[{"name":"zookeeper","replicas":3,"existing":0,"restart":"changed"}],"members":["zookeeper-0.zookeeper.llm-analytics-hub.svc.cluster.local:2181","zookeeper-1.zookeeper.llm-analytics-hub.svc.cluster.local:2181","zookeeper-2.zookeeper.llm-analytics-hub.svc.cluster.local:2181"],"startTimeout":1260000,"checks":true}'
                  - --timeout
                  - 960000ms
                  - --client-config
                  - /etc/kafka-platform/login/client.properties
                env:
                  - name: KAFKA_BROKERS
                    value: kafka-0.kafka-headless.llm-analytics-hub.svc.cluster.local:9092,kafka-1.kafka-headless.llm-analytics-hub.svc.cluster.local:9092,kafka-2.kafka-headless.llm-analytics-hub.svc.cluster.local:9092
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
                    cpu: "8"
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
                  - name: secrets-0
                    mountPath: /etc/kafka-platform/login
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
              - name: secrets-0
                secret:
                  secretName: kafka-admin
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
      - namespace-namespace
    inputs:
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: zookeeper-config
        namespace: llm-analytics-hub
        labels:
          app: zookeeper
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: zookeeper
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: llm-analytics-hub
      data:
        init.sh: "[4013 characters, sha256 59ff4e1bc03ad1fc]"
        java.env: |
          ZK_SERVER_HEAP=3072
          SERVER_JVMFLAGS="-Xms3g -Xmx3g -XX:+UseG1GC -XX:MaxGCPauseMillis=50 -XX:+ExplicitGCInvokesConcurrent -XX:+ExitOnOutOfMemoryError -Djava.awt.headless=true -Djava.io.tmpdir=/tmp -Dsun.net.inetaddr.ttl=1"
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

          # TLS among members: each shows a certificate and is called by a name in it.
          sslQuorum=true
          portUnification=false
          ssl.quorum.keyStore.type=PEM
          ssl.quorum.keyStore.location=/run/secrets/kafka-platform/certificates/tls-combined.pem
          ssl.quorum.trustStore.type=PEM
          ssl.quorum.trustStore.location=/run/secrets/kafka-platform/certificates/ca.crt
          ssl.quorum.clientAuth=need
          ssl.quorum.enabledProtocols=TLSv1.3,TLSv1.2
          ssl.quorum.ciphersuites=TLS_AES_256_GCM_SHA384,TLS_AES_128_GCM_SHA256,TLS_ECDHE_ECDSA_WITH_AES_256_GCM_SHA384,TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256
          fips-mode=false
          ssl.quorum.hostnameVerification=true
          ssl.quorum.clientHostnameVerification=false

          # TLS for clients: each shows a certificate; without one the other port answers four-letter words alone.
          serverCnxnFactory=org.apache.zookeeper.server.NettyServerCnxnFactory
          secureClientPort=2281
          ssl.keyStore.type=PEM
          ssl.keyStore.location=/run/secrets/kafka-platform/certificates/tls-combined.pem
          ssl.trustStore.type=PEM
          ssl.trustStore.location=/run/secrets/kafka-platform/certificates/ca.crt
          ssl.clientAuth=need
          ssl.enabledProtocols=TLSv1.3,TLSv1.2
          ssl.ciphersuites=TLS_AES_256_GCM_SHA384,TLS_AES_128_GCM_SHA256,TLS_ECDHE_ECDSA_WITH_AES_256_GCM_SHA384,TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256
          enforce.auth.enabled=true
          enforce.auth.schemes=x509

          # Metrics.
          metricsProvider.className=org.apache.zookeeper.metrics.prometheus.PrometheusMetricsProvider
          metricsProvider.httpPort=7070
          metricsProvider.exportJvmInfo=true

          # Ensemble: members by pod name, with ids that make the first pod the leader, which a roll restarts last.
          standaloneEnabled=false
          reconfigEnabled=false
          quorumListenOnAllIPs=true
          server.100=zookeeper-0.zookeeper.llm-analytics-hub.svc.cluster.local:2888:3888
          server.99=zookeeper-1.zookeeper.llm-analytics-hub.svc.cluster.local:2888:3888
          server.98=zookeeper-2.zookeeper.llm-analytics-hub.svc.cluster.local:2888:3888
  kafka:index:ZooKeeperEnsemble$kubernetes:core/v1:Service::zookeeper-client:
    parent: zookeeper
    provider: kubernetes
    dependsOn:
      - namespace-namespace
    inputs:
      apiVersion: v1
      kind: Service
      metadata:
        name: zookeeper-client
        namespace: llm-analytics-hub
        annotations:
          pulumi.com/skipAwait: "true"
        labels:
          app: zookeeper
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: zookeeper
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: llm-analytics-hub
      spec:
        ports:
          - name: tcp-client
            port: 2181
            protocol: TCP
            targetPort: tcp-client
          - name: tcp-secure
            port: 2281
            protocol: TCP
            targetPort: tcp-secure
        selector:
          app: zookeeper
          app.kubernetes.io/part-of: kafka-platform
        type: ClusterIP
  kafka:index:ZooKeeperEnsemble$kubernetes:core/v1:Service::zookeeper-headless:
    parent: zookeeper
    provider: kubernetes
    dependsOn:
      - namespace-namespace
    inputs:
      apiVersion: v1
      kind: Service
      metadata:
        name: zookeeper
        namespace: llm-analytics-hub
        annotations:
          pulumi.com/skipAwait: "true"
        labels:
          app: zookeeper
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: zookeeper
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: llm-analytics-hub
      spec:
        clusterIP: None
        ports:
          - name: tcp-client
            port: 2181
            protocol: TCP
            targetPort: tcp-client
          - name: tcp-secure
            port: 2281
            protocol: TCP
            targetPort: tcp-secure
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
      - namespace-namespace
    inputs:
      apiVersion: v1
      kind: Service
      metadata:
        name: zookeeper-metrics
        namespace: llm-analytics-hub
        annotations:
          pulumi.com/skipAwait: "true"
        labels:
          app: zookeeper
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: zookeeper
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: llm-analytics-hub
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
      - namespace-namespace
    inputs:
      apiVersion: v1
      kind: ServiceAccount
      metadata:
        name: zookeeper
        namespace: llm-analytics-hub
        labels:
          app: zookeeper
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: zookeeper
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: llm-analytics-hub
      automountServiceAccountToken: false
  kafka:index:ZooKeeperEnsemble$kubernetes:policy/v1:PodDisruptionBudget::zookeeper-budget:
    parent: zookeeper
    provider: kubernetes
    dependsOn:
      - namespace-namespace
    inputs:
      apiVersion: policy/v1
      kind: PodDisruptionBudget
      metadata:
        name: zookeeper
        namespace: llm-analytics-hub
        labels:
          app: zookeeper
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: zookeeper
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: llm-analytics-hub
      spec:
        minAvailable: 2
        selector:
          matchLabels:
            app: zookeeper
            app.kubernetes.io/part-of: kafka-platform
        unhealthyPodEvictionPolicy: IfHealthyBudget
  kafka:index:ZooKeeperEnsemble::zookeeper:
    dependsOn:
      - certificates
      - logins
      - namespace
      - network-policies
      - preflight
      - users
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
          kafka: 1a7188d3
          zookeeper: 741ca018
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
            security.betweenNodes: '"scram"'
            security.mode: '"scram-tls"'
            security.platformPasswords.generation: "1"
            security.platformPasswords.rotation: '"done"'
            zookeeper.replicas: "3"
        format: 2
        isNew: true
        number: 1
        pods:
          - "zookeeper × 3: 741ca018"
          - "kafka × 3: 1a7188d3"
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
  namespace: llm-analytics-hub
  appliedShape: "[the settings]"
  bootstrap: kafka.llm-analytics-hub.svc.cluster.local:9092
  brokers: kafka-0.kafka-headless.llm-analytics-hub.svc.cluster.local:9092,kafka-1.kafka-headless.llm-analytics-hub.svc.cluster.local:9092,kafka-2.kafka-headless.llm-analytics-hub.svc.cluster.local:9092
  ca: ""
  clientConfigMaps: {}
  clientSecrets: {}
  clusterId: mafb0KGmYh53k7imgaPd8w
  exporter: http://kafka-exporter.llm-analytics-hub.svc.cluster.local:9308/metrics
  externalBrokers: kafka-0.example.com:9094,kafka-1.example.com:9094,kafka-2.example.com:9094
  migration: zookeeper; next coordination.phase=controllers
  stepsFinished: 1
  userSecrets: {}
