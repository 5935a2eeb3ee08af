// Searches many short texts for words: several hundred are joined in one string, which is searched at the speed of memory.

/** Number of texts in one string: some 15 KB, written anew for a search after one of them changed. */
const atOnce = 256;

/** Texts that are joined in one string. */
export interface Block<Of> {
  readonly owners: Of[];
  /** Text of all lines; undefined: to be written, after a change. */
  text: string | undefined;
}

export class SearchTexts<Of extends object> {
  readonly #textOf: (owner: Of) => string;
  readonly #blocks: Block<Of>[] = [];

  constructor(textOf: (owner: Of) => string) {
    this.#textOf = textOf;
  }

  /** Adds the text of an owner, and answers the block that holds it. */
  add(owner: Of): Block<Of> {
    let block = this.#blocks.at(-1);
    if (!block || block.owners.length === atOnce) {
      block = { owners: [], text: undefined };
      this.#blocks.push(block);
    }
    block.owners.push(owner);
    block.text = undefined;
    return block;
  }

  /** Forgets the text of an owner in this block. */
  remove(owner: Of, block: Block<Of>): void {
    block.owners.splice(block.owners.indexOf(owner), 1);
    block.text = undefined;
  }

  /** Texts that contain all the words. */
  *search([first = "", ...others]: readonly string[]): Iterable<Of> {
    for (const block of this.#blocks) {
      block.text ??= block.owners.map((owner) => `${this.#textOf(owner).replaceAll("\n", " ")}\n`).join("");
      const { text, owners } = block;
      let line = 0;
      let begin = 0;
      for (let at = text.indexOf(first); at >= 0; at = text.indexOf(first, begin)) {
        for (let end = text.indexOf("\n", begin); end < at; end = text.indexOf("\n", begin)) {
          line++;
          begin = end + 1;
        }
        const end = text.indexOf("\n", begin);
        const said = text.slice(begin, end);
        if (others.every((word) => said.includes(word))) yield owners[line] as Of;
        line++;
        begin = end + 1;
      }
    }
  }
}
