import { Button } from '@backstage/ui';
import { useTexts } from '../texts/useTexts';
import { errorKind, errorMessage } from '../data/errorKind';
import { ActionAlert } from './ActionAlert';

/** Alert for a failed load, with an optional retry button. */
export function Problem(props: { error: Error; onRetry?: () => void }) {
  const t = useTexts();
  const kind = errorKind(props.error);
  return (
    <ActionAlert
      role="alert"
      icon
      status={kind === 'other' ? 'danger' : 'warning'}
      title={t(`problem.${kind}Title`)}
      description={
        kind === 'other' ? errorMessage(props.error) : t(`problem.${kind}`)
      }
      customActions={
        props.onRetry && (
          <Button size="small" variant="secondary" onPress={props.onRetry}>
            {t('problem.tryAgain')}
          </Button>
        )
      }
    />
  );
}
