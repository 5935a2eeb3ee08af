// Interface of the lines between the boxes, which can be cut. Each box gets its address to listen on and the command under which it runs.
export interface LinkSettings {
  /** Lines of its settings: where the others reach it. */
  readonly config: string;
  readonly listen: { readonly http: string; readonly ipp: string };
  /** Command words before node. */
  readonly under: readonly string[];
}

export interface Links {
  /** Kind of the lines, for the report. */
  readonly kind: string;
  /** Address on which this process listens for the boxes. */
  readonly outside: string;
  place(i: number): Promise<LinkSettings>;
  /** The processes of box `i`, as they are when asked. */
  trackProcesses(i: number, processes: () => readonly (number | undefined)[]): void;
  /** Nothing of what `from` sends arrives at `to` any more. */
  cut(from: number, to: number): Promise<void>;
  /** Everything arrives again. */
  heal(): Promise<void>;
  close(): Promise<void>;
}
