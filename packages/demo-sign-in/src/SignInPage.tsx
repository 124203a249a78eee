import { ProxiedSignInPage } from '@backstage/core-components';
import { configApiRef, useApi } from '@backstage/frontend-plugin-api';
import { SignInPageProps } from '@backstage/plugin-app-react';
import { useState } from 'react';
import { readDemoUsers } from './DemoUser';
import { clearOnSignOut, storedUser } from './storedUser';
import { SignInFailed } from './SignInFailed';
import { UserChoice } from './UserChoice';

/** Signs in as a demo user. The selection persists until sign-out. */
export function SignInPage({ onSignInSuccess }: SignInPageProps) {
  const users = readDemoUsers(useApi(configApiRef));
  const [chosen, setChosen] = useState(storedUser.get);

  if (!users.some(user => user.ref === chosen)) {
    return <UserChoice users={users} onChoose={setChosen} />;
  }
  return (
    <ProxiedSignInPage
      provider="demo"
      headers={{ 'X-Demo-User': chosen! }}
      ErrorComponent={SignInFailed}
      onSignInSuccess={identity => {
        storedUser.set(chosen!);
        onSignInSuccess(clearOnSignOut(identity));
      }}
    />
  );
}
