import { PromotionDocument } from './schema/promotion';
import { updateStep } from './updateStep';

describe('updateStep', () => {
  it.each<[path: string, expected: string, format?: string]>([
    ['.env', 'env'],
    ['deploy/.env.prod.local', 'env'],
    ['.env-prod', 'env'],
    ['prod.env', 'env'],
    ['.env.${{ stage.name }}', 'env'],
    ['${{ vars.file }}', 'tfvars'],
    ['application-prod.properties', 'properties'],
    ['prod.auto.tfvars', 'tfvars'],
    ['.env.toml', 'toml'],
    ['prod.tfvars.json', 'yaml'],
    ['.env.yaml', 'yaml'],
    ['.env.gotmpl', 'yaml'],
    ['values.env.gotmpl', 'yaml'],
    ['values.env.prod', 'yaml'],
    ['.env.d/values', 'yaml'],
    ['${{ entity.env.name }}', 'yaml'],
    ['Pipfile', 'toml', 'toml'],
    ['values.env', 'yaml', 'yaml'],
  ])('edits %s as %s', (...[path, expected, format]) => {
    const update = { path, format, set: {} };
    const vars = { file: 'prod.tfvars' };
    expect(updateStep({ update, vars } as PromotionDocument)).toEqual({
      uses: `${expected}-update`,
      id: 'update',
      with: { path, set: {} },
    });
  });
});
