// Holds a schema to the fields of a type, for use with `satisfies`. The pure folders may not import zod, so their
// types cannot be derived from a schema.
import type { z } from "zod";

/** A shape with exactly the fields of `Type`. */
export type ShapeOf<Type> = Record<keyof Type, z.ZodType>;

/** A shape with at least these fields. */
export type ShapeWith<Field extends PropertyKey> = Record<Field, z.ZodType> & z.ZodRawShape;
