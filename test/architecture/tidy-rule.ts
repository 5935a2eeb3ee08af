// Interface of a tidy rule: it reads the text of a whole tree and reports what is wrong, and where.

export interface SourceText {
  /** From the root, with slashes. */
  readonly path: string;
  readonly text: string;
}

export interface Finding {
  readonly path: string;
  /** From 1; 0 where the file as a whole is meant. */
  readonly line: number;
  readonly what: string;
}

export interface TidyRule {
  readonly name: string;
  /** Reason of the rule, and its remedy. */
  readonly remedy: string;
  /** Reported, without failing the check. */
  readonly warns?: true;
  find(tree: {
    readonly root: string;
    readonly files: readonly SourceText[];
  }): Iterable<Finding> | Promise<Iterable<Finding>>;
}
