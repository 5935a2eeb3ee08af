// Parses the byte stream that a fake PJL printer receives.

const uel = "\x1b%-12345X";

export type Part =
  | { readonly kind: "command"; readonly command: string }
  | { readonly kind: "document"; readonly bytes: Buffer }
  | { readonly kind: "side"; readonly page: number };

/**
 * Splits the stream into commands and documents. As on a real printer, a line that is not a command starts a
 * document, which ends at the universal exit sequence.
 */
export class PjlStreamParser {
  #rest = Buffer.alloc(0);
  #document = false;
  #sides = 0;
  readonly #pageBytes: number | undefined;
  documentBytes = 0;

  constructor(pageBytes: number | undefined) {
    this.#pageBytes = pageBytes;
  }

  *read(bytes: Buffer): Generator<Part> {
    this.#rest = Buffer.concat([this.#rest, bytes]);
    for (;;) {
      if (this.#document) {
        const end = this.#rest.indexOf(uel);
        this.documentBytes = end < 0 ? this.#rest.length : end;
        while (this.#pageBytes !== undefined && this.documentBytes >= (this.#sides + 1) * this.#pageBytes)
          yield { kind: "side", page: ++this.#sides };
        if (end < 0) return;
        yield { kind: "document", bytes: this.#rest.subarray(0, end) };
        this.#rest = this.#rest.subarray(end);
        this.#document = false;
        this.documentBytes = 0;
        this.#sides = 0;
      }
      while (this.#rest.indexOf(uel) === 0) this.#rest = this.#rest.subarray(uel.length);
      const head = this.#rest.subarray(0, 9).toString("latin1");
      if (head === "" || uel.startsWith(head) || (head.length < 4 && "@PJL".startsWith(head))) return;
      if (!head.startsWith("@PJL")) {
        this.#document = true;
        continue;
      }
      const end = this.#rest.indexOf(10);
      if (end < 0) return;
      const command = this.#rest.subarray(4, end).toString("latin1").trim();
      this.#rest = this.#rest.subarray(end + 1);
      if (command !== "") yield { kind: "command", command };
    }
  }
}
