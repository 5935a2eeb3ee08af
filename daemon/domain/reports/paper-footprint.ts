// Energy and CO2 needed to make an A4 sheet. Reports show each factor's source beside the figures derived
// from it.

export interface PaperFactors {
  /** Number of sheets assumed to come from one tree. */
  readonly sheetsPerTree: number;
  readonly source: string;
}

/** Energy needed for one sheet: 2.5 kWh for a kilogram of paper, and a sheet of 80 g/m² weighs 5 g. */
export const energyOfSheet = { wattHours: 12.5, source: "Two Sides" } as const;

/** Carbon footprint of one sheet: 2.29 kg for 500 sheets, from the forest to the shop. */
export const carbonOfSheet = { grams: 4.58, source: "Copacel" } as const;
