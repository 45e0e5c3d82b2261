/** Decodes a resource registration request into its options and its inputs, without Pulumi's wire format wrappers. */

/** The special keys and markers of Pulumi's wire format (sdk/nodejs/runtime/rpc). */
const SIGNATURE = "4dabf18193072939515e22adb298388d";
const SECRET = "1b47061264138c4ac30d75fd1eb44270";
const UNKNOWN = "04da6b54-80e4-46f7-96ec-b56ff0331ba9";

/** Represents a value that is unknown in a preview because only a provider can supply it. */
export const UNKNOWN_VALUE: unique symbol = Symbol("unknown");

export interface RecordedResource {
  readonly urn: string;
  readonly type: string;
  readonly name: string;
  readonly custom: boolean;
  /** Whether the program reads an existing resource (`X.get`) instead of registering a new resource. */
  readonly read: boolean;
  readonly inputs: Readonly<Record<string, unknown>>;
  /** Paths of `inputs` that are secret, e.g. `stringData` or `stringData.password`. */
  readonly secrets: readonly string[];
  readonly options: RecordedOptions;
}

export interface RecordedOptions {
  readonly parent: string;
  /** The provider's `urn::id`, or an empty string for the default provider. */
  readonly provider: string;
  readonly dependsOn: readonly string[];
  readonly protect: boolean;
  readonly retainOnDelete: boolean;
  readonly deleteBeforeReplace: boolean;
  readonly ignoreChanges: readonly string[];
  readonly replaceOnChanges: readonly string[];
  readonly additionalSecretOutputs: readonly string[];
  readonly aliases: readonly string[];
  readonly customTimeouts: { readonly create: string; readonly update: string; readonly delete: string };
}

interface Struct {
  toJavaScript(): Record<string, unknown>;
}

interface Common {
  getType(): string;
  getName(): string;
  getParent(): string;
  getProvider(): string;
  getDependenciesList(): string[];
  getAdditionalsecretoutputsList(): string[];
}

interface RegisterRequest extends Common {
  getCustom(): boolean;
  getObject(): Struct | undefined;
  getProtect(): boolean;
  getRetainondelete(): boolean;
  getDeletebeforereplace(): boolean;
  getIgnorechangesList(): string[];
  getReplaceonchangesList(): string[];
  getAliasesList(): { toObject(): { urn?: string; spec?: unknown } }[];
  getCustomtimeouts(): { getCreate(): string; getUpdate(): string; getDelete(): string } | undefined;
}

interface ReadRequest extends Common {
  getProperties(): Struct | undefined;
}

/** Reads a RegisterResource request. */
export function parseRegisterRequest(request: RegisterRequest, urn: string): RecordedResource {
  const timeouts = request.getCustomtimeouts();
  return {
    ...common(request, urn, request.getObject()),
    custom: request.getCustom(),
    read: false,
    options: {
      ...commonOptions(request),
      protect: request.getProtect(),
      retainOnDelete: request.getRetainondelete(),
      deleteBeforeReplace: request.getDeletebeforereplace(),
      ignoreChanges: request.getIgnorechangesList(),
      replaceOnChanges: request.getReplaceonchangesList(),
      aliases: request.getAliasesList().map((alias) => {
        const { urn: aliasUrn, spec } = alias.toObject();
        return aliasUrn ? aliasUrn : JSON.stringify(spec);
      }),
      customTimeouts: {
        create: timeouts?.getCreate() ?? "",
        update: timeouts?.getUpdate() ?? "",
        delete: timeouts?.getDelete() ?? "",
      },
    },
  };
}

/** Reads a ReadResource request (`X.get`). */
export function parseReadResourceRequest(request: ReadRequest, urn: string): RecordedResource {
  return {
    ...common(request, urn, request.getProperties()),
    custom: true,
    read: true,
    options: {
      ...commonOptions(request),
      protect: false,
      retainOnDelete: false,
      deleteBeforeReplace: false,
      ignoreChanges: [],
      replaceOnChanges: [],
      aliases: [],
      customTimeouts: { create: "", update: "", delete: "" },
    },
  };
}

function common(request: Common, urn: string, properties: Struct | undefined) {
  const secrets: string[] = [];
  const inputs = unwrapPulumiValue(properties?.toJavaScript() ?? {}, "", secrets) as Record<string, unknown>;
  return { urn, type: request.getType(), name: request.getName(), inputs, secrets };
}

function commonOptions(request: Common) {
  return {
    parent: request.getParent(),
    provider: request.getProvider(),
    dependsOn: [...request.getDependenciesList()].sort(),
    additionalSecretOutputs: request.getAdditionalsecretoutputsList(),
  };
}

/** Removes Pulumi's wire format wrappers from a value, and adds the path of every secret to `secrets`. */
export function unwrapPulumiValue(value: unknown, path: string, secrets: string[]): unknown {
  if (value === UNKNOWN) return UNKNOWN_VALUE;
  if (Array.isArray(value)) return value.map((item, index) => unwrapPulumiValue(item, `${path}[${index}]`, secrets));
  if (typeof value !== "object" || value === null) return value;
  const fields = value as Record<string, unknown>;
  if (fields[SIGNATURE] === SECRET) {
    secrets.push(path);
    return unwrapPulumiValue(fields["value"], path, secrets);
  }
  return Object.fromEntries(
    Object.entries(fields).map(([key, item]) => [
      key,
      unwrapPulumiValue(item, path === "" ? key : `${path}.${key}`, secrets),
    ]),
  );
}
