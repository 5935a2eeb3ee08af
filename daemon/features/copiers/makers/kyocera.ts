// Kyocera TASKalfa and ECOSYS: counters by function, colour and paper size. Black models have only the total of each function.
import { countedSizes } from "../../../domain/copier.ts";
import {
  type CounterLayout,
  type CounterPlaces,
  type CounterSource,
  enterprises,
  type Maker,
} from "./contract.ts";
import { selectRows, sizeNamed } from "./tables.ts";

const counters = `${enterprises}.1347.42.3.1`;
const paperNames = `${enterprises}.1347.42.2.1.1.1.2.1`;

/** Copies by size, whose index follows. Colour 1 is any, 2 black, 3 full colour, 4 single colour. */
const bySize = (color: number): string => `${counters}.6.1.${color}.2`;

async function locateAllButCopies(source: CounterSource): Promise<CounterPlaces> {
  const papers = await source.rows([paperNames]);
  const sizes = countedSizes.flatMap((size) => {
    const instances = (color: number) =>
      selectRows(papers, bySize(color), ([name]) => sizeNamed(name) === size);
    return [
      [`copies:${size}`, instances(1)],
      [`copy:${size}`, instances(2)],
      [`copy-color:${size}`, instances(3)?.concat(instances(4) ?? [])],
    ];
  });
  return {
    // Single colour and full colour; ECOSYS models count all of it in the first.
    "copy-color": [`${counters}.2.1.1.2.2`, `${counters}.2.1.1.2.3`],
    // Not 46.10.1.1.5.3, which also counts the originals of copies and faxes.
    scan: [`${counters}.4.1.1.1`],
    fax: [`${counters}.3.1.1.4`],
    "fax-in": [`${counters}.1.1.1.4`],
    ...Object.fromEntries(sizes),
  };
}

const byColor: CounterLayout = {
  name: "kyocera",
  proof: "recording",
  proofs: {
    copies: "recording",
    color: "recording",
    sizes: "recording",
    scans: "recording",
    faxesSent: "recording",
    faxesReceived: "recording",
  },
  unchanged: ["copy", "copy-color", "fax", "fax-in"],
  locate: async (source) => ({ copy: [`${counters}.2.1.1.2.1`], ...(await locateAllButCopies(source)) }),
};

const blackOnly: CounterLayout = {
  name: "kyocera-black",
  proof: "programs",
  proofs: {
    copies: "programs",
    sizes: "programs",
    scans: "programs",
    faxesSent: "programs",
    faxesReceived: "programs",
  },
  unchanged: ["fax", "fax-in"],
  locate: async (source) => ({ copies: [`${counters}.1.1.1.2`], ...(await locateAllButCopies(source)) }),
};

export const kyocera: Maker = {
  name: "kyocera",
  title: "Kyocera",
  brands: ["Copystar", "Utax", "Triumph-Adler"],
  objects: `${enterprises}.1347`,
  lateMs: 5_000,
  layouts: [byColor, blackOnly],
};
