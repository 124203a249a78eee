import { Button, ButtonLink, ButtonProps } from '@backstage/ui';
import { useTexts } from '../../texts/useTexts';

/** Opens the request view, by its `href` on another page or with `onPress`. */
export function ReviewButton({
  freight,
  stage,
  gate,
  href,
  ...button
}: Pick<ButtonProps, 'variant' | 'onPress'> & {
  /** Display name of the freight. */
  freight: string;
  stage: string;
  /** The requirements to decide. Optional. Defaults to the whole request. */
  gate?: string;
  href?: string;
  className?: string;
}) {
  const t = useTexts();
  const shared = {
    ...button,
    'aria-label':
      gate === undefined
        ? t('request.reviewOf', { freight, stage })
        : t('approvals.reviewOf', { freight, stage, gate }),
    children: t('approvals.review'),
  };
  return button.onPress ? (
    <Button {...shared} />
  ) : (
    <ButtonLink {...shared} href={href} />
  );
}
