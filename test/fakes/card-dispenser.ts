// A card dispenser wired to an isolated I/O module, which speaks Modbus TCP: relay 0 asks for a card, input 0 counts those given, and the contact
// of input 1 closes when the last one is gone.
import { once } from "node:events";
import { ServerTCP } from "modbus-serial";
import { freePort } from "./free-port.ts";

export interface PlayedDispenser {
  readonly address: string;
  /** Cards in it. */
  cards: string[];
  /** Number of cards that it gave in its life. */
  given: number;
  /** A card is stuck: none comes out. */
  jammed: boolean;
  close(): Promise<void>;
}

/** `out`: a card lies in the slot. */
export async function startDispenser(
  cards: string[],
  out: (number: string) => void = () => undefined,
): Promise<PlayedDispenser> {
  const port = await freePort();
  let isClosed = false;
  const played: PlayedDispenser = {
    address: `127.0.0.1:${port}`,
    cards,
    given: 0,
    jammed: false,
    close: () => new Promise((resolve) => server.close(() => resolve())),
  };
  const give = (): void => {
    const card = played.jammed ? undefined : played.cards.shift();
    if (card === undefined) return;
    played.given++;
    out(card);
  };
  const server = new ServerTCP(
    {
      // Two words for each input, from 0x10 on, the high one first.
      getInputRegister: (at: number) => (at === 0x11 ? played.given : 0),
      getDiscreteInput: (at: number) => at === 1 && played.cards.length === 0,
      getCoil: () => isClosed,
      setCoil: (at: number, isOn: boolean) => {
        if (at === 0 && isOn && !isClosed) give();
        if (at === 0) isClosed = isOn;
      },
    },
    { host: "127.0.0.1", port, unitID: 1 },
  );
  await once(server, "initialized");
  return played;
}
