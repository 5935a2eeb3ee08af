// Simulates a card dispenser wired to an isolated Modbus TCP I/O module. Relay 0 requests a card, input 0
// counts dispensed cards, and input 1 closes when the dispenser is empty.
import { once } from "node:events";
import { ServerTCP } from "modbus-serial";
import { freePort } from "../free-port.ts";

export interface FakeDispenser {
  readonly address: string;
  /** Numbers of the cards left in the dispenser. */
  cards: string[];
  /** Total number of cards dispensed. */
  given: number;
  /** If true, a card is stuck and none comes out. */
  jammed: boolean;
  close(): Promise<void>;
}

/** Starts the dispenser; `onDispensed` is called with each card that comes out. */
export async function startDispenser(
  cards: string[],
  onDispensed: (number: string) => void = () => undefined,
): Promise<FakeDispenser> {
  const port = await freePort();
  let isClosed = false;
  const dispenser: FakeDispenser = {
    address: `127.0.0.1:${port}`,
    cards,
    given: 0,
    jammed: false,
    close: () => new Promise((resolve) => server.close(() => resolve())),
  };
  const give = (): void => {
    const card = dispenser.jammed ? undefined : dispenser.cards.shift();
    if (card === undefined) return;
    dispenser.given++;
    onDispensed(card);
  };
  const server = new ServerTCP(
    {
      // Each input's counter takes two registers, starting at 0x10, high word first.
      getInputRegister: (at: number) => (at === 0x11 ? dispenser.given : 0),
      getDiscreteInput: (at: number) => at === 1 && dispenser.cards.length === 0,
      getCoil: () => isClosed,
      setCoil: (at: number, isOn: boolean) => {
        if (at === 0 && isOn && !isClosed) give();
        if (at === 0) isClosed = isOn;
      },
    },
    { host: "127.0.0.1", port, unitID: 1 },
  );
  await once(server, "initialized");
  return dispenser;
}
