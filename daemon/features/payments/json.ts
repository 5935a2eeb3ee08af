// Helpers for reading payment providers' JSON without trusting its shape.
import { parseLimitedJson } from "#runtime/formats/json-limits.ts";

export type JsonObject = Readonly<Record<string, unknown>>;

/** Returns the value if it is a non-array object, otherwise an empty object. */
export const asJsonObject = (value: unknown): JsonObject =>
  typeof value === "object" && value !== null && !Array.isArray(value) ? (value as JsonObject) : {};

/** The value if it is a string, else an empty one. */
export const asJsonString = (value: unknown): string => (typeof value === "string" ? value : "");

/** Parses a JSON object. Returns an empty object for any other text, and for one beyond the limits. */
export function readJsonObject(text: string): JsonObject {
  try {
    return asJsonObject(parseLimitedJson(text));
  } catch {
    return {};
  }
}

/** The objects of an array; none if the value is no array. */
export const asJsonObjects = (value: unknown): readonly JsonObject[] =>
  Array.isArray(value) ? value.map(asJsonObject) : [];
