import { WinstonLogger } from '@backstage/backend-defaults/rootLogger';
import {
  coreServices,
  createServiceFactory,
} from '@backstage/backend-plugin-api';

import { transports } from 'winston';

/**
 * Root logger for production backends that run from source. The default logger
 * first compiles the config schemas of all packages, which dominates startup
 * time and memory. It has its own entry point, so that those processes do not
 * load the test utilities.
 */
export const quickRootLogger = createServiceFactory({
  service: coreServices.rootLogger,
  deps: {},
  factory: () => {
    const logger = WinstonLogger.create({
      meta: { service: 'backstage' },
      level: process.env.LOG_LEVEL ?? 'info',
      format: WinstonLogger.colorFormat(),
      transports: [new transports.Console()],
    });
    // A log line per request would drown out everything else.
    logger.setLevelOverrides([
      { matchers: { type: 'incomingRequest' }, level: 'warn' },
    ]);
    return logger;
  },
});
