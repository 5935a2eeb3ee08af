// Decodes XML's five predefined entities and its character references.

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
