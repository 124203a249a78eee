/** Whether a path has the stage's name as a word, unlike `preprod` or `products` for `prod`. */
export function namesStage(path: string, stage: string): boolean {
  const wordsOf = (text: string) =>
    `-${text}-`.replace(/[/._]/g, '-').replace(/-(pre|non)-/g, '-$1');
  return wordsOf(path).includes(wordsOf(stage));
}
