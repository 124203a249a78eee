import { Config } from '@backstage/config';
import { StepContext } from '@promotions/backstage-plugin-promotions-node';
import {
  CheckOut,
  Login,
  Registries,
} from '@promotions/backstage-plugin-promotions-node/internal';
import { DependencyBuilder } from '../dependencies/DependencyBuilder';
import { readProgramOptions } from '../programs/options';
import { HELM, KUSTOMIZE, Program, Sandbox } from '../programs/Program';

/** The programs and the registry client that the steps share. */
export interface Tools {
  helm: Program;
  kustomize: Program;
  /** Has no `checkOut` without the git module. */
  git: { checkOut?: CheckOut };
  dependencies(
    context: StepContext<unknown>,
    sandbox: Sandbox,
  ): DependencyBuilder;
}

/** @throws InputError if the configuration is invalid */
export function createTools(
  config: Config,
  login: Login,
  git: Tools['git'] = {},
): Tools {
  const helm = new Program(HELM, readProgramOptions(config, 'helm'));
  const registries = new Registries(login);
  return {
    helm,
    git,
    kustomize: new Program(KUSTOMIZE, readProgramOptions(config, 'kustomize')),
    dependencies: ({ outbound, signal }, sandbox) =>
      new DependencyBuilder(helm, sandbox, { registries, outbound, signal }),
  };
}
