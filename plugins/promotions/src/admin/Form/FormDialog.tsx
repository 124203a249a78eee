import {
  FormEvent,
  ReactNode,
  useEffect,
  useId,
  useRef,
  useState,
} from 'react';
import { Alert, Button } from '@backstage/ui';
import { useAction } from '../../data/useAction';
import { useTexts } from '../../texts/useTexts';
import { errorMessage } from '../../data/errorKind';
import { Field, isWithin } from './field';
import { FieldError, fieldErrorsOf } from '../../model/fieldErrors';
import { assignErrors } from './assignErrors';
import { Dialog, Sentence } from '../../ui';
import { FormContext, MountedField } from './useFieldError';
import styles from './Form.module.css';

/** Edits a request, and shows each error at the field that it concerns. */
export function FormDialog<T>(props: {
  title: string;
  labels: { submit: string; cancel: string; failed: string };
  initial: T;
  onSubmit(value: T): Promise<void>;
  onClose(): void;
  /** Offered after a conflict with another user's change. */
  onReload?(): void;
  children(request: Field<T>): ReactNode;
}) {
  const t = useTexts();
  const formId = useId();
  const form = useRef<HTMLFormElement>(null);
  const { busy, error, run } = useAction();
  const [value, setValue] = useState(props.initial);
  const [mounted] = useState(() => new Set<MountedField>());
  const [failure, setFailure] = useState({
    assigned: [] as FieldError[],
    unassigned: [] as FieldError[],
  });
  const [failures, setFailures] = useState(0);
  const [isWaiting, setWaiting] = useState(false);

  useEffect(() => {
    if (failures > 0) {
      form.current
        ?.querySelector<HTMLElement>(
          'input[aria-invalid=true], textarea[aria-invalid=true], [data-error]',
        )
        ?.focus();
    }
  }, [failures]);

  const set = (next: T, changed = '') => {
    setValue(next);
    setFailure(({ assigned, unassigned }) => ({
      unassigned,
      assigned: assigned.filter(
        ({ path }) => !isWithin(path, changed) && !isWithin(changed, path),
      ),
    }));
  };
  const send = async () => {
    try {
      await props.onSubmit(value);
    } catch (thrown) {
      const paths = [...mounted].map(({ path }) => path);
      setFailure(assignErrors(fieldErrorsOf(thrown), paths));
      throw thrown;
    }
  };
  const submit = async (event: FormEvent) => {
    event.preventDefault();
    if ([...mounted].some(({ problem }) => problem) || !(await run(send))) {
      setFailures(count => count + 1);
    }
  };

  const isStale = failure.unassigned.some(
    ({ path }) => path === 'expectedUpdatedAt',
  );
  const messages =
    error && fieldErrorsOf(error).length === 0
      ? [errorMessage(error)]
      : failure.unassigned.map(({ message }) => message);
  return (
    <Dialog
      title={props.title}
      width={960}
      // A stray click must not discard a long form.
      isDismissable={false}
      isKeyboardDismissDisabled={busy}
      busy={busy}
      onClose={props.onClose}
      closeLabel={props.labels.cancel}
      actions={
        <Button
          type="submit"
          form={formId}
          isPending={busy}
          isDisabled={isWaiting}
        >
          {props.labels.submit}
        </Button>
      }
    >
      <form id={formId} ref={form} className={styles.form} onSubmit={submit}>
        {error && messages.length > 0 && (
          <div tabIndex={-1} data-error className={styles.alert}>
            <Alert
              role="alert"
              status="danger"
              icon
              title={props.labels.failed}
              description={
                <Sentence
                  text={isStale ? t('form.stale') : messages.join(' ')}
                />
              }
            />
            {isStale && props.onReload && (
              <Button variant="secondary" onPress={props.onReload}>
                {t('form.reload')}
              </Button>
            )}
          </div>
        )}
        <FormContext.Provider
          value={{
            mounted,
            errors: failure.assigned,
            showProblems: failures > 0,
            setWaiting,
          }}
        >
          {props.children({ path: '', value, set })}
        </FormContext.Provider>
      </form>
    </Dialog>
  );
}
