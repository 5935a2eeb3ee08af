// What every reader of XML decodes alike: entities, character references, line ends and prefixed names.

const entities = new Map(Object.entries({ amp: "&", lt: "<", gt: ">", quot: '"', apos: "'" }));

/** Decodes entities. Throws on an unknown one unless `lenient`. */
export const decodeEntities = (text: string, lenient: boolean): string =>
  text.replaceAll(
    /&(?:#x([\da-fA-F]{1,6})|#(\d{1,7})|(\w{1,32}));/g,
    (whole, hex?: string, decimal?: string, name?: string) => {
      const point = hex === undefined ? Number(decimal) : Number.parseInt(hex, 16);
      const character =
        name === undefined
          ? point > 0 && point <= 0x10ffff
            ? String.fromCodePoint(point)
            : undefined
          : entities.get(name);
      if (character === undefined && !lenient) throw new Error(`unknown entity ${whole}`);
      return character ?? whole;
    },
  );

export const localNameOf = (name: string): string => name.slice(name.indexOf(":") + 1);

/** XML counts each kind of line end as a line feed (XML 1.0, section 2.11). */
export const normalizeLineEnds = (text: string): string =>
  text.includes("\r") ? text.replaceAll(/\r\n?/g, "\n") : text;
