import { Container, Flex, Grid, Text } from '@backstage/ui';
import { DemoUser } from './DemoUser';
import styles from './UserChoice.module.css';

interface Props {
  users: DemoUser[];
  onChoose(ref: string): void;
}

export function UserChoice({ users, onChoose }: Props) {
  const suggested = users.filter(user => user.suggested);
  const others = users.filter(user => !user.suggested);
  return (
    <main>
      <Container my="8">
        <Flex direction="column" gap="6">
          <Flex direction="column" gap="2">
            <Text as="h1" variant="title-medium" weight="bold">
              Promotions for Backstage
            </Text>
            <Text variant="body-large" color="secondary">
              {users.length > 0
                ? 'This is a demo of a simulated company. You can switch users at any time.'
                : 'Sign-in is unavailable: the demo is disabled, and no other provider is configured.'}
            </Text>
          </Flex>
          <UserGroup title="Start here" users={suggested} onChoose={onChoose} />
          <UserGroup title="Try a role" users={others} onChoose={onChoose} />
        </Flex>
      </Container>
    </main>
  );
}

function UserGroup({ title, users, onChoose }: Props & { title: string }) {
  if (users.length === 0) {
    return null;
  }
  return (
    <Flex direction="column" gap="3" role="group" aria-label={title}>
      <Text as="h2" variant="body-large" weight="bold">
        {title}
      </Text>
      <Grid.Root columns={{ initial: '1', sm: '2', md: '3' }} gap="4">
        {users.map(user => (
          <div
            key={user.ref}
            className={styles.user}
            data-suggested={user.suggested || undefined}
          >
            <button
              type="button"
              aria-describedby={`may-${user.ref}`}
              onClick={() => onChoose(user.ref)}
            >
              Sign in as {user.name}
            </button>
            <span id={`may-${user.ref}`}>{user.may}</span>
          </div>
        ))}
      </Grid.Root>
    </Flex>
  );
}
