import { useId } from 'react';
import {
  BgProvider,
  ButtonIcon,
  Tab,
  TabList,
  TabPanel,
  Tabs,
  Text,
} from '@backstage/ui';
import Drawer from '@material-ui/core/Drawer';
import CloseIcon from '@material-ui/icons/Close';
import {
  Board,
  BoardStage,
  Decision,
} from '@promotions/backstage-plugin-promotions-common';
import { findingsOf } from '@promotions/backstage-plugin-promotions-common/pages';
import { LiveBoard } from '../board/useBoard';
import { EnvironmentsContext } from '../../data/environmentTitles';
import { useCardLabel } from '../StageGraph/Findings';
import { isGenerated } from '../../model/generated';
import { useTexts } from '../../texts/useTexts';
import { StatusBadge, useVersionIn } from '../../ui';
import { useMembers } from '../../promotion/Decision';
import { promotionDraft, PromotionDraft } from '../../promotion/PromoteDialog';
import { HelpTab } from './HelpTab';
import { HistoryTab } from './HistoryTab';
import { NowTab } from './NowTab';
import { WhyTab } from './WhyTab';
import { themeClassName } from '../../ui/themeClassName';
import styles from './StagePanel.module.css';
import { StagePanelView, TAB_BY_VIEW } from './views';

const TABS = ['now', 'why', 'history', 'help'] as const;

export interface StagePanelProps {
  board: Board;
  live: LiveBoard;
  /** The panel is open while this is set. */
  stage: BoardStage | undefined;
  decision: Decision | undefined;
  /** The tab or section to show. Falls back to the first if it is unknown. */
  view: string | undefined;
  /** Type of the condition whose history is open at first. */
  condition?: string;
  /** Called after an action that may have changed the decision. */
  onChanged(): void;
  onDraft(draft: PromotionDraft): void;
  onView(view: StagePanelView, condition?: string): void;
  onClose(): void;
}

/** Side panel with the details of one stage. */
export function StagePanel(props: StagePanelProps) {
  const { stage, onClose } = props;
  const id = useId();
  return (
    <Drawer
      anchor="right"
      open={stage !== undefined}
      onClose={onClose}
      PaperProps={{
        className: `${styles.paper} ${themeClassName}`,
        role: 'dialog',
        'aria-modal': true,
        'aria-labelledby': id,
      }}
    >
      {stage && (
        <BgProvider bg="neutral-1">
          <EnvironmentsContext.Provider
            value={props.board.stages.flatMap(it => it.environment ?? [])}
          >
            <PanelBody {...props} stage={stage} titleId={id} />
          </EnvironmentsContext.Provider>
        </BgProvider>
      )}
    </Drawer>
  );
}

function PanelBody(
  props: StagePanelProps & { stage: BoardStage; titleId: string },
) {
  const t = useTexts();
  const { board, live, stage, decision, onChanged } = props;
  const nameOf = useVersionIn(stage, live.freightById);
  const label = useCardLabel({ stage, nameOf });
  const members = useMembers(decision, live.freightById);
  const state = findingsOf(stage)[0];
  const [, tab] = Object.entries(TAB_BY_VIEW).find(
    ([view]) => view === props.view,
  ) ?? [undefined, TABS[0]];
  return (
    <>
      <div className={styles.head}>
        <div className={styles.headText}>
          <Text
            as="h2"
            id={props.titleId}
            variant="title-x-small"
            weight="bold"
          >
            {t('panel.title', { stage: stage.name })}
          </Text>
          <StatusBadge tone={state.tone}>{label(state)}</StatusBadge>
        </div>
        <ButtonIcon
          aria-label={t('panel.close')}
          variant="tertiary"
          icon={<CloseIcon fontSize="small" />}
          onPress={props.onClose}
        />
      </div>
      <Tabs
        className={styles.tabs}
        selectedKey={tab}
        onSelectionChange={key => props.onView(key as StagePanelView)}
      >
        <TabList>
          {TABS.map(name => (
            <Tab key={name} id={name}>
              {t(`panel.${name}`)}
            </Tab>
          ))}
        </TabList>
        <TabPanel id="now" className={styles.panel}>
          <NowTab
            board={props.board}
            stage={stage}
            live={live}
            onDraft={props.onDraft}
            onChanged={onChanged}
            view={props.view}
            condition={props.condition}
            onCondition={type => props.onView('conditions', type)}
          />
        </TabPanel>
        <TabPanel id="why" className={styles.panel}>
          <WhyTab
            freightById={live.freightById}
            pipelineId={board.pipeline.id}
            stage={stage}
            members={members}
            onChanged={onChanged}
            stages={board.stages}
            decision={decision}
            name={members.map(({ name }) => name).join(', ')}
            permissions={board.permissions}
            isGenerated={isGenerated(board.pipeline)}
            onBreakGlass={() =>
              decision &&
              props.onDraft({
                ...promotionDraft(stage, decision.freight, decision),
                breakGlass: true,
              })
            }
          />
        </TabPanel>
        <TabPanel id="history" className={styles.panel}>
          <HistoryTab
            pipelineId={board.pipeline.id}
            stage={stage}
            live={live}
          />
        </TabPanel>
        <TabPanel id="help" className={styles.panel}>
          <HelpTab stage={stage} />
        </TabPanel>
      </Tabs>
    </>
  );
}
