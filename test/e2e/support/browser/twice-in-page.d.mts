// Types of the functions in `twice-in-page.mjs`, which the daemon's compiler cannot check without the DOM's types.
export interface Point {
  readonly x: number;
  readonly y: number;
}
export const fillFields: (values: { password: string; day: string }) => void;
export const chooseButton: (pressed: string[]) => {
  isInLayer: boolean;
  button?: Point & { name: string; selectsRow: boolean };
};
export const watchNextClick: () => void;
export const readOtherHit: () => string | undefined;
export const locateButton: () => Point | undefined;
export const clickTwiceAtOnce: () => void;
export const chooseRow: (n: number) => { text: string; textAbove: string } | undefined;
export const locateRow: () => (Point & { hasAbove: boolean }) | undefined;
