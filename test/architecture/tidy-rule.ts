// Types of a tidy rule: a check that reads the text of a whole source tree and reports what is wrong, and
// where.

export interface SourceText {
  /** Relative to the root, with forward slashes. */
  readonly path: string;
  readonly text: string;
}

export interface Finding {
  readonly path: string;
  /** Line number, starting at 1; 0 if the finding concerns the whole file. */
  readonly line: number;
  readonly what: string;
}

export interface TidyRule {
  readonly name: string;
  /** Explains why the rule exists and how to fix a violation. */
  readonly remedy: string;
  /** Violations are reported but do not fail the check. */
  readonly warns?: true;
  find(tree: {
    readonly root: string;
    readonly files: readonly SourceText[];
  }): Iterable<Finding> | Promise<Iterable<Finding>>;
}
