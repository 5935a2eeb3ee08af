// Reads from a printer's PJL variables whether it has colour, and how to turn that on and off. Pure.
import type { PjlEntries } from "./pjl-messages.ts";

export interface PjlColor {
  /** Undefined if the variables do not show it. A colour printer need not list any of them. */
  readonly hasColor: boolean | undefined;
  /** Whether `grayCommands` make a colour document come out grey. */
  readonly rendersGray: boolean;
  readonly grayCommands: readonly string[];
  readonly colorCommands: readonly string[];
}

/** The most common command for grey. A printer that does not know it ignores it. */
export const usualGrayCommand = "SET RENDERMODE=GRAYSCALE";

/** These variables choose how a document is rendered. The other two may only describe its data. */
const renderingVariables = ["RENDERMODE", "COLORMODE"];
const colorVariables = [...renderingVariables, "DATAMODE", "PLANESINUSE"];

const grayValue = /^(?:GR[AE]Y(?:SCALE)?|MONO(?:CHROME)?|BW|BLACK(?:(?:AND)?WHITE)?)$/;
const colorValue = /^(?:(?:FULL)?COLOU?R|CMYK)$/;

export function readPjlColor(variables: PjlEntries): PjlColor {
  const settings = colorVariables.flatMap((name) => {
    const values = variables.get(name)?.options.map((value) => value.toUpperCase()) ?? [];
    const [gray, color] = (name === "PLANESINUSE" ? [/^1$/, /^[34]$/] : [grayValue, colorValue]).map(
      (pattern) => values.find((value) => pattern.test(value)),
    );
    return values.length === 0
      ? []
      : [{ name, gray, color, isGrayOnly: values.every((value) => value === gray) }];
  });
  const isBlack = settings.length > 0 && settings.every(({ isGrayOnly }) => isGrayOnly);
  const switches = settings.filter(({ gray, color }) => gray && color);
  return {
    hasColor: settings.some(({ color }) => color) ? true : isBlack ? false : undefined,
    rendersGray: switches.some(({ name }) => renderingVariables.includes(name)),
    grayCommands: switches.map(({ name, gray }) => `SET ${name}=${gray}`),
    colorCommands: switches.map(({ name, color }) => `SET ${name}=${color}`),
  };
}

/** A model's name can show that it has colour, but never that it has none. */
export const hasColorByName = (model: string): true | undefined => /colou?r/i.test(model) || undefined;
