import { rankOf, wordsOf } from '../../generate/environmentNames';
import { environmentIn } from '../branches';
import { isPlaceholder } from '../imageValues';
import { joinPath } from '../Manifests';
import { Checkout, PipelineStage } from '../model';

/** The reasons why the cluster may get other manifests than the rendered ones. */
export function caveats(stage: PipelineStage, { manifests }: Checkout) {
  const { name, branch, fields, controllers, isProduction } = stage;
  const isStated = controllers.some(it => it.revision === branch);
  const word = !isStated && environmentIn(branch);
  const rank = rankOf(isProduction ? ['production'] : wordsOf(name));
  const tag = fields.map(it => it.tag).find(isPlaceholder);
  const prefixes = fields.map(it => joinPath(it.file, '../.argocd-source'));
  const override = manifests.inputs.find(
    it => prefixes.some(p => it.file.startsWith(p)) && /image/i.test(it.text),
  );
  // If the Application's name has no placeholder, its `.argocd-source` files were
  // already searched for version fields, so they need no caveat.
  const isKnown = controllers.some(it => it.overrides && !/\{/.test(it.name));
  return [
    override &&
      !isKnown &&
      `Argo CD applies ${override.file}, which can override the version`,
    word &&
      rank >= 0 &&
      rank !== rankOf([word]) &&
      `the branch ${branch} is named for ${word}, so ${name} may be deployed from another one`,
    tag &&
      `${tag} is a placeholder that CI or a controller fills in, and a promotion overwrites it`,
  ].flatMap(reason => reason || []);
}
