// The supported I/O modules, with the Modbus addresses of their pulse counters, inputs and outputs.

export interface IoModel {
  readonly name: string;
  readonly unit: number;
  /** First input register of the counters: two for each input, the high word first. */
  readonly counters: number;
  /** First discrete input; each says whether a contact is closed. */
  readonly inputs: number;
  /** First coil of the outputs. */
  readonly outputs: number;
}

/** The supported models. The first is the default, used when a module's address does not name a model. */
const models: readonly [IoModel, ...IoModel[]] = [
  // Moxa ioLogik E1214: six inputs, six relays. Its inputs must be set to "counter" on its web page, with
  // "power-on status: start".
  { name: "e1214", unit: 1, counters: 0x10, inputs: 0, outputs: 0 },
];

/** Finds a model by its name, or returns the first model if the name is unknown. */
export const findIoModel = (name: string): IoModel =>
  models.find((model) => model.name === name) ?? models[0];
