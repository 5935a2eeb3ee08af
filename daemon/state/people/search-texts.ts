// Word search over many short texts. Several hundred texts are joined into one string, so that `indexOf`
// scans them quickly.
import { containsAllWords, straightenApostrophes } from "#domain/search-text.ts";

/** About 15 KB a block. After a text changes, the next search rebuilds its block's string. */
const textsPerBlock = 256;

/** A block of the search index: the search texts of several objects (`owners`), joined in one string. */
export interface Block<Owner> {
  readonly owners: Owner[];
  /** The texts, one a line; undefined after a change, until the next search rebuilds it. */
  text: string | undefined;
}

export class SearchTexts<Owner extends object> {
  readonly #textOf: (owner: Owner) => string;
  readonly #blocks: Block<Owner>[] = [];

  constructor(textOf: (owner: Owner) => string) {
    this.#textOf = textOf;
  }

  /** Adds the search text of an object (its `owner`), and returns the block that holds the text. */
  add(owner: Owner): Block<Owner> {
    let block = this.#blocks.at(-1);
    if (!block || block.owners.length === textsPerBlock) {
      // Join the full block's texts now, so that the first search does not have to join all.
      if (block) this.#readText(block);
      block = { owners: [], text: undefined };
      this.#blocks.push(block);
    }
    block.owners.push(owner);
    block.text = undefined;
    return block;
  }

  remove(owner: Owner, block: Block<Owner>): void {
    block.owners.splice(block.owners.indexOf(owner), 1);
    block.text = undefined;
  }

  /** Lists the owners whose text contains all the words. */
  search(words: readonly string[]): Owner[] {
    const [first = "", ...others] = words.map(straightenApostrophes);
    const found: Owner[] = [];
    for (const block of this.#blocks) {
      const text = this.#readText(block);
      let line = 0;
      let begin = 0;
      for (let at = text.indexOf(first); at >= 0; at = text.indexOf(first, begin)) {
        for (let end = text.indexOf("\n", begin); end < at; end = text.indexOf("\n", begin)) {
          line++;
          begin = end + 1;
        }
        const end = text.indexOf("\n", begin);
        if (others.length === 0 || containsAllWords(text.slice(begin, end), others))
          found.push(block.owners[line] as Owner);
        line++;
        begin = end + 1;
      }
    }
    return found;
  }

  #readText(block: Block<Owner>): string {
    block.text ??= straightenApostrophes(
      block.owners.map((owner) => `${this.#textOf(owner).replaceAll("\n", " ")}\n`).join(""),
    );
    return block.text;
  }
}
