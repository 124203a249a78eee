import { useState } from 'react';
import { configApiRef, useApi } from '@backstage/frontend-plugin-api';
import {
  Alert,
  ButtonLink,
  Card,
  CardBody,
  Checkbox,
  Text,
} from '@backstage/ui';
import { TOUR_STEPS } from './steps';
import styles from './TourPage.module.css';

/** Not a user setting, because the tour switches between users. */
const STORAGE_KEY = 'promotions-demo-tour';

/** A checklist of things to try, with links. */
export function TourPage() {
  const config = useApi(configApiRef);
  const clusterUrl = config.getOptionalString('demo.clusterUrl') ?? '';
  const [done, setDone] = useState(
    () => localStorage.getItem(STORAGE_KEY)?.split('\n') ?? [],
  );
  const mark = (title: string, isDone: boolean) => {
    const others = done.filter(it => it !== title);
    const titles = isDone ? [...others, title] : others;
    localStorage.setItem(STORAGE_KEY, titles.join('\n'));
    setDone(titles);
  };
  const open = TOUR_STEPS.filter(({ title }) => !done.includes(title));

  return (
    <main className={styles.page}>
      {!config.getOptionalBoolean('demo.simulatedHistory') && (
        <Alert
          status="info"
          icon
          title="This demo has no history"
          description="Most steps need it. It was turned off with PROMOTIONS_DEMO_HISTORY=off, or its simulation failed. To simulate it, restart with npm start -- --fresh."
        />
      )}
      <Text as="p">
        Start as Rita Release. Opening a step ticks it. To return here, select
        Tour in the sidebar.{' '}
        <strong role="status">
          {TOUR_STEPS.length - open.length} of {TOUR_STEPS.length} done
        </strong>
      </Text>
      <ol className={styles.steps}>
        {TOUR_STEPS.map((step, index) => (
          <li key={step.title}>
            <Card>
              <CardBody className={styles.step}>
                <Checkbox
                  isSelected={!open.includes(step)}
                  onChange={isDone => mark(step.title, isDone)}
                >
                  <strong>
                    {index + 1}. {step.title}
                  </strong>
                </Checkbox>
                <Text as="p">{step.text}</Text>
                <div className={styles.links}>
                  {step.links.map(({ label, path, inCluster }, position) => (
                    <ButtonLink
                      key={label}
                      href={inCluster ? `${clusterUrl}${path}` : path}
                      target={inCluster && '_blank'}
                      onPress={() => mark(step.title, true)}
                      size="small"
                      variant={
                        step === open[0] && position === 0
                          ? 'primary'
                          : 'secondary'
                      }
                    >
                      {label}
                    </ButtonLink>
                  ))}
                </div>
              </CardBody>
            </Card>
          </li>
        ))}
      </ol>
    </main>
  );
}
