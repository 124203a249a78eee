import { createApp } from '@backstage/frontend-defaults';
import { navModule } from './nav';
import { signInModule } from './signIn';

/**
 * All other features are discovered through `app.packages` in the
 * configuration.
 */
export default createApp({ features: [navModule, signInModule] });
