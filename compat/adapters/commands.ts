/** Gives JSON agent commands their released method `order`, which is now called `withInput`. */
import {
  type AgentCommand,
  defineJsonCommand,
  type JsonAgentCommand,
} from "../../components/shared/runtime/agentCommand.ts";

interface HasWithInput {
  readonly withInput: unknown;
}

export type WithOrder<Command extends HasWithInput> = Command & { readonly order: Command["withInput"] };

export const withOrder = <Command extends HasWithInput>(command: Command): WithOrder<Command> => ({
  ...command,
  order: command.withInput,
});

export interface LegacyJsonAgentCommand<Order, Flags = never> extends AgentCommand<Order, Flags> {
  readonly order: JsonAgentCommand<Order, Flags>["withInput"];
}

export const defineLegacyJsonCommand = <Order, Flags = never>(
  command: AgentCommand<Order, Flags>,
): LegacyJsonAgentCommand<Order, Flags> => withOrder(defineJsonCommand(command));
