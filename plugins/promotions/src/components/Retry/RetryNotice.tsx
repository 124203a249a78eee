import { Alert, ButtonLink } from '@backstage/ui';
import { Promotion } from '@promotions/backstage-plugin-promotions-common';
import { useRunHref } from '../../hooks/useRunHref';
import { useTexts } from '../../hooks/useTexts';
import { useStartText } from './useStartText';

/** Says that a promotion is a retry, and where it starts. */
export function RetryNotice(props: { promotion: Promotion }) {
  const t = useTexts();
  const startText = useStartText();
  const runHref = useRunHref();
  const { retryOf, retryStart } = props.promotion;
  if (!retryOf) {
    return null;
  }
  const href = runHref(retryOf);
  return (
    <Alert
      status="info"
      icon
      title={t('retry.retryOf')}
      description={retryStart && startText(retryStart)}
      customActions={
        href && (
          <ButtonLink size="small" variant="secondary" href={href}>
            {t('retry.viewEarlier')}
          </ButtonLink>
        )
      }
    />
  );
}
