/** The project's own rules for oxlint. .oxlintrc.jsonc loads this file. */
import type { RuleTester } from "oxlint/plugins-dev";

type Rule = Parameters<RuleTester["run"]>[1];

/** A program may load two copies of a Pulumi package, and `instanceof` is false for an object of the other copy. */
const noInstanceofPulumi: Rule = {
  create(context) {
    const importedNames = new Set<string>();
    return {
      ImportDeclaration({ source, specifiers }): void {
        if (source.value.startsWith("@pulumi/")) for (const { local } of specifiers) importedNames.add(local.name);
      },
      BinaryExpression(node): void {
        let root = node.right;
        while (root.type === "MemberExpression") root = root.object;
        if (node.operator === "instanceof" && root.type === "Identifier" && importedNames.has(root.name))
          context.report({
            node,
            message: "Do not use instanceof with a class of Pulumi. Call its isInstance, or compare an error's name.",
          });
      },
    };
  },
};

export default { meta: { name: "kafka-platform" }, rules: { "no-instanceof-pulumi": noInstanceofPulumi } };
