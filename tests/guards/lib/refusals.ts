import { Company } from './Company';

/** Returns the backend's message for a call that must be refused. */
export async function refusalOf(call: Promise<unknown>): Promise<string> {
  const error = await call.then(
    () => Promise.reject(new Error('The call was not refused.')),
    (refusal: Error) => refusal,
  );
  return (error.cause as Error | undefined)?.message ?? error.message;
}

/** Reads `/health` without a token. */
export async function readHealth({ backend }: Company) {
  const response = await fetch(`${backend.url}/health`, {
    headers: { authorization: 'Bearer mock-none-token' },
  });
  return { code: response.status, body: await response.json() };
}

/** Returns the errors that the backend has logged since the last call. */
export function takeLoggedErrors({ logger }: Company): string {
  return logger.error.mock.calls
    .splice(0)
    .map(([message]) => message)
    .join('\n');
}
