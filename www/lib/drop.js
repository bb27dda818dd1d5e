// Files that are dropped anywhere on a page.

/**
 * Passes a file that is dropped on the page to `take`. Several files at once are refused, because the verdict on the
 * first could be mistaken for the verdict on all.
 * @param {{t(key: "toast.severalFiles", values: {count: number}): string, toast(text: string, mood: "bad"): void}} page
 * @param {(file: File, event: DragEvent) => void} take
 */
export function takeDrops(page, take) {
  addEventListener("dragover", (event) => {
    if (!event.dataTransfer?.types.includes("Files")) return;
    event.preventDefault();
    event.dataTransfer.dropEffect = "copy";
  });
  addEventListener("drop", (event) => {
    const files = event.dataTransfer?.files;
    if (!files?.length) return;
    event.preventDefault();
    if (files.length === 1) take(files[0], event);
    else page.toast(page.t("toast.severalFiles", { count: files.length }), "bad");
  });
}
