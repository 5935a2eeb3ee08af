// Scales a picture file down to a small PNG in the browser. An SVG is drawn as an image, in which browsers run
// no script and fetch nothing, and only its pixels are sent to the box.

export const maxLogoFileMegabytes = 40;
const frame = { width: 640, height: 256 };
/** The picture is first drawn this large, so that it is still sharp once its margins are cut off. */
const workingSide = 1_600;
const darkGround = "#1c2433";

export interface ScaledLogo {
  /** A data URL of the PNG. */
  readonly url: string;
  readonly width: number;
  readonly height: number;
}

/** Rejects if the browser cannot open the file as a picture, or if the picture is empty. */
export async function scaleLogoFile(file: File): Promise<ScaledLogo> {
  const source = await drawFile(file);
  const pixels = source.getImageData(0, 0, source.canvas.width, source.canvas.height);
  const isWhite = isWhiteOnTransparent(pixels.data);
  const ink = findInkBounds(pixels, isWhite);
  const margin = Math.round(Math.min(ink.width, ink.height) * (isWhite ? 0.12 : 0.04));
  const outer = { width: ink.width + 2 * margin, height: ink.height + 2 * margin };
  const scale = Math.min(1, frame.width / outer.width, frame.height / outer.height);
  const target = createCanvas(outer.width * scale, outer.height * scale);
  const { width, height } = target.canvas;
  // A white logo would be invisible on paper, so it gets a dark background.
  target.fillStyle = isWhite ? darkGround : "white";
  target.fillRect(0, 0, width, height);
  target.scale(scale, scale);
  target.drawImage(source.canvas, margin - ink.left, margin - ink.top);
  return { url: target.canvas.toDataURL("image/png"), width, height };
}

function createCanvas(width: number, height: number): CanvasRenderingContext2D {
  const canvas = document.createElement("canvas");
  canvas.width = Math.max(1, Math.round(width));
  canvas.height = Math.max(1, Math.round(height));
  const context = canvas.getContext("2d");
  if (!context) throw new Error("the browser has no canvas");
  context.imageSmoothingQuality = "high";
  return context;
}

async function drawFile(file: File): Promise<CanvasRenderingContext2D> {
  const image = new Image();
  image.src = URL.createObjectURL(file);
  try {
    await image.decode();
    // An SVG may state no size, and can be enlarged without loss.
    const width = image.naturalWidth || workingSide;
    const height = image.naturalHeight || workingSide;
    const maxScale = file.type === "image/svg+xml" ? Number.POSITIVE_INFINITY : 1;
    const scale = Math.min(maxScale, workingSide / Math.max(width, height));
    const context = createCanvas(width * scale, height * scale);
    context.drawImage(image, 0, 0, context.canvas.width, context.canvas.height);
    return context;
  } finally {
    URL.revokeObjectURL(image.src);
  }
}

const isOpaque = (rgba: Uint8ClampedArray, at: number): boolean => (rgba[at + 3] ?? 0) > 16;
const isLight = (rgba: Uint8ClampedArray, at: number): boolean =>
  Math.min(rgba[at] ?? 0, rgba[at + 1] ?? 0, rgba[at + 2] ?? 0) > 235;

function isWhiteOnTransparent(rgba: Uint8ClampedArray): boolean {
  let hasTransparency = false;
  for (let at = 0; at < rgba.length; at += 4) {
    if (!isOpaque(rgba, at)) hasTransparency = true;
    else if (!isLight(rgba, at)) return false;
  }
  return hasTransparency;
}

/** Finds the smallest rectangle that holds everything but the picture's empty margins. */
function findInkBounds({ data, width, height }: ImageData, isWhiteInk: boolean) {
  const bounds = { left: width, top: height, right: -1, bottom: -1 };
  for (let y = 0, at = 0; y < height; y++) {
    for (let x = 0; x < width; x++, at += 4) {
      if (!isOpaque(data, at) || (!isWhiteInk && isLight(data, at))) continue;
      bounds.left = Math.min(bounds.left, x);
      bounds.top = Math.min(bounds.top, y);
      bounds.right = Math.max(bounds.right, x);
      bounds.bottom = y;
    }
  }
  const { left, top, right, bottom } = bounds;
  if (right < 0) throw new Error("the picture is empty");
  return { left, top, width: right - left + 1, height: bottom - top + 1 };
}
