// The name and logo of the school or company that a cluster serves.

export const maxEstablishmentNameLength = 80;

/** The size of the largest logo file that an administrator may upload. */
export const maxLogoUploadBytes = 1_500_000;
/** In base64, a logo of this size still fits into one record of the store. */
export const maxLogoBytes = 45_000;

export interface Establishment {
  readonly name: string;
  /** A second line, such as the town. */
  readonly subtitle?: string;
  /** The image is stored in a separate record, so that reading the name stays cheap. */
  readonly logo?: LogoFacts;
  readonly version: number;
}

interface LogoFacts {
  /** A hash of the picture. Browsers cache the picture under it. */
  readonly hash: string;
  readonly width: number;
  readonly height: number;
}

export interface Logo extends LogoFacts {
  /** An opaque PNG that a box has encoded itself, in base64. */
  readonly png: string;
}

/** The name and logo that appear at the top of a generated document or a mail. */
export interface Letterhead {
  readonly name: string;
  readonly subtitle?: string;
  readonly logo?: Logo;
}

/** Returns the largest size with the logo's proportions that fits into a frame. */
export function fitLogo(
  { width, height }: Pick<Logo, "width" | "height">,
  maxWidth: number,
  maxHeight: number,
): { width: number; height: number } {
  const scale = Math.min(maxWidth / width, maxHeight / height);
  return { width: width * scale, height: height * scale };
}
