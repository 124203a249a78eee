/**
 * Escapes quick actions such as `/merge`, which GitLab would run with the
 * token's permissions. Markdown renders an escaped slash as a slash. Code
 * blocks are escaped too, because GitLab versions disagree on where they end.
 */
export function withoutQuickActions(markdown: string): string {
  // GitLab strips carriage returns before parsing quick actions.
  return markdown
    .replace(/[\r\0]/g, '')
    .trim()
    .replace(/^\/(?=[^\s/]+(\s|$))/gm, '\\/');
}
