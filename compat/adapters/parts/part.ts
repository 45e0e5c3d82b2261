/** Converts a row of the table of components to the released shapes of a part. */
import type { ComponentDefinition } from "../../../components/definition.ts";
import type { BaseSettings, ComponentPods, ComponentRule } from "../../../components/shared/componentContext.ts";
import type { LegacyComponent, LegacyComponentWorkload, WorkloadSizeAndNames } from "./types.ts";

type ForView<Member, View> = Member extends () => unknown
  ? Member
  : Member extends (stack: never) => infer Result
    ? (stack: View) => Result
    : never;

type PartOfRow<Row, View> = {
  readonly [Key in keyof Row & ("pods" | "users" | "topics" | "outputs")]: ForView<Row[Key], View>;
} & Pick<LegacyComponent<View>, "title" | "resource" | "isOn"> & { readonly rules: ComponentRule<View>[] };

const PART_MEMBERS = ["title", "rules", "pods", "users", "topics", "outputs"] as const;

/**
 * Rows are typed with the full settings, but the row of a released part reads only that part's view of them.
 * @param isEnabled tells whether a stack has the component, and gives the view its type
 */
export function toLegacyComponent<Row extends ComponentDefinition, View>(
  row: Row,
  isEnabled: (stack: View) => boolean,
): PartOfRow<Row, View> {
  const members = PART_MEMBERS.filter((key) => key in row).map((key) => [key, row[key]]);
  return { ...Object.fromEntries(members), resource: { type: row.type, id: row.id }, isOn: isEnabled } as PartOfRow<
    Row,
    View
  >;
}

export const toLegacyComponentWorkloads = (
  pods: readonly ComponentPods[],
  details: WorkloadSizeAndNames,
): readonly LegacyComponentWorkload[] => pods.map((pod) => ({ usesBrokers: true, ...pod, ...details }));

/** A program that writes its settings by hand may omit the section of a component, which then counts as disabled. */
export const isOn = (part: LegacyComponent<never>, stack: BaseSettings): boolean =>
  (part.settings === undefined || part.settings.key in stack) && part.isOn(stack as never);

export const listEnabledLegacyPods = (parts: readonly LegacyComponent<never>[], stack: BaseSettings): ComponentPods[] =>
  parts.flatMap((part) => (isOn(part, stack) ? part.pods(stack as never) : []));
