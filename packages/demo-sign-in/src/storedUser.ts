import { IdentityApi } from '@backstage/frontend-plugin-api';

const KEY = 'promotions.demo.user';

/** The demo user that last signed in with this browser. Cleared on sign-out. */
export const storedUser = {
  get: () => localStorage.getItem(KEY) ?? undefined,
  set: (ref: string) => localStorage.setItem(KEY, ref),
  forget: () => localStorage.removeItem(KEY),
};

export function clearOnSignOut(identity: IdentityApi): IdentityApi {
  return {
    getProfileInfo: () => identity.getProfileInfo(),
    getBackstageIdentity: () => identity.getBackstageIdentity(),
    getCredentials: () => identity.getCredentials(),
    signOut: () => {
      storedUser.forget();
      return identity.signOut();
    },
  };
}
