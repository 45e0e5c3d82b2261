/** Evaluates the generated health checks with interpreters for Lua and CEL, in the way that Argo CD and Flux call them. */
import assert from "node:assert/strict";
import { createRequire } from "node:module";
import { evaluate } from "@marcbachmann/cel-js";
import { parse } from "yaml";
import { renderArgoCdHealth, renderFluxKustomization } from "../../../cli/gitops/health.ts";

/** The part of fengari that is used here. The package has no types. */
interface Fengari {
  readonly to_luastring: (text: string) => Uint8Array;
  readonly lua: { readonly lua_tojsstring: (state: unknown, index: number) => string };
  readonly lualib: { readonly luaL_openlibs: (state: unknown) => void };
  readonly lauxlib: {
    readonly luaL_newstate: () => unknown;
    readonly luaL_dostring: (state: unknown, code: Uint8Array) => number;
  };
}

export interface StackResource {
  readonly metadata: { readonly generation: number };
  readonly spec: object;
  readonly status?: { readonly observedGeneration?: number } & Readonly<Record<string, unknown>>;
}

function toLua(value: unknown): string {
  if (Array.isArray(value)) return `{${value.map(toLua).join()}}`;
  if (typeof value !== "object" || value === null) return JSON.stringify(value);
  const fields = Object.entries(value).map(([key, field]) => `[${toLua(key)}]=${toLua(field)}`);
  return `{${fields.join()}}`;
}

export function argoCdHealth(stack: StackResource): [status: string, message: string] {
  const { lua, lualib, lauxlib, to_luastring: toBytes } = createRequire(import.meta.url)("fengari") as Fengari;
  const { data } = parse(renderArgoCdHealth()) as { data: Record<string, string> };
  const state = lauxlib.luaL_newstate();
  if (data["resource.customizations.useOpenLibs.pulumi.com_Stack"] === "true") lualib.luaL_openlibs(state);
  const code = `obj = ${toLua(stack)}
    local health = (function() ${data["resource.customizations.health.pulumi.com_Stack"]} end)()
    return health.status, health.message or ""`;
  if (lauxlib.luaL_dostring(state, toBytes(code))) assert.fail(lua.lua_tojsstring(state, -1));
  return [lua.lua_tojsstring(state, -2), lua.lua_tojsstring(state, -1)];
}

/** Flux compares the generations itself, and then takes the first expression that is true. */
export function fluxHealth(stack: StackResource): "InProgress" | "Failed" | "Current" {
  const { spec } = parse(renderFluxKustomization("prod", "")) as {
    spec: { healthCheckExprs: [{ failed: string; current: string }] };
  };
  const [{ failed, current }] = spec.healthCheckExprs;
  const { generation } = stack.metadata;
  if ((stack.status?.observedGeneration ?? generation) !== generation) return "InProgress";
  if (evaluate(failed, { ...stack }) === true) return "Failed";
  return evaluate(current, { ...stack }) === true ? "Current" : "InProgress";
}
