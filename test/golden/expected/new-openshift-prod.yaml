# What a new production stack on OpenShift registers. `npm run golden:update` rewrites this file.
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
          kafka-platform/system: selfmonitor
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
          kafka-platform/system: selfmonitor
      automountServiceAccountToken: false
  kafka:index:KafkaAgent::agent:
    dependsOn:
      - certificates
      - deployment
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
          kafka-platform/system: selfmonitor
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
              kafka-platform/system: selfmonitor
              kuma.io/sidecar-injection: disabled
              sidecar.istio.io/inject: "false"
          spec:
            automountServiceAccountToken: false
            containers:
              - name: guard
                command:
                  - node
                  - /opt/agent/agent.mjs
                  - guard
                  - '{"free":5,"expand":null,"declared":{"claims":["data-kafka-0","data-kafka-1","data-kafka-2","data-kafka-3","data-kafka-4"],"bytes":107374182400},"pacing":{"burstBytes":4194352,"meterMs":13000},"throttle":52428800,"port":8080}'
                  - --client-config
                  - /etc/kafka-platform/login/client.properties
                env:
                  - name: KAFKA_BROKERS
                    value: kafka-0.kafka-headless.kafka.svc.cluster.local:9092,kafka-1.kafka-headless.kafka.svc.cluster.local:9092,kafka-2.kafka-headless.kafka.svc.cluster.local:9092,kafka-3.kafka-headless.kafka.svc.cluster.local:9092,kafka-4.kafka-headless.kafka.svc.cluster.local:9092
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
                    ephemeral-storage: 192Mi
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
              fsGroupChangePolicy: OnRootMismatch
              runAsNonRoot: true
              seccompProfile:
                type: RuntimeDefault
            serviceAccountName: kafka-balance
            terminationGracePeriodSeconds: 5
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
          kafka-platform/system: selfmonitor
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
                  kafka-platform/system: selfmonitor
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
                      - '{"action":"scheduled","replicas":5,"volumeBytes":107374182400,"within":10,"throttle":52428800,"keepFree":0.1}'
                      - --timeout
                      - 14400000ms
                      - --client-config
                      - /etc/kafka-platform/login/client.properties
                    env:
                      - name: KAFKA_BROKERS
                        value: kafka-0.kafka-headless.kafka.svc.cluster.local:9092,kafka-1.kafka-headless.kafka.svc.cluster.local:9092,kafka-2.kafka-headless.kafka.svc.cluster.local:9092,kafka-3.kafka-headless.kafka.svc.cluster.local:9092,kafka-4.kafka-headless.kafka.svc.cluster.local:9092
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
                        ephemeral-storage: 192Mi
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
                  fsGroupChangePolicy: OnRootMismatch
                  runAsNonRoot: true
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
          kafka-platform/system: selfmonitor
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
          kafka-platform/system: selfmonitor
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
            - data-kafka-3
            - data-kafka-4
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
          kafka-platform/system: selfmonitor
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
      - deployment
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
      - brokers-broker-3
      - brokers-broker-4
      - brokers-config
      - brokers-headless
      - cluster
      - namespace
    protect: true
    ignoreChanges:
      - spec.volumeClaimTemplates
    customTimeouts:
      create: 1200s
      update: 14400s
      delete: 1500s
    inputs:
      apiVersion: apps/v1
      kind: StatefulSet
      metadata:
        name: kafka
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
          kafka-platform/system: selfmonitor
      spec:
        persistentVolumeClaimRetentionPolicy:
          whenDeleted: Retain
          whenScaled: Retain
        podManagementPolicy: Parallel
        replicas: 5
        selector:
          matchLabels:
            app: kafka
        serviceName: kafka-headless
        template:
          metadata:
            annotations:
              config.alpha.linkerd.io/proxy-enable-native-sidecar: "true"
              config.beta.linkerd.io/proxy-enable-native-sidecar: "true"
              config.linkerd.io/skip-inbound-ports: 9080,7071
              config.linkerd.io/skip-outbound-ports: "9080"
              kafka-platform/config: d7dd7163
              sidecar.istio.io/nativeSidecar: "true"
              traffic.sidecar.istio.io/excludeInboundPorts: 9080,7071
              traffic.sidecar.istio.io/excludeOutboundPorts: "9080"
            labels:
              app: kafka
              app.kubernetes.io/managed-by: pulumi
              app.kubernetes.io/name: kafka
              app.kubernetes.io/part-of: kafka-platform
              kafka-platform/environment: prod
              kafka-platform/system: selfmonitor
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
                  - KAFKA_HEAP_OPTS=-Xms1g -Xmx1g
                  - KAFKA_JVM_PERFORMANCE_OPTS=-server -XX:+UseG1GC -XX:MaxGCPauseMillis=20 -XX:InitiatingHeapOccupancyPercent=35 -XX:MetaspaceSize=96m -XX:MinMetaspaceFreeRatio=50 -XX:MaxMetaspaceFreeRatio=80 -XX:+ExplicitGCInvokesConcurrent -XX:+ExitOnOutOfMemoryError -XX:ErrorFile=/var/log/kafka/hs_err_pid%p.log -Xlog:gc:stdout:time,tags -Djava.awt.headless=true -Djava.io.tmpdir=/tmp -Dsun.net.inetaddr.ttl=1 -javaagent:/opt/metrics/reporter.jar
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
                    memory: 2Gi
                  requests:
                    cpu: "1"
                    ephemeral-storage: 385Mi
                    memory: 2Gi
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
                workingDir: /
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
                  - name: secrets
                    mountPath: /run/secrets/kafka-platform/nodes
                    readOnly: true
                  - name: certificates
                    mountPath: /run/secrets/kafka-platform/certificates
                    readOnly: true
            enableServiceLinks: false
            initContainers: []
            nodeSelector:
              kubernetes.io/os: linux
            securityContext:
              fsGroupChangePolicy: OnRootMismatch
              runAsNonRoot: true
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
              - name: logs
                emptyDir: {}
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
        name: kafka-restart-brokers-1652d692
        namespace: kafka
        annotations:
          pulumi.com/replaceUnready: "true"
        labels:
          app: kafka-agent
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka-agent
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: selfmonitor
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
              kafka-platform/system: selfmonitor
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
                  - '{"role":"brokers","sets":[{"name":"kafka","replicas":5,"firstId":0,"existing":0,"restart":"changed"}],"startTimeout":4500000,"checks":true}'
                  - --timeout
                  - 1200000ms
                  - --client-config
                  - /etc/kafka-platform/login/client.properties
                env:
                  - name: KAFKA_BROKERS
                    value: kafka-0.kafka-headless.kafka.svc.cluster.local:9092,kafka-1.kafka-headless.kafka.svc.cluster.local:9092,kafka-2.kafka-headless.kafka.svc.cluster.local:9092,kafka-3.kafka-headless.kafka.svc.cluster.local:9092,kafka-4.kafka-headless.kafka.svc.cluster.local:9092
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
                    ephemeral-storage: 192Mi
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
              fsGroupChangePolicy: OnRootMismatch
              runAsNonRoot: true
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
      - namespace
    inputs:
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: kafka-config
        namespace: kafka
        labels:
          app: kafka
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: selfmonitor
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
          logger.audit.name=kafka.authorizer.logger
          logger.audit.level=debug
          logger.audit.additivity=false
          logger.audit.appenderRef.audit.ref=audit
          appender.audit.type=Console
          appender.audit.name=audit
          appender.audit.layout.type=PatternLayout
          appender.audit.layout.pattern=[%d] %p %enc{%m}{CRLF} (%c)%n
          appender.audit.filter.decision.type=RegexFilter
          appender.audit.filter.decision.regex=(?s)Principal = [^ ]*+(?: (?!is )[^ ]*+)*+ is (?:Denied|Allowed operation = CREATE|Allowed operation = DELETE|Allowed operation = ALTER).*
          appender.audit.filter.decision.onMatch=ACCEPT
          appender.audit.filter.decision.onMismatch=DENY
        revision: d7dd7163
        server.properties: |
          # Identity: the init script puts in the id and the name of each pod.
          node.id=@NODE_ID@
          process.roles=broker

          # Quorum: a fixed set of voters by pod name, which resolves before a pod is ready.
          controller.quorum.voters=100@kafka-controller-0.kafka-controller-headless.kafka.svc.cluster.local:9093,101@kafka-controller-1.kafka-controller-headless.kafka.svc.cluster.local:9093,102@kafka-controller-2.kafka-controller-headless.kafka.svc.cluster.local:9093
          controller.quorum.fetch.timeout.ms=2000

          # Listeners: each pod advertises its own name, never the load-balanced Service.
          listeners=CLIENT_TLS://:9092,REPLICATION_TLS://:9091
          advertised.listeners=CLIENT_TLS://@POD@.kafka-headless.kafka.svc.cluster.local:9092,REPLICATION_TLS://@POD@.kafka-headless.kafka.svc.cluster.local:9091
          listener.security.protocol.map=CLIENT_TLS:SASL_SSL,REPLICATION_TLS:SSL,CONTROLLER_TLS:SSL
          controller.listener.names=CONTROLLER_TLS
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
          listener.name.replication_tls.ssl.client.auth=required
          listener.name.replication_tls.ssl.principal.mapping.rules=RULE:^CN=(kafka-broker)(,.*)?$/$1/,DEFAULT
          listener.name.controller_tls.ssl.client.auth=required
          listener.name.controller_tls.ssl.principal.mapping.rules=RULE:^CN=(kafka-broker)(,.*)?$/$1/,DEFAULT

          # Logins: clients by SCRAM; nodes by certificates or SCRAM, at controllers, which know no SCRAM, by PLAIN.
          listener.name.client_tls.sasl.enabled.mechanisms=SCRAM-SHA-512
          listener.name.client_tls.scram-sha-512.sasl.jaas.config=org.apache.kafka.common.security.scram.ScramLoginModule required;

          # Rights: what no entry allows is denied; nodes and the admin need no entries.
          authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer
          super.users=User:kafka-broker;User:kafka-admin
          allow.everyone.if.no.acl.found=false

          # Storage: sub-directories of the volume, so that lost+found is not taken for a partition.
          log.dirs=/var/lib/kafka/data/kafka-log0
          metadata.log.dir=/var/lib/kafka/data/kafka-metadata

          # Durability: an acknowledged record survives the loss of a broker.
          min.insync.replicas=2
          unclean.leader.election.enable=false

          # Topics that do not say otherwise.
          compression.type=snappy
          log.retention.ms=604800000
          log.roll.ms=604800000
          log.retention.bytes=-1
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
          num.network.threads=3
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
          kafka-platform/system: selfmonitor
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
        namespace: kafka
        annotations:
          pulumi.com/skipAwait: "true"
        labels:
          app: kafka
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: selfmonitor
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
        namespace: kafka
        annotations:
          pulumi.com/skipAwait: "true"
        labels:
          app: kafka
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: selfmonitor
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
        namespace: kafka
        annotations:
          pulumi.com/skipAwait: "true"
        labels:
          app: kafka
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: selfmonitor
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
  kafka:index:KafkaBrokers$kubernetes:core/v1:Service::brokers-broker-3:
    parent: brokers
    provider: kubernetes
    dependsOn:
      - namespace
    inputs:
      apiVersion: v1
      kind: Service
      metadata:
        name: kafka-3
        namespace: kafka
        annotations:
          pulumi.com/skipAwait: "true"
        labels:
          app: kafka
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: selfmonitor
      spec:
        ports:
          - name: tcp-client
            port: 9092
            protocol: TCP
            targetPort: 9092
        publishNotReadyAddresses: true
        selector:
          statefulset.kubernetes.io/pod-name: kafka-3
        type: ClusterIP
  kafka:index:KafkaBrokers$kubernetes:core/v1:Service::brokers-broker-4:
    parent: brokers
    provider: kubernetes
    dependsOn:
      - namespace
    inputs:
      apiVersion: v1
      kind: Service
      metadata:
        name: kafka-4
        namespace: kafka
        annotations:
          pulumi.com/skipAwait: "true"
        labels:
          app: kafka
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: selfmonitor
      spec:
        ports:
          - name: tcp-client
            port: 9092
            protocol: TCP
            targetPort: 9092
        publishNotReadyAddresses: true
        selector:
          statefulset.kubernetes.io/pod-name: kafka-4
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
          kafka-platform/system: selfmonitor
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
        namespace: kafka
        labels:
          app: kafka
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: selfmonitor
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
        namespace: kafka
        labels:
          app: kafka
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: selfmonitor
      spec:
        maxUnavailable: 1
        selector:
          matchLabels:
            app: kafka
            app.kubernetes.io/part-of: kafka-platform
        unhealthyPodEvictionPolicy: IfHealthyBudget
  kafka:index:KafkaBrokers::brokers:
    dependsOn:
      - certificates
      - controllers
      - deployment
      - logins
      - namespace
      - node-metrics
      - preflight
      - sidecar
      - users
  kafka:index:KafkaCertificates$kubernetes:cert-manager.io/v1:Certificate::certificates-anchor:
    parent: certificates
    provider: kubernetes
    dependsOn:
      - certificates-issuer
      - namespace
    inputs:
      apiVersion: cert-manager.io/v1
      kind: Certificate
      metadata:
        name: kafka-ca-anchor
        namespace: kafka
        annotations:
          pulumi.com/waitFor: condition=Ready
        labels:
          app: kafka
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: selfmonitor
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
      - namespace
    protect: true
    inputs:
      apiVersion: cert-manager.io/v1
      kind: Certificate
      metadata:
        name: kafka-ca
        namespace: kafka
        annotations:
          pulumi.com/waitFor: condition=Ready
        labels:
          app: kafka
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: selfmonitor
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
      - namespace
    inputs:
      apiVersion: cert-manager.io/v1
      kind: Certificate
      metadata:
        name: kafka-certificate
        namespace: kafka
        annotations:
          pulumi.com/waitFor: condition=Ready
        labels:
          app: kafka
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: selfmonitor
      spec:
        additionalOutputFormats:
          - type: CombinedPEM
        commonName: kafka-broker
        dnsNames:
          - kafka-0.kafka-headless
          - kafka-1.kafka-headless
          - kafka-2.kafka-headless
          - kafka-3.kafka-headless
          - kafka-4.kafka-headless
          - "*.kafka-headless.kafka"
          - "*.kafka-headless.kafka.svc"
          - "*.kafka-headless.kafka.svc.cluster.local"
          - kafka-headless
          - kafka-headless.kafka
          - kafka-headless.kafka.svc
          - kafka-headless.kafka.svc.cluster.local
          - kafka
          - kafka.kafka
          - kafka.kafka.svc
          - kafka.kafka.svc.cluster.local
          - kafka-0
          - kafka-0.kafka
          - kafka-0.kafka.svc
          - kafka-0.kafka.svc.cluster.local
          - kafka-1
          - kafka-1.kafka
          - kafka-1.kafka.svc
          - kafka-1.kafka.svc.cluster.local
          - kafka-2
          - kafka-2.kafka
          - kafka-2.kafka.svc
          - kafka-2.kafka.svc.cluster.local
          - kafka-3
          - kafka-3.kafka
          - kafka-3.kafka.svc
          - kafka-3.kafka.svc.cluster.local
          - kafka-4
          - kafka-4.kafka
          - kafka-4.kafka.svc
          - kafka-4.kafka.svc.cluster.local
          - localhost
        duration: 2160h
        issuerRef:
          kind: Issuer
          name: kafka-ca
          group: cert-manager.io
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
  kafka:index:KafkaCertificates$kubernetes:cert-manager.io/v1:Certificate::certificates-kafka-controller:
    parent: certificates
    provider: kubernetes
    dependsOn:
      - namespace
    inputs:
      apiVersion: cert-manager.io/v1
      kind: Certificate
      metadata:
        name: kafka-controller-certificate
        namespace: kafka
        annotations:
          pulumi.com/waitFor: condition=Ready
        labels:
          app: kafka
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: selfmonitor
      spec:
        additionalOutputFormats:
          - type: CombinedPEM
        commonName: kafka-broker
        dnsNames:
          - kafka-controller-0.kafka-controller-headless
          - kafka-controller-1.kafka-controller-headless
          - kafka-controller-2.kafka-controller-headless
          - "*.kafka-controller-headless.kafka"
          - "*.kafka-controller-headless.kafka.svc"
          - "*.kafka-controller-headless.kafka.svc.cluster.local"
          - kafka-controller-headless
          - kafka-controller-headless.kafka
          - kafka-controller-headless.kafka.svc
          - kafka-controller-headless.kafka.svc.cluster.local
          - localhost
        duration: 2160h
        issuerRef:
          kind: Issuer
          name: kafka-ca
          group: cert-manager.io
        privateKey:
          algorithm: ECDSA
          encoding: PKCS8
          rotationPolicy: Always
          size: 256
        renewBefore: 720h
        secretName: kafka-controller-certificate
        usages:
          - digital signature
          - server auth
          - client auth
  kafka:index:KafkaCertificates$kubernetes:cert-manager.io/v1:Issuer::certificates-issuer:
    parent: certificates
    provider: kubernetes
    dependsOn:
      - namespace
    inputs:
      apiVersion: cert-manager.io/v1
      kind: Issuer
      metadata:
        name: kafka-ca
        namespace: kafka
        labels:
          app: kafka
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: selfmonitor
      spec:
        ca:
          secretName: kafka-ca
  kafka:index:KafkaCertificates$kubernetes:cert-manager.io/v1:Issuer::certificates-root:
    parent: certificates
    provider: kubernetes
    dependsOn:
      - namespace
    inputs:
      apiVersion: cert-manager.io/v1
      kind: Issuer
      metadata:
        name: kafka-root
        namespace: kafka
        labels:
          app: kafka
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: selfmonitor
      spec:
        selfSigned: {}
  kafka:index:KafkaCertificates$kubernetes:core/v1:ConfigMap::certificates-trust-1:
    parent: certificates
    provider: kubernetes
    dependsOn:
      - certificates-issued
      - namespace
    inputs:
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: kafka-trust-1
        namespace: kafka
        labels:
          app: kafka
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: selfmonitor
      data:
        ca.crt: ""
  kafka:index:KafkaCertificates$kubernetes:core/v1:Secret::certificates-issued:
    read: true
    parent: certificates
    provider: kubernetes
    additionalSecretOutputs:
      - data
      - stringData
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
      - deployment
      - namespace
  kafka:index:KafkaClients$kafka:index:KafkaNamespace$kubernetes:core/v1:Namespace::clients-selfmonitor-namespace:
    parent: clients-selfmonitor
    provider: kubernetes
    protect: true
    retainOnDelete: true
    inputs:
      apiVersion: v1
      kind: Namespace
      metadata:
        name: selfmonitor
        labels:
          name: selfmonitor
          app: kafka
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: selfmonitor
  kafka:index:KafkaClients$kafka:index:KafkaNamespace::clients-selfmonitor:
    parent: clients
  kafka:index:KafkaClients$kubernetes:core/v1:ConfigMap::clients-selfmonitor-config:
    parent: clients
    provider: kubernetes
    dependsOn:
      - clients-selfmonitor
    inputs:
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: kafka-client
        namespace: selfmonitor
        labels:
          app: kafka
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: selfmonitor
      data:
        KAFKA_BOOTSTRAP_SERVERS: kafka.kafka.svc.cluster.local:9092
        KAFKA_BROKERS: kafka-0.kafka-headless.kafka.svc.cluster.local:9092,kafka-1.kafka-headless.kafka.svc.cluster.local:9092,kafka-2.kafka-headless.kafka.svc.cluster.local:9092,kafka-3.kafka-headless.kafka.svc.cluster.local:9092,kafka-4.kafka-headless.kafka.svc.cluster.local:9092
        KAFKA_COMPRESSION_TYPE: snappy
        KAFKA_SECURITY_PROTOCOL: SASL_SSL
        KAFKA_TOPICS: analytics.events,audit.events,compliance.events,document.events,fraud.alerts,integration.events,ml.predictions,notification.events,system.events,transaction.events,user.events
        KAFKA_TOPIC_ANALYTICS_EVENTS: analytics.events
        KAFKA_TOPIC_AUDIT_EVENTS: audit.events
        KAFKA_TOPIC_COMPLIANCE_EVENTS: compliance.events
        KAFKA_TOPIC_DOCUMENT_EVENTS: document.events
        KAFKA_TOPIC_FRAUD_ALERTS: fraud.alerts
        KAFKA_TOPIC_INTEGRATION_EVENTS: integration.events
        KAFKA_TOPIC_ML_PREDICTIONS: ml.predictions
        KAFKA_TOPIC_NOTIFICATION_EVENTS: notification.events
        KAFKA_TOPIC_SYSTEM_EVENTS: system.events
        KAFKA_TOPIC_TRANSACTION_EVENTS: transaction.events
        KAFKA_TOPIC_USER_EVENTS: user.events
        consumer.properties: |
          bootstrap.servers=kafka-0.kafka-headless.kafka.svc.cluster.local:9092,kafka-1.kafka-headless.kafka.svc.cluster.local:9092,kafka-2.kafka-headless.kafka.svc.cluster.local:9092,kafka-3.kafka-headless.kafka.svc.cluster.local:9092,kafka-4.kafka-headless.kafka.svc.cluster.local:9092
          security.protocol=SASL_SSL
          request.timeout.ms=10000
        producer.properties: |
          bootstrap.servers=kafka-0.kafka-headless.kafka.svc.cluster.local:9092,kafka-1.kafka-headless.kafka.svc.cluster.local:9092,kafka-2.kafka-headless.kafka.svc.cluster.local:9092,kafka-3.kafka-headless.kafka.svc.cluster.local:9092,kafka-4.kafka-headless.kafka.svc.cluster.local:9092
          security.protocol=SASL_SSL
          request.timeout.ms=10000
          acks=all
          enable.idempotence=true
          compression.type=snappy
  kafka:index:KafkaClients$kubernetes:core/v1:Secret::clients-selfmonitor-secret:
    parent: clients
    provider: kubernetes
    dependsOn:
      - clients-selfmonitor
    additionalSecretOutputs:
      - data
      - stringData
    inputs:
      apiVersion: v1
      kind: Secret
      metadata:
        name: kafka-client
        namespace: selfmonitor
        labels:
          app: kafka
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: selfmonitor
      stringData:
        client.properties: REDACTED
  kafka:index:KafkaClients$kubernetes:core/v1:Secret::clients-selfmonitor-user-kafka-user:
    parent: clients
    provider: kubernetes
    dependsOn:
      - certificates-issued
      - certificates-truststore-password
      - clients-selfmonitor
      - users-kafka-user-1
    additionalSecretOutputs:
      - data
      - stringData
    inputs:
      apiVersion: v1
      kind: Secret
      metadata:
        name: kafka-client-kafka-user
        namespace: selfmonitor
        labels:
          app: kafka
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: selfmonitor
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
  kafka:index:KafkaClients$kubernetes:core/v1:ServiceAccount::clients-selfmonitor-account:
    parent: clients
    provider: kubernetes
    dependsOn:
      - clients-selfmonitor
    inputs:
      apiVersion: v1
      kind: ServiceAccount
      metadata:
        name: kafka-user
        namespace: selfmonitor
        labels:
          app: kafka
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: selfmonitor
  kafka:index:KafkaClients$kubernetes:rbac.authorization.k8s.io/v1:Role::clients-role:
    parent: clients
    provider: kubernetes
    inputs:
      apiVersion: rbac.authorization.k8s.io/v1
      kind: Role
      metadata:
        name: kafka-client
        namespace: kafka
        labels:
          app: kafka
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: selfmonitor
      rules:
        - apiGroups:
            - ""
          resources:
            - services
            - endpoints
          verbs:
            - get
            - list
  kafka:index:KafkaClients$kubernetes:rbac.authorization.k8s.io/v1:RoleBinding::clients-kafka-user-binding:
    parent: clients
    provider: kubernetes
    dependsOn:
      - clients-role
      - clients-selfmonitor
      - clients-selfmonitor-account
    inputs:
      apiVersion: rbac.authorization.k8s.io/v1
      kind: RoleBinding
      metadata:
        name: kafka-user-binding
        namespace: kafka
        labels:
          app: kafka
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: selfmonitor
      roleRef:
        kind: Role
        name: kafka-client
        apiGroup: rbac.authorization.k8s.io
      subjects:
        - kind: ServiceAccount
          name: kafka-user
          namespace: selfmonitor
  kafka:index:KafkaClients::clients:
    dependsOn:
      - deployment
      - topics
  kafka:index:KafkaClusterId$random:index/randomId:RandomId::cluster-id:
    parent: cluster
    provider: random
    protect: true
    inputs:
      byteLength: 16
  kafka:index:KafkaClusterId::cluster:
    dependsOn:
      - deployment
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
          kafka-platform/system: selfmonitor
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
              kafka-platform/config: 7d9e155d
            labels:
              app: kafka-connect
              app.kubernetes.io/managed-by: pulumi
              app.kubernetes.io/name: kafka-connect
              app.kubernetes.io/part-of: kafka-platform
              istio.io/dataplane-mode: none
              kafka-platform/environment: prod
              kafka-platform/system: selfmonitor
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
                  - sh
                  - -c
                  - case "$POD_IP" in *:*) POD_IP="[$POD_IP]" ;; esac; exec "$0" "$@"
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
                    ephemeral-storage: 257Mi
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
                  - name: login-0
                    mountPath: /run/secrets/kafka-platform/logins/own
                    readOnly: true
                  - name: metrics
                    mountPath: /opt/metrics
                    readOnly: true
                workingDir: /
            enableServiceLinks: false
            nodeSelector:
              kubernetes.io/os: linux
            securityContext:
              fsGroupChangePolicy: OnRootMismatch
              runAsNonRoot: true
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
              - labelSelector:
                  matchLabels:
                    app: kafka-connect
                maxSkew: 1
                topologyKey: kubernetes.io/hostname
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
              - name: login-0
                secret:
                  secretName: kafka-platform-connect-login
              - name: metrics
                configMap:
                  name: kafka-metrics-78caad8a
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
          kafka-platform/system: selfmonitor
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
          bootstrap.servers=kafka-0.kafka-headless.kafka.svc.cluster.local:9092,kafka-1.kafka-headless.kafka.svc.cluster.local:9092,kafka-2.kafka-headless.kafka.svc.cluster.local:9092,kafka-3.kafka-headless.kafka.svc.cluster.local:9092,kafka-4.kafka-headless.kafka.svc.cluster.local:9092
          security.protocol=SASL_SSL
          sasl.mechanism=SCRAM-SHA-512
          sasl.jaas.config=${secret:/run/secrets/kafka-platform/logins/own:sasl.jaas.config}
          ssl.truststore.type=PEM
          ssl.truststore.certificates=${secret:/run/secrets/kafka-platform/logins/own:ca.crt}
          producer.bootstrap.servers=kafka-0.kafka-headless.kafka.svc.cluster.local:9092,kafka-1.kafka-headless.kafka.svc.cluster.local:9092,kafka-2.kafka-headless.kafka.svc.cluster.local:9092,kafka-3.kafka-headless.kafka.svc.cluster.local:9092,kafka-4.kafka-headless.kafka.svc.cluster.local:9092
          producer.security.protocol=SASL_SSL
          producer.sasl.mechanism=SCRAM-SHA-512
          producer.sasl.jaas.config=${secret:/run/secrets/kafka-platform/logins/own:sasl.jaas.config}
          producer.ssl.truststore.type=PEM
          producer.ssl.truststore.certificates=${secret:/run/secrets/kafka-platform/logins/own:ca.crt}
          consumer.bootstrap.servers=kafka-0.kafka-headless.kafka.svc.cluster.local:9092,kafka-1.kafka-headless.kafka.svc.cluster.local:9092,kafka-2.kafka-headless.kafka.svc.cluster.local:9092,kafka-3.kafka-headless.kafka.svc.cluster.local:9092,kafka-4.kafka-headless.kafka.svc.cluster.local:9092
          consumer.security.protocol=SASL_SSL
          consumer.sasl.mechanism=SCRAM-SHA-512
          consumer.sasl.jaas.config=${secret:/run/secrets/kafka-platform/logins/own:sasl.jaas.config}
          consumer.ssl.truststore.type=PEM
          consumer.ssl.truststore.certificates=${secret:/run/secrets/kafka-platform/logins/own:ca.crt}
          admin.bootstrap.servers=kafka-0.kafka-headless.kafka.svc.cluster.local:9092,kafka-1.kafka-headless.kafka.svc.cluster.local:9092,kafka-2.kafka-headless.kafka.svc.cluster.local:9092,kafka-3.kafka-headless.kafka.svc.cluster.local:9092,kafka-4.kafka-headless.kafka.svc.cluster.local:9092
          admin.security.protocol=SASL_SSL
          admin.sasl.mechanism=SCRAM-SHA-512
          admin.sasl.jaas.config=${secret:/run/secrets/kafka-platform/logins/own:sasl.jaas.config}
          admin.ssl.truststore.type=PEM
          admin.ssl.truststore.certificates=${secret:/run/secrets/kafka-platform/logins/own:ca.crt}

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
  kafka:index:KafkaConnect$kafka:index:KafkaConnectWorkers$kubernetes:core/v1:Service::connect-group-alias-kafka-connect-service:
    parent: connect-group
    provider: kubernetes
    dependsOn:
      - namespace
    inputs:
      apiVersion: v1
      kind: Service
      metadata:
        name: kafka-connect-service
        namespace: kafka
        annotations:
          pulumi.com/skipAwait: "true"
        labels:
          app: kafka-connect
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka-connect
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: selfmonitor
      spec:
        ports:
          - name: rest
            port: 8083
            targetPort: 8083
        selector:
          app: kafka-connect
          app.kubernetes.io/part-of: kafka-platform
        type: ClusterIP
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
          kafka-platform/system: selfmonitor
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
          kafka-platform/system: selfmonitor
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
          kafka-platform/system: selfmonitor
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
              - podSelector:
                  matchLabels:
                    app: ksqldb
                    app.kubernetes.io/part-of: kafka-platform
              - podSelector:
                  matchLabels:
                    app: kafka-ui
                    app.kubernetes.io/part-of: kafka-platform
            ports:
              - port: 8083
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
          kafka-platform/system: selfmonitor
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
        name: kafka-connect-8e554fe3
        namespace: kafka
        annotations:
          pulumi.com/replaceUnready: "true"
        labels:
          app: kafka-agent
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka-agent
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: selfmonitor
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
              kafka-platform/system: selfmonitor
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
                    value: kafka-0.kafka-headless.kafka.svc.cluster.local:9092,kafka-1.kafka-headless.kafka.svc.cluster.local:9092,kafka-2.kafka-headless.kafka.svc.cluster.local:9092,kafka-3.kafka-headless.kafka.svc.cluster.local:9092,kafka-4.kafka-headless.kafka.svc.cluster.local:9092
                image: docker.io/library/node:24.21.0-bookworm-slim
                resources:
                  limits:
                    memory: 256Mi
                  requests:
                    cpu: 100m
                    ephemeral-storage: 192Mi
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
              fsGroupChangePolicy: OnRootMismatch
              runAsNonRoot: true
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
          kafka-platform/system: selfmonitor
      data: {}
  kafka:index:KafkaConnect::connect:
    dependsOn:
      - deployment
      - topics
  kafka:index:KafkaControllers$kubernetes:apps/v1:StatefulSet::controllers-nodes:
    parent: controllers
    provider: kubernetes
    dependsOn:
      - cluster
      - controllers-account
      - controllers-config
      - controllers-headless
      - namespace
    protect: true
    ignoreChanges:
      - spec.volumeClaimTemplates
    customTimeouts:
      create: 900s
      update: 3060s
      delete: 360s
    inputs:
      apiVersion: apps/v1
      kind: StatefulSet
      metadata:
        name: kafka-controller
        namespace: kafka
        annotations:
          kafka-platform/volumes: data=10Gi
          pulumi.com/deletionPropagationPolicy: orphan
          pulumi.com/skipAwait: "true"
        labels:
          app: kafka-controller
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka-controller
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: selfmonitor
      spec:
        persistentVolumeClaimRetentionPolicy:
          whenDeleted: Retain
          whenScaled: Retain
        podManagementPolicy: Parallel
        replicas: 3
        selector:
          matchLabels:
            app: kafka-controller
        serviceName: kafka-controller-headless
        template:
          metadata:
            annotations:
              config.alpha.linkerd.io/proxy-enable-native-sidecar: "true"
              config.beta.linkerd.io/proxy-enable-native-sidecar: "true"
              config.linkerd.io/skip-inbound-ports: 9080,7071
              config.linkerd.io/skip-outbound-ports: "9080"
              kafka-platform/config: 9c169f22
              sidecar.istio.io/nativeSidecar: "true"
              traffic.sidecar.istio.io/excludeInboundPorts: 9080,7071
              traffic.sidecar.istio.io/excludeOutboundPorts: "9080"
            labels:
              app: kafka-controller
              app.kubernetes.io/managed-by: pulumi
              app.kubernetes.io/name: kafka-controller
              app.kubernetes.io/part-of: kafka-platform
              kafka-platform/environment: prod
              kafka-platform/system: selfmonitor
          spec:
            affinity:
              podAntiAffinity:
                requiredDuringSchedulingIgnoredDuringExecution:
                  - labelSelector:
                      matchLabels:
                        app: kafka-controller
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
                  - KAFKA_HEAP_OPTS=-Xms512m -Xmx512m
                  - KAFKA_JVM_PERFORMANCE_OPTS=-server -XX:+UseG1GC -XX:MaxGCPauseMillis=20 -XX:InitiatingHeapOccupancyPercent=35 -XX:MetaspaceSize=96m -XX:MinMetaspaceFreeRatio=50 -XX:MaxMetaspaceFreeRatio=80 -XX:+ExplicitGCInvokesConcurrent -XX:+ExitOnOutOfMemoryError -XX:ErrorFile=/var/log/kafka/hs_err_pid%p.log -Xlog:gc:stdout:time,tags -Djava.awt.headless=true -Djava.io.tmpdir=/tmp -Dsun.net.inetaddr.ttl=1 -javaagent:/opt/metrics/reporter.jar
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
                          until { printf 'GET /gate HTTP/1.0\r\n\r\n' >&3 && read -r -t $((65 - SECONDS)) _ status _ <&3 && [ "$status" = 200 ]; } 3<>/dev/tcp/127.0.0.1/9081
                          do [ $SECONDS -lt 65 ] || exit 1; sleep 1; done
                livenessProbe:
                  failureThreshold: 6
                  periodSeconds: 10
                  tcpSocket:
                    port: tcp-controller
                  timeoutSeconds: 5
                ports:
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
                    memory: 1Gi
                  requests:
                    cpu: 500m
                    ephemeral-storage: 385Mi
                    memory: 1Gi
                securityContext:
                  allowPrivilegeEscalation: false
                  capabilities:
                    drop:
                      - ALL
                  readOnlyRootFilesystem: true
                startupProbe:
                  failureThreshold: 300
                  periodSeconds: 1
                  tcpSocket:
                    port: tcp-controller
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
                workingDir: /
              - name: sidecar
                command:
                  - node
                  - --max-semi-space-size=1
                  - /opt/sidecar/sidecar.mjs
                  - /run/kafka-platform/server.properties
                env:
                  - name: GATE_SECONDS
                    value: "60"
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
                  - name: secrets
                    mountPath: /run/secrets/kafka-platform/nodes
                    readOnly: true
                  - name: certificates
                    mountPath: /run/secrets/kafka-platform/certificates
                    readOnly: true
            enableServiceLinks: false
            initContainers: []
            nodeSelector:
              kubernetes.io/os: linux
            securityContext:
              fsGroupChangePolicy: OnRootMismatch
              runAsNonRoot: true
              seccompProfile:
                type: RuntimeDefault
            serviceAccountName: kafka-controller
            terminationGracePeriodSeconds: 120
            topologySpreadConstraints:
              - labelSelector:
                  matchLabels:
                    app: kafka-controller
                maxSkew: 1
                nodeTaintsPolicy: Honor
                topologyKey: topology.kubernetes.io/zone
                whenUnsatisfiable: ScheduleAnyway
            volumes:
              - name: config
                projected:
                  sources:
                    - configMap:
                        name: kafka-controller-config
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
                        name: kafka-controller-certificate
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
              - name: logs
                emptyDir: {}
              - name: metrics
                configMap:
                  name: kafka-metrics-78caad8a
        updateStrategy:
          type: OnDelete
        volumeClaimTemplates:
          - metadata:
              name: data
              labels:
                app: kafka-controller
            spec:
              accessModes:
                - ReadWriteOnce
              resources:
                requests:
                  storage: 10Gi
  kafka:index:KafkaControllers$kubernetes:batch/v1:Job::controllers-restart:
    parent: controllers
    provider: kubernetes
    dependsOn:
      - controllers-budget
      - controllers-nodes
      - namespace
    deleteBeforeReplace: true
    customTimeouts:
      create: 1080s
    inputs:
      apiVersion: batch/v1
      kind: Job
      metadata:
        name: kafka-restart-controllers-c513aefa
        namespace: kafka
        annotations:
          pulumi.com/replaceUnready: "true"
        labels:
          app: kafka-agent
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka-agent
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: selfmonitor
      spec:
        activeDeadlineSeconds: 1020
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
              kafka-platform/system: selfmonitor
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
                  - '{"role":"controllers","sets":[{"name":"kafka-controller","replicas":3,"firstId":100,"existing":0,"restart":"changed"}],"startTimeout":1020000,"checks":true}'
                  - --timeout
                  - 900000ms
                  - --client-config
                  - /etc/kafka-platform/login/client.properties
                env:
                  - name: KAFKA_BROKERS
                    value: kafka-0.kafka-headless.kafka.svc.cluster.local:9092,kafka-1.kafka-headless.kafka.svc.cluster.local:9092,kafka-2.kafka-headless.kafka.svc.cluster.local:9092,kafka-3.kafka-headless.kafka.svc.cluster.local:9092,kafka-4.kafka-headless.kafka.svc.cluster.local:9092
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
                    ephemeral-storage: 192Mi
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
              fsGroupChangePolicy: OnRootMismatch
              runAsNonRoot: true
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
  kafka:index:KafkaControllers$kubernetes:core/v1:ConfigMap::controllers-config:
    parent: controllers
    provider: kubernetes
    dependsOn:
      - namespace
    inputs:
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: kafka-controller-config
        namespace: kafka
        labels:
          app: kafka-controller
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka-controller
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: selfmonitor
      data:
        admin-controller.properties: |
          # Where: this node, at the listener that the platform itself uses.
          bootstrap.controllers=localhost:9093
          security.protocol=SSL

          # Trust: the authority of the nodes.
          ssl.truststore.type=PEM
          ssl.truststore.location=/run/secrets/kafka-platform/certificates/ca.crt

          # Login: by the certificate of the node.
          ssl.keystore.type=PEM
          ssl.keystore.location=/run/secrets/kafka-platform/certificates/tls-combined.pem
        init.sh: "[9692 characters, sha256 c6f88fd0ee6cf579]"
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
          logger.audit.name=kafka.authorizer.logger
          logger.audit.level=debug
          logger.audit.additivity=false
          logger.audit.appenderRef.audit.ref=audit
          appender.audit.type=Console
          appender.audit.name=audit
          appender.audit.layout.type=PatternLayout
          appender.audit.layout.pattern=[%d] %p %enc{%m}{CRLF} (%c)%n
          appender.audit.filter.decision.type=RegexFilter
          appender.audit.filter.decision.regex=(?s)Principal = [^ ]*+(?: (?!is )[^ ]*+)*+ is (?:Denied|Allowed operation = CREATE|Allowed operation = DELETE|Allowed operation = ALTER).*
          appender.audit.filter.decision.onMatch=ACCEPT
          appender.audit.filter.decision.onMismatch=DENY
        revision: 9c169f22
        server.properties: |
          # Identity: the init script puts in the id and the name of each pod.
          node.id=@NODE_ID@
          process.roles=controller

          # Quorum: a fixed set of voters by pod name, which resolves before a pod is ready.
          controller.quorum.voters=100@kafka-controller-0.kafka-controller-headless.kafka.svc.cluster.local:9093,101@kafka-controller-1.kafka-controller-headless.kafka.svc.cluster.local:9093,102@kafka-controller-2.kafka-controller-headless.kafka.svc.cluster.local:9093
          controller.quorum.fetch.timeout.ms=2000

          # Listeners: each pod advertises its own name, never the load-balanced Service.
          listeners=CONTROLLER_TLS://:9093
          advertised.listeners=CONTROLLER_TLS://@POD@.kafka-controller-headless.kafka.svc.cluster.local:9093
          listener.security.protocol.map=CONTROLLER_TLS:SSL
          controller.listener.names=CONTROLLER_TLS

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
          listener.name.controller_tls.ssl.client.auth=required
          listener.name.controller_tls.ssl.principal.mapping.rules=RULE:^CN=(kafka-broker)(,.*)?$/$1/,DEFAULT

          # Rights: what no entry allows is denied; nodes and the admin need no entries.
          authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer
          super.users=User:kafka-broker;User:kafka-admin
          allow.everyone.if.no.acl.found=false

          # Storage: sub-directories of the volume, so that lost+found is not taken for a partition.
          log.dirs=/var/lib/kafka/data/kafka-log0
          metadata.log.dir=/var/lib/kafka/data/kafka-metadata

          # Durability: an acknowledged record survives the loss of a broker.
          default.replication.factor=3
          min.insync.replicas=2
          unclean.leader.election.enable=false

          # Topics that do not say otherwise.
          num.partitions=4
          compression.type=snappy
          log.retention.ms=604800000
          log.roll.ms=604800000
          log.retention.bytes=-1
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

          # Threads of the request path, and those that read logs in parallel after a crash.
          num.network.threads=3
          num.io.threads=8
          num.recovery.threads.per.data.dir=4
  kafka:index:KafkaControllers$kubernetes:core/v1:Service::controllers-headless:
    parent: controllers
    provider: kubernetes
    dependsOn:
      - namespace
    inputs:
      apiVersion: v1
      kind: Service
      metadata:
        name: kafka-controller-headless
        namespace: kafka
        annotations:
          pulumi.com/skipAwait: "true"
        labels:
          app: kafka-controller
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka-controller
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: selfmonitor
      spec:
        clusterIP: None
        ports:
          - name: tcp-controller
            port: 9093
            protocol: TCP
            targetPort: 9093
        publishNotReadyAddresses: true
        selector:
          app: kafka-controller
          app.kubernetes.io/part-of: kafka-platform
  kafka:index:KafkaControllers$kubernetes:core/v1:ServiceAccount::controllers-account:
    parent: controllers
    provider: kubernetes
    dependsOn:
      - namespace
    inputs:
      apiVersion: v1
      kind: ServiceAccount
      metadata:
        name: kafka-controller
        namespace: kafka
        labels:
          app: kafka-controller
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka-controller
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: selfmonitor
      automountServiceAccountToken: false
  kafka:index:KafkaControllers$kubernetes:policy/v1:PodDisruptionBudget::controllers-budget:
    parent: controllers
    provider: kubernetes
    dependsOn:
      - namespace
    inputs:
      apiVersion: policy/v1
      kind: PodDisruptionBudget
      metadata:
        name: kafka-controller
        namespace: kafka
        labels:
          app: kafka-controller
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka-controller
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: selfmonitor
      spec:
        maxUnavailable: 1
        selector:
          matchLabels:
            app: kafka-controller
            app.kubernetes.io/part-of: kafka-platform
        unhealthyPodEvictionPolicy: IfHealthyBudget
  kafka:index:KafkaControllers::controllers:
    dependsOn:
      - certificates
      - deployment
      - logins
      - namespace
      - node-metrics
      - preflight
      - sidecar
      - users
  kafka:index:KafkaDeploymentMarker$kubernetes:core/v1:ConfigMap::deployment-marker:
    parent: deployment
    provider: kubernetes
    dependsOn:
      - namespace
    inputs:
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: kafka-deployment
        namespace: kafka
        labels:
          app: kafka-agent
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka-agent
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: selfmonitor
      data:
        revision: 49a6aa6e
  kafka:index:KafkaDeploymentMarker::deployment:
    dependsOn:
      - namespace
  kafka:index:KafkaKsqldb$kafka:index:KafkaVolumes$kubernetes:batch/v1:Job::ksqldb-volumes-grow:
    parent: ksqldb-volumes
    provider: kubernetes
    dependsOn:
      - ksqldb-volumes-account
      - ksqldb-volumes-binding
      - ksqldb-volumes-role
      - namespace
    deleteBeforeReplace: true
    customTimeouts:
      create: 1860s
    inputs:
      apiVersion: batch/v1
      kind: Job
      metadata:
        name: ksqldb-volumes-f985f41a
        namespace: kafka
        annotations:
          pulumi.com/replaceUnready: "true"
        labels:
          app: kafka-agent
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka-agent
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: selfmonitor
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
              kafka-platform/system: selfmonitor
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
                  - '{"claims":[{"name":"data-ksqldb-0","size":"10Gi","template":["ksqldb","data"]}],"isNew":false}'
                  - --timeout
                  - 1740000ms
                env:
                  - name: KAFKA_BROKERS
                    value: kafka-0.kafka-headless.kafka.svc.cluster.local:9092,kafka-1.kafka-headless.kafka.svc.cluster.local:9092,kafka-2.kafka-headless.kafka.svc.cluster.local:9092,kafka-3.kafka-headless.kafka.svc.cluster.local:9092,kafka-4.kafka-headless.kafka.svc.cluster.local:9092
                image: docker.io/library/node:24.21.0-bookworm-slim
                resources:
                  limits:
                    memory: 256Mi
                  requests:
                    cpu: 100m
                    ephemeral-storage: 192Mi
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
              fsGroupChangePolicy: OnRootMismatch
              runAsNonRoot: true
              seccompProfile:
                type: RuntimeDefault
            serviceAccountName: ksqldb-volumes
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
  kafka:index:KafkaKsqldb$kafka:index:KafkaVolumes$kubernetes:core/v1:ServiceAccount::ksqldb-volumes-account:
    parent: ksqldb-volumes
    provider: kubernetes
    dependsOn:
      - namespace
    inputs:
      apiVersion: v1
      kind: ServiceAccount
      metadata:
        name: ksqldb-volumes
        namespace: kafka
        labels:
          app: kafka-agent
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka-agent
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: selfmonitor
      automountServiceAccountToken: false
  kafka:index:KafkaKsqldb$kafka:index:KafkaVolumes$kubernetes:rbac.authorization.k8s.io/v1:Role::ksqldb-volumes-role:
    parent: ksqldb-volumes
    provider: kubernetes
    dependsOn:
      - namespace
    inputs:
      apiVersion: rbac.authorization.k8s.io/v1
      kind: Role
      metadata:
        name: ksqldb-volumes
        namespace: kafka
        labels:
          app: kafka-agent
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka-agent
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: selfmonitor
      rules:
        - apiGroups:
            - ""
          resourceNames:
            - data-ksqldb-0
          resources:
            - persistentvolumeclaims
          verbs:
            - get
            - patch
        - apiGroups:
            - apps
          resourceNames:
            - ksqldb
          resources:
            - statefulsets
          verbs:
            - get
  kafka:index:KafkaKsqldb$kafka:index:KafkaVolumes$kubernetes:rbac.authorization.k8s.io/v1:RoleBinding::ksqldb-volumes-binding:
    parent: ksqldb-volumes
    provider: kubernetes
    dependsOn:
      - ksqldb-volumes-role
      - namespace
    inputs:
      apiVersion: rbac.authorization.k8s.io/v1
      kind: RoleBinding
      metadata:
        name: ksqldb-volumes
        namespace: kafka
        labels:
          app: kafka-agent
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka-agent
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: selfmonitor
      roleRef:
        kind: Role
        name: ksqldb-volumes
        apiGroup: rbac.authorization.k8s.io
      subjects:
        - kind: ServiceAccount
          name: ksqldb-volumes
          namespace: kafka
  kafka:index:KafkaKsqldb$kafka:index:KafkaVolumes::ksqldb-volumes:
    parent: ksqldb
    dependsOn:
      - ksqldb-servers
  kafka:index:KafkaKsqldb$kubernetes:apps/v1:StatefulSet::ksqldb-servers:
    parent: ksqldb
    provider: kubernetes
    dependsOn:
      - ksqldb-account
      - ksqldb-config
      - ksqldb-fence
      - ksqldb-nodes
      - namespace
    ignoreChanges:
      - spec.volumeClaimTemplates
    customTimeouts:
      create: 1200s
      update: 1200s
    inputs:
      apiVersion: apps/v1
      kind: StatefulSet
      metadata:
        name: ksqldb
        namespace: kafka
        labels:
          app: ksqldb
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: ksqldb
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: selfmonitor
      spec:
        persistentVolumeClaimRetentionPolicy:
          whenDeleted: Retain
          whenScaled: Retain
        podManagementPolicy: Parallel
        replicas: 1
        selector:
          matchLabels:
            app: ksqldb
        serviceName: ksqldb-nodes
        template:
          metadata:
            annotations:
              kafka-platform/config: c56269b8
            labels:
              app: ksqldb
              app.kubernetes.io/managed-by: pulumi
              app.kubernetes.io/name: ksqldb
              app.kubernetes.io/part-of: kafka-platform
              istio.io/dataplane-mode: none
              kafka-platform/environment: prod
              kafka-platform/system: selfmonitor
          spec:
            affinity:
              podAntiAffinity:
                preferredDuringSchedulingIgnoredDuringExecution:
                  - podAffinityTerm:
                      labelSelector:
                        matchLabels:
                          app: ksqldb
                      topologyKey: kubernetes.io/hostname
                    weight: 100
            automountServiceAccountToken: false
            containers:
              - name: ksqldb
                command:
                  - bash
                  - -c
                  - |-
                    set -eu
                    cat /etc/kafka-platform/server.properties > /run/ksqldb/server.properties
                    echo "ksql.advertised.listener=http://$HOSTNAME.ksqldb-nodes.kafka.svc.cluster.local:8088" >> /run/ksqldb/server.properties
                    if [ -f /run/secrets/kafka-platform/login/sasl.jaas.config ]; then printf '%s=%s\n' sasl.jaas.config "$(cat /run/secrets/kafka-platform/login/sasl.jaas.config)" >> /run/ksqldb/server.properties; fi
                    if [ -f /run/secrets/kafka-platform/login/truststore.password ]; then printf '%s=%s\n' ssl.truststore.password "$(cat /run/secrets/kafka-platform/login/truststore.password)" >> /run/ksqldb/server.properties; fi
                    exec ksql-server-start /run/ksqldb/server.properties
                env:
                  - name: KSQL_HEAP_OPTS
                    value: -XX:InitialRAMPercentage=50 -XX:MaxRAMPercentage=50
                  - name: KSQL_OPTS
                    value: -XX:+ExitOnOutOfMemoryError -Dsun.net.inetaddr.ttl=1
                  - name: LOG_DIR
                    value: /tmp
                image: docker.io/confluentinc/ksqldb-server:0.29.0
                livenessProbe:
                  failureThreshold: 4
                  httpGet:
                    path: /info
                    port: 8088
                  periodSeconds: 30
                  timeoutSeconds: 5
                ports:
                  - name: http
                    containerPort: 8088
                readinessProbe:
                  failureThreshold: 3
                  httpGet:
                    path: /info
                    port: 8088
                  periodSeconds: 10
                  timeoutSeconds: 5
                resources:
                  limits:
                    memory: 2Gi
                  requests:
                    cpu: 500m
                    ephemeral-storage: 256Mi
                    memory: 2Gi
                securityContext:
                  allowPrivilegeEscalation: false
                  capabilities:
                    drop:
                      - ALL
                  readOnlyRootFilesystem: true
                startupProbe:
                  failureThreshold: 120
                  httpGet:
                    path: /info
                    port: 8088
                  periodSeconds: 5
                  timeoutSeconds: 5
                terminationMessagePolicy: FallbackToLogsOnError
                volumeMounts:
                  - name: config
                    mountPath: /etc/kafka-platform
                    readOnly: true
                  - name: data
                    mountPath: /var/lib/ksqldb
                  - name: rendered
                    mountPath: /run/ksqldb
                  - name: tmp
                    mountPath: /tmp
                  - name: login
                    mountPath: /run/secrets/kafka-platform/login
                    readOnly: true
                workingDir: /
            enableServiceLinks: false
            nodeSelector:
              kubernetes.io/arch: amd64
              kubernetes.io/os: linux
            securityContext:
              fsGroupChangePolicy: OnRootMismatch
              runAsNonRoot: true
              seccompProfile:
                type: RuntimeDefault
            serviceAccountName: ksqldb
            terminationGracePeriodSeconds: 60
            topologySpreadConstraints:
              - labelSelector:
                  matchLabels:
                    app: ksqldb
                maxSkew: 1
                nodeTaintsPolicy: Honor
                topologyKey: topology.kubernetes.io/zone
                whenUnsatisfiable: ScheduleAnyway
              - labelSelector:
                  matchLabels:
                    app: ksqldb
                maxSkew: 1
                topologyKey: kubernetes.io/hostname
                whenUnsatisfiable: ScheduleAnyway
            volumes:
              - name: config
                configMap:
                  name: ksqldb
              - name: rendered
                emptyDir:
                  medium: Memory
                  sizeLimit: 1Mi
              - name: tmp
                emptyDir: {}
              - name: login
                secret:
                  secretName: kafka-platform-ksqldb-login
        updateStrategy:
          rollingUpdate:
            partition: 0
          type: RollingUpdate
        volumeClaimTemplates:
          - metadata:
              name: data
              labels:
                app: ksqldb
            spec:
              accessModes:
                - ReadWriteOnce
              resources:
                requests:
                  storage: 10Gi
  kafka:index:KafkaKsqldb$kubernetes:core/v1:ConfigMap::ksqldb-config:
    parent: ksqldb
    provider: kubernetes
    dependsOn:
      - namespace
    inputs:
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: ksqldb
        namespace: kafka
        labels:
          app: ksqldb
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: ksqldb
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: selfmonitor
      data:
        server.properties: |
          # Who these servers are, and where they listen
          ksql.service.id=ksql_
          listeners=http://0.0.0.0:8088
          confluent.support.metrics.enable=false

          # The stack's own brokers
          bootstrap.servers=kafka-0.kafka-headless.kafka.svc.cluster.local:9092,kafka-1.kafka-headless.kafka.svc.cluster.local:9092,kafka-2.kafka-headless.kafka.svc.cluster.local:9092,kafka-3.kafka-headless.kafka.svc.cluster.local:9092,kafka-4.kafka-headless.kafka.svc.cluster.local:9092
          security.protocol=SASL_SSL
          sasl.mechanism=SCRAM-SHA-512
          ssl.truststore.type=JKS
          ssl.truststore.location=/run/secrets/kafka-platform/login/truststore.jks

          # What else the stack has
          ksql.schema.registry.url=http://schema-registry.kafka.svc.cluster.local:8081
          ksql.connect.url=http://kafka-connect.kafka.svc.cluster.local:8083

          # Topics of its own have as many replicas as the stack's; those for results begin with a word that it has rights to
          ksql.internal.topic.replicas=3
          ksql.internal.topic.min.insync.replicas=2
          ksql.streams.replication.factor=3
          ksql.output.topic.name.prefix=ksql_

          # Each record counts once; the state of queries outlives a restart
          ksql.streams.processing.guarantee=exactly_once_v2
          ksql.streams.state.dir=/var/lib/ksqldb
  kafka:index:KafkaKsqldb$kubernetes:core/v1:Service::ksqldb-nodes:
    parent: ksqldb
    provider: kubernetes
    dependsOn:
      - namespace
    inputs:
      apiVersion: v1
      kind: Service
      metadata:
        name: ksqldb-nodes
        namespace: kafka
        annotations:
          pulumi.com/skipAwait: "true"
        labels:
          app: ksqldb
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: ksqldb
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: selfmonitor
      spec:
        clusterIP: None
        ports:
          - name: http
            port: 8088
            targetPort: 8088
        publishNotReadyAddresses: true
        selector:
          app: ksqldb
          app.kubernetes.io/part-of: kafka-platform
  kafka:index:KafkaKsqldb$kubernetes:core/v1:Service::ksqldb-service:
    parent: ksqldb
    provider: kubernetes
    dependsOn:
      - namespace
    inputs:
      apiVersion: v1
      kind: Service
      metadata:
        name: ksqldb
        namespace: kafka
        annotations:
          pulumi.com/skipAwait: "true"
        labels:
          app: ksqldb
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: ksqldb
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: selfmonitor
      spec:
        ports:
          - name: http
            port: 8088
            targetPort: 8088
        selector:
          app: ksqldb
          app.kubernetes.io/part-of: kafka-platform
        type: ClusterIP
  kafka:index:KafkaKsqldb$kubernetes:core/v1:ServiceAccount::ksqldb-account:
    parent: ksqldb
    provider: kubernetes
    dependsOn:
      - namespace
    inputs:
      apiVersion: v1
      kind: ServiceAccount
      metadata:
        name: ksqldb
        namespace: kafka
        labels:
          app: ksqldb
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: ksqldb
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: selfmonitor
      automountServiceAccountToken: false
  kafka:index:KafkaKsqldb$kubernetes:networking.k8s.io/v1:NetworkPolicy::ksqldb-fence:
    parent: ksqldb
    provider: kubernetes
    dependsOn:
      - namespace
    inputs:
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata:
        name: ksqldb-http
        namespace: kafka
        labels:
          app: ksqldb
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: ksqldb
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: selfmonitor
      spec:
        ingress:
          - from:
              - podSelector:
                  matchLabels:
                    app: ksqldb
                    app.kubernetes.io/part-of: kafka-platform
              - podSelector:
                  matchLabels:
                    app: kafka-ui
                    app.kubernetes.io/part-of: kafka-platform
            ports:
              - port: 8088
                protocol: TCP
        podSelector:
          matchLabels:
            app: ksqldb
            app.kubernetes.io/part-of: kafka-platform
        policyTypes:
          - Ingress
  kafka:index:KafkaKsqldb$kubernetes:policy/v1:PodDisruptionBudget::ksqldb-budget:
    parent: ksqldb
    provider: kubernetes
    dependsOn:
      - namespace
    inputs:
      apiVersion: policy/v1
      kind: PodDisruptionBudget
      metadata:
        name: ksqldb
        namespace: kafka
        labels:
          app: ksqldb
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: ksqldb
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: selfmonitor
      spec:
        maxUnavailable: 1
        selector:
          matchLabels:
            app: ksqldb
            app.kubernetes.io/part-of: kafka-platform
  kafka:index:KafkaKsqldb::ksqldb:
    dependsOn:
      - deployment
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
        name: kafka-exporter
        namespace: kafka
        labels:
          app: kafka-exporter
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka-exporter
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: selfmonitor
      spec:
        replicas: 1
        selector:
          matchLabels:
            app: kafka-exporter
        template:
          metadata:
            annotations:
              config.linkerd.io/skip-inbound-ports: "9308"
              traffic.sidecar.istio.io/excludeInboundPorts: "9308"
            labels:
              app: kafka-exporter
              app.kubernetes.io/managed-by: pulumi
              app.kubernetes.io/name: kafka-exporter
              app.kubernetes.io/part-of: kafka-platform
              kafka-platform/environment: prod
              kafka-platform/system: selfmonitor
          spec:
            automountServiceAccountToken: false
            containers:
              - name: export
                command:
                  - node
                  - /opt/agent/agent.mjs
                  - export
                  - '{"port":9308,"interval":15000,"excludeGroup":[],"volumeBytes":107374182400,"servedPorts":{"client":9092}}'
                  - --client-config
                  - /etc/kafka-platform/login/client.properties
                env:
                  - name: KAFKA_BROKERS
                    value: kafka-0.kafka-headless.kafka.svc.cluster.local:9092,kafka-1.kafka-headless.kafka.svc.cluster.local:9092,kafka-2.kafka-headless.kafka.svc.cluster.local:9092,kafka-3.kafka-headless.kafka.svc.cluster.local:9092,kafka-4.kafka-headless.kafka.svc.cluster.local:9092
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
                    ephemeral-storage: 192Mi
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
              fsGroupChangePolicy: OnRootMismatch
              runAsNonRoot: true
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
  kafka:index:KafkaMonitoring$kubernetes:core/v1:ConfigMap::monitoring-dashboard-brokers:
    parent: monitoring
    provider: kubernetes
    dependsOn:
      - namespace
    inputs:
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: kafka-dashboard-brokers
        namespace: kafka
        labels:
          app: kafka-exporter
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka-exporter
          app.kubernetes.io/part-of: kafka-platform
          grafana_dashboard: "1"
          kafka-platform/environment: prod
          kafka-platform/system: selfmonitor
      data:
        kafka-brokers-3ccf031a.json: "[10733 characters, sha256 45d76e1aa4498961]"
  kafka:index:KafkaMonitoring$kubernetes:core/v1:ConfigMap::monitoring-dashboard-connect:
    parent: monitoring
    provider: kubernetes
    dependsOn:
      - namespace
    inputs:
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: kafka-dashboard-connect
        namespace: kafka
        labels:
          app: kafka-exporter
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka-exporter
          app.kubernetes.io/part-of: kafka-platform
          grafana_dashboard: "1"
          kafka-platform/environment: prod
          kafka-platform/system: selfmonitor
      data:
        kafka-connect-3ccf031a.json: "[6598 characters, sha256 97b007bbd4bdcdeb]"
  kafka:index:KafkaMonitoring$kubernetes:core/v1:ConfigMap::monitoring-dashboard-consumers:
    parent: monitoring
    provider: kubernetes
    dependsOn:
      - namespace
    inputs:
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: kafka-dashboard-consumers
        namespace: kafka
        labels:
          app: kafka-exporter
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka-exporter
          app.kubernetes.io/part-of: kafka-platform
          grafana_dashboard: "1"
          kafka-platform/environment: prod
          kafka-platform/system: selfmonitor
      data:
        kafka-consumers-3ccf031a.json: "[9623 characters, sha256 18484ae1fc2e955b]"
  kafka:index:KafkaMonitoring$kubernetes:core/v1:ConfigMap::monitoring-dashboard-overview:
    parent: monitoring
    provider: kubernetes
    dependsOn:
      - namespace
    inputs:
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: kafka-dashboard-overview
        namespace: kafka
        labels:
          app: kafka-exporter
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka-exporter
          app.kubernetes.io/part-of: kafka-platform
          grafana_dashboard: "1"
          kafka-platform/environment: prod
          kafka-platform/system: selfmonitor
      data:
        kafka-overview-3ccf031a.json: "[20054 characters, sha256 a8abb17b1827fdfa]"
  kafka:index:KafkaMonitoring$kubernetes:core/v1:ConfigMap::monitoring-dashboard-topics:
    parent: monitoring
    provider: kubernetes
    dependsOn:
      - namespace
    inputs:
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: kafka-dashboard-topics
        namespace: kafka
        labels:
          app: kafka-exporter
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka-exporter
          app.kubernetes.io/part-of: kafka-platform
          grafana_dashboard: "1"
          kafka-platform/environment: prod
          kafka-platform/system: selfmonitor
      data:
        kafka-topics-3ccf031a.json: "[10837 characters, sha256 cf1352d96f799b34]"
  kafka:index:KafkaMonitoring$kubernetes:core/v1:Service::monitoring-service:
    parent: monitoring
    provider: kubernetes
    dependsOn:
      - namespace
    inputs:
      apiVersion: v1
      kind: Service
      metadata:
        name: kafka-exporter
        namespace: kafka
        annotations:
          pulumi.com/skipAwait: "true"
        labels:
          app: kafka-exporter
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka-exporter
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: selfmonitor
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
        name: kafka-exporter
        namespace: kafka
        labels:
          app: kafka-exporter
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka-exporter
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: selfmonitor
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
          kafka-platform/system: selfmonitor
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
          kafka-platform/system: selfmonitor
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
  kafka:index:KafkaMonitoring$kubernetes:monitoring.coreos.com/v1:PodMonitor::monitoring-kafka-controller:
    parent: monitoring
    provider: kubernetes
    dependsOn:
      - namespace
    inputs:
      apiVersion: monitoring.coreos.com/v1
      kind: PodMonitor
      metadata:
        name: kafka-controller
        namespace: kafka
        labels:
          app: kafka-exporter
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka-exporter
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: selfmonitor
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
            app: kafka-controller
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
          kafka-platform/system: selfmonitor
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
          kafka-platform/system: selfmonitor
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
        name: kafka-rules
        namespace: kafka
        labels:
          app: kafka-exporter
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka-exporter
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: selfmonitor
      spec:
        groups:
          - name: kafka-kafka-recorded
            rules:
              - expr: ((sum(kafka_controller_kafkacontroller_offlinepartitionscount{namespace="kafka"}) or vector(0)) + (sum(kafka_server_replicamanager_underminisrpartitioncount{namespace="kafka"}) or vector(0)) == bool 0) * ((count(up{namespace="kafka",job="kafka"} == 1) or vector(0)) > bool 0) and on () (count(up{namespace="kafka",job="kafka"} == 1) or last_over_time(kafka_available{namespace="kafka"}[1d]))
                labels:
                  namespace: kafka
                record: kafka_available
              - expr: max by (namespace, statefulset) ((kube_statefulset_status_update_revision{namespace="kafka",statefulset=~"kafka|kafka-controller|zookeeper"} and on (namespace) (kube_job_status_active{namespace="kafka",job_name=~"kafka-(restart|manual-restart|rollout)-.+"} > 0)) or ((kube_statefulset_status_update_revision{namespace="kafka",statefulset=~"kafka|kafka-controller|zookeeper"} unless on (namespace, statefulset, revision) kube_statefulset_status_current_revision{namespace="kafka",statefulset=~"kafka|kafka-controller|zookeeper"}) unless on (namespace) kube_job_status_active{namespace="kafka",job_name=~"kafka-(restart|manual-restart|rollout)-.+"})) and on (namespace, statefulset) (max by (namespace, statefulset) (changes(kube_statefulset_status_replicas_updated{namespace="kafka",statefulset=~"kafka|kafka-controller|zookeeper"}[600s])) > 0)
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
          - name: kafka-kafka-alerts
            rules:
              - alert: KafkaBrokerDown
                annotations:
                  runbook_url: docs/runbooks/alerts.md#nodes-that-are-down
                  summary: Only {{ $value }} brokers are up
                expr: (max(kafka_brokers{namespace="kafka"}) or (count(up{namespace="kafka",job="kafka"} == 1) or vector(0))) < 5 - (max(kafka_nodes_rolling{namespace="kafka",statefulset="kafka"}) or vector(0))
                for: 1m
                labels:
                  namespace: kafka
                  environment: prod
                  severity: critical
                  system: selfmonitor
              - alert: KafkaOfflinePartitions
                annotations:
                  runbook_url: docs/runbooks/alerts.md#offline-partitions
                  summary: "{{ $value }} partitions have no leader, so clients cannot read or write them"
                expr: max(kafka_controller_kafkacontroller_offlinepartitionscount{namespace="kafka"}) > 0
                for: 1m
                labels:
                  namespace: kafka
                  environment: prod
                  severity: critical
                  system: selfmonitor
              - alert: KafkaUnderReplicatedPartitions
                annotations:
                  runbook_url: docs/runbooks/kafka-operations.md#under-replicated-partitions
                  summary: "{{ $value }} partitions led by {{ $labels.pod }} are under-replicated"
                expr: sum by (pod) (kafka_server_replicamanager_underreplicatedpartitions{namespace="kafka"}) > 0 unless on () kafka_nodes_rolling{namespace="kafka",statefulset="kafka"}
                for: 5m
                labels:
                  namespace: kafka
                  environment: prod
                  severity: critical
                  system: selfmonitor
              - alert: KafkaConsumerLagHigh
                annotations:
                  runbook_url: docs/runbooks/kafka-operations.md#lag-that-grows
                  summary: Consumer group {{ $labels.consumergroup }} is {{ $value }} records behind on topic {{ $labels.topic }}
                expr: max by (consumergroup, topic) (kafka_consumergroup_lag{namespace="kafka",consumergroup!~"connect-backup-user-events"}) > 1000
                for: 5m
                labels:
                  namespace: kafka
                  environment: prod
                  severity: critical
                  system: selfmonitor
              - alert: KafkaDiskUsageHigh
                annotations:
                  runbook_url: docs/runbooks/alerts.md#disks
                  summary: Volume {{ $labels.persistentvolumeclaim }} is {{ $value | humanize }}% full
                expr: 100 * max by (persistentvolumeclaim) (1 - kubelet_volume_stats_available_bytes{namespace="kafka",persistentvolumeclaim=~"(data|logs)-(kafka|kafka-controller|zookeeper)-[0-9]+"} / kubelet_volume_stats_capacity_bytes{namespace="kafka",persistentvolumeclaim=~"(data|logs)-(kafka|kafka-controller|zookeeper)-[0-9]+"}) > 80
                for: 10m
                labels:
                  namespace: kafka
                  environment: prod
                  severity: critical
                  system: selfmonitor
  kafka:index:KafkaMonitoring::monitoring:
    dependsOn:
      - deployment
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
          kafka-platform/environment: prod
          kafka-platform/system: selfmonitor
          pod-security.kubernetes.io/audit: restricted
          pod-security.kubernetes.io/enforce: restricted
          pod-security.kubernetes.io/warn: restricted
  kafka:index:KafkaNamespace::namespace:
    dependsOn:
      - steps
  kafka:index:KafkaNetworkPolicies$kubernetes:networking.k8s.io/v1:NetworkPolicy::network-policies-default-deny-ingress:
    parent: network-policies
    provider: kubernetes
    dependsOn:
      - namespace
      - network-policies-kafka-client-access
      - network-policies-kafka-connect-access
      - network-policies-kafka-controller-access
      - network-policies-kafka-exporter-access
      - network-policies-kafka-metrics-access
      - network-policies-kafka-platform-access
      - network-policies-schema-registry-access
    inputs:
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata:
        name: default-deny-ingress
        namespace: kafka
        labels:
          app: kafka
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: selfmonitor
      spec:
        podSelector: {}
        policyTypes:
          - Ingress
  kafka:index:KafkaNetworkPolicies$kubernetes:networking.k8s.io/v1:NetworkPolicy::network-policies-kafka-client-access:
    parent: network-policies
    provider: kubernetes
    dependsOn:
      - namespace
      - network-policies-kafka-platform-access
    inputs:
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata:
        name: kafka-client-access
        namespace: kafka
        labels:
          app: kafka
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: selfmonitor
      spec:
        ingress:
          - from:
              - namespaceSelector:
                  matchLabels:
                    name: selfmonitor
            ports:
              - port: 9092
                protocol: TCP
        podSelector:
          matchLabels:
            app: kafka
        policyTypes:
          - Ingress
  kafka:index:KafkaNetworkPolicies$kubernetes:networking.k8s.io/v1:NetworkPolicy::network-policies-kafka-connect-access:
    parent: network-policies
    provider: kubernetes
    dependsOn:
      - namespace
      - network-policies-kafka-platform-access
    inputs:
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata:
        name: kafka-connect-access
        namespace: kafka
        labels:
          app: kafka
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: selfmonitor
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
            app: kafka-connect
        policyTypes:
          - Ingress
  kafka:index:KafkaNetworkPolicies$kubernetes:networking.k8s.io/v1:NetworkPolicy::network-policies-kafka-controller-access:
    parent: network-policies
    provider: kubernetes
    dependsOn:
      - namespace
      - network-policies-kafka-platform-access
    inputs:
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata:
        name: kafka-controller-access
        namespace: kafka
        labels:
          app: kafka
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: selfmonitor
      spec:
        ingress:
          - from:
              - podSelector:
                  matchLabels:
                    app: kafka
              - podSelector:
                  matchLabels:
                    app: kafka-controller
            ports:
              - port: 9093
                protocol: TCP
          - from:
              - podSelector:
                  matchLabels:
                    app: kafka-controller
            ports:
              - port: 9080
                protocol: TCP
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
            app: kafka-controller
        policyTypes:
          - Ingress
  kafka:index:KafkaNetworkPolicies$kubernetes:networking.k8s.io/v1:NetworkPolicy::network-policies-kafka-exporter-access:
    parent: network-policies
    provider: kubernetes
    dependsOn:
      - namespace
      - network-policies-kafka-platform-access
    inputs:
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata:
        name: kafka-exporter-access
        namespace: kafka
        labels:
          app: kafka
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: selfmonitor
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
  kafka:index:KafkaNetworkPolicies$kubernetes:networking.k8s.io/v1:NetworkPolicy::network-policies-kafka-metrics-access:
    parent: network-policies
    provider: kubernetes
    dependsOn:
      - namespace
      - network-policies-kafka-platform-access
    inputs:
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata:
        name: kafka-metrics-access
        namespace: kafka
        labels:
          app: kafka
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: selfmonitor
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
      - namespace
    inputs:
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata:
        name: kafka-platform-access
        namespace: kafka
        labels:
          app: kafka
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: selfmonitor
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
                    app: schema-registry
              - podSelector:
                  matchLabels:
                    app: kafka-connect
              - podSelector:
                  matchLabels:
                    app: ksqldb
              - podSelector:
                  matchLabels:
                    app: kafka-ui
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
  kafka:index:KafkaNetworkPolicies$kubernetes:networking.k8s.io/v1:NetworkPolicy::network-policies-schema-registry-access:
    parent: network-policies
    provider: kubernetes
    dependsOn:
      - namespace
      - network-policies-kafka-platform-access
    inputs:
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata:
        name: schema-registry-access
        namespace: kafka
        labels:
          app: kafka
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: selfmonitor
      spec:
        ingress:
          - from:
              - namespaceSelector:
                  matchLabels:
                    name: selfmonitor
              - podSelector:
                  matchLabels:
                    app: kafka-agent
              - podSelector:
                  matchLabels:
                    app: kafka-connect
              - podSelector:
                  matchLabels:
                    app: ksqldb
              - podSelector:
                  matchLabels:
                    app: kafka-ui
            ports:
              - port: 8081
                protocol: TCP
          - from:
              - namespaceSelector:
                  matchLabels:
                    kubernetes.io/metadata.name: monitoring
                podSelector:
                  matchLabels:
                    app.kubernetes.io/name: prometheus
            ports:
              - port: 9000
                protocol: TCP
        podSelector:
          matchLabels:
            app: schema-registry
        policyTypes:
          - Ingress
  kafka:index:KafkaNetworkPolicies::network-policies:
    dependsOn:
      - deployment
      - namespace
  kafka:index:KafkaNodeMetrics$kubernetes:core/v1:ConfigMap::node-metrics-78caad8a:
    parent: node-metrics
    provider: kubernetes
    dependsOn:
      - namespace
    inputs:
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: kafka-metrics-78caad8a
        namespace: kafka
        labels:
          app: kafka
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: selfmonitor
      binaryData:
        reporter.jar: dGhlIHJlcG9ydGVyJ3MgamFy
      immutable: true
  kafka:index:KafkaNodeMetrics::node-metrics:
    dependsOn:
      - deployment
      - namespace
  kafka:index:KafkaPlatformLogins$kubernetes:core/v1:Secret::logins-admin:
    parent: logins
    provider: kubernetes
    dependsOn:
      - certificates-issued
      - logins-admin-password
      - namespace
    additionalSecretOutputs:
      - data
      - stringData
    inputs:
      apiVersion: v1
      kind: Secret
      metadata:
        name: kafka-admin
        namespace: kafka
        labels:
          app: kafka
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: selfmonitor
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
      - namespace
    additionalSecretOutputs:
      - data
      - stringData
    inputs:
      apiVersion: v1
      kind: Secret
      metadata:
        name: kafka-nodes
        namespace: kafka
        labels:
          app: kafka
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: selfmonitor
      stringData:
        admin-password: REDACTED
        broker-password: REDACTED
        controller-password: REDACTED
  kafka:index:KafkaPlatformLogins$kubernetes:core/v1:Secret::logins-platform-connect:
    parent: logins
    provider: kubernetes
    dependsOn:
      - certificates-issued
      - certificates-truststore-password
      - logins-platform-connect-password
      - namespace
    additionalSecretOutputs:
      - data
      - stringData
    inputs:
      apiVersion: v1
      kind: Secret
      metadata:
        name: kafka-platform-connect-login
        namespace: kafka
        labels:
          app: kafka
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: selfmonitor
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
  kafka:index:KafkaPlatformLogins$kubernetes:core/v1:Secret::logins-platform-exporter:
    parent: logins
    provider: kubernetes
    dependsOn:
      - certificates-issued
      - certificates-truststore-password
      - logins-platform-exporter-password
      - namespace
    additionalSecretOutputs:
      - data
      - stringData
    inputs:
      apiVersion: v1
      kind: Secret
      metadata:
        name: kafka-platform-exporter-login
        namespace: kafka
        labels:
          app: kafka
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: selfmonitor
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
  kafka:index:KafkaPlatformLogins$kubernetes:core/v1:Secret::logins-platform-ksqldb:
    parent: logins
    provider: kubernetes
    dependsOn:
      - certificates-issued
      - certificates-truststore-password
      - logins-platform-ksqldb-password
      - namespace
    additionalSecretOutputs:
      - data
      - stringData
    inputs:
      apiVersion: v1
      kind: Secret
      metadata:
        name: kafka-platform-ksqldb-login
        namespace: kafka
        labels:
          app: kafka
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: selfmonitor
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
  kafka:index:KafkaPlatformLogins$kubernetes:core/v1:Secret::logins-platform-schema-registry:
    parent: logins
    provider: kubernetes
    dependsOn:
      - certificates-issued
      - certificates-truststore-password
      - logins-platform-schema-registry-password
      - namespace
    additionalSecretOutputs:
      - data
      - stringData
    inputs:
      apiVersion: v1
      kind: Secret
      metadata:
        name: kafka-platform-schema-registry-login
        namespace: kafka
        labels:
          app: kafka
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: selfmonitor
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
  kafka:index:KafkaPlatformLogins$kubernetes:core/v1:Secret::logins-platform-ui:
    parent: logins
    provider: kubernetes
    dependsOn:
      - certificates-issued
      - certificates-truststore-password
      - logins-platform-ui-password
      - namespace
    additionalSecretOutputs:
      - data
      - stringData
    inputs:
      apiVersion: v1
      kind: Secret
      metadata:
        name: kafka-platform-ui-login
        namespace: kafka
        labels:
          app: kafka
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: selfmonitor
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
      - namespace
    additionalSecretOutputs:
      - data
      - stringData
    inputs:
      apiVersion: v1
      kind: Secret
      metadata:
        name: kafka-verify
        namespace: kafka
        labels:
          app: kafka
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: selfmonitor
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
  kafka:index:KafkaPlatformLogins$random:index/randomPassword:RandomPassword::logins-platform-connect-password:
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
  kafka:index:KafkaPlatformLogins$random:index/randomPassword:RandomPassword::logins-platform-ksqldb-password:
    parent: logins
    provider: random
    additionalSecretOutputs:
      - bcryptHash
      - result
    inputs:
      length: 32
      special: false
  kafka:index:KafkaPlatformLogins$random:index/randomPassword:RandomPassword::logins-platform-schema-registry-password:
    parent: logins
    provider: random
    additionalSecretOutputs:
      - bcryptHash
      - result
    inputs:
      length: 32
      special: false
  kafka:index:KafkaPlatformLogins$random:index/randomPassword:RandomPassword::logins-platform-ui-password:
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
      - deployment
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
          kafka-platform/system: selfmonitor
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
              kafka-platform/image-check: a2d74276
              kafka-platform/system: selfmonitor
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
                  - sh
                  - -c
                  - status=0; for need; do case $need in /*) [ -e "$need" ] || [ -L "$need" ] ;; *) command -v "$need" >/dev/null ;; esac || { echo "$need"; status=1; }; done; exit $status
                  - check
                  - /opt/kafka/bin/connect-distributed.sh
                  - sh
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
              - name: image-2
                command:
                  - /only-the-pull-is-checked
                image: ghcr.io/kafbat/kafka-ui:v1.5.0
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
              fsGroupChangePolicy: OnRootMismatch
              runAsNonRoot: true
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
          kafka-platform/system: selfmonitor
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
              kafka-platform/image-check: 2efd2799
              kafka-platform/system: selfmonitor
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
                  - /opt/kafka/bin/kafka-run-class.sh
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
              fsGroupChangePolicy: OnRootMismatch
              runAsNonRoot: true
              seccompProfile:
                type: RuntimeDefault
            serviceAccountName: kafka-agent
            terminationGracePeriodSeconds: 1
  kafka:index:KafkaPreflight$kubernetes:apps/v1:Deployment::preflight-ksqldb-images:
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
        name: kafka-image-check-ksqldb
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
          kafka-platform/system: selfmonitor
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
              kafka-platform/image-check: a05805f2
              kafka-platform/system: selfmonitor
              kuma.io/sidecar-injection: disabled
              sidecar.istio.io/inject: "false"
          spec:
            automountServiceAccountToken: false
            containers:
              - name: image-0
                command:
                  - bash
                  - -c
                  - status=0; for need; do case $need in /*) [ -e "$need" ] || [ -L "$need" ] ;; *) command -v "$need" >/dev/null ;; esac || { echo "$need"; status=1; }; done; exit $status
                  - check
                  - bash
                  - ksql-server-start
                image: docker.io/confluentinc/ksqldb-server:0.29.0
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
              kubernetes.io/arch: amd64
              kubernetes.io/os: linux
            securityContext:
              fsGroupChangePolicy: OnRootMismatch
              runAsNonRoot: true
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
        name: kafka-agent-image-e2726056
        namespace: kafka
        annotations:
          pulumi.com/replaceUnready: "true"
        labels:
          app: kafka-agent
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka-agent
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: selfmonitor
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
              kafka-platform/system: selfmonitor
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
                    ephemeral-storage: 192Mi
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
              fsGroupChangePolicy: OnRootMismatch
              runAsNonRoot: true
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
      - preflight-ksqldb-images
      - preflight-rollout-account
      - preflight-rollout-binding
      - preflight-rollout-role
    deleteBeforeReplace: true
    customTimeouts:
      create: 1860s
    inputs:
      apiVersion: batch/v1
      kind: Job
      metadata:
        name: kafka-application-images-b167e54e
        namespace: kafka
        annotations:
          pulumi.com/replaceUnready: "true"
        labels:
          app: kafka-agent
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka-agent
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: selfmonitor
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
              kafka-platform/system: selfmonitor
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
                  - '{"checks":[{"digest":"a2d74276","images":[{"container":"image-0","image":"docker.io/apicurio/apicurio-registry:3.3.3","setting":"schemaRegistry.image","needs":{"/deployments/quarkus-run.jar":"schemaRegistry.distribution","java":""},"tools":[],"program":"/bin/sh"},{"container":"image-1","image":"docker.io/apache/kafka:4.3.2","setting":"kafka.image","needs":{"/opt/kafka/bin/connect-distributed.sh":"kafka.distribution","sh":""},"tools":[],"program":"sh"},{"container":"image-2","image":"ghcr.io/kafbat/kafka-ui:v1.5.0","setting":"ui.image","needs":{},"tools":[],"program":"/only-the-pull-is-checked"}],"apps":["schema-registry","kafka-connect","kafka-ui"],"nodeSelector":{"kubernetes.io/os":"linux"},"deployment":"kafka-image-check-applications"},{"digest":"a05805f2","images":[{"container":"image-0","image":"docker.io/confluentinc/ksqldb-server:0.29.0","setting":"ksqldb.image","needs":{"bash":""},"tools":["ksql-server-start"],"program":"bash"}],"apps":["ksqldb"],"nodeSelector":{"kubernetes.io/os":"linux","kubernetes.io/arch":"amd64"},"deployment":"kafka-image-check-ksqldb"}]}'
                env:
                  - name: KAFKA_BROKERS
                    value: kafka-0.kafka-headless.kafka.svc.cluster.local:9092,kafka-1.kafka-headless.kafka.svc.cluster.local:9092,kafka-2.kafka-headless.kafka.svc.cluster.local:9092,kafka-3.kafka-headless.kafka.svc.cluster.local:9092,kafka-4.kafka-headless.kafka.svc.cluster.local:9092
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
                    ephemeral-storage: 192Mi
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
              fsGroupChangePolicy: OnRootMismatch
              runAsNonRoot: true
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
      - preflight-ksqldb-images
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
        name: kafka-preflight-04b2b68b
        namespace: kafka
        annotations:
          pulumi.com/replaceUnready: "true"
        labels:
          app: kafka-agent
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka-agent
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: selfmonitor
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
              kafka-platform/system: selfmonitor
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
                  - '{"replicas":5,"discovery":"kafka-headless.kafka.svc.cluster.local","leaving":"kafka-5.kafka-headless.kafka.svc.cluster.local","former":null,"throttle":52428800,"checks":true,"listeners":{"ports":[{"name":"CLIENT_TLS","port":9092,"isAnonymous":false,"isInternal":false},{"name":"REPLICATION_TLS","port":9091,"isAnonymous":false,"isInternal":false},{"name":"CONTROLLER_TLS","port":9093,"isAnonymous":false,"isInternal":false}]},"wait":300000,"grace":20000,"phase":null,"members":[],"voters":[100,101,102],"dynamicQuorum":false,"leavingVoter":null,"reads":"4.3-IV0","nodes":{"imageCheck":{"digest":"2efd2799","images":[{"container":"image-0","image":"docker.io/apache/kafka:4.3.2","setting":"kafka.image","needs":{"/bin/sh":"","/opt/kafka/bin/kafka-server-start.sh":"kafka.distribution","env":"","bash":""},"tools":["/opt/kafka/bin/kafka-storage.sh","/opt/kafka/bin/kafka-run-class.sh","sed"],"program":"/bin/sh"},{"container":"image-1","image":"docker.io/library/node:24.21.0-bookworm-slim","setting":"agent.image","needs":{"node":""},"tools":[],"program":"/bin/sh"}],"apps":["kafka-controller","kafka"],"nodeSelector":{"kubernetes.io/os":"linux"}}},"hasRestartJobs":true}'
                  - --timeout
                  - 14700000ms
                  - --client-config
                  - /etc/kafka-platform/login/client.properties
                env:
                  - name: KAFKA_BROKERS
                    value: kafka-0.kafka-headless.kafka.svc.cluster.local:9092,kafka-1.kafka-headless.kafka.svc.cluster.local:9092,kafka-2.kafka-headless.kafka.svc.cluster.local:9092,kafka-3.kafka-headless.kafka.svc.cluster.local:9092,kafka-4.kafka-headless.kafka.svc.cluster.local:9092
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
                    ephemeral-storage: 192Mi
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
              fsGroupChangePolicy: OnRootMismatch
              runAsNonRoot: true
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
          kafka-platform/system: selfmonitor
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
          kafka-platform/system: selfmonitor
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
            - kafka-controller-0
            - kafka-controller-1
            - kafka-controller-2
            - kafka-0
            - kafka-1
            - kafka-2
            - kafka-3
            - kafka-4
          resources:
            - pods
          verbs:
            - get
            - delete
        - apiGroups:
            - ""
          resourceNames:
            - kafka-controller-0
            - kafka-controller-1
            - kafka-controller-2
            - kafka-0
            - kafka-1
            - kafka-2
            - kafka-3
            - kafka-4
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
            - kafka-controller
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
            - kafka-image-check-applications
            - kafka-image-check-ksqldb
          resources:
            - deployments
          verbs:
            - get
        - apiGroups:
            - apps
          resourceNames:
            - kafka-image-check
            - kafka-image-check-applications
            - kafka-image-check-ksqldb
          resources:
            - deployments/scale
          verbs:
            - patch
        - apiGroups:
            - ""
          resourceNames:
            - kafka-restore-objects-list-0
            - kafka-restore-objects-list-1
          resources:
            - secrets
          verbs:
            - get
        - apiGroups:
            - ""
          resourceNames:
            - kafka-controller-config
            - kafka-config
          resources:
            - configmaps
          verbs:
            - get
            - patch
        - apiGroups:
            - apps
          resourceNames:
            - kafka-controller
            - kafka
          resources:
            - statefulsets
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
          kafka-platform/system: selfmonitor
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
      - deployment
      - namespace
      - network-policies
  kafka:index:KafkaRenewals$kubernetes:batch/v1:CronJob::renewals-look:
    parent: renewals
    provider: kubernetes
    dependsOn:
      - namespace
      - renewals-account
      - renewals-binding
      - renewals-role
    inputs:
      apiVersion: batch/v1
      kind: CronJob
      metadata:
        name: kafka-renewals
        namespace: kafka
        labels:
          app: kafka-agent
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka-agent
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: selfmonitor
      spec:
        concurrencyPolicy: Forbid
        failedJobsHistoryLimit: 3
        jobTemplate:
          spec:
            activeDeadlineSeconds: 14460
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
                  kafka-platform/system: selfmonitor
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
                      - '{"sets":[{"name":"kafka-controller","replicas":3,"certificate":"kafka-controller-certificate"},{"name":"kafka","replicas":5,"certificate":"kafka-certificate"}],"groups":[{"role":"controllers","sets":[{"name":"kafka-controller","replicas":3,"firstId":100}],"startTimeout":1020000},{"role":"brokers","sets":[{"name":"kafka","replicas":5,"firstId":0}],"startTimeout":4500000}],"grace":259200000,"settle":4500000}'
                      - --timeout
                      - 14400000ms
                      - --client-config
                      - /etc/kafka-platform/login/client.properties
                    env:
                      - name: KAFKA_BROKERS
                        value: kafka-0.kafka-headless.kafka.svc.cluster.local:9092,kafka-1.kafka-headless.kafka.svc.cluster.local:9092,kafka-2.kafka-headless.kafka.svc.cluster.local:9092,kafka-3.kafka-headless.kafka.svc.cluster.local:9092,kafka-4.kafka-headless.kafka.svc.cluster.local:9092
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
                        ephemeral-storage: 192Mi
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
                  fsGroupChangePolicy: OnRootMismatch
                  runAsNonRoot: true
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
      - namespace
    inputs:
      apiVersion: v1
      kind: ServiceAccount
      metadata:
        name: kafka-renewals
        namespace: kafka
        labels:
          app: kafka-agent
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka-agent
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: selfmonitor
      automountServiceAccountToken: false
  kafka:index:KafkaRenewals$kubernetes:rbac.authorization.k8s.io/v1:Role::renewals-role:
    parent: renewals
    provider: kubernetes
    dependsOn:
      - namespace
    inputs:
      apiVersion: rbac.authorization.k8s.io/v1
      kind: Role
      metadata:
        name: kafka-renewals
        namespace: kafka
        labels:
          app: kafka-agent
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka-agent
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: selfmonitor
      rules:
        - apiGroups:
            - cert-manager.io
          resourceNames:
            - kafka-controller-certificate
            - kafka-certificate
          resources:
            - certificates
          verbs:
            - get
        - apiGroups:
            - ""
          resourceNames:
            - kafka-controller-0
            - kafka-controller-1
            - kafka-controller-2
            - kafka-0
            - kafka-1
            - kafka-2
            - kafka-3
            - kafka-4
          resources:
            - pods
          verbs:
            - get
            - delete
        - apiGroups:
            - ""
          resourceNames:
            - kafka-controller-0
            - kafka-controller-1
            - kafka-controller-2
            - kafka-0
            - kafka-1
            - kafka-2
            - kafka-3
            - kafka-4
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
            - kafka-controller
            - kafka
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
      - namespace
      - renewals-role
    inputs:
      apiVersion: rbac.authorization.k8s.io/v1
      kind: RoleBinding
      metadata:
        name: kafka-renewals
        namespace: kafka
        labels:
          app: kafka-agent
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka-agent
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: selfmonitor
      roleRef:
        kind: Role
        name: kafka-renewals
        apiGroup: rbac.authorization.k8s.io
      subjects:
        - kind: ServiceAccount
          name: kafka-renewals
          namespace: kafka
  kafka:index:KafkaRenewals::renewals:
    dependsOn:
      - agent
      - brokers
      - deployment
  kafka:index:KafkaRestoreObjects$kubernetes:batch/v1:CronJob::restore-objects-schedule:
    parent: restore-objects
    provider: kubernetes
    dependsOn:
      - namespace
      - restore-objects-list-0
    inputs:
      apiVersion: batch/v1
      kind: CronJob
      metadata:
        name: kafka-restore-objects
        namespace: kafka
        labels:
          app: kafka-agent
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka-agent
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: selfmonitor
      spec:
        concurrencyPolicy: Forbid
        failedJobsHistoryLimit: 3
        jobTemplate:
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
                  kafka-platform/system: selfmonitor
                  kuma.io/sidecar-injection: disabled
                  sidecar.istio.io/inject: "false"
              spec:
                automountServiceAccountToken: false
                containers:
                  - name: restore-objects
                    command:
                      - node
                      - /opt/agent/agent.mjs
                      - restore-objects
                      - "{}"
                      - --timeout
                      - 60000ms
                    env:
                      - name: KAFKA_BROKERS
                        value: kafka-0.kafka-headless.kafka.svc.cluster.local:9092,kafka-1.kafka-headless.kafka.svc.cluster.local:9092,kafka-2.kafka-headless.kafka.svc.cluster.local:9092,kafka-3.kafka-headless.kafka.svc.cluster.local:9092,kafka-4.kafka-headless.kafka.svc.cluster.local:9092
                    image: docker.io/library/node:24.21.0-bookworm-slim
                    resources:
                      limits:
                        memory: 256Mi
                      requests:
                        cpu: 100m
                        ephemeral-storage: 192Mi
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
                  fsGroupChangePolicy: OnRootMismatch
                  runAsNonRoot: true
                  seccompProfile:
                    type: RuntimeDefault
                serviceAccountName: kafka-restore-objects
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
        schedule: "*/2 * * * *"
        startingDeadlineSeconds: 3600
        successfulJobsHistoryLimit: 1
        suspend: false
        timeZone: Etc/UTC
  kafka:index:KafkaRestoreObjects$kubernetes:core/v1:Secret::restore-objects-list-0:
    parent: restore-objects
    provider: kubernetes
    dependsOn:
      - namespace
      - restore-objects-account
      - restore-objects-binding
      - restore-objects-role
      - restore-objects-selfmonitor-binding
      - restore-objects-selfmonitor-role
    additionalSecretOutputs:
      - data
      - stringData
    inputs:
      apiVersion: v1
      kind: Secret
      metadata:
        name: kafka-restore-objects-list-0
        namespace: kafka
        annotations:
          kafka-platform/revision: 49a6aa6e
        labels:
          app: kafka-agent
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka-agent
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: selfmonitor
      data:
        objects.json.gz: REDACTED
        parts: REDACTED
        revision: REDACTED
  kafka:index:KafkaRestoreObjects$kubernetes:core/v1:ServiceAccount::restore-objects-account:
    parent: restore-objects
    provider: kubernetes
    dependsOn:
      - namespace
    inputs:
      apiVersion: v1
      kind: ServiceAccount
      metadata:
        name: kafka-restore-objects
        namespace: kafka
        labels:
          app: kafka-agent
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka-agent
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: selfmonitor
      automountServiceAccountToken: false
  kafka:index:KafkaRestoreObjects$kubernetes:rbac.authorization.k8s.io/v1:Role::restore-objects-role:
    parent: restore-objects
    provider: kubernetes
    dependsOn:
      - namespace
    inputs:
      apiVersion: rbac.authorization.k8s.io/v1
      kind: Role
      metadata:
        name: kafka-restore-objects
        namespace: kafka
        labels:
          app: kafka-agent
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka-agent
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: selfmonitor
      rules:
        - apiGroups:
            - ""
          resourceNames:
            - kafka-restore-objects-list-0
          resources:
            - secrets
          verbs:
            - get
        - apiGroups:
            - ""
          resourceNames:
            - kafka-paused
          resources:
            - configmaps
          verbs:
            - get
        - apiGroups:
            - ""
          resourceNames:
            - kafka-restore-objects
          resources:
            - configmaps
          verbs:
            - get
            - create
            - patch
        - apiGroups:
            - ""
          resources:
            - pods
          verbs:
            - list
        - apiGroups:
            - ""
          resourceNames:
            - kafka-deployment
            - kafka-trust-1
            - kafka-users
            - kafka-sidecar
            - kafka-metrics-78caad8a
            - kafka-controller-config
            - kafka-config
            - kafka-voters
            - kafka-topics-init
            - kafka-topics-init-brokers
            - kafka-dashboard-overview
            - kafka-dashboard-consumers
            - kafka-dashboard-brokers
            - kafka-dashboard-topics
            - kafka-dashboard-connect
            - schema-registry-schemas
            - kafka-connect
            - kafka-connect-connectors
            - ksqldb
            - kafka-verify
          resources:
            - configmaps
          verbs:
            - get
            - create
            - patch
        - apiGroups:
            - networking.k8s.io
          resourceNames:
            - kafka-platform-access
            - kafka-client-access
            - kafka-controller-access
            - kafka-metrics-access
            - kafka-exporter-access
            - schema-registry-access
            - kafka-connect-access
            - default-deny-ingress
            - kafka-connect-rest
            - ksqldb-http
            - kafka-ui-http
          resources:
            - networkpolicies
          verbs:
            - get
            - create
            - patch
        - apiGroups:
            - cert-manager.io
          resourceNames:
            - kafka-root
            - kafka-ca
          resources:
            - issuers
          verbs:
            - get
            - create
            - patch
        - apiGroups:
            - cert-manager.io
          resourceNames:
            - kafka-ca
          resources:
            - certificates
          verbs:
            - get
        - apiGroups:
            - cert-manager.io
          resourceNames:
            - kafka-ca-anchor
            - kafka-certificate
            - kafka-controller-certificate
          resources:
            - certificates
          verbs:
            - get
            - create
            - patch
        - apiGroups:
            - ""
          resourceNames:
            - kafka-nodes
            - kafka-admin
            - kafka-verify
            - kafka-platform-exporter-login
            - kafka-platform-schema-registry-login
            - kafka-platform-connect-login
            - kafka-platform-ksqldb-login
            - kafka-platform-ui-login
            - kafka-user-passwords
            - schema-registry-key
          resources:
            - secrets
          verbs:
            - get
            - create
            - patch
        - apiGroups:
            - ""
          resourceNames:
            - kafka-agent-00000000
          resources:
            - configmaps
          verbs:
            - get
        - apiGroups:
            - ""
          resourceNames:
            - kafka-agent
            - kafka-rollout
            - kafka-controller
            - kafka-volumes
            - kafka
            - kafka-renewals
            - kafka-exporter
            - schema-registry
            - kafka-connect
            - ksqldb
            - ksqldb-volumes
            - kafka-ui
            - kafka-balance
          resources:
            - serviceaccounts
          verbs:
            - get
            - create
            - patch
        - apiGroups:
            - rbac.authorization.k8s.io
          resourceNames:
            - kafka-rollout
            - kafka-volumes
            - kafka-renewals
            - kafka-client
            - ksqldb-volumes
            - kafka-balance
          resources:
            - roles
          verbs:
            - get
        - apiGroups:
            - rbac.authorization.k8s.io
          resourceNames:
            - kafka-rollout
            - kafka-volumes
            - kafka-renewals
            - kafka-user-binding
            - ksqldb-volumes
            - kafka-balance
          resources:
            - rolebindings
          verbs:
            - get
        - apiGroups:
            - ""
          resourceNames:
            - kafka-controller-headless
            - kafka-headless
            - kafka
            - kafka-0
            - kafka-1
            - kafka-2
            - kafka-3
            - kafka-4
            - kafka-exporter
            - schema-registry
            - schema-registry-service
            - kafka-connect
            - kafka-connect-service
            - ksqldb
            - ksqldb-nodes
            - kafka-ui
            - kafka-ui-service
          resources:
            - services
          verbs:
            - get
            - create
            - patch
        - apiGroups:
            - policy
          resourceNames:
            - kafka-controller
            - kafka
            - schema-registry
            - kafka-connect
            - ksqldb
          resources:
            - poddisruptionbudgets
          verbs:
            - get
            - create
            - patch
        - apiGroups:
            - apps
          resourceNames:
            - kafka-controller
            - kafka
            - ksqldb
          resources:
            - statefulsets
          verbs:
            - get
            - create
            - patch
        - apiGroups:
            - batch
          resourceNames:
            - kafka-renewals
            - kafka-topics-init-drift
            - schema-registry-schemas-drift
            - kafka-balance
          resources:
            - cronjobs
          verbs:
            - get
            - create
            - patch
        - apiGroups:
            - apps
          resourceNames:
            - kafka-exporter
            - schema-registry
            - kafka-connect
            - kafka-ui
            - kafka-disk-guard
          resources:
            - deployments
          verbs:
            - get
            - create
            - patch
        - apiGroups:
            - monitoring.coreos.com
          resourceNames:
            - kafka
            - kafka-controller
            - kafka-exporter
            - schema-registry
            - kafka-connect
          resources:
            - podmonitors
          verbs:
            - get
            - create
            - patch
        - apiGroups:
            - monitoring.coreos.com
          resourceNames:
            - kafka-rules
          resources:
            - prometheusrules
          verbs:
            - get
            - create
            - patch
        - apiGroups:
            - ""
          resourceNames:
            - data-kafka-controller-0
            - data-kafka-controller-1
            - data-kafka-controller-2
            - data-kafka-0
            - data-kafka-1
            - data-kafka-2
            - data-kafka-3
            - data-kafka-4
            - data-ksqldb-0
          resources:
            - persistentvolumeclaims
          verbs:
            - get
        - apiGroups:
            - ""
          resources:
            - events
          verbs:
            - create
  kafka:index:KafkaRestoreObjects$kubernetes:rbac.authorization.k8s.io/v1:Role::restore-objects-selfmonitor-role:
    parent: restore-objects
    provider: kubernetes
    inputs:
      apiVersion: rbac.authorization.k8s.io/v1
      kind: Role
      metadata:
        name: kafka-client-restorer
        namespace: selfmonitor
        labels:
          app: kafka-agent
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka-agent
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: selfmonitor
      rules:
        - apiGroups:
            - ""
          resourceNames:
            - kafka-client
          resources:
            - configmaps
          verbs:
            - get
            - create
            - patch
        - apiGroups:
            - ""
          resourceNames:
            - kafka-client
            - kafka-client-kafka-user
          resources:
            - secrets
          verbs:
            - get
            - patch
        - apiGroups:
            - ""
          resourceNames:
            - kafka-user
          resources:
            - serviceaccounts
          verbs:
            - get
            - create
            - patch
        - apiGroups:
            - ""
          resources:
            - events
          verbs:
            - create
  kafka:index:KafkaRestoreObjects$kubernetes:rbac.authorization.k8s.io/v1:RoleBinding::restore-objects-binding:
    parent: restore-objects
    provider: kubernetes
    dependsOn:
      - namespace
      - restore-objects-role
    inputs:
      apiVersion: rbac.authorization.k8s.io/v1
      kind: RoleBinding
      metadata:
        name: kafka-restore-objects
        namespace: kafka
        labels:
          app: kafka-agent
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka-agent
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: selfmonitor
      roleRef:
        kind: Role
        name: kafka-restore-objects
        apiGroup: rbac.authorization.k8s.io
      subjects:
        - kind: ServiceAccount
          name: kafka-restore-objects
          namespace: kafka
  kafka:index:KafkaRestoreObjects$kubernetes:rbac.authorization.k8s.io/v1:RoleBinding::restore-objects-selfmonitor-binding:
    parent: restore-objects
    provider: kubernetes
    dependsOn:
      - restore-objects-selfmonitor-role
    inputs:
      apiVersion: rbac.authorization.k8s.io/v1
      kind: RoleBinding
      metadata:
        name: kafka-client-restorer
        namespace: selfmonitor
        labels:
          app: kafka-agent
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka-agent
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: selfmonitor
      roleRef:
        kind: Role
        name: kafka-client-restorer
        apiGroup: rbac.authorization.k8s.io
      subjects:
        - kind: ServiceAccount
          name: kafka-restore-objects
          namespace: kafka
  kafka:index:KafkaRestoreObjects::restore-objects:
    dependsOn:
      - agent
      - balance
      - brokers
      - certificates
      - clients
      - clients-selfmonitor
      - cluster
      - connect
      - connect-group
      - controllers
      - deployment
      - ksqldb
      - ksqldb-volumes
      - logins
      - monitoring
      - namespace
      - network-policies
      - node-metrics
      - preflight
      - renewals
      - schema-registry
      - schema-registry-schemas
      - settle
      - sidecar
      - topics
      - ui
      - users
      - verify
      - volumes
      - voters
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
          kafka-platform/system: selfmonitor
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
                  kafka-platform/system: selfmonitor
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
                        value: kafka-0.kafka-headless.kafka.svc.cluster.local:9092,kafka-1.kafka-headless.kafka.svc.cluster.local:9092,kafka-2.kafka-headless.kafka.svc.cluster.local:9092,kafka-3.kafka-headless.kafka.svc.cluster.local:9092,kafka-4.kafka-headless.kafka.svc.cluster.local:9092
                    image: docker.io/library/node:24.21.0-bookworm-slim
                    resources:
                      limits:
                        memory: 256Mi
                      requests:
                        cpu: 100m
                        ephemeral-storage: 192Mi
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
                  fsGroupChangePolicy: OnRootMismatch
                  runAsNonRoot: true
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
        name: schema-registry-schemas-f9682c89
        namespace: kafka
        annotations:
          pulumi.com/replaceUnready: "true"
        labels:
          app: kafka-agent
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka-agent
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: selfmonitor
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
              kafka-platform/system: selfmonitor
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
                    value: kafka-0.kafka-headless.kafka.svc.cluster.local:9092,kafka-1.kafka-headless.kafka.svc.cluster.local:9092,kafka-2.kafka-headless.kafka.svc.cluster.local:9092,kafka-3.kafka-headless.kafka.svc.cluster.local:9092,kafka-4.kafka-headless.kafka.svc.cluster.local:9092
                image: docker.io/library/node:24.21.0-bookworm-slim
                resources:
                  limits:
                    memory: 256Mi
                  requests:
                    cpu: 100m
                    ephemeral-storage: 192Mi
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
              fsGroupChangePolicy: OnRootMismatch
              runAsNonRoot: true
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
          kafka-platform/system: selfmonitor
      data:
        schemas.json: |
          {
            "user.events-value": "{\"type\":\"record\",\"name\":\"UserEvent\",\"fields\":[{\"name\":\"event_id\",\"type\":\"string\"},{\"name\":\"event_type\",\"type\":\"string\"},{\"name\":\"user_id\",\"type\":\"string\"},{\"name\":\"timestamp\",\"type\":\"long\"},{\"name\":\"data\",\"type\":\"string\"}]}"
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
          kafka-platform/system: selfmonitor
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
              config.linkerd.io/skip-inbound-ports: "9000"
              kafka-platform/login: b8a7e14a
              traffic.sidecar.istio.io/excludeInboundPorts: "9000"
            labels:
              app: schema-registry
              app.kubernetes.io/managed-by: pulumi
              app.kubernetes.io/name: schema-registry
              app.kubernetes.io/part-of: kafka-platform
              kafka-platform/environment: prod
              kafka-platform/system: selfmonitor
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
                    value: kafka-0.kafka-headless.kafka.svc.cluster.local:9092,kafka-1.kafka-headless.kafka.svc.cluster.local:9092,kafka-2.kafka-headless.kafka.svc.cluster.local:9092,kafka-3.kafka-headless.kafka.svc.cluster.local:9092,kafka-4.kafka-headless.kafka.svc.cluster.local:9092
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
                    value: SASL_SSL
                  - name: APICURIO_KAFKA_COMMON_SASL_MECHANISM
                    value: SCRAM-SHA-512
                  - name: APICURIO_KAFKA_COMMON_SSL_ENDPOINT_IDENTIFICATION_ALGORITHM
                    value: https
                  - name: APICURIO_KAFKA_COMMON_SSL_TRUSTSTORE_TYPE
                    value: PEM
                  - name: APICURIO_KAFKA_COMMON_SSL_TRUSTSTORE_LOCATION
                    value: /run/secrets/kafka-platform/login/ca.crt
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
                  - name: APICURIO_KAFKA_COMMON_SASL_JAAS_CONFIG
                    valueFrom:
                      secretKeyRef:
                        name: kafka-platform-schema-registry-login
                        key: sasl.jaas.config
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
                    ephemeral-storage: 320Mi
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
                  - name: login
                    mountPath: /run/secrets/kafka-platform/login
                    readOnly: true
                workingDir: /
              - name: proxy
                command:
                  - node
                  - /opt/agent/agent.mjs
                  - registry-proxy
                  - '{"port":8081,"upstream":"http://127.0.0.1:8082","prefix":"/apis/ccompat/v7","key":"/run/secrets/kafka-platform/key/key"}'
                env:
                  - name: KAFKA_BROKERS
                    value: kafka-0.kafka-headless.kafka.svc.cluster.local:9092,kafka-1.kafka-headless.kafka.svc.cluster.local:9092,kafka-2.kafka-headless.kafka.svc.cluster.local:9092,kafka-3.kafka-headless.kafka.svc.cluster.local:9092,kafka-4.kafka-headless.kafka.svc.cluster.local:9092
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
            nodeSelector:
              kubernetes.io/os: linux
            securityContext:
              fsGroupChangePolicy: OnRootMismatch
              runAsNonRoot: true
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
              - labelSelector:
                  matchLabels:
                    app: schema-registry
                maxSkew: 1
                topologyKey: kubernetes.io/hostname
                whenUnsatisfiable: ScheduleAnyway
            volumes:
              - name: scratch
                emptyDir: {}
              - name: login
                secret:
                  secretName: kafka-platform-schema-registry-login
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
          kafka-platform/system: selfmonitor
      stringData:
        key: REDACTED
  kafka:index:KafkaSchemaRegistry$kubernetes:core/v1:Service::schema-registry-alias-schema-registry-service:
    parent: schema-registry
    provider: kubernetes
    dependsOn:
      - namespace
    inputs:
      apiVersion: v1
      kind: Service
      metadata:
        name: schema-registry-service
        namespace: kafka
        annotations:
          pulumi.com/skipAwait: "true"
        labels:
          app: schema-registry
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: schema-registry
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: selfmonitor
      spec:
        ports:
          - name: http
            port: 8081
            targetPort: 8081
        selector:
          app: schema-registry
          app.kubernetes.io/part-of: kafka-platform
        type: ClusterIP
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
          kafka-platform/system: selfmonitor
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
          kafka-platform/system: selfmonitor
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
          kafka-platform/system: selfmonitor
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
      - deployment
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
        name: kafka-settle-556af1c8
        namespace: kafka
        annotations:
          pulumi.com/replaceUnready: "true"
        labels:
          app: kafka-agent
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka-agent
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: selfmonitor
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
              kafka-platform/system: selfmonitor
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
                  - '{"replicas":5,"throttle":52428800,"keepFree":0.1,"spread":true,"prepareQuorum":false}'
                  - --timeout
                  - 14700000ms
                  - --client-config
                  - /etc/kafka-platform/login/client.properties
                env:
                  - name: KAFKA_BROKERS
                    value: kafka-0.kafka-headless.kafka.svc.cluster.local:9092,kafka-1.kafka-headless.kafka.svc.cluster.local:9092,kafka-2.kafka-headless.kafka.svc.cluster.local:9092,kafka-3.kafka-headless.kafka.svc.cluster.local:9092,kafka-4.kafka-headless.kafka.svc.cluster.local:9092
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
                    ephemeral-storage: 192Mi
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
              fsGroupChangePolicy: OnRootMismatch
              runAsNonRoot: true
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
      - deployment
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
        namespace: kafka
        labels:
          app: kafka
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: selfmonitor
      data:
        sidecar.mjs: // the sidecar's program
  kafka:index:KafkaSidecar::sidecar:
    dependsOn:
      - deployment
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
          kafka-platform/system: selfmonitor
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
                  kafka-platform/system: selfmonitor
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
                      - '{"topics":"/etc/kafka-platform/topics","brokerConfig":"/etc/kafka-platform/brokers/broker-config.json","metadataVersion":"4.3-IV0","users":{"files":"/etc/kafka-platform/users","passwords":"/etc/kafka-platform/passwords","kept":["kafka-broker","kafka-admin","kafka-verify"]},"unattended":true}'
                      - --client-config
                      - /etc/kafka-platform/login/client.properties
                    env:
                      - name: KAFKA_BROKERS
                        value: kafka-0.kafka-headless.kafka.svc.cluster.local:9092,kafka-1.kafka-headless.kafka.svc.cluster.local:9092,kafka-2.kafka-headless.kafka.svc.cluster.local:9092,kafka-3.kafka-headless.kafka.svc.cluster.local:9092,kafka-4.kafka-headless.kafka.svc.cluster.local:9092
                      - name: CLUSTER_ID
                        value: mafb0KGmYh53k7imgaPd8w
                    image: docker.io/library/node:24.21.0-bookworm-slim
                    resources:
                      limits:
                        memory: 256Mi
                      requests:
                        cpu: 100m
                        ephemeral-storage: 192Mi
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
                  fsGroupChangePolicy: OnRootMismatch
                  runAsNonRoot: true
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
        name: kafka-topics-init-cb70261d
        namespace: kafka
        annotations:
          pulumi.com/replaceUnready: "true"
        labels:
          app: kafka-agent
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka-agent
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: selfmonitor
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
              kafka-platform/system: selfmonitor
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
                  - '{"topics":"/etc/kafka-platform/topics","brokerConfig":"/etc/kafka-platform/brokers/broker-config.json","metadataVersion":"4.3-IV0","users":{"files":"/etc/kafka-platform/users","passwords":"/etc/kafka-platform/passwords","kept":["kafka-broker","kafka-admin","kafka-verify"]},"approvals":{"listed":"/etc/kafka-platform/approvals","used":"/etc/kafka-platform/used-approvals"},"endOfCompaction":false}'
                  - --client-config
                  - /etc/kafka-platform/login/client.properties
                env:
                  - name: KAFKA_BROKERS
                    value: kafka-0.kafka-headless.kafka.svc.cluster.local:9092,kafka-1.kafka-headless.kafka.svc.cluster.local:9092,kafka-2.kafka-headless.kafka.svc.cluster.local:9092,kafka-3.kafka-headless.kafka.svc.cluster.local:9092,kafka-4.kafka-headless.kafka.svc.cluster.local:9092
                  - name: CLUSTER_ID
                    value: mafb0KGmYh53k7imgaPd8w
                image: docker.io/library/node:24.21.0-bookworm-slim
                resources:
                  limits:
                    memory: 256Mi
                  requests:
                    cpu: 100m
                    ephemeral-storage: 192Mi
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
              fsGroupChangePolicy: OnRootMismatch
              runAsNonRoot: true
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
          kafka-platform/system: selfmonitor
      data:
        broker-config.json: |
          {
            "compression.type": "snappy",
            "log.retention.bytes": "-1",
            "log.retention.ms": "604800000",
            "log.roll.ms": "604800000",
            "min.insync.replicas": "2",
            "num.io.threads": "8",
            "num.network.threads": "3",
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
          kafka-platform/system: selfmonitor
      data:
        _confluent-ksql-ksql__command_topic: |
          partitions=1
          replication.factor=3
          cleanup.policy=delete
          min.insync.replicas=2
          retention.ms=-1
          unclean.leader.election.enable=false
        analytics.events: |
          partitions=12
          replication.factor=3
          cleanup.policy=delete
          compression.type=snappy
          min.insync.replicas=2
          retention.ms=2592000000
        audit.events: |
          partitions=6
          replication.factor=3
          cleanup.policy=delete
          compression.type=snappy
          min.insync.replicas=2
          retention.ms=31536000000
        compliance.events: |
          partitions=4
          replication.factor=3
          cleanup.policy=delete
          compression.type=snappy
          min.insync.replicas=2
          retention.ms=31536000000
        document.events: |
          partitions=6
          replication.factor=3
          cleanup.policy=delete
          compression.type=snappy
          min.insync.replicas=2
          retention.ms=2592000000
        fraud.alerts: |
          partitions=8
          replication.factor=3
          cleanup.policy=delete
          compression.type=snappy
          min.insync.replicas=2
          retention.ms=7776000000
        integration.events: |
          partitions=8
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
        ml.predictions: |
          partitions=8
          replication.factor=3
          cleanup.policy=delete
          compression.type=snappy
          min.insync.replicas=2
          retention.ms=604800000
        notification.events: |
          partitions=6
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
        system.events: |
          partitions=4
          replication.factor=3
          cleanup.policy=delete
          compression.type=snappy
          min.insync.replicas=2
          retention.ms=2592000000
        transaction.events: |
          partitions=12
          replication.factor=3
          cleanup.policy=delete
          compression.type=snappy
          min.insync.replicas=2
          retention.ms=2592000000
        user.events: |
          partitions=12
          replication.factor=3
          cleanup.policy=delete
          compression.type=snappy
          min.insync.replicas=2
          retention.ms=604800000
  kafka:index:KafkaTopics::topics:
    dependsOn:
      - agent
      - brokers
      - deployment
  kafka:index:KafkaUi$kubernetes:apps/v1:Deployment::ui-pod:
    parent: ui
    provider: kubernetes
    dependsOn:
      - namespace
      - ui-account
      - ui-fence
    customTimeouts:
      create: 1200s
      update: 1200s
    inputs:
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: kafka-ui
        namespace: kafka
        labels:
          app: kafka-ui
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka-ui
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: selfmonitor
      spec:
        replicas: 1
        selector:
          matchLabels:
            app: kafka-ui
        template:
          metadata:
            annotations:
              kafka-platform/config: 340f70ca
            labels:
              app: kafka-ui
              app.kubernetes.io/managed-by: pulumi
              app.kubernetes.io/name: kafka-ui
              app.kubernetes.io/part-of: kafka-platform
              istio.io/dataplane-mode: none
              kafka-platform/environment: prod
              kafka-platform/system: selfmonitor
          spec:
            automountServiceAccountToken: false
            containers:
              - name: ui
                env:
                  - name: KAFKA_CLUSTERS_0_NAME
                    value: kafka
                  - name: KAFKA_CLUSTERS_0_BOOTSTRAPSERVERS
                    value: kafka-0.kafka-headless.kafka.svc.cluster.local:9092,kafka-1.kafka-headless.kafka.svc.cluster.local:9092,kafka-2.kafka-headless.kafka.svc.cluster.local:9092,kafka-3.kafka-headless.kafka.svc.cluster.local:9092,kafka-4.kafka-headless.kafka.svc.cluster.local:9092
                  - name: KAFKA_CLUSTERS_0_READONLY
                    value: "true"
                  - name: KAFKA_CLUSTERS_0_PROPERTIES_SECURITY_PROTOCOL
                    value: SASL_SSL
                  - name: KAFKA_CLUSTERS_0_PROPERTIES_SASL_MECHANISM
                    value: SCRAM-SHA-512
                  - name: KAFKA_CLUSTERS_0_PROPERTIES_SASL_JAAS_CONFIG
                    valueFrom:
                      secretKeyRef:
                        name: kafka-platform-ui-login
                        key: sasl.jaas.config
                  - name: KAFKA_CLUSTERS_0_SSL_TRUSTSTORELOCATION
                    value: /run/secrets/kafka-platform/login/truststore.jks
                  - name: KAFKA_CLUSTERS_0_SSL_TRUSTSTOREPASSWORD
                    valueFrom:
                      secretKeyRef:
                        name: kafka-platform-ui-login
                        key: truststore.password
                  - name: KAFKA_CLUSTERS_0_SCHEMAREGISTRY
                    value: http://schema-registry.kafka.svc.cluster.local:8081
                  - name: KAFKA_CLUSTERS_0_KAFKACONNECT_0_NAME
                    value: connect
                  - name: KAFKA_CLUSTERS_0_KAFKACONNECT_0_ADDRESS
                    value: http://kafka-connect.kafka.svc.cluster.local:8083
                  - name: KAFKA_CLUSTERS_0_KSQLDBSERVER
                    value: http://ksqldb.kafka.svc.cluster.local:8088
                  - name: DYNAMIC_CONFIG_ENABLED
                    value: "false"
                  - name: GITHUB_RELEASE_INFO_ENABLED
                    value: "false"
                  - name: JAVA_OPTS
                    value: -XX:MaxRAMPercentage=60 -XX:+ExitOnOutOfMemoryError -Dsun.net.inetaddr.ttl=1
                image: ghcr.io/kafbat/kafka-ui:v1.5.0
                livenessProbe:
                  failureThreshold: 4
                  httpGet:
                    path: /actuator/health
                    port: 8080
                  periodSeconds: 30
                  timeoutSeconds: 5
                ports:
                  - name: http
                    containerPort: 8080
                readinessProbe:
                  failureThreshold: 3
                  httpGet:
                    path: /actuator/health
                    port: 8080
                  periodSeconds: 10
                  timeoutSeconds: 5
                resources:
                  limits:
                    memory: 768Mi
                  requests:
                    cpu: 100m
                    ephemeral-storage: 256Mi
                    memory: 768Mi
                securityContext:
                  allowPrivilegeEscalation: false
                  capabilities:
                    drop:
                      - ALL
                  readOnlyRootFilesystem: true
                startupProbe:
                  failureThreshold: 150
                  httpGet:
                    path: /actuator/health
                    port: 8080
                  periodSeconds: 2
                  timeoutSeconds: 5
                terminationMessagePolicy: FallbackToLogsOnError
                volumeMounts:
                  - name: tmp
                    mountPath: /tmp
                  - name: login
                    mountPath: /run/secrets/kafka-platform/login
                    readOnly: true
            enableServiceLinks: false
            nodeSelector:
              kubernetes.io/os: linux
            securityContext:
              fsGroupChangePolicy: OnRootMismatch
              runAsNonRoot: true
              seccompProfile:
                type: RuntimeDefault
            serviceAccountName: kafka-ui
            volumes:
              - name: tmp
                emptyDir: {}
              - name: login
                secret:
                  secretName: kafka-platform-ui-login
  kafka:index:KafkaUi$kubernetes:core/v1:Service::ui-alias-kafka-ui-service:
    parent: ui
    provider: kubernetes
    dependsOn:
      - namespace
    inputs:
      apiVersion: v1
      kind: Service
      metadata:
        name: kafka-ui-service
        namespace: kafka
        annotations:
          pulumi.com/skipAwait: "true"
        labels:
          app: kafka-ui
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka-ui
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: selfmonitor
      spec:
        ports:
          - name: http
            port: 8080
            targetPort: 8080
        selector:
          app: kafka-ui
          app.kubernetes.io/part-of: kafka-platform
        type: ClusterIP
  kafka:index:KafkaUi$kubernetes:core/v1:Service::ui-service:
    parent: ui
    provider: kubernetes
    dependsOn:
      - namespace
    inputs:
      apiVersion: v1
      kind: Service
      metadata:
        name: kafka-ui
        namespace: kafka
        annotations:
          pulumi.com/skipAwait: "true"
        labels:
          app: kafka-ui
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka-ui
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: selfmonitor
      spec:
        ports:
          - name: http
            port: 8080
            targetPort: 8080
        selector:
          app: kafka-ui
          app.kubernetes.io/part-of: kafka-platform
        type: ClusterIP
  kafka:index:KafkaUi$kubernetes:core/v1:ServiceAccount::ui-account:
    parent: ui
    provider: kubernetes
    dependsOn:
      - namespace
    inputs:
      apiVersion: v1
      kind: ServiceAccount
      metadata:
        name: kafka-ui
        namespace: kafka
        labels:
          app: kafka-ui
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka-ui
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: selfmonitor
      automountServiceAccountToken: false
  kafka:index:KafkaUi$kubernetes:networking.k8s.io/v1:NetworkPolicy::ui-fence:
    parent: ui
    provider: kubernetes
    dependsOn:
      - namespace
    inputs:
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata:
        name: kafka-ui-http
        namespace: kafka
        labels:
          app: kafka-ui
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka-ui
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: selfmonitor
      spec:
        ingress: []
        podSelector:
          matchLabels:
            app: kafka-ui
            app.kubernetes.io/part-of: kafka-platform
        policyTypes:
          - Ingress
  kafka:index:KafkaUi::ui:
    dependsOn:
      - deployment
      - topics
  kafka:index:KafkaUsers$kubernetes:core/v1:ConfigMap::users-files:
    parent: users
    provider: kubernetes
    dependsOn:
      - namespace
    inputs:
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: kafka-users
        namespace: kafka
        labels:
          app: kafka-agent
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka-agent
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: selfmonitor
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
          allow DescribeConfigs on topic "kafka-connect-configs" from "*"
          allow DescribeConfigs on topic "kafka-connect-offsets" from "*"
          allow DescribeConfigs on topic "kafka-connect-status" from "*"
          allow Read on group "kafka-connect" from "*"
          allow Read on topic "kafka-connect-configs" from "*"
          allow Read on topic "kafka-connect-offsets" from "*"
          allow Read on topic "kafka-connect-status" from "*"
          allow Write on prefixed transactionalId "kafka-connect-" from "*"
          allow Write on topic "kafka-connect-configs" from "*"
          allow Write on topic "kafka-connect-offsets" from "*"
          allow Write on topic "kafka-connect-status" from "*"
          allow Write on transactionalId "connect-cluster-kafka-connect" from "*"
          login kafka-platform-connect
        kafka-platform-exporter: |
          allow Describe on cluster "kafka-cluster" from "*"
          allow Describe on group "*" from "*"
          allow Describe on topic "*" from "*"
          allow DescribeConfigs on cluster "kafka-cluster" from "*"
          allow DescribeConfigs on topic "*" from "*"
          login kafka-platform-exporter
        kafka-platform-ksqldb: |
          allow All on prefixed group "_confluent-ksql-ksql_" from "*"
          allow All on prefixed topic "_confluent-ksql-ksql_" from "*"
          allow All on prefixed topic "ksql_" from "*"
          allow Describe on cluster "kafka-cluster" from "*"
          allow Describe on group "*" from "*"
          allow Describe on topic "*" from "*"
          allow DescribeConfigs on cluster "kafka-cluster" from "*"
          allow DescribeConfigs on topic "*" from "*"
          allow Read on topic "*" from "*"
          allow Write on prefixed transactionalId "_confluent-ksql-ksql_" from "*"
          allow Write on transactionalId "ksql_" from "*"
          login kafka-platform-ksqldb
        kafka-platform-mirror-maker: |
          absent
        kafka-platform-schema-registry: |
          allow DescribeConfigs on topic "kafkasql-journal" from "*"
          allow DescribeConfigs on topic "kafkasql-snapshots" from "*"
          allow DescribeConfigs on topic "registry-events" from "*"
          allow Read on prefixed group "schema-registry-" from "*"
          allow Read on topic "kafkasql-journal" from "*"
          allow Read on topic "kafkasql-snapshots" from "*"
          allow Read on topic "registry-events" from "*"
          allow Write on topic "kafkasql-journal" from "*"
          allow Write on topic "kafkasql-snapshots" from "*"
          allow Write on topic "registry-events" from "*"
          login kafka-platform-schema-registry
        kafka-platform-ui: |
          allow Describe on cluster "kafka-cluster" from "*"
          allow Describe on group "*" from "*"
          allow DescribeConfigs on cluster "kafka-cluster" from "*"
          allow DescribeConfigs on topic "*" from "*"
          allow Read on topic "*" from "*"
          login kafka-platform-ui
        kafka-user: |
          allow Read on group "analytics-service" from "*"
          allow Read on group "audit-service" from "*"
          allow Read on group "fraud-detection" from "*"
          allow Read on group "ml-service" from "*"
          allow Read on group "notification-service" from "*"
          allow Read on topic "analytics.events" from "*"
          allow Read on topic "audit.events" from "*"
          allow Read on topic "compliance.events" from "*"
          allow Read on topic "ml.predictions" from "*"
          allow Read on topic "notification.events" from "*"
          allow Read on topic "transaction.events" from "*"
          allow Read on topic "user.events" from "*"
          allow Write on topic "analytics.events" from "*"
          allow Write on topic "audit.events" from "*"
          allow Write on topic "compliance.events" from "*"
          allow Write on topic "document.events" from "*"
          allow Write on topic "fraud.alerts" from "*"
          allow Write on topic "integration.events" from "*"
          allow Write on topic "ml.predictions" from "*"
          allow Write on topic "notification.events" from "*"
          allow Write on topic "system.events" from "*"
          allow Write on topic "transaction.events" from "*"
          allow Write on topic "user.events" from "*"
          login kafka-user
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
      - logins-platform-connect-password
      - logins-platform-exporter-password
      - logins-platform-ksqldb-password
      - logins-platform-schema-registry-password
      - logins-platform-ui-password
      - logins-verify-password
      - namespace
      - users-kafka-user-1
    additionalSecretOutputs:
      - data
      - stringData
    inputs:
      apiVersion: v1
      kind: Secret
      metadata:
        name: kafka-user-passwords
        namespace: kafka
        labels:
          app: kafka-agent
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka-agent
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: selfmonitor
      stringData:
        kafka-admin: REDACTED
        kafka-broker: REDACTED
        kafka-platform-connect: REDACTED
        kafka-platform-exporter: REDACTED
        kafka-platform-ksqldb: REDACTED
        kafka-platform-schema-registry: REDACTED
        kafka-platform-ui: REDACTED
        kafka-user: REDACTED
        kafka-verify: REDACTED
  kafka:index:KafkaUsers$random:index/randomPassword:RandomPassword::users-kafka-user-1:
    parent: users
    provider: random
    additionalSecretOutputs:
      - bcryptHash
      - result
    inputs:
      length: 32
      special: false
  kafka:index:KafkaUsers::users:
    dependsOn:
      - deployment
      - namespace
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
          kafka-platform/system: selfmonitor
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
              kafka-platform/system: selfmonitor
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
                  - '{"spec":"/etc/kafka-platform/verify/spec.json","topics":"/etc/kafka-platform/topics","roundTrip":"_kafka-platform-verify","closed":{"host":"kafka-0.kafka-headless.kafka.svc.cluster.local","port":9080,"path":"/livez"},"toleratesDownNodes":true,"health":{"minFreePercent":10,"internalTopics":{"__consumer_offsets":3,"__transaction_state":3,"__share_group_state":3,"__remote_log_metadata":3},"services":["kafka-headless","kafka-0","kafka-1","kafka-2","kafka-3","kafka-4"],"dataClaims":["data-kafka-0","data-kafka-1","data-kafka-2","data-kafka-3","data-kafka-4"],"dataSize":"100Gi"}}'
                  - --timeout
                  - 150000ms
                  - --client-config
                  - /etc/kafka-platform/login/client.properties
                env:
                  - name: KAFKA_BROKERS
                    value: kafka-0.kafka-headless.kafka.svc.cluster.local:9092,kafka-1.kafka-headless.kafka.svc.cluster.local:9092,kafka-2.kafka-headless.kafka.svc.cluster.local:9092,kafka-3.kafka-headless.kafka.svc.cluster.local:9092,kafka-4.kafka-headless.kafka.svc.cluster.local:9092
                image: docker.io/library/node:24.21.0-bookworm-slim
                resources:
                  limits:
                    memory: 256Mi
                  requests:
                    cpu: 100m
                    ephemeral-storage: 192Mi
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
              fsGroupChangePolicy: OnRootMismatch
              runAsNonRoot: true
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
          kafka-platform/system: selfmonitor
      data:
        spec.json: |
          {
            "mode": "kraft",
            "brokers": 5,
            "controllers": [
              100,
              101,
              102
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
            "criticalTopics": [],
            "schemaRegistry": {
              "url": "http://schema-registry.kafka.svc.cluster.local:8081",
              "compatibility": "BACKWARD",
              "subjects": [
                "user.events-value"
              ]
            },
            "roundTripTopic": "_kafka-platform-verify"
          }
  kafka:index:KafkaVerify::verify:
    dependsOn:
      - connect
      - connect-group
      - deployment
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
        name: kafka-volumes-9d54a4bb
        namespace: kafka
        annotations:
          pulumi.com/replaceUnready: "true"
        labels:
          app: kafka-agent
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka-agent
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: selfmonitor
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
              kafka-platform/system: selfmonitor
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
                  - '{"claims":[{"name":"data-kafka-0","size":"100Gi","template":["kafka","data"]},{"name":"data-kafka-1","size":"100Gi","template":["kafka","data"]},{"name":"data-kafka-2","size":"100Gi","template":["kafka","data"]},{"name":"data-kafka-3","size":"100Gi","template":["kafka","data"]},{"name":"data-kafka-4","size":"100Gi","template":["kafka","data"]},{"name":"data-kafka-controller-0","size":"10Gi","template":["kafka-controller","data"]},{"name":"data-kafka-controller-1","size":"10Gi","template":["kafka-controller","data"]},{"name":"data-kafka-controller-2","size":"10Gi","template":["kafka-controller","data"]}],"isNew":false}'
                  - --timeout
                  - 1740000ms
                env:
                  - name: KAFKA_BROKERS
                    value: kafka-0.kafka-headless.kafka.svc.cluster.local:9092,kafka-1.kafka-headless.kafka.svc.cluster.local:9092,kafka-2.kafka-headless.kafka.svc.cluster.local:9092,kafka-3.kafka-headless.kafka.svc.cluster.local:9092,kafka-4.kafka-headless.kafka.svc.cluster.local:9092
                image: docker.io/library/node:24.21.0-bookworm-slim
                resources:
                  limits:
                    memory: 256Mi
                  requests:
                    cpu: 100m
                    ephemeral-storage: 192Mi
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
              fsGroupChangePolicy: OnRootMismatch
              runAsNonRoot: true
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
          kafka-platform/system: selfmonitor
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
          kafka-platform/system: selfmonitor
      rules:
        - apiGroups:
            - ""
          resourceNames:
            - data-kafka-0
            - data-kafka-1
            - data-kafka-2
            - data-kafka-3
            - data-kafka-4
            - data-kafka-controller-0
            - data-kafka-controller-1
            - data-kafka-controller-2
          resources:
            - persistentvolumeclaims
          verbs:
            - get
            - patch
        - apiGroups:
            - apps
          resourceNames:
            - kafka
            - kafka-controller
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
          kafka-platform/system: selfmonitor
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
      - deployment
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
        namespace: kafka
        annotations:
          kafka-platform/after-first-start: "true"
        labels:
          app: kafka
          app.kubernetes.io/managed-by: pulumi
          app.kubernetes.io/name: kafka
          app.kubernetes.io/part-of: kafka-platform
          kafka-platform/environment: prod
          kafka-platform/system: selfmonitor
      data:
        voted: |
          kafka-controller-0
          kafka-controller-1
          kafka-controller-2
  kafka:index:KafkaVoters::voters:
    dependsOn:
      - deployment
      - settle
  pulumi:index:Stash::applied:
    dependsOn:
      - clients
      - clients-selfmonitor
      - settle
      - topics
      - volumes
    inputs:
      input:
        format: 2
        number: 1
        podTemplates:
          kafka: 24fa65ad
          kafka-controller: df483483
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
            security.mode: '"scram-tls"'
            security.platformPasswords.generation: "1"
            security.platformPasswords.rotation: '"done"'
            users.items.kafka-user.credential.generation: "1"
            users.items.kafka-user.credential.keepPrevious: "false"
            zookeeper.replicas: "3"
        format: 2
        isNew: true
        number: 1
        pods:
          - "kafka-controller × 3: df483483"
          - "kafka × 5: 24fa65ad"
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
  brokers: kafka-0.kafka-headless.kafka.svc.cluster.local:9092,kafka-1.kafka-headless.kafka.svc.cluster.local:9092,kafka-2.kafka-headless.kafka.svc.cluster.local:9092,kafka-3.kafka-headless.kafka.svc.cluster.local:9092,kafka-4.kafka-headless.kafka.svc.cluster.local:9092
  ca: ""
  clientConfigMaps:
    selfmonitor: selfmonitor/kafka-client
  clientSecrets:
    selfmonitor: selfmonitor/kafka-client
  clusterId: mafb0KGmYh53k7imgaPd8w
  connect: http://kafka-connect.kafka.svc.cluster.local:8083
  exporter: http://kafka-exporter.kafka.svc.cluster.local:9308/metrics
  ksqldb: http://ksqldb.kafka.svc.cluster.local:8088
  schemaRegistry: http://schema-registry.kafka.svc.cluster.local:8081
  stepsFinished: 1
  ui: http://kafka-ui.kafka.svc.cluster.local:8080
  userSecrets:
    kafka-user:
      - selfmonitor/kafka-client-kafka-user
