import { toHttpUrl as convert } from '@promotions/backstage-plugin-promotions-common/internal';
import { SourceNode } from '../SourceNode';

/** Converts an SSH address to HTTPS, removes credentials, and reports either. */
export function toHttpUrl(written: string, node: SourceNode): string {
  const url = convert(written) ?? written;
  if (url !== written.replace(/\/$/, '')) {
    node.changed(
      `SSH and credentials in URLs are not supported, so ${url} is used. Put a token in the grant's \`credentials\`.`,
    );
  }
  return url;
}
