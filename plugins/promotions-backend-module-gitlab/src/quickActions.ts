/**
 * GitLab runs lines such as `/merge` in descriptions and comments, with the
 * rights of the token. Markdown shows an escaped slash as a slash. Code blocks
 * are not spared, since versions of GitLab differ in where they end.
 */
export function withoutQuickActions(markdown: string): string {
  // GitLab drops carriage returns before it looks for commands.
  return markdown
    .replace(/[\r\0]/g, '')
    .trim()
    .replace(/^\/(?=[^\s/]+(\s|$))/gm, '\\/');
}
