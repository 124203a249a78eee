/** The package has no types. This declares the parts in use. */
declare module 'git-url-parse' {
  export default function parseGitUrl(url: string): {
    name: string;
    /** Branch, tag or commit; empty if the URL has none. */
    ref: string;
    /** File path from the repository root. */
    filepath: string;
    /** Returns the clone URL. */
    toString(protocol: 'https'): string;
  };
}
