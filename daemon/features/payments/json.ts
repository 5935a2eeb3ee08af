// Reads JSON of providers without trusting its shape.

export type JsonObject = Readonly<Record<string, unknown>>;

/** The value if it is an object, else an empty one; an array is none. */
export const objectIn = (value: unknown): JsonObject =>
  typeof value === "object" && value !== null && !Array.isArray(value) ? (value as JsonObject) : {};

/** The value if it is a string, else an empty one. */
export const textIn = (value: unknown): string => (typeof value === "string" ? value : "");

/** {}: no JSON object. */
export function readJsonObject(text: string): JsonObject {
  try {
    return objectIn(JSON.parse(text));
  } catch {
    return {};
  }
}

/** The objects of an array; none if the value is no array. */
export const objectsIn = (value: unknown): readonly JsonObject[] =>
  Array.isArray(value) ? value.map(objectIn) : [];
