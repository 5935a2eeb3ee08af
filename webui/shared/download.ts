// Makes the browser download a CSV text or a blob as a file.
export const downloadCsv = (name: string, text: string): void =>
  downloadBlob(name, new Blob([text], { type: "text/csv;charset=utf-8" }));

/** Makes the browser download `content` under a file name. */
export function downloadBlob(name: string, content: Blob): void {
  const url = URL.createObjectURL(content);
  const link = document.createElement("a");
  link.href = url;
  link.download = name;
  link.click();
  URL.revokeObjectURL(url);
}
