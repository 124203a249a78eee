import { Button } from '@backstage/ui';
import { useTexts } from '../../texts/useTexts';
import { errorKind, errorMessage } from '../../data/errorKind';
import { ActionAlert } from '../../ui';

/** Non-blocking notice that optional information failed to load. */
export function NotLoaded(props: {
  error: Error;
  title: string;
  onRetry(): void;
}) {
  const t = useTexts();
  const kind = errorKind(props.error);
  const reasons = {
    other: errorMessage(props.error),
    notFound: undefined,
    notAllowed: t('problem.notAllowed'),
    signedOut: t('problem.signedOut'),
    unreachable: t('problem.unreachable'),
  };
  return (
    <ActionAlert
      role="status"
      status="info"
      icon
      title={props.title}
      description={reasons[kind]}
      customActions={
        <Button size="small" variant="secondary" onPress={props.onRetry}>
          {t('problem.tryAgain')}
        </Button>
      }
    />
  );
}
