// Models of I/O modules: at which registers each counts the pulses of its inputs, and where its outputs are.

export interface IoModel {
  readonly name: string;
  readonly unit: number;
  /** First input register of the counters: two for each input, the high word first. */
  readonly counters: number;
  /** First discrete input: whether a contact is closed. */
  readonly inputs: number;
  /** First coil of the outputs. */
  readonly outputs: number;
}

/** The first is the one that an address without a model means. */
const models: readonly [IoModel, ...IoModel[]] = [
  // Moxa ioLogik E1214: six inputs, six relays. Its inputs are set to "counter" on its web page, with "power-on status: start".
  { name: "e1214", unit: 1, counters: 0x10, inputs: 0, outputs: 0 },
];

/** Finds a model by its name; the first model where the name is unknown. */
export const modelOf = (name: string): IoModel => models.find((model) => model.name === name) ?? models[0];
