# Runs the service behind oauth2-proxy. Replace the image and every example.com. README.md shows how to create the two Secrets.
apiVersion: v1
kind: PersistentVolumeClaim
metadata: { name: kafka-deploys }
spec:
  accessModes: [ReadWriteOnce]
  resources: { requests: { storage: 5Gi } }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: kafka-deploys }
spec:
  # A second replica would mark the first replica's update as interrupted.
  replicas: 1
  strategy: { type: Recreate }
  selector: { matchLabels: { app: kafka-deploys } }
  template:
    metadata:
      labels: { app: kafka-deploys }
      annotations: { prometheus.io/scrape: "true", prometheus.io/port: "8080" }
    spec:
      # Each stack has its own kubeconfig.
      automountServiceAccountToken: false
      enableServiceLinks: false
      # The engines need this time to stop and release their locks.
      terminationGracePeriodSeconds: 120
      securityContext:
        runAsNonRoot: true
        runAsUser: 1000
        runAsGroup: 1000
        fsGroup: 1000
        seccompProfile: { type: RuntimeDefault }
      containers:
        - name: service
          image: registry.example.com/kafka-deploys:1
          env:
            - { name: PUBLIC_URL, value: "https://deploys.example.com" }
            - { name: STACKS, value: /stacks }
            - { name: REPOSITORY, valueFrom: { secretKeyRef: { name: kafka-deploys, key: repository } } }
            - { name: PROXY_SECRET, valueFrom: { secretKeyRef: { name: kafka-deploys, key: proxy-secret } } }
            - { name: CI_TOKEN, valueFrom: { secretKeyRef: { name: kafka-deploys, key: ci-token, optional: true } } }
          ports: [{ name: api, containerPort: 8080 }]
          readinessProbe: { httpGet: { path: /health, port: api }, timeoutSeconds: 5 }
          resources: { requests: { cpu: 250m, memory: 1Gi }, limits: { memory: 3Gi } }
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: { drop: [ALL] }
          volumeMounts:
            - { name: data, mountPath: /app/data }
            - { name: stacks, mountPath: /stacks, readOnly: true }
            - { name: tmp, mountPath: /tmp }
        - name: proxy
          image: quay.io/oauth2-proxy/oauth2-proxy:v7.15.6
          args:
            - --http-address=0.0.0.0:4180
            - --upstream=http://127.0.0.1:8080
            - --provider=oidc
            - --oidc-issuer-url=https://login.example.com
            - --client-id=kafka-deploys
            - --redirect-url=https://deploys.example.com/oauth2/callback
            - --scope=openid email groups
            - --code-challenge-method=S256
            - --email-domain=example.com
            - --cookie-samesite=lax
            # A person who leaves the approvers' group can still approve until the login expires.
            - --cookie-expire=8h
            - --skip-provider-button
          env:
            - { name: OAUTH2_PROXY_BASIC_AUTH_PASSWORD, valueFrom: { secretKeyRef: { name: kafka-deploys, key: proxy-secret } } }
            - { name: OAUTH2_PROXY_CLIENT_SECRET, valueFrom: { secretKeyRef: { name: kafka-deploys, key: client-secret } } }
            - { name: OAUTH2_PROXY_COOKIE_SECRET, valueFrom: { secretKeyRef: { name: kafka-deploys, key: cookie-secret } } }
          ports: [{ name: pages, containerPort: 4180 }]
          readinessProbe: { httpGet: { path: /ping, port: pages } }
          resources: { requests: { cpu: 10m, memory: 32Mi }, limits: { memory: 128Mi } }
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: { drop: [ALL] }
      volumes:
        - { name: data, persistentVolumeClaim: { claimName: kafka-deploys } }
        - { name: stacks, secret: { secretName: kafka-deploys-stacks } }
        - { name: tmp, emptyDir: {} }
---
apiVersion: v1
kind: Service
metadata: { name: kafka-deploys }
spec:
  selector: { app: kafka-deploys }
  ports:
    - { name: pages, port: 80, targetPort: pages }
    - { name: api, port: 8080, targetPort: api }
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: { name: kafka-deploys }
spec:
  tls: [{ hosts: [deploys.example.com], secretName: kafka-deploys-tls }]
  rules:
    - host: deploys.example.com
      http:
        paths:
          # Pipelines authenticate with their token, so they bypass the proxy.
          - { path: /api, pathType: Prefix, backend: { service: { name: kafka-deploys, port: { name: api } } } }
          - { path: /, pathType: Prefix, backend: { service: { name: kafka-deploys, port: { name: pages } } } }
