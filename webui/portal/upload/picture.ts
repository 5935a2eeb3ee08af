// Converts pictures to JPEG in the browser, which reads more formats than a box, such as AVIF.

/** Formats that the box accepts without conversion. */
const nativeFormats = ["image/jpeg", "application/pdf"];
/** JPEG quality at which no loss is visible on paper. */
const quality = 0.92;
/** Longest side in pixels. Browsers cannot draw larger canvases, and paper would show no more detail. */
const maxSidePx = 8_000;

/**
 * Converts a picture to JPEG. If the browser cannot decode it, the file is sent unchanged for the box to
 * identify.
 */
export async function toUploadable(file: File): Promise<Blob> {
  if (!file.type.startsWith("image/") || nativeFormats.includes(file.type)) return file;
  try {
    const picture = await createImageBitmap(file);
    const scale = Math.min(1, maxSidePx / Math.max(picture.width, picture.height));
    const canvas = document.createElement("canvas");
    canvas.width = Math.max(1, Math.round(picture.width * scale));
    canvas.height = Math.max(1, Math.round(picture.height * scale));
    const context = canvas.getContext("2d");
    if (!context) return file;
    // Fill with white first, so that transparent areas print as blank paper.
    context.fillStyle = "#fff";
    context.fillRect(0, 0, canvas.width, canvas.height);
    context.drawImage(picture, 0, 0, canvas.width, canvas.height);
    picture.close();
    return (
      (await new Promise<Blob | null>((resolve) => canvas.toBlob(resolve, "image/jpeg", quality))) ?? file
    );
  } catch {
    return file;
  }
}
