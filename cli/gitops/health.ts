/** Produces the health checks with which Argo CD and Flux judge a Stack. */
import { manifestFolder } from "../../deploy/gitops/names.ts";

/** Argo CD runs Lua 5.1, without the frontier pattern, and loads the string library only with `useOpenLibs`. */
const ARGO_CD_SCRIPT = `local status = obj.status or {}
if status.observedGeneration ~= obj.metadata.generation then
  return { status = "Progressing", message = "Waiting for the operator" }
end

-- Pulumi prints its progress first, and the reason for a failure last.
local function fromFirstError(text)
  local start = string.match(text, "\\n%s*()error: ") or string.find(text, "error: ", 1, true) or 1
  return string.sub(text, start, start + 2000)
end

local conditions = {}
for _, condition in ipairs(status.conditions or {}) do
  if condition.status == "True" then conditions[condition.type] = condition end
end
local last = status.lastUpdate or {}

if conditions.Stalled then
  local text = conditions.Stalled.message or ""
  if conditions.Stalled.reason == "UpdateFailed" then text = last.message or text end
  return { status = "Degraded", message = fromFirstError(text) }
end

if conditions.Ready then
  local pending = (status.outputs or {}).pending
  if type(pending) ~= "table" then return { status = "Healthy", message = conditions.Ready.message } end
  local text = table.concat(pending, "\\n")
  if obj.spec.continueResyncOnCommitMatch then return { status = "Suspended", message = text } end
  return { status = "Degraded", message = "Set spec.continueResyncOnCommitMatch to true, or this change is never applied:\\n" .. text }
end

local current = status.currentUpdate
if last.state == "failed" and last.message and (current == nil or current.commit == last.lastAttemptedCommit) then
  return { status = "Progressing", message = fromFirstError(last.message) }
end
return { status = "Progressing", message = (conditions.Reconciling or {}).message }`;

export const renderArgoCdHealth = (): string =>
  `# Merge these keys into Argo CD's ConfigMap argocd-cm. They apply to every Stack.
data:
  resource.customizations.useOpenLibs.pulumi.com_Stack: "true"
  resource.customizations.health.pulumi.com_Stack: |
${ARGO_CD_SCRIPT.replace(/^(?=.)/gm, "    ")}
`;

const hasCondition = (type: string): string =>
  `has(status.conditions) && status.conditions.exists(c, c.type == '${type}' && c.status == 'True')`;

/** @param repoDir the project's folder within its repository, or an empty text for the root */
export const renderFluxKustomization = (stack: string, repoDir: string): string =>
  `# Applies the Stack and waits for its deployment. Put this file where Flux reads your cluster's Kustomizations.
apiVersion: kustomize.toolkit.fluxcd.io/v1
kind: Kustomization
metadata:
  name: kafka-${stack}
  namespace: flux-system
spec:
  sourceRef: { kind: GitRepository, name: flux-system }
  path: ${JSON.stringify([".", repoDir, manifestFolder(stack)].filter(Boolean).join("/"))}
  interval: 5m
  # This must be longer than a rolling restart.
  timeout: 2h
  prune: true
  wait: true
  healthCheckExprs:
    - apiVersion: pulumi.com/v1
      kind: Stack
      # Without repeated deployments, a change that waits for a maintenance window is never applied.
      failed: >-
        (${hasCondition("Stalled")}) ||
        (${hasCondition("Ready")} &&
        has(status.outputs) && has(status.outputs.pending) &&
        !(has(spec.continueResyncOnCommitMatch) && spec.continueResyncOnCommitMatch))
      current: >-
        ${hasCondition("Ready")}
`;
