import { canaryScreens } from './canaries';
import { entityScreens } from './entity';
import { extremeScreens } from './extremes';
import { generatedScreens } from './generated';
import { identityScreens } from './identity';
import { measurementScreens } from './measurements';
import { outsideChangeScreens } from './outsideChanges';
import { pageScreens } from './pages';
import { planScreens } from './plans';
import { requestScreens } from './requests';
import { retryScreens } from './retries';
import { rollbackScreens } from './rollbacks';
import { Screen } from './Screen';
import { servingScreens } from './serving';
import { setScreens } from './sets';
import { situationScreens } from './situations';
import { stateScreens } from './states';
import { versionScreens } from './versions';
import { withdrawalScreens } from './withdrawals';

/** All screens, for screenshots and the accessibility test. */
export const screens: Screen[] = [
  ...stateScreens,
  ...entityScreens,
  ...identityScreens,
  ...generatedScreens,
  ...pageScreens,
  ...versionScreens,
  ...extremeScreens,
  ...setScreens,
  ...rollbackScreens,
  ...situationScreens,
  ...canaryScreens,
  ...servingScreens,
  ...retryScreens,
  ...planScreens,
  ...requestScreens,
  ...withdrawalScreens,
  ...outsideChangeScreens,
  ...measurementScreens,
];
