/**
 * Defines the resource types of the random provider, with their inputs, their defaults and the function that generates
 * their outputs.
 */
import { randomBytes, randomInt, randomUUID } from "node:crypto";
import { type PropertyMap, wrapInSecretEnvelope } from "./values.ts";
import { PET_NAME_ADJECTIVES, PET_NAME_ADVERBS, PET_NAME_ANIMALS } from "./words.ts";

export interface RandomResourceType {
  /** The inputs other than `keepers`, with their defaults. An input without a default is undefined. */
  readonly inputs: Readonly<Record<string, string | number | boolean | undefined>>;
  /** The names of the required inputs. */
  readonly required: readonly string[];
  /** The names of the `outputs` that `draw` generates. */
  readonly results: readonly string[];
  generate(inputs: PropertyMap): { id: string; outputs: PropertyMap };
}

const numberInput = (inputs: PropertyMap, key: string): number => {
  const value = inputs[key];
  return typeof value === "number" ? value : 0;
};

const stringInput = (inputs: PropertyMap, key: string): string => {
  const value = inputs[key];
  return typeof value === "string" ? value : "";
};

const LOWER = "abcdefghijklmnopqrstuvwxyz";
const UPPER = LOWER.toUpperCase();
const DIGITS = "0123456789";
const SPECIAL = "!@#$%&*()-_=+[]{}<>:?";

const pick = <T>(from: ArrayLike<T>): T => from[randomInt(from.length)] as T;

function shuffled<T>(items: readonly T[]): T[] {
  const result = [...items];
  for (let index = result.length - 1; index > 0; index--) {
    const other = randomInt(index + 1);
    [result[index], result[other]] = [result[other] as T, result[index] as T];
  }
  return result;
}

/**
 * Generates a string from the enabled character classes, with at least the minimum number of characters from each
 * class.
 */
export function generateRandomString(inputs: PropertyMap): string {
  const classes = [
    { on: inputs["lower"], min: numberInput(inputs, "minLower"), from: LOWER },
    { on: inputs["upper"], min: numberInput(inputs, "minUpper"), from: UPPER },
    { on: inputs["numeric"] ?? inputs["number"], min: numberInput(inputs, "minNumeric"), from: DIGITS },
    {
      on: inputs["special"],
      min: numberInput(inputs, "minSpecial"),
      from: stringInput(inputs, "overrideSpecial") || SPECIAL,
    },
  ];
  const length = numberInput(inputs, "length");
  const minLength = classes.reduce((sum, { min }) => sum + min, 0);
  if (length < 1) throw new Error(`length: found ${length}, expected at least 1.`);
  if (minLength > length) {
    throw new Error(
      `length: found ${length}, expected at least ${minLength}, the sum of minLower, minUpper, minNumeric and minSpecial.`,
    );
  }
  const alphabet = classes.map(({ on, from }) => (on === false ? "" : from)).join("");
  if (alphabet === "") throw new Error("At least one of lower, upper, numeric and special must be true.");
  const requiredCharacters = classes.flatMap(({ min, from }) => Array.from({ length: min }, () => pick(from)));
  const rest = Array.from({ length: length - requiredCharacters.length }, () => pick(alphabet));
  return shuffled([...requiredCharacters, ...rest]).join("");
}

const STRING_INPUTS = {
  length: undefined,
  lower: true,
  upper: true,
  numeric: true,
  number: true,
  special: true,
  minLower: 0,
  minUpper: 0,
  minNumeric: 0,
  minSpecial: 0,
  overrideSpecial: undefined,
} as const;

const base64url = (bytes: Buffer): string => bytes.toString("base64url");

const uuid: RandomResourceType = {
  inputs: {},
  required: [],
  results: ["result"],
  generate: () => {
    const result = randomUUID();
    return { id: result, outputs: { result } };
  },
};

/** The resource types, keyed by type token. Their ids, defaults and secret outputs match those of the real plugin. */
export const RANDOM_RESOURCE_TYPES: Readonly<Record<string, RandomResourceType>> = {
  "random:index/randomPassword:RandomPassword": {
    inputs: STRING_INPUTS,
    required: ["length"],
    results: ["result"],
    generate: (inputs) => ({ id: "none", outputs: { result: wrapInSecretEnvelope(generateRandomString(inputs)) } }),
  },
  "random:index/randomString:RandomString": {
    inputs: STRING_INPUTS,
    required: ["length"],
    results: ["result"],
    generate: (inputs) => {
      const result = generateRandomString(inputs);
      return { id: result, outputs: { result } };
    },
  },
  "random:index/randomId:RandomId": {
    inputs: { byteLength: undefined, prefix: undefined },
    required: ["byteLength"],
    results: ["b64Std", "b64Url", "dec", "hex"],
    generate: (inputs) => {
      const bytes = randomBytes(numberInput(inputs, "byteLength"));
      const prefix = stringInput(inputs, "prefix");
      const forms = {
        b64Std: bytes.toString("base64"),
        b64Url: base64url(bytes),
        dec: BigInt(`0x${bytes.toString("hex") || "0"}`).toString(),
        hex: bytes.toString("hex"),
      };
      const outputs = Object.fromEntries(Object.entries(forms).map(([key, value]) => [key, prefix + value]));
      return { id: forms.b64Url, outputs };
    },
  },
  "random:index/randomBytes:RandomBytes": {
    inputs: { length: undefined },
    required: ["length"],
    results: ["base64", "hex"],
    generate: (inputs) => {
      const bytes = randomBytes(numberInput(inputs, "length"));
      return {
        id: "none",
        outputs: {
          base64: wrapInSecretEnvelope(bytes.toString("base64")),
          hex: wrapInSecretEnvelope(bytes.toString("hex")),
        },
      };
    },
  },
  "random:index/randomInteger:RandomInteger": {
    inputs: { min: undefined, max: undefined },
    required: ["min", "max"],
    results: ["result"],
    generate: (inputs) => {
      const result = randomInt(numberInput(inputs, "min"), numberInput(inputs, "max") + 1);
      return { id: `${result}`, outputs: { result } };
    },
  },
  "random:index/randomPet:RandomPet": {
    inputs: { length: 2, prefix: undefined, separator: "-" },
    required: [],
    results: [],
    generate: (inputs) => {
      const length = numberInput(inputs, "length");
      const adverbs = Array.from({ length: Math.max(0, length - 2) }, () => pick(PET_NAME_ADVERBS));
      const words = [...adverbs, ...(length > 1 ? [pick(PET_NAME_ADJECTIVES)] : []), pick(PET_NAME_ANIMALS)];
      const prefix = stringInput(inputs, "prefix");
      return { id: [...(prefix === "" ? [] : [prefix]), ...words].join(stringInput(inputs, "separator")), outputs: {} };
    },
  },
  "random:index/randomUuid:RandomUuid": uuid,
  "random:index/randomUuid4:RandomUuid4": uuid,
};
