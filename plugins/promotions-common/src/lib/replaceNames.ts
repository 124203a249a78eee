const NAME = /\w(?:[\w./-]*\w)?/.source;
const ITEM = `(?:the owner \\()?${NAME}`;
/** The comment that follows the name of a user who has rejected a version. */
const COMMENT = /(?<!owner) \([^()]*\)/.source;
const NAME_LIST = new RegExp(
  `\\b([Bb]y |[Aa]sk |approvals? from |approvers in |Every approver \\()(${ITEM}(?:(?:${COMMENT}|\\))?(?:, | and | or )${ITEM})*)`,
  'g',
);

/**
 * Replaces the short names of users and groups in a message. Stored messages have no entity
 * refs, and a stage or a file can have the same name as a user. Names are therefore replaced
 * only after phrases that introduce people, such as "by" or "approval from".
 *
 * @param displayName - returns undefined to keep a word. `isActor` is set after "by".
 */
export function replaceNames(
  message: string,
  displayName: (name: string, isActor: boolean) => string | undefined,
): string {
  return message.replace(NAME_LIST, (_, intro: string, list: string) => {
    const isActor = intro.toLowerCase() === 'by ';
    const words = new RegExp(`${COMMENT}|${NAME}`, 'g');
    return intro + list.replace(words, it => displayName(it, isActor) || it);
  });
}
