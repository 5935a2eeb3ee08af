// Energy and CO2 of making a sheet of A4, with the sources of the figures. They are shown beside each figure that is made of them.

export interface PaperFactors {
  /** Sheets that a tree is taken for. */
  readonly sheetsPerTree: number;
  readonly source: string;
}

/** 2.5 kWh for a kilogram of paper; a sheet of 80 g/m² weighs 5 g. */
export const energyOfSheet = { wattHours: 12.5, source: "Two Sides" } as const;

/** 2.29 kg for 500 sheets, from the forest to the shop. */
export const carbonOfSheet = { grams: 4.58, source: "Copacel" } as const;
