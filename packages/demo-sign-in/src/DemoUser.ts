import { ConfigApi } from '@backstage/frontend-plugin-api';

/** A user that a visitor of the demo can sign in as. */
export interface DemoUser {
  ref: string;
  name: string;
  may: string;
  suggested?: boolean;
}

export function readDemoUsers(config: ConfigApi): DemoUser[] {
  if (!config.getOptionalBoolean('demo.enabled')) {
    return [];
  }
  return (config.getOptionalConfigArray('demo.users') ?? []).map(user => ({
    ref: user.getString('ref'),
    name: user.getString('name'),
    may: user.getString('may'),
    suggested: user.getOptionalBoolean('suggested'),
  }));
}
