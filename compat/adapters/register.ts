/** Registers a list of component specs in one call. */
import type * as pulumi from "@pulumi/pulumi";
import type { ComponentSpec } from "../../components/shared/objects.ts";
import {
  type ComponentRegistryOptions,
  createComponentRegistry,
  type RegisteredResources,
} from "../../components/shared/register.ts";

export interface RegisterComponentSpecsOptions extends ComponentRegistryOptions {
  /** Other resources that components can depend on, by id. */
  readonly others: Readonly<Record<string, pulumi.Resource>>;
}

export function registerComponentSpecs(
  specs: readonly ComponentSpec[],
  options: RegisterComponentSpecsOptions,
): RegisteredResources {
  const registry = createComponentRegistry(options);
  for (const [id, resource] of Object.entries(options.others)) registry.add(id, resource);
  for (const spec of specs) registry.register(spec);
  return registry;
}
