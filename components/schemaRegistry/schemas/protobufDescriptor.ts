/** Converts a Protobuf schema to the binary `FileDescriptorProto` that clients without a parser ask a registry for. */

import type * as protobufjs from "protobufjs";
import { loadProtobuf, loadWellKnownFile, type ProtobufFile } from "./protobuf.ts";

let descriptorType: protobufjs.Type | undefined;
const loadDescriptorType = (): protobufjs.Type =>
  (descriptorType ??= loadProtobuf()
    .Root.fromJSON(loadWellKnownFile("google/protobuf/descriptor.proto") ?? {})
    .lookupType("google.protobuf.FileDescriptorProto"));

/**
 * Returns the descriptor in base64. It contains the types and their fields, but no services, extensions, default values or
 * custom options. The library's own converter is not used, because it drops imports and merges the files of a package.
 */
export function encodeProtobufDescriptor(file: ProtobufFile): string {
  const { messages, enums } = describeDefinitions(file.definitions, file);
  const type = loadDescriptorType();
  const descriptor = type.fromObject({
    package: file.package,
    dependency: file.imports.map(({ path }) => path),
    publicDependency: file.imports.flatMap(({ isPublic }, index) => (isPublic ? [index] : [])),
    messageType: messages,
    enumType: enums,
    syntax: file.syntax,
  });
  return Buffer.from(type.encode(descriptor).finish()).toString("base64");
}

/** Keeps the order of the messages, because a record refers to its message by position. */
function describeDefinitions(
  definitions: readonly protobufjs.ReflectionObject[],
  file: ProtobufFile,
): { readonly messages: object[]; readonly enums: object[] } {
  const { Type, Enum } = loadProtobuf();
  return {
    messages: definitions.filter((item) => item instanceof Type).map((message) => describeMessage(message, file)),
    enums: definitions
      .filter((item) => item instanceof Enum)
      .map(({ name, values, options }) => ({
        name,
        value: Object.entries(values).map(([valueName, number]) => ({ name: valueName, number })),
        options: options?.["allow_alias"] === true ? { allowAlias: true } : undefined,
      })),
  };
}

const isProto3Optional = (field: protobufjs.Field | undefined): boolean => field?.options?.["proto3_optional"] === true;
const scalarType = (name: string): string => `TYPE_${name.toUpperCase()}`;
const mapEntryName = ({ name }: protobufjs.Field): string =>
  `${name.replaceAll(/(?:^_*|_+)(.?)/g, (_, letter: string) => letter.toUpperCase())}Entry`;

function describeMessage(message: protobufjs.Type, file: ProtobufFile): object {
  const { MapField } = loadProtobuf();
  const { messages, enums } = describeDefinitions(message.nestedArray, file);
  // Each optional field of proto3 has its own oneof, and these must follow the declared ones.
  // The library also creates a oneof for an optional extension.
  const oneofs = message.oneofsArray
    .filter(({ fieldsArray }) => fieldsArray[0]?.extend === undefined)
    .toSorted((a, b) => Number(isProto3Optional(a.fieldsArray[0])) - Number(isProto3Optional(b.fieldsArray[0])));
  const oneofIndexes = new Map(oneofs.map((oneof, index) => [oneof, index]));
  const valueType = (field: protobufjs.Field): object => {
    const symbol = file.fieldTypes.get(field);
    if (symbol === undefined) return { type: scalarType(field.type) };
    const isGroup = (message.get(field.type) as { group?: boolean } | null)?.group === true;
    return { type: symbol.isEnum ? "TYPE_ENUM" : isGroup ? "TYPE_GROUP" : "TYPE_MESSAGE", typeName: symbol.name };
  };
  // The library adds extensions to the message that they extend.
  const fields = message.fieldsArray.filter(({ declaringField }) => declaringField === null);
  const mapEntries = fields.flatMap((field) =>
    field instanceof MapField
      ? {
          name: mapEntryName(field),
          field: [
            { name: "key", number: 1, label: "LABEL_OPTIONAL", type: scalarType(field.keyType) },
            { name: "value", number: 2, label: "LABEL_OPTIONAL", ...valueType(field) },
          ],
          options: { mapEntry: true },
        }
      : [],
  );
  return {
    name: message.name,
    field: fields.map((field) => ({
      name: field.name,
      number: field.id,
      label: `LABEL_${field.map ? "REPEATED" : ((field as { rule?: string }).rule ?? "optional").toUpperCase()}`,
      ...(field.map
        ? { type: "TYPE_MESSAGE", typeName: `${message.fullName}.${mapEntryName(field)}` }
        : valueType(field)),
      oneofIndex: field.partOf === null ? undefined : oneofIndexes.get(field.partOf),
      proto3Optional: isProto3Optional(field) ? true : undefined,
      jsonName: field.options?.["json_name"] as unknown,
      options: field.options?.["packed"] === undefined ? undefined : { packed: field.options["packed"] as unknown },
    })),
    nestedType: [...messages, ...mapEntries],
    enumType: enums,
    oneofDecl: oneofs.map(({ name }) => ({ name })),
  };
}
