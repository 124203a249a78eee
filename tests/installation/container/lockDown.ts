/** Runs in new namespaces, so the mounts affect no other process. */
const SCRIPT = `
writable=$1
shift
mount --bind "$writable" "$writable"
for folder in /etc/ssl /etc/pki; do
  if [ -d $folder ]; then mount -t tmpfs -o ro none $folder; fi
done
for folder in / /tmp "$PWD"; do
  mount -o remount,bind,ro "$(stat --format=%m "$folder")"
done
test ! -w /tmp
# For commands that compile TypeScript.
export SWC_NATIVE_BINDING_CACHE="$writable/swc"
exec unshare --map-user=1000 --map-group=1000 "$@"
`;

/**
 * Returns the arguments of `unshare` that run a command as a hardened container
 * does: without root or system certificates, and with one writable folder.
 */
export function lockDown(writable: string, command: string[]): string[] {
  const shell = ['sh', '-ec', SCRIPT, 'sh'];
  return ['--map-root-user', '--mount', ...shell, writable, ...command];
}
