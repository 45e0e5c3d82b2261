/** The types of a parsed Avro schema. A recursive schema is a graph with cycles. */

export const AVRO_PRIMITIVES = ["null", "boolean", "int", "long", "float", "double", "bytes", "string"] as const;

/** What the values of a type stand for, such as `timestamp-millis`. Only a decimal has a precision and a scale. */
export interface LogicalType {
  readonly name: string;
  readonly precision?: number;
  readonly scale?: number;
}

export interface AvroField {
  readonly name: string;
  readonly aliases: readonly string[];
  readonly type: AvroType;
  /** Undefined if the field has no default. */
  readonly default: unknown;
}

interface Named {
  /** The full name, including the namespace. */
  readonly name: string;
  readonly aliases: readonly string[];
}

export type NamedAvroType = Named &
  (
    | { readonly kind: "record"; readonly fields: readonly AvroField[] }
    | { readonly kind: "enum"; readonly symbols: readonly string[]; readonly hasDefault: boolean }
    | { readonly kind: "fixed"; readonly size: number; readonly logical: LogicalType | undefined }
  );

export type AvroType =
  | NamedAvroType
  | { readonly kind: (typeof AVRO_PRIMITIVES)[number]; readonly logical: LogicalType | undefined }
  | { readonly kind: "array" | "map"; readonly element: AvroType }
  | { readonly kind: "union"; readonly branches: readonly AvroType[] };

export interface AvroSchema {
  readonly type: AvroType;
  /** The named types of the schema itself, and then of each schema that it refers to directly or indirectly. */
  readonly definitions: readonly ReadonlyMap<string, NamedAvroType>[];
}

/** Returns the name that identifies a type among the branches of a union. */
export const avroTypeName = (type: AvroType): string => ("name" in type ? type.name : type.kind);
