import { FormEvent, useId, useState } from 'react';
import { useSearchParams } from 'react-router-dom';
import BookmarkBorderIcon from '@material-ui/icons/BookmarkBorder';
import {
  Button,
  Menu,
  MenuItem,
  MenuSeparator,
  MenuTrigger,
  TextField,
} from '@backstage/ui';
import { useAction } from '../../data/useAction';
import { useSavedViews } from './useSavedViews';
import { useTexts } from '../../texts/useTexts';
import { queryOf } from '../../model/fleetFilter';
import { VIEW_KEYS } from './query';
import { ActionError, Dialog, menuClassName } from '../../ui';

const MAX_NAME_LENGTH = 32;

/**
 * Menu to open, save and delete views. The button shows the name of the current
 * view.
 */
export function SavedViews() {
  const t = useTexts();
  const [params, setParams] = useSearchParams();
  const { views, save, remove } = useSavedViews();
  const [naming, setNaming] = useState(false);
  const { error, run } = useAction();
  const query = queryOf(params, VIEW_KEYS);
  const activeView = views.find(view => view.query === query);
  return (
    <>
      {views.length === 0 ? (
        <Button
          variant="tertiary"
          iconStart={<BookmarkBorderIcon />}
          onPress={() => setNaming(true)}
        >
          {t('savedViews.saveThis')}
        </Button>
      ) : (
        <MenuTrigger>
          <Button variant="tertiary" iconStart={<BookmarkBorderIcon />}>
            {activeView?.name ?? t('savedViews.title')}
          </Button>
          <Menu className={menuClassName}>
            {views.map(view => (
              <MenuItem key={view.name} onAction={() => setParams(view.query)}>
                {view.name}
              </MenuItem>
            ))}
            <MenuSeparator />
            {activeView ? (
              <MenuItem onAction={() => run(() => remove(activeView.name))}>
                {t('savedViews.remove')}
              </MenuItem>
            ) : (
              <MenuItem onAction={() => setNaming(true)}>
                {t('savedViews.saveThis')}
              </MenuItem>
            )}
          </Menu>
        </MenuTrigger>
      )}
      <ActionError error={error} title={t('savedViews.failed')} />
      {naming && (
        <NameDialog
          taken={views.map(({ name }) => name)}
          onSave={name => save({ name, query })}
          onClose={() => setNaming(false)}
        />
      )}
    </>
  );
}

function NameDialog(props: {
  taken: string[];
  onSave(name: string): Promise<void>;
  onClose(): void;
}) {
  const t = useTexts();
  const formId = useId();
  const [typed, setTyped] = useState('');
  const { busy, error, run } = useAction();
  const name = typed.trim();
  async function submit(event: FormEvent) {
    event.preventDefault();
    if (name && (await run(() => props.onSave(name)))) {
      props.onClose();
    }
  }
  return (
    <Dialog
      title={t('savedViews.saveThis')}
      onClose={props.onClose}
      closeLabel={t('savedViews.cancel')}
      actions={
        <Button type="submit" form={formId} isDisabled={!name} isPending={busy}>
          {props.taken.includes(name)
            ? t('savedViews.replace')
            : t('savedViews.save')}
        </Button>
      }
    >
      <form id={formId} onSubmit={submit}>
        <TextField
          label={t('savedViews.name')}
          description={t('savedViews.help')}
          maxLength={MAX_NAME_LENGTH}
          value={typed}
          onChange={setTyped}
        />
      </form>
      <ActionError error={error} title={t('savedViews.failed')} />
    </Dialog>
  );
}
